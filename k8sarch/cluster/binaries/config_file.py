"""Reads the configuration file of a component, such as a KubeletConfiguration.

Source: apimachinery runtime/serializer/json; the errors of Go's encoding/json.
"""

from collections.abc import Mapping
from functools import lru_cache
from typing import Any

from ..api.yaml_documents import NotYaml, parse_yaml_documents
from ..kernel.binary import StartError
from ..kernel.cost import charge, unmetered
from .flags import to_duration
from .startup import Startup

JSON_TYPES = {str: "string", bool: "bool", int: "number", float: "number", list: "array", dict: "object"}
GO_TYPES = {"string": str, "bool": bool, "int32": int}
CACHED_LENGTH_MAX = 4_000  # characters


def parse_config(text: str) -> Any:
    """Return the first document. The caller pays for the length of the text. Raises NotYaml."""
    with unmetered():
        return next(iter(parse_yaml_documents(text, is_strict=False)), None)


parse_config_cached = lru_cache(maxsize=16)(parse_config)


class ConfigFile:
    """A configuration of some `kind`, empty until `load`. Its methods raise StartError, after `prefix`."""

    def __init__(self, kind: str, prefix: str) -> None:
        self.kind = kind
        self.prefix = prefix
        self.fields: dict[str, Any] = {}
        self.used: dict[str, bool] = {}

    def load(self, text: str, api_version: str) -> None:
        charge(len(text))
        try:
            body = (parse_config_cached if len(text) <= CACHED_LENGTH_MAX else parse_config)(text)
        except NotYaml as error:
            raise StartError(f"{self.prefix}yaml: {error}") from None
        self.fields = body if isinstance(body, dict) else {}
        kind, version = self.get("kind", "string"), self.get("apiVersion", "string")
        if not kind or not version:
            missing = "apiVersion" if kind else "Kind"
            raise StartError(f"{self.prefix}Object '{missing}' is missing in '{text[:200]}'")
        if (kind, version) != (self.kind, api_version):
            raise StartError(f'{self.prefix}no kind "{kind}" is registered for version "{version}" in scheme')

    def get(self, path: str, type_: str) -> Any:
        """Return the field at a dotted path, or None. `type_`: its type in Go, or "duration"."""
        parent, _, name = path.rpartition(".")
        self.used[path] = True
        value = ((self.get(parent, "struct") or {}) if parent else self.fields).get(name)
        return None if value is None else self.decoded(path, value, type_)

    def decoded(self, path: str, value: Any, type_: str) -> Any:
        if type_ == "duration":
            try:
                return to_duration(self.decoded(path, value, "string"))
            except ValueError as error:
                raise StartError(f"{self.prefix}{error}") from None
        python_type: Any = list if type_.startswith("[]") else GO_TYPES.get(type_, dict)
        if value is None:
            return python_type()
        has_type = type(value) is python_type
        if not has_type or (type_ == "int32" and abs(value) >= 1 << 31):
            raise StartError(
                f"{self.prefix}json: cannot unmarshal {JSON_TYPES[type(value)]} into Go struct field "
                f"{self.kind}.{path} of type {type_}"
            )
        if type_.startswith("[]"):
            return tuple(self.decoded(path, item, type_[2:]) for item in value)
        if type_ in ("map[string]string", "v1.Taint"):
            return {key: self.decoded(path, item, "string") for key, item in value.items()}
        return value

    def warn_unused(self, start: Startup, usual: Mapping[str, Any]) -> None:
        """Warn about the fields that nobody has read. `usual`: kubeadm's values, by dotted path."""
        parents = [path.rpartition(".")[0] for path in (*self.used, *usual)]
        queue = list(self.fields.items())
        for path, value in queue:
            if path in parents and isinstance(value, dict):
                queue += [(f"{path}.{name}", child) for name, child in value.items()]
            elif path not in self.used and value not in (usual.get(path), None, "", "0s"):
                start.warn(f"The setting {path!s:.80} is unknown, or has no effect in this simulation.")
