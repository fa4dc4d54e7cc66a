"""What is drawn: the scenes at every stop of a lesson, their captions and motion, and the figures."""

import fnmatch
import json
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from courses import catalogue
from k8sarch import frontend
from k8sarch.diagrams import FIGURES, figure_svg
from k8sarch.sandbox.checks import NEW
from tests.browser.conftest import PHONE, ROOT
from tests.browser.layout import resize
from tests.browser.sandboxes import CUT_AT, open_new, open_tape
from tests.browser.stage import Stage
from tests.support import scenes
from tests.support.sampling import sample
from tests.support.scenes import lesson_stops, recorded_steps

WITH_ANSWERS = [lesson.number for lesson in catalogue.current().lessons if lesson.task and lesson.task.answer]
TOURS = [lesson.number for lesson in catalogue.current().lessons if lesson.form == "tour"]
# The picture of a lesson on a phone, at 1366x650 and at 1920x1080.
SIZES = [(390, 320), (896, 490), (1320, 920)]
BUNDLE = """
const { outputFiles } = require('esbuild').buildSync({
  entryPoints: [process.argv[1]], bundle: true, write: false, loader: { '.woff2': 'dataurl' },
});
process.stdout.write(outputFiles[0].text);
"""
CLICKABLE = "[...document.querySelectorAll('[data-see]')].map((each) => each.dataset.see)"
TEXTS_OUTSIDE = """async (figures) => {
  document.body.innerHTML = figures;
  await document.fonts.load('600 13px Inter');
  return [...document.querySelectorAll('.figure text')]
    .filter((text) => {
      const frame = text.closest('.node')?.querySelector('rect') ?? text.closest('svg');
      const [inner, outer] = [text, frame].map((each) => each.getBoundingClientRect());
      return inner.left < outer.left - 1 || inner.right > outer.right + 1;
    })
    .map((text) => text.textContent);
}"""
COUNT_RESTING_FRAMES = """() => {
  const frame = requestAnimationFrame.bind(globalThis);
  globalThis.restingFrames = 0; // since the page last asked for a frame
  globalThis.requestAnimationFrame = (draw) => { restingFrames = 0; return frame(draw); };
  const count = () => { restingFrames += 1; frame(count); };
  count();
}"""
RECORD_NEEDLESS_RESIZES = """picture => {
  globalThis.wasResizedInVain = false;
  new MutationObserver(([{ oldValue }]) => {
    wasResizedInVain ||= oldValue === picture.getAttribute('viewBox');
  }).observe(picture, { attributeFilter: ['viewBox'], attributeOldValue: true });
}"""
RECORD_LABELS = """layer => {
  globalThis.labels = [];
  new MutationObserver(() => labels.push(layer.textContent)).observe(layer, { childList: true });
}"""
# Where the next new pod is drawn, each time that changes.
RECORD_PLACES_OF_NEW_POD = """things => {
  const old = new Set([...things.querySelectorAll('.slip')].map((slip) => slip.dataset.see));
  const findNew = (selector) => [...things.querySelectorAll(selector)].find((pod) => !old.has(pod.dataset.see));
  const leftOf = (shape) => shape.transform.baseVal[0].matrix.e; // where it is, or where it glides to
  globalThis.places = [];
  new MutationObserver(() => {
    const [slip, hexagon] = ['.slip', '.runs'].map(findNew);
    const isInTray = slip && leftOf(slip) < leftOf(things.querySelector('[data-belief]'));
    const place = [slip && (isInTray ? 'tray' : 'column'), hexagon && 'machine'].filter(Boolean).join(' and ');
    if (place && place !== places.at(-1)) places.push(place);
  }).observe(things, { childList: true, attributes: true, subtree: true });
}"""
RECORD_GLIDE = """pod => {
  const animate = pod.animate.bind(pod);
  pod.animate = (frames, options) => {
    globalThis.glided ||= 'transform' in frames;
    return animate(frames, options);
  };
}"""


def bundle(path: Path) -> str:
    command = frontend.node("--input-type=commonjs", "--eval", BUNDLE, str(path))
    return subprocess.run(command, cwd=ROOT, check=True, capture_output=True, encoding="utf-8").stdout


@pytest.fixture(scope="module")
def bare(chromium: Browser) -> Iterator[Page]:
    """A page with the scenes and their styles, without a server."""
    context = chromium.new_context(reduced_motion="reduce")
    page = context.new_page()
    page.set_content('<html lang="en"><svg class="scene"></svg>')
    page.add_style_tag(content=bundle(ROOT / "static/css/stage_page.css"))
    page.add_script_tag(content=bundle(Path(__file__).with_name("scene_check.js")))
    yield page
    context.close()


@pytest.mark.parametrize("number", sample(WITH_ANSWERS, every=8))
def test_every_stop_is_readable_and_shows_what_it_names(number, bare: Page):
    problems = []
    for trial, point in lesson_stops(number):
        named = [name.replace(NEW, "pods/*") for name in point.get("names") or [point["of"]]]
        shown = scenes.sample(trial, point.get("scene") or "cluster", point.get("focus", ""))
        given = json.dumps({**shown, "named": list(filter(None, named))})
        for width, height in SIZES:
            found = bare.evaluate("([s, w, h]) => sceneProblems(JSON.parse(s), w, h)", [given, width, height])
            if point.get("is_question") and not fnmatch.filter(bare.evaluate(CLICKABLE), point["of"]):
                found.append("the answer cannot be clicked")
            problems += [f"{shown['scene']}, {width} px, {point['message']!r}: {each}" for each in found]

    assert not problems, "\n".join(problems)


