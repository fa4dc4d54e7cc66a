"""The pure modules of the stage, called inside a Chromium page, and the keyed diff.

The pages come from a plain static server, so that nothing of the site is needed. The pictures in fixtures/
were recorded (seed 7) at 40.0 s of a healthy shop and at 112.0 s, 52 s after worker-2 lost its power.
"""

import json
from pathlib import Path
from typing import Any

import pytest

from k8sarch.sandbox.projection.pod_states import state_of
from tests.browser.conftest import Ask

FIXTURES = Path(__file__).parent / "fixtures"
HEALTHY = json.loads((FIXTURES / "healthy.json").read_text())
NODE_LOST = json.loads((FIXTURES / "node-lost.json").read_text())
pytestmark = pytest.mark.browser


SCENE = """
    const layout = await import('/static/js/sandbox/stage/layout.js'), tables = given.picture.tables;
    const slots = await import('/static/js/sandbox/stage/slots.js');
    const routes = await import('/static/js/sandbox/stage/routes.js');
    const machines = Object.entries(tables.machines).map(([name, { role, zone }]) => ({ name, role, zone }));
    const geometry = layout.computeLayout(machines, given.width ?? 1120, given.height ?? 590);
    const seats = slots.assignSlots(Object.entries(tables.pods), {});
    const eye = { selected: null, lit: null, invitation: null, mayAct: true, mayBuild: false };
    const drawn = module.scene(given.picture, given.picture.at, geometry, seats, eye);
    const isTree = (tree) => tree && typeof tree !== 'string';
    const flat = (trees) => trees.filter(isTree).flatMap((tree) => [tree, ...flat(tree.children)]);
    const words = (tree) => (typeof tree === 'string' ? tree : tree.children.map(words).join(' '));
"""


def drawn(ask: Ask, picture: dict, result: str, **given: object) -> Any:
    """What the expression `result` says of the drawing of `picture`."""
    call = f"async (module, given) => {{ {SCENE} return {result}; }}"
    return ask("stage/scene.js", call, {"picture": picture, **given})


# projection.js


def test_a_frame_merges_fields_and_removes_rows_without_touching_the_old_picture(ask: Ask) -> None:
    result = ask(
        "state/projection.js",
        """(module) => {
        const pods = { 'shop/a': { node: '', ready: false }, 'shop/b': {} };
        const before = { tables: { pods }, at: 1, number: 1 };
        const rows = [['pods', 'shop/a', { node: 'worker-1' }], ['pods', 'shop/b', null],
          ['nodes', 'worker-1', { ready: 'True' }]];
        return [module.applyFrame(before, { rows, at: 2, number: 4 }), before];
    }""",
    )

    assert result[0] == {
        "tables": {
            "pods": {"shop/a": {"node": "worker-1", "ready": False}},
            "nodes": {"worker-1": {"ready": "True"}},
        },
        "at": 2,
        "number": 4,
    }
    assert result[1]["tables"]["pods"] == {"shop/a": {"node": "", "ready": False}, "shop/b": {}}


def test_rows_come_in_the_order_in_which_people_count(ask: Ask) -> None:
    keys = ask(
        "state/projection.js",
        """(module) => {
        const machines = { 'worker-10': {}, 'worker-2': {}, 'cp-1': {} };
        return module.rowsOf({ tables: { machines } }, 'machines').map(([key]) => key);
    }""",
    )

    assert keys == ["cp-1", "worker-2", "worker-10"]


# playhead.js


def test_the_clock_runs_on_between_frames_at_the_cluster_s_speed(ask: Ask) -> None:
    at = ask(
        "state/playhead.js", "(module) => module.instantAt(module.startPlayhead(5e6, 1000, 10, false), 1250)"
    )

    assert at == 7_500_000


def test_a_late_frame_does_not_take_the_clock_back(ask: Ask) -> None:
    at = ask(
        "state/playhead.js",
        """(module) => {
        const head = module.updatePlayhead(module.startPlayhead(0, 0, 1, false), { at: 900_000 }, 1000);
        return [module.instantAt(head, 1000), module.instantAt(head, 1050), module.instantAt(head, 1200)];
    }""",
    )

    assert at == [1_000_000, 1_000_000, 1_100_000]


def test_a_pause_stands_where_the_server_stands(ask: Ask) -> None:
    at = ask(
        "state/playhead.js",
        """(module) => {
        const head = module.updatePlayhead(module.startPlayhead(0, 0, 1, false), { at: 900_000, paused: true }, 1000);
        return [module.instantAt(head, 1000), module.instantAt(head, 9000)];
    }""",
    )

    assert at == [900_000, 900_000]


