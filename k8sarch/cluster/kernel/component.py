"""The base class of every simulated process.

A component receives messages and reacts to timers, and reaches other things only through its machine.
Everything that it holds must pickle: no closures, generators or open files. Its memory is lost when the
process ends; data that must survive belongs in a file on the machine's disk.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, NamedTuple

from .clock import Duration, Instant
from .disk import File
from .event_queue import Callback
from .journal import Causes, Fact, Notice, merge
from .rng import Rng

if TYPE_CHECKING:
    from .machine import Machine


DEAD, RUNNING, FROZEN = 0, 1, 2
SUSPENDED: Instant = -1  # `queued` of a timer without an event


class ConnectionRefused(NamedTuple):
    """The machine is reachable, but nothing listens at `to`. `message` was not delivered."""

    to: str
    message: Any  # the sender knows what it has sent


class ConnectionClosed(NamedTuple):
    """The peer of an open connection closed it, or its process ended on a running machine."""

    by: str


class ArmedTimer:
    """A running timer: it calls `method(argument)` at the instant `due`.

    `since`: when it was started. `queued`: the instant of its event in the event queue. Restarting a timer
    changes only `due`, so `queued` can be earlier. `then`: a sentence that says what happens when it expires.
    """

    __slots__ = ("due", "queued", "method", "argument", "because", "then", "since")

    def __init__(
        self, due: Instant, method: Callback, argument: object, because: Causes, then: str, since: Instant
    ) -> None:
        self.due = self.queued = due
        self.method = method
        self.argument = argument
        self.because = because
        self.then = then
        self.since = since


def attributes_of(instance: object) -> dict[str, Any]:
    """Return the attributes of an object, with or without slots."""
    state: Any = object.__getstate__(instance)
    in_dict, in_slots = state if isinstance(state, tuple) else (state, None)
    attributes = dict(in_dict or {})
    for name, value in (in_slots or {}).items():
        if not isinstance(getattr(type(instance), name), property):  # a subclass can shadow a slot
            attributes[name] = value
    return attributes


class Part:
    """The base class of a component's helper objects that have slots, so that `Component.die` finds them."""

    __slots__ = ()


def is_part(candidate: object, owner: object) -> bool:
    """Whether `candidate` is a helper object of `owner`: it refers back to `owner` and is not itself a
    process."""
    if isinstance(candidate, Part):
        return any(value is owner for value in attributes_of(candidate).values())
    if isinstance(candidate, Component) or not hasattr(candidate, "__dict__"):
        return False
    return any(value is owner for value in vars(candidate).values())


