"""The URLs at which members of etcd listen.

Source: etcd `client/pkg/types/urls.go`.
"""

import re
from typing import NamedTuple

from ..kernel.addresses import ANY_ADDRESS, LOOPBACK, node_address
from ..kernel.world import World

CLIENT_PORT, PEER_PORT = 2379, 2380
HOST_AND_PORT = re.compile(r"([^/:]*|\[[0-9a-f:]*\]):([0-9]{1,5})")
ALIASES = {"localhost": LOOPBACK, "[::1]": LOOPBACK, "[::]": ANY_ADDRESS, "": ANY_ADDRESS}


class Url(NamedTuple):
    scheme: str
    host: str
    port: int

    def __str__(self) -> str:
        return f"{self.scheme}://{self.host}:{self.port}"


class Listener(NamedTuple):
    """`urls`: those for clients. `version`: such as 3.6.5."""

    urls: tuple[Url, ...]
    version: str

    def url_at(self, ip: str, port: int) -> Url | None:
        return next((url for url in self.urls if url.port == port and url.host in (ip, ANY_ADDRESS)), None)


def parse_url(text: str) -> Url:
    """Parse a URL such as https://127.0.0.1:2379. Raises ValueError with etcd's message."""
    scheme, _, rest = text.strip().partition("://")
    if scheme not in ("http", "https"):
        raise ValueError(f"URL scheme must be http, https, unix, or unixs: {text}")
    if "/" in rest:
        raise ValueError(f"URL must not contain a path: {text}")
    match = HOST_AND_PORT.fullmatch(rest)
    if not match:
        raise ValueError(f'URL address does not have the form "host:port": {text}')
    return Url(scheme, ALIASES.get(match[1], match[1]), int(match[2]))


def url_of(machine: str, port: int) -> str:
    return f"https://{node_address(machine)}:{port}"


def process_at(world: World, url: str) -> str:
    """Return the address of etcd on the control plane machine that a URL names, or ""."""
    try:
        host = parse_url(url).host
    except ValueError:
        return ""
    names = (name for name, machine in world.machines.items() if "etcd" in machine.programs)
    return next((f"{name}/etcd" for name in names if host in (name, node_address(name))), "")
