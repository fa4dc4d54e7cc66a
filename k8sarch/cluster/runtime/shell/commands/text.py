"""Commands that read and write text.

Simplified: commands support only their most common options.
"""

import base64
import binascii
import hashlib
import re
import shlex
from typing import Any

from ....kernel.clock import ms, seconds
from ..arithmetic import combine
from ..call import Call, Outcome, Pause, Program, count_of
from ..escapes import unescape
from ..expansion import LETTERS_MAX
from ..patterns import regular, search
from .awk import awk
from .conditions import test
from .lines import LINES_MAX, joined, lines_of
from .sed import sed

FORMAT = re.compile(r"%([-+ 0#]*)(\d*|\*)(?:\.(\d*))?([a-zA-Z%])")
WIDTH_MAX = 1_000


def echo(call: Call) -> int:
    """echo"""
    words, feed, escapes = list(call.arguments), "\n", False
    while words and re.fullmatch(r"-[neE]+", words[0]):
        option = words.pop(0)
        feed = "" if "n" in option else feed
        escapes = "e" in option or escapes
    text = " ".join(words)
    call.print((unescape(text) if escapes else text) + feed)
    return 0


def printf(call: Call) -> int:
    """printf: the format is repeated until all arguments are used."""
    if not call.arguments:
        return call.print_error("usage: printf FORMAT [ARGUMENT...]", 2)
    template, values, status = unescape(call.arguments[0]), call.arguments[1:], 0
    output: list[str] = []
    letters = 0
    while True:
        rest = values[:]

        def replace(found: re.Match[str], values: list[str] = values) -> str:
            nonlocal status, letters
            flags, width, digits, kind = found.groups()
            if kind == "%":
                return "%"
            size = count_of(values.pop(0), 0) if width == "*" and values else int(width or 0)
            value = values.pop(0) if values else ""
            if kind in "diouxXc":
                number = count_of(value, 0) * (-1 if value.startswith("-") else 1)
                status = status or int(bool(value) and not value.lstrip("+-").isdecimal() and kind != "c")
                text = {"o": f"{number:o}", "x": f"{number:x}", "X": f"{number:X}", "c": value[:1]}.get(
                    kind, f"{number:+d}" if "+" in flags else str(number)
                )
            elif kind in "fFeEgG":
                number_text = (
                    value
                    if re.fullmatch(r"[-+]?\d{0,20}(\.\d{0,20})?", value) and value.strip("+-.")
                    else "0"
                )
                text = f"{float(number_text):.{min(int(digits or 6), 50)}{kind}}"
            else:
                value = unescape(value) if kind == "b" else value
                text = value[: int(digits or 0)] if digits is not None else value
            size = min(size, WIDTH_MAX) if letters < LETTERS_MAX else 0
            letters += size
            if "-" in flags:
                return text.ljust(size)
            return text.zfill(size) if "0" in flags and kind != "s" else text.rjust(size)

        output.append(FORMAT.sub(replace, template))
        letters += len(output[-1])
        if not values or len(values) == len(rest) or len(output) > LINES_MAX or letters > LETTERS_MAX:
            break
    call.print("".join(output))
    return status


def cat(call: Call) -> Outcome:
    """cat"""
    _, names = call.options()
    if names and names != ["-"]:
        call.print("".join(text for _, text in call.inputs(names)))
        return 0
    text, has_more = call.some()
    call.print(text)
    return Pause(0) if has_more else 0


def tee(call: Call) -> Outcome:
    """tee"""
    options, names = call.options()
    text, has_more = call.some()
    if call.memory is None and "a" not in options:
        for name in names:
            call.files.write(call.path(name), "")
    call.print(text)
    for name in names:
        call.files.append(call.path(name), text)
    return Pause(0) if has_more else 0


