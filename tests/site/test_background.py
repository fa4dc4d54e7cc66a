"""Background tasks and periodic jobs."""

import asyncio
import threading

from django.db import DatabaseError
from django.utils import translation

from k8sarch.site.background import every, spawn


async def run_job(outcomes: list[Exception | None]) -> None:
    """Repeat a job that raises each of the exceptions in turn, and succeeds for each None."""

    async def job():
        if not outcomes:
            task.cancel()
        elif error := outcomes.pop(0):
            raise error

    task = every(0, job)
    await asyncio.wait([task])


async def test_error_of_a_task_is_logged(caplog):
    async def fail():
        raise KeyError("lost")

    await asyncio.wait([spawn(fail())])

    assert "KeyError: 'lost'" in caplog.text


async def test_task_does_not_inherit_the_language_of_its_request():
    async def read_language():
        return translation.get_language()

    with translation.override("de"):
        assert await spawn(read_language()) == "en"


async def test_job_runs_again_after_an_error(caplog):
    await run_job([KeyError(), ValueError()])

    assert [record.exc_info[0] for record in caplog.records] == [KeyError, ValueError]


async def test_database_outage_is_logged_once(caplog):
    await run_job([DatabaseError("first"), DatabaseError("still"), None, DatabaseError("second")])

    assert [message.split()[-1] for message in caplog.messages] == ["first", "second"]


async def test_calls_of_a_slow_job_do_not_overlap():
    events = asyncio.Queue()

    async def job():
        events.put_nowait("start")
        for _ in range(10):
            await asyncio.sleep(0)
        events.put_nowait("end")

    task = every(0, job)
    first_events = [await events.get() for _ in range(4)]
    task.cancel()

    assert first_events == ["start", "end", "start", "end"]


async def test_plain_function_runs_in_a_thread():
    loop, threads = asyncio.get_running_loop(), asyncio.Queue()

    task = every(0, lambda: loop.call_soon_threadsafe(threads.put_nowait, threading.current_thread()))
    thread = await threads.get()
    task.cancel()

    assert thread is not threading.current_thread()
