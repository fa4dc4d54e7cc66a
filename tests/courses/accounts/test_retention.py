"""`remove_old` lists and deletes data that is older than the settings allow."""

from datetime import timedelta
from io import StringIO
from uuid import UUID

import pytest
from allauth.account.models import EmailAddress, EmailConfirmation
from allauth.socialaccount.models import SocialApp, SocialToken
from axes.models import AccessAttempt, AccessLog
from django.apps import apps
from django.conf import settings as site
from django.contrib.auth.models import Group, Permission, User
from django.contrib.contenttypes.models import ContentType
from django.contrib.sessions.models import Session
from django.core.management import call_command
from django.db import models
from django.utils import timezone

from courses.accounts import retention
from courses.accounts.retention import (
    RULES,
    remove_idle_visitors,
    remove_surplus_failures,
    remove_surplus_visitors,
)
from courses.classroom import classes
from courses.exams import replays
from courses.identity import users
from courses.learning import progress
from courses.models import (
    Classroom,
    ClassSession,
    ExamReplay,
    Extension,
    Hand,
    Learner,
    LearnerAction,
    LessonProgress,
    Membership,
    Note,
    Offer,
    QuizAnswer,
)
from k8sarch.cluster import ClusterSpec
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.models import Moment, SandboxRecord, TapeLine
from k8sarch.sandbox.storage import checkpoints, store
from k8sarch.sharding.models import Process, SandboxLock, Shard
from tests.courses.members import LONG_AGO

pytestmark = pytest.mark.django_db

OF_NOBODY = {ContentType, Permission, Group, Process, Shard, SandboxLock}  # the last three end with a process
OF_NOBODY |= {EmailAddress, EmailConfirmation, SocialApp, SocialToken}  # tables of allauth that stay empty
OF_NOBODY |= set(apps.get_app_config("lti_tool").get_models())  # platforms and keys; the others stay empty
VALUES = {
    models.CharField: "x",
    models.TextField: "x",
    models.BinaryField: b"",
    models.JSONField: {},
    models.UUIDField: UUID(int=0),
    models.GenericIPAddressField: "::1",
}


def remove_old(*options: str) -> str:
    out = StringIO()
    call_command("remove_old", *options, stdout=out)
    return out.getvalue()


def before(rule: str, minutes: int):
    """The time that lies `minutes` before the cut-off of that rule."""
    return timezone.now() - timedelta(days=site.KEPT_DAYS[rule], minutes=minutes)


def test_rules_and_retention_settings_match():
    assert {rule.name for rule in RULES} == site.KEPT_DAYS.keys()


def test_every_table_has_one_rule():
    """A new table needs a rule in retention.py, or an entry here if it holds no personal data."""
    ruled = [model for rule in RULES for model in rule.tables]

    assert len(ruled) == len(set(ruled))
    assert set(ruled) ^ (set(apps.get_models()) - OF_NOBODY) == set()


def old_row(model: type[models.Model], made: dict[type[models.Model], models.Model]) -> models.Model:
    """Create an old row with all rows that it refers to. No learner has an account."""
    if model not in made:
        instants, values = {}, {}
        for field in model._meta.concrete_fields:
            if isinstance(field, models.ForeignKey):
                if not field.null or field.related_model in (Learner, Classroom, Membership):
                    values[field.name] = old_row(field.related_model, made)
            elif isinstance(field, models.DateTimeField):
                instants[field.name] = LONG_AGO
            elif not field.has_default() and not isinstance(field, models.AutoField):
                values[field.name] = VALUES.get(type(field), 1)
        row = made[model] = model._default_manager.create(**values, **instants)
        model._default_manager.filter(pk=row.pk).update(**instants)
    return made[model]


