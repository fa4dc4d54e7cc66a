"""Evidence for checks is bounded, and one kind of change cannot evict the others."""

from k8sarch.cluster import Change
from k8sarch.cluster.kernel.facts import MachineCameUp, MachineWentDown
from k8sarch.cluster.outside.facts import RequestFailed
from k8sarch.sandbox.checks.evidence import CHANGES_KEPT, CHANGES_SIZE_MAX, Evidence


def test_flood_of_failed_requests_evicts_no_other_evidence():
    failed = RequestFailed(**dict.fromkeys(RequestFailed.__dataclass_fields__, ""))
    evidence = Evidence(0)

    evidence.take(Change(1, 1, (), MachineWentDown("worker-2")))
    for number in range(2, CHANGES_KEPT + 50):
        evidence.take(Change(number, number, (), failed))
    evidence.take(Change(CHANGES_KEPT + 50, CHANGES_KEPT + 50, (), MachineCameUp("worker-2")))

    assert [len(evidence.of(kind)) for kind in (MachineWentDown, MachineCameUp)] == [1, 1]
    assert evidence.of(RequestFailed)[-1].number == CHANGES_KEPT + 49
    assert len(evidence.changes) <= CHANGES_KEPT


def test_large_changes_do_not_evict_changes_of_another_kind():
    failed = RequestFailed(**dict.fromkeys(RequestFailed.__dataclass_fields__, ""))
    evidence = Evidence(0)

    evidence.take(Change(1, 1, (), MachineWentDown("worker-2"), 100))
    for number in range(2, 60):
        evidence.take(Change(number, number, (), failed, CHANGES_SIZE_MAX // 20))

    assert [len(evidence.of(MachineWentDown)), evidence.of(RequestFailed)[-1].number] == [1, 59]
    assert evidence.size <= CHANGES_SIZE_MAX * 1.1
