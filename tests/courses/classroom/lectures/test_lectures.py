"""The mode "Follow me". `tests/support/access.py` has who may use its views and sockets at all."""

from uuid import UUID

import pytest
from asgiref.sync import sync_to_async
from django.test import Client

from courses import catalogue
from courses.accounts import merging
from courses.classroom import classes, live, team
from courses.classroom.lectures import credits, lectures, slides
from courses.gradebook.scores import scores_of
from courses.learning import progress
from courses.models import Attendance, Lecture, LessonProgress, Mark, Prediction, QuizAnswer, TaskPass
from courses.term.assignments import assign
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.models import SandboxRecord, TapeLine
from k8sarch.sandbox.storage import store
from k8sarch.sandbox.web.consumers import GONE
from tests.courses.classroom.class_state import SECOND, as_view, control, read_page, until
from tests.courses.sockets import close_code, open_lesson, open_socket, receive_kind
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.django_db
with_sockets = pytest.mark.django_db(transaction=True)

RIGHT, WRONG = "New pods replace them.", "The pods move."
QUIZ = "quiz/why-odd"
CUT = {"do": "inject", "fault": "power_off", "machine": "worker-1"}
CUT_LINE = "fault power_off machine=worker-1"
MEASURED = {"choice": {"value": True, "begun": 0, "at": 1, "message": "so it was"}}


@pytest.fixture
def lecture(room, choice_lesson) -> Lecture:
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=True)
    return room.lectures.get()


@pytest.fixture
def follow(room, join):
    """follow(nickname) → the client of a learner who follows the running lecture."""

    def join_and_follow(nickname: str) -> Client:
        client = join(room, nickname)
        assert client.get(lectures.find_running(room.pk).url).status_code == 200
        return client

    return join_and_follow


@pytest.fixture
def amara(lecture, follow) -> Client:
    return follow("Amara")


@pytest.fixture
def show(room, signed_in):
    """show(slide) → the HTML that the class gets when the console goes to that slide."""

    def show_slide(slide: str, **view: str) -> str:
        lecture = room.lectures.latest("pk")
        assert control(signed_in, room, f"lectures/{lecture.pk}/show/", step=slide, slide=slide, **view) == ""
        lecture.refresh_from_db()
        return lecture.slide_html

    return show_slide


def answer(client: Client, lecture: Lecture, question: str, choice: object) -> str:
    return client.post(f"{lecture.url}answers/", {"question": question, "choice": choice}).text


def find_choice(lesson, *, is_right: bool) -> int:
    return [choice.is_right for choice in lesson.quizzes[0].choices].index(is_right)


async def open_cluster(client: Client, lecture: Lecture, name: str):
    socket = await open_socket(f"{lecture.socket_prefix}{name}/", client)
    await socket.send_json_to({"do": "hello", "since": None})
    await receive_kind(socket, "projection")
    return socket


async def assert_refused(client: Client, path: str) -> None:
    socket = await open_socket(path, client)
    assert await close_code(socket) == GONE
    await socket.disconnect()


# Slides


@pytest.mark.parametrize(
    ("asked", "revealed", "solution"),
    [("predict", "result", "A bound pod stays bound."), ("quiz-why-odd", "answer-why-odd", "is three.")],
)
def test_nothing_gives_the_answer_away_before_the_reveal(
    room, lecture, amara, show, signed_in, choice_lesson, asked, revealed, solution
):
    answer(amara, lecture, "predict", RIGHT)
    answer(amara, lecture, QUIZ, find_choice(choice_lesson, is_right=True))
    lectures.save_results(lecture.pk, measured=MEASURED)

    def read_screens(slide: str) -> list[str]:
        return [show(slide), amara.get(lecture.url).text, read_page(signed_in, room, "projector/")]

    for screen in read_screens(asked):
        assert [text for text in (solution, "is-true", "tally-right", "<b>Right.") if text in screen] == []
    slide, page, projector = read_screens(revealed)
    assert all(solution in screen and "<b>1 of 1</b>" in screen for screen in (slide, page, projector))
    assert page.count("<b>Right.</b>") == 1, "the other question is not revealed yet"
    assert "Amara" not in slide + projector


def test_lesson_page_withholds_a_quiz_until_its_reveal(lecture, amara, show, choice_lesson):
    answer(amara, lecture, QUIZ, find_choice(choice_lesson, is_right=False))
    amara.post(f"{choice_lesson.url}answer/why-odd/", {"choice": find_choice(choice_lesson, is_right=True)})

    assert "Not quite." not in amara.get(choice_lesson.url).text and QuizAnswer.objects.get().tries == 1
    show("answer-why-odd")
    assert "Not quite." in amara.get(choice_lesson.url).text


