"""Models of classes, and of what happens while one is taught."""

from zoneinfo import ZoneInfo

from django.conf import settings
from django.contrib.auth.models import AnonymousUser, User
from django.db import models
from django.db.models.functions import Lower, Now
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext_lazy as _

from courses.models.learning import Step
from courses.models.people import Learner

HOLD_STEPS = (Step.ACT, Step.EXPLAIN)
"""The steps that learners begin by themselves, so that a class can be held before them."""


class Projector(models.TextChoices):
    """What the projector shows while a class works alone."""

    JOIN = "join", _("how to join")
    VOTES = "votes", _("the predictions")
    RESULTS = "results", _("predictions and results")


class DemoState(models.TextChoices):
    """Whether the demo class has got its made-up term. See `rehearsal/demo_term.py`."""

    PENDING = "pending"
    FILLED = "filled"


class Classroom(models.Model):
    """A class that learns together. `demo` is a `DemoState` for the demo class, and "" for all others.

    The team:

    - `instructors`: everybody who teaches the class, including the assistants and the lead
    - `assistants`: those who cannot change the term, the grades or the roster
    - `lead`: the one who can change the team and delete the class

    Joining:

    - `is_open`, `closes_at`: whether and until when the `join_code` works; `is_joinable` checks both
    - `requires_sign_in`: only learners with an account can join
    - `unlock_expires_at`: until then, its codes are accepted although too many wrong ones were sent

    Teaching live. The class follows its instructor while it has a running `Lecture`, and else works alone:

    - `lesson`: the current lesson, or "" between two sessions
    - `live_group`: the group that is being taught, or "" for all
    - `held_before`: the step of that lesson that learners may not begin yet, or None
    - `called_at`: when the instructor last brought everybody to the lesson; each page follows a call once

    Grading:

    - `grades_predictions`: a wrong or skipped prediction lowers correctness, if it is from the time when
      predictions were graded
    - `weights`: {kind of assignment: its per cent of the final grade}, or {} if all points count alike
    - `drops`: {kind of assignment: how many of a learner's lowest scores do not count}; only with `weights`
    - `time_zone`: the name of the zone of its deadlines, or "" for that of the site
    """

    name = models.CharField(max_length=60)
    join_code = models.CharField(max_length=8, unique=True)
    instructors = models.ManyToManyField(settings.AUTH_USER_MODEL, related_name="classrooms")
    assistants = models.ManyToManyField(
        settings.AUTH_USER_MODEL, blank=True, related_name="assisted_classrooms"
    )
    lead = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        null=True,
        blank=True,
        on_delete=models.SET_NULL,
        related_name="led_classrooms",
    )
    demo = models.CharField(max_length=8, choices=DemoState, blank=True, default="", db_default="")
    is_open = models.BooleanField(default=True)
    grades_predictions = models.BooleanField(default=True, db_default=True)
    weights = models.JSONField(default=dict, db_default={}, blank=True)
    drops = models.JSONField(default=dict, db_default={}, blank=True)
    requires_sign_in = models.BooleanField(default=False, db_default=False)
    closes_at = models.DateTimeField(null=True, blank=True)
    unlock_expires_at = models.DateTimeField(null=True, blank=True)
    lesson = models.CharField(max_length=8, blank=True)
    live_group = models.CharField(max_length=60, blank=True, default="", db_default="")
    projector = models.CharField(max_length=8, choices=Projector, default=Projector.JOIN, db_default="join")
    held_before = models.PositiveSmallIntegerField(
        null=True, blank=True, choices=[(step.value, step.label) for step in HOLD_STEPS]
    )
    time_zone = models.CharField(max_length=60, blank=True, default="", db_default="")
    called_at = models.DateTimeField(null=True, blank=True)
    created_at = models.DateTimeField(auto_now_add=True)

    def __str__(self) -> str:
        return self.name

    def is_led_by(self, user: User | AnonymousUser) -> bool:
        """Whether `user`, an instructor of the class, is its lead. If the lead's account was deleted, every
        instructor is, but no assistant.
        """
        if self.lead_id is None:
            return not self.assistants.filter(pk=user.pk or 0).exists()
        return self.lead_id == user.pk

    @property
    def attendees(self) -> "models.QuerySet[Membership]":
        """The members, without the roster entries of those who never came."""
        return self.memberships.filter(last_visited_at__isnull=False)

    @property
    def live_members(self) -> "models.QuerySet[Membership]":
        """The attendees who take part in the live class. Whoever is in no group always does."""
        return self.attendees.filter(group__in=(self.live_group, "")) if self.live_group else self.attendees

    def is_live_for(self, membership: "Membership") -> bool:
        """Whether what is shown or sent to the whole class reaches this member."""
        return not self.live_group or membership.group in (self.live_group, "")

    @property
    def zone(self) -> ZoneInfo:
        """The time zone of its deadlines: its own, or else the site's."""
        return ZoneInfo(self.time_zone or settings.TIME_ZONE)

    @property
    def is_joinable(self) -> bool:
        """Whether learners with the code can join now."""
        return self.is_open and (self.closes_at is None or timezone.now() < self.closes_at)

    @property
    def is_unlocked(self) -> bool:
        """Whether an instructor has lifted the limits on wrong codes for this class."""
        return self.unlock_expires_at is not None and timezone.now() < self.unlock_expires_at

    @property
    def join_code_shown(self) -> str:
        """The code in the form XXXX-XXXX."""
        return f"{self.join_code[:4]}-{self.join_code[4:]}"


