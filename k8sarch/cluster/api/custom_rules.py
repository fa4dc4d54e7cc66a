"""The rules in `x-kubernetes-validations`, which the author of a custom kind writes in CEL.

`self` is the value of the part of the schema that has the rule, and `oldSelf` its value before an update.
Source: apiextensions-apiserver `pkg/apiserver/schema/cel/validation.go`,
`pkg/apis/apiextensions/validation/validation.go`.
An update may keep a value that breaks a newer rule, unless the rule uses `oldSelf` (ratcheting).
"""

from collections.abc import Iterator, Sequence
from datetime import datetime
from itertools import islice
from typing import Any, NamedTuple

from ..kernel.cost import TooExpensive, budget, charge, charge_bytes, units_left
from .cel import COST_MAX, CelError, Evaluation, Failure, Maybe
from .cel.checker import BOOL, Type, Types, checked, type_of
from .cel.library import to_duration, to_timestamp
from .document import Document, get
from .errors import (
    OMITTED,
    PROBLEMS_MAX,
    Problem,
    duplicate,
    forbidden,
    invalid,
    required,
    shortened,
    unsupported,
)
from .structural import EMBEDDED, LIST_TYPE, correlated, is_unchanged, mark_of

RULES = "x-kubernetes-validations"
OUT_OF_BUDGET = (
    "'operation cancelled: actual cost limit exceeded': no further validation rules will be run due to call "
    "cost exceeds limit for rule"
)
REASONS = ("FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired")
ROOT = "<nil>"  # the path of the whole object, as Go prints it
BLOCKING = ("Required value", "Too long", "Too many", "Unsupported value")
NOT_CHECKED = invalid(
    ROOT,
    None,
    "some validation rules were not checked because the object was invalid; correct the existing errors to "
    "complete validation",
)


class Rules(NamedTuple):
    """The rules of a part of a schema, and of the parts inside it that have some."""

    schema: Document
    own: tuple[Document, ...]
    properties: dict[str, "Rules"]
    others: "Rules | None"  # for the values of a map
    items: "Rules | None"


