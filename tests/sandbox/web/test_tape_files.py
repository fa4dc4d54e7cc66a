"""Download and upload of tapes: round trips, validation of hostile files, and limits on replays."""

import orjson
import pytest
from asgiref.sync import sync_to_async
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import AsyncClient, Client

from k8sarch.cluster import (
    ClusterSpec,
    Tape,
    TapeError,
    format_instant,
    parse_command,
    parse_spec,
    parse_tape,
    release,
)
from k8sarch.sandbox import limits
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.jobs.pool import jobs
from k8sarch.sandbox.models import BranchRecord, SandboxRecord, TapeLine
from k8sarch.sandbox.storage import store
from k8sarch.sandbox.storage.tape_files import parse_tape_file
from tests.support.sandboxes import client_of, post_and_wait
from tests.support.workers import SMALL

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True), pytest.mark.asyncio]
HEADER = b'cluster {"control_planes": 1, "workers": 1, "zones": 1, "app": "none"}\n'
CUT = "fault power_off machine=worker-1"


def upload(content: bytes | str, name: str = "mine.txt") -> dict:
    """A form with that file."""
    data = content.encode() if isinstance(content, str) else content
    return {"file": SimpleUploadedFile(name, data), "title": "Brought"}


async def test_downloaded_tape_uploads_to_an_identical_sandbox():
    record = await sync_to_async(store.create)(
        owner="a",
        kind=SandboxRecord.OWN,
        name="Mine",
        spec=SMALL,
    )
    sandbox = await host.open(record.id)
    await host.execute(record.id, parse_command(CUT))
    await host.execute(record.id, parse_command("kubectl scale deployment web --replicas=5 -n shop"))
    host.worker.run_until(sandbox, 90_000_000)
    client = await client_of("a")
    file = (await client.get(f"/sandboxes/{record.id}/tape/")).content
    response = await post_and_wait(client, "/sandboxes/bring/", upload(file))
    brought = await SandboxRecord.objects.aget(name="Brought")
    again = await host.open(brought.id)
    page = (await client.get(response.url)).content.decode()

    assert parse_tape_file(file) == Tape(
        record_spec(record), sandbox.tape.lines, release(), 90_000_000, sandbox.cluster.digest
    )
    assert response.url == f"/sandboxes/{brought.id}/"
    assert (again.cluster.now, again.cluster.digest) == (90_000_000, sandbox.cluster.digest)
    assert again.projection.tables == sandbox.projection.tables
    assert "Recorded with the running release" in page and sandbox.cluster.digest in page


def add_forks(record: SandboxRecord, count: int, shared: str) -> None:
    """Create `count` branches that share the command `shared` and add one command each."""
    first, _ = BranchRecord.objects.get_or_create(sandbox=record, attempt=1, letter="A")
    TapeLine.objects.create(branch=first, index=0, at=1, line=shared)
    for _ in range(count):
        fork = first.forks.create(sandbox=record, attempt=1, letter="B", shared=1, dropped=True)
        TapeLine.objects.create(branch=fork, index=1, at=2, line=CUT)


