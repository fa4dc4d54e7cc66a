"""A learner's tests of a design. They are kept in the state of the block:

play       the ID of the last test, which may still run
tries      how many tests have ended
broken     the rules that the last design broke
last, best a score, its recording, and where the design is in the learner's sandbox
reference  the recording of the reference design
points     availability and cost of the latest tests
records    time and score of each design that met the goals and beat all earlier ones, for the gradebook
token      of the link to the best result
"""

from dataclasses import asdict, dataclass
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
from courses.limits import CHALLENGE_POINTS_KEPT
from courses.models import LessonProgress
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.checks.exercises import Assessment
from k8sarch.sandbox.checks.experiments import Recording
from k8sarch.sandbox.protocol.requests import RequestError

PLOT_FULL = 0.88  # the height of 100 % in the plot, so that a goal of 100 % still has an area
SALT = "courses.challenge"


@dataclass(frozen=True, slots=True)
class Result:
    """A test as a page shows it. The points of its plot are (x, y), such as ("40%", "10%"). `goal` is the
    corner of the area that meets both goals."""

    score: int
    report: RunReport
    own: tuple[str, str]
    reference: tuple[str, str]
    earlier: list[tuple[str, str]]
    goal: tuple[str, str]
    least_availability: int


def challenge_of(lesson: Lesson) -> Challenge | None:
    return next((block for block in lesson.blocks if isinstance(block, Challenge)), None)


async def start_test(owner: str, network: str, lesson: Lesson, challenge: Challenge) -> None:
    """Start to test the instant that the learner's cluster shows. Raises ServerBusy and RequestError."""
    sandbox_ids = await sync_to_async(sandboxes.list_lesson_sandboxes)([owner], lesson.number)
    position = await sync_to_async(sandboxes.load_position)(sandbox_ids[0]) if sandbox_ids else None
    if position is None:
        raise RequestError(_("Your cluster is not ready yet. Try again in a moment."))
    design = {"sandbox": str(sandbox_ids[0]), "position": asdict(position)}
    job = await sandboxes.start_design_test(
        sandbox=sandbox_ids[0],
        position=position,
        owner=owner,
        network=network,
        rules=challenge.variant.criteria,
        experiment=challenge.experiment,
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
            "reference": reference.plain() | {"lines": []},
            "points": [*earlier.get("points", ()), _point(challenge, own)][-CHALLENGE_POINTS_KEPT:],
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


def open_replay(owner: str, lesson: Lesson, challenge: Challenge, test: dict[str, Any]) -> UUID:
    """Give `owner` a sandbox with the history of a test, at its start. Raises RequestError."""
    return sandboxes.open_design_test(
        sandbox=UUID(test["sandbox"]),
        position=sandboxes.Position(**test["position"]),
        owner=owner,
        name=_("Replay: %(title)s") % {"title": lesson.title},
        experiment=challenge.experiment,
        recording=Recording.from_plain(test["recording"]),
    )


def result_of(challenge: Challenge, state: dict[str, Any], which: str) -> Result | None:
    """Return the "last" or the "best" result, if there is one."""
    test = state.get(which)
    if not test or state["version"] != challenge.version:
        return None
    own, reference = Recording.from_plain(test["recording"]), Recording.from_plain(state["reference"])
    goal = (challenge.metrics[0].at_least or 0, challenge.metrics[1].at_most or 0)
    earlier = state["points"][:-1] if which == "last" else []
    points = [_point(challenge, own), _point(challenge, reference), goal, *earlier]
    min_availability = max(0, int(min(point[0] for point in points) - 5) // 10 * 10)
    max_cost = 1.25 * max(point[1] for point in points)
    coordinates = [
        (
            f"{cost / max_cost:.1%}",
            f"{1 - PLOT_FULL * (share - min_availability) / (100 - min_availability):.1%}",
        )
        for share, cost in points
    ]
    report = report_of(challenge.experiment.series, challenge.metrics, own, reference)
    return Result(
        test["score"],
        report,
        coordinates[0],
        coordinates[1],
        coordinates[3:],
        coordinates[2],
        min_availability,
    )


def _point(challenge: Challenge, recording: Recording) -> tuple[float, float]:
    return challenge.metrics[0].value(recording), challenge.metrics[1].value(recording)
