"""The prediction board shows the distribution first, and the result only after the reveal."""

from dataclasses import replace

import pytest
from django.test import Client
from django.utils import translation

from courses.classroom import classes
from courses.classroom.predictions import boards
from courses.classroom.predictions.distribution import COLUMNS, WIDTH, choice_chart, column_size, histogram
from courses.classroom.projector import content
from courses.errors import Refused
from courses.learning import progress
from courses.models import Board, Classroom, Membership
from tests.courses.classroom.class_state import save_measurements

pytestmark = pytest.mark.django_db


def add_predictions(room, lesson, answers: list[dict]) -> list[str]:
    """A learner for each answer, who committed it."""
    owners = [f"{number:032x}" for number in range(len(answers))]
    for owner, answer in zip(owners, answers, strict=True):
        classes.join(owner=owner, code=room.join_code, nickname=f"learner {owner[-3:]}")
        progress.commit_prediction(owner=owner, lesson=lesson, **answer)
    return owners


def shown(room, lesson) -> boards.BoardView:
    return boards.board_view(room, lesson, boards.open_board(room.pk))


# The drawing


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


def test_tall_histogram_has_same_counts():
    drawn = histogram([0, 30, 50], smallest=0, largest=400, true=353.4, within_percent=10)

    assert [column.count for column in drawn.tall.columns] == [column.count for column in drawn.columns]
    assert drawn.tall.columns[0].height > drawn.columns[0].height
    assert drawn.tall.columns[0].y == drawn.columns[0].y == 34
    assert (drawn.tall.true_x, drawn.tall.near) == (drawn.true_x, drawn.near)


def test_measured_value_is_placed_on_scale():
    drawn = histogram([300, 350], smallest=0, largest=400, true=353.4, within_percent=10)

    ticks = {message: x for x, message in drawn.ticks}
    assert ticks[350] < drawn.true_x < ticks[400]
    assert [column.first for column in drawn.columns if column.is_true] == [350]
    assert drawn.near[0] < drawn.true_x < drawn.near[0] + drawn.near[1]


def test_distribution_has_statistics_before_reveal(room, number_lesson):
    answers = [{"number": number, "shape": "machines/cp-1"} for number in (0, 50, 350)]
    add_predictions(room, number_lesson, answers)
    row = boards.show_votes(classroom=room, lesson=number_lesson)

    figures = [figure for figure, _label in boards.projector_context(room, row)["figures"]]

    assert figures == ["3 of 3", "50 s", "0 – 350 s"]


def test_the_projector_shows_no_votes_before_the_instructor_does(room, signed_in, choice_lesson):
    owners = add_predictions(room, choice_lesson, [{"choice": "The pods move."}] * 2)
    save_measurements(owners[0], choice_lesson, choice=True)
    url = f"/teach/classes/{room.pk}/projector/"
    pages = []
    for verb in ("show", "votes", "reveal"):
        post_to_board(signed_in, room, verb, choice_lesson)
        pages.append(signed_in.get(url).content.decode())

    assert all("The pods move" in page and "2 of 2" in page for page in pages)
    assert ['class="bar-drawn' in page for page in pages] == [False, True, True]
    assert ["what happened" in page for page in pages] == [False, False, True]


def test_no_answer_draws_no_column():
    drawn = histogram([], smallest=0, largest=400)

    assert all(column.height == 0 for column in drawn.columns)


def test_choices_of_a_question_keep_their_order():
    drawn = choice_chart(["red", "green"], [1, 1, 0], right=1)

    assert [(bar.message, bar.count, bar.is_true) for bar in drawn.bars] == [
        ("red", 1, False),
        ("green", 2, True),
    ]


# The board


def test_result_is_hidden_before_reveal(room, number_lesson):
    owners = add_predictions(
        room,
        number_lesson,
        [{"number": 350, "shape": "machines/cp-1"}, {"number": 50, "shape": "machines/cp-1"}],
    )
    save_measurements(owners[0], number_lesson, number=353.4, shape="machines/cp-1")
    boards.show(classroom=room, lesson=number_lesson)

    board = shown(room, number_lesson)

    assert (board.committed, board.members, board.misconceptions) == (2, 2, ())
    assert [(each.measured, each.near, each.truth) for each in board.asked] == [(0, 0, ""), (0, 0, "")]
    assert not any(bar.is_true for each in board.asked for bar in each.distribution.bars)


