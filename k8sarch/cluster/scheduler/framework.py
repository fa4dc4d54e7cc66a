"""Runs the scheduler plugins for one pod: filters the nodes, scores those that are left, and records each
result.

A plugin evaluates one pod on one node and changes neither. Filters run in the order of the plugin list; the
first refusal rules out the node. Normalized scores lie between 0 and 100. A node's total is the sum of its
scores, each multiplied by the weight of its plugin.

Source: pkg/scheduler/schedule_one.go (v1.34), findNodesThatFitPod and prioritizeNodes.

Most plugins look only at the pod and one node. Their results are cached until the node changes, and are valid
for every pod with the same signature. This makes it cheap to schedule the next pod of a ReplicaSet. Upstream
has such signatures too (OpportunisticBatching, KEP-5598).
"""

from itertools import chain
from operator import add, itemgetter
from typing import Any, NamedTuple

from ..api.document import Document
from ..kernel.rng import Rng
from .snapshot import UNKNOWN, NodeInfo, PodInfo, Results, Snapshot
from .volumes import Volumes

SCORE_MAX = 100
NODES_ALL = 100  # clusters with fewer nodes are searched completely
PERCENTAGE_MIN = 5
TABLE_MAX = 8  # rows of the score table that are returned
NOT_NAMED = ("node(s) didn't satisfy plugin(s) [NodeAffinity]",)


class Refusal(NamedTuple):
    """Why a node cannot run a pod. Each reason is worded as in Kubernetes. `is_resolvable`: whether deleting
    other pods may help."""

    reasons: tuple[str, ...]
    is_resolvable: bool = False


class Verdict(NamedTuple):
    """The refusal of one node, with the plugin that refused it."""

    node: str
    plugin: str
    reasons: tuple[str, ...]
    is_resolvable: bool = False


class Cycle:
    """The data available to the plugins while one pod is scheduled. `prepared` holds what the plugins
    computed in their prepare methods."""

    __slots__ = ("snapshot", "nodes", "services", "replica_sets", "volumes", "prepared")

    def __init__(
        self,
        snapshot: Snapshot,
        nodes: list[NodeInfo],
        services: dict[str, Document],
        replica_sets: dict[str, Document],
        volumes: Volumes,
    ) -> None:
        self.snapshot = snapshot
        self.nodes = nodes
        self.services = services
        self.replica_sets = replica_sets
        self.volumes = volumes
        self.prepared: dict[str, Any] = {}

    def cached(self, resource: str) -> dict[str, Document]:
        """Return all known objects of a kind."""
        return self.volumes.cached(resource)


