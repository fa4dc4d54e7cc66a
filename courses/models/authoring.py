"""Models for the exercises that instructors make. `courses/authoring/` writes them."""

from secrets import token_hex
from typing import Any

from django.conf import settings
from django.db import models
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

AUTHORED_SLUG_PREFIX = "own-"


def generate_slug() -> str:
    """Return a slug that nobody can guess, and that does not give the solution away."""
    return f"{AUTHORED_SLUG_PREFIX}{token_hex(10)}"


class Sharing(models.TextChoices):
    """Which other instructors may read and copy an exercise."""

    PRIVATE = "private", _("Only those who teach a class to which it is assigned")
    LINK = "link", _("Instructors who have the link")
    LIBRARY = "library", _("All instructors, in the library of this site")


class AuthoredExercise(models.Model):
    """An instructor's exercise, and the work on its next version.

    - `author`: None if the account was deleted; the exercise then stays only while it is in use
    - `is_public`: anybody with the link may practise it
    - `recording`: what the author did in the sandbox; see `authoring/recording.py`
    - `draft`: a text that is not proved yet, or ""
    - `proofs`: {"variant", "seed"} for each variant of the draft, and later the fields of its `Proof`
    """

    slug = models.SlugField(unique=True, default=generate_slug)
    author = models.ForeignKey(
        settings.AUTH_USER_MODEL, null=True, blank=True, on_delete=models.SET_NULL, related_name="exercises"
    )
    title = models.CharField(max_length=80, blank=True)
    sharing = models.CharField(max_length=10, choices=Sharing, default=Sharing.PRIVATE)
    is_public = models.BooleanField(default=False)
    recording = models.JSONField(default=dict, blank=True)
    draft = models.TextField(blank=True)
    proofs = models.JSONField(default=list, blank=True)
    changed_at = models.DateTimeField(auto_now=True)

    def __str__(self) -> str:
        return self.title or str(_("New exercise"))

    @property
    def url(self) -> str:
        return reverse("courses:authored", args=[self.slug])

    @property
    def failure(self) -> dict[str, Any] | None:
        """The first entry of `proofs` that has a problem, or None."""
        return next((proof for proof in self.proofs if proof.get("problem")), None)

    @property
    def is_being_proved(self) -> bool:
        return bool(self.draft) and self.failure is None


class ExerciseVersion(models.Model):
    """A proved text in the exercise format. It never changes. New attempts get the highest `number`."""

    exercise = models.ForeignKey(AuthoredExercise, on_delete=models.CASCADE, related_name="versions")
    number = models.PositiveIntegerField()
    text = models.TextField()
    created_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["number"]
        constraints = [models.UniqueConstraint(fields=["exercise", "number"], name="one_text_a_version")]

    def __str__(self) -> str:
        return f"{self.exercise}, version {self.number}"
