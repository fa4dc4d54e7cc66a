"""The main scenario: a learner cuts a worker's power, watches the recovery and asks why. The instructor sees
it.
"""

import re

from playwright.sync_api import Page, expect

from tests.browser.axe import axe_violations
from tests.browser.people import join, sign_in
from tests.browser.stage import LESSON, WITHOUT_POWER, Stage, explain

GRACE = (40, 62)  # seconds from the cut to Ready=Unknown: 50 s after the last news, checked every 5 s
TOLERATION = 300


RIGHT = {"do-pods-move": "Its ReplicaSet created a new pod", "why-wait": "It cannot tell a dead machine"}


def answer(page: Page, quiz: str) -> None:
    """Answer a quiz rightly."""
    form = page.locator(f"#quiz-{quiz}")
    if form.get_attribute("open") is None:
        form.locator("summary").click()
    form.locator(".choice", has_text=RIGHT[quiz]).locator("input").check()
    form.get_by_role("button").click()
    expect(form.locator(".holds")).to_be_attached()


def test_worker_dies_and_its_pods_are_replaced(site, new_page, take_pictures):
    learner, instructor = new_page(), new_page()
    join(learner, site, "Headline Amara")
    sign_in(instructor, site)
    tile = instructor.locator(".tile", has_text="Headline Amara")

    learner.goto(site.address + LESSON)
    stage = Stage(learner).wait_until_live()
    expect(tile).to_contain_text("Predict")
    strip = learner.locator("#strip")
    expect(strip.locator("[data-scale] input:invalid"), "the page makes no guess of its own").to_be_visible()
    strip.locator("[data-scale] input").fill("350")
    expect(strip.locator("output")).to_have_text("350 s")
    learner.locator("#strip").get_by_text("New pods replace them").click()
    learner.get_by_role("button", name="Predict", exact=True).click()
    expect(learner.locator("#strip .pinned")).to_contain_text("5 min 50 s")
    expect(tile).to_contain_text("Act")
    visitors = stage.root.locator("[data-part='counter']")
    expect(visitors).to_contain_text("100 %")
    before = stage.pods_on("worker-2")
    assert before
    take_pictures(learner, "lesson-before")

    stage.root.locator("svg [data-invitation]").click()
    expect(stage.thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)
    expect(stage.belief("worker-2")).to_have_attribute("data-ready", "True")
    assert stage.arrive() == "A request waits for an answer that will not come."
    expect(visitors).to_contain_text("got an error")
    expect(stage.root.locator("[data-part=timeline]")).to_contain_text("you said 5 min 50 s")
    others = set(stage.pods) - before

    while "Unknown" not in stage.go_on():
        expect(stage.belief("worker-2")).to_have_attribute("data-ready", "True")
    expect(stage.belief("worker-2")).to_have_attribute("data-ready", "Unknown")
    cut = int(learner.locator("[data-happened] .you").get_attribute("data-go")) / 1e6
    unknown = stage.now
    assert GRACE[0] <= unknown - cut <= GRACE[1]
    expect(tile).to_contain_text("Act")
    take_pictures(learner, "lesson-unknown", phone_at="#stage")

    while "300 s are over" not in stage.go_on():
        assert set(stage.pods) == before | others, "nothing is replaced before its toleration ends"
    assert stage.now >= unknown + TOLERATION - 2
    assert stage.go_on() == "All replacements are ready."
    assert {stage.pods[pod] for pod in before} == {"ending"}
    both = re.compile(r"(5|6)\smin( \d+\ss)?\.\s+You said\s+5\smin 50\ss")
    expect(stage.root.locator("[data-part^=result]").first).to_contain_text(both)
    expect(strip.locator("[data-score=number] .headline")).to_contain_text(both)
    expect(strip.locator("[data-happened] button:not(.you) span").last).to_have_text(
        "All replacements are ready."
    )
    take_pictures(learner, "lesson-after", phone_at="#strip")

    new = sorted(set(stage.pods) - before - others)
    assert len(new) == len(before)
    assert not set(new) & stage.pods_on("worker-2")
    stage.power_on_after_the_long_wait()
    stage.thing(new[0]).click()
    expect(stage.because.last).to_contain_text("You cut the power of worker-2")
    expect(stage.because.last).to_be_visible()
    take_pictures(learner, "lesson-because", phone_at="#stage")

    stage.go_on_until("document.getElementById('strip').dataset.step === '4'")
    assert axe_violations(learner) == []
    explain(strip)
    for quiz in ("do-pods-move", "why-wait"):
        answer(learner, quiz)
    expect(learner.locator("#strip")).to_contain_text("Lesson complete")
    expect(learner.locator("#marks .is-earned")).to_have_text(
        ["predicted", "experiment checked", "explained"]
    )
    expect(tile).to_contain_text("all 5 steps")
    take_pictures(learner, "lesson-done", phone_at="#strip")
    take_pictures(instructor, "class", phone_at="#wall")
