"""The names and addresses of this machine, and whether a port is free."""

import socket

from k8sarch.site.env import HOST_NAME

# Reserved for documentation (RFC 5737). Choosing a route to it sends no packet.
UNUSED_REMOTE_ADDRESS = ("192.0.2.1", 9)


def find_own_hosts() -> list[str]:
    """Return the IPv4 addresses, and then the names, under which the local network can reach this machine.
    The list may be empty."""
    name = socket.gethostname().lower()
    hosts = [find_outward_address(), *resolve_name(name), name]
    if "." not in name:
        hosts.append(f"{name}.local")  # Apple computers and most Linux desktops find each other like this
    usable = [host for host in hosts if HOST_NAME.fullmatch(host) and not is_loopback(host)]
    return list(dict.fromkeys(usable))


def is_loopback(host: str) -> bool:
    """Whether `host` refers to the machine on which it is used."""
    return host.startswith("127.") or host.split(".")[0] == "localhost"


def find_outward_address() -> str:
    """Return the IPv4 address that this machine uses to reach others; "" without a network."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
        try:
            probe.connect(UNUSED_REMOTE_ADDRESS)
        except OSError:
            return ""
        return probe.getsockname()[0]


def resolve_name(name: str) -> list[str]:
    """Return the IPv4 addresses of `name`; an empty list if it cannot be resolved."""
    try:
        return sorted({str(entry[4][0]) for entry in socket.getaddrinfo(name, None, socket.AF_INET)})
    except OSError:
        return []


def is_port_free(interface: str, port: int) -> bool:
    """Whether a server could listen on `port` of `interface` now. Raises PermissionError if this user may not
    use the port."""
    with socket.socket(socket.AF_INET, socket.SOCK_STREAM) as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((interface, port))
        except PermissionError:
            raise
        except OSError:
            return False
        return True
