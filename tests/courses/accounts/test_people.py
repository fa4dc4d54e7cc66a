"""Accounts, the instructors of a class, merging on sign-in, and export and deletion of personal data."""

import re
from datetime import timedelta
from io import StringIO

import pytest
from django.contrib.auth.models import User
from django.core import mail
from django.core.management import CommandError, call_command
from django.test import Client
from django.utils import timezone

from courses.accounts import merging, own_data
from courses.accounts.relations import related_rows
from courses.accounts.roster_forms import NewAccountForm
from courses.classroom import classes, team
from courses.errors import Refused
from courses.exams import replays
from courses.identity import users
from courses.learning import progress
from courses.limits import INSTRUCTORS_MAX, PASSWORD_MAILS_MAX
from courses.models import (
    ChainAttempt,
    Classroom,
    ExamReplay,
    Hand,
    Learner,
    LearnerAction,
    LessonProgress,
    Mark,
    Membership,
    Note,
    Prediction,
    QuizAnswer,
)
from k8sarch.cluster import ClusterSpec
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.models import Moment, SandboxRecord
from k8sarch.sandbox.storage import store
from tests.courses.conftest import PASSWORD

pytestmark = pytest.mark.django_db
SPEC = {"control_planes": 1, "workers": 2}


def run_command(*arguments: str) -> str:
    out = StringIO()
    call_command(*arguments, stdout=out)
    return out.getvalue()


def sign_in(client: Client, name: str, password: str = PASSWORD) -> object:
    return client.post("/sign-in/", {"username": name, "password": password})


@pytest.fixture
def kim(db) -> User:
    return User.objects.create_user("kim", email="kim@school.example", password=PASSWORD)


# Accounts


def test_add_person_creates_account_and_password_link():
    output = run_command(
        "add_person",
        "nora",
        "--email",
        "nora@school.example",
        "--instructor",
        "--address",
        "https://k.example/",
    )
    link = re.search(r"https://k\.example(/password/new/\S+)", output)[1]
    client = Client()
    page = client.get(link, follow=True)

    chosen = client.post(
        page.redirect_chain[-1][0],
        {"new_password1": "seven green nodes", "new_password2": "seven green nodes"},
    )
    user = User.objects.get(username="nora")

    assert chosen["Location"] == "/sign-in/"
    assert user.check_password("seven green nodes") and user.has_perm(users.CREATE_CLASSES)
    assert "no longer works" in Client().get(link, follow=True).content.decode()
    assert sign_in(Client(), "nora", "seven green nodes")["Location"] == "/teach/"


def test_add_person_changes_existing_account_on_request(kim):
    output = run_command("add_person", "kim", "--instructor", "--existing")

    assert "Account kim: can create classes." in output
    assert User.objects.get().email == "kim@school.example" and User.objects.get().check_password(PASSWORD)


@pytest.mark.parametrize("arguments", [["kim"], ["KIM"], ["KIM", "--existing"]])
def test_add_person_grants_nothing_to_whoever_took_the_name(kim, arguments):
    with pytest.raises(CommandError, match="--existing"):
        run_command("add_person", *arguments, "--instructor", "--email", "other@school.example")

    assert User.objects.get().email == "kim@school.example"
    assert not User.objects.get().has_perm(users.CREATE_CLASSES)


def test_invited_person_cannot_take_a_name_of_single_sign_on():
    form = NewAccountForm({"username": "nora@school", "password1": PASSWORD, "password2": PASSWORD})

    assert form.errors == {"username": ["Choose a name without @."]}


def test_password_link_uses_public_url(settings):
    settings.PUBLIC_ADDRESS = "https://school.example"

    assert "at https://school.example/password/new/" in run_command("add_person", "nora")
    with pytest.raises(CommandError, match="not a full address"):
        run_command("add_person", "otto", "--address", "school.example")
    assert not User.objects.filter(username="otto").exists()


