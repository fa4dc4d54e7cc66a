"""Bootstrap tokens: Secrets in kube-system, with which a new machine and a cluster recognise each other.

Source: kubernetes.io, "Authenticating with Bootstrap Tokens".
"""

import hmac
import re
from base64 import b64decode, urlsafe_b64encode
from typing import NamedTuple

from ..api.document import Document
from ..api.errors import Unauthorized
from ..api.times import instant_of, is_timestamp
from ..kernel.clock import FOREVER, Instant
from ..kernel.cost import charge, charge_bytes
from .admission.attempt import Objects
from .authentication import AUTHENTICATED, User

TOKEN = re.compile(r"[a-z0-9]{6}\.[a-z0-9]{16}")
SECRET_TYPE, SECRET_PREFIX = "bootstrap.kubernetes.io/token", "bootstrap-token-"
SIGNATURE_PREFIX = "jws-kubeconfig-"  # of the keys in cluster-info
GROUP = "system:bootstrappers"
USAGES = ("authentication", "signing")
VALUE_MAX = 1_024  # characters of base64


class BootstrapToken(NamedTuple):
    text: str
    expires: Instant
    usages: list[str]
    groups: list[str]
    description: str


def token_in(secret: Document | None) -> BootstrapToken | None:
    """Return the token of a Secret, if it has a valid one."""
    if secret is None or secret.get("type") != SECRET_TYPE:
        return None
    charge(30)

    def value(key: str) -> str:
        return b64decode(((secret.get("data") or {}).get(key) or "")[:VALUE_MAX]).decode()

    try:
        text, end = f"{value('token-id')}.{value('token-secret')}", value("expiration")
        expires = FOREVER if not end else (instant_of(end) or 0) if is_timestamp(end) else 0
        usages = [each for each in USAGES if value(f"usage-bootstrap-{each}") == "true"]
        groups = list(filter(None, value("auth-extra-groups").split(",")))
        token = BootstrapToken(text, expires, usages, groups, value("description"))
    except ValueError:
        return None
    return token if TOKEN.fullmatch(text) and secret["metadata"]["name"] == SECRET_PREFIX + text[:6] else None


def bootstrap_user(text: str, objects: Objects, now: Instant) -> User:
    """Return the user of a token. Raises Unauthorized."""
    token = token_in(objects.find("secrets", f"kube-system/{SECRET_PREFIX}{text[:6]}"))
    if token is None or token.text != text or token.expires <= now or "authentication" not in token.usages:
        raise Unauthorized()
    if not all(group.startswith(f"{GROUP}:") for group in token.groups):
        raise Unauthorized()
    return User(f"system:bootstrap:{text[:6]}", (GROUP, *token.groups, AUTHENTICATED))


def detached_signature(content: str, token: str) -> str:
    """Return the JSON Web Signature of the kubeconfig in cluster-info."""
    charge(10)
    charge_bytes(len(content))
    header = encode(f'{{"alg":"HS256","kid":"{token[:6]}"}}'.encode())
    signed = f"{header}.{encode(content.encode())}"
    return f"{header}..{encode(hmac.digest(token[7:].encode(), signed.encode(), 'sha256'))}"


def encode(data: bytes) -> str:
    return urlsafe_b64encode(data).decode().rstrip("=")
