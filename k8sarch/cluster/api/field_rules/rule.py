"""Building blocks for the rule tables. A rule takes a value and its path, and returns its problems."""

import re
from collections.abc import Callable, Iterable, Iterator
from ipaddress import ip_address, ip_network
from typing import Any, NamedTuple

from ..document import Document
from ..errors import Problem, duplicate, forbidden, invalid, required, too_many, unsupported
from ..validation import config_key_name_problems, label_value_problems, name_problem, qualified_name_problems

Rule = Callable[[Any, str], Iterable[Problem]]
WHOLE = ""  # the table key for rules that validate the whole struct
CIDR = "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"


class Required(NamedTuple):
    """Marks a field as required. If it is missing or empty, its other rules are skipped."""

    detail: str = ""


class Implied:
    """Marks a field that holds a struct. If the field is missing, an empty struct is validated instead."""


REQUIRED, IMPLIED = Required(), Implied()
Rules = dict[str, tuple[Rule | Required | Implied, ...]]  # by field


def check(holds: Callable[[Any], Any], detail: str) -> Rule:
    """Return a rule that reports `detail` unless `holds(value)` is true."""
    return lambda value, path: () if holds(value) else (invalid(path, value, detail),)


def one_of(*supported: str) -> Rule:
    return lambda value, path: () if value in supported else (unsupported(path, value, supported),)


def between(least: int, most: int, detail: str = "") -> Rule:
    """Return a rule that accepts `least`, `most` and the numbers between them."""
    detail = detail or f"must be between {least} and {most}, inclusive"
    return check(lambda value: least <= value <= most, detail)


def at_most(count: int) -> Rule:
    """Return a rule that limits the items of a list or a map."""
    return lambda items, path: () if len(items) <= count else (too_many(path, len(items), count),)


def named(name_rule: str) -> Rule:
    """Return a rule for one format of names. See `name_problem` for the formats."""
    return lambda value, path: filter(None, [name_problem(value, name_rule, path)])


def each(*rules: Rule) -> Rule:
    """Return a rule that applies `rules` to every item of a list."""
    return lambda items, path: (
        problem
        for place, item in enumerate(items)
        for rule in rules
        for problem in rule(item, f"{path}[{place}]")
    )


def optional(rule: Rule) -> Rule:
    """Return a rule that accepts an empty string and applies `rule` to any other value."""
    return lambda value, path: rule(value, path) if value else ()


def unique(field: str = "") -> Rule:
    """Return a rule that refuses duplicates in a list. If `field` is given, only that field is compared."""

    def rule(items: list[Any], path: str) -> Iterator[Problem]:
        seen = set()
        for place, item in enumerate(items):
            value = item.get(field) if field else item
            if value in seen:
                yield duplicate(f"{path}[{place}].{field}".rstrip("."), value)
            elif value:
                seen.add(value)

    return rule


def one_handler(*fields: str) -> Rule:
    """Return a rule that requires a probe or a hook to set exactly one of `fields`."""

    def rule(handler: Document, path: str) -> Iterator[Problem]:
        chosen = [field for field in fields if field in handler]
        if not chosen:
            yield required(path, "must specify a handler type")
        for field in chosen[1:]:
            yield forbidden(f"{path}.{field}", "may not specify more than 1 handler type")

    return rule


def parses(parse: Callable[[str], Any]) -> Callable[[str], bool]:
    """Return a function that tells whether `parse` accepts a text without raising ValueError."""

    def holds(text: str) -> bool:
        try:
            parse(text)
        except ValueError:
            return False
        return True

    return holds


def port_name(name: str, path: str) -> Iterator[Problem]:
    """Validate a port name, which has the format of an IANA service name."""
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


def domain_prefixed(name: str, path: str) -> Iterator[Problem]:
    """Validate the name of a controller."""
    domain, _, rest = name.partition("/")
    if not domain or not rest:
        yield invalid(path, name, 'must be a domain-prefixed path (such as "acme.io/foo")')
    else:
        yield from subdomain(domain, path)


def port_or_name(port: int | str, path: str) -> Iterable[Problem]:
    """Validate a port number or name. A quoted number is treated as a name."""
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
