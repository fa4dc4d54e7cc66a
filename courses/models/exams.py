"""Models for the exams of a class, and for sitting any exam."""

from math import ceil
from secrets import token_hex

from django.db import models
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _

from courses.models.people import Learner
from courses.models.term import Assignment


def generate_secret() -> str:
    return token_hex(32)


class ClassExam(models.Model):
    """An exam of a class. Its title, dates and points are those of the `assignment`.

    - `pool`: {slug of an exercise: its version}
    - `tasks`: how many exercises of the pool each learner gets
    - `minutes`: the time limit of one sitting
    - `attempts`: how many sittings a learner may begin
    - `proofs`: {slug: {number of a variant: {"problem": text or "", "releases": those that tried it}}}
    - `proved_under`: the last release that tried all variants, or ""
    - `released_at`: when the instructor let the learners see their results
    """

    assignment = models.OneToOneField(Assignment, on_delete=models.CASCADE, related_name="exam")
    pool = models.JSONField(default=dict)
    tasks = models.PositiveSmallIntegerField(default=4)
    minutes = models.PositiveSmallIntegerField(default=60)
    attempts = models.PositiveSmallIntegerField(default=1)
    secret = models.CharField(max_length=64, default=generate_secret)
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
    """One try of a learner at the exam of a class, or else at a mock exam.

    - `name`: the exam that a mock imitates, such as CKA
    - `ends_at`: the deadline; ending early moves it
    - `is_collected`: its tapes are stored (only with a `class_exam`)
    - `share`: the share of solved tasks from 0 to 1, or None until all are judged (only with a `class_exam`)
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
        if self.class_exam is not None:
            return str(self.class_exam)
        return _("Mock %(name)s") % {"name": self.name}

    @property
    def url(self) -> str:
        return reverse("courses:exam", args=[self.pk])

    @property
    def seconds_left(self) -> int:
        """The seconds until the deadline, rounded up; negative after it."""
        return ceil((self.ends_at - timezone.now()).total_seconds())

    @property
    def is_over(self) -> bool:
        return self.seconds_left <= 0

    @property
    def is_withheld(self) -> bool:
        """Whether its results wait for the instructor."""
        return self.class_exam is not None and not self.class_exam.is_released
