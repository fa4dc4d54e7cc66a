"""awk.

Simplified: an `awk` program consists of at most one condition and one `print`.
"""

import re
from collections.abc import Callable

from ....kernel.cost import (
    charge,
    charge_bytes,
)
from ..arithmetic import combine
from ..call import Call
from ..escapes import unescape
from ..patterns import Pattern, regular, search
from .lines import print_mapped

PRINTED_MAX = 65_536  # characters of one line, and those of its last item
ITEM = re.compile(r'"(?:[^"\\]|\\.)*"?|\$?\w+|,')
COMPARISON = re.compile(r"==|!=|>=|<=|>|<|~")

Known = dict[str, str]  # the fields of a line by their number, NF and NR


def awk(call: Call) -> int:
    """awk: `condition { print …; }`"""
    options, words = call.options("Fv")
    if not words:
        return call.print_error("usage: awk [-F fs] 'program' [file...]", 2)
    condition, brace, body = (part.strip() for part in words.pop(0).partition("{"))
    action = body.removesuffix("}").strip() or "print"
    if body.endswith("}") != bool(brace) or not re.fullmatch(r"print[^{}]*", action):
        return call.print_error("this program is not simulated", 2)
    charge(len(action) // 2)
    items = ITEM.findall(action[5:])
    if condition == "BEGIN":
        call.print(awk_text(items, {"0": ""}) + "\n")
        return 0
    is_chosen = condition_from(condition)

    def printed(line: str, number: int, _: int) -> str | None:
        charge(3 + len(line) // 50)
        fields = line.split(options.get("F") or None)
        charge(len(fields) // 2)
        known = {"0": line, "NF": str(len(fields)), "NR": str(number)}
        known |= {str(place): field for place, field in enumerate(fields, 1)}
        return awk_text(items, known) if not condition or is_chosen(known) else None

    print_mapped(call, words, printed)
    return 0


def awk_value(term: str, known: Known) -> str:
    """Return the value of a term: "text", $1, $NF, NR or a number."""
    charge_bytes(len(term))
    term = term.strip()
    if term.startswith('"'):
        return unescape(term.strip('"'))
    if term.startswith("$"):
        return known.get(known.get("NF", "") if term == "$NF" else term[1:], "")
    return term if term.isdecimal() else known.get(term, "")


def condition_from(condition: str) -> Callable[[Known], bool]:
    """Return the function that tells whether a line meets a condition of awk."""
    if condition.startswith("/"):
        return matcher("$0", regular(condition.strip("/")))
    found = COMPARISON.search(condition, 1)
    if not found:
        return lambda known: awk_value(condition, known) not in ("", "0")
    left, operator, right = condition[: found.start()], found[0], condition[found.end() :].strip()
    if operator == "~":
        return matcher(left, regular(right.strip("/")))
    return lambda known: compared(awk_value(left, known), operator, awk_value(right, known))


def matcher(term: str, pattern: Pattern) -> Callable[[Known], bool]:
    return lambda known: search(pattern, awk_value(term, known)) is not None


def compared(left: str, operator: str, right: str) -> bool:
    """Compare two numbers, or else two texts."""
    charge(5)
    if re.fullmatch(r"\d{1,15}", left) and re.fullmatch(r"\d{1,15}", right):
        return bool(combine(operator, int(left), int(right)))
    return {"==": left == right, "!=": left != right}.get(operator, (left < right) == (operator[0] == "<"))


def awk_text(items: list[str], known: Known) -> str:
    """Return what `print` prints."""
    charge(len(items))
    text = ""
    for item in items:
        if len(text) > PRINTED_MAX:
            break
        text += " " if item == "," else awk_value(item, known)
    charge_bytes(len(text))
    return text if items else known["0"]
