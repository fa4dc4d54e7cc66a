"""The three uses of the site, against one real server, with the requests and sockets of its pages."""

import asyncio
import csv
from collections.abc import AsyncIterator, Iterator

import pytest

from courses.rehearsal.browser import Browser
from courses.rehearsal.stage import Stage
from k8sarch.cluster import seconds
from tests.bench.classroom.fault import wait_for_fault
from tests.bench.classroom.figures import Timings
from tests.bench.classroom.instructor import LESSON_NUMBER, Instructor
from tests.bench.classroom.learner import Learner
from tests.bench.classroom.lesson import find_lesson
from tests.support.servers import Server
from tests.support.timeouts import TIMEOUT

MACHINE = "worker-2"
SANDBOX = {"name": "Mine", "control_planes": "1", "workers": "3", "zones": "1", "seed": "1", "shop": "on"}


@pytest.fixture(scope="module")
def site(tmp_path_factory) -> Iterator[Server]:
    server = Server(tmp_path_factory.mktemp("site")).start()
    yield server
    server.stop()


@pytest.fixture
async def instructor(site) -> AsyncIterator[Instructor]:
    async with Instructor(site.address) as instructor:
        await instructor.sign_in(*site.login())
        yield instructor


async def open_class(instructor: Instructor) -> tuple[int, str]:
    """Create a class that gets 10 points for lesson 6.1. Returns its number and join code."""
    number, code = await instructor.open_class()
    rules = {"points": "10", "participation_percent": "30", "late_penalty": "0"}
    await instructor.browser.post(
        f"/teach/classes/{number}/term/assign/", {"lessons": LESSON_NUMBER, **rules}
    )
    return number, code


async def download_points(instructor: Instructor, number: int) -> dict[str, float]:
    """Return the points of each learner from the CSV file of the gradebook."""
    page = await instructor.browser.get(f"/teach/classes/{number}/gradebook.csv")
    rows = csv.DictReader(page.body.decode("utf-8-sig").splitlines())
    return {row["Name"]: float(row["Points"]) for row in rows}


def nodes_of_ready_pods(stage: Stage) -> dict[str, str]:
    """Return the node of each ready pod of the shop."""
    pods = stage.tables["pods"].items()
    return {key: pod["node"] for key, pod in pods if key.startswith("shop/") and pod["ready"]}


async def test_learner_follows_a_lesson_and_earns_its_points(site, instructor):
    number, code = await open_class(instructor)
    learner = Learner(site.address, 1, find_lesson(), Timings())
    learner.hurries = True

    await learner.join(code)
    await learner.finish_lesson()
    await learner.close()

    # Every step is done. Of three weights, the learner loses the one for the first order of the cards.
    assert await download_points(instructor, number) == {"Learner 1": round(3 + 7 * 2 / 3, 2)}


async def test_visitor_kills_a_node_sees_the_recovery_and_asks_why(site):
    answers = {}
    stage = Stage(lambda message: answers.update({message["kind"]: message}))
    browser = Browser(site.address)
    await browser.get("/sandboxes/")
    page = await browser.post("/sandboxes/", SANDBOX)
    async with asyncio.timeout(TIMEOUT):
        await stage.open(browser, f"/ws{page.path}")
        await stage.send({"do": "pause"})
        before = nodes_of_ready_pods(stage)
        assert MACHINE in before.values()

        await stage.send({"do": "inject", "fault": "power_off", "machine": MACHINE})
        await stage.until(lambda: not stage.tables["machines"][MACHINE]["power"])
        cut_at = stage.at
        ends_at = cut_at + seconds(420)
        await stage.send({"do": "run_until", "what": "instant", "at": ends_at})
        await stage.until(lambda: stage.at >= ends_at)

        after = nodes_of_ready_pods(stage)
        replacement = next(key for key in after if key not in before)
        await stage.send({"do": "why", "of": f"pods/{replacement}"})
        await stage.until(lambda: "because" in answers)
    await stage.close()
    await browser.close()

    assert MACHINE not in after.values()
    assert len(after) == len(before)
    assert stage.tables["pods"][replacement]["created"] - cut_at > seconds(300)
    assert MACHINE in str(answers["because"]["links"][-1])


async def test_instructor_breaks_all_clusters_and_reads_the_grades(site, instructor):
    number, code = await open_class(instructor)
    learners = [Learner(site.address, index, find_lesson(), Timings()) for index in (1, 2)]
    for learner in learners:
        await learner.join(code)
    await learners[0].page.advance()
    await learners[0].answer_question(learners[0].page.step)

    await instructor.class_fault(number, MACHINE)

    for learner in learners:
        await wait_for_fault(learner.page.cluster, [])
        await learner.close()
    console = await instructor.browser.get(f"/teach/classes/{number}/live/")
    assert "Learner 1" in console.text and "Learner 2" in console.text
    instructor.check_sockets()
    points = await download_points(instructor, number)
    assert 10 > points["Learner 1"] > points["Learner 2"] == 0
