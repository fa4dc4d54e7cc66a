"""The functions of CEL and of Kubernetes' own libraries, with the types that they take and return.

Source: cel-spec `doc/langdef.md`, cel-go `ext/strings.go`, apiserver `pkg/cel/library`.
"""

import base64
import ipaddress
import math
import operator
import re
from collections.abc import Callable
from datetime import UTC, datetime, timedelta, timezone, tzinfo
from itertools import islice, product
from typing import Any, NamedTuple
from urllib.parse import parse_qs, urlsplit
from zoneinfo import ZoneInfo

from ...kernel.cost import charge, charge_bytes
from ..cron import is_time_zone
from ..document import FrozenDict, FrozenList
from ..patterns import Pattern
from ..quantity import thousandths
from ..sizes import DEPTH_MAX
from ..validation import name_problem

TEXT_STEP = 50  # characters that cost one unit
# The second argument of these functions is a text, which `Evaluation` compiles.
TAKE_PATTERNS = ("matches", ".matches", ".find", ".findAll")
DURATION = re.compile(r"([0-9]{1,18}(?:\.[0-9]{1,18})?)(h|ms|us|µs|ns|m|s)")
UNITS = {"h": 3600.0, "m": 60.0, "s": 1.0, "ms": 1e-3, "us": 1e-6, "µs": 1e-6, "ns": 1e-9}
OFFSET = re.compile(r"([+-]?)(\d\d):(\d\d)")
VERB = re.compile(r"%(?:\.(\d{1,2}))?(.)", re.DOTALL)


class Failure(Exception):
    """An expression has no value, as with a missing key."""


class Maybe(NamedTuple):
    """An optional value: () or (value,)."""

    found: tuple[Any, ...]


class Quantity(NamedTuple):
    """An amount, in thousandths of its unit."""

    size: int


class Uint(int):
    """An unsigned integer."""

    __slots__ = ()


class Semver(NamedTuple):
    """A semantic version. `prerelease` is a key that sorts as the specification demands."""

    major: int
    minor: int
    patch: int
    prerelease: tuple[Any, ...]


class Cidr(NamedTuple):
    """An address with the length of its network prefix."""

    address: ipaddress.IPv4Address | ipaddress.IPv6Address
    network: ipaddress.IPv4Network | ipaddress.IPv6Network

    def __str__(self) -> str:
        return f"{self.address}/{self.network.prefixlen}"


class Authorizer(NamedTuple):
    """A question to the authorizers that is being put together. `decide` takes the `attributes`, such as
    `group` and `verb`, and returns the answer."""

    decide: Callable[[dict[str, str]], "Decision"]
    attributes: dict[str, str]

    def __str__(self) -> str:
        return "authorizer"


class Decision(NamedTuple):
    is_allowed: bool
    reason: str


class Url(NamedTuple):
    """An absolute address."""

    text: str


class Format(NamedTuple):
    """A named format of texts, such as dns1123Label."""

    name: str


NONE = Maybe(())
PLAIN = (bool, int, float, str, bytes, datetime, timedelta)
Address = ipaddress.IPv4Address | ipaddress.IPv6Address
BROADCAST = ipaddress.IPv4Address("255.255.255.255")
# Python class → CEL type
TYPES: dict[type, str] = {
    bool: "bool",
    int: "int",
    float: "double",
    str: "string",
    bytes: "bytes",
    type(None): "null_type",
    list: "list",
    dict: "map",
    FrozenList: "list",
    FrozenDict: "map",
    datetime: "timestamp",
    timedelta: "duration",
    Maybe: "optional_type",
    Quantity: "quantity",
    Url: "url",
    Format: "format",
    ipaddress.IPv4Address: "ip",
    ipaddress.IPv6Address: "ip",
    Cidr: "cidr",
    Uint: "uint",
    Semver: "semver",
    Authorizer: "authorizer",
    Decision: "decision",
}


class Overload(NamedTuple):
    """One form of a function: what it takes and returns. `A` is the type of its first argument, `T` that of
    the items in it, and `dyn` any type."""

    takes: tuple[str, ...]
    returns: str
    function: Callable[..., Any]


