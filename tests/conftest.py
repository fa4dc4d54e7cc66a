"""What holds for all tests: their options, the rule that in CI a skip is a failure, and that none leaves its
language to the next."""

import os
import sys
from pathlib import Path

import pytest
from django.conf import settings
from django.db import connection
from django.test import TransactionTestCase
from django.utils import translation

from tests.support.servers import Server


def pytest_addoption(parser: pytest.Parser) -> None:
    group = parser.getgroup("k8sarch")
    group.addoption("--rewrite", action="store_true", help="write into stories what was seen")
    group.addoption("--picture", action="store_true", help="write the README's picture, docs/sandbox.png")
    group.addoption(
        "--screenshots", action="store_true", help="keep pictures of pages in tests/browser/screenshots/"
    )
    group.addoption("--kills", type=int, default=None, help="how often the server is killed (default: few)")
    group.addoption("--seeds", type=int, default=None, help="how many seeds the swarm plays (default: few)")
    group.addoption("--first-seed", type=int, default=1, help="the first of these seeds (default: 1)")
    group.addoption(
        "--minutes",
        type=int,
        default=15,
        help="how many virtual minutes a storm of the swarm lasts (default: 15)",
    )


def pytest_ignore_collect(collection_path: Path) -> bool | None:
    """Some tests make sense only with `manage.py test --postgresql`."""
    return True if collection_path.name == "postgresql" and not settings.HAS_HOMES else None


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Mark the tests that need a browser or a server. `manage.py test --fast` leaves them out.

    They come first, so that no long file is left for a single process at the end.
    """
    for item in items:
        if "browser" in item.path.parts:
            item.add_marker(pytest.mark.browser)
        elif Server in vars(item.module).values():
            item.add_marker(pytest.mark.server)
    items.sort(key=place_of)


def place_of(item: pytest.Item) -> int:
    """Whether a test runs early (0), later (1) or last (2)."""
    if item.get_closest_marker("browser"):
        return 1  # these share a server as long as they follow one another
    return 0 if item.get_closest_marker("server") or item.get_closest_marker("slow") else 2


def as_failure(report: pytest.TestReport | pytest.CollectReport) -> None:
    """Turn a skipped report into a failed one where CI runs; an expected failure (xfail) stays what it is."""
    if os.environ.get("CI") != "true" or not report.skipped or hasattr(report, "wasxfail"):
        return
    reason = report.longrepr[2] if isinstance(report.longrepr, tuple) else report.longrepr
    report.outcome = "failed"
    report.longrepr = f"{report.nodeid}: {reason} (in CI a skip is a failure)"


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item, call):
    report = yield
    as_failure(report)
    return report


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(collector):
    report = yield
    as_failure(report)
    return report


FILLED_BY_DJANGO = {"django_content_type", "auth_permission"}


def empty_tables(_test_case: TransactionTestCase) -> None:
    names = connection.introspection.django_table_names(only_existing=True)
    tables = [name for name in names if name not in FILLED_BY_DJANGO]
    # Django would use TRUNCATE on PostgreSQL, which makes new files for every table and index.
    connection.ops.execute_sql_flush([f"DELETE FROM {connection.ops.quote_name(name)}" for name in tables])


@pytest.fixture(scope="session")
def django_db_setup(django_db_setup):
    """Keep content types and permissions. Django fills them again after each test with transactions, which
    takes 75 ms."""
    with pytest.MonkeyPatch.context() as patched:
        patched.setattr(TransactionTestCase, "_fixture_teardown", empty_tables)
        yield


@pytest.fixture(autouse=True)
def own_language():
    """A page leaves its language behind in the thread that made it."""
    yield
    translation.deactivate()


@pytest.fixture(autouse=True)
def own_clusters():
    """Clusters that a test leaves open would go on computing in those after it."""
    yield
    if "k8sarch.sandbox.engine.host" in sys.modules:
        host = sys.modules["k8sarch.sandbox.engine.host"].host
        for sandbox_id in list(host.worker.sandboxes):
            host.forget_parts(sandbox_id)
            host.dismantle(host.worker.close(sandbox_id))
        for sandbox_id in list(host.preloaded):
            host.drop_preloaded(sandbox_id)


@pytest.fixture
def german(settings):
    """A site that also has German, for browsers that ask for it."""
    settings.LANGUAGES = [("en", "English"), ("de", "Deutsch")]