def test_without_a_word_from_the_server_the_clock_waits(ask: Ask) -> None:
    last, later = ask(
        "state/playhead.js",
        """(module) => {
        const head = module.startPlayhead(0, 0, 1, false);
        return [module.instantAt(head, module.AHEAD_MAX), module.instantAt(head, module.AHEAD_MAX + 60_000)];
    }""",
    )

    assert last == later


def test_a_quick_clock_does_not_run_minutes_ahead_of_a_slow_server(ask: Ask) -> None:
    at = ask(
        "state/playhead.js", "(module) => module.instantAt(module.startPlayhead(0, 0, 300, false), 3000)"
    )

    assert at == 300 * 0.4e6


# layout.js, slots.js, routes.js


def test_the_stage_at_1440_by_900_has_the_measures_of_the_design(ask: Ask) -> None:
    places = drawn(
        ask,
        HEALTHY,
        """({ cp: geometry.machines['cp-1'], worker: geometry.machines['worker-1'],
        bus: geometry.bus.y, zone: geometry.zones.a, lanes: geometry.lanes, rail: geometry.rail.y,
        height: geometry.height })""",
    )

    assert [places["cp"][side] for side in ("x", "y", "width", "height")] == [104, 32, 324, 146]
    assert [round(places["worker"][side]) for side in ("y", "width", "height")] == [266, 235, 220]
    assert [places["zone"]["y"], round(places["zone"]["width"])] == [244, 493]
    assert [places["bus"], places["rail"], places["height"]] == [214, 17, 590]
    assert places["lanes"] == [526, 543, 560]


