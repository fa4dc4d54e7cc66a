"""What `kubectl create` and Kustomize share when they make ConfigMaps and Secrets.

Source: `k8s.io/kubectl/pkg/cmd/util/env_file.go`, `pkg/util/hash/hash.go`; kustomize `api/hasher/hasher.go`.
"""

from base64 import b64encode
from hashlib import sha256

from ..api.document import Document
from ..kernel.cost import charge
from .printers import go_json

NO_WORDS = str.maketrans("013ae", "ghkmt")  # a hash has no vowels, nor digits that look like them


def encoded(text: str) -> str:
    """Return a value as a Secret holds it."""
    return b64encode(text.encode(errors="replace")).decode()


def env_pairs(text: str) -> list[tuple[str, str | None]]:
    """Return the keys and values in an env file. A key that stands alone has None."""
    charge(1 + text.count("\n"))
    lines = (line.removesuffix("\r").lstrip() for line in text.split("\n"))
    parts = (line.partition("=") for line in lines if line and not line.startswith("#"))
    return [(key, value if equals else None) for key, equals, value in parts]


def name_hash(content: Document) -> str:
    """Return the suffix that makes the name of a ConfigMap or Secret depend on its content."""
    return sha256(go_json(content).encode()).hexdigest()[:10].translate(NO_WORDS)