class Membership(models.Model):
    """A learner in a class.

    - `nickname`: unique in the class; other learners see only this
    - `name`, `email`, `student_number`, `group`: from the roster, or ""
    - `last_visited_at`: None for somebody who never came
    - `is_rehearsal`: the learner is simulated
    """

    classroom = models.ForeignKey(Classroom, on_delete=models.CASCADE, related_name="memberships")
    learner = models.ForeignKey(Learner, on_delete=models.CASCADE, related_name="memberships")
    nickname = models.CharField(max_length=24)
    name = models.CharField(max_length=120, blank=True, default="", db_default="")
    email = models.EmailField(max_length=254, blank=True, default="", db_default="")
    student_number = models.CharField(max_length=40, blank=True, default="", db_default="")
    group = models.CharField(max_length=60, blank=True, default="", db_default="")
    last_visited_at = models.DateTimeField(null=True, blank=True, default=timezone.now, db_default=Now())
    is_rehearsal = models.BooleanField(default=False)
    joined_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["classroom", "learner"], name="one_membership_a_class"),
            models.UniqueConstraint("classroom", Lower("nickname"), name="one_nickname_a_class"),
        ]

    def __str__(self) -> str:
        return f"{self.nickname} in {self.classroom}"

    @property
    def display_name(self) -> str:
        """The name for instructors. Never show it on the projector."""
        return self.name or self.email or self.nickname

    def matches(self, search: str) -> bool:
        """Whether each word of `search` is part of a name, the e-mail address or the student number."""
        known_as = f"{self.name} {self.nickname} {self.email} {self.student_number}".casefold()
        return all(word in known_as for word in search.casefold().split())

    @property
    def is_on_roster(self) -> bool:
        """Whether an instructor has entered who this member is."""
        return bool(self.name or self.email or self.student_number)

    @property
    def may_leave(self) -> bool:
        """Whether the learner may leave the class. Graded learners may not: it would erase their record."""
        if self.is_on_roster or hasattr(self, "lms_member"):
            return False
        return not self.learner.sittings.filter(class_exam__assignment__classroom=self.classroom_id).exists()

    @property
    def is_unclaimed(self) -> bool:
        """Whether this is a roster entry that belongs to no browser and no account yet."""
        return self.last_visited_at is None and self.learner.user_id is None


class Tutor(models.Model):
    """A member of the team who looks after one group. `group` is its name on the roster."""

    classroom = models.ForeignKey(Classroom, on_delete=models.CASCADE, related_name="tutors")
    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    group = models.CharField(max_length=60)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["classroom", "user", "group"], name="tutors_once")]

    def __str__(self) -> str:
        return f"{self.user} for {self.group}"


class ClassSession(models.Model):
    """One meeting of a class. `seen_at`: when a console or a projector was last open, to the minute."""

    classroom = models.ForeignKey(Classroom, on_delete=models.CASCADE, related_name="sessions")
    name = models.CharField(max_length=60, blank=True)
    started_at = models.DateTimeField(auto_now_add=True)
    seen_at = models.DateTimeField(default=timezone.now, db_default=Now())
    ended_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["classroom"],
                condition=models.Q(ended_at__isnull=True),
                name="one_running_session_a_class",
            )
        ]

    def __str__(self) -> str:
        return f"{self.classroom} on {self.started_at:%Y-%m-%d %H:%M}"

    @property
    def title(self) -> str:
        return self.name or date_format(self.started_at.astimezone(self.classroom.zone), "l, j F Y, H:i")


