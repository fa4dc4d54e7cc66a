"""The class bar: gathering, locking, questions and raised hands."""

from playwright.sync_api import Page, expect

from tests.browser.conftest import PHONE, DelayedResponses
from tests.browser.stage import LESSON, box_of


def pace(console: Page, words: str) -> None:
    button = console.locator("#head-pace").get_by_role("button", name=words)
    button.click()
    expect(button).to_have_attribute("aria-pressed", "true")


def hand_out(console: Page, kind: str, button: str, **fields: str) -> None:
    form = console.locator(".offer-form", has=console.locator("summary", has_text=kind))
    if form.get_attribute("open") is None:
        form.locator("summary").click()
    for name, value in fields.items():
        form.locator(f"[name={name}]").fill(value)
    form.get_by_role("button", name=button).click()
    expect(form.locator("[name=message]")).to_have_value("")


def test_gathering_redirects_each_page_to_the_lesson_once(classroom, site):
    console = classroom.open_console()
    amara = classroom.add_learner()
    amara.goto(f"{site.address}/sandboxes/")
    expect(amara.locator("#class-bar-pace")).to_contain_text(
        "Your class is at 6.1 Node failure and pod eviction"
    )

    pace(console, "Gather here")
    amara.wait_for_url(f"**{LESSON}")
    expect(amara.locator("#class-bar-pace")).to_contain_text("Your instructor brought the class here.")

    amara.goto(f"{site.address}/lessons/")
    expect(amara.locator("#class-bar-pace")).to_contain_text(
        "Your class is gathered at 6.1 Node failure and pod eviction"
    )
    expect(amara).to_have_url(f"{site.address}/lessons/")


def test_locked_class_disables_the_learners_playback_controls(classroom):
    console = classroom.open_console()
    stage = classroom.open_lesson("Locked")
    amara = stage.page

    pace(console, "Locked to me")
    expect(amara.locator("[data-live]")).to_have_text("Your instructor has the clock")
    expect(amara.locator("[data-act='pause']")).to_be_disabled()
    expect(amara.get_by_role("slider", name="Timeline")).to_be_disabled()
    console.get_by_role("button", name="Pause all").click()
    expect(amara.locator("[data-act='play']")).to_be_disabled()
    stage.thing("machines/worker-1").press("Space")
    expect(amara.locator("[data-part='toast']")).to_contain_text("Your instructor controls the clock.")
    stood = stage.now
    console.get_by_role("button", name="Resume").click()
    stage.wait_for_time(stood + 2)

    pace(console, "Work freely")
    stage.play()  # the clock of a lesson stands until its first command


def test_late_response_does_not_overwrite_a_newer_socket_update(classroom, site):
    console = classroom.open_console()
    amara = classroom.add_learner()
    amara.goto(f"{site.address}/lessons/")
    hand_out(
        console, "A question", "Ask the class", message="Who binds?", choices="The kubelet\n*The scheduler"
    )
    amara.route("**/class/offers/**", answer := DelayedResponses(amara))
    amara.locator("#class-bar-offer").get_by_label("The kubelet").check()
    amara.get_by_role("button", name="Answer").click()
    expect(amara.locator("#class-bar-offer")).to_contain_text("You answered: The kubelet")
    expect(amara.locator(".answer-bars")).to_have_count(0)
    console.route("**/reveal/", revealed := DelayedResponses(console))
    console.locator("#offers-list").get_by_role("button", name="Reveal on all screens").click()
    expect(console.locator("#offers-list").get_by_role("button", name="Reveal on all screens")).to_have_count(
        0
    )
    expect(amara.locator("#class-bar-offer .is-right")).to_contain_text("The scheduler")

    answer.release()
    revealed.release()

    amara.locator("#class-bar-offer").get_by_role("button", name="Close").click()
    expect(amara.locator("#class-bar-offer")).to_be_hidden()


def test_class_bar_collapses_to_one_row_on_a_phone(classroom):
    console = classroom.open_console()
    stage = classroom.open_lesson("Folded", viewport=PHONE)
    amara = stage.page
    bar, opener = amara.locator("#class-bar"), amara.locator("#class-bar-opener")
    expect(opener).to_be_hidden()

    stage.send(do="pause")
    pace(console, "Gather here")
    expect(amara.locator("#class-bar-pace")).to_be_visible()
    amara.locator("#raise-hand summary").click()
    amara.get_by_role("button", name="Raise hand").click()
    expect(opener).to_have_text("1 more")
    expect(amara.locator("#class-bar-pace")).to_be_visible()
    expect(amara.locator("#class-bar-hand")).to_be_hidden()
    assert box_of(bar)["height"] < 50

    opener.click()
    expect(amara.get_by_role("button", name="Lower hand")).to_be_visible()
    opener.click()
    hand_out(console, "A hint", "Send", message="Look at the leases.")
    expect(amara.locator("#class-bar-offer")).to_be_visible()
    expect(amara.locator("#class-bar-pace")).to_be_hidden()
    expect(opener).to_have_text("2 more")
    amara.get_by_role("button", name="Got it").click()
    expect(amara.locator("#class-bar-pace")).to_be_visible()
    opener.click()
    amara.get_by_role("button", name="Lower hand").click()
    pace(console, "Work freely")
    expect(opener).to_be_hidden()
