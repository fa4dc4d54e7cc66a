"""How long data is kept: one rule for each kind, with the operator's number of days (`settings.KEPT_DAYS`).

Every table with data about a person or a class belongs to exactly one rule; a test checks this. 0 days means
forever. `manage.py remove_old` applies the rules in this order.

For a class with assignments, no period starts before its term has ended (`classes_in_term_since`).
"""

from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial
from itertools import accumulate
from typing import Any, TypeVar
from uuid import UUID

from allauth.socialaccount.models import SocialAccount
from axes.models import AccessAttempt, AccessAttemptExpiration, AccessFailureLog, AccessLog
from django.conf import settings
from django.contrib.admin.models import LogEntry
from django.contrib.auth.models import AnonymousUser, User
from django.contrib.sessions.models import Session
from django.db import transaction
from django.db.models import Count, Exists, F, Max, Model, OuterRef, Q, QuerySet, Subquery, Sum, TextField
from django.db.models.functions import Cast, Coalesce, Greatest, Length
from django.utils import timezone
from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _

from courses.accounts import own_data
from courses.authoring import library
from courses.classroom import classes, team
from courses.identity import users
from courses.limits import (
    FAILED_SIGN_INS_MAX,
    TERM_GRACE_DAYS,
    VISITOR_IDLE_SECONDS,
    VISITORS_BYTES_MAX,
    VISITORS_LINKS_MAX,
    VISITORS_MAX,
)
from courses.models import (
    Assignment,
    Attendance,
    AuthoredExercise,
    ChainAttempt,
    ClassExam,
    ClassFault,
    Classroom,
    ClassSession,
    DeviceUse,
    ExamAnswer,
    ExamGuest,
    ExamQuestion,
    ExamReplay,
    ExerciseAttempt,
    ExerciseVersion,
    Extension,
    FaultOutcome,
    GroupDates,
    Hand,
    KnownModule,
    Learner,
    LearnerAction,
    Lecture,
    LessonProgress,
    LineItem,
    LmsCourse,
    LmsIdentity,
    LmsMember,
    Mark,
    Membership,
    MergedLearner,
    Note,
    Offer,
    OfferAnswer,
    OneTimeLink,
    Prediction,
    PreparedQuestion,
    QuizAnswer,
    Review,
    ScoreChange,
    ScoreComment,
    ScoreDelivery,
    ScoreSync,
    SessionEvent,
    Sitting,
    Submission,
    TaskPass,
    Try,
    Tutor,
    UsedNonce,
    Week,
    WorkChange,
    WorkSummary,
)
from k8sarch.gateway.models import ClientKey
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.models import (
    BranchRecord,
    CheckpointRecord,
    Moment,
    SandboxRecord,
    StuckStep,
    TapeLine,
)

# How often a process deletes the idle and the surplus data of visitors.
VISITOR_CHECK_SECONDS = 600
# Clusters deleted in one transaction. Other writers wait for some hundredths of a second.
VISITORS_REMOVED_AT_ONCE = 200

Key = TypeVar("Key")
MEMBERS = Learner.objects.filter(users.IS_MEMBER)
IS_OF_MEMBER = Exists(MEMBERS.filter(pk=OuterRef("owner")))
VISITORS_SANDBOXES = SandboxRecord.objects.exclude(IS_OF_MEMBER).exclude(kind=SandboxRecord.HELP)
VISITORS_LINKS = Moment.objects.exclude(IS_OF_MEMBER)


@dataclass(frozen=True, slots=True)
class Expired:
    """Expired data: a line for the operator, and a function that deletes it."""

    message: str
    remove: Callable[[], object]


@dataclass(frozen=True, slots=True)
class Rule:
    """A kind of data.

    `name` is its name in the settings, `message` its text on the page "What is stored about you". `old` finds
    what is older than a given time, and `tables` lists the tables that it deletes from.
    """

    name: str
    message: str | Promise
    old: Callable[[datetime], Iterator[Expired]]
    tables: tuple[type[Model], ...]

    @property
    def days(self) -> int:
        """0 means forever."""
        return settings.KEPT_DAYS[self.name]

    def find_expired(self) -> list[Expired]:
        """What has expired now."""
        return list(self.old(timezone.now() - timedelta(days=self.days))) if self.days else []


