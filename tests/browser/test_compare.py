"""Comparing two branches in which a worker dies. In one of them, the pods tolerate that for only 30 s."""

import re

import pytest
from playwright.sync_api import Locator, expect

from tests.browser.axe import ALL_RULES, run_axe
from tests.browser.sandboxes import open_new
from tests.browser.stage import WITHOUT_POWER, Stage

pytestmark = pytest.mark.browser

TOLERATE = (
    "kubectl patch deployment {app} -n shop -p "
    """'{{"spec":{{"template":{{"spec":{{"tolerations":[{{"key":"node.kubernetes.io/unreachable","""
    """"operator":"Exists","effect":"NoExecute","tolerationSeconds":30}}]}}}}}}}}'"""
)
STEPS_MOST = 30  # arrows from one machine to the other branch: through what stands on the way
# seconds: the power is cut, the fork, the comparison, the end of branch A
CUT, BEFORE, LATE, OVER = 70, 35, 170, 450


class Branches:
    """Branch A, in which worker-2 dies, and branch B, in which it dies too."""

    def __init__(self, stage: Stage) -> None:
        self.stage, self.page = stage, stage.page

    def send(self, **action: object) -> None:
        """Send an action to the server."""
        self.stage.send(**action)

    def run_until(self, at: int) -> None:
        """As fast as possible until an instant."""
        self.send(do="run_until", what="instant", at=at * 1_000_000)
        self.arrive(at)

    def arrive(self, at: int) -> None:
        """Return when the clock stands at that instant."""
        self.stage.until(
            "at => Number(document.querySelector('[data-clock]').dataset.at) === at", at * 1_000_000
        )

    def go(self, at: int) -> None:
        """Seek to an instant of the current branch."""
        self.send(do="go", at=at * 1_000_000)
        self.arrive(at)

    def cut(self) -> None:
        """The power of worker-2 is cut at CUT."""
        self.run_until(CUT)
        self.send(do="inject", fault="power_off", machine="worker-2")

    def half(self, letter: str) -> Locator:
        """One of the two stages."""
        return self.stage.root.locator(f"[data-branch='{letter}']")

    def row(self, key: str) -> list[str]:
        """A row of the table: A, B, difference."""
        cells = self.stage.root.locator(f"[data-row='{key}'] td").all_inner_texts()
        return [cell.replace("\xa0", " ") for cell in cells]

    def press_on_stage(self, key: str) -> None:
        """A key, while the stage has the focus."""
        self.stage.root.locator(".stage [data-see][tabindex='0']").first.focus()
        self.page.keyboard.press(key)


@pytest.fixture
def branches(site, page) -> Branches:
    """Both branches, B shown at LATE."""
    made = Branches(open_new(page, site))
    made.stage.pause()
    made.cut()
    made.run_until(OVER)
    made.go(BEFORE)
    for app in ("web", "api"):
        made.send(do="kubectl", line=TOLERATE.format(app=app))
    made.cut()
    made.run_until(LATE)
    return made


def seconds(text: str) -> float:
    return float(re.match(r"[\d.]+", text)[0])


@pytest.mark.exhaustive
def test_comparison_shows_both_branches_and_their_difference(branches, take_pictures):
    branches.stage.press("compare:A")
    a, b = branches.half("A"), branches.half("B")
    expect(b.locator("svg.picture")).to_be_visible()
    expect(a.locator("strong[data-ready]")).to_have_text("5 of 7 ready")
    expect(b.locator("strong[data-ready]")).to_have_text("7 of 7 ready")
    expect(a.locator("h3")).to_contain_text("your first branch")
    expect(b.locator("h3")).to_contain_text("kubectl patch deployment web")
    expect(a.locator("[data-see='machines/worker-2']")).to_have_accessible_name(WITHOUT_POWER)
    expect(b.locator("[data-see='machines/worker-2']")).to_have_accessible_name(WITHOUT_POWER)
    take_pictures(branches.page, "compare")

    so_far, in_all = branches.row("so-far"), branches.row("in-all")
    # In A the two pods of worker-2 are missing since the cut; evicted they are after 50 s of grace and 300 s.
    assert so_far[0] == f"{LATE - CUT:.1f} s"
    assert 340 < seconds(in_all[0]) < 365 and 70 < seconds(in_all[1]) < 95
    assert in_all[2] == f"{seconds(in_all[0]) - seconds(in_all[1]):.1f} s less in B"
    assert branches.row("anew")[0] == "0" and branches.row("refused") == ["0", "0", "none"]
    assert "believed Running" in branches.row("left")[0] and "Terminating" in branches.row("left")[1]
    seen = branches.stage.root.locator(".seen")
    expect(seen).to_contain_text(f"B forked from A at {BEFORE:.1f} s")
    expect(seen).to_contain_text(f"shortage of pods is {in_all[2].removesuffix(' less in B')} shorter")
    expect(seen).to_contain_text("worker-2 becomes Ready=Unknown at")
    assert run_axe(branches.page, ALL_RULES) == []

    branches.go(CUT - 10)  # both move in time together
    for half in (a, b):
        expect(half.locator("[data-see='machines/worker-2']")).not_to_have_accessible_name(WITHOUT_POWER)


@pytest.mark.exhaustive
def test_comparison_works_by_keyboard(site, page):
    branches = Branches(open_new(page, site))
    root = branches.stage.root
    branches.press_on_stage("c")
    expect(root.locator("[data-part='toast']")).to_contain_text("only one branch")
    at = round(branches.stage.pause()) + 10
    branches.run_until(at - 5)
    branches.send(do="inject", fault="power_off", machine="worker-2")
    branches.run_until(at + 5)
    branches.go(at)
    branches.send(do="inject", fault="isolate", machine="worker-3")
    branches.stage.expect_branch("B")

    branches.press_on_stage("c")
    expect(branches.half("A").locator("svg.picture")).to_be_visible()
    branches.half("A").locator("[data-see='machines/worker-2']").focus()
    branch = "() => document.activeElement.closest('[data-branch]').dataset.branch"
    for _ in range(STEPS_MOST):
        if page.evaluate(branch) == "B":
            break
        page.keyboard.press("ArrowRight")
    assert page.evaluate(branch) == "B"
    branches.half("A").locator("[data-see='machines/worker-2']").focus()
    page.keyboard.press("Enter")
    expect(page.locator(".toolbar [data-act='only:A']")).to_have_attribute("aria-pressed", "true")
    expect(root).not_to_have_class(re.compile("comparing"))
    expect(root.locator("[data-because-title]")).to_contain_text("worker-2")
    expect(branches.stage.thing("machines/worker-2")).to_have_accessible_name(WITHOUT_POWER)

    branches.press_on_stage("c")
    expect(root).to_have_class(re.compile("comparing"))
    page.keyboard.press("Escape")
    expect(root).not_to_have_class(re.compile("comparing"))
    expect(page.locator(".toolbar [data-compare-head]")).to_be_hidden()
