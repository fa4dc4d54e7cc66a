"""Label selectors and field selectors.

Source: apimachinery `pkg/labels/selector.go`, `pkg/fields/selector.go`, `pkg/apis/meta/v1/helpers.go`.
A selector is a tuple of Requirements that must all hold. The empty tuple selects everything, NOTHING selects
nothing.
"""

import re
from collections.abc import Mapping
from functools import lru_cache
from typing import Any, NamedTuple

from ..kernel.cost import charge
from .document import Document, get
from .errors import BadRequest

LENGTH_MAX = 4096
TERMS_MAX = 100
FEW = 4  # terms or values; usual selectors have no more, and are not worth charging for


class Requirement(NamedTuple):
    """`key operator values`, where the operator is in, notin, exists, absent, gt or lt."""

    key: str
    operator: str
    values: tuple[str, ...] = ()

    def holds(self, labels: Mapping[str, str]) -> bool:
        value = labels.get(self.key)
        if len(self.values) > FEW:
            charge(1 + len(self.values) // 40)
        match self.operator:
            case "in":
                return value in self.values if value is not None else False
            case "notin":
                return value is None or value not in self.values
            case "exists":
                return value is not None
            case "absent":
                return value is None
            case _:
                if value is None or not re.fullmatch(r"[+-]?[0-9]{1,19}", value):
                    return False
                return (
                    int(value) > int(self.values[0])
                    if self.operator == "gt"
                    else int(value) < int(self.values[0])
                )


Selector = tuple[Requirement, ...]
NOTHING: Selector = (Requirement("", "in", ()),)


def selects(selector: Selector, labels: Mapping[str, str] | None) -> bool:
    """Whether a selector matches an object with these labels. Raises TooExpensive."""
    if len(selector) > FEW:
        charge(len(selector) // 2)
    return all(requirement.holds(labels or {}) for requirement in selector)


def from_map(labels: Mapping[str, str] | None) -> Selector:
    """The selector of a Service, which compares every label for equality. Without labels it selects
    nothing."""
    if not labels:
        return NOTHING
    return tuple(Requirement(key, "in", (value,)) for key, value in labels.items())


OPERATORS = {"In": "in", "NotIn": "notin", "Exists": "exists", "DoesNotExist": "absent"}


def from_label_selector(selector: Document | None) -> Selector:
    """Convert a metav1.LabelSelector document. None selects nothing, an empty one selects everything."""
    if selector is None:
        return NOTHING
    equal = tuple(
        Requirement(key, "in", (value,)) for key, value in (selector.get("matchLabels") or {}).items()
    )
    expressions = tuple(
        Requirement(each["key"], OPERATORS[each["operator"]], tuple(each.get("values") or ()))
        for each in selector.get("matchExpressions") or ()
    )
    if expressions or len(equal) > FEW:
        charge(len(equal) + sum(1 + len(each.values) // 100 for each in expressions))
    return equal + expressions


def has_labels(labels: Mapping[str, str] | None, wanted: Mapping[str, str]) -> bool:
    """Whether all wanted labels are among `labels`. Raises TooExpensive."""
    labels = labels or {}
    charge(2 + min(len(labels), len(wanted)) // 20)
    return wanted.items() <= labels.items()


def document_selects(selector: Document | None, labels: Mapping[str, str] | None) -> bool:
    """Whether a metav1.LabelSelector matches. For a single object, this is much faster than to convert the
    selector first. Raises TooExpensive."""
    if selector is None or not has_labels(labels, selector.get("matchLabels") or {}):
        return False
    expressions = selector.get("matchExpressions")
    return not expressions or selects(from_label_selector({"matchExpressions": expressions}), labels)


def selector_of(workload: Document) -> Selector:
    """The pod selector of a workload. A ReplicationController has a plain map of labels."""
    selector = workload["spec"].get("selector")
    convert = from_map if workload.get("kind") == "ReplicationController" else from_label_selector
    return convert(selector)


def format_selector(selector: Selector) -> str:
    """Format a selector: "app=web,tier in (a,b)"."""
    words = {
        "in": "{0}={1}",
        "notin": "{0}!={1}",
        "exists": "{0}",
        "absent": "!{0}",
        "gt": "{0}>{1}",
        "lt": "{0}<{1}",
    }
    several = {"in": "{0} in ({1})", "notin": "{0} notin ({1})"}
    return ",".join(
        (several if len(each.values) > 1 else words)[each.operator].format(each.key, ",".join(each.values))
        for each in selector
    )


TOKEN = re.compile(r"\s*(?:(!=|==|=|!|\(|\)|,|<|>)|([^\s!=(),<>]+))")
LABEL = r"[a-z0-9](?:[-a-z0-9]*[a-z0-9])?"
KEY = re.compile(
    rf"(?:(?=[^/]{{1,253}}/){LABEL}(?:\.{LABEL})*/)?[A-Za-z0-9](?:[-A-Za-z0-9_.]{{0,61}}[A-Za-z0-9])?\Z"
)
VALUE = re.compile(r"(?:[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?\Z")


def unparsable(why: str) -> BadRequest:
    """The error for an invalid selector."""
    return BadRequest(f"unable to parse requirement: {why}")


@lru_cache(maxsize=512)
def parse_labels(text: str) -> Selector:
    """Parse a label selector: "a=b,c!=d,e in (f,g),h notin (i),j,!k". Raises BadRequest."""
    if len(text) > LENGTH_MAX:
        raise unparsable(f"a selector may have {LENGTH_MAX} characters")
    tokens, place = [], 0
    stripped = text.rstrip()
    while place < len(stripped):
        match = TOKEN.match(stripped, place)
        assert match is not None, f"every character of {text!r} is part of a token"
        tokens.append(match[1] or match[2])
        place = match.end()
    requirements: list[Requirement] = []
    tokens.reverse()  # pop() takes the next token
    while tokens:
        requirements.append(parse_requirement(tokens))
        if len(requirements) > TERMS_MAX:
            raise unparsable(f"a selector may have {TERMS_MAX} terms")
        if tokens and (tokens.pop() != "," or not tokens):
            raise unparsable("found '', expected: identifier after ','")
    return tuple(requirements)


def parse_requirement(tokens: list[str]) -> Requirement:
    """Parse one requirement from the reversed tokens."""
    negated = tokens[-1] == "!"
    if negated:
        tokens.pop()
    key = checked_key(tokens.pop() if tokens else "")
    if negated or not tokens or tokens[-1] == ",":
        return Requirement(key, "absent" if negated else "exists")
    operator = tokens.pop()
    if operator in ("=", "=="):
        return Requirement(key, "in", (parse_value(tokens),))
    if operator == "!=":
        return Requirement(key, "notin", (parse_value(tokens),))
    if operator in ("<", ">"):
        value = parse_value(tokens)
        if not value.isdigit() or int(value) >= 2**63:
            why = "for 'Gt', 'Lt' operators, the value must be an integer"
            raise unparsable(f'values[0]: Invalid value: "{value}": {why}')
        return Requirement(key, "gt" if operator == ">" else "lt", (value,))
    if operator in ("in", "notin"):
        return Requirement(key, operator, parse_values(tokens))
    raise unparsable(f"found '{operator}', expected: in, notin, =, ==, !=, gt, lt")


def checked_key(key: str) -> str:
    """Return a valid label key. Raises BadRequest."""
    if not KEY.match(key):
        raise unparsable(
            f"<nil>: Invalid value: \"{key}\": name part must consist of alphanumeric characters, '-', '_' "
            f"or '.'"
        )
    return key


def parse_value(tokens: list[str]) -> str:
    """Parse one value, which may be empty, from the reversed tokens."""
    if not tokens or tokens[-1] == ",":
        return ""
    value = tokens.pop()
    if not VALUE.match(value):
        raise unparsable(
            f'values[0][{value}]: Invalid value: "{value}": a valid label must be an empty string or '
            f"consist of "
            "alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character"
        )
    return value


def parse_values(tokens: list[str]) -> tuple[str, ...]:
    """Parse "(a,b)" from the reversed tokens."""
    if not tokens or tokens.pop() != "(":
        raise unparsable("found '' expected: '('")
    values = []
    while True:
        values.append(parse_value(tokens) if tokens and tokens[-1] != ")" else "")
        end = tokens.pop() if tokens else ""
        if end == ")":
            return tuple(values)
        if end != ",":
            raise unparsable(f"found '{end}', expected: ',' or ')'")


class FieldRequirement(NamedTuple):
    """`path = value` or `path != value`."""

    path: str
    value: str
    equal: bool = True


FieldSelector = tuple[FieldRequirement, ...]
FIELD_TERM = re.compile(r"(?:\\.?|[^,\\])+", re.DOTALL)
ESCAPED = re.compile(r"\\.?|=", re.DOTALL)


def unescaped(found: re.Match[str]) -> str:
    """The character of an escape in the value of a field selector. Raises BadRequest."""
    if found[0] == "=":
        raise BadRequest("invalid field selector: unescaped character in value: 61")
    if found[0] not in (r"\\", r"\,", r"\="):
        raise BadRequest(f"invalid field selector: invalid escape sequence: {found[0]}")
    return found[0][1]


@lru_cache(maxsize=512)
def parse_fields(text: str) -> FieldSelector:
    """Parse a field selector: "spec.nodeName=worker-1,status.phase!=Failed". Raises BadRequest."""
    if len(text) > LENGTH_MAX:
        raise BadRequest(f"invalid selector: a selector may have {LENGTH_MAX} characters")
    requirements = []
    for term in FIELD_TERM.findall(text):
        if not term.strip():
            continue
        for operator in ("!=", "==", "="):
            path, found, value = term.partition(operator)
            if found:
                value = ESCAPED.sub(unescaped, value.strip())
                requirements.append(FieldRequirement(path.strip(), value, operator != "!="))
                break
        else:
            raise BadRequest(f"invalid selector: '{text}'; can't understand '{term}'")
    if len(requirements) > TERMS_MAX:
        raise BadRequest(f"invalid selector: a selector may have {TERMS_MAX} terms")
    return tuple(requirements)


def check_fields(selector: FieldSelector, selectable: tuple[str, ...], is_custom: bool = False) -> None:
    """Raise BadRequest unless every path is a name, a namespace or one of `selectable`. A built-in kind that
    has no selectors of its own words the error differently."""
    for requirement in selector:
        if (
            requirement.path not in ("metadata.name", "metadata.namespace")
            and requirement.path not in selectable
        ):
            if selectable or is_custom:
                raise BadRequest(f"field label not supported: {requirement.path}")
            raise BadRequest(
                f'"{requirement.path}" is not a known field selector: only "metadata.name", '
                '"metadata.namespace"'
            )


# Field selectors whose name differs from the path in the document.
FIELDS = {"status.successful": "status.succeeded"}
# The values of fields that the document lacks, if not "".
MISSING = {"spec.unschedulable": "false", "status.successful": "0"}


def field_text(value: Any) -> str:
    """Format a field's value for the comparison in a field selector."""
    if value is None:
        return ""
    if isinstance(value, bool):
        return "true" if value else "false"
    return "" if isinstance(value, (dict, list)) else str(value)


def selects_fields(selector: FieldSelector, document: Document) -> bool:
    """Whether a field selector matches the document. Raises TooExpensive."""
    if len(selector) > FEW:
        charge(len(selector))
    for path, value, equal in selector:
        found = get(document, FIELDS.get(path, path), MISSING.get(path, ""))
        if (field_text(found) == value) != equal:
            return False
    return True
