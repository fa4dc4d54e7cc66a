"""A page object for a lesson."""

import re
from collections.abc import Sequence

from playwright.sync_api import Locator, Page, expect

from courses import catalogue
from courses.catalogue.lesson import Lesson as Written
from tests.browser.stage import Stage
from tests.support.servers import Server

# What the page shows, or false while the main button says that the lesson is busy.
STATE = """() => {
  const button = document.querySelector('[data-main-button]');
  const isBusy = button.ariaDisabled && !/Make your move|waits for you|instructor/.test(button.textContent);
  const now = document.querySelector('[data-stage]')?.stage.now;
  const text = document.querySelector('#lesson-text');
  return location.hash && !isBusy && [location.hash, button.textContent, now, text.scrollTop, text.innerText].join();
}"""
# The text can follow the cluster at any moment, and a press would then skip a step that was never looked at.
PRESS_IF_UNCHANGED = f"old => ({STATE})() === old && document.querySelector('[data-main-button]').click()"
# Returns a shape that has not been tried yet. The picture may still be changing, so it is read each time.
NEXT_CANDIDATE = """tried => [...document.querySelectorAll('.pickable[data-see]:not([data-leaving])')]
  .map((shape) => shape.dataset.see).sort().find((shape) => !tried.includes(shape))"""
PRESSES_MAX = 100
# The causal chain of lesson 6.1: some text of each card, in order
CAUSES = ("You cut the power", "heard nothing", "marked worker-2", "a taint", "waited 300 s", "a new web pod")
# Exchanges the cards with click events, because real clicks take much longer.
PUT_IN_ORDER = """(step, sentences) => sentences.forEach((sentence, index) => {
  const cards = [...step.querySelectorAll('.card')];
  if (cards[index].textContent.includes(sentence)) return;
  cards.find((card) => card.textContent.includes(sentence)).click();
  cards[index].click();
})"""


def find_lesson(number: str) -> Written:
    return catalogue.current().numbered(number)


