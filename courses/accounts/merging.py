"""Merge two learners into one: when somebody signs in or types a personal code in a browser with progress,
or when an instructor merges a learner who joined twice.

Where both did the same thing, the better result stays: marks are never lost, the first prediction counts, and
a right answer stays right, but see `first_answers.py`.

What belongs to a membership (hands, answers, notes) moves with it.
"""

from collections.abc import Callable
from functools import partial
from typing import Any
from uuid import uuid4

from django.contrib.auth.models import User
from django.db import IntegrityError, models, transaction
from django.utils.translation import gettext as _

from courses import notices, rights
from courses.accounts.first_answers import carry_over_mistakes
from courses.accounts.relations import related_rows
from courses.classroom import roster
from courses.errors import Refused
from courses.exams import sittings
from courses.gradebook import deliveries
from courses.identity import personal_codes
from courses.learning import challenges
from courses.models import (
    ChainAttempt,
    KnownModule,
    Learner,
    LearnerAction,
    LessonProgress,
    Mark,
    Membership,
    MergedLearner,
    Prediction,
    QuizAnswer,
    Review,
    TaskPass,
)
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.web import open_sockets

Rank = Callable[[Any], Any]  # takes a row of its model, and returns a sort key
BEST_ROWS: tuple[tuple[type[models.Model], tuple[str, ...], Rank], ...] = (
    # (model, fields that are unique for a learner, rank: the row with the higher one stays)
    (TaskPass, ("lesson", "task"), lambda row: -row.passed_at.timestamp()),
    (QuizAnswer, ("lesson", "quiz"), lambda row: (row.is_right, -row.answered_at.timestamp())),
    (Prediction, ("lesson",), lambda row: -row.created_at.timestamp()),
    (ChainAttempt, ("lesson",), lambda row: (row.is_right, row.tries > 0, -row.created_at.timestamp())),
    (Mark, ("lesson", "kind"), lambda row: -row.earned_at.timestamp()),
    (Review, ("lesson", "question"), lambda row: row.reviewed_at.timestamp()),
    (KnownModule, ("module",), lambda row: -row.tested_at.timestamp()),
)


@transaction.atomic
def merge_members(*, gone: Membership, kept: Membership, by: User) -> None:
    """Make one learner of two members of a class, under the nickname of `kept`.

    The browsers of both then show that learner. If one has an account, everything is kept there, and the
    other browser has to sign in.

    Both browsers get the rights of either learner. So only an instructor of all their classes may merge them.
    Raises Refused.
    """
    if gone.is_unclaimed or kept.is_unclaimed:  # no browser gains anything
        entry, person = (gone, kept) if gone.is_unclaimed else (kept, gone)
        # Except that the entry's user in the LMS would take this learner over at their first launch.
        if hasattr(entry, "lms_member") and person.learner.user_id is None:
            _check_other_classes(person, by)
        merge(source=entry.learner_id, target=person.learner_id)
        return
    source, target = gone.learner, kept.learner
    if source.user_id is not None and target.user_id is not None:
        raise Refused(_("Both learners have their own account. Nothing was changed."))
    _check_other_classes(gone, by)
    _check_other_classes(kept, by)
    if source.user_id is not None:
        source, target = target, source
    merge(source=source.pk, target=target.pk)
    Membership.objects.filter(learner=target, classroom=kept.classroom_id).update(nickname=kept.nickname)
    transaction.on_commit(lambda: open_sockets.end([open_sockets.browser_name(source.pk)]))


def _check_other_classes(member: Membership, by: User) -> None:
    """Raise Refused unless `by` is an instructor in all classes of this learner."""
    if member.learner.memberships.exclude(classroom__in=rights.managed_by(by).values("id")).exists():
        raise Refused(
            _(
                "%(nickname)s is also in a class that you do not teach. Nothing was changed. With the "
                "personal code %(nickname)s can do this without you."
            )
            % {"nickname": member.nickname}
        )


def are_different_people(one: str, other: str) -> bool:
    """Whether a roster lists these learners as two people."""
    others = {
        member.classroom_id: member
        for member in Membership.objects.filter(learner=other)
        if member.is_on_roster
    }
    return any(
        member.is_on_roster
        and not (member.email and member.email.lower() == others[member.classroom_id].email.lower())
        for member in Membership.objects.filter(learner=one, classroom__in=others)
    )


