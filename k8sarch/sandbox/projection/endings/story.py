"""What has happened since a fault, and whether more is to come."""

from collections import Counter

from k8sarch.cluster import Change, PodUnschedulable
from k8sarch.sandbox.projection.application import list_counted_pods
from k8sarch.sandbox.projection.endings.faults import Fault
from k8sarch.sandbox.projection.endings.harm import Harm, Placement
from k8sarch.sandbox.projection.endings.obstacles import find_cluster_obstacle, is_node_ready
from k8sarch.sandbox.projection.endings.waits import Path, Waits
from k8sarch.sandbox.protocol.rows import EndingOutcome, PodRow, Tables


class Story:
    """It begins with the command `change`, which starts `fault`, or with `is_repair` ends it."""

    def __init__(self, change: Change, tables: Tables, fault: Fault, *, is_repair: bool) -> None:
        self.tables = tables
        self.first = change.number
        self.begun = change.at
        self.fault = fault  # the last one before the first error
        self.is_repair = is_repair
        self.faults: list[Fault] = []  # that may still last, also from earlier stories
        self.waits = Waits()
        self.harm = Harm()
        self.harm.note_endpoints(tables)
        self.blockages: Counter[str] = (
            Counter()
        )  # seconds in which visitors failed, by the cluster's obstacle
        self.relief: Path = ()  # to the last pod that became ready while visitors failed
        self.refusals: dict[str, PodUnschedulable] = {}  # the last one of each pod
        self.unheard: set[str] = set()  # sound workers that became Unknown
        self.placement: Placement = {key: (pod["app"], pod["node"]) for key, pod in list_counted_pods(tables)}
        self.missing_before = _count_missing(tables)
        self.had_errors_before = is_failing(tables)
        # The instants of the last turning point, end of a wait, sign of trouble, and check for the ending.
        self.stopped_at = self.progressed_at = self.troubled_at = self.checked_at = change.at
        self.outcome: EndingOutcome | None = None  # None while it continues

    def resume(self, at: int) -> None:
        """Continue after a turning point, even if there was an ending."""
        self.outcome = None
        self.stopped_at = self.progressed_at = at

    def list_lasting_faults(self) -> list[Fault]:
        return [fault for fault in self.faults if fault.lasts(self.tables)]

    def is_troubled(self) -> bool:
        """Whether pods are missing, or none could be replaced."""
        is_short = _count_missing(self.tables) > self.missing_before
        return is_short or find_cluster_obstacle(self.tables) is not None

    def is_falling_silent(self) -> bool:
        """Whether soon nothing more is recorded: no visitors come, and no API server can return."""
        if self.harm.requests or self.tables["metrics"].get("shop", {}).get("servers"):
            return False
        faults = (fault for fault in self.list_lasting_faults() if fault.is_in_control_plane(self.tables))
        return any(fault.name in ("power_off", "isolate", "kill_process", "switch_off") for fault in faults)

    def note_blockage(self) -> None:
        """Count this second if visitors fail while no pod could be replaced."""
        if is_failing(self.tables) and (obstacle := find_cluster_obstacle(self.tables)):
            self.blockages[obstacle.past] += 1

    def may_more_follow(self) -> bool:
        """Whether a fault may still be noticed, or a node without one may still come back."""
        lasting = self.list_lasting_faults()
        sound = self.tables["nodes"].keys() - {fault.machine for fault in lasting}
        is_any_away = not all(is_node_ready(name, self.tables) for name in sound)
        return is_any_away or not all(map(self._is_absorbed, lasting))

    def _is_absorbed(self, fault: Fault) -> bool:
        """Whether the fault is on a worker that is tainted and empty."""
        is_tainted = bool(self.tables["nodes"].get(fault.machine, {}).get("taints"))
        return is_tainted and not fault.is_in_control_plane(self.tables) and self.is_empty(fault.machine)

    def is_empty(self, node: str) -> bool:
        """Whether a node has no pods but those of DaemonSets."""
        return not any(
            pod["node"] == node and is_active(pod) and not pod["owner"].startswith("DaemonSet ")
            for pod in self.tables["pods"].values()
        )

    def is_unheard(self, node: str) -> bool:
        """Whether only a fault of the control plane can have silenced this worker."""
        machine, kubelet = self.tables["machines"].get(node), self.tables["components"].get(f"{node}/kubelet")
        if machine is None or kubelet is None or not machine["cable"] or not kubelet["running"]:
            return False
        lasting = self.list_lasting_faults()
        is_spared = node not in self.harm.targets and all(fault.machine != node for fault in lasting)
        return is_spared and any(fault.is_in_control_plane(self.tables) for fault in lasting)


def is_failing(tables: Tables) -> bool:
    """Whether a visitor got an error in the last seconds."""
    return tables["metrics"].get("shop", {}).get("success") not in (None, 100)


def is_active(pod: PodRow) -> bool:
    return pod["deleting"] is None and pod["phase"] not in ("Succeeded", "Failed")


def _count_missing(tables: Tables) -> int:
    """Return how many pods of the application do not work, or are not believed to."""
    run, metrics = tables["tally"].get("run"), tables["metrics"].get("shop", {})
    return max(run["desired"] - min(run["up"], metrics.get("ready", 0)), 0) if run else 0
