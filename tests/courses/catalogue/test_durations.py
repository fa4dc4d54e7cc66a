"""The durations in the texts of lessons. Here those in the sources are compared with the simulated cluster,
and in `tests/content/test_lessons.py` all others with the run of their lesson.
"""

import pytest

from courses import catalogue
from courses.catalogue.durations import durations_in, find_unproven, numbers_in
from k8sarch.cluster.api.pod_spec import POD_DEFAULTS, PROBE_DEFAULTS
from k8sarch.cluster.api.resources.admissionpolicy import with_defaults
from k8sarch.cluster.api.resources.deployment import Deployment
from k8sarch.cluster.apiserver.flow_control import dispatcher
from k8sarch.cluster.apiserver.settings import TOLERATION_SECONDS
from k8sarch.cluster.client import client
from k8sarch.cluster.client.leader_election import (
    LEASE_DURATION,
    RENEW_DEADLINE,
    RETRY_PERIOD,
    ElectionSettings,
)
from k8sarch.cluster.cni import dataplane
from k8sarch.cluster.controllers import (
    attach_detach,
    horizontal_pod_autoscaler,
    job,
    node_lifecycle,
    runner,
    scaling_rules,
)
from k8sarch.cluster.etcd import raft
from k8sarch.cluster.kubectl.verbs import drain
from k8sarch.cluster.kubelet import back_off, node_heartbeat, volumes
from k8sarch.cluster.outside import load_balancer
from k8sarch.cluster.outside.shop import shop_objects
from k8sarch.cluster.runtime import containers, cpu_time, lookups
from k8sarch.cluster.runtime.images.db import DB
from k8sarch.cluster.runtime.images.slow_start import SLOW_START
from k8sarch.cluster.terminal import terminal as kubectl

SECOND = 1_000_000
GRACE, PROBE = POD_DEFAULTS["terminationGracePeriodSeconds"], PROBE_DEFAULTS
WEB_PROBE = shop_objects()[-1]["spec"]["template"]["spec"]["containers"][0]["readinessProbe"]
ELECTION = raft.ELECTION_TIMEOUT
CPU = cpu_time.CpuTime(limit=200)
JITTER_MAX = ElectionSettings().jitter_max
REPLACED = node_lifecycle.MONITOR_GRACE_PERIOD + TOLERATION_SECONDS * SECOND


def s(duration: int) -> str:
    return f"{duration / SECOND:g} s"


def ms(duration: int) -> str:
    return f"{duration // 1_000} ms"


def minutes(duration: int) -> str:
    return f"{duration // SECOND // 60} minute"


def doubled(duration: int) -> str:
    return ", ".join(s(duration << turn) for turn in range(3))


