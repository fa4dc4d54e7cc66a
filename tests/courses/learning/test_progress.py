"""Progress in lessons is saved once, graded by the server, and never credited twice."""

from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta

import pytest
from django.db import connection
from django.utils import timezone

from courses.learning import progress, reports
from courses.learning.chain_cards import first_mistake
from courses.learning.lesson_rows import LessonRows, progress_in, rows_of
from courses.models import ChainAttempt, LessonProgress, Mark, Prediction, QuizAnswer, Step, TaskPass
from courses.templatetags.lessons import own_answer
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.models import TapeLine
from k8sarch.sandbox.storage import store

OWNER = "a" * 32

pytestmark = pytest.mark.django_db


def choice_index(quiz, is_right: bool) -> int:
    return next(index for index, choice in enumerate(quiz.choices) if choice.is_right == is_right)


def step_of(lesson) -> Step:
    return Step(LessonProgress.objects.get(learner_id=OWNER, lesson=lesson.number).step)


def test_the_five_steps_follow_what_was_done(choice_lesson):
    quiz = choice_lesson.quizzes[0]
    steps = []

    progress.open_lesson(owner=OWNER, lesson=choice_lesson)
    steps.append(step_of(choice_lesson))
    progress.commit_prediction(owner=OWNER, lesson=choice_lesson, choice="The pods move.")
    steps.append(step_of(choice_lesson))
    progress.record_act(owner=OWNER, lesson=choice_lesson)
    steps.append(step_of(choice_lesson))
    progress.pass_task(owner=OWNER, lesson=choice_lesson, task="cut-it")
    steps.append(step_of(choice_lesson))
    progress.answer_quiz(owner=OWNER, lesson=choice_lesson, quiz=quiz, choice=choice_index(quiz, True))
    steps.append(step_of(choice_lesson))

    assert steps == [Step.PREDICT, Step.ACT, Step.WATCH, Step.EXPLAIN, Step.DONE]
    assert reports.strip_of(OWNER, choice_lesson).step == Step.DONE


def test_the_experiment_is_open_until_every_part_of_it_is_done(choice_lesson):
    progress.record_act(owner=OWNER, lesson=choice_lesson)
    half = reports.strip_of(OWNER, choice_lesson)
    progress.pass_task(owner=OWNER, lesson=choice_lesson, task="cut-it")
    whole = reports.strip_of(OWNER, choice_lesson)

    assert (half.step, half.is_passed) == (Step.WATCH, False)
    assert whole.step > Step.WATCH and whole.is_passed


def test_first_prediction_is_scored_and_later_one_is_kept(number_lesson):
    def read_score() -> tuple:
        score = reports.strip_of(OWNER, number_lesson).score
        return score.yours, score.later, score.is_right

    for number in (30, 200, 350):
        progress.commit_prediction(owner=OWNER, lesson=number_lesson, number=number)
    assert read_score() == ("30 s", "350 s", None)

    measured = {"number": {"value": 353.4, "begun": 0, "at": 1, "message": "it took long"}}
    progress.score_prediction(owner=OWNER, lesson=number_lesson, measured=measured)
    progress.commit_prediction(owner=OWNER, lesson=number_lesson, number=353)  # too late

    assert read_score() == ("30 s", "350 s", False)
    assert own_answer(reports.strip_of(OWNER, number_lesson).score) == "30 s, then 5 min 50 s"


@pytest.mark.parametrize(
    ("number", "is_right", "misconception"),
    [
        (350, True, ""),
        (388, True, ""),
        (389, False, ""),
        (319, True, ""),
        (52, False, "only-the-grace"),
        (0, False, "failover-is-instant"),
        (20, False, "failover-is-instant"),
        (30, False, "only-the-grace"),
        (200, False, ""),
        (240, False, ""),  # where the slider waits
    ],
)
def test_number_is_scored_by_measurement_and_names_misconception(
    number_lesson, number, is_right, misconception
):
    question = number_lesson.predict.question

    assert progress.grade(question, number, 353.4) == (is_right, misconception)


def test_shape_is_scored_by_measurement(shape_lesson):
    question = shape_lesson.predict.question

    assert progress.grade(question, "machines/cp-1", "machines/cp-1") == (True, "")
    assert progress.grade(question, "components/worker-1/kubelet", "machines/cp-1") == (
        False,
        "kubelets-are-machines",
    )


