"""In a lesson, a command that only reads does not separate a learner from the others."""

import pytest

from k8sarch.cluster import parse_command
from k8sarch.sandbox.checks import Part
from k8sarch.sandbox.engine.actions.reads import read_in_lesson
from k8sarch.sandbox.engine.core.tasks import TaskSpec
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.protocol.requests import ShowScene
from tests.support.sandboxes import sandbox_of
from tests.support.workers import SMALL

pytestmark = pytest.mark.django_db(transaction=True)

READ = "kubectl get nodes"
CUT = Part("power_cut", {"machine": "worker-2"}, answer=("fault power_off machine=worker-2",))


async def open_lesson(owner: str, part: Part = CUT):
    sandbox = await host.open((await sandbox_of(owner, SMALL)).id)
    host.worker.watch_task(sandbox, TaskSpec((part,), is_stepped=True, offered=()))
    return sandbox


async def test_output_is_that_of_the_cluster_and_the_history_stays_the_same():
    first, second, plain = [await open_lesson(owner) for owner in "abc"]
    digest = first.cluster.digest

    for sandbox in (first, second):
        assert await read_in_lesson(host, sandbox.id, parse_command(READ), "id")
    host.worker.execute(plain, parse_command(READ), "id")
    host.worker.run_until(plain, plain.now + 100_000)

    assert "worker-2" in first.output.notices[0]["text"]
    assert first.output.notices == second.output.notices == plain.output.notices[-1:]
    assert (first.tape.lines, first.cluster.digest) == ((), digest)


@pytest.mark.parametrize(
    ("line", "part", "focus"),
    [
        ("kubectl cordon worker-2", CUT, ""),
        ("kubectl get nodes --watch", CUT, ""),
        (READ, Part("kubectl_answered"), ""),
        (READ, CUT, "api-server"),
    ],
    ids=["it changes something", "it waits", "the task asks for it", "the picture shows requests"],
)
async def test_command_goes_on_the_tape_if_anything_needs_it(line, part, focus):
    sandbox = await open_lesson("a", part)
    sandbox.output.scenes = (ShowScene("cluster", focus),)

    assert not await read_in_lesson(host, sandbox.id, parse_command(line), "id")
    assert not sandbox.output.notices
