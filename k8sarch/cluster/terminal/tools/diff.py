"""diff, in its normal and its unified format.

Source: POSIX.1-2017, diff.
"""

from collections import Counter
from difflib import SequenceMatcher, unified_diff

from ...kernel.cost import charge
from ...shell.call import Call
from .calls import print_lines

LETTERS = {"replace": "c", "delete": "d", "insert": "a"}


class Line(str):
    """A line that pays each time difflib looks it up, for all equal lines that it finds then."""

    cost = 1

    def __hash__(self) -> int:
        charge(self.cost)
        return super().__hash__()


def diff(call: Call) -> int:
    """diff"""
    options, names = call.options()
    if len(names) != 2:
        return call.print_error("missing operand" if len(names) < 2 else f"extra operand '{names[2]}'", 2)
    texts = [text for _, text in call.inputs(names)]
    if len(texts) < 2:
        return 2
    if texts[0] == texts[1]:
        return 0
    charge(2 * sum(text.count("\n") for text in texts))
    before, after = (text.removesuffix("\n").split("\n") if text else [] for text in texts)
    old, counts = list(map(Line, before)), Counter(after)
    for line in old:
        line.cost += counts[line] // 4
    lines = list(unified_diff(old, after, names[0], names[1], lineterm="")) if "u" in options else []
    for kind, start, end, first, last in (
        () if "u" in options else SequenceMatcher(None, old, after).get_opcodes()
    ):
        if kind in LETTERS:
            lines.append(f"{span(start, end)}{LETTERS[kind]}{span(first, last)}")
            lines += [f"< {line}" for line in before[start:end]] + ["---"] * (kind == "replace")
            lines += [f"> {line}" for line in after[first:last]]
    print_lines(call, lines)
    return 1


def span(start: int, end: int) -> str:
    return f"{start + 1},{end}" if end - start > 1 else str(end)
