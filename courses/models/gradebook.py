"""The model for mastery. `learning/mastery.py` writes it."""

from django.db import models

from courses.models.people import Learner


class Mastery(models.Model):
    """A learner's repetition of a lesson's task, in a cluster with another seed and without hints.

    - `attempts`: how often the learner has started it
    - `sandbox`, `attempt`, `branch`, `at`: where the task was passed, once `passed_at` is set
    - `judged`: as in `TaskPass`
    """

    learner = models.ForeignKey(Learner, on_delete=models.CASCADE, related_name="masteries")
    lesson = models.CharField(max_length=8)
    seed = models.PositiveIntegerField()
    sandbox = models.UUIDField(null=True, blank=True)
    attempts = models.PositiveSmallIntegerField(default=1)
    started_at = models.DateTimeField(auto_now_add=True)
    passed_at = models.DateTimeField(null=True, blank=True)
    attempt = models.PositiveIntegerField(null=True, blank=True)
    branch = models.CharField(max_length=1, blank=True)
    at = models.BigIntegerField(null=True, blank=True)
    judged = models.JSONField(default=dict, blank=True)

    class Meta:
        verbose_name_plural = "masteries"
        constraints = [models.UniqueConstraint(fields=["learner", "lesson"], name="one_mastery_a_lesson")]

    def __str__(self) -> str:
        return f"{self.learner} masters {self.lesson}: {'yes' if self.passed_at else 'not yet'}"
