"""The projection: everything that can be shown, as flat tables of rows by key. It is computed from changes
alone.

Each kind of fact that is shown has a method; the others are listed in UNDRAWN. A row is plain data. `change`
is the number of the change that last gave the row its state, where an explanation starts. The page applies
the same row patches and knows nothing of facts.
"""

import re
from typing import Any

from k8sarch.cluster import Change, find_condition
from k8sarch.sandbox.projection.commands import is_read_only
from k8sarch.sandbox.projection.nicknames import nickname
from k8sarch.sandbox.projection.recovery import EVICTED, SILENT, Recovery
from k8sarch.sandbox.projection.tally import Tally
from k8sarch.sandbox.projection.turning_points import TurningPoints
from k8sarch.sandbox.projection.visitors import RUNS_MAX, runs_to_join

Row = dict[str, Any]
Patch = list[list]

PROGRAMS = {
    "control-plane": ("etcd", "api-server", "scheduler", "controller-manager"),
    "worker": ("kubelet", "runtime", "kube-proxy"),
    "outside": (),
}
LEADERS = {"kube-scheduler": "scheduler", "kube-controller-manager": "controller-manager"}
SHAPES = {"shop/web": 1, "shop/api": 2, "shop/db": 3, "shop/dns": 4}
HOPS = ("users>web", "web>api", "api>db")
EVENTS_SHOWN = 200
SEGMENTS_SHOWN = 60
SEGMENTS_KEPT = 1_000  # of one track, for the whole past
SECOND = 1_000_000  # microseconds
WINDOW = 10_000_000  # microseconds for which rates and success are computed
TYPED = re.compile(r"(You|The instructor|A colleague) typed: ")
SCHEDULED = re.compile(r"-\d{8,}$")  # the minute in the name of a CronJob's Job
POD_KEY = re.compile(r"\b[a-z0-9-]+/[a-z0-9][a-z0-9.-]*[a-z0-9]\b")
# Facts that are not shown, because their consequences are (a stored object, a new rule), or because only
# programs read them.
UNDRAWN = frozenset(
    {
        "ApiAnswered",
        "ApiStreamEnded",
        "ApiStreamed",
        "BackendSilent",
        "CacheFilled",
        "CertificatesExpired",
        "CertificatesRenewed",
        "ClusterRacked",
        "ConnectionLost",
        "ContainerThrottled",
        "DiskRanShort",
        "ElectionRepeated",
        "HistoryCompacted",
        "ImagePulled",
        "ImageRemoved",
        "MemoryRanShort",
        "NameLookedUp",
        "NodeReadinessReported",
        "PlanMade",
        "PodAccepted",
        "PodKilled",
        "ProbeFailed",
        "Relisted",
        "RequestTimedOut",
        "RoutineRefused",
        "RulesRemoved",
        "SandboxCreated",
        "SandboxRemoved",
        "TerminalPrinted",
        "TerminalWrote",
        "VoteGranted",
    }
)


