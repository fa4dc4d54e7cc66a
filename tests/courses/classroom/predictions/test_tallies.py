"""The predictions of a class that works alone: their chart, their results, and the projector."""

import pytest

from courses.classroom import classes, live
from courses.classroom.predictions.distribution import COLUMNS, WIDTH, choice_chart, column_size, histogram
from courses.classroom.predictions.tallies import tally_prediction
from courses.learning import progress
from tests.courses.classroom.class_state import control, read_page, save_measurements

pytestmark = pytest.mark.django_db


def add_predictions(room, lesson, answers: list[dict]) -> list[str]:
    """A learner for each answer, who committed it."""
    owners = [f"{number:032x}" for number in range(len(answers))]
    for owner, answer in zip(owners, answers, strict=True):
        classes.join(owner=owner, code=room.join_code, nickname=f"learner {owner[-3:]}")
        progress.commit_prediction(owner=owner, lesson=lesson, **answer)
    return owners


@pytest.mark.parametrize(("span", "size"), [(1, 1), (10, 1), (11, 2), (400, 50), (480, 50), (10_000, 1000)])
def test_histogram_has_few_columns_of_round_size(span, size):
    assert column_size(span) == size
    assert span / column_size(span) <= COLUMNS


def test_every_answer_is_counted_in_its_column():
    drawn = histogram([0, 30, 50, 99, 100, 400], smallest=0, largest=400)

    counts = {column.first: column.count for column in drawn.columns}
    assert {first: count for first, count in counts.items() if count} == {0: 2, 50: 2, 100: 1, 400: 1}
    assert sum(counts.values()) == drawn.whole == 6
    assert all(column.x >= 0 and column.x + column.width <= WIDTH for column in drawn.columns)
    assert (drawn.true_x, drawn.near) == (None, None)


def test_measured_value_is_placed_on_scale():
    drawn = histogram([300, 350], smallest=0, largest=400, true=353.4, within_percent=10)

    ticks = {message: x for x, message in drawn.ticks}
    assert ticks[350] < drawn.true_x < ticks[400]
    assert [column.first for column in drawn.columns if column.is_true] == [350]
    assert drawn.near[0] < drawn.true_x < drawn.near[0] + drawn.near[1]


def test_no_answer_draws_no_column():
    drawn = histogram([], smallest=0, largest=400)

    assert all(column.height == 0 for column in drawn.columns)


def test_choices_of_a_question_keep_their_order():
    drawn = choice_chart(["red", "green"], [1, 1, 0], right=1)

    assert [(bar.message, bar.count, bar.is_true) for bar in drawn.bars] == [
        ("red", 1, False),
        ("green", 2, True),
    ]


def test_result_is_the_median_of_what_the_clusters_measured(room, number_lesson):
    answers = [{"number": number} for number in (350, 340, 50, 0)]
    owners = add_predictions(room, number_lesson, answers)
    for owner, value in zip(owners, (353.4, 354.0, 352.0), strict=False):
        save_measurements(owner, number_lesson, number=value)

    [number] = tally_prediction(lesson=number_lesson, members=room.live_members)

    assert (number.truth, number.right, number.judged) == ("353.4 s", 2, 3)
    assert number.misconceptions == [("only-the-grace", 1)]


def test_shapes_are_counted_beside_those_that_the_clusters_measured(room, shape_lesson):
    owners = add_predictions(room, shape_lesson, [{"shape": "machines/cp-1"}] * 4)
    for owner in owners[:3]:
        save_measurements(owner, shape_lesson, shape="components/worker-1/kubelet")

    [shape] = tally_prediction(lesson=shape_lesson, members=room.live_members)

    assert (shape.truth, shape.right, shape.judged) == ("kubelet of worker-1", 0, 3)
    assert [(bar.message, bar.count, bar.was) for bar in shape.distribution.bars] == [
        ("cp-1", 4, 0),
        ("kubelet of worker-1", 0, 3),
    ]


@pytest.mark.parametrize(("is_confirmed", "marked"), [(True, ["New pods replace them."]), (False, [])])
def test_right_choice_is_marked_only_if_clusters_confirm_it(room, choice_lesson, is_confirmed, marked):
    (owner,) = add_predictions(room, choice_lesson, [{"choice": "The pods move."}])
    save_measurements(owner, choice_lesson, choice=is_confirmed)

    (tally,) = tally_prediction(choice_lesson, room.live_members)

    assert [bar.message for bar in tally.distribution.bars if bar.is_true] == marked
    assert tally.misconceptions == [("pods-move", 1)]


def test_other_classes_and_groups_are_not_counted(room, other_room, choice_lesson):
    add_predictions(other_room, choice_lesson, [{"choice": "The pods move."}])
    other_room.memberships.update(group="B")
    other_room.live_group = "A"

    for classroom in (room, other_room):
        assert tally_prediction(choice_lesson, classroom.live_members)[0].distribution.whole == 0


def test_projector_shows_votes_and_results_only_when_asked_and_no_names(room, signed_in, number_lesson):
    live.teach(classroom=room, lesson=number_lesson, is_lecture=False)
    (owner,) = add_predictions(room, number_lesson, [{"number": 350}])
    save_measurements(owner, number_lesson, number=353.4)
    pages = []

    for shown in ("join", "votes", "results"):
        control(signed_in, room, "projector/show/", projector=shown)
        pages.append(read_page(signed_in, room, "projector/"))

    assert ["How many seconds?" in page for page in pages] == [False, True, True]
    for result in ("353.4", "is-true", "Right:"):
        assert [result in page for page in pages] == [False, False, True]
    assert "learner 000" not in "".join(pages)