FUNCTIONS: dict[str, list[Overload]] = {}  # "size", "sets.contains", ".startsWith" for methods, "_+_"


def add(signature: str, function: Callable[..., Any]) -> None:
    """Enter a function: "size(list) int", "sets::contains(list, list) bool"; or a method:
    "string.startsWith(string) bool". Several with `|`."""
    for each in signature.split(" | "):
        head, _, returns = each.rpartition(" ")
        head, _, takes = head.rstrip(")").partition("(")
        target, dot, name = head.rpartition(".")
        taken = tuple(filter(None, (target, *takes.split(", "))))
        FUNCTIONS.setdefault(dot + name.replace("::", "."), []).append(Overload(taken, returns, function))


def in_range(value: int) -> int:
    """A result as a 64-bit integer."""
    if not -(2**63) <= value < 2**63:
        raise Failure("integer overflow")
    return value


def unsigned(value: int) -> Uint:
    """A result as an unsigned 64-bit integer."""
    if not 0 <= value < 2**64:
        raise Failure("unsigned integer overflow")
    return Uint(value)


def unsigned_operator(function: Callable[[int, int], int], if_zero: str = "") -> Callable[[int, int], Uint]:
    """An operator for unsigned integers. `if_zero`: the error for a zero on its right."""

    def checked(one: int, other: int) -> Uint:
        if if_zero and not other:
            raise Failure(if_zero)
        return unsigned(function(one, other))

    return checked


def whole(function: Callable[[int, int], int]) -> Callable[[int, int], int]:
    """An operator for integers."""
    return lambda one, other: in_range(function(one, other))


def quotient(one: int, other: int) -> int:
    """Go rounds towards zero."""
    if other == 0:
        raise Failure("division by zero")
    size = abs(one) // abs(other)
    return in_range(size if (one < 0) == (other < 0) else -size)


def remainder(one: int, other: int) -> int:
    if other == 0:
        raise Failure("modulus by zero")
    return one - quotient(one, other) * other


def ratio(one: float, other: float) -> float:
    if other == 0:
        return (
            math.nan
            if one == 0 or math.isnan(one)
            else math.copysign(math.inf, one) * math.copysign(1, other)
        )
    return one / other


def moment(function: Callable[[Any, Any], Any]) -> Callable[[Any, Any], Any]:
    """An operator for timestamps and durations."""

    def checked(one: Any, other: Any) -> Any:
        try:
            return function(one, other)
        except OverflowError as error:
            raise Failure("timestamp overflow") from error

    return checked


for sign, work in (("+", operator.add), ("-", operator.sub), ("*", operator.mul)):
    add(f"_{sign}_(int, int) int", whole(work))
    add(f"_{sign}_(uint, uint) uint", unsigned_operator(work))
    add(f"_{sign}_(double, double) double", work)
add("_/_(uint, uint) uint", unsigned_operator(operator.floordiv, "division by zero"))
add("_%_(uint, uint) uint", unsigned_operator(operator.mod, "modulus by zero"))
add("_/_(int, int) int", quotient)
add("_/_(double, double) double", ratio)
add("_%_(int, int) int", remainder)
add("_+_(string, string) string | _+_(bytes, bytes) bytes | _+_(list, list) A", operator.add)
add("_+_(duration, duration) duration | _+_(timestamp, duration) timestamp", moment(operator.add))
add("_+_(duration, timestamp) timestamp", moment(operator.add))
add("_-_(duration, duration) duration | _-_(timestamp, duration) timestamp", moment(operator.sub))
add("_-_(timestamp, timestamp) duration", moment(operator.sub))
add("-_(int) int", lambda value: in_range(-value))
add("-_(double) double", operator.neg)
add("!_(bool) bool", operator.not_)
for sign, work in (("<", operator.lt), ("<=", operator.le), (">", operator.gt), (">=", operator.ge)):
    for kind in ("bool", "string", "bytes", "timestamp", "duration"):
        add(f"_{sign}_({kind}, {kind}) bool", work)
    for kinds in product(("int", "uint", "double"), repeat=2):
        add(f"_{sign}_({', '.join(kinds)}) bool", work)

