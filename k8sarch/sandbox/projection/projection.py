"""The projection: everything that can be shown, as flat tables of rows by key. It is computed from changes
alone.

Each kind of fact that is shown has a function in the package `folds`. A row is plain data. `change`
is the number of the change that last gave the row its state, where an explanation starts. The page applies
the same row patches and knows nothing of facts.
"""

import re
from typing import Any

from k8sarch.cluster import Change
from k8sarch.explain import Scope
from k8sarch.sandbox.projection.folds import FOLDS
from k8sarch.sandbox.projection.pod_names import short_name
from k8sarch.sandbox.projection.recovery import Recovery
from k8sarch.sandbox.projection.rows import Patch, Row, Segment, Tables, shortened
from k8sarch.sandbox.projection.tally import Tally
from k8sarch.sandbox.projection.turning_points import TurningPoints

SHAPES = {"shop/web": 1, "shop/api": 2, "shop/db": 3, "shop/dns": 4}
EVENTS_SHOWN = 200
SEGMENTS_SHOWN = 60
SEGMENTS_KEPT = 1_000  # of one track, for the whole past
TYPED = re.compile(r"(You|The instructor|A colleague) typed: ")
# It begins only where a word does. Trying after each hyphen would take quadratic time.
POD_KEY = re.compile(r"(?<![\w-])[a-z0-9-]++/[a-z0-9][a-z0-9.-]*[a-z0-9]\b")


class Projection:
    """The tables of rows, and the rows that changed since the last patch."""

    def __init__(self, system_pods: str = "") -> None:
        self.scope = Scope(system_pods)
        self.tables: Tables = {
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
        self.first_images: dict[str, str] = {}  # application → the image of its first pod
        self.shop_pods: dict[str, str] = {}  # key of a pod of the shop, existing or gone → its name
        self.answers: list[
            tuple[int, bool, int, tuple[str, ...]]
        ] = []  # (at, answered, latency, path) of the last 10 s
        self.totals = [0, 0]  # answered, failed
        self.older: dict[str, list[Segment]] = {}  # track → the segments that are no longer in its row
        self.tally = Tally()
        self.recovery = Recovery()
        self.turning_points = TurningPoints(self.tables)
        self.evictions: dict[str, int] = {}  # pod → when taint eviction will delete it
        self.known: Projection | None = None  # what the cluster can know, if it hides the rest; see known.py

    # Rows

    def set(self, table: str, key: str, **fields: Any) -> None:
        """Set fields of a row. Unchanged values are not sent again, and long texts are cut."""
        row = self.tables[table].setdefault(key, {})
        news = {name: value for name, value in fields.items() if name not in row or row[name] != value}
        if not news:
            return
        for name, value in news.items():
            if type(value) is str:
                news[name] = shortened(value)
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
        if self.scope.omits(change.fact):
            return
        fold = FOLDS.get(type(change.fact))
        if fold is not None:
            fold(self, change, change.fact)
        counted = self.tally.take(change, self.tables)
        if counted is not None:
            self.set("tally", "run", **counted)
            if counted["stood"] is not None:
                is_whole = counted["up"] >= counted["desired"]
                message = f"{counted['up']} of {counted['desired']}"
                self.set_band("up", change.at, "ok" if is_whole else "waiting", message)
        self.turning_points.take(change)
        if self.known is not None:
            self.known.fold(change)

    def add_event(
        self, change: Change, kind: str, subject: str, text: str = "", warning: bool = False
    ) -> None:
        """Add a line to the list of events."""
        self.set(
            "events",
            str(change.number),
            number=change.number,
            at=change.at,
            text=text or self.called(shortened(change.fact.describe())),
            kind=kind,
            subject=subject,
            type="Warning" if warning else "Normal",
        )
        events = self.tables["events"]
        while len(events) > EVENTS_SHOWN:
            self.remove("events", next(iter(events)))

    def called(self, sentence: str) -> str:
        """Replace the keys of the shop's pods by their names. Typed commands stay unchanged."""
        if "/" not in sentence or TYPED.match(sentence):  # a key has a slash; most sentences have none
            return sentence
        return POD_KEY.sub(lambda found: self.name_of(found[0]), sentence)

    def with_short_names(self, sentence: str) -> str:
        """Replace the keys of the shop's pods by their short names, for places with little room."""
        return POD_KEY.sub(
            lambda found: short_name(found[0]) if found[0] in self.shop_pods else found[0], sentence
        )

    def name_of(self, key: str) -> str:
        """Return the name of a pod of the shop, existing or gone; any other key unchanged."""
        return self.shop_pods.get(key, key)

    def set_band(self, track: str, at: int, state: str, text: str = "") -> None:
        """Set the state of a track from `at` on."""
        known = self.tables["bands"].get(track, {}).get("segments", [])
        if known:
            _from, _to, last_state, last_text = known[-1]
            if (last_state, last_text) == (state, text):
                return
        segments = [list(segment) for segment in known]
        if segments and segments[-1][1] is None:
            segments[-1][1] = at
        self._set_segments(track, [*segments, [at, None, state, text]])

    def add_mark(self, at: int, text: str, state: str) -> None:
        """Add a point to the track of commands and events."""
        segments = self.tables["bands"].get("acts", {}).get("segments", [])
        self._set_segments("acts", [*segments, [at, at, state, shortened(text)]])

    def _set_segments(self, track: str, segments: list[Segment]) -> None:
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
