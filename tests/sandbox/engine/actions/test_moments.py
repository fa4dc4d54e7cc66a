"""Moments: public links to a saved instant, with stored causal chains, replay and limits."""

import struct
import zlib
from base64 import b64encode
from datetime import timedelta

import orjson
import pytest
from asgiref.sync import sync_to_async
from django.test import AsyncClient, Client
from django.utils import timezone

from k8sarch.cluster import ClusterSpec, parse_command
from k8sarch.explain.scenes import SCENES
from k8sarch.sandbox import limits
from k8sarch.sandbox.engine.actions import moments as engine_moments
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import Moment, SandboxRecord
from k8sarch.sandbox.policy import get_policy
from k8sarch.sandbox.projection.disclosure import Hidden
from k8sarch.sandbox.protocol.requests import Go, ShowScene
from k8sarch.sandbox.storage import moments, store
from k8sarch.sandbox.web.preview_picture import is_preview
from k8sarch.site.admission import FairQueue, Overloaded, acting_as
from tests.support.clients import VISITOR
from tests.support.sandboxes import (
    CUT,
    NOTICED,
    Viewer,
    client_of,
    cookie_of,
    create_moment,
    everybody,
    post_and_wait,
    sandbox_of,
)

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.asyncio]


@pytest.fixture(autouse=True)
def few_answers(monkeypatch):
    """The answers about all things take most of the time of saving a moment."""
    monkeypatch.setattr(moments, "MOMENT_ANSWERS_MAX", 3)


@pytest.fixture
def all_answers(few_answers, monkeypatch):
    monkeypatch.setattr(moments, "MOMENT_ANSWERS_MAX", limits.MOMENT_ANSWERS_MAX)


async def test_moment_link_is_public_and_embeddable():
    record = await sync_to_async(store.create)(
        owner="a", kind=SandboxRecord.OWN, name="Mine", spec=ClusterSpec(workers=2, zones=1)
    )
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("projection")
        await viewer.send({"do": "moment", "of": "machines/worker-1"})
        message = await viewer.receive("moment")

    stranger = AsyncClient()
    page, frame, tape = [await stranger.get(message[name]) for name in ("url", "embed", "tape")]

    assert [each.status_code for each in (page, frame, tape)] == [200, 200, 200]
    assert page.context["still"]["of"] == "machines/worker-1"
    assert "frame-ancestors *" in frame["Content-Security-Policy"]
    assert "form-action 'none'" in frame["Content-Security-Policy"] and "X-Frame-Options" not in frame
    assert "frame-ancestors 'none'" in page["Content-Security-Policy"] and page["X-Frame-Options"] == "DENY"
    assert not stranger.cookies.get("k8sarch_session") and not frame.cookies
    assert b"<form" not in frame.content
    assert tape["Content-Disposition"].startswith("attachment")


async def test_hidden_cluster_cannot_be_shared_until_revealed():
    record = await sync_to_async(store.create)(
        owner="a",
        kind=SandboxRecord.OWN,
        name="Mine",
        spec=ClusterSpec(control_planes=1, workers=1, app="none", hidden="machines"),
    )
    with pytest.raises(Hidden, match="what the lesson hides"):
        await engine_moments.save_moment(host, record.id, "a", None)
    tape = await (await client_of("a")).get(f"/sandboxes/{record.id}/tape/")
    assert tape.status_code == 403 and b"what the lesson hides" in tape.content

    (await host.open(record.id)).reveal()
    assert await engine_moments.save_moment(host, record.id, "a", None)


