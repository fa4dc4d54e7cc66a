"""Reads the words of a script: quotes, and expansions such as `$name`, `$(…)` and `$((…))`.

Source: POSIX.1-2017, Shell Command Language (2.2, Quoting; 2.6, Word Expansions).
"""

import re
from typing import Self

from ..kernel.cost import charge, charge_copy
from .code import Arithmetic, Code, Parameter, Simple, Substitution, Text, Word, WordPart
from .escapes import unescape

DEPTH_MAX = 40
PARAMETER = re.compile(r"[A-Za-z_][A-Za-z0-9_]*|[0-9]|[@*#?$!-]")
BRACED = re.compile(r"[A-Za-z_][A-Za-z0-9_]*(?:\[[@*]\])?|[0-9]+|[@*#?$!-]")
OPERATOR = re.compile(r":[-=+?]|[-=+?]|%%|%|##|#|//|/|\^\^|,,|:(?=[ 0-9($])")
BLANK = re.compile(r"[ \t]*(?:\\\n[ \t]*)*(?:#[^\n]*)?")
PLAIN = re.compile(r"[^\s'\"\\$`;&|<>()}]+")
LITERAL = re.compile(r'.[^"\\$`]*', re.DOTALL)  # between double quotes
ANSI_QUOTED = re.compile(r"((?:[^'\\]|\\.)*)'", re.DOTALL)
BACKQUOTED = re.compile(r"`((?:[^`\\]|\\.)*)`", re.DOTALL)
LENGTH = re.compile(r"#([A-Za-z_][A-Za-z0-9_]*(?:\[[@*]\])?|[0-9]+|[@*])\}")
ENDS_WORD = " \t\n;&|<>()"


class SyntaxFault(Exception):
    """The script is wrong. `is_unfinished`: more input could complete it."""

    def __init__(self, message: str, is_unfinished: bool = False) -> None:
        super().__init__(message)
        self.is_unfinished = is_unfinished


