"""Create accounts and grant them permissions.

An account is Django's `User`. The permission `courses.add_classroom` allows an account to create classes;
`classroom/team.py` decides who teaches which. An account has one learner, in every browser where it signs in.
"""

from django.contrib.auth.models import Permission, User
from django.contrib.auth.tokens import default_token_generator
from django.db import transaction
from django.db.models import Q
from django.urls import reverse
from django.utils.encoding import force_bytes
from django.utils.http import urlsafe_base64_encode

from courses.models import Learner
from k8sarch.database.prepared import Prepared

CREATE_CLASSES = "courses.add_classroom"
DEMO_INSTRUCTOR = "instructor"
"""The account that the first start creates."""


IS_MEMBER = Q(user__isnull=False) | Q(memberships__isnull=False)
MEMBER = Prepared(lambda owner: Learner.objects.filter(IS_MEMBER, pk=owner).values_list("pk")[:1])


def is_member(*, owner: str | None) -> bool:
    """Whether that learner has an account or is in a class."""
    return owner is not None and bool(MEMBER.rows(owner=owner))


@transaction.atomic
def save_person(user: User, *, email: str = "", is_instructor: bool = False) -> None:
    """Save a new or an existing account, and add the address and the permission to it.

    A new account has no password until its owner chooses one (`password_url`).
    """
    if user.pk is None:
        user.set_unusable_password()
    user.email = email or user.email
    user.save()
    if is_instructor:
        allow_creating_classes(user)


def allow_creating_classes(user: User) -> None:
    user.user_permissions.add(
        Permission.objects.get(content_type__app_label="courses", codename="add_classroom")
    )


def password_url(user: User) -> str:
    """The path of the page where the owner of the account chooses a password. It works once, within
    PASSWORD_RESET_TIMEOUT seconds.
    """
    uid = urlsafe_base64_encode(force_bytes(user.pk))
    return reverse("courses:password_new", args=[uid, default_token_generator.make_token(user)])