def merge_own(*, source: str, target: str) -> None:
    """Merge because the learner says that both are theirs. Raises Refused."""
    if are_different_people(source, target):
        raise Refused(
            _("This browser is in use by another learner of the class. Their work cannot be added to yours.")
        )
    merge(source=source, target=target)


@transaction.atomic
def merge(*, source: str, target: str) -> None:
    """Give everything of the owner `source` to `target` and delete the learner `source`.

    Its browsers and its personal code then belong to `target`, unless `target` has an account, which requires
    signing in.
    """
    # The two may be served by different processes. Those then wait with new rows for either learner.
    list(Learner.objects.select_for_update().filter(id__in=(source, target)).order_by("id"))
    sandboxes.hand_over(source=source, target=target)
    old = Learner.objects.filter(id=source).first()
    if old is None:
        return
    new = Learner.objects.get(id=target)
    carry_over_mistakes(source=old, target=new)
    carry_over_mistakes(source=new, target=old)
    for model, keys, rank in BEST_ROWS:
        keep_better(model, keys, rank, old, new)
    for progress in LessonProgress.objects.filter(learner=old):
        merge_progress(progress, new)
    old.tries.update(learner=new)
    LearnerAction.objects.filter(learner=old).update(learner=new)
    old.sittings.update(learner=new)
    old.exercise_attempts.update(learner=new)
    for membership in Membership.objects.filter(learner=old):
        move_membership(membership, new)
    if not new.nickname and old.nickname:
        new.nickname = old.nickname
        new.save(update_fields=["nickname"])
    if new.user_id is None:
        old.merged.update(into=new)
        defaults = {"into": new, "code_number": old.code_number, "own_access": old.own_access}
        MergedLearner.objects.update_or_create(id=source, defaults=defaults)
    old.delete()
    classrooms = list(new.memberships.values_list("classroom_id", flat=True))
    for class_id in classrooms:
        deliveries.compare_all_soon(class_id)
        transaction.on_commit(partial(notices.refresh_class, class_id))


def keep_better(
    model: type[models.Model], keys: tuple[str, ...], rank: Rank, old: Learner, new: Learner
) -> None:
    """Give `new` the rows of `old`. Where both have one, keep the better."""
    rows = model._default_manager
    existing = {tuple(getattr(row, key) for key in keys): row for row in rows.filter(learner=new)}
    for row in rows.filter(learner=old):
        other = existing.get(tuple(getattr(row, key) for key in keys))
        if other is not None and rank(other) >= rank(row):
            continue  # deleted with `old`
        if other is not None:
            other.delete()
        rows.filter(pk=row.pk).update(learner=new)


def merge_progress(progress: LessonProgress, new: Learner) -> None:
    """Combine the progress of both learners in one lesson."""
    other = LessonProgress.objects.filter(learner=new, lesson=progress.lesson).first()
    if other is None:
        LessonProgress.objects.filter(pk=progress.pk).update(learner=new)
        return
    has_predicted = Prediction.objects.filter(learner=new, lesson=progress.lesson).exists()
    other.acted = other.acted or progress.acted
    other.closed = (other.closed or progress.closed) and not has_predicted
    other.prediction_excused |= progress.prediction_excused
    other.is_skip_graded |= progress.is_skip_graded
    other.step = max(other.step, progress.step)
    if progress.hints > other.hints:
        other.hints, other.hint_opened_at = progress.hints, progress.hint_opened_at
    other.looked = [*other.looked, *(target for target in progress.looked if target not in other.looked)]
    for key, state in progress.blocks.items():
        merged_state = other.blocks[key] = merge_block(other.blocks.get(key, state), state)
        if "token" in merged_state:  # it names the row, and that of `progress` is deleted
            merged_state["token"] = challenges.token_of(other)
    other.active_seconds += progress.active_seconds
    other.progressed_at = max(other.progressed_at, progress.progressed_at)
    finish_times = [time for time in (other.finished_at, progress.finished_at) if time is not None]
    other.finished_at = min(finish_times, default=None)
    other.save()
    LessonProgress.objects.filter(pk=other.pk).update(opened_at=min(other.opened_at, progress.opened_at))


