"""Validates structural schemas, the OpenAPI schemas of custom kinds, and the objects that use them.

Source: apiextensions-apiserver `pkg/apis/apiextensions/validation/validation.go`, `pkg/apiserver/schema`
(validation.go, defaulting), kube-openapi `pkg/validation/errors`. Patterns are RE2, as in Go.
Simplified: a schema may have at most 200 branches of `oneOf`, `anyOf`, `allOf` and `not`, because
every object is validated against all of them.
"""

from collections.abc import Iterator
from fractions import Fraction
from typing import Any

import orjson

from ..kernel.cost import charge, charge_bytes
from .document import Document, get
from .errors import Problem, duplicate, forbidden, invalid, required, too_many, unsupported
from .formats import has_format
from .patterns import Patterns
from .sizes import charge_document

INT_OR_STRING, PRESERVES = "x-kubernetes-int-or-string", "x-kubernetes-preserve-unknown-fields"
MAP_TYPE = "x-kubernetes-map-type"
EMBEDDED = "x-kubernetes-embedded-resource"
LIST_TYPE, LIST_KEYS = "x-kubernetes-list-type", "x-kubernetes-list-map-keys"
TYPES = ("array", "boolean", "integer", "number", "object", "string")
LIST_TYPES = ("atomic", "set", "map")
JUNCTORS = ("allOf", "anyOf", "oneOf")
# Keywords of JSON Schema that Kubernetes refuses.
UNSUPPORTED = ("$ref", "additionalItems", "definitions", "dependencies", "id", "patternProperties")
# Most schemas have no other keywords, and need no further check.
PLAIN_KEYWORDS = frozenset(("type", "description", "properties", "items", "required", "format"))
BRANCHES_MAX = 200
NAMES = {bool: "boolean", int: "integer", float: "number", str: "string", list: "array", dict: "object"}


# The rules for a schema


def schema_problems(schema: Document, path: str) -> Iterator[Problem]:
    """Validate a schema whose keywords have values of the right type (schema.py). Raises TooExpensive."""
    wrong, patterns, branches = False, Patterns(), 0
    for inner, here in schemas_in(schema, path):
        if inner.keys() <= PLAIN_KEYWORDS and inner.get("type") in TYPES:
            continue
        branches += ("not" in inner) + sum(len(inner.get(name, ())) for name in JUNCTORS)
        for problem in keyword_problems(inner, here, patterns):
            wrong = True
            yield problem
    if branches > BRANCHES_MAX:
        yield Problem("Too many", path, branches, f"must have at most {BRANCHES_MAX} branches")
    if not wrong:
        yield from structure_problems(schema, path, is_root=True)
        for inner, here in schemas_in(schema, path):
            if "default" in inner:
                for problem in value_problems(inner, inner["default"], "", patterns):
                    yield problem._replace(field=f"{here}.default.{problem.field}".removesuffix("."))


def schemas_in(schema: Document, path: str) -> Iterator[tuple[Document, str]]:
    """Yield a schema and all schemas in it, each with its path."""
    waiting = [(schema, path)]
    while waiting:
        schema, path = waiting.pop()
        yield schema, path
        inner = []
        for keyword, value in schema.items():
            if keyword == "properties":
                inner += [(each, f"{path}.properties[{name}]") for name, each in value.items()]
            elif keyword in JUNCTORS:
                inner += [(each, f"{path}.{keyword}[{place}]") for place, each in enumerate(value)]
            elif keyword in ("items", "additionalProperties", "not") and isinstance(value, dict):
                inner.append((value, f"{path}.{keyword}"))
        waiting += reversed(inner)


def keyword_problems(schema: Document, path: str, patterns: Patterns) -> Iterator[Problem]:
    """Validate the keywords of one schema, without the schemas in it."""
    for keyword in UNSUPPORTED:
        if keyword in schema:
            yield forbidden(f"{path}.{keyword}", f"{keyword} is not supported")
    if schema.get("type", "") not in ("", *TYPES):
        yield unsupported(f"{path}.type", schema["type"], TYPES)
    if schema.get("uniqueItems"):
        why = "uniqueItems cannot be set to true since the runtime complexity becomes quadratic"
        yield forbidden(f"{path}.uniqueItems", why)
    if schema.get("pattern") and patterns[schema["pattern"]] is None:
        yield invalid(f"{path}.pattern", schema["pattern"], "must be a valid regular expression")
    if schema.get("multipleOf", 1) <= 0:
        yield invalid(f"{path}.multipleOf", schema["multipleOf"], "must be greater than 0")
    if schema.get(LIST_TYPE) not in (None, *LIST_TYPES):
        yield unsupported(f"{path}.{LIST_TYPE}", schema[LIST_TYPE], LIST_TYPES)
    if schema.get(LIST_TYPE) == "map" and not schema.get(LIST_KEYS):
        yield required(f"{path}.{LIST_KEYS}", f"must not be empty if {LIST_TYPE} is map")


