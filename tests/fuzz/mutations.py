"""Turns valid input into hostile input.

Random noise is refused at the first character. So these functions keep most of a valid input, and make one
part of it very long, very deep or very strange. That is where quadratic work and unchecked values are.
"""

import re
from collections.abc import Iterator
from random import Random
from typing import Any

from k8sarch.cluster.api.schema import ITEMS_MAX, Shape

LIST_LETTERS_MAX = 4_000_000  # larger lists are refused anyway, and would distort the memory figure
NUMBERS = (0, -1, 1, 2, 1_000, 65_536, 100_000, 2**31 - 1, -(2**31), 2**63 - 1)
NUMERALS = (
    *map(str, NUMBERS),
    *("9" * 400, "9" * 5_000, "²", "٣", "--1", "1e999999999", "1e-999999999", "0.0000001", "nan", "inf"),
    *("0x10", "1_0", "0-2147483646", "99999999%", "8Ei", "1000000h"),
)
TIMES = ("0001-01-01T00:00:00Z", "9999-12-31T23:59:59Z", "2030-01-01T00:00:00Z", "1970-01-01T00:00:00+23:59")
WORDS = (
    "",
    "a",
    "True",
    "False",
    "Ready",
    "web",
    "shop",
    "worker-1",
    "*",
    "/",
    "..",
    "a/b/c",
    "ü",
    "%s",
    "{",
)
FILLERS = (
    *" \t\n-./,:=\\'\"*?$({[a0",
    "a ",
    "a,",
    "a.",
    "a-",
    "a/",
    "$(",
    "${",
    "{{",
    "..",
    "[*]",
    "a|",
    "\\\n",
)
BRACKETS = (
    *(("(", ")"), ("[", "]"), ("{", "}"), ("$(", ")"), ("$((", "))"), ("${a:-", "}"), ("{ ", "; }")),
    *(("!", ""), ("-", ""), ('{"a":', "}"), ("(", ")*"), ("(", "){99}"), ("if :; then ", "; fi")),
)
TOKEN = re.compile(r"\w+|\s+|.", re.DOTALL)

Place = tuple[str | int, ...]


def mutated_text(text: str, random: Random, length_max: int) -> str:
    """`text` with one or two changes, in at most `length_max` characters."""
    changes = random.choice((1, 1, 2))
    for _ in range(changes):
        tokens = TOKEN.findall(text) or [""]
        room = max(length_max - len(text), 0) // random.choice((changes, changes, 10, 100))
        first = random.randrange(len(tokens))
        last = first + random.choice((1, 1, 2, 3, 5, 8, 20))
        part = "".join(tokens[first:last])
        numerals = [place for place, token in enumerate(tokens) if token[:1].isdigit()]
        match random.choice(("repeat", "repeat", "fill", "nest", "number", "number", "replace")):
            case "repeat":
                part *= 1 + room // max(len(part), 1)
            case "fill":
                filler = random.choice(FILLERS)
                part += filler * (room // len(filler))
            case "nest":
                opening, closing = random.choice(BRACKETS)
                depth = min(room // len(opening + closing), random.choice((5, 30, 300, 10_000)))
                part = opening * depth + part + closing * depth
            case "number" if numerals:
                first = random.choice(numerals)
                last, part = first + 1, random.choice(NUMERALS)
            case _:
                part = random.choice((*WORDS, *NUMERALS))
        text = "".join((*tokens[:first], part, *tokens[last:]))
    return text[:length_max]


def places(value: Any, place: Place = ()) -> Iterator[tuple[Place, Any]]:
    """Every value in a document, with its place."""
    yield place, value
    if isinstance(value, dict | list):
        for key, item in value.items() if isinstance(value, dict) else enumerate(value[:3]):
            yield from places(item, (*place, key))


def replaced(document: Any, place: Place, value: Any) -> Any:
    """A copy of `document` with `value` at `place`."""
    if not place:
        return value
    copy = document.copy()
    copy[place[0]] = replaced(document[place[0]], place[1:], value)
    return copy


def numbered(value: Any, number: int) -> Any:
    """A copy of an item of a list that does not count as a duplicate."""
    if isinstance(value, str):
        return f"{value}{number}"
    if not isinstance(value, dict):
        return value
    names = {key: f"{value[key]}{number}" for key in ("name", "key", "type", "mountPath") if key in value}
    ports = {key: 1 + number for key in ("port", "containerPort", "hostPort") if key in value}
    return value | names | ports


def mutated_value(value: Any, random: Random) -> Any:
    """A hostile value, mostly of the same type."""
    count = random.choice((2, 30, 200, ITEMS_MAX))
    if random.random() < 0.25:
        return random.choice((None, None, None, {}, [], [None], [{}], "", 0, True, 1e308))
    match value:
        case bool():
            return not value
        case int() | float():
            return random.choice(NUMBERS)
        case str() if random.random() < 0.3:
            return random.choice((*NUMERALS, *TIMES, *WORDS))
        case str():
            return mutated_text(value, random, random.choice((63, 253, 5_000, 200_000, 900_000)))
        case list([first, *_]):
            count = min(count, LIST_LETTERS_MAX // len(repr(first)))
            return [*value, *(numbered(first, number) for number in range(count - len(value)))]
        case dict() if value:
            key, item = next(iter(value.items()))
            return value | {f"{key}{number}": item for number in range(count - len(value))}
    return None


def example_of(shape: Shape, random: Random, depth: int = 0) -> Any:
    """A value that fits a schema, with a few fields and extreme values."""
    match shape.kind:
        case "struct":
            names = random.sample(sorted(shape.fields), min(len(shape.fields), random.randint(0, 4)))
            chosen = (*shape.required, *names) if depth < 5 else ()
            return {name: example_of(shape.fields[name], random, depth + 1) for name in chosen}
        case "list" if shape.item:
            return [example_of(shape.item, random, depth + 1) for _ in range(random.randint(1, 2))]
        case "map" if shape.item:
            return {random.choice(("a", "cpu", "memory", "app")): example_of(shape.item, random, depth + 1)}
        case "bool":
            return random.random() < 0.5
        case "int" | "number":
            return random.choice(NUMBERS)
        case "time":
            return random.choice(TIMES)
        case "quantity" | "int-or-string":
            return random.choice((*NUMBERS, *NUMERALS))
    return random.choice(random.choice((WORDS, WORDS, NUMERALS)))


def shape_at(shape: Shape | None, place: Place) -> Shape | None:
    """The schema of a place in a document, if it has one."""
    for key in place:
        if shape is not None:
            shape = shape.fields.get(str(key)) if shape.kind == "struct" else shape.item
    return shape


def mutated_document(document: Any, shape: Shape | None, random: Random, below: Place = ()) -> Any:
    """`document` with one to three changes below a place: a hostile value, or another field of its schema."""
    for _ in range(random.choice((1, 1, 2, 3))):
        found = [
            (place, value)
            for place, value in places(document)
            if place[: len(below)] == below and place[:1] not in (("apiVersion",), ("kind",))
        ]
        if not found:
            break
        place, value = random.choice(found)
        here = shape_at(shape, place)
        if isinstance(value, dict) and here is not None and here.fields:
            name = random.choice(sorted(here.fields))
            document = replaced(document, place, value | {name: example_of(here.fields[name], random)})
        elif place:
            document = replaced(document, place, mutated_value(value, random))
    return document
