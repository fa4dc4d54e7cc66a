"""Escape sequences, as `echo -e`, `printf` and `$'…'` know them."""

import re

from ..kernel.cost import charge

ESCAPES = {
    "n": "\n",
    "t": "\t",
    "r": "\r",
    "a": "\a",
    "b": "\b",
    "f": "\f",
    "v": "\v",
    "\\": "\\",
    "e": "\x1b",
}


def unescape(text: str) -> str:
    r"""Replace escapes such as \n, \t, \033 and \x41, as echo -e and printf do."""

    def character(match: re.Match[str]) -> str:
        if match[1]:
            return chr(int(match[1], 8) & 255)
        if match[2]:
            return chr(int(match[2], 16))
        return ESCAPES.get(match[3], "\\" + match[3])

    charge(text.count("\\") + len(text) // 100)
    return re.sub(r"\\(?:0?([0-7]{1,3})|x([0-9a-fA-F]{1,2})|(.))", character, text, flags=re.DOTALL)
