"""The operators' page follows a server's death. The test plays the other processes by writing their rows."""

import sqlite3
from collections.abc import Callable, Iterator
from contextlib import closing

import pytest
from playwright.sync_api import expect

from k8sarch.cli import backup
from tests.browser.axe import axe_violations
from tests.browser.conftest import PHONE
from tests.support.servers import Server

pytestmark = pytest.mark.browser

TWO_SERVERS = """
    INSERT INTO sharding_process (id, name, address, release, expires_at, is_leaving, sockets, proxied, cpu)
    SELECT lower(hex(randomblob(16))), column1, column1, 'abc', datetime('now', '+1 day'), 0, 0, 0, 0
    FROM (VALUES ('one'), ('<i>two'));
"""
CLASS_GOES_TO = """
    REPLACE INTO sharding_shard (key, process_id) SELECT 'class/{}', id FROM sharding_process WHERE name = '{}';
"""


@pytest.fixture
def write(site: Server) -> Iterator[Callable[[str], object]]:
    """Runs SQL in the site's database. During the test, every account is an operator."""
    with closing(sqlite3.connect(site.data / backup.DATABASE, timeout=20)) as database:
        database.executescript("UPDATE auth_user SET is_staff = 1")
        yield lambda sql: database.executescript(f"BEGIN IMMEDIATE; {sql}; COMMIT")
        database.executescript(
            "UPDATE auth_user SET is_staff = 0; DELETE FROM sharding_shard; DELETE FROM sharding_process"
        )


def test_page_shows_a_class_moving_from_a_dead_server(site: Server, classroom, write, take_pictures):
    classroom.open_lesson()
    page, class_id = classroom.console, classroom.address.split("/")[-2]
    page.goto(f"{site.address}/operators/")
    summary, text = page.locator("[data-summary]"), page.locator("[data-text]")
    expect(summary).to_have_text("1 server is ready.")
    expect(page.locator("[data-class]").first).to_be_visible()
    take_pictures(page, "operators-sqlite")

    write(TWO_SERVERS + CLASS_GOES_TO.format(class_id, "one"))
    page.reload()
    one, two = page.locator("[data-process='one']"), page.locator("[data-process='<i>two']")
    expect(one.locator("[data-class]")).to_have_count(1)

    page.route("**/operators/state/", lambda route: route.abort())
    expect(summary).to_contain_text("Connection lost.")
    write("UPDATE sharding_process SET expires_at = datetime('now') WHERE name = 'one'")
    page.unroute("**/operators/state/")
    expect(summary).to_have_text("1 server is ready. one: heartbeat late.")
    expect(one.locator("[data-class].is-unknown")).to_have_count(1)

    write(CLASS_GOES_TO.format(class_id, "<i>two") + "DELETE FROM sharding_process WHERE name = 'one'")
    expect(one.locator(".host.lost")).to_contain_text("dead")
    expect(two.locator("[data-class]")).to_contain_text("was on one")
    take_pictures(page, "operators-moved")
    page.get_by_text("The picture as text").click()
    expect(text.locator("section", has_text="<i>two, Ready")).to_contain_text("An hour, ")

    page.set_viewport_size(PHONE)
    assert page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]
    assert axe_violations(page) == []
