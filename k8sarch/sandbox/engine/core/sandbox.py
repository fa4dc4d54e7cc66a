"""One sandbox in memory."""

import asyncio
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Protocol
from uuid import UUID

from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from k8sarch.cluster import (
    Change,
    Cluster,
    Fact,
    RequestFailed,
    Tape,
    TerminalPrinted,
    TerminalWrote,
    abbreviate_line,
)
from k8sarch.explain import is_known
from k8sarch.sandbox.engine.core.cpu_shares import Account, choose_account
from k8sarch.sandbox.engine.core.playback import Playback
from k8sarch.sandbox.engine.core.tasks import OpenTask
from k8sarch.sandbox.limits import ARRIVAL_MAX, PRINTED_LENGTH_MAX, Budget, create_questions_budget
from k8sarch.sandbox.projection.commands import is_offered
from k8sarch.sandbox.projection.disclosure import Disclosure, disclosure_of
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.projection.rows import truncate
from k8sarch.sandbox.projection.timers import Timers
from k8sarch.sandbox.projection.turning_points import Named
from k8sarch.sandbox.protocol.messages import Difference, Notice, PrintedMessage
from k8sarch.sandbox.protocol.requests import RequestError, ShowScene
from k8sarch.sandbox.protocol.rows import TurningPointRow
from k8sarch.sandbox.timeline.branches import Branch
from k8sarch.sandbox.timeline.messages import Ring
from k8sarch.sandbox.timeline.timeline import Timeline
from k8sarch.sandbox.watchdog import Place
from k8sarch.site.admission import Client, current_client
from k8sarch.site.asgi_types import Receive, Scope, Send

FRAME_PERIOD = 0.05  # real seconds: twenty frames a second look smooth, so no frame is ever sent sooner
QUIET_AFTER = 1.0  # real seconds after its last command until a cluster counts as quiet
# The experiment on the home page begins at 35 s, 65 s and so on. That is soon after a heartbeat of its
# worker, so the cluster notices after 50 s on the clock. Both are in microseconds.
FIRST_COMMAND_STEP = 30_000_000
FIRST_COMMAND_OFFSET = 5_000_000

LEFT_BRANCH = gettext_noop("The cluster changed to another branch before the command ended.")
FAILURES_SHOWN = 4  # failed requests of one frame


