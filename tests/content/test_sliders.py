"""Sliders: the runs show what the lessons claim, and each position is computed once."""

import pytest
from django.test import AsyncClient

from courses import catalogue
from courses.catalogue.document import LessonError
from courses.catalogue.lesson_file import read_block
from k8sarch.cluster import Cluster
from k8sarch.sandbox.limits import RUN_FRAMES_MAX
from k8sarch.sandbox.storage.cache import cache
from tests.support.sampling import sample

SLIDERS = {each.name: (lesson, each) for lesson in catalogue.current().lessons for each in lesson.sliders}
CASES = [" ".join((name, *position)) for name, (_, each) in SLIDERS.items() for position in each.positions]
SOLUTIONS = [
    " ".join((name, *position)) for name, (_, each) in SLIDERS.items() for position in each.solutions
]
OTHER_POSITIONS = [case for case in CASES if case not in SOLUTIONS]
ADDRESS = "/sliders/limit-and-cache/"
SMALLEST = """\
ask: How many?
settings: {count: {label: Workers, values: [1, 2]}}
cluster: {workers: $count}
run: [run 1s]
series: {up: {gauge: machines, with: {name: worker-*}}}
figures: {most: {label: Most, of: up, take: max, at_least: 2}}
solutions: ["1"]
claims: {"1": {most: 3..4}}
because: Two.
"""


@pytest.mark.slow
@pytest.mark.parametrize("case", [*SOLUTIONS, *sample(OTHER_POSITIONS, every=33)])
def test_run_shows_what_the_lesson_claims(case):
    name, *position = case.split()
    lesson, slider = SLIDERS[name]
    spec, experiment = slider.build_run(tuple(position), lesson.files)

    assert slider.find_false_claims(tuple(position), experiment.record(Cluster(spec))) == []


def test_sliders_have_unique_names_and_do_not_start_at_a_solution():
    assert len(SLIDERS) == sum(len(lesson.sliders) for lesson in catalogue.current().lessons) >= 10
    assert [name for name, (_, each) in SLIDERS.items() if each.start in each.solutions] == []


def test_false_claims_are_named():
    slider = read_block("slider", "workers", SMALLEST, "lesson.md", 0)
    spec, experiment = slider.build_run(("1",), lesson_files={})

    assert slider.find_false_claims(("1",), experiment.record(Cluster(spec))) == [
        "At 1, most is 1, not 3..4.",
        "At 1, the goal is missed with {'most': 1}.",
    ]


@pytest.mark.parametrize(
    ("old", "new", "error"),
    [
        ("run 1s", "run 1h", ":4: a wait is like"),
        ("run 1s", "until pod_bound, run 1s", ":4: a wait is like"),
        ("machines", "racks", ":5: unknown gauge 'racks'"),
        ("name:", "named:", ":5: 'machines' cannot be used"),
        ("of: up", "of: down", ":6: unknown series name 'down'; known series names: up"),
        ('["1"]', '["3"]', "'3' is not a position"),
        ("[1, 2]", str(list(range(1, 40))), "at most 2 settings and 25 positions"),
    ],
)
def test_mistake_in_a_slider_is_refused(old, new, error):
    with pytest.raises(LessonError, match=error):
        read_block("slider", "workers", SMALLEST.replace(old, new), "lesson.md", 0)


@pytest.mark.django_db(transaction=True)
async def test_position_is_played_once_for_everybody(monkeypatch, tmp_path):
    monkeypatch.setattr(cache.folder, "name", tmp_path)
    cache.memory.clear()
    client = AsyncClient()
    while "Refresh" in (response := await client.get(f"{ADDRESS}?at=3&at=2")):
        assert "Simulating this cluster" in response.text
    [run] = cache.memory.values()
    of_another = await AsyncClient().get(f"{ADDRESS}?at=3&at=2")
    [played] = (await AsyncClient().get(f"{ADDRESS}frames/?at=3&at=2")).json()

    assert "This meets the goal." in response.text and "This meets the goal." in of_another.text
    assert [cached is run for cached in cache.memory.values()] == [True]
    seconds = [frame["second"] for frame in played["frames"]]
    assert (seconds[0], seconds[-1], len(seconds)) == (0, 90, RUN_FRAMES_MAX)


@pytest.mark.django_db
@pytest.mark.parametrize("query", ["at=1", "at=1&at=5", "at=1&at=1Ti", "at=0&at=0&at=0", "at=x"])
def test_only_the_positions_of_the_lesson_can_be_asked_for(client, query):
    assert client.get(f"{ADDRESS}?{query}").status_code == 404
