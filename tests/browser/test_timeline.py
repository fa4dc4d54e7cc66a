"""The modules of the timeline, called in a bare page: the axis, the marks of visitors, the keys."""

import pytest

from tests.browser.conftest import Ask
from tests.browser.test_modules import NODE_LOST

pytestmark = pytest.mark.browser
AXIS = {"from": 40e6, "to": 140e6, "left": 98, "right": 1098}


def test_axis_converts_between_positions_and_instants(ask: Ask) -> None:
    call = """(module, axis) => [40, 41.5, 90, 140].map((at) => module.instantAt(axis, module.placeOf(axis, at * 1e6)))"""
    assert ask("panels/axis.js", call, AXIS) == [40e6, 41.5e6, 90e6, 140e6]
    assert ask(
        "panels/axis.js", "(module, axis) => [-50, 5000].map((x) => module.instantAt(axis, x))", AXIS
    ) == [
        40e6,
        140e6,
    ]


@pytest.mark.parametrize(
    ("given", "span"),
    [
        ({"acts": [], "now": 100e6}, [60e6, 100e6]),
        ({"acts": [100e6], "now": 145e6}, [100e6, 160e6]),
        ({"acts": [100e6], "now": 161e6}, [100e6, 220e6]),
        ({"acts": [100e6], "now": 465e6}, [100e6, 520e6]),
        ({"acts": [100e6, 400e6], "now": 455e6}, [400e6, 460e6]),
        ({"acts": [100e6], "now": 110e6, "end": 455e6}, [100e6, 520e6]),
        ({"acts": [100e6], "now": 90e6, "end": 455e6}, [0, 900e6]),
        ({"acts": [100e6], "now": 455e6, "whole": True}, [0, 900e6]),
    ],
)
def test_axis_starts_at_the_last_command_and_grows_in_steps(ask: Ask, given: dict, span: list) -> None:
    rest = {"end": given["now"], "whole": False}
    assert ask("panels/axis.js", "(module, given) => module.span(given)", rest | given) == span


MARKS = """(module, [runs, axis]) => Object.fromEntries(module.visitorMarks(runs, axis, 0, 20)
    .filter(Boolean).map(({ key, attributes }) => [key, attributes.d.split('M').length - 1]))"""


def test_served_visitors_become_bands_on_a_long_axis(ask: Ask) -> None:
    runs = [[0, 10e6, 21, 0], [10.5e6, 11.5e6, 0, 3], [12e6, 700e6, 1377, 0]]

    def marks(seconds: int) -> dict[str, int]:
        axis = {"from": 0, "to": seconds * 1e6, "left": 0, "right": 900}
        return ask("panels/tracks.js", MARKS, [runs, axis])

    assert marks(60) == {"served": 21 + 97, "failed": 3}
    assert marks(360) == {"band": 2, "failed": 3}


def test_visitor_marks_are_limited_to_one_per_pixel(ask: Ask) -> None:
    axis = {"from": 0, "to": 3600e6, "left": 0, "right": 900}

    assert ask("panels/tracks.js", MARKS, [[[0, 3600e6, 0, 7200]], axis])["failed"] <= 901


@pytest.mark.parametrize(
    ("key", "shift", "leads_to"),
    [
        ("ArrowLeft", False, 49e6),
        ("ArrowRight", False, 51e6),
        ("ArrowLeft", True, 40e6),
        ("ArrowRight", True, 55e6),
        ("Home", False, 0),
        ("End", False, 55e6),
        ("a", False, None),
    ],
)
def test_seek_keys_stay_within_the_history(ask: Ask, key: str, shift: bool, leads_to: float | None) -> None:
    event = {"key": key, "shiftKey": shift}
    assert (
        ask("actions/scrub.js", "(module, event) => module.instantForKey(event, 50e6, 55e6)", event)
        == leads_to
    )


def test_prediction_mark_counts_from_the_event_of_its_question(ask: Ask) -> None:
    kept = {"after": 17, "later": 40, "unit": "s", "begun": None, "at": None, "true": None, "shape": ""}
    call = "(module, kept) => [null, 95e6].map((begun) => module.timelinePrediction(kept, begun))"

    changed = [{"at": 112e6, "message": "you said 17 s"}, {"at": 135e6, "message": "then 40 s"}]
    assert ask("../lesson/prediction.js", call, kept) == [[], changed]