def head(call: Call) -> Outcome:
    """head"""
    options, names = with_count(call)
    if not names and "c" not in options:
        wanted = count_of(options.get("n", ""), 10) if call.memory is None else call.memory
        text, has_more = call.some()
        lines = lines_of(text)[:wanted]
        call.print(joined(lines))
        return Pause(0, wanted - len(lines)) if has_more and len(lines) < wanted else 0
    inputs = call.inputs(names)
    for name, text in inputs:
        if len(inputs) > 1:
            call.print(f"==> {name} <==\n")
        if "c" in options:
            call.print(text[: count_of(options["c"], 0)])
        else:
            call.print(joined(lines_of(text)[: count_of(options.get("n", ""), 10)]))
    return 0


def with_count(call: Call) -> tuple[dict[str, str], list[str]]:
    """Return options and operands; -5 means -n 5."""
    call.arguments = [f"-n{word[1:]}" if re.fullmatch(r"-\d+", word) else word for word in call.arguments]
    return call.options("nc")


def tail(call: Call) -> Outcome:
    """tail; with -f, it looks once a second."""
    options, names = with_count(call)
    if call.memory is not None:
        return follow(call, names, call.memory)
    is_following = "f" in options or "F" in options
    count = options.get("n", "10")
    inputs = call.inputs(names) if not (is_following and not names) else []
    for name, text in inputs:
        if len(inputs) > 1:
            call.print(f"==> {name} <==\n")
        if "c" in options:
            size = count_of(options["c"], 0)
            call.print(text[-size:] if size else "")
            continue
        lines = lines_of(text)
        number = count_of(count, 10)
        call.print(
            joined(
                lines[max(number - 1, 0) :] if count.startswith("+") else lines[-number:] if number else []
            )
        )
    if not is_following:
        return 0
    if not inputs and "F" not in options and names:
        return call.print_error("no files")
    call.task.has_failed = False
    return Pause(seconds(1), {name: len(text) for name, text in inputs})


def follow(call: Call, names: list[str], sizes: dict[str, int]) -> Pause:
    """Print what was added to the files."""
    sizes = dict(sizes)
    for name in names:
        path = call.path(name)
        text = call.files.read(path) if call.files.is_file(path) else ""
        seen = sizes.get(name, 0)
        call.print(text[seen if len(text) >= seen else 0 :])
        sizes[name] = len(text)
    return Pause(seconds(1), sizes)


def wc(call: Call) -> int:
    """wc"""
    options, names = call.options()
    kinds = [kind for kind in "lwc" if kind in options] or (["c"] if "m" in options else list("lwc"))
    totals = dict.fromkeys(kinds, 0)
    inputs = call.inputs(names)
    for name, text in inputs:
        counts = {"l": text.count("\n"), "w": len(text.split()), "c": len(text.encode(errors="replace"))}
        totals = {kind: totals[kind] + counts[kind] for kind in kinds}
        numbers = [str(counts[kind]) for kind in kinds]
        row = numbers[0] if len(kinds) == 1 else " ".join(number.rjust(7) for number in numbers)
        call.print(row + (f" {name}" if name != "-" else "") + "\n")
    if len(inputs) > 1:
        call.print(" ".join(str(totals[kind]) for kind in kinds) + " total\n")
    return 0


