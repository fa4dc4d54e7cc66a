"""Reads settings from environment variables and checks them.

If a variable has an invalid value, the process exits with an explanation before anything starts. If it were
ignored, the mistake would be noticed much later, for example through a cookie without `Secure`, or because a
whole class is locked out as one address.
"""

import os
import re
import sys
from difflib import get_close_matches
from ipaddress import IPv4Network, IPv6Network, ip_network
from pathlib import Path
from typing import Any, NoReturn
from zoneinfo import ZoneInfo

import dj_database_url

# The host names that Django accepts. IPv6 addresses are in brackets.
HOST_NAME = re.compile(r"[a-z0-9.-]+|\[[0-9a-f:.]+\]")
# Variables that are read elsewhere: by manage.py before it has its packages, by the browser tests, and by
# site/limits.py.
READ = {"K8SARCH_NO_VENV", "K8SARCH_CHROMIUM", "K8SARCH_CLUSTERS"}
SECRET_LETTERS_MIN = 50  # as `check --deploy` asks
ADDRESS_WANTED = "the host and port at which the other processes reach this one, such as 10.0.0.7:8000"
NOTHING = "Nothing was started; docs/reference/settings.md explains each setting."


def refuse(name: str, found: str, wants: str) -> NoReturn:
    """Exit because the variable `name` has the value `found` and not what it `wants`."""
    sys.exit(f"{name} is {repr(found) if found else 'empty'}. It must be {wants}. {NOTHING}")


def text(name: str, default: str = "") -> str:
    """Return the value, or `default` if it is empty."""
    READ.add(name)
    return os.environ.get(name) or default


def is_on(name: str) -> bool:
    """Return whether the value is 1. Unset means 0."""
    found = text(name, "0")
    if found not in ("0", "1"):
        refuse(name, found, "1 or unset")
    return found == "1"


def number(name: str, default: int) -> int:
    found = text(name, str(default))
    if not found.isascii() or not found.isdigit():
        refuse(name, found, f"a whole number, such as {default}")
    return int(found)


def one_of(name: str, *choices: str) -> str:
    """Return the value. The first choice is the default."""
    found = text(name, choices[0])
    if found not in choices:
        refuse(name, found, " or ".join(choices))
    return found


def address(name: str) -> str:
    """Return `host:port`, or "". An IPv6 address gets brackets if it has none."""
    found = text(name)
    host, _, port = found.lower().rpartition(":")
    host = f"[{host}]" if ":" in host and not host.startswith("[") else host
    is_port = re.fullmatch(r"[1-9][0-9]{0,4}", port) and int(port) < 2**16
    if found and not (is_port and HOST_NAME.fullmatch(host) and host not in ("0.0.0.0", "[::]")):
        refuse(name, found, ADDRESS_WANTED)
    return found and f"{host}:{port}"


def secret(name: str) -> str:
    """Return a secret key. An error does not show it."""
    found = text(name)
    if len(found) < SECRET_LETTERS_MIN:
        sys.exit(
            f"{name} has {len(found)} characters. It must have at least {SECRET_LETTERS_MIN}, and be the "
            f"same for all processes. {NOTHING}"
        )
    return found


def database(name: str) -> dict[str, Any] | None:
    """Return Django's settings for the URL of a PostgreSQL database, or None if there is no URL. An error
    does not show it, because it contains a password."""
    if not text(name):
        return None
    try:
        found = dict(dj_database_url.parse(text(name)))
    except ValueError:
        found = {}
    if found.get("ENGINE") != "django.db.backends.postgresql" or not found["NAME"]:
        sys.exit(f"{name} must have the form postgres://USER:PASSWORD@HOST:5432/NAME, or be unset. {NOTHING}")
    return found


def listed(name: str) -> list[str]:
    """Return the items of a list with commas."""
    return [each.strip() for each in text(name).split(",") if each.strip()]


def hosts(name: str) -> list[str]:
    """Return host names and addresses, in lower case."""
    found = [each.lower() for each in listed(name)]
    for each in found:
        if not HOST_NAME.fullmatch(each):
            refuse(
                name, each, "host names without https:// or a port, such as school.example,www.school.example"
            )
    return found


def networks(name: str) -> list[IPv4Network | IPv6Network]:
    """Return networks; a single address is a network, too."""
    found = []
    for each in listed(name):
        try:
            found.append(ip_network(each, strict=False))
        except ValueError:
            refuse(name, each, "IP addresses or networks, separated by commas, such as 127.0.0.1,10.8.0.0/16")
    return found


def zone(name: str) -> str:
    """Return the name of a time zone."""
    found = text(name, "UTC")
    try:
        ZoneInfo(found)
    except (KeyError, ValueError, OSError):  # unknown or not valid
        refuse(name, found, "the name of a time zone, such as Europe/Vienna")
    return found


def warn_of_others() -> None:
    """Warn about variables with our prefix that no setting uses, because the name may have a typo. The
    process continues, because an older release may run with the settings of a later one."""
    for name in sorted(name for name in os.environ if name.startswith("K8SARCH_") and name not in READ):
        near = get_close_matches(name, READ, 1)
        meant = f" Did you mean {near[0]}?" if near else ""
        print(f"{name} is not a setting and has no effect.{meant}", file=sys.stderr)


def folder(name: str, default: Path) -> Path:
    """Return a folder for our data, which is created if necessary. Exits if this process may not write
    there."""
    found = Path(text(name, str(default))).resolve()
    try:
        found.mkdir(mode=0o700, parents=True, exist_ok=True)
    except OSError as error:
        sys.exit(f"The data folder {found} ({name}) cannot be created: {error.strerror}. {NOTHING}")
    check_access(found, os.R_OK | os.W_OK | os.X_OK)
    return found


def check_access(path: Path, mode: int) -> None:
    """Exit if this user does not have the access `mode` to one of our files."""
    if not os.access(path, mode):
        sys.exit(f"{path} belongs to another user. Run this as the user who runs the server. {NOTHING}")
