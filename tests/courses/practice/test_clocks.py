"""The clock of an exam stops while the server does not serve it."""

import time
from datetime import timedelta

import pytest
from asgiref.sync import async_to_sync
from django.db.models import F
from django.utils import timezone

from courses.exams import background
from courses.models import ClassExam, Sitting
from courses.practice import clocks
from courses.practice.clocks import EXAM_RECONNECT_TIME
from courses.term.assignments import assign

pytestmark = pytest.mark.django_db
MINUTE = timedelta(minutes=1)
check_clocks = async_to_sync(clocks.check_all)


@pytest.fixture
def amara(join, room):
    return join(room, "Amara")


@pytest.fixture
def sitting(room, instructor, amara) -> Sitting:
    assignment = assign(classroom=room, by=instructor, title="Midterm")
    exam = ClassExam.objects.create(assignment=assignment, tasks=0, minutes=60, proved_under="earlier")
    amara.post(exam.url)
    clocks.last_wait_ends.clear()
    return Sitting.objects.get()


def let_pass(duration: timedelta) -> None:
    """Move the sittings into the past, as if no server had run for that long."""
    Sitting.objects.update(
        **{name: F(name) - duration for name in ("started_at", "ends_at", "clock_checked_at")}
    )


def count_minutes(duration: timedelta) -> int:
    return round(duration / MINUTE)


def test_outage_is_added_once(sitting):
    let_pass(10 * MINUTE)

    check_clocks()
    check_clocks()

    sitting.refresh_from_db()
    assert count_minutes(sitting.time_added - EXAM_RECONNECT_TIME) == 10
    assert sitting.ends_at == sitting.started_at + 60 * MINUTE + sitting.time_added


def test_time_does_not_run_out_in_an_outage(sitting, amara):
    let_pass(90 * MINUTE)

    async_to_sync(background.collect_all)()
    assert amara.get(sitting.url, headers={"Accept": "application/json"}).json()["seconds_left"] > 0
    check_clocks()

    sitting.refresh_from_db()
    assert not sitting.is_collected and count_minutes(sitting.ends_at - timezone.now()) in (60, 61)


def test_outage_does_not_reopen_what_was_handed_in(sitting, amara):
    amara.post(f"{sitting.url}end/")
    let_pass(10 * MINUTE)

    check_clocks()
    clocks.add_wait(sitting.pk, time.monotonic() - 900)

    assert Sitting.objects.get().is_over


def test_overlapping_waits_count_once(sitting):
    since = time.monotonic() - 600

    for _tab in range(3):
        clocks.add_wait(sitting.pk, since)

    assert count_minutes(Sitting.objects.get().time_added) == 10


def test_longer_time_limit_keeps_the_added_time(sitting):
    clocks.add_wait(sitting.pk, time.monotonic() - 600)
    ClassExam.objects.update(minutes=65)

    ClassExam.objects.get().assignment.save()

    assert count_minutes(Sitting.objects.get().ends_at - sitting.started_at) == 75
