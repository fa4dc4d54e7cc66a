"""The projection: everything that can be shown, as flat tables of rows by key. It is computed from changes
alone.

Each kind of fact that is shown has a function in the package `folds`, and each table a type in
`protocol/rows.py`. The page applies the same patches of rows, and knows nothing of facts.
"""

import re
from typing import Any, Literal, Unpack, cast, overload

from k8sarch.cluster import Change, ObjectStored
from k8sarch.explain import Scope
from k8sarch.sandbox.projection.copies import Copies
from k8sarch.sandbox.projection.endings.stories import Stories
from k8sarch.sandbox.projection.folds import FOLDS
from k8sarch.sandbox.projection.pod_names import short_name
from k8sarch.sandbox.projection.rows import Row, truncate
from k8sarch.sandbox.projection.sandboxes import Sandboxes
from k8sarch.sandbox.projection.tally import Tally
from k8sarch.sandbox.projection.turning_points import TurningPoints
from k8sarch.sandbox.protocol import rows
from k8sarch.sandbox.protocol.rows import RowPatch, Segment, Tables

SHOP_SHAPES = {"shop/web": 1, "shop/api": 2, "shop/db": 3, "shop/dns": 4}
EVENTS_SHOWN = 200
SEGMENTS_SHOWN = 60  # of one track, in its row
SEGMENTS_KEPT = 1_000  # of one track, for the whole past
TYPED_COMMAND = re.compile(r"(You|The instructor|A colleague) typed: ")
# It begins only where a word does. Trying after each hyphen would take quadratic time.
POD_KEY = re.compile(r"(?<![\w-])[a-z0-9-]++/[a-z0-9][a-z0-9.-]*[a-z0-9]\b")


