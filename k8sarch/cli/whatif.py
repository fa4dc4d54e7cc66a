"""`whatif FILE...`: plays failures against an application, and reports how each ends. No server, no database.

The exit code is 0 if all is within the limit, 1 if not, and 2 for bad input or if nothing could be tested.
"""

import argparse
import gc
import multiprocessing
import os
import signal
import sys
from collections.abc import Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor, as_completed
from dataclasses import replace
from fnmatch import fnmatchcase
from pathlib import Path

import orjson
from rich.console import Console
from rich.progress import Progress

from k8sarch import whatif
from k8sarch.cli.whatif_table import print_list, print_report
from k8sarch.cluster import Cluster, seconds
from k8sarch.paths import PROGRAM
from k8sarch.whatif.html import render_html

WITHIN_LIMIT, BEYOND_LIMIT, BAD_INPUT = 0, 1, 2
SUFFIXES = (".yaml", ".yml", ".json")
LOG_WIDTH = 120  # of the output in a file or a pipe
PROCESSES_MAX = 8  # each has a copy of the cluster
GC_THRESHOLD = 100_000  # a running cluster makes next to no cycles


def run(arguments: list[str]) -> int:
    """Print the report, and return the exit code."""
    options = build_parser().parse_args(arguments)
    messages = Console(stderr=True, markup=False, highlight=False, emoji=False, soft_wrap=True)
    try:
        with Progress(console=messages, transient=True, disable=not messages.is_terminal) as progress:
            size = whatif.Size(options.nodes, options.zones, options.cpu, options.memory)
            files = list(read_files(options.files))
            application = whatif.import_application(files, size, whatif.COMMAND_LIMITS, options.namespace)
            report, proofs = make_report(application, options, progress)
        if options.html:
            page = render_html(report, proofs, errors={}, name=", ".join(options.files))
            options.html.write_text(page, encoding="utf-8", errors="replace")
    except (whatif.InputError, OSError) as error:
        messages.print(describe_error(error))
        return BAD_INPUT
    findings = [
        finding
        for finding in report.list_findings(round(options.max_downtime * seconds(1)))
        if not is_ignored(finding.workload, options.ignore)
    ]
    if options.json:
        data = report.plain() | {
            "findings": [report.describe_finding(finding) for finding in findings],
            "proofs": proofs,
            "dropped": application.dropped,
        }
        print(orjson.dumps(data, option=orjson.OPT_INDENT_2).decode())
    else:
        width = None if sys.stdout.isatty() else LOG_WIDTH
        console = Console(markup=False, highlight=False, emoji=False, width=width)
        print_report(console, report, findings, proofs)
        print_list(console, "Left out", application.dropped)
    if not report.plan.workloads:
        messages.print("Nothing was tested: no workload became ready, or all are ignored.")
        return BAD_INPUT
    return BEYOND_LIMIT if findings else WITHIN_LIMIT


def build_parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog=f"{PROGRAM} whatif",
        description=(__doc__ or "").partition(": ")[2],
        epilog=f"To export a cluster: {whatif.EXPORT_COMMAND}",
    )
    add = parser.add_argument
    add("files", nargs="+", metavar="FILE", help="manifests, an export or a folder; - is standard input")
    add("--json", action="store_true", help="print JSON instead of a table")
    add("--html", type=Path, metavar="FILE", help="also write the report as one HTML file")
    add("--max-downtime", type=parse_seconds, default=0, metavar="SECONDS", help="of one outage (0)")
    add(
        "--ignore",
        action="append",
        default=[],
        metavar="WORKLOAD",
        help="NAME or NAMESPACE/NAME, with * for any text",
    )
    add("--prove", action="store_true", help="apply each suggested patch to a copy, and play again")
    add("-n", "--namespace", action="append", default=[], help="import only this namespace; can be repeated")
    size = parser.add_argument_group("the cluster, if the input has no Nodes")
    units = {"nodes": "workers", "zones": "zones", "cpu": "CPUs of a worker", "memory": "GiB of a worker"}
    for name, default in whatif.Size()._asdict().items():
        size.add_argument(
            f"--{name}", type=parse_count, default=default, metavar="N", help=f"{units[name]} ({default})"
        )
    return parser


def parse_seconds(text: str) -> float:
    if not text.replace(".", "", 1).isdecimal() or len(text) > 12:
        raise argparse.ArgumentTypeError(f"{text!r} is not a number of seconds")
    return float(text)


