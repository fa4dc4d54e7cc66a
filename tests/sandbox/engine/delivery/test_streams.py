"""Frame streams: what each attention level receives and when, merged frames, and gaps after a reconnect."""

import zlib
from typing import Any
from uuid import uuid4

import pytest
from hypothesis import given
from hypothesis import strategies as st

from k8sarch.cluster import ClusterSpec, Tape, parse_command
from k8sarch.sandbox.engine.core.frames import build_projection, take_frame
from k8sarch.sandbox.engine.delivery.connection import CLOSER, CROWD, HIDDEN, MAP
from k8sarch.sandbox.engine.delivery.streams import (
    CROWD_PERIOD,
    HIDDEN_PERIOD,
    KEPT_ROWS_MAX,
    KEPT_SECONDS,
    MINOR_CHANGE_PERIOD,
    ROUTINE_PERIOD,
    VISITORS_PERIOD,
    Streams,
)
from k8sarch.sandbox.protocol.messages import encode
from k8sarch.site.web_server import DEFLATE_MEMORY_LEVEL, DEFLATE_WINDOW_BITS
from tests.support.workers import new_worker

RENEWAL = ("nodes", "worker-1", {"renewed": 5})
SERVED = ("visitors", "1", {"end": 2, "served": 5})
URGENT = ("pods", "shop/web-x", {"ready": False})


def frame(number: int, *rows: tuple, **more: Any) -> dict[str, Any]:
    """A frame that leads from the number before to `number`."""
    state = {"speed": 1, "paused": False, "searching": False, "past": False}
    return {
        "kind": "frame", "rows": list(rows), "at": number, "number": number,
        "after": number - 1,
        "messages": [], "chatter": [], **state, **more,
    }  # fmt: skip


def patched(tables: dict, patch: list) -> dict:
    """Apply a patch to the tables, as the page does."""
    tables = {name: {key: dict(row) for key, row in rows.items()} for name, rows in tables.items()}
    for table, key, fields in patch:
        if fields is None:
            tables.setdefault(table, {}).pop(key, None)
        else:
            tables.setdefault(table, {}).setdefault(key, {}).update(fields)
    return tables


def levels(due: list) -> set[str]:
    return {level for level, _ in due}


def started() -> Streams:
    """Return streams that sent their first frame to every level at 0 s."""
    streams = Streams()
    streams.add(frame(1, URGENT), 0.0)
    streams.hurry()
    assert levels(streams.due(0.0)) == {CLOSER, MAP, CROWD, HIDDEN}
    return streams


def test_changes_are_sent_at_once_except_to_a_crowd_and_to_hidden_tabs():
    streams = started()
    streams.add(frame(2, URGENT), 0.1)

    assert levels(streams.due(0.1)) == {CLOSER, MAP}
    streams.add(frame(3, URGENT), 0.2)
    assert CROWD not in levels(streams.due(CROWD_PERIOD - 0.01))
    [(level, sent)] = streams.due(CROWD_PERIOD)
    assert (level, sent["after"], sent["number"]) == (CROWD, 1, 3)
    assert streams.due(HIDDEN_PERIOD - 0.1) == []
    assert levels(streams.due(HIDDEN_PERIOD)) == {HIDDEN}


def test_routine_changes_are_batched_for_the_map_without_chatter():
    streams = started()
    chatter = [["raft", "cp-1/etcd", "cp-2/etcd", 1, 2, "done", "heartbeat"]]
    for number in (2, 3, 4):
        streams.add(frame(number, RENEWAL, chatter=chatter), number / 10)
        [(level, sent)] = streams.due(number / 10)
        assert level == CLOSER and sent["messages"] == chatter

    assert streams.due(ROUTINE_PERIOD - 0.1) == []
    [(level, sent), crowd] = streams.due(ROUTINE_PERIOD)
    assert crowd == (CROWD, sent)
    assert level == MAP and (sent["after"], sent["number"]) == (1, 4)
    assert sent["rows"] == [RENEWAL] and "messages" not in sent


def test_failures_are_sent_sooner_and_urgent_changes_flush_the_batch():
    streams = started()
    streams.add(frame(2, ["metrics", "shop", {"failed": 3}]), 0.1)
    streams.due(0.1)
    assert levels(streams.due(MINOR_CHANGE_PERIOD)) == {MAP, CROWD}
    streams.add(frame(3, RENEWAL), 1.1)
    streams.add(frame(4, URGENT), 1.2)

    [sent] = [sent for level, sent in streams.due(1.2) if level == MAP]
    assert sent["rows"] == [RENEWAL, URGENT] and (sent["after"], sent["number"]) == (2, 4)


