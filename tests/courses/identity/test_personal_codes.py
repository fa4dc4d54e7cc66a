"""Personal codes, and how an instructor renames, merges and removes learners."""

import pytest
from django.contrib.auth.models import User
from django.test import Client

from courses.accounts import merging
from courses.identity import personal_codes
from courses.learning import progress
from courses.limits import JOIN_TRIES_MAX
from courses.models import Hand, Learner, Mark, Membership, MergedLearner, Prediction, QuizAnswer
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.models import SandboxRecord
from tests.courses.conftest import PASSWORD
from tests.courses.members import (
    PERSONAL_CODE,
    PREDICT,
    member,
    member_url,
    merge,
    nicknames,
    owner,
    read_personal_code,
    restore,
)

pytestmark = pytest.mark.django_db
SPEC = {"control_planes": 1, "workers": 2}


# The personal code


def test_the_code_is_shown_when_joining_and_again_on_two_pages(room, join):
    client = join(room, "Amara")

    first_code = read_personal_code(client, "/lessons/")

    assert first_code == read_personal_code(client, "/join/") == read_personal_code(client, "/me/")
    assert first_code == personal_codes.code_of(owner(client))


def test_code_restores_learner_after_lost_cookie(room, join, choice_lesson):
    before = join(room, "Amara")
    before.post(PREDICT, {"choice": "The pods move."})
    code = read_personal_code(before, "/join/")

    after = Client()
    assert restore(after, code.lower().replace("-", " ")).status_code == 302

    assert nicknames(after) == ["Amara"]
    assert owner(after) == owner(before), "both browsers are Amara now"
    assert Learner.objects.count() == Membership.objects.count() == 1


def test_codes_are_not_stored_and_wrong_ones_are_limited(room, join):
    code = read_personal_code(join(room, "Amara"), "/join/")
    assert not [row for model in (Learner, Membership) for row in model.objects.values() if code in str(row)]
    wrong = code[:-1] + ("A" if code[-1] != "A" else "B")
    client = Client()
    client.get("/join/personal-code/")  # sets the cookie by which a browser's tries are counted

    answers = [restore(client, wrong).status_code for _number in range(JOIN_TRIES_MAX)]

    assert answers == [400] * JOIN_TRIES_MAX
    refused = restore(client, code)
    assert refused.status_code == 429 and int(refused["Retry-After"]) > 0


def test_a_learner_replaces_a_code_that_leaked(room, join):
    client = join(room, "Amara")
    old = read_personal_code(client, "/join/")

    response = client.post("/join/personal-code/new/", follow=True)

    new = read_personal_code(client, "/join/")
    assert new != old and f"Your new personal code is {new}" in response.content.decode()
    assert restore(Client(), old).status_code == 400
    phone = Client()
    restore(phone, new)
    assert nicknames(phone) == nicknames(client) == ["Amara"]


@pytest.mark.parametrize("keeper", ["first", "phone"])
def test_replacing_a_code_ends_the_access_of_all_other_browsers(room, join, keeper):
    browsers = {"first": join(room, "Amara"), "phone": Client(), "thief": Client()}
    for name in ("phone", "thief"):
        restore(browsers[name], read_personal_code(browsers["first"], "/join/"))

    browsers[keeper].post("/join/personal-code/new/")

    assert [name for name, client in browsers.items() if nicknames(client)] == [keeper]


def test_replacing_a_code_ends_the_signed_cookie_of_a_visitor():
    first, phone = Client(), Client()
    first.post(PREDICT, {"choice": "The pods move."})
    restore(phone, read_personal_code(first, "/me/"))

    phone.post("/join/personal-code/new/")

    assert [bool(PERSONAL_CODE.search(each.get("/me/").content.decode())) for each in (first, phone)] == [
        False,
        True,
    ]


def test_the_first_sign_in_ends_the_access_of_browsers_without_the_password(room, join):
    amara, thief = join(room, "Amara"), Client()
    restore(thief, read_personal_code(amara, "/join/"))
    User.objects.create_user("amara", password=PASSWORD)

    amara.post("/sign-in/", {"username": "amara", "password": PASSWORD})

    assert (nicknames(amara), nicknames(thief)) == (["Amara"], [])


def test_browser_without_learner_has_no_code(client):
    assert client.post("/join/personal-code/new/").status_code == 302
    assert not Learner.objects.exists()


@pytest.mark.parametrize(
    "typed", ["", "x", "----", "ABCD-EFGH", "ABCD-EFGH-JKLM-NPQR", "ÄBCD-EFGH-JKLM", "0" * 12]
)
def test_malformed_code_is_refused(room, join, typed):
    join(room, "Amara")

    assert restore(Client(), typed).status_code == 400


