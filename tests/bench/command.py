"""`manage.py bench` measures this installation and prints each figure as a ratio to a baseline from the same
run. `manage.py bench class` puts it under load with whole classes, and `manage.py bench failover` lets
the servers of these classes fail. `manage.py bench hostile` searches for input that stalls the server.
"""

import argparse
import asyncio
import os
import signal
import sys
import tempfile
from functools import partial
from itertools import chain
from pathlib import Path

import django

from courses.limits import LEARNERS_MAX

LOADS = ("start", "paused", "watching", "clicking", "lesson", "capacity", "fault")
FAILOVER_LEARNERS = 100

print_line = partial(print, flush=True)


def run(arguments: list[str]) -> int:
    """Run the benchmark that `arguments` name."""
    options = parse_arguments(arguments)
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "k8sarch.settings")
    django.setup()  # the benchmarks import models
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # the servers end with this process
    if options.what == "all":
        print_figures(options)
    elif options.what == "hostile":
        from tests.bench.hostile import HostileRun

        return min(HostileRun(print_line).run(options.minutes, options.entrance), 1)
    else:
        run_load_test(options)
    return 0


def parse_arguments(arguments: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="manage.py bench",
        description="Measure this installation; takes about two minutes, and ten for a class.",
    )
    parser.add_argument(
        "what",
        nargs="?",
        choices=("all", "class", "failover", "hostile"),
        default="all",
        help="class: a load test; failover: classes on three servers that fail; hostile: a fuzzer",
    )
    parser.add_argument("--small", action="store_true", help="leave out the Deployments above 100")
    parser.add_argument("--page", action="store_true", help="measure only the stage in a browser")
    parser.add_argument("--wire", action="store_true", help="measure only bytes and clicks")
    parser.add_argument("--scheduler", action="store_true", help="measure only the scheduler at 5,000 nodes")
    parser.add_argument("--api", action="store_true", help="measure only the requests of kubectl")
    parser.add_argument(
        "--memory",
        action="store_true",
        help="measure only the memory of 30 busy sandboxes over two cluster hours; takes 25 minutes",
    )
    parser.add_argument(
        "--learners",
        type=positive,
        help=f"class size, at most {LEARNERS_MAX} (default: 40, but 10 for lesson and 100 for fault); "
        f"for failover: all learners (default: {FAILOVER_LEARNERS})",
    )
    parser.add_argument(
        "--processes", type=int, default=0, help="in a load test: so many servers with PostgreSQL"
    )
    parser.add_argument("--failures", type=int, default=10, help="of servers, for failover (default: 10)")
    parser.add_argument(
        "--overlap", action="store_true", help="for failover: a server may fail while another one is down"
    )
    parser.add_argument(
        "--only", action="append", choices=LOADS, help="for class: run only this load; can be repeated"
    )
    parser.add_argument(
        "--against",
        action="append",
        default=[],
        type=checkout,
        metavar="PATH",
        help="for class: also run this checkout, and print the ratios to it; can be repeated",
    )
    parser.add_argument(
        "--runs", type=positive, default=1, help="for class: print the median of so many runs"
    )
    parser.add_argument(
        "--cache", metavar="FOLDER", help="for class: keep the built front ends here, for the next run"
    )
    parser.add_argument(
        "--no-warm-up", action="store_true", help="for class: start the servers with this option"
    )
    parser.add_argument("--minutes", type=float, default=2, help="CPU time of the fuzzer (default: 2)")
    parser.add_argument(
        "--entrance", action="append", default=[], help="fuzz only this entrance of tests/fuzz/entrances.py"
    )
    options = parser.parse_args(arguments)
    if (options.only or options.against or options.runs > 1) and (
        options.what != "class" or options.processes
    ):
        parser.error("--only, --against and --runs are for `bench class` without --processes")
    if options.what == "class" and (options.learners or 0) > LEARNERS_MAX:
        parser.error(f"a class has at most {LEARNERS_MAX} learners")
    if options.what == "class" and sys.platform != "linux":
        parser.error("`bench class` needs Linux, because it reads the server's CPU time from /proc")
    return options


def positive(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError("must be at least 1")
    return int(text)


def checkout(text: str) -> Path:
    if not Path(text, "manage.py").is_file():
        raise argparse.ArgumentTypeError(f"{text} has no manage.py")
    return Path(text).resolve()


def run_load_test(options: argparse.Namespace) -> None:
    from tests.bench.classroom.class_run import ClassRun, Options
    from tests.bench.classroom.failover_run import FailoverRun
    from tests.bench.classroom.processes_run import ProcessesRun

    if options.what == "failover":
        FailoverRun(
            options.learners or FAILOVER_LEARNERS, options.failures, options.overlap, print_line
        ).run()
    elif options.processes > 0:
        ProcessesRun(options.processes, print_line).run()
    else:
        with tempfile.TemporaryDirectory() as folder:
            chosen = Options(
                only=options.only or LOADS,
                against=options.against,
                runs=options.runs,
                learners=options.learners,
                warm_up=not options.no_warm_up,
                cache=Path(options.cache or folder).resolve(),
            )
            asyncio.run(ClassRun(chosen, print_line).run())


def print_figures(options: argparse.Namespace) -> None:
    from tests.bench.sandbox.api import api_figures
    from tests.bench.sandbox.memory import memory_figures
    from tests.bench.sandbox.page import page_figures
    from tests.bench.sandbox.scheduling import scheduling_figures
    from tests.bench.sandbox.server import figures
    from tests.bench.sandbox.wire import wire_figures

    sizes = (3, 30, 100) if options.small else (3, 30, 100, 500, 1_000)
    everything = chain(figures(sizes), api_figures(), scheduling_figures(), page_figures(), wire_figures())
    alone = {
        "page": page_figures,
        "wire": wire_figures,
        "api": api_figures,
        "scheduler": scheduling_figures,
        "memory": memory_figures,
    }
    for figure in next((measure() for name, measure in alone.items() if getattr(options, name)), everything):
        print_line(figure.row())