def classes_in_term_since(before: datetime) -> QuerySet[Classroom]:
    """The classes whose term had not ended by then, or is still being graded.

    A term ends with its last deadline or extension. One without any deadline ends with its last visit.
    """
    before = min(before, timezone.now() - timedelta(days=TERM_GRACE_DAYS))
    assignments = Assignment.objects.filter(classroom=OuterRef("pk"))
    visits = Membership.objects.filter(classroom=OuterRef("pk"), last_visited_at__gte=before)
    group_dates = GroupDates.objects.filter(Q(starts_at__gte=before) | Q(due_at__gte=before))
    is_later = (
        Q(created_at__gte=before)
        | Q(starts_at__gte=before)
        | Q(due_at__gte=before)
        | Q(extensions__due_at__gte=before)
        | Q(pk__in=group_dates.values("assignment"))
    )
    has_no_end = Exists(assignments) & ~Exists(assignments.exclude(due_at=None))
    return Classroom.objects.filter(Exists(assignments.filter(is_later)) | (has_no_end & Exists(visits)))


def learners_in_term_since(before: datetime) -> QuerySet[Learner]:
    return Learner.objects.filter(memberships__classroom__in=classes_in_term_since(before))


def old_sandboxes(before: datetime) -> Iterator[Expired]:
    graded = set(learners_in_term_since(before).values_list("pk", flat=True))
    for record in sandboxes.list_unused_since(before):
        if record.owner in graded and record.kind in (record.LESSON, record.EXERCISE):
            continue
        message = f"{record.name} of {record.owner}, last used {record.used_at:%Y-%m-%d}"
        yield Expired(message, partial(sandboxes.remove, [record.id]))


def remove_idle_visitors() -> None:
    """Delete the clusters and the empty progress of visitors without a class who did nothing.

    The server calls this regularly. Otherwise a client that drops its cookies would fill the disk before the
    next `remove_old`.
    """
    before = timezone.now() - timedelta(seconds=VISITOR_IDLE_SECONDS)
    idle_sandboxes = sandboxes.filter_untouched_since(before).exclude(IS_OF_MEMBER).values_list("pk", "owner")
    while batch := list(idle_sandboxes[:VISITORS_REMOVED_AT_ONCE]):
        with transaction.atomic():
            sandboxes.remove_unloaded([sandbox_id for sandbox_id, _owner in batch])
            inactive_learners(before).filter(pk__in=[owner for _sandbox_id, owner in batch]).delete()


def remove_surplus_visitors() -> None:
    """Delete data while all visitors together store more than allowed. The server calls this regularly.

    A visitor has no account and no class. What a script can make in bulk goes first, and progress only goes
    if there are too many visitors.
    """
    for owners in _split_into_batches(find_surplus_visitors(VISITORS_MAX)):
        with transaction.atomic():
            batch = set(owners) - sandboxes.list_owners_in_memory()
            batch -= set(MEMBERS.filter(pk__in=batch).values_list("pk", flat=True))  # joined meanwhile
            sandboxes.remove_all_unloaded(batch)
            Learner.objects.filter(pk__in=batch).delete()
    for ids in _split_into_batches(find_surplus_links(VISITORS_LINKS_MAX)):
        VISITORS_LINKS.filter(pk__in=ids).delete()
    for ids in _split_into_batches(find_largest_tapes(VISITORS_BYTES_MAX)):
        with transaction.atomic():
            records = sandboxes.exclude_in_memory(VISITORS_SANDBOXES.filter(pk__in=ids))
            sandboxes.remove_unloaded(list(records.values_list("pk", flat=True)))
            VISITORS_LINKS.filter(pk__in=ids).delete()


def _split_into_batches(keys: list[Key]) -> Iterator[list[Key]]:
    for start in range(0, len(keys), VISITORS_REMOVED_AT_ONCE):
        yield keys[start : start + VISITORS_REMOVED_AT_ONCE]


def remove_surplus_failures() -> None:
    """Delete the oldest failed sign-ins beyond a limit. The server calls this regularly."""
    surplus = AccessAttempt.objects.order_by("-pk").values_list("pk", flat=True)[FAILED_SIGN_INS_MAX:]
    AccessAttempt.objects.filter(pk__lte=surplus.first() or 0).delete()


def find_surplus_visitors(count_max: int) -> list[str]:
    """The visitors over the limit: those who did least, and among them those who were away longest."""
    learners = Learner.objects.exclude(pk__in=MEMBERS.values("pk")).annotate(latest=latest_activity())
    latest: dict[str, datetime] = {}
    for owner, used_at in (
        *VISITORS_SANDBOXES.values_list("owner", "used_at"),
        *VISITORS_LINKS.values_list("owner", "created_at"),
        *learners.values_list("pk", "latest"),
    ):
        latest[owner] = max(used_at, latest.get(owner, used_at))
    if len(latest) <= count_max:
        return []
    work = count_work()
    return sorted(latest, key=lambda owner: (work[owner], latest[owner]), reverse=True)[count_max:]