async def test_export_does_not_repeat_large_commands_for_every_branch():
    record = await sync_to_async(store.create)(
        owner="a", kind=SandboxRecord.OWN, name="Mine", spec=ClusterSpec()
    )
    await sync_to_async(add_forks)(record, 10, "say " + "x" * (limits.EXPORTED_TAPES_LENGTH_MAX // 2))

    response = await (await client_of("a")).get("/me/export/")

    branches = response.json()["sandboxes"][0]["branches"]
    assert len(response.content) < 1.1 * limits.EXPORTED_TAPES_LENGTH_MAX
    assert branches[1]["tape"].endswith(f"{CUT}\n")
    assert branches[-1]["continues"] == {"branch": branches[0]["id"], "after_commands": 1}
    assert branches[-1]["own_commands"] == [[2, CUT]]


def record_spec(record: SandboxRecord) -> ClusterSpec:
    return parse_spec(record.spec)


async def test_upload_reports_another_release_and_a_different_digest():
    text = (
        f"{HEADER.decode()}release 0123456789abcdef\nend 40.000000s\ndigest {'0' * 32}\n@31.000000s {CUT}\n"
    )
    client = await client_of("a")
    response = await client.post("/sandboxes/bring/", upload(text))
    page = (await client.get(response.url)).content.decode()

    assert "another release, 0123456789abcdef" in page and "The replay differs" in page


async def test_commands_may_contain_unicode_line_breaks():
    body = orjson.dumps({"kind": "ConfigMap", "data": {"a": "one\u2028two\u0085three\x0cfour"}}).decode()
    line = f"api 1 POST /api/v1/namespaces/default/configmaps application/json {body}"
    tape = Tape(ClusterSpec(), ((1_000_000, line),), "ab", 2_000_000, "c" * 32)

    assert parse_tape(tape.text()) == tape == parse_tape_file(tape.text().encode())
    assert parse_tape_file(tape.text().replace("\n", "\r\n").encode()) == tape


NESTED = '{"a":' * 100 + "1" + "}" * 100
WIDE = "[" + "1," * 110_000 + "1]"
HOSTILE = {
    "nothing": (b"", "empty"),
    "blanks": (b" \n \n", "empty"),
    "a picture": (b"\x89PNG\r\n\x1a\n" + bytes(range(256)), "not valid UTF-8|NUL"),
    "a NUL": (HEADER + b"@1.000000s kubectl get pods\0\n", "line 2 has a NUL"),
    "a lone surrogate": (HEADER + b"@1.000000s kubectl get \xed\xa0\x80\n", "line 2 is not valid UTF-8"),
    "a surrogate in JSON": (
        HEADER + b'@1.0s api 1 POST /api/v1/nodes application/json {"a": "\\ud800"}\n',
        "line 2",
    ),
    "too large": (HEADER + b"#" * limits.TAPE_FILE_BYTES_MAX, "a tape can have at most 1024 KiB"),
    "a million lines": (HEADER + b"\n" * 1_000_000, "1000001 lines"),
    "too many commands": (
        HEADER + b"@1s kubectl get pods\n" * (limits.TAPE_LINES_MAX + 1),
        f"{limits.TAPE_LINES_MAX} commands",
    ),
    "a line too long": (
        HEADER + b"@1s kubectl " + b"x" * limits.TAPE_FILE_LINE_BYTES_MAX,
        "line 2 has 256 KiB",
    ),
    "kubectl too long": (
        HEADER + b"@1s kubectl " + b"x" * 3_000,
        "line 2: a command can have at most 2000 printable",
    ),
    "kubectl unprintable": (
        HEADER + "@1s kubectl get \u202epods".encode(),
        "line 2: a command can have at most 2000 printable",
    ),
    "before the start": (
        HEADER + b"@-1.000000s kubectl get pods\n",
        "line 2: '-1.000000s' is not a duration",
    ),
    "after a day": (HEADER + b"@86401s kubectl get pods\n", "line 2: .* is after 86400"),
    "at the end of time": (HEADER + b"@999999999999999999999999999s kubectl get pods\n", "line 2"),
    "an end after a day": (HEADER + b"end 86401s\n", "ends after 86400"),
    "not a number": (HEADER + b"@nan kubectl get pods\n", "line 2"),
    "backwards": (
        HEADER + b"@20s kubectl get pods\n@10s kubectl get pods\n",
        "line 3: 10.000000s is before 20",
    ),
    "an end before its last": (HEADER + b"end 5s\n@20s kubectl get pods\n", "ends at 5.000000s, before"),
    "no command": (HEADER + b"@1s rm -rf /\n", "line 2: .* is not a command"),
    "no word": (HEADER + b"hello\n", "line 2: a line of a tape begins with"),
    "no fault": (HEADER + b"@1s fault meteor machine=cp-1\n", "line 2"),
    "no cluster": (b"@1s kubectl get pods\n", "line 1: a tape must begin with"),
    "two clusters": (HEADER + HEADER, "line 2 repeats cluster, which is already in line 1"),
    "two ends": (HEADER + b"end 1s\nend 2s\n", "line 3 repeats end"),
    "no release": (HEADER + b"release <script>\n", "line 2: this is not a valid release"),
    "no digest": (HEADER + b"digest 12\n", "line 2: this is not a valid digest"),
    "no spec": (b"cluster 5\n", "line 1"),
    "broken spec": (b"cluster {\n", "line 1"),
    "an unknown object": (b'cluster {"objects": [{"kind": "x"}]}\n', "objects has the kind 'x'"),
    "an object without metadata": (b'cluster {"objects": [{"kind": "Pod"}]}\n', "no metadata"),
    "a billion workers": (b'cluster {"workers": 1000000000}\n', "line 1: workers is 1000000000"),
    "more digits than a number has": (b'cluster {"workers": ' + b"9" * 5_000 + b"}\n", "line 1"),
    "minus one worker": (b'cluster {"workers": -1}\n', "line 1"),
    "no objects": (b'cluster {"objects": 5}\n', "line 1"),
    "nested objects": (
        f'cluster {{"objects": [{{"kind": "Pod", "metadata": {NESTED}}}]}}\n'.encode(),
        "nested more than 64 deep",
    ),
    "a nested body": (
        HEADER + f"@1s api 1 POST /api/v1/nodes application/json {NESTED}\n".encode(),
        "line 2: .* nested",
    ),
    "a body without end": (
        HEADER + b"@1s api 1 POST /api/v1/nodes application/json " + b"[" * 100_000,
        "line 2",
    ),
    "a body too wide": (
        HEADER + f"@1s api 1 POST /x application/json {WIDE}\n".encode(),
        "line 2 has|line 2: ",
    ),
    "a call beyond numbers": (HEADER + b"@1s api " + b"9" * 4_000 + b" HANGUP\n", "line 2"),
    "a call too large": (HEADER + b"@1s api 9007199254740993 HANGUP\n", "line 2: the number of the call"),
    "an instructor's call too large": (
        HEADER + b"@1s instructor api 9007199254740993 HANGUP\n",
        "line 2: the number of the call",
    ),
    "a call of 5000 digits": (
        HEADER + b"@1s api " + b"9" * 5000 + b" HANGUP\n",
        "line 2: .* is not a command",
    ),
    "an app of 100 KB": (b'cluster {"app": "%s"}\n' % (b"x" * 100_000), "^line 1: app is 'x{40}'; .{1,60}$"),
    "an instant of 5000 digits": (HEADER + b"@" + b"9" * 5000 + b"s x\n", "^line 2: '9{40}' is .{1,90}$"),
    "not finite": (HEADER + b'@1s api 1 POST /x application/json {"a": NaN}\n', "line 2"),
}


@pytest.mark.parametrize("name", HOSTILE)
async def test_hostile_tape_is_refused_with_line_and_reason(name):
    content, reason = HOSTILE[name]

    with pytest.raises(TapeError, match=reason):
        parse_tape_file(content)


@pytest.mark.parametrize(
    "name", ["nothing", "a picture", "too large", "a million lines", "backwards", "a billion workers"]
)
async def test_refused_upload_shows_an_error_and_creates_nothing(name):
    client = await client_of("a")
    response = await client.post("/sandboxes/bring/", upload(HOSTILE[name][0]))

    assert response.status_code == 400 and 'class="error"' in response.content.decode()
    assert not await SandboxRecord.objects.aexists() and not await TapeLine.objects.aexists()


async def test_upload_without_a_file_returns_400():
    client = await client_of("a")
    for data in ({}, {"title": "x"}, {"file": "text", "title": "x"}, {"title": "x" * 81}):
        assert (await client.post("/sandboxes/bring/", data)).status_code == 400


async def test_markup_in_a_tape_is_escaped():
    client = await client_of("a")
    response = await client.post("/sandboxes/bring/", upload(HEADER + b"@1s <script>alert(1)</script>\n"))

    assert "&lt;script&gt;" in response.content.decode() and "<script>alert" not in response.content.decode()


async def test_tape_with_the_maximum_number_of_commands_is_replayed():
    lines = b"".join(
        b"@%ds kubectl get pods\n" % (31 + index // 100) for index in range(limits.TAPE_LINES_MAX)
    )
    client = await client_of("a")
    response = await post_and_wait(client, "/sandboxes/bring/", upload(HEADER + lines))
    record = await SandboxRecord.objects.aget()

    assert response.url == f"/sandboxes/{record.id}/"
    assert await TapeLine.objects.filter(branch__sandbox=record).acount() == limits.TAPE_LINES_MAX


async def test_replay_above_the_time_limit_is_aborted(monkeypatch):
    monkeypatch.setattr(limits, "JOB_CPU_SECONDS_MAX", 0.05)
    client = await client_of("a")
    response = await client.post("/sandboxes/bring/", upload(HEADER + b"end 86400s\n"))

    assert response.status_code == 400 and "more computing time" in response.content.decode()
    assert not await SandboxRecord.objects.aexists()


async def test_upload_error_names_the_failing_command():
    client = await client_of("a")
    response = await client.post(
        "/sandboxes/bring/", upload(HEADER + b"@31s fault power_off machine=worker-7\n")
    )

    assert (
        response.status_code == 400
        and "worker-7" in response.content.decode()
        and "31.0 s" in response.content.decode()
    )


@pytest.mark.parametrize(
    "line",
    [
        "api 1 POST /api/v1/namespaces/default/pods application/json null",
        "api 1 POST /api/v1/namespaces/default/pods application/json []",
        "api 1 POST /api/v1/namespaces/default/pods application/json "
        '{"metadata": 5, "spec": [], "status": "x"}',
        "api 1 TRACE /../../etc/passwd text/html 1",
        "api 1 GET /api/v1/pods?watch=true application/json null\n"
        "@32s api 1 GET /api/v1/pods?watch=true text/html",
        "api 5 HANGUP\n@32s api 5 HANGUP",
        "machine add worker-2 zone=a\n@32s machine remove worker-2\n@33s machine add worker-2 zone=a",
        pytest.param(
            "kubectl create deployment web --image=nginx\n"
            "@32s kubectl scale deployment web --replicas=1000000000",
            marks=pytest.mark.slow,
        ),
    ],
)
async def test_unusual_commands_do_not_crash_the_replay(line):
    client = await client_of("a")
    tape = HEADER + f"@31s {line}\nend 60s\n".encode()
    response = await post_and_wait(client, "/sandboxes/bring/", upload(tape))

    assert response.status_code in (302, 400)
    if response.status_code == 400:
        assert "A bug stopped" not in response.content.decode()


async def test_tapes_and_replays_of_other_owners_return_404():
    record = await sync_to_async(store.create)(
        owner="a", kind=SandboxRecord.OWN, name="Mine", spec=ClusterSpec(control_planes=1, workers=1, zones=1)
    )
    stranger = await client_of("b")
    job = jobs.start(lambda job: job.compute(int), owner="a")

    assert (await stranger.get(f"/sandboxes/{record.id}/tape/")).status_code == 404
    assert (await AsyncClient().get(f"/sandboxes/{record.id}/tape/")).status_code == 404
    assert (await stranger.get(f"/sandboxes/playing/{job.id}/")).status_code == 404
    await jobs.wait(job)


async def test_upload_respects_the_sandbox_limit():
    client = await client_of("a")
    for _ in range(limits.SANDBOXES_PER_PERSON):
        await client.post("/sandboxes/bring/", upload(HEADER))
    response = await client.post("/sandboxes/bring/", upload(HEADER))

    assert response.status_code == 400 and "the maximum" in response.content.decode()
    assert await SandboxRecord.objects.acount() == limits.SANDBOXES_PER_PERSON


async def test_upload_requires_post_and_a_csrf_token():
    client = await client_of("a")
    assert (await client.get("/sandboxes/bring/")).status_code == 405
    assert (
        await sync_to_async(Client(enforce_csrf_checks=True).post)("/sandboxes/bring/", upload(HEADER))
    ).status_code == 403


async def test_last_allowed_instant_is_formatted_as_on_a_tape():
    assert format_instant(limits.TAPE_FILE_INSTANT_MAX) == "86400.000000s"


@pytest.mark.parametrize("key", ["seed", "past", "app"])
async def test_deeply_nested_cluster_line_is_refused(key):
    content = f'cluster {{"{key}": {"[" * 1020}{"]" * 1020}}}'.encode()

    with pytest.raises(TapeError, match="line 1: its values are nested too deeply"):
        parse_tape_file(content)
