"""Sends the probes of this node's containers and handles the results.

Probes go directly to the container's process, so only a command needs the runtime. `probes.py` applies the
thresholds.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from ..kernel.clock import Duration, seconds
from ..kernel.journal import Causes, merge
from ..runtime.messages import Probe, ProbeResult, ServingChanged
from .facts import ProbeFailed, ReadinessChanged
from .pod_actions import MAIN, STOPPING, ContainerWorker, PodWorker
from .probes import KINDS, LIVENESS, READINESS, STARTUP, ProbeState, probes_of
from .sources import is_sample

if TYPE_CHECKING:
    from .kubelet import Kubelet


CONTAINERS = "containers"
CHANGES_KEPT = 24
RELIST_PERIOD = seconds(1)  # until a real kubelet notices a new container


class Prober:
    """The part of the kubelet that probes containers."""

    def __init__(self, kubelet: Kubelet) -> None:
        self.kubelet = kubelet
        self.containers = f"{kubelet.machine.name}/{CONTAINERS}"

    def begin(self, worker: PodWorker, container: ContainerWorker, was_ready: bool = False) -> None:
        """Start the probes of a container. If there is a startup probe, the others wait for it. `was_ready`:
        an earlier kubelet has seen them succeed."""
        container.probes = probes_of(container.spec)
        for probe in container.probes.values() if was_ready or worker.is_prepared else ():
            probe.result = True
        startup = container.probes.get(STARTUP)
        if startup is not None and not startup.result:
            self.plan(worker, container, startup)
            return
        for probe in container.probes.values():
            if probe is not startup:
                is_early = probe.kind == READINESS and probe.initial_delay <= RELIST_PERIOD
                delay = RELIST_PERIOD if is_early and not is_sample(container.spec) else None
                self.plan(worker, container, probe, delay)

    def timer(self, worker: PodWorker, container: str, kind: str) -> str:
        """Return the name of a probe's timer."""
        return f"{worker.uid} {container}: {kind} probe"

    def plan(
        self, worker: PodWorker, container: ContainerWorker, probe: ProbeState, delay: Duration | None = None
    ) -> None:
        """Schedule the next probe, at its next interval or after `delay`."""
        kubelet = self.kubelet
        timer = self.timer(worker, container.name, probe.kind)
        if kubelet.due(timer) is None:
            now = kubelet.world.now
            if delay is None:
                delay = probe.next_probe_at(worker.accepted_at, container.started_at, now) - now
            probe.due = now + delay
            kubelet.arm(
                timer,
                delay,
                self.send,
                Probe(
                    worker.uid,
                    container.name,
                    probe.kind,
                    probe.command,
                    probe.timeout,
                    probe.port,
                    probe.path,
                    probe.protocol,
                    probe.host,
                ),
                then=f"Then the {probe.kind} probe of {worker.key} is sent.",
            )

    def send(self, probe: Probe) -> None:
        kubelet = self.kubelet
        if probe.command and not kubelet.runtime_answers and (error := kubelet.runtime_error):
            self.result(ProbeResult(probe.uid, probe.container, probe.probe, None, error, False))
        else:
            kubelet.send(self.containers, probe, ())

    def end(self, worker: PodWorker, container: ContainerWorker) -> None:
        """Stop the probes of a container that has exited."""
        for kind in container.probes:
            self.kubelet.disarm(self.timer(worker, container.name, kind))
        container.probes = {}

    def resume(self, message: ServingChanged) -> None:
        """Resume probing, because the container's answer would change."""
        worker, container = self.kubelet.pods.find(message.uid, message.container)
        if worker is None or container is None or not container.has_process:
            return
        for probe in container.probes.values():
            if probe.kind == STARTUP and probe.result or probe.kind != STARTUP and not container.has_started:
                continue
            if probe.last is not None:
                self.plan(worker, container, probe)

    def result(self, message: ProbeResult) -> None:
        """Count a result, and act if the state of the probe changed."""
        kubelet = self.kubelet
        worker, container = kubelet.pods.find(message.uid, message.container)
        if worker is None or container is None or not container.has_process:
            return
        probe = container.probes.get(message.probe)
        if probe is None or probe.kind != READINESS and container.stage == STOPPING:
            return  # the result is not needed any more
        because = kubelet.world.because
        if probe.error or message.is_ok is None:  # the result is discarded
            error = probe.error or message.output
            text = f"{probe.kind.capitalize()} probe errored and resulted in unknown state: {error}"
            container.probe_failure = text
            kubelet.events.record(worker.pod, "Warning", "Unhealthy", text, because)
            self.plan(worker, container, probe)
            return
        if not message.is_ok:
            where = kubelet.machine.name, worker.key, worker.uid, container.name
            failures = probe.row + 1 if probe.last is False else 1
            failed = ProbeFailed(
                *where, probe.kind, message.output.rstrip(), failures, probe.failure_threshold
            )
            because = (kubelet.record(failed),)
            text = f"{probe.kind.capitalize()} probe failed: {message.output}"
            container.probe_failure = text.rstrip()
            if probe.kind == READINESS and not probe.result:
                kubelet.record_event(worker, container, "Unhealthy", text, "Warning")
            else:
                kubelet.events.record(worker.pod, "Warning", "Unhealthy", text, because)
        if message.is_ok != probe.last:
            result = probe.kind, container.attempt, kubelet.now, message.is_ok
            container.probe_changes = (*container.probe_changes, result)[-CHANGES_KEPT:]
        has_changed = probe.observe(message.is_ok)
        if not (probe.is_settled and message.is_steady):
            next_at = probe.next_probe_at(worker.accepted_at, container.started_at, probe.due)
            self.plan(worker, container, probe, 0 if next_at <= kubelet.now else None)
        if has_changed:
            self.act(worker, container, probe, message, because)

    def act(
        self,
        worker: PodWorker,
        container: ContainerWorker,
        probe: ProbeState,
        message: ProbeResult,
        because: Causes,
    ) -> None:
        """Handle a changed probe state: stop the container, or update the pod's status."""
        kubelet = self.kubelet
        if not message.is_ok and probe.kind != READINESS:
            # do not stop a container twice
            if container.allows("stop") and not worker.is_ending:
                container.must_restart = worker.restart_policy_of(container) != "Never"
                text = f"Container {container.name} failed {probe.kind} probe"
                if container.must_restart:
                    text += ", will be restarted"
                elif sum(other.has_process for other in worker.containers_with_role(MAIN)) == 1:
                    text = f"Stopping container {container.name}"  # the whole pod ends
                kubelet.record_event(worker, container, "Killing", text)
                grace = container.spec[KINDS[probe.kind]].get("terminationGracePeriodSeconds")
                kubelet.pods.stop(worker, container, f"its {probe.kind} probe failed", because, grace)
            return
        if probe.kind == READINESS:
            fact = ReadinessChanged(
                kubelet.machine.name, worker.key, worker.uid, container.name, probe.result
            )
            worker.status_causes = merge((kubelet.record(fact, because),), worker.status_causes)
        elif probe.kind == STARTUP:
            worker.status_causes = merge(because, worker.status_causes)
            for other in container.probes.values():
                if other.kind != STARTUP:
                    has_waited = kubelet.now >= container.started_at + other.initial_delay
                    self.plan(worker, container, other, 0 if other.kind == READINESS and has_waited else None)
        if probe.kind != LIVENESS:
            kubelet.status.write(worker)
