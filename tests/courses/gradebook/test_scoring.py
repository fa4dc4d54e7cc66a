"""The rule of docs/reference/grading.md, changed scores, comments, and what learners see of them."""

from datetime import timedelta
from decimal import Decimal
from uuid import uuid4

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from courses import catalogue
from courses.accounts import merging
from courses.catalogue.point import points_in
from courses.classroom import team
from courses.gradebook.scores import scores_of
from courses.learning import challenges, points, progress
from courses.models import (
    Assignment,
    ClassExam,
    LessonProgress,
    Prediction,
    ScoreChange,
    ScoreComment,
    Submission,
    TaskPass,
)
from courses.practice import attempts
from courses.term.assignments import assign

pytestmark = pytest.mark.django_db
HOUR = timedelta(hours=1)
OTHER = "b" * 32


@pytest.fixture
def browser(room, join):
    return join(room, "Amara")


@pytest.fixture
def amara(room, browser):
    return room.memberships.get()


@pytest.fixture
def work(room, amara, choice_lesson):
    """The arguments for Amara's progress in an assigned lesson."""
    assign(classroom=room, by=None, lesson=choice_lesson.number)
    return {"owner": amara.learner_id, "lesson": choice_lesson}


@pytest.fixture
def real_lessons(settings):
    settings.LESSON_CONTENT = catalogue.CONTENT
    return catalogue.current().lessons


def score_of(member):
    [score] = scores_of(member.classroom).of_learner(member)
    return score


def answer(*outcomes: bool, owner, lesson) -> None:
    for quiz in lesson.quizzes:
        for is_right in outcomes:
            choice = [each.is_right for each in quiz.choices].index(is_right)
            progress.answer_quiz(owner=owner, lesson=lesson, quiz=quiz, choice=choice)


def post(client, member, action: str, column="0.1", **data) -> str:
    url = f"/teach/classes/{member.classroom_id}/gradebook/{action}/?learner={member.pk}&column={column}"
    return client.post(url, data, follow=True).text


@pytest.mark.parametrize(
    ("predicted", "answers", "expected"),
    [
        ("New pods replace them.", [True], "10"),
        ("The pods move.", [True], "10"),
        ("The pods move.", [False, False, True, True], "7.67"),
        ("New pods replace them.", [False, True], "7.67"),
    ],
)
def test_the_same_participation_earns_points_by_the_first_answers(amara, work, predicted, answers, expected):
    progress.commit_prediction(**work, choice=predicted)
    assert score_of(amara).correctness == 0
    progress.score_prediction(**work, measured={"choice": {"value": True}})
    progress.pass_task(**work, task="cut-it")
    answer(*answers, **work)

    assert (score_of(amara).participation, score_of(amara).points) == (1, Decimal(expected))


def test_every_form_of_lesson_goes_from_nothing_to_full_points(room, amara, real_lessons):
    for lesson in {each.form: each for each in real_lessons}.values():
        Assignment.objects.all().delete()
        assign(classroom=room, by=None, lesson=lesson.number, due_at=timezone.now())
        work = {"owner": amara.learner_id, "lesson": lesson}
        assert score_of(amara).points == 0

        if lesson.predict:
            Prediction.objects.create(learner=amara.learner, lesson=lesson.number, number=1)
        if lesson.task:
            progress.pass_task(**work, task=lesson.task.name)
        for block in lesson.blocks:
            progress.save_block(**work, block=block, tries=1, records=[(timezone.now().isoformat(), 120)])
        answer(True, **work)

        assert score_of(amara).points == 10 and score_of(amara).is_late, lesson.form


def test_only_late_steps_lose_points_and_an_extension_restores_them(amara, work):
    now = timezone.now()
    progress.commit_prediction(**work, choice="The pods move.")
    progress.pass_task(**work, task="cut-it")
    Prediction.objects.update(created_at=now - 31 * HOUR)
    TaskPass.objects.update(passed_at=now - 30 * HOUR)
    Assignment.objects.update(due_at=now - 30 * HOUR, late_penalty=25)
    assert score_of(amara).points == Decimal("6.67") and not score_of(amara).is_late

    answer(True, **work)
    assert (score_of(amara).points, score_of(amara).correctness) == (Decimal("8.33"), 1)
    Assignment.objects.update(late_days=1)
    assert score_of(amara).points == Decimal("6.67")
    amara.extensions.create(assignment=Assignment.objects.get(), due_at=now + HOUR)
    assert score_of(amara).points == 10 and not score_of(amara).is_late