def rules_in(schema: Any, branches: Sequence[Any] = ()) -> Rules | None:
    """The rules in a schema and its `allOf`, or None if it has none. `branches`: the parts of outer `allOf`
    that describe the same value."""
    if not isinstance(schema, dict):
        return None
    parts = [schema, *(each for each in branches if isinstance(each, dict))]
    for part in parts:
        parts += part.get("allOf") or ()

    if len(parts) > 1:
        charge(len(parts) * (3 + len(schema.get("properties") or ())) // 4)

    def inside(*path: str) -> Rules | None:
        return rules_in(get(schema, path), [get(part, path) for part in parts[1:]])

    inner = {name: inside("properties", name) for name in schema.get("properties") or ()}
    found = Rules(
        schema,
        tuple(rule for part in parts for rule in part.get(RULES) or ()),
        {name: each for name, each in inner.items() if each is not None},
        inside("additionalProperties"),
        inside("items"),
    )
    return found if any(found[1:]) else None


# Checking objects


def is_blocking(problem: Problem) -> bool:
    """Whether the rules are not checked because of this problem."""
    return problem.type in BLOCKING or " in body must be of type " in problem.detail


def broken_rules(rules: Rules, value: Any, old: Any, are_ratcheted: bool = False) -> list[Problem]:
    """Return the rules that an object breaks, and those that cannot be evaluated. `old`: the object before
    the update, or None. `are_ratcheted`: check the rules that the update may break, instead of the others.
    Raises TooExpensive if the budget ends between two rules."""
    found = []
    with budget(COST_MAX):
        for problem in islice(
            rules_broken_by(rules, value, old, "", Evaluation(), are_ratcheted), PROBLEMS_MAX
        ):
            found.append(problem)
            if not units_left():
                break
    return found


def rules_broken_by(
    rules: Rules, value: Any, old: Any, path: str, evaluation: Evaluation, are_ratcheted: bool
) -> Iterator[Problem]:
    """Yield the rules that a value at `path` breaks, or a value in it."""
    if value is None:
        return
    charge(2)
    if rules.own:
        self, old_self = (typed(rules.schema, each, not path) for each in (value, old))
        for rule in rules.own:
            is_ratcheted = is_unchanged(value, old) and "oldSelf" not in evaluation.parsed(rule["rule"]).names
            if is_ratcheted == are_ratcheted:
                yield from broken_rule(rule, rules.schema, (value, self, old_self), path, evaluation)
    if isinstance(value, list) and rules.items:
        known = correlated(rules.schema, old)
        for place, each in enumerate(value):
            before = known.get(mark_of(rules.schema, each)) if known else None
            yield from rules_broken_by(
                rules.items, each, before, f"{path}[{place}]", evaluation, are_ratcheted
            )
    elif isinstance(value, dict):
        olds = old if isinstance(old, dict) else {}
        for name, each in value.items():
            if name in rules.properties:
                here = f"{path}.{name}".removeprefix(".")
                yield from rules_broken_by(
                    rules.properties[name], each, olds.get(name), here, evaluation, are_ratcheted
                )
            elif rules.others:
                yield from rules_broken_by(
                    rules.others, each, olds.get(name), f"{path}[{name}]", evaluation, are_ratcheted
                )


def broken_rule(
    rule: Document, schema: Document, values: tuple[Any, Any, Any], path: str, evaluation: Evaluation
) -> Iterator[Problem]:
    """Check one rule. `values`: the value itself, and as CEL sees it, now and before."""
    value, self, old = values
    names, failure = {"self": self, "oldSelf": old}, ""
    try:
        charge(2)
        expression = evaluation.parsed(rule["rule"])
        if rule.get("optionalOldSelf"):
            names["oldSelf"] = Maybe(() if old is None else (old,))
        elif old is None and "oldSelf" in expression.names:
            return  # a transition rule applies only to updates
        if evaluation.value(expression.root, names) is True:
            return
    except Failure as error:
        failure = f"{error} evaluating rule"
    except TooExpensive:
        failure = OUT_OF_BUDGET
    text = shortened(rule.get("message") or rule["rule"]).strip()
    if failure:
        yield invalid(path or ROOT, schema.get("type"), shortened(f"{failure}: {text}"))
        return
    detail = evaluation.message(rule, names) or (text if rule.get("message") else f"failed rule: {text}")
    where = shortened(f"{path}{rule.get('fieldPath') or ''}").removeprefix(".") or ROOT
    match rule.get("reason"):
        case "FieldValueForbidden":
            yield forbidden(where, detail)
        case "FieldValueRequired":
            yield required(where, detail)
        case "FieldValueDuplicate":
            yield duplicate(where, OMITTED if isinstance(value, list | dict) else value)
        case _:
            yield invalid(where, OMITTED if isinstance(value, list | dict) else value, detail)


def typed(schema: Document, value: Any, is_root: bool = False) -> Any:
    """A value as CEL sees it: with times, durations and bytes instead of texts. Of the metadata it sees only
    the name. Shares what does not change."""
    if isinstance(value, (list, dict)):
        charge(1 + len(value) // 2)
    if isinstance(value, list) and isinstance(schema.get("items"), dict):
        items = [typed(schema["items"], each) for each in value]
        return items if any(new is not each for new, each in zip(items, value, strict=True)) else value
    if isinstance(value, dict):
        properties, others = schema.get("properties") or {}, schema.get("additionalProperties")
        changed = {}
        for name, each in value.items():
            inner = properties.get(name, others)
            new = typed(inner, each) if isinstance(inner, dict) else each
            if new is not each:
                changed[name] = new
        if (is_root or schema.get(EMBEDDED)) and isinstance(value.get("metadata"), dict):
            named = value["metadata"].items()
            changed["metadata"] = {key: each for key, each in named if key in ("name", "generateName")}
        return {**value, **changed} if changed else value
    if type(value) is int and schema.get("type") == "number":
        return float(value)
    return timed(schema.get("format", ""), value) if isinstance(value, str) else value


def timed(format: str, text: str) -> Any:
    """A text in one of the formats that CEL knows."""
    try:
        match format:
            case "date-time":
                return to_timestamp(text)
            case "date":
                return datetime.fromisoformat(f"{text}T00:00:00Z")
            case "duration":
                return to_duration(text)
            case "byte":
                charge_bytes(len(text))
                return text.encode()
    except (Failure, ValueError):
        pass
    return text


# Checking definitions


def rule_problems(schema: Document, path: str, evaluation: Evaluation) -> Iterator[Problem]:
    """Validate the rules in the schema of a definition. The schema must be valid otherwise. Raises
    TooExpensive."""
    rules = rules_in(schema)
    if rules is not None:
        yield from problems_of(rules, type_of(schema, is_root=True), path, "", evaluation)


def problems_of(
    rules: Rules, kind: Type, path: str, uncorrelated: str, evaluation: Evaluation
) -> Iterator[Problem]:
    """Validate the rules for values of a type. `uncorrelated`: the path of an enclosing list
    whose items cannot be matched with their old values, or ""."""
    for place, rule in enumerate(rules.own):
        yield from problems_of_rule(rule, kind, f"{path}.{RULES}[{place}]", uncorrelated, evaluation)
    for name, each in rules.properties.items():
        inner = (kind.fields or {}).get(name) or type_of(each.schema)
        yield from problems_of(each, inner, f"{path}.properties[{name}]", uncorrelated, evaluation)
    if rules.others:
        inner = kind.item if kind.kind == "map" and kind.item else type_of(rules.others.schema)
        yield from problems_of(rules.others, inner, f"{path}.additionalProperties", uncorrelated, evaluation)
    if rules.items:
        is_map = rules.schema.get(LIST_TYPE) == "map"
        inner = kind.item if kind.kind == "list" and kind.item else type_of(rules.items.schema)
        uncorrelated = uncorrelated or ("" if is_map else path)
        yield from problems_of(rules.items, inner, f"{path}.items", uncorrelated, evaluation)


def problems_of_rule(
    rule: Document, kind: Type, path: str, uncorrelated: str, evaluation: Evaluation
) -> Iterator[Problem]:
    """Validate one rule."""
    text, message = rule.get("rule") or "", rule.get("message") or ""
    if not text.strip():
        yield required(f"{path}.rule", "rule is not specified")
        return
    if message and not message.strip():
        yield invalid(f"{path}.message", message, "must be non-empty if specified")
    elif "\n" in message.strip():
        yield invalid(f"{path}.message", message, "must not contain line breaks")
    elif "\n" in text.strip() and not message:
        yield required(f"{path}.message", "message must be specified if rule contains line breaks")
    if rule.get("reason") not in (None, *REASONS):
        yield unsupported(f"{path}.reason", rule["reason"], REASONS)
    old = Type("optional_type", kind) if rule.get("optionalOldSelf") else kind
    names = {"self": kind, "oldSelf": old}
    yield from compile_problems(rule, "rule", names, f"{path}.rule", evaluation)
    if rule.get("messageExpression"):
        where = f"{path}.messageExpression"
        yield from compile_problems(rule, "messageExpression", names, where, evaluation)
    try:
        reads_old = "oldSelf" in evaluation.parsed(text).names
    except CelError:
        return
    if reads_old and uncorrelated:
        why = f"oldSelf cannot be used on the uncorrelatable portion of the schema within {uncorrelated}"
        yield invalid(f"{path}.rule", text, why)
    elif not reads_old and rule.get("optionalOldSelf") is not None:
        why = "may not be set if oldSelf is not used in rule"
        yield invalid(f"{path}.optionalOldSelf", rule["optionalOldSelf"], why)


def compile_problems(
    rule: Document, field: str, names: Types, path: str, evaluation: Evaluation
) -> Iterator[Problem]:
    """Validate an expression of a rule."""
    shown = {
        "Rule": rule["rule"],
        "Message": rule.get("message") or "",
        "MessageExpression": rule.get("messageExpression") or "",
        "Reason": rule.get("reason"),
        "FieldPath": rule.get("fieldPath") or "",
        "OptionalOldSelf": rule.get("optionalOldSelf"),
    }
    try:
        found = checked(evaluation.parsed(rule[field]).root, names)
    except CelError as error:
        what = "" if field == "rule" else f"{field} "
        yield invalid(path, shown, f"{what}compilation failed: {error.shown(rule[field])}")
        return
    if field == "rule" and found.kind not in (BOOL.kind, "dyn"):
        yield invalid(path, shown, "cel expression must evaluate to a bool")
    elif field != "rule" and found.kind not in ("string", "dyn"):
        yield invalid(path, shown, "messageExpression must evaluate to a string")
