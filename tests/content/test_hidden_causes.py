"""While the cause of an incident is hidden, nothing that leaves the server tells it.

A learner opens a lesson of each kind that hides something. The test then asks for everything in the access
matrix, which tests/project/test_access.py keeps complete, and searches the responses for the answers.
"""

import html
import logging
import re
from collections.abc import Iterator
from dataclasses import replace
from functools import cache

import orjson
import pytest
from asgiref.sync import sync_to_async
from django.db import transaction
from django.test import Client
from django.urls import get_resolver
from django.utils.html import strip_tags

from courses import catalogue
from courses.catalogue.lesson import Lesson, Prose
from courses.learning import progress
from k8sarch.cluster import ApiCall, ClusterSpec, parse_command, parse_spec, seconds
from k8sarch.explain.scenes import SCENES
from k8sarch.explain.script import Execute
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.checks.headless import HeadlessCluster
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.storage import store
from tests.courses.sockets import open_socket
from tests.support.access import MESSAGES, OF_REPORT, PAGES, SOCKETS, Page
from tests.support.access_world import World, copy_client, create_world, fill_route, url_patterns
from tests.support.communicators import WebsocketCommunicator
from tests.support.gateway import fetch_kubeconfig, request
from tests.support.sampling import sample
from tests.support.timeouts import TIMEOUT

pytestmark = pytest.mark.django_db(transaction=True)

LESSON_GAPS = ("<slug:module>", "<uuid:sandbox_id>")
QUERY = "?of=nodes/worker-2&q=why"
# The samples of the matrix name worker-1, which is the cause of an incident.
OTHER_MACHINE = ("worker-1", "worker-4")
RANDOM_ID = re.compile(r"\b[0-9a-f]{8}(-?[0-9a-f]{4}){3}-?[0-9a-f]{12}\b")
API_PATHS = ("/api/v1/nodes", "/api/v1/events", "/api/v1/pods", "/readyz?verbose", "/metrics")


@pytest.fixture(autouse=True)
def refusals_are_no_news(caplog):
    caplog.set_level(logging.CRITICAL, "django.request")


def spec_of(lesson: Lesson) -> ClusterSpec:
    return parse_spec(dict(catalogue.current().clusters[lesson.cluster]))


def hidden_lessons() -> list[Lesson]:
    return [lesson for lesson in catalogue.current().lessons if spec_of(lesson).hidden]


def one_of_each_kind(lessons: list[Lesson]) -> list[Lesson]:
    """For each way in which a spec can hold a cause, the lesson whose cluster starts fastest."""
    kinds = {}
    for lesson in sorted(lessons, key=lambda each: -spec_of(each).warm_up):
        spec = spec_of(lesson)
        for kind in (*(line.split()[1] for line in spec.past), *unusual_keys(spec)):
            kinds[kind] = lesson
    assert kinds.keys() >= {"kubectl", "shell", "fault", "accidents", "certificates", "etcd_quota"}
    return list(dict.fromkeys(kinds.values()))


def unusual_keys(spec: ClusterSpec) -> list[str]:
    keys = ("accidents", "certificates", "etcd_quota")
    return [key for key in keys if getattr(spec, key) != getattr(ClusterSpec(), key)]


def letters(text: str) -> str:
    """Reduce a text to its letters and digits, so that no format or escaping can conceal it."""
    return re.sub(r"[^a-z0-9]", "", html.unescape(text).lower())


def told_on_purpose(lesson: Lesson) -> str:
    """What is no secret: the instructions of the task, the invitation on the home page, and the sources of
    lessons that hide nothing."""
    sources = [source for each in catalogue.current().lessons if not each.incident for source in each.sources]
    return letters(
        " ".join(
            [
                *(f"{part.say} {part.details}" for part in lesson.task.parts),
                "Cut the power of worker-2",
                *sources,
            ]
        )
    )


def answers_of(lesson: Lesson) -> Iterator[str]:
    """What gives the cause away: in the cluster, and in the text of the lesson."""
    spec = spec_of(lesson)
    for line in (*(line.partition(" ")[2] for line in spec.past), *spec.accidents):
        yield f"A colleague {parse_command(line).describe().split()[1]}"
        yield line.removeprefix("shell ")[:60]
        yield parse_command(line).describe().removeprefix("You ")[:60]
    for key in unusual_keys(spec):
        after = list(spec.plain())[list(spec.plain()).index(key) + 1 :]  # so that 2 does not match 2048
        yield f"{key} {getattr(spec, key)} {' '.join(after[:1])}"
    if lesson.incident:
        texts = [part.html.partition("<p>")[2] for part in lesson.explanation if isinstance(part, Prose)]
        yield from (strip_tags(text)[:60] for text in texts[:1])
        variant = lesson.variant
        yield from (variant.cause, variant.explanation[:60], variant.solution_text, variant.hints[-1])
        yield lesson.remember
        yield from lesson.sources


