"""How a learner gets their place in a class: by a personal link, or by the address of their account.

A name or a student number is never enough, because classmates know them. `User.email` is set only by an
operator, or by an identity provider that has verified it.
"""

from datetime import timedelta

from django.contrib.auth.models import AnonymousUser, User
from django.db import transaction
from django.db.models import Exists, OuterRef, QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from courses import rights
from courses.accounts import merging
from courses.classroom import roster
from courses.errors import Refused
from courses.identity import links, personal_codes
from courses.limits import LINK_DAYS
from courses.models import Classroom, Learner, LinkKind, Membership, OneTimeLink

UNCLAIMED = Membership.objects.filter(last_visited_at=None, learner__user=None)


def entries_for(user: User | AnonymousUser) -> QuerySet[Membership]:
    """The entries with the address of this account. Instructors see the work of their learners, and can put
    any address on a roster, so the learner has to accept.
    """
    if not isinstance(user, User) or not user.email or not user.email.isascii():  # PostgreSQL folds ı to I
        return Membership.objects.none()
    return UNCLAIMED.filter(email__iexact=user.email).select_related("classroom").order_by("pk")


@transaction.atomic
def add_to_account(*, entry: Membership, user: User, browser: str) -> Membership:
    """Give the entry and its work to the account that is signed in in `browser`. Raises Refused."""
    owner = merging.merge_on_sign_in(browser=browser, user=user)
    if not Learner.objects.select_for_update().filter(pk=entry.learner_id, user=None).first():
        raise Refused(_("This place has already been taken. Ask your instructor."))
    merging.merge_own(source=entry.learner_id, target=owner)
    Learner.objects.filter(pk=owner).update(removed_from="")
    membership = Membership.objects.get(learner=owner, classroom=entry.classroom_id)
    roster.record_visit(membership)
    return membership


def link_refusal(membership: Membership, by: User) -> str:
    """Why this instructor may not have a link for this member, or "". Instructors could use it themselves."""
    params = {"name": membership.display_name}
    if membership.is_rehearsal:
        return _("%(name)s is a simulated learner.") % params
    if membership.learner.user_id is not None:
        message = _(
            "%(name)s has an account, which no link of yours can open. They sign in as before, or come from "
            "your LMS. The operator can reset a password."
        )
        return message % params
    if membership.learner.memberships.exclude(classroom__in=rights.managed_by(by).values("id")).exists():
        message = _(
            "%(name)s is also in a class that you do not teach, which a link would open too. Somebody who is "
            "an instructor in all their classes can make one."
        )
        return message % params
    return ""


def get_or_create_link(membership: Membership, by: User) -> OneTimeLink:
    """A personal link. One that was handed out before stays the same, and lasts longer. Raises Refused."""
    if refusal := link_refusal(membership, by):
        raise Refused(refusal)
    own_links = links.valid().filter(membership=membership, made_by=by)
    own_links.update(expires_at=timezone.now() + timedelta(days=LINK_DAYS))
    return own_links.first() or links.create(
        kind=LinkKind.LEARNER, made_by=by, classroom=membership.classroom, membership=membership
    )


@transaction.atomic
def link_unclaimed(classroom: Classroom, by: User) -> list[tuple[Membership, OneTimeLink]]:
    """Like `get_or_create_link`, for all unclaimed entries of a class that `link_refusal` allows."""
    elsewhere = Membership.objects.filter(learner=OuterRef("learner"))
    elsewhere = elsewhere.exclude(classroom__in=rights.managed_by(by).values("id"))
    entries = UNCLAIMED.filter(~Exists(elsewhere), classroom=classroom, is_rehearsal=False).order_by("pk")
    expires_at = timezone.now() + timedelta(days=LINK_DAYS)
    own_links = links.valid().filter(membership__in=entries, made_by=by)
    own_links.update(expires_at=expires_at)
    by_entry = {link.membership_id: link for link in own_links}
    new_links = OneTimeLink.objects.bulk_create(
        OneTimeLink(
            kind=LinkKind.LEARNER, made_by=by, classroom=classroom, membership=entry, expires_at=expires_at
        )
        for entry in entries
        if entry.pk not in by_entry
    )
    by_entry |= {link.membership_id: link for link in new_links}
    return [(entry, by_entry[entry.pk]) for entry in entries]


def find_link(token: str) -> OneTimeLink | None:
    """An invitation or a personal link, if its maker could still make it now."""
    link = links.find(token, LinkKind.LEARNER, LinkKind.INSTRUCTOR, LinkKind.ASSISTANT)
    if link is None or not rights.managed_by(link.made_by).filter(links=link).exists():
        return None
    return None if link.membership and link_refusal(link.membership, link.made_by) else link


def take_over(membership: Membership) -> str:
    """End the member's links, personal code and browser sessions. Returns the ACCESS for the new browser."""
    OneTimeLink.objects.filter(membership__learner=membership.learner_id).delete()
    roster.record_visit(membership)
    return personal_codes.end_other_access(membership.learner_id)