class Lesson:
    """The page of a lesson. `headings` has those of the steps that `go_to` has seen."""

    def __init__(self, page: Page, site: Server | None = None, path: str = "") -> None:
        self.page = page
        if site:
            page.goto(f"{site.address}{path}")
        self.stage = Stage(page)
        self.strip = page.locator("#strip")
        self.step = page.locator(".step.is-current")
        self.button = page.locator("[data-main-button]")
        self.status = page.locator("[data-step-status]")
        self.terminal = page.locator("[data-step-terminal]")
        self.role = page.locator("[data-part='role']")
        self.headings: list[str] = []

    def wait_until_live(self) -> "Lesson":
        """Return when the cluster is drawn."""
        self.stage.wait_until_live()
        return self

    @property
    def written(self) -> Written:
        return find_lesson(self.page.locator("main").get_attribute("data-lesson"))

    @property
    def address(self) -> str:
        """Of the step that is shown."""
        return self.page.evaluate("location.hash.slice(1)")

    def expect_step(self, address: str) -> None:
        expect(self.page).to_have_url(re.compile(f"#{address}$"))

    def wait_for_change(self, state: str = "") -> str:
        """Wait until the lesson is not busy, and shows something other than `state`."""
        return self.stage.until(f"old => {{ const now = ({STATE})(); return now !== old && now; }}", state)

    def press(self, label: str = "") -> None:
        """Press the main button, and wait for what that does."""
        if label:
            expect(self.button).to_have_text(label)
        state = self.wait_for_change()
        self.button.dispatch_event("click")
        self.wait_for_change(state)

    def go_to(self, goal: str) -> None:
        """Press the main button until the address or the heading of the step begins with `goal`. Predictions
        and moves on the way are made, too."""
        moves = [line.removeprefix("move ") for line in self.written.task.answer] if self.written.task else []
        moves = [move for move in moves if not move.startswith(("start ", "run "))]
        for _ in range(PRESSES_MAX):
            state = self.wait_for_change()
            heading = self.step.locator("h2").inner_text().replace("\xa0", " ")
            self.headings.append(heading)
            if self.address.startswith(goal) or heading.startswith(goal):
                return
            if self.button.inner_text() == "Make your move":
                self.make_move(moves.pop(0))
                self.wait_for_change(state)
            elif self.step.locator("form.predict").count():
                self.predict()
            else:
                self.page.evaluate(PRESS_IF_UNCHANGED, state)
                self.wait_for_change(state)
        raise AssertionError(f"{goal} did not come after {self.headings}")

    def make_move(self, line: str) -> None:
        """Make a move of a role with the keyboard."""
        made = int(self.role.get_attribute("data-made"))
        move, has_placeholder, _ = line.partition("{unready-pod")
        place = self.role.locator("li", has_text="Pending") if has_placeholder else self.role
        place.locator(f"[data-move^='{move}']").first.press("Enter")
        expect(self.role).to_have_attribute("data-made", str(made + 1))
        expect(self.role).not_to_have_attribute("data-state", "settling")

    def predict(self, number: int | None = None) -> None:
        """Go to the prediction, and send that number, or else any answer."""
        self.go_to("predict")
        for radio in self.step.locator("fieldset:not(:has(:checked)) .choice:first-of-type input").all():
            radio.check()
        for slider in self.step.locator("input[type=range]").all():
            if number is None:
                slider.press("ArrowRight")
            else:
                slider.fill(str(number))
        for select in self.step.locator("select").all():
            select.select_option(index=1)
        self.button.click()
        expect(self.page).not_to_have_url(re.compile("#predict$"))

    def finish(self) -> None:
        """After the task, do the closing exercises correctly, and go to the end."""
        for _ in range(PRESSES_MAX):
            self.wait_for_change()
            address = self.address
            if address == "end":
                return
            if self.step.get_attribute("data-open") is None:
                self.press()
            elif address == "cards":
                self.order_cards()
            elif address.startswith("point-"):
                self.point_at_each_candidate()
            else:
                quiz = self.written.quiz(address.removeprefix("quiz-"))
                right = next(index for index, choice in enumerate(quiz.choices) if choice.is_right)
                self.step.get_by_role("radio").nth(right).check()
                self.button.click()
                expect(self.step.locator(".holds")).to_be_visible()
        raise AssertionError(f"The lesson does not end after {self.address}")

    def put_in_order(self, sentences: Sequence[str]) -> None:
        """Exchange cards until the first ones contain these texts."""
        self.step.evaluate(PUT_IN_ORDER, list(sentences))

    def order_cards(self) -> None:
        """Have the solution shown after two wrong tries, and put the cards in that order."""
        cards = self.step.locator(".cards")
        for tries, (message, _reason) in enumerate(self.written.explain.asked.wrong[:2], 1):
            self.put_in_order([max(re.split(r"\{\w+\}", message), key=len)])
            self.press()
            expect(cards).to_have_attribute("data-tries", str(tries))
        self.step.get_by_role("button", name="Show the answer").click()
        self.step.get_by_text("Try it yourself").click()
        self.put_in_order(self.step.locator(".solution li > span:last-of-type").all_text_contents())
        cards.get_by_role("button", name="Check again").click()
        expect(self.step.locator(".holds")).to_be_visible()

    def point_at_each_candidate(self) -> None:
        """Pick the candidates in the picture until one is right, by mouse and keyboard in turn."""
        moment = self.step.get_attribute("data-moment")
        expect(self.stage.root.locator("[data-clock]")).to_have_attribute("data-at", moment)
        self.stage.wait_for_scene(self.step.get_attribute("data-in-scene"))
        tried: list[str] = []
        while not self.step.locator(".holds").count():
            shape = self.stage.until(NEXT_CANDIDATE, tried)
            if len(tried) % 2:
                self.stage.thing(shape).press("Enter")
            else:
                self.stage.click_thing(shape)
            expect(self.step).to_have_attribute("data-picked", shape)
            expect(self.step.locator(".holds, .misread").first).to_be_visible()
            tried.append(shape)

    def type(self, line: str) -> Locator:
        """Enter a command at the prompt of the step. Returns the command with its output."""
        prompt = self.terminal.get_by_label("kubectl command")
        prompt.fill(line)
        prompt.press("Enter")
        return self.terminal.locator(".transcript pre").last

    def marks(self) -> set[str]:
        """The marks that are earned."""
        return {text.strip() for text in self.page.locator("#marks .is-earned").all_text_contents()}
