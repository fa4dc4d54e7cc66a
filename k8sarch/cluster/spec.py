"""ClusterSpec: the initial configuration of a cluster. Together with a list of commands it is a tape.

The keys are the same as in the files in `courses/content/clusters/` and under `cluster` in a scenario.
"""

import re
from dataclasses import dataclass
from typing import Any

from .api.document import Document, get
from .api.errors import BadRequest
from .api.resources import BY_KIND
from .api.schema import RELEASE, conformed
from .apiserver.flow_control.work import SPEED
from .cni.address_plan import MACHINE_NAME
from .commands import ByColleague, CommandError, StartFault, parse_command
from .faults import Fault
from .installation.versions import VERSIONS
from .kernel.clock import Instant, parse_duration, seconds
from .kernel.rng import Rng
from .outside.users import SERVICE_KEY, SHOP_SERVICE
from .roles import ROLES
from .scheduler.snapshot import ZONE

CONTROL_PLANES = (1, 3, 5)
WORKERS_MAX = 8
WORKERS_HARD_MAX = 200
ZONES_MAX = 3
APPS = ("shop", "none")
HIDDEN_CHOICES = ("", "machines")
SYSTEM_PODS = ("", "dns", "all")
START_CHOICES = ("cluster", "machines")
RATE_MAX = 40
ETCD_QUOTA_MAX = 8192  # MiB; the largest that etcd recommends
CERTIFICATE_LIFETIME_MAX = 365 * 24 * 3600
PAST_MAX = 40  # commands
ACCIDENTS_MAX = 10
ROUNDS_MAX = 10
PAST_LINE_LENGTH_MAX = 8_000  # of one command
WARM_UP_MAX = 1800  # seconds
ZONE_NAME = re.compile(r"[\w.-]{0,63}", re.ASCII)
ROLE = re.compile(rf"({'|'.join(ROLES)})( [a-z0-9/-]{{1,100}})?")
PAST_LINE = re.compile(r"@(?P<at>\d{1,4}s) (?P<command>(kubectl|shell|fault|heal|machine) .+)", re.ASCII)


class SpecError(ValueError):
    """The spec is invalid. The text says what is wrong and what is allowed."""


