"""The start of etcd."""

from typing import Any

from ..kernel.binary import Invocation
from ..kernel.machine import Machine


def configure(machine: Machine, invocation: Invocation) -> dict[str, Any]:
    invocation.ports = (2379, 2380, 2381)
    return {}