class Lecture(models.Model):
    """A lesson that the class follows in one cluster, the instructor's. A tour has no `sandbox`.

    - `view`: what the console shows, as cleaned by `lectures.forms.ViewForm`
    - `slide_html`: the same for learners and the projector; `slide_number` counts its changes
    - `revealed`: the keys of the questions whose answers the class has seen
    - `has_acted`: the cluster was changed, so it is too late to predict
    - `measured`, `is_passed`, `cards`: the results in the cluster, as a learner's own would have them
    - `end`: {"attempt", "branch", "at"}, where learners continue on their own; None while it runs
    """

    classroom = models.ForeignKey(Classroom, on_delete=models.CASCADE, related_name="lectures")
    session = models.ForeignKey(ClassSession, on_delete=models.CASCADE, related_name="lectures")
    lesson = models.CharField(max_length=8)
    sandbox = models.UUIDField(null=True, blank=True)
    view = models.JSONField(default=dict, blank=True)
    slide_html = models.TextField(blank=True)
    slide_number = models.PositiveIntegerField(default=0)
    revealed = models.JSONField(default=list, blank=True)
    has_acted = models.BooleanField(default=False)
    measured = models.JSONField(default=dict, blank=True)
    is_passed = models.BooleanField(default=False)
    cards = models.JSONField(null=True, blank=True)
    end = models.JSONField(null=True, blank=True)
    started_at = models.DateTimeField(auto_now_add=True)
    ended_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["classroom"],
                condition=models.Q(ended_at__isnull=True),
                name="one_running_lecture_a_class",
            )
        ]

    def __str__(self) -> str:
        return f"{self.lesson} on {self.started_at:%Y-%m-%d %H:%M}"

    @property
    def url(self) -> str:
        """The page on which learners follow."""
        return reverse("courses:follow", args=[self.pk])

    @property
    def socket_prefix(self) -> str:
        return f"/ws/classes/{self.classroom_id}/lectures/{self.pk}/"


class Attendance(models.Model):
    """A member has followed a lecture. `is_credit_due`: it has results that their progress lacks."""

    lecture = models.ForeignKey(Lecture, on_delete=models.CASCADE, related_name="attendances")
    membership = models.ForeignKey(Membership, on_delete=models.CASCADE, related_name="attendances")
    is_credit_due = models.BooleanField(default=False)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["lecture", "membership"], name="attended_once")]
        indexes = [models.Index(fields=["id"], condition=models.Q(is_credit_due=True), name="credit_is_due")]

    def __str__(self) -> str:
        return f"{self.membership}: {self.lecture}"


class SessionEvent(models.Model):
    """An event of a session that has no row elsewhere, such as a change of lesson.

    - `message`: fills the sentence of its `kind`; see `classroom/sessions/summary.py`
    - `is_mark`: it is a bookmark that an instructor set in an earlier release
    """

    session = models.ForeignKey(ClassSession, on_delete=models.CASCADE, related_name="events")
    occurred_at = models.DateTimeField(default=timezone.now)
    kind = models.CharField(max_length=16)
    message = models.CharField(max_length=200)
    membership = models.ForeignKey(
        Membership, null=True, blank=True, on_delete=models.CASCADE, related_name="+"
    )
    is_mark = models.BooleanField(default=False)

    class Meta:
        indexes = [models.Index(fields=["session", "occurred_at"], name="events_in_order")]

    def __str__(self) -> str:
        return f"{self.occurred_at:%H:%M:%S} {self.message}"


class Hand(models.Model):
    """A raised hand. `of` is the reference of what the learner had selected in the cluster, or ""."""

    membership = models.ForeignKey(Membership, on_delete=models.CASCADE, related_name="hands")
    of = models.CharField(max_length=300, blank=True)
    message = models.CharField(max_length=200, blank=True)
    raised_at = models.DateTimeField(auto_now_add=True)
    lowered_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["membership"],
                condition=models.Q(lowered_at__isnull=True),
                name="one_raised_hand_a_member",
            )
        ]

    def __str__(self) -> str:
        return f"{self.membership} at {self.raised_at:%Y-%m-%d %H:%M}"


class OfferKind(models.TextChoices):
    """What an instructor can send to a learner or to all."""

    MESSAGE = "message", _("message")
    QUESTION = "question", _("question")


