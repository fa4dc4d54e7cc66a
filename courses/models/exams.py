"""Models for the exams of a class, and for sitting any exam."""

import hmac
from datetime import timedelta
from math import ceil
from secrets import token_hex

from django.conf import settings
from django.db import models
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _

from courses.models.classroom import Membership
from courses.models.people import Learner
from courses.models.term import Assignment


def generate_secret() -> str:
    return token_hex(32)


class ClassExam(models.Model):
    """An exam of a class. Its title, dates and points are those of the `assignment`.

    - `pool`: {slug of an exercise: its version}
    - `tasks`: how many exercises of the pool each learner gets
    - `questions`: how many questions of its `question_pool` each learner gets
    - `task_weight`: how many questions one task is worth
    - `has_partial_credit`: otherwise each task and each question counts only if all of it is right
    - `minutes`: the time limit of one sitting
    - `attempts`: how many sittings a learner may begin
    - `start_code`: what a learner must type to begin, and to change the device; or ""
    - `proofs`: {slug: {number of a variant: {"problem": text or "", "releases": those that tried it,
      "idle": the `idle_outcomes` of its proof}}}
    - `proved_under`: the last release that tried all variants, or ""
    - `released_at`: when the instructor let the learners see their results
    """

    assignment = models.OneToOneField(Assignment, on_delete=models.CASCADE, related_name="exam")
    pool = models.JSONField(default=dict)
    tasks = models.PositiveSmallIntegerField(default=4)
    questions = models.PositiveSmallIntegerField(default=0, db_default=0)
    task_weight = models.PositiveSmallIntegerField(default=5, db_default=5)
    has_partial_credit = models.BooleanField(default=False, db_default=False)
    minutes = models.PositiveSmallIntegerField(default=60)
    attempts = models.PositiveSmallIntegerField(default=1)
    secret = models.CharField(max_length=64, default=generate_secret)
    start_code = models.CharField(max_length=8, blank=True, default="", db_default="")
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

    def sign(self, text: str) -> bytes:
        """Return a key for shuffling that cannot be computed without the secret."""
        return hmac.digest(self.secret.encode(), f"{self.pk}/{text}".encode(), "sha256")


class ExamGuest(models.Model):
    """A member whom an instructor has admitted to an exam, although the roster does not list them."""

    exam = models.ForeignKey(ClassExam, on_delete=models.CASCADE, related_name="guests", db_index=False)
    membership = models.ForeignKey(Membership, on_delete=models.CASCADE, related_name="+")

    class Meta:
        constraints = [models.UniqueConstraint(fields=["exam", "membership"], name="admitted_once")]

    def __str__(self) -> str:
        return f"{self.membership} at {self.exam}"


class ExamQuestion(models.Model):
    """A question in the pool of an exam. It is a copy, so a change of its lesson does not change the exam.

    - `lesson`: the number of its lesson, or "" for a question of the instructor
    - `name`: its key in `Lesson.scored_parts`, or a digest of the instructor's text
    - `content`: depends on the `kind`, and is empty until a cluster has been played for it
        - choice: {"choices": [{"text", "is_right"}]}
        - number: the keys of a `predict` block that describe its scale and its answer
        - shape: {"among", "right"}, both lists of references
        - chain: {"cards"}, as in ChainAttempt
    - `picture`: for a shape, the recording to click in, as JSON; a JSONField could reorder its rows
    """

    CHOICE = "choice"
    NUMBER = "number"
    SHAPE = "shape"
    CHAIN = "chain"

    exam = models.ForeignKey(ClassExam, on_delete=models.CASCADE, related_name="question_pool")
    lesson = models.CharField(max_length=8, blank=True)
    name = models.CharField(max_length=80)
    kind = models.CharField(max_length=8)
    ask = models.TextField()
    because = models.TextField(blank=True)
    content = models.JSONField(default=dict, blank=True)
    picture = models.TextField(blank=True)

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["exam", "lesson", "name"], name="pooled_once")]

    def __str__(self) -> str:
        return self.ask


class Sitting(models.Model):
    """One try of a learner at the exam of a class, or else at a mock exam.

    - `name`: the exam that a mock imitates, such as CKA
    - `device`: the digest of the one device on which it can be written, or "" for any
    - `ends_at`: the deadline; ending early moves it
    - `time_added`: the part of its time that makes up for waiting for the server
    - `clock_checked_at`: while the sitting of a `class_exam` runs, when it was last served; otherwise None
    - `is_collected`: its tapes are stored (only with a `class_exam`)
    - `share`: the share of the credit, from 0 to 1, or None until it is judged (only with a `class_exam`)
    """

    learner = models.ForeignKey(Learner, on_delete=models.CASCADE, related_name="sittings")
    name = models.CharField(max_length=40)
    device = models.CharField(max_length=64, blank=True, default="", db_default="")
    class_exam = models.ForeignKey(
        ClassExam, null=True, blank=True, on_delete=models.CASCADE, related_name="sittings"
    )
    started_at = models.DateTimeField(null=True, blank=True)
    ends_at = models.DateTimeField()
    time_added = models.DurationField(default=timedelta, db_default=timedelta())
    clock_checked_at = models.DateTimeField(null=True, blank=True, db_index=True)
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


class DeviceUse(models.Model):
    """A sitting was written on a device, with one browser and from one IP address.

    - `device`: as in `Sitting`
    - `seen_at`: its last request, to the minute
    """

    sitting = models.ForeignKey(Sitting, on_delete=models.CASCADE, related_name="device_uses")
    device = models.CharField(max_length=64)
    browser = models.CharField(max_length=40, blank=True)
    address = models.CharField(max_length=45, blank=True)
    started_at = models.DateTimeField(default=timezone.now)
    seen_at = models.DateTimeField(default=timezone.now)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.browser} at {self.address}"


class ExamAnswer(models.Model):
    """A question that was drawn for a sitting, and the learner's latest answer.

    - `number`: its position in the sitting, from 1
    - `order`: the indexes of its choices or cards, as this learner first sees them
    - `value`: the text of a choice, a number, a reference, or the indexes of all cards; None if unanswered
    - `credit`: from 0 to 1, or None until the sitting is judged
    """

    sitting = models.ForeignKey(Sitting, on_delete=models.CASCADE, related_name="answers", db_index=False)
    question = models.ForeignKey(ExamQuestion, on_delete=models.CASCADE, related_name="answers")
    number = models.PositiveSmallIntegerField()
    order = models.JSONField(default=list, blank=True)
    value = models.JSONField(null=True, blank=True)
    answered_at = models.DateTimeField(null=True, blank=True)
    credit = models.FloatField(null=True, blank=True)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["sitting", "number"], name="numbered_once_a_sitting")]

    def __str__(self) -> str:
        return f"answer {self.number} of {self.sitting}"

    @property
    def url(self) -> str:
        return reverse("courses:exam_question", args=[self.sitting_id, self.number])


class ExamReplay(models.Model):
    """An instructor's read-only copy of a cluster that a learner handed in.

    - `source`, `at`: the `sandbox` of the submission, and the end of its tape (microseconds)
    - `sandbox`: the copy
    """

    membership = models.ForeignKey("Membership", on_delete=models.CASCADE, related_name="exam_replays")
    by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="exam_replays")
    source = models.UUIDField()
    at = models.BigIntegerField()
    sandbox = models.UUIDField()
    created_at = models.DateTimeField(auto_now_add=True)

    def __str__(self) -> str:
        return f"{self.membership}, replayed by {self.by}"