def count_work() -> Counter[str]:
    """Count the lessons, answers and results of each visitor. Having any command or link counts once."""
    work = Counter({*VISITORS_LINKS.values_list("owner", flat=True)})
    has_commands = Exists(TapeLine.objects.filter(branch__sandbox=OuterRef("pk")))
    work.update({*VISITORS_SANDBOXES.filter(has_commands).values_list("owner", flat=True)})
    for model in (LessonProgress, Prediction, QuizAnswer, TaskPass, Mark, KnownModule, ExerciseAttempt):
        rows = model._default_manager.exclude(learner__in=MEMBERS.values("pk"))
        work.update(dict(rows.values_list("learner").annotate(Count("pk")).order_by()))
    return work


def find_surplus_links(count_max: int) -> list[UUID]:
    """The links over the limit: the oldest of those whose owners did least for each of their links."""
    owners = dict(VISITORS_LINKS.order_by("-created_at").values_list("pk", "owner"))
    if len(owners) <= count_max:
        return []
    work, link_counts = count_work(), Counter(owners.values())
    return sorted(owners, key=lambda pk: link_counts[owners[pk]] / max(1, work[owners[pk]]))[count_max:]


def find_largest_tapes(bytes_max: int) -> list[UUID]:
    """The largest sandboxes and links, without which the others fit into the limit."""
    spec_size = Length(Cast("spec", TextField()))  # that of an uploaded tape can contain objects
    commands_size = Sum(Length("branches__lines__line"), default=0)
    sizes: dict[UUID, int] = dict(VISITORS_SANDBOXES.values_list("pk", spec_size + commands_size))
    sizes.update(VISITORS_LINKS.values_list("pk", spec_size + F("size")))
    smallest_first = sorted(sizes, key=sizes.__getitem__)
    totals = accumulate(sizes[pk] for pk in smallest_first)
    return [pk for pk, total in zip(smallest_first, totals, strict=True) if total > bytes_max]


def latest_activity() -> Greatest:
    """When a learner last made progress, reviewed a question or practised; for learners who did none of
    these, when they arrived.
    """
    reviews = Review.objects.filter(learner=OuterRef("pk")).order_by("-reviewed_at")
    attempts = ExerciseAttempt.objects.filter(learner=OuterRef("pk")).values(
        at=Coalesce("solved_at", "started_at")
    )
    progressed = Coalesce(Max("progress__progressed_at"), "created_at")
    return Greatest(
        progressed,
        Coalesce(Subquery(reviews.values("reviewed_at")[:1]), progressed),
        Coalesce(Subquery(attempts.order_by("-at")[:1]), progressed),
    )


def inactive_learners(before: datetime) -> QuerySet[Learner]:
    """Learners who only opened lessons, the last one before that time."""
    has_rows = [
        Exists(relation.related_model._default_manager.filter(**{relation.field.name: OuterRef("pk")}))
        for relation in Learner._meta.related_objects
        if relation.related_model is not LessonProgress
    ]
    made_progress = LessonProgress.objects.filter(learner=OuterRef("pk")).filter(
        Q(acted=True)
        | Q(hints__gt=0)
        | ~Q(blocks={})
        | Q(finished_at__isnull=False)
        | Q(progressed_at__gte=before)
    )
    return Learner.objects.filter(~Exists(made_progress), *(~has_row for has_row in has_rows), user=None)


def old_moments(before: datetime) -> Iterator[Expired]:
    for moment in sandboxes.list_moments_before(before):
        message = f"{moment.name} at {moment.seconds} s of {moment.owner}, made {moment.created_at:%Y-%m-%d}"
        yield Expired(message, partial(sandboxes.remove_moment, moment))


def old_actions(before: datetime) -> Iterator[Expired]:
    """One entry for each learner, because there are many actions."""
    actions = LearnerAction.objects.filter(done_at__lt=before).exclude(
        learner__in=learners_in_term_since(before)
    )
    for learner in Learner.objects.filter(Exists(actions.filter(learner=OuterRef("pk")))):
        yield Expired(f"what {learner} did, step by step", actions.filter(learner=learner).delete)


