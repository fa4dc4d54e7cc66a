"""A person asks why something happened, and looks at objects, events, timers and messages."""

import re

from playwright.sync_api import Locator, expect

from k8sarch.explain.components.sequence import PEERS_MAX
from tests.browser.sandboxes import CUT_AT, open_after_power_cut, open_tape
from tests.browser.stage import Stage

COMMAND = "You cut the power of worker-2"


def test_causes_lead_from_a_pod_back_to_the_command(site, page):
    stage = open_after_power_cut(page, site)
    panel = stage.part("because")

    read_the_effects_of_the_command(stage, panel)
    toggle_the_effects_by_keyboard(stage, panel)
    read_the_causes_of_a_pod(stage, panel)
    open_and_close_the_evidence(panel)
    follow_a_link_and_return(stage, panel)

    panel.locator("[data-undo]").click()
    stage.expect_on("worker-2")
    assert stage.now <= CUT_AT


def read_the_effects_of_the_command(stage: Stage, panel: Locator) -> None:
    stage.ask_why("machines/worker-2")
    expect(panel.get_by_role("status")).to_contain_text("Why is worker-2 without power?")
    expect(panel.get_by_role("status")).to_contain_text(f"The first cause: {COMMAND}")
    panel.locator("[data-caused]").click()
    total, tree = panel.locator("[data-caused-total]"), panel.locator("[data-tree]")
    expect(total).to_contain_text("changes so far")
    assert int(total.get_attribute("data-caused-total")) > 50
    expect(tree.locator("> li > .sentence")).to_contain_text(COMMAND)
    expect(tree).to_contain_text("requests failed")
    tree.locator(".sentence", has_text="Node worker-2 became Ready=Unknown").first.click()
    expect(stage.because.first).to_contain_text("Node worker-2 became Ready=Unknown")
    expect(stage.because.last).to_contain_text(COMMAND)


def toggle_the_effects_by_keyboard(stage: Stage, panel: Locator) -> None:
    stage.machine("worker-2").press("Shift+B")
    expect(panel.locator("[data-tree]")).to_contain_text("worker-2 lost its power")
    stage.machine("worker-2").press("Shift+B")
    expect(panel.locator("[data-tree]")).to_have_count(0)
    expect(stage.because.last).to_contain_text(COMMAND)


def read_the_causes_of_a_pod(stage: Stage, panel: Locator) -> None:
    stage.ask_why(min(stage.pods_on("worker-2")))
    expect(stage.because.last).to_contain_text(COMMAND)
    expect(panel).to_contain_text("The smallest thing that a cluster runs")
    expect(panel.locator("[data-state]")).to_contain_text("worker-2 has no power")
    panel.locator("[data-waiting]").click()
    expect(panel.locator("[data-delay]")).to_contain_text("in case the node comes back")
    panel.locator("[data-act='all-causes']").click()
    expect(panel.locator("[data-evidence]").first).to_be_visible()
    sentences = stage.because.locator(".message-text").all_inner_texts()
    assert "50\xa0s of grace ended with no news of worker-2" in sentences
    assert "The kubelet of worker-2 stopped: the machine lost its power" in sentences


def open_and_close_the_evidence(panel: Locator) -> None:
    opener = panel.locator("[data-evidence]").first
    expect(opener).to_have_attribute("aria-expanded", "false")
    opener.press("Enter")
    expect(opener).to_have_attribute("aria-expanded", "true")
    expect(panel.locator("[data-table='round'] tbody tr").first).to_contain_text("term")
    opener.click()
    expect(panel.locator("[data-behind]")).to_have_count(0)


def follow_a_link_and_return(stage: Stage, panel: Locator) -> None:
    panel.locator("[data-link]", has_text="50 s of grace ended").first.click()
    expect(panel.locator("[data-because-title]")).to_have_text("Why did this happen?")
    expect(stage.because.first).to_contain_text("50 s of grace ended")
    panel.locator("[data-act='back']").click()
    expect(panel.locator("[data-because-title]")).to_contain_text("on worker-2?")


def test_events_and_timers_say_what_happened_and_what_comes_next(site, page):
    stage = open_after_power_cut(page, site)

    filter_the_events(stage)
    unfold_the_routine_timers(stage)
    run_to_the_eviction(stage)


def filter_the_events(stage: Stage) -> None:
    stage.open_tab("events")
    events = stage.part("drawer").locator(".events li")
    stage.page.get_by_label("Filter").fill("you")
    expect(events.first).to_contain_text(COMMAND)
    expect(events.filter(has_not_text="you")).to_have_count(0)
    stage.page.get_by_label("Filter").fill("nothing like it")
    expect(events).to_have_count(0)
    expect(stage.part("drawer")).to_contain_text(re.compile(r"0 of \d+ events"))


