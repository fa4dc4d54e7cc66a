"""Counts what the visitors suffered in a story, and explains each failed request when it fails."""

from collections import Counter
from collections.abc import Iterable

from k8sarch.cluster import RequestAnswered, RequestFailed, seconds
from k8sarch.sandbox.projection.application import get_own_service
from k8sarch.sandbox.protocol.rows import Tables

OUTAGE_GAP = seconds(10)  # errors that are further apart belong to different outages
REASONS_SHOWN = 2
NAMES_SHOWN = 3
Placement = dict[str, tuple[str, str]]  # the key of a pod → its workload and its node


class Harm:
    """The requests of one story. An outage lasts from its first error to its last."""

    def __init__(self) -> None:
        self.requests = 0
        self.failed = 0
        self.slow = 0  # answers
        self.served_in_outages = 0
        self.served_since_failure = 0
        self.duration = 0  # of all outages
        self.last_failure: int | None = None
        self.reasons: Counter[str] = Counter()  # the number of failed requests that each explains
        self.endpoints: dict[str, Placement] = {}  # of each Service, when it last had all its pods
        self.targets: set[str] = set()  # the machines that faults were aimed at

    def note_endpoints(self, tables: Tables) -> None:
        """Remember where the ready pods of each Service run, unless it has lost some."""
        pods = tables["pods"]
        for service, row in tables["services"].items():
            ready = {key: (pods[key]["app"], pods[key]["node"]) for key in row["ready"] if key in pods}
            if len(ready) >= len(self.endpoints.get(service, ())):
                self.endpoints[service] = ready

    def count_answer(self, answer: RequestAnswered) -> None:
        self.requests += 1
        self.slow += not answer.routine
        self.served_since_failure += 1

    def count_failure(self, at: int, failure: RequestFailed, tables: Tables) -> None:
        self.requests += 1
        self.failed += 1
        if self.last_failure is not None and at - self.last_failure <= OUTAGE_GAP:
            self.duration += at - self.last_failure
            self.served_in_outages += self.served_since_failure
        self.last_failure, self.served_since_failure = at, 0
        if reason := self._explain(failure, tables):
            self.reasons[reason] += 1

    def list_reasons(self) -> list[str]:
        """Return the reasons for most of the errors. One that explains less than a tenth is left out."""
        common = self.reasons.most_common(REASONS_SHOWN)
        return [reason for reason, count in common if 10 * count >= self.failed]

    def is_struck(self, placement: Placement, tables: Tables) -> bool:
        """Whether all these pods were on nodes that had a fault, or that are not Ready."""
        return bool(placement) and all(
            node in self.targets or tables["nodes"].get(node, {}).get("ready") != "True"
            for _app, node in placement.values()
        )

    def _explain(self, failure: RequestFailed, tables: Tables) -> str:
        """Return why a request failed, or "" if the tables do not show it."""
        if not failure.by:
            return _explain_entry(failure.entry, tables)
        service = get_own_service(tables) or f"shop/{failure.hop.partition('>')[2]}"
        if _has_stale_rules(failure.by, service, tables):
            return (
                f"kube-proxy on {failure.by} did not update its rules, so requests missed the working pods."
            )
        placement = self.endpoints.get(service, {})
        ready = tables["services"].get(service, {}).get("ready", [])
        if self.is_struck(placement, tables) and not any(_answers(key, tables) for key in ready):
            return _explain_total_loss(placement, tables)
        if not ready:
            return f"The Service {service.partition('/')[2]} had no ready pod."
        if failure.at_pod in ready and not _answers(failure.at_pod, tables):
            node = tables["pods"].get(failure.at_pod, {}).get("node")
            if node and not _is_reachable(node, tables):
                return f"Requests still went to the pods on {node}, because the cluster believed them ready."
        target = tables["pods"].get(failure.at_pod, {}).get("node", "")
        return _explain_packet_loss((failure.entry, failure.by, target), tables)


def _is_reachable(name: str, tables: Tables) -> bool:
    machine = tables["machines"].get(name)
    return machine is not None and machine["power"] and machine["cable"]


def _answers(key: str, tables: Tables) -> bool:
    pod = tables["pods"].get(key)
    return pod is not None and not pod["stopped"] and _is_reachable(pod["node"], tables)


def _has_stale_rules(node: str, service: str, tables: Tables) -> bool:
    """Whether a kube-proxy that does not work has left other rules than the ready pods need."""
    proxy = tables["components"].get(f"{node}/kube-proxy")
    if proxy is None or (proxy["running"] and not proxy["frozen"]):
        return False
    ready = tables["services"].get(service, {}).get("ready", [])
    addresses = {tables["pods"][key]["ip"] for key in ready if _answers(key, tables)}
    rules = tables["proxies"].get(node, {}).get("rules", {}).get(service, [])
    return bool(addresses) and not (rules and set(rules) <= addresses)


def _explain_entry(entry: str, tables: Tables) -> str:
    workers = [name for name, row in tables["machines"].items() if row["role"] == "worker"]
    if not any(_is_reachable(name, tables) for name in workers):
        return "No worker was left to take the visitors."
    if entry and not _is_reachable(entry, tables):
        return (
            f"The load balancer still sent visitors to {entry}: it drops a node only after two failed checks."
        )
    return _explain_packet_loss((entry,), tables)


def _explain_packet_loss(machines: Iterable[str], tables: Tables) -> str:
    for name in machines:
        if "packet_loss" in tables["machines"].get(name, {}).get("impairments", ()):
            return f"Packets of {name} were lost so often that requests timed out."
    return ""


def _explain_total_loss(placement: Placement, tables: Tables) -> str:
    """Say where the pods of a Service were, of which none takes requests now."""
    reason = describe_placement(placement)
    nodes = [tables["nodes"].get(node, {}).get("ready") for _app, node in placement.values()]
    if all(_answers(key, tables) for key in placement) and set(nodes) == {"Unknown"}:
        return f"{reason} A Service drops the pods of a silent node, even if they still run."
    return reason


def describe_placement(placement: Placement) -> str:
    """Return a sentence that says where all pods of a workload ran."""
    apps = join_names(app for app, _node in placement.values())
    nodes = join_names(node for _app, node in placement.values())
    if len(placement) == 1:
        return f"The only {apps} ran on {nodes}."
    return f"All {len(placement)} pods of {apps} ran on {nodes}."


def join_names(names: Iterable[str]) -> str:
    """Return the different names as "a, b and c"."""
    *others, last = sorted(set(names))
    if len(others) > NAMES_SHOWN:
        return f"{', '.join(others[:NAMES_SHOWN])} and {len(others) + 1 - NAMES_SHOWN} more"
    return f"{', '.join(others)} and {last}" if others else last