# What the sources say, with the numbers of the simulated cluster.
STATEMENTS = (
    f"a grace period of {GRACE} s",
    f"After a pause of 5 s, {GRACE - 5} s are left",
    f"the pauses are {doubled(back_off.FIRST)} and so on, up to {s(back_off.MAX)}",
    f"the pauses are {doubled(job.BACK_OFF_FIRST)} and so on",
    f"begin again after {minutes(2 * back_off.MAX)}s without a failure",
    f"progressDeadlineSeconds is {Deployment.progress_deadline_seconds.default} s",
    f"a heartbeat every {ms(raft.HEARTBEAT_PERIOD)}",
    f"an election after {ELECTION / SECOND} to {2 * ELECTION / SECOND} s without one",
    f"a new leader after {ELECTION // SECOND} to {2 * ELECTION // SECOND} s without a heartbeat",
    f"a kubelet renews its Lease every {s(node_heartbeat.LEASE_PERIOD)}",
    f"The node controller looks every {s(node_lifecycle.MONITOR_PERIOD)}",
    f"waits {s(node_lifecycle.MONITOR_GRACE_PERIOD)} for a sign of life (since v1.32, before that 40 s)",
    f"the controller looks again every {s(runner.KEPT_PAUSE)}",
    f"by default every {PROBE['periodSeconds']} s",
    f"time-out of {PROBE['timeoutSeconds']} s",
    f"syncFrequency is {minutes(volumes.SYNC_PERIOD)}",
    f"answers may be kept for {s(containers.DNS_TTL)}",
    f"a pod stays for {TOLERATION_SECONDS} s on a node that is silent",
    f"So it is replaced after about {round(REPLACED / SECOND / 60)} minutes",
    f"after {minutes(attach_detach.UNMOUNT_MAX)}s a volume of a deleted pod is detached by force",
    f"tries a refused eviction again every {s(drain.EVICTION_RETRY_DELAY)}",
    f"the Lease lasts {s(LEASE_DURATION)}",
    f"--leader-elect-lease-duration is {s(LEASE_DURATION)}",
    f"--leader-elect-renew-deadline is {s(RENEW_DEADLINE)}",
    f"--leader-elect-retry-period is {s(RETRY_PERIOD)}",
    f"the leader gives up after {s(RENEW_DEADLINE)} without a renewal",
    f"the retry period is {s(RETRY_PERIOD)}, and the renew deadline is {s(RENEW_DEADLINE)}",
    f"gives up {s(RETRY_PERIOD + RENEW_DEADLINE)} after its last renewal",
    f"{s(LEASE_DURATION - RETRY_PERIOD - RENEW_DEADLINE)} before its Lease ends",
    f"a resumed leader works for {s(RENEW_DEADLINE)}",
    f"each standby looks every {RETRY_PERIOD // SECOND} to {(RETRY_PERIOD + JITTER_MAX) // SECOND} s",
    f"a ping after {s(client.READ_IDLE_TIMEOUT)} of silence and {s(client.PING_TIMEOUT)} to answer it",
    f"so {s(client.READ_IDLE_TIMEOUT + client.PING_TIMEOUT)} in all",
    f"{s(kubectl.DIAL_TIMEOUT)} to open a connection",
    f"2 s and 3 by default, and {s(load_balancer.CHECK_PERIOD)} and {load_balancer.FALL} here",
    f"gives up a connection after {s(load_balancer.CONNECT_TIMEOUT)}",
    f"a quota for each period, {ms(cpu_time.PERIOD)} by default",
    f"A limit of 200m allows {ms(CPU.budget)} in each period",
    f"failurePolicy is Fail and the time-out is {with_defaults({}, {})['timeoutSeconds']} s",
    f"{s(lookups.NO_ANSWER)} until the resolver asks again",
    f"a request needs 60 ms of CPU time in api, and {ms(DB.serves)} in the database",  # 60: lesson 8.3
    f"search needs {s(SLOW_START.starts)} to start",
    f"the probes of web ask every {WEB_PROBE['periodSeconds']} s",
    "a server waits up to 2 hours for its classes, and its grace period is 7260 s",  # test_deploy.py
    f"a quarter of its time-out, {s(dispatcher.WAIT_MAX)} by default",
    f"it decides every {s(horizontal_pod_autoscaler.PERIOD)}",
    f"stabilizes for {scaling_rules.DOWN_WINDOW // 60} minutes before it scales down",
    f"the routes to the other nodes every {s(dataplane.ROUTES_PERIOD)}",
    f"the node controller waits {s(node_lifecycle.MONITOR_GRACE_PERIOD)} for a sign of life",
    f"a pod stays for another {TOLERATION_SECONDS} s by default",
    # chosen by the lesson
    "the program of mailer ends after 20 s",
    "zone A is down for 20 s",
    "the front end stops 0.1 s after SIGTERM",
    "a drain times out after 60 s",
    "the second worker dies 150 s after the first",
    "a worker is down for 10 s, and the release comes 150 s after the loss of the zone",
    "The shop promises a page within 150 ms",
    "db is stopped for 10 s, and the batch pods stay for 25 s",
    # measured, or read in kubeadm's manifests
    "after 11 to 17 s",
    "kills a frozen static pod after about 160 s",
    "allows 8 failures, 10 s apart. With 30 s of grace, the server is gone after at most 110 s",
    "both exit 11 s after their API server is killed",
    "a read times out after 60 s. The leaders exit after 11 to 16 s, and a new API server after 60 s",
    "asks /livez every 10 s, and allows eight failures, which take about 80 s",
    "six elections took 0.9 to 1.7 s, and a write just after the failure of the leader timed out after 7 s",
    "systemd restarts a killed kubelet after 10 s",
    "systemd restarts a killed containerd after 5 s",
    "the node is not ready after 30 s",
    # from reports on real incidents
    "more than 4 hours; cached DNS records expired over 20 minutes",
    "The Pi-Day Outage (2023): 314 minutes",
    "Pod Priorities (2019): about 30 minutes",
    # not simulated
    "Its lease in PostgreSQL lasts 5 s",
    "the class of the story lasts 90 minutes",
    "a pod is synced every 60 to 90 s",
    "--etcd-compaction-interval is 5 minutes",
    "old revisions are kept for 5 to 10 minutes",
    "grows to cover 75 s",
)


def test_the_cluster_has_the_numbers_that_the_sources_name():
    unknown = []
    for lesson in catalogue.read(catalogue.CONTENT).lessons:
        for source in lesson.sources:
            rest = source
            for statement in STATEMENTS:
                rest = rest.replace(statement, "")
            unknown += [f"{lesson.number}: {source}"] if any(durations_in(rest)) else []

    assert unknown == [], "write each number into STATEMENTS, with the constant of the cluster"


def test_every_statement_is_in_a_source():
    sources = "\n".join(
        source for lesson in catalogue.read(catalogue.CONTENT).lessons for source in lesson.sources
    )

    assert [statement for statement in STATEMENTS if statement not in sources] == []


def test_the_corrections_of_misconceptions_name_only_numbers_of_the_sources():
    known = catalogue.read(catalogue.CONTENT)
    sourced = numbers_in(source for lesson in known.lessons for source in lesson.sources)

    for correction in known.corrections.values():
        for each in durations_in(correction):
            assert sourced.issuperset(each.numbers), correction


@pytest.mark.parametrize(
    ("text", "numbers"),
    [
        ("It stopped 5 s after your command.", [(5,)]),
        ("The pauses are 10, 20 and 40 s, up to 5 minutes.", [(10,), (20,), (40,), (300,)]),
        ("It takes 15 to 20 s.", [(15, 20)]),
        ("Half a minute later, the\nfive-second pause is over.", [(30,), (5,)]),
        ("A second pod gets two requests a second, as it did ten minutes ago, and an hour later.", []),
    ],
)
def test_durations_are_found_in_words_and_figures(text, numbers):
    found = [tuple(number / SECOND for number in each.numbers) for each in durations_in(text)]

    assert found == numbers


def test_duration_needs_source_or_measurement():
    lesson = catalogue.read(catalogue.CONTENT).numbered("7.2")

    def refused(*took: float) -> str:
        return "\n".join(find_unproven(lesson, [int(each * SECOND) for each in took]))

    assert "'20 to 30 s' is neither in the sources nor a time of this run" in refused(5, 19.9)
    assert "'5 s'" not in refused()
    assert refused(21.7) == ""
