"""Models for what instructors add to a score, and for its delivery to an LMS. `gradebook/feedback.py` and
`lti/scores.py` write them.
"""

from django.conf import settings
from django.db import models
from django.utils import timezone

from courses.models.classroom import Membership
from courses.models.lti import LmsCourse
from courses.models.term import Assignment, Week


class Feedback(models.Model):
    """What an instructor wrote about a score. `author` is their name, which outlasts their account."""

    membership = models.ForeignKey(Membership, on_delete=models.CASCADE, related_name="+")
    assignment = models.ForeignKey(Assignment, on_delete=models.CASCADE, related_name="+")
    by = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+")
    author = models.CharField(max_length=150)
    created_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        abstract = True


class ScoreChange(Feedback):
    """Points that an instructor has set by hand. Rows are only added, and the latest counts.

    - `points`: None makes the computed points count again, unless the learner `is_excused`
    - `possible`: the points of the assignment at that time
    - `before`: the points that counted until then
    """

    points = models.DecimalField(max_digits=7, decimal_places=2, null=True, blank=True)
    possible = models.PositiveSmallIntegerField(null=True, blank=True)
    before = models.DecimalField(max_digits=7, decimal_places=2, null=True, blank=True)
    is_excused = models.BooleanField(default=False, db_default=False)
    reason = models.CharField(max_length=500)

    def __str__(self) -> str:
        return f"{self.membership}: {self.assignment}"


class ScoreComment(Feedback):
    """A comment on a score, for the learner.

    `moment` is {}, or what the comment is about in the replay of an exam: the instant "at", and the title
    of the "task". A comment of an earlier release may have no task.
    """

    text = models.CharField(max_length=500)
    moment = models.JSONField(default=dict, blank=True)

    def __str__(self) -> str:
        return self.text[:60]


class ScoreDelivery(models.Model):
    """The latest attempt to send a score to an LMS.

    It is the score of an `assignment`, the sum of a `week`, or, with neither, the final grade.

    - `content`: what was sent
    - `target`: a digest of where it was sent, and for whom
    - `state`: one of the constants
    - `attempted_at`: grows with every attempt, so that the LMS can ignore one that arrives late
    - `error`: why it failed, for the instructor
    """

    SENT = "sent"
    WAITING = "waiting"
    REFUSED = "refused"

    membership = models.ForeignKey(Membership, on_delete=models.CASCADE, related_name="+")
    assignment = models.ForeignKey(
        Assignment, null=True, blank=True, on_delete=models.CASCADE, related_name="+"
    )
    week = models.ForeignKey(Week, null=True, blank=True, on_delete=models.CASCADE, related_name="+")
    content = models.JSONField(default=dict)
    target = models.CharField(max_length=16)
    state = models.CharField(max_length=8, default=WAITING)
    attempted_at = models.DateTimeField()
    failures = models.PositiveIntegerField(default=0)
    retry_at = models.DateTimeField(null=True, blank=True)
    error = models.CharField(max_length=300, blank=True)

    class Meta:
        verbose_name_plural = "score deliveries"
        constraints = [
            models.UniqueConstraint(fields=["membership", "assignment"], name="one_delivery_a_score"),
            models.UniqueConstraint(fields=["membership", "week"], name="one_delivery_a_week"),
            models.UniqueConstraint(
                fields=["membership"],
                condition=models.Q(assignment=None, week=None),
                name="one_delivery_of_the_final_grade",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.membership}: {self.assignment or self.week or 'final grade'}, {self.state}"


class ScoreSync(models.Model):
    """The schedule on which the scores of a class are compared with those in its LMS.

    - `due_at`: when the next comparison is due
    - `lease_expires_at`: until then, one process has the sole right to send scores
    - `digests`: those of the members whose scores were all tried
    - `active_at`: when there was last something to send
    - `failures`: how many comparisons in a row found the LMS down; `error` describes the last
    """

    course = models.OneToOneField(LmsCourse, on_delete=models.CASCADE, related_name="score_sync")
    due_at = models.DateTimeField(default=timezone.now)
    lease_expires_at = models.DateTimeField(default=timezone.now)
    digests = models.JSONField(default=dict, blank=True)
    active_at = models.DateTimeField(default=timezone.now)
    failures = models.PositiveIntegerField(default=0)
    error = models.CharField(max_length=300, blank=True)

    def __str__(self) -> str:
        return f"scores of {self.course}"
