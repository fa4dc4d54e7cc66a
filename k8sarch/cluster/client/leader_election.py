"""Leader election: the process that renews a Lease is the leader.

`on_started()` is called when this process gets the lease. If a renewal has not succeeded 10 s after it began,
the process exits with code 1. Until then it acts as leader, even if it has read that another one holds the
lease. So a leader that was frozen works beside its successor for 10 s.
A standby takes over when the lease has not changed for 15 s by the standby's own clock, so the clocks need
not agree.
Source: client-go, tools/leaderelection/leaderelection.go; lease 15 s, renew deadline 10 s, retry period 2 s
with jitter factor 1.2.

Each start of a process has a new identity, so a restarted leader must wait until the lease of its old
identity expires, like any other process. Only the scheduler sets ReleaseOnCancel, and only a process that is
asked to terminate can release its lease.
Source: cmd/kube-scheduler/app/options/options.go and cmd/kube-controller-manager/app/controllermanager.go
(v1.34): hostname, "_" and a new UUID.

Simplified: a lease is released with one write; upstream reads it first and retries for up to 10 s.
"""

from collections.abc import Callable
from functools import partial
from typing import NamedTuple, Protocol

from ..api.document import Document
from ..api.resources.lease import Lease, holder_address
from ..api.times import micro_timestamp
from ..kernel.clock import Duration, Instant, ms, seconds
from ..kernel.component import Component, Part
from ..kernel.journal import merge
from ..kernel.rng import Rng
from ..kernel.world import World
from .client import Client, Reply
from .dialing import FIRST_MACHINE
from .facts import CandidacyBegan, LeadershipAcquired, LeadershipLost

LEASE_DURATION = seconds(15)
RENEW_DEADLINE = seconds(10)
RETRY_PERIOD = seconds(2)
NAMESPACE = "kube-system"
LOST_EXIT_CODE = 1