def test_reveal_is_refused_until_a_cluster_has_a_result(room, signed_in, choice_lesson):
    (owner,) = add_predictions(room, choice_lesson, [{"choice": "The pods move."}])

    with pytest.raises(Refused, match="No cluster has a result"):
        boards.reveal(classroom=room, lesson=choice_lesson)
    save_measurements(owner, choice_lesson, choice=True)

    assert boards.reveal(classroom=room, lesson=choice_lesson).revealed_at


def test_the_reveal_is_the_median_of_what_the_clusters_measured(room, number_lesson):
    owners = add_predictions(
        room,
        number_lesson,
        [{"number": number, "shape": "machines/cp-1"} for number in (350, 340, 50, 0)],
    )
    for owner, value in zip(owners, (353.4, 354.0, 352.0), strict=False):
        save_measurements(owner, number_lesson, number=value, shape="components/worker-1/kubelet")
    boards.reveal(classroom=room, lesson=number_lesson)

    number, shape = shown(room, number_lesson).asked

    assert (number.truth, number.near, number.measured) == ("353.4 s", 2, 3)
    assert (shape.truth, shape.near, shape.measured) == ("kubelet of worker-1", 0, 3)
    assert [(bar.message, bar.count, bar.was) for bar in shape.distribution.bars] == [
        ("cp-1", 4, 0),
        ("kubelet of worker-1", 0, 3),
    ]
    misconceptions = dict(shown(room, number_lesson).misconceptions)
    assert misconceptions.get("only-the-grace") == 1
    assert misconceptions.get("kubelets-are-machines") is None


def test_cached_board_uses_readers_decimal_separator(room, number_lesson, monkeypatch):
    monkeypatch.setattr(boards, "monotonic", lambda: 1.0)
    (owner,) = add_predictions(room, number_lesson, [{"number": 350, "shape": "machines/cp-1"}])
    save_measurements(owner, number_lesson, number=353.46, shape="machines/cp-1")
    boards.reveal(classroom=room, lesson=number_lesson)
    row = boards.open_board(room.pk)

    def told(language: str) -> str:
        with translation.override(language):
            return boards.cached_board_view(room, row).asked[0].truth

    assert [told("en"), told("de")] == ["353.5 s", "353,5 s"]


def test_choice_is_marked_true_if_clusters_confirm_it(room, choice_lesson):
    owners = add_predictions(
        room, choice_lesson, [{"choice": "New pods replace them."}, {"choice": "The pods move."}]
    )
    before = shown(room, choice_lesson).asked[0]
    for owner in owners:
        save_measurements(owner, choice_lesson, choice=True)
    boards.reveal(classroom=room, lesson=choice_lesson)

    after = shown(room, choice_lesson).asked[0]

    assert (before.truth, before.measured) == ("", 0)
    assert (after.truth, after.near, after.measured) == ("New pods replace them.", 1, 2)
    assert [bar.message for bar in after.distribution.bars if bar.is_true] == ["New pods replace them."]
    assert shown(room, choice_lesson).misconceptions == (("pods-move", 1),)


def test_other_classes_are_not_counted(room, other_room, choice_lesson):
    add_predictions(other_room, choice_lesson, [{"choice": "The pods move."}])
    boards.show(classroom=room, lesson=choice_lesson)

    assert (shown(room, choice_lesson).committed, shown(room, choice_lesson).members) == (0, 0)


def test_one_board_at_a_time_and_the_latest_is_shown(room, choice_lesson, number_lesson):
    first = boards.show(classroom=room, lesson=choice_lesson)
    second = boards.show(classroom=room, lesson=number_lesson)
    again = boards.show(classroom=room, lesson=number_lesson)

    assert second == again
    assert boards.open_board(room.pk) == second
    assert Board.objects.get(pk=first.pk).closed_at is not None
    boards.close(classroom=room)
    assert boards.open_board(room.pk) is None


def test_showing_board_again_replaces_join_code(room, choice_lesson):
    boards.show(classroom=room, lesson=choice_lesson)
    classes.show_join_code(classroom=room)
    before = content.current_content(Classroom.objects.get(pk=room.pk)).mode

    boards.show(classroom=room, lesson=choice_lesson)

    after = content.current_content(Classroom.objects.get(pk=room.pk)).mode
    assert (before, after) == (content.JOIN, content.BOARD)


def test_boards_per_class_are_limited(room, choice_lesson, monkeypatch):
    monkeypatch.setattr("courses.classroom.predictions.boards.BOARDS_MAX", 2)
    for _number in range(4):
        boards.show(classroom=room, lesson=choice_lesson)
        boards.close(classroom=room)

    assert Board.objects.count() == 2