def test_prediction_is_scored_once_from_history(number_lesson):
    progress.commit_prediction(owner=OWNER, lesson=number_lesson, number=350)
    first = {"number": {"value": 353.4, "begun": 60, "at": 413, "message": "it took 353.4 s"}}
    forged = {"number": {"value": 1.0, "begun": 0, "at": 1, "message": "no"}}

    scored = progress.score_prediction(owner=OWNER, lesson=number_lesson, measured=first)
    again = progress.score_prediction(owner=OWNER, lesson=number_lesson, measured=forged)

    row = Prediction.objects.get()
    score = reports.strip_of(OWNER, number_lesson).score
    assert (scored, again) == (True, False)
    assert (row.is_right, row.measured["number"]["value"]) == (True, 353.4)
    assert (score.yours, score.true, score.is_right) == ("350 s", "353.4 s", True)


def test_stored_result_of_a_removed_question_still_counts(shape_lesson):
    progress.commit_prediction(owner=OWNER, lesson=shape_lesson, number=50, shape="machines/cp-1")
    Prediction.objects.update(measured={"number": {"is_right": False, "misconception": "only-the-grace"}})

    measured = {"shape": {"value": "machines/cp-1"}}
    progress.score_prediction(owner=OWNER, lesson=shape_lesson, measured=measured)

    row = Prediction.objects.get()
    score = reports.score_of(shape_lesson.predict.question, row)
    assert (score.yours, score.true, score.is_right) == ("cp-1", "cp-1", True)
    assert (row.is_right, row.misconception) == (False, "only-the-grace")


def test_acting_first_closes_prediction(choice_lesson):
    progress.record_act(owner=OWNER, lesson=choice_lesson)

    with pytest.raises(progress.PredictionClosed):
        progress.commit_prediction(owner=OWNER, lesson=choice_lesson, choice="The pods move.")

    strip = reports.strip_of(OWNER, choice_lesson)
    assert not Prediction.objects.exists()
    assert (strip.is_closed, strip.step, strip.marks) == (True, Step.WATCH, frozenset())


def test_any_command_on_tape_closes_prediction_even_after_starting_over(choice_lesson):
    record = sandboxes.get_or_create_for_lesson(OWNER, choice_lesson.number, "One choice", {"workers": 1})
    TapeLine.objects.create(
        branch=record.branches.get(), index=0, at=31_000_000, line="fault power_off machine=worker-1"
    )
    store.start_over(record.id)

    with pytest.raises(progress.PredictionClosed):
        progress.commit_prediction(owner=OWNER, lesson=choice_lesson, choice="The pods move.")

    assert not Prediction.objects.exists()


def test_read_only_commands_keep_prediction_open(choice_lesson):
    record = sandboxes.get_or_create_for_lesson(OWNER, choice_lesson.number, "One choice", {"workers": 1})
    looks = [
        "kubectl get pods -n shop",
        "kubectl -n shop get pods",
        "api 1 GET /api/v1/pods application/json null",
    ]
    for number, line in enumerate(looks):
        TapeLine.objects.create(branch=record.branches.get(), index=number, at=31_000_000 + number, line=line)

    assert progress.commit_prediction(owner=OWNER, lesson=choice_lesson, choice="The pods move.").is_new


def moment(at: int) -> dict:
    return {"at": at, "after": at}


# In the right order: 1, 2 or 3, the other of them, 4. The card 0 is wrong.
CARDS = [
    {"message": "The pod moved.", "because": ["It is new since ", moment(7), "."]},
    {"message": "You cut the power.", "moment": moment(1), "place": 0, "needs": []},
    {"message": "The list changed.", "moment": moment(2), "place": 1, "needs": [1]},
    {"message": "The container ended.", "moment": moment(3), "place": 2, "needs": [1]},
    {"message": "The request failed.", "moment": moment(4), "place": 3, "needs": [1, 2, 3]},
]


@pytest.mark.parametrize(
    ("order", "mistake"),
    [
        ([1, 2, 3, 4, 0], None),
        ([1, 3, 2, 4, 0], None),
        ([1, 2, 0, 4, 3], 0),
        ([1, 2, 4, 3, 0], 4),
        ([2, 1, 3, 4, 0], 2),
        ([0, 1, 2, 3, 4], 0),
    ],
)
def test_the_first_card_that_is_wrong_or_too_early_is_named(order, mistake):
    assert first_mistake(CARDS, order) == mistake


def check(lesson, *order: int) -> progress.Recorded | None:
    """Check the cards in that order."""
    question = ChainAttempt.objects.get().pk
    return progress.check_cards(owner=OWNER, lesson=lesson, question=question, order=order)


@pytest.fixture
def with_cards(choice_lesson):
    """The lesson, after the learner passed its task and answered its questions."""
    quiz = choice_lesson.quizzes[0]
    progress.record_act(owner=OWNER, lesson=choice_lesson)
    progress.pass_task(owner=OWNER, lesson=choice_lesson, task="cut-it", cards=CARDS)
    progress.answer_quiz(owner=OWNER, lesson=choice_lesson, quiz=quiz, choice=choice_index(quiz, True))
    return choice_lesson