# Events of a class, which the summaries of sessions read: (table, path to the class, time)
CLASS_EVENTS = (
    (Hand, "membership__classroom", "raised_at"),
    (Offer, "classroom", "created_at"),
    (ClassFault, "classroom", "created_at"),
    (ExamReplay, "membership__classroom", "created_at"),
)


def old_class_events(before: datetime) -> Iterator[Expired]:
    """Sessions and other events of a class.

    A session without an end was running when the server stopped, so its start counts.
    """
    is_old = Q(ended_at__lt=before) | Q(ended_at=None, started_at__lt=before)
    old_sessions = ClassSession.objects.filter(is_old).exclude(classroom__in=classes_in_term_since(before))
    for session in old_sessions.select_related("classroom"):
        yield Expired(str(session), session.delete)
    for table in CLASS_EVENTS:
        yield from old_rows(before, *table)


def old_notes(before: datetime) -> Iterator[Expired]:
    yield from old_rows(before, Note, "classroom", "written_at")


def old_rows(before: datetime, model: type[Model], class_path: str, time_field: str) -> Iterator[Expired]:
    """One entry for each class, because there are many such rows."""
    expired_rows = model._default_manager.filter(**{f"{time_field}__lt": before})
    for classroom in Classroom.objects.filter(pk__in=expired_rows.values(class_path)).exclude(
        pk__in=classes_in_term_since(before)
    ):
        rows = expired_rows.filter(**{class_path: classroom})
        count = rows.count()
        noun = model._meta.verbose_name if count == 1 else model._meta.verbose_name_plural
        yield Expired(f"{count} {noun} of {classroom}", partial(remove_rows, rows))


@transaction.atomic
def remove_rows(rows: QuerySet[Any]) -> None:
    """Delete rows. For ExamReplay, also delete the sandboxes, because nobody could open them any more."""
    if rows.model is ExamReplay:
        sandboxes.remove(list(rows.values_list("sandbox", flat=True)))
    rows.delete()


def old_memberships(before: datetime) -> Iterator[Expired]:
    """Memberships of learners who neither came nor made progress since, and expired one-time links."""
    for link in OneTimeLink.objects.filter(expires_at__lt=timezone.now()):
        yield Expired(str(link), link.delete)
    recent = LessonProgress.objects.filter(learner=OuterRef("learner"), progressed_at__gte=before)
    memberships = (
        Membership.objects.filter(joined_at__lt=before).exclude(Exists(recent)).select_related("classroom")
    )
    for membership in memberships.exclude(last_visited_at__gte=before).exclude(
        classroom__in=classes_in_term_since(before)
    ):
        leave = partial(classes.leave, owner=membership.learner_id, classroom_id=membership.classroom_id)
        yield Expired(str(membership), leave)


def old_classes(before: datetime) -> Iterator[Expired]:
    """Classes in which nobody joined, came, was taught or made progress since."""
    of_class = {"classroom": OuterRef("pk")}
    recent = (
        Membership.objects.filter(**of_class, joined_at__gte=before),
        Membership.objects.filter(**of_class, learner__progress__progressed_at__gte=before),
        Membership.objects.filter(**of_class, last_visited_at__gte=before),
        ClassSession.objects.filter(**of_class, started_at__gte=before),
    )
    classrooms = Classroom.objects.filter(created_at__lt=before).exclude(pk__in=classes_in_term_since(before))
    for classroom in classrooms.filter(*(~Exists(rows) for rows in recent)):
        yield Expired(
            f"class {classroom}, made {classroom.created_at:%Y-%m-%d}", partial(team.end, classroom=classroom)
        )


def old_learners(before: datetime) -> Iterator[Expired]:
    """Learners without account and class who made no progress and used no sandbox since."""
    learners = (
        Learner.objects.filter(user=None)
        .exclude(Exists(Membership.objects.filter(learner=OuterRef("pk"))))
        .annotate(latest=latest_activity())
        .filter(latest__lt=before)
    )
    for learner in learners:
        if not sandboxes.has_used_since(learner.pk, before):
            yield Expired(f"{learner}, last seen {learner.latest:%Y-%m-%d}", partial(remove_person, learner))


