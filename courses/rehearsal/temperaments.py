"""Three kinds of learners. Each function plays the beginning of a lesson, and `finish` plays the rest.
`follow` plays a lecture.

- careful: looks first, and predicts correctly.
- hasty: breaks whatever is near at high speed, without predicting. In a class that is held, guesses instead.
- stuck: has a misconception, lists the pods again and again, never looks at the node, and raises a hand.

Nobody does what the instructor holds back, because the site refuses it.
"""

from collections.abc import Awaitable, Callable

from courses.catalogue.lesson import Task
from courses.models import Step
from courses.rehearsal.person import Person
from k8sarch.explain.script import Execute, sum_waits

WATCH_SPEED = 60  # speed while waiting for an effect
HASTY_SPEED = 300
FAULTS = ("power_off", "isolate")
LISTS_MAX = 12  # identical lists before the learner raises a hand
HAND_MESSAGE = "The pods are Running, so why do requests fail?"
HAND_SECONDS = 120  # of thinking; after that the learner goes on without an answer
RIGHT_SHARES = {"careful": 0.9, "hasty": 0.4, "stuck": 0.1}  # of the answers in a lecture
LECTURE_QUESTIONS = {"Yara": "Is Unknown the same as NotReady?", "Zeno": "Are the old pods still running?"}


async def careful(person: Person) -> None:
    for target in ("machines/worker-2", "part:timers", "nodes/worker-2"):
        await person.think(2, 5)
        await person.look(target)
    await person.predict(is_right=True)


async def hasty(person: Person) -> None:
    if person.held_before == Step.ACT:
        await person.predict(is_right=person.rng.random() < 0.4)
        return
    workers = sorted(name for name in person.stage.tables["machines"] if name.startswith("worker-"))
    for _ in range(3):
        machine, fault = person.rng.choice(workers), person.rng.choice(FAULTS)
        await person.act(f"fault {fault} machine={machine}")
        await person.think(1, 3)
        await person.pass_time(person.rng.uniform(60, 240), HASTY_SPEED)
        await person.act(f"heal {fault} machine={machine}")
        await person.think(1, 3)
    for quiz in person.lesson.quizzes:
        await person.think(1, 2)
        await person.answer(quiz, is_right=person.rng.random() < 0.4)
    await person.think(30, 60)
    if not person.is_passed and not person.class_faults:
        before = person.stage.at
        await person.stage.send({"do": "start_over"})
        await person.until(lambda: person.stage.at < before, 30)


async def stuck(person: Person) -> None:
    await person.think(3, 6)
    await person.predict(is_right=False)
    for _ in range(LISTS_MAX):
        await person.think(3, 7)
        await person.act("kubectl get pods -n shop")
    await person.raise_hand(HAND_MESSAGE)


async def finish(person: Person) -> None:
    """Do the task, put the cards in order with the help of their solution, and answer correctly."""
    await person.idle_while(lambda: person.has_hand_up, HAND_SECONDS)
    if person.has_hand_up:
        await person.lower_hand()
    await person.think(3, 8)
    await person.do_blocks(person.lesson.act_blocks)
    if person.lesson.task is not None:
        await do_task(person, person.lesson.task)
    await person.idle_while(lambda: bool(person.held_before))
    await person.do_blocks(person.lesson.explain_blocks)
    if person.lesson.explain is not None:
        await person.until(lambda: person.stage.verdict.get("explained", False), 30)
        await person.explain(tries=2)
        await person.copy_solution()
    for quiz in person.lesson.quizzes:
        await person.think(3, 8)
        await person.answer(quiz, is_right=True)


async def do_task(person: Person, task: Task) -> None:
    """Give the commands of the lesson's answer, except the faults that came for the whole class."""
    since, faults = person.stage.at, 0
    # After a move, the clock runs by itself.
    steps = (
        step for part in task.judged for step in part.steps if isinstance(step, Execute) or not part.is_round
    )
    for step in steps:
        await person.think(1, 4)
        if not isinstance(step, Execute):
            since += sum_waits([step])
            while not person.is_passed and person.stage.at < since:
                await person.pass_time((since - person.stage.at) / 1_000_000, WATCH_SPEED)
            continue
        line = step.without_waiting().line
        await person.idle_while(lambda: person.held_before == Step.ACT)
        if person.is_passed:
            return
        if line.startswith("fault ") and faults < len(person.class_faults):
            since, faults = person.class_faults[faults], faults + 1
        else:
            since = person.stage.at
            await person.act(line)
    await person.until(lambda: person.is_passed, 30)


async def follow(person: Person, temperament: str) -> None:
    """Answer each question of a lecture. Some learners ask one at the first turning point."""
    answered = {""}
    question = LECTURE_QUESTIONS.get(person.nickname.split()[0])
    while True:
        await person.think(0.5, 4)
        if person.question not in answered:
            answered.add(person.question)
            await person.answer_slide(is_right=person.rng.random() < RIGHT_SHARES[temperament])
        if question and person.slide.startswith("event-"):
            await person.raise_hand(question)
            question = None


TEMPERAMENTS: dict[str, Callable[[Person], Awaitable[None]]] = {
    "careful": careful,
    "hasty": hasty,
    "stuck": stuck,
}
