"""The tally of downtime, new pods and refused writes. The expected figures were counted by hand."""

import pytest

from k8sarch.cluster import ClusterSpec, WorldSnapshot, parse_command, seconds
from tests.support.workers import clone_warm_cluster

TOLERATE = (
    "kubectl patch deployment api -n shop -p "
    """'{"spec":{"template":{"spec":{"tolerations":[{"key":"node.kubernetes.io/unreachable","""
    """"operator":"Exists","effect":"NoExecute","tolerationSeconds":30}]}}}}'"""
)


class History:
    """A shop after some commands, with its projection and the (microsecond, message) of every change."""

    def __init__(self, *commands: tuple[int, str], until: int) -> None:
        self.cluster, self.projection = clone_warm_cluster(ClusterSpec(seed=7))
        self.messages: list[tuple[int, str]] = []
        for at, line in commands:
            self.run(at)
            self.cluster.execute(parse_command(line))
        self.run(until)

    def run(self, until: int) -> None:
        while self.cluster.run(until, events_max=4_000):
            self.fold()
        self.fold()

    def fold(self) -> None:
        for change in self.cluster.take_changes():
            self.projection.fold(change)
            self.messages.append((change.at, change.fact.describe()))

    @property
    def run_row(self) -> dict:
        return self.projection.tables["tally"]["run"]

    @property
    def up(self) -> list[list]:
        return self.projection.tables["bands"]["up"]["segments"]

    def when(self, *words: str, after: int = 0) -> int:
        """Return the first instant after `after` whose message contains all the words."""
        return next(
            at for at, message in self.messages if at > after and all(word in message for word in words)
        )


def about(microseconds):
    """Instants depend slightly on which API server a client uses."""
    return pytest.approx(microseconds, abs=10_000)


def test_startup_counts_no_downtime():
    history = History(until=seconds(40))
    stood = about(8_075_000)

    assert history.run_row == {
        "up": 7, "desired": 7, "stood": stood, "below": 0, "below_since": None, "anew": 0, "refused": 0,
    }  # fmt: skip
    assert history.up == [(stood, None, "ok", "7 of 7")]


@pytest.fixture(scope="module")
def power_cut() -> History:
    return History((seconds(60), "fault power_off machine=worker-2"), until=seconds(420))


def test_power_cut_counts_until_the_last_replacement_is_ready(power_cut):
    history = power_cut
    created = history.when("api", ": created", after=seconds(60))
    api_ready = history.when("pod shop/api", ": ready", after=created)
    web_ready = history.when("pod shop/web", ": ready", after=created)

    assert (created, api_ready, web_ready) == about((410_339_000, 415_352_000, 415_353_000))
    assert history.run_row["below"] == web_ready - seconds(60) and history.run_row["anew"] == 2
    assert history.up[1:] == [
        (seconds(60), api_ready, "waiting", "5 of 7"),
        (api_ready, web_ready, "waiting", "6 of 7"),
        (web_ready, None, "ok", "7 of 7"),
    ]


def test_ongoing_downtime_is_reported_by_its_start():
    history = History((seconds(60), "fault power_off machine=worker-2"), until=seconds(150))

    assert (history.run_row["below"], history.run_row["below_since"], history.run_row["up"]) == (
        0,
        seconds(60),
        5,
    )


def test_short_isolation_counts_its_duration_and_no_new_pod():
    history = History(
        (seconds(60), "fault isolate machine=worker-2"),
        (seconds(70), "heal isolate machine=worker-2"),
        until=seconds(120),
    )

    assert (history.run_row["below"], history.run_row["anew"]) == (seconds(10), 0)


def test_kubelet_crash_counts_no_pod_as_down():
    history = History((seconds(60), "fault kill_process machine=worker-2 process=kubelet"), until=seconds(80))

    assert history.run_row["up"] == 7 and history.run_row["below"] == 0


def test_scaling_and_deleting_count_until_new_pods_are_ready():
    history = History(
        (seconds(60), "kubectl scale deployment web --replicas=5 -n shop"),
        (seconds(80), "kubectl delete pod -n shop -l app=db"),
        until=seconds(120),
    )
    scaled = history.when("scaled from 3 to 5")
    marked = history.when("shop/db", "marked for deletion")

    assert (scaled, marked) == about((60_009_000, 80_009_000))
    assert history.run_row["below"] == about((65_041_000 - scaled) + (85_027_000 - marked))
    assert (history.run_row["anew"], history.run_row["desired"], history.run_row["up"]) == (3, 9, 9)


def test_bare_pod_does_not_hide_a_missing_replica():
    history = History(
        (seconds(60), "kubectl run extra --image=nginx -n shop"),
        (seconds(80), "kubectl delete pod -n shop -l app=db"),
        until=seconds(120),
    )

    assert (history.run_row["desired"], history.run_row["up"]) == (7, 7)
    assert history.run_row["below"] > seconds(1)


def test_refused_writes_are_counted_except_conflicts():
    history = History(
        (seconds(60), "kubectl create deployment web --image=web -n nowhere"),
        # AlreadyExists
        (seconds(61), "kubectl create deployment web --image=web -n shop"),
        until=seconds(65),
    )

    assert sum("refused kubernetes-admin" in message for _, message in history.messages) == 2
    assert history.run_row["refused"] == 1


@pytest.mark.slow
def test_tally_continues_unchanged_from_a_snapshot(power_cut):
    parts = History((seconds(60), "fault power_off machine=worker-2"), until=seconds(150))
    for until in (412, 420):  # at 412 s, the replacements are starting
        parts.cluster, parts.projection = WorldSnapshot((parts.cluster, parts.projection)).restore()
        parts.run(seconds(until))

    assert parts.run_row == power_cut.run_row and parts.up == power_cut.up


def test_patched_toleration_reaches_the_new_pods():
    history = History((seconds(35), TOLERATE), until=seconds(70))
    pods = [
        change.fact.document
        for change in history.cluster.world.journal.recent()
        if type(change.fact).__name__ == "ObjectStored"
        and change.fact.resource == "pods"
        and change.fact.verb == "created"
        and change.at > seconds(35)
    ]

    assert len(pods) == 3 == history.run_row["anew"]
    assert all(
        [
            each["tolerationSeconds"]
            for each in pod["spec"]["tolerations"]
            if each["key"].endswith("unreachable")
        ]
        == [30]
        for pod in pods
    )
