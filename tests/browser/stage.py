"""Page objects for the picture of a cluster, and for a live cluster. Only they know the markup of the scenes.

Their methods wait for what is on the screen, never for a length of time. Instants are seconds of cluster time.
"""

import re
from contextlib import suppress

from playwright.sync_api import FloatRect, Locator, Page, expect

from tests.support.timeouts import TIMEOUT

LESSON = "/lessons/a-worker-dies/node-failure-and-eviction/"
CLICKS = 4  # when the picture changes its size under the pointer, a click is lost, and a person clicks again
# In the accessible name of a machine. The label on its card depends on the room.
WITHOUT_POWER, WITHOUT_NETWORK = re.compile("no power"), re.compile("no network")
IS_OVER = "document.querySelector('[data-live=over]') !== null"  # nothing more will happen by itself
PASTE = """(field, text) => {
    if (!field.closest('.xterm')) return field.setRangeText(text, field.selectionStart, field.selectionEnd, 'end');
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
}"""
# Its reference and state, and whether it is drawn as lost. These do not depend on the size of the picture.
SHAPE_STATES = """shapes => shapes.map((shape) =>
  `${shape.dataset.see} ${shape.dataset.state ?? ''} ${shape.classList.contains('lost')}`).sort()"""
SHAPE_NAMES = "shapes => shapes.map((shape) => `${shape.dataset.see} ${shape.ariaLabel}`).sort()"
HAVE_OUTLINES = """frames => frames.map((frame) => getComputedStyle(frame))
  .every((style) => style.stroke !== 'none' && style.stroke !== style.fill)"""
POINT_ON_AN_ARROW = """paths => paths.flatMap((path) => [0.5, 0.25, 0.75]
  .map((share) => path.getPointAtLength(share * path.getTotalLength()).matrixTransform(path.getScreenCTM()))
  .filter(({ x, y }) => path.parentNode.contains(document.elementFromPoint(x, y)))
  .map(({ x, y }) => [x, y]))[0]"""
TEXTS_UNDER_CAPTION = """texts => {
  const caption = document.querySelector('.turning').getBoundingClientRect();
  const view = document.querySelector('.scroller').getBoundingClientRect();
  return texts.filter((text) => {
    const box = text.getBoundingClientRect();
    return box.top < view.bottom && box.left < caption.right && caption.left < box.right
      && box.top < caption.bottom && caption.top < Math.min(box.bottom, view.bottom);
  }).map((text) => text.textContent);
}"""
# The middle of its name, from the corner of its card. Other shapes cover most of the rest.
NAME_OF_MACHINE = """frame => {
  const [card, name] = [frame, frame.parentNode.querySelector('text')].map((part) => part.getBoundingClientRect());
  return { x: name.x + name.width / 2 - card.x, y: name.y + name.height / 2 - card.y };
}"""


def box_of(element: Locator) -> FloatRect:
    """Return the bounding box of a visible element. Try again if the page has just replaced the element."""
    while (box := element.bounding_box()) is None:
        expect(element).to_be_visible()
    return box


