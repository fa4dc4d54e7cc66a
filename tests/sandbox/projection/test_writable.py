"""The metric "Control plane writable", compared with a client that tries to write."""

import pytest

from k8sarch.cluster import ClusterSpec, parse_command, seconds
from tests.support.workers import clone_warm_cluster

pytestmark = pytest.mark.slow

WRITE = "kubectl label node worker-1 tried=yes --overwrite"


class ProjectedCluster:
    """A cluster with its projection, folded as it runs."""

    def __init__(self, control_planes: int, etcd_quota: int = 2048) -> None:
        spec = ClusterSpec(control_planes=control_planes, workers=2, seed=7, etcd_quota=etcd_quota)
        self.cluster, self.projection = clone_warm_cluster(spec)
        self.exit_codes: list[int] = []

    def run(self, how_long: float) -> None:
        until = self.cluster.now + seconds(how_long)
        while self.cluster.run(until, events_max=4_000):
            self.fold()
        self.fold()

    def fold(self) -> None:
        for change in self.cluster.take_changes():
            self.projection.fold(change)
            if type(change.fact).__name__ == "TerminalPrinted":
                self.exit_codes.append(change.fact.exit_code)

    def give(self, line: str) -> None:
        self.cluster.execute(parse_command(line))
        self.fold()

    @property
    def writable(self) -> bool:
        return self.projection.tables["metrics"]["shop"]["writable"]

    def can_write(self) -> bool:
        """Whether a client that starts now gets its write accepted."""
        before = len(self.exit_codes)
        self.give(WRITE)
        while len(self.exit_codes) == before:  # kubectl gives up by itself
            self.run(1)
        return self.exit_codes[before] == 0


def kill(process: str, *machines: int) -> list[str]:
    return [f"fault kill_process machine=cp-{number} process={process}" for number in machines]


@pytest.mark.parametrize(
    ("control_planes", "faults"),
    [
        (1, kill("api-server", 1)),
        (1, kill("etcd", 1)),
        (1, kill("scheduler", 1)),
        (1, ["fault freeze machine=cp-1 process=api-server"]),
        (1, ["fault isolate machine=cp-1"]),
        (3, kill("api-server", 1, 2)),
        (3, kill("api-server", 1, 2, 3)),
        (3, kill("etcd", 1)),
        (3, kill("etcd", 1, 2)),
        (3, [*kill("etcd", 1), *kill("api-server", 2, 3)]),
        (3, ["fault power_off machine=cp-1", *kill("api-server", 2)]),
        (3, ["fault isolate machine=cp-1", "fault isolate machine=cp-2"]),
    ],
    ids=str,
)
def test_writable_matches_whether_a_client_can_write(control_planes, faults):
    shown = ProjectedCluster(control_planes)
    assert shown.writable and shown.can_write()

    for line in faults:
        shown.give(line)
    shown.run(30)
    message = "yes" if shown.writable else "no"
    assert message == ("yes" if shown.can_write() else "no"), "the page's figure, and a client's write"

    for line in faults:
        shown.give(line.replace("fault", "heal", 1))
    shown.run(60)
    assert shown.writable and shown.can_write()


def test_full_etcd_is_writable_after_its_alarm_is_disarmed():
    shown = ProjectedCluster(1, etcd_quota=1)
    fill = "while kubectl create configmap $((n += 1)) --from-file=large; do true; done"
    shown.give(f'shell "seq 100000 130000 > large; {fill}"')
    shown.run(20)
    assert not shown.writable and not shown.can_write()
    assert shown.projection.tables["components"]["cp-1/api-server"]["word"] == "no writes"

    shown.give("etcdctl alarm disarm")
    shown.run(1)
    assert shown.writable and shown.can_write()


def test_writable_changes_at_the_instant_of_the_crash():
    shown = ProjectedCluster(1)
    shown.give(kill("api-server", 1)[0])

    assert not shown.writable
    assert shown.projection.tables["metrics"]["shop"]["servers"] == 0


def test_briefly_frozen_scheduler_still_leads():
    shown = ProjectedCluster(control_planes=1)

    shown.give("fault freeze machine=cp-1 process=scheduler")
    assert shown.projection.tables["components"]["cp-1/scheduler"]["word"] == "frozen"
    shown.run(5)
    shown.give("heal freeze machine=cp-1 process=scheduler")
    shown.run(1)
    assert shown.projection.tables["components"]["cp-1/scheduler"]["word"] == "leads"


def test_etcd_members_show_their_term_after_the_second_election():
    shown = ProjectedCluster(control_planes=3)
    components = shown.projection.tables["components"]
    words = {key: row["word"] for key, row in components.items() if row["program"] == "etcd"}
    assert sorted(words.values()) == ["follower", "follower", "leader"]

    [leader] = [key for key, word in words.items() if word == "leader"]
    shown.give(f"fault power_off machine={leader.partition('/')[0]}")
    shown.run(10)
    now = [(components[key]["word"], components[key]["term"]) for key in words if key != leader]
    assert sorted(now) == [("follower", 2), ("leader", 2)]
