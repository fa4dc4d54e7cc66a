"""Proves a variant of an exercise as a job, and tells its author what went wrong."""

import re
from dataclasses import dataclass

from django.utils.translation import gettext as _

from courses.catalogue.proofs import USUAL_SCRIPTS, prove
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
    `wrong` and, in the first variant, waiting. `waits`: play waiting in any case.

    Raises ServerBusy while the server is busy, or has another job for `owner`, which is any name.
    """
    names = list(USUAL_SCRIPTS) if is_thorough else ["solution", "nothing"]
    if waits or (is_thorough and variant.number == 0):
        names.append("waiting")
    try:
        results = await sandboxes.jobs.run(prove, variant, names, owner=owner)
    except sandboxes.JobFailed as error:
        return Proof(_("The exercise could not be played."), str(error))
    for result in results:
        if not result.is_expected:
            assessment = result.assessment
            problem, advice = _describe_problem(result.name)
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


def _describe_problem(script: str) -> tuple[str, str]:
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
