"""Commands that read and write text.

Simplified: commands support only their most common options, and say so of the others.
"""

import base64
import binascii
import hashlib
import re
from typing import Any

from ...kernel.clock import ms, seconds
from ...kernel.cost import charge
from ..arithmetic import combine
from ..call import Call, NotSimulated, Outcome, Pause, parse_count
from ..code import Compiled, Simple, Text
from ..dialects import ALWAYS_STATUS_2, GNU, GNU_OR_NO_OPTIONS, LETTERS_ONLY
from ..escapes import unescape
from ..expansion import EXPANSION_CHARS_MAX
from ..options import Programs
from ..patterns import Pattern, compile_regex, search
from ..task import size_of_texts
from .awk import AWK
from .control import replace_by
from .lines import LINES_MAX, join_lines, map_lines, print_mapped, split_lines
from .sed import SED

FORMAT = re.compile(r"%([-+ 0#]*+)(\*|\d{0,9})(?:\.(\d{0,9}))?([a-zA-Z%])")
WIDTH_MAX = 1_000
ENDLESS_LINE_STEP = 32 * 2**20  # bytes that `tail /dev/zero` reads at a time
SURROGATES = range(0xD800, 0xE000)  # no text may contain them
GREP = ALWAYS_STATUS_2._replace(
    unknown="grep: unrecognized option '{word}'", hint="Usage: grep [OPTION]... PATTERNS [FILE]..."
)
TEXT = Programs()


@TEXT.register_unparsed("echo")
def echo(call: Call) -> int:
    """echo"""
    words, newline, escapes = list(call.arguments), "\n", False
    while words and re.fullmatch(r"-[neE]+", words[0]):
        option = words.pop(0)
        newline = "" if "n" in option else newline
        escapes = "e" in option or escapes
    text = " ".join(words)
    call.print((unescape(text) if escapes else text) + newline)
    return 0


