"""What the parser makes of a script: a list of instructions with relative jumps, so that a running script is
only a position in it and can be pickled at any time.

A word is a tuple of parts. Quotes are gone; each part knows whether it was quoted.
"""

from typing import NamedTuple


class Text(NamedTuple):
    """Literal text."""

    text: str
    is_quoted: bool


class Parameter(NamedTuple):
    """`$name`, or `${name}` with an operator such as `:-` and its word. `name[@]` is a whole array; the
    operator `[` has the index of one item as its word."""

    name: str
    operator: str
    word: "Word"
    is_quoted: bool


class Substitution(NamedTuple):
    """What the `Substitute` with this number printed."""

    number: int
    is_quoted: bool


class Arithmetic(NamedTuple):
    """`$((…))`"""

    word: "Word"
    is_quoted: bool


class Items(NamedTuple):
    """The value of an array in bash: `(…)`. It is the only part of its word."""

    words: tuple["Word", ...]


WordPart = Text | Parameter | Substitution | Arithmetic
Word = tuple[WordPart, ...]
Value = Word | tuple[Items]  # of an assignment


class Redirect(NamedTuple):
    """`operator`: <, >, >>, <<, <&, >&."""

    descriptor: int
    operator: str
    word: Word


# Instructions


class Substitute(NamedTuple):
    """`$(…)`: run `code`, and keep its output for the next instruction that is no `Substitute`."""

    number: int
    code: "Code"


class Simple(NamedTuple):
    """A command with its assignments, pairs of name and word."""

    assignments: tuple[tuple[str, Value], ...]
    words: tuple[Word, ...]
    redirects: tuple[Redirect, ...]


class Jump(NamedTuple):
    by: int


class JumpIf(NamedTuple):
    """Jump if the last command succeeded, or if it failed."""

    succeeded: bool
    by: int


class Invert(NamedTuple):
    """`!`"""


class Check(NamedTuple):
    """Where `set -e` ends the shell if the last command failed."""


class Again(NamedTuple):
    """The end of a loop's body: jump back. The loop ends with the status of its last body."""

    by: int


class Loop(NamedTuple):
    """Begin a loop. `end`: where its `Leave` is. `continue` goes behind this instruction. `skip`: how many
    instructions behind it are left out the first time, as the last part of `for ((…; …; …))`."""

    end: int
    skip: int = 0


class For(NamedTuple):
    """Begin a loop over these words."""

    words: tuple[Word, ...]
    end: int


class Next(NamedTuple):
    """Assign the next word of the loop to `name`, or leave the loop."""

    name: str


class Case(NamedTuple):
    """Remember the word that `Match` compares."""

    word: Word
    end: int


class Match(NamedTuple):
    """Jump unless the word of `Case` matches one of the patterns."""

    patterns: tuple[Word, ...]
    by: int


class Leave(NamedTuple):
    """The end of a `Loop`, `For`, `Case` or `Group`."""


class Group(NamedTuple):
    """Redirect all commands up to `Leave`."""

    redirects: tuple[Redirect, ...]
    end: int


class Pipeline(NamedTuple):
    """Run each part in a process of its own. A single part is a subshell."""

    parts: tuple["Code", ...]
    is_background: bool = False


class Function(NamedTuple):
    """Define a function."""

    name: str
    body: "Compiled"


class ReadScript(NamedTuple):
    """Read the next command from the standard input, and run it."""


Instruction = (
    Substitute
    | Simple
    | Jump
    | JumpIf
    | Invert
    | Check
    | Again
    | Loop
    | For
    | Next
    | Case
    | Match
    | Leave
    | Group
    | Pipeline
    | Function
    | ReadScript
)
Code = tuple[Instruction, ...]


class Compiled(NamedTuple):
    """A script or a function. `size`: about how many bytes its code takes."""

    code: Code
    size: int = 0
