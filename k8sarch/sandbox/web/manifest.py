"""Turns a manifest from the editor of a page into a command."""

from typing import Any

import orjson
from django.utils.translation import gettext as _

from k8sarch.cluster import NotYaml, documents_in_yaml
from k8sarch.sandbox.limits import MANIFEST_LETTERS_MAX
from k8sarch.sandbox.requests import APPLY, RequestError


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


def _objects_in(text: str) -> list[Any]:
    """Return the documents of a manifest without the empty ones, as kubectl reads them. Raises NotYaml."""
    return [document for document in documents_in_yaml(text) if document is not None]
