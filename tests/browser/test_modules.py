"""The modules that need a DOM, called in an empty page. Pure modules are tested in `tests/js/`."""

import pytest
from playwright.sync_api import Page

pytestmark = pytest.mark.browser


def test_render_touches_only_what_has_changed(page: Page, static_address: str) -> None:
    page.goto(f"{static_address}/static/js/")
    changes = page.evaluate(
        """async () => {
        const { render } = await import('/static/js/shared/svg.js');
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


def test_status_of_a_part_can_contain_code(page: Page, static_address: str) -> None:
    page.goto(f"{static_address}/static/js/")
    html = page.evaluate(
        """async () => {
        const { render } = await import('/static/js/shared/svg.js');
        const { tag, withCode } = await import('/static/js/shared/tag.js');
        const status = document.createElement('div');
        render(status, [tag('p', null, withCode('Use `kubectl <x>`.'))]);
        return status.querySelector('p').innerHTML;
    }"""
    )

    assert html == "Use <code>kubectl &lt;x&gt;</code>."
