"""Turns a manifest from the editor of a page into a command."""

from typing import Any

import orjson

from k8sarch.cluster import NotYaml, parse_yaml_documents
from k8sarch.sandbox.protocol.requests import RequestError

APPLY_PREFIX = "kubectl apply -f - ["  # how the command of a manifest begins; a JSON array follows


def build_apply_line(text: str) -> str:
    """Return the `kubectl apply` command for a manifest. Raises RequestError with kubectl's message."""
    try:
        encoded = orjson.dumps(_parse_documents(text))
    except NotYaml as error:
        raise RequestError(
            f"error: error parsing STDIN: error converting YAML to JSON: yaml: {error}"
        ) from error
    return APPLY_PREFIX + encoded.decode().removeprefix("[")


def _parse_documents(text: str) -> list[Any]:
    """Return the documents of a manifest without the empty ones, as kubectl reads them. Raises NotYaml."""
    return [document for document in parse_yaml_documents(text) if document is not None]