async def test_moment_stores_causal_chains_for_pods_and_machines(all_answers):
    moment = await create_moment(until=NOTICED)
    still = moments.unpack_content(moment)
    walk = still["because"]
    answer = walk["answers"]["nodes/worker-2"]
    chain = [walk["links"][place] for place in answer["links"]]

    assert answer["title"] == "Why does the cluster believe worker-2 is Ready=Unknown?"
    assert chain[-1]["glyph"] == "you" and "worker-2" in chain[-1]["message"]
    assert all(f"change/{link['number']}" in walk["answers"] for link in chain)
    tables = still["projection"]["tables"]
    assert {f"pods/{key}" for key in tables["pods"]} <= walk["answers"].keys()
    assert {f"machines/{key}" for key in tables["machines"]} <= walk["answers"].keys()
    act = f"change/{chain[-1]['number']}"
    assert (
        still["caused"][act]["total"] > 10 and still["caused"][act]["tree"]["number"] == chain[-1]["number"]
    )


async def test_moment_is_unchanged_after_its_sandbox_is_deleted():
    moment = await create_moment()
    before = moments.unpack_content(moment)
    sandbox = host.worker.sandboxes[moment.sandbox]
    host.worker.run_until(sandbox, 40_000_000)
    await sync_to_async(store.delete)(moment.sandbox)
    await host.lifecycle.close_deleted(moment.sandbox)

    again = await sync_to_async(moments.find_by_token)(moments.token_of(moment))

    assert moments.unpack_content(again) == before and before["projection"]["at"] == 31_000_000


async def test_moment_records_the_shown_instant_and_branch():
    moment = await create_moment(until=NOTICED)
    sandbox = host.worker.sandboxes[moment.sandbox]
    await host.travel(moment.sandbox, Go(80_000_000))
    while sandbox.timeline.seek is not None:
        host.worker.tick(0.05)
    past = await engine_moments.save_moment(host, moment.sandbox, "a", "nodes/worker-2")
    await host.execute(moment.sandbox, parse_command("heal power_off machine=worker-2"))
    fork = await engine_moments.save_moment(host, moment.sandbox, "a", None)
    walk = moments.unpack_content(past)["because"]
    chain = [walk["links"][place] for place in walk["answers"]["nodes/worker-2"]["links"]]
    client = AsyncClient()
    for each in (past, fork):
        await client.post(f"/moments/{moments.token_of(each)}/play/")
        await each.arefresh_from_db()

    assert (past.at, past.branch, len(past.lines)) == (80_000_000, "A", 1)
    assert (fork.at, fork.branch, len(fork.lines)) == (80_000_000, "B", 2)
    assert chain[-1]["glyph"] == "you"
    assert [past.outcome, fork.outcome] == [{"same": True}, {"same": True}]


async def test_damaged_token_returns_404():
    token = moments.token_of(await create_moment())
    client = AsyncClient()

    for damaged in (token[:-1], "0" * 32 + token[32:], token[:32]):
        for place in ("", "embed/", "tape/"):
            assert (await client.get(f"/moments/{damaged}/{place}")).status_code == 404
        assert (await client.post(f"/moments/{damaged}/play/")).status_code == 404


async def test_replay_of_a_moment_is_reported_as_identical():
    moment = await create_moment()
    url = f"/moments/{moments.token_of(moment)}/"
    client = AsyncClient()
    response = await client.post(f"{url}play/")

    assert response.url == url
    assert "it is identical" in (await client.get(url)).content.decode()
    await moment.arefresh_from_db()
    assert moment.outcome == {"same": True}


