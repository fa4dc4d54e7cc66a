"""ipmitool: asks the management controller of a machine, which has a network and a power supply of its own.

Simplified: it can only tell whether the machine has power. The controller of worker-2 is called worker-2-bmc.
"""

from ...shell.call import Call
from ...shell.dialects import LETTERS_ONLY
from ...shell.options import Programs
from ..host import host_of

CONTROLS = {"on": "Up/On", "off": "Down/Off", "cycle": "Cycle", "reset": "Reset", "soft": "Soft"}
PROGRAMS = Programs()


@PROGRAMS.register(
    "ipmitool",
    "-E -v -C= -f= -H= -I= -L= -p= -P= -U= -y=",
    lacks="-46AaBbcDdeghKklmNOoRSTtVYz",
    dialect=LETTERS_ONLY,
)
def ipmitool(call: Call) -> int:
    """ipmitool"""
    options, words = call.options, call.operands
    name, is_controller, _ = options.get("H", "").partition("-bmc")
    machine = host_of(call).terminal.world.machines.get(name)
    if not is_controller or machine is None or machine.role == "outside":
        call.tasks.write(call.task, 2, "Error: Unable to establish IPMI v2 / RMCP+ session\n")
        return 1
    match words:
        case ["chassis", "power", "status"] | ["power", "status"]:
            call.print(f"Chassis Power is {'on' if machine.power else 'off'}\n")
            return 0
        case [*_, "power", control] if control in CONTROLS:
            call.print(
                f"Set Chassis Power Control to {CONTROLS[control]} failed: Insufficient privilege level\n"
            )
            return 1
    return call.print_error("here, only `chassis power status` works")
