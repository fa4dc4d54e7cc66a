"""The start of containerd."""

from typing import Any

from ..cni.configuration import CNI_FOLDER
from ..kernel.binary import Invocation
from ..kernel.machine import Machine


def configure(machine: Machine, invocation: Invocation) -> dict[str, Any]:
    return {"cni_folder": CNI_FOLDER}
