"""Keeps the team of a class in step with the staff of its course, and off its roster.

Moodle calls a "Non-editing teacher" an instructor in a launch, and a learner in the roster. The launch wins.
"""

from django.contrib.auth.models import User
from django.db.models import Q

from courses import rights
from courses.accounts.relations import related_rows
from courses.classroom import classes, team
from courses.gradebook.scores import scores_of
from courses.lti.claims import Role
from courses.models import (
    Classroom,
    LmsCourse,
    LmsIdentity,
    LmsMember,
    Membership,
    OneTimeLink,
    ScoreDelivery,
)


def apply_role(course: LmsCourse, classroom: Classroom, user: User, role: Role) -> Role:
    """Give the user the role that a launch names, and return the one with which it continues. Raises Refused.

    The lead stays an instructor. An instructor who was lowered or removed here gets no more than assistant.
    """
    is_instructor = rights.managed_by(user).filter(pk=classroom.pk).exists()
    was_lowered = not is_instructor and course.appointed.filter(pk=user.pk).exists()
    if role is Role.INSTRUCTOR:
        course.appointed.add(user)
    elif not was_lowered:
        course.appointed.remove(user)
    if classroom.lead_id == user.pk:
        return role
    if role is Role.LEARNER:
        team.remove(classroom=classroom, user_id=user.pk)
        return role
    is_assistant = role is Role.ASSISTANT or was_lowered
    team.set_role(classroom=classroom, user=user, is_assistant=is_assistant)
    return Role.ASSISTANT if is_assistant else role


def find_subjects(course: LmsCourse) -> set[str]:
    """The users of the LMS who teach the class, or who did and have not come as learners since."""
    identities = LmsIdentity.objects.filter(issuer=course.deployment.registration.issuer)
    members = LmsMember.objects.filter(membership__classroom=course.classroom_id)
    is_on_team = Q(user__in=course.classroom.instructors.all())
    has_taught = Q(user__in=course.appointed.all()) & ~Q(subject__in=members.values("subject"))
    return set(identities.filter(is_on_team | has_taught).values_list("subject", flat=True))


def take_off_roster(classroom: Classroom, subjects: set[str]) -> None:
    """Remove these users of the LMS from the learners. One who has work or records in the class, such as a
    learner who became a tutor, keeps their place. Their scores are no longer sent."""
    for member in classroom.memberships.filter(lms_member__subject__in=subjects):
        if _has_records(member):
            LmsMember.objects.filter(membership=member).update(is_enrolled=False)
        else:
            classes.leave(owner=member.learner_id, classroom_id=classroom.pk)


def _has_records(member: Membership) -> bool:
    """Whether the member has worked on an assignment, or has more rows than an import leaves."""
    for model, _field, rows in related_rows(member):
        if model not in (LmsMember, OneTimeLink, ScoreDelivery) and rows.exists():
            return True
    return any(score.participation for score in scores_of(member.classroom, [member]).of_learner(member))