@dataclass(frozen=True, slots=True)
class ClusterSpec:
    """Machines, zones, seed, the application that is installed at the start, additional objects (plain
    documents), commands that others gave before the learner arrived, and the limit of etcd's database.

    `accidents`: faults that happen while the learner works, in an order that depends on the seed. The first
    follows on the learner's first command, and each other one on the repair of the one before.

    `hidden`: with "machines", pages show only what somebody in the cluster can know; see
    explain/knowledge.py.

    `nodes`: Node objects that give the machines of these names their labels, zone, taints and capacity.
    `placements`: where the first pods start if they fit there, as pairs of a node and the key of a pod or of
    its workload. An import sets both; see k8sarch/whatif/."""

    control_planes: int = 3
    workers: int = 4
    zones: int = 2
    seed: int = 1
    app: str = "shop"
    rate: int = 2  # requests per second from outside
    service: str = ""  # "namespace/name" of the Service that gets them; see `visited_service`
    objects: tuple[Document, ...] = ()
    past: tuple[str, ...] = ()  # each with its time: "@12s kubectl cordon worker-3"
    etcd_quota: int = 2048  # MiB
    accidents: tuple[str, ...] = ()  # "fault power_off machine=worker-2"
    role: str = ""  # the component whose work the learner does, such as "kubelet worker-2"; see roles/
    rounds: tuple[tuple[str, ...], ...] = ()  # the commands that prepare each round, written like `past`
    hidden: str = ""
    system_pods: str = ""  # which of them pages and checks see; see explain/scope.py
    warm_up: int = 30  # seconds of cluster time before the learner arrives
    certificates: int = CERTIFICATE_LIFETIME_MAX  # seconds until those of the control plane expire
    api_seats: int = 600  # requests that an API server executes at once
    api_speed: int = SPEED  # objects that it lists per second
    start: str = "cluster"  # with "machines", Kubernetes is not installed
    version: str = RELEASE  # that is installed
    nodes: tuple[Document, ...] = ()
    placements: tuple[tuple[str, str], ...] = ()

    @property
    def is_bare(self) -> bool:
        return self.start == "machines"

    @property
    def visited_service(self) -> str:
        """The Service that visitors call at first, or "" if there are none."""
        if not self.rate:
            return ""
        return self.service or (SHOP_SERVICE if self.app == "shop" else "")

    def is_shop(self, service: str) -> bool:
        """Whether visitors of that Service visit the sample application."""
        return self.app == "shop" and service == SHOP_SERVICE

    @property
    def has_own_app(self) -> bool:
        """Whether the figures of a page count all workloads from the start, and not those of the shop."""
        return bool(self.service or self.nodes) and not self.is_shop(self.service)

    @property
    def shown_system_pods(self) -> str:
        """`system_pods`, except that whoever installs a cluster sees all of them."""
        return "all" if self.is_bare else self.system_pods

    @property
    def arrival(self) -> Instant:
        """When the learner arrives."""
        return seconds(self.warm_up)

    @property
    def hidden_until(self) -> Instant:
        """Where history begins while the cause is hidden. What came before would tell it."""
        return self.arrival if self.hidden else 0

    @property
    def waits_for_learner(self) -> bool:
        """Whether the clock stands still when the learner arrives: something has happened already, and
        thinking about it costs no time."""
        return bool(self.hidden) and not self.accidents

    def control_plane_names(self) -> tuple[str, ...]:
        """cp-1, cp-2, …"""
        return tuple(f"cp-{number}" for number in range(1, self.control_planes + 1))

    def worker_names(self) -> tuple[str, ...]:
        """worker-1, worker-2, …"""
        return tuple(f"worker-{number}" for number in range(1, self.workers + 1))

    def zone_of_worker(self, number: int) -> str:
        """The zone of a worker, counted from 1. Neighbours share a zone: of four workers in two zones, 1 and
        2 are in a, 3 and 4 in b."""
        return "abc"[min((number - 1) * self.zones // max(self.workers, 1), self.zones - 1)]

    def zone_of_control_plane(self, number: int) -> str:
        """The zone of a control-plane machine, counted from 1. They are distributed in turn."""
        return "abc"[(number - 1) % self.zones]

    def plain(self) -> dict[str, Any]:
        """Return the spec as data that JSON can hold. The inverse is `parse_spec`."""
        data = {name: getattr(self, name) for name in self.__slots__}
        lists = {name: list(data[name]) for name in ("objects", "nodes", "past", "accidents")}
        nested = {name: [list(entry) for entry in data[name]] for name in ("rounds", "placements")}
        return data | lists | nested


def parse_spec(data: Any, workers_max: int = WORKERS_MAX) -> ClusterSpec:
    """Parse plain data into a spec. Missing keys get their default. Raises SpecError."""
    defaults = ClusterSpec().plain()
    if not isinstance(data, dict):
        raise SpecError(f"A cluster is described by keys and values: {', '.join(defaults)}.")
    for key in data:
        if key not in defaults:
            raise SpecError(f"A cluster has no key {key!r}; it has {', '.join(defaults)}.")
    fields: dict[str, Any] = defaults | data
    for key, default in defaults.items():
        if isinstance(default, int):
            fields[key] = _parse_number(key, fields[key])
    if fields["system_pods"] not in SYSTEM_PODS:
        raise SpecError("system_pods is dns or all, or it is left out.")
    if fields["control_planes"] not in CONTROL_PLANES:
        raise SpecError(
            f"control_planes is {fields['control_planes']}; an etcd of 1, 3 or 5 members can be built."
        )
    for key, minimum, maximum in (
        ("workers", 1, workers_max),
        ("zones", 1, ZONES_MAX),
        ("rate", 0, RATE_MAX),
        ("etcd_quota", 1, ETCD_QUOTA_MAX),
        ("api_seats", 3, 6_000),
        ("api_speed", 10, SPEED),
        ("seed", 0, 2**31 - 1),
        ("certificates", 10, CERTIFICATE_LIFETIME_MAX),
        ("warm_up", 30, WARM_UP_MAX),
    ):
        if not minimum <= fields[key] <= maximum:
            raise SpecError(f"{key} is {fields[key]}; it can be {minimum} to {maximum}.")
    for key, choices in (("app", APPS), ("start", START_CHOICES), ("version", tuple(map(str, VERSIONS)))):
        if fields[key] not in choices:
            raise SpecError(f"{key} is {str(fields[key])[:40]!r}; it can be {' or '.join(choices)}.")
    if fields["start"] == "machines" and (fields["app"] != "none" or fields["objects"]):
        raise SpecError("Machines without Kubernetes have no objects, and their app must be none.")
    service = fields["service"]
    if service != "" and not (isinstance(service, str) and SERVICE_KEY.fullmatch(service)):
        raise SpecError(f"service is {str(service)[:40]!r}; write its namespace and name, such as shop/web.")
    if fields["hidden"] not in HIDDEN_CHOICES:
        raise SpecError(f"hidden is {str(fields['hidden'])[:40]!r}; it can be machines, or missing.")
    fields["objects"] = _parse_objects(fields["objects"])
    fields["nodes"] = _parse_nodes(fields["nodes"])
    fields["placements"] = _parse_placements(fields["placements"])
    fields["past"] = _parse_past(fields["past"], fields["warm_up"])
    fields["accidents"] = _parse_accidents(fields["accidents"])
    fields["rounds"] = _parse_rounds(fields["role"], fields["rounds"])
    return ClusterSpec(**fields)


def _parse_objects(objects: Any) -> tuple[Document, ...]:
    if not isinstance(objects, list | tuple) or not all(isinstance(item, dict) for item in objects):
        raise SpecError("objects is a list of Kubernetes objects.")
    for document in objects:
        kind = str(document.get("kind"))
        if kind not in BY_KIND:
            raise SpecError(f"objects has the kind {kind[:40]!r}, which is not built into Kubernetes.")
        if not isinstance(document.get("metadata"), dict):
            raise SpecError(f"A {kind} in objects has no metadata.")
    return tuple(objects)


def _parse_nodes(nodes: Any) -> tuple[Document, ...]:
    if not isinstance(nodes, list | tuple) or not all(isinstance(node, dict) for node in nodes):
        raise SpecError("nodes is a list of Node objects.")
    try:
        documents = tuple(conformed("Node", node)[0] for node in nodes)
    except BadRequest as error:
        raise SpecError(f"nodes is not valid: {error}") from error
    for node in documents:
        name = get(node, "metadata.name", "")
        if not MACHINE_NAME.fullmatch(name):
            raise SpecError(f"nodes has the name {name[:40]!r}; machines are named like worker-1 and cp-1.")
        if not ZONE_NAME.fullmatch(get(node, ("metadata", "labels", ZONE), "")):
            raise SpecError(f"The zone of {name} is not a valid label value.")
    return documents


def _parse_placements(pairs: Any) -> tuple[tuple[str, str], ...]:
    if not isinstance(pairs, list | tuple) or not all(
        isinstance(pair, list | tuple) and list(map(type, pair)) == [str, str] for pair in pairs
    ):
        raise SpecError("placements is a list of pairs, such as [worker-1, shop/web].")
    return tuple(map(tuple, pairs))


def _parse_past(lines: Any, warm_up: int) -> tuple[str, ...]:
    if not isinstance(lines, list | tuple) or len(lines) > PAST_MAX:
        raise SpecError(f"past is a list of at most {PAST_MAX} commands.")
    for line in lines:
        at, _command = parse_past_command(str(line))
        if at >= seconds(warm_up):
            raise SpecError(f"{line[:40]!r} comes too late: the learner arrives after {warm_up} s.")
    return tuple(lines)


def _parse_accidents(lines: Any) -> tuple[str, ...]:
    if not isinstance(lines, list | tuple) or len(lines) > ACCIDENTS_MAX:
        raise SpecError(f"accidents is a list of at most {ACCIDENTS_MAX} faults.")
    for line in lines:
        parse_accident(str(line))
    return tuple(lines)


def _parse_rounds(role: Any, rounds: Any) -> tuple[tuple[str, ...], ...]:
    if role == "" and not rounds:
        return ()
    if not isinstance(role, str) or not ROLE.fullmatch(role):
        raise SpecError(f"With rounds, role begins with one of {', '.join(ROLES)}.")
    if not isinstance(rounds, list | tuple) or not 1 <= len(rounds) <= ROUNDS_MAX:
        raise SpecError(f"A role needs a list of 1 to {ROUNDS_MAX} rounds.")
    if not all(isinstance(lines, list | tuple) for lines in rounds) or sum(map(len, rounds)) > PAST_MAX:
        raise SpecError(f"Each round is a list of commands. Together they have at most {PAST_MAX}.")
    for lines in rounds:
        for line in lines:
            parse_past_command(str(line))
    return tuple(map(tuple, rounds))


def parse_past_command(line: str) -> tuple[Instant, ByColleague]:
    """Parse a line of `past`. Raises SpecError."""
    match = PAST_LINE.fullmatch(line)
    if match is None or len(line) > PAST_LINE_LENGTH_MAX:
        raise SpecError(f"{line[:40]!r} is not valid in past. An example is '@12s kubectl cordon worker-3'.")
    try:
        return parse_duration(match["at"]), ByColleague(parse_command(match["command"]))
    except CommandError as error:
        raise SpecError(str(error)) from error


def parse_accident(line: str) -> Fault:
    """Parse a line of `accidents`. Raises SpecError."""
    try:
        command = parse_command(line)
    except CommandError as error:
        raise SpecError(str(error)) from error
    if not isinstance(command, StartFault):
        raise SpecError(
            f"{line[:40]!r} is not valid in accidents. An example is 'fault power_off machine=worker-2'."
        )
    return command.fault


def shuffle_accidents(spec: ClusterSpec) -> tuple[Fault, ...]:
    """Return the accidents of a cluster in the order that its seed chooses."""
    remaining = [parse_accident(line) for line in spec.accidents]
    rng = Rng(spec.seed, "accidents")
    return tuple(remaining.pop(rng.below(len(remaining))) for _ in spec.accidents)


def _parse_number(key: str, value: object) -> int:
    """Parse a whole number, which can be the text of a YAML scalar. Raises SpecError."""
    text = str(value)
    if isinstance(value, bool) or not (text.isascii() and text.isdigit() and len(text) <= 10):
        raise SpecError(f"{key} is {text[:40]!r}; it must be a whole number.")
    return int(text)
