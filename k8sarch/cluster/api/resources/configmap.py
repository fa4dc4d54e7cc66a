"""ConfigMap: configuration as keys and values."""

from collections.abc import Iterator

from ..base64_fields import check_base64, without_breaks
from ..document import Document
from ..errors import Problem, forbidden, invalid
from ..resource import AGE, NAME, Column, Field, Resource
from ..validation import config_key_problems, data_size_problems


class ConfigMap(Resource):
    """Configuration for pods, as keys and values."""

    __slots__ = ()
    api_version, kind, plural, singular, short = "v1", "ConfigMap", "configmaps", "configmap", ("cm",)

    data = Field("data", dict, default={})
    binary_data = Field("binaryData", dict, default={})
    immutable = Field("immutable", bool, default=False)

    columns = (
        NAME,
        Column("Data", lambda settings, now: len(settings.data) + len(settings.binary_data)),
        AGE,
    )

    @classmethod
    def check_decoded(cls, document: Document) -> None:
        check_base64("ConfigMap", document.get("binaryData"))

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        return without_breaks(document, "binaryData")

    def problems(self) -> Iterator[Problem]:
        yield from config_key_problems(self.data, "data")
        yield from config_key_problems(self.binary_data, "binaryData")
        yield from data_size_problems(self.data.values(), self.binary_data.values(), "[]")
        for key in self.data:
            if key in self.binary_data:
                yield invalid(f"data[{key}]", key, "duplicate of key present in binaryData")

    def problems_of_update(self, old: "ConfigMap") -> Iterator[Problem]:
        if old.immutable:
            changes = {
                "immutable": not self.immutable,
                "data": self.data != old.data,
                "binaryData": self.binary_data != old.binary_data,
            }
            for field in filter(changes.get, changes):
                yield forbidden(field, "field is immutable when `immutable` is set")
