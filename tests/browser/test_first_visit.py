"""A visitor comes for the first time: to the home page, the first lesson, the sandbox or the map of the course."""

import re

from playwright.sync_api import Page, expect

from courses.catalogue.tour import TourStep, tour_of
from tests.browser.axe import axe_violations
from tests.browser.conftest import PHONE
from tests.browser.layout import find_overflow
from tests.browser.lessons import Lesson, find_lesson
from tests.browser.stage import LESSON, Picture, Stage
from tests.support.servers import Server

READING_TIME = 2500  # milliseconds for which a caption stays; see ideas.js
LAST_EVENT = "root => root.stage.turningPoint?.event"


def test_home_page_takes_a_guess_and_shows_the_recovery(site, page, take_pictures):
    page.goto(site.address)
    stage = Stage(page).wait_until_live()
    take_pictures(page, "home", phone_at="#stage")

    guess_and_cut_the_power(stage)
    watch_the_recovery(stage)
    take_pictures(page, "home-after")

    page.get_by_role("link", name="Start lesson 0.0").wait_for()
    page.get_by_role("link", name="Explore freely").click()
    Stage(page).wait_until_live().expect_off("worker-2")


def guess_and_cut_the_power(stage: Stage) -> None:
    expect(stage.root.locator("[data-clock]")).to_be_empty()
    stage.page.get_by_label("1 min").check()
    stage.page.get_by_role("button", name="Cut the power", exact=True).click()
    stage.expect_off("worker-2")
    assert stage.arrive() == "A visitor gets no answer: worker-2 is dead."
    expect(stage.part("timeline")).to_contain_text("errors")


def watch_the_recovery(stage: Stage) -> None:
    page = stage.page
    stage.run_to("now the cluster notices")
    stage.expect_belief("worker-2", "Unknown")
    expect(page.locator("[data-noticed]")).to_contain_text("now the cluster notices")
    stage.run_to("the shop is complete")
    expect(page.locator("[data-answer]")).to_have_text(re.compile(r"[56]\smin( \d+\ss)?\. You said 1\smin\."))
    expect(page.locator("[data-run]")).to_contain_text("s in case it comes back")


def test_first_lesson_grows_a_cluster_that_the_learner_rebuilds(site, page, take_pictures):
    lesson, steps = Lesson(page), tour_of(find_lesson("0.0")).steps
    picture = Picture(page.locator(".player-picture svg"))

    start_the_main_path_after_a_lost_request(page, site)
    expect(picture.workers).to_have_count(1)
    answer_the_first_question(lesson, picture)
    for step in steps[2:]:
        page.keyboard.press("ArrowRight")
        expect(lesson.step.locator("h2")).to_have_text(step.title)
    take_pictures(page, "tour-recall")
    name_the_components(page, picture, steps[-1])
    lesson.finish()

    assert lesson.marks() == {"experiment checked", "explained"}
    assert axe_violations(page) == []
    expect(lesson.button).to_contain_text("Start lesson")
    lesson.button.click()
    page.wait_for_url(f"**{find_lesson('0.1').url}*")


def start_the_main_path_after_a_lost_request(page: Page, site: Server) -> None:
    page.route("**/tour/", lambda route: route.abort(), times=1)
    page.goto(site.address)
    page.get_by_role("link", name="Start here: Architecture in 90 minutes").click()
    page.get_by_role("button", name="Try again").click()


def answer_the_first_question(lesson: Lesson, picture: Picture) -> None:
    page = lesson.page
    lesson.press("Start")
    lesson.press("Crash the container")
    expect(picture.visitors).to_have_attribute("data-visitors", "All visitors get an error")
    expect(lesson.button).to_have_text("Skip the question")
    page.get_by_label("A second container").check()
    expect(lesson.button).to_have_text("Add the kubelet")
    expect(page.get_by_text("That helps once")).to_be_visible()
    assert axe_violations(page) == []
    lesson.button.press("ArrowRight")
    expect(picture.root).to_contain_text("kubelet")
    page.keyboard.press("ArrowLeft")
    expect(picture.root).not_to_contain_text("kubelet")


