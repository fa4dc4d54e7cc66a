"""Faults for the whole class: the form, the commands for a tape, and their description.

`zone=` instead of `machine=` means every machine of that zone, and `machine={etcd-leader}` the machine with
the etcd leader. Each cluster resolves these when the fault happens.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from django import forms
from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from courses.catalogue.lesson import Lesson
from courses.catalogue.shapes import PROGRAMS
from courses.limits import CLASS_FAULT_SECONDS_MAX
from k8sarch.cluster import FAULTS, ClusterSpec, ControllerManager

PAST_TENSE: Mapping[str, str | Promise] = {
    "power_off": gettext_lazy("%(where)s lost its power"),
    "crash_process": gettext_lazy("%(process)s on %(where)s crashed"),
    "kill_process": gettext_lazy("%(process)s on %(where)s was stopped"),
    "isolate": gettext_lazy("the network cable of %(where)s was pulled"),
    "slow_link": gettext_lazy("the network of %(where)s became slow"),
    "packet_loss": gettext_lazy("the network of %(where)s began to lose packets"),
    "full_disk": gettext_lazy("the disk of %(where)s became full"),
    "memory_pressure": gettext_lazy("the memory of %(where)s was used up"),
    "clock_ahead": gettext_lazy("the clock of %(where)s jumped ahead"),
    "clock_behind": gettext_lazy("the clock of %(where)s jumped back"),
    "freeze": gettext_lazy("%(process)s on %(where)s froze"),
    "switch_off": gettext_lazy("%(process)s was switched off everywhere"),
    "switch_off_controller": gettext_lazy("the %(controller)s controller was switched off"),
}


IMPERATIVE: Mapping[str, str | Promise] = {
    "power_off": gettext_lazy("Cut the power of %(where)s"),
    "crash_process": gettext_lazy("Crash %(process)s on %(where)s"),
    "kill_process": gettext_lazy("Stop %(process)s on %(where)s"),
    "isolate": gettext_lazy("Pull the network cable of %(where)s"),
    "slow_link": gettext_lazy("Slow down the network of %(where)s"),
    "packet_loss": gettext_lazy("Drop packets of %(where)s"),
    "full_disk": gettext_lazy("Fill the disk of %(where)s"),
    "memory_pressure": gettext_lazy("Use up the memory of %(where)s"),
    "clock_ahead": gettext_lazy("Set the clock of %(where)s ahead"),
    "clock_behind": gettext_lazy("Set the clock of %(where)s back"),
    "freeze": gettext_lazy("Freeze %(process)s on %(where)s"),
    "switch_off": gettext_lazy("Switch off %(process)s everywhere"),
    "switch_off_controller": gettext_lazy("Switch off the %(controller)s controller"),
}
"""The labels of buttons. PAST_TENSE describes the fault afterwards."""

LEADERS: Mapping[str, str | Promise] = {
    "etcd-leader": gettext_lazy("the etcd leader"),
    "scheduler-leader": gettext_lazy("the leading scheduler"),
    "controller-manager-leader": gettext_lazy("the leading controller-manager"),
}
"""Machines named by the process that leads there. The machine may differ between clusters."""


@dataclass(frozen=True, slots=True)
class FaultCommands:
    """The commands of a fault with two descriptions without a full stop: `message` as on a button ("Cut the
    power of …"), and `label` for afterwards ("… lost its power").
    """

    lines: list[str]
    message: str
    label: str


@dataclass(frozen=True, slots=True)
class FaultButton:
    """A fault with its own button. `message` is the label."""

    name: str
    message: str
    settings: dict[str, str]


def fault_buttons(lesson: Lesson) -> list[FaultButton]:
    """The faults of the lesson's experiment, in order. A lesson may have none. A fault on the node of a pod
    has no button, because the pod can run on a different machine in each cluster.
    """
    buttons: list[FaultButton] = []
    for line in lesson.task.answer if lesson.task else ():
        verb, *words = line.split()
        if verb != "fault":
            continue
        fault = words[0]
        values = dict(word.split("=", 1) for word in words[1:])
        where = values.pop("machine", "").strip("{}")
        if where.startswith("node-of:"):
            continue
        message = str(IMPERATIVE[fault]) % {**values, "where": LEADERS.get(where, where)}
        buttons.append(
            FaultButton(f"fault-{len(buttons) + 1}", message, {"fault": fault, "where": where, **values})
        )
    return buttons


def build_fault(settings: Mapping[str, Any]) -> FaultCommands:
    """Build a fault from its settings: `fault`, and `where` ("zone:b" or a machine), `process` and
    `controller` if it needs them.
    """
    fault, where = settings["fault"], settings.get("where", "")
    zone = where.removeprefix("zone:") if where.startswith("zone:") else ""
    values = {
        "machine": where,
        "process": settings.get("process", ""),
        "controller": settings.get("controller", ""),
    }
    needs = [name for name in values if name in fault_fields(fault)]
    if where in LEADERS:
        values["machine"] = f"{{{where}}}"
    words = [f"{name}={values[name]}" for name in needs]
    if zone and "machine" in needs:
        words[needs.index("machine")] = f"zone={zone}"
    target = _("zone %(zone)s") % {"zone": zone.upper()} if zone else LEADERS.get(where, where)
    names = {**values, "where": target}
    line = " ".join(["fault", fault, *words])
    return FaultCommands([line], str(IMPERATIVE[fault]) % names, str(PAST_TENSE[fault]) % names)


def fault_fields(name: str) -> list[str]:
    """The settings that a fault needs."""
    fault = next(each for each in FAULTS if each.name == name)
    return [field for field in fault.__dataclass_fields__ if field in ("machine", "process", "controller")]


class ClassFaultForm(forms.Form):
    """Any fault, on a machine or a whole zone, at a given time or the next one that no cluster has passed."""

    fault = forms.ChoiceField(choices=[(fault.name, gettext_lazy(fault.label)) for fault in FAULTS])
    controller = forms.ChoiceField(
        required=False, choices=[("", "–"), *((name, name) for name in ControllerManager.parts)]
    )
    at = forms.FloatField(
        required=False,
        min_value=1,
        max_value=CLASS_FAULT_SECONDS_MAX,
        error_messages={
            "max_value": gettext_lazy("This is later than a cluster can run. Enter the time in seconds."),
        },
    )
    leaves_out = forms.BooleanField(required=False)

    def __init__(self, *args: Any, spec: ClusterSpec, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        zones = [(f"zone:{zone}", _("all of zone %(zone)s") % {"zone": zone.upper()}) for zone in "abc"]
        machines = [*spec.worker_names(), *spec.control_plane_names()]
        targets = [("", "–"), *zones[: spec.zones], *((name, name) for name in machines), *LEADERS.items()]
        processes = [*PROGRAMS["cp"], *PROGRAMS["worker"]]
        self.fields["where"] = forms.ChoiceField(choices=targets, required=False)
        self.fields["process"] = forms.ChoiceField(
            choices=[("", "–"), *((name, name) for name in processes)], required=False
        )

    def clean(self) -> dict[str, Any]:
        cleaned_data = super().clean() or {}
        if "fault" in cleaned_data:
            for need, field in (("machine", "where"), ("process", "process"), ("controller", "controller")):
                if need in fault_fields(cleaned_data["fault"]) and not cleaned_data.get(field):
                    self.add_error(field, _("This fault needs a value here."))
        return cleaned_data

    @property
    def at_microseconds(self) -> int | None:
        """The requested time, or None."""
        at = self.cleaned_data.get("at")
        return None if at is None else round(at * 1_000_000)
