"""Opens sandboxes in a browser, and reads the links to their moments."""

import re

from playwright.sync_api import Page, expect

from k8sarch.cluster import ClusterSpec, Tape, seconds
from tests.browser.people import post, post_file
from tests.browser.stage import Stage
from tests.support.servers import Server

CUT_AT = 40  # seconds: the instant at which `open_after_power_cut` cuts the power
CUT = "fault power_off machine=worker-2"


def open_new(page: Page, site: Server, name: str = "Mine", **fields: object) -> Stage:
    """Create a sandbox whose clock runs, and wait for its picture.

    `fields` replace the initial values of the form.
    """
    initial = {"control_planes": 3, "workers": 4, "zones": 2, "seed": 1, "shop": "on"}
    created = post(page, f"{site.address}/sandboxes/", name=name, **{**initial, **fields})
    page.goto(created.url)
    return Stage(page).wait_until_live()


def open_tape(
    page: Page, site: Server, commands: dict[int, str], *, until: int, name: str = "Mine", **spec: object
) -> Stage:
    """Open a sandbox that has run `commands`, each at its second, and is paused at the second `until`.

    `spec` has fields of a ClusterSpec. The tape is uploaded, so its history is the same on every machine.
    """
    lines = tuple((seconds(at), line) for at, line in commands.items())
    tape = Tape(ClusterSpec(**spec), lines, end=seconds(until))
    address = post_file(page, f"{site.address}/sandboxes/bring/", tape.text(), title=name).url
    page.goto(address)
    if "/playing/" in address:
        page.wait_for_url(re.compile(r"/sandboxes/[^/]+/$"))
        page.reload()  # without the notice of the import
    stage = Stage(page).wait_until_live()
    stage.wait_for_instant(until)
    return stage


def open_after_power_cut(page: Page, site: Server, after: int = 65, **options: object) -> Stage:
    """Open a sandbox that is paused `after` seconds after worker-2 lost its power. By default the cluster has
    noticed that, and has not replaced the pods yet. `options` are those of `open_tape`."""
    return open_tape(page, site, {CUT_AT: CUT}, until=CUT_AT + after, **options)


def read_moment_link(page: Page) -> str:
    """The link to what is shown, as the pop-up gives it."""
    page.locator(".toolbar [data-act='moment']").click()
    box = page.get_by_role("dialog", name="Link to this moment")
    expect(box).to_be_visible()
    link = box.get_by_label("Link", exact=True).input_value()
    box.get_by_role("button", name="Close").click()
    expect(box).to_be_hidden()
    return link
