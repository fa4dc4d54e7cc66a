"""awk.

Simplified: an `awk` program consists of at most one condition and one `print`.
"""

import re

from ..arithmetic import combine
from ..call import Call
from ..escapes import unescape
from ..patterns import regular, search
from .lines import lines_of

PRINTED_MAX = 65_536  # characters of one line, and those of its last item


def awk(call: Call) -> int:
    """awk: `condition { print …; }`"""
    options, words = call.options("Fv")
    if not words:
        return call.print_error("usage: awk [-F fs] 'program' [file...]", 2)
    condition, brace, body = (part.strip() for part in words.pop(0).partition("{"))
    action = body.removesuffix("}").strip() or "print"
    if body.endswith("}") != bool(brace) or not re.fullmatch(r"print[^{}]*", action):
        return call.print_error("this program is not simulated", 2)
    if condition == "BEGIN":
        call.print(awk_text(action, {"0": ""}) + "\n")
        return 0
    for _, text in call.inputs(words):
        for number, line in enumerate(lines_of(text), 1):
            separator = options.get("F")
            fields = line.split(separator) if separator else line.split()
            known = {"0": line, "NF": str(len(fields)), "NR": str(number)}
            known |= {str(place): field for place, field in enumerate(fields, 1)}
            if not condition or is_chosen(condition, known):
                call.print(awk_text(action, known) + "\n")
    return 0


def awk_value(term: str, known: dict[str, str]) -> str:
    """Return the value of a term: "text", $1, $NF, NR or a number."""
    term = term.strip()
    if term.startswith('"'):
        return unescape(term.strip('"'))
    if term.startswith("$"):
        return known.get(known.get("NF", "") if term == "$NF" else term[1:], "")
    return term if term.isdecimal() else known.get(term, "")


def is_chosen(condition: str, known: dict[str, str]) -> bool:
    """Return whether a line meets a condition of awk."""
    compared = re.fullmatch(r"(\S+?)\s*(==|!=|>=|<=|>|<|~)\s*(.+)", condition)
    if condition.startswith("/"):
        return search(regular(condition.strip("/")), known["0"]) is not None
    if not compared:
        return awk_value(condition, known) not in ("", "0")
    left, operator, right = awk_value(compared[1], known), compared[2], compared[3]
    if operator == "~":
        return search(regular(right.strip("/")), left) is not None
    right = awk_value(right, known)
    if re.fullmatch(r"\d{1,15}", left) and re.fullmatch(r"\d{1,15}", right):
        return bool(combine(operator, int(left), int(right)))
    return {"==": left == right, "!=": left != right}.get(operator, (left < right) == (operator[0] == "<"))


def awk_text(action: str, known: dict[str, str]) -> str:
    """Return what `print` prints."""
    items = re.findall(r'"(?:[^"\\]|\\.)*"|\$?\w+|,', action[5:])
    text = ""
    for item in items:
        if len(text) > PRINTED_MAX:
            break
        text += " " if item == "," else awk_value(item, known)
    return text if items else known["0"]
