"""The transitions of a stored object: what one revision changed, as data.

Logic matches transitions, and never their words. The words follow "stored pod web-1: " in a sentence. The
digest of the journal includes them.
"""

from dataclasses import dataclass

from ..api.errors import shortened
from ..kernel.journal import Fact


class Transition:
    """One difference between two revisions of an object. Subclasses are frozen dataclasses with slots."""

    __slots__ = ()
    __reduce__ = Fact.__reduce__

    def describe(self) -> str:
        """Return the transition in a few words."""
        raise NotImplementedError


Transitions = tuple[Transition, ...]  # empty if nothing notable changed


def describe_transitions(transitions: Transitions) -> str:
    return shortened(", ".join([transition.describe() for transition in transitions])) or "changed"


# All kinds


@dataclass(frozen=True, slots=True)
class Created(Transition):
    """`node`: of a pod that is created with one. `address`: the cluster IP of a Service."""

    node: str = ""
    address: str = ""

    def describe(self) -> str:
        if self.node:
            return f"created on {self.node}"
        return f"created at {self.address}" if self.address else "created"


@dataclass(frozen=True, slots=True)
class MarkedForDeletion(Transition):
    grace_seconds: int = 0

    def describe(self) -> str:
        grace = f", {self.grace_seconds} s of grace" if self.grace_seconds else ""
        return f"marked for deletion{grace}"


@dataclass(frozen=True, slots=True)
class Removed(Transition):
    def describe(self) -> str:
        return "gone for good"


@dataclass(frozen=True, slots=True)
class Remark(Transition):
    """A change that is only shown to people. If logic has to know of it, give it a class of its own."""

    text: str

    def describe(self) -> str:
        return self.text


# Pods


@dataclass(frozen=True, slots=True)
class Bound(Transition):
    node: str

    def describe(self) -> str:
        return f"bound to {self.node}"


@dataclass(frozen=True, slots=True)
class PhaseChanged(Transition):
    """The new phase of a pod, a PersistentVolume or a PersistentVolumeClaim."""

    phase: str

    def describe(self) -> str:
        return self.phase


@dataclass(frozen=True, slots=True)
class ReadyChanged(Transition):
    """A pod became ready or stopped being so, or it entered a new phase and is ready."""

    is_ready: bool

    def describe(self) -> str:
        return "ready" if self.is_ready else "not ready"


@dataclass(frozen=True, slots=True)
class StatusChanged(Transition):
    """Only a detail of a pod's status changed."""

    def describe(self) -> str:
        return "status changed"


# Nodes


@dataclass(frozen=True, slots=True)
class ConditionChanged(Transition):
    type: str
    status: str

    def describe(self) -> str:
        return f"{self.type} is {self.status}"


@dataclass(frozen=True, slots=True)
class CordonChanged(Transition):
    is_cordoned: bool

    def describe(self) -> str:
        return "cordoned" if self.is_cordoned else "uncordoned"


@dataclass(frozen=True, slots=True)
class TaintChanged(Transition):
    """`taint`: key, or key=value."""

    taint: str
    effect: str
    is_added: bool

    def describe(self) -> str:
        return f"{'tainted' if self.is_added else 'no longer tainted'} {self.taint}:{self.effect}"


@dataclass(frozen=True, slots=True)
class AttachmentChanged(Transition):
    """A node has more or fewer attached volumes."""

    is_attached: bool

    def describe(self) -> str:
        return "volume attached" if self.is_attached else "volume detached"


@dataclass(frozen=True, slots=True)
class VolumeUseChanged(Transition):
    """A node uses more or fewer volumes."""

    is_in_use: bool

    def describe(self) -> str:
        return "volume in use" if self.is_in_use else "volume released"


# Workloads and volumes


@dataclass(frozen=True, slots=True)
class Scaled(Transition):
    before: int
    after: int

    def describe(self) -> str:
        return f"scaled from {self.before} to {self.after}"


@dataclass(frozen=True, slots=True)
class TemplateChanged(Transition):
    def describe(self) -> str:
        return "a new template"


@dataclass(frozen=True, slots=True)
class Attached(Transition):
    """The driver has carried out a VolumeAttachment."""

    def describe(self) -> str:
        return "attached"
