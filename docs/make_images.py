"""Make the images in `docs/images/` from a running site.

    .venv/bin/python -m docs.make_images [recording] [class] [overview] [grades] [report] [diagrams] [scenes]

Run `manage.py test --all` once before, which installs Pillow and Chromium. Look at the images before
you commit.
"""

import io
import math
import os
import sys
from collections.abc import Callable
from pathlib import Path
from tempfile import TemporaryDirectory

import django
from PIL import Image, ImageDraw
from playwright.sync_api import Browser, Locator, Page, expect, sync_playwright

from k8sarch.diagrams.layout import lay_out
from tests.browser.people import post
from tests.browser.stage import Stage
from tests.support.browsers import start_chromium
from tests.support.servers import Server

IMAGES = Path(__file__).parent / "images"
RECORDING_BYTES_MAX = 2_000_000
TIMEOUT_MS = 90_000
POINTER = ((0, 0), (0, 26), (6, 20), (11, 31), (16, 29), (11, 18), (19, 18))


def screenshot(page: Page) -> Image.Image:
    return Image.open(io.BytesIO(page.screenshot())).convert("RGB")


def save_screenshot(page: Page, name: str) -> None:
    page.mouse.move(0, 300)  # the projector shows its header while the pointer is at the top
    screenshot(page).save(IMAGES / f"{name}.webp", lossless=True)


