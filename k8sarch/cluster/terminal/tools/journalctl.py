"""journalctl.

Source: journalctl(1), systemd.time(7).

Simplified: the journal has only the last lines of each service. They have no priorities, and no explanations
for `journalctl -x`.
"""

import re
from datetime import datetime, timedelta

from ...kernel.clock import FOREVER, Instant, seconds
from ...kernel.cost import charge
from ...shell.call import Call, Outcome, parse_count
from ...shell.dialects import GETOPT
from ...shell.options import Programs
from ...systemd.systemd import Systemd
from ..host import host_of
from .calls import UNITS, complain, follow, print_lines

RELATIVE = re.compile(r"-?([0-9]{1,6}) ?([dhms])[a-z]*( ago)?")
PROGRAMS = Programs()


def systemd_of(call: Call) -> Systemd:
    """Return process 1 of the machine on which a command runs."""
    return host_of(call).machine.component("systemd", Systemd)


def unit_name(word: str) -> str:
    """Return kubelet.service for kubelet."""
    return f"{word[:200].removesuffix('.service').replace('/', '-')}.service"


@PROGRAMS.register(
    "journalctl",
    "-u|--unit= -S|--since= -U|--until= -o|--output= -a|--all -b|--boot[=] -e|--pager-end -f|--follow "
    "-q|--quiet -r|--reverse -x|--catalog -l|--full -n|--lines= --no-pager --utc",
    lacks="-0123456789cDFghkMmNpt after-cursor case-sensitive cursor directory disk-usage dmesg dump-catalog "
    "facility field fields file flush force grep header identifier image interval list machine merge "
    "namespace no-full no-hostname no-tail output-fields priority relinquish-var root rotate setup-keys "
    "show-cursor smart-relinquish-var sync system update-catalog user vacuum verify",
    dialect=GETOPT,
)
def journalctl(call: Call) -> Outcome:
    """journalctl"""
    options, words = call.options, call.operands
    if words:
        return complain(call, f"Failed to add match '{words[0]}': Invalid argument")
    systemd = systemd_of(call)
    names = options.getlist("u") or list(systemd.services)
    limits = {"S": systemd.booted if "b" in options else 0, "U": FOREVER}
    for letter in [key for key in limits if key in options]:
        if (instant := parse_time(call, options[letter])) is None:
            return complain(call, f"Failed to parse timestamp: {options[letter]}")
        limits[letter] = instant
    since = max(limits["S"], call.memory[0]) if call.memory else limits["S"]
    lines = [
        line
        for line in journal_lines(call, names, since, options.get("o") == "cat")
        if line[0] <= limits["U"]
    ]
    if "f" in options:
        return follow(call, lines, parse_count(options.get("n", ""), 10))
    texts = [text for _, text in lines[::-1][: parse_count(options.get("n", ""), len(lines))]]
    return print_lines(call, (texts if "r" in options else texts[::-1]) or ["-- No entries --"])


def journal_lines(
    call: Call, units: list[str], since: Instant = 0, is_bare: bool = False
) -> list[tuple[Instant, str]]:
    """Return the lines of these units with their instants, the oldest first."""
    host, lines = call.host, []
    for service in filter(None, map(systemd_of(call).load, dict.fromkeys(map(unit_name, units)))):
        recent = (entry for entry in service.journal if entry.at >= since)
        for at, source, text in (
            (entry.at, entry.source, text) for entry in recent for text in entry.lines()
        ):
            charge(5 + len(text) // 100)
            lines.append(
                (at, text if is_bare else f"{host.date(at):%b %d %H:%M:%S} {host.hostname} {source}: {text}")
            )
    return sorted(lines, key=lambda line: line[0])


def parse_time(call: Call, text: str) -> Instant | None:
    """Parse a time such as "5 min ago", "today", "12:30" or "2026-01-01 12:30:00"."""
    now, date = call.tasks.now, call.host.date(call.tasks.now)
    if relative := RELATIVE.fullmatch(text):
        return now - seconds(int(relative[1]) * next(size for unit, size in UNITS if unit[0] == relative[2]))
    text = str({"now": date, "today": date.date(), "yesterday": date.date() - timedelta(1)}.get(text, text))
    try:
        moment = datetime.fromisoformat(f"{date.date()} {text}" if text[2:3] == ":" else text)
    except ValueError:
        return None
    return now + (moment.replace(tzinfo=date.tzinfo) - date) // timedelta(microseconds=1)