def structure_problems(schema: Document, path: str, is_root: bool = False) -> Iterator[Problem]:
    """Check that a schema is structural: every field has a type."""
    kind = schema.get("type") or ""
    if is_root and kind != "object":
        yield (
            invalid(f"{path}.type", kind, "must be object at the root")
            if kind
            else required(f"{path}.type", "must not be empty at the root")
        )
    elif not kind and not schema.get(INT_OR_STRING) and not schema.get(PRESERVES):
        yield required(f"{path}.type", "must not be empty for specified object fields")
    properties, others = schema.get("properties") or {}, schema.get("additionalProperties")
    if properties and others:
        yield forbidden(
            f"{path}.additionalProperties", "additionalProperties and properties are mutual exclusive"
        )
    if is_root and get(properties, "metadata.properties", {}).keys() - {"name", "generateName"}:
        why = (
            "must not specify anything other than name and generateName, but metadata is implicitly specified"
        )
        yield forbidden(f"{path}.properties[metadata]", why)
    for name, inner in properties.items():
        if not (is_root and name in ("metadata", "apiVersion", "kind")):
            yield from structure_problems(inner, f"{path}.properties[{name}]")
    if others and is_root:
        yield forbidden(f"{path}.additionalProperties", "additionalProperties cannot be used at the root")
    elif isinstance(others, dict):
        yield from structure_problems(others, f"{path}.additionalProperties")
    items = schema.get("items")
    if items is not None:
        yield from structure_problems(items, f"{path}.items")
    elif kind == "array":
        yield required(f"{path}.items", "must be specified")


# Defaults