def test_ordered_cards_and_quizzes_earn_explained_mark(with_cards):
    wrong = check(with_cards, 1, 2, 0, 4, 3)
    state = reports.strip_of(OWNER, with_cards).chain
    same = check(with_cards, 1, 2, 0, 4, 3)
    right = check(with_cards, 1, 3, 2, 4, 0)
    late = check(with_cards, 0, 1, 2, 3, 4)  # from a second tab

    assert (wrong.row.is_right, state.mistake, same.is_new) == (False, 0, False)
    assert [index for index, _ in state.answer] == [1, 2, 0, 4] and [i for i, _ in state.rest] == [3]
    assert (right.row.is_right, right.row.tries, late.is_new) == (True, 2, False)
    assert ChainAttempt.objects.get().order == [1, 3, 2, 4, 0]
    assert "explained" in reports.strip_of(OWNER, with_cards).marks


def test_the_solution_is_shown_after_two_tries_and_completes_the_step_but_not_the_mark(with_cards):
    check(with_cards, 0, 1, 2, 3, 4)
    early = progress.show_solution(owner=OWNER, lesson=with_cards)
    check(with_cards, 2, 1, 0, 3, 4)
    shown = progress.show_solution(owner=OWNER, lesson=with_cards)
    strip = reports.strip_of(OWNER, with_cards)

    assert (early, shown) == (False, True)
    assert strip.step > Step.EXPLAIN and "explained" not in strip.marks
    check(with_cards, 1, 2, 3, 4, 0)
    assert "explained" in reports.strip_of(OWNER, with_cards).marks


def test_quizzes_earn_explained_mark_without_cluster(choice_lesson):
    quiz = choice_lesson.quizzes[0]

    progress.answer_quiz(owner=OWNER, lesson=choice_lesson, quiz=quiz, choice=choice_index(quiz, True))

    assert reports.strip_of(OWNER, choice_lesson).marks == {"explained"}


@pytest.mark.parametrize("order", [[], [1, 2, 3, 4], [1, 1, 2, 3, 4], [1, 2, 3, 4, 5]])
def test_other_cards_than_those_of_the_question_are_not_checked(with_cards, order):
    assert check(with_cards, *order) is None
    assert ChainAttempt.objects.get().tries == 0


def test_an_answer_to_an_earlier_question_changes_nothing(with_cards):
    earlier = ChainAttempt.objects.get().pk
    ChainAttempt.objects.all().delete()
    ChainAttempt.objects.create(pk=earlier + 1, learner_id=OWNER, lesson=with_cards.number, cards=CARDS)

    late = progress.check_cards(owner=OWNER, lesson=with_cards, question=earlier, order=[0, 1, 2, 3, 4])

    assert late is None and ChainAttempt.objects.get().tries == 0


def test_saved_cards_are_not_replaced(with_cards):
    progress.pass_task(owner=OWNER, lesson=with_cards, task="cut-it", cards=CARDS[::-1])

    assert ChainAttempt.objects.get().cards == CARDS


def test_nobody_answers_or_scores_for_another(choice_lesson):
    other = "b" * 32
    progress.commit_prediction(owner=OWNER, lesson=choice_lesson, choice="The pods move.")
    progress.pass_task(owner=OWNER, lesson=choice_lesson, task="cut-it", cards=CARDS)
    question = ChainAttempt.objects.get().pk

    order = [1, 2, 3, 4, 0]
    assert progress.check_cards(owner=other, lesson=choice_lesson, question=question, order=order) is None
    assert not progress.score_prediction(
        owner=other,
        lesson=choice_lesson,
        measured={"choice": {"value": True, "begun": 1, "at": 2, "message": "x"}},
    )
    assert reports.strip_of(other, choice_lesson).marks == frozenset()
    assert Prediction.objects.get().measured == {}


def test_hints_open_in_order_after_viewing_their_target(choice_lesson):
    lesson = choice_lesson
    opened = [progress.open_hint(owner=OWNER, lesson=lesson) for _ in range(2)]
    early = reports.strip_of(OWNER, lesson).hints
    looks = [
        progress.record_viewed(owner=OWNER, lesson=lesson, of=of) for of in ("part:metrics", "part:timers")
    ]
    opened.append(progress.open_hint(owner=OWNER, lesson=lesson))
    looks.append(progress.record_viewed(owner=OWNER, lesson=lesson, of="machines/worker-2"))
    opened += [progress.open_hint(owner=OWNER, lesson=lesson) for _ in range(2)]

    assert opened == [True, False, True, True, False]
    assert looks == [False, True, True]
    assert (len(early.open), early.look, early.next_number, 0 < early.wait <= 60) == (
        1,
        "part:timers",
        2,
        True,
    )


