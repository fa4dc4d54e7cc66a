"""`manage.py bench` measures the simulation and the page, against baselines from the same run.

`manage.py bench class` puts a server under the load of whole classes, and `manage.py bench failover` lets the
servers of such classes fail. `manage.py bench hostile` searches for input that stalls the server.
`manage.py bench course` measures the instructor's pages and exports in a large class. `manage.py bench exam`
lets a class write an exam while the site is attacked, and while its server is killed.
`manage.py bench verbs` times every verb of kubectl in the largest clusters.
"""

import argparse
import asyncio
import os
import signal
import sys
from functools import partial

import django

from courses.limits import LEARNERS_MAX
from k8sarch.cluster.kubectl.verbs import VERBS

LOAD_SIZES = {"follow": 6, "leave": 6, "together": 30, "path": 200, "fault": 100, "lecture": 400}  # learners
DEFAULT_LOADS = ("follow", "leave", "together", "path")
FAILOVER_LEARNERS = 100

print_line = partial(print, flush=True)


def run(arguments: list[str]) -> int:
    """Run the benchmark that `arguments` name."""
    options = parse_arguments(arguments)
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "k8sarch.settings")
    django.setup()  # the benchmarks import models
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # the servers end with this process
    if options.what == "hostile":
        from tests.bench.hostile import HostileRun

        return min(HostileRun(print_line).run(options.minutes, options.entrance), 1)
    if options.what == "verbs":
        from tests.bench.verbs import run_verbs

        return min(run_verbs(options.verb, print_line), 1)
    if options.what == "failover":
        from tests.bench.classroom.failover_run import FailoverRun

        FailoverRun(options.learners, options.failures, options.overlap, print_line).run()
    elif options.what == "exam":
        from tests.bench.classroom.exam_run import run_exam

        return min(asyncio.run(run_exam(options, print_line)), 1)
    elif options.what == "course":
        from tests.bench.classroom.course_run import run_course

        asyncio.run(run_course(options.learners, options.week, print_line))
    elif options.what == "class":
        from tests.bench.classroom.class_run import ClassRun

        ClassRun(options, choose_loads(options), print_line).run()
    else:
        print_figures(only_page=options.page)
    return 0


def parse_arguments(arguments: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="manage.py bench", description="Measure the simulation and the page, within two minutes."
    )
    parser.add_argument("--page", action="store_true", help="measure only the page")
    commands = parser.add_subparsers(dest="what")

    loads = commands.add_parser("class", help="put a server under the load of whole classes")
    loads.add_argument("--only", action="append", choices=LOAD_SIZES, help="run this load; can be repeated")
    loads.add_argument(
        "--learners", type=parse_count, help="in the loads that --only names, or else on the main path"
    )
    loads.add_argument("--seconds", type=parse_count, default=180, help="on the main path (default: 180)")
    loads.add_argument("--nobody-leaves", action="store_true", help="on the main path, all follow the steps")
    loads.add_argument("--processes", type=parse_count, help="use so many servers, with PostgreSQL")

    course = commands.add_parser("course", help="measure the instructor's pages and exports; needs Linux")
    course.add_argument("--learners", type=parse_count, default=LEARNERS_MAX, help="(default: %(default)s)")
    course.add_argument("--week", type=parse_count, default=7, help="of the plan for a term (default: 7)")

    exam = commands.add_parser("exam", help="let a class write an exam under attack; needs Linux")
    exam.add_argument("--learners", type=parse_count, default=120, help="(default: %(default)s)")
    exam.add_argument("--pool", type=parse_count, default=20, help="exercises (default: %(default)s)")
    exam.add_argument("--tasks", type=parse_count, default=1, help="for each learner (default: %(default)s)")
    exam.add_argument("--only", choices=("attacked", "killed"), help="compare only this with the quiet run")
    exam.add_argument("--processes", type=parse_count, help="use so many servers, with PostgreSQL")

    failover = commands.add_parser("failover", help="let classes work on three servers that fail")
    failover.add_argument(
        "--learners", type=parse_count, default=FAILOVER_LEARNERS, help="in all (default: %(default)s)"
    )
    failover.add_argument("--failures", type=int, default=10, help="of servers (default: 10)")
    failover.add_argument("--overlap", action="store_true", help="a server may fail while another is down")

    hostile = commands.add_parser("hostile", help="search for input that stalls the server")
    hostile.add_argument("--minutes", type=float, default=2, help="CPU time of the fuzzer (default: 2)")
    hostile.add_argument(
        "--entrance", action="append", default=[], help="fuzz only this entrance of tests/fuzz/entrances.py"
    )

    verbs = commands.add_parser("verbs", help="time every verb of kubectl in the largest clusters")
    verbs.add_argument(
        "--verb", action="append", default=[], choices=VERBS, metavar="VERB", help="only this one"
    )

    options = parser.parse_args(arguments)
    if options.what == "class":
        if sys.platform != "linux":
            parser.error("`bench class` needs Linux, because it reads the server's CPU time from /proc")
        if any(count > LEARNERS_MAX for name, count in choose_loads(options).items() if name != "path"):
            parser.error(f"a class has at most {LEARNERS_MAX} learners, and only `path` has several classes")
    return options


def parse_count(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError("must be at least 1")
    return int(text)


def choose_loads(options: argparse.Namespace) -> dict[str, int]:
    """The number of learners for each load that is to run."""
    sizes = {name: LOAD_SIZES[name] for name in options.only or DEFAULT_LOADS}
    if options.learners:
        sizes.update(dict.fromkeys(options.only or ["path"], options.learners))
    return sizes


def print_figures(*, only_page: bool) -> None:
    from tests.bench.sandbox.page import page_figures
    from tests.bench.sandbox.server import measure_simulation

    for measure in (page_figures,) if only_page else (measure_simulation, page_figures):
        for figure in measure():
            print_line(figure.row())
