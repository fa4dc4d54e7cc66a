"""diff, in its normal and its unified format.

Source: POSIX.1-2017, diff.
"""

from collections import Counter
from difflib import SequenceMatcher, unified_diff

from ...kernel.cost import charge
from ...shell.call import Call
from ...shell.options import Programs
from .calls import print_lines

LETTERS = {"replace": "c", "delete": "d", "insert": "a"}
PROGRAMS = Programs()


class Line(str):
    """A line that pays each time difflib looks it up, for all equal lines that it finds then."""

    cost = 1

    def __hash__(self) -> int:
        charge(self.cost)
        return super().__hash__()


@PROGRAMS.register(
    "diff",
    "-u|--unified[=] --color[=]",
    lacks="-aBbCcDdEeFIilNnpqrSsTtUvWwXxyZ brief context ed exclude expand-tabs from-file horizon-lines "
    "ifdef ignore initial-tab label left-column line-format minimal new-file no-dereference "
    "no-ignore-file-name-case normal paginate palette rcs recursive report-identical-files show side-by-side "
    "speed-large-files starting-file strip-trailing-cr suppress tabsize text to-file unidirectional-new-file "
    "width",
    status=2,
)
def diff(call: Call) -> int:
    """diff"""
    options, names = call.options, call.operands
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
            lines.append(f"{format_range(start, end)}{LETTERS[kind]}{format_range(first, last)}")
            lines += [f"< {line}" for line in before[start:end]] + ["---"] * (kind == "replace")
            lines += [f"> {line}" for line in after[first:last]]
    print_lines(call, lines)
    return 1


def format_range(start: int, end: int) -> str:
    return f"{start + 1},{end}" if end - start > 1 else str(end)
