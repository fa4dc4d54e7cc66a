"""A class in the middle of its term, with invented learners, for `seed_demo --term`."""

from datetime import datetime, timedelta
from random import Random

from django.contrib.auth.models import User
from django.db import transaction
from django.utils import timezone

from courses import catalogue
from courses.catalogue import term_plan
from courses.classroom import classes, roster
from courses.models import Assignment, Classroom, Membership
from courses.practice import attempts
from courses.rehearsal.demo_work import InventedLearner
from courses.term import assignments, weeks

CLASS_NAME = "Demo term"
DAYS_PAST = 6 * 7 + 4
FIRST_NAMES = ("Amara", "Bo", "Chloé", "Dmitri", "Elif", "Farid", "Greta", "Hiro", "Inês", "Jonas", "Kavya")
LAST_NAMES = (
    *("Okafor", "Lindqvist", "Martin", "Novak", "Yılmaz", "Haddad", "Müller"),
    *("Tanaka", "Costa", "O'Brien", "Rao", "Nguyen", "García"),
)
ABSENT, GONE, STUCK, LATE, EXTENDED = range(1, 6)
CYCLE = 24  # among this many learners, there is one of each of those


def entry_of(index: int) -> roster.Entry:
    name = f"{FIRST_NAMES[index % len(FIRST_NAMES)]} {LAST_NAMES[index % len(LAST_NAMES)]}"
    number = str(4_100_000 + index)
    return roster.Entry(name, f"s{number}@school.example", number, f"Lab {'AB'[index % 2]}")


@transaction.atomic
def create(*, instructor: User, learners: int) -> Classroom:
    """Raises Refused."""
    classroom, now = classes.create(instructor=instructor, name=CLASS_NAME), timezone.now()
    starts = timezone.localtime(now, classroom.zone).replace(hour=10, minute=0, second=0, microsecond=0)
    starts -= timedelta(days=DAYS_PAST)
    due = starts.replace(hour=23, minute=59) + timedelta(days=6)
    weeks.apply_plan(
        classroom=classroom,
        plan=term_plan.current(),
        by=instructor,
        starts_at=starts,
        due_at=due,
        late_penalty=10,
    )
    started = [each for each in assignments.of_class(classroom) if each.starts_at and each.starts_at <= now]
    members = roster.update(classroom=classroom, entries=[entry_of(index) for index in range(learners)])
    # The work ends yesterday evening, so that the class is the same at any time of day.
    for index, member in enumerate(members):
        if index % CYCLE != ABSENT:
            _invent_work(member, index, started, starts + timedelta(days=DAYS_PAST, hours=-12))
    return classroom


def _invent_work(member: Membership, index: int, started: list[Assignment], now: datetime) -> None:
    rng, habit = Random(index), index % CYCLE
    learner = InventedLearner(member.learner_id, rng.gauss(1, 1), rng, now)
    until = now - timedelta(days=18 if habit == GONE else 0)
    does_reviews, visits = rng.random() < 0.6, []
    for assignment in started:
        assert assignment.starts_at and assignment.due_at, "the plan has dates"
        is_recent = assignment.due_at > now - timedelta(days=7)
        is_late = rng.random() < (0.7 if habit == LATE else 0.04)
        if habit == EXTENDED and is_recent:
            is_late = True
            member.extensions.create(
                assignment=assignment, due_at=assignment.due_at + timedelta(days=7), reason="Sick leave"
            )
        share = rng.uniform(1, 1.6) if is_late else rng.random() * (0.01 if assignment.is_in_class else 0.98)
        learner.now = assignment.starts_at + (assignment.due_at - assignment.starts_at) * share
        if learner.now > until:
            continue
        gives_up = habit == STUCK and is_recent
        if lesson := catalogue.current().numbered(assignment.lesson):
            learner.do_lesson(lesson, gives_up=gives_up)
        elif exercise := attempts.find_exercise(assignment.exercise):
            learner.do_exercise(exercise.slug, exercise.variant(0), gives_up=gives_up)
        visits.append(learner.now)
        learner.now += timedelta(days=rng.uniform(3, 21))
        if lesson and does_reviews and not gives_up and learner.now < until:
            learner.review(lesson)
    learner.save()
    member.joined_at, member.last_visited_at = min(visits, default=now), max(visits, default=None)
    member.save()
