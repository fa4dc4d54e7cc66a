"""Validates structural schemas, the OpenAPI schemas of custom kinds, and the objects that use them.

Source: apiextensions-apiserver `pkg/apis/apiextensions/validation/validation.go`, `pkg/apiserver/schema`
(validation.go, defaulting), kube-openapi `pkg/validation/errors`. Patterns are RE2, as in Go.
Simplified: `format` is not checked. A schema may have at most 200 branches of `oneOf`, `anyOf`, `allOf` and
`not`, because every object is validated against all of them.
"""

from collections.abc import Iterable, Iterator
from functools import lru_cache
from typing import Any

import orjson
import re2
from jsonschema import Draft4Validator, ValidationError
from jsonschema.protocols import Validator
from jsonschema.validators import extend

from .document import Document
from .errors import Problem, forbidden, invalid, required, unsupported

INT_OR_STRING, PRESERVES = "x-kubernetes-int-or-string", "x-kubernetes-preserve-unknown-fields"
MAP_TYPE = "x-kubernetes-map-type"
EMBEDDED = "x-kubernetes-embedded-resource"
LIST_TYPE, LIST_KEYS = "x-kubernetes-list-type", "x-kubernetes-list-map-keys"
TYPES = ("array", "boolean", "integer", "number", "object", "string")
JUNCTORS = ("allOf", "anyOf", "oneOf")
# Keywords of JSON Schema that Kubernetes refuses. jsonschema would fetch the URL of a $ref.
UNSUPPORTED = ("$ref", "additionalItems", "definitions", "dependencies", "id", "patternProperties")
BRANCHES_MAX = 200
PATTERN_BYTES_MAX = 1 << 20  # memory of a compiled pattern
NAMES = {bool: "boolean", int: "integer", float: "number", str: "string", list: "array", dict: "object"}


# The rules for a schema


def schema_problems(schema: Any, path: str, is_root: bool = True) -> Iterator[Problem]:
    """Validate a schema: every field needs a type, and keywords that are expensive to check are forbidden."""
    if is_root:
        wrong = [*malformed_keywords(schema, path)] or [*unsupported_keywords(schema, path)]
        yield from wrong
        if wrong:
            return
    kind = schema.get("type") or ""
    if is_root and kind != "object":
        yield (
            invalid(f"{path}.type", kind, "must be object at the root")
            if kind
            else required(f"{path}.type", "must not be empty at the root")
        )
    elif not kind and not schema.get(INT_OR_STRING) and not schema.get(PRESERVES):
        yield required(f"{path}.type", "must not be empty for specified object fields")
    if schema.get("uniqueItems"):
        why = "uniqueItems cannot be set to true since the runtime complexity becomes quadratic"
        yield forbidden(f"{path}.uniqueItems", why)
    if schema.get("pattern") and pattern(schema["pattern"]) is None:
        yield invalid(f"{path}.pattern", schema["pattern"], "must be a valid regular expression")
    properties, others = schema.get("properties") or {}, schema.get("additionalProperties")
    if properties and others:
        yield forbidden(
            f"{path}.additionalProperties", "additionalProperties and properties are mutual exclusive"
        )
    for name, inner in properties.items():
        if not (is_root and name in ("metadata", "apiVersion", "kind")):
            yield from schema_problems(inner, f"{path}.properties[{name}]", is_root=False)
    if others and is_root:
        yield forbidden(f"{path}.additionalProperties", "additionalProperties cannot be used at the root")
    elif isinstance(others, dict):
        yield from schema_problems(others, f"{path}.additionalProperties", is_root=False)
    items = schema.get("items")
    if items is not None:
        yield from schema_problems(items, f"{path}.items", is_root=False)
    elif kind == "array":
        yield required(f"{path}.items", "must be specified")
    if is_root:
        count = branches(schema)
        if count > BRANCHES_MAX:
            yield Problem("Too many", path, count, f"must have at most {BRANCHES_MAX} branches")


def malformed_keywords(schema: Any, path: str) -> Iterator[Problem]:
    """Yield the keywords whose value has the wrong type, at all levels."""
    if is_well_formed(schema):
        return
    for error in META_VALIDATOR.iter_errors(schema):
        if error.validator not in ("minItems", "uniqueItems"):  # Kubernetes allows `required: []`
            for problem in converted(error):
                yield problem._replace(field=f"{path}.{problem.field}".rstrip("."))


