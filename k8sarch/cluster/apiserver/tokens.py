"""Tokens of service accounts: JSON Web Tokens that name the account.

A requested token expires, is meant for certain audiences, and can be bound to a pod, a Secret or a node. A
legacy token is stored in a Secret, and is valid as long as that exists. The signing key is the uid of the
account, because a simulated cluster has no secrets.
Source: k8s `pkg/registry/core/serviceaccount/storage/token.go`, `pkg/serviceaccount/claims.go` and
`legacy.go`.
"""

import hmac
from base64 import b64encode, urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Sequence
from typing import Any

import orjson

from ..api.document import Document, get
from ..api.errors import BadRequest, Conflict, Invalid, NotFound, Unauthorized, invalid
from ..api.resources.serviceaccount import TOKEN_SECONDS
from ..api.schema import conformed
from ..api.times import EPOCH, instant_of, timestamp
from ..kernel.clock import Instant, minutes, seconds
from .admission.attempt import Objects
from .authentication import ACCOUNT_PREFIX, APISERVER
from .messages import Request

ISSUER = "https://kubernetes.default.svc.cluster.local"
LEGACY_ISSUER, LEGACY_PREFIX = "kubernetes/serviceaccount", "kubernetes.io/serviceaccount/"
LAST_USED = "kubernetes.io/legacy-token-last-used"
HEADER = {"alg": "HS256", "typ": "JWT"}
LIFE, LIFE_MIN, LIFE_MAX = 3600, 600, 2**32  # seconds
EXTENDED_LIFE = 365 * 24 * 3600  # of the tokens in pods (--service-account-extend-token-expiration)
LEEWAY = minutes(1)  # a token is valid this much longer than its expiry, and than the deletion of its object
TOKEN_MAX = 8192  # characters
BOUND = {"pod": "pods", "secret": "secrets", "node": "nodes"}  # claim → resource


class InvalidToken(Unauthorized):
    """401. `why` is what a TokenReview reports."""

    def __init__(self, why: str = "") -> None:
        super().__init__()
        self.why = f"[invalid bearer token, {why}]" if why else "invalid bearer token"


def part_of(value: Document) -> str:
    """One part of a token."""
    return urlsafe_b64encode(orjson.dumps(value)).decode().rstrip("=")


def signature(text: str, account: Document) -> str:
    """The signature of the first two parts of a token."""
    digest = hmac.digest(account["metadata"]["uid"].encode(), text.encode(), "sha256")
    return urlsafe_b64encode(digest).decode().rstrip("=")


def token_of(account: Document, claims: Document) -> str:
    subject = f"{ACCOUNT_PREFIX}{account['metadata']['namespace']}:{account['metadata']['name']}"
    text = f"{part_of(HEADER)}.{part_of({**claims, 'sub': subject})}"
    return f"{text}.{signature(text, account)}"


def second_of(instant: Instant) -> int:
    """The Unix time of an instant."""
    return int(EPOCH.timestamp()) + instant // seconds(1)


def identity(document: Document) -> Document:
    return {key: document["metadata"][key] for key in ("name", "uid")}


def find_bound(claim: str, namespace: str, name: str, objects: Objects) -> Document | None:
    return objects.find(BOUND[claim], name if claim == "node" else f"{namespace}/{name}")


def binding_claims(account: Document, reference: Document, objects: Objects) -> Document:
    """The claims for a `boundObjectRef`. Raises BadRequest, NotFound, Conflict."""
    kind, name, metadata = reference.get("kind", ""), reference.get("name", ""), account["metadata"]
    if kind not in ("Pod", "Secret", "Node"):
        raise BadRequest(
            f"cannot bind token to object of type /{reference.get('apiVersion', '')}, Kind={kind}"
        )
    found = find_bound(kind.lower(), metadata["namespace"], name, objects)
    if found is None:
        raise NotFound(BOUND[kind.lower()], name)
    if kind == "Pod" and get(found, "spec.serviceAccountName") != metadata["name"]:
        raise BadRequest(
            f'cannot bind token for serviceaccount "{metadata["name"]}" to pod running with different '
            "serviceaccount name."
        )
    if reference.get("uid") not in (None, "", found["metadata"]["uid"]):
        why = (
            f"the UID in the bound object reference ({reference['uid']}) does not match the UID in record. "
            "The object might have been deleted and then recreated"
        )
        raise Conflict(kind, name, why)
    return {kind.lower(): identity(found)}