class Recording:
    """Screenshots with a mouse pointer. Each has a set duration, so a slow machine makes the same film."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.pointer = (620.0, 330.0)
        self.frames: list[Image.Image] = []
        self.durations_ms: list[int] = []

    def add(self, seconds: float, image: Image.Image | None = None) -> None:
        """Show `image`, or the page as it is now, for so many seconds."""
        frame = (image or screenshot(self.page)).copy()
        x, y = self.pointer
        outline = [(x + dx, y + dy) for dx, dy in POINTER]
        ImageDraw.Draw(frame).polygon(outline, fill="black", outline="white", width=2)
        self.frames.append(frame)
        self.durations_ms.append(round(1000 * seconds))

    def point_at(self, target: Locator, x: float = 0.5, y: float = 0.5) -> None:
        """Move the pointer to `target`. `x` and `y` are fractions of its size."""
        box = target.bounding_box()
        assert box, "the target is not visible"
        (x0, y0), x1, y1 = self.pointer, box["x"] + x * box["width"], box["y"] + y * box["height"]
        image = screenshot(self.page)
        for part in (0.05, 0.15, 0.3, 0.5, 0.7, 0.85, 0.95, 1):
            self.pointer = (x0 + part * (x1 - x0), y0 + part * (y1 - y0))
            self.add(0.06, image)
        self.add(0.2, image)

    def add_until(self, is_over: Callable[[], bool], seconds: float) -> None:
        """Take screenshots until `is_over`, and show up to three of them a second for so many seconds."""
        images = [screenshot(self.page)]
        while not is_over():
            images.append(screenshot(self.page))
        images = images[:: math.ceil(len(images) / (3 * seconds))]
        for image in images:
            self.add(seconds / len(images), image)

    def save(self, path: Path) -> None:
        # With one small palette for all frames, unchanged areas cost nothing.
        palette = self.frames[-1].quantize(64, Image.Quantize.FASTOCTREE)
        first, *others = (frame.quantize(palette=palette, dither=Image.Dither.NONE) for frame in self.frames)
        first.save(
            path, save_all=True, append_images=others, duration=self.durations_ms, lossless=True, kmax=0
        )
        assert path.stat().st_size < RECORDING_BYTES_MAX, "the recording is too large"


def make_recording(browser: Browser, site: Server) -> None:
    """Cut the power of a worker, watch the recovery, and ask why a new pod exists."""
    page = browser.new_page(viewport={"width": 1440, "height": 900})
    page.set_default_timeout(TIMEOUT_MS)
    page.goto(f"{site.address}/sandbox/")
    stage = Stage(page).wait_until_live()
    stage.stand_at(60)
    old_pods = set(stage.pods)
    film = Recording(page)

    film.add(0.8)
    cut = stage.switch("worker-2")
    film.point_at(cut)
    cut.click()
    stage.expect_off("worker-2")
    film.add(0.8)

    callout = stage.root.locator("[data-part='turning']")
    message = ""
    while "All pods" not in message:
        film.add_until(lambda: (callout.get_attribute("data-point") or stage.point) != stage.point, 0.6)
        message = stage.arrive()
        page.wait_for_timeout(600)  # the callout fades in
        film.add(1.3)

    page.keyboard.press("Escape")
    new_pod = stage.thing(max(set(stage.pods) - old_pods))
    film.point_at(new_pod, x=0.7, y=0.6)
    new_pod.click()
    expect(stage.because.last).to_contain_text("You cut the power of worker-2")
    film.add(1.5)
    for link in stage.because.all()[4:]:
        link.evaluate("link => link.scrollIntoView({ block: 'nearest' })")
        film.add(0.25)
    film.point_at(stage.because.last, x=0.75, y=0.9)
    film.add(1.8)
    film.save(IMAGES / "power-cut.webp")
    page.close()


def make_class_screenshots(browser: Browser, site: Server) -> None:
    """Let simulated learners follow lesson 6.1 and then work alone. Take the console and the projector."""
    console = open_demo_class(browser, site, 1366, 720)
    console.get_by_role("button", name="Try it with simulated learners").click()
    expect(console.get_by_text("Needs you")).to_be_visible()
    save_screenshot(console, "console")

    while not console.url.endswith("#result"):
        console.locator("[data-main-button]").click()
    projector = open_demo_class(browser, site, 1280, 720)
    projector.goto(console.url.replace("live/#result", "projector/"))
    expect(projector.get_by_text("The result")).to_be_visible()
    save_screenshot(projector, "projector")
    projector.close()

    console.get_by_role("button", name="Work alone").click()
    expect(console.locator(".tile .spark").nth(12)).to_be_visible()
    console.locator(".tile.is-asking [data-learner]").first.click()
    expect(console.get_by_role("link", name="Watch")).to_be_visible()
    save_screenshot(console, "wall")
    console.get_by_role("button", name="End the class").click()
    console.get_by_role("button", name="End it").click()
    expect(console.get_by_text("Begin a live class")).to_be_visible()
    console.close()


def open_demo_class(browser: Browser, site: Server, width: int, height: int) -> Page:
    """Open the Overview of the demo class, and wait until that is filled."""
    page = browser.new_page(viewport={"width": width, "height": height}, reduced_motion="reduce")
    page.set_default_timeout(TIMEOUT_MS)
    username, password = site.login()
    post(page, f"{site.address}/sign-in/", username=username, password=password)
    page.goto(f"{site.address}/teach/")
    page.get_by_role("link", name="Demo class").click()
    expect(page.get_by_text("What to repeat")).to_be_visible()
    return page


def make_overview_screenshot(browser: Browser, site: Server) -> None:
    page = open_demo_class(browser, site, 1366, 650)
    save_screenshot(page, "overview")
    page.close()


def make_grades_screenshot(browser: Browser, site: Server) -> None:
    """Take the grades of a class in the middle of its term, with the details of one score."""
    page = open_demo_class(browser, site, 1440, 760)
    page.get_by_role("link", name="Grades", exact=True).click()
    page.locator("td.of-all a.grade").nth(1).click()
    expect(page.locator("#made-of")).to_be_visible()
    save_screenshot(page, "gradebook")
    page.close()


def make_report_screenshot(browser: Browser, site: Server) -> None:
    """Take the failure report of the example shop, with the proof of a patch."""
    page = browser.new_page(viewport={"width": 1366, "height": 720}, reduced_motion="reduce")
    page.set_default_timeout(TIMEOUT_MS)
    page.goto(f"{site.address}/sandboxes/import/")
    page.get_by_role("button", name="Try the manifests of a shop").click()
    page.get_by_label("Name of the sandbox").fill("My shop")
    page.get_by_role("button", name="Create the sandbox").click()
    expect(page.get_by_role("link", name="Download")).to_be_visible()
    page.get_by_role("link", name="blocks the drain").click()
    expect(page.locator("#detail")).to_contain_text("cannot be evicted")
    page.get_by_role("link", name="Try the patch").click()
    expect(page.get_by_text("The patch helps")).to_be_visible()
    page.evaluate("document.activeElement.blur(); scrollTo(0, 0)")
    save_screenshot(page, "failure-report")
    page.close()


def make_scene_screenshots(browser: Browser, site: Server) -> None:
    """Take two lessons at a stop."""
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "tests.settings")
    django.setup()
    from tests.browser.lessons import Lesson, find_lesson

    for name, number, scheme in (("objects", "0.3", "light"), ("node", "5.4", "dark")):
        page = browser.new_page(
            viewport={"width": 1366, "height": 768}, color_scheme=scheme, reduced_motion="reduce"
        )
        page.set_default_timeout(TIMEOUT_MS)
        lesson = Lesson(page, site, find_lesson(number).url).wait_until_live()
        lesson.go_to("event-")
        lesson.press("Let time pass")
        lesson.stage.wait_for_scene(name)
        page.wait_for_timeout(600)
        save_screenshot(page, name)
        page.close()


def make_diagrams(browser: Browser, site: Server) -> None:
    """Lay out the diagrams of ARCHITECTURE.md."""
    for source in IMAGES.glob("*.dot"):
        source.with_suffix(".svg").write_text(lay_out(source.read_text(encoding="utf-8")), encoding="utf-8")


MAKERS: dict[str, Callable[[Browser, Server], None]] = {
    "recording": make_recording,
    "class": make_class_screenshots,
    "overview": make_overview_screenshot,
    "grades": make_grades_screenshot,
    "report": make_report_screenshot,
    "diagrams": make_diagrams,
    "scenes": make_scene_screenshots,  # last: later commands would inherit the settings of the tests
}


def main(names: list[str]) -> None:
    expect.set_options(timeout=TIMEOUT_MS)
    with TemporaryDirectory() as folder, sync_playwright() as playwright:
        site = Server(Path(folder) / "data", demo_term=True).launch()
        try:
            browser = start_chromium(playwright)
            for name in names or MAKERS:
                MAKERS[name](browser, site)
        finally:
            site.stop()


if __name__ == "__main__":
    main(sys.argv[1:])
