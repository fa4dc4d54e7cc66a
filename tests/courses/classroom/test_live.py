"""Beginning, changing and ending a live class, and the summary of its session."""

from datetime import timedelta

import pytest
from asgiref.sync import sync_to_async
from django.test import Client
from django.utils import timezone

from courses.classroom import live
from courses.classroom.class_bar.state import SLOTS, class_bar_of
from courses.classroom.help import offers
from courses.classroom.projector import content
from courses.classroom.sessions import sessions, summary
from courses.learning import progress
from courses.limits import SESSION_IDLE_SECONDS
from courses.models import ClassSession, Learner, Projector, SessionEvent, Step
from k8sarch.sandbox.engine.host.host import host
from tests.courses.classroom.class_state import as_view, control, read_page

pytestmark = pytest.mark.django_db


def list_notices(learner: Client) -> list[str]:
    bar = class_bar_of(learner.session["owner"])
    return [slot for slot in SLOTS if bar.has(slot)]


def test_one_session_has_all_lessons_and_modes(room, signed_in):
    def teach(**fields: str) -> tuple[str, bool]:
        assert control(signed_in, room, "live/begin/", **fields) == ""
        return room.lesson, room.lectures.filter(ended_at=None).exists()

    assert teach() == ("", False)
    assert teach(lesson="0.1") == ("0.1", True)
    assert teach(lesson="0.1", is_alone="on") == ("0.1", False)
    assert teach(lesson="1.1") == ("1.1", False), "without an experiment, there is nothing to follow"
    assert teach(lesson="0.1") == ("0.1", True)

    assert room.lectures.count() == 1, "the lecture on that lesson continues"
    assert [event.message for event in room.sessions.get().events.order_by("pk")] == ["0.1", "1.1", "0.1"]


def test_unknown_lesson_and_second_click_change_nothing(room, signed_in):
    control(signed_in, room, "live/begin/", lesson="0.1")
    called_at = room.called_at

    assert "There is no such lesson" in control(signed_in, room, "live/begin/", lesson="99.9")
    control(signed_in, room, "live/begin/", lesson="0.1")

    assert (room.lesson, room.called_at) == ("0.1", called_at)


def test_tutor_begins_a_class_for_their_group_only(room, instructor, signed_in, join):
    clients = {group: join(room, f"In {group}") for group in "AB"}
    for group in clients:
        room.memberships.filter(nickname=f"In {group}").update(group=group)
    room.tutors.create(user=instructor, group="A")

    control(signed_in, room, "live/begin/", lesson="0.1")

    assert [list_notices(client) for client in clients.values()] == [["lesson"], []]


def test_questions_of_the_plans_are_prepared(room, signed_in, choice_lesson):
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=False)

    page = read_page(signed_in, room)

    assert 'data-question="Why is it dark?"' in page and "* No power" in page


@pytest.fixture
def busy_learner(room, join, choice_lesson, instructor) -> Client:
    """A learner with a raised hand, in a held class that sees a question."""
    amara = join(room, "Amara")
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=False)
    room.held_before, room.projector = Step.ACT, Projector.RESULTS
    room.save()
    offers.ask(classroom=room, by=instructor, message="Who leads?", choices=["cp-1", "cp-2"])
    amara.post("/class/hand/", {"message": "Why?"})
    assert list_notices(amara) == ["offer", "lesson", "hand"]
    return amara


def test_another_lesson_clears_what_the_class_was_shown(room, busy_learner, signed_in):
    control(signed_in, room, "live/begin/", lesson="1.1")

    assert list_notices(busy_learner) == ["lesson", "hand"]
    assert (room.held_before, content.current_content(room).mode) == (None, content.JOIN)


def test_ending_clears_all_notices_and_deletes_simulated_learners(room, busy_learner, signed_in, join):
    join(room, "Ada")
    room.memberships.filter(nickname="Ada").update(is_rehearsal=True)

    control(signed_in, room, "live/end/")

    assert list_notices(busy_learner) == []
    assert (room.lesson, room.held_before, content.current_content(room).mode) == ("", None, content.JOIN)
    assert [learner.nickname for learner in Learner.objects.all()] == ["Amara"]


@pytest.mark.django_db(transaction=True)
async def test_abandoned_class_ends_when_it_was_last_seen_and_keeps_hands(
    room, other_room, busy_learner, choice_lesson
):
    for classroom in (room, other_room):
        await as_view(live.teach, classroom=classroom, lesson=choice_lesson, is_lecture=True)
    lecture = await room.lectures.aget()
    await host.open(lecture.sandbox)  # a learner still watches it
    seen_at = timezone.now() - timedelta(seconds=SESSION_IDLE_SECONDS + 1)
    await ClassSession.objects.aupdate(seen_at=seen_at)
    await sync_to_async(sessions.keep_running)(other_room.pk)

    await live.end_abandoned()

    assert [session.ended_at async for session in ClassSession.objects.order_by("pk")] == [seen_at, None]
    assert (await room.lectures.aget()).end is not None
    assert await sync_to_async(list_notices)(busy_learner) == ["hand"]


# Sessions


def test_summary_counts_the_work_and_lists_the_events(room, busy_learner, signed_in, choice_lesson):
    owner = busy_learner.session["owner"]
    progress.commit_prediction(owner=owner, lesson=choice_lesson, choice="The pods move.")
    live.end(classroom=room)
    progress.pass_task(owner=owner, lesson=choice_lesson, task="cut-it")  # too late for this session
    session = room.sessions.get()

    page = read_page(signed_in, room, f"sessions/{session.pk}/")

    assert f"/sessions/{session.pk}/" in read_page(signed_in, room)
    assert "Predictions: <b>1</b> · Experiments done: <b>0</b>" in page
    assert [event.message for event in summary.list_events(session)] == [
        "The class goes to 0.1 One choice.",
        "Your question: Who leads?",
        "A raised hand: Why?",
    ]


def test_only_an_ended_session_of_this_class_can_be_deleted(room, other_room, signed_in):
    own, other = (sessions.begin(classroom=classroom) for classroom in (room, other_room))

    assert "still running" in control(signed_in, room, f"sessions/{own.pk}/remove/")
    ClassSession.objects.update(ended_at=timezone.now())
    assert signed_in.post(f"/teach/classes/{room.pk}/sessions/{other.pk}/remove/").status_code == 404
    control(signed_in, room, f"sessions/{own.pk}/remove/")

    assert ClassSession.objects.get() == other


def test_sessions_and_their_events_are_limited(room, monkeypatch):
    monkeypatch.setattr(sessions, "SESSIONS_MAX", 2)
    monkeypatch.setattr(sessions, "SESSION_EVENTS_MAX", 1)

    for session_name in ("first", "second", "third"):
        sessions.begin(classroom=room)
        for message in (session_name, "one too many"):
            sessions.record(classroom_id=room.pk, kind=sessions.LESSON, message=message)
        sessions.end(classroom_id=room.pk, at=timezone.now())

    assert [event.message for event in SessionEvent.objects.order_by("pk")] == ["second", "third"]