def test_a_design_that_is_improved_late_keeps_its_earlier_score(room, amara, real_lessons):
    lesson, due = next(each for each in real_lessons if each.form == "challenge"), timezone.now() - 2 * HOUR
    assign(classroom=room, by=None, lesson=lesson.number, due_at=due, late_days=0, participation_percent=0)
    work = {"owner": amara.learner_id, "lesson": lesson, "block": challenges.challenge_of(lesson)}
    in_time, late = ((due - HOUR).isoformat(), 70), ((due + HOUR).isoformat(), 130)
    progress.save_block(**work, records=[in_time])
    before = score_of(amara)

    progress.save_block(**work, records=[in_time, late])

    assert (before.items[0].credit, score_of(amara).items[0].credit) == (0.7, 1)
    assert score_of(amara).points == before.points > 0


@pytest.mark.parametrize("questions", ["quizzes", "explain_blocks"])
@pytest.mark.parametrize(("is_wrong_first", "credit"), [(True, 0), (False, 1)])
def test_merging_another_browser_keeps_the_first_answer(
    room, amara, real_lessons, questions, is_wrong_first, credit
):
    lesson = next(each for each in real_lessons if getattr(each, questions))
    assign(classroom=room, by=None, lesson=lesson.number)
    for owner, is_right in ((amara.learner_id, not is_wrong_first), (OTHER, is_wrong_first)):
        work, among = {"owner": owner, "lesson": lesson}, ["machines/cp-1", "machines/worker-1"]
        answer(is_right, **work)
        for point in points_in(lesson):
            progress.save_block(**work, block=point, is_done=False, among=among, right=among[1:])
            points.answer(**work, point=point, shape=among[is_right])

    merging.merge(source=OTHER, target=amara.learner_id)

    credits = [item.credit for item in score_of(amara).items if item.is_done]
    assert credits == [credit]


def test_an_exercise_earns_less_after_a_solution(room, amara, real_lessons, signed_in):
    assignment = assign(classroom=room, by=None, exercise="node-not-ready")
    own = amara.learner.exercise_attempts
    attempt = own.create(exercise="node-not-ready", variant=0, hints=99)
    attempts.reveal_next_hint(attempt)
    attempts.take_next_variant(attempt)
    assert score_of(amara).points is None

    own.update(passed_at=timezone.now())
    assert score_of(amara).points == 3
    own.update(solved_at=timezone.now())
    assert score_of(amara).points == Decimal("6.5")
    assert "A solution was opened" in post(signed_in, amara, "comments", assignment.pk, message="Good")
    own.update(solved_at=attempt.solution_seen_at - HOUR)
    assert score_of(amara).points == 10


def test_an_exam_reaches_the_learner_only_on_release(room, amara, browser, instructor):
    assignment = assign(classroom=room, by=None, title="Final", points=97)
    exam = ClassExam.objects.create(assignment=assignment)
    exam.sittings.create(learner=amara.learner, ends_at=timezone.now(), share=0.75, is_collected=True)
    assert score_of(amara).points == Decimal("72.75")
    cell = {"membership": amara, "assignment": assignment}
    ScoreChange.objects.create(**cell, points="81.25", before="72.75", reason="Task 2 was unclear")
    ScoreComment.objects.create(**cell, text="Wrong node")

    def told() -> set[bool]:
        pages = [browser.get(url).getvalue().decode() for url in ("/grades/", "/me/export/")]
        return {secret in page for page in pages for secret in ("72.75", "81.25", "unclear", "Wrong node")}

    assert told() == {False}
    ClassExam.objects.update(released_at=timezone.now())
    assert told() == {True}


