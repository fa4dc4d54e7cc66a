"""Expands the words of a command to its arguments.

Source: POSIX.1-2017, Shell Command Language, 2.6. The order is: parameters, command substitution and
arithmetic, then field splitting, then file names.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Sequence
from typing import TYPE_CHECKING

from ..kernel.cost import charge, charge_bytes
from .arithmetic import ArithmeticFault, evaluate
from .code import Arithmetic, Parameter, Substitution, Text, Word, WordPart
from .patterns import Pattern, compile_glob, escape_glob, matches, search

if TYPE_CHECKING:
    from .task import Task
    from .tasks import Tasks


VALUE_MAX = 65_536
EXPANSION_CHARS_MAX = 1_048_576  # to which the words of one command can expand, with all intermediate values
FIELDS_MAX = 10_000
ITEMS_MAX = 100_000  # of a `for` loop
WILDCARD = re.compile(r"[*?\[]")
# operator → an expression whose group is what the operator removes, and the meaning of `*` in it
TRIMS = {"#": ("^({})", ".*?"), "##": ("^({})", ".*"), "%": ("^.*({})$", ".*"), "%%": ("({})$", ".*")}


class ExpansionFault(Exception):
    """A word cannot be expanded. The shell prints the error and exits."""


class Expansion:
    """Expands words for `task`. `results`: the output of its command substitutions, by number."""

    def __init__(self, task: Task, tasks: Tasks, results: dict[int, str]) -> None:
        self.task = task
        self.files = tasks.files
        self.host = tasks.host
        self.results = results
        self.letters = 0

    def fields(self, words: tuple[Word, ...], most: int = FIELDS_MAX) -> list[str]:
        """Return the arguments to which the words expand. Raises ExpansionFault if there are more than
        `most`."""
        fields: list[str] = []
        for word in words:
            braced = expand_braces(word) if self.task.is_bash else None
            if braced is None:
                fields += self.split(self.expand_tilde(word))
            elif len(word) == 1 and not re.search(r"[*?\[~]", "".join(braced[1])):
                fields += braced[1]
            else:
                index, texts = braced
                for text in texts:
                    part = (*word[:index], Text(text, False), *word[index + 1 :])
                    fields += self.split(self.expand_tilde(part))
            if len(fields) > most:
                raise ExpansionFault("Argument list too long")
        return fields

    def text(self, word: Word) -> str:
        """Expand a word without field splitting."""
        return "".join(" ".join(self.values(part)) for part in self.expand_tilde(word))[:VALUE_MAX]

    def expand_tilde(self, word: Word) -> Word:
        """Replace `~` at the beginning of a word by the home directory."""
        first = word[0] if word else None
        if not isinstance(first, Text) or first.is_quoted or not first.text.startswith("~"):
            return word
        if not first.text.startswith("~/") and (first.text != "~" or len(word) > 1):
            return word
        return (Text(self.task.value("HOME") or "", True), Text(first.text[1:], False), *word[1:])

    def pattern(self, word: Word) -> str:
        """Expand a word to a pattern. Quoted characters match themselves."""
        return "".join(
            escape_glob(value) if part.is_quoted else value for part in word for value in self.values(part)
        )

    def split(self, word: Word) -> list[str]:
        """Expand one word to fields, with file names for patterns."""
        fields: list[list[tuple[str, bool]]] = [[]]  # each is a list of text and whether it was quoted
        begins_new = False
        for part in word:
            values = self.values(part)
            is_list = isinstance(part, Parameter) and part.name.endswith(("@", "[@]")) and not part.operator
            if part.is_quoted or isinstance(part, Text):
                charge(2 * len(values))
                for index, value in enumerate(values):
                    if index or begins_new:
                        fields.append([])
                        begins_new = False
                    fields[-1].append((value, part.is_quoted))
                if not values and is_list and len(word) == 1:
                    return []
                continue
            for index, value in enumerate(values):
                pieces = value.split(None, ITEMS_MAX)
                if len(word) == len(values) == 1 and not any(sign in value for sign in "*?["):
                    charge(len(pieces) // 4)  # the common case, which needs no loop
                    return pieces
                charge(1 + 3 * len(pieces))
                begins_new = begins_new or index > 0 or value[:1].isspace()
                for piece in pieces:
                    if begins_new and fields[-1]:
                        fields.append([])
                    fields[-1].append((piece, False))
                    begins_new = True
                begins_new = value[-1:].isspace() if pieces else begins_new
        return [name for field in fields if field for name in self.file_names(field)]

    def file_names(self, field: list[tuple[str, bool]]) -> list[str]:
        """Return the files that match a field, or the field itself if there are none."""
        text = "".join(piece for piece, _ in field)
        if not any(not is_quoted and WILDCARD.search(piece) for piece, is_quoted in field):
            return [text]
        pattern = "".join(escape_glob(piece) if is_quoted else piece for piece, is_quoted in field)
        paths = [""]
        is_absolute = pattern.startswith("/")
        for part in pattern.strip("/").split("/"):
            charge(1)
            next_paths = []
            for folder in paths:
                path = posixpath.normpath(posixpath.join(self.task.folder, "/" * is_absolute + folder))
                names = self.files.names(path) if self.files.is_directory(path) else []
                next_paths += [
                    posixpath.join(folder, name)
                    for name in names
                    if matches(part, name) and (part.startswith(".") or not name.startswith("."))
                ]
            paths = next_paths[:FIELDS_MAX]
        return ["/" * is_absolute + name for name in paths] or [text]

    def values(self, part: WordPart) -> list[str]:
        """Return the value of a part of a word; several for `$@`. Raises ExpansionFault if the command gets
        too long."""
        values = self.expand_part(part)
        length = sum(map(len, values))
        charge(2 + len(values) // 10 + length // 100)
        self.letters += length
        if self.letters > EXPANSION_CHARS_MAX:
            raise ExpansionFault("Argument list too long")
        return values

    def expand_part(self, part: WordPart) -> list[str]:
        """Return the value of a part of a word, of any length."""
        if isinstance(part, Text):
            return [part.text]
        if isinstance(part, Substitution):
            return [self.results.get(part.number, "")]
        if isinstance(part, Arithmetic):
            text = self.text(part.word)
            if "RANDOM" in text:
                text = text.replace("RANDOM", str(self.host.random()))
            try:
                return [str(evaluate(text, self.task.variables))]
            except ArithmeticFault as fault:
                raise ExpansionFault(str(fault)) from None
        return self.parameter(part)

    def parameter(self, part: Parameter) -> list[str]:
        """Return the value of `$name` or `${name…}`."""
        name, operator = part.name, part.operator
        if name in ("@", "*") and operator in ("", "length", "[@]", "[*]"):
            arguments = self.task.arguments
            if operator == "length":
                return [str(len(arguments))]
            return [" ".join(arguments)] if name == "*" and part.is_quoted else list(arguments)
        if name.endswith(("[@]", "[*]")):
            items = self.task.items(name[:-3])
            if operator == "length":
                return [str(len(items))]
            return [" ".join(items)] if name.endswith("[*]") and part.is_quoted else items
        if operator == "[":
            try:
                index = evaluate(self.text(part.word), self.task.variables)
            except ArithmeticFault as fault:
                raise ExpansionFault(str(fault)) from None
            items = self.task.items(name)
            return [items[index] if -len(items) <= index < len(items) else ""]
        value = str(self.host.random()) if name == "RANDOM" else self.task.value(name)
        if operator == "length":
            return [str(len(value or ""))]
        if operator.endswith(("-", "=", "+", "?")):
            is_set = value is not None and (value != "" or not operator.startswith(":"))
            return self.default(part, value or "", is_set)
        if operator:
            charge_bytes(len(value or ""))
        if value is None:
            if "u" in self.task.options and not operator:
                raise ExpansionFault(f"{name}: parameter not set")
            return [""]
        if operator in TRIMS:
            return [trim_affix(value, operator, self.pattern(part.word))]
        if operator in ("/", "//"):
            return [self.replaced(value, part)]
        if operator == ":":
            return [self.part_of(value, part)]
        return [value.upper() if operator == "^^" else value.lower() if operator == ",," else value]

    def default(self, part: Parameter, value: str, is_set: bool) -> list[str]:
        """Apply one of the operators - = + ? with or without a colon."""
        kind = part.operator[-1]
        if kind == "+":
            return [self.text(part.word) if is_set else ""]
        if is_set:
            return [value]
        text = self.text(part.word)
        if kind == "?":
            raise ExpansionFault(f"{part.name}: {text or 'parameter not set'}")
        if kind == "=":
            self.task.remember(part.name, text)
        return [text]

    def replaced(self, value: str, part: Parameter) -> str:
        """Return `${name/pattern/text}`."""
        pattern, _, text = self.pattern(part.word).partition("/")
        result, at, length = [], 0, 0
        if not pattern:
            return value
        text = text.replace("\\", "")
        program = compile_glob(pattern) if re.search(r"[*?\[\\]", pattern) else Pattern(pattern)
        while at <= len(value) and length < VALUE_MAX:
            spans = search(program, value, at)
            if spans is None or spans[1] == spans[0]:
                break
            result += [value[at : spans[0]], text]
            length += spans[0] - at + len(text)
            at = spans[1]
            if part.operator == "/":
                break
        return ("".join(result) + value[at:])[:VALUE_MAX]

    def part_of(self, value: str, part: Parameter) -> str:
        """Return `${name:offset:length}`."""
        first, _, second = self.text(part.word).partition(":")
        try:
            offset = evaluate(first, self.task.variables)
            begin = max(len(value) + offset, 0) if offset < 0 else offset
            length = evaluate(second, self.task.variables) if second.strip() else len(value)
        except ArithmeticFault as fault:
            raise ExpansionFault(str(fault)) from None
        return value[begin : begin + length] if length >= 0 else value[begin:length]


def trim_affix(value: str, operator: str, pattern: str) -> str:
    """Remove the shortest (% #) or longest (%% ##) suffix or prefix that matches the pattern."""
    spans = search(compile_glob(pattern, *TRIMS[operator]), value)
    return value if spans is None else value[: spans[2]] + value[spans[3] :]


def expand_braces(word: Word) -> tuple[int, list[str]] | None:
    """Expand the first {a,b} or {1..9} as bash does. Returns the place of its part in the word and the texts
    that replace that part, or None if there are no such braces."""
    for index, part in enumerate(word):
        if not isinstance(part, Text) or part.is_quoted:
            continue
        charge_bytes(len(part.text))
        match = re.search(r"\{([^{}]*)\}", part.text)
        if not match:
            continue
        before, after = part.text[: match.start()], part.text[match.end() :]
        numbers = re.fullmatch(r"(-?\d{1,9})\.\.(-?\d{1,9})", match[1])
        values: Sequence[int | str] = match[1].split(",")
        if numbers:
            first, last = int(numbers[1]), int(numbers[2])
            step = 1 if last >= first else -1
            values = range(first, last + step, step)
        elif len(values) == 1:
            continue
        if len(values) > ITEMS_MAX or len(values) * (len(before) + len(after)) > EXPANSION_CHARS_MAX:
            raise ExpansionFault("Argument list too long")
        charge(len(values) * (30 + len(before) + len(after)) // 100)
        return index, [f"{before}{value}{after}" for value in values]
    return None
