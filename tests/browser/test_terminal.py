"""A person works in the terminal, on the machines, in the editor, and with a kubectl of their own."""

import re
import shlex
import subprocess

import pytest
from playwright.sync_api import expect

from k8sarch.cli.programs import find_kubectl
from k8sarch.cluster import parse_typed_command
from k8sarch.sandbox.limits import LINE_LENGTH_MAX
from tests.browser.conftest import ROOT
from tests.browser.sandboxes import open_new, open_tape
from tests.browser.stage import Stage, box_of
from tests.support.timeouts import TIMEOUT

PASTED = """$ kubectl create deployment hey \\
    --image=nginx
# then look
kubectl get deployments
"""


def test_terminal_works_like_a_shell(site, page, take_pictures):
    stage = open_new(page, site, control_planes=1, workers=2)

    complete_and_edit_a_line(stage)
    cancel_a_line_and_leave_by_tab(stage)
    paste_several_lines(stage)
    take_pictures(page, "terminal", at_own_size=True)
    search_the_history_after_a_reload(stage)
    continue_after_a_refused_line(stage)
    select_a_word(stage)
    watch_while_another_tab_changes_the_cluster(stage)


def complete_and_edit_a_line(stage: Stage) -> None:
    keys = stage.page.keyboard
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


def cancel_a_line_and_leave_by_tab(stage: Stage) -> None:
    keys = stage.page.keyboard
    keys.type("kubectl describe s")
    keys.press("Tab")
    expect(stage.screen).to_contain_text("statefulsets")
    keys.press("Control+c")
    expect(stage.screen).to_contain_text("describe s^C")
    keys.press("Tab")
    expect(stage.prompt).not_to_be_focused()


def paste_several_lines(stage: Stage) -> None:
    expect(stage.type(PASTED)).to_have_text(
        "$ kubectl create deployment hey --image=nginx\ndeployment.apps/hey created"
    )
    expect(stage.outputs.last).to_contain_text(re.compile("READY.*hey", re.S))


def search_the_history_after_a_reload(stage: Stage) -> None:
    keys = stage.page.keyboard
    stage.page.reload()
    stage.wait_until_live().open_tab("kubectl")
    expect(stage.prompt).to_be_focused()
    keys.press("ArrowUp")
    expect(stage.screen).to_contain_text("$ kubectl get deployments")
    keys.press("Control+u")
    keys.press("Control+r")
    keys.type("image")
    expect(stage.screen).to_contain_text("`image': kubectl create deployment hey")
    keys.press("Control+c")


def continue_after_a_refused_line(stage: Stage) -> None:
    lines = ("kubectl", "get pods " + "x" * LINE_LENGTH_MAX, "get nodes", "get namespaces")
    answers = [stage.type(line) for line in lines]
    expect(answers[0]).to_contain_text("kubectl controls the Kubernetes cluster manager.")
    expect(answers[1]).to_contain_text(f"1 to {LINE_LENGTH_MAX} printable characters")
    expect(answers[2]).to_contain_text("worker-1")
    expect(stage.screen).to_contain_text("kube-system")


def select_a_word(stage: Stage) -> None:
    """The Content Security Policy must allow the style of the selection."""
    word = box_of(stage.screen.get_by_text("kube-system").last)
    stage.page.mouse.dblclick(word["x"] + 10, word["y"] + 5)
    selection = stage.screen.locator(".xterm-decoration-top").first
    expect(selection).not_to_have_css("background-color", "rgba(0, 0, 0, 0)")


def watch_while_another_tab_changes_the_cluster(stage: Stage) -> None:
    stage.type("watch -n 1 kubectl get deployment web -n shop")
    expect(stage.screen).to_contain_text("3/3")
    stage.press("add-terminal")
    expect(stage.outputs).to_have_count(0)
    expect(stage.type("kubectl scale deployment web --replicas=1 -n shop")).to_contain_text("scaled")
    stage.page.get_by_role("button", name="Terminal 1").click()
    expect(stage.screen).to_contain_text("1/1")
    expect(stage.screen).not_to_contain_text("3/3")
    stage.prompt.press("Control+c")
    expect(stage.screen).to_contain_text("^C")


def test_machines_are_changed_over_ssh(site, page, take_pictures):
    stage = open_tape(page, site, {}, until=40, control_planes=1, workers=2)
    scheduler = stage.thing("components/cp-1/scheduler")

    show_the_system_pods(stage)
    expect(stage.thing("pods/kube-system/kube-scheduler-cp-1")).to_be_visible()
    stage.play()
    change_a_flag_of_the_kubelet(stage)
    take_pictures(page, "ssh", at_own_size=True)
    reboot_and_find_the_edit_in_the_events(stage)
    move_the_manifest_of_the_scheduler(stage)
    take_pictures(page, "system-pods")

    stage.seek(39)
    expect(scheduler).to_have_accessible_name("scheduler on cp-1, leads")


def enter(stage: Stage, line: str, shown: str) -> None:
    """Enter a line, and wait until the screen has the text `shown`, wherever its rows break."""
    stage.paste(line)
    stage.page.keyboard.press("Enter")
    expect(stage.screen).to_contain_text(re.compile(r"\s*".join(map(re.escape, shown))))