# Conversions


def to_int(value: Any) -> int:
    if isinstance(value, datetime):
        return int(value.timestamp())
    try:
        return in_range(int(value))
    except (ValueError, OverflowError) as error:
        raise Failure("integer overflow" if isinstance(value, float) else "type conversion error") from error


def to_uint(value: Any) -> Uint:
    try:
        return unsigned(int(value))
    except (ValueError, OverflowError) as error:
        raise Failure("type conversion error") from error


def to_double(value: Any) -> float:
    try:
        return float(value)
    except ValueError as error:
        raise Failure("type conversion error") from error


def to_text(value: Any) -> str:
    """A value as Go prints it."""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, float):
        return str(int(value)) if value.is_integer() and abs(value) < 1e21 else repr(value)
    if isinstance(value, bytes):
        return value.decode(errors="replace")
    if isinstance(value, datetime):
        return value.astimezone(UTC).isoformat().replace("+00:00", "Z")
    if isinstance(value, timedelta):
        return f"{to_text(value.total_seconds())}s"
    if isinstance(value, Maybe):
        return "optional.of(...)" if value.found else "optional.none()"
    return "null" if value is None else str(value)


def to_bool(text: str) -> bool:
    if text.lower() in ("1", "t", "true"):
        return True
    if text.lower() in ("0", "f", "false"):
        return False
    raise Failure("type conversion error")


def to_timestamp(text: str) -> datetime:
    try:
        found = datetime.fromisoformat(text)
    except ValueError as error:
        raise Failure(f'parsing time "{text}"') from error
    if found.tzinfo is None:
        raise Failure(f'parsing time "{text}"')
    return found


def to_duration(text: str) -> timedelta:
    charge(len(text))
    body = text.lstrip("+-")
    parts = DURATION.findall(body)
    if not parts or "".join(number + unit for number, unit in parts) != body:
        raise Failure(f'time: invalid duration "{text}"')
    total = sum(float(number) * UNITS[unit] for number, unit in parts)
    try:
        return timedelta(seconds=-total if text.startswith("-") else total)
    except OverflowError as error:
        raise Failure(f'time: invalid duration "{text}"') from error


add("int(int) int | int(uint) int | int(double) int | int(string) int | int(timestamp) int", to_int)
add("uint(int) uint | uint(uint) uint | uint(double) uint | uint(string) uint", to_uint)
add("double(int) double | double(uint) double | double(double) double | double(string) double", to_double)
for kind in ("int", "uint", "double", "string", "bool", "bytes", "timestamp", "duration"):
    add(f"string({kind}) string", to_text)
add("bool(bool) bool", bool)
add("bool(string) bool", to_bool)
add("bytes(string) bytes", lambda text: text.encode(errors="replace"))
add("timestamp(string) timestamp", to_timestamp)
add("duration(string) duration", to_duration)
add("timestamp(timestamp) timestamp | duration(duration) duration | dyn(dyn) dyn", lambda value: value)
add("type(dyn) type", lambda value: TYPES[type(value)])
add("size(string) int | size(bytes) int | size(list) int | size(map) int", len)
add("string.size() int | bytes.size() int | list.size() int | map.size() int", len)

# Texts


