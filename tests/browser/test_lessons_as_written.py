"""Follows the written instructions of every lesson literally, until all its marks are earned.

Each function below does what a lesson's task asks, by the clicks and lines that the text names, and continues
at each turning point. An instruction that cannot be followed fails here.
"""

import re
from collections.abc import Callable, Iterable
from functools import partial
from itertools import groupby

import pytest
from playwright.sync_api import Page, expect

from courses import catalogue
from courses.catalogue import shapes
from courses.catalogue.lesson import Lesson as Written
from courses.catalogue.point import points_in
from courses.learning.consumers import questions_of
from courses.models import MarkKind
from k8sarch.cluster import extract_typed_text, parse_duration, parse_spec
from k8sarch.sandbox.engine.jobs.trial import Trial
from tests.browser.lessons import Reader, predict
from tests.support.sampling import sampled
from tests.support.servers import Server

from .axe import axe_violations
from .rounds import play_rounds
from .stage import IS_OVER
from .stage import explain as explain_cards

pytestmark = pytest.mark.browser

WITH_INSTRUCTIONS = [each.number for each in catalogue.current().lessons if each.task and each.task.answer]
SAMPLE = ("1.1", "8.1")  # a question in the picture, and an incident; other files play the other forms


Follow = Callable[[Reader], None]


def desired_and_observed(reader: Reader) -> None:
    reader.type("kubectl scale deployment web --replicas=5 -n shop")
    reader.go_on_until("Five web pods are ready.")
    deleted = reader.web_pods()[0]
    reader.type(f"kubectl delete pod {deleted} -n shop")
    reader.go_on_to(4)

    reader.event("is marked for deletion")
    reader.event("was created")


def the_front_door(reader: Reader) -> None:
    reader.do_to("cp-1", "Stop a process: api-server")
    expect(reader.type("kubectl scale deployment web --replicas=5 -n shop")).to_contain_text("was refused")
    reader.go_on_until("30 s without an API server.")
    reader.stage.open_tab("because")
    expect(reader.stage.metric("writable")).to_have_text("no")
    expect(reader.stage.metric("success")).to_have_text("100 %")
    reader.stage.heal("cp-1", "api-server")
    reader.go_on_until("controller-manager on cp-1 takes over")
    reader.type("kubectl scale deployment web --replicas=5 -n shop")
    reader.go_on_to(4)
    reader.event("controller-manager.* lead")


def two_leaders(reader: Reader) -> None:
    reader.do_to(reader.machine_with_crown("controller-manager"), "Freeze a process: controller-manager")
    reader.go_on_until("Another controller-manager takes it.")
    reader.do_to("cp-1", "Resume controller-manager")
    reader.go_on_until("Scale web before you continue.")
    reader.type("kubectl scale deployment web --replicas=5 -n shop")
    reader.go_on_until("Each leader created two pods.")
    assert "the first leader exits" in reader.stage.go_on()
    reader.go_on_to(4)


def electing_a_leader(reader: Reader) -> None:
    play_rounds(reader.page, "2.2")
    reader.wait_for_parts(4)
    reader.do_to(reader.machine_with_crown("etcd"), "Cut the power")
    reader.go_on_until("is the new leader of etcd")
    reader.type("kubectl scale deployment web --replicas=4 -n shop")
    reader.go_on_to(4)
    happened = reader.strip.locator("[data-happened]")
    expect(happened).to_contain_text("hears nothing from its leader")
    expect(happened).to_contain_text("is the new leader of etcd")


def one_binding(reader: Reader) -> None:
    play_rounds(reader.page, "3.1")
    reader.wait_for_step(4)
    assert "You bound the pod to worker-1" in " ".join(reader.ask_why("pods/shop/export"))


def many_loops(reader: Reader) -> None:
    play_rounds(reader.page, "4.1")
    reader.wait_for_parts(5)
    reader.do_to("cp-1", "Stop a process: controller-manager")
    pods = reader.read("kubectl get pods -n shop -o wide")
    deleted, address = re.search(r"^(web-\S+).* (10\.\S+)", pods, re.MULTILINE).groups()
    reader.type(f"kubectl delete pod {deleted} -n shop")
    reader.go_on_until("20 s later")
    assert address in reader.read("kubectl get endpointslices -n shop")
    reader.stage.heal("cp-1", "controller-manager")
    reader.go_on_to(4)


