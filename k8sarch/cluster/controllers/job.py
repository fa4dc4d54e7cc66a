"""Runs the pods of a Job until enough of them have succeeded, or too many have failed.

Each pod is counted exactly once, even if the leader changes: first the Job's status lists its uid, then its
finalizer is removed, and then the counters include it.

Source: pkg/controller/job (job_controller.go, backoff_utils.go), v1.34.
"""

from collections.abc import Iterable, Iterator
from itertools import islice

from ..api.conditions import find_condition
from ..api.document import Document, get
from ..api.pod_state import is_active, is_finished, is_ready
from ..api.resources import Job, Pod
from ..api.times import instant_of, timestamp
from ..client.informer import Event
from ..kernel.clock import Duration, Instant, minutes, seconds
from .annotations import annotated_number
from .controller import Cache, Controller, Watch, controller_of, own_key
from .facts import counted_in_words
from .job_indexes import Indexes
from .job_policies import failure_action, met_success_rule
from .ownership import OwnerOf, claims, controlled, is_selected, new_pod, pod_event, refused_pod_event
from .plan import AGAIN, Create, Delete, InParallel, Patch, Requeue, Step, Update, VerifyGone, Why, WriteEvent
from .replicaset import deletion_rank

BURST_MAX = 500
BATCH_PERIOD = seconds(1)  # SyncJobBatchPeriod: changes of pods are collected for so long
MANAGER = "kubernetes.io/job-controller"  # as spec.managedBy
BACK_OFF_FIRST, BACK_OFF_MAX = seconds(10), minutes(10)
TRACKING = "batch.kubernetes.io/job-tracking"
INDEX = "batch.kubernetes.io/job-completion-index"
FAILURES = "batch.kubernetes.io/job-index-failure-count"
IGNORED = "batch.kubernetes.io/job-index-ignored-failure-count"


def after_orphaning(event: Event, cache: Cache) -> Iterable[str]:
    """Return the key for the pods of no Job, if the pod is one and still has the finalizer."""
    pod = event.new
    return (job_key(pod),) if pod and is_tracked(pod) and not controller_of(pod, "Job") else ()


def job_key(pod: Document) -> str:
    """Return the key of the Job that owns a pod. For a pod of no Job, it has no name: "shop/"."""
    return controller_of(pod, "Job") or f"{pod['metadata']['namespace']}/"


def is_tracked(pod: Document) -> bool:
    """Return whether the pod is not yet counted."""
    return TRACKING in (pod["metadata"].get("finalizers") or ())


def without_tracking(pod: Document) -> Patch:
    """Return the step that removes the finalizer of a counted pod."""
    metadata = pod["metadata"]
    left = [each for each in metadata["finalizers"] if each != TRACKING]
    changes = {"metadata": {"uid": metadata["uid"], "finalizers": left or None}}
    return Patch("pods", f"{metadata['namespace']}/{metadata['name']}", changes)


def index_of(pod: Document) -> int:
    """Return the completion index of a pod, or -1."""
    return annotated_number(pod, INDEX, -1)


def failures_before(pod: Document) -> int:
    """Return how often earlier pods of this index have failed."""
    return max(annotated_number(pod, FAILURES, 0), 0)


def ended_at(pod: Document) -> Instant:
    """Return when the last container of a pod ended, or else the best estimate."""
    ends = [
        instant_of(get(status, "state.terminated.finishedAt")) for status in Pod.container_statuses.of(pod)
    ]
    if ends and None not in ends:
        return max(end for end in ends if end is not None)
    ready = find_condition(pod, "Ready") or {}
    metadata = pod["metadata"]
    if ready.get("status") == "False":
        return instant_of(ready.get("lastTransitionTime")) or 0
    if "deletionTimestamp" in metadata:
        grace = seconds(metadata.get("deletionGracePeriodSeconds") or 0)
        return (instant_of(metadata["deletionTimestamp"]) or 0) - grace
    return instant_of(metadata["creationTimestamp"]) or 0