@pytest.mark.parametrize("width", [1120, 1600, 744, 390])
@pytest.mark.parametrize(("control_planes", "workers", "zones"), [(1, 1, 1), (3, 4, 2), (5, 8, 3), (3, 7, 3)])
def test_machines_of_every_cluster_stand_apart_and_on_the_stage(
    ask: Ask, width: int, control_planes: int, workers: int, zones: int
) -> None:
    machines = [
        {"name": f"cp-{number}", "role": "control-plane", "zone": "a"} for number in range(control_planes)
    ]
    machines += [
        {"name": f"worker-{number}", "role": "worker", "zone": "abc"[number * zones // workers]}
        for number in range(workers)
    ]
    geometry = ask(
        "stage/layout.js",
        "(module, given) => module.computeLayout(given.machines, given.width, 590)",
        {"machines": machines, "width": width},
    )
    places = list(geometry["machines"].values())

    assert len(places) == len(machines)
    for index, one in enumerate(places):
        assert one["x"] >= 0 and one["x"] + one["width"] <= width
        for other in places[index + 1 :]:
            apart = (
                one["x"] + one["width"] <= other["x"]
                or other["x"] + other["width"] <= one["x"]
                or one["y"] + one["height"] <= other["y"]
                or other["y"] + other["height"] <= one["y"]
            )
            assert apart, (one, other)
    for key, place in geometry["components"].items():
        machine = geometry["machines"][key.split("/")[0]]
        assert machine["x"] <= place["x"]
        assert place["x"] + place["width"] <= machine["x"] + machine["width"] + 0.01


def test_a_pod_keeps_its_slot_when_its_neighbours_go(ask: Ask) -> None:
    seats = ask(
        "stage/slots.js",
        """(module) => {
        const pod = (bound) => ({ node: 'worker-1', bound });
        const first = module.assignSlots([['a', pod(1)], ['b', pod(2)], ['c', pod(3)]], {});
        return module.assignSlots([['c', pod(3)], ['d', pod(4)]], first);
    }""",
    )

    assert seats == {"c": {"node": "worker-1", "slot": 2}, "d": {"node": "worker-1", "slot": 0}}


def test_messages_between_machines_go_by_the_bus_and_raft_by_the_rail(ask: Ask) -> None:
    ways = drawn(
        ask,
        HEALTHY,
        """({
        lease: routes.route(geometry, 'request', 'worker-3/kubelet', 'cp-2/api-server'),
        raft: routes.route(geometry, 'raft', 'cp-2/etcd', 'cp-1/etcd'),
        nowhere: routes.route(geometry, 'request', 'moon/a', 'moon/b'),
        bus: geometry.bus.y + 4, rail: geometry.rail.y })""",
    )

    assert [point[1] for point in ways["lease"][1:3]] == [ways["bus"], ways["bus"]]
    assert [point[1] for point in ways["raft"][1:3]] == [ways["rail"], ways["rail"]]
    assert ways["nowhere"] is None


# scene.js, states.js


def test_the_same_picture_at_the_same_instant_is_the_same_drawing(ask: Ask) -> None:
    assert drawn(
        ask,
        NODE_LOST,
        """JSON.stringify(drawn.trees)
        === JSON.stringify(module.scene(given.picture, given.picture.at, geometry, seats, eye).trees)""",
    )


def test_every_machine_component_and_pod_is_drawn_once_with_words_for_the_ear(ask: Ask) -> None:
    seen = drawn(
        ask,
        HEALTHY,
        """flat(drawn.trees).filter((tree) => tree.attributes['data-see'])
        .map((tree) => [tree.attributes['data-see'], tree.attributes['aria-label'], tree.attributes.role])""",
    )
    tables = HEALTHY["tables"]
    drawn_machines = [name for name, row in tables["machines"].items() if row["role"] != "outside"]
    expected = [f"machines/{name}" for name in drawn_machines]
    expected += [f"{table}/{key}" for table in ("components", "pods") for key in tables[table]]

    assert sorted(reference for reference, _, _ in seen) == sorted(expected)
    assert all(label and role == "button" for _, label, role in seen)


def test_a_lost_machine_shows_what_is_so_and_what_is_believed(ask: Ask) -> None:
    said = drawn(
        ask,
        NODE_LOST,
        """drawn.trees.filter((tree) => tree && /worker-2$/.test(tree.key ?? ''))
        .map((tree) => words(tree)).join(' | ')""",
    )

    assert "no power" in said
    assert "cluster believes Ready=Unknown" in said
    assert "last heartbeat at 51.3 s" in said
    assert "unreachable: NoSchedule, NoExecute" in said


@pytest.mark.parametrize(
    ("fields", "state"),
    [
        ({}, "ready"),
        ({"ready": False, "phase": "Pending", "word": "starting"}, "starting"),
        ({"ready": False, "word": "not ready"}, "notready"),
        ({"ready": False, "word": "back-off"}, "backoff"),
        ({"ready": False, "phase": "Succeeded", "word": "Completed"}, "completed"),
        ({"deleting": 30_000_000, "word": "Terminating"}, "ending"),
        ({"stopped": True}, "stopped"),
    ],
)
def test_each_state_of_a_pod_has_its_own_face(ask: Ask, fields: dict, state: str) -> None:
    pod = next(iter(HEALTHY["tables"]["pods"].values()))
    found = ask(
        "stage/states.js",
        "(module, given) => module.podState(given.picture, 40e6, given.pod)",
        {"picture": HEALTHY, "pod": {**pod, **fields}},
    )

    assert found["state"] == state


def test_a_terminating_pod_counts_down_its_own_grace_period(ask: Ask) -> None:
    pod = next(iter(HEALTHY["tables"]["pods"].values()))
    found = ask(
        "stage/states.js",
        "(module, given) => module.podState(given.picture, 40e6, given.pod)",
        {"picture": HEALTHY, "pod": {**pod, "deleting": 30_000_000, "grace": 100_000_000}},
    )

    assert (found["word"], found["left"]) == ("ends in 90 s", 0.9)


def test_pods_beyond_the_slots_of_a_worker_are_counted(ask: Ask) -> None:
    pod = next(iter(HEALTHY["tables"]["pods"].values()))
    crowd = {f"shop/x-{number}": {**pod, "node": "worker-1"} for number in range(23)}
    picture = {**HEALTHY, "tables": {**HEALTHY["tables"], "pods": crowd}}
    tiles, more = drawn(
        ask,
        picture,
        """[
        flat(drawn.trees).filter((tree) => tree.key?.startsWith('pods/')).length,
        flat(drawn.trees).filter((tree) => tree.key?.startsWith('more/')).map((tree) => words(tree).trim()),
    ]""",
    )

    assert more == [f"+{23 - tiles}"]


def test_a_pod_without_a_node_waits_in_the_tray(ask: Ask) -> None:
    pod = next(iter(HEALTHY["tables"]["pods"].values()))
    pod = {**pod, "node": "", "phase": "Pending", "ready": False, "word": "Pending"}
    picture = {**HEALTHY, "tables": {**HEALTHY["tables"], "pods": {"shop/x": pod}}}

    tray = """flat(drawn.trees).filter((tree) => tree.key === 'tray')
        .map((tree) => tree.attributes['data-tray'])"""

    assert drawn(ask, picture, tray) == [1]
    assert drawn(ask, HEALTHY, tray) == []


@pytest.mark.parametrize(
    ("pattern", "reference", "lit"),
    [
        ("components/worker-2/kubelet", "components/worker-2/kubelet", True),
        ("components/*/etcd", "components/cp-3/etcd", True),
        ("components/*/etcd", "components/cp-3/scheduler", False),
        ("pods/shop/web-*", "pods/shop/web-6d4f-x", True),
        ("nodes/worker-2", "machines/worker-2", True),
    ],
)
def test_a_word_of_the_prose_names_one_shape_or_many(
    ask: Ask, pattern: str, reference: str, lit: bool
) -> None:
    assert (
        ask("stage/scene.js", "(module, given) => module.matchesReference(...given)", [pattern, reference])
        is lit
    )


# svg.js


def test_drawing_twice_changes_nothing_and_what_stays_is_never_touched(ask: Ask) -> None:
    changes = ask(
        "stage/svg.js",
        """async (module) => {
        const item = (key, x) => ({ tag: 'g', key, attributes: { 'data-x': x }, children: [`item ${key}`] });
        const list = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
        module.render(list, [item('a', 1), item('b', 1), item('c', 1)]);
        const [a, b, c] = list.children, seen = [];
        const observer = new MutationObserver((records) => seen.push(...records));
        observer.observe(list, { childList: true, attributes: true, characterData: true, subtree: true });
        module.render(list, [item('a', 1), item('b', 1), item('c', 1)]);
        const idle = observer.takeRecords().length;
        module.render(list, [null, item('b', 1), false, item('c', 2)]);
        const changed = observer.takeRecords().length;
        return [idle, changed, list.children[0] === b, list.children[1] === c, list.contains(a)];
    }""",
    )

    assert changes == [0, 2, True, True, False]


@pytest.mark.parametrize("picture", [HEALTHY, NODE_LOST])
def test_paper_and_stage_agree_on_the_state_of_a_pod(ask: Ask, picture: dict) -> None:
    """`pod_states.py` draws on paper what `states.js` draws on the stage."""
    pod = next(iter(picture["tables"]["pods"].values()))
    fields: list[dict] = [
        {},
        {"ready": False, "phase": "Pending", "word": "starting"},
        {"ready": False, "word": "not ready"},
        {"ready": False, "word": "back-off"},
        {"ready": False, "word": "CrashLoopBackOff"},
        {"ready": False, "phase": "Succeeded", "word": "Completed"},
        {"ready": False, "phase": "Failed", "word": ""},
        {"deleting": 30_000_000, "word": "Terminating"},
        {"stopped": True},
        {"phase": "Unknown", "ready": False},
    ]
    rows = [*picture["tables"]["pods"].values(), *({**pod, **each} for each in fields)]
    call = "(module, given) => given.rows.map((row) => module.podState(given.picture, given.picture.at, row).state)"

    assert ask("stage/states.js", call, {"picture": picture, "rows": rows}) == [state_of(row) for row in rows]


# counter.js, metrics.js


def test_no_figure_is_given_before_there_is_a_picture(ask: Ask) -> None:
    shown = ask("panels/counter.js", "(module) => module.trees({ tables: {}, at: 0, number: 0 }, 0)")

    assert shown == []


def test_visitors_are_counted_from_the_first_one_after_a_command(ask: Ask) -> None:
    keys = """(module, metrics) =>
        module.trees({ tables: { metrics: { shop: metrics } } }, 1).filter(Boolean).map((tree) => tree.key)"""
    metrics = {"act": 1, "did": "You cut the power of worker-2", "failed": 0, "before": [9, 0]}

    assert ask("panels/counter.js", keys, {**metrics, "answered": 9}) == ["figure", "of"]
    assert ask("panels/counter.js", keys, {**metrics, "answered": 10}) == ["figure", "of", "errors"]


@pytest.mark.parametrize(("servers", "full", "why"), [(0, False, "no API server"), (1, True, "etcd is full")])
def test_the_control_plane_says_why_it_is_not_writable(ask: Ask, servers: int, full: bool, why: str) -> None:
    tables = {
        "metrics": {
            "shop": {
                "success": 100,
                "answered": 1,
                "writable": False,
                "servers": servers,
                "voters": 1,
                "members": 1,
                "full": full,
            }
        }
    }
    said = ask(
        "panels/metrics.js",
        """(module, picture) => {
            const words = (tree) => (typeof tree === 'string' ? tree : tree.children.map(words).join(' '));
            return module.trees(picture, [], 'full').filter(Boolean).map(words).join(' | ');
        }""",
        {"tables": tables, "at": 1, "number": 1},
    )

    assert f"Control plane writable no {why}" in said


def test_the_pods_of_a_shop_are_counted_only_if_it_has_some(ask: Ask) -> None:
    keys = """(module, counts) => {
        const shop = { success: null, writable: true, servers: 1, voters: 1, members: 1, ...counts };
        return module.trees({ tables: { metrics: { shop } }, at: 1, number: 1 }, [], 'lesson')
            .filter(Boolean).map((tree) => tree.key ?? tree.tag);
    }"""

    assert ask("panels/metrics.js", keys, {"ready": 0, "desired": 0}) == ["p"]
    assert "ready" in ask("panels/metrics.js", keys, {"ready": 0, "desired": 0, "answered": 9})


def test_a_lesson_shows_the_latency_only_while_requests_are_slow(ask: Ask) -> None:
    keys = """(module, latency) => {
        const shop = { success: 100, answered: 1, writable: true, servers: 1, voters: 1, members: 1, latency };
        return module.trees({ tables: { metrics: { shop } }, at: 1, number: 1 }, [], 'lesson')
            .filter(Boolean).map((tree) => tree.key);
    }"""

    assert "latency" in ask("panels/metrics.js", keys, 900_000)
    assert "latency" not in ask("panels/metrics.js", keys, 12_000)


@pytest.mark.parametrize(
    ("hidden", "acts"),
    [
        (False, ["heal:power_off:worker-1"]),
        (True, ["inject:power_off:worker-1", "heal:power_off:worker-1"]),
    ],
)
def test_the_menu_does_not_tell_a_hidden_fault(ask: Ask, hidden: bool, acts: list[str]) -> None:
    shown = ask(
        "panels/faultmenu.js",
        """(module, fault) => {
            const machines = { 'worker-1': { role: 'worker', power: false, cable: true } };
            const [, lines] = module.trees({ tables: { machines } }, [fault], 'worker-1');
            return lines.children.flat().filter(Boolean).map((line) => line.attributes['data-act']);
        }""",
        {"name": "power_off", "label": "Cut the power", "preview": "", "needs": "machine", "hidden": hidden},
    )

    assert shown == acts


def test_the_end_is_told_on_the_stage_only_if_something_followed_the_command(ask: Ask) -> None:
    end = """(module, event) => {
        const points = { 1: { at: 5, after: 0, event, of: '', message: '' } };
        const projection = { tables: { turning_points: points }, at: 9 };
        return module.endNow({ projection, over: true, isEndSeen: false, variant: 'lesson' })?.message ?? null;
    }"""

    assert ask("stage/turning_point.js", end, "pods_ready") == "Nothing more will happen by itself."
    assert ask("stage/turning_point.js", end, "command") is None


def test_where_a_part_stands_can_contain_code(ask: Ask) -> None:
    html = ask(
        "../lesson/parts.js",
        """(module) => {
            const list = document.createElement('ol');
            list.innerHTML = '<li><span data-when></span><p data-stands></p></li>';
            const parts = [{ state: 'working', message: 'Use `kubectl <x>`.', at: null }];
            module.paintParts(list, { parts }, [], { isPassed: false, hasActed: true });
            return list.querySelector('p').innerHTML;
        }""",
    )

    assert html == "Use <code>kubectl &lt;x&gt;</code>."


# The terminal


@pytest.mark.parametrize(
    ("text", "commands"),
    [
        ("$ kubectl get ns\n# a comment\n\n  kubectl get po\n", ["kubectl get ns", "kubectl get po"]),
        ("kubectl run web \\\n  --image=nginx\nls", ["kubectl run web --image=nginx", "ls"]),
        ("cat <<EOF\n$ a\n\nEOF\nls", ["cat <<EOF\n$ a\n\nEOF", "ls"]),
        (
            "for i in 1 2\ndo\n  if true; then ls; fi\ndone\nls",
            ["for i in 1 2\ndo\n  if true; then ls; fi\ndone", "ls"],
        ),
        ("echo 'a\nb' |\n  cat\nls", ["echo 'a\nb' |\n  cat", "ls"]),
        ("kubectl explain if\nls", ["kubectl explain if", "ls"]),
        ("echo it's", ["echo it's"]),
    ],
)
def test_a_pasted_text_is_split_where_a_shell_would_run_a_command(
    ask: Ask, text: str, commands: list[str]
) -> None:
    assert ask("panels/command_line.js", "({ commandsIn }, text) => commandsIn(text)", text) == commands
