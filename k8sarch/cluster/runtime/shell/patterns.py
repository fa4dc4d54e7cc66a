"""Regular expressions and shell patterns with a bounded matching time.

Python's `re` backtracks, which can take exponential time. This matcher follows all alternatives in parallel.
Its time is proportional to the length of the text times that of the expression.

Source: Russ Cox, Regular Expression Matching: the Virtual Machine Approach; POSIX.1-2017, chapter 9.

Simplified: no back-references within an expression; of several matches at the same position, the first
alternative wins, not the longest match.
"""

import re
from functools import lru_cache
from typing import NamedTuple

PROGRAM_MAX = 2_000
TEXT_MAX = 8_192
DEPTH_MAX = 50
WORK_MAX = 2_000_000  # steps of all matches of one command: about a second and a half
CLASSES = {
    "alpha": "a-zA-Z",
    "digit": "0-9",
    "alnum": "a-zA-Z0-9",
    "upper": "A-Z",
    "lower": "a-z",
    "space": " \t-\r",
    "blank": " \t",
    "punct": "!-/:-@[-`{-~",
    "xdigit": "0-9a-fA-F",
}
ESCAPED = {"d": "0-9", "w": "a-zA-Z0-9_", "s": " \t-\r"}
REPEAT = re.compile(r"\{(\d{0,3})(,?)(\d{0,3})\}")


class BadPattern(ValueError):
    """The expression is invalid or too long, or takes too long."""


class Work:
    """The steps that the running command may still take. The shell sets it before each command, so it does
    not depend on what ran earlier."""

    left = WORK_MAX

    @classmethod
    def begin(cls) -> None:
        cls.left = WORK_MAX


# Instructions. Jumps are relative.


class Characters(NamedTuple):
    """One character within `ranges`, pairs of first and last, or outside of them."""

    ranges: tuple[tuple[str, str], ...]
    is_inverted: bool = False


class Split(NamedTuple):
    """Continue at both places. The first is preferred."""

    first: int
    second: int


class Save(NamedTuple):
    """Remember the position as the boundary of a group."""

    slot: int


class At(NamedTuple):
    """An assertion: ^, $, or b for a word boundary."""

    place: str


ANYTHING = Characters((), True)


def ranges_of(text: str) -> tuple[tuple[str, str], ...]:
    """Return the ranges of a text such as a-z_."""
    return tuple((found[1], found[2] or found[1]) for found in re.finditer(r"(.)(?:-(.))?", text, re.DOTALL))


Instruction = Characters | Split | Save | At | int  # an int is a relative jump
Program = tuple[Instruction, ...]


class Expression:
    """Reads an extended regular expression."""

    def __init__(self, text: str) -> None:
        self.text = text
        self.at = 0
        self.groups = 0
        self.depth = 0

    def alternatives(self) -> list[Instruction]:
        """Read up to a closing parenthesis or the end."""
        self.depth += 1
        if self.depth > DEPTH_MAX:
            raise BadPattern("the expression is nested too deeply")
        code = self.sequence()
        while self.text.startswith("|", self.at):
            self.at += 1
            other = self.sequence()
            code = [Split(1, len(code) + 2), *code, len(other) + 1, *other]
        self.depth -= 1
        return code

    def sequence(self) -> list[Instruction]:
        """Read atoms with their repetitions."""
        code: list[Instruction] = []
        while self.at < len(self.text) and self.text[self.at] not in "|)":
            code += self.repeated(self.atom())
            if len(code) > PROGRAM_MAX:
                raise BadPattern("the expression is too long")
        return code

    def repeated(self, atom: list[Instruction]) -> list[Instruction]:
        """Read the repetitions behind an atom."""
        while self.at < len(self.text):
            character = self.text[self.at]
            counts = REPEAT.match(self.text, self.at)
            if character == "*":
                atom = [Split(1, len(atom) + 2), *atom, -len(atom) - 1]
            elif character == "+":
                atom = [*atom, Split(-len(atom), 1)]
            elif character == "?":
                atom = [Split(1, len(atom) + 1), *atom]
            elif counts:
                least = int(counts[1] or 0)
                most = int(counts[3]) if counts[3] else least if not counts[2] else None
                if len(atom) * max(least, most or 0) > PROGRAM_MAX:
                    raise BadPattern("the expression is too long")
                if most is None:
                    rest = [Split(1, len(atom) + 2), *atom, -len(atom) - 1]
                else:
                    rest = [Split(1, len(atom) + 1), *atom] * (most - least)
                atom = atom * least + rest
                self.at += len(counts[0]) - 1
            else:
                break
            self.at += 1
        return atom

    def atom(self) -> list[Instruction]:
        """Read a character, a set, a group or an assertion."""
        character = self.text[self.at]
        self.at += 1
        if character == "(":
            self.groups += 1
            slot = 2 * self.groups
            if self.text.startswith("?:", self.at):
                self.at += 2
            code = self.alternatives()
            if not self.text.startswith(")", self.at):
                raise BadPattern("Unmatched ( or \\(")
            self.at += 1
            return [Save(slot), *code, Save(slot + 1)]
        if character == "[":
            return [self.bracket()]
        if character == ".":
            return [ANYTHING]
        if character in "^$":
            return [At(character)]
        if character == "\\" and self.at < len(self.text):
            escaped = self.text[self.at]
            self.at += 1
            if escaped in "bB<>":
                return [At("b")]
            if escaped.lower() in ESCAPED:
                return [Characters(ranges_of(ESCAPED[escaped.lower()]), escaped.isupper())]
            character = {"n": "\n", "t": "\t"}.get(escaped, escaped)
        return [Characters(((character, character),))]

    def bracket(self) -> Characters:
        """Read the rest of a set such as [^a-z[:digit:]]."""
        is_inverted = self.text[self.at : self.at + 1] in ("^", "!")
        self.at += is_inverted
        ranges: tuple[tuple[str, str], ...] = ()
        begin = self.at
        while self.at < len(self.text) and (self.text[self.at] != "]" or self.at == begin):
            named = re.compile(r"\[:(\w+):\]").match(self.text, self.at)
            span = re.compile(r"(.)-([^\]])|(.)", re.DOTALL).match(self.text, self.at)
            if named:
                ranges += ranges_of(CLASSES.get(named[1], ""))
                self.at = named.end()
            elif span:
                ranges += ((span[1] or span[3], span[2] or span[3]),)
                self.at = span.end()
        if self.at >= len(self.text):
            raise BadPattern("Unmatched [, [^, [:, [., or [=")
        self.at += 1
        return Characters(ranges, is_inverted)