def test_served_visitor_is_batched_with_the_next_one():
    streams = started()
    streams.add(frame(2, SERVED), VISITORS_PERIOD / 2)
    assert MAP not in levels(streams.due(VISITORS_PERIOD))
    streams.add(frame(3, SERVED), VISITORS_PERIOD)

    assert dict(streams.due(VISITORS_PERIOD))[MAP]["at"] == 3


@pytest.mark.parametrize(
    ("fields", "speed"),
    [({"end": 2, "failed": 5}, 1), ({"start": 2, "end": 2, "served": 1, "failed": 0}, 1), (SERVED[2], 10)],
    ids=["an error", "the first after errors", "a fast clock"],
)
def test_visitor_errors_and_fast_clocks_are_not_batched(fields, speed):
    streams = started()
    streams.add(frame(2, URGENT, speed=speed), 0.1)
    streams.due(0.1)
    streams.add(frame(3, ["visitors", "1", fields], speed=speed), 0.2)

    assert MAP in levels(streams.due(0.2))


@pytest.mark.slow
def test_idle_page_receives_at_most_100_bytes_per_second():
    worker, streams = new_worker(), Streams()
    sandbox = worker.open(uuid4(), Tape(ClusterSpec()), 0)
    sandbox.viewers, begun = 1, sandbox.cluster.now
    deflater = zlib.compressobj(wbits=-DEFLATE_WINDOW_BITS, memLevel=DEFLATE_MEMORY_LEVEL)

    def size_of(message: dict) -> int:
        """As a WebSocket sends it: with a header of two bytes, and without the last four."""
        return len(deflater.compress(encode(message).encode()) + deflater.flush(zlib.Z_SYNC_FLUSH)) - 2

    size_of(build_projection(sandbox))
    received = 0
    for tick in range(1, 1_201):
        now = tick / 20
        sandbox.cluster.run(begun + tick * 50_000)
        if (made := take_frame(sandbox, now)) is not None:
            streams.add(made, now, {MAP})
        received += sum(size_of(sent) for _, sent in streams.due(now))

    assert 0 < received / 60 <= 100


def test_stored_frame_is_unaffected_by_later_mutation():
    streams, fields = Streams(), {"ready": False}
    streams.add(frame(1, ["pods", "shop/web-x", fields]), 0.0)
    fields["ready"] = True

    assert streams.gap(0, 0.0)["rows"] == [URGENT]


def test_pace_change_is_sent_at_once_and_only_once():
    streams = started()
    streams.add(frame(1, paused=True), 0.1)
    streams.add(frame(1, paused=True), 0.1)

    [sent] = [sent for level, sent in streams.due(0.1) if level == MAP]
    assert sent["paused"] is True and "speed" not in sent


def test_level_without_viewers_buffers_nothing_and_resends_the_pace():
    streams = started()
    streams.add(frame(2, URGENT, paused=True), 0.1)
    streams.due(0.1)
    streams.add(frame(3, URGENT, paused=False), 0.2, {MAP})
    assert levels(streams.due(2 * HIDDEN_PERIOD)) == {MAP}
    streams.add(frame(4, URGENT, paused=True), 3 * HIDDEN_PERIOD)

    [sent] = [sent for level, sent in streams.due(3 * HIDDEN_PERIOD) if level == CLOSER]
    assert sent["paused"] is True and (sent["after"], sent["number"]) == (3, 4)


ROWS = st.lists(
    st.tuples(
        st.sampled_from(["pods", "traffic"]),
        st.sampled_from("abc"),
        st.none() | st.dictionaries(st.sampled_from("xyz"), st.integers(0, 3), min_size=1),
    ),
    max_size=6,
)


@given(st.lists(ROWS, max_size=8), st.integers(0, 8))
def test_merged_frames_and_gaps_give_the_same_projection(patches, cut):
    streams, whole, at_cut = Streams(), {"pods": {}, "traffic": {}}, {"pods": {}, "traffic": {}}
    for number, rows in enumerate(patches, 1):
        whole = patched(whole, rows)
        at_cut = whole if number <= cut else at_cut
        streams.add(frame(number, *rows), 0.0)
    cut = min(cut, len(patches))
    streams.hurry()

    for _, sent in streams.due(0.0):
        assert patched({"pods": {}, "traffic": {}}, sent["rows"]) == whole
    gap = streams.gap(cut, 0.0)
    if gap is not None:
        assert (gap["after"] <= cut or not patches) and gap["number"] == len(patches)
        assert patched(at_cut, gap["rows"]) == whole
    assert gap is not None or not patches


