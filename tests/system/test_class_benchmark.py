"""`manage.py bench class`: its server and its arithmetic. In tests/journeys/, its learner does the lesson."""

import sys
from itertools import pairwise

import pytest

from tests.bench import command
from tests.bench.classroom.class_run import LOADS
from tests.bench.classroom.figures import BenchError, Row, comparison
from tests.bench.classroom.learners import Instructor, Seen
from tests.bench.classroom.lesson import LessonLearner
from tests.bench.classroom.ramp import Sample, largest_held
from tests.bench.classroom.server import ROOT, serve
from tests.support.servers import fill


@pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")
async def test_cpu_and_memory_of_a_server_are_measured(tmp_path):
    fill(tmp_path)
    async with serve(ROOT, tmp_path, "--no-warm-up") as served, Instructor(served.address) as instructor:
        await instructor.sign_in(served.instructor, served.password)
        spent = served.cpu()

        await instructor.open_class()

        assert served.cpu() > spent and served.memory() > 0


async def test_refused_request_ends_the_run():
    learner = LessonLearner("http://127.0.0.1", 1, Seen())
    await learner.stage.apply({"kind": "error", "message": "Not now."})

    with pytest.raises(BenchError, match="Not now"):
        await learner.until_stopped(0)


def test_command_offers_every_load():
    assert tuple(LOADS) == command.LOADS


def test_ratios_are_taken_within_each_run():
    runs = [[[Row("lesson", value, "s")] for value in run] for run in ((1, 4), (2, 10), (3, 5))]

    (line,) = comparison(["new", "old"], runs)

    assert " ".join(line.split()) == "lesson 2 s | old 5, ratio 0.25 (0.20 to 0.60)"


@pytest.mark.parametrize(
    ("clicks", "approaches", "learners"),
    [
        pytest.param((0.1, 0.1, 0.4), (6, 6, 6), 15, id="slow clicks"),
        pytest.param((0.1, 0.1, 0.1), (6, 9, 9), 5, id="slow clocks"),
        pytest.param((0.1, 0.4, 0.1), (6, 6, 6), 25, id="one stall"),
        pytest.param((), (), 0, id="no answers"),
    ],
)
def test_capacity_is_the_largest_window_that_holds(clicks, approaches, learners):
    samples = [Sample(at, learners=10 * at, cpu=0, memory=0) for at in range(4)]
    seen = Seen(clicks=list(enumerate(clicks)), approaches=list(enumerate(approaches)))

    assert largest_held(list(pairwise(samples)), seen).learners == learners
