"""Models for exercises outside of lessons. `courses/practice/` writes them."""

from django.db import models
from django.urls import reverse

from courses.models.exams import Sitting
from courses.models.people import Learner

EXAM = "exam-"


class ExerciseAttempt(models.Model):
    """A learner works on a variant of an exercise, which is named by its slug.

    `hints`: how many are open. `result`: the last Assessment of this variant, or {}. `solved_at`: when any
    variant was first solved without its solution.
    """

    learner = models.ForeignKey(Learner, on_delete=models.CASCADE, related_name="exercise_attempts")
    exercise = models.CharField(max_length=80)
    variant = models.PositiveIntegerField()
    version = models.PositiveIntegerField(default=0, db_default=0)  # see ExerciseVersion
    hints = models.PositiveSmallIntegerField(default=0)
    is_solution_shown = models.BooleanField(default=False)
    result = models.JSONField(default=dict, blank=True)
    # Each time that its sitting was reopened: {handed_in, reopened, by (the ID of an account), result}.
    reopenings = models.JSONField(null=True, blank=True)
    solved_at = models.DateTimeField(null=True, blank=True)
    passed_at = models.DateTimeField(null=True, blank=True)  # the first time, with or without the solution
    solution_seen_at = models.DateTimeField(null=True, blank=True)  # the first time, of any variant
    exam = models.ForeignKey(
        Sitting, null=True, blank=True, on_delete=models.CASCADE, related_name="attempts"
    )
    started_at = models.DateTimeField(auto_now_add=True)

    def __str__(self) -> str:
        return f"{self.learner} on {self.exercise}"

    @property
    def key(self) -> str:
        """Its name in URLs."""
        return f"{EXAM}{self.pk}" if self.exam_id else self.exercise

    @property
    def url(self) -> str:
        return reverse("courses:exercise", args=[self.key])

    @property
    def is_passed(self) -> bool:
        return bool(self.result.get("is_passed"))

    @property
    def is_over(self) -> bool:
        return self.exam is not None and self.exam.is_over

    @property
    def may_see_solution(self) -> bool:
        if self.exam is None:
            return self.is_passed or self.is_solution_shown
        return self.exam.is_over and bool(self.result) and not self.exam.is_withheld


class Submission(models.Model):
    """The `tape` of a task of a class's exam at its end, as {spec, lines, release, end}. It never changes,
    and outlasts the `sandbox`. `restarts`: how often the learner started over."""

    attempt = models.OneToOneField(ExerciseAttempt, on_delete=models.CASCADE, related_name="submission")
    sandbox = models.UUIDField()
    tape = models.JSONField()
    restarts = models.PositiveIntegerField(default=0)

    def __str__(self) -> str:
        return f"tape of {self.attempt}"