def progress_of(pod: Document) -> tuple[object, ...]:
    """Return the facts about a pod that its Job decides by."""
    restarts = sum(status.get("restartCount", 0) for status in Pod.container_statuses.of(pod))
    return is_active(pod), is_finished(pod), restarts, pod["metadata"].get("labels")


def back_off(failures: int) -> Duration:
    """Return the back-off after this number of consecutive failures."""
    return min(BACK_OFF_FIRST << min(failures - 1, 10), BACK_OFF_MAX) if failures else 0


class Run:
    """A Job with its pods, during one `reconcile`."""

    __slots__ = (
        "job",
        "now",
        "pods",
        "active",
        "terminating",
        "uncounted",
        "counted",
        "new_succeeded",
        "new_failed",
        "succeeded_indexes",
        "failed_indexes",
        "failures",
        "ignored",
        "in_a_row",
    )

    def __init__(self, job: Job, cache: Cache, failures: tuple[int, Instant]) -> None:
        self.job = job
        self.now = cache.now
        self.pods = [pod for pod in controlled("pods", job.uid, cache) if is_selected(job.document, pod)]
        self.active = [pod for pod in self.pods if is_active(pod)]
        self.terminating = sum(
            "deletionTimestamp" in pod["metadata"] and not is_finished(pod) for pod in self.pods
        )
        tracked = {pod["metadata"]["uid"]: True for pod in self.pods if is_tracked(pod)}
        uncounted = get(job.document, "status.uncountedTerminatedPods", {})
        # the uids in the status: those of pods that still have the finalizer, and the others
        self.uncounted, self.counted = (
            {
                part: [uid for uid in uncounted.get(part) or () if (uid in tracked) == is_left]
                for part in ("succeeded", "failed")
            }
            for is_left in (True, False)
        )
        known = {uid: True for uids in self.uncounted.values() for uid in uids}
        new = [pod for pod in self.pods if is_tracked(pod) and pod["metadata"]["uid"] not in known]
        if job.is_indexed:
            new = [pod for pod in new if 0 <= index_of(pod) < (job.completions or 0)]
        self.new_succeeded = [pod for pod in new if Pod.phase.of(pod) == "Succeeded"]
        failed = [pod for pod in new if self.has_failed(pod)]
        self.new_failed = [pod for pod in failed if failure_action(job.failure_rules, pod)[0] != "Ignore"]
        self.succeeded_indexes = self.failed_indexes = Indexes()
        self.failures: dict[int, tuple[int, Instant]] = {}  # index → failures, and when the last one was
        self.ignored: dict[int, int] = {}  # index → failures that the pod failure policy ignored
        self.in_a_row = self.failures_in_a_row(failed, failures)
        if job.is_indexed:
            self.count_indexes()

    def has_failed(self, pod: Document) -> bool:
        """Return whether the pod counts as failed."""
        if Pod.phase.of(pod) == "Failed":
            return True
        is_deleted = "deletionTimestamp" in pod["metadata"] and Pod.phase.of(pod) != "Succeeded"
        return is_deleted and self.job.pod_replacement_policy != "Failed"

    def count_indexes(self) -> None:
        """Determine which indexes have succeeded, and which have failed permanently."""
        job, limit = self.job, self.job.backoff_limit_per_index
        completions = job.completions or 0
        self.succeeded_indexes = Indexes.parse(job.completed_indexes, completions).plus(
            map(index_of, self.new_succeeded)
        )
        if limit is None:
            return
        failed = []
        for pod in self.pods:
            index = index_of(pod)
            if self.has_failed(pod) and 0 <= index < completions and index not in self.succeeded_indexes:
                action, _ = failure_action(job.failure_rules, pod)
                count = failures_before(pod) + (action != "Ignore")
                known = self.failures.get(index, (0, 0))
                self.failures[index] = max(count, known[0]), max(ended_at(pod), known[1])
                ignored = max(annotated_number(pod, IGNORED, 0), 0) + (action == "Ignore")
                self.ignored[index] = max(ignored, self.ignored.get(index, 0))
                if count > limit or action == "FailIndex":
                    failed.append(index)
        self.failed_indexes = Indexes.parse(job.failed_indexes, completions).plus(failed)

    @property
    def succeeded(self) -> int:
        """The number of succeeded pods, or of succeeded indexes."""
        if self.job.is_indexed:
            return len(self.succeeded_indexes)
        counted = len(self.counted["succeeded"]) + len(self.uncounted["succeeded"])
        return self.job.succeeded + counted + len(self.new_succeeded)

    @property
    def failed(self) -> int:
        counted = len(self.counted["failed"]) + len(self.uncounted["failed"])
        return self.job.failed + counted + len(self.new_failed)

    def listed_in_status(self) -> list[Document]:
        """Return the pods that the status already lists and that still have the finalizer. They are left
        when the creation of the next pod is refused, and must not wait for it."""
        uids = {uid for part in self.uncounted.values() for uid in part}
        if self.job.is_indexed:
            done = Indexes.parse(self.job.completed_indexes, self.job.completions or 0)
            uids |= {pod["metadata"]["uid"] for pod in self.new_succeeded if index_of(pod) in done}
        return [pod for pod in self.pods if pod["metadata"]["uid"] in uids]

    def verdict(self) -> tuple[str, str, str] | None:
        """Return the condition that ends the Job, if it ends now: type, reason and message."""
        job = self.job
        for type_ in ("SuccessCriteriaMet", "FailureTarget"):
            known = job.condition(type_)
            if known is not None and known["status"] == "True":
                return type_, known.get("reason", ""), known.get("message", "")
        for pod in self.pods if job.failure_rules else ():
            if self.has_failed(pod):
                action, why = failure_action(job.failure_rules, pod)
                if action == "FailJob":
                    return "FailureTarget", "PodFailurePolicy", why
        if self.failed > job.backoff_limit or self.restarts_too_often():
            return "FailureTarget", "BackoffLimitExceeded", "Job has reached the specified backoff limit"
        if self.time_left() == 0:
            return "FailureTarget", "DeadlineExceeded", "Job was active longer than specified deadline"
        failed, succeeded = len(self.failed_indexes), len(self.succeeded_indexes)
        if job.max_failed_indexes is not None and failed > job.max_failed_indexes:
            return (
                "FailureTarget",
                "MaxFailedIndexesExceeded",
                "Job has exceeded the specified maximal number of failed indexes",
            )
        if failed and failed + succeeded >= (job.completions or 0):
            return "FailureTarget", "FailedIndexes", "Job has failed indexes"
        met = met_success_rule(job, self.succeeded_indexes)
        return ("SuccessCriteriaMet", "SuccessPolicy", met) if met else None

    def restarts_too_often(self) -> bool:
        """Return whether containers that are restarted in place have reached the limit."""
        job = self.job
        if (job.template.get("spec") or {}).get("restartPolicy") != "OnFailure":
            return False
        restarts = sum(
            status.get("restartCount", 0)
            for pod in map(Pod, self.pods)
            if not pod.is_terminal
            for status in (*pod.init_container_statuses, *pod.container_statuses)
        )
        return restarts > 0 if job.backoff_limit == 0 else restarts >= job.backoff_limit

    def time_left(self) -> Duration | None:
        """Return the time until the Job's deadline, or None if it has none."""
        job = self.job
        if job.active_deadline_seconds is None or job.suspend:
            return None
        began = instant_of(job.start_time)
        began = self.now if began is None else began
        return max(began + seconds(job.active_deadline_seconds) - self.now, 0)

    def failures_in_a_row(self, failed: list[Document], before: tuple[int, Instant]) -> tuple[int, Instant]:
        """Return how many pods have failed since the last success, and when the last one failed.

        `failed`: the new ones, including those that the pod failure policy ignores. `before`: the previous
        result.
        """
        count, last = before if not self.new_succeeded else (0, 0)
        since = max(map(ended_at, self.new_succeeded), default=-1)
        ends = [end for end in map(ended_at, failed) if end > since]
        return count + len(ends), max([last, *ends])

    def wanted(self) -> int:
        """Return how many pods should be active now."""
        job = self.job
        if job.suspend:
            return 0
        if job.completions is None:
            return len(self.active) if self.succeeded else job.parallelism
        return max(min(job.completions - self.succeeded, job.parallelism), 0)

    def surplus(self) -> list[Document]:
        """Return the active pods to delete: those with a duplicate or invalid index, and surplus ones."""
        surplus: list[Document] = []
        left: list[Document] = []
        seen: dict[int, bool] = {}
        for pod in self.active:
            index = index_of(pod)
            is_wrong = self.job.is_indexed and (
                not 0 <= index < (self.job.completions or 0) or seen.get(index, False)
            )
            (surplus if is_wrong else left).append(pod)
            seen[index] = True
        ranked = sorted((deletion_rank(pod, self.now), place) for place, pod in enumerate(left))
        many = len(self.active) - self.wanted() - len(surplus)
        return (surplus + [left[place] for _, place in ranked[: max(many, 0)]])[:BURST_MAX]

    def next_indexes(self, count: int) -> tuple[list[int], Duration]:
        """Return up to `count` indexes that need a pod now. If all are in back-off, also return how long the
        first one still has to wait."""
        taken = (self.succeeded_indexes | self.failed_indexes).plus(map(index_of, self.active))
        if self.job.pod_replacement_policy == "Failed":
            taken = taken.plus(index_of(pod) for pod in self.pods if not is_finished(pod))
        free = list(islice(taken.missing(self.job.completions or 0), count))
        waits = dict.fromkeys(free, 0)
        for index in free:
            if index in self.failures:
                failures, last = self.failures[index]
                waits[index] = max(last + back_off(failures + self.ignored[index]) - self.now, 0)
        due = [index for index in free if not waits[index]]
        return due, 0 if due or not waits else min(waits.values())

    def awaiting_replacement(self) -> set[str]:
        """Return the uids of the failed pods that must stay until the next pod of their index exists. Only
        they tell how often the index has failed."""
        retried = self.failures.keys() - {index_of(pod) for pod in self.pods if not self.has_failed(pod)}
        latest = {
            index_of(pod): pod["metadata"]["uid"]
            for pod in sorted(self.pods, key=lambda pod: pod["metadata"]["creationTimestamp"])
            if index_of(pod) in retried and index_of(pod) not in self.failed_indexes
        }
        return set(latest.values())

    def pod(self, spec: Document, index: int | None) -> Document:
        """Return a new pod. `spec`: that of the template, the same object for all pods without an index."""
        job = self.job
        metadata = job.template.get("metadata") or {}
        labels, annotations = metadata.get("labels") or {}, metadata.get("annotations") or {}
        name = f"{job.name}-"
        if index is not None:
            name = f"{job.name}-{index}-"
            labels = {**labels, INDEX: str(index)}
            annotations = {**annotations, INDEX: str(index)}
            if job.backoff_limit_per_index is not None:
                annotations[FAILURES] = str(self.failures.get(index, (0, 0))[0])
                if self.ignored.get(index):
                    annotations[IGNORED] = str(self.ignored[index])
            spec = {**spec, "hostname": f"{job.name}-{index}"}
        return new_pod(
            job,
            job.template,
            spec,
            generateName=name,
            labels=labels,
            finalizers=[*(metadata.get("finalizers") or ()), TRACKING],
            **({"annotations": annotations} if annotations else {}),
        )


