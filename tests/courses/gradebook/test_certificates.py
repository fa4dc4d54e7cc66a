"""Certificates: how they are earned, requested, verified by a signed link, and revoked."""

import pytest
from django.test import Client
from django.utils import timezone

from courses.classroom import classes
from courses.errors import Refused
from courses.gradebook import certificates
from courses.learning import progress
from courses.models import Assignment, Certificate, Learner, Mastery

pytestmark = pytest.mark.django_db


def owner_of(client: Client) -> str:
    return client.session["owner"]


def complete_lesson(owner: str, lesson, predicts: bool = True) -> None:
    if predicts:
        progress.commit_prediction(owner=owner, lesson=lesson, choice="The pods move.")
    progress.pass_task(owner=owner, lesson=lesson, task="cut-it")
    quiz = lesson.quizzes[0]
    right = next(index for index, choice in enumerate(quiz.choices) if choice.is_right)
    progress.answer_quiz(owner=owner, lesson=lesson, quiz=quiz, choice=right)


@pytest.fixture
def amara(room, join, choice_lesson):
    client = join(room, "Amara")
    Assignment.objects.create(classroom=room, lesson=choice_lesson.number)
    return client


def request_certificate(client: Client, room, holder: str = "Amara Okafor"):
    return client.post("/certificates/ask/", {"classroom": room.pk, "holder": holder})


def test_all_marks_earn_verifiable_certificate(room, amara, choice_lesson):
    complete_lesson(owner_of(amara), choice_lesson)

    response = request_certificate(amara, room)

    assert response.status_code == 302
    page = Client().get(response["Location"])
    text = page.content.decode()
    assert page.status_code == 200
    assert "This certificate is valid" in text
    assert "Amara Okafor" in text and "Monday course" in text and "One choice" in text and "ines" in text
    assert f"http://testserver{response['Location']}" in text
    assert "<svg" in text.split("certificate-qr")[1]


def test_requesting_again_returns_same_certificate(room, amara, choice_lesson):
    complete_lesson(owner_of(amara), choice_lesson)

    assert (
        request_certificate(amara, room)["Location"]
        == request_certificate(amara, room, "Somebody Else")["Location"]
    )
    assert Certificate.objects.get().holder == "Amara Okafor"


def test_missing_marks_are_listed(room, amara, choice_lesson):
    progress.commit_prediction(owner=owner_of(amara), lesson=choice_lesson, choice="The pods move.")

    request_certificate(amara, room)

    page = amara.get("/certificates/").content.decode()
    assert not Certificate.objects.exists()
    assert "missing: experiment checked, explained" in page
    assert "Name on the certificate" not in page


def test_mastery_replaces_only_closed_prediction(room, amara, choice_lesson):
    owner = owner_of(amara)
    progress.record_act(owner=owner, lesson=choice_lesson)
    Mastery.objects.create(
        learner=Learner.objects.get(pk=owner), lesson=choice_lesson.number, seed=101, passed_at=timezone.now()
    )
    with pytest.raises(Refused):
        certificates.issue(owner=owner, classroom_id=room.pk, holder="Amara")
    complete_lesson(owner, choice_lesson, predicts=False)

    certificates.issue(owner=owner, classroom_id=room.pk, holder="Amara")

    [lesson] = Certificate.objects.get().content["lessons"]
    assert (lesson["marks"], lesson["mastered"]) == (["checked", "explained"], True)


def test_a_closed_prediction_alone_is_not_enough(room, amara, choice_lesson):
    owner = owner_of(amara)
    progress.record_act(owner=owner, lesson=choice_lesson)
    complete_lesson(owner, choice_lesson, predicts=False)

    with pytest.raises(Refused):
        certificates.issue(owner=owner, classroom_id=room.pk, holder="Amara")
    assert "pass the experiment again in a different cluster" in amara.get("/certificates/").content.decode()


def test_class_without_assignments_issues_no_certificate(room, join, choice_lesson):
    client = join(room, "Amara")
    complete_lesson(owner_of(client), choice_lesson)

    request_certificate(client, room)

    assert not Certificate.objects.exists()


def test_non_member_gets_no_certificate(other_room, amara, choice_lesson):
    Assignment.objects.create(classroom=other_room, lesson=choice_lesson.number)
    complete_lesson(owner_of(amara), choice_lesson)

    request_certificate(amara, other_room)

    assert not Certificate.objects.exists()


@pytest.mark.parametrize("holder", ["", "x" * 61, "\u202eevil", "...", "a\x00b"])
def test_a_name_that_cannot_be_read_is_refused(room, amara, choice_lesson, holder):
    complete_lesson(owner_of(amara), choice_lesson)

    assert request_certificate(amara, room, holder).status_code == 400
    assert not Certificate.objects.exists()


