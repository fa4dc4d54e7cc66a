"""What systemd does at a boot before it starts services: it sets up the kernel from the files in /etc.

Source: hostname(5), modules-load.d(5), sysctl.d(5), fstab(5).

Simplified: of /etc/fstab, only the lines for swap files have an effect.
"""

import re
from contextlib import suppress

from ..kernel import proc
from ..kernel.files import FileFault, Files
from .units import lines_of

FSTAB, SYSCTL_FILE = "/etc/fstab", "/etc/sysctl.conf"
PARAMETER = re.compile(r"/proc/sys/(net|vm|fs|kernel|user)(/[\w-]{1,40}){1,5}")


def set_up_kernel(files: Files) -> None:
    """Forget the settings of the last boot, and apply those in /etc. Raises FileFault and TooExpensive."""
    if files.exists(proc.BRIDGE):
        files.remove(proc.BRIDGE)
    settings = read_lines(files, list_sysctl_files(files))
    values = proc.DEFAULTS | dict(map(parse_setting, settings))
    values.setdefault(proc.HOSTNAME, proc.read_value(files, "/etc/hostname") or "localhost")
    if "br_netfilter" in read_lines(files, [*list_configs(files, "/etc/modules-load.d"), "/etc/modules"]):
        proc.load_bridge_filter(files)
    for path, value in values.items():
        with suppress(FileFault):
            set_parameter(files, path, value)
    proc.write_swaps(files, {})
    for path in list_swap_files(files):
        with suppress(FileFault):
            proc.enable_swap(files, path)


def list_configs(files: Files, folder: str) -> list[str]:
    return [f"{folder}/{name}" for name in files.names(folder) if name.endswith(".conf")]


def read_lines(files: Files, paths: list[str]) -> list[str]:
    return [line for path in paths for line in lines_of(files.content(path) or "")]


def list_sysctl_files(files: Files) -> list[str]:
    """Return the files with kernel parameters. A later one overrides an earlier one."""
    return list(filter(files.is_file, [*list_configs(files, "/etc/sysctl.d"), SYSCTL_FILE]))


def list_swap_files(files: Files) -> list[str]:
    """Return the swap files of /etc/fstab that are enabled at a boot."""
    rows = map(str.split, read_lines(files, [FSTAB]))
    return [row[0] for row in rows if row[2:3] == ["swap"] and "noauto" not in "".join(row[3:4])]


def parse_setting(setting: str) -> tuple[str, str]:
    """Return the path and the value for NAME=VALUE."""
    name, _, value = map(str.strip, setting.partition("="))
    return f"/proc/sys/{name.replace('.', '/')}", value


def set_parameter(files: Files, path: str, value: str) -> None:
    """Set a parameter, unless the kernel cannot have it. Raises FileFault."""
    if value and PARAMETER.fullmatch(path) and (files.is_file(path) or not path.startswith(proc.BRIDGE)):
        proc.write_value(files, path, value)
