"""kubectl works with the token of a service account until it expires."""

from k8sarch.cluster import Cluster, ClusterSpec, parse_command, seconds


def answer(cluster: Cluster, line: str) -> str:
    """What kubectl prints."""
    cluster.execute(parse_command(line))
    cluster.run(cluster.now + seconds(1))
    changes = cluster.take_changes()
    return next(change.fact.text for change in changes if type(change.fact).__name__ == "TerminalPrinted")


def test_a_token_identifies_its_account_until_it_expires():
    cluster = Cluster(ClusterSpec(control_planes=1, workers=1, zones=1, app="none"))
    cluster.run(seconds(10))
    cluster.take_changes()

    token = answer(cluster, "kubectl create token default --duration=10m")

    assert "system:serviceaccount:default:default" in answer(cluster, f"kubectl auth whoami --token={token}")
    cluster.run(cluster.now + seconds(660))  # with a minute of leeway
    cluster.take_changes()
    assert "(Unauthorized)" in answer(cluster, f"kubectl auth whoami --token={token}")
