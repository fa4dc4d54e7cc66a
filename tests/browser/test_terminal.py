"""The terminal of the page: each answer stands under the line that it belongs to."""

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from k8sarch.sandbox.limits import LINE_LETTERS_MAX
from tests.browser.conftest import DESKTOP, PHONE
from tests.browser.stage import LESSON, Stage
from tests.browser.test_sandbox import open_new
from tests.support.servers import Server

# Each thing that something else lies on, in the middle, where a click goes.
COVERED = """things => things.flatMap(thing => {
    thing.scrollIntoView({ block: "nearest", inline: "nearest" });
    const { x, y, width, height } = thing.getBoundingClientRect();
    const top = document.elementFromPoint(x + width / 2, y + height / 2);
    return thing.contains(top) ? [] : [`${top?.outerHTML.slice(0, 80)} covers ${thing.outerHTML.slice(0, 80)}`];
})"""


def test_output_stays_with_its_line_after_a_refused_line(site: Server, page: Page):
    stage = open_new(page, site)
    stage.press("tab:kubectl")
    prompt = stage.root.get_by_label("kubectl command")
    for line in ("kubectl", "get pods " + "x" * LINE_LETTERS_MAX, "get nodes", "get namespaces"):
        prompt.fill(line)
        prompt.press("Enter")
    answers = stage.root.locator(".printed pre")

    expect(answers.nth(0)).to_contain_text("kubectl controls the Kubernetes cluster manager.")
    expect(answers.nth(1)).to_contain_text(f"1 to {LINE_LETTERS_MAX} printable characters")
    expect(answers.nth(2)).to_contain_text("worker-1")
    expect(answers.nth(2)).to_have_css("white-space", "pre")  # a table scrolls, a sentence wraps
    expect(answers.nth(3)).to_contain_text("kube-system")


PASTED = """$ kubectl create deployment hey \\
    --image=nginx
# then look
kubectl get deployments
"""


def test_command_line_has_completion_history_and_multiline_input(site: Server, page: Page):
    stage = open_new(page, site)
    stage.press("tab:kubectl")
    prompt, answers = stage.root.get_by_label("kubectl command"), stage.root.locator(".printed pre")
    prompt.press_sequentially("kubectl get dep")
    prompt.press("Tab")
    expect(prompt).to_have_value("kubectl get deployments ")
    prompt.press_sequentially("-n shop w")
    prompt.press("Tab")
    expect(prompt).to_have_value("kubectl get deployments -n shop web ")
    prompt.press("Enter")
    expect(answers.last).to_contain_text("web    3/3")

    prompt.fill("kubectl describe ")
    prompt.press("Tab")
    page.get_by_role("button", name="statefulsets", exact=True).click()
    expect(prompt).to_have_value("kubectl describe statefulsets ")
    prompt.press("Control+c")
    expect(prompt).to_have_value("")
    prompt.press("Tab")
    expect(prompt).not_to_be_focused()  # the keyboard is not trapped

    prompt.fill(PASTED)
    prompt.press("Enter")
    expect(answers).to_have_count(3)
    expect(answers.nth(1)).to_have_text(
        "$ kubectl create deployment hey --image=nginx\ndeployment.apps/hey created"
    )
    expect(answers.nth(2)).to_contain_text("hey")

    prompt.fill("kubectl get deployments -w | grep hey")
    prompt.press("Enter")
    expect(answers.last).to_contain_text("hey")
    page.get_by_role("button", name="Stop kubectl get deployments").click()
    expect(answers.last).to_contain_text("^C")

    for line in ("kubectl exec -it deploy/web -n shop -- sh", "cd /etc", "ls | grep hosts", "exit"):
        prompt.fill(line)
        prompt.press("Enter")
        expect(stage.root.locator("[data-kubectl] .line")).to_contain_text(
            {"cd /etc": "/etc #", "exit": "$"}.get(line, " #")
        )
    expect(answers.last).to_have_text("/etc # ls | grep hosts\nhosts")

    page.reload()
    stage.wait_until_live()
    stage.press("tab:kubectl")
    prompt.focus()
    page.wait_for_function(
        "() => performance.getEntriesByType('resource').some(({ name }) => name.includes('command_line'))"
    )
    for earlier in ("exit", "ls | grep hosts", "cd /etc"):
        prompt.press("ArrowUp")
        expect(prompt).to_have_value(earlier)


