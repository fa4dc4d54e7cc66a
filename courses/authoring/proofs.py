"""Proves a variant of an exercise as a job, and tells its author what went wrong."""

import re
from dataclasses import dataclass

from django.utils.translation import gettext as _

from courses.catalogue.proofs import SHORTCUTS, USUAL_SCRIPTS, ScriptResult, prove
from courses.catalogue.variant import Variant
from k8sarch.sandbox import api as sandboxes

PROBE = re.compile(r'\(\n(.*)\n\)\necho "exit status \$\?"', re.DOTALL)
OUTPUT_MAX = 600  # characters of each command in a report


@dataclass(frozen=True, slots=True)
class Proof:
    """`problem` is "" if the variant is proved. Then `idle_outcomes` has the outcomes of the checks for each
    script without commands. The other fields describe the script that went wrong."""

    problem: str = ""
    advice: str = ""
    results: tuple[tuple[str, bool], ...] = ()
    printed: tuple[tuple[str, str], ...] = ()
    idle_outcomes: tuple[tuple[bool, ...], ...] = ()


async def run_proof(variant: Variant, owner: str, *, is_thorough: bool = False, waits: bool = False) -> Proof:
    """Prove that the solution passes and that doing nothing fails. `is_thorough`: also play `another`,
    `wrong` and, in the first variant, waiting and the shortcuts. `waits`: play waiting in any case.

    Raises ServerBusy while the server is busy, or has another job for `owner`, which is any name.
    """
    names = list(USUAL_SCRIPTS) if is_thorough else ["solution", "nothing"]
    if waits or (is_thorough and variant.number == 0):
        names.append("waiting")
    try:
        results = await sandboxes.jobs.run(prove, variant, names, owner=owner)
        if is_thorough and variant.number == 0 and all(result.is_expected for result in results):
            # A second job, so that these have their own limit of computing time.
            results += await sandboxes.jobs.run(prove, variant, [SHORTCUTS], owner=owner)
    except sandboxes.JobFailed as error:
        return Proof(_("The exercise could not be played."), str(error))
    for result in results:
        if not result.is_expected:
            assessment = result.assessment
            problem, advice = _describe_problem(result)
            if not assessment.is_passed and all(is_met for _say, is_met in assessment.results):
                advice = assessment.message  # it names the harm
            printed = tuple(
                (_shorten(PROBE.sub(r"\1", line)), _shorten(text)) for line, text in result.printed
            )
            return Proof(problem, advice, assessment.results, printed)
    idle_results = [result for result in results if result.name in ("nothing", "waiting")]
    return Proof(idle_outcomes=tuple(result.assessment.outcomes for result in idle_results))


def _shorten(text: str) -> str:
    text = re.sub(r"(?<!\n)(?<=.)(?=exit status \d+$)", "\n", text[: OUTPUT_MAX + 1].replace("\0", ""))
    return text if len(text) <= OUTPUT_MAX else f"{text[:OUTPUT_MAX]} …"


def _describe_problem(result: ScriptResult) -> tuple[str, str]:
    if shortcut := result.shortcut:
        advice = _(
            "A learner can %(action)s, and pass. Tick the checks under “What learners must not do”, or add "
            "this one to the text: %(check)s. If it is a valid solution, write it as “another”."
        )
        return _("A shortcut passes."), advice % {"action": shortcut.action, "check": shortcut.hint}
    script = result.name
    if script == "nothing":
        return _("Doing nothing passes."), _(
            "The checks do not notice what you broke, or the cluster repairs it by itself. Add a check that "
            "only your solution meets."
        )
    if script == "waiting":
        return _("Waiting for six minutes passes."), _(
            "The cluster meets these checks by itself. Add a check that only your solution meets."
        )
    if script == "wrong":
        return _("The wrong repair passes."), _("Add a check that tells it from the solution.")
    problem = _("The solution fails.") if script == "solution" else _("The second solution fails.")
    return problem, _(
        "Look for an error in the output below. If the cluster only needs more time, press “Edit the text” "
        "and raise “settle”, the seconds before the first check. If the task does not need the check that "
        "fails, remove it."
    )
