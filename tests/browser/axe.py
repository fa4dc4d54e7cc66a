"""Runs axe-core, which checks a page for accessibility."""

from typing import Any

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Page

# Without these, axe also describes the thousands of elements that pass, and computes a selector for each.
ONLY_VIOLATIONS = {"resultTypes": ["violations"], "selectors": False}
# WCAG 2.5.3. axe calls the rule experimental, and leaves it out by default.
LABEL_IN_NAME = {"rules": {"label-content-name-mismatch": {"enabled": True}}}


def find_violations(page: Page, options: dict[str, Any] | None = None) -> list[dict[str, Any]]:
    """Return the `violations` of `axe.run(options)`. The script is loaded once for each document."""
    if not page.evaluate("'axe' in window"):
        page.evaluate(Axe().axe_script)
    run = "async options => (await axe.run(options)).violations"
    return page.evaluate(run, {**ONLY_VIOLATIONS, **(options or LABEL_IN_NAME)})