def test_reveal_closes_the_prediction_and_excuses_only_latecomers(
    room, lecture, amara, follow, show, choice_lesson
):
    answer(follow("Birk"), lecture, "predict", WRONG)
    show("result")

    for client in (amara, follow("Chidi")):
        client.post(f"{choice_lesson.url}predict/", {"choice": RIGHT})
    lectures.save_results(lecture.pk, measured=MEASURED, is_passed=True)
    credits.give_due()

    assert Prediction.objects.get().misconception, "only the wrong guess is stored, and Insights has it"
    assign(classroom=room, by=None, lesson=choice_lesson.number)
    points = {score.membership.nickname: score.points for [score] in scores_of(room).rows.values()}
    assert points["Amara"] < points["Chidi"] < points["Birk"]


def test_results_on_the_projector_close_the_prediction(room, join, signed_in, choice_lesson):
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=False)
    work = {"owner": join(room, "Amara").session["owner"], "lesson": choice_lesson}
    progress.open_lesson(**work)

    control(signed_in, room, "projector/show/", projector="results")

    with pytest.raises(progress.PredictionClosed):
        progress.commit_prediction(**work, choice=RIGHT)
    assert LessonProgress.objects.get().prediction_excused


def test_sources_do_not_answer_an_open_prediction(amara, choice_lesson):
    def count_warnings() -> int:
        return amara.get("/sources/").text.count("They can give away")

    before = count_warnings()
    assert "Further reading" not in amara.get(choice_lesson.url).text

    amara.post(f"{choice_lesson.url}predict/", {"choice": RIGHT})

    assert "Further reading" in amara.get(choice_lesson.url).text and count_warnings() == before - 1


def test_console_and_projector_count_only_followers(
    room, lecture, amara, join, show, signed_in, choice_lesson
):
    progress.commit_prediction(owner=join(room, "Birk").session["owner"], lesson=choice_lesson, choice=WRONG)
    show("predict")
    answer(amara, lecture, "predict", WRONG)

    assert "1 answered. Only you see this" in read_page(signed_in, room)
    assert "1 of 2 have answered" in read_page(signed_in, room, "projector/")


def test_slide_is_validated_escaped_and_fixed_after_the_end(room, lecture, show, signed_in):
    for invalid in ({"slide": "nothing"}, {"scene": "nothing"}, {"step": '"><xss>'}, {"message": "x" * 501}):
        fields = {"step": "end", "slide": "end"} | invalid
        assert control(signed_in, room, f"lectures/{lecture.pk}/show/", **fields)

    html = show("part-1", message="<xss>", output="<xss>", focus='"><xss>')
    live.end(classroom=room)

    assert html.count("&lt;xss&gt;") == 3 and "<xss>" not in html
    assert show("end") == html


def test_every_slide_of_the_course_can_be_shown(room, settings):
    del settings.LESSON_CONTENT
    lecture = room.lectures.create(session=room.sessions.create())
    for lesson in filter(lectures.can_be_followed, catalogue.current().lessons):
        for slide in slides.list_slides(lesson):
            lecture.view = {"slide": slide}
            assert "<h2" in slides.render(lecture, lesson), (lesson.number, slide)


@with_sockets
async def test_page_gets_the_current_slide_and_each_later_one(lecture, amara, show):
    await sync_to_async(show)("predict")
    socket = await open_socket(f"{lecture.socket_prefix}slides/", amara)
    assert 'data-step="predict"' in await socket.receive_from(TIMEOUT)

    await sync_to_async(show)("end")

    assert 'data-step="end"' in await socket.receive_from(TIMEOUT)
    await socket.disconnect()


# Answers


def test_only_the_first_answer_counts(lecture, amara, choice_lesson):
    for prediction in (WRONG, RIGHT):
        answer(amara, lecture, "predict", prediction)
    for is_right in (False, True):
        answer(amara, lecture, QUIZ, find_choice(choice_lesson, is_right=is_right))

    assert Prediction.objects.get().choice == WRONG
    assert list(QuizAnswer.objects.values_list("is_right", "tries")) == [(False, 1)]


def test_invalid_answer_is_refused(lecture, amara):
    for question, choice in (("predict", "Nothing."), (QUIZ, 9), (QUIZ, ""), ("quiz/other", 0), ("", 0)):
        assert '<p class="error" role="alert">' in answer(amara, lecture, question, choice)

    assert not Prediction.objects.exists() and not QuizAnswer.objects.exists()