def unfold_the_routine_timers(stage: Stage) -> None:
    stage.open_tab("timers")
    timers = stage.part("timers")
    stage.press("unfold-timers")
    expect(timers.locator(".wheels [data-timer]").nth(30)).to_be_attached()
    expect(timers).to_contain_text("Then, with no news, worker-1 becomes Unknown.")
    assert all(text.startswith(("Then ", "Then, ")) for text in timers.locator(".then").all_inner_texts())
    stage.press("unfold-timers")
    expect(timers.locator(".wheels")).to_have_count(0)


def run_to_the_eviction(stage: Stage) -> None:
    eviction = stage.part("timers").locator(".tied", has_text="Then taint eviction deletes").first
    button = eviction.locator("[data-act^='timer-end:']")
    due = int(button.get_attribute("data-act").split(":")[1]) / 1e6
    button.click()
    stage.wait_for_time(due)
    assert stage.now < due + 1


def test_pod_shows_its_owners_yaml_and_revisions(site, page):
    stage = open_tape(page, site, {}, until=40)
    pod = min(pod for pod in stage.pods if "/web-" in pod)

    follow_the_owner_graph_to_a_node(stage, pod)
    read_the_yaml(stage, pod)
    find_a_change_in_the_revisions(stage, pod)


def follow_the_owner_graph_to_a_node(stage: Stage, pod: str) -> None:
    stage.ask_why(pod)
    stage.press(f"graph:{pod}")
    dialog = stage.page.get_by_role("dialog")
    expect(dialog.locator(".owners svg")).to_contain_text("Deployment, 3 of 3 ready")
    expect(dialog.get_by_role("link", name="Download as SVG")).to_be_visible()
    dialog.locator("a[href*='#see=nodes/']").first.click()
    expect(dialog).to_have_count(0)
    expect(stage.root.locator("[data-because-title]")).to_contain_text("worker-")


def read_the_yaml(stage: Stage, pod: str) -> None:
    stage.open_tab("yaml")
    stage.thing(pod).click()
    yaml = stage.part("drawer").locator("[data-yaml]")
    expect(yaml).to_contain_text(f"name: {pod.rpartition('/')[2]}")
    expect(yaml.locator(".key", has_text="nodeName")).to_have_count(1)


def find_a_change_in_the_revisions(stage: Stage, pod: str) -> None:
    stage.open_tab("revisions")
    newest = stage.part("drawer").locator(".revisions > li").first
    expect(newest).to_be_visible()
    stage.send(do="kubectl", id="", line=f"kubectl label pod {pod.rpartition('/')[2]} tier=gold -n shop")
    stage.stand_at(stage.now + 2)
    expect(newest).to_contain_text("changed by kubectl")
    expect(newest.locator(".path", has_text="metadata.labels.tier")).to_have_count(1)
    expect(newest.locator("ins")).to_have_text(["+ gold"])
    newest.get_by_role("button", name="why").click()
    expect(stage.part("because")).to_contain_text("kubectl label pod")


def test_arrow_opens_the_messages_of_a_component(site, page, take_pictures):
    stage = open_tape(page, site, {}, until=60)
    view = stage.part("depth")

    stage.click_arrow()
    expect(view).to_be_visible()
    close_and_reopen_by_the_history(stage, view)
    reach_a_message_by_keyboard(stage, view)
    choose_lifelines_and_kinds(stage, view)
    take_pictures(page, "messages")

    view.locator("[data-act='depth:map']").click()
    expect(view).to_be_hidden()
    expect(page.locator("ol.crumbs")).not_to_contain_text("api-server")


def close_and_reopen_by_the_history(stage: Stage, view: Locator) -> None:
    page, address = stage.page, stage.page.url.partition("#")[0]
    page.go_back()
    expect(view).to_be_hidden()
    assert page.url == address
    page.go_forward()
    expect(view).to_be_visible()
    view.press("Escape")
    expect(view).to_be_hidden()


def reach_a_message_by_keyboard(stage: Stage, view: Locator) -> None:
    page = stage.page
    stage.act("depth:messages:components/cp-1/api-server")
    expect(view).to_be_focused()
    expect(view.locator(".lines .chip")).to_have_count(1 + PEERS_MAX)
    expect(view.locator(".sequence .row").first).to_be_visible()
    for _ in range(40):
        page.keyboard.press("ArrowDown")
        if view.locator(".sequence .row:focus-within").count():
            return
    raise AssertionError("The arrow keys do not reach a message.")


def choose_lifelines_and_kinds(stage: Stage, view: Locator) -> None:
    expect(stage.page.locator("ol.crumbs")).to_contain_text("api-server")
    action = view.locator(".lines .chip").last.get_attribute("data-act")
    chip = view.locator(f".lines .chip[data-act='{action}']")
    chip.click()
    expect(chip).to_have_count(0)
    view.locator(".add summary").click()
    view.locator(".add [data-act='depth-line:workstation/kubectl']").click()
    expect(view.locator(".lifeline.box[data-see='components/workstation/kubectl']")).to_be_visible()
    view.locator("[data-act='depth-kind:watch']").click()
    expect(view.locator("[data-act='depth-kind:watch']")).to_have_attribute("aria-pressed", "false")
    expect(view.locator(".sequence .row.watch")).to_have_count(0)
