"""The pages that import an application and show its failure report."""

import asyncio
import pickle
import re
from dataclasses import replace
from pathlib import Path

import pytest
from asgiref.sync import sync_to_async
from django.apps import apps
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import AsyncClient
from django.urls import reverse

from k8sarch import paths, whatif
from k8sarch.cluster import Tape, parse_command, seconds
from k8sarch.explain import ClusterView
from k8sarch.sandbox import limits
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.jobs.pool import jobs
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.storage import checkpoints, store
from k8sarch.sandbox.storage.cache import cache
from k8sarch.sandbox.web.reports import Reporter, Results, keep_in_memory
from k8sarch.site.limits import IMPORT_BODY_BYTES_MAX, IMPORT_PATH
from tests.support.sandboxes import client_of
from tests.support.workers import SMALL

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True), pytest.mark.asyncio]
SECRET = "planted-hunter2"
WEB = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: %(namespace)s}
spec:
  replicas: %(replicas)d
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: web, env: [{name: KEY, value: %(secret)s}]}]}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: %(namespace)s}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
"""


def write_web(namespace: str = "blog", replicas: int = 1) -> str:
    return WEB % {"namespace": namespace, "replicas": replicas, "secret": SECRET}


async def preview(client: AsyncClient, text: str, **fields: object):
    file = SimpleUploadedFile("web.yaml", text.encode())
    return await client.post(IMPORT_PATH, {"files": file, "nodes": 2, "zones": 1, **fields})


async def create(client: AsyncClient, previewed, **fields: object):
    token = re.search(r'name="token" value="(\w+)"', previewed.text)[1]
    return await client.post(reverse("sandbox:import_create"), {"token": token, "name": "Blog", **fields})


async def import_web(client: AsyncClient) -> tuple[SandboxRecord, str]:
    """Return the sandbox of a small application, and the URL of its report."""
    created = await create(client, await preview(client, write_web()))
    return await SandboxRecord.objects.aget(name="Blog"), (await client.get(created.url)).url


async def load_complete(client: AsyncClient, url: str):
    while (page := await client.get(url)).context.get("is_pending"):
        await asyncio.gather(*(job.task for job in jobs.running.values()))
    return page


@sync_to_async
def create_sandbox(kind: str = SandboxRecord.OWN, **spec: object) -> SandboxRecord:
    return store.create(owner="a", kind=kind, name="Mine", spec=replace(SMALL, **spec))


async def test_limits_of_the_page_fit_together():
    assert whatif.SANDBOX_LIMITS.input_size < IMPORT_BODY_BYTES_MAX
    assert reverse("sandbox:import") == IMPORT_PATH
    assert whatif.SANDBOX_LIMITS.size < limits.TAPE_FILE_LINE_BYTES_MAX


@pytest.mark.parametrize("path", sorted(paths.EXAMPLES.iterdir()), ids=lambda path: path.stem)
async def test_all_workloads_of_an_example_become_ready(path: Path):
    page = await AsyncClient().post(IMPORT_PATH, {"example": path.stem})
    plan = page.context["preview"].baseline.plan

    assert plan.workloads and not plan.untested
    assert not await SandboxRecord.objects.aexists()


async def test_error_has_file_and_line_and_keeps_the_text():
    page = await AsyncClient().post(IMPORT_PATH, {"text": "kind: Pod\nname: [<b>\n", "nodes": 5})

    assert page.status_code == 400 and "pasted:3: This is not valid YAML" in page.text
    assert "name: [&lt;b&gt;" in page.text and 'name="nodes" value="5"' in page.text


async def test_large_input_offers_its_namespaces():
    client, text = await client_of("a"), write_web("small") + write_web("large", replicas=200)

    refused = await preview(client, text)
    chosen = await preview(client, text, namespace="small")

    assert re.findall(r'name="namespace"\s+value="(\w+)"', refused.text) == ["large", "small"]
    assert "1 workload is ready" in chosen.text
    assert chosen.context["keep"].initial["name"] == "web"


async def test_full_list_of_sandboxes_gives_up_only_the_chosen_one():
    client = await client_of("a")
    first, *others = [await create_sandbox() for _ in range(limits.SANDBOXES_PER_PERSON)]
    previewed = await preview(client, write_web())

    by_stranger = await create(await client_of("b"), previewed, replaces=first.id)
    refused = await create(client, previewed)
    await create(client, previewed, replaces=first.id)

    assert "has expired" in by_stranger.text and "the maximum" in refused.text
    kept = {record.id async for record in SandboxRecord.objects.exclude(name="Blog")}
    assert kept == {record.id for record in others}


async def test_secret_is_not_stored_cached_or_logged(caplog):
    caplog.set_level("DEBUG")
    cache.writer.submit(int).result()  # earlier tests may still be writing
    files = set(cache.folder.path.glob("*"))
    client = await client_of("a")
    await preview(client, write_web() + f"key: [{SECRET}")
    record, _url = await import_web(client)
    cache.writer.submit(int).result()
    rows = await sync_to_async(lambda: [list(model.objects.values()) for model in apps.get_models()])()
    tape = await sync_to_async(store.load_shown_tape)(record.id)
    restored = await sync_to_async(checkpoints.load)(record.id, tape, record.position)

    assert restored.cluster.now == record.position and "KEY" in repr(rows)
    assert SECRET not in repr(rows) + caplog.text + repr(client.cookies)
    kept = [dict(cache.memory), [(job.result, job.error) for job in jobs.finished.values()]]
    assert SECRET not in repr(kept)
    assert SECRET.encode() not in pickle.dumps(restored.cluster)
    assert set(cache.folder.path.glob("*")) == files


async def test_report_stays_is_proved_and_opens_its_runs():
    client = await client_of("a")
    record, url = await import_web(client)
    page = await load_complete(client, url)
    results, failure = page.context["results"], page.context["failure"]
    assert "web is down for" in page.text and "/lessons/" in page.context["causes"][0][1][1]

    proved = await load_complete(client, f"{url}?prove=1")
    file = await client.get(f"{url}file/")
    assert "The patch helps" in proved.text and "Better:" in proved.text
    assert "The patch helps" in file.text and not re.search("<script|src=|href=", file.text)

    for _ in range(10):
        opened = await client.post(f"{url}watch/", {"failure": failure.key})
    copy = await host.open(await SandboxRecord.objects.values_list("id", flat=True).alatest("created_at"))
    assert str(copy.id) in opened.url and copy.now == results.rows[failure.key].start
    assert await SandboxRecord.objects.acount() == 1 + limits.COPIES_PER_PERSON
    cluster = results.baseline.tape.play(copy.now)
    assert whatif.play_failure(cluster, results.baseline.plan, failure) == results.rows[failure.key]
    assert copy.tape.play(copy.branch.end).digest == cluster.digest
    await client.post(f"{url}watch/", {"failure": failure.key, "cell": "0-0"})
    copy = await host.open(await SandboxRecord.objects.values_list("id", flat=True).alatest("created_at"))
    assert copy.tape.lines[0][1] == "visitors blog/web"
    visited = copy.tape.play(copy.branch.end)
    assert ClusterView(visited).objects("pods") == ClusterView(cluster).objects("pods")

    sandbox = await host.open(record.id)
    await host.execute(record.id, parse_command("kubectl scale deployment web --replicas=2 -n blog"))
    host.worker.run_until(sandbox, sandbox.now + seconds(5))
    assert (await client.get(reverse("sandbox:ask_report", args=[record.id]))).url != url
    cache.memory.clear()
    assert (await client.post(f"{url}watch/", {"failure": failure.key})).url.startswith(url)
    assert (await load_complete(client, url)).context["results"].rows == results.rows


async def test_row_that_fails_is_not_tested_and_says_why():
    client = await client_of("a")
    record, url = await import_web(client)
    baseline = (await preview(client, write_web())).context["preview"].baseline
    impossible = whatif.Failure("node/x", "node", "<i>x loses power", ("no-such-machine",))
    baseline = baseline._replace(plan=replace(baseline.plan, failures=(impossible,)))
    keep_in_memory(Reporter(record.id, baseline.tape, "a").key, Results(baseline, {}, {}))

    page = await load_complete(client, url)
    file = await client.get(f"{url}file/")
    cache.memory.clear()

    for text in (page.text, file.text):
        assert "not tested" in text and "no-such-machine" in text and "<i>" not in text


@pytest.mark.parametrize("options", [{"kind": SandboxRecord.EXERCISE}, {"hidden": "machines"}], ids=str)
async def test_task_has_no_report(options):
    client, record = await client_of("a"), await create_sandbox(**options)
    url = reverse("sandbox:report", args=[record.id, (await record.branches.aget()).id, 0, SMALL.arrival])

    responses = [
        await client.get(reverse("sandbox:ask_report", args=[record.id])),
        await client.get(url),
        await client.get(f"{url}file/"),
        await client.post(f"{url}watch/"),
    ]

    assert {response.status_code for response in responses} == {403}


async def test_report_needs_a_branch_and_an_instant_of_its_sandbox():
    client, record, other = await client_of("a"), await create_sandbox(), await create_sandbox()
    own, foreign = (await record.branches.aget()).id, (await other.branches.aget()).id

    for branch_id, at in ((foreign, SMALL.arrival), (10**30, SMALL.arrival), (own, 10**30), (own, 0)):
        url = reverse("sandbox:report", args=[record.id, branch_id, 0, at])
        assert (await client.get(url)).status_code == 404


async def test_copies_of_runs_do_not_use_up_the_commands_of_other_sandboxes():
    tape = Tape(SMALL, ((1, "kubectl get pods"),) * limits.VISITOR_COMMANDS_MAX)
    await sync_to_async(store.create_from_tape)(owner="a", kind="run", name="Copy", tape=tape, position=1)
    sandbox = await host.open((await create_sandbox()).id)

    await host.execute(sandbox.id, parse_command("kubectl get pods"))

    assert len(sandbox.tape.lines) == 1


async def test_main_path_ends_with_an_invitation():
    assert IMPORT_PATH in (await AsyncClient().get("/paths/architecture/")).text