@TEXT.register_unparsed("printf")
def printf(call: Call) -> int:
    """printf: the format is repeated until all arguments are used."""
    if not call.arguments:
        return call.print_error("usage: printf FORMAT [ARGUMENT...]", 2)
    template, values, status = unescape(call.arguments[0]), call.arguments[:0:-1], 0
    output: list[str] = []
    letters = 0
    while True:
        count = len(values)
        charge(2 + len(template) // 50 + 4 * template.count("%"))

        def replace(directive: re.Match[str], values: list[str] = values) -> str:
            nonlocal status, letters
            flags, width, digits, kind = directive.groups()
            if kind == "%":
                return "%"
            size = parse_count(values.pop() if width == "*" and values else width, 0)
            value = values.pop() if values else ""
            if kind in "diouxXc":
                number = parse_count(value, 0) * (-1 if value.startswith("-") else 1)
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
            size = min(size, WIDTH_MAX) if letters < EXPANSION_CHARS_MAX else 0
            letters += size
            if "-" in flags:
                return text.ljust(size)
            return text.zfill(size) if "0" in flags and kind != "s" else text.rjust(size)

        output.append(FORMAT.sub(replace, template))
        letters += len(output[-1])
        if not values or len(values) == count or len(output) > LINES_MAX or letters > EXPANSION_CHARS_MAX:
            break
    call.print("".join(output))
    return status


@TEXT.register("cat", "-u", lacks="-AbEensTtv number show squeeze-blank")
def cat(call: Call) -> Outcome:
    """cat"""
    names = call.operands
    if names and names != ["-"]:
        call.print("".join(text for _, text in call.inputs(names)))
        return 0
    text, has_more = call.some()
    call.print(text)
    return Pause(0) if has_more else 0


@TEXT.register("tee", "-a|--append", lacks="-ip ignore-interrupts output-error")
def tee(call: Call) -> Outcome:
    """tee"""
    options, names = call.options, call.operands
    text, has_more = call.some()
    if call.memory is None and "a" not in options:
        for name in names:
            call.files.write(call.path(name), "")
    call.print(text)
    for name in names:
        call.files.append(call.path(name), text)
    return Pause(0) if has_more else 0


@TEXT.register(
    "head",
    "-c|--bytes= -n|--lines|-NUMBER=",
    lacks="-qvz quiet silent verbose zero-terminated",
    dialect=GNU._replace(in_busybox=LETTERS_ONLY),
)
def head(call: Call) -> Outcome:
    """head"""
    options, names = call.options, call.operands
    if not names and "c" not in options:
        remaining = parse_count(options.get("n", ""), 10) if call.memory is None else call.memory
        text, has_more = call.some()
        lines = split_lines(text)[:remaining]
        call.print(join_lines(lines))
        return Pause(0, remaining - len(lines)) if has_more and len(lines) < remaining else 0
    inputs = call.inputs(names)
    for name, text in inputs:
        if len(inputs) > 1:
            call.print(f"==> {name} <==\n")
        if "c" in options:
            call.print(text[: parse_count(options["c"], 0)])
        else:
            call.print(join_lines(split_lines(text)[: parse_count(options.get("n", ""), 10)]))
    return 0


@TEXT.register(
    "tail",
    "-c|--bytes= -f|--follow[=] -F -n|--lines|-NUMBER=",
    lacks="-0123456789qsvz max-unchanged-stats pid quiet retry silent sleep-interval verbose zero-terminated",
)
def tail(call: Call) -> Outcome:
    """tail; with -f, it looks once a second."""
    options, names = call.options, call.operands
    if names == ["/dev/zero"] and "c" not in options:  # it keeps a line that never ends
        call.host.allocate(ENDLESS_LINE_STEP, 0)
        return Pause(ms(50))
    if call.memory is not None:
        return follow(call, names, call.memory)
    is_following = "f" in options or "F" in options
    count = options.get("n", "10")
    inputs = call.inputs(names) if not (is_following and not names) else []
    for name, text in inputs:
        if len(inputs) > 1:
            call.print(f"==> {name} <==\n")
        if "c" in options:
            size = parse_count(options["c"], 0)
            call.print(text[-size:] if size else "")
            continue
        lines = split_lines(text)
        number = parse_count(count, 10)
        call.print(
            join_lines(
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
        text = call.files.content(path) or ""
        old_size = sizes.get(name, 0)
        call.print(text[old_size if len(text) >= old_size else 0 :])
        sizes[name] = len(text)
    return Pause(seconds(1), sizes)


@TEXT.register("wc", "-c|--bytes -l|--lines -m|--chars -w|--words", lacks="-L files0-from max-line-length")
def wc(call: Call) -> int:
    """wc"""
    options, names = call.options, call.operands
    kinds = [kind for kind in "lwc" if kind in options] or (["c"] if "m" in options else list("lwc"))
    totals = dict.fromkeys(kinds, 0)
    inputs = call.inputs(names)
    for name, text in inputs:
        charge(5 + (len(text) // 20 if "w" in kinds else 0))
        words = text.split() if "w" in kinds else []
        counts = {"l": text.count("\n"), "w": len(words), "c": len(text.encode(errors="replace"))}
        totals = {kind: totals[kind] + counts[kind] for kind in kinds}
        numbers = [str(counts[kind]) for kind in kinds]
        row = numbers[0] if len(kinds) == 1 else " ".join(number.rjust(7) for number in numbers)
        call.print(row + (f" {name}" if name != "-" else "") + "\n")
    if len(inputs) > 1:
        call.print(" ".join(str(totals[kind]) for kind in kinds) + " total\n")
    return 0


@TEXT.register(
    "grep egrep fgrep",
    "-A|--after-context= -B|--before-context= -C|--context= -E|--extended-regexp -F|--fixed-strings "
    "-H|--with-filename -I -P|--perl-regexp -R|--dereference-recursive -a|--text -c|--count -e|--regexp= "
    "-h|--no-filename -i|--ignore-case -l|--files-with-matches -m|--max-count= -n|--line-number "
    "-o|--only-matching -q|--quiet|--silent -r|--recursive -v|--invert-match -w|--word-regexp "
    "-x|--line-regexp --color[=]|--colour[=] --line-buffered",
    lacks="-0123456789bDdfGLsTUVZz basic-regexp binary byte-offset devices directories exclude file "
    "files-without-match group-separator include initial-tab label no-group-separator no-ignore-case "
    "no-messages null",
    dialect=GREP,
)
def grep(call: Call) -> Outcome:
    """grep; without files and context it prints lines as they arrive"""
    options, words = call.options, call.operands
    expression = "\n".join(options.getlist("e")) or (words.pop(0) if words else None)
    if expression is None:
        return call.print_error("no pattern", 2)
    is_extended = "E" in options or "P" in options or call.name != "grep"
    if "\n" in expression and ("F" in options or call.name == "fgrep"):
        raise NotSimulated("more than one fixed string")
    expression = expression.replace("\n", "|" if is_extended else r"\|")
    if "F" not in options and call.name != "fgrep":
        pattern = compile_regex(expression, is_extended, "i" in options)
    elif "i" in options:
        charge(len(expression))
        pattern = compile_regex(re.sub(r"([][(){}.*+?^$|\\])", r"\\\1", expression), True, True)
    else:
        pattern = Pattern(expression)
    if ("r" in options or "R" in options) and call.task.progress is None:
        words = [name for word in words or ["."] for name in list_files_below(call, word)]

    def select_line(line: str, *_: int) -> str | None:
        spans = search(pattern, line)
        if spans is not None and "w" in options:
            edges = line[max(spans[0] - 1, 0) : spans[0]] + line[spans[1] : spans[1] + 1]
            spans = None if re.search(r"\w", edges) else spans
        if spans is not None and "x" in options and (spans[0], spans[1]) != (0, len(line)):
            spans = None
        if (spans is None) != ("v" in options):
            return None
        return line[spans[0] : spans[1]] if "o" in options and spans else line

    inputs = map_lines(call, words, select_line, not words and options.keys().isdisjoint("ABCclmq"))
    after = parse_count(options.get("A", options.get("C", "")), 0)
    before = parse_count(options.get("B", options.get("C", "")), 0)
    total = call.memory or 0
    for name, lines, results in inputs.files:
        charge(len(lines) // 20)
        indexes = [index for index, result in enumerate(results) if result is not None]
        indexes = indexes[: parse_count(options.get("m", ""), len(indexes))]
        count = len(indexes)
        total += count
        prefix = (
            f"{name}:"
            if (len(inputs.files) > 1 or "r" in options or "H" in options) and "h" not in options
            else ""
        )
        if "q" in options:
            continue
        if "c" in options:
            call.print(f"{prefix}{count}\n")
        elif "l" in options:
            call.print(f"{name}\n" if count else "")
        else:
            if "o" not in options and (before or after):
                indexes = add_context(indexes, before, after, len(lines))
            charge(len(indexes) * (40 + len(prefix)) // 100)
            output_lines = [
                prefix + (f"{index + 1}:" if "n" in options else "") + (results[index] or lines[index])
                for index in indexes
                if results[index] or "o" not in options
            ]
            call.print(join_lines(output_lines))
    return Pause(0, total) if inputs.has_more else int(total == 0)


def add_context(places: list[int], before: int, after: int, count: int) -> list[int]:
    """Return the places of these lines and of those near them, among `count` lines."""
    charge(len(places))
    near: list[int] = []
    for index in places:
        near += range(max(index - before, near[-1] + 1 if near else 0), min(index + after + 1, count))
    return near


def list_files_below(call: Call, word: str) -> list[str]:
    """Return the files in a tree."""
    if not call.files.is_directory(call.path(word)):
        return [word]
    names = call.files.names(call.path(word))
    return [file for name in names[:100] for file in list_files_below(call, f"{word.rstrip('/')}/{name}")][
        :1_000
    ]


@TEXT.register(
    "sort",
    "-h|--human-numeric-sort -k|--key= -n|--numeric-sort -r|--reverse -t|--field-separator= -u|--unique",
    lacks="-bCcdfgiMmoRSsTVz batch-size buffer-size check compress-program debug dictionary-order "
    "files0-from general-numeric-sort ignore merge month-sort output parallel random sort stable "
    "temporary-directory version-sort zero-terminated",
    dialect=ALWAYS_STATUS_2,
)
def sort(call: Call) -> int:
    """sort"""
    options, names = call.options, call.operands
    lines = [line for _, text in call.inputs(names) for line in split_lines(text)]
    column = parse_count(options.get("k", "").partition(",")[0].rstrip("nr"), 0)
    is_numeric = "n" in options or "h" in options or "n" in options.get("k", "")

    def key(line: str) -> Any:
        value = " ".join(line.split(options.get("t") or None)[column - 1 :]) if column else line
        number = re.match(r"\s*(-?\d{1,18})(?:\.\d{1,18})?([KMGT]?)", value) if is_numeric else None
        unit = " KMGT".index(number[2]) if number and "h" in options else 0
        return unit, int(number[1]) if number else 0, value

    has_key = bool(column) or is_numeric
    charge(len(lines) * (3 if has_key else 1) + (sum(map(len, lines)) // 20 if column else 0))
    lines.sort(key=key if has_key else None, reverse="r" in options)
    call.print(join_lines(list(dict.fromkeys(lines)) if "u" in options else lines))
    return 0


@TEXT.register(
    "uniq",
    "-c|--count -d|--repeated",
    lacks="-Dfisuwz all-repeated check-chars group ignore-case skip unique zero-terminated",
)
def uniq(call: Call) -> int:
    """uniq"""
    options, names = call.options, call.operands
    groups: list[tuple[str, int]] = []
    for _, text in call.inputs(names):
        charge(text.count("\n"))
        for line in split_lines(text):
            if groups and groups[-1][0] == line:
                groups[-1] = (line, groups[-1][1] + 1)
            else:
                groups.append((line, 1))
    chosen = [(line, count) for line, count in groups if "d" not in options or count > 1]
    call.print(join_lines([f"{count:7} {line}" if "c" in options else line for line, count in chosen]))
    return 0


@TEXT.register(
    "cut",
    "-b|--bytes= -c|--characters= -d|--delimiter= -f|--fields= -s|--only-delimited",
    lacks="-Mnz complement output-delimiter zero-terminated",
)
def cut(call: Call) -> int:
    """cut"""
    options, names = call.options, call.operands
    by_field = "f" in options
    ranges = (options.get("f") or options.get("c") or options.get("b") or "").split(",")
    charge(3 * len(ranges))
    spans = []
    for part in ranges:
        first, dash, last = part.partition("-")
        begin = parse_count(first, 1)
        spans.append((begin - 1, parse_count(last, EXPANSION_CHARS_MAX) if dash else begin))
    slices, end = [], 0
    for begin, stop in sorted(spans):  # in order and without overlap
        slices.append(slice(max(begin, end), stop))
        end = max(end, stop)
    delimiter = options.get("d") or "\t"

    def cut_line(line: str, *_: int) -> str | None:
        charge(1 + len(slices) // 2 + len(line) // 25)
        if not by_field:
            return "".join(line[span] for span in slices)
        if delimiter not in line:
            return None if "s" in options else line
        pieces = line.split(delimiter)
        return delimiter.join(piece for span in slices for piece in pieces[span])

    print_mapped(call, names, cut_line)
    return 0


def expand_set(text: str) -> str:
    """Return the characters of a set such as a-z or [:upper:]."""
    classes = {
        "[:upper:]": "A-Z",
        "[:lower:]": "a-z",
        "[:digit:]": "0-9",
        "[:space:]": " \t\n\r",
        "[:alnum:]": "a-zA-Z0-9",
    }
    for name, span in classes.items():
        text = text.replace(name, span)

    def span_of(ends: re.Match[str]) -> str:
        codes = range(ord(ends[1]), min(ord(ends[2]), ord(ends[1]) + 255) + 1)
        charge(2 + len(codes) // 4)
        return "".join(chr(code) for code in codes if code not in SURROGATES)

    return re.sub(r"(.)-(.)", span_of, unescape(text), flags=re.DOTALL)


@TEXT.register(
    "tr", "-c|-C|--complement -d|--delete -s|--squeeze-repeats", lacks="-t truncate-set1", until_operand=True
)
def translate(call: Call) -> int:
    """tr"""
    options, sets = call.options, call.operands
    if not sets:
        return call.print_error("missing operand")
    first, second = expand_set(sets[0]), expand_set(sets[1]) if len(sets) > 1 else ""
    text = call.read()
    charge((len(first) + len(second)) // 2 + len(text) // (25 if text.isascii() else 4))
    if "d" in options:
        is_kept, characters = "c" in options, frozenset(first)
        call.print(
            text.translate(
                {
                    ord(character): None
                    for character in dict.fromkeys(text)
                    if (character in characters) != is_kept
                }
            )
        )
        return 0
    if second:
        text = text.translate(
            {ord(character): second[min(index, len(second) - 1)] for index, character in enumerate(first)}
        )
    if "s" in options:
        charge(len(text) // 6)
        squeezed = frozenset(second or first)
        text = "".join(
            character
            for index, character in enumerate(text)
            if index == 0 or character != text[index - 1] or character not in squeezed
        )
    call.print(text)
    return 0


@TEXT.register("seq", "-s|--separator= -NUMBER=", lacks="-fw equal-width format", until_operand=True)
def seq(call: Call) -> Outcome:
    """seq"""
    options = call.options
    words = [f"-{digits}" for digits in options.getlist("NUMBER")] + call.operands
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
    remaining = range(first if call.memory is None else call.memory, last + (1 if step > 0 else -1), step)
    width = max(len(str(first)), len(str(last))) + len(separator)
    count = max(min(LINES_MAX, call.tasks.pipe_size // width), 1)  # what one call can print
    charge(len(remaining[:count]) * (20 + width) // 100)
    text = separator.join(map(str, remaining[:count]))
    if len(remaining) > count:
        call.print(text + separator)
        return Pause(0, remaining[count])
    call.print(text + "\n" if remaining else "")
    return 0


@TEXT.register_unparsed("expr")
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
        charge(5)
        if operator == ":":
            spans = search(compile_regex("^" + word, False), value)
            value = "0" if spans is None else value[spans[2] : spans[3]] if 2 in spans else str(spans[1])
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


@TEXT.register("base64", "-d|--decode -w|--wrap=", lacks="-i ignore-garbage")
def base64_command(call: Call) -> int:
    """base64"""
    options, names = call.options, call.operands
    for _, text in call.inputs(names):
        data = text.encode("latin-1", errors="replace") if text.isascii() else text.encode()
        if "d" in options:
            try:
                call.print(base64.b64decode(text).decode(errors="replace"))
            except (binascii.Error, ValueError):
                return call.print_error("invalid input")
            continue
        encoded = base64.b64encode(data).decode()
        width = parse_count(options.get("w", ""), 76) or len(encoded) or 1
        charge(len(encoded) // width // 3)
        call.print(join_lines([encoded[at : at + width] for at in range(0, len(encoded), width)]))
    return 0


@TEXT.register(
    "md5sum sha1sum sha256sum",
    "-b|--binary -t|--text",
    lacks="-cwz check ignore-missing quiet status strict tag warn zero",
)
def digest(call: Call) -> int:
    """md5sum, sha1sum and sha256sum"""
    for name, text in call.inputs(call.operands):
        call.print(f"{hashlib.new(call.name.removesuffix('sum'), text.encode()).hexdigest()}  {name}\n")
    return 0


@TEXT.register(
    "xargs",
    "-I= -L|--max-lines= -P|--max-procs= -n|--max-args= -r|--no-run-if-empty",
    lacks="-0adEeilopstx arg-file delimiter eof exit interactive max-chars null open-tty process-slot-var "
    "replace show-limits verbose",
    until_operand=True,
)
def xargs(call: Call) -> Outcome:
    """xargs: one command with all arguments, or one for each line (-I) or for some arguments (-n, -L)"""
    options, words = call.options, call.operands
    text, command, placeholder = call.read(), words or ["echo"], options.get("I")
    charge(len(text) // 20)
    if placeholder:
        lines = [line.strip() for line in split_lines(text) if line.strip()]
        placeholder_count = sum(word.count(placeholder) for word in command)
        if len(lines) * sum(map(len, command)) + placeholder_count * len(text) > EXPANSION_CHARS_MAX:
            return call.print_error("argument line too long")
        charge(len(lines) * (4 + 2 * len(command)))
        return run_in_sequence(
            call, [[word.replace(placeholder, line) for word in command] for line in lines]
        )
    values = text.split()
    size = parse_count(options.get("n") or options.get("L") or "", 0) or len(values) or 1
    if not values:
        return 0 if "r" in options else command
    if -(-len(values) // size) * sum(map(len, command)) + len(text) > EXPANSION_CHARS_MAX:
        return call.print_error("argument line too long")
    charge(-(-len(values) // size) * (4 + 2 * len(command)) + 2 * len(values))
    return run_in_sequence(call, [[*command, *values[at : at + size]] for at in range(0, len(values), size)])


def run_in_sequence(call: Call, commands: list[list[str]]) -> Outcome:
    """Run these commands one after the other."""
    if len(commands) < 2:
        return commands[0] if commands else 0
    code = tuple(Simple((), tuple((Text(word, True),) for word in words), ()) for words in commands)
    replace_by(call, Compiled(code, 3 * sum(map(size_of_texts, commands))), "sh", [], "")
    return None


@TEXT.register("yes", dialect=GNU_OR_NO_OPTIONS)
def yes(call: Call) -> Pause:
    """yes"""
    call.print(((" ".join(call.operands) or "y")[:60] + "\n") * 1_000)
    return Pause(ms(100))


@TEXT.register("basename", lacks="-asz multiple suffix zero", until_operand=True)
@TEXT.register("dirname", lacks="-z zero", dialect=GNU_OR_NO_OPTIONS)
def print_path_part(call: Call) -> int:
    """basename and dirname"""
    if not call.operands:
        return call.print_error("missing operand")
    folder, _, name = call.operands[0].rstrip("/").rpartition("/")
    if call.name == "basename":
        suffix = call.operands[1] if len(call.operands) > 1 else ""
        call.print((name.removesuffix(suffix) or name) + "\n")
    else:
        call.print((folder or ("/" if call.operands[0].startswith("/") else ".")) + "\n")
    return 0


@TEXT.register("tac", lacks="-brs before regex separator")
@TEXT.register("rev", lacks="-hV")
def reverse(call: Call) -> int:
    """tac and rev"""
    for _, text in call.inputs(call.operands):
        lines = split_lines(text)
        call.print(join_lines(lines[::-1] if call.name == "tac" else [line[::-1] for line in lines]))
    return 0


TEXT |= AWK | SED