def test_invalid_user_name_is_refused():
    with pytest.raises(CommandError):
        run_command("add_person", "two words")


def test_learner_account_cannot_create_class(kim):
    client = Client()

    assert sign_in(client, "kim")["Location"] == "/lessons/"
    assert client.get("/teach/classes/new/").status_code == 403
    assert "New class" not in client.get("/teach/").content.decode()


def test_password_reset_does_not_reveal_accounts(kim):
    known = Client().post("/password/forgotten/", {"email": "KIM@school.example"})
    unknown = Client().post("/password/forgotten/", {"email": "nobody@school.example"})

    token = re.compile(rb'value="\w{64}"')
    assert token.sub(b"", known.content) == token.sub(b"", unknown.content)
    assert [message.to for message in mail.outbox] == [["kim@school.example"]]
    link = re.search(r"http://testserver(/password/new/\S+)", mail.outbox[0].body)[1]
    assert "kim" in Client().get(link, follow=True).content.decode()


def test_password_reset_mails_are_limited(kim):
    for _number in range(PASSWORD_MAILS_MAX + 2):
        Client().post("/password/forgotten/", {"email": "kim@school.example"})

    assert len(mail.outbox) == PASSWORD_MAILS_MAX


def test_password_change_signs_out_other_browsers(kim):
    here, there = Client(), Client()
    sign_in(here, "kim"), sign_in(there, "kim")

    here.post(
        "/password/",
        {
            "old_password": PASSWORD,
            "new_password1": "seven green nodes",
            "new_password2": "seven green nodes",
        },
    )

    assert here.get("/password/").status_code == 200
    assert there.get("/password/").status_code == 302


# Who teaches


def test_instructors_per_class_are_limited(room):
    for number in range(INSTRUCTORS_MAX - 1):
        team.set_role(classroom=room, user=User.objects.create_user(f"t{number}"), is_assistant=True)

    with pytest.raises(Refused, match=str(INSTRUCTORS_MAX)):
        team.set_role(classroom=room, user=User.objects.create_user("late"), is_assistant=False)


def test_lead_can_leave_after_handing_over(room, instructor, signed_in, kim):
    room.instructors.add(kim)
    gone = {"user": instructor.pk}
    signed_in.post(f"/teach/classes/{room.pk}/people/remove/", gone)
    assert room.instructors.filter(pk=instructor.pk).exists(), "who leads does not just go"

    signed_in.post(f"/teach/classes/{room.pk}/people/hand-over/", {"user": kim.pk})
    signed_in.post(f"/teach/classes/{room.pk}/people/remove/", gone)

    assert Classroom.objects.get().lead == kim
    assert list(room.instructors.all()) == [kim]


def test_only_an_instructor_can_become_lead(room, signed_in, kim):
    signed_in.post(f"/teach/classes/{room.pk}/people/hand-over/", {"user": kim.pk})

    assert Classroom.objects.get().lead.username == "ines"


def test_every_instructor_leads_when_lead_is_deleted(room, instructor, kim):
    room.instructors.add(kim)
    instructor.delete()

    assert Classroom.objects.get().is_led_by(kim)


def test_deleting_class_keeps_progress(room, signed_in, join, choice_lesson):
    client = join(room, "Amara")
    client.post("/lessons/first/one-choice/predict/", {"choice": "The pods move."})

    assert signed_in.post(f"/teach/classes/{room.pk}/end/", {}).status_code == 400
    signed_in.post(f"/teach/classes/{room.pk}/end/", {"is_sure": "on"})

    assert not Classroom.objects.exists()
    assert Prediction.objects.count() == 1


def test_deleting_class_deletes_simulated_learners(room, signed_in, join):
    join(room, "Amara")
    join(room, "Ada (rehearsal)")
    room.memberships.filter(nickname="Ada (rehearsal)").update(is_rehearsal=True)

    signed_in.post(f"/teach/classes/{room.pk}/end/", {"is_sure": "on"})

    assert [learner.nickname for learner in Learner.objects.all()] == ["Amara"]