def is_well_formed(schema: Any) -> bool:
    """A quick check that the keywords have values of the right type. If it fails, META_VALIDATOR decides.
    That takes ten times as long: half a second for the largest definition of Argo CD."""
    if not isinstance(schema, dict):
        return False
    for keyword, value in schema.items():
        match keyword:
            case "description" | "title" | "format" | "pattern":
                is_good = isinstance(value, str)
            case "type":
                is_good = isinstance(value, str) and value in TYPES
            case "properties":
                is_good = isinstance(value, dict) and all(map(is_well_formed, value.values()))
            case "items" | "not":
                is_good = is_well_formed(value)
            case "additionalProperties":
                is_good = isinstance(value, bool) or is_well_formed(value)
            case "allOf" | "anyOf" | "oneOf":
                is_good = isinstance(value, list) and bool(value) and all(map(is_well_formed, value))
            case "required" | "enum" | "x-kubernetes-list-map-keys":
                is_good = (
                    isinstance(value, list) and bool(value) and all(isinstance(each, str) for each in value)
                )
                is_good = is_good and len(dict.fromkeys(value)) == len(value)
            case "minLength" | "maxLength" | "minItems" | "maxItems" | "minProperties" | "maxProperties":
                is_good = type(value) is int and value >= 0
            case "minimum" | "maximum":
                is_good = type(value) in (int, float)
            case _:
                is_good = keyword in ("default", "nullable", "example") or keyword.startswith("x-kubernetes-")
        if not is_good:
            return False
    return True


def unsupported_keywords(schema: Document, path: str) -> Iterator[Problem]:
    """Yield the keywords that Kubernetes does not support, at all levels."""
    for keyword in UNSUPPORTED:
        if keyword in schema:
            yield forbidden(f"{path}.{keyword}", f"{keyword} is not supported")
    for name, inner in schema.get("properties", {}).items():
        yield from unsupported_keywords(inner, f"{path}.properties[{name}]")
    for keyword in ("items", "additionalProperties", "not", *JUNCTORS):
        inner = schema.get(keyword)
        if isinstance(inner, dict):
            yield from unsupported_keywords(inner, f"{path}.{keyword}")
        elif isinstance(inner, list):
            for place, each in enumerate(inner):
                yield from unsupported_keywords(each, f"{path}.{keyword}[{place}]")


def branches(schema: Any) -> int:
    """The number of branches in a schema, at all levels."""
    if isinstance(schema, list):
        return sum(map(branches, schema))
    if not isinstance(schema, dict):
        return 0
    own = sum(len(schema[name]) for name in JUNCTORS if isinstance(schema.get(name), list))
    return own + ("not" in schema) + sum(map(branches, schema.values()))


@lru_cache(maxsize=256)
def pattern(text: str) -> Any:
    """Compile a pattern, which then matches in linear time. Returns None if it is invalid."""
    options = re2.Options()
    options.log_errors, options.max_mem = False, PATTERN_BYTES_MAX
    try:
        return re2.compile(text, options)
    except re2.error:
        return None


# Defaults


def with_defaults(schema: Document, value: Any) -> Any:
    """The value with the defaults of all missing fields. Shares what does not change."""
    if isinstance(value, list) and isinstance(schema.get("items"), dict):
        items = [with_defaults(schema["items"], each) for each in value]
        return items if any(new is not old for new, old in zip(items, value, strict=True)) else value
    if not isinstance(value, dict):
        return value
    changed: Document = {}
    others = schema.get("additionalProperties")
    if isinstance(others, dict):
        changed = {key: with_defaults(others, each) for key, each in value.items()}
    for name, inner in (schema.get("properties") or {}).items():
        present = value.get(name)
        if present is None and "default" in inner and not (name in value and inner.get("nullable")):
            changed[name] = with_defaults(inner, inner["default"])
        elif name in value:
            changed[name] = with_defaults(inner, present)
    is_same = all(key in value and each is value[key] for key, each in changed.items())
    return value if is_same else {**value, **changed}


# The errors of an object


def matches(validator: Validator, wanted: str, value: Any, schema: Document) -> Iterator[ValidationError]:
    """The keyword `pattern`."""
    if isinstance(value, str):
        compiled = pattern(wanted)
        if compiled is not None and compiled.search(value) is None:
            yield ValidationError("")


def has_type(validator: Validator, wanted: str, value: Any, schema: Document) -> Iterator[ValidationError]:
    """The keyword `type`. A whole number is also a number."""
    if not (value is None and schema.get("nullable")) and not validator.is_type(value, wanted):
        yield ValidationError("")


