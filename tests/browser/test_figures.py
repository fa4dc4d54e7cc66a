"""The figures in the font of the page, which Graphviz cannot measure."""

import pytest

from k8sarch.diagrams import FIGURES, figure_svg

pytestmark = [pytest.mark.browser, pytest.mark.needs("Graphviz")]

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


def test_no_text_is_wider_than_its_box(site, page):
    page.goto(f"{site.address}/sign-in/")

    assert page.evaluate(TEXTS_OUTSIDE, "".join(map(figure_svg, FIGURES))) == []
