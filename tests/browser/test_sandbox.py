"""A person makes a sandbox, changes its machines and workloads, starts over and deletes it."""

from playwright.sync_api import Page, expect

from tests.browser.conftest import PHONE
from tests.browser.layout import resize
from tests.browser.sandboxes import open_after_power_cut, open_new
from tests.browser.stage import Stage
from tests.support.servers import Server

HEADER_ACTIONS = ("moment", "add", "recent", "keys", "print")


def test_sandbox_is_reset_changed_and_deleted(site, page):
    stage = open_after_power_cut(page, site, name="Shop", workers=2, zones=1)
    expect(page.locator(".crumbs [aria-current]")).to_have_text("Shop")

    start_over(stage)
    ask_for_one_more_pod(stage)
    look_inside_a_part_and_return(stage)
    add_and_remove_a_worker(stage)
    choose_the_dark_theme(page)
    delete_in_another_tab(stage, site, "Shop")


def start_over(stage: Stage) -> None:
    stage.ask_why("machines/worker-2")
    stage.press("start-over")
    stage.root.get_by_role("button", name="Delete all branches and start over?").click()
    stage.expect_on("worker-2")
    expect(stage.part("because")).to_contain_text("Select anything")


def ask_for_one_more_pod(stage: Stage) -> None:
    stage.expect_ready_pods(7)
    stage.scale_button("shop/api", 4).click()
    expect(stage.part("toast")).to_contain_text("kubectl scale deployment api --replicas=4 -n shop")
    expect(stage.thing("workloads/shop/api")).to_have_text("want 4 api")
    stage.expect_ready_pods(8)


def look_inside_a_part_and_return(stage: Stage) -> None:
    stage.ask_why("components/worker-1/kubelet")
    stage.part("because").get_by_role("button", name="Look inside").click()
    stage.wait_for_scene("node")
    stage.page.keyboard.press("Escape")
    stage.wait_for_scene("cluster")


def add_and_remove_a_worker(stage: Stage) -> None:
    stage.page.locator(".head-menu > summary").click()
    stage.page.get_by_role("button", name="Add a worker").click()
    stage.expect_ready("worker-3")
    stage.menu("worker-3").locator("[data-act='remove-worker:worker-3']").click()
    expect(stage.machine("worker-3")).to_have_count(0)
    expect(stage.machine("worker-2")).to_be_visible()


def choose_the_dark_theme(page: Page) -> None:
    page.get_by_label("Menu", exact=True).first.click()
    for action in HEADER_ACTIONS:
        expect(page.locator(f".head [data-act='{action}']")).to_be_visible()
    expect(page.get_by_role("link", name="Course")).to_be_visible()
    page.get_by_role("button", name="Dark theme").click()
    expect(page.locator("html")).to_have_attribute("data-theme", "dark")


def delete_in_another_tab(stage: Stage, site: Server, name: str) -> None:
    other = stage.page.context.new_page()
    other.goto(f"{site.address}/sandboxes/")
    other.get_by_role("button", name=f"Delete {name}").click()
    expect(other.get_by_role("link", name=name)).to_have_count(0)
    expect(stage.part("connection")).to_contain_text("no longer exists")
    assert other.request.get(stage.page.url).status == 404


def test_largest_sandbox_without_the_shop_shows_all_machines_and_no_traffic(site, new_page):
    page = new_page(has_touch=True)
    stage = open_new(page, site, shop="", control_planes=5, workers=8, zones=3)

    expect(stage.workers).to_have_count(8)
    expect(stage.visitors).to_have_text("No visitors")
    expect(stage.part("ideas").locator("button")).to_have_count(2)
    expect(stage.moving_dots).to_have_count(0)
    assert not stage.pods
    cut_the_power_by_touch_on_a_phone(stage)
    stage.drawing.get_by_role("button", name="Show the 5 machines of the control plane").tap()
    expect(stage.machines).to_have_count(5 + 8)


def cut_the_power_by_touch_on_a_phone(stage: Stage) -> None:
    resize(stage.page, **PHONE)
    expect(stage.switch("worker-8")).to_be_in_viewport(ratio=1)
    stage.switch("worker-8").tap()
    stage.expect_off("worker-8")
    expect(stage.part("menu")).to_be_hidden()