def test_holder_name_is_escaped(room, amara, choice_lesson):
    complete_lesson(owner_of(amara), choice_lesson)

    page = (
        Client()
        .get(request_certificate(amara, room, "<script>alert(1)</script>")["Location"])
        .content.decode()
    )

    assert "<script>alert" not in page
    assert "&lt;script&gt;alert" in page


def test_a_later_assignment_changes_nothing(room, amara, choice_lesson, number_lesson):
    complete_lesson(owner_of(amara), choice_lesson)
    url = request_certificate(amara, room)["Location"]

    Assignment.objects.create(classroom=room, lesson=number_lesson.number)

    assert "This certificate is valid" in Client().get(url).content.decode()


def test_a_changed_link_is_not_valid(room, amara, choice_lesson):
    complete_lesson(owner_of(amara), choice_lesson)
    url = request_certificate(amara, room)["Location"]
    genuine = certificates.token_of(Certificate.objects.get())

    for token in (
        genuine[:-1] + ("A" if genuine[-1] != "A" else "B"),
        genuine.partition(".")[0],
        "a.b",
        "x" * 300,
    ):
        response = Client().get(f"/certificates/{token}/")
        assert response.status_code == 404
        assert "This is not a valid certificate." in response.content.decode()
    assert Client().get(url).status_code == 200


def test_the_lead_revokes_and_the_page_says_so(room, amara, choice_lesson, signed_in):
    complete_lesson(owner_of(amara), choice_lesson)
    url = request_certificate(amara, room)["Location"]
    issued = Certificate.objects.get()

    signed_in.post(f"/teach/classes/{room.pk}/certificates/revoke/", {"certificate": issued.pk})

    page = Client().get(url)
    assert page.status_code == 410
    assert "This certificate is not valid." in page.content.decode()
    assert "Amara Okafor" not in page.content.decode()
    request_certificate(amara, room)
    assert Certificate.objects.count() == 1
    amara.post("/certificates/forget/", {"certificate": issued.pk})
    assert Certificate.objects.count() == 1


def test_only_lead_can_revoke(room, amara, choice_lesson, signed_in, other_instructor):
    complete_lesson(owner_of(amara), choice_lesson)
    request_certificate(amara, room)
    room.instructors.add(other_instructor)
    otto = Client()
    otto.force_login(other_instructor, backend="django.contrib.auth.backends.ModelBackend")

    response = otto.post(
        f"/teach/classes/{room.pk}/certificates/revoke/", {"certificate": Certificate.objects.get().pk}
    )

    assert response.status_code == 403
    assert Certificate.objects.get().revoked_at is None
    page = f"/teach/classes/{room.pk}/gradebook/"
    assert "certificates/revoke/" not in otto.get(page).content.decode()
    assert "certificates/revoke/" in signed_in.get(page).content.decode()


def test_a_certificate_of_another_class_is_not_revoked(
    room, other_room, amara, choice_lesson, other_instructor
):
    complete_lesson(owner_of(amara), choice_lesson)
    request_certificate(amara, room)
    otto = Client()
    otto.force_login(other_instructor, backend="django.contrib.auth.backends.ModelBackend")

    otto.post(
        f"/teach/classes/{other_room.pk}/certificates/revoke/", {"certificate": Certificate.objects.get().pk}
    )

    assert Certificate.objects.get().revoked_at is None


def test_only_holder_can_delete_certificate(room, amara, join, choice_lesson):
    complete_lesson(owner_of(amara), choice_lesson)
    url = request_certificate(amara, room)["Location"]
    issued = Certificate.objects.get()

    join(room, "Birk").post("/certificates/forget/", {"certificate": issued.pk})
    assert Certificate.objects.exists()
    amara.post("/certificates/forget/", {"certificate": issued.pk})

    assert Client().get(url).status_code == 404


def test_certificate_survives_deleted_progress(room, amara, choice_lesson):
    complete_lesson(owner_of(amara), choice_lesson)
    url = request_certificate(amara, room)["Location"]

    Learner.objects.all().delete()
    room.delete()

    assert "One choice" in Client().get(url).content.decode()


def test_certificate_stays_after_leaving_class(room, amara, choice_lesson):
    complete_lesson(owner_of(amara), choice_lesson)
    request_certificate(amara, room)

    classes.leave(owner=owner_of(amara), classroom_id=room.pk)

    assert "From other classes" in amara.get("/certificates/").content.decode()
