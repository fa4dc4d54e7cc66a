"""The faults that a user can inject, one module for each.

A fault acts on machines, network links and processes. It writes no API object and notifies no component: the
components must detect it themselves. FAULTS is in the order of the fault menu.
"""

from .crash_process import CrashProcess
from .fault import Fault, FaultError
from .freeze import Freeze
from .full_disk import FullDisk
from .isolate import Isolate
from .memory_pressure import MemoryPressure
from .packet_loss import PacketLoss
from .power_off import PowerOff
from .slow_link import SlowLink
from .stop_process import StopProcess
from .switch_off import SwitchOff
from .switch_off_controller import SwitchOffController
from .wrong_clock import ClockAhead, ClockBehind

FAULTS: tuple[type[Fault], ...] = (
    PowerOff,
    CrashProcess,
    StopProcess,
    Isolate,
    SlowLink,
    PacketLoss,
    FullDisk,
    MemoryPressure,
    ClockAhead,
    ClockBehind,
    Freeze,
    SwitchOff,
    SwitchOffController,
)

__all__ = ["FAULTS", "Fault", "FaultError", "fault_from"]


def fault_from(name: str, settings: dict[str, str]) -> Fault:
    """Return the fault `name` with its fields parsed from text. Raises FaultError with a helpful message."""
    for kind in FAULTS:
        if kind.name == name:
            return kind.from_settings(settings)
    raise FaultError(f"There is no fault {name!r}. There are: {', '.join(kind.name for kind in FAULTS)}.")