class Offer(models.Model):
    """Something that an instructor sends to one member, or to all when `membership` is None. With an `exam`,
    it reaches only those who are writing that. Learners may ignore it.

    `content` depends on the kind:

    - question: {"choices": [text], "right": index or None}; one for discussion has no choices
    - message: {}, or its attachment: {"lesson": number} or {"moment": token of a link}

    An offer that answers a raised hand also has "is_reply".

    `revealed_at`: when the distribution of a question was shown to everybody.
    """

    classroom = models.ForeignKey(Classroom, on_delete=models.CASCADE, related_name="offers")
    membership = models.ForeignKey(
        Membership, null=True, blank=True, on_delete=models.CASCADE, related_name="offers"
    )
    exam = models.ForeignKey(
        "ClassExam", null=True, blank=True, on_delete=models.CASCADE, related_name="announcements"
    )
    by = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+")
    kind = models.CharField(max_length=10, choices=OfferKind)
    lesson = models.CharField(max_length=8, blank=True)
    message = models.CharField(max_length=500, blank=True)
    content = models.JSONField(default=dict, blank=True)
    created_at = models.DateTimeField(auto_now_add=True)
    revealed_at = models.DateTimeField(null=True, blank=True)
    withdrawn_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        indexes = [models.Index(fields=["classroom", "kind", "id"], name="offers_of_a_class")]

    def __str__(self) -> str:
        return f"{self.get_kind_display()} for {self.membership or self.classroom}: {self.message[:40]}"

    @property
    def is_link(self) -> bool:
        """Whether it leads to another page."""
        return bool(self.content.keys() & {"lesson", "moment"})


class OfferAnswer(models.Model):
    """How a member answered an offer.

    - `answer`: one of the constants; a TAKEN offer shows its sentence until it is CLOSED
    - `choice`: the index of the answer to a question, if `answer` is CHOSEN
    """

    TAKEN = "taken"
    CLOSED = "closed"
    DECLINED = "declined"
    CHOSEN = "chosen"

    offer = models.ForeignKey(Offer, on_delete=models.CASCADE, related_name="answers")
    membership = models.ForeignKey(Membership, on_delete=models.CASCADE, related_name="answers")
    answer = models.CharField(max_length=8)
    choice = models.PositiveSmallIntegerField(null=True, blank=True)
    answered_at = models.DateTimeField(db_default=Now())

    class Meta:
        constraints = [models.UniqueConstraint(fields=["offer", "membership"], name="one_answer_an_offer")]

    def __str__(self) -> str:
        if self.choice is None:
            return f"{self.membership}: {self.answer}"
        return f"{self.membership}: {self.answer} {self.choice}"


class ClassFault(models.Model):
    """A fault for the whole class: the same commands in every cluster of a lesson.

    - `lines`: the commands, as a list of lines of a tape
    - `closed_at`: when it was undone, or the class went on to something else
    """

    classroom = models.ForeignKey(Classroom, on_delete=models.CASCADE, related_name="class_faults")
    lesson = models.CharField(max_length=8)
    lines = models.JSONField()
    label = models.CharField(max_length=120)
    by = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+")
    created_at = models.DateTimeField(auto_now_add=True)
    closed_at = models.DateTimeField(null=True, blank=True)

    def __str__(self) -> str:
        return f"{self.label} for {self.classroom}"


class FaultOutcome(models.Model):
    """What a fault for the whole class did in one sandbox.

    - `state`: one of the constants
    - `branch`, `at`: where the fault happened
    - `message`: why commands were left out
    """

    WAITING = "waiting"
    DONE = "done"
    REFUSED = "refused"
    UNDONE = "undone"

    fault = models.ForeignKey(ClassFault, on_delete=models.CASCADE, related_name="outcomes")
    membership = models.ForeignKey(Membership, on_delete=models.CASCADE, related_name="fault_outcomes")
    sandbox = models.UUIDField()
    branch = models.CharField(max_length=1, blank=True)
    at = models.BigIntegerField(default=0, db_default=0)
    state = models.CharField(max_length=8, default=WAITING)
    message = models.CharField(max_length=200, blank=True)

    class Meta:
        verbose_name_plural = "outcomes of class faults"
        constraints = [
            models.UniqueConstraint(fields=["fault", "membership"], name="one_outcome_a_class_fault")
        ]

    def __str__(self) -> str:
        return f"{self.membership}: {self.state}"


class Note(models.Model):
    """An instructor's note about a member or the class. Learners never see it in the class, but it is in
    their data export.
    """

    classroom = models.ForeignKey(Classroom, on_delete=models.CASCADE, related_name="notes")
    membership = models.ForeignKey(
        Membership, null=True, blank=True, on_delete=models.CASCADE, related_name="notes"
    )
    by = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, on_delete=models.SET_NULL, related_name="+")
    text = models.CharField(max_length=1000)
    written_at = models.DateTimeField(auto_now_add=True)

    def __str__(self) -> str:
        return self.text[:60]
