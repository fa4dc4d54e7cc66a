"""Data of earlier releases is still there after an upgrade."""

import zlib
from uuid import uuid4

import orjson
import pytest
from django.core.management import call_command
from django.db import connection
from django.db.migrations.executor import MigrationExecutor

from courses.learning.chain_cards import first_mistake, solution

OLD = [("sandbox", "0009_moment_size"), ("courses", "0015_removed_learners")]
NEW = [("sandbox", "0010_branches_and_attempts"), ("courses", "0016_branches_attempts_and_class_faults")]


@pytest.fixture
def database(transactional_db):
    """The test database, which has its newest form again afterwards."""
    yield
    migrated(MigrationExecutor(connection).loader.graph.leaf_nodes())


def migrated(to):
    """Migrate the database and return the models as they were then."""
    executor = MigrationExecutor(connection)
    executor.migrate(to)
    return MigrationExecutor(connection).loader.project_state(to).apps


@pytest.mark.slow
def test_missing_step_question_migrates_to_cards(database):
    before = migrated(NEW)
    learner = before.get_model("courses", "Learner").objects.create(id="a" * 32)

    def option(*steps, wrong=None):
        lines = [{"says": says, "at": at * 1_000_000} for at, says in enumerate(steps, start=30)]
        return {"lines": lines, "wrong": wrong, "because": wrong and "No.", "go": 31_000_000}

    options = [option("a", "x", "c", wrong=1), option("a", "b", "c"), option("a", "y", "c", wrong=1)]
    before.get_model("courses", "ChainAttempt").objects.create(
        learner=learner, lesson="6.1", options=options, right=1, picked=0, tries=2
    )

    row = migrated([("courses", "0019_cards_of_causes")]).get_model("courses", "ChainAttempt").objects.get()

    assert row.tries == 2 and {card["says"] for card in row.cards} == set("abcxy")
    assert [card["says"] for card in solution(row.cards)] == ["a", "b", "c"]
    assert first_mistake(row.cards, [row.cards.index(card) for card in solution(row.cards)]) is None
    wrong = next(card for card in row.cards if card["says"] == "x")
    assert wrong["because"] == ["No. ", {"at": 31_000_000, "after": 1_000_000}]


@pytest.mark.slow
def test_lanes_takes_and_strikes_migrate_in_both_directions(database):
    before = migrated(OLD)
    sandbox = before.get_model("sandbox", "SandboxRecord").objects.create(
        id=uuid4(), owner="a", kind="home", name="Home", spec={}, release="x", take=2, lane="B"
    )
    lane = before.get_model("sandbox", "LaneRecord").objects.create(sandbox=sandbox, take=2, letter="B")
    before.get_model("sandbox", "TapeLine").objects.create(lane=lane, place=0, at=5, line="start_over")
    before.get_model("sandbox", "Appointment").objects.create(
        sandbox=sandbox, name="strike/7", at=9, lines=[]
    )
    shown = {"picture": {"kind": "picture", "lane": "B", "tables": {}}, "of": None}
    before.get_model("sandbox", "Moment").objects.create(
        id=uuid4(),
        owner="a",
        sandbox=sandbox.id,
        name="Home",
        lane="B",
        spec={},
        lines=[],
        at=5,
        release="x",
        digest="x",
        changes=1,
        shown=zlib.compress(orjson.dumps(shown)),
        prints=b"",
    )
    classroom = before.get_model("courses", "Classroom").objects.create(
        name="Monday course", join_code="4WD33K8Q"
    )
    learner = before.get_model("courses", "Learner").objects.create(id="a" * 32)
    member = before.get_model("courses", "Membership").objects.create(
        classroom=classroom, learner=learner, nickname="Amara"
    )
    before.get_model("courses", "Offer").objects.create(
        classroom=classroom,
        kind="pointer",
        content={"sandbox": "", "take": 2, "lane": "B", "at": 5, "of": ""},
    )
    measured = {"number": {"value": 1, "take": 2, "lane": "B"}}
    before.get_model("courses", "Prediction").objects.create(
        learner=learner, lesson="6.1", choice="x", measured=measured
    )
    strike = before.get_model("courses", "Strike").objects.create(
        classroom=classroom, lesson="6.1", lines=[], label="x", at=5
    )
    before.get_model("courses", "Struck").objects.create(
        strike=strike, membership=member, sandbox=sandbox.id, take=2, lane="B", state="struck"
    )

    after = migrated(NEW)

    record = after.get_model("sandbox", "SandboxRecord").objects.get()
    line = after.get_model("sandbox", "TapeLine").objects.get()
    moment = after.get_model("sandbox", "Moment").objects.get()
    outcome = after.get_model("courses", "FaultOutcome").objects.get()
    assert (record.attempt, record.branch) == (2, "B")
    assert (line.line, line.branch.attempt, line.branch.letter) == ("start_over", 2, "B")
    assert after.get_model("sandbox", "ScheduledFaultRecord").objects.get().name == "class_fault/7"
    assert orjson.loads(zlib.decompress(moment.shown)) == {
        "projection": {"kind": "projection", "branch": "B", "tables": {}},
        "of": None,
    }
    assert after.get_model("courses", "Offer").objects.get().content == {
        "sandbox": "",
        "attempt": 2,
        "branch": "B",
        "at": 5,
        "of": "",
    }
    assert after.get_model("courses", "Prediction").objects.get().measured == {
        "number": {"value": 1, "attempt": 2, "branch": "B"}
    }
    assert (outcome.fault.label, outcome.attempt, outcome.branch, outcome.state) == ("x", 2, "B", "done")

    again = migrated(OLD)

    assert orjson.loads(zlib.decompress(again.get_model("sandbox", "Moment").objects.get().shown)) == shown
    assert again.get_model("courses", "Prediction").objects.get().measured == measured
    assert again.get_model("courses", "Struck").objects.get().state == "struck"


@pytest.mark.django_db
def test_no_migration_is_missing():
    call_command("makemigrations", check=True, dry_run=True, verbosity=0)
