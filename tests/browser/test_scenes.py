"""The scenes: at every stop of every lesson, and on a page with their tabs, captions and motion."""

import fnmatch
import json
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from courses import catalogue
from k8sarch import frontend
from k8sarch.explain.scenes import SCENES
from k8sarch.sandbox.checks import NEW
from tests.browser.conftest import PHONE, ROOT
from tests.browser.layout import resize
from tests.browser.sandboxes import open_new
from tests.support.sampling import sampled
from tests.support.scenes import lesson_stops, recorded_steps, sample

pytestmark = pytest.mark.browser
WITH_ANSWERS = [lesson.number for lesson in catalogue.current().lessons if lesson.task and lesson.task.answer]
TOURS = [lesson.number for lesson in catalogue.current().lessons if lesson.form == "tour"]
ONE_FOR_EACH_SCENE = {
    "cluster": "1.1",
    "objects": "0.3",
    "etcd": "2.1",
    "scheduler": "3.3",
    "node": "5.2",
    "network": "5.9",
}
# The picture of a lesson on a phone, at 1366x650 and at 1920x1080.
SIZES = [(390, 320), (896, 490), (1320, 920)]
BUNDLE = """
const { outputFiles } = require('esbuild').buildSync({
  entryPoints: [process.argv[1]], bundle: true, write: false, loader: { '.woff2': 'dataurl' },
});
process.stdout.write(outputFiles[0].text);
"""
CLICKABLE = "[...document.querySelectorAll('[data-see]')].map((each) => each.dataset.see)"
COVERED = """() => {
  const caption = document.querySelector('.turning').getBoundingClientRect();
  const view = document.querySelector('.scroller').getBoundingClientRect();
  return [...document.querySelectorAll('.things text')].filter((text) => {
    const box = text.getBoundingClientRect();
    return box.top < view.bottom && box.left < caption.right && caption.left < box.right
      && box.top < caption.bottom && caption.top < Math.min(box.bottom, view.bottom);
  }).map((text) => text.textContent);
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


@pytest.mark.parametrize("number", sampled(WITH_ANSWERS, ONE_FOR_EACH_SCENE.values()))
def test_every_stop_is_readable_and_shows_what_it_names(number, bare: Page):
    problems = []
    for trial, point in lesson_stops(number):
        named = [name.replace(NEW, "pods/*") for name in point.get("names") or [point["of"]]]
        shown = sample(trial, point.get("scene") or "cluster", point.get("focus", ""))
        given = json.dumps({**shown, "named": list(filter(None, named))})
        for width, height in SIZES:
            found = bare.evaluate("([s, w, h]) => sceneProblems(JSON.parse(s), w, h)", [given, width, height])
            if point.get("is_question") and not fnmatch.filter(bare.evaluate(CLICKABLE), point["of"]):
                found.append("the answer cannot be clicked")
            problems += [f"{shown['scene']}, {width} px, {point['message']!r}: {each}" for each in found]

    assert not problems, "\n".join(problems)


@pytest.mark.parametrize("number", sampled(TOURS, ["0.0"]))
def test_every_step_of_a_tour_is_readable_and_shows_what_it_names(number, bare: Page):
    problems, introduced = [], []
    for step, recorded in recorded_steps(number):
        introduced += step.adds
        given = json.dumps({**recorded["frames"][-1], "named": step.names, "introduced": introduced})
        for width, height in SIZES:
            found = bare.evaluate("([s, w, h]) => sceneProblems(JSON.parse(s), w, h)", [given, width, height])
            problems += [f"{width} px, {step.title!r}: {each}" for each in found]

    assert not problems, "\n".join(problems)


def test_sample_has_a_lesson_for_each_scene():
    assert ONE_FOR_EACH_SCENE.keys() == set(SCENES)
    for scene, number in ONE_FOR_EACH_SCENE.items():
        assert scene in {point.scene for point in catalogue.current().numbered(number).task.turning_points}


def test_check_finds_text_that_is_too_long(bare: Page):
    trial, _ = next(lesson_stops("0.1"))
    given = json.dumps({**sample(trial, "cluster"), "named": ["pods/shop/nothing"]})

    assert bare.evaluate("s => sceneProblems(JSON.parse(s), 960, 710)", given) == [
        "pods/shop/nothing is not drawn"
    ]
    bare.evaluate("document.querySelector('.pod text').textContent = 'a name that is much too long'")
    assert "leaves its shape" in " ".join(bare.evaluate("textProblems(document.querySelector('svg'))"))


def test_caption_covers_nothing_and_its_subject_is_in_view(site, page):
    stage = open_new(page, site)
    stage.inject("power_off", "worker-4")
    stage.run_to("Unknown")
    assert page.evaluate(COVERED) == []

    resize(page, **PHONE)

    expect(stage.root.locator(".named[data-see='machines/worker-4']")).to_be_in_viewport()
    assert page.evaluate(COVERED) == []


def test_pod_glides_to_its_place_in_the_next_scene(site, new_page):
    page = new_page(reduced_motion="no-preference")
    stage = open_new(page, site)
    stage.pause()
    pod = stage.root.locator("[data-see^='pods/shop/db-']")
    pod.click()
    pod.evaluate(
        """pod => {
          const animate = pod.animate.bind(pod);
          pod.animate = (frames, options) => {
            globalThis.glided ||= 'transform' in frames;
            return animate(frames, options);
          };
        }"""
    )
    stage.press("scene:objects")

    stage.until("() => globalThis.glided")


def test_request_of_kubectl_travels_with_a_label(site, new_page):
    page = new_page(reduced_motion="no-preference")
    stage = open_new(page, site)
    stage.root.locator("[data-part='messages']").evaluate(
        """layer => {
          globalThis.labels = [];
          new MutationObserver(() => labels.push(layer.textContent)).observe(layer, { childList: true });
        }"""
    )
    stage.send(do="kubectl", id="", line="create configmap greeting")

    stage.until("() => labels.some((text) => text.includes('create configmaps'))")
    expect(stage.root.locator(".things")).to_contain_text("create ConfigMap")
