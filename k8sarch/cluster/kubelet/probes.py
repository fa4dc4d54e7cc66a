"""The state of liveness, readiness and startup probes.

To save events, a probe is not sent if it would only repeat the last result: once its state is settled, it
pauses until the process reports that its answer would change. It then continues at its normal interval.
The first readiness probe does not wait for its interval: it is sent as soon as the kubelet has noticed that
the container runs, or that its startup probe has succeeded.

Source: pkg/kubelet/prober/worker.go and prober_manager.go (UpdatePodStatus); API defaults: period 10 s,
1 success, 3 failures, no initial delay.

Simplified: the images of the sample application answer probes on every path, and their first readiness probe
waits for its interval, so their pods become ready some seconds later than in a real cluster. The headers of
an HTTP probe are ignored.
"""

from dataclasses import dataclass

from ..api.document import Document
from ..kernel.clock import Duration, Instant, seconds

READINESS, LIVENESS, STARTUP = "readiness", "liveness", "startup"
KINDS = {STARTUP: "startupProbe", READINESS: "readinessProbe", LIVENESS: "livenessProbe"}


@dataclass(slots=True)
class ProbeState:
    """The state of one probe. `result`: the current state after applying the thresholds. `row`: the number
    of equal results in a row."""

    kind: str
    initial_delay: Duration
    period: Duration
    success_threshold: int
    failure_threshold: int
    result: bool
    timeout: Duration = seconds(1)
    command: tuple[str, ...] = ()
    port: int = 0
    path: str = ""  # of an HTTP request
    protocol: str = "http"
    host: str = ""
    error: str = ""  # why it cannot be sent
    last: bool | None = None
    row: int = 0
    due: Instant = 0  # when the latest probe is sent; if it outlasts its period, the next follows at once
    is_settled: bool = False

    def observe(self, is_ok: bool) -> bool:
        """Count a result. Returns whether the state changed."""
        self.row = self.row + 1 if self.last == is_ok else 1
        self.last = is_ok
        enough = self.row >= (self.success_threshold if is_ok else self.failure_threshold)
        changed = enough and self.result != is_ok
        if changed:
            self.result = is_ok
        self.is_settled = self.result == is_ok
        if self.kind == STARTUP and not is_ok:
            self.is_settled = False  # every failure counts until the container has started
            return enough
        return changed

    def next_probe_at(self, anchor: Instant, started_at: Instant, now: Instant) -> Instant:
        """Return the next time to probe after `now` and the initial delay: a whole number of periods after
        `anchor`."""
        earliest = max(now + 1, started_at + self.initial_delay)
        return anchor + -(-(earliest - anchor) // self.period) * self.period


def port_number(container: Document, port: int | str) -> int:
    """Return the number of a port, which may be given by its name; 0 if there is none."""
    if isinstance(port, int) or port.isdecimal():
        return int(port)
    named = (each["containerPort"] for each in container.get("ports") or () if each.get("name") == port)
    return next(named, 0)


def probes_of(container: Document) -> dict[str, ProbeState]:
    """Return the probes of a container spec by kind, before their first result."""
    found = {}
    for kind, field in KINDS.items():
        spec = container.get(field)
        if spec is not None:
            http = spec.get("httpGet") or {}
            asked = http or spec.get("tcpSocket") or spec.get("grpc") or {}
            port = port_number(container, asked.get("port", 0))
            found[kind] = ProbeState(
                kind,
                seconds(spec.get("initialDelaySeconds") or 0),
                seconds(spec.get("periodSeconds") or 10),
                spec.get("successThreshold") or 1,
                spec.get("failureThreshold") or 3,
                kind == LIVENESS,
                seconds(spec.get("timeoutSeconds") or 1),
                tuple((spec.get("exec") or {}).get("command") or ()),
                port,
                (http.get("path") or "/") if http else "",
                "grpc" if "grpc" in spec else http.get("scheme", "HTTP").lower(),
                asked.get("host") or "",
                f'strconv.Atoi: parsing "{asked.get("port")}": invalid syntax' if asked and not port else "",
            )
    return found
