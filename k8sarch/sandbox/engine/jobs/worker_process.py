"""What runs in a worker process of the pool, around the function of a job."""

import gc
import multiprocessing
import os
import signal
import sys
import threading
from collections.abc import Callable
from contextlib import suppress
from ctypes import c_double
from pathlib import Path
from typing import Any, TypeVar

import django
from django.conf import settings
from django.utils import translation

from k8sarch.cluster import Change
from k8sarch.explain.script import Observer
from k8sarch.sandbox.engine.core.collector import GC_THRESHOLDS
from k8sarch.sandbox.limits import JOB_MEMORY_MAX

JOB_NICENESS = 5  # of a worker process, so that live clusters go first

Result = TypeVar("Result")

_progress = c_double()  # from 0 to 1; in a worker, the server can read it


def initialize(progress: c_double, translation_settings: dict[str, Any]) -> None:
    """Prepare a new worker process."""
    global _progress
    _progress = progress
    threading.Thread(target=_exit_with_server, daemon=True).start()
    if sys.platform != "win32":
        import resource

        os.nice(JOB_NICENESS)
        with suppress(ValueError, OSError):  # the limit is lower already, or this system has none
            resource.setrlimit(resource.RLIMIT_DATA, (JOB_MEMORY_MAX, JOB_MEMORY_MAX))
    with suppress(OSError):  # if Linux runs out of memory, it ends this process rather than the server
        Path("/proc/self/oom_score_adj").write_text("1000")
    settings.configure(**translation_settings)
    django.setup()
    gc.freeze()
    gc.set_threshold(*GC_THRESHOLDS)


def call(
    function: Callable[..., Result], arguments: tuple[Any, ...], language: str, cpu_seconds: float
) -> Result:
    """Return `function(*arguments)`. After `cpu_seconds` of CPU time, SIGPROF ends the process."""
    gc.collect()  # the clusters of the last job
    translation.activate(language)
    _set_cpu_timer(cpu_seconds)
    try:
        return function(*arguments)
    finally:
        _set_cpu_timer(0)


def track_progress(start: int, end: int) -> Observer:
    """Return an observer that reports how far a cluster is between two instants (microseconds)."""
    length = max(end - start, 1)

    def report(change: Change) -> None:
        _progress.value = (change.at - start) / length

    return report


def _set_cpu_timer(seconds: float) -> None:
    if sys.platform != "win32":
        signal.setitimer(signal.ITIMER_PROF, seconds)


def _exit_with_server() -> None:
    """Wait for the end of the server. After SIGKILL it cannot stop its workers."""
    server = multiprocessing.parent_process()
    assert server is not None, "this is a worker"
    server.join()
    os._exit(1)