# Joining


def test_joining_closes_after_its_period(room, signed_in, join):
    signed_in.post(f"/teach/classes/{room.pk}/joining/", {"is_open": "on", "hours": 2})
    join(room, "Amara")
    Classroom.objects.update(closes_at=timezone.now() - timedelta(seconds=1))

    assert Client().post("/join/", {"code": room.join_code, "nickname": "Birk"}).status_code == 400
    assert room.memberships.count() == 1


# Signing in


def test_sign_in_merges_browser_progress_into_account(room, kim, join, choice_lesson):
    client = join(room, "Amara")
    client.post("/lessons/first/one-choice/predict/", {"choice": "The pods move."})
    sandboxes.get_or_create_for_lesson(client.session["owner"], choice_lesson.number, "x", SPEC)
    sign_in(client, "kim")

    elsewhere = Client()
    elsewhere.get("/sandboxes/")
    sign_in(elsewhere, "kim")

    learner = Learner.objects.get(user=kim)
    assert client.session["owner"] == elsewhere.session["owner"] == learner.pk
    assert learner.predictions.count() == 1 and learner.memberships.get().nickname == "Amara"
    assert SandboxRecord.objects.get(kind=SandboxRecord.LESSON).owner == learner.pk


def test_merge_keeps_better_result(room, kim, join, choice_lesson):
    quiz = choice_lesson.quizzes[0]
    right = next(index for index, choice in enumerate(quiz.choices) if choice.is_right)
    wrong = next(index for index, choice in enumerate(quiz.choices) if not choice.is_right)
    account, browser = "a" * 32, "b" * 32
    Learner.objects.create(id=account, user=kim)
    progress.answer_quiz(owner=account, lesson=choice_lesson, quiz=quiz, choice=wrong)
    progress.commit_prediction(owner=browser, lesson=choice_lesson, choice="The pods move.")
    progress.answer_quiz(owner=browser, lesson=choice_lesson, quiz=quiz, choice=right)
    progress.commit_prediction(owner=account, lesson=choice_lesson, choice="Nothing happens.")
    LessonProgress.objects.update(active_seconds=30)

    assert merging.merge_on_sign_in(browser=browser, user=kim) == account

    assert QuizAnswer.objects.get().is_right and QuizAnswer.objects.get().learner_id == account
    assert Prediction.objects.get().choice == "The pods move.", "the first one counts"
    assert LessonProgress.objects.get().active_seconds == 60
    assert Mark.objects.filter(learner_id=account, kind="predicted").count() == 1
    assert not Learner.objects.filter(id=browser).exists()


def test_merge_adds_results_that_account_lacks(room, kim, choice_lesson):
    account, browser = "a" * 32, "b" * 32
    Learner.objects.create(id=account, user=kim)
    progress.open_lesson(owner=account, lesson=choice_lesson)
    progress.commit_prediction(owner=browser, lesson=choice_lesson, choice="The pods move.")
    finished = timezone.now()
    LessonProgress.objects.filter(learner=browser).update(finished_at=finished)
    step = LessonProgress.objects.get(learner=browser).step

    merging.merge_on_sign_in(browser=browser, user=kim)

    together = LessonProgress.objects.get()
    assert (together.step, together.finished_at) == (step, finished)
    assert step > 0, "the account alone stood at the first step"
    assert LearnerAction.objects.get().learner_id == account


