"""`manage.py bench class`: its server and its arithmetic. In tests/journeys/, its learner does the lesson."""

import sys

import pytest

from tests.bench.classroom.cluster import ClusterOnPage, calculate_nominal_duration
from tests.bench.classroom.figures import BenchError, Timings
from tests.bench.classroom.instructor import Instructor
from tests.bench.classroom.main_path import MainPathLoad
from tests.bench.classroom.server import cpu_of, memory_of, serve
from tests.bench.classroom.site import Site
from tests.bench.command import choose_loads, parse_arguments
from tests.support.servers import fill


@pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")
async def test_cpu_and_memory_of_a_server_are_measured(tmp_path):
    fill(tmp_path)
    async with serve(tmp_path) as served, Instructor(served.address) as instructor:
        await instructor.sign_in(served.instructor, served.password)
        spent = cpu_of(served.pid)

        await instructor.open_class()

        assert cpu_of(served.pid) > spent and memory_of(served.pid) > 0


async def test_refused_request_ends_the_run():
    cluster = ClusterOnPage(Timings(), lambda content: None)
    await cluster.apply({"kind": "error", "message": "Not now."})

    with pytest.raises(BenchError, match="Not now"):
        await cluster.wait_until_at_rest()


@pytest.mark.skipif(sys.platform != "linux", reason="the command needs Linux")
@pytest.mark.parametrize(
    ("arguments", "sizes"),
    [
        ("--learners 50", {"follow": 6, "leave": 6, "together": 30, "path": 50}),
        ("--only fault --learners 50", {"fault": 50}),
    ],
)
def test_options_choose_the_loads_and_their_sizes(arguments, sizes):
    assert choose_loads(parse_arguments(["class", *arguments.split()])) == sizes


@pytest.mark.parametrize(("span", "duration"), [(0.5, 0.75), (3, 3.5), (300, 5.5)])
def test_nominal_duration_ends_with_a_second_in_slow_motion(span, duration):
    assert calculate_nominal_duration(span) == duration


def test_learners_are_spread_over_all_lessons_and_actions():
    site = Site({}, Instructor("http://127.0.0.1"))
    load = MainPathLoad(site, 0, print)
    site.actions.update({lesson.number: 2 for lesson in load.lessons})

    places = [load.find_place((number + 0.5) / 200) for number in range(200)]

    found = {(lesson.number, actions) for lesson, actions in places}
    assert found == {(lesson.number, actions) for lesson in load.lessons for actions in (0, 1)}
