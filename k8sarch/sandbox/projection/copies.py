"""What each member of etcd stores, as far as facts tell it. The table `copies` shows it.

A member is current while it responds, has a leader, and has the same history as the record. From the instant
at which it loses one of these, it keeps the pods that the record had then.

No fact tells what is in a snapshot or in an earlier data directory. A member that starts from one keeps the
pods that it had, until an API server has read its data. Nor does a fact tell which messages a slow or lossy
network has delivered: such a member counts as current until it loses its leader.
"""

from dataclasses import dataclass, field

from k8sarch.sandbox.protocol.rows import StoredPod


@dataclass(slots=True)
class Copy:
    leader: str = ""  # the address of the member that it follows, or its own
    history: int = 0  # the number of the change that replaced its data, or those of its leader
    pods: dict[str, StoredPod] | None = None  # None while it is current


@dataclass(slots=True)
class Copies:
    members: dict[str, Copy] = field(default_factory=dict)  # those that have ever run, by address
    history: int = 0  # of the record
    are_current: bool = True  # all of them; a write then needs no work
