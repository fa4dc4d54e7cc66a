"""The parts of which the tables of rules are made. The messages are upstream's."""

import re
from collections.abc import Callable, Iterable, Iterator
from ipaddress import ip_address, ip_network
from typing import Any, NamedTuple

from ..document import Document
from ..errors import Problem, duplicate, forbidden, invalid, required, unsupported
from ..validation import config_key_name_problems, label_value_problems, name_problem, qualified_name_problems

Rule = Callable[[Any, str], Iterable[Problem]]  # takes a value and its path
WHOLE = ""  # in place of a field: the rules get the whole struct
CIDR = "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"


class Required(NamedTuple):
    """The first rule of a field that may not be missing or empty."""

    detail: str = ""


class Implied:
    """The first rule of a struct that is validated as an empty one if it is missing."""


REQUIRED, IMPLIED = Required(), Implied()
Rules = dict[str, tuple[Rule | Required | Implied, ...]]  # by field


def check(holds: Callable[[Any], Any], detail: str) -> Rule:
    """A rule with one condition."""
    return lambda value, path: () if holds(value) else (invalid(path, value, detail),)


def one_of(*supported: str) -> Rule:
    return lambda value, path: () if value in supported else (unsupported(path, value, supported),)


def between(least: int, most: int, detail: str = "") -> Rule:
    """A range that includes both ends."""
    detail = detail or f"must be between {least} and {most}, inclusive"
    return check(lambda value: least <= value <= most, detail)


def named(name_rule: str) -> Rule:
    """A name; see `name_problem`."""
    return lambda value, path: filter(None, [name_problem(value, name_rule, path)])


def each(*rules: Rule) -> Rule:
    """Apply rules to every item of a list."""
    return lambda items, path: (
        problem
        for place, item in enumerate(items)
        for rule in rules
        for problem in rule(item, f"{path}[{place}]")
    )


def unique(field: str = "") -> Rule:
    """No two items of a list are equal, or have the same `field`."""

    def rule(items: list, path: str) -> Iterator[Problem]:
        seen = set()
        for place, item in enumerate(items):
            value = item.get(field) if field else item
            if value in seen:
                yield duplicate(f"{path}[{place}].{field}".rstrip("."), value)
            elif value:
                seen.add(value)

    return rule


def one_handler(*fields: str) -> Rule:
    """Exactly one of these fields of a probe or a hook is set."""

    def rule(handler: Document, path: str) -> Iterator[Problem]:
        chosen = [field for field in fields if field in handler]
        if not chosen:
            yield required(path, "must specify a handler type")
        for field in chosen[1:]:
            yield forbidden(f"{path}.{field}", "may not specify more than 1 handler type")

    return rule


def parses(parse: Callable[[str], Any]) -> Callable[[str], bool]:
    """A condition that holds if `parse` raises no ValueError."""

    def holds(text: str) -> bool:
        try:
            parse(text)
        except ValueError:
            return False
        return True

    return holds


def port_name(name: str, path: str) -> Iterator[Problem]:
    """An IANA service name."""
    for is_wrong, detail in (
        (len(name) > 15, "must be no more than 15 characters"),
        (
            not re.fullmatch(r"[-a-z0-9]+", name),
            "must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)",
        ),
        (not re.search(r"[a-z]", name), "must contain at least one letter (a-z)"),
        ("--" in name, "must not contain consecutive hyphens"),
        (name != name.strip("-"), "must not begin or end with a hyphen"),
    ):
        if is_wrong:
            yield invalid(path, name, detail)


def port_or_name(port: int | str, path: str) -> Iterable[Problem]:
    """A number in quotes counts as a name."""
    return port_name(port, path) if isinstance(port, str) else port_number(port, path)


is_network = parses(lambda text: ip_network(text if "/" in text else "", strict=False))
port_number = between(1, 65535)
not_negative = check(lambda value: value >= 0, "must be greater than or equal to 0")
address = check(parses(ip_address), "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)")
network = check(is_network, CIDR)
no_backsteps = check(lambda text: ".." not in text.split("/"), "must not contain '..'")
relative = check(lambda text: not text.startswith("/"), "must be a relative path")
protocol = one_of("SCTP", "TCP", "UDP")
label, subdomain, path_segment = named("label"), named("subdomain"), named("path")
qualified_name: Rule = qualified_name_problems
label_value: Rule = label_value_problems
config_key: Rule = config_key_name_problems
