"""The start of kubelet."""

from typing import Any

from ..installation.configuration import MANIFESTS
from ..kernel.binary import Invocation
from ..kernel.machine import Machine


def configure(machine: Machine, invocation: Invocation) -> dict[str, Any]:
    invocation.ports = (10250, 10248)
    return {"static_pod_path": MANIFESTS}
