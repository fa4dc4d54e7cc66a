"""The tabs of the drawer: YAML, revisions, watch streams, the Raft log and events."""

import re

import pytest
from playwright.sync_api import Locator, expect

from tests.browser.sandboxes import open_new
from tests.browser.stage import Stage

pytestmark = pytest.mark.browser


def open_tab(stage: Stage, tab: str) -> Locator:
    """Open a tab of the drawer, and wait for what stands in it."""
    stage.open_tab(tab)
    drawer = stage.root.locator("[data-part='drawer']")
    expect(drawer).to_be_visible()
    return drawer


def test_yaml_and_revisions_follow_the_selection(site, page):
    stage = open_new(page, site)
    pod = sorted(stage.pods_on("worker-1") or stage.pods_on("worker-3"))[0]
    drawer = open_tab(stage, "yaml")
    stage.thing(pod).click()
    expect(drawer.locator("[data-yaml]")).to_contain_text(f"name: {pod.rpartition('/')[2]}")
    expect(drawer.locator("[data-yaml] .key", has_text="nodeName")).to_have_count(1)

    open_tab(stage, "revisions")
    newest = drawer.locator(".revisions > li").first
    before = newest.locator("b").inner_text()
    labeled = stage.type(f"kubectl label pod {pod.rpartition('/')[2]} tier=gold -n shop")
    expect(labeled).to_contain_text("labeled")
    open_tab(stage, "revisions")
    expect(newest.locator("b")).not_to_have_text(before)
    expect(newest).to_contain_text("changed by kubectl")
    expect(newest.locator(".path", has_text="metadata.labels.tier")).to_have_count(1)
    expect(newest.locator("ins")).to_have_text(["+ gold"])
    newest.get_by_role("button", name="why").click()
    expect(stage.root.locator("[data-part='because']")).to_contain_text("kubectl label pod")


@pytest.mark.exhaustive
def test_isolated_watcher_shows_its_missed_events(site, page):
    stage = open_new(page, site)
    pod = sorted(pod for pod in stage.pods_on("worker-2") if "/api-" in pod)[0]
    stage.inject("isolate", "worker-2")
    expect(stage.type(f"kubectl delete pod {pod.rpartition('/')[2]} -n shop")).to_contain_text("deleted")
    drawer = open_tab(stage, "watch")
    page.get_by_label("Watcher").select_option("watchers/worker-2/kubelet/pods")
    expect(drawer.locator(".late li").first).to_be_visible()
    expect(drawer).to_contain_text(re.compile(r"has seen rev \d+, newest is \d+"))
    page.get_by_label("Watcher").select_option("watchers/worker-1/kubelet/pods")
    expect(drawer).to_contain_text("has seen rev")
    expect(drawer.locator(".late")).to_have_count(0)


def test_raft_log_shows_the_chosen_member_and_pages(site, page):
    stage = open_new(page, site)
    stage.pause()  # new entries would shift the pages
    drawer = open_tab(stage, "raft")
    expect(drawer.locator("tbody tr").first).to_contain_text(re.compile("put|empty|delete"))
    page.get_by_label("Member").select_option("components/cp-3/etcd")
    expect(drawer).to_contain_text("Raft log of etcd on cp-3")
    indexes = [int(text) for text in drawer.locator("td.index").all_inner_texts()]
    assert indexes == sorted(indexes, reverse=True)
    oldest = indexes[-1]
    drawer.get_by_role("button", name="Older entries").click()
    expect(drawer.locator("td.index").first).to_have_text(str(oldest - 1))
    drawer.get_by_role("button", name="Newest").click()
    expect(drawer.locator("td.index").first).not_to_have_text(str(oldest - 1))


def test_events_are_filtered_by_text(site, page):
    stage = open_new(page, site)
    stage.inject("power_off", "worker-2")
    drawer = open_tab(stage, "events")
    page.get_by_label("Filter").fill("you")
    expect(drawer.locator(".events li").first).to_contain_text("You cut the power of worker-2")
    expect(drawer.locator(".events li", has_not_text="you")).to_have_count(0)
    page.get_by_label("Filter").fill("nothing like it")
    expect(drawer.locator(".events li")).to_have_count(0)
    expect(drawer).to_contain_text(re.compile(r"0 of \d+ events"))