def grep(call: Call) -> Outcome:
    """grep; without files and context it prints lines as they arrive"""
    options, words = call.options("eABCm")
    expression = options.get("e") or (words.pop(0) if words else None)
    if expression is None:
        return call.print_error("no pattern", 2)
    if "F" in options or call.name == "fgrep":
        expression = re.sub(r"([][(){}.*+?^$|\\])", r"\\\1", expression)
    program = regular(expression, "E" in options or "P" in options or "F" in options or call.name != "grep")
    if "r" in options or "R" in options:
        words = [name for word in words or ["."] for name in files_below(call, word)]
    has_more = False
    if words or not options.keys().isdisjoint("ABCclmq"):
        inputs = call.inputs(words)
    else:
        text, has_more = call.some()
        inputs = [("-", text)]
    after = count_of(options.get("A", options.get("C", "")), 0)
    before = count_of(options.get("B", options.get("C", "")), 0)
    most = count_of(options.get("m", ""), LINES_MAX)
    total = call.memory or 0
    for name, text in inputs:
        lines, chosen, count = lines_of(text), {}, 0
        for place, line in enumerate(lines):
            found = search(program, line, 0, "i" in options)
            if found is not None and "w" in options:
                edges = line[max(found[0] - 1, 0) : found[0]] + line[found[1] : found[1] + 1]
                found = None if re.search(r"\w", edges) else found
            if (found is None) != ("v" in options) or count >= most:
                continue
            count += 1
            if "o" in options and found:
                chosen[place] = line[found[0] : found[1]]
            else:
                near = range(max(place - before, 0), min(place + after + 1, len(lines)))
                chosen.update({at: lines[at] for at in near})
        total += count
        prefix = (
            f"{name}:" if (len(inputs) > 1 or "r" in options or "H" in options) and "h" not in options else ""
        )
        if "q" in options:
            continue
        if "c" in options:
            call.print(f"{prefix}{count}\n")
        elif "l" in options:
            call.print(f"{name}\n" if count else "")
        else:
            call.print(
                joined(
                    [
                        prefix + (f"{place + 1}:" if "n" in options else "") + chosen[place]
                        for place in sorted(chosen)
                    ]
                )
            )
    return Pause(0, total) if has_more else int(total == 0)


def files_below(call: Call, word: str) -> list[str]:
    """Return the files in a tree."""
    if not call.files.is_directory(call.path(word)):
        return [word]
    names = call.files.names(call.path(word))
    return [file for name in names[:100] for file in files_below(call, f"{word.rstrip('/')}/{name}")][:1_000]


def sort(call: Call) -> int:
    """sort"""
    options, names = call.options("kt")
    lines = [line for _, text in call.inputs(names) for line in lines_of(text)]
    column = count_of(options.get("k", "").partition(",")[0].rstrip("nr"), 0)
    is_numeric = "n" in options or "h" in options or "n" in options.get("k", "")

    def key(line: str) -> Any:
        fields = line.split(options.get("t"))
        value = " ".join(fields[column - 1 :]) if column else line
        number = re.match(r"\s*(-?\d{1,18})", value)
        return (int(number[1]) if number else 0, value) if is_numeric else value

    lines.sort(key=key, reverse="r" in options)
    call.print(joined(list(dict.fromkeys(lines)) if "u" in options else lines))
    return 0


def uniq(call: Call) -> int:
    """uniq"""
    options, names = call.options()
    groups: list[tuple[str, int]] = []
    for _, text in call.inputs(names):
        for line in lines_of(text):
            if groups and groups[-1][0] == line:
                groups[-1] = (line, groups[-1][1] + 1)
            else:
                groups.append((line, 1))
    chosen = [(line, count) for line, count in groups if "d" not in options or count > 1]
    call.print(joined([f"{count:7} {line}" if "c" in options else line for line, count in chosen]))
    return 0


def cut(call: Call) -> int:
    """cut"""
    options, names = call.options("dfcb")
    by_field = "f" in options
    spans = []
    for part in (options.get("f") or options.get("c") or options.get("b") or "").split(","):
        first, dash, last = part.partition("-")
        begin = count_of(first, 1)
        spans.append((begin, count_of(last, LINES_MAX) if dash else begin))
    delimiter = options.get("d") or "\t"
    output = []
    for _, text in call.inputs(names):
        for line in lines_of(text):
            pieces = line.split(delimiter) if by_field else list(line)
            kept = [piece for place, piece in enumerate(pieces, 1) if any(a <= place <= b for a, b in spans)]
            if by_field and delimiter not in line:
                output += [] if "s" in options else [line]
            else:
                output.append((delimiter if by_field else "").join(kept))
    call.print(joined(output))
    return 0


