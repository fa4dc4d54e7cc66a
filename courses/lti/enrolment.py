"""Gives the person of a launch an account, and a place in the class of their course.

An account from an LMS has no password, no e-mail address and no permission. Its roles count in one class.
"""

import secrets

from django.contrib.auth.models import User
from django.db import transaction
from django.utils.text import slugify
from django.utils.translation import gettext as _
from lti_tool.models import LtiRegistration

from courses.accounts import merging
from courses.classroom import classes, roster
from courses.classroom.groups import list_groups
from courses.errors import Refused
from courses.limits import GROUPS_MAX
from courses.lti import staff
from courses.lti.claims import URL_LENGTH, Launch, Person, Role, exact, text
from courses.lti.services import LINE_ITEM_SCOPE
from courses.models import Classroom, Learner, LmsCourse, LmsIdentity, LmsMember
from k8sarch.sandbox.web.identity import new_owner


@transaction.atomic
def admit(launch: Launch) -> tuple[User, LmsCourse, Role]:
    """Return the account, the course, and the role that counts. Raises Refused, and then changes nothing."""
    person, issuer = launch.person, launch.deployment.registration.issuer
    if person.role is None:
        raise Refused(
            _("You are neither a learner nor an instructor of this course. Ask to be enrolled in it.")
        )
    # Two first launches may reach two servers at the same time.
    LtiRegistration.objects.select_for_update(no_key=True).filter(issuer=issuer).first()
    user = _account_of(issuer, person)
    course = _course_of(launch, user)
    classroom = Classroom.objects.select_for_update().get(pk=course.classroom_id)
    _save_services(course, launch)
    role = staff.apply_role(course, classroom, user, person.role)
    if launch.is_deep_linking and role is not Role.INSTRUCTOR:
        raise Refused(_("Only an instructor of this class can choose its content."))
    if role is not Role.LEARNER:
        staff.take_off_roster(classroom, {person.subject})
    elif classroom.lead_id != user.pk:  # the lead may be trying the LMS's view for learners
        _update_group(_add_learner(classroom, user, person), launch.groups)
    return user, course, role


def check_account(user: User) -> None:
    """Raise Refused unless an LMS may sign this account in."""
    if not user.is_active:
        raise Refused(_("Your account is disabled. Ask the operator of this site."))
    if user.is_staff or user.is_superuser:
        raise Refused(_("The account of an operator cannot be opened from an LMS. Sign in on this site."))


def entry_of(person: Person, learner_id: str) -> roster.Entry:
    return roster.Entry(person.name, person.email, person.student_number, learner_id=learner_id)


def _account_of(issuer: str, person: Person) -> User:
    user = User.objects.filter(lms_identity__issuer=issuer, lms_identity__subject=person.subject).first()
    if user is None:
        # With the suffix, nobody can take a name that an operator or an instructor will type later.
        user = User.objects.create_user(f"{slugify(person.name)[:40] or 'lms'}-{secrets.token_hex(4)}")
        LmsIdentity.objects.create(user=user, issuer=issuer, subject=person.subject)
    check_account(user)
    if person.name:
        user.first_name, user.last_name = person.name[:150], ""
        user.save(update_fields=["first_name", "last_name"])
    return user


def _course_of(launch: Launch, user: User) -> LmsCourse:
    context, deployment = launch.section("context"), launch.deployment
    context_id = exact(context.get("id"))
    if not context_id:
        raise Refused(_("This link belongs to no course. Open k8sarch from within a course."))
    course = LmsCourse.objects.filter(
        deployment__registration__issuer=deployment.registration.issuer,
        deployment__deployment_id=deployment.deployment_id,
        context_id=context_id,
    ).first()
    if course is not None:
        return course
    if launch.person.role is not Role.INSTRUCTOR:
        raise Refused(_("This course has no class here yet. Ask your instructor to open this link once."))
    name = text(context.get("title")) or text(context.get("label")) or context_id
    classroom = classes.create(instructor=user, name=name[:60])
    classes.set_open(classroom=classroom, is_open=False)  # the LMS would not know those who join by code
    return LmsCourse.objects.create(classroom=classroom, deployment=deployment, context_id=context_id)


def _save_services(course: LmsCourse, launch: Launch) -> None:
    """Keep the latest URLs. In Open edX they belong to a component, which may be deleted."""
    roster_url = exact(
        launch.section("namesroleservice", "lti-nrps").get("context_memberships_url"), URL_LENGTH
    )
    line_items_url = launch.grades_url("lineitems", LINE_ITEM_SCOPE)
    # Moodle sends the URL of the roster only once the course has a link, so not with the first launch.
    is_first_url = (roster_url and not course.roster_url) or (line_items_url and not course.line_items_url)
    if course.deployment_id == launch.deployment.pk:
        course.roster_url = roster_url or course.roster_url
        course.line_items_url = line_items_url or course.line_items_url
    elif roster_url:
        course.deployment, course.roster_url, course.line_items_url = (
            launch.deployment,
            roster_url,
            line_items_url,
        )
    course.save(update_fields=["deployment", "roster_url", "line_items_url"])
    if is_first_url:
        LmsCourse.objects.filter(pk=course.pk).update(roster_tried_at=None)


def _add_learner(classroom: Classroom, user: User, person: Person) -> LmsMember:
    listed = Learner.objects.filter(
        memberships__classroom=classroom, memberships__lms_member__subject=person.subject
    ).first()
    if listed is not None and listed.user_id not in (None, user.pk):
        raise Refused(
            _(
                "Your place in this class belongs to another account. Sign in on this site with that "
                "account. Your points still go to the LMS."
            )
        )
    learner_id = merging.merge_on_sign_in(browser=listed.pk if listed else new_owner(), user=user)
    [membership] = roster.update(classroom=classroom, entries=[entry_of(person, learner_id)])
    member, _is_new = LmsMember.objects.update_or_create(
        membership=membership, defaults={"subject": person.subject, "is_enrolled": True}
    )
    Learner.objects.filter(pk=learner_id).update(removed_from="")
    roster.record_visit(membership)
    return member


def _update_group(member: LmsMember, groups: list[str]) -> None:
    """Put a learner into their group of the LMS, unless an instructor has chosen another one.

    A learner has one group here. Of several, nothing tells which one has the tutor and the dates.
    """
    if len(groups) != 1:
        return
    membership, group = member.membership, groups[0][: roster.FIELDS["group"]]
    if group == member.group:
        return
    existing = list_groups(membership.classroom)
    if membership.group == member.group and (group in existing or len(existing) < GROUPS_MAX):
        membership.group = group
        membership.save(update_fields=["group"])
    member.group = group
    member.save(update_fields=["group"])
