"""sed.

Simplified: `sed` supports only the commands s, d, p and q.
"""

import re
from typing import Any

from ....kernel.cost import (
    charge,
    charge_bytes,
)
from ..call import Call
from ..patterns import regular, search
from .lines import LINES_MAX, Last, joined, mapped

REPLACED_MAX = 65_536  # characters of a line after a replacement
ESCAPED = "\ud800"  # stands for an escaped delimiter; no text contains a lone surrogate


def sed(call: Call) -> int:
    """sed: the commands s, d, p and q with addresses"""
    options, words = call.options("e")
    script = options.get("e") or (words.pop(0) if words else "")
    charge(len(script) // 5)
    script = "\n".join(line.strip() for line in script.split("\n") if line.strip())
    is_extended = "E" in options or "r" in options
    steps = [
        parse_sed(part.strip(), is_extended)
        for part in re.split(r"(?<!\\)[;\n](?=\s*[\d$/spdq]|\s*$)", script)
    ]
    if None in steps:
        return call.print_error(f"unsupported command: {script[:80]}")

    def edited(line: str, place: int, count: int) -> str:
        output: list[str] = []
        command = ""
        for step in steps:
            charge(1)
            if not step or not step["at"](place, line, count):
                continue
            command = step["command"]
            if command == "s":
                line, is_changed = replaced(line, step)
                output += [line] if is_changed and "p" in step["flags"] else []
            elif command == "p":
                output.append(line)
            else:
                break
        if command != "d" and "n" not in options:
            output.append(line)
        return Last(joined(output)) if command == "q" else joined(output)

    for name, _, results in mapped(call, words, edited).files:
        charge_bytes(sum(len(result or "") for result in results))
        text = "".join(filter(None, results))
        if "i" in options and name != "-":
            call.files.write(call.path(name), text)
        else:
            call.print(text)
    return 0


def parse_sed(text: str, is_extended: bool) -> dict[str, Any] | None:
    """Return one command of sed: empty for an empty text, None if it is not supported."""
    if not text:
        return {}
    charge(10)
    found = re.match(r"(\d+|\$|/(?:[^/\\]|\\.)*/)?(?:,(\d+|\$))?\s*([spdq])(.*)", text, re.DOTALL)
    if not found:
        return None
    first, last, command, rest = found.groups()
    pattern = regular(first[1:-1], is_extended) if first and first[0] == "/" else None

    def at(place: int, line: str, count: int) -> bool:
        if pattern is not None:
            return search(pattern, line) is not None
        begin = 1 if not first else count if first == "$" else int(first[:9])
        end = (count if last == "$" else int(last[:9])) if last else begin if first else count
        return begin <= place <= end

    step: dict[str, Any] = {"command": command, "at": at, "flags": ""}
    if command == "s":
        delimiter = rest[:1]
        parts = rest[1:].replace("\\" + delimiter, ESCAPED).split(delimiter) if rest else []
        if len(parts) != 3:
            return None
        expression, step["text"], step["flags"] = (part.replace(ESCAPED, delimiter) for part in parts)
        step["pattern"] = regular(expression, is_extended, "i" in step["flags"].lower())
    return step


def replaced(line: str, step: dict[str, Any]) -> tuple[str, bool]:
    """Apply `s` to a line. Returns it, and whether it changed."""
    result: list[str] = []
    at = letters = 0
    while at <= len(line) and len(result) < LINES_MAX and letters < REPLACED_MAX:
        found = search(step["pattern"], line, at)
        if found is None:
            break

        def group(match: re.Match[str], found: dict[int, int] = found) -> str:
            nonlocal letters
            charge(1)
            if match[0] in ("\\&", "\\\\"):
                return match[0][1]
            number = 0 if match[0] == "&" else int(match[0][1])
            text = line[found.get(2 * number, 0) : found.get(2 * number + 1, 0)]
            letters += len(text)
            return text if letters < REPLACED_MAX else ""

        charge(3 + (len(step["text"]) + len(step["flags"])) // 50)
        text = re.sub(r"&|\\[0-9&\\]", group, step["text"]).replace("\\n", "\n")
        charge_bytes(len(text))
        result += [line[at : found[0]], text]
        letters += len(text)
        at = found[1]
        if found[1] == found[0]:
            result.append(line[at : at + 1])
            at += 1
        if "g" not in step["flags"]:
            break
    return ("".join(result) + line[at:])[:REPLACED_MAX], bool(result)
