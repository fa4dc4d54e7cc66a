"""Add the results of a lecture to the progress of its followers.

A lecture only marks its attendances as due, so that no slide waits for hundreds of learners, and a restart
loses nothing.
"""

import time

from django.db import transaction

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.catalogue.tour import tour_of
from courses.learning import progress
from courses.models import Attendance, Lecture

# How often a process looks for followers whose progress lacks the results of a lecture.
CREDIT_CHECK_SECONDS = 3


def give_due(owner: str | None = None) -> None:
    """Give the credits that are due to one learner or to all, each in its own transaction. The server calls
    this regularly."""
    due = Attendance.objects.filter(is_credit_due=True)
    if owner is not None:
        due = due.filter(membership__learner=owner)
    for attendance_id in list(due.values_list("pk", flat=True)):
        started = time.thread_time()
        with transaction.atomic():
            if due.filter(pk=attendance_id).update(is_credit_due=False):  # else another process was faster
                attendance = Attendance.objects.select_related("lecture", "membership").get(pk=attendance_id)
                if lesson := catalogue.current().numbered(attendance.lecture.lesson):
                    _give(attendance.membership.learner_id, attendance.lecture, lesson)
        time.sleep(time.thread_time() - started)  # without a pause, no other writer might get its turn


def _give(owner: str, lecture: Lecture, lesson: Lesson) -> None:
    if tour := tour_of(lesson):
        progress.save_block(owner=owner, lesson=lesson, block=tour)
        return
    progress.record_act(owner=owner, lesson=lesson)  # whoever has seen a result can no longer predict it
    progress.score_prediction(owner=owner, lesson=lesson, measured=lecture.measured)
    if lecture.is_passed and lesson.task is not None:
        progress.pass_task(
            owner=owner, lesson=lesson, task=lesson.task.name, cards=lecture.cards, with_class=True
        )
