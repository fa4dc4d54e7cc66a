"""The terminal and the editor."""

import re

from playwright.sync_api import Page, expect

from k8sarch.sandbox.limits import LINE_LENGTH_MAX
from tests.browser.sandboxes import open_new
from tests.browser.stage import box_of
from tests.support.servers import Server


def test_output_stays_with_its_line_after_a_refused_line(site: Server, page: Page):
    stage = open_new(page, site)
    lines = ("kubectl", "get pods " + "x" * LINE_LENGTH_MAX, "get nodes", "get namespaces")
    answers = [stage.type(line) for line in lines]

    expect(answers[0]).to_contain_text("kubectl controls the Kubernetes cluster manager.")
    expect(answers[1]).to_contain_text(f"1 to {LINE_LENGTH_MAX} printable characters")
    expect(answers[2]).to_contain_text("worker-1")
    expect(stage.screen).to_contain_text("kube-system")


def test_selecting_text_obeys_the_content_security_policy(site: Server, page: Page):
    stage = open_new(page, site, control_planes=1, workers=1, zones=1, shop="")
    expect(stage.type("get nodes")).to_contain_text("worker-1")
    word = box_of(stage.screen.get_by_text("worker-1").first)

    page.mouse.dblclick(word["x"] + 10, word["y"] + 5)

    expect(stage.screen.locator(".xterm-decoration-top").first).not_to_have_css(
        "background-color", "rgba(0, 0, 0, 0)"
    )


PASTED = """$ kubectl create deployment hey \\
    --image=nginx
# then look
kubectl get deployments
"""


def test_command_line_has_completion_history_and_multiline_input(site: Server, page: Page, take_pictures):
    stage, keys = open_new(page, site), page.keyboard
    stage.open_tab("kubectl")
    expect(stage.prompt).to_be_focused()
    keys.type("get dep")
    keys.press("Tab")
    expect(stage.screen).to_contain_text("$ get deployments")
    keys.type("-n shop")
    keys.press("Control+a")
    keys.type("kubectl \n")
    expect(stage.outputs.last).to_contain_text(
        re.compile(r"\$ kubectl get deployments -n shop.*web +3/3", re.S)
    )

    keys.type("kubectl describe s")
    keys.press("Tab")
    expect(stage.screen).to_contain_text("statefulsets")
    keys.press("Control+c")
    expect(stage.screen).to_contain_text("describe s^C")
    keys.press("Tab")
    expect(stage.prompt).not_to_be_focused()  # the keyboard is not trapped

    expect(stage.type(PASTED)).to_have_text(
        "$ kubectl create deployment hey --image=nginx\ndeployment.apps/hey created"
    )
    expect(stage.outputs.last).to_contain_text(re.compile("READY.*hey", re.S))
    take_pictures(page, "terminal", at_own_size=True)

    page.reload()
    stage.wait_until_live().open_tab("kubectl")
    expect(stage.prompt).to_be_focused()
    keys.press("ArrowUp")
    expect(stage.screen).to_contain_text("$ kubectl get deployments")
    keys.press("Control+u")
    keys.press("Control+r")
    keys.type("image")
    expect(stage.screen).to_contain_text("`image': kubectl create deployment hey")


def test_watch_redraws_while_another_tab_changes_the_cluster(site: Server, page: Page):
    stage = open_new(page, site)
    stage.type("watch -n 1 kubectl get deployment web -n shop")
    expect(stage.screen).to_contain_text("3/3")
    stage.press("add-terminal")
    expect(stage.outputs).to_have_count(0)
    expect(stage.type("kubectl scale deployment web --replicas=1 -n shop")).to_contain_text("scaled")
    page.get_by_role("button", name="Terminal 1").click()

    expect(stage.screen).to_contain_text("1/1")
    expect(stage.screen).not_to_contain_text("3/3")
    stage.prompt.press("Control+c")
    expect(stage.screen).to_contain_text("^C")


def test_a_session_on_a_machine_edits_its_files(site: Server, page: Page, take_pictures):
    stage, keys = open_new(page, site), page.keyboard

    def enter(line: str, shown: str) -> None:
        stage.paste(line)
        keys.press("Enter")
        expect(stage.screen).to_contain_text(re.compile(r"\s*".join(map(re.escape, shown))))

    enter("ssh worker-1", "root@worker-1:~#")
    enter("sudo -i\nexit\nUNIT=kubelet && cd /etc", "root@worker-1:/etc#")
    keys.type("sudo vi default/ku")
    keys.press("Tab")
    expect(stage.screen).to_contain_text("default/kubelet")
    keys.press("Enter")
    expect(stage.editor).to_be_focused()
    keys.type("A--max-pods=50")
    keys.press("Escape")
    take_pictures(page, "ssh-editor", at_own_size=True)
    keys.type(":wq\n")
    expect(stage.prompt).to_be_focused()
    enter("systemctl restart $UNIT; systemctl status $UNIT -n 0", "--max-pods=50")
    take_pictures(page, "ssh", at_own_size=True)
    enter("reboot", "Broken pipeworkstation$")
    stage.open_tab("events")
    expect(stage.root.locator(".events")).to_contain_text("You edited default/kubelet on worker-1: line 1")
    expect(stage.root.locator(".events")).not_to_contain_text("pwd")


def test_manifest_is_edited_corrected_and_applied(site: Server, page: Page, take_pictures):
    stage, keys = open_new(page, site), page.keyboard
    stage.open_tab("editor")
    expect(stage.editor).to_be_focused()
    status, marked = stage.root.locator(".editor-status"), stage.root.locator(".cm-lintRange-error")

    keys.press("Control+End")
    keys.insert_text("          imagePolicy: Always")
    expect(status).to_contain_text("Line 17: unknown field")
    expect(marked.first).to_contain_text("imagePolicy")
    take_pictures(page, "editor", at_own_size=True)
    keys.press("Shift+Home")
    keys.type("imagePullP")
    page.get_by_role("option", name="imagePullPolicy").click()
    keys.insert_text("Sometimes")
    keys.press("Control+Enter")
    expect(status).to_contain_text("Unsupported value")
    expect(marked.last).to_contain_text("Sometimes")

    keys.press("Control+Backspace")
    keys.insert_text("Always")
    page.get_by_role("button", name="Apply", exact=True).click()
    expect(status).to_have_text("deployment.apps/hello created")
    expect(marked).to_have_count(0)
    stage.editor.press("Escape")
    keys.press("Tab")
    expect(stage.editor).not_to_be_focused()  # the keyboard is not trapped
    expect(stage.type("kubectl get deployments -n shop")).to_contain_text("hello")
    take_pictures(page, "applied", at_own_size=True)

    page.reload()
    stage.wait_until_live().open_tab("editor")
    stage.editor.press("Control+End")
    expect(stage.editor).to_contain_text("imagePullPolicy: Always")
