"""Recovery curves and groups of clusters after a class fault, computed from plain numbers."""

import pytest

from courses.classroom.faults import curves, preparations
from courses.classroom.faults.curves import Band, Curve
from courses.classroom.faults.recoveries import group_heading

SECOND = 1_000_000


def curve(*points: tuple[float, int], reached: float = 430) -> Curve:
    return Curve(tuple((int(at * SECOND), rate) for at, rate in points), int(reached * SECOND))


FELL = curve((-30, 100), (2, 80), (6, 44), (50, 70), (58, 100))
NEVER = curve((-30, 100))
JUST = curve((-30, 100), reached=1)
STILL = curve((-30, 100), (4, 0), reached=120)
TWICE = curve((-30, 100), (2, 50), (20, 100), (30, 60), (70, 100))


@pytest.mark.parametrize(
    ("one", "low", "back", "fell"),
    [
        (FELL, 44, 58, True),
        (NEVER, 100, None, False),
        (STILL, 0, None, True),
        (TWICE, 50, 70, True),
        (curve((-30, 0)), 0, None, True),
        (curve((-30, 40), (3, 100)), 40, 3, True),
        (curve(), 100, None, False),
    ],
)
def test_curve_has_lowest_rate_and_recovery_time(one, low, back, fell):
    assert (one.low, one.has_fallen) == (low, fell)
    assert one.back == (None if back is None else back * SECOND)


def test_rate_holds_until_next_point_and_ends_with_branch():
    drawn = dict(STILL.drawn)

    assert (drawn[-30], drawn[2], drawn[4], drawn[120]) == (100, 100, 0, 0)
    assert 122 not in drawn


def test_median_extends_as_far_as_half_of_group():
    band = Band(1, (curve((-30, 100), (10, 40), reached=50), curve((-30, 100), (10, 60), reached=90), FELL))
    middle = dict(band.middle())

    assert middle[12] == 44
    assert max(middle) == 90
    assert band.reached == 90


@pytest.mark.parametrize(
    ("members", "back"),
    [
        ((FELL, TWICE), 64),
        ((FELL, FELL, STILL), 58),
        ((FELL, TWICE, STILL), 70),  # who is not back comes last
        ((FELL, STILL), None),
        ((NEVER, NEVER), None),
    ],
)
def test_group_recovers_when_most_affected_clusters_have(members, back):
    assert Band(1, members).back == back


def test_path_omits_level_points_and_stays_in_plot():
    line = curves.line_path(FELL)

    assert line.startswith(f"M{curves.LEFT:.1f} {curves.TOP:.1f}L")
    assert line.count("L") < 12
    assert line.endswith(f"L{curves.RIGHT:.1f} {curves.TOP:.1f}")


@pytest.mark.parametrize(("reached", "last"), [(1, 20), (55, 70), (100, 140), (353, 430), (900, 430)])
def test_time_axis_grows_with_the_class(reached, last):
    axis = curves.axis_for(reached)
    line = curves.line_path(FELL, axis)

    assert axis.last == last
    assert line.startswith(f"M{curves.LEFT:.1f} ") and f"L{curves.RIGHT:.1f} " in line
    assert all(curves.LEFT < tick.position < curves.RIGHT for tick in curves.time_ticks(axis))


def test_axis_labels_do_not_overlap_or_overflow():
    marks = curves.marks(
        [
            (45, "grace ends"),
            (80, "tolerations of 30 s start to expire"),
            (348, "tolerations of 300 s start to expire"),
        ]
    )
    spans: dict[float, list[tuple[float, float]]] = {}
    for mark in marks:
        width = curves.LETTER_WIDTH * len(mark.text)
        first = mark.text_x - width if mark.anchor == "end" else mark.text_x
        spans.setdefault(mark.y, []).append((min(first, mark.x), max(first + width, mark.x)))

    assert len(marks) == 3
    for row in spans.values():
        row.sort()
        assert all(before[1] < after[0] for before, after in zip(row, row[1:], strict=False))
        assert row[-1][1] <= 1088, "beyond the edge of the drawing"


