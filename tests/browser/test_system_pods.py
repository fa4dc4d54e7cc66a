"""The switch for the system pods, and a component whose manifest is moved."""

import pytest
from playwright.sync_api import expect

from tests.browser.sandboxes import open_new

pytestmark = pytest.mark.browser


def test_moved_manifest_is_drawn_explained_and_rewound(site, page, take_pictures):
    stage = open_new(page, site, control_planes=1, workers=2)
    scheduler = stage.thing("components/cp-1/scheduler")
    dns = stage.root.locator("[data-see^='pods/kube-system/coredns-']")
    expect(dns).to_have_count(0)

    stage.press("system")
    expect(dns).to_have_count(2)
    expect(scheduler).to_contain_text("kube-scheduler.yaml")

    stage.stand_at(stage.pause() + 2)
    before = stage.now - 1
    stage.play()
    stage.type("ssh cp-1 sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp")
    expect(scheduler).to_contain_text("stopped: its file is gone")
    scheduler.click()
    expect(stage.root).to_contain_text("The scheduler on cp-1 stopped because you moved its manifest.")
    take_pictures(page, "system-pods")

    stage.send(do="go", at=round(before * 1e6))
    expect(scheduler).to_contain_text("kube-scheduler.yaml")
