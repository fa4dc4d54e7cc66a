"""Real clients of the API get their answers through the load balancer."""

from k8sarch.cluster import ApiAnswered, ApiCall, ClusterSpec, parse_command, seconds
from tests.support.clusters import started_cluster


def test_end_of_an_earlier_connection_does_not_close_the_next_one():
    """A second after the last request, the client connects again. The load balancer can choose the same
    server, before the end of the old connection has arrived there."""
    cluster = started_cluster(ClusterSpec(seed=7), seconds(30))
    codes = []
    for call, kind in enumerate("akkakkakakkaa", start=1):
        cluster.execute(
            ApiCall(call, "GET", "/api/v1/nodes") if kind == "a" else parse_command("kubectl get ns")
        )
        cluster.run(cluster.now + seconds(2))
        codes += [
            change.fact.code for change in cluster.take_changes() if isinstance(change.fact, ApiAnswered)
        ]

    assert set(codes) == {200}
