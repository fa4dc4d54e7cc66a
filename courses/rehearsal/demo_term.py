"""The demo class: a class in the middle of its term, with made-up learners.

`seed` creates it empty, and `fill` gives it its term while the server already runs. One long transaction
would keep everybody else from writing to SQLite. So the work of each learner is saved on its own, and a last,
short transaction adds all of them to the class. An interrupted fill shows nothing, and the next one continues
it.
"""

import os
import secrets
from collections.abc import Sequence
from dataclasses import asdict
from datetime import datetime, timedelta
from pathlib import Path
from random import Random
from typing import NamedTuple, TypedDict
from uuid import NAMESPACE_OID, uuid5

from django.conf import settings
from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import QuerySet

from courses.catalogue import term_plan
from courses.catalogue.exercises import Exercise
from courses.catalogue.lesson import Lesson
from courses.classroom import classes, roster, team
from courses.exams import variants
from courses.identity import users
from courses.models import Assignment, ClassExam, Classroom, DemoState, Learner, Membership
from courses.rehearsal.demo_work import InventedLearner
from courses.term import assignments, weeks
from k8sarch.cluster import release
from k8sarch.sandbox.checks.exercises import Assessment

CLASS_NAME = "Demo class"
PASSWORD_FILE = "demo-instructor.txt"
"""In the data folder, readable only by its owner. `up` prints the password from it until you delete the file.
"""

LEARNERS = 48
DAYS_PAST = 8 * 7 + 4  # in the week "When a node fails", each component has had its lessons
WORK_DAYS = timedelta(days=6, hours=13, minutes=59)  # from the class at 10:00 to the deadline at 23:59
WEIGHTS = {Assignment.LESSON: 30, Assignment.EXERCISE: 20, Assignment.EXAM: 50}
EXAM_TASKS = 4
FIRST_NAMES = ("Amara", "Bo", "Chloé", "Dmitri", "Elif", "Farid", "Greta", "Hiro", "Inês", "Jonas", "Kavya")
LAST_NAMES = (
    *("Okafor", "Lindqvist", "Martin", "Novak", "Yılmaz", "Haddad", "Müller"),
    *("Tanaka", "Costa", "O'Brien", "Rao", "Nguyen", "García"),
)
ABSENT, EXTENDED = 1, 2  # the indexes of those learners
DAYS_AWAY = {3: 17, 20: 10}  # by the index of the learner
STUCK, LATE = (4, 32), (5, 21, 40)


class DemoLogin(TypedDict):
    """How to use the demo class."""

    instructor: str | None  # None if the account is disabled
    password: str | None  # None if it was changed
    join_code: str | None  # None if there is no demo class


class PlannedExam(NamedTuple):
    """`day` counts from the start of the term. `pool` has slugs of built-in exercises."""

    title: str
    day: int
    points: int
    pool: Sequence[str]


PAST_EXAM = PlannedExam(
    "Midterm exam",
    day=5 * 7 + 2,
    points=40,
    pool=("busiest-pod", "old-manifests", "canary-release", "access-for-a-colleague"),
)
NEXT_EXAM = PlannedExam(
    "Final exam",
    day=11 * 7 + 2,
    points=60,
    pool=("idle-node", "node-loses-pods", "static-pod-missing", "scaling-has-no-effect"),
)


@transaction.atomic
def seed(*, has_term: bool) -> DemoLogin:
    """Create the demo instructor if that account is missing. Only a new site also gets the demo class.

    With `has_term`, that class waits for `fill`. Without, it is an ordinary, empty class.
    """
    path = Path(settings.DATA_DIR) / PASSWORD_FILE
    instructor, is_new = User.objects.get_or_create(username=users.DEMO_INSTRUCTOR)
    if is_new:
        password = secrets.token_urlsafe(9)
        instructor.set_password(password)
        instructor.save()
        _save_password(path, password)
        users.allow_creating_classes(instructor)
    if is_new and not Classroom.objects.exists():
        created = classes.create(instructor=instructor, name=CLASS_NAME)
        created.demo = DemoState.PENDING if has_term else ""
        created.save(update_fields=["demo"])
    classroom = instructor.classrooms.filter(name=CLASS_NAME).order_by("pk").first()
    return {
        "instructor": users.DEMO_INSTRUCTOR if instructor.is_active else None,
        "password": path.read_text().strip() if path.exists() else None,
        "join_code": classroom.join_code_shown if classroom else None,
    }


