"""Options, markers, order and fixtures of all tests. See also `support/plugin.py`."""

import gc
from collections.abc import Generator
from functools import partial, reduce
from ipaddress import ip_network
from pathlib import Path

import hypothesis
import pytest
from django.conf import settings
from django.utils import translation

from k8sarch.cli.test import SLOW_FOLDERS
from k8sarch.sandbox.engine.core.collector import GC_THRESHOLDS
from k8sarch.sandbox.engine.host.host import Host, host
from k8sarch.sandbox.engine.jobs.pool import jobs
from k8sarch.sandbox.storage.cache import cache
from k8sarch.sandbox.storage.folders import Folder
from k8sarch.site.admission import exam_writers
from tests.support import sampling
from tests.support.lms import Lms
from tests.support.servers import Server
from tests.support.shared_files import shared_migrations
from tests.support.teardown import database_teardown
from tests.support.timeouts import TIMEOUT

pytest_plugins = ["tests.support.plugin"]

TESTS = Path(__file__).parent
LONGEST_FILES = ("test_access.py", "test_axe.py", "test_lessons.py", "test_stories.py")


def pytest_addoption(parser: pytest.Parser) -> None:
    group = parser.getgroup("k8sarch")
    group.addoption("--rewrite", action="store_true", help="write into stories what was seen")
    group.addoption(
        "--screenshots", action="store_true", help="keep pictures of pages in tests/browser/screenshots/"
    )
    group.addoption("--exhaustive", action="store_true", help="run all cases instead of samples")
    group.addoption(
        "--sample-offset",
        type=int,
        default=sampling.OFFSET,
        help="the first case of each sample (default: see tests/support/sampling.py)",
    )
    group.addoption("--part", type=parse_part, help="2/6 runs the second of every six test files")
    group.addoption("--kills", type=int, default=None, help="how often the server is killed (default: few)")
    group.addoption("--seeds", type=int, default=None, help="how many seeds the swarm plays (default: few)")
    group.addoption("--first-seed", type=int, default=1, help="the first of these seeds (default: 1)")
    group.addoption(
        "--minutes",
        type=int,
        default=15,
        help="how many virtual minutes a storm of the swarm lasts (default: 15)",
    )


def parse_part(text: str) -> slice:
    """Turn "2/6" into the slice that takes the second of every six items."""
    number, count = map(int, text.split("/"))
    if not 1 <= number <= count:
        raise ValueError(text)
    return slice(number - 1, None, count)


@pytest.hookimpl(tryfirst=True)  # before the plugin of Hypothesis reads its seed
def pytest_configure(config: pytest.Config) -> None:
    """The offset is the seed of Hypothesis, except with --exhaustive, which tries new examples each time.
    Hypothesis never fails because the machine is busy."""
    sampling.is_exhaustive = config.getoption("--exhaustive")
    sampling.offset = config.getoption("--sample-offset")
    if not sampling.is_exhaustive and config.option.hypothesis_seed is None:
        config.option.hypothesis_seed = sampling.offset
    hypothesis.settings.register_profile(
        "k8sarch",
        derandomize=False,  # its default with CI=true would override the seed
        deadline=None,
        suppress_health_check=[hypothesis.HealthCheck.too_slow],
    )
    hypothesis.settings.load_profile("k8sarch")


def pytest_ignore_collect(collection_path: Path) -> bool | None:
    """Some tests make sense only with `manage.py test --postgresql`."""
    return True if collection_path.name == "postgresql" and not settings.IS_SHARDED else None


