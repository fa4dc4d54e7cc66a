"""The pytest plugin that decides which tests may be skipped or repeated.

- A test that is marked `needs("Chromium")` is skipped if that program is missing (`k8sarch.cli.programs`).
- With CI=true, a skipped test fails.
- Only a browser test can be marked `flaky`, and it must give a reason. It runs once more if it fails, and the
  summary names it. No other test is repeated.
"""

import os
from collections.abc import Generator
from functools import cache
from typing import TypeVar

import pytest

from k8sarch.cli.programs import PROGRAMS
from k8sarch.cli.test import SKIP_REASON_PREFIX

Report = TypeVar("Report", pytest.TestReport, pytest.CollectReport)


def pytest_configure(config: pytest.Config) -> None:
    if config.getoption("reruns") or config.getoption("force_reruns") or config.getini("reruns"):
        raise pytest.UsageError("Tests are not repeated, except browser tests that are marked `flaky`.")


@pytest.hookimpl(trylast=True)  # after the markers that conftest.py adds
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    for item in items:
        needed = {name for marker in item.iter_markers("needs") for name in marker.args}
        if missing := sorted(name for name in needed if not is_installed(name)):
            item.add_marker(pytest.mark.skip(reason=SKIP_REASON_PREFIX + ", ".join(missing)))


@cache
def is_installed(name: str) -> bool:
    return PROGRAMS[name].is_installed()


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    flaky = item.get_closest_marker("flaky")
    if flaky is None:
        return
    if not item.get_closest_marker("browser"):
        pytest.fail("Only a browser test can be marked `flaky`. Find the cause instead.", pytrace=False)
    if flaky.args or flaky.kwargs.keys() != {"reason"} or not flaky.kwargs["reason"]:
        pytest.fail('`flaky` takes a reason and nothing else: flaky(reason="…")', pytrace=False)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport() -> Generator[None, pytest.TestReport, pytest.TestReport]:
    return fail_if_skipped_in_ci((yield))


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report() -> Generator[None, pytest.CollectReport, pytest.CollectReport]:
    return fail_if_skipped_in_ci((yield))


def fail_if_skipped_in_ci(report: Report) -> Report:
    """Turn a skip into a failure if CI=true. An expected failure (xfail) stays what it is."""
    if os.environ.get("CI") == "true" and report.skipped and not hasattr(report, "wasxfail"):
        reason = report.longrepr[2] if isinstance(report.longrepr, tuple) else report.longrepr
        report.outcome = "failed"
        report.longrepr = f"{report.nodeid}: {reason} (in CI a skip is a failure)"
    return report
