"""The network between machines: latency, cut cables, slow links and lost packets. Messages from one machine
to another arrive in order.

The latencies are typical of one cloud region: loopback, within a zone, and between zones.
Simplified: bandwidth is unlimited.
"""

from .clock import Duration, Instant, ms, us
from .rng import Rng

LATENCY_WITHIN_MACHINE = us(30)
LATENCY_WITHIN_ZONE = us(250)
LATENCY_BETWEEN_ZONES = us(900)
LOSS_PERCENT = 30  # of the packets of a lossy machine
RETRANSMISSION_TIMEOUT = ms(200)  # TCP_RTO_MIN of Linux; it doubles with each attempt
RETRANSMISSIONS_MAX = 6


class Links:
    """The cables of all machines."""

    __slots__ = (
        "zones",
        "cuts",
        "refusals",
        "extra_latencies",
        "lossy",
        "last_arrivals",
        "is_partitioned",
        "is_troubled",
        "missing_routes",
        "not_forwarding",
        "slow_server",
    )

    def __init__(self) -> None:
        self.zones: dict[str, str] = {}  # machine → zone
        self.cuts: dict[str, bool] = {}  # disconnected machines, in the order in which they were disconnected
        # pairs of machines that refuse each other's certificates, in both orders
        self.refusals: dict[tuple[str, str], bool] = {}
        self.extra_latencies: dict[str, Duration] = {}  # machine → extra latency
        self.lossy: dict[str, Rng] = {}  # machine → the stream that decides which of its packets are lost
        # pair of machines → last arrival, to keep messages in order while delayed ones are in flight
        self.last_arrivals: dict[tuple[str, str], Instant] = {}
        # (node, node to whose pods it has no route) → the change that deleted the route
        self.missing_routes: dict[tuple[str, str], int] = {}
        self.slow_server = ""  # the address of a process whose clients need as long as with a hop between
        self.not_forwarding: dict[str, int] = {}  # node with ip_forward=0 → the change that set it
        self.is_partitioned = False  # whether some machines cannot reach each other
        self.is_troubled = False  # see `update_trouble`

    def latency(self, source: str, target: str) -> Duration:
        """Latency between two machines when neither is slow."""
        if source == target:
            return LATENCY_WITHIN_MACHINE
        zones = self.zones
        return LATENCY_WITHIN_ZONE if zones.get(source) == zones.get(target) else LATENCY_BETWEEN_ZONES

    def extra_latency(self, source: str, target: str) -> Duration:
        """Extra latency of one message, because one of the two machines has a slow or lossy link."""
        if source == target:
            return 0
        extra = self.extra_latencies.get(source, 0) + self.extra_latencies.get(target, 0)
        return extra + self.retransmission_delay(source, target) if self.lossy else extra

    def retransmission_delay(self, source: str, target: str) -> Duration:
        """Draw how long TCP needs to send the lost packets of one message again."""
        streams = [self.lossy[name] for name in (source, target) if name in self.lossy and source != target]
        losses = 0
        while losses < RETRANSMISSIONS_MAX and any(rng.below(100) < LOSS_PERCENT for rng in streams):
            losses += 1
        return RETRANSMISSION_TIMEOUT * ((1 << losses) - 1)

    def request_delay(self, source: str, target: str) -> Duration:
        """Draw the delay by lost packets of a request on a new connection: two round trips."""
        return sum(self.retransmission_delay(source, target) for _ in range(4)) if self.lossy else 0

    def update_trouble(self) -> None:
        """Update `is_troubled`: whether any machine is cut off or slow, or delayed messages are in flight.
        If not, messages take the fast path."""
        self.is_partitioned = bool(self.cuts or self.refusals)
        self.is_troubled = bool(
            self.is_partitioned or self.extra_latencies or self.lossy or self.last_arrivals
        )

    def is_open(self, source: str, target: str) -> bool:
        """Whether messages can pass between two machines now. A machine can always reach itself."""
        return source == target or not (
            source in self.cuts or target in self.cuts or (source, target) in self.refusals
        )

    def is_clear(self, source: str, target: str) -> bool:
        """Whether messages between two machines arrive after their usual latency. One slow link can delay
        all others, because messages through a load balancer share the order of their two ends."""
        return not (self.extra_latencies or self.lossy or self.last_arrivals) and self.is_open(source, target)

    def delay_in_order(self, source: str, target: str, now: Instant, arrival: Instant) -> Instant:
        """Delay `arrival` so that the message does not overtake an earlier one between the same machines."""
        pair = (source, target)
        arrival = max(arrival, self.last_arrivals.get(pair, 0))
        if self.extra_latencies or self.lossy:
            self.last_arrivals[pair] = arrival
        elif self.last_arrivals and max(self.last_arrivals.values()) <= now:
            self.last_arrivals.clear()
            self.update_trouble()
        return arrival

    def cut(self, machine: str) -> bool:
        """Disconnect a machine. Returns False when it was already disconnected."""
        if machine in self.cuts:
            return False
        self.cuts[machine] = True
        self.update_trouble()
        return True

    def join(self, machine: str) -> bool:
        """Reconnect a machine. Returns False when it was not disconnected."""
        was_cut = self.cuts.pop(machine, False)
        self.update_trouble()
        return was_cut

    def handshake(self, one: str, other: str, succeeds: bool) -> None:
        """Connect the control planes of two machines, or remember that their certificates are refused. Only
        etcd's members connect in this way."""
        if succeeds == ((one, other) not in self.refusals):
            return
        for pair in ((one, other), (other, one)):
            if succeeds:
                del self.refusals[pair]
            else:
                self.refusals[pair] = True
        self.update_trouble()

    def slow(self, machine: str, extra: Duration) -> None:
        """Add `extra` latency to every message from and to the machine."""
        self.extra_latencies[machine] = extra
        self.update_trouble()

    def restore(self, machine: str) -> bool:
        """Remove the extra latency. Returns False when there was none."""
        was_slow = self.extra_latencies.pop(machine, None) is not None
        self.update_trouble()
        return was_slow

    def set_lossy(self, machine: str, rng: Rng | None) -> None:
        """Lose the packets of a machine that `rng` chooses, or none."""
        if rng is None:
            self.lossy.pop(machine, None)
        else:
            self.lossy[machine] = rng
        self.update_trouble()