@cache
def letters_of_answers(lesson: Lesson) -> dict[str, str]:
    known = told_on_purpose(lesson)
    return {answer: letters(answer) for answer in answers_of(lesson) if letters(answer) not in known}


def told(text: str, lessons: list[Lesson]) -> list[str]:
    """The answers of these lessons that a text contains."""
    text = RANDOM_ID.sub("ID", text)  # or /certificates/30cb… would match "certificates 30"
    found = letters(re.sub(r"</?(code|b|em|strong|span|button)\b[^>]*>", "", text))
    return [
        answer for each in lessons for answer, short in letters_of_answers(each).items() if short in found
    ]


def page_leaks(world: World, records: dict[Lesson, SandboxRecord]) -> Iterator[str]:
    """Ask for every URL as the learner, and for those of lessons also as a learner with an account."""
    hidden = hidden_lessons()
    read_with_account = sample(hidden, every=4)
    for verb in ("get", "post"):  # some forms close the sandbox
        for name, route in url_patterns(get_resolver()):
            page = PAGES.get(name)
            if page is None or getattr(page, verb) is None:
                continue
            is_of_lesson = any(gap in route for gap in LESSON_GAPS)
            is_of_text = LESSON_GAPS[0] in route and verb == "get"
            for lesson in hidden if is_of_text else records if is_of_lesson else [world.lesson]:
                of_lesson = replace(world, lesson=lesson, module=lesson.module_slug)
                of_lesson.sandbox = records.get(lesson, world.sandbox)
                with_account = is_of_text and lesson in read_with_account
                for person in ("learner", "account") if with_account else ("learner",):
                    with transaction.atomic():
                        # Without its own `fills`, which would solve the incident.
                        address = fill_route(
                            route, Page(fills=OF_REPORT) if is_of_lesson else page, of_lesson
                        )
                        client = copy_client(world.clients[person])
                        if verb == "get":
                            responses = [client.get(address + QUERY)]
                        else:
                            responses = [] if page.replays else [client.post(address, page.sends)]
                        transaction.set_rollback(True)
                    text = "".join(each.content.decode(errors="ignore") for each in responses)
                    for answer in told(text, [lesson] if is_of_lesson else hidden):
                        yield f"{verb} {address} tells {person}: {answer}"


async def responses_to(socket: WebsocketCommunicator, *messages: dict) -> str:
    """Send messages, and return all that arrives until they are answered."""
    texts = []
    for message in messages:
        await socket.send_to(text_data=orjson.dumps(message).decode().replace(*OTHER_MACHINE))
        await socket.send_to(text_data="{")  # its answer comes after all that the message brings about
        while "not JSON" not in (text := await socket.receive_from(TIMEOUT)):
            texts.append(text)
    return "".join(texts)


async def run_to(socket: WebsocketCommunicator, sandbox: Sandbox, at: int) -> str:
    """Let the clock run to an instant, and return all that arrives meanwhile."""
    text = await responses_to(socket, {"do": "run_until", "what": "instant", "at": at})
    while sandbox.playback.search is not None:
        text += await socket.receive_from(TIMEOUT)
    return text + await responses_to(socket, {"do": "hello"})


async def socket_text(socket: WebsocketCommunicator, sandbox: Sandbox) -> str:
    """All that a socket sends to a learner who tries everything to see the cause."""
    spec = sandbox.tape.spec
    look = {"do": "kubectl", "line": "get nodes"}
    text = await responses_to(socket, {"do": "hello"}, {"do": "attend", "level": "closer"}, look)
    if spec.accidents:
        text += await run_to(socket, sandbox, spec.arrival + seconds(130))
    of_people = ("CommandGiven", "Terminal", "Machine", "Cable", "Process", "Certificates", "RequestFailed")
    by_kind = {  # the last change of each kind, and each command
        (name, getattr(change.fact, "line", "")): change.number
        for change in sandbox.cluster.world.journal.recent()
        if (name := type(change.fact).__name__).startswith(of_people)
    }
    references = [f"change/{number}" for number in by_kind.values()]
    text += await responses_to(
        socket, *({"do": do, "of": of} for of in references for do in ("why", "caused"))
    )
    things = ("machines/worker-2", "nodes/worker-2", "machines/worker-3", "components/cp-1/etcd")
    text += await responses_to(socket, *({"do": "why", "of": of} for of in things))
    scenes = ({"do": "scene", "name": name, "focus": of} for name in SCENES for of in ("", *things))
    text += await responses_to(socket, *scenes)
    # In a branch that begins before the colleague's commands, these run while the page is open.
    text += await responses_to(socket, {"do": "go", "at": seconds(5)}, look)
    text += await run_to(socket, sandbox, seconds(31))
    text += await responses_to(socket, {"do": "compare", "with": "A"})
    every = [{"do": do, **content} for do, (content, _right) in MESSAGES.items() if do != "start_over"]
    return text + await responses_to(socket, *every, {"do": "hello"})