def old_accounts(before: datetime) -> Iterator[Expired]:
    """Accounts without a class that were not used since.

    Operators' accounts stay, and so does the demo instructor, because the next start would create it again.
    """
    practised = ExerciseAttempt.objects.filter(Q(started_at__gte=before) | Q(solved_at__gte=before))
    used = (
        Q(last_login__gte=before)
        | Q(date_joined__gte=before)
        | Q(learner__progress__progressed_at__gte=before)
        | Q(learner__reviews__reviewed_at__gte=before)
        | Q(learner__in=practised.values("learner"))
    )
    stays = Q(is_staff=True) | Q(is_superuser=True) | Q(username=users.DEMO_INSTRUCTOR)
    is_in_class = Q(classrooms__isnull=False) | Q(learner__memberships__isnull=False)
    for user in User.objects.exclude(pk__in=User.objects.filter(used | stays | is_in_class).values("pk")):
        learner = Learner.objects.filter(user=user).first()
        if learner is None or not sandboxes.has_used_since(learner.pk, before):
            yield Expired(
                f"account {user}, made {user.date_joined:%Y-%m-%d}", partial(remove_person, learner, user)
            )
    for exercise in AuthoredExercise.objects.filter(author=None):
        if not library.is_in_use(exercise):
            yield Expired(f"exercise {exercise} of a deleted account", partial(library.remove, exercise))


def remove_person(learner: Learner | None, user: own_data.Person | None = None) -> None:
    """Delete everything about a person."""
    own_data.remove(owner=learner.pk if learner else "", user=user or AnonymousUser())


def old_sign_ins(before: datetime) -> Iterator[Expired]:
    """Sign-ins with names and IP addresses, changes by operators, which name people too, and expired browser
    sessions.
    """
    for model in (AccessAttempt, AccessLog, AccessFailureLog):
        for row in model.objects.filter(attempt_time__lt=before):
            yield Expired(f"{row.username} from {row.ip_address}, {row.attempt_time:%Y-%m-%d}", row.delete)
    for entry in LogEntry.objects.filter(action_time__lt=before):
        yield Expired(f"what an operator did on {entry.action_time:%Y-%m-%d}: {entry}", entry.delete)
    if (nonces := UsedNonce.objects.filter(used_at__lt=before)).exists():
        yield Expired("nonces of launches from an LMS", nonces.delete)
    ended = Session.objects.filter(expire_date__lt=timezone.now())
    count = ended.count()
    if count:
        yield Expired(f"{count} sessions of browsers that had ended", ended.delete)


RULES = (
    Rule(
        "sandboxes",
        _("A sandbox, after it was last used"),
        old_sandboxes,
        (SandboxRecord, BranchRecord, TapeLine, CheckpointRecord, StuckStep, ClientKey),
    ),
    Rule("moments", _("A link to a moment, after it was made"), old_moments, (Moment,)),
    Rule(
        "actions", _("What you did step by step, as your instructors see it"), old_actions, (LearnerAction,)
    ),
    Rule(
        "sessions",
        _("What happened in a class: its sessions, raised hands, messages, questions and answers"),
        old_class_events,
        (
            *(ClassSession, SessionEvent, Lecture, Attendance),
            *(Hand, Offer, OfferAnswer, ClassFault, FaultOutcome, ExamReplay),
        ),
    ),
    Rule("notes", _("What instructors wrote down about you or the class"), old_notes, (Note,)),
    Rule(
        "memberships",
        _("A place in a class, after your last visit and the end of its term"),
        old_memberships,
        (Membership, LmsMember, OneTimeLink, ScoreChange, ScoreComment, ScoreDelivery, Extension, ExamGuest),
    ),
    Rule(
        "classes",
        _("A class, after somebody was last in it"),
        old_classes,
        (
            Classroom,
            LmsCourse,
            LineItem,
            ScoreSync,
            Week,
            PreparedQuestion,
            Assignment,
            GroupDates,
            Tutor,
            ClassExam,
            ExamQuestion,
            ExamAnswer,
        ),
    ),
    Rule(
        "learners",
        _("Progress without an account, after your last step"),
        old_learners,
        (
            *(Learner, MergedLearner, LessonProgress, TaskPass, QuizAnswer, Prediction, ChainAttempt),
            *(Try, Mark, Review, KnownModule, ExerciseAttempt, Sitting, Submission),
            *(DeviceUse, WorkSummary, WorkChange),
        ),
    ),
    Rule(
        "sign_ins",
        _("When and from where somebody signed in, and what operators changed"),
        old_sign_ins,
        (AccessAttempt, AccessAttemptExpiration, AccessLog, AccessFailureLog, LogEntry, Session, UsedNonce),
    ),
    Rule(
        "accounts",
        _("An account with its progress, after it was last used"),
        old_accounts,
        (User, LmsIdentity, SocialAccount, AuthoredExercise, ExerciseVersion),
    ),
)
