"""Formats the rules of iptables-save as `iptables -L -n` does.

Source: iptables(8) and iptables-extensions(8).
"""

import re
from collections import Counter

from ...kernel.cost import charge

RULE = re.compile(r"(! )?(?:-s (\S+) )?(?:-d (\S+) )?(?:-p (\S+) )?(.*)-j (\S+) ?(.*)")
ROW = "{:10} {:4} {:3} {:20} {:20} {}"
WORDING = {
    r'-m comment --comment "(.*)"': r"/* \1 */",
    "-m conntrack --": "",
    "-m addrtype --": "ADDRTYPE match ",
    "-m mark ! --mark": "mark match !",
    "-m recent --set": "recent: SET",
    "-m recent --rcheck": "recent: CHECK",
    r"--name (\S+) --mask (\S+) --rsource": r"name: \1 side: source mask: \2",
    "--seconds": "seconds:",
    "--dport ": "dpt:",
    "--to-destination ": "to:",
    r"--set-xmark (\w+)/0x0": r"MARK xor \1",
    r"--set-xmark (\w+)/\1": r"MARK or \1",
    "(^| )(-m |--)": r"\1",
}


def list_chains(table: dict[str, list[str]], chains: list[str], is_numbered: bool) -> list[str]:
    references = Counter(rule.rpartition("-j ")[2] for rules in table.values() for rule in rules)
    lines = []
    for chain in chains:
        note = f"{references[chain]} references" if chain.startswith("KUBE-") else "policy ACCEPT"
        rows = [
            ROW.format("target", "prot", "opt", "source", "destination", ""),
            *map(format_rule, table[chain]),
        ]
        if is_numbered:
            rows = [f"{number or 'num':<4} {row}" for number, row in enumerate(rows)]
        lines += ["", f"Chain {chain} ({note})", *map(str.rstrip, rows)]
    return lines[1:]


def format_rule(rule: str) -> str:
    charge(30)
    found = RULE.fullmatch(rule)
    assert found, "every rule has a target"
    negated, source, destination, protocol, matches, target, arguments = found.groups("")
    details = matches + arguments
    for pattern, replacement in WORDING.items():
        details = re.sub(pattern, replacement, details)
    source, destination = (each.removesuffix("/32") or "0.0.0.0/0" for each in (source, destination))
    return ROW.format(target, protocol or "all", "--", negated.strip() + source, destination, details)
