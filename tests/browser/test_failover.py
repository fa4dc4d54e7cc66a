"""The server of a class is killed while a learner, the instructor and an operator have pages open."""

from collections.abc import Callable, Iterator
from types import SimpleNamespace

import pytest
from playwright.sync_api import Page, expect

from tests.browser.people import join, sign_in
from tests.browser.stage import LESSON, WITHOUT_POWER, Stage
from tests.browser.test_sandbox import open_new
from tests.support.servers import fill
from tests.support.shared_site import SharedSite

pytestmark = pytest.mark.needs("PostgreSQL", "Redis")


@pytest.fixture
def two_servers(tmp_path_factory: pytest.TempPathFactory) -> Iterator[SharedSite]:
    static = tmp_path_factory.mktemp("static")
    fill(static)
    with SharedSite(tmp_path_factory.mktemp("site"), 2, static=static) as site:
        for server in site.servers:
            server.start()
        yield site


def test_pages_continue_without_a_reload_after_failover(
    two_servers: SharedSite, new_page: Callable[..., Page], take_pictures: Callable[..., None]
):
    (owner, router), demo = two_servers.servers, two_servers.demo
    two_servers.postgresql.rows("update auth_user set is_staff = true")
    two_servers.place("class/1", owner)
    site = SimpleNamespace(
        address=router.address,
        join_code=lambda: demo["join_code"],
        login=lambda: (demo["instructor"], demo["password"]),
    )
    learner, instructor = new_page(), new_page()
    join(learner, site, "Iris")
    learner.goto(site.address)
    stage = Stage(learner).wait_until_live()
    stage.send(do="inject", fault="power_off", machine="worker-2")
    expect(stage.thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)
    sign_in(instructor, site)
    operator = instructor.context.new_page()
    operator.goto(f"{site.address}/operators/")
    expect(instructor.locator("#wall")).to_contain_text("Iris")
    lesson, sandbox = learner.context.new_page(), learner.context.new_page()
    lesson.goto(site.address + LESSON)
    open_new(sandbox, site)
    pages = {"lesson": lesson, "sandbox": sandbox, "console": instructor}
    for page in pages.values():
        expect(page.locator(".served-by")).to_have_text(f"Served by {owner.name}")
    instructor.evaluate("window.isFirstLoad = true")
    notice, banner = (
        instructor.locator("[data-connection-state]"),
        stage.root.locator("[data-part=connection]"),
    )

    owner.stop()

    expect(notice).to_contain_text("Connection lost")
    expect(operator.locator("main")).to_contain_text(f"was on {owner.name}")
    take_pictures(operator, "operators-after-a-kill")
    expect(notice).to_be_empty()
    expect(banner).not_to_contain_text("The picture shows")
    stage.send(do="inject", fault="power_off", machine="worker-3")
    for machine in ("worker-2", "worker-3"):
        expect(stage.thing(f"machines/{machine}")).to_have_accessible_name(WITHOUT_POWER)
    assert instructor.evaluate("window.isFirstLoad")
    for name, page in pages.items():
        expect(page.locator(".served-by")).to_have_text(f"Served by {router.name}")
        page.locator(".served-by").scroll_into_view_if_needed()
        take_pictures(page, f"served-by-{name}", phone_at=".served-by")