def test_merge_prefers_used_cluster_and_keeps_both(kim, choice_lesson):
    account, browser = "a" * 32, "b" * 32
    Learner.objects.create(id=account, user=kim)
    old = sandboxes.get_or_create_for_lesson(account, choice_lesson.number, "Old", SPEC)
    new = sandboxes.get_or_create_for_lesson(browser, choice_lesson.number, "New", SPEC)
    for record in (old, new):
        store.append(record.id, store.load(record.id).branches["A"], 1, "fault power_off machine=worker-1")
    home = store.get_or_create(owner=account, kind=SandboxRecord.HOME, name="Shop", spec=ClusterSpec(seed=7))
    store.get_or_create(owner=browser, kind=SandboxRecord.HOME, name="Shop", spec=ClusterSpec(seed=7))

    merging.merge_on_sign_in(browser=browser, user=kim)

    kept = {record.id: record.kind for record in SandboxRecord.objects.filter(owner=account)}
    assert kept[new.id] == SandboxRecord.LESSON and kept[old.id] == SandboxRecord.OWN
    assert list(kept.values()).count(SandboxRecord.HOME) == 1 and len(kept) == 3
    assert home.id in kept or SandboxRecord.objects.filter(owner=account, kind=SandboxRecord.HOME).exists()
    assert not SandboxRecord.objects.filter(owner=browser).exists()


def test_merge_combines_memberships_of_same_class(room, kim):
    account, browser = "a" * 32, "b" * 32
    first = classes.join(owner=account, code=room.join_code, nickname="Kim")
    second = classes.join(owner=browser, code=room.join_code, nickname="Kim on the phone")
    Learner.objects.filter(id=account).update(user=kim)
    Hand.objects.create(membership=second)
    Note.objects.create(classroom=room, membership=second, text="asks about leases")

    merging.merge_on_sign_in(browser=browser, user=kim)

    assert Membership.objects.get() == first
    assert Hand.objects.get().membership == first and Note.objects.get().membership == first


def test_sign_in_does_not_merge_learner_of_other_account(kim, instructor):
    Learner.objects.create(id="a" * 32, user=instructor)

    assert merging.merge_on_sign_in(browser="a" * 32, user=kim) != "a" * 32
    assert Learner.objects.get(id="a" * 32).user == instructor


def test_browser_is_anonymous_after_sign_out(kim):
    client = Client()
    sign_in(client, "kim")
    owner = client.session["owner"]
    client.post("/sign-out/")
    client.get("/join/")

    assert client.session.get("owner") != owner


# One's own data


def everything(room, join, choice_lesson) -> tuple[Client, Membership]:
    """A learner with rows in many tables."""
    client = join(room, "Amara")
    owner = client.session["owner"]
    client.post("/lessons/first/one-choice/predict/", {"choice": "The pods move."})
    sandbox = sandboxes.get_or_create_for_lesson(owner, choice_lesson.number, "One choice", SPEC)
    store.append(
        sandbox.id, store.load(sandbox.id).branches["A"], 1_000_000, "fault power_off machine=worker-1"
    )
    membership = room.memberships.get()
    Note.objects.create(classroom=room, membership=membership, text="asks about leases")
    Moment.objects.create(
        owner=owner, sandbox=sandbox.id, name="A moment", spec={}, lines=[], at=0, release="", digest="",
        changes=0, shown=b"", prints=b"",
    )  # fmt: skip
    return client, membership


def test_export_contains_all_related_rows(room, join, choice_lesson):
    client, membership = everything(room, join, choice_lesson)
    lecture = room.lectures.create(session=room.sessions.create(), lesson="0.1")
    lecture.attendances.create(membership=membership)

    response = client.get("/me/export/")
    exported = response.json()

    assert "attachment" in response["Content-Disposition"]
    assert exported["lessons"]["predictions"][0]["choice"] == "The pods move."
    assert exported["classes"][0]["notes"][0]["text"] == "asks about leases"
    assert "fault power_off machine=worker-1" in exported["sandboxes"][0]["branches"][0]["tape"]
    assert [each["name"] for each in exported["moments"]] == ["A moment"]
    assert [row["lecture"] for row in exported["classes"][0]["attendances"]] == [str(lecture)]
    learner_tables = {
        str(model._meta.verbose_name_plural) for model, _name, _rows in related_rows(membership.learner)
    }
    exam_tables = {"submissions", "exam answers", "device uses"}
    assert (learner_tables - {"memberships"}) | exam_tables == exported["lessons"].keys()
    assert len(list(related_rows(membership))) >= 8, (
        "hands, offers, answers, class_faults, exam_replays, notes, events"
    )


