"""Parses the command line of a component.

Source: spf13/pflag (Kubernetes), Go's package flag (etcd, containerd), and time.ParseDuration.
"""

import ipaddress
import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ..kernel.clock import Duration
from ..kernel.cost import charge

VALUE_MAX = 2_000  # characters of an argument that are read
NANOSECONDS = {"ns": 1, "us": 1e3, "µs": 1e3, "ms": 1e6, "s": 1e9, "m": 60e9, "h": 3600e9}
DURATION_PART = re.compile(r"([0-9]+\.?[0-9]*|\.[0-9]+)([^0-9.]*)")


class FlagError(Exception):
    """The command line is wrong. The text is the parser's, without the prefix that the program adds."""


def to_bool(text: str) -> bool:
    if text not in ("1", "t", "T", "true", "TRUE", "True", "0", "f", "F", "false", "FALSE", "False"):
        raise ValueError(f'strconv.ParseBool: parsing "{text}": invalid syntax')
    return text[0] in "1tT"


def to_int(text: str, bits: int = 64, function: str = "ParseInt") -> int:
    if not re.fullmatch("[+-]?[0-9]+" if function == "ParseInt" else "[0-9]+", text):
        raise ValueError(f'strconv.{function}: parsing "{text}": invalid syntax')
    if not -(1 << bits - 1) <= int(text) < 1 << bits - 1:
        raise ValueError(f'strconv.{function}: parsing "{text}": value out of range')
    return int(text)


def to_float(text: str) -> float:
    if not re.fullmatch(r"[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([eE][+-]?[0-9]+)?", text):
        raise ValueError(f'strconv.ParseFloat: parsing "{text}": invalid syntax')
    if abs(float(text)) > 3.4e38:
        raise ValueError(f'strconv.ParseFloat: parsing "{text}": value out of range')
    return float(text)


def to_duration(text: str) -> Duration:
    """Parse a duration such as 1m30s, and round it away from zero to a microsecond. Raises ValueError."""
    charge(len(text))
    body = text[text.startswith(("+", "-")) :]
    if body == "0":
        return 0
    parts, total = DURATION_PART.findall(body), 0.0
    if parts and "".join(map("".join, parts)) == body:
        for number, unit in parts:
            if unit not in NANOSECONDS:
                why = f'unknown unit "{unit}"' if unit else "missing unit"
                raise ValueError(f'time: {why} in duration "{text}"')
            total += float(number) * NANOSECONDS[unit]
        if total < 1 << 63:
            return (round(total) + 999) // 1_000 * (-1 if text[0] == "-" else 1)
    raise ValueError(f'time: invalid duration "{text}"')


def to_ip(text: str) -> str:
    try:
        return text and str(ipaddress.ip_address(text.strip()))
    except ValueError:
        raise ValueError(f'failed to parse IP: "{text}"') from None


TYPES: dict[str, Callable[[str], Any]] = {
    "string": str,
    "strings": lambda text: tuple(text.split(",")) if text else (),
    "bool": to_bool,
    "int": to_int,
    "int32": lambda text: to_int(text, 32),
    "uint": lambda text: to_int(text, 65, "ParseUint"),
    "float": to_float,
    "duration": to_duration,
    "ip": to_ip,
}


def flag_types(**names: str) -> dict[str, str]:
    """Return the type of each flag. `names`: for some of TYPES, the flags, separated by white space."""
    return {name: type_ for type_, text in names.items() for name in text.split()}


class Flags:
    """The flags of one command line. Raises FlagError.

    `arguments`: without the program. `is_go`: whether syntax and errors are those of Go's package flag.
    """

    def __init__(self, arguments: Sequence[str], types: Mapping[str, str], is_go: bool = False) -> None:
        self.values: dict[str, Any] = {}
        self.texts: dict[str, str] = {}
        self.used: dict[str, bool] = {}
        self.operands: list[str] = []
        charge(sum(5 + len(each) // 10 for each in arguments))
        words = (each[:VALUE_MAX] for each in arguments)
        for word in words:
            if word == "--":
                self.operands += words
            elif not word.startswith("-") or word == "-":
                self.operands += [word, *words] if is_go else [word]
            else:
                name, text = split_flag(word, types, is_go)
                if text is None:
                    text = "true" if types[name] == "bool" else next(words, None)
                if text is None:
                    raise FlagError(f"flag needs an argument: {'-' if is_go else '--'}{name}")
                self.assign(name, text, types[name], is_go)

    def assign(self, name: str, text: str, type_: str, is_go: bool) -> None:
        try:
            value = TYPES[type_](text)
        except ValueError as error:
            if is_go:
                what = f'boolean value "{text}" for' if type_ == "bool" else f'value "{text}" for flag'
                raise FlagError(f"invalid {what} -{name}: parse error") from None
            flag = "-v, --v" if name == "v" else f"--{name}"
            raise FlagError(f'invalid argument "{text}" for "{flag}" flag: {error}') from None
        if type_ == "strings" and not is_go:
            charge(len(self.values.get(name, ())) // 10 + len(value))
            value = self.values.get(name, ()) + value
        self.values[name], self.texts[name] = value, text

    def get(self, name: str, default: Any = None) -> Any:
        """Return the value of a flag, and note that the flag has an effect."""
        self.used[name] = True
        return self.values.get(name, default)

    def without_effect(self, usual: Sequence[str]) -> list[str]:
        """Return the flags that nobody has read. `usual`: arguments that need no warning, as --name=value."""
        unread = (name for name in self.texts if name not in self.used)
        return [name for name in unread if f"--{name}={self.texts[name]}" not in usual]


def split_flag(word: str, types: Mapping[str, str], is_go: bool) -> tuple[str, str | None]:
    """Return the name of a known flag, and its value if the same word contains it. Raises FlagError."""
    if not is_go and word[1] != "-":
        if word[1] != "v":
            raise FlagError(f"unknown shorthand flag: '{word[1]}' in {word}")
        return "v", word[2:].removeprefix("=") or None
    given, equals, text = word[1:].removeprefix("-").partition("=")
    if not given or given.startswith("-"):
        raise FlagError(f"bad flag syntax: {word}")
    name = given if is_go else given.replace("_", "-")
    if name not in types:
        raise FlagError(f"flag provided but not defined: -{given}" if is_go else f"unknown flag: --{given}")
    return name, text if equals else None
