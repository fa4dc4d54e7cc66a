"""Records how a cluster's requests were answered over time, for the curve of its recovery after a fault.

It is computed and saved together with the projection, so it does not depend on how the sandbox reached an
instant.
"""

from collections.abc import Collection, Iterable

from k8sarch.cluster import ByInstructor, parse_command

RATES_KEPT = 2_000  # changes of the rate: a quarter of an hour of a failing shop, days of a quiet one
MARKS_KEPT = 200
SILENT, EVICTED = "silent", "evicted"


class Recovery:
    """`rates`: (instant, per cent of the last ten seconds' requests that were answered), for each change of
    the rate. `marks`: (instant, SILENT or EVICTED, node): the node became Unknown, or the toleration of a pod
    on it ended."""

    def __init__(self) -> None:
        self.rates: list[tuple[int, int]] = []
        self.marks: list[tuple[int, str, str]] = []

    def rate(self, at: int, success: int) -> None:
        """Set the rate from `at` on."""
        if not self.rates or self.rates[-1][1] != success:
            self.rates.append((at, success))
            del self.rates[:-RATES_KEPT]

    def mark(self, at: int, what: str, node: str) -> None:
        """Record an event that a recovery waits for."""
        self.marks.append((at, what, node))
        del self.marks[:-MARKS_KEPT]

    def since(
        self, at: int, before: int, affected: Collection[str] | None = None
    ) -> tuple[list[list[int]], dict[str, int]]:
        """Return the rates from `before` microseconds before the instant `at` on, as [microseconds since
        `at`, per cent], and when each kind of mark first appeared after `at` on one of the `affected` nodes
        (None: on any). The first rate is the one at the start of the window."""
        rates, marks = list(self.rates), list(self.marks)
        first = at - before
        held = [success for instant, success in rates if instant <= first][-1:]
        curve = [[-before, success] for success in held]
        curve += [[instant - at, success] for instant, success in rates if instant > first]
        came: dict[str, int] = {}
        for instant, what, node in marks:
            if instant >= at and (affected is None or node in affected):
                came.setdefault(what, instant - at)
        return curve, came


def affected_nodes(lines: Iterable[str]) -> set[str] | None:
    """Return the machines that an instructor's faults among these commands affect; None if one of them
    affects all machines."""
    machines = set()
    for line in lines:
        command = parse_command(line)
        fault = getattr(command.command, "fault", None) if isinstance(command, ByInstructor) else None
        if fault is not None:
            machines.add(getattr(fault, "machine", ""))
    return None if "" in machines else machines