class Component:
    """A process. Subclasses implement `start` and `receive`. Only the busiest need slots, see World."""

    __slots__ = (
        "machine",
        "name",
        "address",
        "world",
        "alive",
        "backlog",
        "armed",
        "connections",
        "rng",
    )

    parts: tuple[str, ...] = ()  # parts that can be switched off, by name
    # health endpoint → the names of its checks
    health_checks: Mapping[str, tuple[str, ...]] = {"/healthz": ("ping",), "/livez": ("ping",)}
    logs_as = ""  # the process in whose log its facts appear, if that is another one

    def __init__(self, machine: Machine, name: str) -> None:
        self.machine = machine
        self.name = name
        self.address = f"{machine.name}/{name}"
        self.world = machine.world
        self.alive = RUNNING
        # events that wait while the process is frozen
        self.backlog: list[tuple[Callback, object, Causes]] = []
        self.armed: dict[str, ArmedTimer] = {}
        # peer address → the process that forwards the connection, if any
        self.connections: dict[str, str | None] = {}
        self.rng = Rng(self.world.seed, f"{self.address}#{machine.run_number(name)}")

    def start(self) -> None:
        """Called when the process has just started, with empty memory."""

    def terminate(self) -> None:
        """Called when the process is asked to end (SIGTERM). Messages sent here still go out. `die` follows
        immediately."""

    @property
    def is_serving(self) -> bool:
        """Whether the process answers. If not, its machine still accepts connections for it."""
        return self.alive == RUNNING

    def failed_checks(self) -> tuple[str, ...]:
        """Return those of `health_checks` that fail. Call `Machine.health_changed` whenever the answer may
        have changed."""
        return ()

    def health_causes(self) -> Causes:
        """Return the changes that explain why a check fails, if they are known."""
        return ()

    def file_changed(self, path: str) -> None:
        """Called when a file or a folder of the machine was written or removed (inotify).

        A script can cause any number of calls, also while the process is frozen. So this only notes the
        change or arms a timer.
        """

    def die(self) -> None:
        """End the process and free its memory.

        The parts of a component refer back to it. Python frees such cycles only in a full garbage collection,
        which is rare, so a dead API server would hold megabytes until then. Clear the parts here. Keep what
        identifies the process, and what pending timers and messages still read.
        """
        machine, name, address, connections = self.machine, self.name, self.address, self.connections
        parts: list[object] = [self]
        while parts:
            part = parts.pop()
            for attribute, value in attributes_of(part).items():
                delattr(part, attribute)
                values = value.values() if isinstance(value, dict) else value
                members = list(values) if isinstance(value, dict | list) else [value]
                parts += [member for member in members if is_part(member, part)]
        self.machine, self.name, self.address = machine, name, address
        self.alive, self.connections = DEAD, connections

    def receive(self, message: object, sender: str) -> None:
        """Handle a message from the component at the address `sender`."""
        raise NotImplementedError(f"{self.address} cannot be sent {message!r}")

    @property
    def now(self) -> Instant:
        """The monotonic time, for durations and deadlines. A wrong clock does not change it."""
        return self.world.now

    @property
    def clock(self) -> Instant:
        """The time by the machine's own clock, for timestamps and certificates. It can jump."""
        return self.world.now + self.machine.clock_skew

    def send(self, to: str, message: object, because: Causes | None = None, via: str | None = None) -> None:
        """Send `message` to the component at the address `to`. Delivery is not guaranteed.

        `via` is the address of a process that forwards the message (a load balancer). It must run, and both
        machines must be able to reach it.
        """
        world = self.world
        world.post(self.address, to, message, world.because if because is None else because, via)

    def after(
        self, delay: Duration, method: Callback, argument: object = None, because: Causes | None = None
    ) -> None:
        """Call `method(argument)` after `delay`, unless the process ends before."""
        world = self.world
        world.schedule(delay, self, method, argument, world.because if because is None else because)

    def arm(
        self,
        name: str,
        delay: Duration,
        method: Callback,
        argument: object = None,
        because: Causes | None = (),
        then: str = "",
    ) -> None:
        """Start the timer `name`, or restart it if it is running. `then` tells people what happens when it
        expires."""
        world = self.world
        if because is None:
            because = world.because
        now = world.now
        due = now + delay
        timer = self.armed.get(name)
        if timer is not None and timer.queued <= due:  # the queued event will find the later instant
            timer.due, timer.since = due, now
            timer.method, timer.argument = method, argument
            timer.because, timer.then = because, then
            return
        self.armed[name] = ArmedTimer(due, method, argument, because, then, now)
        world.event_queue.schedule(now, due, self, self.timer_due, (name, due), because)

    def disarm(self, name: str) -> None:
        """Stop the timer `name` if it is running."""
        self.armed.pop(name, None)

    def suspend(self, name: str) -> ArmedTimer:
        """Keep the running timer `name` from expiring until `resume`. It can still be read and restarted."""
        timer = self.armed[name]
        timer.queued = SUSPENDED
        return timer

    def resume(self, name: str) -> None:
        """Queue an event for the timer `name`, which has none."""
        timer, world = self.armed[name], self.world
        timer.queued = timer.due
        world.event_queue.schedule(
            world.now, timer.due, self, self.timer_due, (name, timer.due), timer.because
        )

    def due(self, name: str) -> Instant | None:
        """The instant at which the timer `name` expires, or None when it is not running."""
        timer = self.armed.get(name)
        return None if timer is None else timer.due

    def timer_due(self, entry: tuple[str, Instant]) -> None:
        """Handle the queued event of a timer. If the timer was set to a later instant in the meantime, queue
        it again."""
        name, queued = entry
        timer = self.armed.get(name)
        if timer is None or timer.queued != queued:
            return
        world = self.world
        if timer.due > world.now:
            self.resume(name)
            return
        del self.armed[name]
        world.because = timer.because
        timer.method(timer.argument)

    def record(self, fact: Fact, because: Causes | None = None) -> int:
        """Add `fact` to the journal and the log, and return the number of the change."""
        self.machine.log(self.logs_as or self.name, fact)
        world = self.world
        return world.journal.append(world.now, world.because if because is None else because, fact)

    def note(self, fact: Fact | Notice) -> None:
        """Add `fact` only to the log of this process."""
        self.machine.log(self.name, fact)

    def silence_causes(self, last_seen: int, of: str) -> Causes:
        """Return the causes of a decision that rests on hearing nothing from the machine `of`.

        The first is the change `last_seen`, its last sign of life (0 if there was none). The second is the
        last change of state of that machine, its cable or its processes, which only the simulation knows.
        """
        last_change = self.world.last_state_change(of)
        return merge((last_seen,) if last_seen else (), (last_change,) if last_change else ())

    def changed_since(self, since: int, *names: str) -> Causes:
        """Return the last change of state of these machines (by name) and processes (by address), if it came
        after the change `since`. It explains why something is possible now that was not before. Only the
        simulation knows it."""
        latest = max((self.world.state_changes.get(name, 0) for name in names), default=0)
        return (latest,) if latest > since else ()

    def ended_since(self, since: int, *names: str) -> Causes:
        """Return the last change that ended one of these machines or processes, if it came after the change
        `since`. It counts even if they were started again. Only the simulation knows it."""
        latest = max((self.world.ends.get(name, 0) for name in names), default=0)
        return (latest,) if latest > since else ()

    def file(self, name: str) -> File:
        """The file `name` on the machine's disk."""
        return self.machine.disk.file(name)

    def open_connection(self, peer: str, via: str | None = None) -> None:
        """Open a connection to `peer`. If its process ends on a running machine, or it closes the connection,
        this component receives ConnectionClosed.

        Simplified: the handshake takes no time, and a peer that cannot be reached never answers.
        """
        self.world.held.pop((self.address, peer), None)
        self.connections[peer] = via
        peer_process = self.world.process(peer)
        if peer_process is not None and self.world.reaches(self.address, peer, via):
            peer_process.connections[self.address] = via

    def receive_closed(self, peer: str) -> None:
        """The process that forwarded the connection to `peer` is gone, so the connection is closed."""
        if peer in self.connections:
            del self.connections[peer]
            self.world.held.pop((self.address, peer), None)
            self.receive(ConnectionClosed(peer), peer)

    def close_connection(self, peer: str) -> None:
        """Close the connection to `peer` and notify the peer."""
        if peer in self.connections:
            via = self.connections.pop(peer)
            self.world.held.pop((self.address, peer), None)
            self.world.post(self.address, peer, ConnectionClosed(self.address), self.world.because, via)
