"""How the families of programs read options, and the words in which they refuse one.

Source: the output of the real programs; see tests/cluster/shell/test_unknown_options.py.
"""

from __future__ import annotations

from typing import NamedTuple


class Dialect(NamedTuple):
    """The conventions of one option parser.

    Each message is a template with these fields, shown for the argument `--colour=red`: `{word}` is all of
    it, `{rest}` is `-colour=red`, `{option}` is `--colour`, and `{name}` is `colour`. `{program}` and
    `{shell}` are the names of the program and of its shell. A message about a letter defaults to that about
    a long option.
    """

    unknown: str
    unknown_letter: str = ""
    no_value: str = "{program}: option '{option}' requires an argument"
    no_value_letter: str = ""
    hint: str = ""  # the line after a message
    status: int = 1
    has_clusters: bool = True  # -ab means -a -b; otherwise, it is the long option --ab
    is_getopt: bool = False  # long options can be abbreviated, and a switch refuses a value
    is_pflag: bool = False  # a letter can have its value after "=", and a switch has the value "true"
    in_busybox: Dialect | None = None
    in_bash: Dialect | None = None


NO_OPTIONS = Dialect("")  # every argument is an operand
GETOPT = Dialect(
    unknown="{program}: unrecognized option '{word}'",
    unknown_letter="{program}: invalid option -- '{name}'",
    no_value_letter="{program}: option requires an argument -- '{name}'",
    is_getopt=True,
)
LETTERS_ONLY = GETOPT._replace(unknown="{program}: invalid option -- '-'")
BUSYBOX_BANNER = "BusyBox v1.36.1 (2023-05-18 22:34:17 UTC) multi-call binary."
BUSYBOX = GETOPT._replace(hint=BUSYBOX_BANNER)
BUSYBOX_USAGE = Dialect(BUSYBOX_BANNER, no_value=BUSYBOX_BANNER)
GNU = GETOPT._replace(hint="Try '{program} --help' for more information.", in_busybox=BUSYBOX)
GNU_OR_USAGE = GNU._replace(in_busybox=BUSYBOX_USAGE)
GNU_OR_NO_OPTIONS = GNU._replace(in_busybox=NO_OPTIONS)
ALWAYS_STATUS_2 = GNU._replace(status=2, in_busybox=BUSYBOX._replace(status=2))
COBRA = Dialect(
    unknown="Error: unknown flag: {option}",
    unknown_letter="Error: unknown shorthand flag: '{name}' in {word}",
    no_value="Error: flag needs an argument: {option}",
    no_value_letter="Error: flag needs an argument: '{name}' in {word}",
    is_pflag=True,
)
URFAVE_CLI = Dialect(
    unknown="Incorrect Usage: flag provided but not defined: -{name}",
    no_value="Incorrect Usage: flag needs an argument: -{name}",
    is_pflag=True,
)
