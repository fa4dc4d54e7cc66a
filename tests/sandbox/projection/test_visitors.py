"""The shop's visitors, summarised in runs for the timeline."""

from k8sarch.cluster import ClusterSpec, parse_command, seconds
from k8sarch.sandbox.projection.folds.users import count_visit
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.visitors import RUNS_MAX
from tests.support.workers import clone_warm_cluster


class Shop:
    """A cluster with its projection."""

    def __init__(self) -> None:
        self.cluster, self.projection = clone_warm_cluster(ClusterSpec(seed=7))

    def run(self, lasts: int) -> None:
        until = self.cluster.now + seconds(lasts)
        while self.cluster.run(until, events_max=4_000):
            for change in self.cluster.take_changes():
                self.projection.fold(change)

    @property
    def runs(self) -> list[dict[str, int]]:
        return list(self.projection.tables["visitors"].values())


def test_visitor_runs_split_only_when_the_outcome_changes():
    shop = Shop()
    shop.run(60)
    assert len(shop.runs) == 1 and shop.runs[0]["served"] > 100

    shop.cluster.execute(parse_command("fault power_off machine=worker-2"))
    shop.run(100)
    outcomes = [run["failed"] > 0 for run in shop.runs]
    assert len(outcomes) > 10
    assert all(one != other for one, other in zip(outcomes, outcomes[1:], strict=False))


def test_visitor_runs_are_bounded_and_keep_their_totals():
    projection = Projection()
    for number in range(10_000):
        projection.totals[number % 2] += 1
        count_visit(projection, number * seconds(1), ("served", "failed")[number % 2])
    runs = list(projection.tables["visitors"].values())

    assert len(runs) == RUNS_MAX
    assert [sum(run[name] for run in runs) for name in ("served", "failed")] == [5_000, 5_000]
    assert runs == sorted(runs, key=lambda run: run["start"])
    assert runs[0]["end"] - runs[0]["start"] > 10 * (runs[-9]["end"] - runs[-9]["start"]), "older is coarser"
    assert all(fields is None or fields for _, _, fields in projection.take_patch())