def test_each_rule_deletes_only_its_own_tables(settings):
    """A raised hand goes although its learner and the class stay."""
    settings.KEPT_DAYS = dict.fromkeys(site.KEPT_DAYS, 1)
    made: dict[type[models.Model], models.Model] = {}
    for rule in RULES:
        for model in rule.tables:
            old_row(model, made)

    for index, rule in enumerate(RULES):
        remove_old("--only", rule.name)

        assert [model for model in rule.tables if model._default_manager.exists()] == [], rule.name
        others = [model for later in RULES[index + 1 :] for model in later.tables]
        assert [model for model in others if not model._default_manager.exists()] == [], rule.name


def test_unused_data_is_listed_and_deleted(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    old = store.create(owner="a", kind=SandboxRecord.OWN, name="Old one", spec=ClusterSpec())
    new = store.create(owner="a", kind=SandboxRecord.OWN, name="New one", spec=ClusterSpec())
    store.append(old.id, store.load(old.id).branches["A"], 1, "fault power_off machine=worker-1")
    checkpoints.get_backend().save(old.id, b"bytes")
    SandboxRecord.objects.filter(id=old.id).update(used_at=before("sandboxes", 1))
    SandboxRecord.objects.filter(id=new.id).update(used_at=before("sandboxes", -1))

    tried = remove_old("--dry-run")
    assert SandboxRecord.objects.count() == 2
    done = remove_old()

    assert "would remove Old one" in tried and "removed Old one" in done
    assert "New one" not in done
    assert list(SandboxRecord.objects.values_list("name", flat=True)) == ["New one"]
    assert not TapeLine.objects.exists() and not checkpoints.get_backend().read(old.id)


def test_old_moments_are_deleted():
    for owner, minutes in (("a", 1), ("b", -1)):
        moment = Moment.objects.create(
            owner=owner, sandbox="0" * 32, name="Mine", spec={}, lines=[], at=0, release="", digest="",
            changes=0, shown=b"", prints=b"",
        )  # fmt: skip
        Moment.objects.filter(id=moment.id).update(created_at=before("moments", minutes))

    assert "removed Mine at 0.0 s of a" in remove_old("--only", "moments")
    assert [each.owner for each in Moment.objects.all()] == ["b"]


def test_old_class_data_is_deleted(room, choice_lesson):
    for number, minutes in enumerate((1, -1)):
        owner = f"{number:032x}"
        classes.join(owner=owner, code=room.join_code, nickname=f"L{number}")
        progress.open_lesson(owner=owner, lesson=choice_lesson)
        action = LearnerAction.objects.create(learner_id=owner, lesson="0.1", kind="act")
        session = ClassSession.objects.create(classroom=room, ended_at=timezone.now())
        LearnerAction.objects.filter(pk=action.pk).update(done_at=before("actions", minutes))
        ClassSession.objects.filter(pk=session.pk).update(ended_at=before("sessions", minutes))
        Membership.objects.filter(learner=owner).update(
            joined_at=before("memberships", 2), last_visited_at=LONG_AGO
        )
        LessonProgress.objects.filter(learner=owner).update(progressed_at=before("memberships", minutes))

    tried, done = remove_old("--dry-run"), remove_old()

    assert tried.replace("would remove", "removed").replace("nothing was removed", "gone") == done
    assert LearnerAction.objects.get().learner_id == f"{1:032x}"
    assert ClassSession.objects.count() == 1
    assert Membership.objects.get().nickname == "L1"
    assert Learner.objects.count() == 2, "the dry run did not name who was in the class then"
    remove_old()
    assert Learner.objects.get().pk == f"{1:032x}", "who is in no class any more goes with the next run"


def test_old_events_of_active_class_are_listed_by_class(room, instructor):
    owner = "a" * 32
    member = classes.join(owner=owner, code=room.join_code, nickname="Amara")
    copy = store.create(
        owner=replays.owner_of(instructor), kind=SandboxRecord.HELP, name="Copy", spec=ClusterSpec()
    )
    member.exam_replays.create(by=instructor, source=copy.id, at=0, sandbox=copy.id)
    member.hands.create(lowered_at=timezone.now())
    member.hands.create()
    for minutes in (1, -1):
        offer = Offer.objects.create(classroom=room, kind="hint", message="Look at the leases.")
        note = Note.objects.create(classroom=room, text="asks about leases")
        Offer.objects.filter(pk=offer.pk).update(created_at=before("sessions", minutes))
        Note.objects.filter(pk=note.pk).update(written_at=before("notes", minutes))
    Hand.objects.update(raised_at=before("sessions", 1))
    ExamReplay.objects.update(created_at=before("sessions", 1))

    output = remove_old()

    assert f"sessions: removed 2 hands of {room}" in output and f"removed 1 offer of {room}" in output
    assert f"notes: removed 1 note of {room}" in output
    assert not Hand.objects.exists() and Offer.objects.count() == Note.objects.count() == 1
    assert not SandboxRecord.objects.exists(), "nobody may open the copy any more"


@pytest.mark.parametrize("reason", ["deadline", "extension", "grading", "visits"])
def test_nothing_of_a_running_term_expires(settings, room, reason):
    settings.KEPT_DAYS = dict.fromkeys(site.KEPT_DAYS, 1)
    made: dict[type[models.Model], models.Model] = {Classroom: room}
    kept = [Membership, Extension, LearnerAction, QuizAnswer, ClassSession, Hand, Note, SandboxRecord]
    for model in kept:
        old_row(model, made)
    Classroom.objects.update(created_at=LONG_AGO)
    SandboxRecord.objects.update(kind=SandboxRecord.LESSON)
    soon, lately = timezone.now() + timedelta(days=9), timezone.now() - timedelta(days=9)
    room.assignments.update(due_at={"deadline": soon, "grading": lately, "extension": LONG_AGO}.get(reason))
    Extension.objects.update(due_at=soon if reason == "extension" else None)
    Membership.objects.update(last_visited_at=lately if reason == "visits" else None)

    remove_old()
    assert [model for model in kept if not model._default_manager.exists()] == []

    room.assignments.update(due_at=LONG_AGO)
    Extension.objects.update(due_at=None)
    remove_old()
    remove_old()
    assert [model for model in kept if model._default_manager.exists()] == []


def test_active_and_new_classes_are_kept(room, other_room, choice_lesson):
    owner = "a" * 32
    classes.join(owner=owner, code=room.join_code, nickname="Amara")
    progress.open_lesson(owner=owner, lesson=choice_lesson)
    Membership.objects.update(joined_at=before("classes", 1), last_visited_at=LONG_AGO)
    Classroom.objects.update(created_at=before("classes", 1))
    Classroom.objects.create(name="New", join_code="NEW")

    remove_old("--only", "classes")

    assert {each.name for each in Classroom.objects.all()} == {room.name, "New"}


def test_unused_accounts_are_deleted_unless_needed(settings, room, instructor):
    settings.KEPT_DAYS = {**site.KEPT_DAYS, "accounts": 30}
    for name in ("gone", "learns", "signed_in", users.DEMO_INSTRUCTOR):
        User.objects.create_user(name)
    User.objects.create_superuser("operator")
    Learner.objects.create(id="a" * 32, user=User.objects.get(username="learns"))
    store.create(owner="a" * 32, kind=SandboxRecord.OWN, name="Mine", spec=ClusterSpec())
    Learner.objects.create(id="b" * 32, user=User.objects.get(username="gone"))
    User.objects.update(date_joined=before("accounts", 1))
    User.objects.filter(username="signed_in").update(last_login=timezone.now())

    remove_old("--only", "accounts")

    assert {user.username for user in User.objects.all()} == {
        *("learns", "signed_in", "operator"),
        *(users.DEMO_INSTRUCTOR, instructor.username),
    }
    assert Learner.objects.get().pk == "a" * 32


def test_session_without_end_is_deleted(room, other_room):
    for where, minutes in ((room, 1), (other_room, -1)):
        session = ClassSession.objects.create(classroom=where)
        ClassSession.objects.filter(pk=session.pk).update(started_at=before("sessions", minutes))

    remove_old("--only", "sessions")

    assert ClassSession.objects.get().classroom == other_room


def test_old_sign_ins_and_expired_sessions_are_deleted():
    for name, minutes in (("old", 1), ("new", -1)):
        where = {"username": name, "ip_address": "203.0.113.9"}
        tried = AccessAttempt.objects.create(**where, failures_since_start=1)
        for row in (tried, AccessLog.objects.create(**where)):
            type(row).objects.filter(pk=row.pk).update(attempt_time=before("sign_ins", minutes))
        Session.objects.create(session_key=name, expire_date=timezone.now() - timedelta(minutes=minutes))

    output = remove_old("--only", "sign_ins")

    assert "removed old from 203.0.113.9" in output and "1 sessions of browsers" in output
    for model in (AccessAttempt, AccessLog):
        assert [row.username for row in model.objects.all()] == ["new"], model
    assert [row.session_key for row in Session.objects.all()] == ["new"]


def test_accounts_and_what_they_learned_stay(choice_lesson):
    user = User.objects.create_user("kim")
    Learner.objects.create(id="a" * 32, user=user)
    Learner.objects.update(created_at=before("learners", 10))

    remove_old()

    assert Learner.objects.count() == 1


def test_learner_with_recent_sandbox_is_kept():
    for owner, rule in (("a" * 32, "learners"), ("b" * 32, "sandboxes")):
        Learner.objects.create(id=owner)
        record = store.create(owner=owner, kind=SandboxRecord.OWN, name="Mine", spec=ClusterSpec())
        SandboxRecord.objects.filter(id=record.id).update(used_at=before(rule, 1))
    Learner.objects.update(created_at=before("learners", 1))

    remove_old("--only", "learners")

    assert [learner.pk for learner in Learner.objects.all()] == ["b" * 32]


def test_zero_days_keeps_forever(settings):
    settings.KEPT_DAYS = {**site.KEPT_DAYS, "learners": 0}
    Learner.objects.create(id="a" * 32)
    Learner.objects.update(created_at=timezone.now() - timedelta(days=5000))

    assert "learners: kept for ever" in remove_old("--only", "learners")
    assert Learner.objects.exists()


@pytest.mark.parametrize("has_account", [False, True])
def test_practice_counts_as_activity(has_account):
    user = User.objects.create(username="nora", date_joined=LONG_AGO) if has_account else None
    attempts = Learner.objects.create(id="a" * 32, user=user).exercise_attempts
    Learner.objects.update(created_at=LONG_AGO)
    expired = retention.old_accounts if has_account else retention.old_learners
    yesterday = timezone.now() - timedelta(days=1)

    attempts.create(exercise="x", variant=0)
    assert not list(expired(yesterday))
    attempts.update(started_at=LONG_AGO)
    assert list(expired(yesterday))
    attempts.update(solved_at=timezone.now())
    assert not list(expired(yesterday))


def test_idle_visitors_are_deleted(choice_lesson):
    """Six visitors opened the lesson's cluster. Only the first one may be deleted."""
    owners = ["looked", "acted", "member", "answered", "in a tour", "just now"]
    records = {
        owner: sandboxes.get_or_create_for_lesson(owner, choice_lesson.number, "x", {}) for owner in owners
    }
    for owner in owners:
        progress.open_lesson(owner=owner, lesson=choice_lesson)
    store.append(records["acted"].id, store.load(records["acted"].id).branches["A"], 1, "kubectl get pods")
    room = Classroom.objects.create(name="Networks", join_code="REU2MHD8")
    Membership.objects.create(classroom=room, learner_id="member", nickname="Amara")
    QuizAnswer.objects.create(learner_id="answered", quiz="x", is_right=True, answered_at=LONG_AGO)
    LessonProgress.objects.filter(learner="in a tour").update(blocks={"tour": {"step": 5, "is_done": False}})
    LessonProgress.objects.update(progressed_at=LONG_AGO)
    SandboxRecord.objects.exclude(owner="just now").update(used_at=LONG_AGO)

    remove_idle_visitors()

    assert set(SandboxRecord.objects.values_list("owner", flat=True)) == {"acted", "member", "just now"}
    assert set(Learner.objects.values_list("pk", flat=True)) == set(owners) - {"looked"}


def test_surplus_visitors_are_deleted_from_all_tables(monkeypatch):
    """Whatever table a visitor can fill: those of clusters, links and progress."""
    made: dict[type[models.Model], models.Model] = {}
    rules = [rule for rule in RULES if rule.name in ("sandboxes", "moments", "actions", "learners")]
    tables = [model for rule in rules for model in rule.tables]
    for model in tables:
        old_row(model, made)
    assert not Membership.objects.exists()
    monkeypatch.setattr(retention, "VISITORS_MAX", 0)

    remove_surplus_visitors()

    assert [model for model in tables if model._default_manager.exists()] == []


@pytest.mark.parametrize(
    "limit, kept", [(3, {"early", "late", "quiet"}), (2, {"early", "late"}), (1, {"late"})]
)
def test_visitors_who_did_least_and_were_away_longest_are_deleted_first(limit, kept, monkeypatch):
    """Each gave one command, except "quiet"."""
    members = ["member", "account"]
    for index, owner in enumerate([*members, "early", "late", "quiet"]):
        record = sandboxes.get_or_create_for_lesson(owner, "1.1", "x", {})
        if owner != "quiet":
            store.append(record.id, store.load(record.id).branches["A"], 1, "kubectl get services")
        SandboxRecord.objects.filter(pk=record.pk).update(used_at=LONG_AGO + timedelta(days=index))
    room = Classroom.objects.create(name="Networks", join_code="REU2MHD8")
    Membership.objects.create(classroom=room, learner=Learner.objects.create(pk="member"), nickname="Amara")
    Learner.objects.create(pk="account", user=User.objects.create(username="nora"))
    monkeypatch.setattr(retention, "VISITORS_MAX", limit)

    remove_surplus_visitors()

    assert set(SandboxRecord.objects.values_list("owner", flat=True)) == {*members, *kept}


def test_largest_tapes_make_room_and_progress_stays(choice_lesson, monkeypatch):
    progress.open_lesson(owner="early", lesson=choice_lesson)
    for owner, lesson, length in (
        ("early", "small", 20),
        ("early", "large", 9_000),
        ("late", "larger", 10_000),
    ):
        record = sandboxes.get_or_create_for_lesson(owner, lesson, "x", {})
        store.append(record.id, store.load(record.id).branches["A"], 1, "x" * length)
    store.create(owner="late", kind=SandboxRecord.OWN, name="x", spec=ClusterSpec(past=("x" * 9_000,)))
    SandboxRecord.objects.filter(owner="early").update(used_at=LONG_AGO)
    monkeypatch.setattr(retention, "VISITORS_BYTES_MAX", 5_000)

    remove_surplus_visitors()

    assert list(SandboxRecord.objects.values_list("lesson", flat=True)) == ["small"]
    assert LessonProgress.objects.filter(learner="early").exists()


def test_only_latest_failed_sign_ins_are_kept(monkeypatch):
    monkeypatch.setattr(retention, "FAILED_SIGN_INS_MAX", 2)
    for name in ("first", "second", "third"):
        AccessAttempt.objects.create(username=name, failures_since_start=1)

    remove_surplus_failures()
    remove_surplus_failures()

    assert set(AccessAttempt.objects.values_list("username", flat=True)) == {"second", "third"}


def test_surplus_links_are_the_oldest_of_those_who_did_least(choice_lesson, monkeypatch):
    """However small they are, they would use up the number of links that the server stores."""
    monkeypatch.setattr(retention, "VISITORS_LINKS_MAX", 2)
    progress.open_lesson(owner="learner", lesson=choice_lesson)
    for owner in ("learner", "second", "third", "script", "script"):
        empty = {"shown": b"", "prints": b"", "lines": [], "spec": {}, "at": 0, "changes": 0}
        Moment.objects.create(owner=owner, sandbox=UUID(int=0), size=0, **empty)

    remove_surplus_visitors()

    assert set(Moment.objects.values_list("owner", flat=True)) == {"learner", "third"}
