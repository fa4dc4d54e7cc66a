"""Every lesson under the seeds of mastery: its answer passes there too, and doing nothing does not."""

import pytest

from courses import catalogue
from courses.learning.consumers import questions_of
from courses.learning.mastery import SEEDS
from k8sarch.sandbox.engine.jobs.trial import Trial
from tests.support.sampling import sampled

# Sorted by cluster, because a process keeps the warmed-up clusters of only a few specs and seeds.
LESSONS = sorted(
    (each for each in catalogue.current().lessons if each.task and each.task.answer and not each.variant),
    key=lambda each: each.cluster,
)
# The lessons that depend most on chance: those that need seeds of their own, and those with an election.
SAMPLE = [lesson for lesson in LESSONS if lesson.task.seeds or lesson.number in ("2.2", "7.1")]


def passes(lesson, seed: int, lines) -> bool:
    """Whether the task of `lesson` is passed after `lines` in its cluster of that seed."""
    spec = {**catalogue.current().clusters[lesson.cluster], "seed": seed}
    return Trial(spec, questions_of(lesson), lines, lesson.files).verdict["passed"]


@pytest.mark.slow
@pytest.mark.parametrize("lesson", sampled(LESSONS, SAMPLE), ids=lambda lesson: lesson.number)
def test_answer_passes_under_other_seeds_and_doing_nothing_does_not(lesson, request):
    seeds = lesson.task.seeds or SEEDS
    if not request.config.getoption("--exhaustive"):
        seeds = seeds[:1]

    assert [seed for seed in seeds if not passes(lesson, seed, lesson.task.answer)] == []
    assert not passes(lesson, seeds[0], ["run 60s"])


def test_mastery_seeds_differ_from_lesson_seeds():
    own = {int(str(spec["seed"])) for spec in catalogue.current().clusters.values()}

    assert own.isdisjoint(SEEDS)
    assert all(own.isdisjoint(lesson.task.seeds) for lesson in LESSONS)
    assert len(set(SEEDS)) == len(SEEDS) > 2