def issued(account: Document, body: Any, objects: Objects, now: Instant) -> Document:
    """The answer to a TokenRequest. Raises StatusError."""
    if not isinstance(body, dict):
        raise BadRequest("the object provided is unrecognized (must be of type TokenRequest)")
    spec = conformed("TokenRequest", body)[0].get("spec") or {}
    life, audiences = spec.get("expirationSeconds", LIFE), spec.get("audiences") or [ISSUER]
    if not LIFE_MIN <= life <= LIFE_MAX:
        limit = "less than 10 minutes" if life < LIFE_MIN else "larger than 2^32 seconds"
        why = f"may not specify a duration {limit}"
        raise Invalid(
            "TokenRequest.authentication.k8s.io", "", [invalid("spec.expirationSeconds", life, why)]
        )
    bound = binding_claims(account, spec["boundObjectRef"], objects) if "boundObjectRef" in spec else {}
    is_extended = life == TOKEN_SECONDS and "pod" in bound and audiences == [ISSUER]
    metadata, start = account["metadata"], second_of(now)
    claims = {
        "aud": audiences,
        "exp": start + (EXTENDED_LIFE if is_extended else life),
        "iat": start,
        "iss": ISSUER,
        "kubernetes.io": {"namespace": metadata["namespace"], **bound, "serviceaccount": identity(account)},
        "nbf": start,
    }
    named = {key: metadata[key] for key in ("name", "namespace")}
    return {
        "kind": "TokenRequest",
        "apiVersion": "authentication.k8s.io/v1",
        "metadata": {**named, "creationTimestamp": timestamp(now)},
        "spec": {**spec, "audiences": audiences, "expirationSeconds": life},
        "status": {"token": token_of(account, claims), "expirationTimestamp": timestamp(now + seconds(life))},
    }


def legacy_token(account: Document, secret: str) -> str:
    """The token for a Secret of the type kubernetes.io/service-account-token."""
    metadata = account["metadata"]
    claims = {
        "namespace": metadata["namespace"],
        "secret.name": secret,
        "service-account.name": metadata["name"],
        "service-account.uid": metadata["uid"],
    }
    return token_of(
        account, {"iss": LEGACY_ISSUER, **{LEGACY_PREFIX + key: value for key, value in claims.items()}}
    )


def is_gone(document: Document | None, now: Instant) -> bool:
    deleted = instant_of(get(document or {}, "metadata.deletionTimestamp"))
    return document is None or (deleted is not None and deleted + LEEWAY < now)


def verified(token: str, objects: Objects, now: Instant, audiences: Sequence[str] = (ISSUER,)) -> Document:
    """The claims of a token that is valid for one of the audiences. Raises InvalidToken."""
    text, _, signed = token[:TOKEN_MAX].rpartition(".")
    try:
        encoded = text.partition(".")[2]
        claims: Document = orjson.loads(urlsafe_b64decode(encoded + "=" * (-len(encoded) % 4)))
        namespace, name = claims["sub"].removeprefix(ACCOUNT_PREFIX).split(":")
        account = objects.find("serviceaccounts", f"{namespace}/{name}")
        if account is None or is_gone(account, now):
            raise InvalidToken(f'serviceaccounts "{name}" not found')
        if not hmac.compare_digest(signature(text, account).encode(), signed.encode()):
            raise InvalidToken()
        if not any(audience in audiences for audience in claims.get("aud", (ISSUER,))):
            own, wanted = (
                " ".join(f'"{each}"' for each in both) for both in (claims.get("aud", ()), audiences)
            )
            raise InvalidToken(f"token audiences [{own}] is invalid for the target audiences [{wanted}]")
        if claims["iss"] == LEGACY_ISSUER:
            secret = objects.find("secrets", f"{namespace}/{claims[LEGACY_PREFIX + 'secret.name']}") or {}
            if get(secret, "data.token") != b64encode(token.encode()).decode():
                raise InvalidToken("Token has been invalidated")
        elif claims["exp"] <= second_of(now - LEEWAY):
            raise InvalidToken("service account token has expired")
        for claim in BOUND:
            if bound := get(claims, ("kubernetes.io", claim)):
                found = find_bound(claim, namespace, bound["name"], objects)
                if found is None or is_gone(found, now) or identity(found) != bound:
                    raise InvalidToken("service account token has been invalidated")
    except (ValueError, KeyError, TypeError, AttributeError) as error:
        raise InvalidToken() from error
    return claims


def note_of_use(claims: Document, objects: Objects, now: Instant) -> Request | None:
    """The patch that labels the Secret of a legacy token with today's date, if it needs one."""
    namespace, name = (claims.get(LEGACY_PREFIX + key) for key in ("namespace", "secret.name"))
    secret, today = objects.find("secrets", f"{namespace}/{name}"), timestamp(now)[:10]
    if secret is None or get(secret, ("metadata", "labels", LAST_USED)) == today:
        return None
    patch = {"metadata": {"labels": {LAST_USED: today}}}
    return Request(0, "patch", "secrets", namespace, name, None, patch, {"patchType": "merge"}, APISERVER)
