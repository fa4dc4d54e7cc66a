"""A learner's tests of a design. They are kept in the state of the block:

play       the ID of the last test, which may still run
tries      how many tests have ended
broken     the rules that the last design broke
last, best a score, its recording, and where the design is in the learner's sandbox
reference  the recording of the reference design
records    time and score of each design that met the goals and beat all earlier ones, for the gradebook
token      of the link to the best result
"""

from dataclasses import asdict, dataclass, replace
from functools import partial
from typing import Any
from uuid import UUID

from asgiref.sync import sync_to_async
from django.core.signing import BadSignature, Signer
from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from courses.catalogue.challenges import PASS_SCORE, Challenge
from courses.catalogue.lesson import Lesson
from courses.catalogue.questions import Choice
from courses.learning import progress, tries
from courses.learning.run_charts import RunReport, report_of
from courses.models import LessonProgress
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.checks.exercises import Assessment
from k8sarch.sandbox.checks.experiments import Recording
from k8sarch.sandbox.protocol.requests import RequestError

SALT = "courses.challenge"


@dataclass(frozen=True, slots=True)
class Result:
    """A test as a page shows it."""

    score: int
    report: RunReport


def challenge_of(lesson: Lesson) -> Challenge | None:
    return next((block for block in lesson.blocks if isinstance(block, Challenge)), None)


async def start_test(owner: str, lesson: Lesson, challenge: Challenge) -> None:
    """Start to test the instant that the learner's cluster shows. Raises ServerBusy and RequestError."""
    sandbox_ids = await sync_to_async(sandboxes.list_lesson_sandboxes)([owner], lesson.number)
    position = await sync_to_async(sandboxes.load_position)(sandbox_ids[0]) if sandbox_ids else None
    if position is None:
        raise RequestError(_("Your cluster is not ready yet. Try again in a moment."))
    tape = await sync_to_async(sandboxes.load_tape)(sandbox_ids[0], position)
    design = {"sandbox": str(sandbox_ids[0]), "position": asdict(position), "commands": len(tape.lines)}
    job = await sandboxes.start_design_test(
        sandbox=sandbox_ids[0],
        position=position,
        tape=tape,
        owner=owner,
        rules=challenge.variant.criteria,
        plan=challenge.plan_run(challenge.experiment, lesson.scene, lesson.focus),
        reference=challenge.reference,
        save=partial(save_test, owner, lesson, challenge, design),
    )
    await sync_to_async(progress.save_block)(
        owner=owner, lesson=lesson, block=challenge, is_done=False, play=str(job.id)
    )


@transaction.atomic
def save_test(
    owner: str,
    lesson: Lesson,
    challenge: Challenge,
    design: dict[str, Any],
    rules: Assessment,
    own: Recording,
    reference: Recording,
) -> None:
    row = LessonProgress.objects.filter(learner=owner, lesson=lesson.number).first()
    if row is None:  # the learner has deleted their data
        return
    state = row.blocks.get(challenge.key, {})
    new: dict[str, Any] = {"tries": state.get("tries", 0) + 1, "last": None, "is_done": False}
    new["broken"] = [say for say, is_met in rules.results if not is_met]
    if rules.is_passed:
        earlier = state if state.get("version") == challenge.version else {}
        score = challenge.score(own, reference)
        last = {**design, "score": score, "recording": own.plain()}
        new |= {
            "is_done": score >= PASS_SCORE,
            "version": challenge.version,
            "last": last,
            "best": max(last, earlier.get("best", last), key=lambda test: test["score"]),
            "reference": reference.plain(),
            "token": token_of(row),
        }
        records, best = state.get("records", []), new["best"]["score"]
        if score >= PASS_SCORE and all(best > other for _at, other in records):
            new["records"] = [*records, (timezone.now().isoformat(), best)]
    unmet = next(iter(new["broken"]), "The design reaches all goals.")
    tries.add(owner, lesson.number, challenge.key, Choice(unmet, new["is_done"]), since=row.opened_at)
    progress.save_block(owner=owner, lesson=lesson, block=challenge, **new)


def token_of(row: LessonProgress) -> str:
    return Signer(sep=".", salt=SALT).sign(str(row.pk))


def find_shared_progress(token: str) -> LessonProgress | None:
    try:
        return LessonProgress.objects.filter(pk=Signer(sep=".", salt=SALT).unsign(token)).first()
    except BadSignature:
        return None


async def poll_replay(
    owner: str, lesson: Lesson, challenge: Challenge, test: dict[str, Any]
) -> sandboxes.ExperimentState:
    """Return the run of a stored test, which is played again unless it is cached. Raises RequestError."""
    position = sandboxes.Position(**test["position"])
    tape = await sync_to_async(sandboxes.load_tape)(UUID(test["sandbox"]), position)
    tape = replace(tape, lines=tape.lines[: test.get("commands")])  # more can follow at the same instant
    plan = challenge.plan_run(challenge.experiment, lesson.scene, lesson.focus)
    state = await sandboxes.poll_experiment(tape, position.at, plan, owner)
    if state.run and state.run.recording != Recording.from_plain(test["recording"]):
        raise RequestError(_("The cluster of this test has changed, so the test cannot be played again."))
    return state


def result_of(challenge: Challenge, state: dict[str, Any], which: str) -> Result | None:
    """Return the "last" or the "best" result, if there is one."""
    test = state.get(which)
    if not test or state["version"] != challenge.version:
        return None
    own, reference = Recording.from_plain(test["recording"]), Recording.from_plain(state["reference"])
    return Result(test["score"], report_of(challenge.experiment.series, challenge.metrics, own, reference))
