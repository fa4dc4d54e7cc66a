"""The forms of an answer: whole objects, their metadata only, or a Table, which `kubectl get` prints.

A client asks for a form in the header `Accept`. Here it is the option `as` of a request. With a Table,
`includeObject` says what each row carries besides its cells: Metadata (the default), Object or None.
Source: apiserver `pkg/endpoints/handlers/response.go`, k8s `pkg/printers/tablegenerator.go`.
"""

from typing import Any

import orjson

from ..api.document import Document, get
from ..api.errors import BadRequest
from ..api.resource import AGE, NAME, Column, Resource
from ..kernel.clock import Instant
from ..kernel.cost import charge
from .watch_cache import BOOKMARK

TABLE, METADATA = "Table", "PartialObjectMetadata"
INCLUDED = ("Metadata", "Object", "None")
META = {"apiVersion": "meta.k8s.io/v1"}


class Scale(Resource):
    """The subresource /scale, which has columns of its own."""

    __slots__ = ()
    columns = (
        NAME,
        Column("Desired", lambda scale, now: get(scale.document, "spec.replicas", 0), type="integer"),
        Column("Available", lambda scale, now: get(scale.document, "status.replicas", 0), type="integer"),
        AGE,
    )


def check_form(options: dict[str, Any]) -> None:
    """Raise BadRequest if the request asks for a Table with unknown rows."""
    included = options.get("includeObject") or INCLUDED[0]
    if included not in INCLUDED:
        raise BadRequest(f'unrecognized includeObject value: "{included}"')


def in_form(options: dict[str, Any], kind: type[Resource], body: Document, now: Instant) -> Document:
    """The object or list `body` in the form that the request asks for. A Status keeps its form. Raises
    TooExpensive."""
    is_list = body["kind"] == f"{kind.kind}List"
    if kind.converts and body["kind"] != "Status":
        body = (
            {**body, "items": [kind.served(each) for each in body["items"]]} if is_list else kind.served(body)
        )
    form = options.get("as")
    if form == TABLE and body["kind"] == "Scale":
        return table(Scale, [body], now, {}, options.get("includeObject") or INCLUDED[0])
    if not form or body["kind"] not in (kind.kind, f"{kind.kind}List"):
        return body
    objects = body["items"] if is_list else [body]
    if form == TABLE:
        version = (
            body["metadata"] if is_list else {"resourceVersion": body["metadata"].get("resourceVersion", "")}
        )
        return table(kind, objects, now, version, options.get("includeObject") or INCLUDED[0])
    if not is_list:
        return metadata_of(body)
    return {
        **META,
        "kind": f"{METADATA}List",
        "metadata": body["metadata"],
        "items": [metadata_of(each) for each in objects],
    }


def table(
    kind: type[Resource], objects: list[Document], now: Instant, metadata: Document, included: str
) -> Document:
    """The objects as a Table. Wide columns are always in it; kubectl leaves them out."""
    charge(len(kind.columns))
    return {
        **META,
        "kind": TABLE,
        "metadata": metadata,
        "columnDefinitions": [
            {
                "name": column.name,
                "type": column.type,
                "format": "name" if column.name == "Name" else "",
                "description": column.name,
                "priority": int(column.wide),
            }
            for column in kind.columns
        ],
        "rows": [row(kind, each, now, included) for each in objects],
    }


def row(kind: type[Resource], document: Document, now: Instant, included: str) -> Document:
    """One object as a row of a Table."""
    text = orjson.dumps(document)  # a cell can read all structs and texts in the lists of the object
    charge(3 * len(kind.columns) + (text.count(b'{"') + text.count(b'","')) // 4 + len(text) // 1_000)
    view: Resource = kind(document)
    cells = [column.cell(view, now) for column in kind.columns]
    if included == "None":
        return {"cells": cells}
    return {"cells": cells, "object": document if included == "Object" else metadata_of(document)}


def event_in_form(
    options: dict[str, Any], kind: type[Resource], type: str, document: Document, now: Instant
) -> Document:
    """The object of a watch event in the form that the watch asked for. A bookmark has no row."""
    if type == BOOKMARK and options.get("as") == TABLE:
        return table(kind, [], now, document["metadata"], "None")
    return in_form(options, kind, document, now)


def metadata_of(document: Document) -> Document:
    """The object without its spec and status."""
    return {**META, "kind": METADATA, "metadata": document["metadata"]}