def show_the_system_pods(stage: Stage) -> None:
    dns = stage.things("pods/kube-system/coredns-")
    expect(dns).to_have_count(0)
    stage.press("system")
    expect(dns.and_(stage.slips)).to_have_count(2)
    expect(dns.and_(stage.hexagons)).to_have_count(2)
    expect(stage.drawing).to_contain_text("static pods, from the files in /etc/kubernetes/manifests")


def change_a_flag_of_the_kubelet(stage: Stage) -> None:
    keys = stage.page.keyboard
    enter(stage, "ssh worker-1", "root@worker-1:~#")
    enter(stage, "sudo -i\nexit\nUNIT=kubelet && cd /etc", "root@worker-1:/etc#")
    keys.type("sudo vi default/ku")
    keys.press("Tab")
    expect(stage.screen).to_contain_text("default/kubelet")
    keys.press("Enter")
    expect(stage.editor).to_be_focused()
    keys.type("A--max-pods=50")
    keys.press("Escape")
    keys.type(":wq\n")
    expect(stage.prompt).to_be_focused()
    enter(stage, "systemctl restart $UNIT; systemctl status $UNIT -n 0", "--max-pods=50")


def reboot_and_find_the_edit_in_the_events(stage: Stage) -> None:
    enter(stage, "reboot", "Broken pipeworkstation$")
    stage.open_tab("events")
    expect(stage.root.locator(".events")).to_contain_text("You edited default/kubelet on worker-1: line 1")
    expect(stage.root.locator(".events")).not_to_contain_text("pwd")


def move_the_manifest_of_the_scheduler(stage: Stage) -> None:
    scheduler = stage.thing("components/cp-1/scheduler")
    stage.type("ssh cp-1 sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp")
    expect(scheduler).to_contain_text("stopped: its file is gone")
    scheduler.click()
    expect(stage.root).to_contain_text("The scheduler on cp-1 stopped because you moved its manifest.")


def test_kubeadm_makes_a_control_plane_of_a_bare_machine(site, page):
    guide = (ROOT / "docs/how-to/kubeadm.md").read_text(encoding="utf-8")
    install, init, *_others = re.findall(r"```shell\n(.*?)\n```", guide, re.S)
    commands = {31: parse_typed_command(f"ssh cp-1 {shlex.quote(install)}").line()}
    stage = open_tape(
        page, site, commands, until=200, start="machines", app="none", control_planes=1, workers=1
    )
    api_server = stage.thing("components/cp-1/api-server")
    expect(api_server).to_have_accessible_name(re.compile("not installed"))

    output = stage.type(f"ssh cp-1 {shlex.quote(init)}")
    stage.stand_at(260)

    expect(output).to_contain_text("initialized successfully")
    expect(api_server).to_have_accessible_name(re.compile("serving"))


def test_manifest_is_edited_corrected_and_applied(site, page, take_pictures):
    stage = open_new(page, site, control_planes=1, workers=2)
    stage.open_tab("editor")
    expect(stage.editor).to_be_focused()

    type_an_unknown_field(stage)
    take_pictures(page, "editor", at_own_size=True)
    complete_the_field_with_a_wrong_value(stage)
    correct_and_apply(stage)
    stage.editor.press("Escape")
    page.keyboard.press("Tab")
    expect(stage.editor).not_to_be_focused()
    expect(stage.type("kubectl get deployments -n shop")).to_contain_text("hello")

    page.reload()
    stage.wait_until_live().open_tab("editor")
    stage.editor.press("Control+End")
    expect(stage.editor).to_contain_text("imagePullPolicy: Always")


def type_an_unknown_field(stage: Stage) -> None:
    stage.page.keyboard.press("Control+End")
    stage.page.keyboard.insert_text("          imagePolicy: Always")
    expect(stage.root.locator(".editor-status")).to_contain_text("Line 17: unknown field")
    expect(stage.root.locator(".cm-lintRange-error").first).to_contain_text("imagePolicy")


def complete_the_field_with_a_wrong_value(stage: Stage) -> None:
    keys = stage.page.keyboard
    keys.press("Shift+Home")
    keys.type("imagePullP")
    stage.page.get_by_role("option", name="imagePullPolicy").click()
    keys.insert_text("Sometimes")
    keys.press("Control+Enter")
    expect(stage.root.locator(".editor-status")).to_contain_text("Unsupported value")
    expect(stage.root.locator(".cm-lintRange-error").last).to_contain_text("Sometimes")


def correct_and_apply(stage: Stage) -> None:
    stage.page.keyboard.press("Control+Backspace")
    stage.page.keyboard.insert_text("Always")
    stage.page.get_by_role("button", name="Apply", exact=True).click()
    expect(stage.root.locator(".editor-status")).to_have_text("deployment.apps/hello created")
    expect(stage.root.locator(".cm-lintRange-error")).to_have_count(0)


@pytest.mark.needs("kubectl")
def test_real_kubectl_changes_the_picture(site, page, tmp_path):
    stage = open_new(page, site, control_planes=1, workers=2)
    page.get_by_role("button", name="Connect kubectl").click()
    with page.expect_download() as download:
        page.get_by_role("button", name="Download kubeconfig").click()

    kubectl = [find_kubectl(), f"--kubeconfig={download.value.path()}", f"--cache-dir={tmp_path}"]
    subprocess.run([*kubectl, "run", "mine", "--image=nginx", "-n", "shop"], check=True, timeout=TIMEOUT)

    expect(stage.thing("pods/shop/mine")).to_be_visible()
