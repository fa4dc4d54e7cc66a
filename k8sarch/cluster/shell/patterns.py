"""Regular expressions and shell patterns, translated for RE2.

Python's `re` backtracks, which can take exponential time. RE2 needs at most the length of the text times the
size of the compiled expression, and that is charged before each search. Every function here can raise
TooExpensive. RE2 has no back-references, so an expression with one is refused as not simulated.

Source: POSIX.1-2017, chapter 9, and Shell Command Language, 2.13; github.com/google/re2/wiki/Syntax.
"""

import re
from functools import lru_cache
from typing import Any, NamedTuple

import re2

from ..kernel.cost import charge, charge_bytes

PATTERN_MAX = 2_000  # characters
MEMORY_MAX = 256 * 1024  # bytes of one compiled expression, with the states that RE2 keeps
GROUPS_MAX = 9  # no command can refer to later ones
SEARCH_COST = 12
STATES_PER_UNIT = 40  # instructions times bytes
REFUSAL_COST = 5_000  # compiling until MEMORY_MAX is reached
CLASSES = ("alpha", "digit", "alnum", "upper", "lower", "space", "blank", "punct", "xdigit", "print", "cntrl")
ESCAPES = {"<": r"\b", ">": r"\b", **{letter: f"\\{letter}" for letter in "bBdDwWsSnt"}}
EVERY_CHARACTER = r"\x00-\x{10FFFF}"
SPECIAL = re.compile(r"[][(){}.*+?^$|\\]")
REPEAT = re.compile(r"[*+?]|\{(\d{0,3})(,?)(\d{0,3})\}", re.ASCII)
LAZY = re.compile(r"[*+]\?")  # as in `grep -P`, where the shortest match is meant
MEMBER = re.compile(r"\[:([a-z]{1,9}):\]|(.)(?:-([^\]]))?", re.DOTALL)


class BadPattern(ValueError):
    """The expression is invalid or too long."""


class Pattern(NamedTuple):
    """A compiled expression and its number of instructions, or a plain `text`, which needs none."""

    text: str = ""
    program: Any = None
    size: int = 0


def compile_regex(text: str, is_extended: bool = True, ignore_case: bool = False) -> Pattern:
    """Compile a regular expression. Raises BadPattern."""
    charge_bytes(len(text))
    if not ignore_case and not SPECIAL.search(text):
        return Pattern(text)
    check_length(text)
    if not is_extended:  # in a basic expression, these are special only behind a backslash
        text = re.sub(r"\\([(){}|+?])|([(){}|+?])", lambda match: match[1] or "\\" + match[2], text)
    parts, at, groups = ["(?i)" * ignore_case], 0, 0
    can_repeat = False
    while at < len(text):
        character, repeat = text[at], REPEAT.match(text, at)
        at += 1
        if repeat and can_repeat:
            at, part = repeat.end(), character
            if character == "{":
                charge(max(int(repeat[1] or 0), int(repeat[3] or 0)))  # RE2 first makes that many copies
                part = f"{{{int(repeat[1] or 0)}{repeat[2]}{repeat[3]}}}"
        elif character == "(":
            groups += 1
            is_plain = text.startswith("?:", at)
            at += 2 * is_plain
            part = "(?:" if is_plain or groups > GROUPS_MAX else "("
        elif character == "[":
            part, at = translate_bracket(text, at, "^")
        elif character == "\\" and at < len(text):
            if text[at] in "123456789":
                raise BadPattern(f"the back-reference \\{text[at]} is not simulated")
            part = ESCAPES.get(text[at]) or literal(text[at])
            at += 1
        else:
            part = character if character in ".^$|)" else literal(character)
        parts.append(part)
        can_repeat = character not in "(|^"
    source = "".join(parts)
    return compile_re2(source, is_longest=not LAZY.search(source))