def parse_count(text: str) -> int:
    if not text.isdecimal() or not 1 <= float(text) <= 4096:
        raise argparse.ArgumentTypeError(f"{text!r} is not a number from 1 to 4096")
    return int(text)


def describe_error(error: Exception) -> str:
    if isinstance(error, OSError) and error.filename:
        return f"{error.filename}: {error.strerror}."
    if isinstance(error, whatif.TooLarge) and len(error.namespaces) > 1:
        return f"{error} Choose namespaces with -n: {', '.join(error.namespaces)}."
    return str(error)


def is_ignored(workload: whatif.Workload, patterns: Sequence[str]) -> bool:
    names = (
        workload.name,
        f"{workload.namespace}/{workload.name}",
        f"{workload.kind}/{workload.name}",
        workload.key,
    )
    return any(fnmatchcase(name.lower(), pattern.lower()) for name in names for pattern in patterns)


def read_files(names: Sequence[str]) -> Iterator[whatif.File]:
    """Yield the files, and the manifests in the folders. Raises OSError."""
    size = whatif.COMMAND_LIMITS.input_size + 1
    for name in names:
        if name == "-":
            yield "<stdin>", sys.stdin.buffer.read(size)
            continue
        path = Path(name)
        manifests = sorted(file for file in path.rglob("*") if file.suffix in SUFFIXES and file.is_file())
        for file in manifests if path.is_dir() else [path]:
            with file.open("rb") as stream:
                yield str(file), stream.read(size)


def make_report(
    application: whatif.Application, options: argparse.Namespace, progress: Progress
) -> tuple[whatif.Report, dict[str, str]]:
    """Return the report, and what the replays have shown of each patch. Raises InputError."""
    task = progress.add_task("Starting the application", total=None)
    # The cells do not depend on the visitors, whom nobody would see here.
    cluster = Cluster(replace(application.spec, service=""), whatif.COMMAND_LIMITS.nodes, keeps_history=False)
    whatif.start_application(application, cluster)
    plan = whatif.make_plan(cluster)
    if all(is_ignored(workload, options.ignore) for workload in plan.workloads):
        plan = replace(plan, workloads=(), failures=())
    report = whatif.Report(plan, origins=application.origins)
    state, proofs = cluster.checkpoint(), {}
    progress.remove_task(task)
    context = multiprocessing.get_context("spawn")  # the progress bar has a thread, which a fork would break
    pool = ProcessPoolExecutor(min(count_cores(), PROCESSES_MAX), context, initializer=prepare_process)
    try:
        play_rows(pool, progress, "Playing failures", state, report, report.plan.failures)
        for workload in report.plan.workloads if options.prove else ():
            repair = report.find_repair(workload)
            if repair is not None and not is_ignored(workload, options.ignore):
                copy = Cluster.from_checkpoint(state)
                whatif.apply_repair(copy, repair)
                repaired = whatif.Report(whatif.make_plan(copy))
                failures = report.select_replays(workload, repaired.plan)
                play_rows(pool, progress, f"Proving {workload.name}", copy.checkpoint(), repaired, failures)
                proofs[workload.key] = report.judge_repair(workload, repaired)
    finally:
        pool.shutdown(cancel_futures=True)
    return report, proofs


def play_rows(
    pool: ProcessPoolExecutor,
    progress: Progress,
    description: str,
    state: bytes,
    report: whatif.Report,
    failures: Sequence[whatif.Failure],
) -> None:
    """Add the rows of these failures to the report."""
    task = progress.add_task(description, total=len(failures))
    longest_first = sorted(failures, key=lambda failure: failure.kind not in ("drain", "restart"))
    for future in as_completed(
        [pool.submit(play_row, state, report.plan, failure) for failure in longest_first]
    ):
        row = future.result()
        report.rows[row.failure.key] = row
        progress.advance(task)
    progress.remove_task(task)


def count_cores() -> int:
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1


def prepare_process() -> None:
    signal.signal(signal.SIGINT, signal.SIG_DFL)  # Ctrl-C ends it without a traceback
    gc.freeze()
    gc.set_threshold(GC_THRESHOLD)


def play_row(state: bytes, plan: whatif.Plan, failure: whatif.Failure) -> whatif.Row:
    cluster = Cluster.from_checkpoint(state)
    row = whatif.play_failure(cluster, plan, failure)
    cluster.dispose()
    return row
