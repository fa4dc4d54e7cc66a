"""Who can write an exam and on which device, and its hands and announcements."""

from copy import deepcopy
from datetime import timedelta

import pytest
from asgiref.sync import sync_to_async
from django.test import Client
from django.utils import timezone

from courses.classroom import live, roster
from courses.classroom.wall.tiles import wall_of
from courses.identity import personal_codes
from courses.learning import progress
from courses.limits import DEVICE_USES_MAX, EXAM_ENTRY_TRIES_MAX
from courses.models import AuthoredExercise, ClassExam, DeviceUse, Hand, LmsMember, Offer, Sitting
from courses.practice import attempts, devices
from courses.term.copies import copy_class
from k8sarch.sandbox.web.consumers import GONE
from k8sarch.site.devices import Device
from k8sarch.site.limits import TRY_AGAIN
from tests.courses.classroom.class_state import control
from tests.courses.sockets import close_code, open_socket, receive_kind
from tests.support.exams import EXERCISE, exam_fields

pytestmark = pytest.mark.django_db
FIREFOX = "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0"
MOVE = {"do": "move"}


@pytest.fixture
def amara(join, room) -> Client:
    return join(room, "Amara")


@pytest.fixture
def exam(room) -> ClassExam:
    """An open exam with one question."""
    assignment = room.assignments.create(title="Midterm")
    exam = ClassExam.objects.create(assignment=assignment, tasks=0, questions=1, proved_under="earlier")
    choices = [{"text": "Yes", "is_right": True}, {"text": "No", "is_right": False}]
    exam.question_pool.create(kind="choice", ask="Really?", content={"choices": choices}, picture="[]")
    return exam


@pytest.fixture
def sitting(exam, amara) -> Sitting:
    amara.post(exam.url)
    return Sitting.objects.get()


@pytest.fixture
def task(sitting, instructor):
    exercise = AuthoredExercise.objects.create(author=instructor)
    exercise.versions.create(number=1, text=EXERCISE)
    return sitting.attempts.create(
        learner_id=sitting.learner_id, exercise=exercise.slug, version=1, variant=0
    )


@pytest.fixture
def friend(amara) -> Client:
    """Another browser with a copy of Amara's session cookie."""
    client = Client(headers={"User-Agent": FIREFOX}, REMOTE_ADDR="203.0.113.9")
    client.cookies["k8sarch_session"] = amara.cookies["k8sarch_session"].value
    return client


def act(client, exam, do: str, **data) -> None:
    client.post(f"{exam.results_url}act/", {"do": do, **data})
    exam.refresh_from_db()


def can_start(client, exam, **data) -> bool:
    return "/practice/exams/" in client.post(exam.url, data).get("Location", "")


# The roster


def test_only_the_roster_and_guests_can_start(exam, room, amara, signed_in, other_room, join):
    [entry] = roster.update(classroom=room, entries=[roster.Entry(name="Amara")])
    stranger, listed = room.memberships.get(nickname="Amara"), Client()
    listed.post("/join/personal-code/", {"code": personal_codes.personal_code(entry.learner_id)})

    assert can_start(listed, exam) and not can_start(amara, exam)
    assert "Only learners on the roster" in amara.get(exam.url).text
    assert "Not admitted (1)" in signed_in.get(exam.results_url).text

    join(other_room, "Birk")
    act(signed_in, exam, "admit", members=other_room.memberships.get().pk)
    act(signed_in, exam, "admit", members=stranger.pk)
    act(signed_in, exam, "bar", members=stranger.pk)
    assert not exam.guests.exists() and not can_start(amara, exam)
    act(signed_in, exam, "admit", members=stranger.pk)
    assert can_start(amara, exam)


@pytest.mark.parametrize(("name", "is_enrolled"), [("", True), ("Amara Obi", False)])
def test_lms_decides_who_is_on_its_roster(exam, room, amara, join, name, is_enrolled):
    room.memberships.update(name=name)
    LmsMember.objects.create(membership=room.memberships.get(), subject="1", is_enrolled=is_enrolled)

    assert can_start(amara, exam) == is_enrolled and not can_start(join(room, "Birk"), exam)


# The start code


