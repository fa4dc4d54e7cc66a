"""The roster, how learners claim their entries, and links that work once."""

import re

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone

from courses.classroom import classes, roster, team
from courses.exams import sittings
from courses.limits import GROUPS_MAX, LEARNERS_MAX
from courses.models import ClassExam, Learner, Membership, OneTimeLink, Prediction
from courses.term.dates import effective
from tests.courses.conftest import PASSWORD
from tests.courses.members import (
    LONG_AGO,
    PREDICT,
    member_url,
    merge,
    nicknames,
    owner,
    people_url,
    read_personal_code,
    restore,
)

pytestmark = pytest.mark.django_db
ROSTER = "Amara Okafor, amara@school.example, 1001, A\nBirk Hansen, birk@school.example, 1002, B"
NEW_ACCOUNT = {"username": "nora", "password1": PASSWORD, "password2": PASSWORD}


@pytest.fixture
def save(room, signed_in):
    return lambda text: signed_in.post(people_url(room, "import/"), {"text": text, "save": ""})


@pytest.fixture
def links(room, signed_in, save) -> list[str]:
    """The personal links of Amara and Birk."""
    save(ROSTER)
    return re.findall(r'http[^"]+', signed_in.post(people_url(room, "links/")).text)


def account(name: str, email: str = "", client: Client | None = None) -> Client:
    User.objects.create_user(name, email, PASSWORD)
    client = client or Client()
    client.post("/sign-in/", {"username": name, "password": PASSWORD})
    return client


def accepted(link: str, **form: str) -> Client:
    client = Client()
    assert client.post(link, form).status_code == 302
    return client


def test_second_import_is_previewed_and_removes_nobody(room, signed_in, save):
    save(ROSTER)

    page = signed_in.post(people_url(room, "import/"), {"text": "Amara Berg, 1001\nYaw, 1003"})
    assert "1 new, 1 changed, 0 unchanged" in page.text and Learner.objects.count() == 2
    save(page.context["text"])

    assert dict(room.memberships.values_list("name", "group")) == {
        "Amara Berg": "A",
        "Birk Hansen": "B",
        "Yaw": "",
    }


@pytest.mark.parametrize(
    ("lines", "reason"),
    [
        (["Yaw, 1003"], "Line 2: This person is already in line 1"),
        (["Amara, birk@school.example, 1001"], "Line 2: birk@school.example is the address of Birk"),
        ([f"Person {n}" for n in range(LEARNERS_MAX)], f"Line {LEARNERS_MAX - 1}: A class has at most"),
        ([f"Person {n}, {2000 + n}, G{n}" for n in range(GROUPS_MAX - 1)], f"make {GROUPS_MAX + 1} groups"),
    ],
)
def test_nothing_is_half_imported(save, lines, reason):
    save(ROSTER)

    assert reason in save("\n".join(["Yaw, 1003", *lines])).text
    assert Membership.objects.count() == Learner.objects.count() == 2


def test_full_roster_is_previewed_and_saved(room, signed_in, save):
    lines = [
        f"Александра Иванова, alexandra.ivanova.{n}@students.school.example, {2000 + n}, Lab {n % GROUPS_MAX}"
        for n in range(LEARNERS_MAX)
    ]

    save(signed_in.post(people_url(room, "import/"), {"text": "\n".join(lines)}).context["text"])

    assert room.memberships.count() == LEARNERS_MAX
    edit = signed_in.post(member_url(room, "Learner 1", "edit/"), {"group": "One more"})
    assert "a class has at most" in edit.text and not room.memberships.filter(group="One more").exists()


def test_link_survives_a_scanner_and_works_once(room, signed_in, links):
    assert Client().get(links[0]).status_code == Client().head(links[0]).status_code == 200
    assert Client(enforce_csrf_checks=True).post(links[0]).status_code == 403
    assert "You already teach this class" in signed_in.post(links[0]).text
    assert links[0] in signed_in.post(people_url(room, "links/")).text, "a second download has the same links"

    assert nicknames(accepted(links[0])) == ["Learner 1"]
    assert Client().post(links[0]).status_code == 404
    absent = signed_in.get(people_url(room), {"show": "absent"}).context["members"]
    assert [each.name for each in absent] == ["Birk Hansen"]
    assert [member.display_name for member in room.live_members] == ["Amara Okafor"]
    assert "Amara" not in signed_in.get(f"/teach/classes/{room.pk}/projector/").text


def test_forged_and_expired_links_change_no_session(room, join, links):
    client = join(room, "Yaw")

    assert client.post(f"{links[0][:-2]}/").status_code == 404
    OneTimeLink.objects.update(expires_at=timezone.now())
    assert "ask its sender for a new one" in client.post(links[0]).text
    assert nicknames(client) == ["Yaw"]


def test_correcting_an_address_ends_the_link(room, signed_in, links):
    edit = member_url(room, "Learner 1", "edit/")

    assert "Birk Hansen has this" in signed_in.post(edit, {"student_number": "1002"}).text
    signed_in.post(edit, {"email": "okafor@school.example"})

    assert [Client().get(link).status_code for link in links] == [404, 200]


@pytest.mark.parametrize("gain", ["account", "class"])
def test_kept_link_opens_nothing_that_the_learner_gains_later(room, other_room, signed_in, join, gain):
    client = join(room, "Yaw")
    link = signed_in.post(member_url(room, "Yaw", "link/"), follow=True).context["url"]
    if gain == "account":
        account("yaw", client=client)
    else:
        client.post("/join/", {"code": other_room.join_code, "nickname": "Yaw"})

    assert Client().post(link).status_code == 404
    assert link not in signed_in.post(member_url(room, "Yaw", "link/"), follow=True).text


