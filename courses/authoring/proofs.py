"""Proves a variant of an exercise on the server: its solution passes, and doing nothing fails."""

import re
from dataclasses import dataclass

from django.utils.translation import gettext as _

from courses.catalogue.variant import Variant
from k8sarch.cluster import parse_spec
from k8sarch.sandbox import api as sandboxes

WAITING = "run 6m"  # until the pods of a lost node are replaced
PROBE = re.compile(r'\(\n(.*)\n\)\necho "exit status \$\?"', re.DOTALL)
OUTPUT_MAX = 600  # characters of each command in a report


@dataclass(frozen=True, slots=True)
class Proof:
    """`problem` is "" if the variant is proved. The other fields describe the way that went wrong."""

    problem: str = ""
    advice: str = ""
    results: tuple[tuple[str, bool], ...] = ()
    printed: tuple[tuple[str, str], ...] = ()


async def prove(variant: Variant, owner: str, *, all_ways: bool = False) -> Proof:
    """Play the variant in slices, beside the sandboxes. `all_ways`: also `another`, `wrong` and waiting.

    Raises CannotPlay while the server is busy, or has another replay for `owner`, which is any name.
    """
    ways = {"solution": variant.solution, "nothing": ()}
    optional = {"another": variant.another, "wrong": variant.wrong}
    ways |= {name: lines for name, lines in optional.items() if lines and all_ways}
    if all_ways and variant.number == 0:
        ways["waiting"] = (WAITING,)
    try:
        found = await sandboxes.play_ways(parse_spec(variant.spec), variant.criteria, ways, owner)
    except sandboxes.Unfinished as error:
        return Proof(_("The exercise could not be played."), str(error))
    for name, way in found.items():
        if way.assessment.is_passed != (name in ("solution", "another")):
            problem, advice = _explained(name)
            if not way.assessment.is_passed and all(is_met for _say, is_met in way.assessment.results):
                advice = way.assessment.message  # it names the harm
            printed = tuple((_short(PROBE.sub(r"\1", line)), _short(text)) for line, text in way.printed)
            return Proof(problem, advice, way.assessment.results, printed)
    return Proof()


def _short(text: str) -> str:
    text = re.sub(r"(?<!\n)(?<=.)(?=exit status \d+$)", "\n", text[: OUTPUT_MAX + 1].replace("\0", ""))
    return text if len(text) <= OUTPUT_MAX else f"{text[:OUTPUT_MAX]} …"


def _explained(way: str) -> tuple[str, str]:
    if way == "nothing":
        return _("Doing nothing passes."), _(
            "The checks do not notice what you broke, or the cluster repairs it by itself. Add a check that "
            "only your solution meets."
        )
    if way == "waiting":
        return _("Waiting for six minutes passes."), _(
            "The cluster meets these checks by itself. Add a check that only your solution meets."
        )
    if way == "wrong":
        return _("The wrong repair passes."), _("Add a check that tells it from the solution.")
    problem = _("The solution fails.") if way == "solution" else _("The second solution fails.")
    return problem, _(
        "Look for an error in the output below. If the cluster only needs more time, press “Edit the text” "
        "and raise “settle”, the seconds before the first check. If the task does not need the check that "
        "fails, remove it."
    )