@pytest.mark.parametrize("event", ["reveal", "end"])
def test_late_answer_is_refused(room, lecture, amara, show, event):
    if event == "end":
        live.end(classroom=room)
    else:
        for slide in ("result", "answer-why-odd", "predict"):  # going back opens nothing again
            show(slide)

    assert "too late" in answer(amara, lecture, "predict", RIGHT)
    assert "too late" in answer(amara, lecture, QUIZ, 0)
    assert not Prediction.objects.exists() and not QuizAnswer.objects.exists()


# Rights


@with_sockets
async def test_follower_cannot_change_the_cluster(lecture, amara):
    socket = await open_cluster(amara, lecture, "cluster")

    await socket.send_json_to(CUT)
    assert "You are watching" in (await receive_kind(socket, "error"))["message"]
    await socket.send_json_to({"do": "why", "of": "nodes/worker-1"})
    assert "Raise a hand" in (await receive_kind(socket, "error"))["message"]

    await socket.disconnect()


@with_sockets
async def test_removed_member_gets_nothing_more(room, lecture, amara):
    sockets = [await open_socket(f"{lecture.socket_prefix}slides/", amara)]
    await sockets[0].receive_from(TIMEOUT)
    sockets.append(await open_cluster(amara, lecture, "cluster"))
    owner = (await room.memberships.aget()).learner_id

    await sync_to_async(classes.leave)(owner=owner, classroom_id=room.pk, is_removed=True)

    for socket in sockets:
        await close_code(socket)
        await socket.disconnect()
    for name in ("slides", "cluster"):
        await assert_refused(amara, f"{lecture.socket_prefix}{name}/")
    for url in (lecture.url, f"{lecture.url}answers/"):
        assert (await sync_to_async(amara.get)(url)).status_code == 404


def test_member_of_another_group_is_led_to_the_lesson(room, join, choice_lesson):
    birk = join(room, "Birk")
    room.memberships.update(group="B")
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=True, group="A")

    assert birk.get(room.lectures.get().url)["Location"] == choice_lesson.url
    assert not Attendance.objects.exists(), "without which the sockets and the answers are refused"


@with_sockets
async def test_lecture_of_another_class_cannot_be_reached_through_ones_own(
    room, other_room, signed_in, choice_lesson
):
    await as_view(live.teach, classroom=other_room, lesson=choice_lesson, is_lecture=True)
    path = f"classes/{room.pk}/lectures/{(await Lecture.objects.aget()).pk}/"

    for name in ("slides", "cluster", "console"):
        await assert_refused(signed_in, f"/ws/{path}{name}/")
    assert (await sync_to_async(signed_in.get)(f"/teach/{path}steps/")).status_code == 404
    assert (await sync_to_async(signed_in.post)(f"/teach/{path}show/")).status_code == 404


@with_sockets
async def test_no_console_can_change_the_cluster_of_an_ended_lecture(room, lecture, signed_in):
    """After "Start over", learners could no longer continue from it."""
    console = await open_cluster(signed_in, lecture, "console")

    await as_view(live.end, classroom=room)

    await close_code(console)
    await console.disconnect()
    await assert_refused(signed_in, f"{lecture.socket_prefix}console/")


# Credit, and working alone afterwards


@with_sockets
async def test_followers_get_the_results_and_continue_in_a_copy(
    room, lecture, amara, follow, join, signed_in, choice_lesson
):
    slow, absent = await sync_to_async(follow)("Slow"), await sync_to_async(join)(room, "Absent")
    console = await open_cluster(signed_in, lecture, "console")
    await console.send_json_to({"do": "kubectl", "line": "kubectl get nodes"})
    await receive_kind(console, "printed")
    await sync_to_async(answer)(amara, lecture, "predict", RIGHT)  # looking has closed nothing

    await console.send_json_to(CUT)
    await until(Lecture.objects.filter(has_acted=True, is_passed=True, cards__isnull=False).exists)
    assert "too late" in await sync_to_async(answer)(slow, lecture, "predict", RIGHT)
    await as_view(live.teach, classroom=room, lesson=choice_lesson, is_lecture=False)
    await console.disconnect()
    await sync_to_async(credits.give_due)()

    assert (await Prediction.objects.aget()).is_right
    assert {mark async for mark in Mark.objects.values_list("learner__nickname", "kind")} == {
        ("Amara", "predicted"),
        ("Amara", "checked"),
        ("Slow", "checked"),
    }
    assert await TaskPass.objects.filter(with_class=True).acount() == 2
    assert not await Attendance.objects.filter(is_credit_due=True).aexists()
    assert "A bound pod stays bound." in (await sync_to_async(amara.get)(choice_lesson.url)).text
    assert "in a lecture" in await sync_to_async(read_page)(signed_in, room, "gradebook-details.csv")
    for client, has_power in ((amara, False), (absent, True)):
        socket, projection = await open_lesson(client, choice_lesson)
        await socket.disconnect()
        assert projection["tables"]["machines"]["worker-1"]["power"] is has_power
        assert (projection["rights"], projection["sandbox"] != str(lecture.sandbox)) == ("drive", True)


