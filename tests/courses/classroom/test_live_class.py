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

from courses.classroom import classes, live, live_class, presence
from courses.classroom.console.consumers import ConsoleConsumer
from courses.classroom.faults import class_faults
from courses.classroom.faults.forms import build_fault
from courses.classroom.help import hands, offers
from courses.classroom.lectures import lectures
from courses.classroom.memo import followed
from courses.classroom.projector.consumers import render_update
from courses.classroom.render_thread import in_render_thread
from courses.classroom.wall.tiles import wall_of
from courses.learning import activity, progress
from courses.models import Classroom, Lecture, Membership
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sharding import broadcast
from tests.courses.classroom.class_state import POWER_CUT, as_view
from tests.courses.sockets import open_lesson

pytestmark = pytest.mark.django_db(transaction=True)
AMARA, BIRK = "a" * 32, "b" * 32


class Pages:
    """A console on which Amara is selected, and a projector."""

    def __init__(self, room, instructor) -> None:
        self.room, self.instructor = room, instructor
        self.model = live_class.live_class(room.pk)
        self.console = self.new_console()
        self.shown: dict = {}

    def new_console(self) -> ConsoleConsumer:
        console = ConsoleConsumer()
        console.scope = {"user": self.instructor}
        console.learner_id, console.shown = AMARA, {}
        return console

    def render(self, classroom, console) -> dict:
        console.shown = console.render_parts(classroom)
        return console.shown | {
            "projector": render_update(classroom, "http://testserver/join/"),
            "wall": wall_of(classroom),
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

    await in_class(live.teach, lesson=lesson, is_lecture=False)
    await in_lesson(progress.open_lesson)
    await in_lesson(progress.commit_prediction, choice="The pods move.")
    await in_lesson(progress.answer_quiz, quiz=quiz, choice=wrong)
    await pages.after(activity.add, learner_id=AMARA, lesson=lesson.number, kind="travel")
    await pages.after(
        sandboxes.get_or_create_for_lesson, owner=AMARA, lesson=lesson.number, name="x", spec={}
    )
    await pages.after(hands.raise_hand, membership=amara, message="Why?")
    await pages.after(classes.rename, membership=amara, nickname="Ama")
    await pages.after(Membership.objects.update, name="Amara Okafor")
    await pages.after(classes.join, owner=BIRK, code=room.join_code, nickname="Birk")
    await pages.after(presence.expect_learner, owner=BIRK, seconds=0)
    await pages.after(pass_time, seconds=20)
    await pages.after(pass_time, hours=2)
    await pages.after(Classroom.objects.update, projector="votes")
    message = await in_class(offers.send_message, by=instructor, message="Look at the leader.")
    await pages.after(offers.withdraw, offer=message)
    await in_class(live.teach, lesson=lesson, is_lecture=True)
    lecture = await Lecture.objects.aget()
    await pages.after(lectures.attend, lecture=lecture, lesson=lesson, membership=amara)
    await pages.after(lectures.show, lecture_id=lecture.pk, lesson=lesson, view={"slide": "predict"})
    await pages.after(classes.delete_learner, owner=AMARA)
    await in_class(live.end)


@pytest.mark.slow
async def test_model_follows_clusters_after_a_fault(pages, room, instructor, join, number_lesson):
    await pages.after(live.teach, classroom=room, lesson=number_lesson, is_lecture=False)
    socket, _projection = await open_lesson(await sync_to_async(join)(room, "Birk"), number_lesson)
    fault = await as_view(class_faults.begin, classroom=room, by=instructor, fault=build_fault(POWER_CUT))
    await socket.disconnect()
    await host.task
    await pages.check()
    assert "In 1 of 1 clusters." in pages.shown["fault"]
    assert await pages.work_of_update() == (0, [])

    await as_view(class_faults.undo, class_fault=fault)
    await pages.check()


async def test_only_what_changed_is_read_and_rendered(pages, room, instructor):
    assert await pages.work_of_update() == (0, [])

    await sync_to_async(offers.send_message)(classroom=room, by=instructor, message="Slow down.")

    _queries, templates = await pages.work_of_update()
    assert "courses/console/_hands.html" in templates
    assert not {"courses/console/_status.html", "courses/console/_learner.html"} & set(templates)


async def test_pages_of_a_class_share_one_wall(pages, room):
    assert await live_class.live_class(room.pk).read(wall_of) is pages.shown["wall"]


async def test_each_page_keeps_its_language(room):
    language_of, models = followed(lambda classroom: translation.get_language()), {}
    for language in ("en", "de"):
        with translation.override(language):
            models[language] = live_class.live_class(room.pk)
            assert await models[language].read(language_of, since=0) == language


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
