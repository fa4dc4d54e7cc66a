"""The model of a class shows what a fresh read shows, and repeats no work while nothing changes."""

from collections.abc import Callable
from datetime import timedelta
from functools import partial

import pytest
from asgiref.sync import sync_to_async
from django.db import connection
from django.test.signals import template_rendered
from django.test.utils import CaptureQueriesContext
from django.utils import timezone, translation

from courses.classroom import classes, live_class, pace, presence
from courses.classroom.console import notes
from courses.classroom.console.consumers import ConsoleConsumer
from courses.classroom.faults import class_faults
from courses.classroom.faults.forms import build_fault
from courses.classroom.help import hands, offers
from courses.classroom.memo import followed
from courses.classroom.predictions import boards
from courses.classroom.projector import spotlight
from courses.classroom.projector.consumers import render_update
from courses.classroom.recording import sessions
from courses.classroom.recording.frames import current_frame
from courses.classroom.render_thread import in_render_thread
from courses.classroom.wall.tiles import wall_of
from courses.learning import activity, progress
from courses.models import Classroom, Membership
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sharding import broadcast
from tests.courses.classroom.class_state import POWER_CUT, SECOND, has_arrived, is_over, until

pytestmark = pytest.mark.django_db(transaction=True)
AMARA, BIRK = "a" * 32, "b" * 32


class Pages:
    """A console on which Amara is selected, a projector and a recorder."""

    def __init__(self, room, instructor) -> None:
        self.room, self.instructor = room, instructor
        self.model = live_class.live_class(room.pk)
        self.console = self.new_console()
        self.shown: dict = {}

    def new_console(self) -> ConsoleConsumer:
        console = ConsoleConsumer()
        console.scope = {"user": self.instructor}
        console.learner_id, console.shown, console.sent_counts = AMARA, {}, ()
        return console

    def render(self, classroom, console) -> dict:
        console.shown = console.render_parts(classroom)
        return console.shown | {
            "projector": render_update(classroom, "http://testserver/join/"),
            "wall": wall_of(classroom),
            "frame": current_frame(classroom),
        }

    async def update(self) -> dict:
        return await self.model.read(self.render, self.console)

    async def check(self) -> None:
        """Assert that the pages have changed, and show what a fresh read shows."""
        before, self.shown = self.shown, await self.update()
        classroom = await Classroom.objects.aget(pk=self.room.pk)
        assert self.shown == await sync_to_async(self.render)(classroom, self.new_console())
        assert self.shown != before

    async def after(self, change: Callable, **arguments):
        result = await sync_to_async(change)(**arguments)
        await self.check()
        return result

    async def work_of_update(self) -> tuple[int, list[str]]:
        """The number of queries, and the templates that are rendered."""
        queries, templates = CaptureQueriesContext(connection), []

        def note(template, **kwargs) -> None:
            templates.append(template.name)

        template_rendered.connect(note)
        await in_render_thread(queries.__enter__)()
        try:
            await self.update()
        finally:
            await in_render_thread(queries.__exit__)(None, None, None)
            template_rendered.disconnect(note)
        return await in_render_thread(len)(queries), templates


@pytest.fixture
def pass_time(monkeypatch):
    """Stop Django's clock, and return a function that advances it."""
    times = [timezone.now()]
    monkeypatch.setattr(timezone, "now", lambda: times[-1])
    return lambda **duration: times.append(times[-1] + timedelta(**duration))


@pytest.fixture
async def pages(room, instructor, pass_time, monkeypatch):
    monkeypatch.setattr(live_class, "LIVE_CLASS_SECONDS", 3600)
    pages = Pages(room, instructor)
    await pages.check()
    await pages.after(classes.join, owner=AMARA, code=room.join_code, nickname="Amara")
    presence.expect_learner(AMARA, 3600)
    yield pages
    presence.expect_learner(AMARA, 0)


