"""Jobs in worker processes: their limits, their order, their cache, and the end of the workers."""

import asyncio
import os
import signal
import subprocess
import sys
from uuid import uuid4

import psutil
import pytest
from asgiref.sync import async_to_sync, sync_to_async
from django.utils.translation import get_language, override

from k8sarch.cluster import parse_command
from k8sarch.sandbox import limits
from k8sarch.sandbox.engine.jobs.pool import JobFailed, JobPool, ServerBusy, jobs
from k8sarch.site.admission import acting_as
from tests.support.clients import MEMBER, OTHER_VISITOR, THIRD_VISITOR, VISITOR
from tests.support.timeouts import TIMEOUT

SERVER = """
import asyncio, django
django.setup()
from k8sarch.sandbox.engine.jobs.pool import jobs

job = "import os, signal; print(os.getpid(), flush=True); signal.pause()"
asyncio.run(jobs.run(exec, job, owner="a"))
"""


async def wait_forever(job):
    await asyncio.Event().wait()


async def test_job_runs_in_another_process():
    assert await jobs.run(os.getpid, owner="a") != os.getpid()


async def test_cached_result_is_computed_once():
    results = [await jobs.run(uuid4, owner=owner, cached="personal") for owner in "ab"]

    assert results[0] == results[1] != await jobs.run(uuid4, owner="a")


async def test_refused_command_is_the_error_of_the_job():
    with pytest.raises(JobFailed, match="'explode' is not a command"):
        await jobs.run(parse_command, "explode", owner="a")


async def test_job_outlives_its_request_and_keeps_its_language():
    async def start():
        with override("de"):
            return jobs.start(lambda job: job.compute(get_language), owner="a")

    job = await sync_to_async(async_to_sync(start), thread_sensitive=False)()  # a page's thread, gone by now
    await jobs.wait(job)

    assert job.result == "de"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("call", "changed_limits", "message"),
    [
        ((os._exit, 1), {}, "A bug stopped the simulation"),
        ((sys.exit, 1), {}, "A bug stopped the simulation"),
        ((sum, range(10**15)), {"JOB_CPU_SECONDS_MAX": 0.1}, "more computing time"),
        ((signal.pause,), {"JOB_TIMEOUT": 0.1}, "more computing time"),
        ((bytearray, limits.JOB_MEMORY_MAX), {}, "more memory"),
    ],
    ids=["crash", "exit", "endless computation", "hang", "memory"],
)
async def test_runaway_job_fails_alone(monkeypatch, call, changed_limits, message):
    with monkeypatch.context() as patch, pytest.raises(JobFailed, match=message):
        for name, value in changed_limits.items():
            patch.setattr(limits, name, value)
        await jobs.run(*call, owner="a")

    assert await jobs.run(abs, -1, owner="a") == 1


@pytest.mark.slow
async def test_killed_workers_are_replaced():
    pids = await asyncio.gather(*(jobs.run(os.getpid, owner=owner) for owner in "ab"))
    for pid in pids:
        os.kill(pid, signal.SIGKILL)

    assert [await jobs.run(abs, -1, owner="a") for _ in pids] == [1, 1]


@pytest.mark.slow
async def test_job_whose_workers_are_terminated_can_be_tried_again():
    with pytest.raises(ServerBusy):
        await jobs.run(signal.raise_signal, signal.SIGTERM, owner="a")


@pytest.mark.slow
def test_busy_worker_ends_when_the_server_is_killed():
    with subprocess.Popen([sys.executable, "-c", SERVER], stdout=subprocess.PIPE) as server:
        assert psutil.Process(int(server.stdout.readline())).is_running()
        server.kill()
        # Every child has this output open until it exits. If one lives on, this raises TimeoutExpired.
        assert server.communicate(timeout=TIMEOUT) == (b"", None)


async def test_checks_and_members_do_not_wait_for_the_replays_of_visitors():
    async with jobs.other_slots.acquire(VISITOR):
        with acting_as(OTHER_VISITOR):
            of_visitor = jobs.start(lambda job: job.compute(abs, -1), owner="a")
        assert await jobs.run(abs, -2, owner="member") == 2
        async with jobs.other_slots.acquire():
            check = jobs.start(lambda job: job.compute(abs, -3), owner="member", is_check=True)
            assert await jobs.take_result(check) == 3
        assert not of_visitor.is_done
    await jobs.wait(of_visitor)

    assert of_visitor.result == 1


async def test_waiting_jobs_are_limited_by_owner_by_network_and_in_total(monkeypatch):
    monkeypatch.setattr(limits, "JOBS_PER_CLIENT", 2)
    monkeypatch.setattr(limits, "JOBS_WAITING_MAX", 6)
    pool = JobPool()
    for owner, client in (("a", VISITOR), ("b", VISITOR), ("c", OTHER_VISITOR)):
        with acting_as(client):
            pool.start(wait_forever, owner=owner)

    for owner, client, message in (
        ("a", MEMBER, "already being"),
        ("d", VISITOR, "Too many"),
        ("d", THIRD_VISITOR, "Too many"),
    ):
        with acting_as(client), pytest.raises(ServerBusy, match=message):
            pool.start(wait_forever, owner=owner)
    pool.start(wait_forever, owner="member")
    with acting_as(VISITOR):
        pool.start(wait_forever, owner="a", is_check=True)
