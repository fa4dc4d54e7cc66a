"""Records which visitors of the shop were served, for their marks on the timeline.

Visitors in a row with the same outcome are one run, a row of the table `visitors`:

    start, end      instants of its first and its last visitor
    served, failed  how many of each; one of them is 0

So a steady hour is one row, and a page is only sent what changed in the last one. A shop that fails for hours
has many runs. Then old ones are joined, and have both numbers.
"""

from k8sarch.sandbox.protocol.rows import VisitorsRow

RUNS_MAX = 200


def runs_to_join(runs: dict[str, VisitorsRow], now: int) -> tuple[str, str]:
    """Return the neighbours that are missed least as two: they are short, compared with their age. The scale
    of the timeline grows with the age, too."""
    keys = list(runs)

    def share(index: int) -> float:
        start, end = runs[keys[index]]["start"], runs[keys[index + 1]]["end"]
        return (end - start) / (now - start + 1)

    index = min(range(len(keys) - 2), key=share)  # the last run still grows
    return keys[index], keys[index + 1]