def characters_of(text: str) -> str:
    """Return the characters of a set such as a-z or [:upper:]."""
    named = {
        "[:upper:]": "A-Z",
        "[:lower:]": "a-z",
        "[:digit:]": "0-9",
        "[:space:]": " \t\n\r",
        "[:alnum:]": "a-zA-Z0-9",
    }
    for name, span in named.items():
        text = text.replace(name, span)

    def span_of(found: re.Match[str]) -> str:
        return "".join(
            chr(code) for code in range(ord(found[1]), min(ord(found[2]), ord(found[1]) + 255) + 1)
        )

    return re.sub(r"(.)-(.)", span_of, unescape(text), flags=re.DOTALL)


def translate(call: Call) -> int:
    """tr"""
    options, sets = call.options()
    if not sets:
        return call.print_error("missing operand")
    first, second = characters_of(sets[0]), characters_of(sets[1]) if len(sets) > 1 else ""
    text = call.read()
    if "d" in options:
        is_kept = "c" in options or "C" in options
        call.print("".join(character for character in text if (character in first) == is_kept))
        return 0
    if second:
        table = {character: second[min(place, len(second) - 1)] for place, character in enumerate(first)}
        text = "".join(table.get(character, character) for character in text)
    if "s" in options:
        squeezed = second or first
        text = "".join(
            character
            for place, character in enumerate(text)
            if place == 0 or character != text[place - 1] or character not in squeezed
        )
    call.print(text)
    return 0


