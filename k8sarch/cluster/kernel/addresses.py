"""The IP addresses of machines."""

NODE_PREFIX = "192.168."
LOOPBACK = "127.0.0.1"
ANY_ADDRESS = "0.0.0.0"  # noqa: S104 - only simulated processes bind to it


def node_address(machine: str) -> str:
    """Return the address of the machine itself: 192.168.0.3 for worker-3, and 192.168.1.3 for cp-3."""
    role, _, number = machine.rpartition("-")
    return f"{NODE_PREFIX}{int(role == 'cp')}.{number}"
