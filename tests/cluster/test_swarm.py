"""Random clusters under random faults: no invariant breaks in any seed, and every rare thing that is worth
testing does happen.

`--seeds 2000` hunts, with workloads of all kinds; `--first-seed` continues after an earlier hunt. A failure
prints its seed and its tape, which `manage.py simulate TAPE` plays again.
"""

from collections import Counter

import pytest

from k8sarch.cluster.kernel.clock import minutes
from tests.support.sampling import sample
from tests.support.swarm import RECOVERY, STORM, run, start_pool
from tests.support.workloads import KINDS

pytestmark = pytest.mark.slow

# A minute of computing. With the two kinds of storms below, these are enough for everything rare to happen,
# most of it more than once.
DEFAULT_SEEDS = (8, 10, 15, 19, 21, 40)
# Seeds of shorter storms with workloads of all kinds. Together every controller has something to do.
WORKLOAD_SEEDS, WORKLOAD_STORM = (2, 29), minutes(8)
NO_KUBELETS_SEED, NO_KUBELETS_STORM = 32, minutes(6)  # with impairments, during which no node is ready
LONG_RECOVERY = minutes(20)  # of a hunt: longer than every back-off
STRIDE = 32  # of a hunt: a third faster than a check after every event, and it finds every planted bug
# Seeds whose failure no story repeats → the run that shows it. Each was a pod without a cause.
FOUND = {
    1370: {"storm": minutes(2)},
    1412: {"storm": minutes(14)},
    1424: {"storm": minutes(7)},
    1481: {"storm": minutes(33)},
    1639: {"storm": minutes(33)},
    # The Job of a CronJob, after the only API server restarted
    93: {"recovery": LONG_RECOVERY, "impairs": True},
}
REPORTED_MAX = 5  # failures that are reported in full

# What happened in no run was tested by no run. (A snapshot is installed in none of these: no storm keeps a
# member of etcd away for long enough. tests/cluster/etcd has that.)
RARE = (
    "ElectionStarted",
    "ElectionRepeated",
    "LeaderLost",
    "quorum lost",
    "LeaderSteppedDown",
    "EntryDropped",
    "MemberCaughtUp",
    "write refused",
    "StoreLost",
    "CacheFilled",
    "conflict",
    "relisted",
    "ConnectionLost",
    "BackendDown",
    "LeadershipLost",
    "NodeSilent",
    "NodeHeardAgain",
    "EvictionScheduled",
    "EvictionCancelled",
    "evicted",
    "EvictionsHalted",
    "ZoneStateChanged",
    "PodUnschedulable",
    "PlanRefused",
    "RequestRefused",
    "RuntimeFellSilent",
    "container restarted",
    "ContainerStopped",
    "ProbeFailed",
    "RequestFailed",
    "collected",
    "ProcessFrozen",
    "CableCut",
    "LinkSlowed",
    "MachineWentDown",
    "availability checked",
)
RARE_WITH_WORKLOADS = (
    "cronjob acted",
    "daemonset acted",
    "disruption acted",
    "horizontal-pod-autoscaler acted",
    "job acted",
    "local-path-provisioner acted",
    "namespace acted",
    "persistentvolume-binder acted",
    "replicationcontroller acted",
    "resourcequota acted",
    "statefulset acted",
)


def test_invariants_hold_and_rare_events_occur(request, capsys):
    requested, first = request.config.getoption("--seeds"), request.config.getoption("--first-seed")
    storm = minutes(request.config.getoption("--minutes"))
    if requested:
        has_all_seeds = requested >= max(DEFAULT_SEEDS)
        runs = [
            (seed, storm, LONG_RECOVERY, tuple(KINDS), STRIDE, True, True)
            for seed in range(first, first + requested)
        ]
    else:
        seeds = sample(DEFAULT_SEEDS, every=6)
        has_all_seeds = len(seeds) == len(DEFAULT_SEEDS)
        runs = [(seed, storm, RECOVERY, (), 1, False, True) for seed in seeds]
        seeds = sample(WORKLOAD_SEEDS, every=2)
        runs += [
            (seed, min(storm, WORKLOAD_STORM), RECOVERY, tuple(KINDS), 1, False, False) for seed in seeds
        ]
        runs.append((NO_KUBELETS_SEED, min(storm, NO_KUBELETS_STORM), RECOVERY, (), STRIDE, True, False))
    ledger: Counter = Counter()
    failures = []
    with start_pool(len(runs)) as pool:
        for result in pool.map(run, *zip(*runs, strict=True)):
            ledger += result.ledger
            if result.violations:
                failures.append(result)
    with capsys.disabled():
        print(f"\nThe ledger of {len(runs)} seeds x {storm / 60e6:g} virtual minutes of storm:")
        for name in RARE + RARE_WITH_WORKLOADS:
            print(f"{ledger[name]:>8} {name}")

    assert not failures, f"{len(failures)} of {len(runs)} seeds break:\n" + "\n".join(
        each.report() for each in failures[:REPORTED_MAX]
    )
    if storm >= STORM and has_all_seeds:
        assert not [name for name in RARE + RARE_WITH_WORKLOADS if not ledger[name]], (
            "these never happened: draw storms in which they do"
        )


@pytest.mark.parametrize("seed", sample(FOUND, every=6))
def test_seed_that_once_failed_passes(seed):
    assert run(seed, kinds=tuple(KINDS), stride=STRIDE, **FOUND[seed]).violations == []


def test_invariants_hold_on_impaired_machines():
    result = run(1, minutes(6), minutes(12), (), STRIDE, impairs=True)

    assert not result.violations, result.report()
    assert result.ledger["MachineImpaired"] >= 4


@pytest.mark.parametrize("seed", [3])
def test_run_is_deterministic(seed):
    first, second = run(seed, minutes(2), minutes(1)), run(seed, minutes(2), minutes(1))

    assert (first.digest, first.tape, first.ledger) == (second.digest, second.tape, second.ledger)
