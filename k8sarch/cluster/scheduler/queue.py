"""The scheduling queue: pods that are active, backing off, or unschedulable until an event may help them.

The pod with the highest priority is scheduled first; among equals, the one that has waited longest. A refused
pod waits for an event that one of the refusing plugins listed, or for five minutes. The back-off after
attempt k is 1 s · 2^(k-1), at most 10 s, measured from the attempt. If no pod is active, a refused pod need
not wait until its back-off has ended.

Source: pkg/scheduler/backend/queue/scheduling_queue.go (v1.34), with the feature gates SchedulerQueueingHints
and SchedulerPopFromBackoffQ on.
"""

from collections.abc import Callable
from heapq import heappop, heappush
from typing import NamedTuple

from ..kernel.clock import Duration, Instant, minutes, seconds
from ..kernel.journal import Causes, merge

BACK_OFF_FIRST = seconds(1)
BACK_OFF_MAX = seconds(10)
UNSCHEDULABLE_MAX = minutes(5)


class QueuedPod(NamedTuple):
    """A pod in the queue. `refused_by`: the plugins that refused it in the last attempt; empty after an
    error."""

    key: str
    uid: str
    priority: int
    since: Instant  # when it entered the queue
    attempts: int
    tried: Instant  # when it was last attempted
    refused_by: tuple[str, ...]
    because: Causes


def back_off(attempts: int) -> Duration:
    """Return the back-off after this number of attempts."""
    return min(BACK_OFF_FIRST << min(attempts - 1, 10), BACK_OFF_MAX) if attempts else 0


class SchedulingQueue:
    """All waiting pods, and the state of each one."""

    def __init__(self) -> None:
        self.pods: dict[str, QueuedPod] = {}
        self.states: dict[str, str] = {}  # key → active, backing off, failed, unschedulable
        self.refused: dict[str, bool] = {}  # unschedulable pods; may contain some that no longer are
        # Heap of (-priority, since, order, key). Entries of pods that are no longer active are skipped.
        self.active: list[tuple[int, Instant, int, str]] = []
        self.order = 0

    def add(self, key: str, uid: str, priority: int, now: Instant, because: Causes) -> None:
        """Add a new pod, or reactivate a known pod whose own change may make it schedulable."""
        known = self.pods.get(key)
        if known is not None and known.uid == uid:
            self.activate(known._replace(priority=priority, because=merge(because, known.because)))
        else:
            self.activate(QueuedPod(key, uid, priority, now, 0, 0, (), because))

    def activate(self, pod: QueuedPod) -> None:
        """Make the pod available to the next scheduling cycle."""
        self.pods[pod.key] = pod
        if self.states.get(pod.key) != "active":
            self.states[pod.key] = "active"
            self.order += 1
            heappush(self.active, (-pod.priority, pod.since, self.order, pod.key))

    def remove(self, key: str) -> None:
        """Remove a pod that was deleted or has a node."""
        self.pods.pop(key, None)
        self.states.pop(key, None)

    def pop(self) -> QueuedPod | None:
        """Remove and return the next pod to schedule: an active one, or else the one whose back-off ends
        first. Returns None if there is no such pod."""
        while self.active:
            key = heappop(self.active)[3]
            if self.states.get(key) == "active":
                return self.take_out(key)
        resting = [pod for key, pod in self.pods.items() if self.states[key] == "backing off"]
        if not resting:
            return None
        return self.take_out(min(resting, key=back_off_order).key)

    def take_out(self, key: str) -> QueuedPod:
        """Remove the pod from the queue and count the attempt."""
        del self.states[key]
        pod = self.pods.pop(key)
        return pod._replace(attempts=pod.attempts + 1)

    def add_unschedulable(self, pod: QueuedPod, plugins: tuple[str, ...], now: Instant) -> None:
        """Put back a pod that fits on no node. It waits for an event."""
        self.pods[pod.key] = pod._replace(refused_by=plugins, tried=now)
        self.states[pod.key] = "unschedulable"
        self.refused.pop(pod.key, None)  # it goes to the end
        self.refused[pod.key] = True

    def unschedulable(self) -> list[str]:
        """Return the keys of the unschedulable pods, in the order in which they were refused."""
        self.refused = {key: True for key in self.refused if self.states.get(key) == "unschedulable"}
        return list(self.refused)

    def add_failed(self, pod: QueuedPod, now: Instant) -> Duration:
        """Put back a pod after an error. Returns the back-off after which `recover` must be called."""
        self.pods[pod.key] = pod._replace(refused_by=(), tried=now)
        self.states[pod.key] = "failed"
        return back_off(pod.attempts)

    def recover(self, key: str) -> bool:
        """End the back-off after an error. Returns False if the pod is no longer in the queue."""
        if self.states.get(key) != "failed":
            return False
        self.activate(self.pods[key])
        return True

    def retry_pods(
        self,
        event: str,
        retry_on: dict[str, tuple[str, ...]],
        now: Instant,
        because: Causes,
        may_help: Callable[[str, str], bool] | None = None,
    ) -> bool:
        """Retry the pods that `event` may have made schedulable. Returns whether there were any.

        `retry_on`: plugin name → events that may resolve its refusals. `may_help(key, plugin)`: whether this
        very event can (the queueing hint).
        """
        found = False
        for key in self.unschedulable():
            pod = self.pods[key]
            for plugin in pod.refused_by:
                if event in retry_on[plugin] and (may_help is None or may_help(key, plugin)):
                    found = True
                    pod = self.pods[key] = pod._replace(because=merge(because, pod.because))
                    if pod.tried + back_off(pod.attempts) > now:
                        self.states[key] = "backing off"
                    else:
                        self.activate(pod)
                    break
        return found

    def flush(self, now: Instant) -> bool:
        """Retry the pods that have been unschedulable for five minutes. Returns whether there were any."""
        overdue = [key for key in self.unschedulable() if self.pods[key].tried + UNSCHEDULABLE_MAX <= now]
        for key in overdue:
            self.activate(self.pods[key])
        return bool(overdue)

    def has_unschedulable(self) -> bool:
        return bool(self.unschedulable())


def back_off_order(pod: QueuedPod) -> tuple[Instant, int, Instant, str]:
    """Sort key: the pod whose back-off ends first, then by priority and time in the queue."""
    return pod.tried + back_off(pod.attempts), -pod.priority, pod.since, pod.key
