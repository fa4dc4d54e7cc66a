"""A person's own data: export and deletion.

`relations.py` finds the rows through the models, so neither can miss a table. What an instructor did for a
class belongs to the class.
"""

from typing import Any

from allauth.socialaccount.models import SocialAccount
from django.contrib.auth.models import AnonymousUser, User
from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from courses.accounts.relations import related_rows, row_data
from courses.authoring import library
from courses.classroom import classes, roster
from courses.errors import Refused
from courses.exams import replays
from courses.models import (
    ClassExam,
    DeviceUse,
    ExamAnswer,
    Learner,
    LmsIdentity,
    Membership,
    ScoreChange,
    ScoreComment,
    ScoreDelivery,
    Submission,
    Tutor,
)
from courses.practice import exams
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.web import open_sockets

Person = User | AnonymousUser


def export_data(*, owner: str, user: Person) -> dict[str, Any]:
    """Everything stored about this browser and, if somebody is signed in, about the account."""
    learner = Learner.objects.filter(id=owner).first()
    return {
        "about": "Everything that this server stores about you. Cluster times are in microseconds.",
        "made": timezone.now(),
        "account": account_data(user),
        "learner": row_data(learner, without="user") if learner else None,
        "lessons": related_data(learner, without=(Membership,)) if learner else {},
        "classes": [membership_data(membership) for membership in list_memberships(learner)]
        if learner
        else [],
        **sandboxes.export_data(owner),
    }


def list_memberships(learner: Learner) -> list[Membership]:
    return list(learner.memberships.select_related("classroom").order_by("joined_at"))


def account_data(user: Person) -> dict[str, Any] | None:
    """The account without its password, or None."""
    if not isinstance(user, User):
        return None
    return {
        "name": user.get_username(),
        "full_name": user.get_full_name(),
        "email": user.email,
        "identities": _identities_of(user),
        "lms_identities": list(LmsIdentity.objects.filter(user=user).values("issuer", "subject")),
        "made": user.date_joined,
        "last_sign_in": user.last_login,
        "exercises": [
            {**row_data(exercise), "versions": [row_data(version) for version in exercise.versions.all()]}
            for exercise in user.exercises.all()
        ],
        "teaches": [str(classroom) for classroom in user.classrooms.all()],
        "tutors": [
            {"class": tutor.classroom.name, "group": tutor.group} for tutor in Tutor.objects.filter(user=user)
        ],
    }


def membership_data(membership: Membership) -> dict[str, Any]:
    """A class, and what is stored there about this member, including instructors' notes."""
    return {
        "class": membership.classroom.name,
        "nickname": membership.nickname,
        **roster.values_of(membership),
        "last_visit": membership.last_visited_at,
        "joined": membership.joined_at,
        **related_data(membership),
    }


def related_data(
    row: Learner | Membership, without: tuple[type, ...] = ()
) -> dict[str, list[dict[str, Any]]]:
    """Every row that refers to `row`, by the name of its table."""
    data: dict[str, list[dict[str, Any]]] = {}
    for model, name, rows in related_rows(row):
        if model in (ScoreChange, ScoreComment, ScoreDelivery):  # not before an exam is released
            rows = rows.exclude(
                assignment__in=ClassExam.objects.filter(released_at=None).values("assignment")
            )
        if model not in without:
            data[str(model._meta.verbose_name_plural)] = [
                row_data(related_row, without=name) for related_row in rows
            ]
    if isinstance(row, Learner):
        _add_exams(data, row)
    for question in data.get("chain attempts", ()):
        if not question["is_right"]:  # these would reveal the answer
            del question["cards"]
    for progress in data.get("lesson progress", ()):
        for block in progress["blocks"].values():
            block.pop("right", None)
    for prediction in data.get("predictions", ()):
        if prediction["is_right"] is None:  # only a wrong answer has one
            del prediction["misconception"]
    return data


def _add_exams(data: dict[str, list[dict[str, Any]]], learner: Learner) -> None:
    """Add the devices of all exams, and the tapes and answers of released ones. Of the others, leave out the
    tasks and the results."""
    data["device uses"] = [row_data(use) for use in DeviceUse.objects.filter(sitting__learner=learner)]
    withheld = set(exams.withheld(learner.pk).values_list("pk", flat=True))
    withheld_attempts = set(learner.exercise_attempts.filter(exam__in=withheld).values_list("pk", flat=True))
    data["exercise attempts"] = [
        attempt for attempt in data["exercise attempts"] if attempt["id"] not in withheld_attempts
    ]
    for sitting in data["sittings"]:
        if sitting["id"] in withheld:
            sitting["share"] = "withheld until the results are released"
    tapes = Submission.objects.filter(
        attempt__learner=learner, attempt__exam__class_exam__released_at__isnull=False
    )
    data["submissions"] = [row_data(submission) for submission in tapes]
    answers = ExamAnswer.objects.filter(sitting__learner=learner).exclude(sitting__in=withheld)
    data["exam answers"] = [row_data(answer) for answer in answers]


def count_data(owner: str) -> dict[str, int]:
    """How much is stored about a learner, by kind."""
    counts = sandboxes.count_data(owner)
    learner = Learner.objects.filter(id=owner).first()
    counts["lessons"] = learner.progress.count() if learner else 0
    counts["actions"] = learner.actions.count() if learner else 0
    return counts


def deletion_refusal(user: Person, owner: str = "") -> str:
    """Why this account or this learner cannot be deleted now, as a sentence, or ""."""
    for membership in Membership.objects.filter(learner=owner).exclude(last_visited_at=None):
        if not membership.may_leave:
            message = _("%(classroom)s keeps your grades. Ask its instructor to remove you first.")
            return message % {"classroom": membership.classroom}
    if not isinstance(user, User):
        return ""
    if user.is_staff or user.is_superuser:
        return _("This account runs the server. Only another operator can remove it.")
    if any(classroom.is_led_by(user) for classroom in user.classrooms.all()):
        return _("You lead a class. Hand it over or delete it first.")
    return ""


def remove(*, owner: str, user: Person) -> None:
    """Delete everything stored about this browser and the account: rows, sandboxes and permalinks.

    Raises Refused while others depend on the account.
    """
    with transaction.atomic():
        refusal = deletion_refusal(user, owner)
        if refusal:
            raise Refused(refusal)
        classes.delete_learner(owner=owner)
        if isinstance(user, User):
            sandboxes.remove_all(replays.owner_of(user))
            account = open_sockets.account_name(user.pk)
            for exercise in user.exercises.all():
                library.remove(exercise)
            user.delete()
            transaction.on_commit(lambda: open_sockets.end([account]))


def _identities_of(user: User) -> list[dict[str, Any]]:
    return [
        {
            "issuer": account.provider,
            "subject": account.uid,
            "made": account.date_joined,
            "last_used": account.last_login,
        }
        for account in SocialAccount.objects.filter(user=user).order_by("pk")
    ]