@pytest.mark.parametrize("number", sample(TOURS, every=5))
def test_every_step_of_a_tour_is_readable_and_shows_what_it_names(number, bare: Page):
    problems, introduced = [], []
    for step, recorded in recorded_steps(number):
        introduced += step.adds
        given = json.dumps({**recorded["frames"][-1], "named": step.names, "introduced": introduced})
        for width, height in SIZES:
            found = bare.evaluate("([s, w, h]) => sceneProblems(JSON.parse(s), w, h)", [given, width, height])
            problems += [f"{width} px, {step.title!r}: {each}" for each in found]

    assert not problems, "\n".join(problems)


def test_check_finds_text_that_is_too_long(bare: Page):
    trial, _ = next(lesson_stops("0.1"))
    given = json.dumps({**scenes.sample(trial, "cluster"), "named": ["pods/shop/nothing"]})

    assert bare.evaluate("s => sceneProblems(JSON.parse(s), 960, 710)", given) == [
        "pods/shop/nothing is not drawn"
    ]
    bare.evaluate("document.querySelector('.pill text').textContent = 'a name that is much too long'")
    assert "leaves its shape" in " ".join(bare.evaluate("textProblems(document.querySelector('svg'))"))


def test_render_touches_only_what_has_changed(bare: Page):
    changes = bare.evaluate(
        """() => {
        const item = (key, x) => ({ tag: 'g', key, attributes: { 'data-x': x }, children: [`item ${key}`] });
        const list = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
        render(list, [item('a', 1), item('b', 1), item('c', 1)]);
        const [a, b, c] = list.children;
        const observer = new MutationObserver(() => {});
        observer.observe(list, { childList: true, attributes: true, characterData: true, subtree: true });
        render(list, [item('a', 1), item('b', 1), item('c', 1)]);
        const idle = observer.takeRecords().length;
        render(list, [null, item('b', 1), false, item('c', 2)]);
        const changed = observer.takeRecords().length;
        return [idle, changed, list.children[0] === b, list.children[1] === c, list.contains(a)];
    }"""
    )

    assert changes == [0, 2, True, True, False]


def test_render_keeps_the_focus_on_a_shape_that_it_moves(bare: Page):
    has_focus = bare.evaluate(
        """() => {
        const item = (key) => ({ tag: 'g', key, attributes: { tabindex: -1 }, children: [] });
        const list = document.body.appendChild(document.createElementNS('http://www.w3.org/2000/svg', 'svg'));
        render(list, [item('a'), item('b')]);
        list.lastChild.focus();
        render(list, [item('b'), item('a')]);
        return document.activeElement === list.firstChild;
    }"""
    )

    assert has_focus


def test_caption_covers_nothing_and_its_subject_is_in_view(site, page):
    stage = open_tape(page, site, {CUT_AT: "fault power_off machine=worker-4"}, until=CUT_AT + 30)
    stage.run_to("Unknown")
    assert stage.find_texts_under_caption() == []

    resize(page, **PHONE)

    stage.expect_marked("machines/worker-4", "named")
    expect(stage.machine("worker-4")).to_be_in_viewport()
    assert stage.find_texts_under_caption() == []


def test_picture_moves_only_while_something_happens(site, new_page):
    stage = open_new(new_page(reduced_motion="no-preference"), site)

    watch_the_dots_move_without_a_layout(stage)
    watch_a_request_travel_with_its_label(stage)
    watch_a_new_pod_pass_the_record_before_it_runs(stage)
    pause_and_see_no_frames_drawn(stage)
    watch_a_pod_glide_into_the_next_scene(stage)


def watch_the_dots_move_without_a_layout(stage: Stage) -> None:
    expect(stage.moving_dots.first).to_be_attached()
    stage.part("picture").evaluate(RECORD_NEEDLESS_RESIZES)
    stage.wait_for_time(stage.now + 1)
    assert not stage.page.evaluate("wasResizedInVain")
    stage.until(
        "() => !document.querySelector('[data-part=picture]').getAnimations({ subtree: true }).length"
    )


def watch_a_request_travel_with_its_label(stage: Stage) -> None:
    stage.part("messages").evaluate(RECORD_LABELS)
    stage.send(do="kubectl", id="", line="create configmap greeting")
    stage.until("() => labels.some((text) => text.includes('create configmaps'))")
    expect(stage.part("description")).to_contain_text("create ConfigMap")


def watch_a_new_pod_pass_the_record_before_it_runs(stage: Stage) -> None:
    stage.expect_ready_pods(7)
    stage.drawing.evaluate(RECORD_PLACES_OF_NEW_POD)
    stage.scale_button("shop/web", 4).click()
    stage.expect_ready_pods(8)
    assert stage.page.evaluate("places") == ["tray", "column", "column and machine"]


def pause_and_see_no_frames_drawn(stage: Stage) -> None:
    stage.pause()
    stage.page.evaluate(COUNT_RESTING_FRAMES)
    stage.until("() => restingFrames >= 60 && !document.getAnimations().length")


def watch_a_pod_glide_into_the_next_scene(stage: Stage) -> None:
    pod = stage.hexagons.and_(stage.things("pods/shop/db-"))
    pod.click()
    pod.evaluate(RECORD_GLIDE)
    stage.press("scene:objects")
    stage.until("() => globalThis.glided")


def test_no_text_of_a_figure_is_wider_than_its_box(site, page):
    """Graphviz cannot measure the font of the page."""
    page.goto(f"{site.address}/sign-in/")

    assert page.evaluate(TEXTS_OUTSIDE, "".join(map(figure_svg, FIGURES))) == []
