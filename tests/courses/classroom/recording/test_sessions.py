"""Recorded sessions: how they begin and end, their frames, and their replay."""

from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone

from courses import limits
from courses.classroom import classes, pace
from courses.classroom.recorder import AttendedClass, Recorder
from courses.classroom.recording import events, replay, sessions
from courses.classroom.recording.frames import MemberState, current_frame, pack, unpack, without_cluster_times
from courses.errors import Refused
from courses.learning import progress
from courses.models import ClassSession, Hand, LessonProgress, Membership, SessionEvent, SessionFrame
from k8sarch.sandbox import api as sandboxes

pytestmark = pytest.mark.django_db


def learner(room, number: int, nickname: str) -> str:
    owner = f"{number:032x}"
    classes.join(owner=owner, code=room.join_code, nickname=nickname)
    return owner


def member_state(member: int = 1, **fields: object) -> MemberState:
    """One member who has just begun, with a healthy cluster."""
    plain = {
        "member": member,
        "lesson": "0.1",
        "step": 1,
        "progressed": 1_000,
        "misconception": "",
        "prediction": "",
        "sandbox": "",
        "attempt": 1,
        "branch": "A",
        "at": 0,
        "machines": "1|10",
        "success": 100,
        "hand": None,
    }
    return MemberState(**{**plain, **fields})


def save_frame(session: ClassSession, second: int, frame: tuple[MemberState, ...]) -> None:
    sessions.save_frame(session=session, at=session.started_at + timedelta(seconds=second), shown=pack(frame))


def ended_ago(session: ClassSession, seconds: float) -> None:
    ClassSession.objects.filter(pk=session.pk).update(ended_at=timezone.now() - timedelta(seconds=seconds))


def begun_ago(session: ClassSession, **ago: float) -> ClassSession:
    ClassSession.objects.filter(pk=session.pk).update(started_at=timezone.now() - timedelta(**ago))
    session.refresh_from_db()
    return session


# Beginning and ending


def test_class_has_one_running_session(room):
    first = sessions.begin_automatically(classroom=room)

    assert sessions.begin_automatically(classroom=room) == first
    assert sessions.begin(classroom=room) == first
    assert ClassSession.objects.count() == 1


@pytest.mark.parametrize(("seconds", "begins"), [(-5, False), (5, True)])
def test_no_session_begins_automatically_right_after_end(room, seconds, begins):
    session = sessions.begin(classroom=room)
    sessions.add_bookmark(session=session, message="the end")
    sessions.end(session=session)
    ended_ago(session, limits.SESSION_COOLDOWN_SECONDS + seconds)

    assert (sessions.begin_automatically(classroom=room) is not None) is begins
    assert sessions.begin(classroom=room).ended_at is None


def test_stale_session_ends_at_its_last_activity(room):
    old = sessions.begin(classroom=room)
    old = begun_ago(old, hours=5)
    save_frame(old, 600, (member_state(),))

    new = sessions.begin_automatically(classroom=room)

    old.refresh_from_db()
    assert old.ended_at == old.started_at + timedelta(seconds=600)
    assert new.pk != old.pk


def test_empty_session_is_deleted(room):
    sessions.end(session=sessions.begin(classroom=room))

    assert not ClassSession.objects.exists()


def test_the_oldest_session_goes_when_there_are_too_many(room, monkeypatch):
    monkeypatch.setattr("courses.classroom.recording.sessions.SESSIONS_MAX", 2)
    made = []
    for day in (3, 2, 1):
        session = sessions.begin(classroom=room)
        sessions.add_bookmark(session=session, message="here")
        sessions.end(session=session)
        made.append(begun_ago(session, days=day).pk)

    assert set(ClassSession.objects.values_list("pk", flat=True)) == set(made[1:])


# Frames


def test_frame_survives_packing():
    frame = (member_state(1, hand=110_400_000), member_state(2, success=None, machines=""))

    assert unpack(pack(frame)) == frame
    assert frame[0].control_planes == [True]
    assert frame[0].workers == [True, False]
    assert frame[1].workers == []


