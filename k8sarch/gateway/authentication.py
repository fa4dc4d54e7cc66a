"""Issues and checks the keys with which API clients use a sandbox.

The URL is /clusters/ID/, with the key as a bearer token. kubectl sends tokens only over https. So over plain
http, which is for one's own machine and a local network, the key is in the path: /clusters/ID/key/KEY/.
Cookies are ignored, so no web page can act for a learner.
"""

import re
import secrets
from datetime import timedelta
from hashlib import sha256
from uuid import UUID

from asgiref.sync import async_to_sync, sync_to_async
from django.db import transaction
from django.utils import timezone

from k8sarch.cluster import NoSuchPath, Unauthorized
from k8sarch.gateway.kubernetes_api import bearer_token
from k8sarch.gateway.models import ClientKey
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.limits import CLIENT_KEY_HOURS, CLIENT_KEYS_MAX
from k8sarch.site.asgi_types import Scope
from k8sarch.site.entrance import create_arrival_queue

URL = re.compile(r"/clusters/([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})(?:/key/([\w-]{1,100}))?(/.*)?")
key_checks = create_arrival_queue()  # they use the database thread of all sockets


@transaction.atomic
def create_key(sandbox_id: UUID) -> str:
    """Create a key for this sandbox and return it. Deletes its oldest keys above CLIENT_KEYS_MAX, and all
    expired keys."""
    key = secrets.token_urlsafe(32)
    ClientKey.objects.filter(expires_at__lte=timezone.now()).delete()
    others = ClientKey.objects.filter(sandbox=sandbox_id).order_by("-expires_at", "-pk")
    newest_ids = list(others.values_list("pk", flat=True)[: CLIENT_KEYS_MAX - 1])
    others.exclude(pk__in=newest_ids).delete()
    expires = timezone.now() + timedelta(hours=CLIENT_KEY_HOURS)
    ClientKey.objects.create(sandbox_id=sandbox_id, digest=_digest_of(sandbox_id, key), expires_at=expires)
    return key


async def revoke_keys(sandbox_id: UUID) -> None:
    """Delete all keys of the sandbox, and close the connections that they opened."""
    await ClientKey.objects.filter(sandbox=sandbox_id).adelete()
    await sandboxes.disconnect_clients([sandbox_id])


def revoke_keys_of(owner: str) -> None:
    """Delete the keys of all sandboxes of an owner, and close the connections that they opened."""
    keys = ClientKey.objects.filter(sandbox__owner=owner)
    sandbox_ids = set(keys.values_list("sandbox", flat=True))
    if sandbox_ids:
        keys.delete()
        transaction.on_commit(lambda: async_to_sync(sandboxes.disconnect_clients)(sandbox_ids))


async def authenticate(scope: Scope) -> tuple[UUID, Scope]:
    """Check the key of a request. Returns the ID of its sandbox, and the request as the cluster may see it:
    without the key and the prefix of the URL. Raises NoSuchPath and Unauthorized."""
    match = URL.fullmatch(scope["path"])
    if match is None:
        raise NoSuchPath
    sandbox_id, key = UUID(match[1]), match[2] or bearer_token(scope["headers"])
    async with key_checks.acquire():
        if not key or not await sync_to_async(_is_valid)(sandbox_id, key):
            raise Unauthorized
    prefix_length = len(scope["path"]) - len(match[3] or "")  # ASCII, so the raw path has as many bytes
    headers = [(name, value) for name, value in scope["headers"] if name not in (b"authorization", b"cookie")]
    inner = {**scope, "path": match[3] or "/", "headers": headers}
    if "raw_path" in scope:
        inner["raw_path"] = scope["raw_path"][prefix_length:] or b"/"
    return sandbox_id, inner


def _is_valid(sandbox_id: UUID, key: str) -> bool:
    digest, now = _digest_of(sandbox_id, key), timezone.now()
    return ClientKey.objects.filter(sandbox=sandbox_id, digest=digest, expires_at__gt=now).exists()


def _digest_of(sandbox_id: UUID, key: str) -> str:
    """The stored form of a key. Keys are random, so a plain hash cannot be guessed. It includes the owner of
    the sandbox, so that a key becomes invalid when the owner changes."""
    return sha256(f"{key} {sandboxes.load_owner(sandbox_id)}".encode()).hexdigest()