def test_export_names_the_groups_of_a_tutor(room, instructor, signed_in):
    room.tutors.create(user=instructor, group="Lab A")

    account = signed_in.get("/me/export/").json()["account"]

    assert account["tutors"] == [{"class": room.name, "group": "Lab A"}]


def test_the_export_holds_nothing_of_others(room, join, choice_lesson):
    everything(room, join, choice_lesson)
    client = join(room, "Birk")

    text = client.get("/me/export/").content.decode()

    assert "Birk" in text and "Amara" not in text and "leases" not in text


def test_deletion_needs_confirmation_and_removes_everything(room, instructor, join, choice_lesson):
    client, membership = everything(room, join, choice_lesson)
    copy = store.create(owner="i" * 32, kind=SandboxRecord.HELP, name="Copy", spec=ClusterSpec())
    ExamReplay.objects.create(membership=membership, by=instructor, source=copy.id, at=0, sandbox=copy.id)
    assert client.post("/me/remove/").status_code == 400 and Learner.objects.exists()

    client.post("/me/remove/", {"is_sure": "on"})

    for model in (Learner, Membership, Prediction, Note, ExamReplay, SandboxRecord, Moment):
        assert not model.objects.exists(), model
    assert "owner" not in client.session


def test_account_is_deleted_with_its_data(kim):
    client = Client()
    sign_in(client, "kim")
    store.create(owner=replays.owner_of(kim), kind=SandboxRecord.HELP, name="Copy", spec=ClusterSpec())
    client.post("/me/remove/", {"is_sure": "on"})

    assert not User.objects.filter(username="kim").exists()
    assert not SandboxRecord.objects.exists(), "replays of exams"


def test_lead_must_hand_over_before_deleting_account(room, signed_in, instructor):
    signed_in.post("/me/remove/", {"is_sure": "on"})

    assert User.objects.filter(pk=instructor.pk).exists()
    assert "Hand it over or delete it first" in own_data.deletion_refusal(instructor)


def test_other_instructor_can_delete_account_while_lead_exists(room, instructor, kim):
    room.instructors.add(kim)
    assert own_data.deletion_refusal(kim) == ""

    instructor.delete()

    assert "You lead a class" in own_data.deletion_refusal(kim)


def test_deleting_instructor_deletes_their_replays(room, kim, join):
    join(room, "Amara")
    room.instructors.add(kim)
    copy = store.create(owner=replays.owner_of(kim), kind=SandboxRecord.HELP, name="Copy", spec=ClusterSpec())
    ExamReplay.objects.create(
        membership=room.memberships.get(),
        by=kim,
        source=copy.id,
        at=0,
        sandbox=copy.id,
    )

    own_data.remove(owner="", user=kim)

    assert not SandboxRecord.objects.exists()


def test_export_does_not_reveal_unsolved_cards(room, join, choice_lesson):
    client, membership = everything(room, join, choice_lesson)
    cards = [{"message": "Yes.", "moment": {"at": 0, "after": 0}, "place": 0, "needs": []}]
    ChainAttempt.objects.create(learner=membership.learner, lesson=choice_lesson.number, cards=cards)

    (open_one,) = client.get("/me/export/").json()["lessons"]["chain attempts"]
    ChainAttempt.objects.update(is_right=True, order=[0], tries=1)
    (solved,) = client.get("/me/export/").json()["lessons"]["chain attempts"]

    assert open_one["tries"] == 0 and "cards" not in open_one
    assert solved["cards"] == cards