def the_kubelet(reader: Reader) -> None:
    play_rounds(reader.page, "5.1")
    reader.wait_for_parts(4)
    reader.do_to("worker-2", "Stop a process: kubelet")
    reader.go_on_until("worker-2 is now Unknown")
    expect(reader.stage.root.locator(".things")).to_contain_text("Unknown")
    reader.stage.heal("worker-2", "kubelet")
    reader.go_on_to(4)


def the_container_runtime(reader: Reader) -> None:
    reader.type("kubectl cordon worker-1")
    reader.do_to("worker-2", "Stop a process: runtime")
    reader.type("kubectl scale deployment web --replicas=5 -n shop")
    reader.go_on_until("10 s later")
    waiting = next(pod for pod in reader.stage.pods_on("worker-2") if reader.stage.pods[pod] != "ready")
    assert "ContainerCreating" in reader.ask_why(waiting)[0]
    reader.stage.heal("worker-2", "runtime")
    reader.go_on_to(4)


def kube_proxy(reader: Reader) -> None:
    reader.stage.root.get_by_role("button", name="Freeze kube-proxy").click()
    deleted = reader.web_pods()[0]
    reader.type(f"kubectl delete pod {deleted} -n shop")
    reader.go_on_until("30 s later")
    # The pod keeps its address for a moment after its container has exited.
    reader.event("failed .* (no pod has the address|nothing listens there)").get_by_role("button").click()
    causes = reader.stage.root.locator("[data-part='because']")  # they take the place of the events
    causes.get_by_role("button", name=re.compile(r"\d other cause")).first.click()
    expect(causes).to_contain_text("kube-proxy on worker-1")
    reader.stage.heal("worker-1", "kube-proxy")
    reader.go_on_to(4)


def the_long_wait(reader: Reader) -> None:
    reader.stage.root.locator("svg [data-invitation]").click()
    reader.go_on_until("All replacements are ready.")
    reader.stage.power_on_after_the_long_wait()
    reader.go_on_to(4)
    reader.event("no longer uses worker-2")
    reader.event("was created")


def three_of_everything(reader: Reader) -> None:
    reader.do_to(reader.machine_with_crown("etcd"), "Stop a process: api-server")
    reader.read("kubectl get pods -n shop")
    reader.do_to(reader.machine_with_crown("etcd"), "Cut the power")
    reader.go_on_until("One minute later")
    assert reader.stage.go_on(IS_OVER) == ""
    reader.do_to(reader.machine_with_crown("controller-manager"), "Stop a process: controller-manager")
    reader.go_on_until("takes over")
    reader.type("kubectl scale deployment web --replicas=4 -n shop")
    reader.go_on_to(4)


def a_silent_api_server(reader: Reader) -> None:
    def wait_until(words: str) -> None:
        while words not in reader.stage.arrive():
            pass

    reader.do_to("cp-1", "Stop a process: api-server")
    wait_until("The API server is gone")
    for _ in range(3):
        reader.read("kubectl get nodes")
    reader.stage.heal("cp-1", "api-server")
    wait_until("All three API servers")
    reader.do_to("cp-2", "Cut the power")
    wait_until("cp-2 has no power")
    for _ in range(3):  # one of them has to wait
        reader.type("kubectl get nodes")
    reader.stage.act("next")  # the caption and its button disappear while a command waits
    assert "5 s without an answer" in reader.stage.arrive()
    assert "Two health checks failed" in reader.stage.go_on()
    reader.go_on_to(4)


CAUSES = (
    ("Active: inactive", "Its kubelet was stopped", "Start kubelet"),
    ("Power is off", "It has no power", "Restore the power"),
    ("No route to host", "Its network cable is out", "Reconnect the cable"),
)


def three_silences(reader: Reader) -> None:
    reader.type("kubectl get nodes")
    reader.stage.press("next")
    for _ in range(3):
        reader.go_on_until("worker-2 is now Unknown")
        text = ""
        for line in (
            "ssh worker-2 systemctl status kubelet",
            "ipmitool -H worker-2-bmc chassis power status",
        ):
            answer = reader.type(line)
            expect(answer).to_contain_text(re.compile("Active: |Power is |No route"))
            text += answer.inner_text()
        cause, repair = next(found for evidence, *found in CAUSES if evidence in text)
        # one event, because the steps may be replaced between the two halves of a real click
        reader.strip.locator("button:visible", has_text=cause).dispatch_event("click")
        reader.do_to("worker-2", repair)
    reader.go_on_to(4)


