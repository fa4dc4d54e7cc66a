"""Rehearsals on a real server: simulated learners use its pages and sockets."""

import asyncio
import os
import subprocess
import sys

import pytest
from django.utils.html import strip_tags

from courses import catalogue
from courses.rehearsal.browser import Browser
from courses.rehearsal.person import Person
from courses.rehearsal.temperaments import TEMPERAMENTS, finish
from courses.rehearsal.views import DEMO_COUNTS
from tests.support.sampling import sample
from tests.support.servers import ROOT, Server
from tests.support.timeouts import TIMEOUT

CLASS = "/teach/classes/1/"
THINKING = 0.02  # of a person's thinking time


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    served = Server(tmp_path_factory.mktemp("rehearsal")).start()
    yield served
    served.stop()


async def console_shows(browser, *texts):
    """The console, once it shows all of these."""
    async with asyncio.timeout(TIMEOUT):
        while True:
            page = (await browser.get(f"{CLASS}live/")).text
            if all(text in page for text in texts):
                return page
            await asyncio.sleep(0.5)


def lesson(number):
    return catalogue.read(catalogue.CONTENT).numbered(number)


@pytest.mark.parametrize("number", sample(["0.1", "6.1", "4.1", "5.1"], every=4))
async def test_a_careful_person_predicts_carries_out_the_task_and_answers(server, number):
    person = Person(server.address, f"Carla {number}", lesson(number), seed=1, patience=THINKING)
    await person.join(server.join_code())
    await person.open()

    await TEMPERAMENTS["careful"](person)
    await finish(person)

    assert person.is_passed
    page = (await person.browser.get(person.path)).text
    await person.close()
    assert page.count("is-earned") == 3


async def test_a_hasty_person_acts_first_so_that_no_prediction_counts_and_a_stuck_one_raises_a_hand(server):
    hasty = Person(server.address, "Hal", lesson("6.1"), seed=2, patience=THINKING)
    stuck = Person(server.address, "Sven", lesson("6.1"), seed=3, patience=THINKING)
    for person in (hasty, stuck):
        await person.join(server.join_code())
        await person.open()

    await TEMPERAMENTS["hasty"](hasty)
    await TEMPERAMENTS["stuck"](stuck)

    hers = (await hasty.browser.get(hasty.path)).text
    his = (await stuck.browser.get(stuck.path)).text
    await hasty.close()
    await stuck.close()
    assert "It is too late to predict" in hers
    assert "Your hand is raised" in his


async def test_demo_has_simulated_learners_who_follow_and_predict_until_its_end(server):
    browser = Browser(server.address)
    name, password = server.login()
    await browser.get("/sign-in/")
    await browser.post("/sign-in/", {"username": name, "password": password})

    await browser.post(f"{CLASS}live/demo/", {})
    count = sum(DEMO_COUNTS.values())
    await console_shows(browser, f"{count} learners are simulated", f"{count} answered.")
    ended = await browser.post(f"{CLASS}live/end/", {})
    await browser.close()

    assert "Begin a live class" in ended.text and "are simulated" not in ended.text


def test_the_command_finds_the_running_site(server):
    ended = subprocess.run(
        [sys.executable, "manage.py", "rehearse", server.join_code(), "--hasty", "1", "--minutes", "0.001"],
        cwd=ROOT,
        env={
            **os.environ,
            "K8SARCH_DATA": str(server.data),
            "K8SARCH_NO_VENV": "1",
            "DJANGO_SETTINGS_MODULE": "k8sarch.settings",
        },
        capture_output=True,
        text=True,
    )

    assert ended.returncode == 0 and not ended.stderr, ended.stderr
    assert "1 simulated learners are joining" in ended.stdout


@pytest.mark.parametrize("number", sample(["1.0", "1.1", "3.1", "0.6"], every=2))
async def test_a_person_finishes_lessons_of_other_forms(number, server):
    person = Person(server.address, "Olga", lesson(number), seed=1, patience=THINKING)
    await person.open()

    await TEMPERAMENTS["careful"](person)
    await finish(person)

    page = (await person.browser.get(f"{person.path}strip/")).text
    await person.close()
    assert "Lesson complete" in page, " ".join(strip_tags(page).split())