class ClientApi(Protocol):
    """Serves the Kubernetes API of a sandbox to programs outside the site."""

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Serve a request or a WebSocket."""

    def take(self, fact: Fact) -> None:
        """Receive each new fact of the cluster. Some are responses to the programs."""

    def disconnect(self) -> None:
        """End all watches and WebSockets."""


@dataclass(slots=True)
class Output:
    """What was sent to the viewers, and what is still to be sent."""

    notices: list[Notice] = field(default_factory=list)  # sent after the next frame
    last_change: int = 0  # number of the last change in a frame
    last_state: tuple[object, ...] = ()  # instant and state in the last frame
    last_frame_at: float = 0.0  # real clock
    timers: Timers = field(default_factory=Timers)
    turning_points: dict[str, TurningPointRow] = field(default_factory=dict)  # that were sent
    turning_points_from: tuple[
        object, ...
    ] = ()  # the recorded ones, the newest of them, and those that the lesson names
    next_turning_point: float = 0.0  # the instant of the next one that only needs time to pass
    failures: list[Change] = field(default_factory=list)  # failed requests since the last frame
    has_chatter: bool = True  # a viewer gets the routine messages, too
    scenes: tuple[ShowScene, ...] = ()  # that are open
    messages: Ring | None = None  # between components, while a view shows them
    # running commands: number of the change -> request ID
    kubectl: dict[int, str] = field(default_factory=dict)


@dataclass(eq=False, slots=True)
class Sandbox:
    """A sandbox: its history, its clock, and what its viewers see."""

    id: UUID
    timeline: Timeline
    playback: Playback
    output: Output = field(default_factory=Output)
    turning_points: tuple[Named, ...] = ()  # where the clock stops; empty: at the usual ones
    # Only in a lesson and on the home page: the commands that it offers. See `is_shared`.
    offered: tuple[str, ...] | None = None
    viewers: int = 0
    client: Client = field(default_factory=current_client.get)  # who opened it, or its foremost viewer
    attempt: int = 1  # counts the restarts; results of an earlier attempt are dropped
    task: OpenTask | None = None
    is_held: bool = False  # see `holding_clock`
    stopped: str = ""  # why it cannot run any more, as a sentence
    failed_at: Place | None = None  # the step that failed, until the host has undone its command
    is_second_try: bool = False  # it was opened again after a step had failed in its past
    undone: str = ""  # the command that was undone, until the learner continues
    differs: Difference | None = None  # from the history that another release saved, until the next command
    client_api: ClientApi | None = None  # once a program such as kubectl has connected
    is_revealed: bool = False  # its task was done: a cluster that hides its machines shows them from now on
    is_mute: bool = False  # it stopped, and its viewers know
    reasons: Budget = field(default_factory=create_questions_budget)  # for questions and component views
    last_turn: int = 0  # the number of its last slice, among those of all sandboxes
    waited: float = 0.0  # real seconds since its last turn
    acted_at: float = float("-inf")  # real clock of the last command, or change of its clock
    replayed_at: float = float("-inf")  # real clock at which older history was last replayed
    opened_at: float = field(default_factory=time.monotonic)
    rests_until: float = 0.0  # real clock; after a long slice other sandboxes come first
    dormant_since: float = float("inf")  # real clock; see dormancy.py
    dormant_state: tuple[object, ...] = ()

    @property
    def account(self) -> Account:
        """Who pays for its computing time."""
        return choose_account(self.client, self.id)

    @property
    def now(self) -> int:
        """The instant that is shown."""
        return self.timeline.now

    @property
    def cluster(self) -> Cluster:
        """The cluster at that instant. It may have to be computed: see `Timeline.cluster`."""
        return self.timeline.cluster

    @property
    def projection(self) -> Projection:
        return self.timeline.projection

    @property
    def branch(self) -> Branch:
        return self.timeline.branch

    @property
    def tape(self) -> Tape:
        return self.timeline.tape

    @property
    def is_stepped(self) -> bool:
        """Whether it belongs to a lesson whose clock stands between steps."""
        return self.task is not None and self.task.asked.is_stepped

    @property
    def is_shared(self) -> bool:
        """Whether others probably have the same history, because all its commands were offered."""
        offered = self.offered
        return offered is not None and all(is_offered(line, offered) for _at, line in self.tape.lines)

    def choose_command_instant(self) -> int:
        """Return the instant for a command that is given now. On the home page, the first command is
        delayed to a fixed instant, so that visitors have the same tape."""
        if self.offered is None or self.is_stepped or self.tape.lines or self.is_past:
            return self.now
        steps = (self.now - FIRST_COMMAND_OFFSET) // FIRST_COMMAND_STEP + 1
        return steps * FIRST_COMMAND_STEP + FIRST_COMMAND_OFFSET

    def wait_for_first_command(self) -> None:
        """Pause the clock of a lesson that has not begun."""
        if self.is_stepped and not self.tape.lines and not self.is_past:
            self.playback.pause(self.now)

    @property
    def is_past(self) -> bool:
        return self.timeline.is_past

    @property
    def disclosure(self) -> Disclosure:
        """What may leave the server."""
        return disclosure_of(self.timeline.branch.tape.spec.hidden, is_revealed=self.is_revealed)

    @property
    def hides(self) -> bool:
        """Whether pages may show only what the cluster can know."""
        return self.disclosure.hides

    @property
    def first_instant(self) -> int:
        """Where the history that may be shown begins."""
        return self.tape.spec.hidden_until if self.hides else 0

    @property
    def shown(self) -> Projection:
        """The projection whose tables may be shown."""
        return self.disclosure.projection(self.projection)

    def reveal(self) -> None:
        """Show everything from now on."""
        if self.hides:
            self.is_revealed = self.timeline.has_jumped = True

    @property
    def is_moving(self) -> bool:
        """Whether its clock may run, because somebody watches."""
        return self.viewers > 0 and not self.stopped

    @property
    def is_steady(self) -> bool:
        """Whether it runs at most in real time, and nobody waits for a seek or for output."""
        timeline = self.timeline
        is_changing = timeline.seek or timeline.player or timeline.comparison or timeline.has_jumped
        has_output = self.output.messages or self.output.notices
        return self.playback.is_steady and not is_changing and not has_output

    @property
    def is_dormant(self) -> bool:
        return bool(self.dormant_state)

    @property
    def is_behind(self) -> bool:
        """Whether its last turn was too short for the time that it was given."""
        return self.timeline.now < self.playback.target

    def is_quiet(self, now: float) -> bool:
        """Whether it is steady and has had no command shortly before the real time `now`."""
        return now - self.acted_at > QUIET_AFTER and self.is_steady

    @contextmanager
    def holding_clock(self) -> Iterator[None]:
        """Keep ticks from running the cluster while the block waits, for example for the disk."""
        was_held, self.is_held = self.is_held, True
        try:
            yield
        finally:
            self.is_held = was_held

    def check_running(self) -> None:
        """Raise RequestError if the sandbox has stopped because of an error."""
        if self.stopped:
            raise RequestError(_(self.stopped))

    def enter(self, fork: Branch) -> None:
        """Continue in a new branch that begins at the shown instant."""
        self.timeline.enter(fork)
        self.playback.leave_past()
        self.abandon_lines(_(LEFT_BRANCH))

    def abandon_lines(self, reason: str) -> None:
        """Answer the lines whose output a terminal still waits for, with an error after the next frame."""
        for request_id in self.output.kubectl.values():
            self.output.notices.append({"kind": "error", "message": reason, "id": request_id})
        self.output.kubectl.clear()

    def withdraw_answer(self, request_id: str) -> None:
        """Drop what was to be sent for a request."""
        if request_id:
            self.output.notices = [notice for notice in self.output.notices if notice.get("id") != request_id]

    async def wait_for_arrival(self, seconds_max: float = ARRIVAL_MAX) -> None:
        """Wait until the sandbox shows the instant that it is on its way to. Raises RequestError if that
        takes too long."""
        deadline = time.monotonic() + seconds_max
        while self.timeline.seek is not None:
            if time.monotonic() > deadline:
                raise RequestError(
                    _("The cluster is still moving to another moment. Try again when it has arrived.")
                )
            await asyncio.sleep(FRAME_PERIOD)

    def absorb(self) -> bool:
        """Apply the new changes to the projection and the evidence. Returns whether the condition of a search
        was met."""
        if self.timeline.player is not None:  # it applies the changes as it passes them
            return False
        search = self.playback.search
        condition = search.condition if search is not None else None
        is_met, hides = False, self.hides
        for change in self.cluster.take_changes():
            self.projection.fold(change)
            if condition is not None and not is_met and not (hides and not is_known(change)):
                is_met = condition(self.projection.get_visible(hides), change)
            self.note(change)
        return is_met

    def note(self, change: Change) -> None:
        """Remember what the lesson and the viewers need of a change."""
        if self.task is not None:
            self.task.evidence.take(change)
        if self.viewers and isinstance(change.fact, RequestFailed):
            self.output.failures.append(change)
            del self.output.failures[:-FAILURES_SHOWN]
        if self.client_api is not None and not self.is_past:
            self.client_api.take(change.fact)
        if isinstance(change.fact, TerminalPrinted | TerminalWrote) and not self.is_past:
            self._note_output(change, change.fact)

    def _note_output(self, change: Change, fact: TerminalPrinted | TerminalWrote) -> None:
        """Send the output of a line in the terminal, if it may be shown."""
        request_ids, is_partial = self.output.kubectl, isinstance(fact, TerminalWrote)
        command_number = next((number for number in change.because if number in request_ids), 0)
        if not command_number and not self.disclosure.shows_output(self.tape.spec, fact.line):
            return
        request_id = (
            request_ids.get(command_number, "") if is_partial else request_ids.pop(command_number, "")
        )
        is_command_row = str(command_number) in self.projection.turning_points.rows
        has_failed = isinstance(fact, TerminalPrinted) and fact.exit_code != 0 and not is_command_row
        self.add_output(fact, request_id, has_failed=has_failed)

    def add_output(self, fact: TerminalPrinted | TerminalWrote, request_id: str, *, has_failed: bool) -> None:
        """Send output with the next frame. Partial outputs within one frame are joined. `has_failed`: the
        command has changed nothing."""
        line, is_partial = abbreviate_line(fact.line)[0], isinstance(fact, TerminalWrote)
        for earlier in self.output.notices if is_partial else ():
            if (
                earlier["kind"] == "printed"
                and earlier["more"]
                and (earlier["line"], earlier["id"]) == (line, request_id)
            ):
                earlier["text"] = truncate(earlier["text"] + fact.text, PRINTED_LENGTH_MAX)
                return
        notice: PrintedMessage = {
            "kind": "printed",
            "line": line,
            "id": request_id,
            "more": is_partial,
            "text": truncate(fact.text, PRINTED_LENGTH_MAX),
            "print": 0,  # the stream numbers it
        }
        if isinstance(fact, TerminalPrinted):
            notice["failed"] = has_failed
            if fact.directory is not None:
                notice["directory"] = fact.directory
        self.output.notices.append(notice)
