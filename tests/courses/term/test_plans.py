"""A plan tells an instructor what to do when, and assigns its lessons."""

from datetime import timedelta

import pytest
from django.utils import timezone

from courses.term import assignments

pytestmark = pytest.mark.django_db


def plan_url(room, plan: str = "an-hour/") -> str:
    return f"/teach/classes/{room.pk}/plans/{plan}"


def test_an_empty_term_leads_to_the_plans(room, signed_in, settings):
    del settings.LESSON_CONTENT  # the real course, which also has a plan for a term

    assert f'href="{plan_url(room, "two-hours/")}"' in signed_in.get(f"/teach/classes/{room.pk}/term/").text


def test_a_plan_has_its_times_and_questions(room, signed_in):
    text = signed_in.get(plan_url(room)).content.decode()

    assert all(f"<b>{clock}</b>" in text for clock in ("0:00", "0:05", "0:35"))
    assert "Why is it dark?" in text and "Leave it dark." in text


def test_a_plan_assigns_its_lessons_and_keeps_the_dates_of_others(room, signed_in, instructor, choice_lesson):
    due = timezone.now() + timedelta(days=2)
    assignments.assign(classroom=room, lesson=choice_lesson.number, due_at=due, by=instructor)

    text = signed_in.post(plan_url(room), follow=True).content.decode()

    assert "1 lesson was assigned." in text
    assert dict(room.assignments.values_list("lesson", "due_at")) == {"0.1": due, "1.1": None}
    assert "already" in signed_in.post(plan_url(room), follow=True).content.decode()


def test_an_unknown_plan_is_not_found(room, signed_in):
    assert signed_in.get(plan_url(room, "a-year/")).status_code == 404
    assert signed_in.post(plan_url(room, "a-year/")).status_code == 404
