"""The WebSocket of a lesson's cluster."""

import asyncio
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import asdict
from types import MappingProxyType
from typing import Any
from uuid import UUID

from asgiref.sync import sync_to_async
from django.db import DatabaseError
from django.utils.translation import gettext as _

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.catalogue.point import points_in
from courses.learning import points, progress, tries
from courses.learning.activity import QUEUE
from courses.learning.attention import Attention
from courses.learning.forms import PredictionForm
from courses.learning.signals import lesson_cluster_joined, lesson_cluster_wanted
from k8sarch.cluster import AddMachine, Command, SpecError, extract_typed_text
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.api import TaskSpec
from k8sarch.sandbox.protocol.messages import Verdict
from k8sarch.sandbox.protocol.requests import (
    Approach,
    ComponentView,
    Go,
    Live,
    Looked,
    Predict,
    Read,
    Request,
    RequestError,
    Right,
    RunUntil,
    Step,
    ToBranch,
    Undo,
    Why,
)
from k8sarch.sandbox.web.consumers import SandboxConsumer
from k8sarch.sandbox.web.identity import known_owner
from k8sarch.sandbox.web.rights import DRIVE
from k8sarch.site.background import spawn

# How much reading time a socket collects before it writes: one small statement per minute and page.
ATTENTION_SAVE_SECONDS = 60
# Seeks within this time count as one, because dragging the playhead sends many.
SEEK_DEBOUNCE_SECONDS = 3