@pytest.hookimpl(wrapper=True)  # around the hooks that select by marker and reorder
def pytest_collection_modifyitems(
    config: pytest.Config, items: list[pytest.Item]
) -> Generator[None, None, None]:
    """Mark the tests that need a browser, a server or the database, and those that are left to `test --all`.
    Put the longest files first, so that no worker is still busy with one when the others have finished."""
    items[:] = filter(applies_to_its_lesson, items)
    if part := config.getoption("--part"):
        paths = set(sorted({item.path for item in items})[part])
        items[:] = [item for item in items if item.path in paths]
    for item in items:
        folder = item.path.relative_to(TESTS).parts[0]
        if folder == "browser":
            item.add_marker(pytest.mark.browser)
            item.add_marker(pytest.mark.needs("Chromium", "Graphviz"))
        elif folder == "system" or Server in vars(item.module).values():
            item.add_marker(pytest.mark.server)
        if "lms" in item.fixturenames:
            item.add_marker(pytest.mark.needs("Open edX"))
        has_own_server = item.get_closest_marker("server") and folder != "journeys"
        is_in_slow_folder = any(item.path.is_relative_to(TESTS / name) for name in SLOW_FOLDERS)
        if is_in_slow_folder or has_own_server or item.get_closest_marker("needs"):
            item.add_marker(pytest.mark.slow)
        has_fixture = not {"db", "transactional_db"}.isdisjoint(item.fixturenames)
        if folder == "postgresql" or has_fixture or item.get_closest_marker("django_db"):
            item.add_marker(pytest.mark.database)
    yield
    items.sort(key=rank)


def applies_to_its_lesson(item: pytest.Item) -> bool:
    """Whether the parameter `lesson` has what the marker `lesson_has` names."""
    return all(
        reduce(
            lambda found, name: found and getattr(found, name),
            path.split("."),
            item.callspec.params["lesson"],
        )
        for marker in item.iter_markers("lesson_has")
        for path in marker.args
    )


def rank(item: pytest.Item) -> tuple[bool, ...]:
    """A lower rank runs earlier. Browser tests share a server as long as they follow one another."""
    markers = {marker.name for marker in item.iter_markers()}
    is_long = item.path.name in LONGEST_FILES
    return "browser" not in markers, not is_long, "server" not in markers, "slow" not in markers


def pytest_collection_finish() -> None:
    """Tune the garbage collector as the server does. Otherwise each full collection visits every test."""
    gc.freeze()
    gc.set_threshold(*GC_THRESHOLDS)


@pytest.fixture(scope="session")
def django_db_keepdb() -> bool:
    """Use the existing test database, which is a temporary copy of one that is already migrated."""
    return True


@pytest.fixture(scope="session")
def django_db_setup(request, django_db_modify_db_settings):
    """Migrate once for all processes, and replace Django's clean-up after each test with transactions."""
    with shared_migrations():
        request.getfixturevalue("django_db_setup")
    with database_teardown():
        yield


@pytest.fixture(scope="session", autouse=True)
def wait_for_replays():
    """A request waits for the end of its replay, so its response does not depend on the machine's speed."""
    jobs.wait = partial(jobs.wait, timeout=TIMEOUT)


@pytest.fixture(scope="session", autouse=True)
def empty_cache(tmp_path_factory):
    """Start each test session with an empty cache."""
    cache.folder = Folder(str(tmp_path_factory.mktemp("cache")), cache.folder.suffix)


@pytest.fixture(autouse=True)
def own_language():
    """A page leaves its language behind in the thread that made it."""
    yield
    translation.deactivate()


@pytest.fixture(autouse=True)
def new_host():
    """Leave a new host for the next test, which has another event loop. Only process-wide caches are kept."""
    yield
    for sandbox in host.worker.sandboxes.values():
        for cluster in sandbox.timeline.clusters():
            cluster.dispose()
    exam_writers.clear()
    fresh = Host()
    fresh.worker.templates = host.worker.templates
    host._wrapped = fresh


@pytest.fixture
def german(settings):
    """A site that also has German, for browsers that ask for it."""
    settings.LANGUAGES = [("en", "English"), ("de", "Deutsch")]


@pytest.fixture(scope="session")
def lms_process(tmp_path_factory):
    started = Lms(tmp_path_factory.mktemp("lms"))
    yield started
    started.stop()


@pytest.fixture
def lms(lms_process, settings):
    """The LTI platform of Open edX, in which nobody is enrolled yet."""
    settings.LMS_NETWORKS, settings.LMS_TIMEOUT = [ip_network("127.0.0.1")], TIMEOUT
    yield lms_process
    lms_process.call("reset")