@pytest.mark.parametrize("viewport", [DESKTOP, PHONE])
def test_manifest_is_edited_corrected_and_applied(
    site: Server, new_page: Callable[..., Page], viewport: dict[str, int]
):
    page = new_page(viewport=viewport)
    stage = open_new(page, site)
    apply_manifest = page.get_by_role("button", name="Apply manifest")
    apply_manifest.click()
    editor, answers = page.get_by_label("Manifest", exact=True), stage.root.locator(".printed pre")
    expect(editor).to_be_focused()
    given = editor.input_value()

    editor.fill("kind: Pod\nmetadata:\n  name: x\n wrong: y")
    editor.press("Control+Enter")
    expect(answers.last).to_contain_text("yaml: line 4: did not find expected key")
    expect(stage.root.locator(".editor .wrong")).to_have_text("4")

    editor.fill(given.rstrip())
    editor.press("Enter")
    page.keyboard.type("imagePullPolicy: Always")
    assert editor.input_value().endswith("\n          imagePullPolicy: Always"), (
        "a new line is indented like the last"
    )
    editor.press("Enter")
    page.keyboard.type("comm")
    page.get_by_role("button", name="command", exact=True).click()
    page.keyboard.type("sleep")
    page.keyboard.press("Enter")
    page.keyboard.type("- 1h")
    assert editor.input_value().endswith("\n          command:\n            - sleep\n            - 1h")
    page.get_by_role("button", name="Apply", exact=True).click()
    expect(answers.last).to_contain_text("deployment.apps/hello created")
    expect(stage.root.locator(".editor .wrong")).to_have_count(0)
    stage.until("[...document.querySelectorAll('[data-see^=\"pods/shop/hello-\"]')].length === 2")

    stage.press("tab:events")
    stage.press("tab:kubectl")
    expect(editor).to_have_value(re.compile("imagePullPolicy"))

    page.reload()
    stage.wait_until_live()
    apply_manifest.click()
    expect(editor).to_have_value(re.compile("name: hello"))


@pytest.mark.parametrize("viewport", [DESKTOP, PHONE])
def test_terminal_in_a_lesson_covers_no_clickable_shape(
    site: Server, new_page: Callable[..., Page], viewport: dict[str, int]
):
    page = new_page(viewport=viewport)
    page.goto(f"{site.address}{LESSON}")
    stage = Stage(page).wait_until_live()
    if viewport is PHONE:
        page.locator("[data-whole]").click()
    else:
        stage.press("details")
    stage.press("tab:kubectl")
    expect(stage.root.get_by_label("kubectl command")).to_be_visible()

    things = stage.root.locator("[data-see^='pods/'], [data-see^='components/']")
    assert things.count() > 15
    assert things.evaluate_all(COVERED) == []


def test_failing_line_in_a_lesson_leaves_the_clock_running(site: Server, page: Page):
    page.goto(f"{site.address}{LESSON}")
    stage = Stage(page).wait_until_live()
    stage.press("details")
    stage.press("tab:kubectl")
    prompt, answers = stage.root.get_by_label("kubectl command"), stage.root.locator(".printed pre")
    for line, why in (
        ("kubectl scale deployment web -replicas=5 -n shop", "unknown shorthand flag"),
        ("kubectl delete pod web -n shop", "not found"),
    ):
        prompt.fill(line)
        prompt.press("Enter")
        expect(answers.last).to_contain_text(why)
        expect(stage.root.locator(".live")).to_have_text("Live")


def test_pod_nickname_is_expanded_except_in_the_container_command(site: Server, page: Page):
    stage = open_new(page, site)
    stage.press("tab:kubectl")
    nickname = stage.root.locator("[data-see^='pods/shop/web-'] .nick").first.text_content()
    stage.root.get_by_label("kubectl command").fill(f"kubectl exec {nickname} -n shop -- echo {nickname}")
    stage.root.get_by_label("kubectl command").press("Enter")

    answer = rf"exec web-\w+-\w+ -n shop -- echo {nickname}\s+{nickname}"
    expect(stage.root.locator(".printed pre").last).to_have_text(re.compile(answer))
