"""The versions of Kubernetes that can be installed.

Simplified: you can install the newest three minor versions of Kubernetes, and their version skew rules apply.
But the API and the behaviour of all components are always those of the newest, and all three use the same
etcd and CoreDNS.
"""

import re
from typing import NamedTuple

from ..api.schema import RELEASE

VERSION = re.compile(r"v?(\d{1,4})\.(\d{1,4})\.(\d{1,4})", re.ASCII)
OLDER_PATCHES = 3  # of each earlier minor version


class Version(NamedTuple):
    major: int
    minor: int
    patch: int

    def __str__(self) -> str:
        return f"{self.series}.{self.patch}"

    @property
    def series(self) -> str:
        return f"v{self.major}.{self.minor}"


def parse_version(text: str) -> Version:
    """Raises ValueError."""
    if not (found := VERSION.fullmatch(text)):
        raise ValueError(f'could not parse "{text[:40]}" as version')
    return Version(*map(int, found.groups()))


NEWEST = parse_version(RELEASE)
VERSIONS = (  # the oldest first
    *(Version(1, NEWEST.minor - age, patch) for age in (2, 1) for patch in range(OLDER_PATCHES)),
    NEWEST,
)
SERIES = tuple(dict.fromkeys(each.series for each in VERSIONS))
LATEST_PATCHES = tuple({each.series: str(each) for each in VERSIONS}.values())
