"""Models for exercises outside of lessons. `courses/practice/` writes them."""

from django.db import models
from django.urls import reverse

from courses.models.exams import Sitting
from courses.models.people import Learner
from courses.models.summaries import ScoredWork

EXAM_KEY_PREFIX = "exam-"


class ExerciseAttempt(ScoredWork):
    """A learner's work on an exercise, for practice or as a task of the sitting `exam`.

    - `exercise`, `variant`: the slug of the exercise, and the number of its current variant
    - `version`: the number of an `ExerciseVersion`, or 0 for a built-in exercise
    - `hints`: how many hints are open
    - `result`: the last `Assessment` of this variant, or {}
    - `reopenings`: {"handed_in", "reopened", "by", "result"} for each time that the sitting was reopened, or
      None; the times are in ISO format, and "by" is the ID of an account
    - `solved_at`: when any variant was first passed without its solution
    - `passed_at`: when any variant was first passed, with or without its solution
    - `solution_seen_at`: when the solution of any variant was first shown
    """

    subject_field = "exercise"

    learner = models.ForeignKey(Learner, on_delete=models.CASCADE, related_name="exercise_attempts")
    exercise = models.CharField(max_length=80)
    variant = models.PositiveIntegerField()
    version = models.PositiveIntegerField(default=0, db_default=0)
    hints = models.PositiveSmallIntegerField(default=0)
    is_solution_shown = models.BooleanField(default=False)
    result = models.JSONField(default=dict, blank=True)
    reopenings = models.JSONField(null=True, blank=True)
    solved_at = models.DateTimeField(null=True, blank=True)
    passed_at = models.DateTimeField(null=True, blank=True)
    solution_seen_at = models.DateTimeField(null=True, blank=True)
    exam = models.ForeignKey(
        Sitting, null=True, blank=True, on_delete=models.CASCADE, related_name="attempts"
    )
    started_at = models.DateTimeField(auto_now_add=True)

    def __str__(self) -> str:
        return f"{self.learner} on {self.exercise}"

    @property
    def key(self) -> str:
        """The name of the attempt in URLs."""
        return f"{EXAM_KEY_PREFIX}{self.pk}" if self.exam_id else self.exercise

    @property
    def url(self) -> str:
        return reverse("courses:exercise", args=[self.key])

    @property
    def is_passed(self) -> bool:
        return bool(self.result.get("is_passed"))

    @property
    def is_over(self) -> bool:
        """Whether this is a task of an exam whose time has run out."""
        return self.exam is not None and self.exam.is_over

    @property
    def may_see_solution(self) -> bool:
        if self.exam is None:
            return self.is_passed or self.is_solution_shown
        return self.exam.is_over and bool(self.result) and not self.exam.is_withheld


class Submission(models.Model):
    """A task of a class's exam, as the learner handed it in. It never changes, and outlasts the `sandbox`.

    - `tape`: {"spec", "lines", "release", "end"}; "end" is in microseconds of cluster time
    - `restarts`: how often the learner started over
    """

    attempt = models.OneToOneField(ExerciseAttempt, on_delete=models.CASCADE, related_name="submission")
    sandbox = models.UUIDField()
    tape = models.JSONField()
    restarts = models.PositiveIntegerField(default=0)

    def __str__(self) -> str:
        return f"tape of {self.attempt}"
