"""Turns a manifest from the editor of a page into a command."""

import re
from collections.abc import Mapping
from typing import Any

import orjson

from k8sarch.cluster import NotYaml, documents_in_yaml
from k8sarch.sandbox.protocol.requests import RequestError

APPLY = "kubectl apply -f - ["  # how the command of a manifest begins; a JSON array follows
FILE = re.compile(r"\s(?:-f|--filename)(?:\s+|=)?(\S+)")  # what kubectl is told to read


def command_line(text: str) -> str:
    """Return the `kubectl apply` command for a manifest. Raises RequestError with kubectl's message."""
    try:
        written = orjson.dumps(_objects_in(text))
    except NotYaml as error:
        raise RequestError(
            f"error: error parsing STDIN: error converting YAML to JSON: yaml: {error}"
        ) from error
    return APPLY + written.decode().removeprefix("[")


def with_documents(line: str, files: Mapping[str, str]) -> str:
    """Return a kubectl command with the objects of the files that it names. Raises RequestError."""
    documents: list[Any] = []
    for name in dict.fromkeys(FILE.findall(line)):
        try:
            documents += _objects_in(files.get(name, ""))
        except NotYaml as error:
            raise RequestError(f"error: error parsing {name}: {error}") from error
    return f"{line} {orjson.dumps(documents).decode()}" if documents else line


def _objects_in(text: str) -> list[Any]:
    """Return the documents of a manifest without the empty ones, as kubectl reads them. Raises NotYaml."""
    return [document for document in documents_in_yaml(text) if document is not None]
