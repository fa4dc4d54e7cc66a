"""A fault for the whole class is pending when the server is killed. After the restart it reaches every
cluster once, at the scheduled instant.
"""

import sqlite3
import time
from contextlib import closing, suppress

from tests.support.patience import PATIENCE
from tests.support.servers import Server
from tests.system.test_attacks import Visitor

LEARNERS = ("Amara", "Birk", "Chidi")
SECONDS = 600  # of cluster time that each has to run first: long enough for the server to be killed meanwhile
ROWS_WITHIN = 180  # real seconds; each learner runs SECONDS of cluster time first


def rows(server: Server, query: str) -> list[tuple]:
    with closing(sqlite3.connect(server.data / "k8sarch.sqlite3", timeout=PATIENCE)) as database:
        return database.execute(query).fetchall()


def until(server: Server, query: str, condition) -> list[tuple]:
    """The rows once they meet the condition. Raises AssertionError after ROWS_WITHIN."""
    ends = time.monotonic() + ROWS_WITHIN
    while time.monotonic() < ends:
        found = rows(server, query)
        if condition(found):
            return found
        time.sleep(0.05)
    raise AssertionError(f"still {rows(server, query)}")


def test_pending_class_fault_survives_a_server_kill(tmp_path):
    server = Server(tmp_path).start()
    instructor = Visitor(server)
    instructor.get("/sign-in/")
    name, password = server.login()
    instructor.post("/sign-in/", {"username": name, "password": password})
    for nickname in LEARNERS:
        learner = Visitor(server)
        learner.get("/join/")
        learner.post("/join/", {"code": server.join_code(), "nickname": nickname})
    (class_id,) = rows(server, "SELECT id FROM courses_classroom")[0]
    instructor.get(f"/teach/classes/{class_id}/")
    instructor.post(f"/teach/classes/{class_id}/lesson/", {"lesson": "6.1"})
    fault = {
        "fault": "power_off",
        "where": "zone:b",
        "at": str(SECONDS),
        "is_confirmed": "on",
    }
    instructor.post(f"/teach/classes/{class_id}/faults/", fault)
    at_first = rows(server, "SELECT state FROM courses_faultoutcome")
    scheduled = rows(server, "SELECT at FROM sandbox_scheduledfaultrecord")

    server.kill()
    server.start()
    after_restart = rows(server, "SELECT state FROM courses_faultoutcome")
    with instructor.connect(f"/ws/classes/{class_id}/projector/") as projector:
        affected = until(
            server,
            "SELECT state, branch FROM courses_faultoutcome",
            lambda found: {one[0] for one in found} == {"done"},
        )
        until(
            server,
            "SELECT min(arrived) FROM courses_faultoutcome",
            lambda found: found[0][0] == 1,
        )
        with suppress(TimeoutError):
            projector.recv(timeout=1)
    lines = rows(server, 'SELECT at, line FROM sandbox_tapeline ORDER BY branch_id, "index"')
    left = rows(server, "SELECT count(*) FROM sandbox_scheduledfaultrecord")
    server.stop()

    assert at_first == after_restart == [("waiting",)] * 3
    assert scheduled == [(SECONDS * 1_000_000,)] * 3
    assert affected == [("done", "A")] * 3
    assert left == [(0,)]
    assert {at for at, _ in lines} == {SECONDS * 1_000_000}
    machines = [line.rpartition("=")[2] for _, line in lines]
    assert machines == ["cp-2", "worker-3", "worker-4"] * 3