def test_hint_opens_after_a_minute_without_viewing_target(choice_lesson):
    progress.open_hint(owner=OWNER, lesson=choice_lesson)
    LessonProgress.objects.update(hint_opened_at=timezone.now() - timedelta(seconds=61))

    assert progress.open_hint(owner=OWNER, lesson=choice_lesson)


def test_wrong_answer_names_misconception_until_corrected(choice_lesson):
    quiz = choice_lesson.quizzes[0]

    wrong = progress.answer_quiz(
        owner=OWNER, lesson=choice_lesson, quiz=quiz, choice=choice_index(quiz, False)
    )
    misconception = wrong.row.misconception
    right = progress.answer_quiz(
        owner=OWNER, lesson=choice_lesson, quiz=quiz, choice=choice_index(quiz, True)
    )
    late = progress.answer_quiz(
        owner=OWNER, lesson=choice_lesson, quiz=quiz, choice=choice_index(quiz, False)
    )

    assert misconception in {"more-is-safer", "even-is-illegal"}
    assert (right.row.is_right, right.row.misconception, right.row.tries) == (True, "", 2)
    assert (late.is_new, QuizAnswer.objects.get().is_right) == (False, True)


@pytest.mark.django_db(transaction=True)
def test_concurrent_answers_earn_each_mark_once(choice_lesson):
    quiz = choice_lesson.quizzes[0]
    verbs = [
        lambda: progress.commit_prediction(owner=OWNER, lesson=choice_lesson, choice="The pods move."),
        lambda: progress.pass_task(owner=OWNER, lesson=choice_lesson, task="cut-it"),
        lambda: progress.answer_quiz(
            owner=OWNER, lesson=choice_lesson, quiz=quiz, choice=choice_index(quiz, True)
        ),
    ]
    verbs[0]()

    def done(number: int) -> bool:
        try:
            return verbs[number % 3]().is_new
        finally:
            connection.close()

    with ThreadPoolExecutor(8) as pool:
        news = list(pool.map(done, range(50)))

    assert news.count(True) == 2
    assert sorted(Mark.objects.values_list("kind", flat=True)) == ["checked", "explained", "predicted"]
    assert step_of(choice_lesson) == Step.DONE


@pytest.mark.django_db(transaction=True)
def test_a_task_passed_by_many_sockets_at_once_is_passed_once(choice_lesson):
    def passed(_number: int) -> bool:
        try:
            return progress.pass_task(owner=OWNER, lesson=choice_lesson, task="cut-it").is_new
        finally:
            connection.close()

    with ThreadPoolExecutor(8) as pool:
        news = list(pool.map(passed, range(24)))

    assert news.count(True) == 1
    assert TaskPass.objects.count() == 1


def test_repeated_wrong_guess_is_no_progress(choice_lesson):
    quiz = choice_lesson.quizzes[0]

    def answered(is_right: bool) -> datetime:
        choice = choice_index(quiz, is_right)
        progress.answer_quiz(owner=OWNER, lesson=choice_lesson, quiz=quiz, choice=choice)
        return LessonProgress.objects.get().progressed_at

    first = answered(is_right=False)

    assert answered(is_right=False) == first
    assert answered(is_right=True) > first


def test_the_steps_read_each_table_once_and_only_the_own_rows(
    choice_lesson, number_lesson, django_assert_max_num_queries
):
    quiz = choice_lesson.quizzes[0]
    progress.commit_prediction(owner=OWNER, lesson=choice_lesson, choice="The pods move.")
    progress.pass_task(owner=OWNER, lesson=choice_lesson, task="cut-it")
    progress.answer_quiz(owner=OWNER, lesson=choice_lesson, quiz=quiz, choice=choice_index(quiz, True))

    with django_assert_max_num_queries(7):
        strip = reports.strip_of(OWNER, choice_lesson)
    assert strip.marks == reports.marks_of(OWNER)[choice_lesson.number]
    rows = rows_of(progress_in(OWNER, choice_lesson), choice_lesson)
    for row in (rows.progress, rows.prediction, rows.passes["cut-it"], rows.answers[quiz.name]):
        assert type(row).objects.values().get().items() <= vars(row).items()
    for owner, lesson in ((OWNER, number_lesson), ("b" * 32, choice_lesson)):
        opened = progress.open_lesson(owner=owner, lesson=lesson)
        assert rows_of(opened, lesson) == LessonRows(opened)
