"""Assigns pod addresses. Each node has its own /24 range of the pod network.

A worker is named worker-N, and N is the third part of its pods' addresses. cp-1 has 0 there, cp-2 has
252, and so on. As in the CNI plugin host-local,
addresses are given in ascending order and start again at the end of the range, so that a released address is
reused as late as possible.

Source: flannel's default pod network 10.244.0.0/16 with a /24 for each node; the CNI plugin host-local.

Simplified: the pod addresses of worker-3 are always in 10.244.3.0/24. In a real cluster, the controller
manager gives each node the next free range.
"""

import re
from collections.abc import Collection

from ..kernel.addresses import NODE_PREFIX as NODE_PREFIX
from ..kernel.addresses import node_address as node_address

POD_PREFIX = "10.244."
WORKER_NUMBER_MAX = 250
MACHINE_NAME = re.compile(r"(worker|cp)-[1-9][0-9]{0,2}")
DNS_SERVER = "10.96.0.10"  # the cluster IP of the Service kube-dns, as kubeadm chooses it
UPSTREAM_DNS = f"{NODE_PREFIX}0.254"  # the DNS server of the machines
FIRST = 2  # .1 is the node's bridge
LAST = 254
ROLES = {"0": "worker", "1": "cp"}  # by the third part of a node's address
CONTROL_PLANE_RANGES = {"0": "cp-1", **{str(WORKER_NUMBER_MAX + each): f"cp-{each}" for each in range(2, 6)}}


class AddressesExhausted(Exception):
    """All addresses of the node's range are in use."""


def number_of(machine: str) -> int:
    """Return the number of a machine's pod range: 3 for worker-3."""
    role, _, number = machine.rpartition("-")
    if role != "cp":
        return int(number)
    return 0 if number == "1" else WORKER_NUMBER_MAX + int(number)


def pod_range(machine: str) -> str:
    """Return the pod range of a machine: 10.244.3.0/24 for worker-3."""
    return f"{POD_PREFIX}{number_of(machine)}.0/24"


def find_free_range(node: str, used: Collection[str]) -> str | None:
    """Return a pod range for a node, or None if all are used.

    A node that has the name of a machine gets that machine's range. Any other gets the highest free one.
    """
    own = [node] if MACHINE_NAME.fullmatch(node) and number_of(node) <= 255 else []
    machines = [*own, *(f"worker-{number}" for number in range(WORKER_NUMBER_MAX, 0, -1))]
    return next((cidr for cidr in map(pod_range, machines) if cidr not in used), None)


def external_address(cluster_ip: str) -> str:
    """Return the address of the load balancer of a Service: 172.16.3.7 for 10.96.3.7; empty without one."""
    if not cluster_ip.startswith("10."):
        return ""
    _, second, rest = cluster_ip.split(".", 2)
    return f"172.{16 + int(second) % 16}.{rest}"


def machine_of(address: str) -> str:
    """Return the machine of a pod's or a node's address: worker-3 for 10.244.3.7. It need not exist."""
    parts = address.split(".", 3)
    if address.startswith(NODE_PREFIX):
        return f"{ROLES.get(parts[2], 'machine')}-{parts[-1]}"
    return CONTROL_PLANE_RANGES.get(parts[2]) or f"worker-{parts[2]}"


def address_after(machine: str, last: int, taken: Collection[str]) -> tuple[str, int]:
    """Return the next free pod address of the machine, and its last number.

    `last`: the last number of the previous address, 0 at first. `taken`: the addresses in use. Raises
    AddressesExhausted.
    """
    prefix = f"{POD_PREFIX}{number_of(machine)}."
    count = LAST - FIRST + 1
    begin = max(last - FIRST + 1, 0)
    for step in range(count):
        number = FIRST + (begin + step) % count
        address = prefix + str(number)
        if address not in taken:
            return address, number
    raise AddressesExhausted(f"all {count} addresses of {pod_range(machine)} are in use")
