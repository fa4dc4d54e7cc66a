"""Regular expressions in schemas and in CEL. They are RE2, as in Go.

A call of RE2 cannot be interrupted, so its worst case is charged first. Searching takes the size of the
program times the length of the text. Compiling is quadratic in the number of optional parts: `a{0,1000}`
twenty times takes more than a second.

Simplified: a pattern that could take too long to compile, or to search in a given text, refuses the request.
"""

import re
from collections.abc import Iterator

import re2

from ..kernel.cost import Cost, charge

MEMORY_MAX = 512 * 1024  # bytes of one compiled pattern; the library keeps 128 of them
STEPS_A_UNIT = 100  # a step is one instruction for one byte
# The instructions of a part of a pattern. A Unicode class, such as \pL, is also slow to parse.
CLASS_SIZE, UNICODE_CLASS_SIZE = 8, 1_200
PART = re.compile(
    r"\\Q.*?(?:\\E|\Z)|\\[pPx]\{[^{}]*\}|\\[pP]?.|\[\^?\]?(?:\[:\^?[a-z]+:\]|\\.|[^\]\\])*+\]?"
    r"|(?P<flags>\(\?[a-zA-Z-]*\))|(?P<open>\(\??)|\{(?P<least>[0-9]{1,9})(?:,(?P<most>[0-9]{0,9}))?\}|.",
    re.DOTALL,
)
OPTIONS = re2.Options()
OPTIONS.log_errors, OPTIONS.never_capture, OPTIONS.max_mem = False, True, MEMORY_MAX
CAPTURING = re2.Options()
CAPTURING.log_errors, CAPTURING.max_mem = False, MEMORY_MAX


def compile_cost(text: str) -> Cost:
    """An upper bound for the cost of compiling a pattern, from its parts with all repetitions expanded."""
    outer: list[tuple[int, int]] = []
    size = optional = 0  # of the innermost group so far
    last = (0, 0)  # the same of the part that a repetition would apply to
    for found in PART.finditer(text):
        part = found[0]
        if found["open"]:
            outer.append((size, optional))
            size = optional = 0
        elif part == ")" and outer:
            last = size, optional
            size, optional = outer.pop()
            size, optional = size + last[0], optional + last[1]
        elif found["least"]:
            least = int(found["least"])
            most = max(least, int(found["most"] or 0), 1)
            added = last[0] * (most - 1), last[1] * (most - 1) + max(most - least, 1)
            size, optional = size + added[0], optional + added[1]
            last = min(last[0] + added[0], 2**32), min(last[1] + added[1], 2**32)
        elif part in "?*+|":
            optional += 1
            last = last[0], last[1] + 1
        elif not found["flags"] and part not in (r"\Q\E", r"\Q"):  # a repetition skips these
            classes = part.count(r"\p") + part.count(r"\P")
            last = classes * UNICODE_CLASS_SIZE + len(part) + CLASS_SIZE * (part[0] in ".[\\"), 0
            size += last[0]
    size += sum(each for each, _ in outer)
    return 30 + size + optional**2 // 250


class Pattern:
    """A compiled pattern. Its methods raise TooExpensive."""

    def __init__(self, text: str) -> None:
        """Raises re2.error."""
        self.program = re2.compile(text, OPTIONS)
        self.steps = 30 + self.program.programsize  # for each byte

    def matches(self, text: str) -> bool:
        """Whether the pattern is found anywhere in the text."""
        content = text.encode()
        charge(6 + self.steps * len(content) // STEPS_A_UNIT)
        return self.program.search(content) is not None

    def find_all(self, text: str) -> Iterator[str]:
        """Yield the matches. The search for each one can read the whole rest of the text."""
        found, rest = self.program.finditer(text), len(text.encode())
        while True:
            charge(10 + self.steps * rest // STEPS_A_UNIT)
            match = next(found, None)
            if match is None:
                return
            rest -= len(match[0])
            yield match[0]


def groups_of(pattern: str, text: str) -> tuple[str, ...] | None:
    """The groups of the first match; None without one, or if the pattern is invalid. Raises TooExpensive."""
    charge(len(pattern))
    charge(compile_cost(pattern))
    try:
        program = re2.compile(pattern, CAPTURING)
    except re2.error:
        return None
    charge(6 + (30 + program.programsize) * (1 + program.groups) * len(text.encode()) // STEPS_A_UNIT)
    found = program.search(text)
    return None if found is None else found.groups("")


class Patterns(dict[str, Pattern | None]):
    """Patterns by their texts, None for an invalid one. A request has its own, and pays for each pattern
    once, whether or not the library has it in its cache. A lookup raises TooExpensive."""

    def __missing__(self, text: str) -> Pattern | None:
        charge(len(text))
        charge(compile_cost(text))
        try:
            self[text] = Pattern(text)
        except re2.error:
            self[text] = None
        return self[text]
