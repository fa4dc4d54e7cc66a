"""Reads the files of a service unit.

Source: systemd.unit(5), systemd.service(5), systemd.exec(5).
"""

import re
import shlex
from typing import NamedTuple

from ..kernel.clock import Duration, ms, seconds
from ..kernel.cost import charge
from ..kernel.files import Files

FOLDERS = ("/usr/lib/systemd/system", "/etc/systemd/system")  # a later one overrides an earlier one
WANTS = "/etc/systemd/system/multi-user.target.wants"
VARIABLE = re.compile(r"\$\{(\w+)\}")


class UnitFile(NamedTuple):
    """A unit with its drop-ins. `paths` is empty if there is no such unit. `settings`: name → its values."""

    paths: tuple[str, ...]
    settings: dict[str, list[str]]

    def setting(self, name: str) -> str:
        """Return the last value of a setting, or ""."""
        return (self.settings.get(name) or [""])[-1]

    @property
    def restart_delay(self) -> Duration:
        found = re.fullmatch(r"([0-9]{1,6})s?", self.setting("RestartSec"))
        return seconds(int(found[1])) if found else ms(100)

    def command(self, files: Files) -> tuple[str, ...]:
        """Return ExecStart with the values of its variables. Raises FileFault if an environment file is
        missing, and TooExpensive."""
        assignments = [word for line in self.settings.get("Environment", ()) for word in split_words(line)]
        for path in self.settings.get("EnvironmentFile", ()):
            text = (files.content(path[1:]) or "") if path.startswith("-") else files.read(path)
            assignments += [" ".join(split_words(line)) for line in lines_of(text)]
        values = dict(each.partition("=")[::2] for each in assignments)

        def expand(found: re.Match[str]) -> str:
            charge(len(value := values.get(found[1], "")))
            return value

        words: list[str] = []
        for word in split_words(self.setting("ExecStart")):
            if re.fullmatch(r"\$\w+", word):
                words += split_words(values.get(word[1:], ""))
            else:
                words.append(VARIABLE.sub(expand, word))
        return tuple(words)


def read_unit(files: Files, name: str) -> UnitFile:
    """Read a unit, such as kubelet.service. Raises TooExpensive."""
    paths = [path for folder in FOLDERS if files.is_file(path := f"{folder}/{name}")][-1:]
    drop_ins = {
        each: f"{folder}/{name}.d/{each}"
        for folder in (FOLDERS if paths else ())
        for each in files.names(f"{folder}/{name}.d")
        if each.endswith(".conf")
    }
    paths += [drop_ins[each] for each in sorted(drop_ins)]
    settings: dict[str, list[str]] = {}
    for path in paths:
        for line in lines_of(files.content(path) or ""):
            key, equals, value = map(str.strip, line.partition("="))
            if value:
                settings.setdefault(key, []).append(value)
            elif equals:
                settings.pop(key, None)
    return UnitFile(tuple(paths), settings)


def lines_of(text: str) -> list[str]:
    """Return the lines of a file without its comments."""
    charge(len(text) // 2)
    lines = map(str.strip, text.replace("\\\n", " ").splitlines())
    return [line for line in lines if line and line[0] not in "#;"]


def split_words(line: str) -> list[str]:
    """Split a line at the spaces outside of quotes. A line with an open quote is ignored."""
    charge(5 + len(line))
    try:
        return shlex.split(line)
    except ValueError:
        return []