def test_a_changed_score_keeps_its_history(room, amara, work, browser, signed_in, instructor, join):
    post(signed_in, amara, "change", points="8.5", reason="<i>Oral</i>\r\ntest")
    answer(True, **work)
    assert score_of(amara).points == Decimal("8.5")
    post(signed_in, amara, "change", restore="1", points="3", reason="Wrong learner")
    assert score_of(amara).points == Decimal("2.5")
    instructor.delete()

    page = browser.get("/grades/").text
    assert "Set to 8.5" in page and "&lt;i&gt;Oral&lt;/i&gt; test" in page and page.count("<small>ines,") == 2
    assert "Wrong learner" not in join(room, "Birk").get("/grades/").text


def test_a_bad_change_is_refused(amara, work, signed_in, other_room, join):
    join(other_room, "Birk")
    stranger = other_room.memberships.get()
    stranger.classroom_id = amara.classroom_id
    valid = {"points": "1", "reason": "Oral test"}

    for wrong in (
        *({"points": each} for each in ("", "-1", "10.01", "NaN", "1e99")),
        *({"reason": " "}, {"restore": "1"}, {"column": "1.1"}),
    ):
        assert "Nothing was changed." in post(signed_in, amara, "change", **valid | wrong)
    assert "Nothing was changed." in post(signed_in, stranger, "change", **valid)
    assert not ScoreChange.objects.exists()


def test_the_learner_reads_a_comment(amara, work, browser, signed_in):
    post(signed_in, amara, "comments", message="Look here")

    comment = ScoreComment.objects.get()
    assert "Look here" in browser.get("/grades/").text
    assert "Look here" not in post(signed_in, amara, f"comments/{comment.pk}/delete")


def test_an_assistant_deletes_only_their_own_comments(room, amara, work, signed_in, other_instructor):
    team.set_role(classroom=room, user=other_instructor, is_assistant=True)
    assistant = Client()
    assistant.force_login(other_instructor, backend="django.contrib.auth.backends.ModelBackend")
    post(signed_in, amara, "comments", message="From the instructor")
    post(assistant, amara, "comments", message="From the assistant")
    comments = list(ScoreComment.objects.all())

    for comment in comments:
        post(assistant, amara, f"comments/{comment.pk}/delete")

    assert len(comments) == 2
    assert ScoreComment.objects.get().text == "From the instructor"


def test_own_points_give_no_open_question_away(work, browser):
    assert "Why three members" not in browser.get("/grades/").text
    answer(True, **work)
    assert "Why three members" in browser.get("/grades/").text


@pytest.mark.parametrize(
    ("predicted", "is_graded", "expected"),
    [
        ("The pods move.", True, "6.5"),
        ("The pods move.", False, "7.67"),
        ("New pods replace them.", False, "8.25"),
        ("", True, "5.5"),
        ("", False, "6.67"),
    ],
)
def test_work_from_when_predictions_were_graded_keeps_its_score(
    room, amara, work, predicted, is_graded, expected
):
    if predicted:
        progress.commit_prediction(**work, choice=predicted)
    progress.score_prediction(**work, measured={"choice": {"value": True}})
    progress.pass_task(**work, task="cut-it")
    answer(False, True, **work)
    room.grades_predictions = is_graded

    Prediction.objects.update(is_graded=True)
    LessonProgress.objects.update(is_skip_graded=True)

    assert score_of(amara).points == Decimal(expected)


def test_a_new_prediction_in_a_lesson_that_was_begun_earlier_is_not_graded(amara, work):
    progress.open_lesson(**work)
    LessonProgress.objects.update(is_skip_graded=True)

    progress.commit_prediction(**work, choice="The pods move.")
    progress.score_prediction(**work, measured={"choice": {"value": True}})
    progress.pass_task(**work, task="cut-it")
    answer(True, **work)

    assert score_of(amara).points == 10


@pytest.mark.parametrize(
    ("actors", "expected"),
    [("learner", "9"), ("learner class", "9"), ("class", "10"), ("class learner", "10")],
)
def test_a_skipped_prediction_is_excused_if_a_class_fault_came_first(amara, work, actors, expected):
    for actor in actors.split():
        progress.record_act(**work, by_learner=actor == "learner")
    progress.pass_task(**work, task="cut-it")
    answer(True, **work)

    assert score_of(amara).points == Decimal(expected)


