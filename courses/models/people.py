"""Models of learners."""

from django.conf import settings
from django.db import models


class Learner(models.Model):
    """A person who learns, with or without an account. The ID is also the owner ID of their sandboxes.

    - `removed_from`: the name of the class from which an instructor removed the learner, until the learner
      closes that notice or joins a class
    - `code_number`: how often the personal code was replaced
    - `own_access`: a value in the session of the one browser that needs no code; see
      `identity/personal_codes.py`
    """

    id = models.CharField(primary_key=True, max_length=32)
    nickname = models.CharField(max_length=24, blank=True)
    user = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, blank=True, on_delete=models.SET_NULL)
    removed_from = models.CharField(max_length=60, blank=True)
    created_at = models.DateTimeField(auto_now_add=True)
    code_number = models.PositiveIntegerField(default=0)
    own_access = models.CharField(max_length=32, blank=True, default="", db_default="")

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["user"], condition=models.Q(user__isnull=False), name="one_learner_an_account"
            )
        ]

    def __str__(self) -> str:
        return self.nickname or f"browser {self.id[:6]}"


class MergedLearner(models.Model):
    """A former learner, whose browsers and personal code now belong to the learner `into`.

    `code_number` and `own_access` are as in `Learner`, but `code_number` is None once that code was replaced.
    """

    id = models.CharField(primary_key=True, max_length=32)
    into = models.ForeignKey(Learner, on_delete=models.CASCADE, related_name="merged")
    merged_at = models.DateTimeField(auto_now_add=True)
    code_number = models.PositiveIntegerField(null=True, default=0)
    own_access = models.CharField(max_length=32, blank=True, default="", db_default="")

    def __str__(self) -> str:
        return f"browser {self.id[:6]}, now {self.into}"
