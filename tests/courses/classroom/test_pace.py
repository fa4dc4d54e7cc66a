"""The pace of a class: free, gathered or locked, and pausing all clusters."""

import time
from uuid import UUID

import pytest
from asgiref.sync import sync_to_async

from courses.accounts import merging
from courses.classroom import classes, pace, presence, team
from courses.classroom.recording import sessions
from courses.models import Classroom, Learner, Membership, Pace
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.storage import store
from tests.courses.classroom.class_state import Clock
from tests.courses.sockets import open_lesson, open_socket, receive_kind
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.django_db(transaction=True)

HELD = "Your instructor controls the clock."


def record_of(nickname: str) -> SandboxRecord:
    owner = Membership.objects.get(nickname=nickname).learner_id
    return SandboxRecord.objects.get(owner=owner, kind=SandboxRecord.LESSON)


def at(room: Classroom, lesson) -> Classroom:
    pace.choose_lesson(classroom=room, lesson=lesson)
    return room


async def test_a_locked_class_has_its_instructors_clock(room, join, choice_lesson):
    await sync_to_async(at)(room, choice_lesson)
    amara = await sync_to_async(join)(room, "Amara")
    socket, projection = await open_lesson(amara, choice_lesson)
    clock = Clock(socket, projection)
    assert (projection["held"], projection["paused"]) == (False, True)

    await socket.send_json_to({"do": "pace", "speed": 10})
    await clock.comes_to(speed=10)
    await sync_to_async(pace.set_pace)(classroom=room, pace=Pace.LOCKED)
    await clock.comes_to(held=True, speed=1, paused=False)
    for refused in (
        {"do": "pause"},
        {"do": "pace", "speed": 1},
        {"do": "go", "at": 0},
        {"do": "live"},
        {"do": "run_until", "what": "leader"},
    ):
        await socket.send_json_to(refused)
        assert (await receive_kind(socket, "error"))["message"] == HELD
    await sync_to_async(pace.set_clock)(classroom=room, is_paused=True)
    await clock.comes_to(held=True, speed=1, paused=True)
    await sync_to_async(pace.set_clock)(classroom=room, is_paused=False)
    await sync_to_async(pace.set_pace)(classroom=room, pace=Pace.FREE)
    await clock.comes_to(held=False, paused=True)  # the lesson has not begun
    await socket.send_json_to({"do": "play"})
    await clock.comes_to(paused=False)
    await socket.disconnect()


async def test_hold_applies_to_latecomers_and_survives_restart(room, join, choice_lesson):
    await sync_to_async(at)(room, choice_lesson)
    await sync_to_async(pace.set_clock)(classroom=room, is_paused=True)
    amara = await sync_to_async(join)(room, "Amara")

    socket, projection = await open_lesson(amara, choice_lesson)
    await socket.disconnect()
    await host.lifecycle.unload((await sync_to_async(record_of)("Amara")).id)
    again, after = await open_lesson(amara, choice_lesson)

    assert (projection["held"], projection["paused"]) == (True, True)
    assert (after["held"], after["paused"]) == (True, True)
    await again.disconnect()


async def test_starting_over_does_not_release_clock(room, join, choice_lesson):
    await sync_to_async(at)(room, choice_lesson)
    amara = await sync_to_async(join)(room, "Amara")
    socket, projection = await open_lesson(amara, choice_lesson)
    clock = Clock(socket, projection)
    await sync_to_async(pace.set_clock)(classroom=room, is_paused=True)
    await clock.comes_to(held=True)

    await socket.send_json_to({"do": "start_over"})
    fresh = await receive_kind(socket, "projection")

    assert (fresh["held"], fresh["paused"]) == (True, True)
    await socket.disconnect()