def test_gap_is_limited_by_rows_and_age():
    streams = Streams()
    for number in range(1, KEPT_ROWS_MAX + 1):
        streams.add(frame(number, URGENT), 0.0)
    assert streams.gap(0, 0.0) is not None
    streams.add(frame(KEPT_ROWS_MAX + 1, URGENT), 0.0)
    assert streams.gap(1, 0.0) is None and streams.gap(2, 0.0) is not None
    streams.add(frame(KEPT_ROWS_MAX + 2, URGENT), KEPT_SECONDS + 1)

    assert streams.gap(KEPT_ROWS_MAX + 1, 0.0) is None
    assert streams.gap(KEPT_ROWS_MAX + 2, 0.0) is not None
    assert streams.gap(KEPT_ROWS_MAX + 3, 0.0) is None, "nobody has seen what was never sent"


def test_clock_only_frames_are_merged():
    streams = Streams()
    for number in range(1, 101):
        streams.add(frame(number, *[URGENT] * (number == 50)), number / 20)

    assert len(streams.kept) == 3
    assert [streams.gap(since, 5.0)["rows"] for since in (0, 20, 50, 51, 80)] == [[URGENT]] * 3 + [[]] * 2


def test_gap_includes_what_changed_without_a_new_number():
    streams, timer = started(), ("timers", "eviction", {"due": 300})
    streams.add(frame(1, timer, after=1), 0.1)

    assert timer in streams.gap(1, 0.2)["rows"]


def test_page_that_joins_gets_the_whole_state_with_the_next_frame():
    streams = started()
    streams.add(frame(1, paused=True), 0.1)
    streams.repeat_state(HIDDEN)
    streams.add(frame(1, paused=False), 0.2)

    assert dict(streams.due(HIDDEN_PERIOD))[HIDDEN]["paused"] is False


def test_restart_discards_old_frames():
    streams = started()
    before = streams.id
    streams.restart()

    assert streams.id != before and streams.gap(1, 0.0) is None and streams.due(99.0) == []


def test_kubectl_output_is_numbered_and_kept_for_reconnects():
    streams = Streams()
    first, second = (streams.numbered({"kind": "printed", "text": text}) for text in "ab")

    assert first["print"] < second["print"] < 2**53
    assert streams.printed_since(first["print"]) == [second] and streams.printed_since(None) == []
    assert "print" not in streams.numbered({"kind": "branches"})


@pytest.mark.parametrize("app", ["shop", "none"])
def test_idle_sandbox_sends_little_but_a_fault_is_sent_at_once(app):
    worker, streams = new_worker(), Streams()
    sandbox = worker.open(uuid4(), Tape(ClusterSpec(seed=7, app=app)), 0)
    sandbox.viewers = 1
    bytes_sent = dict.fromkeys((CLOSER, MAP, CROWD, HIDDEN), 0)
    for tick in range(600):
        for sent in worker.tick(0.05).values():
            streams.add(sent, tick * 0.05)
        for level, due in streams.due(tick * 0.05):
            bytes_sent[level] += len(encode(due))
    a_second = {level: size / 30 for level, size in bytes_sent.items()}

    assert a_second[MAP] < 800 and a_second[HIDDEN] < a_second[MAP] < a_second[CLOSER] / 3
    worker.execute(sandbox, parse_command("fault power_off machine=worker-2"))
    streams.add(take_frame(sandbox, 1e9), 30.0)
    sent_to = dict(streams.due(30.0))
    assert ("machines", "worker-2") in [row[:2] for row in sent_to[MAP]["rows"]]


def beside(number: int, *rows: tuple) -> dict[str, Any]:
    """Return the part of a frame that describes the compared branch."""
    return {"branch": "B", "rows": list(rows), "at": number, "number": number}


def test_patches_of_the_compared_branch_are_merged_without_loss():
    streams = started()
    streams.add(
        frame(2, RENEWAL, beside=beside(20, ["pods", "shop/web-x", {"ready": False, "node": "a"}])), 0.1
    )
    streams.add(
        frame(3, RENEWAL, beside=beside(21, ["pods", "shop/web-x", {"ready": True}], ["pods", "y", None])),
        0.2,
    )
    streams.hurry()
    sent_to = {level: sent["beside"] for level, sent in streams.due(0.2)}

    for each in sent_to.values():
        assert (each["branch"], each["number"]) == ("B", 21)
        assert patched({"pods": {"y": {}}}, each["rows"]) == {
            "pods": {"shop/web-x": {"ready": True, "node": "a"}}
        }
    assert sent_to.keys() == {CLOSER, MAP, CROWD, HIDDEN}
    assert [sent["beside"]["rows"] for sent in [streams.gap(1, 0.3)]] == [sent_to[MAP]["rows"]]


def test_changes_of_the_compared_branch_are_sent_at_once():
    streams = started()
    streams.add(frame(2, beside=beside(20, URGENT)), 0.1)

    assert levels(streams.due(0.1)) == {CLOSER, MAP}
