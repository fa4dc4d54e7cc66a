"""The values of `format` in the schema of a custom kind. Kubernetes ignores those that it does not know.

Source: apiextensions-apiserver `pkg/apiserver/validation/formats.go`, kube-openapi `pkg/validation/strfmt`.
"""

import re
from collections.abc import Callable
from datetime import date, datetime
from ipaddress import IPv4Address, IPv6Address, ip_network
from typing import Any

from ..kernel.cost import charge
from .validation import name_problem

HOST_LABEL = r"[A-Za-z0-9](?:[-A-Za-z0-9]{0,61}[A-Za-z0-9])?"
DAY = r"\d{4}-\d\d-\d\d"
UUID = "(?i)[0-9a-f]{{8}}-?[0-9a-f]{{4}}-?{}[0-9a-f]{{3}}-?[0-9a-f]{{4}}-?[0-9a-f]{{12}}"
# format → a pattern, and a function that raises ValueError for the wrong texts that match it
FORMATS: dict[str, tuple[str, Callable[[str], Any]]] = {
    "byte": (r"(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?", str),
    "date": (DAY, date.fromisoformat),
    "datetime": (
        rf"(?i){DAY}T\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)",
        lambda text: datetime.fromisoformat(text.upper()),
    ),
    "duration": (r"[+-]?(?:\d++(?:\.\d++)? *+[a-zA-Zµ]++ *+)++|0", str),
    "email": (r"[^@]+@[^@\s]+", str),
    "hostname": (rf"(?=.{{1,255}}\Z){HOST_LABEL}(?:\.{HOST_LABEL})*", str),
    "uri": (r"(?:[A-Za-z][-+.A-Za-z0-9]*:|/).*", str),
    "ipv4": (r".{7,15}", IPv4Address),
    "ipv6": (r".{2,45}", IPv6Address),
    "cidr": (r".{2,45}/\d{1,3}", lambda text: ip_network(text, strict=False)),
    "mac": (r"(?i)[0-9a-f]{2}(?:[-:][0-9a-f]{2}){5,19}|[0-9a-f]{4}(?:\.[0-9a-f]{4}){2,9}", str),
    "hexcolor": (r"(?i)#?(?:[0-9a-f]{3}){1,2}", str),
    "uuid": (UUID.format("[0-9a-f]"), str),
    **{f"uuid{version}": (UUID.format(version), str) for version in "345"},
}
NAME_RULES = {"k8sshortname": "label", "k8slongname": "subdomain"}


def has_format(text: str, format: str) -> bool:
    """Whether a text has the format. Raises TooExpensive."""
    name = format.replace("-", "")
    if name in NAME_RULES:
        return name_problem(text, NAME_RULES[name], "") is None
    if name not in FORMATS:
        return True
    charge(5 + len(text) // 50)
    pattern, parse = FORMATS[name]
    try:
        return re.fullmatch(pattern, text) is not None and parse(text) is not None
    except ValueError:
        return False