async def test_locking_moves_viewers_of_past_to_present(room, join, choice_lesson):
    await sync_to_async(at)(room, choice_lesson)
    amara = await sync_to_async(join)(room, "Amara")
    socket, projection = await open_lesson(amara, choice_lesson)
    await socket.send_json_to({"do": "go", "at": projection["at"] // 2})
    assert (await receive_kind(socket, "projection"))["past"]

    await sync_to_async(pace.set_pace)(classroom=room, pace=Pace.LOCKED)

    assert not (await receive_kind(socket, "projection"))["past"]
    await socket.disconnect()


def test_changing_lesson_releases_previous_clocks(room, join, choice_lesson, number_lesson):
    join(room, "Amara")
    owner = Membership.objects.get(nickname="Amara").learner_id
    for lesson in (choice_lesson, number_lesson):
        SandboxRecord.objects.create(
            owner=owner, kind=SandboxRecord.LESSON, lesson=lesson.number, name="x", spec={}
        )
    pace.choose_lesson(classroom=room, lesson=choice_lesson)
    pace.set_pace(classroom=room, pace=Pace.LOCKED)

    pace.choose_lesson(classroom=room, lesson=number_lesson)

    held = dict(SandboxRecord.objects.values_list("lesson", "held"))
    assert held == {choice_lesson.number: False, number_lesson.number: True}


def test_leaving_releases_clock_unless_another_class_holds_it(room, other_room, join, choice_lesson):
    amara = join(room, "Amara")
    owner = Membership.objects.get(nickname="Amara").learner_id
    classes.join(owner=owner, code=other_room.join_code, nickname="Amara")
    SandboxRecord.objects.create(
        owner=owner, kind=SandboxRecord.LESSON, lesson=choice_lesson.number, name="x", spec={}
    )
    for each in (room, other_room):
        pace.choose_lesson(classroom=each, lesson=choice_lesson)
        pace.set_clock(classroom=each, is_paused=True)

    amara.post("/join/leave/", {"classroom": room.pk})
    assert record_of_owner(owner).held
    amara.post("/join/leave/", {"classroom": other_room.pk})
    assert not record_of_owner(owner).held


def record_of_owner(owner: str) -> SandboxRecord:
    return SandboxRecord.objects.get(owner=owner)


def test_gathering_needs_lesson(room, signed_in):
    response = signed_in.post(f"/teach/classes/{room.pk}/pace/", {"pace": "gathered"}, follow=True)

    room.refresh_from_db()
    assert room.pace == Pace.FREE
    assert "Choose the lesson of the class first" in response.content.decode()


def test_console_sets_pace_and_clock(room, signed_in, choice_lesson):
    pace.choose_lesson(classroom=room, lesson=choice_lesson)
    url = f"/teach/classes/{room.pk}"

    signed_in.post(f"{url}/pace/", {"pace": "locked"})
    signed_in.post(f"{url}/clock/", {"is_paused": "on"})

    room.refresh_from_db()
    assert (room.pace, room.is_paused) == (Pace.LOCKED, True)
    assert "Resume" in signed_in.get(f"{url}/").content.decode()
    signed_in.post(f"{url}/clock/")
    room.refresh_from_db()
    assert not room.is_paused


@pytest.mark.parametrize("control", ["pace", "clock"])
def test_only_instructors_set_pace_and_clock(control, room, join, other_instructor, client):
    client.force_login(other_instructor, backend="django.contrib.auth.backends.ModelBackend")

    assert client.post(f"/teach/classes/{room.pk}/{control}/", {"pace": "free"}).status_code == 404
    assert join(room, "Amara").post(f"/teach/classes/{room.pk}/{control}/").status_code == 302


def test_deleting_class_releases_clocks(room, join, choice_lesson):
    join(room, "Amara")
    owner = Membership.objects.get(nickname="Amara").learner_id
    SandboxRecord.objects.create(
        owner=owner, kind=SandboxRecord.LESSON, lesson=choice_lesson.number, name="x", spec={}
    )
    pace.choose_lesson(classroom=room, lesson=choice_lesson)
    pace.set_pace(classroom=room, pace=Pace.LOCKED)
    assert record_of_owner(owner).held

    team.end(classroom=room)

    assert not record_of_owner(owner).held


async def test_class_fault_keeps_clock_held(room, instructor, join, choice_lesson):
    await sync_to_async(at)(room, choice_lesson)
    amara = await sync_to_async(join)(room, "Amara")
    socket, projection = await open_lesson(amara, choice_lesson)
    await sync_to_async(pace.set_pace)(classroom=room, pace=Pace.LOCKED)
    ids = [UUID(projection["sandbox"])]
    instant = await sandboxes.reserve_instant(ids)
    await sandboxes.schedule_fault(ids, name="test", lines=["fault power_off machine=worker-1"], at=instant)

    await sync_to_async(pace.set_clock)(classroom=room, is_paused=True)
    sandbox = host.worker.sandboxes[ids[0]]
    while sandbox.fault is not None:
        await receive_kind(socket, "frame")

    assert (sandbox.cluster.now, sandbox.playback.stands) == (instant, True)
    await socket.disconnect()


def test_concurrent_instructors_keep_each_others_changes(room, join, choice_lesson, number_lesson):
    join(room, "Amara")
    pace.choose_lesson(classroom=room, lesson=choice_lesson)
    first, second = Classroom.objects.get(pk=room.pk), Classroom.objects.get(pk=room.pk)

    pace.set_pace(classroom=first, pace=Pace.LOCKED)
    pace.choose_lesson(classroom=second, lesson=number_lesson)
    pace.set_clock(classroom=second, is_paused=True)

    room.refresh_from_db()
    assert (room.pace, room.lesson, room.is_paused) == ("locked", number_lesson.number, True)


def test_clusters_follow_current_row_not_stale_copy(room, join, choice_lesson):
    join(room, "Amara")
    owner = Membership.objects.get(nickname="Amara").learner_id
    SandboxRecord.objects.create(
        owner=owner, kind=SandboxRecord.LESSON, lesson=choice_lesson.number, name="x", spec={}
    )
    pace.choose_lesson(classroom=room, lesson=choice_lesson)
    pace.set_pace(classroom=room, pace=Pace.LOCKED)
    pace.set_clock(classroom=room, is_paused=True)
    slow = Classroom.objects.get(pk=room.pk)

    pace.set_clock(classroom=room, is_paused=False)
    pace.apply_to_class(slow)

    assert record_of("Amara").held and not record_of("Amara").paused


def test_merged_cluster_is_released_on_sign_in(room, instructor, choice_lesson):
    account, browser = "a" * 32, "b" * 32
    spec = {"control_planes": 1, "workers": 2}
    Learner.objects.create(id=account, user=instructor)
    classes.join(owner=browser, code=room.join_code, nickname="Ines")
    own = [
        sandboxes.get_or_create_for_lesson(each, choice_lesson.number, "x", spec)
        for each in (browser, account)
    ]
    for record in own:
        store.append(record.id, store.load(record.id).branches["A"], 1, "fault power_off machine=worker-1")
    pace.choose_lesson(classroom=room, lesson=choice_lesson)
    pace.set_clock(classroom=room, is_paused=True)

    merging.merge_on_sign_in(browser=browser, user=instructor)

    held = {record.kind: record.held for record in SandboxRecord.objects.filter(owner=account)}
    assert held == {SandboxRecord.OWN: False, SandboxRecord.LESSON: True}


# Who gets the clocks back


async def held_in_lesson(room, join, lesson):
    """Amara in the class's lesson, whose clock the instructor has stopped: her page's clock, and its class
    bar."""
    await sync_to_async(at)(room, lesson)
    await sync_to_async(pace.set_clock)(classroom=room, is_paused=True)
    await sync_to_async(pace.set_pace)(classroom=room, pace=Pace.LOCKED)
    amara = await sync_to_async(join)(room, "Amara")
    socket, projection = await open_lesson(amara, lesson)
    assert (projection["held"], projection["paused"]) == (True, True)
    return amara, Clock(socket, projection)


async def start_released_clock(clock: Clock) -> None:
    await clock.comes_to(held=False)
    await clock.socket.send_json_to({"do": "play"})
    await clock.comes_to(paused=False)


async def test_the_end_of_a_session_gives_learners_their_clocks_back(room, join, choice_lesson, signed_in):
    _amara, clock = await held_in_lesson(room, join, choice_lesson)
    session = await sync_to_async(sessions.begin)(classroom=room)
    await sync_to_async(sessions.add_bookmark)(session=session, message="The cut")

    await sync_to_async(signed_in.post)(f"/teach/classes/{room.pk}/sessions/{session.pk}/end/")

    await start_released_clock(clock)
    await room.arefresh_from_db()
    assert (room.pace, room.is_paused) == (Pace.FREE, False)
    await clock.socket.disconnect()


async def test_learners_get_their_clocks_back_when_their_instructor_is_gone(room, join, choice_lesson):
    amara, clock = await held_in_lesson(room, join, choice_lesson)
    presence.last_seen[room.pk] = float("-inf")

    class_bar = await open_socket("/ws/class/", amara)

    await start_released_clock(clock)
    await class_bar.disconnect()
    await clock.socket.disconnect()


def test_releasing_a_class_does_not_count_as_presence(room, choice_lesson):
    pace.choose_lesson(classroom=room, lesson=choice_lesson)
    pace.set_pace(classroom=room, pace=Pace.LOCKED)
    presence.last_seen[room.pk] = float("-inf")

    pace.release_if_abandoned(room.pk)

    room.refresh_from_db()
    assert room.pace == Pace.FREE and not presence.has_instructor(room.pk)


async def test_a_lock_from_before_a_restart_ends_unless_an_instructor_returns(
    room, join, choice_lesson, monkeypatch
):
    amara, clock = await held_in_lesson(room, join, choice_lesson)
    presence.last_seen.clear()  # as in a new process
    monkeypatch.setattr(presence, "started", time.monotonic())
    await sync_to_async(pace.release_if_abandoned)(room.pk)
    await room.arefresh_from_db()
    soon = room.is_paused

    monkeypatch.setattr(presence, "started", float("-inf"))
    class_bar = await open_socket("/ws/class/", amara)

    assert soon
    await start_released_clock(clock)
    await class_bar.disconnect()
    await clock.socket.disconnect()


@pytest.mark.parametrize("page", ["", "presence/"])
async def test_one_connected_instructor_is_enough_to_hold_the_clocks(
    room, join, choice_lesson, signed_in, page
):
    _amara, clock = await held_in_lesson(room, join, choice_lesson)
    presence.last_seen[room.pk] = float("-inf")

    socket = await open_socket(f"/ws/classes/{room.pk}/{page}", signed_in)
    await socket.receive_from(TIMEOUT)
    await sync_to_async(pace.release_if_abandoned)(room.pk)

    await room.arefresh_from_db()
    assert (room.pace, room.is_paused) == (Pace.LOCKED, True)
    await socket.disconnect()
    await clock.socket.disconnect()
