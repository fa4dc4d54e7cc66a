"""Offers are optional, are shown one at a time, and hide their answers until the reveal."""

from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone

from courses.classroom import live
from courses.classroom.class_bar.state import class_bar_of, part_of
from courses.classroom.help import offers
from courses.errors import Refused
from courses.limits import OFFER_LIFETIME_SECONDS, OFFERS_PER_HOUR
from courses.models import Membership, Offer, OfferAnswer
from tests.courses.classroom.class_state import control

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def amara(room, join) -> Client:
    return join(room, "Amara")


def member(nickname: str = "Amara") -> Membership:
    return Membership.objects.select_related("classroom").get(nickname=nickname)


def class_bar_state(nickname: str = "Amara"):
    found = class_bar_of(member(nickname).learner_id)
    assert found is not None
    return found


def class_bar_html(nickname: str = "Amara") -> str:
    return part_of("offer", class_bar_state(nickname))


def test_a_message_is_shown_until_it_was_read(room, amara, signed_in):
    control(signed_in, room, "offers/message/", message="Look at <the> lease.")
    assert "Look at &lt;the&gt; lease." in class_bar_html()

    amara.post(f"/class/offers/{Offer.objects.get().pk}/", {"do": "take"})

    assert "lease" not in class_bar_html()


def test_offer_to_one_member_is_hidden_from_others(room, amara, join, signed_in):
    birk = join(room, "Birk")
    control(signed_in, room, "offers/message/", message="For Amara.", to=member().pk)

    assert "For Amara." in class_bar_html()
    assert "For Amara." not in class_bar_html("Birk")
    assert birk.post(f"/class/offers/{Offer.objects.get().pk}/", {"do": "take"}).status_code == 404


def test_an_offer_of_another_class_cannot_be_answered(room, other_room, amara, other_instructor):
    other = offers.send_message(classroom=other_room, by=other_instructor, message="Elsewhere.")

    assert amara.post(f"/class/offers/{other.pk}/", {"do": "take"}).status_code == 404
    assert not OfferAnswer.objects.exists()


def test_question_does_not_reach_another_group(room, amara, instructor, choice_lesson):
    room.memberships.update(group="B")
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=False, group="A")
    question = offers.ask(classroom=room, by=instructor, message="Who leads?", choices=["cp-1", "cp-2"])

    assert "Who leads?" not in class_bar_html()
    assert amara.post(f"/class/offers/{question.pk}/", {"do": "choose", "choice": 0}).status_code == 404


def test_one_offer_is_shown_at_a_time_and_questions_first(room, amara, signed_in):
    control(signed_in, room, "offers/question/", question="Who leads?", choices="cp-1\ncp-2")
    control(signed_in, room, "offers/message/", message="A crown marks it.")

    assert "Who leads?" in class_bar_html()
    assert "crown" not in class_bar_html()
    assert "1 more after this" in class_bar_html()


def test_learners_see_no_distribution_before_reveal(room, amara, join, signed_in):
    birk = join(room, "Birk")
    join(room, "Chidi")
    control(signed_in, room, "offers/question/", question="Who leads?", choices="cp-1\n* cp-2\ncp-3")
    question = Offer.objects.get()
    assert question.content == {"choices": ["cp-1", "cp-2", "cp-3"], "right": 1}
    amara.post(f"/class/offers/{question.pk}/", {"do": "choose", "choice": 0})
    birk.post(f"/class/offers/{question.pk}/", {"do": "choose", "choice": 1})

    assert "You answered: <b>cp-1</b>" in class_bar_html()
    assert "answer-bars" not in class_bar_html()
    offers.reveal(offer=question)

    assert "answer-bars" in class_bar_html()
    assert "right" in class_bar_html()
    assert "You did not answer." in class_bar_html("Chidi")
    birk.post(f"/class/offers/{question.pk}/", {"do": "put_away"})
    assert "Who leads?" not in class_bar_html("Birk")
    assert [bar.count for bar in offers.distribution(question).bars] == [1, 1, 0]