class WordReader:
    """Reads `text` from the position `at`. `is_checked`: whether `set -e` applies to what is read.

    A command substitution contains commands, which `Parser` reads.
    """

    def __init__(self, text: str) -> None:
        charge(2 + len(text) // 20)
        self.text = text
        self.at = 0
        self.depth = 0
        self.substitutions: dict[int, Code] = {}  # number → code
        self.is_checked = True

    def blank(self) -> None:
        """Skip spaces, tabs, continued lines and comments."""
        charge(1)
        match = BLANK.match(self.text, self.at)
        self.at = match.end() if match else self.at

    def sees(self, token: str) -> bool:
        """Skip blanks, and `token` if it is next."""
        self.blank()
        if not self.text.startswith(token, self.at):
            return False
        self.at += len(token)
        return True

    def unexpected(self, wanted: str = "") -> SyntaxFault:
        """Return the error for what is next."""
        expecting = f' (expecting "{wanted}")' if wanted else ""
        rest = self.text[self.at :].lstrip(" \t")
        if not rest:
            return SyntaxFault(f"syntax error: unexpected end of file{expecting}", True)
        match = re.match(r"\n|;;|&&|\|\||[;&|<>()]|[^\s;&|<>()]+", rest)
        token = "newline" if rest[0] == "\n" else match[0][:40] if match else rest[:1]
        quoted = token if token == "newline" else f'"{token}"'
        return SyntaxFault(f"syntax error: unexpected {quoted}{expecting}")

    def commands(self, ends: tuple[str, ...]) -> Code:
        """Read commands up to one of `ends`."""
        raise NotImplementedError

    def inner(self, text: str) -> Self:
        """Return a reader for a part of this text."""
        reader = type(self)(text)
        reader.depth, reader.substitutions = self.depth + 1, self.substitutions
        return reader

    def word(self, ends: str = ENDS_WORD) -> Word | None:
        """Read a word if one is next."""
        self.blank()
        parts: list[WordPart] = []
        begin = self.at
        text = self.text
        while self.at < len(text) and text[self.at] not in ends:
            charge(3)
            character = text[self.at]
            if character == "'":
                self.at += 1
                parts.append(self.single_quoted())
            elif character == '"':
                self.at += 1
                parts += self.quoted('"') or (Text("", True),)
            elif character == "\\":
                if text[self.at + 1 : self.at + 2] != "\n":
                    parts.append(Text(text[self.at + 1 : self.at + 2], True))
                self.at += 2
            elif text.startswith("$'", self.at):
                self.at += 2
                parts.append(self.ansi_quoted())
            elif character in "$`":
                parts.append(self.read_expansion(False))
            else:
                match = PLAIN.match(text, self.at)
                run = match[0] if match else character
                self.at += len(run)
                if parts and isinstance(parts[-1], Text) and not parts[-1].is_quoted:
                    charge_copy(len(parts[-1].text))
                    parts[-1] = Text(parts[-1].text + run, False)
                else:
                    parts.append(Text(run, False))
        return tuple(parts) if self.at > begin else None

    def single_quoted(self) -> Text:
        """Read the rest of `'…'`."""
        stop = self.text.find("'", self.at)
        if stop < 0:
            raise SyntaxFault("syntax error: unterminated quoted string", True)
        text = self.text[self.at : stop]
        self.at = stop + 1
        return Text(text, True)

    def ansi_quoted(self) -> Text:
        """Read the rest of `$'…'`."""
        match = ANSI_QUOTED.match(self.text, self.at)
        if not match:
            raise SyntaxFault("syntax error: unterminated quoted string", True)
        self.at = match.end()
        return Text(unescape(match[1]).replace("\\'", "'"), True)

    def quoted(self, end: str) -> Word:
        """Read text with expansions up to the quote `end`, or to the end of the text if it is empty."""
        parts: list[WordPart] = []
        literal: list[str] = []
        text = self.text
        while True:
            charge(1)
            if self.at >= len(text):
                if end:
                    raise SyntaxFault("syntax error: unterminated quoted string", True)
                break
            character = text[self.at]
            if end and character == end:
                self.at += 1
                break
            if character == "\\" and text[self.at + 1 : self.at + 2] in ("$", "`", "\\", "\n", end or "$"):
                escaped = text[self.at + 1 : self.at + 2]
                literal.append("" if escaped == "\n" else escaped)
                self.at += 2
            elif character in "$`":
                if literal:
                    parts.append(Text("".join(literal), True))
                    literal = []
                parts.append(self.read_expansion(True))
            elif match := LITERAL.match(text, self.at):
                literal.append(match[0])
                self.at = match.end()
        if literal:
            parts.append(Text("".join(literal), True))
        return tuple(parts)

    def read_expansion(self, is_quoted: bool) -> Text | Parameter | Substitution | Arithmetic:
        """Read an expansion that begins with `$` or a backquote."""
        charge(4)
        text = self.text
        self.depth += 1
        if self.depth > DEPTH_MAX:
            raise SyntaxFault("syntax error: nested too deeply")
        try:
            if text[self.at] == "`":
                match = BACKQUOTED.match(text, self.at)
                if not match:
                    raise SyntaxFault("syntax error: EOF in backquote substitution", True)
                self.at = match.end()
                charge(match[1].count("\\"))
                reader = self.inner(re.sub(r"\\([`$\\])", r"\1", match[1]))
                code = reader.commands(())
                if reader.at < len(reader.text):
                    raise reader.unexpected()
                return self.substitution(code, is_quoted)
            if text.startswith("$((", self.at):
                self.at += 3
                return Arithmetic(self.arithmetic(), is_quoted)
            if text.startswith("$(", self.at):
                self.at += 2
                is_checked, self.is_checked = self.is_checked, True
                code = self.commands((")",))
                self.is_checked = is_checked
                if not self.sees(")"):
                    raise self.unexpected(")")
                return self.substitution(code, is_quoted)
            if text.startswith("${", self.at):
                self.at += 2
                return self.read_braced(is_quoted)
            match = PARAMETER.match(text, self.at + 1)
            if not match:
                self.at += 1
                return Text("$", is_quoted)
            self.at = match.end()
            return Parameter(match[0], "", (), is_quoted)
        finally:
            self.depth -= 1

    def substitution(self, code: Code, is_quoted: bool) -> Substitution:
        """Return the part of a word that becomes the output of `code`. `$(< file)` is the content of a
        file."""
        if len(code) == 2 and isinstance(code[0], Simple) and code[0].redirects and not code[0].words:
            code = (code[0]._replace(words=((Text("cat", False),),)), code[1])
        number = len(self.substitutions)
        self.substitutions[number] = code
        return Substitution(number, is_quoted)

    def read_braced(self, is_quoted: bool) -> Parameter:
        """Read the rest of `${…}`."""
        length = LENGTH.match(self.text, self.at)
        if length:
            self.at = length.end()
            return Parameter(length[1], "length", (), is_quoted)
        match = BRACED.match(self.text, self.at)
        if not match:
            raise SyntaxFault("syntax error: bad substitution", self.at >= len(self.text))
        self.at = match.end()
        if self.text.startswith("[", self.at):
            end = self.text.find("]}", self.at)
            if end < 0:
                raise SyntaxFault("syntax error: bad substitution")
            reader = self.inner(self.text[self.at + 1 : end])
            self.at = end + 2
            return Parameter(match[0], "[", reader.quoted(""), is_quoted)
        operator = OPERATOR.match(self.text, self.at)
        if operator:
            self.at = operator.end()
        word = self.within_braces(is_quoted)
        if word and not operator:
            raise SyntaxFault("syntax error: bad substitution")
        return Parameter(match[0], operator[0] if operator else "", word, is_quoted)

    def within_braces(self, is_quoted: bool) -> Word:
        """Read the word of an operator up to the closing brace."""
        parts: list[WordPart] = []
        while not self.text.startswith("}", self.at):
            charge(2)
            if self.at >= len(self.text):
                raise SyntaxFault('syntax error: missing "}"', True)
            character = self.text[self.at]
            if character in "$`":
                parts.append(self.read_expansion(is_quoted))
                continue
            self.at += 1
            if character == '"':
                parts += self.quoted('"')
            elif character == "'" and not is_quoted:
                parts.append(self.single_quoted())
            else:
                if character == "\\":
                    character = self.text[self.at : self.at + 1]
                    self.at += 1
                parts.append(Text(character, is_quoted))
        self.at += 1
        return tuple(parts)

    def arithmetic(self) -> Word:
        """Read an arithmetic expression up to its `))`."""
        parts: list[WordPart] = []
        level = 0
        while True:
            charge(2)
            if self.at >= len(self.text):
                raise SyntaxFault("syntax error: missing '))'", True)
            character = self.text[self.at]
            if character == ")" and level == 0:
                if not self.text.startswith("))", self.at):
                    raise SyntaxFault("arithmetic syntax error")
                self.at += 2
                return tuple(parts)
            if character in "$`":
                parts.append(self.read_expansion(True))
                continue
            level += (character == "(") - (character == ")")
            if character != '"':
                parts.append(Text(character, True))
            self.at += 1
