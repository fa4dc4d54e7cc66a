"""Links that work once."""

from uuid import uuid4

from django.conf import settings
from django.db import models
from django.utils.translation import gettext_lazy as _

from courses.models.classroom import Classroom, Membership


class LinkKind(models.TextChoices):
    """What a one-time link gives: a role in a class, or the right to register an LMS."""

    INSTRUCTOR = "instructor", _("Instructor")
    ASSISTANT = "assistant", _("Assistant")
    LEARNER = "learner", _("Learner")
    PLATFORM = "platform", _("Registration of an LMS")


class OneTimeLink(models.Model):
    """A link that has not been used yet. Its token is the signed ID, so the row alone gives no access.

    `note` reminds the account `made_by` whom the link is for.
    """

    id = models.UUIDField(primary_key=True, default=uuid4)
    kind = models.CharField(max_length=12, choices=LinkKind)
    classroom = models.ForeignKey(
        Classroom, null=True, blank=True, on_delete=models.CASCADE, related_name="links"
    )
    membership = models.ForeignKey(
        Membership, null=True, blank=True, on_delete=models.CASCADE, related_name="links"
    )
    note = models.CharField(max_length=254, blank=True)
    made_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    expires_at = models.DateTimeField()

    def __str__(self) -> str:
        return f"{self.kind} link, valid until {self.expires_at:%Y-%m-%d}"
