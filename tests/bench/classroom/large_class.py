"""Invents the large class of `bench course`."""

from datetime import timedelta
from random import Random

from django.contrib.auth.models import User
from django.db import transaction
from django.utils import timezone

from courses import catalogue
from courses.catalogue import term_plan
from courses.classroom import classes, roster
from courses.models import ClassExam, Sitting
from courses.practice import attempts
from courses.rehearsal.demo_term import entry_of
from courses.rehearsal.demo_work import InventedLearner
from courses.term import assignments, group_shifts, weeks

GROUPS = 20
WEIGHTS, DROPS = {"lesson": 20, "exercise": 10, "exam": 70}, {"lesson": 2}
LATE_SHARE, SKIPPED_SHARE = 0.05, 0.05  # of all work


@transaction.atomic
def create_class(learners: int, week: int) -> int:
    """Create a class on the fifth day of that week of the plan. Half of its groups work two days later."""
    instructor, now = User.objects.get(), timezone.now()
    classroom = classes.create(instructor=instructor, name="Large class")
    classroom.weights, classroom.drops = WEIGHTS, DROPS
    classroom.save()
    starts_at, plan = now - timedelta(weeks=week - 1, days=4), term_plan.current()
    rules = {"starts_at": starts_at, "due_at": starts_at + timedelta(days=6), "late_penalty": 10}
    weeks.apply_plan(classroom=classroom, plan=plan, by=instructor, **rules)
    for number in range(0, GROUPS, 2):
        group_shifts.shift(classroom=classroom, group=f"Lab {number}", days=2)
    homework = assignments.of_class(classroom)
    midterm = assignments.assign(classroom=classroom, by=instructor, title="Midterm", points=100, due_at=now)
    exam = ClassExam.objects.create(assignment=midterm, released_at=now)
    members = roster.update(classroom=classroom, entries=[entry_of(index) for index in range(learners)])
    for index, member in enumerate(members):
        rng = Random(index)
        learner = InventedLearner(member.learner_id, rng.gauss(1, 1), rng, now)
        for assignment in homework:
            assert assignment.starts_at, "the plan has dates"
            days = rng.uniform(6, 12) if rng.random() < LATE_SHARE else rng.uniform(0, 5.9)
            learner.now = assignment.starts_at + timedelta(days=days)
            if learner.now > now - timedelta(hours=1) or rng.random() < SKIPPED_SHARE:
                continue
            if lesson := catalogue.current().numbered(assignment.lesson):
                learner.do_lesson(lesson, gives_up=False)
            elif exercise := attempts.find_exercise(assignment.exercise):
                learner.do_exercise(exercise.slug, exercise.variant(0), gives_up=False)
        learner.save()
        share = sum(learner.knows(f"task {number}") for number in range(8)) / 8
        Sitting.objects.create(
            learner_id=member.learner_id,
            class_exam=exam,
            started_at=now,
            ends_at=now,
            is_collected=True,
            share=share,
        )
        member.group, member.last_visited_at = f"Lab {index % GROUPS}", now
        member.save()
    return classroom.pk