@pytest.mark.parametrize(
    ("members", "head"),
    [
        ((NEVER, NEVER), "2 of 9, no request lost"),
        ((JUST, JUST), "2 of 9, no request lost so far"),
        ((NEVER, NEVER, FELL), "3 of 9, 2 of these lost no request"),
        ((NEVER, FELL), "2 of 9, 1 of these lost no request"),
        ((FELL, FELL), "2 of 9, recovered after 58 s"),
        ((FELL, TWICE), "2 of 9, recovered after 58 to 70 s"),
        ((FELL, FELL, STILL), "3 of 9, 1 of these not recovered yet"),
        ((STILL, STILL), "2 of 9, not recovered yet"),
    ],
)
def test_heading_is_true_of_every_cluster_of_group(members, head):
    assert group_heading(Band(1, members), 9).replace("\u00a0", " ") == head


BOTH, INSIDE = ["inside", []], ["inside", ["web", "api", "db"]]
LONG, SHORT = ["tolerations", [300, 300]], ["tolerations", [30, 30]]


def test_equal_preparations_form_group_named_by_differences():
    groups = preparations.group_by_preparation(
        [[BOTH, LONG], [INSIDE, LONG], [BOTH, LONG], [INSIDE, SHORT], [BOTH, LONG]], "zone B"
    )

    assert [(group.members, group.words) for group in groups] == [
        ((0, 2, 4), ("every app had replicas outside zone B", "tolerations of 300 s")),
        ((3,), ("all of web, api and db in zone B", "tolerations of 30 s")),
        ((1,), ("all of web, api and db in zone B", "tolerations of 300 s")),
    ]


def test_common_preparation_is_not_named():
    groups = preparations.group_by_preparation([[BOTH, LONG], [BOTH, SHORT]], "worker-2")
    alone = preparations.group_by_preparation([[BOTH, LONG], [BOTH, LONG]], "worker-2")

    assert [group.words for group in groups] == [("tolerations of 300 s",), ("tolerations of 30 s",)] or [
        group.words for group in groups
    ] == [("tolerations of 30 s",), ("tolerations of 300 s",)]
    assert [(group.members, group.words) for group in alone] == [((0, 1), ())]


def test_cluster_that_was_changed_is_not_grouped_with_untouched_ones():
    untouched, changed = [["changed", False], BOTH], [["changed", True], ["down", ["worker-2"]], BOTH]

    groups = preparations.group_by_preparation([untouched, changed, untouched], "worker-2")

    assert [(group.members, group.words) for group in groups] == [
        ((0, 2), ("unchanged before the fault",)),
        ((1,), ("changed by the learner before the fault", "worker-2 down already")),
    ]


def test_unknown_preparation_forms_no_group_if_others_are_equal():
    alike = preparations.group_by_preparation([[BOTH, LONG], [], [BOTH, LONG]], "zone B")
    apart = preparations.group_by_preparation([[BOTH, LONG], [], [BOTH, SHORT]], "zone B")

    assert [group.members for group in alike] == [(0, 1, 2)]
    assert ("unknown preparation",) in [group.words for group in apart]


def test_groups_are_limited_to_number_of_colours():
    many = [[["inside", []], ["replicas", [["web", count], ["api", count % 3]]]] for count in range(1, 9)]
    by_apps = preparations.group_by_preparation([*many, [INSIDE]], "zone B")
    apps = [["web"], ["api"], ["db"], ["web", "db"], ["api", "db"], [], []]
    of_one_kind = preparations.group_by_preparation([[["inside", inside]] for inside in apps], "zone B")

    for groups, count in ((by_apps, 9), (of_one_kind, 7)):
        assert len(groups) <= preparations.GROUPS_MAX
        assert sorted(place for group in groups for place in group.members) == list(range(count))
    assert of_one_kind[0].words == ("every app had replicas outside zone B",)
    assert of_one_kind[-1].words == ("other preparations",)


@pytest.mark.parametrize(
    ("key", "value", "words"),
    [
        ("tolerations", [30, 300], "tolerations of 30 to 300 s"),
        ("tolerations", [None, None], "tolerations without a time limit"),
        ("tolerations", [30, None], "tolerations of 30 s or without a limit"),
        ("inside", ["db"], "all of db in zone B"),
        ("replicas web", 1, "1 replica of web"),
        ("replicas web", 5, "5 replicas of web"),
    ],
)
def test_preparations_are_described(key, value, words):
    assert preparations.describe(key, value, "zone B") == words


def test_an_app_without_a_ready_pod_had_no_replicas_outside():
    idle = [BOTH, ["idle", ["api"]], LONG]
    groups = preparations.group_by_preparation([idle, [INSIDE, LONG]], "zone B")

    assert ("no app had all its replicas in zone B", "no pod of api was ready") in [
        group.words for group in groups
    ]