class LessonConsumer(SandboxConsumer):
    """The learner's cluster of a lesson. Verdicts of its check and the learner's actions advance the lesson's
    steps.
    """

    lesson: Lesson
    owner: str
    last_seek = 0.0  # when the learner last moved through time (monotonic clock)
    # The last thing that the learner looked at, by type of request.
    last_viewed: Mapping[type, str] = MappingProxyType({})
    has_acted = False  # saved by this socket
    scored: Mapping[str, Any] = MappingProxyType({})  # the last measured result that was saved
    is_passed = False  # the passed task is saved
    decided: tuple[bool, ...] = ()  # the outcomes of the parts in the last verdict
    has_points = False  # the questions of the blocks `point` are saved
    has_chain = False  # the cards of the causal chain are saved
    saved: progress.Saved | None = None  # the results that were saved before this socket opened
    attention: Attention | None = None
    writing: asyncio.Task[None] | None = None  # saves `attention`

    async def resolve_sandbox(self) -> tuple[UUID, Right]:
        kwargs = self.scope["url_route"]["kwargs"]
        course_and_lesson = catalogue.current().find(kwargs["module"], kwargs["slug"])
        owner = known_owner(self.scope["session"])
        if course_and_lesson is None or owner is None:
            raise RequestError(
                _("There is no such lesson, or your browser blocks cookies. Reload the lesson's page.")
            )
        self.owner, self.lesson, self.files = owner, course_and_lesson[1], course_and_lesson[1].files
        return await sync_to_async(self._open)(), DRIVE

    def _open(self) -> UUID:
        lesson_cluster_wanted.send(LessonConsumer, owner=self.owner, lesson=self.lesson)
        spec = catalogue.current().clusters[self.lesson.cluster]
        try:
            record = sandboxes.get_or_create_for_lesson(
                self.owner, self.lesson.number, self.lesson.title, dict(spec)
            )
        except SpecError as error:
            raise RequestError(
                _("The cluster of this lesson cannot be built: {error}").format(error=error)
            ) from error
        self.saved = progress.saved_results(owner=self.owner, lesson=self.lesson)
        if self.saved is None:
            progress.open_lesson(owner=self.owner, lesson=self.lesson)
        return record.id

    async def disconnect(self, code: int) -> None:
        if self.writing is not None:
            await asyncio.wait([self.writing])
        if self.attention is not None:
            self.attention.count_until(time.monotonic())
            await self.write_attention(self.attention)

    def count_attention(self, request: Request) -> None:
        """Count the time up to this message, and save it now and then in a task of its own, so that nothing
        waits for it.
        """
        if self.attention is None:
            return
        self.attention.handle(request, time.monotonic())
        is_due = self.attention.seconds >= ATTENTION_SAVE_SECONDS
        if is_due and (self.writing is None or self.writing.done()):
            self.writing = spawn(self.write_attention(self.attention))

    async def write_attention(self, attention: Attention) -> None:
        """Add the counted time to the learner's time in this lesson."""
        seconds = attention.take_seconds()
        if seconds:
            with suppress(DatabaseError):  # some seconds are not counted
                await sync_to_async(progress.add_active_seconds)(
                    owner=self.owner, lesson=self.lesson, seconds=seconds
                )

    async def before_projection(self, sandbox: object) -> None:
        self.attention = self.attention or Attention.start(time.monotonic())
        asked = questions_of(self.lesson)
        if asked is None:
            return
        verdict = sandboxes.watch_task(self.sandbox_id, self.connection, asked, self.on_verdict)
        if verdict is not None:  # include what happened while this page was closed, or in the full sandbox
            self.skip_saved(verdict)
            await self.on_verdict(verdict)
        await lesson_cluster_joined.asend(LessonConsumer, owner=self.owner, lesson=self.lesson)

    def skip_saved(self, verdict: Verdict) -> None:
        """Mark the results that an earlier socket has saved, so that a reconnect does not write them."""
        saved, self.saved = self.saved, None
        if saved is not None and verdict["measured"].keys() <= saved.scored:
            self.scored = verdict["measured"]
        if saved is not None and verdict["passed"]:
            self.is_passed, self.has_chain = saved.is_passed, saved.has_chain
        if self.is_passed or not verdict["passed"]:
            self.decided = tries.decided_outcomes(verdict["parts"])

    async def on_verdict(self, verdict: Verdict) -> None:
        """Save the measured results of the prediction, and that the task is passed."""
        position = sandboxes.load_position(self.sandbox_id)
        if verdict["measured"] != self.scored:
            await sync_to_async(progress.score_prediction)(
                owner=self.owner, lesson=self.lesson, measured=verdict["measured"]
            )
            self.scored = verdict["measured"]
        decided = tries.decided_outcomes(verdict["parts"])
        if decided != self.decided[: len(decided)]:
            await sync_to_async(tries.add_parts)(self.owner, self.lesson, verdict["parts"])
        self.decided = decided
        if verdict["passed"] and not self.has_points:
            for point in points_in(self.lesson):
                moment = point.moment
                located = sandboxes.locate_shape(self.sandbox_id, moment.fact, moment.where, point.right)
                await sync_to_async(points.ask)(
                    owner=self.owner, lesson=self.lesson, point=point, located=located
                )
        self.has_points = verdict["passed"]
        is_unsaved = not self.is_passed or (verdict["explained"] and not self.has_chain)
        if verdict["passed"] and self.lesson.task is not None and is_unsaved:
            await sync_to_async(progress.pass_task)(
                owner=self.owner,
                lesson=self.lesson,
                task=self.lesson.task.name,
                sandbox=str(self.sandbox_id),
                position=position,
                with_class=sandboxes.has_instructor_command(self.sandbox_id),
                cards=sandboxes.make_chain_cards(self.sandbox_id, seed=f"{self.owner}/{self.lesson.number}"),
            )
            self.is_passed, self.has_chain = True, verdict["explained"]

    async def carry_out(self, request: Request) -> None:
        self.count_attention(request)
        await super().carry_out(request)

    async def handle(self, request: Request) -> None:
        match request:
            case Predict():
                await self.predict(request)
            case Looked(of):
                await sync_to_async(progress.record_viewed)(owner=self.owner, lesson=self.lesson, of=of)
            case _:
                await super().handle(request)
                self.record_request(request)

    async def check_hold(self) -> None:
        """Raise RequestError while the learner's class waits before the experiment."""
        with suppress(DatabaseError):  # saving the command then fails, and says that nothing was changed
            if await sync_to_async(progress.is_held_before_acting)(self.owner, self.lesson):
                raise RequestError(_("Your instructor asks the class to wait. For now, you can only look."))

    async def execute(self, command: Command, request_id: str = "", approach: int | None = None) -> None:
        line = command.line()
        is_first_change = not self.has_acted and not sandboxes.is_read_only(line)
        if is_first_change:
            await self.check_hold()
        await super().execute(command, request_id, approach)
        if typed := extract_typed_text(line):
            self.queue_action("kubectl", typed)
        elif isinstance(command, AddMachine):
            self.queue_action("act", f"machine add worker zone={command.zone}")
        else:
            self.queue_action("act", line)
        if is_first_change:
            with suppress(DatabaseError):  # the command itself is saved, and the next one tries again
                await sync_to_async(self.record_act)()
                self.has_acted = True

    def record_act(self) -> None:
        saved = progress.saved_results(owner=self.owner, lesson=self.lesson)
        if saved is None or not saved.has_acted:
            progress.record_act(owner=self.owner, lesson=self.lesson)

    def record_request(self, request: Request) -> None:
        """Record the request for the learner's instructors. Dragging the playhead counts once."""
        match request:
            case Why(unasked=False):
                self.record_view("why", request)
            case ComponentView(level) if level != "map":
                self.record_view("look", request)
            case Read(_what, of) if of != "all":
                self.record_view("look", request)
            case Go() | Undo() | Step() | RunUntil() | Approach() | Live() | ToBranch():
                if time.monotonic() - self.last_seek > SEEK_DEBOUNCE_SECONDS:
                    self.queue_action("travel")
                self.last_seek = time.monotonic()

    def record_view(self, kind: str, request: Why | ComponentView | Read) -> None:
        """Record that the learner viewed something new. An open panel repeats its request by itself, so the
        same target again does not count.
        """
        if request.of != self.last_viewed.get(type(request)):
            self.last_viewed = {**self.last_viewed, type(request): request.of}
            self.queue_action(kind, request.of)

    def queue_action(self, kind: str, of: str = "") -> None:
        QUEUE.put(owner=self.owner, lesson=self.lesson.number, kind=kind, of=of)

    async def predict(self, request: Predict) -> None:
        """Commit a prediction. Raises RequestError."""
        if self.lesson.predict is None:
            raise RequestError(_("This lesson does not ask for a prediction. Nothing was changed."))
        spec = catalogue.current().clusters[self.lesson.cluster]
        form = PredictionForm(asdict(request), predict=self.lesson.predict, spec=spec)
        if not form.is_valid():
            raise RequestError(_("The lesson does not offer this prediction. Nothing was changed."))
        try:
            await sync_to_async(progress.commit_prediction)(
                owner=self.owner, lesson=self.lesson, **form.cleaned_data
            )
        except progress.PredictionClosed:
            raise RequestError(
                _("It is too late for a prediction in this lesson. Nothing was changed.")
            ) from None


def questions_of(lesson: Lesson) -> TaskSpec | None:
    """What the sandbox should check and measure for a lesson; None without a task."""
    if lesson.task is None:
        return None
    measures = {}
    if lesson.predict and lesson.predict.question.measure:
        question = lesson.predict.question
        measures[question.kind] = (question.measure, dict(question.arguments))
    return TaskSpec(
        parts=lesson.task.judged,
        measures=measures,
        explained=lesson.explain.asked if lesson.explain else None,
        turning_points=lesson.task.turning_points,
        is_stepped=lesson.variant is None,
        offered=lesson.task.list_offered_commands(lesson.files) if lesson.variant is None else None,
    )
