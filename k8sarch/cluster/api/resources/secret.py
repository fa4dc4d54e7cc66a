"""Secret: confidential settings of pods. The values are encoded in base64, not encrypted."""

from base64 import b64encode
from collections.abc import Iterator

from ..base64_fields import check_base64, without_breaks
from ..document import Document, without
from ..errors import Problem, forbidden, required
from ..resource import AGE, NAME, Column, Field, Resource
from ..validation import config_key_problems

REQUIRED_KEYS = {
    "kubernetes.io/dockercfg": (".dockercfg",),
    "kubernetes.io/dockerconfigjson": (".dockerconfigjson",),
    "kubernetes.io/ssh-auth": ("ssh-privatekey",),
    "kubernetes.io/tls": ("tls.crt", "tls.key"),
}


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
        for key in REQUIRED_KEYS.get(self.type, ()):
            if key not in self.data:
                yield required(f"data[{key}]")

    def problems_of_update(self, old: "Secret") -> Iterator[Problem]:
        if self.type != old.type:
            yield forbidden("type", "field is immutable")
        if old.immutable and (not self.immutable or self.data != old.data):
            yield forbidden("data", "field is immutable when `immutable` is set")