def test_browser_progress_is_merged_only_on_request(room, join, choice_lesson):
    code = read_personal_code(join(room, "Amara"), "/join/")
    birk, yaw = join(room, "Birk"), join(room, "Amara 2")
    for client in (birk, yaw):
        client.post(PREDICT, {"choice": "The pods move."})
    was_birk = owner(birk)

    restore(birk, code)
    restore(yaw, code, is_mine="on")

    assert Prediction.objects.filter(learner=was_birk).exists()
    assert Prediction.objects.filter(learner=owner(yaw)).exists()
    assert {member.nickname for member in Membership.objects.all()} == {"Amara", "Birk"}


def test_an_account_has_no_code_and_no_code_opens_it(room, join):
    client = join(room, "Amara")
    code = read_personal_code(client, "/join/")
    Learner.objects.update(user=User.objects.create_user("amara"))

    assert not PERSONAL_CODE.search(client.get("/join/").content.decode())
    assert restore(Client(), code).status_code == 400


def test_code_merges_learner_into_signed_in_account(room, join):
    code = read_personal_code(join(room, "Amara"), "/join/")
    user = User.objects.create_user("amara")
    client = Client()
    client.force_login(user, backend="django.contrib.auth.backends.ModelBackend")
    client.get("/join/")
    session = client.session
    session["owner"] = merging.merge_on_sign_in(browser="a" * 32, user=user)
    session.save()

    restore(client, code)

    assert Membership.objects.get().learner.user == user


def test_learner_can_leave_shared_browser_and_return(room, join):
    client = join(room, "Amara")
    code = read_personal_code(client, "/join/")

    client.post("/sign-out/")
    assert nicknames(client) == []
    restore(client, code)

    assert nicknames(client) == ["Amara"]


# The instructor


def test_instructor_renames_learner_unless_nickname_is_taken(room, signed_in, join):
    join(room, "Amara")
    join(room, "Birk")

    taken = signed_in.post(member_url(room, "Birk", "rename/"), {"nickname": "AMARA"})
    signed_in.post(member_url(room, "Birk", "rename/"), {"nickname": "Birgit"})

    assert taken.status_code == 400 and "already called AMARA" in taken.content.decode()
    assert {each.nickname for each in room.memberships.all()} == {"Amara", "Birgit"}


def test_a_removed_learner_keeps_marks_and_may_come_in_again(room, signed_in, join):
    client = join(room, "Amara")
    client.post(PREDICT, {"choice": "The pods move."})

    assert signed_in.post(member_url(room, "Amara", "remove/")).status_code == 400, "it was not confirmed"
    signed_in.post(member_url(room, "Amara", "remove/"), {"is_sure": "on"})

    assert not room.memberships.exists() and Mark.objects.exists()
    again = client.post("/join/", {"code": room.join_code, "nickname": "Amara"})
    assert again.status_code == 302


def test_an_instructor_replaces_a_code_without_seeing_the_new_one(room, other_room, signed_in, join):
    client, stranger = join(room, "Amara"), join(other_room, "Birk")
    old, other = read_personal_code(client, "/join/"), read_personal_code(stranger, "/join/")

    response = signed_in.post(member_url(room, "Amara", "code/"), follow=True)

    assert "no longer works" in response.content.decode() and not PERSONAL_CODE.search(
        response.content.decode()
    )
    assert restore(Client(), old).status_code == 400
    assert restore(Client(), read_personal_code(client, "/join/")).status_code == 302
    assert signed_in.post(member_url(other_room, "Birk", "code/")).status_code == 404
    assert read_personal_code(stranger, "/join/") == other


def test_an_instructor_ends_the_access_of_browsers_that_entered_the_code(room, signed_in, join):
    before, after, thief = join(room, "Amara"), join(room, "Amara 2"), Client()
    restore(thief, read_personal_code(after, "/join/"))
    merge(signed_in, room, "Amara 2", "Amara")
    assert nicknames(thief) == ["Amara"]

    signed_in.post(member_url(room, "Amara", "code/"))

    assert [nicknames(each) for each in (before, after, thief)] == [["Amara"], ["Amara"], []]


def test_an_instructor_lets_in_a_learner_whom_a_thief_has_locked_out(room, signed_in, join):
    learner, thief = join(room, "Amara"), Client()
    restore(thief, read_personal_code(learner, "/join/"))
    thief.post("/join/personal-code/new/")
    assert nicknames(learner) == []

    learner.post(signed_in.post(member_url(room, "Amara", "link/"), follow=True).context["url"])

    assert [nicknames(each) for each in (learner, thief)] == [["Amara"], []]


