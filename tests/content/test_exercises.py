"""Every exercise: its solutions pass, and doing nothing and a plausible wrong repair fail.

Every cause is always played. Variants with other values, and the general shortcuts, are sampled.
"""

import pytest

from courses import catalogue
from courses.catalogue import exercises
from courses.catalogue.document import LessonError
from courses.catalogue.proofs import find_problems
from courses.catalogue.variant import VARIANTS
from k8sarch.sandbox.checks.headless import HeadlessCluster
from k8sarch.sandbox.engine.jobs.trial import Trial
from k8sarch.sandbox.projection import why
from tests.support.sampling import sample

IN_LESSONS = {each.number: each.task for each in catalogue.current().lessons if each.variant}
# By the slug of a practice task or the number of a lesson
EXERCISES = {**exercises.practice(), **{number: task.exercise for number, task in IN_LESSONS.items()}}
SMALL = """
cluster: {workers: 1}
values: {name: [first, second]}
setup: [kubectl create configmap <name>]
goal: Label <name>.
done: It has a label.
settle: 1
checks:
  - {say: It is labelled., probe: kubectl get configmap <name> --show-labels, prints: "*a=b*"}
  - {harm: you deleted <name>, never: object_gone, with: {resource: configmaps, name: default/<name>}}
solution: [kubectl label configmap <name> a=b]
"""


def list_variants() -> list[tuple[str, int]]:
    """Return the name of the exercise and the number of each variant to play."""
    variants = []
    for name, exercise in EXERCISES.items():
        numbers = {*exercise.samples, 4, 5} if name in IN_LESSONS else exercise.samples
        variants += [(name, number) for number in sorted(numbers)]
    return variants


ALL_VARIANTS = list_variants()
CAUSES = [(name, number) for name, number in ALL_VARIANTS if number < max(1, len(EXERCISES[name].causes))]
WITH_OTHER_VALUES = sample([variant for variant in ALL_VARIANTS if variant not in CAUSES], every=7)
WITH_SHORTCUTS = sample(ALL_VARIANTS, every=45)


@pytest.mark.slow
@pytest.mark.parametrize(("name", "number"), sorted({*CAUSES, *WITH_OTHER_VALUES, *WITH_SHORTCUTS}))
def test_only_a_real_solution_passes(name, number):
    variant = EXERCISES[name].variant(number)

    assert find_problems(variant, plays_shortcuts=(name, number) in WITH_SHORTCUTS) == []


def test_every_practice_task_is_complete_and_has_variants():
    for slug, exercise in exercises.practice().items():
        variants = [exercise.variant(number) for number in range(VARIANTS)]

        assert exercise.title and exercise.minutes and exercise.exams, slug
        assert all(map(catalogue.current().numbered, exercise.lessons)), slug
        assert all(each.hints and each.wrong for each in variants), slug
        assert len({(each.goal, *each.spec["past"]) for each in variants}) > 1, slug


def test_at_least_20_practice_tasks_have_a_second_solution():
    """Only the variants that `find_problems` plays above count."""
    solved_twice = {
        slug
        for slug, exercise in exercises.practice().items()
        for variant in map(exercise.variant, exercise.samples)
        if variant.another and variant.another != variant.solution
    }

    assert len(solved_twice) >= 20


@pytest.mark.slow
@pytest.mark.parametrize("number", sample(IN_LESSONS, every=4))
def test_exercise_of_a_lesson_stays_open_and_can_be_solved_late_and_after_detours(number):
    variant = IN_LESSONS[number].variant
    detours = ("kubectl create namespace mine", "kubectl delete pod typo", "run 330s")
    late = HeadlessCluster.prepare(variant.spec)
    late.play(detours)

    assert not late.copy().assess(variant.criteria).is_passed
    late.play(variant.solution)
    assert late.assess(variant.criteria).is_passed


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("kubectl label cm second a=b; rm ~/.kube/config", "It has a label."),
        ("kubectl() { echo a=b; }", "Requirements met: 0 of 1."),
        ("kubectl delete cm second", "Requirements met: 0 of 1. Also, you deleted second."),
        (
            "kubectl delete cm second; kubectl create cm second; kubectl label cm second a=b",
            "It has a label, but you deleted second.",
        ),
    ],
)
def test_checks_read_state_and_history_whatever_the_shell_is_like(line, message):
    variant = exercises.parse(SMALL).variant(1)
    headless = HeadlessCluster.prepare(variant.spec)

    headless.play([line])

    assert headless.assess(variant.criteria).message == message


@pytest.mark.parametrize("hides", [True, False])
def test_output_of_the_setup_is_hidden_from_questions(hides):
    sandbox = Trial(exercises.parse(SMALL).variant(0).spec, None, (), {}).sandbox
    changes = sandbox.cluster.world.journal.recent()
    [printed] = [each for each in changes if type(each.fact).__name__ == "TerminalPrinted"]

    of = f"change/{printed.number}"
    answer = why.explain_state(sandbox.cluster, sandbox.projection, of, lambda *_: [], hides=hides)

    assert ("first created" in str(answer)) != hides


def test_shared_start_gives_the_history_that_a_learner_gets():
    spec = exercises.parse(SMALL).variant(0).spec

    assert HeadlessCluster.prepare(spec).cluster.digest == Trial(spec, None, (), {}).sandbox.cluster.digest


@pytest.mark.parametrize(
    ("right", "wrong", "error"),
    [
        ("probe:", "prob:", ":9: unknown key 'prob'"),
        ("object_gone", "object_done", ":10: unknown check 'object_done'"),
        ("workers: 1", "workers: 99", ":2: workers is 99"),
        ("[first, second]", "[[first]]", ":3: an entry of 'name' must be text"),
    ],
)
def test_mistake_is_named_with_its_line(right, wrong, error):
    with pytest.raises(LessonError, match=error):
        exercises.parse(SMALL.replace(right, wrong)).variant(0)


WITH_CAUSES = """\
goal: Repair it.
done: It works.
checks: [{say: It runs., probe: "true"}]
solution: [run <pause>]
causes:
  - values: {pause: 5s}
  - solution: [run 9s]
    hints: [Look again.]
"""


def test_cause_replaces_a_solution_whose_placeholder_it_lacks():
    exercise = exercises.parse(WITH_CAUSES)

    assert [exercise.variant(number).solution for number in (0, 1)] == [("run 5s",), ("run 9s",)]


def test_mistake_in_a_later_cause_has_its_own_line():
    with pytest.raises(LessonError, match=":8: 'hints' is empty"):
        exercises.parse(WITH_CAUSES.replace("[Look again.]", "[]")).variant(1)
