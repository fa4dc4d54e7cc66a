"""Saves drafts, proves them in the background, and makes a version of each that passes.

The result of each variant is saved at once, so any process can continue a proof.
"""

import asyncio
from contextlib import suppress
from dataclasses import asdict

from channels.db import database_sync_to_async
from django.contrib.auth.models import User
from django.db import transaction
from django.utils.translation import gettext as _

from courses.authoring import texts
from courses.authoring.proofs import Proof, run_proof
from courses.catalogue import exercises
from courses.catalogue.variant import Variant
from courses.errors import Refused
from courses.limits import EXERCISE_VERSIONS_MAX, EXERCISES_PER_AUTHOR
from courses.models import Assignment, AuthoredExercise, ExerciseVersion
from k8sarch.sandbox import api as sandboxes
from k8sarch.site.background import spawn

running: dict[int, asyncio.Task[None]] = {}  # by author


def create(author: User, text: str = "") -> AuthoredExercise:
    """Raises Refused and LessonError."""
    if author.exercises.count() >= EXERCISES_PER_AUTHOR:
        raise Refused(
            _("You can have %(count)d exercises. Delete one first.") % {"count": EXERCISES_PER_AUTHOR}
        )
    row = AuthoredExercise(author=author)
    if text:
        _set_draft(row, text, None)
    row.save()
    return row


def save(row: AuthoredExercise, text: str) -> None:
    """Replace the draft. Learners keep the latest version until it is proved. Raises Refused, LessonError."""
    _set_draft(row, text, row.versions.last())
    row.save(update_fields=["title", "draft", "proofs", "changed_at"])


def _set_draft(row: AuthoredExercise, text: str, latest: ExerciseVersion | None) -> None:
    exercise = texts.read(text)
    if latest and latest.number >= EXERCISE_VERSIONS_MAX:
        raise Refused(_("This exercise has too many versions. Make a copy, and change that."))
    row.title = row.title if latest else exercise.title
    row.draft, row.proofs = "", []
    if latest is None or latest.text != text:
        variants = texts.distinct_variants(exercise)
        row.draft, row.proofs = (
            text,
            [{"variant": variant.number, "seed": variant.spec["seed"]} for variant in variants],
        )


def resume(author_id: int) -> asyncio.Task[None]:
    """Prove the drafts of an author one after the other, unless this process does so already."""
    task = running.get(author_id)
    if task is None or task.done() or task.get_loop() is not asyncio.get_running_loop():
        task = running[author_id] = spawn(_prove_all(author_id))
    return task


async def _prove_all(author_id: int) -> None:
    with suppress(sandboxes.ServerBusy):  # the server is busy, and the page asks again
        while next_variant := await database_sync_to_async(_next_variant)(author_id):
            row, variant, title = next_variant
            proof = await run_proof(variant, f"author/{author_id}", is_thorough=True)
            await database_sync_to_async(_save_proof)(row, variant, title, proof)


def _next_variant(author_id: int) -> tuple[AuthoredExercise, Variant, str] | None:
    for row in AuthoredExercise.objects.filter(author=author_id).exclude(draft="").order_by("-changed_at"):
        if row.is_being_proved:
            exercise = exercises.parse(row.draft)
            number = next(proof["variant"] for proof in row.proofs if "problem" not in proof)
            return row, exercise.variant(number), exercise.title
    return None


@transaction.atomic
def _save_proof(proved: AuthoredExercise, variant: Variant, title: str, proof: Proof) -> None:
    row = AuthoredExercise.objects.select_for_update().filter(pk=proved.pk, draft=proved.draft).first()
    if row is None:  # it was changed or deleted meanwhile, or another process was faster
        return
    row.proofs = [
        entry | asdict(proof) if entry["variant"] == variant.number else entry for entry in row.proofs
    ]
    if all(entry.get("problem") == "" for entry in row.proofs):
        row.versions.create(number=row.versions.count() + 1, text=row.draft)
        row.title, row.draft = title, ""
        Assignment.objects.filter(exercise=row.slug).update(title=title)
    row.save()