class Picture:
    """A drawn cluster inside `root`: a stage, one half of a comparison, or the player of a lesson."""

    def __init__(self, root: Locator) -> None:
        self.root = root
        self.drawing = root.locator(".things")
        self.machines = root.locator("[data-see^='machines/']")
        self.workers = root.locator("[data-see^='machines/worker-']")
        self.slips = root.locator(".slip[data-see]")  # the pods in the record
        self.hexagons = root.locator(".runs")  # the pods on the machines
        self.visitors = root.locator("[data-visitors]")
        self.pale_parts = root.locator(".things .pale")
        self.offered_control = root.locator(".offered")
        self.moving_dots = root.locator(".flow-dot")
        self.step_numbers = root.locator(".things .marker")
        self.refused_requests = root.locator(".request.waiting.tone-fail")

    def thing(self, reference: str) -> Locator:
        """The shape of a reference such as "pods/shop/web-x". In a control plane that is drawn as one machine,
        one shape stands for a component on all machines. On the map, a pod is its slip."""
        return self.root.locator(f"[data-see='{reference}'], [data-see][data-aliases~='{reference}']").first

    def things(self, prefix: str) -> Locator:
        """The shapes whose references begin with `prefix`."""
        return self.root.locator(f"[data-see^='{prefix}']")

    def machine(self, name: str) -> Locator:
        return self.thing(f"machines/{name}")

    def click_thing(self, reference: str) -> None:
        """Click a card near its corner, because other shapes can cover its middle, and the rest in the middle."""
        shape = self.thing(reference)
        is_card = shape.evaluate("shape => shape.matches('.panel')")
        shape.click(position={"x": 12, "y": 12} if is_card else None)

    def click_machine(self, name: str) -> None:
        card = self.machine(name).locator(".frame")
        card.click(position=card.evaluate(NAME_OF_MACHINE))

    def hover_machine(self, name: str) -> None:
        card = self.machine(name).locator(".frame")
        card.hover(position=card.evaluate(NAME_OF_MACHINE))

    def switch(self, machine: str) -> Locator:
        """The switch that cuts and restores the power of a machine."""
        return self.drawing.locator(f"[data-act^='power:'][data-act$=':{machine}']")

    def scale_button(self, workload: str, replicas: int) -> Locator:
        """The − or + of a workload such as "shop/web" that asks for so many replicas."""
        return self.drawing.locator(f"[data-act='scale:{workload}:{replicas}']")

    def click_arrow(self) -> None:
        """Click the first arrow that has messages and is not covered."""
        arrows = self.root.locator(".arrow[data-act] .hit")
        expect(arrows.first).to_be_attached()
        self.root.page.mouse.click(*arrows.evaluate_all(POINT_ON_AN_ARROW))

    def expect_off(self, machine: str) -> None:
        expect(self.machine(machine)).to_have_accessible_name(WITHOUT_POWER)

    def expect_on(self, machine: str) -> None:
        expect(self.machine(machine)).not_to_have_accessible_name(WITHOUT_POWER)

    def expect_isolated(self, machine: str) -> None:
        expect(self.machine(machine)).to_have_accessible_name(WITHOUT_NETWORK)

    def expect_connected(self, machine: str) -> None:
        expect(self.machine(machine)).not_to_have_accessible_name(WITHOUT_NETWORK)

    def expect_ready(self, worker: str) -> None:
        self.expect_on(worker)
        self.expect_belief(worker, "True")

    def expect_ready_pods(self, count: int) -> None:
        """Wait until so many pods are ready in the record, and run on their machines."""
        expect(self.slips.and_(self.root.locator("[data-state='ready']"))).to_have_count(count)
        expect(self.hexagons.and_(self.root.locator("[data-state='running']"))).to_have_count(count)

    def expect_belief(self, worker: str, ready: str) -> None:
        """Wait until the column of a worker is drawn with this status of its condition Ready."""
        expect(self.root.locator(f"[data-belief='{worker}']")).to_have_attribute("data-ready", ready)

    def expect_marked(self, reference: str, mark: str) -> None:
        """Wait until a shape is "lit", "picked", "selected", or "named" by the caption."""
        expect(self.thing(reference)).to_have_class(re.compile(rf"\b{mark}\b"))

    @property
    def pods(self) -> dict[str, str]:
        """The state of each pod in the record, by its reference."""
        return dict(self.slips.evaluate_all("all => all.map(one => [one.dataset.see, one.dataset.state])"))

    def pods_on(self, machine: str) -> set[str]:
        """The references of the pods on a machine, according to their accessible names."""
        return set(
            self.root.locator(f"[data-see^='pods/'][aria-label*=' on {machine}']").evaluate_all(
                "all => all.map(one => one.dataset.see)"
            )
        )

    def read_pod_names(self) -> set[str]:
        return {reference.rpartition("/")[2] for reference in self.pods}

    def read_states(self) -> list[str]:
        """Return the state of each shape, which is the same in a picture of any size."""
        return self.drawing.locator("[data-see]").evaluate_all(SHAPE_STATES)

    def read_names(self) -> list[str]:
        """Return the accessible name of each shape, which contains its visible text."""
        return self.drawing.locator("[data-see]").evaluate_all(SHAPE_NAMES)

    def has_outlines(self) -> bool:
        """Whether machines and pods can be told from their background."""
        return self.root.locator(".host > .frame, .slip > .paper").evaluate_all(HAVE_OUTLINES)

    def find_texts_under_caption(self) -> list[str]:
        return self.drawing.locator("text").evaluate_all(TEXTS_UNDER_CAPTION)


