"""The faults of a story: whether one still lasts, how to end it, and the lesson about it."""

from typing import NamedTuple

from k8sarch.cluster import spoken_name
from k8sarch.sandbox.protocol.rows import Tables

REMOVAL = "removal"  # of a machine, which cannot be undone
REMEDIES = {
    "power_off": "Restore the power of {machine}.",
    "isolate": "Reconnect the cable of {machine}.",
    "slow_link": "Make the network of {machine} fast again.",
    "packet_loss": "End the packet loss of {machine}.",
    "full_disk": "Free the disk of {machine}.",
    "memory_pressure": "Free the memory of {machine}.",
    "clock_ahead": "Correct the clock of {machine}.",
    "clock_behind": "Correct the clock of {machine}.",
    "kill_process": "Start {process} on {machine}.",
    "freeze": "Resume {process} on {machine}.",
    "switch_off": "Switch on {process}.",
    "switch_off_controller": "Switch the controller {controller} on.",
}
# The numbers of lessons: by program, for a program that is off everywhere, and by fault of a worker.
PROCESS_LESSONS = {
    "etcd": "2.2",
    "api-server": "7.2",
    "scheduler": "7.3",
    "controller-manager": "7.3",
    "kubelet": "5.1",
    "runtime": "5.2",
    "kube-proxy": "5.7",
}
SWITCH_LESSONS = PROCESS_LESSONS | {
    "etcd": "2.3",
    "api-server": "1.1",
    "scheduler": "3.1",
    "controller-manager": "4.1",
}
WORKER_LESSONS = {
    "power_off": "6.1",
    "isolate": "6.1",
    REMOVAL: "6.1",
    "memory_pressure": "5.4",
    "full_disk": "6.2",
}
CONTROL_PLANE_LESSON = "7.1"
HEARTBEAT_LESSON = "6.0"
LESSONS = frozenset(
    (*PROCESS_LESSONS.values(), *SWITCH_LESSONS.values(), *WORKER_LESSONS.values())
    + (CONTROL_PLANE_LESSON, HEARTBEAT_LESSON)
)


class Fault(NamedTuple):
    """A fault by its name and settings on a tape."""

    name: str
    machine: str = ""
    process: str = ""
    controller: str = ""

    @property
    def remedy(self) -> str:
        return REMEDIES.get(self.name, "").format_map(self._asdict() | {"process": spoken_name(self.process)})

    def lasts(self, tables: Tables) -> bool:
        """Whether the fault is still there. A command in a terminal can end one, too."""
        if self.name == REMOVAL:
            return self.machine not in tables["machines"] and self.machine in tables["nodes"]
        if self.controller:
            return any(row["part"] for row in tables["switches"].values())
        if not self.machine:
            return self.process in tables["switches"]
        machine = tables["machines"].get(self.machine)
        if machine is None:
            return False
        process = tables["components"].get(f"{self.machine}/{self.process}", {})
        symptoms = {
            "power_off": not machine["power"],
            "isolate": not machine["cable"],
            "slow_link": machine["slow"],
            "kill_process": not process.get("running", True),
            "freeze": process.get("frozen", False),
        }
        return symptoms.get(self.name, self.name in machine.get("impairments", ()))

    def is_in_control_plane(self, tables: Tables) -> bool:
        if self.machine:
            return tables["machines"].get(self.machine, {}).get("role") == "control-plane"
        return self.process not in ("kubelet", "runtime", "kube-proxy")

    def choose_lesson(self, tables: Tables) -> str:
        """Return the number of the lesson about this kind of fault."""
        if not self.machine:
            return SWITCH_LESSONS.get(self.process, SWITCH_LESSONS["controller-manager"])
        if self.process in PROCESS_LESSONS:
            return PROCESS_LESSONS[self.process]
        if self.is_in_control_plane(tables):
            return CONTROL_PLANE_LESSON
        return WORKER_LESSONS.get(self.name, HEARTBEAT_LESSON)


def parse_fault(line: str) -> Fault | None:
    """Return the fault that a line of a tape starts or heals, or None."""
    match line.split():
        case ["fault" | "heal", name, *settings]:
            values = dict(setting.split("=", 1) for setting in settings)
            return Fault(name, *(values.get(key, "") for key in Fault._fields[1:]))
        case ["machine", "remove", machine]:
            return Fault(REMOVAL, machine)
    return None