def give_command(sandbox_id: UUID, line: str) -> None:
    store.append(sandbox_id, store.load(sandbox_id).branches["A"], 31 * SECOND, line)


@pytest.mark.parametrize(
    ("in_lecture", "own", "afterwards"),
    [
        (CUT_LINE, "kubectl get pods", CUT_LINE),
        (CUT_LINE, "kubectl cordon worker-2", "kubectl cordon worker-2"),
        ("kubectl get nodes", "kubectl get pods", "kubectl get pods"),  # the instructor has undone the change
    ],
)
def test_only_a_changed_cluster_replaces_an_unchanged_one_and_only_once(
    room, lecture, amara, choice_lesson, in_lecture, own, afterwards
):
    owner = amara.session["owner"]
    give_command(sandboxes.get_or_create_for_lesson(owner, choice_lesson.number, "x", {}).id, own)
    give_command(lecture.sandbox, in_lecture)
    Lecture.objects.update(has_acted=True)
    live.end(classroom=room)

    lectures.hand_over(owner=owner, lesson=choice_lesson)
    first = SandboxRecord.objects.get(owner=owner)
    lectures.hand_over(owner=owner, lesson=choice_lesson)

    assert SandboxRecord.objects.get(owner=owner) == first
    assert TapeLine.objects.get(branch__sandbox=first).line == afterwards


@pytest.mark.parametrize("has_own_change", [False, True])
def test_unchanged_copy_is_renewed_after_the_class_has_followed_again(
    room, lecture, amara, choice_lesson, has_own_change
):
    owner, lines = amara.session["owner"], [CUT_LINE, "kubectl cordon worker-2"]
    Lecture.objects.update(has_acted=True)
    for line in lines:
        live.teach(classroom=room, lesson=choice_lesson, is_lecture=True)
        give_command(lecture.sandbox, line)
        live.teach(classroom=room, lesson=choice_lesson, is_lecture=False)
        lectures.hand_over(owner=owner, lesson=choice_lesson)
        copy = SandboxRecord.objects.get(owner=owner)
        if has_own_change and line == CUT_LINE:
            give_command(copy.id, "kubectl cordon worker-1")

    last = TapeLine.objects.filter(branch__sandbox=copy).last()
    assert last.line == ("kubectl cordon worker-1" if has_own_change else lines[-1])


def test_tour_has_no_cluster_and_counts_at_its_end(room, follow, show, signed_in, settings):
    del settings.LESSON_CONTENT
    lesson = next(lesson for lesson in catalogue.current().lessons if lesson.form == "tour")
    live.teach(classroom=room, lesson=lesson, is_lecture=True)
    follow("Amara")

    def is_done_after(slide: str) -> bool:
        assert "data-tour=" in show(slide)
        credits.give_due()
        return any(block["is_done"] for block in LessonProgress.objects.get().blocks.values())

    assert 'id="tour-2"' in read_page(signed_in, room)
    assert [is_done_after("tour-2"), is_done_after("end")] == [False, True]
    assert not SandboxRecord.objects.exists()


def test_lesson_page_does_not_wait_for_the_credit_that_is_due(lecture, amara, choice_lesson):
    lectures.save_results(lecture.pk, is_passed=True)

    amara.get(choice_lesson.url)

    assert TaskPass.objects.exists()


def test_merged_learner_keeps_the_credit_that_is_due(room, lecture, amara, join):
    source, target = amara.session["owner"], join(room, "Amara again").session["owner"]
    lectures.save_results(lecture.pk, is_passed=True)

    merging.merge(source=source, target=target)
    credits.give_due()

    assert TaskPass.objects.get().learner_id == target


@pytest.mark.parametrize("deleted", ["session", "class"])
def test_cluster_stays_in_the_summary_until_it_is_deleted(room, lecture, amara, signed_in, deleted):
    live.end(classroom=room)
    assert "1 followed 0.1 One choice." in read_page(signed_in, room, f"sessions/{lecture.session_id}/")
    assert signed_in.get(f"/sandboxes/{lecture.sandbox}/").status_code == 200
    assert amara.get(f"/sandboxes/{lecture.sandbox}/").status_code == 404

    if deleted == "session":
        control(signed_in, room, f"sessions/{lecture.session_id}/remove/")
    else:
        team.end(classroom=room)

    assert not SandboxRecord.objects.exists()
