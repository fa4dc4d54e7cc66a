"""Assignments: an instructor assigns lessons, and learners see their due dates."""

from datetime import timedelta

import pytest
from django.utils import timezone

from courses.classroom import classes
from courses.errors import Refused
from courses.gradebook import assignments
from courses.learning import progress
from courses.models import Assignment, LessonProgress
from tests.support.markup import compact

pytestmark = pytest.mark.django_db


def assign(client, room, lesson: str, due: str = ""):
    return client.post(f"/teach/classes/{room.pk}/assignments/", {"lesson": lesson, "due": due})


def at(**ahead: float) -> str:
    return (timezone.localtime() + timedelta(**ahead)).strftime("%Y-%m-%dT%H:%M")


def test_learners_see_assignments(room, signed_in, join):
    learner = join(room, "Amara")

    assert assign(signed_in, room, "0.1", at(days=2)).status_code == 302

    for page in ("/lessons/", "/join/"):
        text = learner.get(page).content.decode()
        assert "Assigned lessons" in text
        assert "Monday course" in text and "UTC" in text


def test_other_classes_do_not_see_assignment(room, other_room, signed_in, join):
    stranger = join(other_room, "Birk")
    assign(signed_in, room, "0.1")

    assert "Assigned lessons" not in stranger.get("/lessons/").content.decode()


def test_assigning_again_changes_due_date(room, signed_in):
    assign(signed_in, room, "0.1", at(days=2))
    assign(signed_in, room, "0.1")

    assert Assignment.objects.get().due is None


@pytest.mark.parametrize(
    "due",
    [at(days=-1), at(days=1_000), "soon", "2026-13-45T00:00"],
    ids=["past", "far away", "no date", "no month"],  # all processes must name the tests alike
)
def test_invalid_due_date_is_refused(room, signed_in, due):
    response = assign(signed_in, room, "0.1", due)

    assert response.status_code == 400
    assert 'class="error"' in response.content.decode()
    assert not Assignment.objects.exists()


def test_only_written_lessons_can_be_assigned(room, signed_in):
    assert assign(signed_in, room, "9.9").status_code == 400


def test_withdrawn_assignment_disappears(room, signed_in):
    assign(signed_in, room, "0.1")

    signed_in.post(f"/teach/classes/{room.pk}/assignments/take-back/", {"lesson": "0.1"})

    assert not Assignment.objects.exists()


def test_assignments_per_class_are_limited(room, instructor, choice_lesson, monkeypatch):
    monkeypatch.setattr(assignments, "ASSIGNMENTS_MAX", 1)
    Assignment.objects.create(classroom=room, lesson="1.1")

    with pytest.raises(Refused):
        assignments.assign(classroom=room, lesson=choice_lesson, due=None, by=instructor)
    Assignment.objects.all().delete()
    assignments.assign(classroom=room, lesson=choice_lesson, due=None, by=instructor)
    assignments.assign(classroom=room, lesson=choice_lesson, due=None, by=instructor)  # the same one


def test_assignment_state_is_described(room, choice_lesson):
    owner = "a" * 32
    classes.join(owner=owner, code=room.join_code, nickname="Amara")
    row = Assignment.objects.create(classroom=room, lesson=choice_lesson.number)

    def message() -> str:
        [asked] = assignments.assigned_lessons(owner)
        return asked.message

    assert message() == "no due date"
    row.due = timezone.now() - timedelta(hours=3, minutes=1)
    row.save()
    assert message() == "was due 3 h 1 min ago; it still counts in full"
    progress.open_lesson(owner=owner, lesson=choice_lesson)
    LessonProgress.objects.update(finished=row.due + timedelta(minutes=7))
    assert message() == "done 7 min after it was due; it counts in full"
    LessonProgress.objects.update(finished=row.due - timedelta(minutes=7))
    assert message() == "done"


@pytest.mark.parametrize(("month", "zone"), [(1, "CET"), (7, "CEST")])
def test_due_time_uses_time_zone_of_its_own_day(room, signed_in, settings, month, zone):
    settings.TIME_ZONE = "Europe/Berlin"
    year = timezone.now().year + 1
    assign(signed_in, room, "0.1", f"{year}-{month:02}-15T23:59")

    page = signed_in.get(f"/teach/classes/{room.pk}/assignments/").content.decode()

    assert f"{year}, 23:59 {zone}<" in compact(page)
    assert "Europe/Berlin" in page
