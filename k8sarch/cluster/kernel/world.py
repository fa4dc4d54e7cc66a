"""The world: clock, event queue, machines, network and journal, and the event loop.

The same seed and the same calls at the same instants produce the same changes, byte for byte. The world can
be pickled at any time. The recent changes and the recorded messages are not included; replaying the tape
restores them.
"""

from heapq import heappop, heappush
from sys import intern, maxsize
from typing import Any, Protocol

from .clock import Duration, Instant
from .component import DEAD, FROZEN, RUNNING, Component, ConnectionClosed, ConnectionRefused, attributes_of
from .cost import meter
from .event_queue import Callback, EventQueue, Owner
from .facts import MachineAdded, MachineRemoved, MachineWentDown, ProcessStopped, Switched
from .journal import Causes, Fact, Journal
from .links import LATENCY_WITHIN_ZONE, Links
from .machine import C, Machine
from .rng import Series
from .structs import struct
from .traces import Traces

EVENT_COST = 20  # what an ordinary event costs; `run` counts metered work as events at this rate
HELD_MAX = 1_000  # messages of one connection that wait for a cable; about what a socket buffer holds
# Nobody asks these processes, so their restarts never explain a missing answer of their machine.
CLIENTS_ONLY = ("/scheduler", "/controller-manager")


@struct
class Route:
    """The route of a message from one address to another: the machine and process at both ends, the hop
    between them if any, and the latency when no link is slow. The last three are the processes that run on
    these machines, by name."""

    source: str
    source_process: str
    target: str
    target_process: str
    latency: Duration
    hop: str
    hop_process: str
    at_source: dict[str, Component]
    at_target: dict[str, Component]
    at_hop: dict[str, Component]


# A message in transit: sender, to, message, via, when it was sent, its route, and the sending process if the
# message belongs to an open connection.
MessageInTransit = tuple[str, str, object, str | None, Instant, Route, Component | None]
# A recorded message: sent, arrived, sender, to, message, outcome ("done", "refused" or "lost"), causes.
WireRecord = tuple[Instant, Instant, str, str, object, str, Causes]


class Quiescence(Protocol):
    """Periodic work that needs no events while no machine, cable or process changes; see
    etcd/quiescence.py."""

    def schedule_recording(self) -> None:
        """Time is about to pass. Add the messages of the work to `wire`, if they are being recorded."""

    def catch_up(self) -> None:
        """The run has ended. Apply the effects of the work, because the state may now be read."""

    def end(self) -> None:
        """A machine, cable or process has changed. Go on with events."""