def with_index(spec: Document) -> Document:
    """Return the pod spec with the variable JOB_COMPLETION_INDEX in each container."""
    variable = {
        "name": "JOB_COMPLETION_INDEX",
        "valueFrom": {"fieldRef": {"apiVersion": "v1", "fieldPath": f"metadata.labels['{INDEX}']"}},
    }
    changed = {}
    for part in ("initContainers", "containers"):
        if spec.get(part):
            changed[part] = [
                container
                if any(each["name"] == variable["name"] for each in container.get("env") or ())
                else {**container, "env": [*(container.get("env") or ()), variable]}
                for container in spec[part]
            ]
    return {**spec, **changed}


class JobController(Controller):
    """Creates and counts the pods of Jobs."""

    name = "job"
    source = "job-controller"
    watches = (
        Watch("jobs", own_key),
        Watch("pods", OwnerOf("jobs"), BATCH_PERIOD),
        Watch("pods", after_orphaning),
    )

    def __init__(self) -> None:
        # Job → how many pods have failed since the last success, and when the last one failed
        self.failures: dict[str, tuple[int, Instant]] = {}

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        document = cache.find("jobs", key)
        if document is None:
            self.failures.pop(key, None)
            yield from release_orphans(key, cache)
            return
        job = Job(document)
        yield from release_orphans(key, cache, job.uid)
        if get(document, "spec.managedBy", MANAGER) != MANAGER:
            return
        if job.is_finished:
            yield from map(without_tracking, filter(is_tracked, controlled("pods", job.uid, cache)))
            return
        if claimed := claims("pods", job, cache, finalizer=TRACKING):
            yield from (*claimed, AGAIN)
            return
        run = Run(job, cache, self.failures.get(key, (0, 0)))
        self.failures[key] = run.in_a_row
        if listed := run.listed_in_status():
            yield Why(f"Job {key} counts {counted_in_words(len(listed), 'finished pod')}")
            yield from (InParallel(tuple(map(without_tracking, listed))), AGAIN)
            return
        verdict = run.verdict()
        deleted: list[Document] = []
        created, is_waiting = 0, False
        if verdict is not None:
            deleted = run.active
            if deleted:
                yield Why(
                    f"Job {key} ends ({verdict[1]}): its controller deletes "
                    f"{counted_in_words(len(deleted), 'active pod')}"
                )
                yield InParallel(tuple(Delete("pods", pod) for pod in deleted))
        elif not job.is_being_deleted:
            deleted = run.surplus()
            if deleted:
                yield from self.delete_surplus(run, deleted)
            else:
                wait, pods = self.new_pods(run)
                created, is_waiting = len(pods), wait > 0
                if wait:
                    yield Requeue(wait, keeps_causes=True)
                if pods:
                    yield Why(
                        f"Job {key} has {len(run.active)} of {counted_in_words(run.wanted(), 'active pod')}: "
                        f"its controller creates {created}",
                        compared=(("active pods", str(run.wanted()), str(len(run.active))),),
                    )
                    yield InParallel(tuple(Create("pods", pod) for pod in pods))
            left = run.time_left()
            if left:
                yield Requeue(left, keeps_causes=True)
            active = len(run.active) - len(deleted) + created
            goal = 1 if job.completions is None else job.completions
            if run.succeeded >= goal and not active and not is_waiting and not job.suspend:
                verdict = (
                    "SuccessCriteriaMet",
                    "CompletionsReached",
                    "Reached expected number of succeeded pods",
                )
        yield from self.track(run, verdict, deleted, created)

    def is_important(self, event: Event) -> bool:
        """Ignore changes of a Job's status, and those of a pod that neither end nor restart it."""
        old, new = event.old, event.new
        if event.document["kind"] == "Job":
            return old is None or new is None or old["spec"] != new["spec"]
        if old is None or new is None:
            return old is not None and is_tracked(old)
        return progress_of(old) != progress_of(new)

    def delete_surplus(self, run: Run, pods: list[Document]) -> Iterator[Step]:
        """Delete surplus pods. They do not count as failed."""
        why = "is suspended" if run.job.suspend else f"wants {counted_in_words(run.wanted(), 'active pod')}"
        yield Why(
            f"Job {run.job.key} {why} and has {len(run.active)}: its controller deletes {len(pods)}",
            compared=(("active pods", str(run.wanted()), str(len(run.active))),),
        )
        yield InParallel(tuple(without_tracking(pod) for pod in pods if is_tracked(pod)))
        yield InParallel(tuple(Delete("pods", pod) for pod in pods))

    def new_pods(self, run: Run) -> tuple[Duration, list[Document]]:
        """Return the pods to create now. If they are in back-off, return how long to wait instead."""
        job = run.job
        terminating = run.terminating if job.pod_replacement_policy == "Failed" else 0
        missing = min(run.wanted() - len(run.active) - terminating, BURST_MAX)
        if missing <= 0:
            return 0, []
        if job.backoff_limit_per_index is None:
            failures, last = run.in_a_row
            wait = last + back_off(failures) - run.now
            if failures and wait > 0:
                return wait, []
        spec = job.template["spec"]
        if not job.is_indexed:
            return 0, [run.pod(spec, None)] * missing
        indexes, wait = run.next_indexes(missing)
        spec = with_index(spec)
        return wait, [run.pod(spec, index) for index in indexes]

    def track(
        self, run: Run, verdict: tuple[str, str, str] | None, deleted: list[Document], created: int
    ) -> Iterator[Step]:
        """Count the finished pods, and write the status."""
        job, document = run.job, run.job.document
        old = document.get("status") or {}
        ends_badly = verdict is not None and verdict[0] == "FailureTarget"
        tracked = [pod for pod in run.pods if is_tracked(pod)]
        failed = [*run.new_failed, *(deleted if ends_badly else ())]
        if verdict is None and not job.is_being_deleted:
            held = run.awaiting_replacement()
            tracked = [pod for pod in tracked if is_finished(pod) or run.has_failed(pod)]
            tracked, failed = (
                [pod for pod in pods if pod["metadata"]["uid"] not in held] for pods in (tracked, failed)
            )
        status = {**old, "conditions": list(old.get("conditions") or ())}
        if job.start_time is None and not job.suspend:
            status["startTime"] = timestamp(run.now)
        yield from suspension(run, status) if verdict is None and not job.is_being_deleted else ()
        ready = sum(map(is_ready, run.active)) - sum(map(is_ready, deleted))
        status["active"] = len(run.active) - len(deleted) + created
        status["ready"] = ready
        status["terminating"] = run.terminating + len(deleted)
        status["failed"] = job.failed + len(run.counted["failed"])
        if job.is_indexed:
            status["succeeded"] = run.succeeded
            status["completedIndexes"] = str(run.succeeded_indexes)
            if job.backoff_limit_per_index is not None:
                status["failedIndexes"] = str(run.failed_indexes)
        else:
            status["succeeded"] = job.succeeded + len(run.counted["succeeded"])
        new = {
            "succeeded": [] if job.is_indexed else [pod["metadata"]["uid"] for pod in run.new_succeeded],
            "failed": [pod["metadata"]["uid"] for pod in failed],
        }
        uncounted = {part: [*run.uncounted[part], *uids] for part, uids in new.items()}
        if verdict is not None:
            set_condition(status, *verdict, run.now)
        if tracked:
            yield Why(f"Job {job.key} counts {counted_in_words(len(tracked), 'finished pod')}")
            status["uncountedTerminatedPods"] = {part: uids for part, uids in uncounted.items() if uids}
            yield from status_update(document, without_zero_counters(status))
            yield InParallel(tuple(map(without_tracking, tracked)))
            yield AGAIN
            return
        for part, uids in uncounted.items():
            status[part] += len(uids)
        status["uncountedTerminatedPods"] = {}
        ended = None
        if verdict is not None and not status["terminating"] and not job.is_being_deleted:
            ended = "Failed" if ends_badly else "Complete"
            set_condition(status, ended, *verdict[1:], run.now)
            if not ends_badly:
                status["completionTime"] = timestamp(run.now)
        yield from status_update(document, without_zero_counters(status))
        if ended == "Complete":
            yield WriteEvent(document, "Normal", "Completed", "Job completed")
        elif ended and verdict is not None:
            yield WriteEvent(document, "Warning", *verdict[1:])

    def status_after_denial(self, planned: Update, step: Step, message: str, cache: Cache) -> Update:
        job = planned.document
        active = sum(map(is_active, controlled("pods", job["metadata"]["uid"], cache)))
        status = without_zero_counters({**job["status"], "active": active})
        return Update("jobs", {**job, "status": status}, "status")

    def on_success(self, step: Step, document: Document, cache: Cache) -> WriteEvent | None:
        return pod_event("jobs", step, document, cache)

    def on_refusal(self, step: Step, message: str, cache: Cache) -> WriteEvent | None:
        return refused_pod_event("jobs", step, message, cache)