@lru_cache(maxsize=256)
def regular(text: str, is_extended: bool = True) -> Program:
    """Compile a regular expression. Raises BadPattern."""
    if not is_extended:  # in a basic expression, these are special only behind a backslash
        text = re.sub(r"\\([(){}|+?])|([(){}|+?])", lambda found: found[1] or "\\" + found[2], text)
        text = re.sub(r"^\*", r"\\*", text)
    expression = Expression(text[:PROGRAM_MAX])
    code = expression.alternatives()
    if expression.at < len(expression.text):
        raise BadPattern("Unmatched ) or \\)")
    return (Save(0), *code, Save(1))


@lru_cache(maxsize=256)
def wildcard(text: str, is_whole: bool = True) -> Program:
    """Compile a shell pattern with * ? [ ] and backslashes. `is_whole`: it has to match the whole text."""
    expression = Expression(text[:PROGRAM_MAX])
    code: list[Instruction] = []
    while expression.at < len(expression.text):
        character = expression.text[expression.at]
        expression.at += 1
        if character == "*":
            code += [Split(1, 3), ANYTHING, -2]
        elif character == "?":
            code.append(ANYTHING)
        elif character == "[" and "]" in expression.text[expression.at + 1 :]:
            code.append(expression.bracket())
        else:
            if character == "\\" and expression.at < len(expression.text):
                character = expression.text[expression.at]
                expression.at += 1
            code.append(Characters(((character, character),)))
    return (Save(0), At("^"), *code, At("$"), Save(1)) if is_whole else (Save(0), *code, Save(1))


def search(program: Program, text: str, start: int = 0, ignore_case: bool = False) -> dict[int, int] | None:
    """Return the first match as the boundaries of its groups, {0: start, 1: end, 2: …}, or None."""
    text = text[:TEXT_MAX]
    found: dict[int, int] | None = None
    threads: list[tuple[int, dict[int, int]]] = []
    for at in range(start, len(text) + 1):
        current: list[tuple[int, dict[int, int]]] = []
        seen: set[int] = set()
        for place, saved in threads:
            follow(program, place, saved, text, at, current, seen)
        if found is None:
            follow(program, 0, {}, text, at, current, seen)
        Work.left -= len(seen)
        if Work.left < 0:
            raise BadPattern("memory exhausted")
        threads = []
        character = text[at : at + 1]
        for place, saved in current:
            if place == len(program):
                found = saved
                break
            if character and contains(program[place], character, ignore_case):  # type: ignore[arg-type]
                threads.append((place + 1, saved))
        if not threads and found is not None:
            break
    return found


def follow(
    program: Program,
    place: int,
    saved: dict[int, int],
    text: str,
    at: int,
    current: list[tuple[int, dict[int, int]]],
    seen: set[int],
) -> None:
    """Add the instructions that read a character and can be reached from `place`, in their order."""
    stack = [(place, saved)]
    while stack:
        place, saved = stack.pop()
        if place in seen:
            continue
        seen.add(place)
        if place == len(program) or isinstance(program[place], Characters):
            current.append((place, saved))
            continue
        step = program[place]
        if isinstance(step, int):
            stack.append((place + step, saved))
        elif isinstance(step, Split):
            stack += [(place + step.second, saved), (place + step.first, saved)]
        elif isinstance(step, Save):
            stack.append((place + 1, saved | {step.slot: at}))
        elif isinstance(step, At) and is_at(step.place, text, at):
            stack.append((place + 1, saved))


def is_at(place: str, text: str, at: int) -> bool:
    """Return whether an assertion holds at the position `at`."""
    if place == "^":
        return at == 0
    if place == "$":
        return at == len(text)
    before, after = text[at - 1 : at] if at else "", text[at : at + 1]
    return bool(re.match(r"\w", before)) != bool(re.match(r"\w", after))


def contains(characters: Characters, character: str, ignore_case: bool) -> bool:
    """Return whether the set has the character."""
    if characters is ANYTHING:
        return True
    forms = (character.lower(), character.upper()) if ignore_case else (character,)
    is_within = any(first <= form <= last for form in forms for first, last in characters.ranges)
    return is_within != characters.is_inverted


def escaped(text: str) -> str:
    """Return a shell pattern that matches exactly this text."""
    return re.sub(r"([*?\[\]\\])", r"\\\1", text)


def matches(pattern: str, text: str) -> bool:
    """Return whether a shell pattern matches the whole text."""
    if not any(character in pattern for character in "*?[\\"):
        return pattern == text
    return search(wildcard(pattern), text) is not None