def lift_limits(monkeypatch) -> None:
    for limit in ("COMMANDS_BURST", "READS_BURST"):
        monkeypatch.setattr(f"k8sarch.sandbox.web.consumers.{limit}", 10_000)
    for limit in ("ACK_TIMEOUT", "UNACKED_MESSAGES_MAX"):  # this client acknowledges nothing
        monkeypatch.setattr(f"k8sarch.sandbox.engine.delivery.connection.{limit}", 10_000)


async def api_text(record: SandboxRecord, client: Client) -> str:
    """What a real kubectl is told."""
    server = (await fetch_kubeconfig(record, f"k8sarch_session={client.cookies['k8sarch_session'].value}"))[
        "server"
    ]
    responses = [await request("GET", server, path).get_response(timeout=TIMEOUT) for path in API_PATHS]
    return "".join(response["body"].decode() for response in responses)


@pytest.mark.slow
async def test_no_page_socket_or_export_tells_a_hidden_cause(monkeypatch):
    lift_limits(monkeypatch)
    world = await create_world()
    client, records, leaks = world.clients["learner"], {}, []
    for lesson in one_of_each_kind(hidden_lessons()):
        socket = await open_socket(f"/ws/lessons/{lesson.module_slug}/{lesson.slug}/", client)
        text = await responses_to(socket, {"do": "hello"})
        record = records[lesson] = await SandboxRecord.objects.aget(owner=world.amara, lesson=lesson.number)
        sandbox = await host.open(record.id)
        text += await api_text(record, client) + await socket_text(socket, sandbox)
        await socket.disconnect()
        of_lesson = replace(world, lesson=lesson, module=lesson.module_slug, sandbox=record)
        for route in SOCKETS:
            if SOCKETS[route]["learner"] != "closed" and any(gap in route for gap in LESSON_GAPS):
                other = await open_socket(fill_route(f"/{route}", Page(), of_lesson), client)
                text += await responses_to(other, {"do": "hello"})
                await other.disconnect()
        assert sandbox.hides and '"kind":"because"' in text and '"kind":"printed"' in text
        assert all(f'"kind":"scene","name":"{name}"' in text for name in SCENES)
        leaks += [f"the socket of {lesson.number} tells: {answer}" for answer in told(text, [lesson])]

    leaks += await sync_to_async(lambda: list(page_leaks(world, records)))()

    assert not leaks, "\n".join(leaks)


def opened_lesson(number: str) -> tuple[Client, Lesson, SandboxRecord]:
    client, lesson = Client(), catalogue.current().numbered(number)
    client.get(lesson.url)
    spec = spec_of(lesson).plain()
    return client, lesson, sandboxes.get_or_create_for_lesson(client.session["owner"], number, "Mine", spec)


async def test_export_has_only_own_commands_until_the_task_is_done():
    client, lesson, record = await sync_to_async(opened_lesson)("8.1")
    export = sync_to_async(lambda: client.get("/me/export/").content.decode())
    await host.execute(record.id, parse_command("kubectl get pods"))
    await host.execute(record.id, parse_command("instructor kubectl get networkpolicies"))

    hidden = await export()
    (await host.open(record.id)).reveal()
    await host.lifecycle.unload(record.id)
    revealed, tape = await export(), await sync_to_async(client.get)(f"/sandboxes/{record.id}/tape/")
    await host.start_over(record.id)

    assert "kubectl get pods" in hidden and "networkpolic" not in hidden.lower()
    assert told(revealed, [lesson]) and told(tape.content.decode(), [lesson])
    assert told(await export(), [lesson]) == []


