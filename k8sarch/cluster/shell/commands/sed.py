"""sed.

Source: POSIX.1-2017, sed; the forms of `a`, `i` and `c` on one line are those of GNU sed and BusyBox.
"""

import re
from dataclasses import dataclass, field

from ...kernel.cost import charge, charge_bytes
from ..call import Call
from ..escapes import unescape
from ..options import Programs
from ..patterns import Pattern, compile_regex, search
from .lines import LastResult, map_lines, saved_state

TEXT_MAX = 65_536  # characters of the pattern space, the hold space, and what is printed for one line
SEPARATORS = re.compile(r"(?:[\s;]++|#[^\n]*+)*+")
BLANK = re.compile(r"[ \t]*+")
LINE_NUMBER = re.compile(r"\+?\d{1,9}|\$|", re.ASCII)
FLAGS = re.compile(r"[gpiI\d]{0,12}", re.ASCII)
LABEL = re.compile(r"[^;\n]*+")
REST = re.compile(r"(?:[^\\\n]|\\.)*+", re.DOTALL)
REFERENCE = re.compile(r"&|\\.", re.DOTALL)
CONTROLS = {"n": "\n", "t": "\t"}
PLAIN_COMMANDS = "=dDgGhHlnNpPqQx{}"  # the commands without an argument

Address = str | Pattern  # "12", "+3" or "$"; or what the line must contain
SED = Programs()


class SedFault(ValueError):
    """The script is invalid."""


@dataclass(slots=True)
class Step:
    """One command. `text`: its text, label or file; of `s` and `y`, the replacement. `target`: the step at
    which a branch goes on, or which ends a group."""

    name: str
    addresses: list[Address]
    is_inverted: bool = False
    text: str = ""
    source: str = ""  # the characters that `y` replaces
    pattern: Pattern = Pattern()
    flags: str = ""
    target: int = 0


@dataclass(slots=True)
class State:
    """What sed remembers between lines. `ranges`: step → the line at which its open range began. `waits_at`:
    the step `n` or `N` that asked for the next line. `written`: file → what `w` has for it."""

    space: str = ""
    hold: str = ""
    number: int = 0
    ranges: dict[int, int] = field(default_factory=dict)
    waits_at: int | None = None
    written: dict[str, str] = field(default_factory=dict)
    has_quit: bool = False

    @property
    def size(self) -> int:
        """The bytes that it holds."""
        return len(self.space) + len(self.hold) + sum(map(len, self.written.values()))


@SED.register(
    "sed",
    "-E|-r|--regexp-extended -e|--expression= -f|--file= -n|--quiet|--silent -s|--separate -u|--unbuffered "
    "-i[=]|--in-place[=]",
    lacks="-lz debug follow-symlinks line-length null-data posix sandbox",
)
def sed(call: Call) -> int:
    """sed"""
    options, names = call.options, call.operands
    scripts = options.getlist("e") + [call.files.read(call.path(name)) for name in options.getlist("f")]
    script = "\n".join(scripts) if scripts or not names else names.pop(0)
    try:
        steps = Parser(script, "E" in options).steps()
    except SedFault as fault:
        return call.print_error(str(fault))
    editor = Editor(
        call, steps, saved_state(call) or State(), "n" in options, "i" in options or "s" in options
    )
    for name, _, results in map_lines(call, names, editor.edit, state=editor.state).files:
        charge_bytes(sum(len(result or "") for result in results))
        text = "".join(filter(None, results))
        if "i" in options and name != "-":
            call.files.write(call.path(name), text)
        else:
            call.print(text)
    for name, text in editor.state.written.items():
        call.files.write(call.path(name), text)
    return 0