def release_orphans(key: str, cache: Cache, uid: str = "") -> Iterator[Step]:
    """Remove the finalizers from the pods of a deleted Job, or of no Job. If a new Job has the same name,
    `uid` is its uid."""
    namespace, _, name = key.partition("/")
    left = [
        pod
        for pod in cache.group("pods", "namespace", namespace).values()
        if is_tracked(pod) and job_key(pod) == key and not (uid and owner_uid(pod) == uid)
    ]
    if not left:
        return
    pods = counted_in_words(len(left), "pod")
    if name:
        for gone in dict.fromkeys(map(owner_uid, left)):
            yield VerifyGone("jobs", key, gone)
        yield Why(f"Job {key} is gone: its controller releases {pods}")
    else:
        yield Why(f"No Job owns {pods} in {namespace} any more: the Job controller removes its finalizer")
    yield InParallel(tuple(map(without_tracking, left)))


def owner_uid(pod: Document) -> str:
    """Return the uid of a pod's controller, or an empty text."""
    return (Pod(pod).controller or {}).get("uid", "")


def set_condition(status: Document, type_: str, reason: str, message: str, now: Instant) -> None:
    """Set a condition to True, unless it already is."""
    if not any(each["type"] == type_ and each["status"] == "True" for each in status["conditions"]):
        status["conditions"] = [
            *(each for each in status["conditions"] if each["type"] != type_),
            condition(type_, "True", reason, message, now),
        ]