def test_the_result_of_a_class_fault_closes_the_prediction(amara, work):
    progress.record_act(**work, by_learner=False)
    progress.score_prediction(**work, measured={"choice": {"value": True}})

    with pytest.raises(progress.PredictionClosed):
        progress.commit_prediction(**work, choice="New pods replace them.")


def test_a_lesson_with_points_says_that_the_first_answer_counts(work, browser):
    progress.commit_prediction(**work, choice="The pods move.")
    progress.pass_task(**work, task="cut-it")
    assert "Your first answer counts" in browser.get(work["lesson"].url).text
    Assignment.objects.update(points=0)
    assert "Your first answer counts" not in browser.get(work["lesson"].url).text


def test_an_assignment_with_a_changed_score_stays_but_can_lose_its_points(room, amara, work, signed_in):
    post(signed_in, amara, "change", points="8", reason="Oral test")

    url = reverse("courses:assignment", args=[room.pk, Assignment.objects.get().pk])
    assert "so it stays" in signed_in.post(url, {"unassign": ""}, follow=True).text
    Assignment.objects.update(points=0)

    assert score_of(amara).points == 0 and ScoreChange.objects.exists()


def test_a_comment_in_the_replay_of_an_exam_names_its_time(room, amara, signed_in, instructor):
    exam = ClassExam.objects.create(assignment=assign(classroom=room, by=None, title="Final"))
    sitting = exam.sittings.create(learner=amara.learner, ends_at=timezone.now(), share=1, is_collected=True)
    attempt = sitting.attempts.create(learner=amara.learner, exercise="node-not-ready", variant=0)
    source = Submission.objects.create(attempt=attempt, sandbox=uuid4(), tape={}).sandbox
    replay = amara.exam_replays.create(by=instructor, source=source, at=42_000_000, sandbox=uuid4())

    page = post(signed_in, amara, "comments", exam.assignment_id, message="Wrong node", replay=replay.pk)

    assert "Wrong node" in page and "42.0 s" in page and "Tasks and evidence" in page


def test_a_changed_score_keeps_its_share_of_the_points(amara, work, signed_in, browser):
    post(signed_in, amara, "change", points="8", reason="Oral test")

    for possible, expected in ((100, 80), (5, 4)):
        Assignment.objects.update(points=possible)
        assert score_of(amara).points == expected
    assert "worth 10 points then" in browser.get("/grades/").text


def test_merging_keeps_the_design_that_was_in_time(room, amara, real_lessons):
    lesson = next(each for each in real_lessons if each.form == "challenge")

    def design(owner: str, score: int) -> None:
        data = {"records": [(timezone.now().isoformat(), score)], "best": {"score": score}}
        progress.save_block(owner=owner, lesson=lesson, block=challenges.challenge_of(lesson), **data)

    design(amara.learner_id, 70)
    assign(classroom=room, by=None, lesson=lesson.number, due_at=timezone.now(), late_days=0)
    before = score_of(amara).points
    design(OTHER, 90)

    merging.merge(source=OTHER, target=amara.learner_id)

    assert score_of(amara).points == before > 0


def test_merging_keeps_both_extensions(room, amara, join):
    exam = assign(classroom=room, by=None, title="Final", due_at=timezone.now())
    join(room, "Twin")
    twin = room.memberships.get(nickname="Twin")
    exam.extensions.create(membership=twin, extra_minutes=20)
    exam.extensions.create(membership=amara, due_at=exam.due_at + HOUR)

    merging.merge(source=twin.learner_id, target=amara.learner_id)

    assert (score_of(amara).due_at, score_of(amara).dates.extra_minutes) == (exam.due_at + HOUR, 20)


def test_answering_the_quiz_before_the_cluster_opens_does_not_skip_the_cards(amara, work):
    progress.commit_prediction(**work, choice="The pods move.")
    answer(True, **work)
    progress.pass_task(**work, task="cut-it", cards=[])

    assert score_of(amara).points == Decimal("7.5")
