"""Parses scripts of the POSIX shell, with the parts of bash that manifests use.

Source: POSIX.1-2017, Shell Command Language (2.10, Shell Grammar).

Process substitution, `select` and `coproc` are refused as not simulated.
"""

import re
from collections.abc import Iterator
from functools import lru_cache

from ..kernel.cost import Cost, charge, charge_copy, meter
from .code import (
    Again,
    Case,
    Check,
    Code,
    Compiled,
    For,
    Function,
    Group,
    Instruction,
    Invert,
    Items,
    Jump,
    JumpIf,
    Leave,
    Loop,
    Match,
    Next,
    Parameter,
    Pipeline,
    Redirect,
    Simple,
    Substitute,
    Substitution,
    Text,
    Value,
    Word,
)
from .words import DEPTH_MAX, SyntaxFault, WordReader

SCRIPT_MAX = 65_536
CACHED_MAX = 500  # characters of a script whose code is kept, such as that of a probe
CODE_BYTES_PER_UNIT = 15  # for each unit that parsing costs
ASSIGNMENT = re.compile(r"[A-Za-z_][A-Za-z0-9_]*\+?=")
NAME = re.compile(r"[A-Za-z_][A-Za-z0-9_]*")
REDIRECT = re.compile(r"(\d?)(<<<|<<-|<<|<&|<>|<|>>|>&|>\||>)|(&>>|&>)")
FUNCTION = re.compile(
    r"(?:function[ \t]++([\w.:-]++)[ \t]*+(?:\([ \t]*+\))?|([\w.:-]++)[ \t]*+\([ \t]*+\))\s*+(?=[{(])"
)
NOT_SIMULATED = re.compile(r"(select|coproc)[ \t]")
RESERVED = re.compile(r"(if|then|elif|else|fi|while|until|do|done|for|case|esac|in|\{|\}|!)(?=[\s;&|()<>]|$)")


def parse(script: str) -> Compiled:
    """Return the instructions of a script. Raises SyntaxFault and TooExpensive."""
    if len(script) > SCRIPT_MAX:
        raise SyntaxFault("syntax error: the script is too long")
    before = meter.spent
    code, cost = (compile_script_cached if len(script) <= CACHED_MAX else compile_script)(script)
    charge(before + cost - meter.spent)  # code from the cache costs the same
    return Compiled(code, len(script) + CODE_BYTES_PER_UNIT * cost)


def compile_script(script: str) -> tuple[Code, Cost]:
    """Return the instructions of a script, and what it cost to read it."""
    before = meter.spent
    parser = Parser(script)
    code = parser.commands(())
    if parser.at < len(parser.text):
        raise parser.unexpected()
    return code, meter.spent - before


compile_script_cached = lru_cache(maxsize=128)(compile_script)


def substitutions_in(node: object) -> Iterator[Substitution]:
    """Yield the command substitutions in the words of an instruction."""
    if isinstance(node, Substitution):
        yield node
    elif isinstance(node, tuple):
        for part in node:
            yield from substitutions_in(part)