def with_defaults(schema: Document, value: Any) -> Any:
    """The value with the defaults of all missing fields. Shares what does not change. Raises TooExpensive:
    each use of a default is paid for, because it becomes a copy when the object is serialised."""
    if isinstance(value, list) and isinstance(schema.get("items"), dict):
        items = [with_defaults(schema["items"], each) for each in value]
        return items if any(new is not old for new, old in zip(items, value, strict=True)) else value
    if not isinstance(value, dict):
        return value
    changed: Document = {}
    properties, others = schema.get("properties") or {}, schema.get("additionalProperties")
    charge(1 + len(properties) // 10)
    if isinstance(others, dict):
        changed = {key: with_defaults(others, each) for key, each in value.items()}
    for name, inner in properties.items():
        present = value.get(name)
        if present is None and "default" in inner and not (name in value and inner.get("nullable")):
            charge_bytes(len(name) + charge_document(inner["default"], 2).bytes)
            changed[name] = with_defaults(inner, inner["default"])
        elif name in value:
            changed[name] = with_defaults(inner, present)
    is_same = all(key in value and each is value[key] for key, each in changed.items())
    return value if is_same else {**value, **changed}


# The errors of an object


def problems_in(schema: Document, document: Document, old: Document | None = None) -> Iterator[Problem]:
    """Validate a document. A value that an update leaves as it is in `old` is not validated again, so an
    object outlives a stricter schema (ratcheting). Raises TooExpensive."""
    return value_problems(schema, document, "", Patterns(), old)


def value_problems(
    schema: Document, value: Any, path: str, patterns: Patterns, old: Any = None
) -> Iterator[Problem]:
    """Validate a value and all values in it. The library jsonschema would take ten times as long, and cannot
    charge for its work."""
    charge(2 + len(path) // 1_000)
    if is_unchanged(value, old):
        return
    found, wanted = type_name(value), schema.get("type")
    is_allowed = (value is None and schema.get("nullable")) or (found, wanted) == ("integer", "number")
    if wanted and found != wanted and not is_allowed:
        yield broken(path, found, f'must be of type {wanted}: "{found}"')
    if schema.get(INT_OR_STRING) and found not in ("integer", "string") and not is_allowed:
        yield broken(path, found, f'must be of type integer,string: "{found}"')
    if (choices := schema.get("enum")) and not is_among(value, choices):
        charge_document(choices)
        yield unsupported(path, value, choices)
    if found == "string":
        yield from string_problems(schema, value, path, patterns)
    elif found == "object":
        yield from object_problems(schema, value, path, patterns, old)
    elif found == "array":
        yield from array_problems(schema, value, path, patterns, old)
    elif found in ("integer", "number"):
        yield from number_problems(schema, value, path)
    if "allOf" in schema or "anyOf" in schema or "oneOf" in schema or "not" in schema:
        yield from junctor_problems(schema, value, path, patterns)


def is_unchanged(value: Any, old: Any) -> bool:
    """Whether an update keeps a value. It shares the unchanged parts with the old object (`sharing`)."""
    return old is not None and (
        value is old or (type(value) in (str, int) and type(old) is type(value) and value == old)
    )


def correlated(schema: Document, old: Any) -> dict[bytes, Any]:
    """The items of an old list by their keys. Empty for lists whose type is not `map`."""
    if schema.get(LIST_TYPE) != "map" or not isinstance(old, list):
        return {}
    return {mark_of(schema, each): each for each in old}


def mark_of(schema: Document, item: Any) -> bytes:
    """The key fields of an item."""
    names = schema.get(LIST_KEYS) or ()
    charge(1 + len(names))
    fields = item if isinstance(item, dict) else {}
    mark = orjson.dumps([fields.get(name) for name in dict.fromkeys(names)])
    charge_bytes(len(mark))
    return mark


def type_name(value: Any) -> str:
    """The type of a value in a schema."""
    return NAMES.get(type(value)) or (
        "object" if isinstance(value, dict) else "array" if isinstance(value, list) else "null"
    )


def broken(path: str, value: Any, rule: str) -> Problem:
    """A value breaks a rule of its schema."""
    charge(3 + (len(path) + len(rule)) // 200)
    return invalid(path, value, f"{path} in body {rule}".lstrip())


def is_among(value: Any, choices: list[Any]) -> bool:
    """Whether a value is one of the choices. Unlike in Python, true is not 1."""
    charge(len(choices) * (charge_document(value).cost + 2) // 20)
    return any(each == value and isinstance(each, bool) == isinstance(value, bool) for each in choices)


def string_problems(schema: Document, text: str, path: str, patterns: Patterns) -> Iterator[Problem]:
    if len(text) > schema.get("maxLength", len(text)):
        yield Problem("Too long", path, None, f"may not be more than {schema['maxLength']} bytes")
    if len(text) < schema.get("minLength", 0):
        yield broken(path, text, f"should be at least {schema['minLength']} chars long")
    if schema.get("pattern") and (pattern := patterns[schema["pattern"]]) and not pattern.matches(text):
        yield broken(path, text, f"should match '{schema['pattern']}'")
    if "format" in schema and not has_format(text, schema["format"]):
        yield broken(path, text, f'must be of type {schema["format"]}: "{text}"')


def number_problems(schema: Document, number: float, path: str) -> Iterator[Problem]:
    for keyword, sign, word in (("minimum", -1, "greater than"), ("maximum", 1, "less than")):
        if keyword in schema:
            limit, is_strict = schema[keyword], schema.get(f"exclusive{keyword.title()}")
            if sign * number > sign * limit or (is_strict and number == limit):
                yield broken(path, number, f"should be {word}{'' if is_strict else ' or equal to'} {limit}")
    if factor := schema.get("multipleOf"):
        charge(30)
        if Fraction(str(number)) % Fraction(str(factor)):  # as decimals, so that 0.3 is a multiple of 0.1
            yield broken(path, number, f"should be a multiple of {factor}")


def object_problems(
    schema: Document, fields: Document, path: str, patterns: Patterns, old: Any
) -> Iterator[Problem]:
    prefix, names = f"{path}." if path else "", schema.get("required", ())
    properties, others = schema.get("properties") or {}, schema.get("additionalProperties")
    charge(1 + (len(names) + len(fields)) // 8)
    for name in names:
        if name not in fields:
            charge_bytes(len(name))
            yield required(prefix + name)
    if len(fields) < schema.get("minProperties", 0):
        yield broken(path, fields, f"should have at least {schema['minProperties']} properties")
    if len(fields) > schema.get("maxProperties", len(fields)):
        yield broken(path, fields, f"should have at most {schema['maxProperties']} properties")
    for name, each in fields.items():
        inner = properties.get(name, others)
        if isinstance(inner, dict):
            yield from value_problems(inner, each, prefix + name, patterns, get(old, (name,)))


def array_problems(
    schema: Document, items: list[Any], path: str, patterns: Patterns, old: Any
) -> Iterator[Problem]:
    if len(items) > schema.get("maxItems", len(items)):
        yield too_many(path, len(items), schema["maxItems"])
    if len(items) < schema.get("minItems", 0):
        yield broken(path, items, f"should have at least {schema['minItems']} items")
    if "items" in schema:
        known = correlated(schema, old)
        for place, each in enumerate(items):
            before = known.get(mark_of(schema, each)) if known else None
            yield from value_problems(schema["items"], each, f"{path}[{place}]", patterns, before)
    if schema.get(LIST_TYPE) in ("set", "map"):
        names, seen = schema.get(LIST_KEYS) or (), set()
        for place, each in enumerate(items):
            mark = {name: each.get(name) for name in names} if isinstance(each, dict) and names else each
            text = orjson.dumps(mark, option=orjson.OPT_SORT_KEYS)
            charge(1 + len(names) + len(text) // 50)
            if text in seen:
                yield duplicate(f"{path}[{place}]", mark)
            seen.add(text)


def junctor_problems(schema: Document, value: Any, path: str, patterns: Patterns) -> Iterator[Problem]:
    def holds(branch: Document) -> bool:
        charge(2)
        return next(value_problems(branch, value, path, patterns), None) is None

    for branch in schema.get("allOf", ()):
        yield from value_problems(branch, value, path, patterns)
    if schema.get("anyOf") and not any(map(holds, schema["anyOf"])):
        yield invalid(path, "", f'"{path}" must validate at least one schema (anyOf)')
    if schema.get("oneOf") and sum(map(holds, schema["oneOf"])) != 1:
        yield invalid(path, "", f'"{path}" must validate one and only one schema (oneOf)')
    if "not" in schema and holds(schema["not"]):
        yield invalid(path, "", f'"{path}" must not validate the schema (not)')
