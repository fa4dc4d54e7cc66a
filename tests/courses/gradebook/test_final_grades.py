"""Weights, dropped and excused scores, and who sees which final grade."""

import csv
from io import StringIO

import pytest
from django.utils import timezone

from courses.gradebook.final_grades import compute_final_grades, weight_of
from courses.gradebook.scores import scores_of
from courses.models import Assignment, ClassExam, ScoreChange
from courses.term import copies, schedule
from courses.term.assignments import assign

pytestmark = pytest.mark.django_db
WEIGHTS = {"lesson": 20, "exercise": 10, "exam": 70}


@pytest.fixture
def browser(room, join):
    return join(room, "Amara")


@pytest.fixture
def amara(room, browser):
    """She has 9 of 10 and 12 of 40 in lessons, no score in an exercise, and 25 of 50 in an exam."""
    member = room.memberships.get()
    room.assignments.create(exercise="node-not-ready")
    for points, fields in (
        (9, {"lesson": "0.1"}),
        (12, {"lesson": "1.1", "points": 40}),
        (25, {"title": "Midterm", "points": 50}),
    ):
        assignment = assign(classroom=room, by=None, **fields)
        ScoreChange.objects.create(membership=member, assignment=assignment, points=points)
    ClassExam.objects.create(assignment=assignment)
    return member


def set_weights(client, room, **fields):
    response = client.post(f"/teach/classes/{room.pk}/gradebook/weights/", fields)
    room.refresh_from_db()
    return response


def grade_of(member) -> float:
    return compute_final_grades(scores_of(member.classroom))[member.pk]


@pytest.mark.parametrize(
    ("weights", "drops", "expected"),
    [
        ({}, {}, 46 / 100),
        (WEIGHTS, {}, (20 * 0.42 + 70 * 0.5) / 90),
        (WEIGHTS, {"lesson": 1}, (20 * 0.9 + 70 * 0.5) / 90),
        (WEIGHTS, {"lesson": 5, "exam": 1}, (20 * 0.9 + 70 * 0.5) / 90),
        ({"exercise": 100}, {}, None),
    ],
)
def test_final_grade_weighs_the_categories_that_have_a_score(amara, weights, drops, expected):
    amara.classroom.weights, amara.classroom.drops = weights, drops

    assert grade_of(amara) == pytest.approx(expected)


def test_assignments_share_the_weight_of_their_category_by_points(room, amara):
    assert weight_of(room.assignments.get(lesson="1.1")) is None
    room.weights = WEIGHTS
    assert weight_of(room.assignments.get(lesson="1.1")) == pytest.approx(0.16)


@pytest.mark.parametrize(
    ("fields", "reason"),
    [
        ({"lesson_weight": 30, "exam_weight": 60}, "add up to 90, not to 100"),
        ({"lesson_weight": -10, "exam_weight": 100}, "greater than or equal to 0"),
        ({"lesson_weight": "NaN"}, "Enter a whole number"),
        ({"lesson_drops": 1}, "Only a category with a weight"),
        ({"lesson_weight": 100, "lesson_drops": 2}, "At least one assignment must remain"),
    ],
)
def test_bad_weights_are_refused_and_change_nothing(room, amara, signed_in, fields, reason):
    set_weights(signed_in, room, exam_weight=100)

    response = set_weights(signed_in, room, **fields)

    assert response.status_code == 400 and reason in response.text
    assert (room.weights, room.drops) == ({"exam": 100}, {})


def test_learner_sees_the_calculation_without_an_unreleased_exam(room, amara, browser, signed_in):
    set_weights(signed_in, room, lesson_weight=30, exam_weight=70, lesson_drops=1)

    page = browser.get("/grades/").text
    assert "(30 × 90.0%) ÷ 30 = 90.0%" in page and "Dropped: 1.1" in page and "25 of 50" not in page

    ClassExam.objects.update(released_at=timezone.now())
    assert "(30 × 90.0% + 70 × 50.0%) ÷ 100 = 62.0%" in browser.get("/grades/").text


def test_export_has_the_final_grade_and_its_categories(room, amara, signed_in):
    set_weights(signed_in, room, lesson_weight=30, exam_weight=70)

    text = signed_in.get(f"/teach/classes/{room.pk}/gradebook.csv").content.decode("utf-8-sig")

    [row] = csv.DictReader(StringIO(text))
    assert [row[f"{name} (%)"] for name in ("Final grade", "Lessons", "Exams")] == ["47.6", "42.0", "50.0"]


def test_excused_work_is_left_out_until_it_is_restored(room, amara, browser, signed_in):
    Assignment.objects.filter(lesson="1.1").update(due_at=timezone.now())
    url = f"/teach/classes/{room.pk}/gradebook/change/?learner={amara.pk}&column=1.1"

    def list_to_do() -> list[str]:
        return [item.assignment.lesson for item in schedule.to_do_of(amara.learner_id).items]

    assert "Nothing was changed" in signed_in.post(url, {"excuse": 1}, follow=True).text
    assert ">excused</a>" in signed_in.post(url, {"excuse": 1, "reason": "In hospital"}, follow=True).text
    assert grade_of(amara) == pytest.approx(34 / 60)
    assert "In hospital" in browser.get("/grades/").text and "1.1" not in list_to_do()

    signed_in.post(url, {"restore": 1, "reason": "The wrong learner"})
    assert grade_of(amara) == pytest.approx(34 / 100) and "1.1" in list_to_do()


def test_copy_of_a_class_keeps_the_weights(room, instructor):
    room.weights, room.drops = WEIGHTS, {"lesson": 2}

    new = copies.copy_class(classroom=room, by=instructor, name="Spring", begins=None)

    new.refresh_from_db()
    assert (new.weights, new.drops) == (WEIGHTS, {"lesson": 2})