class Projection:
    """The tables of rows, and the rows that changed since the last patch."""

    hides = False  # whether it has only what the cluster can know; see known.py

    def __init__(self, system_pods: str = "") -> None:
        self.scope = Scope(system_pods)
        self.tables: Tables = {
            "machines": {},
            "components": {},
            "nodes": {},
            "pods": {},
            "containers": {},
            "copies": {},
            "workloads": {},
            "services": {},
            "proxies": {},
            "traffic": {},
            "metrics": {},
            "events": {},
            "bands": {},
            "tally": {},
            "switches": {},
            "visitors": {},
        }
        self.dirty: dict[tuple[str, str], Row | None] = {}  # the next patch, by table and key
        self.recreated: dict[tuple[str, str], None] = {}  # its rows that must first lose their old fields
        self.at = 0  # the instant of the last change
        self.number = 0  # of the last change
        self.shapes = dict(SHOP_SHAPES)  # of each application, by namespace and name
        self.first_images: dict[str, str] = {}  # application → the image of its first pod
        self.shop_pods: dict[str, str] = {}  # key of a pod of the application, existing or gone → its name
        self.set_sizes: dict[tuple[str, str], int] = {}  # StatefulSet or DaemonSet (resource, key) → pods
        # The visitors' requests of the last 10 s: instant, whether it was answered, latency, path.
        # The path of a failed one is its hop, its pod and its machine.
        self.answers: list[tuple[int, bool, int, tuple[str, ...]]] = []
        self.totals = [0, 0]  # all answered requests, and all failed ones
        self.older: dict[str, list[Segment]] = {}  # track → the segments that are no longer in its row
        self.sandboxes = Sandboxes()
        self.copies = Copies()
        self.tally = Tally()
        self.turning_points = TurningPoints(self.tables)
        self.stories = Stories(self.turning_points)
        self.known: Projection | None = None  # what the cluster can know, if it hides the rest; see known.py

    # Rows

    @overload
    def set(self, table: Literal["machines"], key: str, **fields: Unpack[rows.MachineRow]) -> None: ...
    @overload
    def set(self, table: Literal["components"], key: str, **fields: Unpack[rows.ComponentRow]) -> None: ...
    @overload
    def set(self, table: Literal["nodes"], key: str, **fields: Unpack[rows.NodeRow]) -> None: ...
    @overload
    def set(self, table: Literal["pods"], key: str, **fields: Unpack[rows.PodRow]) -> None: ...
    @overload
    def set(self, table: Literal["containers"], key: str, **fields: Unpack[rows.ContainersRow]) -> None: ...
    @overload
    def set(self, table: Literal["copies"], key: str, **fields: Unpack[rows.CopyRow]) -> None: ...
    @overload
    def set(self, table: Literal["workloads"], key: str, **fields: Unpack[rows.WorkloadRow]) -> None: ...
    @overload
    def set(self, table: Literal["services"], key: str, **fields: Unpack[rows.ServiceRow]) -> None: ...
    @overload
    def set(self, table: Literal["proxies"], key: str, **fields: Unpack[rows.ProxyRow]) -> None: ...
    @overload
    def set(self, table: Literal["traffic"], key: str, **fields: Unpack[rows.TrafficRow]) -> None: ...
    @overload
    def set(self, table: Literal["metrics"], key: str, **fields: Unpack[rows.MetricsRow]) -> None: ...
    @overload
    def set(self, table: Literal["events"], key: str, **fields: Unpack[rows.EventRow]) -> None: ...
    @overload
    def set(self, table: Literal["bands"], key: str, **fields: Unpack[rows.BandRow]) -> None: ...
    @overload
    def set(self, table: Literal["tally"], key: str, **fields: Unpack[rows.TallyRow]) -> None: ...
    @overload
    def set(self, table: Literal["switches"], key: str, **fields: Unpack[rows.SwitchRow]) -> None: ...
    @overload
    def set(self, table: Literal["visitors"], key: str, **fields: Unpack[rows.VisitorsRow]) -> None: ...
    def set(self, table: str, key: str, **fields: Any) -> None:
        """Set fields of a row, which is created if necessary. Unchanged values are not sent again, and long
        texts are cut."""
        row = self._get_table(table).setdefault(key, {})
        changed = {name: value for name, value in fields.items() if name not in row or row[name] != value}
        if not changed:
            return
        for name, value in changed.items():
            if type(value) is str:
                changed[name] = truncate(value)
        row.update(changed)
        pending = self.dirty.get((table, key))
        if pending is not None:
            pending.update(changed)
        elif (table, key) in self.dirty:  # it was removed since the last patch
            self.dirty[table, key] = dict(row)
            self.recreated[table, key] = None
        else:
            self.dirty[table, key] = changed

    def remove(self, table: str, key: str) -> None:
        """Remove a row, if it exists."""
        if self._get_table(table).pop(key, None) is not None:
            self.dirty[table, key] = None

    def _get_table(self, name: str) -> dict[str, Row]:
        return cast("dict[str, dict[str, Row]]", self.tables)[name]

    def take_patch(self, *, hides: bool = False) -> list[RowPatch]:
        """Return the rows that changed since the last call. With `hides`, those of `known` instead."""
        patch: list[RowPatch] = [(table, key, None) for table, key in self.recreated]
        patch += [(table, key, fields) for (table, key), fields in self.dirty.items()]
        self.dirty, self.recreated = {}, {}
        if self.known is None:
            return patch
        known_patch = self.known.take_patch()
        return known_patch if hides else patch

    def get_visible(self, hides: bool) -> "Projection":
        """Return what a page may show: this projection, or what the cluster can know."""
        return self.known if hides and self.known is not None else self

    def responds(self, key: str) -> bool:
        """Whether the component with this key answers requests over the network."""
        row, machine = self.tables["components"][key], self.tables["machines"][key.partition("/")[0]]
        return row["running"] and not row["frozen"] and machine["power"] and machine["cable"]

    # Applying changes

    def fold(self, change: Change) -> None:
        """Apply one change. Facts that are not shown only change the number."""
        self.at, self.number = change.at, change.number
        if self.scope.omits(change.fact):
            return
        fold = FOLDS.get(type(change.fact))
        if fold is not None:
            fold(self, change, change.fact)
        self._update_tally(change)
        self.turning_points.take(change)
        self.stories.take(change)
        if self.known is not None:
            self.known.fold(change)

    def _update_tally(self, change: Change) -> None:
        tally = self.tally.take(change, self.tables)
        if tally is None:
            return
        self.set("tally", "run", **tally)
        if tally["stood"] is not None:
            state = "ok" if tally["up"] >= tally["desired"] else "waiting"
            self.set_band("up", change.at, state, f"{tally['up']} of {tally['desired']}")

    def add_event(
        self, change: Change, kind: str, subject: str, text: str = "", *, warning: bool = False
    ) -> None:
        """Add a line to the list of events. `subject` is a reference. Without `text`, the fact describes
        itself."""
        self.set(
            "events",
            str(change.number),
            number=change.number,
            at=change.at,
            text=text or self.insert_pod_names(truncate(change.fact.describe())),
            kind=kind,
            subject=subject,
            type="Warning" if warning else "Normal",
        )
        events = self.tables["events"]
        while len(events) > EVENTS_SHOWN:
            self.remove("events", next(iter(events)))

    def get_writer(self, change: Change, fact: ObjectStored) -> str:
        """Return the address of the client that asked for a write, or "" if it is not known."""
        return fact.request[0] if fact.request else ""

    # Names of pods

    def insert_pod_names(self, sentence: str) -> str:
        """Replace the keys of the application's pods by their names. Typed commands stay unchanged."""
        if "/" not in sentence or TYPED_COMMAND.match(
            sentence
        ):  # a key has a slash; most sentences have none
            return sentence
        return POD_KEY.sub(lambda match: self.get_pod_name(match[0]), sentence)

    def insert_short_pod_names(self, sentence: str) -> str:
        """Replace the keys of the application's pods by their short names, for places with little room."""
        return POD_KEY.sub(
            lambda match: short_name(match[0]) if match[0] in self.shop_pods else match[0], sentence
        )

    def get_pod_name(self, key: str) -> str:
        """Return the name of a pod of the application, existing or gone; any other key unchanged."""
        return self.shop_pods.get(key, key)

    # The timeline

    def set_band(self, track: str, at: int, state: str, text: str = "") -> None:
        """Set the state of a track from the instant `at` on."""
        segments = self._copy_segments(track)
        if segments:
            start, end, last_state, last_text = segments[-1]
            if (last_state, last_text) == (state, text):
                return
            if end is None:
                segments[-1] = (start, at, last_state, last_text)
        self._set_segments(track, [*segments, (at, None, state, text)])

    def add_mark(self, at: int, text: str, state: str) -> None:
        """Add a point to the track of commands and events."""
        self._set_segments("acts", [*self._copy_segments("acts"), (at, at, state, truncate(text))])

    def _copy_segments(self, track: str) -> list[Segment]:
        return list(self.tables["bands"].get(track, {}).get("segments", []))

    def _set_segments(self, track: str, segments: list[Segment]) -> None:
        """Set the segments of a track. The last SEGMENTS_SHOWN are in its row; older ones are kept apart."""
        older = segments[:-SEGMENTS_SHOWN]
        if older:
            self.older[track] = [*self.older.get(track, []), *older][-SEGMENTS_KEPT:]
        self.set("bands", track, segments=segments[-SEGMENTS_SHOWN:])

    def collect_bands(self) -> dict[str, Any]:
        """Return every track with all its segments, as it is saved with a branch. The key `visitors` has
        their runs as segments, and `turning_points` the recorded rows."""
        shown = self.get_visible(hides=True)
        tracks: dict[str, Any] = {
            track: {"segments": [*shown.older.get(track, []), *row["segments"]]}
            for track, row in shown.tables["bands"].items()
        }
        runs = self.tables["visitors"].values()
        tracks["visitors"] = {
            "segments": [(run["start"], run["end"], run["served"], run["failed"]) for run in runs]
        }
        tracks["turning_points"] = dict(self.turning_points.rows)
        return tracks