def test_a_question_is_answered_once_and_not_after_the_reveal(room, amara, join, signed_in):
    birk = join(room, "Birk")
    control(signed_in, room, "offers/question/", question="Who leads?", choices="cp-1\ncp-2")
    question = Offer.objects.get()
    amara.post(f"/class/offers/{question.pk}/", {"do": "choose", "choice": 0})
    amara.post(f"/class/offers/{question.pk}/", {"do": "choose", "choice": 1})
    for wrong in ("5", "-1", "two", ""):
        birk.post(f"/class/offers/{question.pk}/", {"do": "choose", "choice": wrong})
    offers.reveal(offer=question)
    birk.post(f"/class/offers/{question.pk}/", {"do": "choose", "choice": 1})

    assert list(OfferAnswer.objects.values_list("choice", flat=True)) == [0]


def test_a_new_question_closes_the_one_before(room, amara, signed_in):
    control(signed_in, room, "offers/question/", question="First?", choices="a\nb")
    control(signed_in, room, "offers/question/", question="Second?", choices="a\nb")

    assert "Second?" in class_bar_html()
    assert "First?" not in class_bar_html()


@pytest.mark.parametrize("choices", ["one", "same\nsame", "a\nb\nc\nd\ne\nf", "*a\n*b", "a\n" + "x" * 201])
def test_a_question_has_two_to_five_different_choices_and_one_right(choices, room, signed_in):
    refusal = control(signed_in, room, "offers/question/", question="Who?", choices=choices)

    assert not Offer.objects.exists()
    assert refusal.startswith("Choices: ")


def test_attachment_is_an_existing_lesson_or_moment(room, amara, signed_in, number_lesson):
    for wrong in ({}, {"lesson": "99.9"}, {"link": "/moments/nothing/"}):
        assert control(signed_in, room, "offers/message/", **wrong)
    assert not Offer.objects.exists()

    control(signed_in, room, "offers/message/", lesson=number_lesson.number)
    led = amara.post(f"/class/offers/{Offer.objects.get().pk}/", {"do": "take"})

    assert led.headers["Location"] == f"/lessons/{number_lesson.module_slug}/{number_lesson.slug}/"


def test_withdrawn_and_expired_offers_are_hidden(room, amara, instructor):
    first = offers.send_message(classroom=room, by=instructor, message="Taken back.")
    offers.withdraw(offer=first)
    old = offers.send_message(classroom=room, by=instructor, message="Old.")
    Offer.objects.filter(pk=old.pk).update(
        created_at=timezone.now() - timedelta(seconds=OFFER_LIFETIME_SECONDS + 1)
    )

    assert "Taken back." not in class_bar_html()
    assert "Old." not in class_bar_html()


def test_offers_are_rate_limited(room, instructor):
    Offer.objects.bulk_create(
        Offer(classroom=room, by=instructor, kind="message", message="x")
        for _number in range(OFFERS_PER_HOUR)
    )

    with pytest.raises(Refused):
        offers.send_message(classroom=room, by=instructor, message="One more.")


def test_the_projector_shows_votes_and_what_is_right_only_after_the_reveal(
    room, amara, instructor, signed_in
):
    question = offers.ask(
        classroom=room, by=instructor, message="Who leads?", choices=["cp-1", "cp-2"], right=1
    )
    amara.post(f"/class/offers/{question.pk}/", {"do": "choose", "choice": 1})
    url = f"/teach/classes/{room.pk}/projector/"

    before = signed_in.get(url).content.decode()
    offers.reveal(offer=question)
    after = signed_in.get(url).content.decode()
    offers.withdraw(offer=question)

    assert "Who leads?" in before
    assert "1 of 1" in before
    assert "cp-1" in before and "cp-2" in before
    assert "bar-drawn" not in before and "is-right" not in before
    assert "bar-drawn" in after and "is-right" in after
    assert "Amara" not in before + after
    assert "Who leads?" not in signed_in.get(url).content.decode()


def test_reply_to_a_hand_comes_first_and_lowers_the_hand(room, amara, signed_in):
    amara.post("/class/hand/", {"message": "Why does it wait?"})
    control(signed_in, room, "offers/question/", question="Who leads?", choices="cp-1\ncp-2")

    control(signed_in, room, "offers/message/", message="Look at the timer.", to=member().pk)

    assert "A reply to your raised hand" in class_bar_html() and "Look at the timer." in class_bar_html()
    assert "Who leads?" not in class_bar_html()
    assert class_bar_state().hand is None
