"""Shifts the timestamps in documents, for clients that live by a real clock.

A cluster's time begins at the same instant whenever it is created, so that the same tape gives the same
bytes. A real client computes ages from its own clock. Whoever stands between the two adds the difference to
each answer, and subtracts it from each request.
"""

import re
from datetime import datetime, timedelta
from functools import cache, lru_cache
from typing import Any

from .document import Document
from .resources import BY_PLURAL
from .schema import ANY, Shape, metadata_shape, shapes
from .times import is_timestamp

# The group with its version, and the resource of a path
RESOURCE = re.compile(r"/apis?/((?:[^/]+/)??v\d[^/]*)/(?:namespaces/[^/]+/(?!status$|finalize$))?([^/]+)")


def shift_timestamps(document: Document, seconds: int) -> Document:
    """Return an object, list, Table or metadata with all timestamps shifted by whole seconds. Other documents
    stay as they are."""
    field = entries_field(document)
    if field == "rows":
        rows = [
            {**row, "object": shift_object(row["object"], seconds)} if "object" in row else row
            for row in shift_table_cells(document, seconds)
        ]
        return {**document, "rows": rows}
    if field == "items":
        return {**document, "items": [shift_object(item, seconds) for item in document["items"]]}
    return shift_object(document, seconds)


def entries_field(response: Document) -> str:
    """The field with the entries of a Table or a list, or "" for other answers. A custom object can have
    fields with the same names, but unlike a list it has a name."""
    if "name" in response.get("metadata", ()):
        return ""
    return next((field for field in ("rows", "items") if field in response), "")


def shift_object(document: Document, seconds: int) -> Document:
    """An object with all timestamps shifted. It may come from a client and be malformed."""
    kind = document.get("kind")
    if isinstance(kind, str) and kind in shapes():
        return shift_value(shapes()[kind], document, seconds)
    if "metadata" in document:  # a custom kind, or PartialObjectMetadata
        document = {**document, "metadata": shift_value(metadata_shape(), document["metadata"], seconds)}
    if isinstance(document.get("timestamp"), str):  # of metrics
        document = {**document, "timestamp": shift_timestamp(document["timestamp"], seconds)}
    return document


def shift_body_timestamps(path: str, body: Any, seconds: int) -> Any:
    """The body of a request to `path` with all timestamps shifted: an object, a patch of one, or the
    operations of a JSON patch. It may be malformed."""
    match = RESOURCE.match(path)
    kind = BY_PLURAL.get(match[2]) if match else None
    is_built_in = match and kind and kind.api_version == match[1]
    shape = shapes()[kind.kind] if kind and is_built_in else custom_shape()
    if isinstance(body, list):
        return [shift_operation(shape, operation, seconds) for operation in body]
    if isinstance(body, dict) and "kind" in body:
        return shift_object(body, seconds)
    return shift_value(shape, body, seconds)


@cache
def custom_shape() -> Shape:
    """The part of a custom object in which timestamps are shifted."""
    shape = Shape("struct")
    shape.fields = {"metadata": metadata_shape()}
    return shape


def shift_operation(shape: Shape, operation: Any, seconds: int) -> Any:
    """An operation of a JSON patch, with the timestamps in its value shifted."""
    if not isinstance(operation, dict) or "value" not in operation:
        return operation
    for key in str(operation.get("path", "")).split("/")[1:]:
        shape = shape.item or shape.fields.get(key, ANY)
    return {**operation, "value": shift_value(shape, operation["value"], seconds)}


def shift_table_cells(table: Document, seconds: int) -> list[Document]:
    """The rows of a Table, with the timestamps in its date columns shifted."""
    are_dates = [column["type"] == "date" for column in table["columnDefinitions"]]
    if not any(are_dates):
        return table["rows"]
    return [
        {
            **row,
            "cells": [
                shift_timestamp(cell, seconds) if is_date and isinstance(cell, str) else cell
                for cell, is_date in zip(row["cells"], are_dates, strict=True)
            ],
        }
        for row in table["rows"]
    ]


@cache
def has_times(shape: Shape) -> bool:
    """Whether a value of this shape can contain a timestamp."""
    reached = {shape: True}  # a definition can contain itself
    to_visit = [shape]
    while to_visit:
        current = to_visit.pop()
        inner = [*current.fields.values(), *([current.item] if current.item else [])]
        to_visit += [part for part in inner if part not in reached]
        reached |= dict.fromkeys(inner, True)
    return any(part.kind == "time" for part in reached)


def shift_value(shape: Shape, value: Any, seconds: int) -> Any:
    """A value with all timestamps shifted."""
    if value is None or not has_times(shape):
        return value
    if shape.kind == "time":
        return shift_timestamp(value, seconds) if isinstance(value, str) else value
    if isinstance(value, list) and shape.item:
        return [shift_value(shape.item, item, seconds) for item in value]
    if not isinstance(value, dict):
        return value
    if shape.item:
        return {key: shift_value(shape.item, item, seconds) for key, item in value.items()}
    fields = shape.fields
    return {
        key: shift_value(fields[key], item, seconds) if key in fields else item for key, item in value.items()
    }


def shift_timestamp(text: str, seconds: int) -> str:
    """A timestamp shifted by whole seconds, in the same form. Other text stays, and is refused later."""
    return shift_valid_timestamp(text, seconds) if is_timestamp(text) else text


@lru_cache(maxsize=4_096)
def shift_valid_timestamp(text: str, seconds: int) -> str:
    """Like `shift_timestamp`, for a valid timestamp."""
    shifted = datetime.fromisoformat(text) + timedelta(seconds=seconds)
    return shifted.isoformat(timespec="microseconds" if "." in text else "seconds").replace("+00:00", "Z")
