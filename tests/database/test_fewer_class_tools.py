"""The migration that deletes instructors' copies, the spotlight and the recovery curves keeps all else."""

from importlib import import_module
from uuid import UUID

import pytest
from asgiref.sync import async_to_sync
from django.core.management import call_command
from django.db import connection
from django.db.migrations.executor import MigrationExecutor

from courses.models import Classroom, ExamReplay, Hand, Offer
from k8sarch.cluster import ClusterSpec, release, seconds
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import SandboxRecord

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
MIGRATIONS = {
    "courses": "courses.migrations.0004_fewer_class_tools",
    "sandbox": "k8sarch.sandbox.migrations.0003_remove_sent_branches",
}
COPY, REPLAY, LECTURE, OWN = (UUID(int=number) for number in range(1, 5))


@pytest.fixture
def old_model():
    """Go back to the tables before the migration. Returns a function that finds a model of that time."""
    targets = [
        dependency
        for app, module in MIGRATIONS.items()
        for dependency in import_module(module).Migration.dependencies
        if dependency[0] == app
    ]
    yield MigrationExecutor(connection).migrate(targets).apps.get_model
    call_command("migrate", verbosity=0)


def create_sandbox(old_model, sandbox_id: UUID, kind: str, shown: str = "A"):
    """Create a sandbox, and return its first branch."""
    spec = ClusterSpec(workers=2, app="none").plain()
    sandbox = old_model("sandbox.SandboxRecord").objects.create(
        id=sandbox_id, kind=kind, spec=spec, release=release(), branch=shown, position=seconds(40)
    )
    return sandbox.branches.create(attempt=1, letter="A", end=seconds(40))


def test_copies_are_deleted_and_other_rows_are_converted(old_model):
    user = old_model("auth.User").objects.create(username="ines")
    room = old_model("courses.Classroom").objects.create(name="Monday", projector="curves")
    member = room.memberships.create(learner=old_model("courses.Learner").objects.create(id="a" * 32))
    for sandbox_id in (COPY, REPLAY, LECTURE):
        create_sandbox(old_model, sandbox_id, "help").lines.create(index=0, at=0, line="kubectl get pods")
    for sandbox_id, attempt in ((COPY, 1), (REPLAY, 0), (None, 0)):
        member.helps.create(by=user, source=OWN, attempt=attempt, at=0, sandbox=sandbox_id)
    member.spotlights.create(sandbox=OWN)
    member.hands.create(sandbox=OWN, at=5, message="Why?")
    room.offers.create(kind="fork", message="Repaired", content={"at": 5, "is_reply": True})
    room.offers.create(kind="fork", content={"at": 5}).answers.create(membership=member, answer="taken")
    room.offers.create(kind="message", message="Look here", content={"at": 5})
    room.offers.create(kind="message", content={"lesson": "0.1"})

    call_command("migrate", verbosity=0)

    assert set(SandboxRecord.objects.values_list("id", flat=True)) == {REPLAY, LECTURE}
    assert ExamReplay.objects.get().sandbox == REPLAY
    assert Hand.objects.get().message == "Why?"
    assert Classroom.objects.get().projector == "join"
    assert list(Offer.objects.order_by("pk").values_list("kind", "message", "content")) == [
        ("message", "Repaired", {"is_reply": True}),
        ("message", "Look here", {}),
        ("message", "", {"lesson": "0.1"}),
    ]


def test_received_branch_still_opens(old_model):
    first = create_sandbox(old_model, OWN, "own", shown="B")
    received = first.forks.create(
        sandbox_id=OWN, attempt=1, letter="B", forked_at=seconds(35), end=seconds(40), is_sent=True
    )
    received.lines.create(index=0, at=seconds(35), line="instructor fault power_off machine=worker-2")

    call_command("migrate", verbosity=0)

    sandbox = async_to_sync(host.open)(OWN)
    assert (list(sandbox.timeline.branches), sandbox.branch.letter) == (["A", "B"], "B")
    assert not sandbox.projection.tables["machines"]["worker-2"]["power"]