HEALED = {"power_off": "power", "isolate": "cable"}  # what the menu of a machine says
# Lessons in which there is more to look at than the commands of the answer
FOLLOWED: dict[str, Follow] = {
    "0.1": desired_and_observed,
    "1.1": the_front_door,
    "2.2": electing_a_leader,
    "3.1": one_binding,
    "4.1": many_loops,
    "5.1": the_kubelet,
    "5.2": the_container_runtime,
    "5.7": kube_proxy,
    "6.1": the_long_wait,
    "6.2": three_silences,
    "7.1": three_of_everything,
    "7.3": two_leaders,
    "7.2": a_silent_api_server,
}


# Exchanges the cards with click events. Real clicks take much longer, and test_lesson.py has those.
PUT_IN_ORDER = """(strip, sentences) => sentences.forEach((sentence, index) => {
  const cards = [...strip.querySelectorAll('.card')];
  if (cards[index].innerText.includes(sentence)) return;
  cards.find((card) => card.innerText.includes(sentence)).click();
  cards[index].click();
})"""


def explain(reader: Reader, lesson: Written) -> None:
    """Have the solution of the cards shown after two tries, and put them in that order."""
    strip = reader.strip
    for message, _because in lesson.explain.asked.wrong[:2]:
        literal = max(re.split(r"\{\w+\}", message), key=len)
        strip.locator(".card", has_text=literal).first.click()
        strip.locator(".card").first.click()
        strip.get_by_role("button", name=re.compile("^Check")).click()
        expect(strip.locator(".cards .misread")).to_contain_text("Not quite.")
    strip.get_by_role("button", name="Show the answer").click()
    expect(strip.locator(".solution")).to_be_visible()
    steps = tuple(strip.locator(".solution li > span:last-of-type").all_inner_texts())
    strip.locator("summary", has_text="Try it yourself").click()
    strip.evaluate(PUT_IN_ORDER, steps)
    explain_cards(strip, ())


def answer_points(reader: Reader, lesson: Written, take_pictures: Callable[..., None]) -> None:
    """Pick the candidates in the picture until one is right, by mouse and keyboard in turn."""
    for point in points_in(lesson):
        form = reader.strip.locator(f"[data-question='{point.name}']")
        form.get_by_role("button", name="Answer in the picture").click()
        expect(reader.stage.root.locator("[data-clock]")).to_have_attribute(
            "data-at", form.get_attribute("data-moment")
        )
        reader.stage.wait_for_scene(point.scene)
        drawn = reader.stage.root.locator(".pickable[data-see]:not([data-leaving])")
        expect(drawn.first).to_be_visible()
        for index, shape in enumerate(
            sorted(set(drawn.evaluate_all("all => all.map((each) => each.dataset.see)")))
        ):
            thing = reader.stage.thing(shape).first
            if index % 2:
                thing.press("Enter")
            else:
                thing.click(position={"x": 12, "y": 12})
            expect(form).to_have_attribute("data-picked", shape)
            if index == 0:
                take_pictures(reader.page, f"point-{lesson.number}", ".point-question")
            if form.locator(".holds").count():
                break
            expect(form.locator(".misread")).to_contain_text(
                shapes.why_wrong(point.wrong, shape).replace("`", "")
            )
        expect(form.locator(".holds")).to_be_visible()


def answer_quizzes(reader: Reader, lesson: Written) -> None:
    for quiz in lesson.quizzes:
        right = next(choice.text for choice in quiz.choices if choice.is_right).replace("`", "")
        reader.strip.locator(".quiz .choice", has_text=right).click()
        reader.strip.locator(".quiz[open] button[type=submit]").first.click()
        expect(reader.strip.locator(".quiz .holds").last).to_be_visible()


def with_joined_waits(answer: Iterable[str]) -> list[str]:
    """The lines of an answer, with one `run` for several in a row. A learner does not stop between them."""
    lines: list[str] = []
    for is_wait, group in groupby(answer, key=lambda line: line.startswith("run ")):
        if is_wait:
            lines.append(f"run {sum(parse_duration(line.removeprefix('run ')) for line in group)}us")
        else:
            lines += group
    return lines