def test_start_code_is_needed_to_begin_and_to_move(exam, amara, friend, signed_in):
    act(signed_in, exam, "replace_code")
    code = {"code": f" {exam.start_code.lower()} "}
    assert exam.start_code in signed_in.get(exam.results_url).text
    assert exam.start_code not in amara.get(exam.url).text

    assert not can_start(amara, exam) and can_start(amara, exam, **code)
    assert not can_start(friend, exam, **MOVE) and can_start(friend, exam, **MOVE, **code)


def test_guessing_is_limited_until_the_code_is_replaced(exam, room, amara, join, signed_in):
    act(signed_in, exam, "replace_code")
    for _try in range(EXAM_ENTRY_TRIES_MAX):
        assert "not the start code" in amara.post(exam.url, {"code": "ü"}).text

    assert "Too many tries" in amara.post(exam.url, {"code": exam.start_code}).text
    assert can_start(join(room, "Birk"), exam, code=exam.start_code)
    act(signed_in, exam, "replace_code")
    assert can_start(amara, exam, code=exam.start_code)


def test_form_keeps_the_start_code_and_a_copy_gets_another(exam, sitting, room, signed_in, instructor):
    def save(**changes) -> str:
        signed_in.post(f"{exam.results_url}edit/", exam_fields(**changes))
        return ClassExam.objects.get(pk=exam.pk).start_code

    code = save(has_start_code="on")
    copy = copy_class(classroom=room, by=instructor, name="Next year", begins=None)

    assert code and save(has_start_code="on") == code and save() == ""
    assert ClassExam.objects.get(assignment__classroom=copy).start_code not in ("", code)


# Devices


def test_every_page_refuses_another_device(exam, sitting, task, friend):
    question, sandbox = f"{sitting.url}questions/1/", attempts.open_sandbox(task)
    friend.post(exam.url)  # a page from before the start does not move the exam

    for url in (sitting.url, question, f"{question}picture/", task.url, f"/sandboxes/{sandbox}/"):
        assert "open on another device" in friend.get(url, follow=True).text, url
    assert friend.post(question, {"choice": "No"}, headers={"Accept": "text/plain"}).status_code == 409
    assert friend.post(f"{sitting.url}end/").url == exam.url
    assert friend.get(f"/sandboxes/{sandbox}/graph/?of=nodes/cp-1").status_code == 403
    assert friend.post(f"/sandboxes/{sandbox}/start-over/").status_code == 403
    assert sitting.answers.get().value is None and not Sitting.objects.get().is_over


def test_move_keeps_the_work_and_is_shown(exam, sitting, room, amara, friend, signed_in):
    question = f"{sitting.url}questions/1/"
    amara.post(question, {"choice": "Yes"})
    assert "Changes of device" not in signed_in.get(exam.results_url).text

    for _click in range(2):
        friend.post(exam.url, MOVE)

    assert "Saved." in friend.get(question).text and amara.get(question).url == exam.url
    assert Sitting.objects.get().ends_at == sitting.ends_at
    for url in (exam.results_url, f"{exam.results_url}members/{room.memberships.get().pk}/"):
        page = signed_in.get(url).text
        assert page.count("Moved to device 2") == 1 and "Firefox 140, Linux · 203.0.113.9" in page
    assert "203.0.113.9" in amara.get("/me/export/").text


def test_move_after_the_end_begins_no_attempt(exam, sitting, friend):
    ClassExam.objects.update(attempts=2)
    Sitting.objects.update(ends_at=timezone.now())

    assert not can_start(friend, exam, **MOVE)


def test_copy_of_all_cookies_is_recorded_within_a_limit(exam, sitting, amara, friend, signed_in):
    friend.cookies = deepcopy(amara.cookies)
    DeviceUse.objects.update(seen_at=timezone.now() - timedelta(hours=1))

    for client in (friend, amara, friend):
        assert client.get(sitting.url).status_code == 200

    first, second = DeviceUse.objects.all()
    assert first.seen_at > second.started_at
    assert "Device 1 from another address or browser" in signed_in.get(exam.results_url).text
    for number in range(DEVICE_USES_MAX):
        devices.admit(sitting, Device(amara.cookies["k8sarch_device"].value, "", f"10.0.0.{number}"))
    assert DeviceUse.objects.count() == DEVICE_USES_MAX


