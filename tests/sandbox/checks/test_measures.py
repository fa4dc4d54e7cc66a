"""What measures and checks read from a history."""

from k8sarch.cluster import Change
from k8sarch.cluster.kernel.facts import ProcessStarted, ProcessStopped
from k8sarch.sandbox.checks.evidence import Evidence
from k8sarch.sandbox.checks.machines import outage_lasted
from k8sarch.sandbox.checks.measures import nobody_noticed_the_outage
from k8sarch.sandbox.checks.pointing import recorded_shape


def test_checks_report_the_actual_outage_duration():
    evidence = Evidence(0, now={"components": {"cp-1/api-server": {}}})
    evidence.take(Change(1, 100_000_000, (), ProcessStopped("cp-1", "api-server")))
    evidence.at = 135_000_000

    so_far = nobody_noticed_the_outage(evidence, "api-server", "30")
    assert so_far and so_far.message == "no request failed in the first 35.0 s of the outage"

    evidence.take(Change(2, 246_000_000, (), ProcessStarted("cp-1", "api-server")))

    whole = nobody_noticed_the_outage(evidence, "api-server", "30")
    assert whole and whole.message == "no request failed in the 146.0 s of the outage"
    assert "146.0 s" in outage_lasted(evidence, 0, "api-server", "30").message


def test_recorded_shape_is_named_by_the_first_such_fact():
    evidence = Evidence(0)
    evidence.take(Change(1, 100_000_000, (), ProcessStopped("worker-1", "kubelet")))
    evidence.take(Change(2, 110_000_000, (), ProcessStopped("worker-2", "kubelet")))

    measured = recorded_shape(evidence, "ProcessStopped", "machines/{machine}", "it stopped on {machine}")

    assert measured and (measured.value, measured.message) == ("machines/worker-1", "it stopped on worker-1")
