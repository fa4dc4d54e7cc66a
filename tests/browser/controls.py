"""Finds the controls of a page, presses each, and collects what is wrong. controls.js does the work in the page.

One control of each kind is pressed: one pod stands for all pods, one row for its list. A press must change what
is visible, lead to a page or file that exists, or make the browser say what is missing. No control and nothing
that it opens may be cut off. Controls that a press reveals are pressed too.

The cluster is paused, so that nothing changes by itself. After a press that changes it, it is set up again.
"""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from playwright.sync_api import Error, Page, Request

from tests.support.timeouts import TIMEOUT

SCRIPT = Path(__file__).with_suffix(".js")
# Seconds to wait for the effect of a press. If there is none, the press is repeated on a fresh page with the
# full timeout. A lower value therefore cannot make a test fail.
GRACE = 1
MISSES_MAX = 3  # clicks that hit something else because the page moved under the pointer


@dataclass
class View:
    """A page in one state."""

    name: str
    address: str
    set_up: Callable[[], object] = lambda: None  # brings the server into that state; called again and again
    within: str = "body"  # selector of the part whose controls are pressed
    skip: str = ""  # selector of controls that are not pressed; they still must not be cut off


class Crawler:
    """Presses the controls of one view after another. A kind is pressed in the first view that has it."""

    def __init__(self, page: Page, timeout: float = TIMEOUT) -> None:
        self.page, self.timeout = page, 1000 * timeout
        self.pressed: set[str] = set()
        self.problems: dict[str, str] = {}  # what is wrong → where it was seen first
        self.loading: set[Request] = set()
        self.requests = self.documents = 0
        self.view = View("", "")
        self.last = ""  # the name of the control that was pressed last
        page.add_init_script(path=SCRIPT)
        page.context.grant_permissions(["clipboard-read", "clipboard-write"])
        page.on("request", self.note_request)
        page.on("requestfinished", lambda request: self.loading.discard(request))
        page.on("requestfailed", lambda request: self.loading.discard(request))
        page.on("dialog", lambda dialog: dialog.accept())

    def note_request(self, request: Request) -> None:
        if request.is_navigation_request():
            self.documents += 1
            self.loading.clear()
        self.requests += 1
        self.loading.add(request)

    def report(self) -> list[str]:
        return [f"{place}: {problem}" for problem, place in self.problems.items()]

    def note(self, problem: str) -> None:
        self.problems.setdefault(problem, self.view.name + (f", after {self.last!r}" if self.last else ""))

    def explore(self, view: View) -> None:
        """Press every kind of control that the view has, or that can be reached from there."""
        self.view = view
        routes: dict[str, list[str]] = {}  # kind → the kinds whose presses reveal it
        ranks: dict[str, int] = {}
        given_up: set[str] = set()
        shown, route = self.open(is_changed=True), []
        assert shown, f"{view.name} has no controls"
        while True:
            ranks |= shown
            for kind in reversed(shown):
                routes.setdefault(kind, route)
            waiting = [kind for kind in reversed(routes) if kind not in self.pressed and kind not in given_up]
            if not waiting:
                return
            kind = min(waiting, key=ranks.__getitem__)  # the newest, while its menu is open
            outcome = self.try_out(kind, routes[kind])
            (self.pressed if outcome else given_up).add(kind)
            if outcome and outcome["is_command"]:
                view.set_up()
                shown, route = self.survey(), []
            elif outcome and outcome["is_submitted"]:
                shown, route = self.open(is_changed=True), []
            else:
                shown, route = self.survey(), [*routes[kind], kind] if outcome else []

    def try_out(self, kind: str, route: list[str]) -> dict[str, Any] | None:
        """Press a control and note its problems. None if it is covered, or earlier presses have removed it."""
        outcome = self.press_after(kind, route, 1000 * GRACE)
        if outcome is None:
            self.page.keyboard.press("Escape")
            self.survey()
            outcome = self.press_after(kind, route, 1000 * GRACE)
        if outcome is None or not (outcome["has_effect"] or outcome["is_saving"]):
            # Earlier presses may have done already what this one does.
            self.open(is_changed=outcome is not None and outcome["is_command"])
            outcome = self.press_after(kind, route, self.timeout)
        if outcome and (outcome["error"] or not outcome["has_effect"]):
            self.problems.setdefault(
                f"{outcome['name']!r} ({kind}) {outcome['error'] or 'has no visible effect'}", self.view.name
            )
        if outcome and outcome["is_command"]:
            self.survey()
            self.page.evaluate("controls.release()")
        return outcome

    def press_after(self, kind: str, route: list[str], grace: float) -> dict[str, Any] | None:
        """Press a control, after as much of its route as is needed to reveal it."""
        outcome = self.press(kind, grace)
        if outcome is None and route and self.press_after(route[-1], route[:-1], 0):
            self.survey()
            outcome = self.press(kind, grace)
        return outcome

    def press(self, kind: str, grace: float) -> dict[str, Any] | None:
        """Click a control of that kind, and return `outcome` of controls.js. None if there is none."""
        for _ in range(MISSES_MAX):
            point, documents = self.page.evaluate("kind => controls.aim(kind)", kind), self.documents
            if point is None:
                return None
            self.page.mouse.click(*point)
            try:
                waits = {"timeout": self.timeout, "grace": grace}
                outcome = self.page.evaluate("waits => controls.outcome(waits)", waits)
            except Error:
                if self.documents == documents:
                    raise
            if self.documents != documents:  # a script has loaded another page
                return {"error": "", "has_effect": True, "is_command": False, "is_submitted": True}
            if not outcome.get("is_missed"):
                self.last = outcome["name"]
                return outcome
            self.open(is_changed=outcome["is_command"])
        return None

    def open(self, *, is_changed: bool) -> dict[str, int]:
        """Load the view afresh. `is_changed`: the server may be in another state."""
        with suppress(Error):  # the page is blank, or on its way to another one
            self.page.evaluate("controls.release(), history.replaceState(null, '')")
        if is_changed:
            self.view.set_up()
        self.page.goto(self.view.address)
        self.last = ""
        return self.survey()

    def survey(self) -> dict[str, int]:
        """Wait until the page is idle, note what is cut off, and return the rank of each kind of control."""
        given = {"timeout": self.timeout, "within": self.view.within, "skip": self.view.skip}
        while True:
            requests, was_loading = self.requests, bool(self.loading)
            found = self.page.evaluate("given => controls.survey(given)", given)
            if requests == self.requests and not was_loading:
                break
            if self.loading:
                self.page.evaluate("new Promise(requestAnimationFrame)")
        for problem in found["problems"]:
            self.note(problem)
        return dict(sorted(found["controls"], key=lambda control: -control[1]))