class Parser:
    """Reads a script from the position `at`."""

    def __init__(self, text: str, is_extended: bool) -> None:
        self.text = text
        self.is_extended = is_extended
        self.at = 0
        self.last_pattern = Pattern()  # an empty expression stands for it

    def read(self, expression: re.Pattern[str]) -> str:
        match = expression.match(self.text, self.at)
        text = match[0] if match else ""
        charge(1 + len(text) // 20)
        self.at += len(text)
        return text

    def sees(self, character: str) -> bool:
        """Go past blanks, and past a character if it is next."""
        self.read(BLANK)
        is_next = self.text.startswith(character, self.at)
        self.at += is_next
        return is_next

    def character(self) -> str:
        self.at += 1
        return self.text[self.at - 1 : self.at]

    def steps(self) -> list[Step]:
        """Read the whole script. Raises SedFault."""
        steps: list[Step] = []
        groups: list[Step] = []
        self.read(SEPARATORS)
        while self.at < len(self.text):
            steps.append(step := self.step())
            if step.name == "{":
                groups.append(step)
            elif step.name == "}":
                if not groups:
                    raise SedFault("unexpected }")
                groups.pop().target = len(steps)
            self.read(SEPARATORS)
        if groups:
            raise SedFault("unmatched {")
        labels = {"": len(steps), **{step.text: at for at, step in enumerate(steps) if step.name == ":"}}
        for step in steps:
            if step.name in "btT":
                if step.text not in labels:
                    raise SedFault(f"can't find label for jump to '{step.text[:40]}'")
                step.target = labels[step.text]
        return steps

    def step(self) -> Step:
        charge(10)
        addresses = [self.address()]
        if self.sees(","):
            self.read(BLANK)
            addresses.append(self.address())
        is_inverted = self.sees("!")
        self.read(BLANK)
        step = Step(self.character(), [address for address in addresses if address], is_inverted)
        if step.name in ("s", "y"):
            delimiter = self.character()
            step.source, step.text = self.read_delimited(delimiter), self.read_delimited(delimiter)
            if step.name == "s":
                step.flags = self.read(FLAGS)
                step.pattern = self.pattern(step.source, "i" in step.flags.lower())
            elif len(unescape(step.source)) != len(unescape(step.text)):
                raise SedFault("strings for y command are different lengths")
        elif step.name in ("a", "i", "c", "r", "w"):
            text = self.read(REST).lstrip().removeprefix("\\").removeprefix("\n")
            step.text = unescape(text.replace("\\\n", "\n"))
        elif step.name in (":", "b", "t", "T"):
            step.text = self.read(LABEL).strip()
        elif not step.name or step.name not in PLAIN_COMMANDS:
            raise SedFault(f"unsupported command {step.name}".strip())
        self.read(BLANK)
        if step.name != "{" and self.text[self.at : self.at + 1] not in ("", ";", "\n", "}", "#"):
            raise SedFault(f"extra characters after command {step.name}")
        return step

    def address(self) -> Address:
        if self.sees("/"):
            return self.pattern(self.read_delimited("/"), self.sees("I"))
        if self.sees("\\"):
            return self.pattern(self.read_delimited(self.character()), self.sees("I"))
        return self.read(LINE_NUMBER)

    def pattern(self, text: str, ignore_case: bool) -> Pattern:
        if text:
            self.last_pattern = compile_regex(expand_controls(text), self.is_extended, ignore_case)
        return self.last_pattern

    def read_delimited(self, delimiter: str) -> str:
        """Read up to a delimiter that is not escaped."""
        begin = self.at
        while self.at < len(self.text) and self.text[self.at] != delimiter:
            self.at += 2 if self.text[self.at] == "\\" else 1
        charge((self.at - begin) // 5)
        if not delimiter or self.character() != delimiter:
            raise SedFault(f"unmatched '{delimiter}'")
        return self.text[begin : self.at - 1].replace("\\" + delimiter, delimiter)


class Editor:
    """Applies the steps of a script to lines. `is_separate`: each file has its own line numbers."""

    def __init__(
        self, call: Call, steps: list[Step], state: State, is_quiet: bool, is_separate: bool
    ) -> None:
        self.call = call
        self.steps = steps
        self.state = state
        self.is_quiet = is_quiet
        self.is_separate = is_separate
        self.is_last = self.has_replaced = False
        self.output = self.appended = ""

    def edit(self, line: str, number: int, count: int) -> str:
        """Return what is printed for a line."""
        state = self.state
        if state.has_quit:
            return LastResult()
        state.number = number if self.is_separate else state.number + 1
        self.is_last = number == count and (self.is_separate or state.number == self.call.task.progress.count)
        self.output, self.appended, self.has_replaced = "", "", False
        at, state.waits_at = state.waits_at, None
        is_added = at is not None and self.steps[at].name == "N"
        state.space = f"{state.space}\n{line}"[:TEXT_MAX] if is_added else line
        if self.run(0 if at is None else at + 1) and not self.is_quiet:
            self.print(state.space)
        return self.output + self.appended

    def print(self, text: str) -> None:
        charge_bytes(len(text))
        if len(self.output) < TEXT_MAX:
            self.output += f"{text}\n"

    def run(self, at: int) -> bool:
        """Execute the steps from this one. Returns whether the pattern space is printed afterwards."""
        state = self.state
        while at < len(self.steps):
            charge(1 + len(state.space) // 500)
            step, at = self.steps[at], at + 1
            if self.selects(step, at) == step.is_inverted:
                at = step.target if step.name == "{" else at
                continue
            match step.name:
                case "b" | "t" | "T":
                    if step.name == "b" or self.has_replaced == (step.name == "t"):
                        at = step.target
                    self.has_replaced = self.has_replaced and step.name == "b"
                case "n" | "N":
                    state.waits_at = None if self.is_last else at - 1
                    return self.is_last or step.name == "n"
                case "D" if "\n" in state.space:
                    state.space, at = state.space.partition("\n")[2], 0
                case "c" | "d" | "D":
                    if step.name == "c" and at not in state.ranges:
                        self.print(step.text)
                    return False
                case "q" | "Q":
                    state.has_quit = True
                    return step.name == "q"
                case _:
                    self.execute(step)
        return True

    def execute(self, step: Step) -> None:
        """Execute a step after which the next one follows."""
        state = self.state
        match step.name:
            case "s":
                first = int(re.sub(r"\D", "", step.flags) or 1)
                state.space, count = substitute(
                    state.space, step.pattern, step.text, first, "g" in step.flags
                )
                self.has_replaced = self.has_replaced or count > 0
                if count and "p" in step.flags:
                    self.print(state.space)
            case "y":
                charge((len(step.source) + len(state.space)) // 20)
                state.space = state.space.translate(str.maketrans(unescape(step.source), unescape(step.text)))
            case "p" | "P" | "i" | "=":
                texts = {"p": state.space, "P": state.space.partition("\n")[0], "=": str(state.number)}
                self.print(texts.get(step.name, step.text))
            case "l":
                self.print(state.space.encode("unicode_escape").decode() + "$")
            case "a" | "r":
                text = (
                    f"{step.text}\n"
                    if step.name == "a"
                    else self.call.files.content(self.call.path(step.text))
                )
                charge_bytes(len(text or ""))
                self.appended = (self.appended + (text or ""))[:TEXT_MAX]
            case "w":
                state.written[step.text] = f"{state.written.get(step.text, '')}{state.space}\n"[:TEXT_MAX]
                charge(len(state.written[step.text]) // 500)
            case "g" | "G":
                state.space = state.hold if step.name == "g" else f"{state.space}\n{state.hold}"[:TEXT_MAX]
            case "h" | "H":
                state.hold = state.space if step.name == "h" else f"{state.hold}\n{state.space}"[:TEXT_MAX]
                charge(len(state.hold) // 5_000)
            case "x":
                state.space, state.hold = state.hold, state.space

    def selects(self, step: Step, key: int) -> bool:
        """Return whether the addresses of a step select the present line. `key` names its range."""
        if len(step.addresses) < 2:
            return not step.addresses or self.is_at(step.addresses[0])
        (first, last), state = step.addresses, self.state
        is_first = key not in state.ranges
        if is_first and not self.is_at(first) and (first, state.number) != ("0", 1):
            return False
        first_line = state.ranges.setdefault(key, state.number)
        if isinstance(last, str) and last != "$":
            is_over = state.number >= int(last) + first_line * last.startswith("+")
        else:
            is_over = (not is_first or first == "0" or last == "$") and self.is_at(last)
        if is_over:
            del state.ranges[key]
        return True

    def is_at(self, address: Address) -> bool:
        if isinstance(address, Pattern):
            return search(address, self.state.space) is not None
        return self.is_last if address == "$" else int(address) == self.state.number


def expand_controls(expression: str) -> str:
    r"""Replace \n and \t, which sed and awk also know within brackets."""
    charge(expression.count("\\"))
    return re.sub(r"\\.", lambda escape: CONTROLS.get(escape[0][1], escape[0]), expression)


def substitute(line: str, pattern: Pattern, template: str, first: int, is_global: bool) -> tuple[str, int]:
    """Replace the match with the number `first`, and with `is_global` all later ones. Returns the new line,
    and the number of replacements."""
    parts: list[str] = []
    at = copied = length = matches = count = 0
    end = -1  # of the last match
    while at <= len(line) and length < TEXT_MAX and (spans := search(pattern, line, at)):
        charge(3 + len(template) // 50)
        at = max(spans[1], spans[0] + 1)
        if spans[1] == end:
            continue  # an empty match right after another one does not count
        end, matches = spans[1], matches + 1
        if matches >= first:
            text = expand_replacement(template, line, spans)
            parts += (line[copied : spans[0]], text)
            copied, length, count = end, length + len(text), count + 1
            if not is_global:
                break
    return ("".join(parts) + line[copied:])[:TEXT_MAX], count


def expand_replacement(template: str, line: str, spans: dict[int, int]) -> str:
    """Return a replacement with the groups of a match in place of `&` and `\\1`."""
    letters = 0

    def part(reference: re.Match[str]) -> str:
        nonlocal letters
        charge(1)
        character = "0" if reference[0] == "&" else reference[0][1]
        if character not in "0123456789":
            return CONTROLS.get(character, character)
        start, end = (spans.get(2 * int(character) + edge, 0) for edge in (0, 1))
        letters += end - start
        return line[start:end] if letters < TEXT_MAX else ""

    text = REFERENCE.sub(part, template)
    charge_bytes(len(text))
    return text