def test_a_frame_names_no_nickname(room, choice_lesson):
    owner = learner(room, 1, "Amara")
    progress.commit_prediction(owner=owner, lesson=choice_lesson, choice="The pods move.")

    frame = current_frame(room)

    assert [each.member for each in frame] == [Membership.objects.get().pk]
    assert "Amara" not in str(frame)
    assert (frame[0].lesson, frame[0].prediction) == ("0.1", "The pods move.")


def test_raised_hands_come_first_in_frame(room):
    learner(room, 1, "Amara")
    asks = Membership.objects.get(learner_id=learner(room, 2, "Birk"))
    Hand.objects.create(
        membership=asks, sandbox="00000000-0000-0000-0000-000000000001", attempt=1, branch="A", at=5
    )

    assert [(each.member, each.hand) for each in current_frame(room)][0] == (asks.pk, 5)


def test_cluster_time_alone_is_no_change():
    assert without_cluster_times((member_state(at=1),)) == without_cluster_times((member_state(at=2),))
    assert without_cluster_times((member_state(success=99),)) != without_cluster_times(
        (member_state(success=100),)
    )


def test_surplus_frames_are_thinned_evenly(room, monkeypatch):
    monkeypatch.setattr("courses.classroom.recording.sessions.SESSION_FRAMES_MAX", 6)
    session = sessions.begin(classroom=room)
    for second in range(7):
        save_frame(session, second, (member_state(),))

    at = [
        round((frame.recorded_at - session.started_at).total_seconds())
        for frame in session.frames.order_by("recorded_at")
    ]
    assert at == [0, 2, 4, 6]


def record_frame(room, attended: AttendedClass) -> int:
    Recorder().record_frame(room, attended)
    return SessionFrame.objects.count()


def test_frame_is_saved_only_on_change(room, choice_lesson):
    owner = learner(room, 1, "Amara")
    attended = AttendedClass()

    counts = [record_frame(room, attended), record_frame(room, attended)]
    progress.open_lesson(owner=owner, lesson=choice_lesson)
    counts.append(record_frame(room, attended))

    assert counts == [1, 1, 2]


def test_an_empty_class_keeps_no_frame(room):
    assert record_frame(room, AttendedClass()) == 0


def test_ended_session_records_nothing_until_page_opens(room, choice_lesson):
    owner = learner(room, 1, "Amara")
    attended = AttendedClass()
    record_frame(room, attended)
    session = sessions.running(room.pk)
    sessions.end(session=session)
    ended_ago(session, limits.SESSION_COOLDOWN_SECONDS + 5)

    progress.open_lesson(owner=owner, lesson=choice_lesson)

    assert record_frame(room, attended) == 1
    assert sessions.running(room.pk) is None


def test_a_session_ends_when_it_is_too_long(room):
    learner(room, 1, "Amara")
    attended = AttendedClass()
    record_frame(room, attended)
    session = begun_ago(sessions.running(room.pk), seconds=limits.SESSION_SECONDS_MAX + 1)
    attended.has_new_page = False

    record_frame(room, attended)

    session.refresh_from_db()
    assert session.ended_at is not None


# Replay


def test_replay_shows_wall_at_given_second(room, choice_lesson):
    member = Membership.objects.get(learner_id=learner(room, 1, "Amara"))
    session = begun_ago(sessions.begin(classroom=room), seconds=60)
    begun = int(session.started_at.timestamp())
    save_frame(session, 10, (member_state(member.pk, progressed=begun - 400, machines="1|11"),))
    save_frame(
        session, 30, (member_state(member.pk, progressed=begun + 20, step=2, machines="1|01", success=44),)
    )

    before, first, then = (replay.wall_at(session, second) for second in (5, 29, 30))

    assert (before.frame_at, before.tiles) == (None, ())
    assert (first.tiles[0].progress_age, first.tiles[0].is_stuck, first.stuck) == ("stuck, 6 min", True, 1)
    assert (then.tiles[0].progress_age, then.tiles[0].step, then.tiles[0].is_failing) == (
        "10 s ago",
        "Act",
        True,
    )
    assert [box.is_up for box in then.tiles[0].boxes] == [True, False, True]