class Stage(Picture):
    """The cluster on a page."""

    def __init__(self, page: Page) -> None:
        super().__init__(page.locator("[data-stage]"))
        self.page = page
        self.point = ""  # the turning point seen last

    def wait_until_live(self) -> "Stage":
        """Return when the first picture is drawn."""
        self.page.locator("[data-stage]:not(.loading) .things text").first.wait_for()
        return self

    def wait_for_scene(self, name: str) -> None:
        """Wait until the scene's rows have arrived and are drawn."""
        self.root.locator(f"[data-scene='{name}'][data-subject$='true']").wait_for()

    @property
    def now(self) -> float:
        """The clock as it is shown."""
        return int(self.root.locator("[data-clock]").get_attribute("data-at")) / 1e6

    def wait_for_time(self, at: float) -> None:
        """Return when the clock shows `at` or later."""
        self.until("at => Number(document.querySelector('[data-clock]').dataset.at) >= at", round(at * 1e6))

    def wait_for_instant(self, at: float) -> None:
        """Return when the clock shows exactly `at`."""
        expect(self.root.locator("[data-clock]")).to_have_attribute("data-at", str(round(at * 1e6)))

    def part(self, name: str) -> Locator:
        """A part of the page, such as "toast", "because" or "connection"."""
        return self.root.locator(f"[data-part='{name}']")

    def until(self, condition: str, given: object = None) -> object:
        """Wait until the JavaScript expression or function `condition` is true in the page. Returns its value."""
        # By default Playwright looks at every frame, which makes Chromium draw 60 frames a second.
        return self.page.wait_for_function(condition, arg=given, polling=100).json_value()

    def press(self, act: str) -> None:
        """Click the button of an act such as "speed:60". If it is in a menu, open that first."""
        button = self.root.locator(f"[data-act='{act}']").first
        button.wait_for(state="attached")
        menu = button.locator("xpath=ancestor::details[not(@open)]")
        if menu.count():
            menu.locator("summary").first.click()
        button.click()

    def open_tab(self, name: str) -> None:
        """Show a tab of the workbench's panel, such as "events"."""
        tab = self.root.locator(f"[data-tab='{name}']")
        if not tab.count() or not self.root.locator("[data-part='panel']").is_visible():
            self.act(f"tab:{name}")  # the button that opens the panel would load the terminal first
        elif tab.get_attribute("aria-pressed") != "true":
            self.press(f"tab:{name}")
        expect(tab).to_have_attribute("aria-pressed", "true")

    @property
    def prompt(self) -> Locator:
        """The element that receives the keyboard input of the active terminal."""
        return self.root.locator(".terminal-pane:not([hidden])").get_by_label("kubectl command")

    @property
    def screen(self) -> Locator:
        """The rows that xterm.js shows. Phones have none."""
        return self.root.locator(".terminal-pane:not([hidden]) .xterm-rows")

    @property
    def outputs(self) -> Locator:
        """Each command of the active terminal with its whole output, as screen readers get it."""
        return self.root.locator(".terminal-pane:not([hidden]) .printed pre")

    def paste(self, text: str) -> None:
        """Open the terminal, and paste a text at its prompt."""
        self.open_tab("kubectl")
        self.prompt.focus()
        self.prompt.evaluate(PASTE, text)

    def type(self, line: str) -> Locator:
        """Enter a command in the terminal. Returns its place in `outputs`, where the answer will appear."""
        self.paste(line)
        before = self.outputs.count()
        self.prompt.press("Enter")
        expect(self.outputs.nth(before)).to_be_attached()
        return self.outputs.nth(before)

    @property
    def editor(self) -> Locator:
        """The text of the editor that is shown."""
        return self.root.locator(".editor:visible .cm-content")

    def run_at(self, speed: int) -> None:
        """Choose a speed and see it chosen."""
        self.press(f"speed:{speed}")
        expect(self.root.locator(f"[data-act='speed:{speed}']")).to_have_attribute("aria-pressed", "true")

    def pause(self) -> float:
        """Pause the clock and return its instant."""
        self.press("pause")
        self.root.locator("[data-act='play']").wait_for()
        return self.now

    def play(self) -> None:
        """Let the clock go on. It may stop again at once, at a turning point."""
        at = self.now
        self.press("play")
        self.until(
            """at => document.querySelector("[data-stage] [data-act='pause']")
              || Number(document.querySelector('[data-clock]').dataset.at) > at""",
            round(at * 1e6),
        )

    def send(self, **action: object) -> None:
        """Send an action to the server, as a part of the page does."""
        self.root.evaluate("(root, action) => root.stage.send(action)", action)

    def act(self, action: str) -> None:
        """Do what a button with that data-act does."""
        self.root.evaluate("(root, action) => root.stage.act(action)", action)

    def stand_at(self, at: float) -> None:
        """Run to that instant as fast as the server can, and stop there. Prefer this to pausing a running
        clock, which overshoots on a busy machine."""
        self.send(do="pause")  # it may have stopped at a turning point by now
        self.send(do="run_until", what="instant", at=round(at * 1e6))
        self.wait_for_time(at)
        self.root.locator("[data-act='play']").first.wait_for(state="attached")

    def seek(self, at: float) -> None:
        """Go to an instant that has passed."""
        self.send(do="go", at=round(at * 1e6))
        self.wait_for_instant(at)

    def arrive(self, or_until: str = "false") -> str:
        """Wait until the clock stops at the next turning point, and return its sentence. Returns "" as soon
        as the JavaScript expression `or_until` is true."""
        stopped = self.until(
            f"""seen => {{
              const {{ point = '' }} = document.querySelector("[data-part='turning']").dataset;
              return ({or_until}) ? 'no' : point && point !== seen && 'yes';
            }}""",
            self.point,
        )
        if stopped == "no":
            return ""
        box = self.root.locator("[data-part='turning']")
        self.point = str(box.get_attribute("data-point"))
        return str(box.locator(".message-text").text_content()).replace("\u2011", "-").replace("\xa0", " ")

    def go_on(self, or_until: str = "false") -> str:
        """Let time pass, and wait for the next turning point; see `arrive`."""
        if self.page.locator("[data-frame='lesson']").count():
            self.act("next")  # its button belongs to the lesson's text
        else:
            self.press("next")
        return self.arrive(or_until)

    def menu(self, machine: str) -> Locator:
        """Open the fault menu of a machine by clicking its name."""
        menu = self.root.locator("[data-part='menu']")
        if not self.machine(machine).count():
            self.act("scene:cluster:machines/worker-*")
        for _ in range(CLICKS):
            self.click_machine(machine)
            with suppress(AssertionError):
                expect(menu).to_be_visible(timeout=1000 * TIMEOUT / CLICKS)
                break
        expect(menu).to_be_visible()
        return menu

    def inject(self, fault: str, machine: str) -> None:
        """Inject a fault into a machine or a process ("cp-1:scheduler") through the machine's menu."""
        self.menu(machine.partition(":")[0]).locator(f"[data-act='inject:{fault}:{machine}']").click()

    @property
    def because(self) -> Locator:
        """The links of the chain that is shown."""
        return self.root.locator("[data-part='because'] [data-link]")

    def ask_why(self, reference: str) -> None:
        """Click a shape, and wait for its causes."""
        if reference.startswith("machines/"):
            self.menu(reference.removeprefix("machines/")).get_by_role("menuitem", name="Why?").click()
        else:
            self.thing(reference).click()
        self.root.locator(f"[data-because='{reference}']").wait_for()

    def run_to(self, event: str) -> None:
        """Let time pass until a turning point whose sentence contains `event`."""
        passed: list[str] = []
        while event not in (message := self.go_on(IS_OVER)):
            passed.append(message)
            assert message, f"nothing more happens after {passed}"

    def expect_branch(self, letter: str) -> None:
        """Wait until this branch is shown."""
        expect(self.root.locator("[data-clock]")).to_have_attribute("data-branch-shown", letter)

    @property
    def acts(self) -> list[str]:
        """The learner's commands, oldest first. The Events tab must be open."""
        return self.root.locator("[data-part='drawer'] li.act .text").all_inner_texts()[::-1]