def merge_block(*states: dict[str, Any]) -> dict[str, Any]:
    """The better state, with the times of both, so that work that was in time stays so."""
    best_state = max(states, key=block_rank).copy()
    if times := [state["done_at"] for state in states if "done_at" in state]:
        best_state["done_at"] = min(times)
    if records := {tuple(record) for state in states for record in state.get("records", ())}:
        best_state["records"] = sorted(records)
    return best_state


def block_rank(state: dict[str, Any]) -> tuple[bool, int, int]:
    """Order the states of a block: by whether it is done, the score of a challenge, the step of a tour."""
    return state["is_done"], state.get("best", {}).get("score", -1), state.get("step", 0)


def move_membership(membership: Membership, new: Learner) -> None:
    """Give the membership to `new`. If `new` is already in that class, move only what belongs to it."""
    membership.links.all().delete()
    existing = Membership.objects.filter(learner=new, classroom=membership.classroom_id).first()
    if existing is None:
        Membership.objects.filter(pk=membership.pk).update(learner=new)
        return
    joined = min(existing.joined_at, membership.joined_at)
    last_visit = max(filter(None, (existing.last_visited_at, membership.last_visited_at)), default=None)
    entry = {field: getattr(existing, field) or getattr(membership, field) for field in roster.FIELDS}
    Membership.objects.filter(pk=existing.pk).update(joined_at=joined, last_visited_at=last_visit, **entry)
    for old_extension in membership.extensions.all():
        if new_extension := existing.extensions.filter(assignment=old_extension.assignment_id).first():
            new_extension.due_at = max(
                filter(None, (new_extension.due_at, old_extension.due_at)), default=None
            )
            new_extension.extra_minutes = max(new_extension.extra_minutes, old_extension.extra_minutes)
            new_extension.save()
    for model, name, rows in related_rows(membership):
        for row in rows:
            try:
                with transaction.atomic():
                    model._default_manager.filter(pk=row.pk).update(**{name: existing})
            except IntegrityError:  # both answered, or both raised a hand: keep the one of `new`
                row.delete()
    membership.delete()
    for extension in existing.extensions.all():
        sittings.extend_running(extension)


@transaction.atomic
def merge_on_sign_in(*, browser: str, user: User) -> str:
    """Merge the anonymous learner `browser` into the learner of `user`, who signs in there. Returns the owner
    id for the session.
    """
    User.objects.select_for_update().get(pk=user.pk)  # two browsers may sign in at different processes
    account_learner = Learner.objects.filter(user=user).first()
    browser_learner = Learner.objects.filter(id=browser).first()
    if browser_learner is not None and browser_learner.user_id not in (
        None,
        user.pk,
    ):  # belongs to another account
        browser = uuid4().hex
    if account_learner is None:
        Learner.objects.update_or_create(id=browser, defaults={"user": user})
        if (
            browser_learner is not None and browser_learner.user_id is None
        ):  # from now on only the password gives access
            personal_codes.end_other_access(browser)
        return browser
    if account_learner.id != browser and not are_different_people(browser, account_learner.id):
        merge(source=browser, target=account_learner.id)
    return account_learner.id


class UnknownCode(Refused):
    """No learner without an account has this personal code."""

    def __init__(self) -> None:
        super().__init__(
            _("Nobody has this code. Nothing was changed. If you have an account, sign in instead.")
        )


@transaction.atomic
def restore_learner(*, browser: str, code: str, is_mine: bool) -> str:
    """Let the learner `browser` continue as the one with this personal code. Returns the owner id for the
    session. Raises Refused.

    The browser's earlier progress is merged only if `is_mine`, because many people use a classroom's
    computer. If the browser is signed in, the learner with the code is merged into the account.
    """
    learner = personal_codes.find_learner(code)
    if learner is None:
        raise UnknownCode
    if learner.pk == browser:
        return browser
    if Learner.objects.filter(pk=browser, user__isnull=False).exists():
        merge_own(source=learner.pk, target=browser)
        return browser
    if is_mine:
        merge_own(source=browser, target=learner.pk)
    return learner.pk