def has_fields(
    validator: Validator, wanted: list[str], value: Any, schema: Document
) -> Iterator[ValidationError]:
    """The keyword `required`. One error stands for all missing fields."""
    if isinstance(value, dict) and not all(name in value for name in wanted):
        yield ValidationError("")


Validator = extend(Draft4Validator, {"pattern": matches, "type": has_type, "required": has_fields})
META = Draft4Validator.META_SCHEMA
OWN_KEYWORDS = {  # stricter than in JSON Schema
    "type": {"enum": TYPES},
    "items": {"$ref": "#"},
    LIST_KEYS: {"type": "array", "items": {"type": "string"}},
}
META_VALIDATOR = Draft4Validator({**META, "properties": {**META["properties"], **OWN_KEYWORDS}})
LIMITS = {
    "minLength": "should be at least {} chars long",
    "minItems": "should have at least {} items",
    "minProperties": "should have at least {} properties",
    "maxProperties": "should have at most {} properties",
    "multipleOf": "should be a multiple of {}",
    "pattern": "should match '{}'",
}
JUNCTIONS = {
    "oneOf": "must validate one and only one schema (oneOf)",
    "anyOf": "must validate at least one schema (anyOf)",
    "not": "must not validate the schema (not)",
}


def problems_in(schema: Document, document: Document) -> Iterator[Problem]:
    """Validate a document."""
    for error in Validator(schema).iter_errors(document):
        yield from converted(error)
    yield from duplicates_in(schema, document, "")


def path_of(parts: Iterable[str | int]) -> str:
    """The path of a value: spec.ports[0].name."""
    text = "".join(f"[{part}]" if isinstance(part, int) else f".{part}" for part in parts)
    return text.removeprefix(".")


def converted(error: ValidationError) -> Iterator[Problem]:
    """Convert an error of jsonschema to the problems that upstream reports."""
    path, value, limit = path_of(error.absolute_path), error.instance, error.validator_value
    keyword = str(error.validator)
    where = f"{path} in body" if path else "in body"
    if keyword == "required":
        for name in limit:
            if name not in value:
                yield required(f"{path}.{name}".removeprefix("."))
    elif keyword == "type":
        found = NAMES.get(type(value), "object" if isinstance(value, dict) else "null")
        yield invalid(path, found, f'{where} must be of type {limit}: "{found}"')
    elif keyword == "enum":
        yield unsupported(path, value, limit)
    elif keyword == "maxItems":
        yield Problem("Too many", path, len(value), f"must have at most {limit} items")
    elif keyword == "maxLength":
        yield Problem("Too long", path, None, f"may not be more than {limit} bytes")
    elif keyword in ("minimum", "maximum"):
        is_strict = isinstance(error.schema, dict) and error.schema.get(f"exclusive{keyword.title()}")
        word = "greater than" if keyword == "minimum" else "less than"
        yield invalid(path, value, f"{where} should be {word}{'' if is_strict else ' or equal to'} {limit}")
    elif keyword in LIMITS:
        yield invalid(path, value, f"{where} {LIMITS[keyword].format(limit)}")
    else:
        yield invalid(path, "", f'"{path}" {JUNCTIONS.get(keyword, "must validate all the schemas (allOf)")}')


def duplicates_in(schema: Document, value: Any, path: str) -> Iterator[Problem]:
    """Yield the duplicates in lists of the type set or map."""
    if isinstance(value, dict):
        properties, others = schema.get("properties") or {}, schema.get("additionalProperties")
        for key, each in value.items():
            inner = properties.get(key, others)
            if isinstance(inner, dict):
                yield from duplicates_in(inner, each, f"{path}.{key}".removeprefix("."))
    elif isinstance(value, list) and isinstance(schema.get("items"), dict):
        kind, seen = schema.get(LIST_TYPE), {}
        for place, each in enumerate(value):
            if kind in ("set", "map"):
                names = schema.get(LIST_KEYS) or ()
                mark = {name: each.get(name) for name in names} if isinstance(each, dict) and names else each
                text = orjson.dumps(mark, option=orjson.OPT_SORT_KEYS)
                if text in seen:
                    yield Problem("Duplicate value", f"{path}[{place}]", mark)
                seen[text] = True
            yield from duplicates_in(schema["items"], each, f"{path}[{place}]")
