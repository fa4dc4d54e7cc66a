"""Three kinds of learners. Each function plays one through a lesson.

- careful: looks first, predicts, does the task, waits for the result, explains, and answers correctly.
- hasty: acts before predicting, breaks whatever is near at high speed, and answers at random.
- stuck: has a misconception, lists the pods again and again, never looks at the node, and raises a hand.
"""

from collections.abc import Awaitable, Callable

from courses.catalogue.lesson import Task
from courses.rehearsal.person import Person
from k8sarch.cluster import parse_duration

WATCH_SPEED = 60  # speed while waiting for an effect
HASTY_SPEED = 300
FAULTS = ("power_off", "isolate")
LISTS_MAX = 12  # identical lists before the learner raises a hand
HAND_MESSAGE = "The pods are Running, so why do requests fail?"


async def careful(person: Person) -> None:
    for of in ("machines/worker-2", "part:timers", "nodes/worker-2"):
        await person.think(2, 5)
        await person.look(of)
    await person.predict(is_right=True)
    await person.think(3, 8)
    task = person.lesson.task
    if task is not None:
        await do_task(person, task)
    await person.explain(tries=2)
    await person.copy_solution()
    for quiz in person.lesson.quizzes:
        await person.think(3, 8)
        await person.answer(quiz, is_right=True)


async def do_task(person: Person, task: Task) -> None:
    """Do the task and give it the time that it needs."""
    for line in task.answer:
        await person.think(1, 4)
        if line.startswith("run "):
            await person.pass_time(parse_duration(line.removeprefix("run ")) / 1_000_000, WATCH_SPEED)
        else:
            await person.act(line)
    await person.until(lambda: person.is_passed, 30)


async def hasty(person: Person) -> None:
    workers = sorted(name for name in person.stage.tables["machines"] if name.startswith("worker-"))
    for _ in range(3):
        machine, fault = person.rng.choice(workers), person.rng.choice(FAULTS)
        await person.act(f"fault {fault} machine={machine}")
        await person.think(1, 3)
        await person.pass_time(person.rng.uniform(60, 240), HASTY_SPEED)
        await person.act(f"heal {fault} machine={machine}")
        await person.think(1, 3)
    await person.explain(tries=1)
    for quiz in person.lesson.quizzes:
        await person.think(1, 2)
        await person.answer(quiz, is_right=person.rng.random() < 0.4)


async def stuck(person: Person) -> None:
    await person.think(3, 6)
    await person.predict(is_right=False)
    await person.think(2, 5)
    task = person.lesson.task
    if task is not None:
        await person.act(
            next((line for line in task.answer if not line.startswith("run ")), "kubectl get pods")
        )
    for _ in range(LISTS_MAX):
        await person.think(3, 7)
        await person.act("kubectl get pods -n shop")
    await person.raise_hand(HAND_MESSAGE)


TEMPERAMENTS: dict[str, Callable[[Person], Awaitable[None]]] = {
    "careful": careful,
    "hasty": hasty,
    "stuck": stuck,
}
