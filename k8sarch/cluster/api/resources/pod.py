"""Pod: containers that run together on one node."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ...kernel.clock import Instant
from ..conditions import condition_status
from ..document import Document, get, replaced, without
from ..errors import Problem, forbidden, invalid
from ..pod_spec import (
    MIRROR,
    defaulted_pod_spec,
    pod_annotation_problems,
    pod_spec_problems,
    quality_of_service,
)
from ..pod_state import is_active, is_finished, is_ready
from ..resource import AGE, NAME, Column, Field, Resource, human_age

NODE_TERMS = "nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms"
RESIZABLE = ("cpu", "memory")
UPDATES_ALLOWED = (
    "pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,"
    "`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),"
    "`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)"
)


GATED = {
    "type": "PodScheduled",
    "status": "False",
    "reason": "SchedulingGated",
    "message": "Scheduling is blocked due to non-empty scheduling gates",
    "lastProbeTime": None,
    "lastTransitionTime": None,
}


class Summary(NamedTuple):
    """The containers of a pod, as the columns of `kubectl get` show them."""

    ready: int
    total: int
    word: str
    restarts: int
    last_restart: str  # its timestamp, or empty


def summary(pod: "Pod") -> Summary:
    """Summarise the containers of a pod. While it initialises, only its init containers count.

    Source: `pkg/printers/internalversion/printers.go`, printPod.
    """
    inits = {container["name"]: container for container in pod.init_containers}
    sidecars = [name for name, container in inits.items() if container.get("restartPolicy") == "Always"]
    total = len(pod.containers) + len(sidecars)
    word, ready = pod.reason or pod.phase, 0
    if any(condition.get("reason") == "SchedulingGated" for condition in pod.conditions):
        word = "SchedulingGated"
    initial = ""
    for number, status in enumerate(pod.init_container_statuses):
        if (status.get("state") or {}).get("terminated", {}).get("exitCode") == 0:
            continue
        if status["name"] in sidecars and status.get("started"):
            ready += bool(status.get("ready"))
            continue
        reason = state_word(status)
        initial = f"Init:{number}/{len(inits)}" if reason in ("", "PodInitializing") else f"Init:{reason}"
        break
    if initial and condition_status(pod.document, "Initialized") != "True":
        return Summary(ready, total, initial, *restarts_of(pod.init_container_statuses))
    runs, failure = False, ""
    for status in reversed(pod.container_statuses):
        reason, state = state_word(status), status.get("state") or {}
        word = reason or word
        if reason and (state.get("terminated") or {}).get("exitCode"):
            failure = reason
        if not reason and status.get("ready") and "running" in state:
            runs = True
            ready += 1
    if word == "Completed":
        word = "Running" if runs and pod.is_ready else failure or ("NotReady" if runs else word)
    counted = [status for status in pod.init_container_statuses if status["name"] in sidecars]
    return Summary(ready, total, word, *restarts_of([*counted, *pod.container_statuses]))


def state_word(status: Document) -> str:
    """Why a container is waiting or has terminated; empty if it is running."""
    state = status.get("state") or {}
    waiting, terminated = state.get("waiting") or {}, state.get("terminated")
    if waiting.get("reason"):
        return waiting["reason"]
    if not terminated:
        return ""
    signal, code = terminated.get("signal"), terminated.get("exitCode", 0)
    return terminated.get("reason") or (f"Signal:{signal}" if signal else f"ExitCode:{code}")


def restarts_of(statuses: Sequence[Document]) -> tuple[int, str]:
    """The number of restarts, and the timestamp of the last one."""
    ended = [(status.get("lastState") or {}).get("terminated") or {} for status in statuses]
    last = max((each.get("finishedAt") or "" for each in ended), default="")
    return sum(status.get("restartCount", 0) for status in statuses), last


def ready_cell(pod: "Pod", now: Instant) -> str:
    found = summary(pod)
    return f"{found.ready}/{found.total}"


def status_cell(pod: "Pod", now: Instant) -> str:
    """The status column: the phase, unless the pod's reason, its containers or its deletion say something
    more specific."""
    if pod.is_being_deleted and pod.reason == "NodeLost":
        return "Unknown"
    return "Terminating" if pod.is_being_deleted and not pod.is_terminal else summary(pod).word


def restarts_cell(pod: "Pod", now: Instant) -> str | int:
    found = summary(pod)
    if found.restarts and found.last_restart:
        return f"{found.restarts} ({human_age(found.last_restart, now)} ago)"
    return str(found.restarts)


def gates_cell(pod: "Pod", now: Instant) -> str:
    """How many readiness gates of the pod are satisfied."""
    gates = pod.document["spec"].get("readinessGates") or ()
    satisfied = [condition_status(pod.document, gate["conditionType"]) == "True" for gate in gates]
    return f"{sum(satisfied)}/{len(gates)}" if gates else "<none>"


class Pod(Resource):
    """Containers that run together on one node."""

    __slots__ = ()
    api_version, kind, plural, singular, short = "v1", "Pod", "pods", "pod", ("po",)
    subresources = (
        "status",
        "binding",
        "eviction",
        "ephemeralcontainers",
        "resize",
        "log",
        "exec",
        "attach",
        "portforward",
        "proxy",
    )
    counts_generation = True
    categories = ("all",)
    shares_specs = True  # the pods of a ReplicaSet
    returns_deleted = True
    selectable = (
        "spec.nodeName",
        "spec.restartPolicy",
        "spec.schedulerName",
        "spec.serviceAccountName",
        "spec.hostNetwork",
        "status.phase",
        "status.podIP",
        "status.podIPs",
        "status.nominatedNodeName",
    )

    node_name = Field("spec.nodeName", str, default="")
    containers = Field("spec.containers", list, default=())
    init_containers = Field("spec.initContainers", list, default=())
    tolerations = Field("spec.tolerations", list, default=())
    node_selector = Field("spec.nodeSelector", dict, default={})
    affinity = Field("spec.affinity", dict, default={})
    active_deadline = Field("spec.activeDeadlineSeconds", int)
    priority = Field("spec.priority", int, default=0)
    termination_grace_period = Field("spec.terminationGracePeriodSeconds", int, default=30)
    phase = Field("status.phase", str, default="Pending")
    reason = Field("status.reason", str, default="")
    ip = Field("status.podIP", str, default="")
    host_ip = Field("status.hostIP", str, default="")
    container_statuses = Field("status.containerStatuses", list, default=())
    init_container_statuses = Field("status.initContainerStatuses", list, default=())
    nominated_node_name = Field("status.nominatedNodeName", str, default="")

    columns = (
        NAME,
        Column("Ready", ready_cell),
        Column("Status", status_cell),
        Column("Restarts", restarts_cell),
        AGE,
        Column("IP", lambda pod, now: pod.ip or "<none>", wide=True),
        Column("Node", lambda pod, now: pod.node_name or "<none>", wide=True),
        Column("Nominated Node", lambda pod, now: pod.nominated_node_name or "<none>", wide=True),
        Column("Readiness Gates", gates_cell, wide=True),
    )

    @property
    def is_ready(self) -> bool:
        """Whether its Ready condition is True."""
        return is_ready(self.document)

    @property
    def is_terminal(self) -> bool:
        """Whether it has finished: Succeeded or Failed."""
        return is_finished(self.document)

    @property
    def is_active(self) -> bool:
        """Whether its controller counts it: neither finished nor being deleted."""
        return is_active(self.document)

    @property
    def restarts(self) -> int:
        """The total number of restarts of its containers."""
        return sum(status.get("restartCount", 0) for status in self.container_statuses)

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        spec = defaulted_pod_spec(document.get("spec") or {})
        status = document.get("status") or {}
        if spec is document.get("spec") and "qosClass" in status and "phase" in status:
            return document
        filled = {"phase": "Pending", "qosClass": quality_of_service(spec), **status}
        if spec.get("schedulingGates") and "conditions" not in filled:
            filled["conditions"] = [GATED]
        return {**document, "spec": spec, "status": filled}

    @classmethod
    def with_times(cls, document: Document, current: Document | None, now: str) -> Document:
        if current is None and document["status"].get("conditions") == [GATED]:
            conditions = [{**GATED, "lastTransitionTime": now}]
            return {**document, "status": {**document["status"], "conditions": conditions}}
        return document

    def grace_period(self, asked: int | None) -> int:
        """Only a pod that is bound to a node and has not finished gets time to end."""
        if not self.node_name or self.is_terminal:
            return 0
        grace = self.termination_grace_period if asked is None else asked
        return 1 if grace < 0 else grace

    def problems(self) -> Iterator[Problem]:
        yield from pod_spec_problems(self.document["spec"], "spec")
        for field in ("containers", "initContainers"):
            for number, container in enumerate(self.document["spec"].get(field) or ()):
                if (image := container.get("image", "")) != image.strip():
                    detail = "must not have leading or trailing whitespace"
                    yield invalid(f"spec.{field}[{number}].image", image, detail)

    def problems_of_creation(self) -> Iterator[Problem]:
        yield from self.problems()
        if self.document["spec"].get("ephemeralContainers"):
            yield forbidden("spec.ephemeralContainers", "cannot be set on create")

    def problems_of_metadata(self, old: "Pod | None") -> Iterator[Problem]:
        path = "metadata.annotations"
        yield from pod_annotation_problems(self.document["metadata"], self.document["spec"], path)
        if old is not None and self.annotations.get(MIRROR) != old.annotations.get(MIRROR):
            change = "remove or update" if MIRROR in old.annotations else "add"
            yield forbidden(f"{path}[{MIRROR}]", f"may not {change} mirror pod annotation")

    def problems_of_resize(self, old: "Pod") -> Iterator[Problem]:
        """Validate new resources of a pod, which may be running.

        Source: `pkg/apis/core/validation/validation.go`, ValidatePodResize.
        """
        quality = quality_of_service(old.document["spec"])
        if quality != quality_of_service(self.document["spec"]):
            yield invalid("spec", quality, "Pod QOS Class may not change as a result of resizing")
        for number, (new, before) in enumerate(zip(self.containers, old.containers, strict=True)):
            for part in ("requests", "limits"):
                asked = (new.get("resources") or {}).get(part) or {}
                for name, amount in ((before.get("resources") or {}).get(part) or {}).items():
                    if name not in asked:
                        yield forbidden(
                            f"spec.containers[{number}].resources.{part}",
                            f"resource {part} cannot be removed",
                        )
                    elif name not in RESIZABLE and asked[name] != amount:
                        yield forbidden("spec", "only cpu and memory resources are mutable")

    def problems_of_update(self, old: "Pod") -> Iterator[Problem]:
        if self.document["spec"] is old.document["spec"]:
            return
        for field in ("containers", "initContainers"):
            if len(self.document["spec"].get(field) or ()) != len(old.document["spec"].get(field) or ()):
                yield forbidden(f"spec.{field}", "pod updates may not add or remove containers")
                return
        yield from deadline_problems(self.active_deadline, old.active_deadline)
        gates = old.document["spec"].get("schedulingGates") or ()
        if gates:
            yield from narrowing_problems(
                get(self.affinity, NODE_TERMS, ()), get(old.affinity, NODE_TERMS, ())
            )
        for number, gate in enumerate(self.document["spec"].get("schedulingGates") or ()):
            if gate not in gates:
                detail = f"only deletion is allowed, but found new scheduling gate '{gate['name']}'"
                yield forbidden(f"spec.schedulingGates[{number}]", detail)
        if gates and any(self.node_selector.get(key) != value for key, value in old.node_selector.items()):
            detail = "only additions to spec.nodeSelector are allowed (no mutations or deletions)"
            yield invalid("spec.nodeSelector", self.node_selector, detail)
        if comparable(self.document, bool(gates)) != comparable(old.document, bool(gates)):
            yield forbidden("spec", UPDATES_ALLOWED)
        tolerated = [without(each, "tolerationSeconds") for each in self.tolerations]
        if any(without(each, "tolerationSeconds") not in tolerated for each in old.tolerations):
            yield forbidden(
                "spec.tolerations", "existing toleration can not be modified except its tolerationSeconds"
            )
        wanted = {each["name"]: each for each in self.document["spec"].get("ephemeralContainers") or ()}
        for each in old.document["spec"].get("ephemeralContainers") or ():
            if wanted.get(each["name"]) != each:
                done = "changed" if each["name"] in wanted else "removed"
                message = f'existing ephemeral containers "{each["name"]}" may not be {done}'
                yield forbidden("spec.ephemeralContainers", message)


def deadline_problems(new: int | None, old: int | None) -> Iterator[Problem]:
    """Check that an update only sets or shortens `activeDeadlineSeconds`."""
    if old is not None and new is None:
        yield invalid(
            "spec.activeDeadlineSeconds", None, "must not update from a positive integer to nil value"
        )
    elif old is not None and new is not None and new > old:
        yield invalid("spec.activeDeadlineSeconds", new, "must be less than or equal to previous value")


def narrowing_problems(new: Sequence[Document], old: Sequence[Document]) -> Iterator[Problem]:
    """Check that an update only adds expressions to the required node affinity of a gated pod."""
    path = f"spec.affinity.{NODE_TERMS}"
    if old and len(new) != len(old):
        yield invalid(path, new, "no additions/deletions to non-empty NodeSelectorTerms list are allowed")
        return
    for number, (term, before) in enumerate(zip(new, old, strict=False)):
        if any((term.get(field) or [])[: len(kept)] != kept for field, kept in before.items()):
            yield invalid(f"{path}[{number}]", term, "only additions are allowed (no mutations or deletions)")


def comparable(document: Document, is_gated: bool) -> Document:
    """Return the immutable part of a pod's spec. While the pod has scheduling gates (`is_gated`), its
    nodeSelector and node affinity can still change."""
    spec = document["spec"]
    changing = ("tolerations", "activeDeadlineSeconds", "schedulingGates", "ephemeralContainers")
    for field in changing:
        spec = without(spec, field)
    if is_gated:
        spec = {
            **without(spec, "nodeSelector"),
            "affinity": without(spec.get("affinity") or {}, "nodeAffinity"),
        }
    for field in ("containers", "initContainers"):
        if field in spec:
            spec = replaced(spec, field, [without(container, "image") for container in spec[field]])
    return spec