class Projection:
    """The tables of rows, and the rows that changed since the last patch."""

    def __init__(self) -> None:
        self.tables: dict[str, dict[str, Row]] = {
            name: {}
            for name in (
                "machines",
                "components",
                "nodes",
                "pods",
                "workloads",
                "services",
                "proxies",
                "traffic",
                "metrics",
                "events",
                "bands",
                "tally",
                "switches",
                "visitors",
            )
        }
        self.dirty: dict[tuple[str, str], Row | None] = {}
        self.at = 0
        self.number = 0
        self.shapes = dict(SHAPES)  # of each application, by namespace and name
        self.named: dict[int, int] = {}  # shape → how many nicknames were given
        self.nicknames: dict[str, str] = {}  # key of a pod, existing or gone → its nickname
        self.answers: list[tuple[int, bool, int, tuple]] = []  # (at, answered, latency, path) within WINDOW
        self.totals = [0, 0]  # answered, failed
        self.act_at = 0
        self.older: dict[str, list[list]] = {}  # track → the segments that are no longer in its row
        self.tally = Tally()
        self.recovery = Recovery()
        self.turning_points = TurningPoints(self.tables)
        self.evictions: dict[str, int] = {}  # pod → when taint eviction will delete it
        self.known: Projection | None = None  # what the cluster can know, if it hides the rest; see known.py

    # Rows

    def set(self, table: str, key: str, **fields: Any) -> None:
        """Set fields of a row. Unchanged values are not sent again."""
        row = self.tables[table].setdefault(key, {})
        news = {name: value for name, value in fields.items() if name not in row or row[name] != value}
        if not news:
            return
        row.update(news)
        waiting = self.dirty.get((table, key))
        if waiting is None:
            self.dirty[table, key] = news if (table, key) not in self.dirty else dict(row)
        else:
            waiting.update(news)

    def remove(self, table: str, key: str) -> None:
        if self.tables[table].pop(key, None) is not None:
            self.dirty[table, key] = None

    def take_patch(self, hides: bool = False) -> Patch:
        """Return the rows that changed since the last call: [table, key, fields or None]. See `seen`."""
        patch = [[table, key, fields] for (table, key), fields in self.dirty.items()]
        self.dirty = {}
        known = patch if self.known is None else self.known.take_patch()
        return known if hides else patch

    def seen(self, hides: bool) -> "Projection":
        """Return what a page may show: this projection, or what the cluster can know."""
        return self.known if hides and self.known is not None else self

    # Applying changes

    def fold(self, change: Change) -> None:
        """Apply one change. Facts that are not shown only change the number."""
        self.at, self.number = change.at, change.number
        method = FOLDS.get(type(change.fact).__name__)
        if method is not None:
            method(self, change, change.fact)
        counted = self.tally.take(change, self.tables)
        if counted is not None:
            self.set("tally", "run", **counted)
            if counted["stood"] is not None:
                is_whole = counted["up"] >= counted["desired"]
                message = f"{counted['up']} of {counted['desired']}"
                self.band("up", change.at, "ok" if is_whole else "waiting", message)
        self.turning_points.take(change)
        if self.known is not None:
            self.known.fold(change)

    def tell(self, change: Change, kind: str, subject: str, text: str = "", warning: bool = False) -> None:
        """Add a line to the list of events."""
        self.set(
            "events",
            str(change.number),
            number=change.number,
            at=change.at,
            text=text or self.called(change.fact.describe()),
            kind=kind,
            subject=subject,
            type="Warning" if warning else "Normal",
        )
        events = self.tables["events"]
        while len(events) > EVENTS_SHOWN:
            self.remove("events", next(iter(events)))

    def called(self, sentence: str) -> str:
        """Add the nickname of each pod to its name. Typed commands stay unchanged."""
        if "/" not in sentence or TYPED.match(sentence):  # a key has a slash; most sentences have none
            return sentence
        return POD_KEY.sub(lambda found: self.name_of(found[0]), sentence)

    def nicknamed(self, sentence: str) -> str:
        """Replace the names of pods by their nicknames, for places where the name is shown elsewhere."""
        return POD_KEY.sub(lambda found: self.nicknames.get(found[0], found[0]), sentence)

    def name_of(self, key: str) -> str:
        """Return `wren (web-6d4b-x7k2p)` for the key of a pod, existing or gone; any other key unchanged."""
        nickname = self.nicknames.get(key)
        return f"{nickname} ({key.partition('/')[2]})" if nickname else key

    def band(self, track: str, at: int, state: str, text: str = "") -> None:
        """Set the state of a track from `at` on."""
        known = self.tables["bands"].get(track, {}).get("segments", [])
        if known:
            _from, _to, last_state, last_text = known[-1]
            if (last_state, last_text) == (state, text):
                return
        segments = [list(segment) for segment in known]
        if segments and segments[-1][1] is None:
            segments[-1][1] = at
        self.paint(track, [*segments, [at, None, state, text]])

    def mark(self, at: int, text: str, state: str) -> None:
        """Add a point to the track of commands and events."""
        segments = self.tables["bands"].get("acts", {}).get("segments", [])
        self.paint("acts", [*segments, [at, at, state, text]])

    def paint(self, track: str, segments: list[list]) -> None:
        """Set the segments of a track. The last SEGMENTS_SHOWN are in its row; older ones are kept apart."""
        older = segments[:-SEGMENTS_SHOWN]
        if older:
            self.older[track] = [*self.older.get(track, []), *older][-SEGMENTS_KEPT:]
        self.set("bands", track, segments=segments[-SEGMENTS_SHOWN:])

    def whole_bands(self) -> dict[str, Any]:
        """Return every track with all its segments, for a timeline of the whole past. Also the `visitors` as
        segments, and all `turning_points` as they are."""
        visitors = [list(run.values()) for run in self.tables["visitors"].values()]
        shown = self.seen(hides=True)
        return {
            track: {"segments": [*shown.older.get(track, []), *row["segments"]]}
            for track, row in shown.tables["bands"].items()
        } | {"visitors": {"segments": visitors}, "turning_points": dict(self.turning_points.rows)}

    # Commands, machines, processes

    def command(self, change: Change, fact: Any) -> None:
        self.tell(change, "act", f"change/{change.number}")
        is_act = not fact.line.startswith("open ") and not is_read_only(fact.line)
        self.mark(change.at, fact.describes, "act" if is_act else "read")
        if is_act:
            self.act_at = change.at
            if "shop" in self.tables["metrics"]:
                self.set(
                    "metrics",
                    "shop",
                    low=self.tables["metrics"]["shop"]["success"],
                    act=change.at,
                    did=fact.describes,
                    before=list(self.totals),
                )

    def machine_added(self, change: Change, fact: Any) -> None:
        self.set(
            "machines",
            fact.machine,
            role=fact.role,
            zone=fact.zone,
            power=False,
            cable=True,
            slow=False,
            since=change.at,
            change=change.number,
        )
        for program in PROGRAMS.get(fact.role, ()):
            self.set(
                "components",
                f"{fact.machine}/{program}",
                machine=fact.machine,
                program=program,
                running=False,
                frozen=False,
                leads=False,
                term=None,
                word="",
                change=change.number,
            )

    def machine_removed(self, change: Change, fact: Any) -> None:
        self.remove("machines", fact.machine)
        for key in [key for key, row in self.tables["components"].items() if row["machine"] == fact.machine]:
            self.remove("components", key)
        self.remove("proxies", fact.machine)
        self.tell(change, "event", f"machines/{fact.machine}")

    def machine_down(self, change: Change, fact: Any) -> None:
        self.set("machines", fact.machine, power=False, since=change.at, change=change.number)
        for key, row in self.tables["components"].items():
            if row["machine"] == fact.machine:
                self.set(
                    "components",
                    key,
                    running=False,
                    frozen=False,
                    leads=False,
                    word="stopped",
                    change=change.number,
                )
        for key, pod in self.tables["pods"].items():
            if pod["node"] == fact.machine:
                self.set("pods", key, stopped=True)
        self.tell(change, "event", f"machines/{fact.machine}", warning=True)
        self.writable(change)

    def machine_up(self, change: Change, fact: Any) -> None:
        self.set("machines", fact.machine, power=True, since=change.at, change=change.number)
        for key, row in self.tables["components"].items():
            if row["machine"] == fact.machine:
                is_off = row["program"] in fact.without
                self.set(
                    "components",
                    key,
                    running=not is_off,
                    word="off" if is_off else STARTING_WORDS.get(row["program"], ""),
                    change=change.number,
                )
        if change.at:
            self.tell(change, "event", f"machines/{fact.machine}")
        self.writable(change)

    def cable(self, change: Change, fact: Any) -> None:
        cut = type(fact).__name__ == "CableCut"
        self.set("machines", fact.machine, cable=not cut, since=change.at, change=change.number)
        self.tell(change, "event", f"machines/{fact.machine}", warning=cut)
        self.writable(change)

    def slowness(self, change: Change, fact: Any) -> None:
        self.set("machines", fact.machine, slow=type(fact).__name__ == "LinkSlowed", change=change.number)
        self.tell(change, "event", f"machines/{fact.machine}")

    def process(self, change: Change, fact: Any) -> None:
        key, what = f"{fact.machine}/{fact.process}", type(fact).__name__
        if key in self.tables["components"]:
            running = what != "ProcessStopped"
            self.set("components", key, running=running, frozen=what == "ProcessFrozen", change=change.number)
            program = self.tables["components"][key]["program"]
            if not running:
                is_off = program in self.tables["switches"]
                self.set("components", key, leads=False, word="off" if is_off else "stopped")
            elif what == "ProcessFrozen":
                self.set("components", key, word="frozen")
            elif what == "ProcessThawed" and self.tables["components"][key]["leads"] and program != "etcd":
                self.set("components", key, word="leads")  # if its lease has expired, it will notice soon
            else:
                self.set("components", key, word=STARTING_WORDS.get(program, ""))
        self.tell(change, "event", f"components/{key}", warning=what in ("ProcessStopped", "ProcessFrozen"))
        self.writable(change)

    def switched(self, change: Change, fact: Any) -> None:
        """A program or one of its controllers was switched off or on."""
        key = f"{fact.process}/{fact.part}" if fact.part else fact.process
        if fact.is_on:
            self.remove("switches", key)
        else:
            self.set("switches", key, process=fact.process, part=fact.part, change=change.number)

    # Leaders

    def set_role(self, change: Change, fact: Any, role: str) -> None:
        """Set the role and the term of an etcd member.

        The page shows the term from the second election on, when it tells an old leader from a new one.
        """
        word = role if fact.term == 1 else f"{role}, term {fact.term}"
        self.set(
            "components",
            fact.member,
            leads=role == "leader",
            term=fact.term,
            word=word,
            change=change.number,
        )

    def elected(self, change: Change, fact: Any) -> None:
        """A member of etcd became leader. An earlier leader that has not heard of it still shows that it
        leads."""
        self.set_role(change, fact, "leader")
        self.tell(change, "leader", f"components/{fact.member}")
        self.writable(change)

    def followed(self, change: Change, fact: Any) -> None:
        """A member of etcd follows the leader of this term."""
        self.set_role(change, fact, "follower")
        self.writable(change)

    def stepped_down(self, change: Change, fact: Any) -> None:
        """A leader of etcd stepped down, because it had no majority or there is a later term."""
        self.set_role(change, fact, "no leader")
        self.tell(change, "leader", f"components/{fact.member}", warning=True)
        self.writable(change)

    def lost_leader(self, change: Change, fact: Any) -> None:
        """A member of etcd has heard nothing from its leader for its whole election timeout."""
        self.set_role(change, fact, "no leader")
        self.tell(change, "event", f"components/{fact.member}", warning=True)
        self.writable(change)

    def alarm(self, change: Change, fact: Any) -> None:
        """etcd has no space for writes, or again allows them."""
        is_full = type(fact).__name__ == "AlarmRaised"
        self.set("metrics", "shop", full=is_full)
        self.tell(change, "event", subject_of(change), warning=is_full)
        self.writable(change)

    def lease_leader(self, change: Change, fact: Any) -> None:
        """A scheduler or controller-manager started or stopped leading."""
        program = LEADERS.get(fact.lease)
        leads, key = type(fact).__name__ == "LeadershipAcquired", fact.leader
        if program is None or key not in self.tables["components"]:
            return
        self.set("components", key, leads=leads, word="leads" if leads else "stands by", change=change.number)
        self.tell(change, "leader", f"components/{key}", warning=not leads)

    def balanced(self, change: Change, fact: Any) -> None:
        """The load balancer in front of the API servers stopped using one of them, or uses it again."""
        is_used = type(fact).__name__ == "BackendUp"
        if fact.backend in self.tables["components"]:
            self.set("components", fact.backend, left_out=not is_used)
        self.tell(change, "event", subject_of(change), warning=not is_used)
        self.writable(change)

    def writable(self, change: Change) -> None:
        """Compute whether clients can write: they need an API server that is in use and reaches its own etcd
        member, and an etcd leader with a majority and space. Also updates the state of the API servers."""
        components = self.tables["components"]
        is_full = self.tables["metrics"].get("shop", {}).get("full", False)
        members = [key for key, row in components.items() if row["program"] == "etcd"]
        voters = [key for key in members if self.responds(key)]
        has_majority = 2 * len(voters) > len(members)
        leading = [key for key in voters if components[key]["leads"]] if has_majority else []
        leader = max(leading, key=lambda key: components[key]["term"], default=None)
        servers = [
            key for key, row in components.items() if row["program"] == "api-server" and self.responds(key)
        ]
        serving = 0
        for key in servers:
            word = "serving"
            if components[key].get("left_out"):
                word = "left out"
            elif f"{key.partition('/')[0]}/etcd" not in voters:
                word = "no etcd"
            elif leader is None or is_full:
                word = "no writes"
            serving += word == "serving"
            self.set("components", key, word=word)
        self.set(
            "metrics",
            "shop",
            writable=serving > 0,
            servers=len(servers),
            voters=len(voters),
            members=len(members),
        )
        self.tables["metrics"]["shop"].setdefault("success", None)

    def responds(self, key: str) -> bool:
        """Whether this process answers requests over the network."""
        row, machine = self.tables["components"][key], self.tables["machines"][key.partition("/")[0]]
        return row["running"] and not row["frozen"] and machine["power"] and machine["cable"]

    # Objects

    def stored(self, change: Change, fact: Any) -> None:
        method = OBJECTS.get(fact.resource)
        if method is not None:
            method(
                self,
                change,
                fact,
                f"{fact.namespace}/{fact.name}" if fact.namespace else fact.name,
                fact.document,
            )

    def node(self, change: Change, fact: Any, key: str, document: dict) -> None:
        if fact.verb == "deleted":
            self.remove("nodes", key)
            self.tell(change, "node", f"nodes/{key}")
            return
        before = self.tables["nodes"].get(key, {})
        condition = find_condition(document, "Ready")
        ready = condition.get("status", "Unknown") if condition else "False"
        taints = [f"{taint['key']}:{taint['effect']}" for taint in document["spec"].get("taints", [])]
        unschedulable = bool(document["spec"].get("unschedulable"))
        if (
            before.get("ready") != ready
            or before.get("taints") != taints
            or before.get("unschedulable") != unschedulable
        ):
            self.set("nodes", key, change=change.number)
        if before.get("ready") != ready:
            self.set("nodes", key, since=change.at)
            if ready == "Unknown":
                self.recovery.mark(change.at, SILENT, key)
            self.band(
                f"{key} believed",
                change.at,
                {"True": "ok", "False": "notready"}.get(ready, "unknown"),
                "" if ready == "True" else f"Ready={ready}",
            )
            if before:
                self.tell(
                    change, "node", f"nodes/{key}", f"Node {key} is Ready={ready}", warning=ready != "True"
                )
        for taint in taints:
            if before and taint not in before.get("taints", []):
                self.tell(change, "event", f"nodes/{key}", f"Node {key} got the taint {taint}", warning=True)
        self.set(
            "nodes", key, ready=ready, taints=taints, unschedulable=unschedulable, revision=fact.revision
        )
        self.tables["nodes"][key].setdefault("renewed", None)

    def lease(self, change: Change, fact: Any, key: str, document: dict) -> None:
        if fact.namespace != "kube-node-lease" or fact.verb == "deleted":
            return
        if fact.name in self.tables["nodes"]:
            self.set("nodes", fact.name, renewed=change.at, lease_change=change.number)

    def pod(self, change: Change, fact: Any, key: str, document: dict) -> None:
        if fact.verb == "deleted":
            self.evictions.pop(key, None)
            if key in self.tables["pods"]:
                self.tell(change, "pod", f"pods/{key}", f"Pod {self.name_of(key)} is gone")
            self.remove("pods", key)
            self.count_ready()
            return
        before = self.tables["pods"].get(key)
        metadata, spec, status = document["metadata"], document.get("spec", {}), document.get("status", {})
        if before is None or before["uid"] != metadata["uid"]:
            before = self.newcomer(change, fact, key, metadata)
        ready = (find_condition(document, "Ready") or {}).get("status") == "True"
        node, deleting = spec.get("nodeName", ""), before["deleting"]
        if metadata.get("deletionTimestamp") and deleting is None:
            deleting = change.at
            self.set("pods", key, grace=metadata.get("deletionGracePeriodSeconds", 0) * 1_000_000)
            if self.evictions.get(key, change.at + 1) <= change.at:
                self.recovery.mark(change.at, EVICTED, node)
            self.tell(
                change, "pod", f"pods/{key}", f"Pod {self.name_of(key)} is marked for deletion", warning=True
            )
        if node and not before["node"]:
            self.tell(change, "pod", f"pods/{key}", f"Pod {self.name_of(key)} is bound to {node}")
            self.set("pods", key, bound=change.at)
        if ready != before["ready"]:
            self.tell(
                change,
                "pod",
                f"pods/{key}",
                f"Pod {self.name_of(key)} is {'ready' if ready else 'not ready'}",
                warning=not ready,
            )
        states = status.get("containerStatuses", [])
        word = _word(document, ready)
        fields = {
            "node": node,
            "phase": status.get("phase", "Pending"),
            "ready": ready,
            "word": word,
            "deleting": deleting,
            "restarts": sum(state.get("restartCount", 0) for state in states),
            "ip": status.get("podIP", ""),
            "stopped": bool(node) and not self.tables["machines"].get(node, {"power": True})["power"],
        }
        if any(
            before[name] != fields[name]
            for name in ("node", "phase", "ready", "word", "deleting", "restarts")
        ):
            self.set("pods", key, change=change.number)
        self.set("pods", key, revision=fact.revision, **fields)
        self.count_ready()

    def newcomer(self, change: Change, fact: Any, key: str, metadata: dict) -> Row:
        """Add a new pod. It may replace a pod that is being deleted. One that runs an image of
        the shop gets a nickname."""
        app = app_of(metadata)
        group = f"{metadata['namespace']}/{app}"
        shape = self.shapes.setdefault(group, len(self.shapes) % 8 + 1)
        called = fact.name
        if fact.document["spec"]["containers"][0]["image"].startswith("shop/"):
            called = self.nicknames[key] = nickname(shape, self.named.get(shape, 0))
            self.named[shape] = self.named.get(shape, 0) + 1
        owner = next(
            (
                f"{owner['kind']} {owner['name']}"
                for owner in metadata.get("ownerReferences", [])
                if owner.get("controller")
            ),
            "",
        )
        going = [
            other
            for other, row in self.tables["pods"].items()
            if owner and row["owner"] == owner and row["deleting"] is not None and not row.get("replaced")
        ]
        replaces = going[0] if going else None
        if replaces:
            self.set("pods", replaces, replaced=key)
        self.tables["pods"].pop(key, None)
        self.set(
            "pods",
            key,
            nickname=called,
            app=app,
            shape=shape,
            node="",
            phase="Pending",
            ready=False,
            word="Pending",
            deleting=None,
            restarts=0,
            ip="",
            created=change.at,
            bound=None,
            owner=owner,
            replaces=replaces,
            stopped=False,
            uid=metadata["uid"],
            revision=fact.revision,
            change=change.number,
            born=change.number,
        )
        self.tell(change, "pod", f"pods/{key}", f"Pod {self.name_of(key)} was created")
        return dict(self.tables["pods"][key])

    def workload(self, change: Change, fact: Any, key: str, document: dict) -> None:
        kind = document.get("kind", "Deployment")
        row_key = key if kind == "Deployment" else f"{kind}/{key}"
        if fact.verb == "deleted":
            self.remove("workloads", row_key)
            self.count_ready()
            return
        status = document.get("status", {})
        desired = document["spec"].get("replicas", 1)
        fields = {
            "kind": kind,
            "desired": desired,
            "ready": status.get("readyReplicas", 0),
            "updated": status.get("updatedReplicas", 0),
            "available": status.get("availableReplicas", 0),
        }
        if self.tables["workloads"].get(row_key, {}).get("desired") != desired:
            self.set("workloads", row_key, change=change.number)
        self.set("workloads", row_key, **fields)
        self.count_ready()

    def service(self, change: Change, fact: Any, key: str, document: dict) -> None:
        if fact.verb == "deleted":
            self.remove("services", key)
            return
        self.set("services", key, cluster_ip=document["spec"].get("clusterIP", ""))
        row = self.tables["services"][key]
        for name, value in (("ready", []), ("not_ready", []), ("change", change.number)):
            if name not in row:
                self.set("services", key, **{name: value})

    def slice(self, change: Change, fact: Any, key: str, document: dict) -> None:
        name = document["metadata"].get("labels", {}).get("kubernetes.io/service-name")
        service = f"{fact.namespace}/{name}"
        if name is None or service not in self.tables["services"]:
            return
        ready: list[str] = []
        not_ready: list[str] = []
        for endpoint in (document.get("endpoints") or []) if fact.verb != "deleted" else []:
            target = endpoint.get("targetRef", {})
            (ready if endpoint.get("conditions", {}).get("ready") else not_ready).append(
                f"{target.get('namespace')}/{target.get('name')}"
            )
        row = self.tables["services"][service]
        if row["ready"] != ready or row["not_ready"] != not_ready:
            self.set("services", service, ready=ready, not_ready=not_ready, change=change.number)

    def count_ready(self) -> None:
        """Count the desired and the ready pods of the shop's Deployments."""
        wanted = [row["desired"] for key, row in self.tables["workloads"].items() if key.startswith("shop/")]
        ready = sum(
            1
            for key, row in self.tables["pods"].items()
            if key.startswith("shop/")
            and row["ready"]
            and row["deleting"] is None
            and row["owner"].startswith("ReplicaSet ")
        )
        self.set("metrics", "shop", desired=sum(wanted), ready=ready)

    # Node side, proxies, decisions

    def rules(self, change: Change, fact: Any) -> None:
        rules = dict(self.tables["proxies"].get(fact.node, {}).get("rules", {}))
        rules[fact.service] = list(fact.endpoints)
        self.set("proxies", fact.node, rules=rules, change=change.number)
        if f"{fact.node}/kube-proxy" in self.tables["components"]:
            self.set("components", f"{fact.node}/kube-proxy", change=change.number)

    def eviction(self, change: Change, fact: Any) -> None:
        """Taint eviction scheduled the deletion of a pod, or cancelled it."""
        if type(fact).__name__ == "EvictionScheduled":
            self.evictions[fact.pod] = fact.due
        else:
            self.evictions.pop(fact.pod, None)
        self.tell(change, "event", f"pods/{fact.pod}")

    def noted(self, change: Change, fact: Any) -> None:
        """A fact that only appears in the list of events."""
        self.tell(change, "event", subject_of(change))

    def warned(self, change: Change, fact: Any) -> None:
        """The same for a problem."""
        self.tell(change, "event", subject_of(change), warning=True)

    def container(self, change: Change, fact: Any) -> None:
        """A container started or stopped, whatever the cluster believes about its pod."""
        stopped = type(fact).__name__ == "ContainerStopped"
        if fact.pod in self.tables["pods"]:
            self.set("pods", fact.pod, stopped=stopped)
        self.tell(change, "event", f"pods/{fact.pod}", warning=stopped)

    # Traffic

    def answered(self, change: Change, fact: Any) -> None:
        self.totals[0] += 1
        self.answers.append((change.at, True, fact.latency, tuple(fact.path)))
        self.visited(change.at, "served")
        self.count_traffic(change)

    def failed(self, change: Change, fact: Any) -> None:
        """A failed request. An outage causes hundreds, so the list of events shows the first one at each pod,
        and the next one only after WINDOW without a failure there."""
        self.totals[1] += 1
        failure = (fact.hop, fact.at_pod)
        recent = [answer for answer in self.answers if answer[0] >= change.at - WINDOW]
        if not any(path == failure for _, answered, _, path in recent if not answered):
            self.tell(change, "event", f"pods/{fact.at_pod}" if fact.at_pod else "", warning=True)
        self.answers.append((change.at, False, 0, failure))
        self.set("metrics", "shop", last_failure=change.number)
        self.visited(change.at, "failed")
        self.count_traffic(change)

    def visited(self, at: int, outcome: str) -> None:
        """Count a visitor who was "served", or whose request "failed"."""
        runs = self.tables["visitors"]
        last = next(reversed(runs), None)
        if last is not None and runs[last][outcome]:
            self.set("visitors", last, end=at, **{outcome: runs[last][outcome] + 1})
            return
        counts = {"served": 0, "failed": 0, outcome: 1}
        self.set("visitors", str(sum(self.totals)), start=at, end=at, **counts)
        if len(runs) > RUNS_MAX:
            first, second = runs_to_join(runs, at)
            joined = runs[second]
            counts = {name: runs[first][name] + joined[name] for name in counts}
            self.set("visitors", first, end=joined["end"], **counts)
            self.remove("visitors", second)

    def count_traffic(self, change: Change) -> None:
        """Compute success, latency and rates of the last ten seconds."""
        oldest = change.at - WINDOW
        while self.answers and self.answers[0][0] < oldest:
            del self.answers[0]
        latencies = sorted([latency for _, answered, latency, _ in self.answers if answered])
        success = round(100 * len(latencies) / len(self.answers))
        low = self.tables["metrics"].get("shop", {}).get("low")
        self.set(
            "metrics",
            "shop",
            success=success,
            answered=self.totals[0],
            failed=self.totals[1],
            latency=latencies[(len(latencies) * 95) // 100] if latencies else None,
            low=success if low is None else min(low, success),
        )
        self.recovery.rate(change.at, success)
        self.band("answered", change.at, "ok" if success == 100 else "failing")
        if success == 100 and len(self.answers) > 1 and self.answers[-2][0] // SECOND == change.at // SECOND:
            return  # steady rates once a second: they are half of what an idle page is sent
        per_pod: list[dict[str, list[int]]] = [{}, {}, {}]  # for each hop: pod → [answered, failed]
        for _, answered, _, path in self.answers:
            if answered:
                for counts, pod in zip(per_pod, path, strict=False):
                    known = counts.get(pod)
                    if known is None:
                        counts[pod] = [1, 0]
                    else:
                        known[0] += 1
            elif path[1] and path[0] in HOPS:
                per_pod[HOPS.index(path[0])].setdefault(path[1], [0, 0])[1] += 1
        seconds = max(min(change.at, WINDOW) / 1_000_000, 1)
        for hop, counts in zip(HOPS, per_pod, strict=True):
            pods = {
                pod: {"rate": round(good / seconds, 1)} | ({"failed": round(bad / seconds, 1)} if bad else {})
                for pod, (good, bad) in counts.items()
            }
            self.set("traffic", hop, rate=round(sum([row["rate"] for row in pods.values()]), 1), per_pod=pods)


STARTING_WORDS = {
    "scheduler": "stands by",
    "controller-manager": "stands by",
    "kubelet": "starting",
    "runtime": "running",
    "kube-proxy": "in step",
    "api-server": "serving",
    "etcd": "starting",
}
OBJECTS = {
    "nodes": Projection.node,
    "leases": Projection.lease,
    "pods": Projection.pod,
    "deployments": Projection.workload,
    "replicasets": Projection.workload,
    "services": Projection.service,
    "endpointslices": Projection.slice,
}
FOLDS = {
    "CommandGiven": Projection.command,
    "MachineAdded": Projection.machine_added,
    "MachineRemoved": Projection.machine_removed,
    "MachineWentDown": Projection.machine_down,
    "MachineCameUp": Projection.machine_up,
    "CableCut": Projection.cable,
    "CableJoined": Projection.cable,
    "LinkSlowed": Projection.slowness,
    "LinkRestored": Projection.slowness,
    "Switched": Projection.switched,
    "ProcessStarted": Projection.process,
    "ProcessStopped": Projection.process,
    "ProcessFrozen": Projection.process,
    "ProcessThawed": Projection.process,
    "LeaderElected": Projection.elected,
    "LeaderFollowed": Projection.followed,
    "LeaderSteppedDown": Projection.stepped_down,
    "LeaderLost": Projection.lost_leader,
    "AlarmRaised": Projection.alarm,
    "AlarmDisarmed": Projection.alarm,
    "BackendUp": Projection.balanced,
    "BackendDown": Projection.balanced,
    "LeadershipAcquired": Projection.lease_leader,
    "LeadershipLost": Projection.lease_leader,
    "ObjectStored": Projection.stored,
    "RoutineStored": Projection.stored,
    "RulesSynced": Projection.rules,
    "EvictionScheduled": Projection.eviction,
    "EvictionCancelled": Projection.eviction,
    "RequestAnswered": Projection.answered,
    "RequestFailed": Projection.failed,
    "ContainerStarted": Projection.container,
    "ContainerStopped": Projection.container,
    **dict.fromkeys(
        (
            "ElectionStarted",
            "NodeRegistered",
            "NodeHeardAgain",
            "ZoneStateChanged",
            "EntryJoined",
            "RuntimeAnswered",
            "PodScheduledTo",
            "MemberCaughtUp",
            "SnapshotInstalled",
            "DatabaseDefragmented",
            "ReadinessChanged",
        ),
        Projection.noted,
    ),
    **dict.fromkeys(
        (
            "NodeSilent",
            "EvictionsHalted",
            "EntryLeft",
            "EntryDropped",
            "StoreLost",
            "RuntimeFellSilent",
            "PodUnschedulable",
            "PodsPreempted",
            "PodRejected",
            "ContainerBackedOff",
            "ImagePullFailed",
            "RequestRefused",
            "BindingFailed",
            "PlanRefused",
        ),
        Projection.warned,
    ),
}


def app_of(metadata: dict) -> str:
    """Return the application of a pod: its label, the name of the workload that owns it, or its own name."""
    labels = metadata.get("labels", {})
    owner = next((each["name"] for each in metadata.get("ownerReferences", []) if each.get("controller")), "")
    owner = owner.removesuffix(f"-{labels.get('pod-template-hash')}")
    return (
        labels.get("app")
        or labels.get("app.kubernetes.io/name")
        or SCHEDULED.sub("", owner)
        or metadata["name"]
    )


def subject_of(change: Change) -> str:
    """Return the reference of the thing that a fact is about."""
    fact = change.fact
    for name, table in (
        ("pod", "pods"),
        ("node", "nodes"),
        ("machine", "machines"),
        ("member", "components"),
    ):
        if getattr(fact, name, ""):
            return f"{table}/{getattr(fact, name)}"
    return f"change/{change.number}"


def _word(document: dict, ready: bool) -> str:
    """Return the state of a pod in a word, like kubectl's STATUS column, but plainer."""
    status = document.get("status", {})
    if document["metadata"].get("deletionTimestamp"):
        return "Terminating"
    for state in status.get("containerStatuses", []):
        reason = state.get("state", {}).get("waiting", {}).get("reason", "")
        if reason in ("CrashLoopBackOff", "ImagePullBackOff", "ErrImagePull"):
            return "back-off" if reason.endswith("BackOff") else reason
    phase = status.get("phase", "Pending")
    if phase == "Succeeded":
        return "Completed"
    if phase == "Pending":
        return "starting" if document.get("spec", {}).get("nodeName") else "Pending"
    if phase == "Running":
        return "Running" if ready else "not ready"
    return phase
