"""The promise of three control plane machines: one fault, on any machine, does not harm the others.

While the fault lasts, no pod on another node is evicted. After the time that the real timers allow, the other
nodes are Ready, and a new Deployment becomes ready. `tests/support/invariants/availability.py` has the times,
and the exceptions that a real cluster shares.
"""

from dataclasses import dataclass, field, fields

import pytest

from k8sarch.cluster import FAULTS, Cluster, ClusterSpec, ObjectStored, condition_status
from k8sarch.cluster.commands import parse_command
from k8sarch.cluster.kernel.clock import Duration, minutes, seconds
from tests.support.clusters import started_cluster
from tests.support.invariants.availability import DEPLOYED_WITHIN, EXCEPTIONS, SETTLED_WITHIN
from tests.support.sampling import mark_slow, sample

SPEC = ClusterSpec(control_planes=3, workers=2, zones=1, seed=9, rate=0)
START = seconds(40)
DURATION = minutes(7)  # longer than the grace period of a node and the toleration of its pods
NODE_PROCESSES = ("kubelet", "runtime", "kube-proxy", "network-plugin")
CONTROL_PLANE_PROCESSES = ("etcd", "api-server", "scheduler", "controller-manager", *NODE_PROCESSES)
LEADER = "cp-1"  # of etcd and of both Leases, with this seed


def list_faults() -> list[str]:
    """Return every fault of one machine or process, such as "freeze machine=cp-1 process=etcd"."""
    lines = []
    for machine in (*SPEC.control_plane_names(), *SPEC.worker_names()):
        processes = CONTROL_PLANE_PROCESSES if machine.startswith("cp-") else NODE_PROCESSES
        for fault in FAULTS:
            settings = [setting.name for setting in fields(fault)]
            if settings == ["machine"]:
                lines.append(f"{fault.name} machine={machine}")
            elif settings == ["machine", "process"]:
                lines += [f"{fault.name} machine={machine} process={process}" for process in processes]
    return lines


@dataclass
class Outcome:
    """`unready_until`: how long after the fault another node was last not Ready. `evicted`: pods of other
    nodes. `is_deployed`: whether a Deployment that was created after SETTLED_WITHIN became ready in time."""

    unready_until: Duration = 0
    evicted: list[str] = field(default_factory=list)
    is_deployed: bool = False

    @property
    def keeps_promise(self) -> bool:
        return self.unready_until <= SETTLED_WITHIN and not self.evicted and self.is_deployed


def play_fault(fault: str) -> Outcome:
    cluster, outcome = started_cluster(SPEC, START), Outcome()
    machine = fault.split()[1].removeprefix("machine=")
    cluster.execute(parse_command(f"fault {fault}"))
    unready: set[str] = set()
    for elapsed in range(seconds(5), DURATION + 1, seconds(5)):
        cluster.run(START + elapsed)
        for fact in take_writes(cluster):
            if fact.resource == "nodes" and fact.name != machine:
                is_ready = condition_status(fact.document, "Ready") == "True"
                unready = unready - {fact.name} if is_ready else unready | {fact.name}
            elif fact.resource == "pods" and "deletionTimestamp" in fact.document["metadata"]:
                outcome.evicted += [fact.name] if fact.document["spec"].get("nodeName") != machine else []
            elif (fact.resource, fact.name) == ("deployments", "new"):
                is_ready = fact.document.get("status", {}).get("readyReplicas") == 2
                outcome.is_deployed |= is_ready and elapsed <= SETTLED_WITHIN + DEPLOYED_WITHIN
        if unready:
            outcome.unready_until = elapsed
        if elapsed == SETTLED_WITHIN:
            cluster.execute(parse_command("kubectl create deployment new --image=nginx --replicas=2"))
    return outcome


def take_writes(cluster: Cluster) -> list[ObjectStored]:
    return [change.fact for change in cluster.take_changes() if isinstance(change.fact, ObjectStored)]


QUICK = [f"kill_process machine={LEADER} process=etcd", f"freeze machine={LEADER} process=api-server"]
SLOW = [line for line in list_faults() if line not in QUICK]


@pytest.mark.parametrize("fault", [*QUICK, *mark_slow(sample(SLOW, every=17))])
def test_one_fault_does_not_harm_the_other_nodes(fault):
    outcome = play_fault(fault)

    is_exception = fault.split()[0] in EXCEPTIONS and "machine=cp-" in fault
    assert outcome.keeps_promise or is_exception, outcome