@pytest.mark.parametrize("is_mine", [True, False])
def test_earlier_work_is_added_only_on_request(room, join, links, is_mine):
    client = join(room, "Ami")
    client.post(PREDICT, {"choice": "The pods move."})

    client.post(links[0], {"is_mine": "on"} if is_mine else {})

    assert Prediction.objects.filter(learner=owner(client)).exists() == is_mine
    assert room.memberships.get(learner=owner(client)).student_number == "1001"


def test_shared_computer_does_not_merge_two_people(room, links):
    client = accepted(links[0])

    assert "another learner" in client.post(links[1], {"is_mine": "on"}).text
    assert (
        "another learner"
        in restore(client, read_personal_code(accepted(links[1]), "/join/"), is_mine="on").text
    )
    account("yaw", client=client)

    assert room.memberships.filter(learner__user=None).count() == 2


@pytest.mark.parametrize("path", ["/join/", "/join/roster/"])
def test_entry_is_claimed_by_the_address_of_an_account(room, links, path):
    classes.set_open(classroom=room, is_open=False)
    amara, impostor = account("amara", "Amara@School.example"), account("amara@school.example")
    assert "You are on the roster" in amara.get("/join/").text and nicknames(amara) == []

    for client in (impostor, amara):
        client.post(path, {"classroom": room.pk, "code": room.join_code, "nickname": "Amara Okafor"})

    assert (nicknames(impostor), nicknames(amara)) == ([], ["Learner 1"])
    assert Client().get(links[0]).status_code == 404


def test_used_entry_goes_to_no_account_and_no_lms_user(room, links):
    used = owner(accepted(links[0]))
    entries = [
        roster.Entry(email=f"{name}@school.example", learner_id=name[0] * 32) for name in ("amara", "birk")
    ]

    assert "You are on the roster" not in account("amara", "amara@school.example").get("/join/").text
    roster.update(classroom=room, entries=entries)

    assert dict(room.memberships.values_list("student_number", "learner")) == {
        "1001": used,
        "1002": "b" * 32,
        "": "a" * 32,
    }


def test_instructor_matches_a_nickname_with_an_entry(room, signed_in, join, links):
    client = join(room, "Ami")

    merge(signed_in, room, "Ami", "Learner 1")

    assert room.memberships.get(learner=owner(client), nickname="Ami").name == "Amara Okafor"
    assert Client().get(links[0]).status_code == 404


def test_learner_exports_the_entry_but_cannot_erase_their_grades(room, links):
    client = accepted(links[0])

    client.post("/join/leave/", {"classroom": room.pk})
    assert "keeps your grades" in client.post("/me/remove/", {"is_sure": "on"}, follow=True).text

    assert client.get("/me/export/").json()["classes"][0]["student_number"] == "1001"


def test_visit_is_recorded(room, join):
    client = join(room, "Yaw")
    room.memberships.update(last_visited_at=LONG_AGO)

    client.get("/lessons/")

    assert room.memberships.get().last_visited_at > LONG_AGO


def test_class_requires_sign_in(room, signed_in, join, links):
    early, form = join(room, "Early"), {"code": room.join_code, "nickname": "Yaw"}
    signed_in.post(people_url(room, "sign-in/"), {"is_required": "on"})

    assert Client().post("/join/", form).url.startswith("/sign-in/")
    assert Client().post(links[0]).status_code == 400
    assert "now requires an account" in early.get("/lessons/").text
    assignment = room.assignments.create(title="Final")
    exam, dates = ClassExam.objects.create(assignment=assignment), effective(assignment, None)
    assert "requires an account" in sittings.find_refusal(
        exam, Membership.objects.get(nickname="Early"), dates
    )
    account("yaw").post("/join/", form)

    assert nicknames(accepted(links[0], **NEW_ACCOUNT)) == ["Learner 1"]
    assert room.memberships.exclude(learner__user=None).count() == 2


def invite(signed_in, room, kind: str) -> str:
    page = signed_in.post(people_url(room, "add/"), {"note": "ta@school.example", "kind": kind}, follow=True)
    return page.context["invitations"][-1][1]


@pytest.mark.parametrize(("kind", "status"), [("assistant", 403), ("instructor", 200)])
def test_invitation_gives_its_role_and_nothing_else(room, signed_in, kind, status):
    link, other = invite(signed_in, room, kind), invite(signed_in, room, "instructor")
    assert Client().post(link, {**NEW_ACCOUNT, "username": "INES"}).status_code == 400

    client = accepted(link, **NEW_ACCOUNT)

    assert client.get(people_url(room, "import/")).status_code == status
    assert other not in client.get(people_url(room)).text
    assert (
        client.get("/teach/classes/new/").status_code
        == client.post(people_url(room, "add/")).status_code
        == 403
    )
    assert User.objects.get(username="nora").email == ""
    assert account("late").post(link).status_code == 404


def test_links_end_when_withdrawn_or_when_their_maker_leaves(room, instructor, signed_in, links):
    withdrawn = invite(signed_in, room, "instructor")
    signed_in.post(people_url(room, "withdraw/"), {"link": room.links.get(membership=None).pk})
    assert Client().get(withdrawn).status_code == 404
    account("kim").post(invite(signed_in, room, "assistant"))

    team.hand_over(classroom=room, user_id=room.assistants.get().pk)
    team.remove(classroom=room, user_id=instructor.pk)

    assert Client().get(links[0]).status_code == 404 and not room.assistants.exists()
