"""The operators' page follows a server's death. The test plays the other processes by writing their rows."""

import re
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
    INSERT INTO sharding_process (id, name, address, release, expires_at, is_leaving, sockets, cpu)
    SELECT lower(hex(randomblob(16))), column1, column1, 'abc', datetime('now', '+1 day'), 0, 0, 0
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


@pytest.mark.exhaustive
def test_page_shows_a_class_moving_from_a_dead_server(site: Server, classroom, write, take_pictures):
    classroom.open_lesson()
    page, class_id = classroom.console, classroom.address.split("/")[-2]
    page.goto(f"{site.address}/operators/")
    expect(page.get_by_role("row").last).to_contain_text("Ready")
    take_pictures(page, "operators-sqlite")

    write(TWO_SERVERS + CLASS_GOES_TO.format(class_id, "one"))
    one, two = page.get_by_role("row", name=re.compile("^one")), page.get_by_role("row", name="<i>two")
    expect(one).to_contain_text("An hour")

    page.route("**/operators/state/", lambda route: route.abort())
    expect(page.get_by_text("Connection lost.")).to_be_visible()
    write("UPDATE sharding_process SET expires_at = datetime('now') WHERE name = 'one'")
    page.unroute("**/operators/state/")
    expect(one).to_contain_text("Heartbeat late")
    expect(page.get_by_text("Connection lost.")).to_be_hidden()
    take_pictures(page, "operators-late")

    write(CLASS_GOES_TO.format(class_id, "<i>two") + "DELETE FROM sharding_process WHERE name = 'one'")
    expect(two).to_contain_text("An hour")
    expect(one).to_have_count(0)

    page.set_viewport_size(PHONE)
    assert page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]
    assert axe_violations(page) == []