class ElectionSettings(NamedTuple):
    """The --leader-elect flags. Without an election, every process acts."""

    is_enabled: bool = True
    lease_duration: Duration = LEASE_DURATION
    renew_deadline: Duration = RENEW_DEADLINE
    retry_period: Duration = RETRY_PERIOD

    @property
    def jitter_max(self) -> Duration:
        return self.retry_period * 12 // 10

    @property
    def request_timeout(self) -> Duration:
        """Source: client-go, tools/leaderelection/resourcelock (NewFromKubeconfig)."""
        return max(self.renew_deadline // 2, seconds(1))


class Candidate(Protocol):
    """A process that takes part in a leader election."""

    address: str
    election: "LeaderElection"


def holder_of(world: World, lease: Document) -> Component | None:
    """The process that holds a leader's Lease. None if it has ended."""
    process = world.process(holder_address(lease))
    election = getattr(process, "election", None)
    return process if election is not None and election.identity == Lease.holder.of(lease) else None


class LeaderElection(Part):
    """The participation of one process in the election for one lease."""

    __slots__ = (
        "client",
        "lease",
        "settings",
        "identity",
        "on_started",
        "releases",
        "leads",
        "record",
        "record_changed",
        "record_change",
        "must_read",
        "is_renewing",
        "silence",
        "refused",
    )

    def __init__(
        self,
        client: Client,
        lease: str,
        on_started: Callable[[], None],
        settings: ElectionSettings | None = None,
        releases: bool = False,
    ) -> None:
        """`releases`: whether the process releases its lease when it ends (ReleaseOnCancel)."""
        self.releases = releases
        self.client = client
        self.lease = lease
        self.settings = settings or ElectionSettings()
        component = client.component
        # a separate random stream, so that identities do not influence other decisions
        rng = Rng(component.world.seed, f"{component.address}#{component.machine.starts} identity")
        self.identity = f"{component.machine.name}_{rng.uuid()}"
        self.on_started = on_started
        self.leads = False
        self.record: Document | None = None  # the Lease as last seen
        self.record_changed: Instant = 0  # when it last changed, by our own clock
        # number of the change that stored it, or 0 when unknown
        self.record_change = 0
        self.must_read = True  # the lease must be read before the next write
        self.is_renewing = False  # a renewal has begun, and has not succeeded yet
        # causes of a takeover: the last sign of life of the previous leader, and what ended it
        self.silence: tuple[int, ...] = ()
        self.refused: tuple[int, ...] = ()  # why the server did not permit our last write

    def start(self) -> None:
        """Start to compete for the lease."""
        component = self.client.component
        if self.settings.is_enabled:
            component.note(CandidacyBegan(self.lease))
            if self.is_cluster_new and component.machine.name != FIRST_MACHINE:
                self.try_again()
            else:
                self.attempt(None)
            return
        self.leads = True
        acquired = LeadershipAcquired(self.lease, component.address, is_elected=False)
        component.world.because = (component.record(acquired),)
        self.on_started()

    @property
    def is_cluster_new(self) -> bool:
        """Whether a prepared cluster is starting. As after `kubeadm init`, its first machine then leads."""
        world = self.client.component.world
        return world.now < world.prepared_until

    @property
    def lease_validity(self) -> Duration:
        """How long the lease is valid after a renewal. Its holder decides that."""
        if self.record is None:
            return self.settings.lease_duration
        return seconds(self.record["spec"].get("leaseDurationSeconds") or 0)

    def release(self) -> None:
        """Release the lease if we hold it, so that the next leader need not wait. The response is ignored."""
        if not self.leads or self.record is None:
            return
        now = micro_timestamp(self.client.component.clock)
        spec = {
            "holderIdentity": "",
            "leaseDurationSeconds": 1,
            "acquireTime": now,
            "renewTime": now,
            "leaseTransitions": self.record["spec"].get("leaseTransitions", 0),
        }
        self.client.update("leases", {**self.record, "spec": spec}, because=())

    # Attempts: read the lease, then acquire or renew it if possible

    def attempt(self, _: None) -> None:
        """Try to acquire or renew the lease. The response schedules the next attempt."""
        if self.leads and not self.must_read:
            # The deadline begins only now, however long the process was frozen.
            self.is_renewing = True
            self.arm_deadline(self.settings.renew_deadline)
            # fast path: a conflict shows whether another process has written
            self.write(self.record)
        else:
            self.client.get(
                "leases",
                self.lease,
                NAMESPACE,
                then=self.read,
                because=(),
                timeout=self.settings.request_timeout,
            )

    def read(self, reply: Reply, _: None) -> None:
        """The lease was read, or the request failed."""
        component = self.client.component
        if reply.ok:
            self.observe(reply)
            holder = reply.body["spec"].get("holderIdentity") or ""
            is_held = self.record_changed + self.lease_validity > component.now
            if holder in ("", self.identity) or not is_held:
                if holder != self.identity:
                    self.silence = self.find_silence_causes(reply.body) if holder else ()
                self.write(reply.body)
                return
        elif reply.reason == "NotFound":
            self.write(None)
            return
        self.try_again()

    def write(self, lease: Document | None) -> None:
        """Write our identity and the current time to the lease."""
        component = self.client.component
        now = micro_timestamp(component.clock)
        old_spec = {} if lease is None else lease["spec"]
        is_ours = old_spec.get("holderIdentity") == self.identity
        spec = {
            "holderIdentity": self.identity,
            "leaseDurationSeconds": self.settings.lease_duration // seconds(1),
            "acquireTime": old_spec.get("acquireTime", now) if is_ours else now,
            "renewTime": now,
            "leaseTransitions": old_spec.get("leaseTransitions", 0) + (0 if is_ours or lease is None else 1),
        }
        if lease is None:
            document = {
                "apiVersion": "coordination.k8s.io/v1",
                "kind": "Lease",
                "metadata": {"name": self.lease, "namespace": NAMESPACE},
                "spec": spec,
            }
            self.client.create(
                "leases",
                document,
                then=self.written,
                because=(),
                timeout=self.settings.request_timeout,
            )
        else:
            self.client.update(
                "leases",
                {**lease, "spec": spec},
                then=self.written,
                because=(),
                timeout=self.settings.request_timeout,
            )

    def written(self, reply: Reply, _: None) -> None:
        """The write succeeded, another process was faster, or there was no answer."""
        component = self.client.component
        self.refused = reply.because if reply.code in (401, 403) else ()
        if reply.reason == "NotFound" and self.is_cluster_new:  # the API server is creating the namespace
            component.after(ms(3), self.attempt)
            return
        if not reply.ok:
            self.must_read = True
            self.try_again()
            return
        waited = 0 if self.leads else self.lease_validity
        self.observe(reply)
        self.must_read = self.is_renewing = False
        self.arm_deadline(self.settings.retry_period + self.settings.renew_deadline)
        component.arm(
            "lease: attempt",
            self.settings.retry_period,
            self.attempt,
            then=f"Then it renews the lease {self.lease}.",
        )
        if not self.leads:
            self.leads = True
            # without a previous holder, the cause is that this process was started
            ended = self.silence or component.changed_since(0, component.machine.name, component.address)
            acquired = LeadershipAcquired(self.lease, component.address, waited // seconds(1))
            number = component.record(acquired, merge(ended, reply.because))
            self.silence = ()
            component.world.because = (number,)
            self.on_started()

    def arm_deadline(self, delay: Duration) -> None:
        component = self.client.component
        then = f"Then {component.address} exits: it could not renew {self.lease}."
        component.arm("lease: renew deadline", delay, self.give_up, then=then)

    def try_again(self) -> None:
        """Schedule the next attempt after the retry period, with jitter for a standby."""
        component = self.client.component
        jitter = 0 if self.leads else component.rng.below(self.settings.jitter_max)
        action = "tries again to renew" if self.leads else "checks whether it may take"
        component.arm(
            "lease: attempt",
            self.settings.retry_period + jitter,
            self.attempt,
            then=f"Then it {action} the lease {self.lease}.",
        )

    def observe(self, reply: Reply) -> None:
        """Remember the lease, and when it last changed by our own clock."""
        lease, component = reply.body, self.client.component
        if self.record is None:
            component.machine.health_changed(component.name)
        if self.record is None or self.record["spec"] != lease["spec"]:
            self.record_changed = component.now
        self.record = lease
        self.record_change = reply.because[0] if reply.because else 0

    def give_up(self, _: None) -> None:
        """The lease was not renewed in time. A process that releases its lease reads it first, which can
        take until the request times out."""
        client = self.client
        if not self.is_renewing:  # the process was frozen, and its next attempt is still to come
            return
        if self.releases and client.server is not None:
            client.get("leases", self.lease, NAMESPACE, self.exit, None, (), self.settings.request_timeout)
        else:
            self.exit(None, None)

    def exit(self, reply: Reply | None, _: None) -> None:
        """End the process, and with it all work of the leader."""
        component = self.client.component
        why = f"it could not renew the lease for {self.settings.renew_deadline // seconds(1)} s"
        lost = LeadershipLost(self.lease, component.address, why)
        number = component.record(lost, self.find_renewal_failure_causes())
        component.world.details[f"lost {self.lease} {component.address}"] = (number,)
        # The client may still be handling other replies.
        component.after(0, partial(component.machine.exit, component.name), LOST_EXIT_CODE, (number,))

    def find_silence_causes(self, lease: Document) -> tuple[int, ...]:
        """Why the holder stopped renewing: its last renewal, and the change that ended it. That can be its
        own resignation, a change on its machine, or a failure between it and the store. Only the simulation
        knows the second one."""
        component, seen, holder = self.client.component, self.record_change, holder_address(lease)
        lost = component.world.details.get(f"lost {self.lease} {holder}", (0,))
        if lost[0] > seen and holder == component.address:  # our predecessor, and the server answers again
            return merge(lost, self.client.path_change(lost[0]))
        names = (holder.partition("/")[0], holder)
        # our own restart is known; other processes stopped renewing when they ended
        ended = component.ended_since(seen, *names) if holder != component.address else ()
        broken = ended or component.changed_since(seen, *names)
        ended = lost if lost[0] > seen else broken or self.client.path_change(seen)
        # The last renewal can be stored after the fault, if it was already on its way.
        ended = ended or component.changed_since(0, *names)
        return merge((seen,) if seen else (), ended)

    def find_renewal_failure_causes(self) -> tuple[int, ...]:
        """The last successful renewal, and what prevented the next one: a refusal by the server, or changes
        on our machine or the server's."""
        component, seen = self.client.component, self.record_change
        if self.refused:
            return merge((seen,), self.refused)
        server = self.client.server or self.client.previous_server
        causes = [component.silence_causes(seen, of=component.machine.name)]
        if server:
            causes.append(component.silence_causes(seen, of=server.partition("/")[0]))
        recent_causes = tuple(number for number in merge(*causes) if number >= seen)
        return (
            recent_causes if len(recent_causes) > 1 else merge(recent_causes, self.client.path_change(seen))
        )
