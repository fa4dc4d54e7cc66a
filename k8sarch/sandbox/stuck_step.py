"""Marks a step that takes too long. `watchdog.py` runs this file in a separate process.

A call into a C library may hold the interpreter's lock forever, so a thread of the computing process could
not do this. Imports nothing of the site, and ends with the other process.

With several servers, another one takes the sandbox over and would hang in the same step. It cannot see the
file, so the step is also saved in PostgreSQL (`StuckStep`). That needs Linux.
"""

import mmap
import os
import struct
import sys
import time
from contextlib import suppress
from pathlib import Path
from threading import Thread
from uuid import UUID

# at the start of the file: when the step began (monotonic clock), and whether it is stuck
BEGUN = struct.Struct(">d?")
MARK = struct.Struct(f"{BEGUN.format}16s1sIq")  # followed by the fields of `watchdog.Place`
POLL_PERIOD = 0.5  # real seconds
# CPU seconds, so that a frozen process blames no command. The watchdog interrupts a step in half that time,
# and the lease of a process that hangs lasts at least twice as long.
SAVE_AFTER = 2.0
SAVE = """INSERT INTO sandbox_stuckstep (sandbox_id, branch, commands, at, seen_at)
    SELECT id, %s, %s, %s, to_timestamp(%s) FROM sandbox_sandboxrecord WHERE id = %s
    ON CONFLICT (sandbox_id) DO UPDATE SET branch = excluded.branch,
    commands = excluded.commands, at = excluded.at, seen_at = excluded.seen_at"""
FORGET = "DELETE FROM sandbox_stuckstep WHERE sandbox_id = %s AND seen_at = to_timestamp(%s)"


def watch(file: Path, seconds_max: float, database_url: str) -> None:
    """Mark the step in `file` as stuck after `seconds_max`. Returns when standard input ends."""
    other_process = Thread(target=sys.stdin.read, daemon=True)
    other_process.start()
    step, save_at = 0.0, float("inf")  # when the last step began, and the CPU time at which it is saved
    saved: tuple[UUID, float] | None = None  # the sandbox and the time of the row of that step
    with file.open("r+b") as opened, mmap.mmap(opened.fileno(), 0) as marks:
        while other_process.is_alive():
            begun, _is_stuck, name, branch, commands, at = MARK.unpack_from(marks)
            if begun and time.monotonic() - begun > seconds_max:
                marks[BEGUN.size - 1] = True
            if saved and begun != step:  # it was only slow
                execute(database_url, FORGET, saved)
                saved = None
            if begun and database_url:
                with suppress(OSError):  # there is no /proc
                    if begun != step:
                        step, save_at = begun, _computed(os.getppid()) + SAVE_AFTER
                    elif not saved and _computed(os.getppid()) > save_at:
                        sandbox_id, seen = UUID(bytes=name), time.time()
                        if execute(database_url, SAVE, (branch.decode(), commands, at, seen, sandbox_id)):
                            saved = sandbox_id, seen
            other_process.join(POLL_PERIOD)


def _computed(pid: int) -> float:
    """Return the CPU seconds of the main thread of a process: fields 14 and 15 in proc_pid_stat(5)."""
    fields = Path(f"/proc/{pid}/task/{pid}/stat").read_bytes().rpartition(b")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def execute(database_url: str, statement: str, values: tuple[object, ...]) -> bool:
    """Run a statement, and return whether that worked."""
    import psycopg  # only now, because it needs more memory than the rest of this process

    try:
        with psycopg.connect(database_url, connect_timeout=2) as connection:
            connection.execute(statement, values)
    except psycopg.Error:
        return False
    return True


if __name__ == "__main__":
    watch(Path(sys.argv[1]), float(sys.argv[2]), os.environ.get("DATABASE_URL", ""))
