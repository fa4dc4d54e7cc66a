"""Models for the exams of a class, and for sitting any exam."""

from math import ceil
from secrets import token_hex

from django.db import models
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _

from courses.models.people import Learner
from courses.models.term import Assignment


def new_secret() -> str:
    return token_hex(32)


class ClassExam(models.Model):
    """Each learner gets `tasks` exercises of the `pool`, which maps their slugs to their versions. The title,
    the window and the points are those of the assignment.

    `proofs`: for each slug and the number of each variant, its problem or "", and the releases that tried it.
    `proved_under`: the last release that tried them all, or "".
    """

    assignment = models.OneToOneField(Assignment, on_delete=models.CASCADE, related_name="exam")
    pool = models.JSONField(default=dict)
    tasks = models.PositiveSmallIntegerField(default=4)
    minutes = models.PositiveSmallIntegerField(default=60)
    attempts = models.PositiveSmallIntegerField(default=1)
    secret = models.CharField(max_length=64, default=new_secret)
    proofs = models.JSONField(default=dict, blank=True)
    proved_under = models.CharField(max_length=32, blank=True)
    released_at = models.DateTimeField(null=True, blank=True)

    def __str__(self) -> str:
        return self.assignment.title

    @property
    def url(self) -> str:
        return reverse("courses:class_exam", args=[self.assignment_id])

    @property
    def results_url(self) -> str:
        return reverse("courses:exam_results", args=[self.assignment.classroom_id, self.assignment_id])

    @property
    def is_released(self) -> bool:
        return self.released_at is not None


class Sitting(models.Model):
    """A learner takes the exam of a class, or else a mock of the exam `name`, such as CKA. Ending it early
    moves `ends_at`.

    Only for a class: `is_collected` once its tapes are stored, and the `share` of solved tasks once all are
    judged.
    """

    learner = models.ForeignKey(Learner, on_delete=models.CASCADE, related_name="sittings")
    name = models.CharField(max_length=40)
    class_exam = models.ForeignKey(
        ClassExam, null=True, blank=True, on_delete=models.CASCADE, related_name="sittings"
    )
    started_at = models.DateTimeField(null=True, blank=True)
    ends_at = models.DateTimeField()
    is_collected = models.BooleanField(default=False, db_default=False)
    share = models.FloatField(null=True, blank=True)

    def __str__(self) -> str:
        return f"{self.learner}: {self.title}"

    @property
    def title(self) -> str:
        return str(self.class_exam or _("Mock %(name)s") % {"name": self.name})

    @property
    def url(self) -> str:
        return reverse("courses:exam", args=[self.pk])

    @property
    def seconds_left(self) -> int:
        return ceil((self.ends_at - timezone.now()).total_seconds())

    @property
    def is_over(self) -> bool:
        return self.seconds_left <= 0

    @property
    def is_withheld(self) -> bool:
        """Whether its results wait for the instructor."""
        return self.class_exam is not None and not self.class_exam.is_released