def test_export_does_not_judge_a_prediction_before_the_cluster_does():
    client, lesson, record = opened_lesson("0.1")
    wrong = next(choice for choice in lesson.predict.question.choices if not choice.is_right)
    progress.commit_prediction(owner=record.owner, lesson=lesson, choice=wrong.text)

    export = client.get("/me/export/").content.decode()

    assert wrong.text in export and wrong.misconception not in export


async def test_the_wall_of_a_class_does_not_show_a_hidden_power_cut():
    """The projector shows the wall to the class, and each learner can export their own tile."""
    spec = ClusterSpec(workers=2, zones=1, hidden="machines", past=("@29s fault power_off machine=worker-2",))
    record = await sync_to_async(store.create)(owner="a", kind=SandboxRecord.OWN, name="Mine", spec=spec)
    await host.open(record.id)

    saved = await sync_to_async(sandboxes.load_summaries)(["a"])
    assert (await sandboxes.add_live_state(saved))["a"]["workers"] == [True, True]


CHANGED_FIELD = "colour-of-the-cause"
# The setup removes a field, so the present objects do not have it.
WITH_CHANGED_FIELD = ClusterSpec(
    control_planes=1,
    workers=1,
    zones=1,
    app="none",
    hidden="machines",
    past=(
        "@10s kubectl create deployment web --image=nginx",
        "@12s kubectl create service clusterip web --tcp=80",
        f"@14s kubectl set selector service web {CHANGED_FIELD}=red",
        f"@15s kubectl taint node worker-1 {CHANGED_FIELD}:PreferNoSchedule",
        "@17s kubectl set selector service web app=none",
        f"@18s kubectl taint node worker-1 {CHANGED_FIELD}-",
    ),
)


@pytest.mark.slow
async def test_history_begins_at_the_arrival_until_the_task_is_done(monkeypatch):
    lift_limits(monkeypatch)
    client, _lesson, _record = await sync_to_async(opened_lesson)("0.1")
    owner = await sync_to_async(lambda: client.session["owner"])()
    record = await sync_to_async(store.create)(
        owner=owner, kind=SandboxRecord.OWN, name="Mine", spec=WITH_CHANGED_FIELD
    )
    socket = await open_socket(f"/ws/sandboxes/{record.id}/", client)
    first_text = await responses_to(socket, {"do": "hello"})
    sandbox = await host.open(record.id)
    writes = [
        f"change/{change.number}"
        for change in sandbox.cluster.world.journal.recent()
        if CHANGED_FIELD in change.fact.describe() or getattr(change.fact, "resource", "") == "services"
    ]
    things = ("services/default/web", "nodes/worker-1")
    document = {"do": "read", "what": "document", "of": things[0]}

    async def ask_each_way() -> list[str]:
        ways = (
            [{"do": "hello"}],
            [{"do": "read", "what": "revisions", "of": things[0]}],
            [{"do": do, "of": of} for of in (*writes, *things) for do in ("why", "caused")],
        )
        texts = [await responses_to(socket, *messages) for messages in ways]
        await responses_to(socket, {"do": "go", "at": seconds(16)})
        await sandbox.wait_for_arrival()
        return [*texts, await responses_to(socket, document)]

    hidden = await ask_each_way()
    sandbox.reveal()
    revealed = await ask_each_way()
    await socket.disconnect()

    assert not any(CHANGED_FIELD in text for text in (first_text, *hidden))
    assert '"whole":true' in hidden[1]
    assert all(CHANGED_FIELD in text for text in revealed)


@pytest.mark.slow
@pytest.mark.parametrize("hidden", ["machines", ""])
def test_cluster_serves_no_revision_from_before_the_arrival(hidden):
    headless = HeadlessCluster.prepare(replace(WITH_CHANGED_FIELD, hidden=hidden).plain())
    revision = next(write.fact.revision for write in headless.evidence.stored("services")[1:])
    key, path = "/registry/services/specs/default/web", "/api/v1/namespaces/default/services"
    lines = (
        f"etcdctl get {key} --rev={revision}",
        f"timeout 1 etcdctl watch {key} --rev={revision}",
        f"kubectl get --raw '{path}?resourceVersion={revision}&resourceVersionMatch=Exact'",
    )
    outputs = [headless.runner.play(Execute(line, is_awaited=True)) for line in lines]
    headless.runner.execute(ApiCall(1, "GET", f"{path}?watch=true&resourceVersion={revision - 1}"))
    headless.play(["run 1s"])
    facts = (change.fact for change in headless.cluster.world.journal.recent())
    outputs.append(str([fact for fact in facts if getattr(fact, "call", 0) == 1]))

    assert [CHANGED_FIELD in output for output in outputs] == [not hidden] * 4