def seq(call: Call) -> int:
    """seq"""
    options, words = (
        call.options("sf", until_operand=True)
        if call.arguments[:1] and call.arguments[0][:2] in ("-s", "-w")
        else ({}, call.arguments)
    )
    if not words or not all(re.fullmatch(r"-?\d{1,12}", word) for word in words[:3]):
        return call.print_error("missing operand" if not words else f"invalid number '{words[0]}'")
    numbers = [int(word) for word in words[:3]]
    first, step, last = [
        (1, 1, numbers[0]),
        (numbers[0], 1, numbers[-1]),
        (numbers[0], numbers[min(1, len(numbers) - 1)], numbers[-1]),
    ][len(numbers) - 1]
    if step == 0:
        return call.print_error("zero increment")
    separator = options.get("s", "\n")
    most = min(LINES_MAX, LETTERS_MAX // max(len(separator), 1))
    values = [str(number) for number in range(first, last + (1 if step > 0 else -1), step)[:most]]
    call.print(separator.join(values) + "\n" if values else "")
    return 0


def expr(call: Call) -> int:
    """expr"""
    words = call.arguments
    if len(words) == 1:
        call.print(words[0] + "\n")
        return int(words[0] in ("", "0"))
    if words[:1] == ["length"]:
        call.print(f"{len(words[1])}\n")
        return 0
    value = words[0] if words else ""
    for operator, word in zip(words[1::2], words[2::2], strict=False):
        if operator == ":":
            found = search(regular("^" + word, False), value)
            value = "0" if found is None else value[found[2] : found[3]] if 2 in found else str(found[1])
            continue
        is_number = all(re.fullmatch(r"-?\d{1,18}", text) for text in (value, word))
        operator = "==" if operator == "=" else operator
        if operator not in ("+", "-", "*", "/", "%", "<", ">", "<=", ">=", "==", "!="):
            return call.print_error("syntax error", 2)
        if not is_number and operator not in ("==", "!="):
            return call.print_error("non-integer argument", 2)
        if operator in ("/", "%") and not int(word):
            return call.print_error("division by zero", 2)
        value = str(
            combine(operator, int(value), int(word))
            if is_number
            else int((value == word) == (operator == "=="))
        )
    call.print(value + "\n")
    return int(value in ("", "0"))


def base64_command(call: Call) -> int:
    """base64"""
    options, names = call.options("w")
    for _, text in call.inputs(names):
        data = text.encode("latin-1", errors="replace") if text.isascii() else text.encode()
        if "d" in options or "--decode" in options:
            try:
                call.print(base64.b64decode(re.sub(r"\s", "", text)).decode(errors="replace"))
            except (binascii.Error, ValueError):
                return call.print_error("invalid input")
            continue
        encoded = base64.b64encode(data).decode()
        width = count_of(options.get("w", ""), 76) or len(encoded) or 1
        call.print(joined([encoded[at : at + width] for at in range(0, len(encoded), width)]))
    return 0


def digest(call: Call) -> int:
    """md5sum, sha1sum and sha256sum"""
    for name, text in call.inputs(call.options()[1]):
        call.print(f"{hashlib.new(call.name.removesuffix('sum'), text.encode()).hexdigest()}  {name}\n")
    return 0


def xargs(call: Call) -> Outcome:
    """xargs: one command with all arguments, or one for each line (-I) or for some arguments (-n, -L)"""
    options, words = call.options("InLPd", until_operand=True)
    text, command, mark = call.read(), words or ["echo"], options.get("I")
    if mark:
        lines = [line.strip() for line in lines_of(text) if line.strip()]
        marks = sum(word.count(mark) for word in command)
        if len(lines) * sum(map(len, command)) + marks * len(text) > LETTERS_MAX:
            return call.print_error("argument line too long")
        return all_of([[word.replace(mark, line) for word in command] for line in lines])
    values = text.split()
    size = count_of(options.get("n") or options.get("L") or "", 0) or len(values) or 1
    if not values:
        return 0 if "r" in options else command
    if -(-len(values) // size) * sum(map(len, command)) + len(text) > LETTERS_MAX:
        return call.print_error("argument line too long")
    return all_of([[*command, *values[at : at + size]] for at in range(0, len(values), size)])


def all_of(commands: list[list[str]]) -> list[str] | int:
    """Return what runs these commands one after the other."""
    if len(commands) == 1:
        return commands[0]
    return ["sh", "-c", "\n".join(map(shlex.join, commands))] if commands else 0


def yes(call: Call) -> Pause:
    """yes"""
    call.print(((" ".join(call.arguments) or "y")[:60] + "\n") * 1_000)
    return Pause(ms(100))


def path_part(call: Call) -> int:
    """basename and dirname"""
    if not call.arguments:
        return call.print_error("missing operand")
    folder, _, name = call.arguments[0].rstrip("/").rpartition("/")
    if call.name == "basename":
        suffix = call.arguments[1] if len(call.arguments) > 1 else ""
        call.print((name.removesuffix(suffix) or name) + "\n")
    else:
        call.print((folder or ("/" if call.arguments[0].startswith("/") else ".")) + "\n")
    return 0


def reverse(call: Call) -> int:
    """tac and rev"""
    for _, text in call.inputs(call.options()[1]):
        lines = lines_of(text)
        call.print(joined(lines[::-1] if call.name == "tac" else [line[::-1] for line in lines]))
    return 0


TEXT: dict[str, Program] = {
    "echo": echo,
    "printf": printf,
    "cat": cat,
    "tee": tee,
    "head": head,
    "tail": tail,
    "wc": wc,
    **dict.fromkeys(("grep", "egrep", "fgrep"), grep),
    "sed": sed,
    "awk": awk,
    "sort": sort,
    "uniq": uniq,
    "cut": cut,
    "tr": translate,
    "seq": seq,
    "expr": expr,
    "base64": base64_command,
    **dict.fromkeys(("md5sum", "sha1sum", "sha256sum"), digest),
    "xargs": xargs,
    "yes": yes,
    **dict.fromkeys(("basename", "dirname"), path_part),
    **dict.fromkeys(("tac", "rev"), reverse),
    "test": test,
}