def _save_password(path: Path, password: str) -> None:
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
    with os.fdopen(descriptor, "w") as file:
        file.write(password + "\n")


def fill(*, learners: int = LEARNERS) -> None:
    """Give the demo class its term, if it waits for that. It takes some seconds."""
    classroom = Classroom.objects.filter(demo=DemoState.PENDING).first()
    if classroom is None:
        return
    invented = []
    for index, owner in enumerate(_list_owners(classroom)[:learners]):
        learner = _invent_work(owner, index, _find_start(classroom))
        with transaction.atomic():
            if Learner.objects.get_or_create(id=owner)[1]:
                learner.save()
        invented.append(learner)
    with transaction.atomic():
        pending = Classroom.objects.select_for_update().filter(pk=classroom.pk, demo=DemoState.PENDING)
        current = pending.first()
        if current and not _is_in_use(current):
            _add_term(current, invented)
        else:
            pending.update(demo="")
            _select_made_up(classroom).filter(memberships=None).delete()


def _is_in_use(classroom: Classroom) -> bool:
    """Whether its instructor has begun a term or a roster of their own in the meantime."""
    has_roster = classroom.memberships.filter(last_visited_at=None).exists()
    return has_roster or classroom.weeks.exists() or classroom.assignments.exists()


@transaction.atomic
def remove(classroom: Classroom) -> None:
    """Delete the demo class with its made-up learners. Real people keep their progress."""
    made_up = list(_select_made_up(classroom).values_list("pk", flat=True))
    team.end(classroom=classroom)
    Learner.objects.filter(pk__in=made_up, memberships=None).delete()


def has_real_members(classroom: Classroom) -> bool:
    members = classroom.memberships.filter(is_rehearsal=False)
    return members.exclude(learner__in=_select_made_up(classroom)).exists()


def _select_made_up(classroom: Classroom) -> QuerySet[Learner]:
    """The made-up learners, except those that a person has become: by an account, a merge or a personal link.
    Using a link replaces the personal code."""
    return Learner.objects.filter(pk__in=_list_owners(classroom), user=None, merged=None, code_number=0)


def _list_owners(classroom: Classroom) -> list[str]:
    """The ids of the made-up learners."""
    key = f"{classroom.pk}/{classroom.created_at.timestamp()}"
    return [uuid5(NAMESPACE_OID, f"{key}/{index}").hex for index in range(LEARNERS)]


def _find_start(classroom: Classroom) -> datetime:
    """The local time of the first class."""
    today = classroom.created_at.astimezone(classroom.zone).replace(
        hour=10, minute=0, second=0, microsecond=0
    )
    return today - timedelta(days=DAYS_PAST)


def entry_of(index: int, owner: str = "") -> roster.Entry:
    name = f"{FIRST_NAMES[index % len(FIRST_NAMES)]} {LAST_NAMES[index % len(LAST_NAMES)]}"
    number = str(4_100_000 + index)
    return roster.Entry(name, f"s{number}@school.example", number, f"Lab {'ABC'[index % 3]}", owner)