@pytest.mark.django_db(transaction=True)
async def test_sockets_follow_the_device(exam, task, amara, friend):
    sandbox = await sync_to_async(attempts.open_sandbox)(task)
    paths = (f"/ws{task.url}", f"/ws/sandboxes/{sandbox}/")

    async def open_task(client: Client, path: str):
        socket = await open_socket(path, client)
        await socket.send_json_to({"do": "hello", "since": None})
        await receive_kind(socket, "projection")
        return socket

    tabs = [await open_task(amara, path) for path in paths]
    await sync_to_async(friend.post)(exam.url, MOVE)

    for tab, path in zip(tabs, paths, strict=True):
        assert await close_code(tab) == TRY_AGAIN
        await tab.disconnect()
        again = await open_socket(path, amara)
        assert "another device" in (await receive_kind(again, "error"))["message"]
        assert await close_code(again) == GONE
        await again.disconnect()

    socket = await open_task(friend, paths[0])
    await Sitting.objects.aupdate(device="moved by a process whose notice was lost")
    await socket.send_json_to({"do": "kubectl", "line": "kubectl create ns late"})
    assert "another device" in (await receive_kind(socket, "error"))["message"]
    await socket.disconnect()


@pytest.mark.parametrize(
    ("user_agent", "name"),
    [
        ("Mozilla/5.0 (Windows NT 10.0) Chrome/141.0.0.0 Safari/537.36 Edg/141.0.0.0", "Edge 141, Windows"),
        ("Mozilla/5.0 (Linux; Android 10; K) Chrome/141.0.0.0 Mobile Safari/537.36", "Chrome 141, Android"),
        (
            "Mozilla/5.0 (iPhone; CPU iPhone OS like Mac OS X) Version/26.0 Safari/604.1",
            "Safari 26, iPhone",
        ),
        ("<script>" * 1000, ""),
    ],
)
def test_browser_is_described(user_agent, name):
    assert devices.describe_browser(user_agent) == name


# Hands and announcements


def test_hand_reaches_the_exam_although_another_class_is_live(
    exam, sitting, room, other_room, amara, signed_in, choice_lesson
):
    amara.post("/join/", {"code": other_room.join_code, "nickname": "Amara"})
    live.teach(classroom=other_room, lesson=choice_lesson, is_lecture=False)
    digest = signed_in.get(exam.results_url).context["overview"].digest

    amara.post("/class/hand/", {"message": "Which etcd?"})

    assert (
        "Which etcd?"
        in signed_in.get(exam.results_url, {"shown": digest}, headers={"HX-Request": "true"}).text
    )
    control(signed_in, room, "offers/message/", message="Any", to=room.memberships.get().pk, exam=exam.pk)
    assert "A reply to your raised hand" in amara.get(sitting.url).text and Hand.objects.get().lowered_at


def test_announcement_reaches_only_the_writers(exam, sitting, room, amara, join, signed_in):
    birk, question = join(room, "Birk"), f"{sitting.url}questions/1/"

    control(signed_in, room, "offers/message/", message="Question 1 has a typo", exam=exam.pk)

    answer_url = f"/class/offers/{Offer.objects.get().pk}/"
    assert "typo" in amara.get(question).text and "typo" not in birk.get(exam.url).text
    assert birk.post(answer_url, {"do": "take"}).status_code == 404
    amara.post(answer_url, {"do": "take"})
    assert "typo" not in amara.get(question).text and "typo" in amara.get(sitting.url).text


def test_live_class_leaves_a_writer_to_the_exam(exam, sitting, room, amara, signed_in, choice_lesson):
    progress.commit_prediction(owner=sitting.learner_id, lesson=choice_lesson, choice="The pods move.")
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=False)
    amara.post("/class/hand/")
    control(signed_in, room, "offers/message/", message="Ten minutes left", exam=exam.pk)

    page = signed_in.get(f"/teach/classes/{room.pk}/live/?learner={sitting.learner_id}").text
    assert "In an exam" in page and "Is writing" in page and "Predicted" not in page
    assert wall_of(room).tiles[0].row.lesson is None
    live.end(classroom=room)
    assert Hand.objects.get().lowered_at is None and Offer.objects.get().withdrawn_at is None
