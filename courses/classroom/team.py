"""Who teaches a class. Only the lead can invite and remove instructors and assistants, hand the class over or
end it.

Nothing else changes `Classroom.instructors` and `Classroom.lead` of an existing class.
"""

from django.contrib.auth.models import User
from django.db import transaction
from django.utils.translation import gettext as _

from courses import notices
from courses.classroom.classes import list_replay_sandboxes
from courses.classroom.groups import list_groups
from courses.errors import Refused
from courses.identity import links
from courses.limits import INSTRUCTORS_MAX
from courses.models import Classroom, LinkKind, OneTimeLink
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.web import open_sockets


def invite(*, classroom: Classroom, by: User, kind: LinkKind, note: str) -> OneTimeLink:
    """Make a link that adds whoever accepts it. Raises Refused."""
    invited = links.valid().filter(classroom=classroom, membership=None).count()
    if classroom.instructors.count() + invited >= INSTRUCTORS_MAX:
        message = _("A team has at most %(count)d people, including those who are invited.")
        raise Refused(message % {"count": INSTRUCTORS_MAX})
    return links.create(kind=kind, made_by=by, classroom=classroom, note=note)


@transaction.atomic
def set_role(*, classroom: Classroom, user: User, is_assistant: bool) -> None:
    """Add somebody to the team, or change their role. The lead stays an instructor. Raises Refused."""
    if classroom.instructors.exclude(pk=user.pk).count() >= INSTRUCTORS_MAX:
        raise Refused(_("This class has %(count)d instructors, the maximum.") % {"count": INSTRUCTORS_MAX})
    classroom.instructors.add(user)
    if is_assistant and classroom.lead_id != user.pk:
        classroom.assistants.add(user)
        classroom.links.filter(made_by=user).delete()
    else:
        classroom.assistants.remove(user)


def remove(*, classroom: Classroom, user_id: int) -> None:
    """Remove an instructor and close their open pages of the class. Raises Refused for the lead."""
    with transaction.atomic():
        if not classroom.instructors.filter(pk=user_id).exists():
            return
        others = classroom.instructors.exclude(pk=user_id)
        if not classroom.assistants.filter(pk=user_id).exists():
            others = others.exclude(assisted_classrooms=classroom)
        if classroom.lead_id == user_id or not others.exists():
            raise Refused(_("The leader of a class has to hand it over first. Nothing was changed."))
        classroom.instructors.remove(user_id)
        classroom.assistants.remove(user_id)
        classroom.tutors.filter(user=user_id).delete()
        classroom.links.filter(made_by=user_id).delete()
        transaction.on_commit(lambda: open_sockets.end([open_sockets.account_name(user_id)]))
        transaction.on_commit(lambda: notices.refresh_consoles([classroom.pk]))


@transaction.atomic
def set_tutor(*, classroom: Classroom, group: str, user_id: int, is_tutor: bool) -> None:
    """Let a member of the team look after a group, or end that. Raises Refused."""
    if not is_tutor:
        classroom.tutors.filter(group=group, user=user_id).delete()
    elif group in list_groups(classroom) and classroom.instructors.filter(pk=user_id).exists():
        classroom.tutors.get_or_create(group=group, user_id=user_id)
    else:
        raise Refused(_("Choose a group of the roster, and a member of the team. Nothing was changed."))


def hand_over(*, classroom: Classroom, user_id: int) -> User:
    """Make another instructor the lead. Raises Refused."""
    with transaction.atomic():
        user = classroom.instructors.filter(pk=user_id, is_active=True).first()
        if user is None:
            raise Refused(_("Only an instructor of this class can lead it. Nothing was changed."))
        classroom.assistants.remove(user)
        classroom.links.filter(membership=None).delete()  # the invitations of the former lead
        classroom.lead = user
        classroom.save(update_fields=["lead"])
    return user


def end(*, classroom: Classroom) -> None:
    """Delete the class with its sessions, notes and assignments. Its learners keep their progress."""
    with transaction.atomic():
        class_id = classroom.pk
        owners = list(classroom.memberships.values_list("learner_id", flat=True))
        sandboxes.remove(list_replay_sandboxes(classroom.memberships.all()))
        classroom.delete()
        transaction.on_commit(lambda: sandboxes.recheck_watchers(owners))
        transaction.on_commit(lambda: notices.refresh_class(class_id))
