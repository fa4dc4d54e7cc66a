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

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.catalogue.shapes import PROGRAMS
from k8sarch.cluster import FAULTS, ControllerManager, parse_spec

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


LEADERS: Mapping[str, str | Promise] = {
    "etcd-leader": gettext_lazy("the etcd leader"),
    "scheduler-leader": gettext_lazy("the leading scheduler"),
    "controller-manager-leader": gettext_lazy("the leading controller-manager"),
}
"""Machines named by the process that leads there. The machine may differ between clusters."""


@dataclass(frozen=True, slots=True)
class FaultCommands:
    """The commands of a fault, and its `label` without a full stop: "… lost its power"."""

    lines: list[str]
    label: str


def suggest_fault(lesson: Lesson) -> dict[str, str]:
    """The settings of the first fault in the lesson's experiment, or {}. A fault on the node of a pod is
    left out, because the pod can run on a different machine in each cluster.
    """
    for line in lesson.task.answer if lesson.task else ():
        verb, *words = line.split()
        if verb == "fault":
            values = dict(word.split("=", 1) for word in words[1:])
            where = values.pop("machine", "").strip("{}")
            if not where.startswith("node-of:"):
                return {"fault": words[0], "where": where, **values}
    return {}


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
    return FaultCommands([line], str(PAST_TENSE[fault]) % names)


def fault_fields(name: str) -> list[str]:
    """The settings that a fault needs."""
    fault = next(each for each in FAULTS if each.name == name)
    return [field for field in fault.__dataclass_fields__ if field in ("machine", "process", "controller")]


class ClassFaultForm(forms.Form):
    """Any fault, on a machine or a whole zone."""

    fault = forms.ChoiceField(
        label=gettext_lazy("Fault"), choices=[(fault.name, gettext_lazy(fault.label)) for fault in FAULTS]
    )
    controller = forms.ChoiceField(
        label=gettext_lazy("Controller"),
        required=False,
        choices=[("", "–"), *((name, name) for name in ControllerManager.parts)],
    )

    def __init__(self, data: Mapping[str, Any] | None = None, *, lesson: Lesson) -> None:
        super().__init__(data, initial=suggest_fault(lesson))
        spec = parse_spec(dict(catalogue.current().clusters[lesson.cluster]))
        zones = [(f"zone:{zone}", _("all of zone %(zone)s") % {"zone": zone.upper()}) for zone in "abc"]
        machines = [*spec.worker_names(), *spec.control_plane_names()]
        targets = [("", "–"), *zones[: spec.zones], *((name, name) for name in machines), *LEADERS.items()]
        processes = [*PROGRAMS["cp"], *PROGRAMS["worker"]]
        self.fields["where"] = forms.ChoiceField(label=_("On"), choices=targets, required=False)
        self.fields["process"] = forms.ChoiceField(
            label=_("Process"), choices=[("", "–"), *((name, name) for name in processes)], required=False
        )

    def clean(self) -> dict[str, Any]:
        cleaned_data = super().clean() or {}
        if "fault" in cleaned_data:
            for need, field in (("machine", "where"), ("process", "process"), ("controller", "controller")):
                if need in fault_fields(cleaned_data["fault"]) and not cleaned_data.get(field):
                    self.add_error(field, _("This fault needs a value here."))
        return cleaned_data