def name_the_components(page: Page, picture: Picture, step: TourStep) -> None:
    """The first answer is wrong, so that component is asked for again at the end."""
    missed, *others = (component.name for component, _job in step.recall)
    for name in (others[0], missed, *others, missed):
        expect(picture.root).not_to_contain_text(missed)
        page.locator(".tour-names").get_by_role("button", name=name).dblclick()
    expect(picture.root).not_to_contain_text("?")


def test_first_click_opens_a_sandbox_and_the_second_plays_a_recovery(site, page):
    page.clock.install()
    page.goto(f"{site.address}/join/")

    page.get_by_role("link", name="Sandbox", exact=True).click()
    stage = Stage(page).wait_until_live()
    address = page.url
    assert page.locator(":is(a, button, summary):not(svg *):visible").count() <= 25
    stage.switch("worker-2").click()
    read_the_captions(stage)

    stage.expect_ready_pods(7)
    expect(stage.visitors).to_have_attribute("data-visitors", "All visitors get their page")
    read_and_close_the_ending(stage)
    assert page.request.get(f"{site.address}/sandbox/").url == address


def read_the_captions(stage: Stage) -> None:
    caption = stage.part("turning")
    expect(caption).to_be_visible()
    while stage.root.evaluate(LAST_EVENT) != "shop_complete":
        point = caption.get_attribute("data-point")
        stage.page.clock.fast_forward(READING_TIME)
        expect(caption).not_to_have_attribute("data-point", re.compile(f"^({point})?$"))


def read_and_close_the_ending(stage: Stage) -> None:
    page = stage.page
    size = stage.part("picture").bounding_box()
    page.clock.fast_forward(READING_TIME)
    card = page.get_by_role("region", name="Visitors are served again")
    expect(card).to_contain_text("5 min of waiting in case")
    expect(card.get_by_role("link")).to_have_attribute("href", LESSON)
    assert stage.part("picture").bounding_box() == size
    assert not axe_violations(page)

    card.get_by_role("link").press("Escape")
    expect(card).to_be_hidden()
    expect(stage.root).to_be_focused()


def test_map_leads_to_components_that_can_be_switched_off(site, new_page):
    page = new_page(viewport=PHONE)

    go_from_the_map_to_a_reference_by_keyboard(page, site)
    switch_off_the_api_server(page, site)
    use_the_cluster_of_another_component(page, site)
    find_the_api_server_still_off_and_start_over(page, site)


def go_from_the_map_to_a_reference_by_keyboard(page: Page, site: Server) -> None:
    page.goto(f"{site.address}/course/")
    page.get_by_role("button", name="Module 5 kubelet").press("Enter")
    lessons = page.get_by_role("dialog", name="kubelet")
    expect(lessons.get_by_role("link", name="Memory limits and OOMKilled")).to_be_in_viewport()
    assert axe_violations(page, ":popover-open, dialog[open]") == []
    lessons.get_by_role("link", name="Reference: kubelet").press("Enter")
    expect(page.get_by_role("heading", level=1)).to_have_text("kubelet")
    expect(page.get_by_role("switch")).to_be_enabled()
    assert axe_violations(page) + find_overflow(page) == []


def switch_off_the_api_server(page: Page, site: Server) -> None:
    page.goto(f"{site.address}/components/api-server/")
    page.get_by_role("switch").click()
    expect(page.get_by_role("switch")).to_be_checked()


def use_the_cluster_of_another_component(page: Page, site: Server) -> None:
    page.goto(f"{site.address}/components/scheduler/")
    run_the_command(page, "deployment.apps/web scaled")


def find_the_api_server_still_off_and_start_over(page: Page, site: Server) -> None:
    page.goto(f"{site.address}/components/api-server/")
    expect(page.get_by_role("switch")).to_be_checked()
    run_the_command(page, "the server")
    page.locator("[data-component]").get_by_role("button", name="Start over").click()
    expect(page.get_by_role("switch")).not_to_be_checked()
    run_the_command(page, "Running")


def run_the_command(page: Page, output: str) -> None:
    page.locator("[data-component]").get_by_role("button", name="Run").click()
    expect(page.locator("[data-component] [data-output]")).to_contain_text(output)