def follow(reader: Reader, lesson: Written) -> None:
    """Do what the text of the task says: type its commands, break and repair by the menus, and continue at
    each turning point until the parts are done that should be."""
    answer = with_joined_waits(lesson.task.answer)
    written = " ".join(part.details for part in lesson.task.parts)
    # Play the answer without a browser too, to learn how many parts each line completes.
    trial = Trial(catalogue.current().clusters[lesson.cluster], questions_of(lesson), (), lesson.files)
    for index, command in enumerate(answer):
        trial.play([command])
        line = re.sub(r"\{node-of:(\w+)\}", lambda found: reader.node_of(found[1]), command)
        if line.startswith("run "):
            until = reader.stage.now + parse_duration(line.removeprefix("run ")) / 1e6
            if index == 0:  # no command has started the way to the next turning point
                reader.stage.press("next")
            reader.wait_for_parts(sum(part["state"] == "done" for part in trial.verdict["parts"]))
            if index + 1 < len(answer) and reader.stage.now < until:  # the next command may need more
                reader.stage.stand_at(until)
        elif not line.startswith(("fault ", "heal ")):
            line = extract_typed_text(line) or line
            assert "{" in command or line in written, f"the text does not say: {line}"
            if "{revision}" in line:
                status = reader.read("etcdctl endpoint status -w fields | grep Revision")
                line = line.replace("{revision}", re.search(r"\d+", status)[0])
            reader.type(re.sub(r"\{(unready-)?pod:(\w+)\}", partial(pod_name, reader), line))
        else:
            verb, fault, machine, *process = re.sub(r"\b\w+=", "", line).split()
            if verb == "fault":
                reader.stage.inject(fault, ":".join([machine, *process]))
            else:
                reader.stage.heal(machine, process[0] if process else HEALED[fault])
    reader.go_on_to(4)


def solve(reader: Reader, lesson: Written) -> None:
    """Type the solution of an exercise, and have it checked."""
    for line in with_joined_waits(lesson.task.answer[:-1]):
        if line.startswith("run "):
            reader.stage.stand_at(reader.stage.now + parse_duration(line.removeprefix("run ")) / 1e6)
        else:
            reader.type(extract_typed_text(line))
    expect(reader.strip.locator(".quiz, .debrief")).to_have_count(0)
    reader.strip.get_by_role("button", name="Check my work").click()
    expect(reader.strip).to_have_attribute("data-passed", "yes")


def pod_name(reader: Reader, placeholder: re.Match[str]) -> str:
    """The name that stands for {pod:web} or {unready-pod:web}."""
    return reader.pods_of(placeholder[2], "0/" if placeholder[1] else "")[0]


def show_cause(reader: Reader, lesson: Written) -> None:
    """After an incident, go back to its start and see the scene that was hidden."""
    reader.strip.get_by_role("button", name="Show the cause in the picture").click()
    arrival = parse_spec(dict(catalogue.current().clusters[lesson.cluster])).arrival
    expect(reader.stage.root.locator("[data-clock]")).to_have_attribute("data-at", str(arrival))
    reader.stage.wait_for_scene(lesson.variant.shown_in[0])


@pytest.mark.parametrize("number", sampled(WITH_INSTRUCTIONS, SAMPLE))
def test_lesson_can_be_completed_as_written(page: Page, site: Server, number: str, take_pictures):
    lesson = catalogue.current().numbered(number)
    reader = Reader(page, site, f"/lessons/{lesson.module_slug}/{lesson.slug}/")
    reader.wait_until_live()
    if lesson.predict:
        predict(reader, lesson)

    if number in FOLLOWED:
        FOLLOWED[number](reader)
    elif lesson.variant:
        solve(reader, lesson)
    else:
        follow(reader, lesson)
    if lesson.explain:
        explain(reader, lesson)
    answer_points(reader, lesson, take_pictures)
    answer_quizzes(reader, lesson)

    expect(reader.page.locator("#marks .is-earned")).to_have_text(
        [str(MarkKind(kind).label) for kind in lesson.marks]
    )
    if lesson.incident:
        expect(reader.strip.locator(".incident-marks dd")).to_have_count(4)
        expect(reader.stage.root.locator("[data-part='timeline']")).not_to_contain_text("NaN")
        if lesson.variant.shown_in:  # no scene draws an APIService
            show_cause(reader, lesson)
        reader.strip.get_by_role("link", name="Open the post-mortem").click()
        expect(reader.page.locator(".post-mortem")).to_contain_text(lesson.variant.cause.replace("`", ""))
        assert axe_violations(reader.page) == []
