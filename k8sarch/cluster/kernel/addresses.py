"""The IP addresses of machines."""

NODE_PREFIX = "192.168."


def node_address(machine: str) -> str:
    """Return the address of the machine itself: 192.168.0.3 for worker-3, and 192.168.1.3 for cp-3."""
    role, _, number = machine.rpartition("-")
    return f"{NODE_PREFIX}{int(role == 'cp')}.{number}"