def compile_glob(text: str, form: str = "{}", star: str = ".*") -> Pattern:
    """Compile a shell pattern with * ? [ ] and backslashes. `form` and `star` are in the syntax of RE2: what
    surrounds the pattern, and what `*` means. Raises BadPattern."""
    check_length(text)
    parts, at, last_bracket = [], 0, text.rfind("]")
    while at < len(text):
        character = text[at]
        at += 1
        if character == "[" and last_bracket > at:
            part, at = translate_bracket(text, at, "^!")
        elif character == "\\" and at < len(text):
            part = literal(text[at])
            at += 1
        else:
            part = star if character == "*" else "." if character == "?" else literal(character)
        parts.append(part)
    return compile_re2(form.format("".join(parts)))


def check_length(text: str) -> None:
    """Pay for the translation of a pattern. Raises BadPattern if it is too long."""
    if len(text) > PATTERN_MAX:
        raise BadPattern("the expression is too long")
    charge(2 * len(text))


def literal(character: str) -> str:
    """Return what matches one character in RE2."""
    return f"\\x{{{ord(character):x}}}"


def translate_bracket(text: str, at: int, inverters: str) -> tuple[str, int]:
    """Translate the rest of a set such as [^a-z[:digit:]]. Returns it, and the position behind it. Raises
    BadPattern."""
    is_inverted = text.startswith(tuple(inverters), at)
    begin = at = at + is_inverted
    members = ""
    while at == begin or not text.startswith("]", at):
        match = MEMBER.match(text, at)
        if match is None:
            raise BadPattern("Unmatched [, [^, [:, [., or [=")
        name, first, last = match.groups()
        if name in CLASSES:
            members += match[0]
        elif first and first <= (last or first):
            members += f"{literal(first)}-{literal(last or first)}"
        at = match.end()
    if not members:  # RE2 has no empty set
        members, is_inverted = EVERY_CHARACTER, not is_inverted
    return f"[{'^' * is_inverted}{members}]", at + 1


def compile_re2(source: str, is_longest: bool = False) -> Pattern:
    """Compile an expression in the syntax of RE2. `is_longest`: of the matches at one position, the longest
    wins, as in POSIX. Raises BadPattern."""
    program = load_program(source, is_longest)
    if program is None:
        charge(REFUSAL_COST)
        raise BadPattern("the expression is invalid or too long")
    charge(SEARCH_COST + program.programsize)  # afterwards, because MEMORY_MAX bounds it
    return Pattern("", program, program.programsize)


@lru_cache(maxsize=64)
def load_program(source: str, is_longest: bool) -> Any:
    options = re2.Options()
    options.log_errors, options.dot_nl, options.max_mem = False, True, MEMORY_MAX
    options.longest_match = is_longest
    try:
        return re2.compile(source, options)
    except re2.error:
        return None


def search(pattern: Pattern, text: str, start: int = 0) -> dict[int, int] | None:
    """Return the first match as the boundaries of its groups, {0: start, 1: end, 2: …}, or None."""
    if pattern.program is None:
        at = text.find(pattern.text, start)
        charge_bytes((len(text) if at < 0 else at) - start + len(pattern.text))
        return None if at < 0 else {0: at, 1: at + len(pattern.text)}
    width = 1 if text.isascii() else 4  # bytes of a character, at most
    groups = pattern.program.groups
    states = (len(text) - start) * pattern.size * (4 + groups) // 4  # each state has a copy of the groups
    charge(SEARCH_COST + groups + width * (len(text) + states) // STATES_PER_UNIT)
    match = pattern.program.search(text, start)
    if match is None:
        return None
    spans = enumerate(map(match.span, range(groups + 1)))
    return {2 * group + end: span[end] for group, span in spans if span[0] >= 0 for end in (0, 1)}


def escape_glob(text: str) -> str:
    """Return a shell pattern that matches exactly this text."""
    charge(len(text) // 20)
    for character in "\\*?[]":
        text = text.replace(character, f"\\{character}")
    return text


def matches(pattern: str, text: str) -> bool:
    """Return whether a shell pattern matches the whole text. Raises BadPattern."""
    charge_bytes(len(pattern))
    if not any(character in pattern for character in "*?[\\"):
        return pattern == text
    return pattern == "*" or search(compile_glob(pattern, "^{}$"), text) is not None
