"""Types a line in the terminal of a cluster, and waits for its output."""

from k8sarch.cluster import Cluster, TerminalPrinted, parse_typed_command, seconds


def wait_for_output(cluster: Cluster) -> TerminalPrinted:
    for _ in range(90):
        cluster.run(cluster.now + seconds(1))
        for change in cluster.take_changes():
            if isinstance(change.fact, TerminalPrinted):
                return change.fact
    raise AssertionError("the line did not end")


def run_to_end(cluster: Cluster, typed: str) -> TerminalPrinted:
    cluster.execute(parse_typed_command(typed))
    return wait_for_output(cluster)


def run(cluster: Cluster, typed: str, wait: int = 3) -> tuple[str, int]:
    """What a line prints, and its exit code."""
    cluster.take_changes()
    cluster.execute(parse_typed_command(typed))
    cluster.run(cluster.now + seconds(wait))
    (fact,) = [each.fact for each in cluster.take_changes() if type(each.fact).__name__ == "TerminalPrinted"]
    return fact.text, fact.exit_code