def _invent_work(owner: str, index: int, starts_at: datetime) -> InventedLearner:
    """Invent a learner's term, without saving it. The same index always gives the same work."""
    rng = Random(index)
    learner = InventedLearner(owner, rng.gauss(1.2, 1), rng, starts_at)
    if index == ABSENT:
        return learner
    # The work ends yesterday evening, so that the class is the same at any time of day.
    ends_at = starts_at + timedelta(days=DAYS_PAST - DAYS_AWAY.get(index, 0), hours=-14)
    does_reviews = rng.random() < 0.6
    for number, week in enumerate(term_plan.current()[: DAYS_PAST // 7 + 1]):
        class_at = starts_at + timedelta(weeks=number)
        is_last_due = number == DAYS_PAST // 7 - 1
        is_late = rng.random() < (0.7 if index in LATE else 0.03) or (index == EXTENDED and is_last_due)
        homework_at = class_at + WORK_DAYS * (rng.uniform(1, 1.7) if is_late else rng.uniform(0.02, 0.8))
        homework: list[Lesson | Exercise] = [*week.at_home, *week.exercises]
        if index != EXTENDED and rng.random() < 0.02:
            homework.pop()
        for begins_at, subjects in ((class_at, week.in_class), (homework_at, homework)):
            learner.now = begins_at
            if begins_at < ends_at:
                learner.do_all(subjects, gives_up=index in STUCK and is_last_due)
        review_at = homework_at + timedelta(days=rng.uniform(3, 21))
        if does_reviews and index not in STUCK and review_at < ends_at:
            learner.now = review_at
            for lesson in (*week.in_class, *week.at_home):
                learner.review(lesson)
    return learner


def _add_term(classroom: Classroom, learners: Sequence[InventedLearner]) -> None:
    starts_at = _find_start(classroom)
    classroom.demo, classroom.weights = DemoState.FILLED, WEIGHTS
    classroom.save(update_fields=["demo", "weights"])
    weeks.apply_plan(
        classroom=classroom,
        plan=term_plan.current(),
        by=classroom.lead,
        starts_at=starts_at,
        due_at=starts_at + WORK_DAYS,
        late_penalty=10,
    )
    past_exam = _add_exam(classroom, PAST_EXAM, is_released=True)
    _add_exam(classroom, NEXT_EXAM, is_released=False)
    entries = [entry_of(index, learner.owner) for index, learner in enumerate(learners)]
    members = roster.update(classroom=classroom, entries=entries)
    for member, learner in zip(members, learners, strict=True):
        member.joined_at, member.last_visited_at = starts_at, learner.last_seen_at
        if learner.last_seen_at:
            _sit_exam(past_exam, learner)
    Membership.objects.bulk_update(members, ["joined_at", "last_visited_at"])
    for assignment in classroom.assignments.filter(week__number=DAYS_PAST // 7):
        due_at = starts_at + timedelta(weeks=DAYS_PAST // 7) + WORK_DAYS
        assignment.extensions.create(membership=members[EXTENDED], due_at=due_at, reason="Sick leave")


def _add_exam(classroom: Classroom, planned: PlannedExam, *, is_released: bool) -> ClassExam:
    starts_at = _find_start(classroom) + timedelta(days=planned.day)
    assignment = assignments.assign(
        classroom=classroom,
        by=classroom.lead,
        title=planned.title,
        week=classroom.weeks.filter(number=planned.day // 7 + 1).first(),
        starts_at=starts_at,
        due_at=starts_at + timedelta(hours=2),
        points=planned.points,
    )
    exam = ClassExam(assignment=assignment, pool=dict.fromkeys(planned.pool, 0), tasks=EXAM_TASKS)
    exam.released_at = starts_at + timedelta(days=2) if is_released else None
    # The tests of each release prove the built-in exercises. Doing it again would slow down the first start.
    exam.proved_under = release()
    for entry in variants.load_pool(exam):
        proof = {"problem": "", "releases": [release()]}
        exam.proofs[entry.exercise.slug] = dict.fromkeys(map(str, entry.untried), proof)
    exam.save()
    return exam


def _sit_exam(exam: ClassExam, learner: InventedLearner) -> None:
    starts_at = exam.assignment.starts_at
    assert starts_at and learner.last_seen_at, "the exam has a date, and the learner came"
    if learner.last_seen_at < starts_at:
        return
    verdicts = {slug: learner.knows(slug, bonus=0.5) for slug in exam.pool}
    sitting = exam.sittings.create(
        learner_id=learner.owner,
        started_at=starts_at,
        ends_at=starts_at + timedelta(minutes=learner.rng.randint(35, exam.minutes)),
        is_collected=True,
        share=sum(verdicts.values()) / len(verdicts),
    )
    for slug, is_passed in verdicts.items():
        result = asdict(Assessment(is_passed, "This result is made up.", ()))
        sitting.attempts.create(learner_id=learner.owner, exercise=slug, variant=0, result=result)