class Parser(WordReader):
    """Reads commands, and compiles them to instructions."""

    def lines(self) -> None:
        """Skip blanks and line feeds."""
        self.blank()
        while self.text.startswith("\n", self.at):
            self.at += 1
            self.blank()

    def reserved(self) -> str:
        """Return the reserved word that is next, or an empty text."""
        self.blank()
        match = RESERVED.match(self.text, self.at)
        return match[1] if match else ""

    def expect(self, word: str) -> None:
        """Skip a reserved word."""
        self.lines()
        if self.reserved() != word:
            raise self.unexpected(word)
        self.at += len(word)

    def commands(self, ends: tuple[str, ...]) -> Code:
        """Read commands up to one of the reserved words or characters `ends`, or the end of the text."""
        self.depth += 1
        if self.depth > DEPTH_MAX:
            raise SyntaxFault("syntax error: nested too deeply")
        code: list[Instruction] = []
        while True:
            self.lines()
            if self.at >= len(self.text) or self.reserved() in ends and self.reserved():
                break
            if any(self.text.startswith(end, self.at) for end in ends if end in (")", ";;")):
                break
            part = self.and_or()
            self.blank()
            if self.text.startswith("&", self.at) and not self.text.startswith("&&", self.at):
                self.at += 1
                part = (Pipeline((part,), True),)
            elif self.text.startswith(";", self.at) and not self.text.startswith(";;", self.at):
                self.at += 1
            elif self.at < len(self.text) and self.text[self.at] not in "\n;)":
                raise self.unexpected()
            code += part
        self.depth -= 1
        return tuple(code)

    def and_or(self) -> Code:
        """Read pipelines that are connected with && and ||."""
        parts = [("", self.pipeline())]
        while operator := "&&" if self.sees("&&") else "||" if self.sees("||") else "":
            self.lines()
            parts.append((operator, self.pipeline()))
        if self.is_checked and not isinstance(parts[-1][1][-1], Invert):
            parts[-1] = (parts[-1][0], (*parts[-1][1], Check()))
        code = list(parts[0][1])
        for operator, part in parts[1:]:
            code += (JumpIf(operator == "||", len(part) + 1), *part)
        return tuple(code)

    def pipeline(self) -> Code:
        """Read commands that are connected with |."""
        is_inverted = False
        self.blank()
        while self.reserved() == "!":
            self.at += 1
            is_inverted = not is_inverted
            self.blank()
        parts = [self.command()]
        while True:
            self.blank()
            if not self.text.startswith("|", self.at) or self.text.startswith("||", self.at):
                break
            self.at += 1
            if self.text.startswith("&", self.at):
                self.at += 1
                parts[-1] = self.wrap_in_group((Redirect(2, ">&", (Text("1", False),)),), parts[-1])
            self.lines()
            parts.append(self.command())
        code = parts[0] if len(parts) == 1 else (Pipeline(tuple(parts)),)
        return (*code, Invert()) if is_inverted else code

    def command(self) -> Code:
        """Read a compound command with its redirections, a function, or a simple command."""
        charge(12)
        self.blank()
        match = FUNCTION.match(self.text, self.at)
        if match and (match[1] or match[2]) not in ("if", "while", "for", "case"):
            self.at = match.end()
            before, unread = meter.spent, len(self.text) - self.at
            code = self.command()
            size = unread - (len(self.text) - self.at) + CODE_BYTES_PER_UNIT * (meter.spent - before)
            return (Function(match[1] or match[2], Compiled(code, size)),)
        if match := NOT_SIMULATED.match(self.text, self.at):
            raise SyntaxFault(f"{match[1]} is not simulated")
        word = self.reserved()
        if self.text.startswith("((", self.at):
            return self.arithmetic_command()
        if self.text.startswith("(", self.at):
            self.at += 1
            inner = self.commands((")",))
            if not self.sees(")"):
                raise self.unexpected(")")
            return self.redirected((Pipeline((inner,)),))
        readers = {
            "{": self.group,
            "if": self.condition,
            "while": self.loop,
            "until": self.loop,
            "for": self.for_loop,
            "case": self.case,
        }
        if word in readers:
            self.at += len(word)
            return self.redirected(readers[word](word))
        if word:
            raise self.unexpected()
        return self.simple()

    def redirected(self, code: Code) -> Code:
        """Read the redirections behind a compound command."""
        redirects = []
        while (redirect := self.redirect()) is not None:
            redirects += redirect
        return self.wrap_in_group(tuple(redirects), code) if redirects else code

    def wrap_in_group(self, redirects: tuple[Redirect, ...], code: Code) -> Code:
        """Return `code` with redirections around it."""
        return (*self.with_substitutions(Group(redirects, len(code) + 1)), *code, Leave())

    def with_substitutions(self, instruction: Instruction) -> Code:
        """Return an instruction behind the command substitutions that its words need."""
        numbers = [part.number for part in substitutions_in(instruction)]
        return (*(Substitute(number, self.substitutions[number]) for number in numbers), instruction)

    def group(self, _: str) -> Code:
        """Read `{ …; }`."""
        code = self.commands(("}",))
        if not code:
            raise self.unexpected()
        self.expect("}")
        return code

    def tested(self, ends: tuple[str, ...]) -> Code:
        """Read a condition, to which `set -e` does not apply."""
        is_checked, self.is_checked = self.is_checked, False
        code = self.commands(ends)
        self.is_checked = is_checked
        if not code:
            raise self.unexpected()
        return code

    def condition(self, _: str) -> Code:
        """Read `if …; then …; else …; fi`."""
        branches, word = [], "elif"
        while word == "elif":
            test = self.tested(("then",))
            self.expect("then")
            branches.append((test, self.commands(("elif", "else", "fi"))))
            word = self.reserved()
            self.at += len(word) if word in ("elif", "else") else 0
        code = self.commands(("fi",)) if word == "else" else (Simple((), ((Text("true", False),),), ()),)
        self.expect("fi")
        for test, body in reversed(branches):
            charge(len(code) // 50)
            code = (*test, JumpIf(False, len(body) + 2), *body, Jump(len(code) + 1), *code)
        return code

    def body(self) -> Code:
        """Read `do …; done`."""
        self.sees(";")
        self.expect("do")
        code = self.commands(("done",))
        self.expect("done")
        return code

    def loop(self, word: str) -> Code:
        """Read the rest of `while …; do …; done` or `until`."""
        test = self.tested(("do",))
        body = self.body()
        length = len(test) + len(body)
        leave = JumpIf(word == "until", len(body) + 2)
        return (Loop(length + 3), *test, leave, *body, Again(-length - 1), Leave())

    def for_loop(self, _: str) -> Code:
        """Read the rest of `for name in …; do …; done`."""
        self.blank()
        if self.text.startswith("((", self.at):
            return self.counting_loop()
        match = NAME.match(self.text, self.at)
        if not match:
            raise self.unexpected()
        self.at = match.end()
        words: list[Word] = [(Parameter("@", "", (), True),)]
        self.lines()
        if self.reserved() == "in":
            self.at += 2
            words = []
            while (word := self.word()) is not None:
                words.append(word)
        self.sees(";")
        body = self.body()
        begin = self.with_substitutions(For(tuple(words), len(body) + 3))
        return (*begin, Next(match[0]), *body, Again(-len(body) - 1), Leave())

    def counting_loop(self) -> Code:
        """Read the rest of `for ((first; test; step)); do …; done`."""
        self.at += 2
        match = re.compile(r"([^;]*);([^;]*);([^;]*?)\)\)").match(self.text, self.at)
        if not match:
            raise self.unexpected()
        self.at = match.end()
        let = (Text("let", False),)
        first, test, step = (
            self.with_substitutions(Simple((), (let, self.inner(part.strip() or "1").quoted("")), ()))
            for part in match.groups()
        )
        body = self.body()
        length = len(step) + len(test) + len(body)
        leave = JumpIf(False, len(body) + 2)
        begin = Loop(length + 3, len(step))
        return (*first, begin, *step, *test, leave, *body, Again(-length - 1), Leave())

    def case(self, _: str) -> Code:
        """Read the rest of `case word in pattern) …;; esac`."""
        subject = self.word()
        if subject is None:
            raise self.unexpected()
        self.expect("in")
        branches: list[tuple[tuple[Word, ...], Code]] = []
        self.lines()
        while self.reserved() != "esac":
            self.sees("(")
            patterns = [self.word()]
            while self.sees("|"):
                patterns.append(self.word())
            if None in patterns or not self.sees(")"):
                raise self.unexpected(")")
            body = self.commands((";;", "esac"))
            branches.append((tuple(pattern for pattern in patterns if pattern is not None), body))
            if not self.sees(";;") and self.reserved() != "esac":
                raise self.unexpected(";;")
            self.lines()
        self.at += 4
        code: Code = (Leave(),)
        for branch_patterns, body in reversed(branches):
            match = self.with_substitutions(Match(branch_patterns, len(body) + 2))
            charge(len(code) // 50)
            code = (*match, *body, Jump(len(code)), *code)
        return (*self.with_substitutions(Case(subject, len(code))), *code)

    def arithmetic_command(self) -> Code:
        """Read `((…))`."""
        self.at += 2
        word = self.arithmetic()
        let = (Text("let", False),)
        return self.with_substitutions(Simple((), (let, word), ()))

    def simple(self) -> Code:
        """Read assignments, words and redirections."""
        assignments: list[tuple[str, Value]] = []
        words: list[Word] = []
        redirects: list[Redirect] = []
        while True:
            redirect = self.redirect()
            if redirect is not None:
                redirects += redirect
                continue
            match = ASSIGNMENT.match(self.text, self.at) if not words else None
            if match:
                self.at = match.end()
                value: Value = ()
                if self.text.startswith("(", self.at):
                    value = (self.items(),)
                elif not self.text.startswith((" ", "\t"), self.at):
                    value = self.word() or ()
                assignments.append((match[0][:-1], value))
                continue
            word = self.word()
            if word is None:
                break
            words.append(word)
            if words[0] == (Text("[[", False),):
                words += self.double_brackets()
        if not words and not assignments and not redirects:
            raise self.unexpected()
        return self.with_substitutions(Simple(tuple(assignments), tuple(words), tuple(redirects)))

    def items(self) -> Items:
        """Read the value of an array."""
        self.at += 1
        words: list[Word] = []
        self.lines()
        while (word := self.word()) is not None:
            words.append(word)
            self.lines()
        if not self.sees(")"):
            raise self.unexpected(")")
        return Items(tuple(words))

    def double_brackets(self) -> list[Word]:
        """Read the words of `[[ … ]]`, in which && || < > ( ) are words."""
        words: list[Word] = []
        while True:
            self.lines()
            match = re.match(r"&&|\|\||[<>()]", self.text[self.at : self.at + 2])
            if match:
                self.at += len(match[0])
                words.append((Text(match[0], False),))
                continue
            word = self.word(ends=" \t\n;")
            if word is None:
                raise self.unexpected("]]")
            words.append(word)
            if word == (Text("]]", False),):
                return words

    def redirect(self) -> list[Redirect] | None:
        """Read a redirection if one is next."""
        self.blank()
        match = REDIRECT.match(self.text, self.at)
        if not match:
            return None
        self.at = match.end()
        if match[0] in ("<", ">") and self.text.startswith("(", self.at):
            raise SyntaxFault("process substitution is not simulated; use a pipe or a file")
        if match[3]:
            word = self.word()
            if word is None:
                raise self.unexpected()
            return [Redirect(1, match[3][1:], word), Redirect(2, ">&", (Text("1", False),))]
        operator = match[2]
        descriptor = int(match[1]) if match[1] else 0 if operator[0] == "<" else 1
        if operator in ("<<", "<<-"):
            return [Redirect(descriptor, "<<", self.here_document(operator == "<<-"))]
        word = self.word()
        if word is None:
            raise self.unexpected()
        if operator == "<<<":
            return [Redirect(descriptor, "<<", (*word, Text("\n", True)))]
        return [Redirect(descriptor, {">|": ">", "<>": "<"}.get(operator, operator), word)]

    def here_document(self, is_indented: bool) -> Word:
        """Read the mark of a here-document, and cut its lines out of the text."""
        self.blank()
        start = self.at
        mark = self.word()
        if mark is None:
            raise self.unexpected()
        end = "".join(part.text for part in mark if isinstance(part, Text))
        line = self.text.find("\n", self.at)
        if line < 0:
            raise SyntaxFault("syntax error: unexpected end of file", True)
        lines, at = [], line + 1
        charge_copy(2 * len(self.text))
        while True:
            charge(1)
            stop = self.text.find("\n", at)
            text = self.text[at:] if stop < 0 else self.text[at:stop]
            text = text.lstrip("\t") if is_indented else text
            if text == end:
                break
            if stop < 0:
                raise SyntaxFault("syntax error: unexpected end of file", True)
            lines.append(text + "\n")
            at = stop + 1
        self.text = self.text[: line + 1] + ("" if stop < 0 else self.text[stop + 1 :])
        body = "".join(lines)
        if re.search(r"[\"'\\]", self.text[start : self.at]):
            return (Text(body, True),)
        return self.inner(body).quoted("")