def test_former_member_disappears_from_frames(room):
    owner = learner(room, 1, "Amara")
    member = Membership.objects.get()
    session = begun_ago(sessions.begin(classroom=room), seconds=60)
    save_frame(session, 0, (member_state(member.pk),))

    classes.leave(owner=owner, classroom_id=room.pk)

    stood = replay.wall_at(session, 0)
    assert (stood.tiles, stood.gone) == ((), 1)


def test_track_lists_events_in_order_with_positions(room, number_lesson, choice_lesson):
    session = begun_ago(sessions.begin(classroom=room), seconds=100)
    owner = learner(room, 1, "Amara")
    pace.choose_lesson(classroom=room, lesson=choice_lesson)
    pace.choose_lesson(classroom=room, lesson=choice_lesson)
    pace.set_pace(classroom=room, pace="gathered")
    pace.set_clock(classroom=room, is_paused=True)
    progress.pass_task(owner=owner, lesson=choice_lesson, task="cut-it")
    Hand.objects.create(
        membership=Membership.objects.get(),
        sandbox="00000000-0000-0000-0000-000000000001",
        attempt=1,
        branch="A",
        at=110_400_000,
        message="why?",
    )
    sessions.add_bookmark_at_second(session=session, message="the beginning", second=0)

    placed = replay.track_events(session)

    assert [each.event.message for each in placed] == [
        "the beginning",
        "Amara joined.",
        "The class goes to 0.1 One choice.",
        "Everybody is gathered at the class's lesson.",
        "All clusters are paused.",
        "Amara passed the experiment in 0.1.",
        "Amara raised a hand at 110.4 s: why?",
    ]
    assert (placed[0].second, placed[0].along) == (0, 0.0)
    assert [bool(each.event.mark) for each in placed] == [True, *[False] * 6]
    assert placed[1].along > 98
    assert [each.row for each in placed] == [0, 2, 1, 1, 1, 2, 2]


def test_simultaneous_joins_form_one_event(room):
    session = begun_ago(sessions.begin(classroom=room), minutes=10)
    for number, nickname in enumerate(["Amara", "Birk", "Chidi", "Dora", "Elif", "Femi"]):
        owner = learner(room, number, nickname)
        second = 300 if nickname == "Femi" else number
        Membership.objects.filter(learner=owner).update(
            joined_at=session.started_at + timedelta(seconds=second)
        )

    assert [event.message for event in events.events_of(session)] == [
        "Amara, Birk, Chidi, Dora and 1 more joined within a minute.",
        "Femi joined.",
    ]


def test_the_ruler_names_whole_minutes(room):
    session = begun_ago(sessions.begin(classroom=room), hours=2)

    marks = replay.ruler(session)

    assert 11 <= len(marks) <= 13
    assert all(at.minute % 10 == 0 and at.second == 0 for _along, at in marks)


# Bookmarks and what is noted


def test_bookmarks_are_limited_and_removable(room, monkeypatch):
    monkeypatch.setattr("courses.classroom.recording.sessions.SESSION_BOOKMARKS_MAX", 2)
    session = sessions.begin(classroom=room)
    marks = [
        sessions.add_bookmark(session=session, message="one"),
        sessions.add_bookmark(session=session, message="two"),
    ]

    with pytest.raises(Refused):
        sessions.add_bookmark(session=session, message="three")
    sessions.remove_bookmark(session=session, mark_id=marks[0].pk)

    assert [event.message for event in session.events.all()] == ["two"]


def test_a_bookmark_lies_within_its_session(room):
    session = begun_ago(sessions.begin(classroom=room), seconds=60)
    sessions.end(
        session=session, at=session.started_at + timedelta(seconds=30)
    ) if session.events.exists() else None
    mark = sessions.add_bookmark_at_second(session=session, message="far", second=10_000)

    assert mark.occurred_at <= timezone.now()


def test_no_event_is_recorded_without_session(room, choice_lesson):
    pace.choose_lesson(classroom=room, lesson=choice_lesson)

    assert not SessionEvent.objects.exists()


def test_recorded_events_are_limited(room, monkeypatch):
    monkeypatch.setattr("courses.classroom.recording.sessions.SESSION_EVENTS_SAVED_MAX", 3)
    sessions.begin(classroom=room)
    for _number in range(5):
        sessions.record(classroom_id=room.pk, kind=events.CLOCK, message=events.HELD)

    assert SessionEvent.objects.count() == 3