def condition(type_: str, status: str, reason: str, message: str, now: Instant) -> Document:
    """Return a condition of a Job."""
    return {
        "type": type_,
        "status": status,
        "reason": reason,
        "message": message,
        "lastProbeTime": timestamp(now),
        "lastTransitionTime": timestamp(now),
    }


def suspension(run: Run, status: Document) -> Iterator[Step]:
    """Update the condition Suspended. A Job that is resumed gets a new start time."""
    known = run.job.condition("Suspended")
    if run.job.suspend == (known is not None and known["status"] == "True"):
        return
    others = [each for each in status["conditions"] if each["type"] != "Suspended"]
    if run.job.suspend:
        status["conditions"] = [
            *others,
            condition("Suspended", "True", "JobSuspended", "Job suspended", run.now),
        ]
        yield WriteEvent(run.job.document, "Normal", "Suspended", "Job suspended")
    else:
        status["conditions"] = [
            *others,
            condition("Suspended", "False", "JobResumed", "Job resumed", run.now),
        ]
        status["startTime"] = timestamp(run.now)
        yield WriteEvent(run.job.document, "Normal", "Resumed", "Job resumed")


def without_zero_counters(status: Document) -> Document:
    """Return the status without counters that are 0, which upstream leaves out."""
    empty = ("active", "succeeded", "failed", "completedIndexes", "conditions")
    return {key: value for key, value in status.items() if value or key not in empty}


def status_update(document: Document, status: Document) -> Iterator[Step]:
    """Return the step that writes a Job's status, if it has changed. Unlike a patch, an update is refused if
    it arrives late, so it cannot list a pod that was counted in the meantime."""
    if status != (document.get("status") or {}):
        yield Update("jobs", {**document, "status": status}, "status")
