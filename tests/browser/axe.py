"""Runs axe-core, which checks a page for accessibility."""

from typing import Any

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Page

from tests.support.sampling import sample

# Without these, axe also describes the thousands of elements that pass, and computes a selector for each.
ONLY_VIOLATIONS = {"resultTypes": ["violations"], "selectors": False}
# WCAG 2.5.3 is an experimental rule, which axe leaves out by default.
ALL_RULES = {"rules": {"label-content-name-mismatch": {"enabled": True}}}
# A theme changes only colours, so the second one is checked by these rules.
COLOUR_RULES = {"runOnly": ["color-contrast", "link-in-text-block"]}
# A narrow window hides labels, and makes parts of a page scroll.
PHONE_RULES = {"runOnly": ["button-name", "link-name", "summary-name", "scrollable-region-focusable"]}
THEMES = ("light", "dark")
RUN = "async ([within, options]) => (await axe.run(within, options)).violations"


def run_axe(page: Page, rules: dict[str, Any], within: str = "html") -> list[str]:
    """Return the violations inside the selector `within`, each with its rule, its count and the first element."""
    if not page.evaluate("'axe' in window"):
        page.evaluate(Axe().axe_script)
    descriptions = []
    for violation in page.evaluate(RUN, [within, {**ONLY_VIOLATIONS, **rules}]):
        first = violation["nodes"][0]
        descriptions.append(
            f"{page.url} {violation['id']} on {len(violation['nodes'])}: "
            f"{first['html'][:200]} ({first['failureSummary'][:300]})"
        )
    return descriptions


def axe_violations(page: Page, within: str = "html", *, in_both_themes: bool = False) -> list[str]:
    """Return the violations of any impact, by default in a sample of the themes."""
    themes = THEMES if in_both_themes else sample(THEMES, every=2)
    violations = []
    for theme, rules in zip(themes, (ALL_RULES, COLOUR_RULES), strict=False):
        page.emulate_media(color_scheme=theme)
        violations += [f"{theme}: {violation}" for violation in run_axe(page, rules, within)]
    page.emulate_media(color_scheme="light")
    return violations
