"""The start of kube-scheduler."""

from typing import Any

from ..kernel.binary import Invocation
from ..kernel.machine import Machine


def configure(machine: Machine, invocation: Invocation) -> dict[str, Any]:
    invocation.ports = (10259,)
    return {}
