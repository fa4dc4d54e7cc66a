"""The one parser of command-line options, and the tables in which programs declare theirs.

Simplified: a program has the same options in every image, so the commands of BusyBox also accept long options
of GNU. Long options cannot be abbreviated. A program that refuses an option does not print its usage.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass
from typing import NamedTuple, NoReturn, TypeVar

from ..kernel.cost import charge
from .call import Call, NotSimulated, OptionError, Options, Outcome, Program
from .dialects import GNU, NO_OPTIONS, Dialect
from .signals import SIGNALS

ProgramT = TypeVar("ProgramT", bound=Program)
PREPAID_LETTERS = 20  # of a word such as -abc; each further one is charged
QUOTED_MAX = 200  # characters of an argument in a message
SHORTHANDS = {  # spellings that stand for a value, as in `head -5` and `kill -HUP`
    "-NUMBER": re.compile(r"-\d+"),
    "-SIGNAL": re.compile(rf"-(\d+|[A-Z]{{2,}}\d?|(?i:(sig)?({'|'.join(SIGNALS)})))"),
}


class Spelling(NamedTuple):
    """One way to write an option. `key`: its name in `Options`."""

    key: str
    needs_value: bool
    allows_value: bool


class Syntax:
    """The options of a program.

    `options` lists those that have their effect, or that would change nothing here. `|` joins the spellings
    of one option, and the first, without its dashes, is its key in `Options`:

    - `-a|--all` is a switch.
    - `-n|--lines=` needs a value.
    - `-f|--follow[=]`: the spelling before `[=]` can have a value, which must be attached.

    `lacks` lists what only the real program has: letters after one dash, then long names without dashes.
    The name `proxy` also covers `--proxy-user` and `--proxy1.0`. These options are reported as not simulated.
    Any other is refused in the words of the `dialect`, with its exit status unless `status` is given.

    With `until_operand`, the first operand ends the options, as in a program that runs another one.
    """

    def __init__(
        self,
        options: str = "",
        *,
        lacks: str = "",
        dialect: Dialect = GNU,
        status: int | None = None,
        until_operand: bool = False,
    ) -> None:
        self.spellings: dict[str, Spelling] = {}
        for option in options.split():
            spellings = option.removesuffix("=").split("|")
            key = spellings[0].removesuffix("[=]").lstrip("-")
            needs_value = option.endswith("=")
            for spelling in spellings:
                allows_value = needs_value or spelling.endswith("[=]")
                self.spellings[spelling.removesuffix("[=]")] = Spelling(key, needs_value, allows_value)
        self.signs = ("-", "+") if " +" in options else ("-",)
        self.lacking_letters = "".join(word[1:] for word in lacks.split() if word.startswith("-"))
        self.lacking_names = ["help", "version", *(word for word in lacks.split() if word[0] != "-")]
        self.dialect = dialect if status is None else dialect._replace(status=status)
        self.until_operand = until_operand

    def parse(self, call: Call, words: list[str]) -> tuple[Options, list[str]]:
        """Split words into options and operands. Raises OptionError and NotSimulated."""
        dialect = self.dialect
        if dialect.in_bash and call.task.is_bash:
            dialect = dialect.in_bash
        elif dialect.in_busybox and call.host.is_busybox:
            dialect = dialect.in_busybox
        if dialect is NO_OPTIONS:
            return Options(), list(words)
        return Parser(self, dialect, call, words).parse()


class Parser:
    """Reads one command line. The shell has already charged for each word."""

    def __init__(self, syntax: Syntax, dialect: Dialect, call: Call, words: list[str]) -> None:
        self.syntax = syntax
        self.dialect = dialect
        self.call = call
        self.unread = words[::-1]
        self.word = ""  # the one that is being read
        self.options = Options()

    def parse(self) -> tuple[Options, list[str]]:
        """Return the options and the operands."""
        operands = []
        while self.unread:
            self.word = self.unread.pop()
            if self.word == "--":
                break
            if len(self.word) > 1 and self.word.startswith(self.syntax.signs):
                self.read_option()
                continue
            operands.append(self.word)
            if self.syntax.until_operand:
                break
        return self.options, operands + self.unread[::-1]

    def read_option(self) -> None:
        """Read a word that begins with a dash."""
        for shorthand, pattern in SHORTHANDS.items():
            if shorthand in self.syntax.spellings and pattern.fullmatch(self.word):
                self.options.add(self.syntax.spellings[shorthand].key, self.word[1:])
                return
        if self.dialect.has_clusters and not self.word.startswith("--"):
            self.read_letters()
        else:
            self.read_long_option()

    def read_long_option(self) -> None:
        """Read `--name` or `--name=value`."""
        option, equals, value = self.word.partition("=")
        spelling = self.syntax.spellings.get(option)
        if spelling is None and not self.dialect.has_clusters:
            spelling = self.syntax.spellings.get(option[1:])
        if spelling is None:
            self.refuse_unknown(option)
        if equals and self.dialect.is_getopt and not spelling.allows_value:
            self.refuse(option, "{program}: option '{option}' doesn't allow an argument")
        if equals:
            self.options.add(spelling.key, value)
        else:
            self.add_without_attached_value(option, spelling)

    def read_letters(self) -> None:
        """Read `-abc`. The rest of the word is the value of the first letter that allows one."""
        word = self.word
        charge(len(word) // 5)
        for end, letter in enumerate(word[1:], 2):
            if end > PREPAID_LETTERS:
                charge(2)
            option = word[0] + letter
            spelling = self.syntax.spellings.get(option)
            if spelling is None:
                self.refuse_unknown(option)
            if self.dialect.is_pflag and word.startswith("=", end):
                self.options.add(spelling.key, word[end + 1 :])
                return
            if spelling.allows_value and end < len(word):
                self.options.add(spelling.key, word[end:])
                return
            self.add_without_attached_value(option, spelling)

    def add_without_attached_value(self, option: str, spelling: Spelling) -> None:
        """Add a switch, or an option whose value is the next word."""
        if not spelling.needs_value:
            self.options.add(spelling.key, "true" if self.dialect.is_pflag else "")
        elif self.unread:
            self.options.add(spelling.key, self.unread.pop())
        else:
            self.refuse(option, self.dialect.no_value, self.dialect.no_value_letter)

    def refuse_unknown(self, option: str) -> NoReturn:
        """Refuse an option that the program has not declared."""
        if self.is_real(option):
            raise NotSimulated(f"the option {option}")
        self.refuse(option, self.dialect.unknown, self.dialect.unknown_letter)

    def is_real(self, option: str) -> bool:
        """Return whether the real program has an option that is not declared."""
        if len(option) == 2:
            return option[1] in self.syntax.lacking_letters
        name, lacking = option.lstrip("-"), self.syntax.lacking_names
        charge(len(lacking) // 5)
        if any(name.startswith(prefix) and not name.removeprefix(prefix)[:1].isalpha() for prefix in lacking):
            return True
        declared = [spelling.lstrip("-") for spelling in self.syntax.spellings]
        return self.dialect.is_getopt and any(
            candidate.startswith(name) for candidate in (*declared, *lacking)
        )

    def refuse(self, option: str, message: str, letter_message: str = "") -> NoReturn:
        """Raise OptionError with a message of the dialect."""
        is_letter = len(option) == 2
        lines = [letter_message if is_letter and letter_message else message, self.dialect.hint]
        template = "".join(f"{line}\n" for line in lines if line)
        word, option = self.word[:QUOTED_MAX], option[:QUOTED_MAX]
        text = template.format(
            program=self.call.name,
            shell=self.call.task.name,
            word=word,
            rest=word[1:],
            option=option,
            name=option[1] if is_letter else option.lstrip("-"),
        )
        raise OptionError(text, self.dialect.status)


@dataclass(frozen=True, slots=True)
class DeclaredProgram:
    """A program that finds its parsed arguments in `call.options` and `call.operands`."""

    run: Program
    syntax: Syntax

    def __call__(self, call: Call) -> Outcome:
        call.options, call.operands = self.syntax.parse(call, call.arguments)
        return self.run(call)


class Programs(dict[str, Program]):
    """Programs by name. Its decorators take one name, or several with spaces between them."""

    def register(
        self,
        names: str,
        options: str = "",
        *,
        lacks: str = "",
        dialect: Dialect = GNU,
        status: int | None = None,
        until_operand: bool = False,
    ) -> Callable[[ProgramT], ProgramT]:
        """Register a program with its options. See `Syntax` for the parameters."""
        syntax = Syntax(options, lacks=lacks, dialect=dialect, status=status, until_operand=until_operand)
        return self.decorator(dict.fromkeys(names.split(), syntax))

    def register_like(self, others: "Programs", names: str) -> Callable[[ProgramT], ProgramT]:
        """Register a program with the options that its namesake in `others` has."""
        syntaxes = {name: getattr(others[name], "syntax", None) for name in names.split()}
        return self.decorator(syntaxes)

    def register_unparsed(self, names: str) -> Callable[[ProgramT], ProgramT]:
        """Register a program that has no options, is a stand-in, or calls `Syntax.parse` itself."""
        return self.decorator(dict.fromkeys(names.split()))

    def decorator(self, syntaxes: dict[str, Syntax | None]) -> Callable[[ProgramT], ProgramT]:
        """Return a decorator that registers a function under these names, and leaves it unchanged."""

        def add(function: ProgramT) -> ProgramT:
            for name, syntax in syntaxes.items():
                if syntax is None:
                    self[name] = function
                else:
                    self[name] = DeclaredProgram(function, syntax)
            return function

        return add
