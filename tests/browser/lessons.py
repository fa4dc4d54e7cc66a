"""Page objects for a lesson."""

import re

from playwright.sync_api import Locator, Page, expect

from courses.catalogue.lesson import Lesson as Written
from tests.browser.stage import LESSON, Stage, box_of
from tests.support.servers import Server

ELECTION = "/lessons/etcd/raft-leader-election/"
RIGHT_ANSWERS = {
    LESSON: ["Its ReplicaSet created a new pod", "It cannot tell a dead machine"],
    ELECTION: ["The one that stops waiting first", "Four members need a quorum of three"],
}


def answer_quizzes(strip: Locator) -> None:
    """Answer the questions of LESSON correctly."""
    for answer in RIGHT_ANSWERS[LESSON]:
        strip.get_by_text(answer).click()
        strip.locator(".quiz[open] button[type=submit]").first.click()
        expect(strip.locator(".quiz .holds", has_text="Right.").last).to_be_visible()


class Lesson:
    """The page of a lesson."""

    def __init__(self, page: Page, site: Server, path: str) -> None:
        self.page, self.path = page, path
        page.goto(f"{site.address}{path}")
        self.stage = Stage(page)

    def wait_until_live(self) -> "Lesson":
        """Return when the cluster is drawn."""
        self.stage.wait_until_live()
        return self

    @property
    def strip(self) -> Locator:
        """The steps, whichever the server sent last."""
        return self.page.locator("#strip")

    def predict(self) -> None:
        """Send the prediction that is chosen. A slider that nobody has moved gets the number in its middle."""
        for slider in self.strip.locator("input[data-unset]").all():
            slider.click()
        self.strip.get_by_role("button", name="Predict", exact=True).click()

    def wait_for_step(self, step: int) -> None:
        """Return when the strip stands at that step."""
        expect(self.strip).to_have_attribute("data-step", str(step))

    def refresh(self) -> None:
        """Replace the steps as the page does by itself when something happens in the cluster."""
        self.strip.evaluate(
            "strip => htmx.ajax('GET', strip.dataset.refresh, { target: '#strip', swap: 'outerHTML' })"
        )

    def go_on_to(self, step: int) -> None:
        """Press Continue at each turning point until the lesson reaches that step."""
        self.stage.go_on_until(f"document.querySelector('#strip').dataset.step === '{step}'")

    def marks(self) -> set[str]:
        """The marks that the header shows as earned."""
        return set(self.page.locator("#marks .is-earned").all_inner_texts())

    def cards(self) -> list[str]:
        """The cards of the causal chain, in their order."""
        return self.strip.locator(".card").all_inner_texts()


class Reader(Lesson):
    """Somebody who reads a lesson and does what it says."""

    def type(self, line: str) -> Locator:
        """Type a line in the terminal; its place in the output."""
        return self.stage.type(line)

    def read(self, line: str) -> str:
        """Type a line that only reads; the answer, which comes while the clock stands, too."""
        answer = self.type(line)
        expect(answer).to_have_text(re.compile(r"\n\S+ .*\n"))
        return answer.text_content().partition("\n")[2]

    def go_on_until(self, words: str) -> None:
        """Press Continue until a turning point says this."""
        message = self.stage.arrive()
        while words not in message:
            message = self.stage.go_on()

    def event(self, words: str) -> Locator:
        """The latest line of the Events tab that says this."""
        self.stage.open_tab("events")
        found = self.stage.root.locator(".events li", has_text=re.compile(words)).first
        expect(found).to_be_visible()
        return found

    def close_drawer(self) -> None:
        """Go back from a tab to the causes."""
        self.stage.open_tab("because")

    def do_to(self, machine: str, words: str) -> None:
        """Click a machine and choose from its fault menu, by the words that a person reads there."""
        menu = self.stage.menu(machine)
        group, _, program = words.partition(": ")
        place = menu.get_by_role("group", name=group) if program else menu
        place.get_by_role("menuitem", name=re.compile(f"{program or words}")).first.click()

    def web_pods(self) -> list[str]:
        """Names of the web pods, as `kubectl get pods` lists them."""
        return self.pods_of("web")

    def pods_of(self, app: str, ready: str = "") -> list[str]:
        """Names of the shop's pods of that app, as `kubectl get pods` lists them; only those whose column
        READY begins with `ready`."""
        listed = self.read("kubectl get pods -n shop")
        return re.findall(rf"^({app}-\S+) +{ready}", listed, re.MULTILINE)

    def node_of(self, app: str) -> str:
        """The node of the first pod of that app."""
        listed = self.read("kubectl get pods -n shop -o wide")
        return re.search(rf"^{app}-.*?(worker-\d)", listed, re.MULTILINE)[1]

    def wait_for_parts(self, count: int) -> None:
        """Press Continue at each turning point until that many parts of the task are done."""
        done = "document.querySelectorAll('[data-parts] > li[data-state=done]').length"
        self.stage.go_on_until(f"{done} >= {count}")

    def machine_with_crown(self, program: str) -> str:
        """The machine on which that program leads."""
        self.stage.act("scene:cluster:control-plane")
        self.stage.wait_for_scene("cluster")
        leader = self.stage.root.locator(
            f"[data-see^='components/'][data-see$='/{program}'][aria-label*='lead' i]"
        )
        return str(leader.first.get_attribute("data-see")).split("/")[1]

    def ask_why(self, reference: str) -> list[str]:
        """Click a thing and read its causes, newest first."""
        thing = self.stage.thing(reference)
        thing.click(position={"x": box_of(thing)["width"] / 2, "y": 10})  # its shape, above its name
        expect(self.stage.root.locator(f"[data-because='{reference}'] [data-link]").first).to_be_visible()
        return self.stage.because.all_inner_texts()


def predict(reader: Reader, lesson: Written) -> None:
    """Answer each question of the prediction with anything, and submit."""
    form = reader.strip.locator("#step-1 form")
    for group in form.locator("fieldset").all():
        if group.locator("input[type=radio]").count():
            group.locator("label").first.click()
    for slider in form.locator("input[type=range]").all():
        slider.press("ArrowRight")
    for select in form.locator("select").all():
        select.select_option(index=1)
    form.locator("button[type=submit]").click()
    reader.wait_for_step(2)
    if lesson.task and lesson.task.needs_terminal:  # the page opens it by itself
        expect(reader.stage.root.locator("[data-act='details']")).to_have_attribute("aria-expanded", "true")
