"""Every lesson is played by a learner who leaves its path once, and then does what the page says.

Each action comes too early, too late, twice and at every stop. The learner also tries the wrong repairs that
the lesson names, and causes an unrelated fault in each part. Every status line on the way must be true, and
every run must end with the task done, after going back if the page offers that.

Both the lessons and their deviations are sampled. An exercise has no path to leave; see
tests/content/test_exercises.py.
"""

import pytest

from courses import catalogue
from courses.learning.consumers import questions_of
from tests.support.learner import DeadEnd, Learner, is_wait
from tests.support.sampling import sample
from tests.support.status_lines import Truth, false_sentence

LESSONS = [
    each for each in catalogue.current().lessons if each.task and each.task.answer and not each.variant
]


def read_status_line(learner: Learner, state: dict) -> None:
    since = learner.passed[-1]["at"] if learner.passed else learner.sandbox.cluster.spec.arrival
    truth = Truth(learner.sandbox, learner.lesson.task.judged[len(learner.passed)], since)
    if false := false_sentence(state["message"], truth):
        raise DeadEnd(f"step {len(learner.passed) + 1} at {learner.now / 1e6:.3f} s is not true: {false}")
    if state["state"] == "missed" and (state["at"] is None or "You " not in state["message"]):
        raise DeadEnd(f"it does not say what the learner did: {state}")


@pytest.mark.parametrize(
    "sentence",
    [
        "The controller-manager on cp-3 is frozen.",
        "Pods of web: 2 ready.",
        "worker-1 has no power.",
        "You cut the power of worker-1.",
        "The first leader runs again.",
    ],
)
def test_false_or_unknown_sentence_is_noticed(sentence):
    learner = Learner(catalogue.current().numbered("7.3"), read_status_line)

    with pytest.raises(DeadEnd, match=f"is not true: {sentence}"):
        read_status_line(learner, {"state": "todo", "message": f"cp-1 has power. {sentence}", "at": None})


@pytest.mark.slow
@pytest.mark.parametrize("lesson", sample(LESSONS, every=4), ids=lambda lesson: lesson.number)
def test_every_path_ends_well(lesson):
    learner = Learner(lesson, read_status_line)
    deviations = sample(learner.deviations(), every=37, within=4, shift=LESSONS.index(lesson))
    problems = []

    for deviation in deviations:
        try:
            learner.try_out(deviation)
        except DeadEnd as error:
            problems.append(f"{deviation}\n    {error}")

    assert not problems, "\n".join(problems)


@pytest.mark.slow
@pytest.mark.parametrize("lesson", sample(LESSONS, every=10), ids=lambda lesson: lesson.number)
def test_learner_who_acts_at_the_first_stop_gets_the_result_and_the_cards(lesson):
    """The clock stays paused after the last stop, so everything must have been measured by then."""
    learner = Learner(lesson, read_status_line)
    for index, part in enumerate(lesson.task.judged):
        *commands, last = part.answer or ("run 0s",)
        learner.play(commands)
        before = learner.save()
        learner.play([last])
        learner.look()
        if is_wait(last) and len(learner.passed) > index:
            done = max(learner.passed[index]["at"], before.at)
            stop = min((each["at"] for each in learner.turning_points() if each["at"] >= done), default=done)
            learner.restore(before, before.tape, before.at)
            learner.play([f"run {stop - before.at}us"])

    assert learner.verdict["explained"] or not lesson.explain or not learner.verdict["passed"]
    if learner.verdict["passed"]:
        assert learner.verdict["measured"].keys() == questions_of(lesson).measures.keys()
