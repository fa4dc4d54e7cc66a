"""The learner is the ReplicaSet controller, for the ReplicaSet `of`. Its status is still written for them."""

from ..api.document import Document, get, split_key
from ..api.pod_state import is_active
from ..controllers.controller import controller_uid
from ..controllers.facts import counted_in_words
from ..controllers.manager import ControllerManager
from ..controllers.ownership import controlled, is_selected, new_pod, ownership_patch
from ..controllers.plan import Create, Delete, InParallel, Patch
from ..controllers.replicaset import ReplicaSetController, active_pods, ready_since, view_of
from ..controllers.runner import Runner
from ..kernel.clock import seconds
from ..kernel.component import RUNNING
from .role import ALLOWED, SAME, WRONG, Item, Judgement, Option, Role, Turn

PODS_MAX = 12
LABELS_MAX = 3


class ReplicaSetRole(Role):
    name = "replicaset"
    title = "the ReplicaSet controller"
    program = "controller-manager"
    sentences = {
        "create": "You created a pod",
        "delete": "You deleted {}",
        "adopt": "You adopted {}",
        "release": "You released {}",
    }
    settles = seconds(3)

    runner: Runner

    def leader(self) -> Runner | None:
        for name in self.world.machines:
            manager = self.world.process_as(f"{name}/{self.program}", ControllerManager)
            if manager and manager.alive == RUNNING and self.name in manager.runners:
                return manager.runners[self.name]
        return None

    def is_available(self) -> bool:
        return self.leader() is not None

    def take_over(self) -> dict[str, str]:
        self.runner = self.leader() or self.runner
        self.set_manual(True)
        return {}

    def set_manual(self, is_manual: bool) -> None:
        assert isinstance(self.runner.controller, ReplicaSetController), "it was found by its name"
        self.runner.controller.is_manual = is_manual

    def is_held(self) -> bool:
        return self.leader() is self.runner and self.runner.cache.find("replicasets", self.of) is not None

    def hand_back(self) -> None:
        self.set_manual(False)
        for key in self.runner.cache.informers["replicasets"].cache:
            self.runner.queue.add(key, self.world.because)

    @property
    def replica_set(self) -> Document:
        return self.runner.cache.informers["replicasets"].cache[self.of]

    def pods(self) -> dict[str, Document]:
        """Return its own pods and those without a controller, by name."""
        view, cache = view_of(self.replica_set), self.runner.cache
        own, orphans = (
            cache.group("pods", "owners", view.uid),
            cache.group("pods", "orphans", view.namespace or ""),
        )
        return {pod["metadata"]["name"]: pod for pod in [*own.values(), *orphans.values()][:PODS_MAX]}

    def turn(self) -> Turn:
        view = view_of(self.replica_set)
        selector = labels_text(get(view.document, "spec.selector.matchLabels"))
        question = f"ReplicaSet {view.name} has `replicas: {view.replicas}` and selects {selector}."
        options = Option("create", "Create a pod"), Option("wait", "Nothing to do")
        return Turn(question, options, tuple(self.item(name, pod) for name, pod in self.pods().items()))

    def item(self, name: str, pod: Document) -> Item:
        is_owned = bool(tuple(controller_uid(pod)))
        verbs = ("delete", "release" if is_owned else "adopt") if is_active(pod) else ()
        owner = f"owned by {split_key(self.of)[1]}" if is_owned else "no owner"
        return Item(
            name,
            (state_of(pod), f"{labels_text(pod['metadata'].get('labels'))}, {owner}"),
            f"pods/{pod['metadata']['namespace']}/{name}",
            tuple(Option(f"{verb} {name}", verb.capitalize()) for verb in verbs),
        )

    def planned(self) -> list[str]:
        """Return the plan of the real controller, as moves."""
        moves = []
        for step in ReplicaSetController().reconcile(self.of, self.runner.cache):
            for action in step.steps if isinstance(step, InParallel) else (step,):
                match action:
                    case Create():
                        moves.append("create")
                    case Delete(document=pod):
                        moves.append(f"delete {pod['metadata']['name']}")
                    case Patch(key=key):
                        matches = is_selected(
                            self.replica_set, self.runner.cache.informers["pods"].cache[key]
                        )
                        moves.append(f"{'adopt' if matches else 'release'} {split_key(key)[1]}")
        return moves or ["wait"]

    def expected(self) -> str:
        return self.planned()[0]

    def make(self, verb: str, name: str) -> Judgement:
        planned, counted = self.planned(), active_pods(self.replica_set, self.runner.cache)
        expected_verb, _, target = planned[0].partition(" ")
        wanted = view_of(self.replica_set).replicas
        is_one_leaving = not all(map(is_active, self.pods().values()))
        remark = ", because a terminating pod does not count" if is_one_leaving else ""
        reason, advice = {
            "create": (
                f"Before your move, you had {len(counted)} of {counted_in_words(wanted, 'pod')}{remark}.",
                "Create one.",
            ),
            "wait": (
                f"You had enough pods: {len(counted)} of {wanted}.{self.explain_count()}",
                "Do nothing.",
            ),
            "delete": (
                "Surplus pods go in order: first those without a node, last the ready ones.",
                f"Delete {target}.",
            ),
            "adopt": (f"{target} had the right label, and no owner.", "Adopt it."),
            "release": (f"{target} no longer matches the selector.", "Release it first."),
        }[expected_verb]
        is_surplus = verb == expected_verb == "delete" and self.pods()[name] in counted
        is_early = (verb, expected_verb) == ("create", "release") and len(counted) < wanted
        grade = SAME if f"{verb} {name}".strip() in planned else ALLOWED if is_surplus or is_early else WRONG
        with self.runner.client.acting_for(self.name):
            return Judgement(grade, self.send(verb, name), reason if grade == SAME else f"{reason} {advice}")

    def explain_count(self) -> str:
        """Return a remark on a pod that one could count wrongly, after a space, or ""."""
        for name, pod in self.pods().items():
            if not is_selected(self.replica_set, pod):
                return f" {name} does not count, because its label does not match."
            if is_active(pod) and ready_since(pod) is None:
                return " A pod counts even if it is not ready."
        return ""

    def send(self, verb: str, name: str) -> str:
        """Send the request of a move, and return it as text."""
        client, view = self.runner.client, view_of(self.replica_set)
        if verb == "wait":
            return ""
        if verb == "create":
            client.create("pods", new_pod(view, view.template), because=self.world.because)
            return f"POST …/pods\ngenerateName: {view.name}-"
        if verb == "delete":
            client.delete("pods", name, view.namespace, because=self.world.because)
            return f"DELETE …/pods/{name}"
        patch = ownership_patch("pods", self.pods()[name], view, verb == "adopt", "")
        client.patch("pods", name, view.namespace, patch.changes, because=self.world.because)
        return f"PATCH …/pods/{name}\nownerReferences: {'add' if verb == 'adopt' else 'remove'} {view.name}"

    def effect(self) -> str:
        view = view_of(self.replica_set)
        owned = [pod for pod in controlled("pods", view.uid, self.runner.cache) if is_active(pod)]
        ready = sum(ready_since(pod) is not None for pod in owned)
        foreign = sum(not is_selected(view.document, pod) for pod in owned)
        summary = f"{view.name} now owns {counted_in_words(len(owned), 'active pod')} ({ready} ready)"
        return f"{summary}, including {foreign} that it does not select." if foreign else f"{summary}."

    def is_done(self) -> bool:
        return self.last_verb == "wait"


def state_of(pod: Document) -> str:
    if "deletionTimestamp" in pod["metadata"]:
        return "Terminating"
    if not pod["spec"].get("nodeName"):
        return "Pending, no node"
    return f"{get(pod, 'status.phase')}, {'not ready' if ready_since(pod) is None else 'ready'}"


def labels_text(labels: dict[str, str] | None) -> str:
    pairs = list((labels or {}).items())[:LABELS_MAX]
    return ", ".join(f"`{key}={value}`" for key, value in pairs) or "no labels"
