"""Tokens of service accounts: JSON Web Tokens with the name of the account and an expiry time.

Source: k8s `pkg/registry/core/serviceaccount/storage/token.go`, `pkg/serviceaccount/claims.go`.
Simplified: the signing key is the uid of the account, because a cluster has no private keys. Tokens are not
bound to pods or Secrets. A Secret of the type kubernetes.io/service-account-token gets its token when it is
created, and only if the account exists; upstream, a controller adds the token, and deletes the Secret of a
missing account.
"""

import hmac
from base64 import b64encode, urlsafe_b64decode, urlsafe_b64encode
from binascii import Error as Base64Error
from typing import Any

import orjson

from ..api.document import Document, get
from ..api.errors import BadRequest, Invalid, Unauthorized, invalid
from ..api.resources.serviceaccount import CERTIFICATE, TOKEN_SECONDS
from ..api.schema import conformed
from ..api.times import EPOCH, SECONDS_MAX, timestamp
from ..kernel.clock import Instant, seconds
from .admission.attempt import Objects
from .authentication import ACCOUNT_PREFIX, User, authenticated

ISSUER = "https://kubernetes.default.svc.cluster.local"
HEADER = {"alg": "HS256", "typ": "JWT"}
LIFE, LIFE_MIN = 3600, 600  # seconds
EXTENDED_LIFE = 365 * 24 * 3600  # of the tokens in pods (--service-account-extend-token-expiration)
TOKEN_MAX = 8192  # characters


def part_of(value: Document) -> str:
    """One part of a token."""
    return urlsafe_b64encode(orjson.dumps(value)).decode().rstrip("=")


def signature(text: str, uid: str) -> str:
    """The signature of the first two parts of a token."""
    return urlsafe_b64encode(hmac.digest(uid.encode(), text.encode(), "sha256")).decode().rstrip("=")


def second_of(instant: Instant) -> int:
    """The Unix time of an instant."""
    return int(EPOCH.timestamp()) + instant // seconds(1)


def issued(account: Document, body: Any, now: Instant) -> Document:
    """The answer to a TokenRequest. Raises BadRequest, Invalid."""
    if not isinstance(body, dict):
        raise BadRequest("the object provided is unrecognized (must be of type TokenRequest)")
    request, _ = conformed("TokenRequest", body)
    life = get(request, "spec.expirationSeconds") or LIFE
    if life < LIFE_MIN:
        why = "may not specify a duration less than 10 minutes"
        raise Invalid("TokenRequest", "", [invalid("spec.expirationSeconds", life, why)])
    if life == TOKEN_SECONDS:
        life = EXTENDED_LIFE
    metadata, start = account["metadata"], second_of(now)
    end = start + min(life, SECONDS_MAX)
    claims = {
        "aud": get(request, "spec.audiences") or [ISSUER],
        "exp": end,
        "iat": start,
        "iss": ISSUER,
        "kubernetes.io": {
            "namespace": metadata["namespace"],
            "serviceaccount": {"name": metadata["name"], "uid": metadata["uid"]},
        },
        "nbf": start,
        "sub": f"{ACCOUNT_PREFIX}{metadata['namespace']}:{metadata['name']}",
    }
    text = f"{part_of(HEADER)}.{part_of(claims)}"
    status = {
        "token": f"{text}.{signature(text, metadata['uid'])}",
        "expirationTimestamp": timestamp(now + seconds(end - start)),
    }
    named = {key: metadata[key] for key in ("name", "namespace")}
    spec = {**(request.get("spec") or {}), "audiences": claims["aud"], "expirationSeconds": life}
    return {
        "kind": "TokenRequest",
        "apiVersion": "authentication.k8s.io/v1",
        "metadata": {**named, "creationTimestamp": timestamp(now)},
        "spec": spec,
        "status": status,
    }


def with_token(secret: Document, objects: Objects, now: Instant) -> Document:
    """The new Secret with a long-lived token, if it asks for one."""
    metadata = secret["metadata"]
    annotations = metadata.get("annotations") or {}
    name = annotations.get("kubernetes.io/service-account.name")
    account = objects.find("serviceaccounts", f"{metadata['namespace']}/{name}")
    if secret["type"] != "kubernetes.io/service-account-token" or account is None:
        return secret
    token = issued(account, {"spec": {"expirationSeconds": SECONDS_MAX}}, now)["status"]["token"]
    plain = {"ca.crt": CERTIFICATE, "namespace": metadata["namespace"], "token": token}
    data = {key: b64encode(value.encode()).decode() for key, value in plain.items()}
    annotations = {**annotations, "kubernetes.io/service-account.uid": account["metadata"]["uid"]}
    return {
        **secret,
        "metadata": {**metadata, "annotations": annotations},
        "data": {**(secret.get("data") or {}), **data},
    }


def bearer(token: str, objects: Objects, now: Instant) -> User:
    """The account of a token. Raises Unauthorized if the token is invalid or the account no longer exists."""
    text, _, signed = token[:TOKEN_MAX].rpartition(".")
    try:
        encoded = text.partition(".")[2]
        claims = orjson.loads(urlsafe_b64decode(encoded + "=" * (-len(encoded) % 4)))
        _, _, name = claims["sub"].partition(ACCOUNT_PREFIX)
        account = objects.find("serviceaccounts", name.replace(":", "/"))
        if account is not None and claims["exp"] > second_of(now):
            expected = signature(text, account["metadata"]["uid"])
            if hmac.compare_digest(expected.encode(), signed.encode()):
                return authenticated(claims["sub"])
    except (Base64Error, ValueError, KeyError, TypeError, AttributeError):
        pass
    raise Unauthorized()
