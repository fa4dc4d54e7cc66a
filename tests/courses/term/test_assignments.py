"""Assignments: an instructor assigns lessons, and learners see their due dates."""

from datetime import date, timedelta

import pytest
from django.utils import timezone

from courses import catalogue
from courses.classroom import classes
from courses.errors import Refused
from courses.learning import progress
from courses.models import Assignment, AuthoredExercise, LessonProgress
from courses.practice import authored
from courses.term import assignments, dates, schedule
from tests.support.exams import EXERCISE
from tests.support.markup import compact

pytestmark = pytest.mark.django_db
RULES = {"points": 10, "participation_percent": 30, "late_penalty": 0}


def assign(client, room, lesson: str | list[str], due: str = "", **more):
    return client.post(
        f"/teach/classes/{room.pk}/term/assign/", {**RULES, "lessons": lesson, "due_at": due, **more}
    )


def at(**ahead: float) -> str:
    return (timezone.localtime() + timedelta(**ahead)).strftime("%Y-%m-%dT%H:%M")


def test_learners_see_assignments(room, signed_in, join):
    learner = join(room, "Amara")

    assert assign(signed_in, room, "0.1", at(days=2)).status_code == 302

    for page in ("/lessons/", "/join/", "/class/term/"):
        text = learner.get(page).content.decode()
        assert "To do for your class" in text
        assert "Monday course" in text and "UTC" in text


def test_other_classes_do_not_see_assignment(room, other_room, signed_in, join):
    stranger = join(other_room, "Birk")
    assign(signed_in, room, "0.1")

    assert "To do for your class" not in stranger.get("/lessons/").content.decode()


def test_assigning_again_changes_due_date(room, signed_in):
    assign(signed_in, room, "0.1", at(days=2))
    assign(signed_in, room, "0.1")

    assert Assignment.objects.get().due_at is None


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

    signed_in.post(
        f"/teach/classes/{room.pk}/term/assignments/{Assignment.objects.get().pk}/", {"unassign": "on"}
    )

    assert not Assignment.objects.exists()


def test_assignments_per_class_are_limited(room, instructor, choice_lesson, monkeypatch):
    monkeypatch.setattr(assignments, "ASSIGNMENTS_MAX", 1)
    Assignment.objects.create(classroom=room, lesson="1.1")

    with pytest.raises(Refused):
        assignments.assign(classroom=room, lesson=choice_lesson.number, due_at=None, by=instructor)
    Assignment.objects.all().delete()
    assignments.assign(classroom=room, lesson=choice_lesson.number, due_at=None, by=instructor)
    assignments.assign(
        classroom=room, lesson=choice_lesson.number, due_at=None, by=instructor
    )  # the same one


def test_assignment_state_is_described(room, choice_lesson):
    owner = "a" * 32
    member = classes.join(owner=owner, code=room.join_code, nickname="Amara")
    row = Assignment.objects.create(classroom=room, lesson=choice_lesson.number)

    def message() -> str:
        [asked] = schedule.items_of(room, member)
        return asked.message

    assert message() == "no deadline"
    row.due_at = timezone.now() - timedelta(hours=3, minutes=1)
    row.save()
    assert message() == "was due 3 h 1 min ago; it still counts in full"
    Assignment.objects.update(late_penalty=10)
    assert message().endswith("it still counts 90%")
    Assignment.objects.update(late_days=0)
    assert message().endswith("it earns no more points")
    progress.open_lesson(owner=owner, lesson=choice_lesson)
    LessonProgress.objects.update(finished_at=row.due_at + timedelta(minutes=7))
    assert message() == "done 7 min after it was due"
    LessonProgress.objects.update(finished_at=row.due_at - timedelta(minutes=7))
    assert message() == "done"


@pytest.mark.parametrize(("month", "zone"), [(1, "CET"), (7, "CEST")])
def test_due_time_uses_time_zone_of_its_own_day(room, signed_in, settings, month, zone):
    settings.TIME_ZONE = "Europe/Berlin"
    year = timezone.now().year + 1
    assign(signed_in, room, "0.1", f"{year}-{month:02}-15T23:59")

    page = signed_in.get(f"/teach/classes/{room.pk}/term/").content.decode()

    assert f"{year}, 23:59 {zone}." in compact(page)
    assert "Europe/Berlin" in page


def test_many_are_assigned_at_once_or_not_at_all(room, signed_in, monkeypatch):
    week = room.weeks.create(title="Pods", points=7)
    with monkeypatch.context() as patch:
        patch.setattr(assignments, "ASSIGNMENTS_MAX", 1)
        assert assign(signed_in, room, ["0.1", "1.1"]).status_code == 400
    assert not Assignment.objects.exists()

    assign(signed_in, room, ["0.1", "1.1"], "ignored", week=week.pk)

    assert set(week.assignments.values_list("lesson", "points")) == {("0.1", 7), ("1.1", 7)}


def test_the_week_of_another_class_is_refused(room, other_room, signed_in):
    assert assign(signed_in, room, "0.1", week=other_room.weeks.create(title="Theirs").pk).status_code == 400


def test_work_that_starts_later_is_in_the_term_but_not_to_do(room, signed_in, join):
    assign(signed_in, room, "0.1", starts_at=at(days=2))

    page = join(room, "Amara").get("/class/term/").text

    assert "Nothing is open right now." in page and "starts later" in page


@pytest.mark.parametrize("month", [3, 10])
def test_a_time_at_which_the_clocks_change_is_refused(room, signed_in, month):
    signed_in.post(f"/teach/classes/{room.pk}/term/time-zone/", {"time_zone": "Europe/Berlin"})
    last = date(timezone.now().year + 1, month, 31)
    sunday = last - timedelta(days=last.isoweekday() % 7)

    assert "The clocks change" in assign(signed_in, room, "0.1", f"{sunday}T02:30").text


def test_deadline_at_23_59_lasts_until_midnight(room, signed_in):
    assign(signed_in, room, "0.1", f"{timezone.now().year + 1}-06-15T23:59", late_days=0)

    rule = dates.effective(room.assignments.get())
    last = rule.due_at.replace(second=59, microsecond=500_000)
    assert (rule.share_at(last), rule.share_at(last + timedelta(seconds=1))) == (1, 0)


def test_picker_assigns_built_in_and_own_exercises(
    room, signed_in, join, instructor, other_instructor, settings
):
    settings.LESSON_CONTENT = catalogue.CONTENT
    built_in = next(iter(authored.usable_by(instructor)))
    own, foreign = (AuthoredExercise.objects.create(author=each) for each in (instructor, other_instructor))
    for each in (own, foreign):
        each.versions.create(number=1, text=EXERCISE)
    learner, slugs = join(room, "Amara"), [own.slug, built_in]
    picker = compact(signed_in.get(f"/teach/classes/{room.pk}/term/assign/").text)
    assert all(f'name="exercises" value="{slug}"' in picker for slug in slugs) and foreign.slug not in picker
    assert assign(signed_in, room, [], exercises=[own.slug, foreign.slug]).status_code == 400
    assert learner.get(f"/practice/tasks/{own.slug}/").status_code == 404

    assert assign(signed_in, room, [], at(days=2), exercises=slugs).status_code == 302

    assert dict(room.assignments.values_list("exercise", "points")) == dict.fromkeys(slugs, 10)
    for url in (f"/practice/tasks/{slug}/" for slug in slugs):
        assert url in learner.get("/class/term/").text and learner.get(url).status_code == 200
