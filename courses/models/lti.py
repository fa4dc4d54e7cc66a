"""Models that connect accounts, classes and assignments to an LMS.

Registrations, deployments and keys are models of django-lti. Its users and courses are not used, because they
belong to one registration. Ours belong to the issuer: Open edX can have a registration for each component of
a course.
"""

from django.conf import settings
from django.db import models

from courses.models.classroom import Classroom, Membership


class LmsIdentity(models.Model):
    """Connects an account to a user of an LMS. `issuer` identifies the LMS, and `subject` its user."""

    user = models.OneToOneField(
        settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="lms_identity"
    )
    issuer = models.CharField(max_length=255)
    subject = models.CharField(max_length=255)

    class Meta:
        verbose_name_plural = "LMS identities"
        constraints = [models.UniqueConstraint(fields=["issuer", "subject"], name="one_account_an_lms_user")]

    def __str__(self) -> str:
        return f"{self.subject} at {self.issuer}"


class LmsCourse(models.Model):
    """The course in an LMS to which a class belongs. Its URLs need a token for `deployment`.

    - `context_id`: the ID of the course in the LMS
    - `roster_url`: "" if the LMS offers no roster
    - `line_items_url`: "" if this site may not manage line items
    - `roster_error`: why the attempt at `roster_tried_at` failed, or "" if it succeeded
    - `appointed`: the accounts that the LMS has made instructors. One that is no instructor of the class was
      lowered or removed here.
    """

    classroom = models.OneToOneField(Classroom, on_delete=models.CASCADE, related_name="lms_course")
    deployment = models.ForeignKey("lti_tool.LtiDeployment", on_delete=models.CASCADE, related_name="courses")
    context_id = models.CharField(max_length=255)
    roster_url = models.TextField(blank=True)
    line_items_url = models.TextField(blank=True)
    roster_tried_at = models.DateTimeField(null=True, blank=True)
    roster_error = models.TextField(blank=True)
    appointed = models.ManyToManyField(settings.AUTH_USER_MODEL, blank=True, related_name="+")

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["deployment", "context_id"], name="one_class_an_lms_course")
        ]

    def __str__(self) -> str:
        return self.context_id


class LmsMember(models.Model):
    """Who a member of a class is in its LMS.

    - `is_enrolled`: false once the roster no longer lists them as a learner
    - `group`: the group that the LMS last named, or ""
    """

    membership = models.OneToOneField(Membership, on_delete=models.CASCADE, related_name="lms_member")
    subject = models.CharField(max_length=255)
    is_enrolled = models.BooleanField(default=True)
    group = models.CharField(max_length=60, blank=True, default="", db_default="")

    class Meta:
        verbose_name = "LMS member"

    def __str__(self) -> str:
        return self.subject


class LineItem(models.Model):
    """A column in the LMS's gradebook. Scores are sent with a token for `deployment`.

    It is for one of these: an `assignment`, the sum of a `week`, or the final grade of a `classroom`.

    - `label`: the title that this site last gave it
    - `checked_for`: the maximum and the title with which it was last compared, or ""
    - `warning`: how it differs, or why it could not be compared; for the instructor
    """

    assignment = models.OneToOneField(
        "courses.Assignment", null=True, blank=True, on_delete=models.CASCADE, related_name="line_item"
    )
    week = models.OneToOneField(
        "courses.Week", null=True, blank=True, on_delete=models.CASCADE, related_name="line_item"
    )
    classroom = models.OneToOneField(
        Classroom, null=True, blank=True, on_delete=models.CASCADE, related_name="line_item"
    )
    deployment = models.ForeignKey("lti_tool.LtiDeployment", on_delete=models.CASCADE, related_name="+")
    url = models.TextField()
    label = models.TextField(blank=True, default="", db_default="")
    checked_for = models.TextField(blank=True, default="", db_default="")
    warning = models.TextField(blank=True, default="", db_default="")

    def __str__(self) -> str:
        return self.url

    @classmethod
    def of_class(cls, class_id: int) -> "models.QuerySet[LineItem]":
        """The columns of a class, of all three kinds."""
        return cls.objects.filter(
            models.Q(assignment__classroom=class_id)
            | models.Q(week__classroom=class_id)
            | models.Q(classroom=class_id)
        )


class UsedNonce(models.Model):
    """A random value of a launch that must not be accepted again, by any server."""

    value = models.CharField(primary_key=True, max_length=64)
    used_at = models.DateTimeField(auto_now_add=True, db_index=True)

    def __str__(self) -> str:
        return self.value