async def test_replay_reports_the_first_differing_change():
    moment = await create_moment()
    prints = moments.unpack_change_hashes(moment)
    number = sorted(prints)[len(prints) // 2]
    prints[number] = bytes(4)
    moment.prints, moment.digest = moments.pack_change_hashes(prints), "0" * 32
    await moment.asave()
    url = f"/moments/{moments.token_of(moment)}/"
    client = AsyncClient()
    await client.post(f"{url}play/")
    await moment.arefresh_from_db()

    assert moment.outcome["differs"] == number and moment.outcome["message"]
    assert f"differs from change {number} on" in (await client.get(url)).content.decode()


async def test_replay_of_a_refused_tape_reports_the_reason():
    moment = await create_moment()
    moment.lines = [[1_000_000, "fault power_off machine=worker-9"]]
    await moment.asave()
    url = f"/moments/{moments.token_of(moment)}/"
    client = AsyncClient()
    await client.post(f"{url}play/")

    page = (await client.get(url)).content.decode()
    assert "It cannot be replayed with release" in page and "worker-9" in page


async def test_moment_says_what_happened_to_readers_and_to_previews():
    moment = await create_moment()
    url = f"/moments/{moments.token_of(moment)}/"
    page, embedded = [(await AsyncClient().get(url + part)).content.decode() for part in ("", "embed/")]

    assert 'property="og:description" content="Somebody cut the power of worker-2. ' in page
    assert f'content="http://testserver{url}"' in page and 'property="og:title"' in page
    for each in (page, embedded):
        assert '<span lang="en">Somebody cut the power of worker-2. ' in each
        assert moment.release not in each.partition('id="still"')[0]


async def test_moment_of_another_release_shows_a_notice():
    moment = await create_moment()
    moment.release = "0123456789abcdef"
    await moment.asave()
    page = (await AsyncClient().get(f"/moments/{moments.token_of(moment)}/")).content.decode()

    assert "0123456789abcdef" in page and "runs another release" in page


async def test_continuing_a_moment_opens_an_independent_paused_sandbox():
    moment = await create_moment()
    client = await client_of("b")
    response = await post_and_wait(client, f"/moments/{moments.token_of(moment)}/continue/")
    record = await SandboxRecord.objects.aget(owner="b")
    sandbox = await host.open(record.id)

    assert response.url == f"/sandboxes/{record.id}/"
    assert (sandbox.cluster.now, sandbox.cluster.digest) == (moment.at, moment.digest)
    assert sandbox.projection.tables == host.worker.sandboxes[moment.sandbox].projection.tables
    assert sandbox.tape.lines == ((30_000_000, CUT),) and sandbox.playback.is_paused
    await host.execute(record.id, parse_command("heal power_off machine=worker-2"))
    assert len(host.worker.sandboxes[moment.sandbox].tape.lines) == 1


@pytest.mark.slow
async def test_continuing_a_moment_respects_the_sandbox_limit():
    moment = await create_moment()
    client = await client_of("b")
    url = f"/moments/{moments.token_of(moment)}/continue/"
    responses = [await post_and_wait(client, url) for _ in range(limits.SANDBOXES_PER_PERSON + 1)]

    assert [answer.status_code for answer in responses] == [302] * limits.SANDBOXES_PER_PERSON + [400]
    assert f"You have {limits.SANDBOXES_PER_PERSON} sandboxes" in responses[-1].content.decode()
    assert await SandboxRecord.objects.filter(owner="b").acount() == limits.SANDBOXES_PER_PERSON


async def test_stored_answers_are_limited_by_computing_time(monkeypatch):
    moment = await create_moment()
    monkeypatch.setattr(engine_moments, "MOMENT_ANSWERS_SECONDS", 0.0)
    short = await engine_moments.save_moment(host, moment.sandbox, "a", None)

    assert len(moments.unpack_content(moment)["because"]["answers"]) == moments.MOMENT_ANSWERS_MAX
    assert len(moments.unpack_content(short)["because"]["answers"]) == 1


async def test_moment_without_a_selection_replays_no_history(all_answers):
    moment = await create_moment()
    host.worker.sandboxes[moment.sandbox].cluster.world.journal.forget()

    await engine_moments.save_moment(host, moment.sandbox, "a", None)

    assert host.worker.sandboxes[moment.sandbox].replayed_at < 0


async def test_moment_times_out_waiting_for_other_moments():
    moment = await create_moment()
    host.moment_queue = FairQueue(1, timeout=0)

    async with host.moment_queue.acquire(VISITOR):
        with acting_as(VISITOR), pytest.raises(Overloaded):
            await engine_moments.save_moment(host, moment.sandbox, "a", None)


async def test_moments_are_limited_per_person_and_per_day(monkeypatch):
    monkeypatch.setattr(moments, "MOMENTS_PER_DAY", 2)
    monkeypatch.setattr(moments, "MOMENTS_PER_PERSON", 3)
    moment = await create_moment()
    await engine_moments.save_moment(host, moment.sandbox, "a", None)
    with pytest.raises(moments.MomentRefused, match="within a day"):
        await engine_moments.save_moment(host, moment.sandbox, "a", None)
    await Moment.objects.aupdate(created_at=timezone.now() - timedelta(days=2))
    await engine_moments.save_moment(host, moment.sandbox, "a", None)
    with pytest.raises(moments.MomentRefused, match="the maximum"):
        await engine_moments.save_moment(host, moment.sandbox, "a", None)
    assert await Moment.objects.acount() == 3


async def test_total_size_of_moments_is_limited(monkeypatch):
    moment = await create_moment()
    assert moment.size > len(moment.shown) + len(moment.prints)

    monkeypatch.setattr(moments, "VISITORS_MOMENTS_SHARE", 1)
    monkeypatch.setattr(moments, "MOMENTS_BYTES_MAX", moment.size + 1)
    await engine_moments.save_moment(host, moment.sandbox, "b", None)
    with pytest.raises(moments.MomentRefused, match="cannot store more links"):
        await engine_moments.save_moment(host, moment.sandbox, "c", None)


def is_nora(*, owner):
    return owner == "nora"


async def test_visitor_moments_leave_room_for_members(monkeypatch):
    monkeypatch.setattr(get_policy(), "is_member", is_nora)
    monkeypatch.setattr(moments, "MOMENTS_MAX", 2)
    moment = await create_moment()

    with pytest.raises(moments.MomentRefused, match="cannot store more links"):
        await engine_moments.save_moment(host, moment.sandbox, "another visitor", None)
    await engine_moments.save_moment(host, moment.sandbox, "nora", None)


async def test_moment_with_an_oversized_tape_is_refused(monkeypatch):
    moment = await create_moment()
    monkeypatch.setattr(moments, "MOMENT_BYTES_MAX", len(moment.shown) * 2)
    line = "kubectl annotate node worker-1 a=" + "x" * 1900
    for _ in range(len(moment.shown) // 900):
        await host.execute(moment.sandbox, parse_command(line))

    with pytest.raises(moments.MomentRefused, match="download the tape"):
        await engine_moments.save_moment(host, moment.sandbox, "a", None)


async def test_oversized_moment_is_refused_and_releases_the_sandbox(monkeypatch):
    monkeypatch.setattr(moments, "MOMENT_BYTES_MAX", 1000)
    with pytest.raises(moments.MomentRefused, match="download the tape"):
        await create_moment()
    assert not await Moment.objects.aexists()
    assert not any(sandbox.is_held for sandbox in host.worker.sandboxes.values())


async def test_large_moment_drops_answers_but_keeps_the_selected_one(all_answers, monkeypatch):
    whole = moments.unpack_content(await create_moment(until=NOTICED))
    monkeypatch.setattr(moments, "MOMENT_BYTES_MAX", len(zlib.compress(orjson.dumps(whole))) * 3 // 4)
    part = moments.unpack_content(await create_moment(until=NOTICED))

    assert 0 < len(part["because"]["answers"]) < len(whole["because"]["answers"])
    assert "nodes/worker-2" in part["because"]["answers"]
    assert part["projection"]["tables"].keys() == whole["projection"]["tables"].keys()


async def test_watcher_cannot_create_a_moment(monkeypatch):
    monkeypatch.setattr(get_policy(), "may_watch", everybody)
    record = await sync_to_async(store.create)(
        owner="a", kind=SandboxRecord.OWN, name="Mine", spec=ClusterSpec(workers=2, zones=1)
    )
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("b")) as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("projection")
        await viewer.send({"do": "moment", "of": None})
        assert "watching" in (await viewer.receive("error"))["message"]
    assert not await Moment.objects.aexists()


async def test_moment_with_an_invalid_reference_is_refused():
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("projection")
        for of in (5, "", "a b", "x" * 301, ["pods"], {"of": 1}, "\0"):
            await viewer.send({"do": "moment", "of": of})
            response = await viewer.receive("error", "moment")

            assert response.get("message", "").startswith("of "), of


async def test_only_the_owner_can_delete_a_moment():
    moment = await create_moment()
    stranger, maker = await client_of("b"), await client_of("a")
    url = f"/moments/{moment.id}/delete/"

    assert (await stranger.post(url)).status_code == 404
    assert (await AsyncClient().post(url)).status_code == 404
    assert (await maker.get(url)).status_code == 405
    assert (await maker.post(url)).status_code == 302
    assert not await Moment.objects.aexists()


async def test_moment_forms_require_a_csrf_token():
    token = moments.token_of(await create_moment())
    strict = Client(enforce_csrf_checks=True)

    for place in ("play", "continue"):
        assert (await sync_to_async(strict.post)(f"/moments/{token}/{place}/")).status_code == 403
    assert (await sync_to_async(strict.post)("/sandboxes/bring/")).status_code == 403


async def test_moment_limit_is_checked_before_computing(monkeypatch):
    record = await sandbox_of("a")
    monkeypatch.setattr(moments, "MOMENTS_PER_DAY", 0)
    asked = []
    monkeypatch.setattr(moments, "answers", lambda *_: asked.append(1) or ())

    with pytest.raises(moments.MomentRefused, match="within a day"):
        await engine_moments.save_moment(host, record.id, "a", None)

    assert asked == [] and record.id not in host.worker.sandboxes


async def test_tape_download_returns_503_on_a_full_server(monkeypatch):
    record = await sandbox_of("a")
    client = AsyncClient()
    client.cookies["k8sarch_session"] = (await cookie_of("a")).partition("=")[2]
    for name in list(host.worker.sandboxes):
        await host.lifecycle.unload(name)
    monkeypatch.setattr("k8sarch.sandbox.engine.host.lifecycle.SANDBOXES_ALIVE_MAX", 0)

    response = await client.get(f"/sandboxes/{record.id}/tape/")

    assert response.status_code == 503 and b"Try again later" in response.content


def jpeg(width: int = 960, height: int = 504, filler: bytes = b"") -> bytes:
    """The markers of a JPEG file, without any pixels."""
    return b"\xff\xd8" + struct.pack(">HHBHH", 0xFFC0, 7, 8, height, width) + filler + b"\xff\xd9"


async def test_moment_has_its_scene_the_rows_of_all_scenes_and_a_picture():
    scene, encoded_picture = ShowScene("node", "machines/worker-2"), b64encode(jpeg()).decode()
    record = await sandbox_of("a")
    moment = await engine_moments.save_moment(
        host, record.id, "a", None, scene=scene, picture=encoded_picture
    )
    url, shown = f"/moments/{moments.token_of(moment)}/", moments.unpack_content(moment)

    page, picture = await AsyncClient().get(url), await AsyncClient().get(f"{url}picture/")

    assert shown["scene"] == ["node", "machines/worker-2"] and list(shown["scenes"]) == list(SCENES)
    assert f'{url}picture/"' in page.text and encoded_picture not in page.text
    assert (picture["Content-Type"], picture.content) == ("image/jpeg", jpeg())


@pytest.mark.parametrize(
    "file",
    [b"<svg/>", b"\xff\xd8\xff\xd9", jpeg(width=60_000), jpeg(filler=bytes(50_000))],
    ids=["no JPEG", "no header", "too wide", "too long"],
)
async def test_invalid_picture_is_no_preview(file):
    assert is_preview(b64encode(jpeg()).decode())
    assert not is_preview(b64encode(file).decode())
