"""Kubeconfig files: which API server a client uses, and with which credentials.

Source: client-go `tools/clientcmd/loader.go`, `client_config.go`, `validation.go`.
Simplified: a kubeconfig has no credential plugins, proxies or extensions. The token in the kubeconfig of a
component is not checked.
"""

import posixpath
import re
from base64 import b64decode, b64encode
from functools import lru_cache
from typing import Any, NamedTuple

from ..api.document import Document
from ..api.yaml_documents import NotYaml, parse_yaml_documents
from ..kernel.cost import charge, unmetered
from ..kernel.files import Files
from ..kernel.tls import Endpoint, TLSError, parse_certificates, parse_key_pair, read_file

Entries = dict[str, dict[str, Any]]  # name → fields, which are text or booleans

TEXT_MAX = 65_536
SECTIONS = ("cluster", "context", "user")
FILE_FIELDS = ("certificate-authority", "client-certificate", "client-key")
INSECURE = "insecure-skip-tls-verify"
URL = re.compile(r"(?:(https?)://)?([A-Za-z0-9._-]{1,253})(?::([0-9]{1,9}))?/?")
EMPTY_CONFIG_ERROR = (
    "invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment "
    "variable"
)


class Kubeconfig(NamedTuple):
    """The content of a file. It is shared, and never changed."""

    clusters: Entries = {}
    contexts: Entries = {}
    users: Entries = {}
    current: str = ""

    @property
    def namespace(self) -> str:
        """The namespace of the current context."""
        return self.contexts.get(self.current, {}).get("namespace") or "default"

    def entries(self, section: str) -> Entries:
        return (self.clusters, self.contexts, self.users)[SECTIONS.index(section)]

    def with_entries(self, section: str, entries: Entries) -> "Kubeconfig":
        changes: Document = {f"{section}s": entries}
        return self._replace(**changes)

    def document(self) -> Document:
        document: Document = {"apiVersion": "v1", "kind": "Config", "current-context": self.current}
        for section in SECTIONS:
            entries = sorted(self.entries(section).items())
            document[f"{section}s"] = [
                {"name": name, section: dict(fields)} for name, fields in entries
            ] or None
        return document


def encode(text: str) -> str:
    return b64encode(text.encode(errors="replace")).decode()


def read_kubeconfig(files: Files, path: str) -> Kubeconfig:
    """Raises TLSError."""
    if not files.exists(posixpath.join("/", path)):
        raise TLSError(f"stat {path}: no such file or directory")
    try:
        return parse_kubeconfig(read_file(files, path))
    except TLSError as error:
        raise TLSError(f'error loading config file "{path}": {error}') from None


def parse_kubeconfig(text: str) -> Kubeconfig:
    """Raises TLSError."""
    if len(text) > TEXT_MAX:
        raise TLSError(f"[simulated] A kubeconfig has at most {TEXT_MAX} characters.")
    charge(len(text) // 50 + 4 * sum(map(text.count, "\n,:[{-?")))
    return parse_text(text)


@lru_cache(maxsize=128)
@unmetered()
def parse_text(text: str) -> Kubeconfig:
    try:
        document = require_type(next(iter(parse_yaml_documents(text)), None), dict, "")
    except NotYaml as error:
        raise TLSError(f"yaml: {error}") from None
    config = Kubeconfig(current=require_type(document.get("current-context"), str, ".current-context"))
    for section in SECTIONS:
        entries, field_path = {}, f".{section}s"
        for entry in require_type(document.get(f"{section}s"), list, field_path):
            entry = require_type(entry, dict, field_path)
            entries[require_type(entry.get("name"), str, f"{field_path}.name")] = {
                str(name): require_type(
                    value, bool if name == INSECURE else str, f"{field_path}.{section}.{name}"
                )
                for name, value in require_type(entry.get(section), dict, f"{field_path}.{section}").items()
                if name not in ("extensions", "exec", "auth-provider", "as-groups", "disable-compression")
            }
        config = config.with_entries(section, entries)
    return config


def require_type(value: Any, expected: type, place: str) -> Any:
    """Return a value, or the empty one for null. Raises TLSError if it has another type."""
    if value is None or isinstance(value, expected):
        return value or expected()
    type_names = {str: "string", dict: "object", list: "array", bool: "bool"}
    actual_type = type_names.get(type(value), "number")
    raise TLSError(
        f"json: cannot unmarshal {actual_type} into Go struct field Config{place[:99]} "
        f"of type {type_names[expected]}"
    )


def decode_embedded(fields: Document, field: str) -> str:
    """Return the text in FIELD-data. Raises TLSError."""
    data = fields.get(f"{field}-data", "").replace("\n", "")
    try:
        return b64decode(data, validate=True).decode(errors="replace")
    except ValueError:
        illegal_char = re.search(r"[^A-Za-z0-9+/]", data)
        position = illegal_char.start() if illegal_char else len(data) // 4 * 4
        raise TLSError(f"illegal base64 data at input byte {position}") from None


def read_field_text(files: Files, path: str, fields: Document, field: str, owner: str) -> str:
    """Return the PEM text that is embedded in the kubeconfig `path`, or in the file that a field names."""
    if not fields.get(field):
        return decode_embedded(fields, field)
    file_path = posixpath.normpath(posixpath.join(posixpath.dirname(path), fields[field]))
    try:
        return read_file(files, file_path)
    except TLSError as error:
        label = field.replace("client-certificate", "client-cert")
        message = f"unable to read {label} {file_path} for {owner} due to {error}"
        raise TLSError(f"invalid configuration: {message}") from None


def load_endpoint(files: Files, path: str) -> Endpoint:
    """Return what the current context of a file selects. Raises TLSError."""
    config = read_kubeconfig(files, path)
    if config.current and config.current not in config.contexts:
        raise TLSError(
            f"invalid configuration: [context was not found for specified context: {config.current}, "
            "cluster has no server defined]"
        )
    return endpoint_of(files, path, config, config.contexts.get(config.current, {}), {})


def endpoint_of(files: Files, path: str, config: Kubeconfig, context: Document, flags: Document) -> Endpoint:
    """`flags` override the fields of the cluster and the user. Raises TLSError."""
    cluster, user = context.get("cluster", ""), context.get("user", "")
    fields = config.users.get(user, {}) | config.clusters.get(cluster, {}) | flags
    if not fields.get("server"):
        raise TLSError(EMPTY_CONFIG_ERROR)
    url = URL.fullmatch(fields["server"])
    if url is None:
        raise TLSError(f'host must be a URL or a host:port pair: "{fields["server"][:300]}"')
    authority, certificate, key = (
        read_field_text(files, path, fields, field, owner)
        for field, owner in zip(FILE_FIELDS, (cluster, user, user), strict=True)
    )
    if certificate and not key:
        raise TLSError(
            f"invalid configuration: client-key-data or client-key must be specified for {user} to use the "
            "clientCert authentication method."
        )
    try:
        authorities = parse_certificates(authority) if authority else ()
    except TLSError:
        raise TLSError("unable to load root certificates: unable to parse bytes as PEM block") from None
    scheme = url[1] or "https"
    return Endpoint(
        url[2],
        int(url[3] or (443 if scheme == "https" else 80)),
        None if fields.get(INSECURE) else authorities,
        parse_key_pair(certificate, key) if certificate else None,
        read_file(files, fields["tokenFile"]).strip() if fields.get("tokenFile") else fields.get("token", ""),
        path,
        scheme,
    )
