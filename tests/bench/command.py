"""`manage.py bench` measures this installation and prints each figure as a ratio to a baseline from the same
run. `manage.py bench class` puts it under load with whole classes, and `manage.py bench failover` lets
the servers of these classes fail. `manage.py bench hostile` searches for input that stalls the server.
"""

import argparse
import asyncio
import os
import signal
from functools import partial
from itertools import chain

import django

from courses.limits import LEARNERS_MAX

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
        description="Measure this installation; takes about two minutes, and three for a class.",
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
        type=int,
        default=100,
        help=f"class size, at most {LEARNERS_MAX}; for failover: all learners (default: 100)",
    )
    parser.add_argument(
        "--processes", type=int, default=0, help="in a load test: so many servers with PostgreSQL"
    )
    parser.add_argument("--failures", type=int, default=10, help="of servers, for failover (default: 10)")
    parser.add_argument(
        "--overlap", action="store_true", help="for failover: a server may fail while another one is down"
    )
    parser.add_argument(
        "--only-class", action="store_true", help="in a load test: stop before more learners join"
    )
    parser.add_argument("--minutes", type=float, default=2, help="CPU time of the fuzzer (default: 2)")
    parser.add_argument(
        "--entrance", action="append", default=[], help="fuzz only this entrance of tests/fuzz/entrances.py"
    )
    return parser.parse_args(arguments)


def run_load_test(options: argparse.Namespace) -> None:
    from tests.bench.classroom.class_run import ClassRun
    from tests.bench.classroom.failover_run import FailoverRun
    from tests.bench.classroom.processes_run import ProcessesRun

    if options.what == "failover":
        FailoverRun(options.learners, options.failures, options.overlap, print_line).run()
    elif options.processes > 0:
        ProcessesRun(options.processes, print_line).run()
    else:
        asyncio.run(ClassRun(options.learners, not options.only_class, print_line).run())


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
