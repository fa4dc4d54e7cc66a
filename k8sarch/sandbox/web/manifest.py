"""Turns a manifest from the editor of a page into a command."""

import re
from collections.abc import Mapping
from typing import Any

import orjson
from django.utils.translation import gettext as _

from k8sarch.cluster import NotYaml, parse_yaml_documents
from k8sarch.sandbox.limits import MANIFEST_LETTERS_MAX
from k8sarch.sandbox.requests import APPLY, RequestError

FILE = re.compile(r"\s(?:-f|--filename)(?:\s+|=)?(\S+)")  # what kubectl is told to read


def command_line(text: Any) -> str:
    """Return the `kubectl apply` command for a manifest. Raises RequestError with kubectl's message."""
    if not isinstance(text, str) or len(text) > MANIFEST_LETTERS_MAX:
        raise RequestError(
            _("A manifest has at most {letters} characters. Nothing was changed.").format(
                letters=MANIFEST_LETTERS_MAX
            )
        )
    try:
        written = orjson.dumps(_objects_in(text))
    except NotYaml as error:
        raise RequestError(
            f"error: error parsing STDIN: error converting YAML to JSON: yaml: {error}"
        ) from error
    return APPLY + written.decode().removeprefix("[")


def with_documents(line: str, files: Mapping[str, str]) -> str:
    """Return a kubectl command with the objects of the files that it names. Raises RequestError."""
    found: list[Any] = []
    for name in dict.fromkeys(FILE.findall(line)):
        try:
            found += _objects_in(files.get(name, ""))
        except NotYaml as error:
            raise RequestError(f"error: error parsing {name}: {error}") from error
    return f"{line} {orjson.dumps(found).decode()}" if found else line


def _objects_in(text: str) -> list[Any]:
    """Return the documents of a manifest without the empty ones, as kubectl reads them. Raises NotYaml."""
    return [document for document in parse_yaml_documents(text) if document is not None]
