"""Maps requests to shards, when several processes serve the site (`k8sarch/sharding/`).

A learner belongs to the class that their class bar shows, or else to a shard of their own. A URL that names a
class or a sandbox belongs to the shard of that class or sandbox.
"""

import re
from importlib import import_module
from uuid import UUID

from django.conf import settings
from django.contrib.auth import SESSION_KEY, get_user
from django.dispatch import receiver
from django.http import HttpRequest, parse_cookie

from courses.classroom.class_bar.state import membership_of
from courses.models import Classroom, ExamReplay, Lecture
from courses.rehearsal import rehearsals
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.web.embeds import owner_of_visit
from k8sarch.sandbox.web.identity import known_owner
from k8sarch.sandbox.web.rights import right_to
from k8sarch.sharding.local_shards import shard_left
from k8sarch.sharding.models import CLASS, PERSON
from k8sarch.sharding.resolver import Route
from k8sarch.site.asgi_types import Scope

CLASS_URL = re.compile(r"/(?:teach|ws)/classes/([0-9]{1,18})/")
SANDBOX_URL = re.compile(
    r"/(?:sandboxes|ws/sandboxes|clusters)/([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})"
)
EMBED_URL = re.compile(r"/ws/embeds/([0-9a-f-]{36})/")
# The operators' page must work while the owner of the operator's shard is dead.
WITHOUT_SHARD = "/operators/state/"


def resolve_shard(scope: Scope) -> Route:
    """Return the shard of an ASGI scope, and for a WebSocket also the user and their right."""
    if scope["path"] == WITHOUT_SHARD:
        return Route()
    if embed := EMBED_URL.match(scope["path"]):
        return Route(f"{PERSON}{owner_of_visit(embed[1])}")
    request = HttpRequest()
    cookies = parse_cookie(dict(scope["headers"]).get(b"cookie", b"").decode("latin1"))
    store = import_module(settings.SESSION_ENGINE).SessionStore
    request.session = store(cookies.get(settings.SESSION_COOKIE_NAME))
    match = SANDBOX_URL.match(scope["path"])
    sandbox_id = UUID(match[1]) if match else None
    shard = shard_of_sandbox(sandbox_id) if sandbox_id else ""
    if SESSION_KEY in request.session:  # only instructors may use the URLs of a class
        shard = shard or shard_of_class(scope["path"])
    shard = shard or shard_of_person(known_owner(request.session))
    if scope["type"] != "websocket":
        return Route(shard)
    user, owner = get_user(request), known_owner(request.session)
    return Route(shard, (owner, user.pk, sandbox_id and right_to(sandbox_id, owner, user)))


def shard_of_class(path: str) -> str:
    match = CLASS_URL.match(path)
    return f"{CLASS}{int(match[1])}" if match and Classroom.objects.filter(pk=match[1]).exists() else ""


def shard_of_sandbox(sandbox_id: UUID) -> str:
    """The shard of its owner. The replay of an exam, or the cluster of a lecture, belongs to its class."""
    record = sandboxes.load_record(sandbox_id)
    if record is None:
        return ""
    if record.kind != record.HELP:
        return shard_of_person(record.owner)
    replays = ExamReplay.objects.filter(sandbox=sandbox_id)
    class_id = replays.values_list("membership__classroom", flat=True).first()
    class_id = (
        class_id or Lecture.objects.filter(sandbox=sandbox_id).values_list("classroom", flat=True).first()
    )
    return f"{CLASS}{class_id}" if class_id else ""


def shard_of_person(owner: str | None) -> str:
    if owner is None:
        return ""
    membership = membership_of(owner)
    return f"{CLASS}{membership.classroom_id}" if membership else f"{PERSON}{owner}"


@receiver(shard_left)
def stop_rehearsal(key: str, **kwargs: object) -> None:
    """End the rehearsal of a class that has moved. The new owner could neither show nor stop it."""
    if key.startswith(CLASS) and (rehearsal := rehearsals.running(int(key.removeprefix(CLASS)))):
        rehearsal.stop()
