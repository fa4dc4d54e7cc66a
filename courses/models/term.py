"""Models for the term of a class: weeks, assignments, extensions, prepared questions. `courses/term/` writes
them.
"""

from django.conf import settings
from django.db import models

from courses.models.classroom import Classroom, Membership

DEFAULT_POINTS = 10
RULE_FIELDS = ("starts_at", "due_at", "points", "participation_percent", "late_penalty", "late_days")


class Rules(models.Model):
    """When work is due, and what it is worth.

    - `participation_percent`: the share of the `points` for taking part; the rest is for right answers
    - `late_penalty`: the per cent of its points that late work loses for each day or part of one
    - `late_days`: work that is later than this earns nothing; None sets no limit
    """

    starts_at = models.DateTimeField(null=True, blank=True)
    due_at = models.DateTimeField(null=True, blank=True)
    points = models.PositiveSmallIntegerField(default=DEFAULT_POINTS, db_default=DEFAULT_POINTS)
    participation_percent = models.PositiveSmallIntegerField(default=30, db_default=30)
    late_penalty = models.PositiveSmallIntegerField(default=0, db_default=0)
    late_days = models.PositiveSmallIntegerField(null=True, blank=True)

    class Meta:
        abstract = True


class Week(Rules):
    """A part of a term. Its rules are the defaults of its assignments.

    - `number`: its position in the term, by `starts_at`
    - `about`: a text for learners
    - `notes`: a text that only instructors read
    """

    classroom = models.ForeignKey(Classroom, on_delete=models.CASCADE, related_name="weeks")
    number = models.PositiveSmallIntegerField(default=1)
    title = models.CharField(max_length=80)
    about = models.CharField(max_length=500, blank=True)
    notes = models.CharField(max_length=1000, blank=True)

    class Meta:
        ordering = ["number", "pk"]

    def __str__(self) -> str:
        return f"Week {self.number}: {self.title}"

    @property
    def plan_slug(self) -> str:
        """The name of the week's plan in `Classroom.plan`."""
        return f"week-{self.pk}"


class Assignment(Rules):
    """A lesson, an exercise or an exam that a class is graded on. Its own rules count, not those of its week.

    - `lesson`, `exercise`: the number of a lesson, or the slug of an exercise; both are "" for an exam
    - `title`: the title at the time of assigning; pages use `term.assignments.title_of`
    - `is_in_class`: the lesson is taught in the week's class, and is a step of its plan
    """

    LESSON = "lesson"
    EXERCISE = "exercise"
    EXAM = "exam"

    classroom = models.ForeignKey(Classroom, on_delete=models.CASCADE, related_name="assignments")
    week = models.ForeignKey(
        Week, null=True, blank=True, on_delete=models.SET_NULL, related_name="assignments"
    )
    lesson = models.CharField(max_length=8, blank=True)
    exercise = models.CharField(max_length=80, blank=True, default="", db_default="")
    title = models.CharField(max_length=120, blank=True, default="", db_default="")
    is_in_class = models.BooleanField(default=False, db_default=False)
    by = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+")
    created_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["classroom", "lesson", "exercise"],
                condition=~models.Q(lesson="", exercise=""),
                name="assigned_once",
            )
        ]

    def __str__(self) -> str:
        return f"{self.title or self.lesson} for {self.classroom}"

    @property
    def kind(self) -> str:
        """LESSON, EXERCISE or EXAM."""
        if self.lesson:
            return self.LESSON
        if self.exercise:
            return self.EXERCISE
        return self.EXAM


class GroupDates(models.Model):
    """The dates of an assignment for one group. They replace those of the class, and None keeps one.

    `group` is its name on the roster. For an exam, these are the dates of the group's sitting. Otherwise
    they are `days` after those of the class; see `term/group_shifts.py`.
    """

    assignment = models.ForeignKey(Assignment, on_delete=models.CASCADE, related_name="group_dates")
    group = models.CharField(max_length=60)
    days = models.SmallIntegerField(null=True, blank=True)
    starts_at = models.DateTimeField(null=True, blank=True)
    due_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        verbose_name_plural = "group dates"
        constraints = [models.UniqueConstraint(fields=["assignment", "group"], name="dated_once_a_group")]

    def __str__(self) -> str:
        return f"{self.group}: {self.assignment}"


class Extension(models.Model):
    """A later deadline for one learner, or more time in an exam."""

    assignment = models.ForeignKey(Assignment, on_delete=models.CASCADE, related_name="extensions")
    membership = models.ForeignKey(Membership, on_delete=models.CASCADE, related_name="extensions")
    due_at = models.DateTimeField(null=True, blank=True)
    extra_minutes = models.PositiveSmallIntegerField(default=0)
    reason = models.CharField(max_length=200, blank=True)
    by = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+")
    granted_at = models.DateTimeField(auto_now=True)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["assignment", "membership"], name="extended_once")]

    def __str__(self) -> str:
        return f"{self.membership}: {self.assignment}"


class PreparedQuestion(models.Model):
    """A question that an instructor has prepared for the class of a week.

    - `lesson`: the lesson during which it is asked, or "" for the beginning of the class
    - `right`: the right answer, or "" for a question to discuss
    - `wrong`: the wrong answers, one on each line
    """

    week = models.ForeignKey(Week, on_delete=models.CASCADE, related_name="questions")
    lesson = models.CharField(max_length=8, blank=True)
    text = models.CharField(max_length=500)
    right = models.CharField(max_length=200, blank=True)
    wrong = models.TextField(blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.text
