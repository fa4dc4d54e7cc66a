"""The main scenario: a learner cuts a worker's power, watches the recovery and asks why. The instructor sees
it.
"""

import re

from playwright.sync_api import expect

from tests.browser.axe import axe_violations
from tests.browser.lessons import CAUSES, Lesson
from tests.browser.stage import LESSON, WITHOUT_POWER

GRACE = (40, 62)  # seconds from the cut to Ready=Unknown: 50 s after the last news, checked every 5 s
TOLERATION = 300


def test_worker_dies_and_its_pods_are_replaced(site, classroom, take_pictures):
    learner, instructor = classroom.add_learner("Headline Amara"), classroom.open_console()
    tile = instructor.locator(".tile", has_text="Headline Amara")

    lesson = Lesson(learner, site, LESSON).wait_until_live()
    stage, step = lesson.stage, lesson.step
    caption = stage.root.locator("[data-part='turning']")
    expect(tile).to_contain_text("Predict")
    lesson.press("Start")
    expect(step.locator("input:invalid"), "the page makes no guess of its own").to_be_visible()
    lesson.predict(350)
    expect(tile).to_contain_text("Act")
    cut, before = stage.now, stage.pods_on("worker-2")
    assert before
    take_pictures(learner, "lesson-before")

    lesson.press("Cut the power")
    expect(stage.thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)
    lesson.press("Let time pass")
    expect(stage.belief("worker-2")).to_have_attribute("data-ready", "True")
    expect(stage.root.locator("[data-part='counter']")).to_contain_text("got an error")
    expect(stage.root.locator("[data-part=timeline]")).to_contain_text("you said 5 min 50 s")
    others = set(stage.pods) - before

    lesson.press("Let time pass")
    expect(caption).to_contain_text("Unknown")
    expect(stage.belief("worker-2")).to_have_attribute("data-ready", "Unknown")
    unknown = stage.now
    assert GRACE[0] <= unknown - cut <= GRACE[1]
    step.get_by_role("button", name="kubectl get nodes").click()
    expect(lesson.terminal.locator("mark")).to_have_text(re.compile("worker-2 +NotReady"))
    assert axe_violations(learner) == []
    take_pictures(learner, "lesson-unknown")

    while stage.now < unknown + TOLERATION:
        assert set(stage.pods) == before | others, "nothing is replaced before its toleration ends"
        lesson.press()
    lesson.go_to("part-4")
    assert {stage.pods[pod] for pod in before} == {"ending"}
    new = sorted(set(stage.pods) - before - others)
    assert len(new) == len(before)
    assert not set(new) & stage.pods_on("worker-2")

    lesson.go_to("result")
    expect(step.locator(".headline")).to_contain_text(
        re.compile(r"5\smin \d+\ss\.\s+You said\s+5\smin 50\ss")
    )
    expect(stage.thing("machines/worker-2")).to_have_accessible_name(
        WITHOUT_POWER
    )  # the moment that decided it
    stage.thing(new[0]).click()
    expect(stage.because.last).to_contain_text("You cut the power of worker-2")
    expect(stage.because.last).to_be_visible()
    take_pictures(learner, "lesson-because")

    lesson.go_to("cards")
    lesson.put_in_order(CAUSES)
    lesson.press("Check")
    lesson.go_to("Lesson complete")
    assert lesson.marks() == {"predicted", "experiment checked", "explained"}
    expect(tile.locator(".tile-step")).to_contain_text("Done")
    take_pictures(instructor, "class", phone_at="#wall")