def test_recorded_future_and_branches_are_drawn_and_labelled(ask: Ask) -> None:
    branches = [
        {
            "letter": "A",
            "parent": None,
            "forked_at": 0,
            "end": 200e6,
            "first": "",
            "bands": NODE_LOST["tables"]["bands"],
            "turning_points": {
                "9": {"at": 160e6, "event": "node_ready", "message": "worker-2 is Ready again."}
            },
        },
        {
            "letter": "B",
            "parent": "A",
            "forked_at": 90e6,
            "end": 120e6,
            "first": "You healed worker-2",
            "bands": {},
        },
    ]
    call = """(module, [picture, branches]) => {
        const about = { branch: 'A', branches, past: true, end: 200e6, mayAct: true };
        const [svg] = module.trees(picture, 100e6, 1208, 140, false, about);
        const isTree = (tree) => tree && typeof tree !== 'string';
        const flat = (trees) => trees.filter(isTree).flatMap((tree) => [tree, ...flat(tree.children)]);
        const all = flat([svg]);
        return {
            value: svg.attributes['aria-valuetext'],
            veil: all.filter(({ attributes }) => attributes.class === 'veil').length,
            points: all.filter(({ attributes }) => attributes.class === 'point').map(({ children }) => children[0].children[0]),
            branches: all.filter(({ attributes }) => attributes['data-future']).map(({ attributes }) => attributes['aria-label']),
        };
    }"""
    said = ask("panels/timeline.js", call, [NODE_LOST, branches])

    assert said == {
        "value": "At 100.0 s, in the past; the record ends at 200.0 s",
        "veil": 1,
        "points": ["1:40 worker-2 is Ready again."],
        "branches": ["branch A, shown", "branch B, forked from A at 90.0 s: switch to it"],
    }


def test_difference_is_unknown_while_one_branch_is_recovering(ask: Ask) -> None:
    def half(letter: str, segments: list) -> dict:
        tables = {"tally": {"run": {"below": 10e6, "desired": 7}}, "bands": {"up": {"segments": segments}}}
        return {"letter": letter, "branch": {"end": 90e6}, "projection": {"tables": tables}}

    over, going_on = [[0, None, "ok", ""]], [[0, 60e6, "ok", ""], [60e6, None, "waiting", ""]]
    difference = (
        "(module, halves) => module.rows(...halves, 90e6).find((row) => row.key === 'in-all').difference"
    )

    assert ask("compare/numbers.js", difference, [half("A", over), half("B", over)]) == "none"
    assert ask("compare/numbers.js", difference, [half("A", over), half("B", going_on)]) == "not known yet"


RESULT = """(module, [picture, result, width]) => {
    const flat = (tree) => typeof tree === 'string' ? [tree] : tree.children.flatMap(flat);
    const line = module.resultLine(picture, result, width);
    return line && flat(line);
}"""


def test_result_line_shows_prediction_waits_and_errors(ask: Ask) -> None:
    points = {
        "7": {"at": 105e6, "event": "node_unknown", "message": "Now Unknown."},
        "8": {"at": 110e6, "event": "node_tainted", "message": "A taint.", "wait": "to be sure"},
        "9": {"at": 111.6e6, "event": "shop_complete", "message": "All are ready.", "wait": "to start"},
    }
    picture = {**NODE_LOST, "tables": {**NODE_LOST["tables"], "turning_points": points}}
    number = {"begun": 60e6, "at": 111.6e6, "until": 112e6, "after": 30, "later": None}

    def said(result: dict, width: int = 840) -> list[str] | None:
        return ask("panels/result.js", RESULT, [picture, result, width])

    waits = ["50 s to be sure", "1.6 s to start"]
    errors = "48 visitors got an error."
    assert said(number) == ["you said 30 s", "All are ready", *waits, errors]
    assert said({**number, "after": None}) == ["All are ready", *waits, errors]
    assert said(number, width=180) == ["you said 30 s", *waits, errors]
    assert said({**number, "begun": 10e6, "at": 20e6, "until": 30e6}) is None, "a later command"


def test_result_line_ignores_errors_before_the_command(ask: Ask) -> None:
    visitors = {
        "1": {"start": 10e6, "end": 70e6, "served": 0, "failed": 60},
        "2": {"start": 71e6, "end": 120e6, "served": 50, "failed": 0},
    }
    picture = {**NODE_LOST, "tables": {**NODE_LOST["tables"], "visitors": visitors}}
    result = {"begun": 60e6, "at": 120e6, "until": 120e6, "after": None, "later": None}

    said = ask("panels/result.js", RESULT, [picture, result, 840])

    assert said[-1] == "10 visitors got an error, all of them in the first 10 s."