@pytest.mark.slow
async def test_model_follows_learners_instructor_and_time(pages, room, instructor, choice_lesson, pass_time):
    amara, lesson, quiz = await Membership.objects.aget(), choice_lesson, choice_lesson.quizzes[0]
    wrong = next(index for index, choice in enumerate(quiz.choices) if not choice.is_right)
    in_class, in_lesson = (
        partial(pages.after, classroom=room),
        partial(pages.after, owner=AMARA, lesson=lesson),
    )
    await sync_to_async(classes.set_open)(classroom=room, is_open=True, hours=1)

    await in_class(pace.choose_lesson, lesson=lesson)
    await in_lesson(progress.open_lesson)
    await in_lesson(progress.commit_prediction, choice="The pods move.")
    await in_lesson(progress.answer_quiz, quiz=quiz, choice=wrong)
    await pages.after(activity.add, learner_id=AMARA, lesson=lesson.number, kind="travel")
    await pages.after(class_faults.open_cluster, member=amara, lesson=lesson)
    await pages.after(hands.raise_hand, membership=amara, message="Why?")
    await pages.after(classes.rename, membership=amara, nickname="Ama")
    await pages.after(Membership.objects.update, name="Amara Okafor")
    await pages.after(classes.join, owner=BIRK, code=room.join_code, nickname="Birk")
    await pages.after(presence.expect_learner, owner=BIRK, seconds=0)
    await pages.after(pass_time, seconds=20)
    await pages.after(pass_time, hours=2)
    session = await in_class(sessions.begin)
    await pages.after(sessions.add_bookmark, session=session, message="Here")
    await in_class(notes.write, by=instructor, text="Asks well.", membership=amara)
    await in_class(boards.show, lesson=lesson)
    await in_class(boards.show_votes, lesson=lesson)
    await in_class(boards.close)
    hint = await in_class(offers.hint, by=instructor, message="Look at the leader.")
    await pages.after(offers.withdraw, offer=hint)
    request = await pages.after(spotlight.ask, membership=amara, is_named=True)
    await pages.after(spotlight.agree, spotlight=request)
    await pages.after(classes.rename, membership=amara, nickname="Mara")
    await pages.after(classes.leave, owner=BIRK, classroom_id=room.pk, is_removed=True)
    await pages.after(sessions.end, session=session, by_instructor=True)
    await pages.after(classes.delete_learner, owner=AMARA)


@pytest.mark.slow
async def test_model_follows_clusters_after_a_fault(pages, room, instructor, number_lesson):
    await pages.after(pace.choose_lesson, classroom=room, lesson=number_lesson)
    fault = await sync_to_async(class_faults.begin)(
        classroom=room, by=instructor, fault=build_fault(POWER_CUT)
    )
    await until(lambda: is_over() and has_arrived(room, 1))
    await host.task
    await sync_to_async(class_faults.update_curves)(class_id=room.pk)  # the clock may have run on
    await pages.check()
    assert await pages.work_of_update() == (0, [])

    await pages.after(class_faults.show, class_fault=fault, curves=True)
    before, outcome = pages.shown, await fault.outcomes.aget()
    sandbox = host.worker.sandboxes[outcome.sandbox]
    host.worker.run_folding(sandbox, sandbox.cluster.now + 30 * SECOND)
    pages.model.curves_due = 0
    await pages.check()
    assert pages.shown["projector"] != before["projector"]
    await pages.after(presence.expect_learner, owner=AMARA, seconds=0)

    sandbox.cluster.run(sandbox.now + 10 * SECOND)
    sandbox.stopped, folded = "Stopped in the middle of an event.", sandbox.projection.number
    pages.model.curves_due = 0
    await pages.update()
    assert sandbox.projection.number == folded


async def test_only_what_changed_is_read_and_rendered(pages, room, instructor):
    assert await pages.work_of_update() == (0, [])

    await sync_to_async(notes.write)(classroom=room, by=instructor, text="Slow down.")

    assert await pages.work_of_update() == (1, ["courses/console/_notes_list.html"])


async def test_pages_of_a_class_share_one_wall(pages, room):
    assert await live_class.live_class(room.pk).read(wall_of) is pages.shown["wall"]


async def test_each_page_keeps_its_language(room):
    language_of, models = followed(lambda classroom: translation.get_language()), {}
    for language in ("en", "de"):
        with translation.override(language):
            models[language] = live_class.live_class(room.pk)
            assert await models[language].read(language_of, since=0) == language


async def test_learner_who_is_selected_during_an_update_gets_their_own_forms(pages, room):
    console = pages.new_console()
    console.class_id, console.lesson, console.sent_tiles, console.sent_order = room.pk, None, None, []
    console.learner_id = console.shown_learner_id = ""

    def select(**kwargs) -> None:
        console.select_learner(AMARA)

    template_rendered.connect(select)
    try:
        html = await pages.model.read(console.changed_html)
    finally:
        template_rendered.disconnect(select)

    assert 'id="part-side_notes"' not in html
    assert 'id="part-side_notes"' in await pages.model.read(console.changed_html)


@pytest.mark.parametrize("has_notice", [True, False])
async def test_write_of_another_process_appears_after_notice_or_expiry(pages, room, has_notice):
    def write_untracked() -> None:
        connection.connection.execute("UPDATE courses_membership SET nickname = 'Mara'")

    await sync_to_async(write_untracked)()
    assert await pages.update() == pages.shown

    if has_notice:
        broadcast.handlers["notice"](room.pk, None)
    else:
        pages.model.memo_expires = 0

    await pages.check()