# Pages


def post_to_board(client: Client, room, verb: str, lesson=None) -> None:
    data = {"lesson": lesson.number} if lesson else {}
    assert client.post(f"/teach/classes/{room.pk}/board/{verb}/", data).status_code == 302


def projector_html(client: Client, room) -> str:
    return client.get(f"/teach/classes/{room.pk}/projector/").content.decode()


def test_projector_shows_no_names_and_no_result_before_reveal(room, signed_in, number_lesson):
    owners = add_predictions(room, number_lesson, [{"number": 50, "shape": "machines/cp-1"}])
    save_measurements(owners[0], number_lesson, number=353.4, shape="machines/cp-1")
    post_to_board(signed_in, room, "show", number_lesson)
    before = projector_html(signed_in, room)
    post_to_board(signed_in, room, "reveal", number_lesson)
    after = projector_html(signed_in, room)
    post_to_board(signed_in, room, "close")

    assert "How many seconds?" in before
    assert "353.4" not in before
    assert "Only the grace" not in before
    assert "is-true" not in before
    assert "353.4" in after
    assert "Only the grace" in after
    assert "learner " not in before.replace("learners", "") + after.replace("learners", "")
    assert "How many seconds?" not in projector_html(signed_in, room)


def test_class_bar_shows_result_after_reveal(room, signed_in, join, choice_lesson):
    client = join(room, "Amara")
    owner = Membership.objects.get().learner_id
    progress.commit_prediction(owner=owner, lesson=choice_lesson, choice="The pods move.")
    save_measurements(owner, choice_lesson, choice=True)

    post_to_board(signed_in, room, "show", choice_lesson)
    before = client.get("/lessons/").content.decode()
    post_to_board(signed_in, room, "reveal", choice_lesson)
    after = client.get("/lessons/").content.decode()

    assert "1 of 1 submitted" in before
    assert "You said The pods move." in before
    assert "New pods replace them" not in before
    assert "The clusters showed: New pods replace them." in after
    assert "0 of 1 predicted this." in after


def test_console_offers_next_step_of_board(room, signed_in, choice_lesson):
    room.lesson = choice_lesson.number
    room.save()
    (owner,) = add_predictions(room, choice_lesson, [{"choice": "The pods move."}])
    save_measurements(owner, choice_lesson, choice=True)
    pages = [signed_in.get(f"/teach/classes/{room.pk}/").content.decode()]
    for verb in ("show", "votes", "reveal"):
        post_to_board(signed_in, room, verb, choice_lesson)
        pages.append(signed_in.get(f"/teach/classes/{room.pk}/").content.decode())

    assert ["Show the question" in page for page in pages] == [True, False, False, False]
    assert ["Show the votes" in page for page in pages] == [False, True, False, False]
    assert ["Reveal on all screens" in page for page in pages] == [True, True, True, False]
    assert ["Remove from all screens" in page for page in pages] == [False, True, True, True]


def test_only_instructors_can_show_board(room, other_room, signed_in, join, choice_lesson):
    for verb in ("show", "votes", "reveal", "close"):
        data = {"lesson": choice_lesson.number}
        assert signed_in.post(f"/teach/classes/{other_room.pk}/board/{verb}/", data).status_code == 404
        assert (
            join(room, f"Amara {verb}").post(f"/teach/classes/{room.pk}/board/{verb}/", data).status_code
            == 302
        )
        assert signed_in.get(f"/teach/classes/{room.pk}/board/{verb}/").status_code == 405
    assert not Board.objects.exists()


def test_unknown_lesson_is_refused(room, signed_in):
    signed_in.post(f"/teach/classes/{room.pk}/board/show/", {"lesson": "99.9"})

    assert not Board.objects.exists()


def test_a_lesson_without_a_question_is_refused(room, choice_lesson, monkeypatch):
    silent = replace(choice_lesson, parts=())
    with pytest.raises(Refused):
        boards.show(classroom=room, lesson=silent)


def test_join_screen_without_lesson_only_counts_learners(room, signed_in):
    url = f"/teach/classes/{room.pk}/projector/"
    without = signed_in.get(url).content.decode()
    room.lesson = "0.1"
    room.save()
    chosen = signed_in.get(url).content.decode()

    assert "The lesson has not started" in without
    assert "in the class" in without and "clusters open now" in without
    for of_lesson in ("are done with this lesson", 'class="bars"'):
        assert of_lesson not in without and of_lesson in chosen
