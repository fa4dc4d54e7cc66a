"""The network cable of a machine ("links/worker-2"), or the path between two ("links/cp-1|cp-2")."""

from k8sarch.cluster.cluster import Cluster

from .reference import UnknownPlace

REFERENCE = "links/"


def ends_of(cluster: Cluster, of: str) -> tuple[str, ...]:
    """Return the one or two machines in a reference. Raises UnknownPlace."""
    ends = tuple(of.removeprefix(REFERENCE).split("|"))
    machines = cluster.world.machines
    if len(ends) > 2 or len(set(ends)) != len(ends) or any(end not in machines for end in ends):
        raise UnknownPlace(f"There is no cable {of[:80]!r} in this cluster at this instant.")
    return ends


def touches(sender: str, to: str, ends: tuple[str, ...]) -> bool:
    """Whether a message between two addresses uses the cable."""
    one = f"{ends[0]}/"
    if len(ends) == 1:
        return sender.startswith(one) != to.startswith(one)
    other = f"{ends[1]}/"
    return (sender.startswith(one) and to.startswith(other)) or (
        sender.startswith(other) and to.startswith(one)
    )
