"""The start of kindnetd."""

from typing import Any

from ..cni.configuration import CNI_FILE, cni_configuration
from ..kernel.binary import Invocation, StartError
from ..kernel.files import FileFault
from ..kernel.machine import Machine


def configure(machine: Machine, invocation: Invocation) -> dict[str, Any]:
    """Write the configuration of the pod network."""
    try:
        invocation.files.write(CNI_FILE, cni_configuration(machine.name))
    except FileFault as error:
        raise StartError(f"panic: open {CNI_FILE}: {str(error).lower()}", 2) from None
    return {}