class Plugin:
    """Base class of the scheduler plugins. A derived class implements `filter`, `score`, or both."""

    name: str
    weight = 0
    # whether its results depend only on the node and on what `PodInfo.signature` covers. Such plugins filter
    # first.
    looks_at_one_node = False
    # events that may make a refused pod schedulable
    retry_on: tuple[str, ...] = ()

    def may_help(self, pod: PodInfo, other: PodInfo, cycle: Cycle) -> bool:
        """Return whether it matters to a refused pod that `other` came, left or changed (a queueing hint)."""
        return True

    def prepare_filter(self, pod: PodInfo, cycle: Cycle) -> bool | Refusal:
        """Prepare for filtering. Returns False if this plugin has nothing to check for the pod, or a Refusal
        if the pod can run on no node."""
        return True

    def filter(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> Refusal | None:
        """Return the reason why `node` cannot run `pod`, or None if it can."""
        raise NotImplementedError

    def prepare_score(self, pod: PodInfo, nodes: list[NodeInfo], cycle: Cycle) -> bool:
        """Prepare for scoring. Returns False if this plugin does not score the pod."""
        return True

    def score(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> int:
        """Return how well `node` suits `pod`, on the plugin's own scale."""
        raise NotImplementedError

    def normalize(self, scores: list[int], cycle: Cycle) -> list[int]:
        """Return the scores of all nodes, scaled to 0..100."""
        return scores


Column = tuple[Plugin, list[int]]  # a plugin, and its score of each node that fits


class Choice(NamedTuple):
    """The result for a pod that fits on at least one node. `table`: (node, total, ((plugin, score, weight),
    …)) of the best nodes, best first."""

    node: str
    table: tuple[tuple[str, int, tuple[tuple[str, int, int], ...]], ...]
    verdicts: tuple[Verdict, ...]


class NoFit(NamedTuple):
    """The result for a pod that fits on no node: the message that Kubernetes reports, and the refusals."""

    message: str
    verdicts: tuple[Verdict, ...]


def nodes_to_find(count: int) -> int:
    """Return how many suitable nodes are enough to stop the search.

    All nodes if there are fewer than 100. Otherwise 50 % minus 1 % for every 125 nodes, but at least 5 % and
    at least 100 nodes.
    """
    if count < NODES_ALL:
        return count
    percentage = max(50 - count // 125, PERCENTAGE_MIN)
    return max(count * percentage // 100, NODES_ALL)


def no_fit_message(count: int, verdicts: list[Verdict]) -> str:
    """Return the upstream message, such as `0/3 nodes are available: 1 Insufficient cpu, 2 node(s) were
    unschedulable.`"""
    if count == 0:
        return "no nodes available to schedule pods"
    tally: dict[str, int] = {}
    for verdict in verdicts:
        for reason in verdict.reasons:
            tally[reason] = tally.get(reason, 0) + 1
    reasons = sorted(f"{times} {reason}" for reason, times in tally.items())
    return f"0/{count} nodes are available: {', '.join(reasons)}."


def refused_everywhere(plugin: Plugin, refusal: Refusal, nodes: list[NodeInfo]) -> NoFit:
    """Return the result for a pod that a plugin refuses before it looks at the nodes."""
    return NoFit(
        f"0/{len(nodes)} nodes are available: {', '.join(refusal.reasons)}.",
        tuple(Verdict(node.name, plugin.name, refusal.reasons) for node in nodes),
    )


def total_scores(columns: list[Column]) -> list[int]:
    """Return the sum of each node's scores, multiplied by the weights of their plugins."""
    alike, different = 0, []
    for plugin, scores in columns:
        if scores.count(scores[0]) == len(scores):  # common, for example when no node has taints
            alike += scores[0] * plugin.weight
        else:
            different.append(scores if plugin.weight == 1 else [score * plugin.weight for score in scores])
    totals = [alike] * len(columns[0][1])
    for weighted in different:
        totals = list(map(add, totals, weighted))
    return totals


def score_table(
    nodes: list[NodeInfo], totals: list[int], columns: list[Column], best: list[int]
) -> tuple[tuple[str, int, tuple[tuple[str, int, int], ...]], ...]:
    """Return the `table` of a Choice. `best`: the indexes of the nodes in it."""
    table = [
        (
            nodes[place].name,
            totals[place],
            tuple([(plugin.name, scores[place], plugin.weight) for plugin, scores in columns]),
        )
        for place in best
    ]
    return tuple(sorted(table, key=rank))


class Framework:
    """Runs the plugins in their order."""

    def __init__(self, plugins: tuple[Plugin, ...], rng: Rng) -> None:
        self.plugins = {plugin.name: plugin for plugin in plugins}
        self.filters = tuple(plugin for plugin in plugins if type(plugin).filter is not Plugin.filter)
        self.scorers = tuple(plugin for plugin in plugins if type(plugin).score is not Plugin.score)
        self.lone_scorers = tuple(plugin for plugin in self.scorers if plugin.looks_at_one_node)
        self.rng = rng
        self.start = 0  # index of the node at which the next search starts

    def choose(self, pod: PodInfo, cycle: Cycle, nominated: str = "") -> Choice | NoFit:
        """Filter and score the nodes, then choose the best one. Ties are broken at random. The node that was
        `nominated` for the pod is chosen if it fits, without a look at the others."""
        filters = []
        for plugin in self.filters:
            is_needed = plugin.prepare_filter(pod, cycle)
            if isinstance(is_needed, Refusal):
                return refused_everywhere(plugin, is_needed, cycle.nodes)
            if is_needed:
                filters.append(plugin)
        node = cycle.snapshot.nodes.get(nominated)
        if node is not None and node.is_known and first_refusal(pod, node, cycle, filters) is None:
            return Choice(nominated, ((nominated, 0, ()),), ())
        results = cycle.snapshot.results_for(pod, len(self.lone_scorers))
        places, verdicts = self.filter_nodes(pod, cycle, filters, results)
        if not places:
            return NoFit(no_fit_message(len(cycle.nodes), verdicts), tuple(verdicts))
        if len(places) == 1:  # a single candidate is not scored
            name = cycle.nodes[places[0]].name
            return Choice(name, ((name, 0, ()),), tuple(verdicts))
        is_run = places[-1] - places[0] == len(places) - 1  # then a slice is faster
        at_places = itemgetter(slice(places[0], places[-1] + 1)) if is_run else itemgetter(*places)
        nodes = list(at_places(cycle.nodes))
        known = {
            plugin: list(at_places(scores))
            for plugin, scores in zip(self.lone_scorers, results.scores, strict=True)
        }
        columns = self.score_nodes(pod, nodes, known, cycle)
        totals = total_scores(columns)
        # best first, and equally good ones in the order in which they were found
        best = sorted(range(len(nodes)), key=totals.__getitem__, reverse=True)
        tied = best[: totals.count(totals[best[0]])]
        chosen = tied[0] if len(tied) == 1 else self.rng.pick(tied)
        table = score_table(nodes, totals, columns, best[:TABLE_MAX])
        return Choice(nodes[chosen].name, table, tuple(verdicts))

    def filter_nodes(
        self, pod: PodInfo, cycle: Cycle, filters: list[Plugin], results: Results
    ) -> tuple[list[int], list[Verdict]]:
        """Return the indexes of the nodes that fit, up to the number needed, and the refusals of the other
        nodes that were checked."""
        nodes, known = cycle.nodes, results.verdicts
        wanted = nodes_to_find(len(nodes))
        start = self.start % len(nodes) if nodes else 0
        lone = [plugin for plugin in filters if plugin.looks_at_one_node]
        others = [plugin for plugin in filters if not plugin.looks_at_one_node]
        fitting: list[int] = []
        verdicts: list[Verdict] = []
        for place in chain(range(start, len(nodes)), range(start)):
            verdict = known[place]
            if verdict is UNKNOWN:
                verdict = first_refusal(pod, nodes[place], cycle, lone)
                for plugin, scores in zip(self.lone_scorers, results.scores, strict=True):
                    scores[place] = plugin.score(pod, nodes[place], cycle)
                known[place] = verdict  # only now, because a plugin can raise TooExpensive
            if others and verdict is None:
                verdict = first_refusal(pod, nodes[place], cycle, others)
            if verdict is not None:
                verdicts.append(verdict)
                continue
            fitting.append(place)
            if len(fitting) == wanted:
                break
        if nodes:
            self.start = (start + len(fitting) + len(verdicts)) % len(nodes)
        return fitting, verdicts

    def reasons_against(self, pod: PodInfo, node: NodeInfo, cycle: Cycle) -> tuple[str, ...]:
        """Return why `node` cannot run `pod` now; empty if it can."""
        for plugin in self.filters:
            is_needed = plugin.prepare_filter(pod, cycle)
            refusal = is_needed if isinstance(is_needed, Refusal) else None
            if is_needed is True:
                refusal = plugin.filter(pod, node, cycle)
            if refusal is not None:
                return refusal.reasons
        return ()

    def may_help(self, name: str, pod: PodInfo, changed: NodeInfo | PodInfo, cycle: Cycle) -> bool:
        """Return whether the plugin that refused `pod` may accept it after the change of a node or a pod."""
        plugin = self.plugins[name]
        if isinstance(changed, PodInfo):
            return plugin.may_help(pod, changed, cycle)
        if not plugin.looks_at_one_node or plugin.prepare_filter(pod, cycle) is not True:
            return True
        refusal = plugin.filter(pod, changed, cycle)
        return refusal is None or refusal.is_resolvable

    def score_nodes(
        self, pod: PodInfo, nodes: list[NodeInfo], known: dict[Plugin, list[int]], cycle: Cycle
    ) -> list[Column]:
        """Return each plugin that scores the pod, and its scores of the nodes. `known`: those of the plugins
        that look at one node."""
        columns = []
        for plugin in self.scorers:
            if plugin.prepare_score(pod, nodes, cycle):
                scores = known.get(plugin) or [plugin.score(pod, node, cycle) for node in nodes]
                columns.append((plugin, plugin.normalize(scores, cycle)))
        return columns


def first_refusal(pod: PodInfo, node: NodeInfo, cycle: Cycle, filters: list[Plugin]) -> Verdict | None:
    """Return the first refusal of the node, or None if the pod fits."""
    if pod.named_nodes is not None and node.name not in pod.named_nodes:
        return Verdict(node.name, "NodeAffinity", NOT_NAMED)
    for plugin in filters:
        refusal = plugin.filter(pod, node, cycle)
        if refusal is not None:
            return Verdict(node.name, plugin.name, refusal.reasons, refusal.is_resolvable)
    return None


def rank(row: tuple[str, int, object]) -> tuple[int, str]:
    """Sort key: highest total first, then by name."""
    return -row[1], row[0]
