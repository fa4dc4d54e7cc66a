"""LimitRange: the defaults and bounds of resources in a namespace.

Source: `pkg/apis/core/v1/defaults.go`, `pkg/apis/core/validation/validation.go` (ValidateLimitRange).
"""

from collections.abc import Iterator

from ..document import Document
from ..errors import Problem, duplicate, forbidden, invalid, required
from ..quantity import canonical, thousandths
from ..resource import NAME, Column, Field, Resource

CONTAINER, POD, CLAIM = "Container", "Pod", "PersistentVolumeClaim"
PARTS = ("min", "max", "default", "defaultRequest", "maxLimitRequestRatio")
# Pairs of fields of which the first must not exceed the second, the field to report, and the message.
ORDER = (
    ("min", "max", "min", "min value {} is greater than max value {}"),
    ("min", "defaultRequest", "defaultRequest", "min value {} is greater than default request value {}"),
    ("defaultRequest", "max", "defaultRequest", "default request value {} is greater than max value {}"),
    (
        "defaultRequest",
        "default",
        "defaultRequest",
        "default request value {} is greater than default limit value {}",
    ),
    ("min", "default", "default", "min value {} is greater than default value {}"),
    ("default", "max", "default", "default value {} is greater than max value {}"),
)


class LimitRange(Resource):
    """Defaults and bounds for the containers, pods and volume claims of a namespace."""

    __slots__ = ()
    api_version, kind, plural, singular, short = (
        "v1",
        "LimitRange",
        "limitranges",
        "limitrange",
        ("limits",),
    )

    limits = Field("spec.limits", list, default=())

    columns = (
        NAME,
        Column("Created At", lambda limits, now: limits.creation_timestamp or "<unknown>", type="date"),
    )

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        """A container's limit defaults to the maximum, its request to the limit or the minimum."""
        limits = cls.limits.of(document)
        filled = [with_defaults(limit) if limit.get("type") == CONTAINER else limit for limit in limits]
        return document if filled == list(limits) else cls.limits.replaced(document, filled)

    def problems(self) -> Iterator[Problem]:
        types: list[str] = []
        for number, limit in enumerate(self.limits):
            path = f"spec.limits[{number}]"
            if limit["type"] in types:
                yield duplicate(f"{path}.type", limit["type"])
            types.append(limit["type"])
            yield from limit_problems(limit, path)


def with_defaults(limit: Document) -> Document:
    """Fill in the defaults for containers that follow from their bounds."""
    default = {**(limit.get("max") or {}), **(limit.get("default") or {})}
    request = {**(limit.get("min") or {}), **default, **(limit.get("defaultRequest") or {})}
    filled = {"default": default, "defaultRequest": request}
    return {**limit, **{part: values for part, values in filled.items() if values}}


def limit_problems(limit: Document, path: str) -> Iterator[Problem]:
    """Validate the bounds for one type."""
    amounts = {
        (part, name): thousandths(quantity)
        for part in PARTS
        for name, quantity in (limit.get(part) or {}).items()
    }
    if limit["type"] == POD:
        for part in ("default", "defaultRequest"):
            if limit.get(part):
                yield forbidden(f"{path}.{part}", "may not be specified when `type` is 'Pod'")
    if limit["type"] == CLAIM and not {("min", "storage"), ("max", "storage")} & amounts.keys():
        yield required(
            f"{path}.limits", "either minimum or maximum storage value is required, but neither was provided"
        )
    for small, large, reported, message in ORDER:
        for name, quantity in (limit.get(small) or {}).items():
            if amounts.get((small, name), 0) > amounts.get((large, name), amounts.get((small, name), 0)):
                detail = message.format(canonical(quantity), canonical(limit[large][name]))
                yield invalid(f"{path}.{reported}[{name}]", limit[reported][name], detail)
    for name, quantity in (limit.get("maxLimitRequestRatio") or {}).items():
        if amounts.get(("maxLimitRequestRatio", name), 1000) < 1000:
            yield invalid(
                f"{path}.maxLimitRequestRatio[{name}]", quantity, f"ratio {quantity} is less than 1"
            )
        elif amounts.get(("min", name)) and ("max", name) in amounts:
            most = amounts["max", name] / amounts["min", name]
            if amounts["maxLimitRequestRatio", name] > most * 1000:
                detail = f"ratio {quantity} is greater than max/min = {most:f}"
                yield invalid(f"{path}.maxLimitRequestRatio[{name}]", quantity, detail)
