"""Lets a learner make the decisions of a component, in the `rounds` of a cluster with a `role`.

The process keeps its watches and its credentials, but decides nothing. Each move sends a real request through
it, and is compared with what its own code would have done.
"""

from .etcd import EtcdRole
from .kubelet import KubeletRole
from .replicaset import ReplicaSetRole
from .role import Role
from .scheduler import SchedulerRole

ROLES: dict[str, type[Role]] = {
    role.name: role for role in (SchedulerRole, ReplicaSetRole, KubeletRole, EtcdRole)
}
SENTENCES = {"start": "You started round {}", "wait": "You chose to do nothing"} | {
    verb: sentence for role in ROLES.values() for verb, sentence in role.sentences.items()
}