def test_an_instructor_never_gets_a_link_that_opens_another_class(room, other_room, signed_in, join):
    learner = join(room, "Amara")
    learner.post("/join/", {"code": other_room.join_code, "nickname": "Amara"})

    page = signed_in.post(member_url(room, "Amara", "link/"), follow=True).content.decode()

    assert "a class that you do not teach" in page and not room.links.exists()


def test_replaced_codes_stay_invalid_after_merge(room, signed_in, join):
    first, second = join(room, "One"), join(room, "Two")
    leaked = read_personal_code(first, "/join/")
    first.post("/join/personal-code/new/")
    of_first, of_second = read_personal_code(first, "/join/"), read_personal_code(second, "/join/")
    merge(signed_in, room, "One", "Two")

    assert restore(Client(), leaked).status_code == 400
    assert restore(Client(), of_first).status_code == 302

    second.post("/join/personal-code/new/")

    assert [restore(Client(), code).status_code for code in (leaked, of_first, of_second)] == [400] * 3
    assert (nicknames(first), nicknames(second)) == ([], ["Two"])


def test_merging_keeps_every_mark_answer_and_prediction_and_both_browsers(
    room, signed_in, join, choice_lesson
):
    """Amara lost her cookie, came back under another nickname, and worked on."""
    before, after = join(room, "Amara"), join(room, "Amara 2")
    quiz = choice_lesson.quizzes[0]
    right = next(index for index, choice in enumerate(quiz.choices) if choice.is_right)
    before.post(PREDICT, {"choice": "The pods move."})
    after.get("/lessons/first/one-choice/")
    after.post(f"/lessons/first/one-choice/answer/{quiz.name}/", {"choice": right})
    progress.pass_task(owner=owner(after), lesson=choice_lesson, task=choice_lesson.task.name)
    sandbox = sandboxes.get_or_create_for_lesson(owner(after), choice_lesson.number, "x", SPEC)
    Hand.objects.create(membership=member(room, "Amara 2"))
    old_code, new_code = read_personal_code(before, "/join/"), read_personal_code(after, "/join/")

    assert merge(signed_in, room, "Amara 2", "Amara").status_code == 302

    amara = room.memberships.get()
    assert amara.nickname == "Amara" and amara.hands.count() == 1
    assert {mark.kind for mark in Mark.objects.filter(learner=amara.learner)} == {
        "predicted", "checked", "explained",
    }  # fmt: skip
    assert Prediction.objects.get().learner == QuizAnswer.objects.get().learner == amara.learner
    assert SandboxRecord.objects.get(id=sandbox.id).owner == amara.learner_id
    assert nicknames(before) == nicknames(after) == ["Amara"]
    for code in (old_code, new_code):
        client = Client()
        restore(client, code)
        assert owner(client) == amara.learner_id


def test_code_works_after_two_merges(room, signed_in, join):
    first, _second, _third = join(room, "One"), join(room, "Two"), join(room, "Three")

    merge(signed_in, room, "One", "Two")
    merge(signed_in, room, "Two", "Three")

    assert nicknames(first) == ["Three"]


def test_merge_is_refused_for_member_of_foreign_class(room, other_room, signed_in, join):
    """Both browsers get what either learner may do: no instructor comes into other classes that way."""
    amara = join(room, "Amara")
    join(room, "Mine")
    amara.post("/join/", {"code": other_room.join_code, "nickname": "Amara"})

    for gone, kept in (("Amara", "Mine"), ("Mine", "Amara")):
        response = merge(signed_in, room, gone, kept)
        assert response.status_code == 400 and "a class that you do not teach" in response.content.decode()

    assert Learner.objects.count() == 2


def test_a_merge_with_an_account_opens_the_account_to_no_other_browser(room, signed_in, join):
    kim, phone = join(room, "Kim"), join(room, "Kim on the phone")
    user = User.objects.create_user("kim")
    Learner.objects.filter(pk=owner(kim)).update(user=user)

    merge(signed_in, room, "Kim", "Kim on the phone")

    kept = room.memberships.get()
    assert (kept.nickname, kept.learner.user) == ("Kim on the phone", user)
    assert nicknames(phone) == []
    assert not MergedLearner.objects.exists()


def test_two_accounts_cannot_be_merged(room, signed_in, join):
    for name in ("kim", "lea"):
        client = join(room, name)
        Learner.objects.filter(pk=owner(client)).update(user=User.objects.create_user(name))

    assert merge(signed_in, room, "kim", "lea").status_code == 400
    assert Learner.objects.count() == 2