def charge_text(size: int) -> None:
    """Pay for a text of this size before it is made."""
    charge(size // TEXT_STEP)


def replace(text: str, old: str, new: str, count: int = -1) -> str:
    charge_text((text.count(old) if old else len(text) + 1) * (len(new) + 1))
    return text.replace(old, new, count)


def split(text: str, separator: str, count: int = -1) -> list[str]:
    if count == 0:
        return []
    if not separator:
        parts = list(text)
        return parts if count < 0 or count >= len(parts) else [*parts[: count - 1], text[count - 1 :]]
    return text.split(separator, count - 1 if count > 0 else -1)


def join(texts: list[str], separator: str = "") -> str:
    if any(not isinstance(each, str) for each in texts):
        raise Failure("no such overload")
    charge_text(sum(map(len, texts)) + len(texts) * len(separator))
    return separator.join(texts)


def substring(text: str, start: int, end: int | None = None) -> str:
    end = len(text) if end is None else end
    if not 0 <= start <= len(text) or not start <= end <= len(text):
        raise Failure(f"index out of range: {start if not 0 <= start <= len(text) else end}")
    return text[start:end]


def character(text: str, place: int) -> str:
    if not 0 <= place <= len(text):
        raise Failure(f"index out of range: {place}")
    return text[place : place + 1]


def find_all(text: str, pattern: Pattern, count: int = -1) -> list[str]:
    return list(islice(pattern.find_all(text), None if count < 0 else count))


def find(text: str, pattern: Pattern) -> str:
    return next(pattern.find_all(text), "")


def formatted(text: str, values: list[Any]) -> str:
    """Replace %s, %d, %f, %e, %x, %X, %o, %b and %% as `format` does."""
    rest = iter(values)

    def shown(found: re.Match[str]) -> str:
        value = converted(found)
        charge(2 + len(value) // TEXT_STEP)
        return value

    def converted(found: re.Match[str]) -> str:
        digits, verb = found.groups()
        if verb == "%":
            return "%"
        value = next(rest, rest)
        if value is rest:
            raise Failure(f"index {len(values)} out of range")
        if verb == "s":
            return to_text(value) if not isinstance(value, list | dict) else listed(value)
        if verb in "dobxX" and isinstance(value, int):
            return format(value, verb)
        if verb in "fe" and isinstance(value, int | float):
            return format(value, f".{digits or 6}{verb}")
        if verb in "xX" and isinstance(value, str | bytes):
            raw = value.encode(errors="replace") if isinstance(value, str) else value
            return raw.hex() if verb == "x" else raw.hex().upper()
        raise Failure(f'could not parse formatting clause: unrecognized formatting clause "{verb}"')

    return VERB.sub(shown, text)


def deeper(depth: int) -> int:
    """The depth of the values in a container. Raises Failure before Python's recursion would."""
    if depth > DEPTH_MAX:
        raise Failure(f"max recursion depth exceeded: {DEPTH_MAX}")
    return depth + 1


def listed(value: Any, depth: int = 0) -> str:
    """A list or a map as `format` writes it."""
    charge(2 + (len(value) if isinstance(value, dict) else 0))
    if isinstance(value, list):
        text = f"[{join([listed(each, deeper(depth)) for each in value], ', ')}]"
    elif isinstance(value, dict):
        pairs = [f"{to_text(key)}: {listed(value[key], deeper(depth))}" for key in sorted(value, key=str)]
        text = f"{{{join(pairs, ', ')}}}"
    else:
        text = to_text(value)
        charge_text(len(text))
    return text


def last_index(text: str, part: str) -> int:
    """Unlike the search from the beginning, Python's search from the end is quadratic."""
    charge(len(text) * len(part) // 1_000)
    return text.rfind(part)


for name, work in (
    ("startsWith", str.startswith),
    ("endsWith", str.endswith),
    ("contains", str.__contains__),
):
    add(f"string.{name}(string) bool", work)
add("string.matches(string) bool | matches(string, string) bool", lambda text, pattern: pattern.matches(text))
add("string.lowerAscii() string", lambda text: text.encode().lower().decode())
add("string.upperAscii() string", lambda text: text.encode().upper().decode())
add("string.trim() string", str.strip)
add("string.replace(string, string) string | string.replace(string, string, int) string", replace)
add("string.split(string) list(string) | string.split(string, int) list(string)", split)
add("list.join() string | list.join(string) string", join)
add("string.substring(int) string | string.substring(int, int) string", substring)
add("string.charAt(int) string", character)
add("string.indexOf(string) int | string.indexOf(string, int) int", str.find)
add("string.lastIndexOf(string) int", last_index)
add("string.find(string) string", find)
add("string.findAll(string) list(string) | string.findAll(string, int) list(string)", find_all)
add("string.format(list) string", formatted)
add("string.reverse() string", lambda text: text[::-1])
add("strings::quote(string) string", lambda text: '"' + text.replace("\\", "\\\\").replace('"', '\\"') + '"')
add("jsonpatch::escapeKey(string) string", lambda text: text.replace("~", "~0").replace("/", "~1"))
add("base64::encode(bytes) string", lambda raw: base64.b64encode(raw).decode())


# Lists


def of_plain(function: Callable[..., Any]) -> Callable[..., Any]:
    """Restrict a function to lists of texts, numbers and times. Others could take very long to compare."""

    def checked(*lists: list[Any]) -> Any:
        if not all(isinstance(each, PLAIN) for items in lists for each in items):
            raise Failure("no such overload")
        charge_bytes(sum(len(each) for items in lists for each in items if isinstance(each, (str, bytes))))
        try:
            return function(*lists)
        except TypeError as error:  # of a text and a number
            raise Failure("no such overload") from error
        except ValueError as error:
            raise Failure("min/max called on empty list") from error

    return checked


def total(items: list[Any]) -> Any:
    """The sum of numbers or durations."""
    found = sum(items[1:], items[0]) if items else 0
    return in_range(found) if isinstance(found, int) else found


add("list.isSorted() bool", of_plain(lambda items: all(map(operator.le, items, items[1:]))))
add("list.min() T", of_plain(min))
add("list.max() T", of_plain(max))
add("list.sum() T", of_plain(total))
add("list.reverse() A", lambda items: items[::-1])
add("sets::contains(list, list) bool", of_plain(lambda one, other: keys(other) <= keys(one)))
add("sets::equivalent(list, list) bool", of_plain(lambda one, other: keys(other) == keys(one)))
add("sets::intersects(list, list) bool", of_plain(lambda one, other: not keys(one).isdisjoint(keys(other))))


def keys(items: list[Any]) -> Any:
    """The different items."""
    return dict.fromkeys(items).keys()


# Timestamps and durations


def zone(name: str) -> tzinfo:
    found = OFFSET.fullmatch(name)
    if name == "UTC":
        return UTC
    if found is None:
        charge(50)
        if not is_time_zone(name):
            raise Failure(f"unknown time zone {name}")
        return ZoneInfo(name)
    away = timedelta(hours=int(found[2]) % 24, minutes=int(found[3]) % 60)
    return timezone(-away if found[1] == "-" else away)


def part_of_time(read: Callable[[datetime], int]) -> Callable[..., int]:
    """A method that reads a part of a timestamp, in UTC or another zone."""
    return lambda value, name="UTC": read(value.astimezone(zone(name)))


for name, read in (
    ("getFullYear", lambda value: value.year),
    ("getMonth", lambda value: value.month - 1),
    ("getDate", lambda value: value.day),
    ("getDayOfMonth", lambda value: value.day - 1),
    ("getDayOfWeek", lambda value: value.isoweekday() % 7),
    ("getDayOfYear", lambda value: value.timetuple().tm_yday - 1),
    ("getHours", lambda value: value.hour),
    ("getMinutes", lambda value: value.minute),
    ("getSeconds", lambda value: value.second),
    ("getMilliseconds", lambda value: value.microsecond // 1000),
):
    add(f"timestamp.{name}() int | timestamp.{name}(string) int", part_of_time(read))
for name, unit in (
    ("getHours", 3600.0),
    ("getMinutes", 60.0),
    ("getSeconds", 1.0),
    ("getMilliseconds", 0.001),
):
    add(f"duration.{name}() int", lambda value, unit=unit: int(value.total_seconds() / unit))

# Kubernetes: quantities, addresses, formats


def to_quantity(text: str) -> Quantity:
    try:
        return Quantity(thousandths(text))
    except ValueError as error:
        raise Failure(str(error)) from error


def to_integer(quantity: Quantity) -> int:
    if quantity.size % 1000:
        raise Failure("cannot convert value to integer")
    return in_range(quantity.size // 1000)


def works(function: Callable[..., Any]) -> Callable[..., bool]:
    """Whether a text can be converted."""

    def checked(*arguments: Any) -> bool:
        try:
            function(*arguments)
        except Failure:
            return False
        return True

    return checked


def to_url(text: str) -> Url:
    charge(10 + len(text))
    try:
        found = urlsplit(text)
        if found.port != -1 and (found.scheme or text.startswith("/")):
            return Url(text)
    except ValueError as error:
        raise Failure(f"URL parse error during conversion from string: {error}") from error
    raise Failure(f'URL parse error during conversion from string: parse "{text}": invalid URI for request')


def to_address(text: str) -> Address:
    charge(10 + len(text) // 5)
    try:
        return ipaddress.ip_address(text)
    except ValueError as error:
        raise Failure(f'IP Address "{text}" parse error during conversion from string') from error


def to_cidr(text: str) -> Cidr:
    charge(20 + len(text) // 5)
    try:
        if "/" in text:
            return Cidr(
                ipaddress.ip_address(text.partition("/")[0]), ipaddress.ip_network(text, strict=False)
            )
    except ValueError:
        pass
    raise Failure("network address parse error during conversion from string: " + text)


def contains(outer: Cidr, inner: Cidr) -> bool:
    return outer.network.prefixlen <= inner.network.prefixlen and inner.address in outer.network


def is_global_unicast(address: Address) -> bool:
    """As in Go, where private addresses are global."""
    return not (
        address.is_unspecified
        or address.is_loopback
        or address.is_multicast
        or address.is_link_local
        or address == BROADCAST
    )


add("quantity(string) quantity", to_quantity)
add("isQuantity(string) bool", works(to_quantity))
add("quantity.add(quantity) quantity", lambda one, other: Quantity(one.size + other.size))
add("quantity.add(int) quantity", lambda one, count: Quantity(one.size + count * 1000))
add("quantity.sub(quantity) quantity", lambda one, other: Quantity(one.size - other.size))
add("quantity.sub(int) quantity", lambda one, count: Quantity(one.size - count * 1000))
add("quantity.isLessThan(quantity) bool", operator.lt)
add("quantity.isGreaterThan(quantity) bool", operator.gt)
add("quantity.compareTo(quantity) int", lambda one, other: (one > other) - (one < other))
add("quantity.sign() int", lambda one: (one.size > 0) - (one.size < 0))
add("quantity.isInteger() bool", lambda one: one.size % 1000 == 0)
add("quantity.asInteger() int", to_integer)
add("quantity.asApproximateFloat() double", lambda one: one.size / 1000)
add("url(string) url", to_url)
add("isURL(string) bool", works(to_url))
add("url.getScheme() string", lambda url: urlsplit(url.text).scheme)
add("url.getHost() string", lambda url: urlsplit(url.text).netloc.rpartition("@")[2])
add("url.getHostname() string", lambda url: urlsplit(url.text).hostname or "")
add("url.getPort() string", lambda url: str(urlsplit(url.text).port or ""))
add("url.getEscapedPath() string", lambda url: urlsplit(url.text).path)
add(
    "url.getQuery() map(list(string))", lambda url: parse_qs(urlsplit(url.text).query, keep_blank_values=True)
)
add("ip(string) ip", to_address)
add("isIP(string) bool", works(to_address))
add("ip::isCanonical(string) bool", lambda text: str(to_address(text)) == text)
add("ip.family() int", lambda address: address.version)
add("ip.isLoopback() bool", lambda address: address.is_loopback)
add("ip.isUnspecified() bool", lambda address: address.is_unspecified)
add("ip.isLinkLocalUnicast() bool", lambda address: address.is_link_local)
add("ip.isGlobalUnicast() bool", is_global_unicast)
add("string(ip) string | string(cidr) string", str)
add("cidr(string) cidr", to_cidr)
add("isCIDR(string) bool", works(to_cidr))
add("cidr.containsIP(ip) bool", lambda cidr, address: address in cidr.network)
add("cidr.containsIP(string) bool", lambda cidr, text: to_address(text) in cidr.network)
add("cidr.containsCIDR(cidr) bool", contains)
add("cidr.containsCIDR(string) bool", lambda cidr, text: contains(cidr, to_cidr(text)))
add("cidr.ip() ip", lambda cidr: cidr.address)
add("cidr.masked() cidr", lambda cidr: Cidr(cidr.network.network_address, cidr.network))
add("cidr.prefixLength() int", lambda cidr: cidr.network.prefixlen)


# The formats of `format.NAME()` → the rule for names (validation.py)
FORMATS = {"dns1123Label": "label", "dns1035Label": "label-1035", "dns1123Subdomain": "subdomain"}


def named_format(name: str) -> Maybe:
    return Maybe((Format(name),)) if name in FORMATS else NONE


def format_problems(found: Format, text: str) -> Maybe:
    """What is wrong with a text, or nothing."""
    problem = name_problem(text, FORMATS[found.name], "")
    return NONE if problem is None else Maybe(([problem.detail],))


add("format::named(string) optional_type(format)", named_format)
for name in FORMATS:
    add(f"format::{name}() format", lambda name=name: Format(name))
add("format.validate(string) optional_type(list(string))", format_problems)

# Kubernetes: versions and the authorizer

NUMBER, WORDS = r"(0|[1-9][0-9]{0,17})", r"[-0-9A-Za-z]{1,100}(?:\.[-0-9A-Za-z]{1,100}){0,20}"
SEMVER = re.compile(rf"{NUMBER}\.{NUMBER}\.{NUMBER}(?:-({WORDS}))?(?:\+{WORDS})?")


def to_semver(text: str, is_tolerant: bool = False) -> Semver:
    """`is_tolerant`: accept a leading "v", leading zeros, and a missing minor or patch number."""
    charge(10)
    if is_tolerant:
        parts = [re.sub(r"^0+(?=[0-9])", "", part) for part in text.removeprefix("v").split(".", 2)]
        text = ".".join([*parts, "0", "0"][:3])
    found = SEMVER.fullmatch(text)
    if found is None:
        raise Failure("No Major.Minor.Patch elements found")
    words = (
        [(0, int(each)) if each.isdigit() else (1, each) for each in found[4].split(".")]
        if found[4]
        else None
    )
    return Semver(int(found[1]), int(found[2]), int(found[3]), (1,) if words is None else (0, *words))


def refined(*names: str) -> Callable[..., Authorizer]:
    """A method that sets attributes of a question to the authorizers."""
    return lambda asked, *values: Authorizer(
        asked.decide, asked.attributes | dict(zip(names, values, strict=True))
    )


add("semver(string) semver | semver(string, bool) semver", to_semver)
add("isSemver(string) bool | isSemver(string, bool) bool", works(to_semver))
add("semver.isLessThan(semver) bool", operator.lt)
add("semver.isGreaterThan(semver) bool", operator.gt)
add("semver.compareTo(semver) int", lambda one, other: (one > other) - (one < other))
for name in ("major", "minor", "patch"):
    add(f"semver.{name}() int", operator.attrgetter(name))
for name in (
    "path",
    "group",
    "resource",
    "subresource",
    "namespace",
    "name",
    "fieldSelector",
    "labelSelector",
):
    add(f"authorizer.{name}(string) authorizer", refined(name))
add("authorizer.serviceAccount(string, string) authorizer", refined("accountNamespace", "account"))
add("authorizer.check(string) decision", lambda asked, verb: asked.decide({**asked.attributes, "verb": verb}))
add("decision.allowed() bool", lambda decision: decision.is_allowed)
add("decision.reason() string", lambda decision: decision.reason)
add("decision.errored() bool", lambda decision: False)
add("decision.error() string", lambda decision: "")

# Optional values


def value_of(maybe: Maybe) -> Any:
    if not maybe.found:
        raise Failure("optional.none() dereference")
    return maybe.found[0]


add("optional::of(dyn) optional_type(A)", lambda value: Maybe((value,)))
add("optional::none() optional_type", lambda: NONE)
add("optional::ofNonZeroValue(dyn) optional_type(A)", lambda value: Maybe((value,)) if value else NONE)
add("optional_type.hasValue() bool", lambda maybe: bool(maybe.found))
add("optional_type.value() T", value_of)
add("optional_type.orValue(dyn) T", lambda maybe, other: maybe.found[0] if maybe.found else other)
add("optional_type.or(optional_type) A", lambda maybe, other: maybe if maybe.found else other)
