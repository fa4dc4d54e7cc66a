"""systemctl on a worker: tells whether a service runs.

Simplified: it knows kubelet and containerd, and starts and stops nothing.
"""

from ...runtime.shell.call import Call
from ..host import host_of

NOT_RUNNING, NO_SUCH_UNIT = 3, 4  # exit codes
UNITS = {  # service → (process, description)
    "kubelet": ("kubelet", "kubelet: The Kubernetes Node Agent"),
    "containerd": ("runtime", "containerd container runtime"),
}


def systemctl(call: Call) -> int:
    """systemctl"""
    _, words = call.options("nop")
    verb, name = (*words, "", "")[:2]
    name = name.removesuffix(".service")
    if name not in UNITS:
        call.tasks.write(call.task, 2, f"Unit {name}.service could not be found.\n")
        return NO_SUCH_UNIT
    process, description = UNITS[name]
    runs = process in host_of(call).machine.components
    if verb == "is-active":
        call.print("active\n" if runs else "failed\n")
    elif verb == "status":
        state = "active (running)" if runs else "failed (Result: signal)"
        call.print(f"{'●' if runs else '×'} {name}.service - {description}\n     Active: {state}\n")
    else:
        message = f"Failed to {verb} {name}.service: Interactive authentication required.\n"
        call.tasks.write(call.task, 2, message)
        return 1
    return 0 if runs else NOT_RUNNING
