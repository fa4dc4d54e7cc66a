"""Record what learners do in lessons (LearnerAction rows) and what help they may need
(`LessonProgress.need`), for their instructors.

`QUEUE.put(...)` returns immediately. The actions of all learners are written once a second, in one
transaction. A power cut can lose the last second.
"""

import asyncio
import logging
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass

from asgiref.sync import sync_to_async
from django.db import DatabaseError, transaction

from courses import notices
from courses.learning import needs
from courses.limits import ACTION_CHARACTERS_MAX, ACTIONS_KEPT, ACTIONS_WAITING_MAX
from courses.models import Learner, LearnerAction, LessonProgress, Membership
from k8sarch.site.background import spawn

log = logging.getLogger(__name__)

# How often the actions of all learners are written, in one batch.
ACTIONS_PERIOD_SECONDS = 1.0


@dataclass(frozen=True, slots=True)
class PendingAction:
    """An action that is not written yet. `lesson` is a number; `kind` and `of` are as in LearnerAction."""

    owner: str
    lesson: str
    kind: str
    of: str


class ActionQueue:
    """The actions of this process that are not written yet."""

    def __init__(self) -> None:
        self.pending: list[PendingAction] = []
        self.task: asyncio.Task[None] | None = None

    def put(self, *, owner: str, lesson: str, kind: str, of: str = "") -> None:
        """Queue an action; call this in the event loop. If too many wait, the oldest are dropped."""
        self.pending.append(PendingAction(owner, lesson, kind, of[:ACTION_CHARACTERS_MAX]))
        del self.pending[:-ACTIONS_WAITING_MAX]
        task, loop = self.task, asyncio.get_running_loop()
        if task is None or task.done() or task.get_loop() is not loop:
            self.task = spawn(self.write_all())

    async def write_all(self) -> None:
        """Write batches until the queue is empty."""
        while self.pending:
            await asyncio.sleep(ACTIONS_PERIOD_SECONDS)
            pending, self.pending = self.pending, []
            try:
                await sync_to_async(write)(pending)
            except DatabaseError as error:  # only consoles show them; the tapes have the commands
                log.warning("%d actions of learners were not saved: %s", len(pending), error)


QUEUE = ActionQueue()


def add(*, learner_id: str, lesson: str, kind: str, of: str = "") -> None:
    """Write one action now, in the current transaction, and delete the oldest beyond ACTIONS_KEPT."""
    LearnerAction.objects.create(
        learner_id=learner_id, lesson=lesson, kind=kind, of=of[:ACTION_CHARACTERS_MAX]
    )
    surplus = (
        LearnerAction.objects.filter(learner=learner_id)
        .order_by("-id")
        .values_list("pk", flat=True)[ACTIONS_KEPT:]
    )
    LearnerAction.objects.filter(pk__in=list(surplus)).delete()


@transaction.atomic
def write(pending: Iterable[PendingAction]) -> None:
    """Write these actions, update the learners' needs, and delete the oldest beyond ACTIONS_KEPT. Skips
    deleted learners.
    """
    pending = list(pending)
    existing = set(
        Learner.objects.filter(id__in={action.owner for action in pending}).values_list("id", flat=True)
    )
    LearnerAction.objects.bulk_create(
        LearnerAction(
            learner_id=action.owner,
            lesson=action.lesson,
            kind=action.kind,
            of=action.of[:ACTION_CHARACTERS_MAX],
        )
        for action in pending
        if action.owner in existing
    )
    update_needs(existing)


def update_needs(owners: Iterable[str]) -> None:
    """Update the needs of these learners, each in the lesson of the latest action."""
    by_learner: dict[str, list[LearnerAction]] = defaultdict(list)
    for action in LearnerAction.objects.filter(learner_id__in=owners).order_by("learner_id", "id"):
        by_learner[action.learner_id].append(action)
    surplus = [action.pk for actions in by_learner.values() for action in actions[:-ACTIONS_KEPT]]
    if surplus:
        LearnerAction.objects.filter(pk__in=surplus).delete()
    changed = []
    for progress in LessonProgress.objects.filter(learner_id__in=by_learner):
        actions = by_learner[progress.learner_id][-ACTIONS_KEPT:]
        if actions[-1].lesson != progress.lesson:
            continue
        need = _derive_need(progress, actions)
        if need != progress.need:
            progress.need = need
            progress.save(update_fields=["need"])
            changed.append(progress.learner_id)
    if changed:
        rows = Membership.objects.filter(learner_id__in=changed).values_list("classroom_id", flat=True)
        classroom_ids = sorted(set(rows))
        transaction.on_commit(lambda: notices.refresh_consoles(classroom_ids))


def find_need(progress: LessonProgress) -> needs.Need:
    """What the learner's actions in this lesson suggest."""
    return _derive_need(progress, LearnerAction.objects.filter(learner_id=progress.learner_id).order_by("id"))


def _derive_need(progress: LessonProgress, actions: Iterable[LearnerAction]) -> needs.Need:
    """Actions since the learner's last progress count as new."""
    lesson_actions = [action for action in actions if action.lesson == progress.lesson]
    return needs.find_need(
        [
            needs.Action(action.kind, action.of, action.done_at > progress.progressed_at)
            for action in lesson_actions
        ]
    )
