"""Secret: confidential settings of pods. The values are encoded in base64, not encrypted."""

from base64 import b64decode, b64encode
from collections.abc import Iterator

import orjson

from ..base64_fields import check_base64, without_breaks
from ..document import Document, without
from ..errors import Problem, forbidden, invalid, required
from ..resource import AGE, NAME, Column, Field, Resource
from ..validation import config_key_problems, data_size_problems, immutable

ACCOUNT_ANNOTATION = "kubernetes.io/service-account.name"
ACCOUNT_TOKEN = "kubernetes.io/service-account-token"
ACCOUNT_NAME, ACCOUNT_UID = "kubernetes.io/service-account.name", "kubernetes.io/service-account.uid"
REQUIRED_KEYS = {
    "kubernetes.io/dockercfg": (".dockercfg",),
    "kubernetes.io/dockerconfigjson": (".dockerconfigjson",),
    "kubernetes.io/ssh-auth": ("ssh-privatekey",),
    "kubernetes.io/tls": ("tls.crt", "tls.key"),
}


def is_json_object(text: bytes) -> bool:
    try:
        return isinstance(orjson.loads(text), dict)
    except orjson.JSONDecodeError:
        return False


class Secret(Resource):
    """Confidential settings of pods."""

    __slots__ = ()
    api_version, kind, plural, singular = "v1", "Secret", "secrets", "secret"
    selectable = ("type",)

    data = Field("data", dict, default={})
    type = Field("type", str, default="Opaque")
    immutable = Field("immutable", bool, default=False)

    columns = (
        NAME,
        Column("Type", lambda secret, now: secret.type),
        Column("Data", lambda secret, now: len(secret.data)),
        AGE,
    )

    @classmethod
    def check_decoded(cls, document: Document) -> None:
        check_base64("Secret", document.get("data"))

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        """Add the type, and encode the values of `stringData`, which can only be written."""
        document = without_breaks(document, "data")
        plain = document.get("stringData") or {}
        if not plain and "type" in document:
            return document
        added = {key: b64encode(value.encode()).decode() for key, value in plain.items()}
        data = {"data": {**(document.get("data") or {}), **added}} if plain else {}
        return {"type": "Opaque", **without(document, "stringData"), **data}

    def problems(self) -> Iterator[Problem]:
        yield from config_key_problems(self.data, "data")
        yield from data_size_problems((), self.data.values(), "data")
        for key in REQUIRED_KEYS.get(self.type, ()):
            if key not in self.data:
                yield required(f"data[{key}]")
            elif key.startswith(".docker") and not is_json_object(b64decode(self.data[key])):
                yield invalid(f"data[{key}]", "<secret contents redacted>", "must be a JSON object")
        if self.type == ACCOUNT_TOKEN and not self.annotations.get(ACCOUNT_NAME):
            yield required(f"metadata.annotations[{ACCOUNT_NAME}]")
        if self.type == "kubernetes.io/basic-auth" and not self.data.keys() & {"username", "password"}:
            yield from (required("data[username]"), required("data[password]"))
        if self.type == "kubernetes.io/service-account-token" and not self.annotations.get(
            ACCOUNT_ANNOTATION
        ):
            yield required(f"metadata.annotations[{ACCOUNT_ANNOTATION}]")

    def warnings(self) -> Iterator[str]:
        if self.type == "kubernetes.io/tls":
            for key, noun in (("tls.crt", "certificate"), ("tls.key", "key")):
                if b"-----BEGIN " not in b64decode(self.data[key]):
                    yield f"tls: failed to find any PEM data in {noun} input"
                    return

    def problems_of_update(self, old: "Secret") -> Iterator[Problem]:
        yield from immutable("type", self.type, old.type)
        if old.immutable:
            changes = {"immutable": not self.immutable, "data": self.data != old.data}
            for field in filter(changes.get, changes):
                yield forbidden(field, "field is immutable when `immutable` is set")