# Pages


def session_url(room, session: ClassSession, rest: str = "") -> str:
    return f"/teach/classes/{room.pk}/sessions/{session.pk}/{rest}"


def test_history_and_replay_pages_show_session(room, signed_in):
    member = Membership.objects.get(learner_id=learner(room, 1, "Amara"))
    session = begun_ago(sessions.begin(classroom=room), minutes=90)
    sessions.rename(session=session, name="Zone B")
    save_frame(session, 60, (member_state(member.pk, misconception="pods-move"),))

    assert "Zone B" in signed_in.get(f"/teach/classes/{room.pk}/sessions/").content.decode()
    page = signed_in.get(session_url(room, session), {"at": 60}).content.decode()

    assert "Pods move" in page
    assert "Amara" in page
    assert 'id="replay-second"' in page


def test_htmx_gets_only_wall_of_replay(room, signed_in):
    session = begun_ago(sessions.begin(classroom=room), minutes=90)

    part = signed_in.get(
        session_url(room, session), {"at": 60}, headers={"HX-Request": "true"}
    ).content.decode()

    assert "<html" not in part
    assert 'data-second="60"' in part


@pytest.mark.parametrize("at", ["-1", "x", str(limits.SESSION_SECONDS_MAX + 1)])
def test_invalid_second_is_not_found(room, signed_in, at):
    session = sessions.begin(classroom=room)

    assert signed_in.get(session_url(room, session), {"at": at}).status_code == 404


def test_bookmarks_are_set_and_removed_from_the_replay(room, signed_in):
    session = begun_ago(sessions.begin(classroom=room), minutes=2)

    response = signed_in.post(
        session_url(room, session, "bookmark/"), {"message": "the <b>cut</b>", "at": 60}
    )
    mark = session.events.get()
    page = signed_in.get(response["Location"]).content.decode()
    signed_in.post(session_url(room, session, f"bookmark/{mark.pk}/remove/"), {"at": 60})

    assert response["Location"].endswith("?at=60")
    assert mark.occurred_at == session.started_at + timedelta(seconds=60)
    assert "the &lt;b&gt;cut&lt;/b&gt;" in page
    assert not session.events.exists()


def test_the_console_bookmarks_this_moment_and_ends_the_session(room, signed_in):
    signed_in.post(f"/teach/classes/{room.pk}/bookmark/", {"message": "now"})
    session = ClassSession.objects.get()

    signed_in.post(session_url(room, session, "end/"))

    session.refresh_from_db()
    assert session.ended_at is not None
    assert [event.message for event in session.events.all()] == ["now"]


def test_only_ended_session_can_be_deleted(room, signed_in):
    session = sessions.begin(classroom=room)
    sessions.add_bookmark(session=session, message="here")

    signed_in.post(session_url(room, session, "remove/"))
    assert ClassSession.objects.exists()
    sessions.end(session=session)
    signed_in.post(session_url(room, session, "remove/"))

    assert not ClassSession.objects.exists()


def test_a_session_of_another_class_is_not_found(room, other_room, signed_in):
    session = sessions.begin(classroom=other_room)

    for page in (session_url(other_room, session), session_url(room, session)):
        assert signed_in.get(page).status_code == 404
    for rest in ("end/", "name/", "remove/", "bookmark/", "bookmark/1/remove/"):
        assert signed_in.post(session_url(room, session, rest), {"message": "x"}).status_code == 404
        assert signed_in.get(session_url(room, session, rest)).status_code == 405
    assert Client().get(session_url(other_room, session)).status_code == 302


def test_summary_has_all_fields_that_frames_need(room, choice_lesson):
    """A frame takes these from a summary of a sandbox; a tile opens the moment that they name."""
    owner = learner(room, 1, "Amara")
    record = sandboxes.get_or_create_for_lesson(owner, "0.1", "One choice", {})

    frame = current_frame(room)

    assert (frame[0].sandbox, frame[0].attempt, frame[0].branch, frame[0].at) == (str(record.pk), 1, "A", 0)
    assert LessonProgress.objects.count() == 0
