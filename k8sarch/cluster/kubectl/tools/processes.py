"""The processes of a machine."""

from ...runtime.shell.call import Call
from ..host import host_of


def killall(call: Call) -> int:
    """killall and pkill: end programs of the control plane, which then start again"""
    machine = host_of(call).machine
    world, status = machine.world, 0
    because = world.because
    for name in [word for word in call.arguments if not word.startswith("-")]:
        process = machine.process_of(name)
        if process not in machine.components:
            status = call.print_error(f"{name}: no process found")
            continue
        machine.terminate(process)
        world.because = because
    return status