class World:
    """The state of everything that is simulated.

    It has slots because pickling gives an object without them a real `__dict__`, which makes its attributes
    and methods slower. Every sandbox is pickled for its snapshots (measured: 7 % of an idle cluster).
    """

    __slots__ = (
        "seed",
        "series",
        "now",
        "because",
        "event_queue",
        "journal",
        "links",
        "machines",
        "state_changes",
        "ends",
        "newest_state_change",
        "milestones",
        "details",
        "commit_details",
        "revisions",
        "recorded_cache",
        "recorded_era",
        "replaced_objects",
        "wire",
        "records_heartbeats",
        "routes",
        "held",
        "quiescence",
        "traces",
        "placements",
        "prepared_until",
        "hidden_until",
        "first_revision",
        "pods_may_write",
        "ignored_resources",
    )

    alive = RUNNING  # the world owns the messages in transit

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.series = Series(seed)  # for generated names, which saved commands refer to
        self.now: Instant = 0
        self.because: Causes = ()  # the causes of the event that is being processed
        # People cannot read the revisions from before this instant, as if etcd had compacted them.
        self.hidden_until: Instant = 0
        self.first_revision = 0  # of etcd, at that instant
        # These two change only in a sealed copy; see sealing.py.
        self.pods_may_write = True
        self.ignored_resources: tuple[str, ...] = ()  # by admission
        self.event_queue = EventQueue()
        self.journal = Journal()
        self.links = Links()
        self.machines: dict[str, Machine] = {}
        self.state_changes: dict[str, int] = {}  # machine or process → number of its last change of state
        self.ends: dict[str, int] = {}  # machine or process → number of the last change that ended it
        # the highest of these numbers; while it stays the same, so does what runs and what is faulty
        self.newest_state_change = 0
        self.milestones: dict[str, int] = {}  # kind of milestone → the highest number that was reached
        # details of things in progress, kept for the component that records them later
        self.details: dict[str, Causes] = {}
        # revision of etcd → how it was committed, until it is recorded
        self.commit_details: dict[int, tuple[Any, ...]] = {}
        self.revisions: dict[int, int] = {}  # recent revision of etcd → the change that recorded it
        self.recorded_cache: Any = None  # the watch cache of the API server that recorded the last revision
        self.recorded_era = 0  # the era of etcd whose revisions the journal records
        self.replaced_objects: list[
            tuple[str, str, Any, Causes]
        ] = []  # the objects that the last restore changed
        # Messages that arrived or were lost, recorded only while a viewer needs them
        self.wire: list[WireRecord] | None = None
        # whether `wire` includes the messages of `quiescence`; they need extra events
        self.records_heartbeats = True
        self.routes: dict[tuple[str, str, str | None], Route] = {}  # (sender, to, via) → route, cached
        # (sender, to) → messages that an open connection retransmits when its route works again
        self.held: dict[tuple[str, str], list[tuple[MessageInTransit, Causes]]] = {}
        self.quiescence: Quiescence | None = None
        self.traces = Traces()
        self.placements: dict[str, list[str]] = {}  # pod or workload → where its next pods go; see spec.py
        # Until then, the system pods of an installed cluster come up as if they had been running for a long
        # time: without delays, and without Events.
        self.prepared_until: Instant = 0

    # Time

    def schedule(
        self, delay: Duration, owner: Owner, function: Callback, argument: object, because: Causes
    ) -> None:
        """Call `function(argument)` after `delay`, if `owner` is still running then."""
        self.event_queue.schedule(self.now, self.now + delay, owner, function, argument, because)

    def run(self, until: Instant, events_max: int = maxsize) -> int:
        """Process the events that are due up to `until`, or the first `events_max` of them. Returns how many
        there were. If they cost more than `events_max` ordinary ones, it stops early and returns that number.

        `now` is `until` afterwards, unless it returns `events_max`.
        """
        queue = self.event_queue
        immediate, soon, later = queue.immediate, queue.soon, queue.later
        cost_limit = meter.spent + events_max * EVENT_COST
        if self.quiescence is not None:
            self.quiescence.schedule_recording()
        processed = 0
        while processed < events_max:
            heap = soon if soon and (not later or soon[0] < later[0]) else later
            if immediate:
                if heap and heap[0][0] <= self.now:
                    entry = heappop(heap)
                elif immediate[0][1] <= queue.round_end or queue.begin_round(self.now):
                    entry = immediate.popleft()
                else:
                    continue
            elif heap and heap[0][0] <= until:
                entry = heappop(heap)
            else:
                self.now = max(self.now, until)
                break
            self.now, _, owner, function, argument, self.because = entry
            if owner.alive == RUNNING:
                function(argument)
            elif owner.alive == FROZEN:
                owner.backlog.append((function, argument, self.because))
            processed += 1
            if meter.spent > cost_limit:
                processed = events_max
        if self.quiescence is not None:
            self.quiescence.catch_up()
        return processed

    def run_in(self, component: Component, function: Callback, argument: object) -> None:
        """Call `function(argument)` in `component` now. If the component is frozen, call it later; if it is
        dead, never."""
        if component.alive == RUNNING:
            function(argument)
        elif component.alive == FROZEN:
            component.backlog.append((function, argument, self.because))

    # Machines

    def add_machine(self, name: str, role: str, zone: str) -> Machine:
        """Add a new machine, without power."""
        assert name not in self.machines, f"there is already a machine {name}"
        machine = Machine(self, name, role, zone)
        self.machines[name] = machine
        self.links.zones[name] = zone
        self.routes.clear()
        self.record_state_change(name, MachineAdded(name, role, zone))
        return machine

    def remove_machine(self, name: str) -> None:
        """Cut a machine's power and remove it."""
        self.machines[name].power_off()
        del self.machines[name]
        self.links.join(name)
        self.links.restore(name)
        self.links.set_lossy(name, rng=None)
        self.routes.clear()
        self.record_state_change(name, MachineRemoved(name))

    def machine(self, name: str) -> Machine:
        """The machine of that name. Raises KeyError."""
        return self.machines[name]

    def process(self, address: str) -> Component | None:
        """The process at `address`, running or frozen, or None."""
        machine_name, _, process = address.partition("/")
        machine = self.machines.get(machine_name)
        return None if machine is None else machine.components.get(process)

    def process_as(self, address: str, kind: type[C]) -> C | None:
        """Like `process`, for a caller that knows the class of the process."""
        return self.process(address)  # type: ignore[return-value]  # the name determines the class

    def processes_on(self, name: str) -> dict[str, Component]:
        """The processes of a machine, now and later; none if it does not exist."""
        return self.machines[name].components if name in self.machines else {}

    def record_switch(self, process: str, part: str, is_on: bool) -> None:
        """Record that a part of a program is switched on or off, unless that is known."""
        key = f"{process} {part}"
        if is_on == bool(self.details.get(key)):
            self.record_state_change(key, Switched(process, part, is_on))
            self.details[key] = () if is_on else self.because

    def record_state_change(self, name: str, fact: Fact, routine: bool = False) -> None:
        """Record a change of state of a machine or process, and remember it as the last one of that name."""
        if self.quiescence is not None:
            self.quiescence.end()
        number = self.journal.append(self.now, self.because, fact)
        if not routine:
            self.because = (number,)
        self.state_changes[name] = self.newest_state_change = number
        if isinstance(fact, MachineWentDown | ProcessStopped):
            self.ends[name] = number

    def last_state_change(self, name: str) -> int:
        """The number of the last change of state of a machine, its cable or its processes, or 0.
        Processes in CLIENTS_ONLY do not count."""
        process_prefix = name + "/"
        keys = (key for key in self.state_changes if key == name or key.startswith(process_prefix))
        return max((self.state_changes[key] for key in keys if not key.endswith(CLIENTS_ONLY)), default=0)

    def is_powered_off(self, name: str) -> bool:
        """Whether a machine has no power, or does not exist."""
        return name not in self.machines or not self.machines[name].power

    def is_down(self, name: str) -> bool:
        """Whether a machine, or a process given by its address, does not work: no power or no network, dead
        or frozen."""
        machine_name, _, process = name.partition("/")
        machine = self.machines.get(machine_name)
        if machine is None or not machine.power:
            return True
        if not process:
            return machine_name in self.links.cuts
        component = machine.components.get(process)
        return component is None or component.alive != RUNNING

    def is_new_milestone(self, kind: str, number: int) -> bool:
        """Whether `number` is higher than any before for `kind`. Several observers use it to record a fact
        only once."""
        if number <= self.milestones.get(kind, 0):
            return False
        self.milestones[kind] = number
        return True

    # Messages

    def post(self, sender: str, to: str, message: object, because: Causes, via: str | None) -> None:
        """Deliver `message`. A message to a machine that is cut off or has no power is lost, unless it
        belongs to an open connection: TCP then sends it again when the network works."""
        route = self.routes.get((sender, to, via)) or self.build_route(sender, to, via)
        now, arrival = self.now, self.now + route.latency
        owner = route.at_source.get(route.source_process)
        if owner is not None and to not in owner.connections:
            owner = None
        parcel = (sender, to, message, via, now, route, owner)
        if self.links.is_troubled:
            links = self.links
            if links.is_partitioned and not self.reaches(sender, to, via):
                self.handle_cut(parcel, because)
                return
            arrival += links.extra_latency(route.source, route.target)
            arrival = links.delay_in_order(route.source, route.target, now, arrival)
        # EventQueue.schedule, inlined to save a call per message.
        event_queue = self.event_queue
        event_queue.order = order = event_queue.order + 1
        heappush(event_queue.soon, (arrival, order, self, self.arrive, parcel, because))

    def build_route(self, sender: str, to: str, via: str | None) -> Route:
        """Compute the route between two addresses, and cache it in `routes`. Almost every message takes a
        route that was used before."""
        source, _, source_process = sender.partition("/")
        target, _, target_process = to.partition("/")
        hop, hop_process, latency = "", "", self.links.latency(source, target)
        if via is not None:
            hop, _, hop_process = via.partition("/")
            latency = self.links.latency(source, hop) + self.links.latency(hop, target)
        elif self.links.slow_server in (sender, to) and "etcd" not in (source_process, target_process):
            latency = max(latency, LATENCY_WITHIN_ZONE) + LATENCY_WITHIN_ZONE
        route = Route(
            source=intern(source),  # hundreds of routes hold the same few names
            source_process=intern(source_process),
            target=intern(target),
            target_process=intern(target_process),
            latency=latency,
            hop=hop,
            hop_process=hop_process,
            at_source=self.processes_on(source),
            at_target=self.processes_on(target),
            at_hop=self.processes_on(hop),
        )
        self.routes[sender, to, via] = route
        return route

    def reaches(self, sender: str, to: str, via: str | None) -> bool:
        """Whether the cables between two addresses are connected and the hop between them is running."""
        route = self.routes.get((sender, to, via)) or self.build_route(sender, to, via)
        links = self.links
        if not route.hop:
            return links.is_open(route.source, route.target)
        return (
            links.is_open(route.source, route.hop)
            and links.is_open(route.hop, route.target)
            and route.hop_process in route.at_hop
        )

    def arrive(self, parcel: MessageInTransit) -> None:
        """Deliver a message at the end of its route."""
        sender, to, message, via, _, route, _ = parcel
        component = route.at_target.get(route.target_process)
        if (component is None and self.is_powered_off(route.target)) or (
            via is not None and route.hop_process not in route.at_hop
        ):
            self.record_loss(parcel, "lost", self.because)
        elif self.links.is_partitioned and not self.reaches(sender, to, via):
            self.handle_cut(parcel, self.because)
        elif component is None:
            self.record_loss(parcel, "refused", self.because)
            if not isinstance(message, (ConnectionRefused, ConnectionClosed)):
                self.post(to, sender, ConnectionRefused(to, message), self.because, via)
        elif component.alive == FROZEN:
            component.backlog.append((self.deliver, parcel, self.because))
        else:
            self.deliver(parcel)

    def deliver(self, parcel: MessageInTransit) -> None:
        """Give a message to its process. It has arrived, so the state of the network no longer matters."""
        sender, to, message, via, sent, route, owner = parcel
        component = route.at_target[route.target_process]
        if type(message) is ConnectionClosed:
            if sender in component.connections:
                del component.connections[sender]
                component.receive(message, sender)
                # The hop answers a handshake itself, so the next connection can be open by now.
                peer = self.process(sender)
                if via is not None and peer is not None and peer.connections.get(to) == via:
                    component.connections[sender] = via
        elif owner is not None and sender not in component.connections:
            # A restarted process does not know the connections of the one before, so it resets them.
            self.record_loss(parcel, "refused", self.because)
            self.post(to, sender, ConnectionClosed(to), self.because, via)
        else:
            if self.wire is not None:
                self.wire.append((sent, self.now, sender, to, message, "done", self.because))
            component.receive(message, sender)

    def handle_cut(self, parcel: MessageInTransit, because: Causes) -> None:
        """Handle a message whose route is cut: drop it, or keep it for a retransmission if it belongs to an
        open connection."""
        self.record_loss(parcel, "lost", because)
        sender, to, _, _, _, _, owner = parcel
        if owner is not None:
            waiting = self.held.setdefault((sender, to), [])
            if len(waiting) < HELD_MAX:
                waiting.append((parcel, because))

    def retransmit(self) -> None:
        """Retransmit, in order, the messages that waited for a cable and whose connection is still open.

        Simplified: TCP retries with growing delays and could take some seconds to notice; here the
        retransmission is immediate.
        """
        held, self.held = self.held, {}
        for waiting in held.values():
            for parcel, because in waiting:
                sender, to, message, via, _, _, owner = parcel
                if owner is not None and owner.alive != DEAD and to in owner.connections:
                    self.post(sender, to, message, because, via)

    def record_loss(self, parcel: MessageInTransit, outcome: str, because: Causes) -> None:
        """Add a message that did not arrive to `wire`, if messages are being recorded."""
        if self.wire is not None:
            sender, to, message, _, sent, route, _ = parcel
            self.wire.append(
                (sent, max(self.now, sent + route.latency), sender, to, message, outcome, because)
            )

    def close_connections_through(self, hop: str) -> None:
        """The process at `hop` ended: close every connection that went through it, at both ends."""
        for machine in self.machines.values():
            for component in machine.components.values():
                for peer in [peer for peer, via in component.connections.items() if via == hop]:
                    self.schedule(
                        self.links.latency(hop.partition("/")[0], machine.name),
                        component,
                        component.receive_closed,
                        peer,
                        self.because,
                    )

    def messages_in_transit(self) -> list[WireRecord]:
        """The messages that were sent and have not arrived, in order of arrival. They have the form of the
        entries in `wire`, with the outcome "way"."""
        records = []
        for arrival, _, owner, function, parcel, because in sorted(self.event_queue.soon):
            if owner is self and function == self.arrive:
                sender, to, message, _, sent, _, _ = parcel
                records.append((sent, arrival, sender, to, message, "way", because))
        return records

    # Pickling: without recorded messages and cached routes

    def __getstate__(self) -> tuple[None, dict[str, object]]:
        return None, attributes_of(self) | {"wire": None, "records_heartbeats": True, "routes": {}}


__all__ = ["DEAD", "FROZEN", "RUNNING", "World"]
