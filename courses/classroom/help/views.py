"""An instructor sends messages and questions, and lowers hands."""

from django.shortcuts import get_object_or_404

from courses.classroom.access import member_or_404
from courses.classroom.controls import clean, control, instructor_of
from courses.classroom.help import hands, offers
from courses.classroom.help.forms import MessageForm, QuestionForm
from courses.models import ClassExam, Classroom
from k8sarch.site.htmx import HtmxRequest


@control
def send_message(request: HtmxRequest, classroom: Classroom) -> None:
    data = clean(MessageForm(request.POST))
    exam = None
    if data["exam"] and not data["to"]:
        exam = get_object_or_404(ClassExam, pk=data["exam"], assignment__classroom=classroom)
    offers.send_message(
        classroom=classroom,
        by=instructor_of(request),
        message=data["message"],
        attachment=data["attachment"],
        to=member_or_404(classroom, data["to"]) if data["to"] else None,
        exam=exam,
    )


@control
def ask_question(request: HtmxRequest, classroom: Classroom) -> None:
    data = clean(QuestionForm(request.POST))
    choices, right = data["choices"]
    offers.ask(
        classroom=classroom, by=instructor_of(request), message=data["question"], choices=choices, right=right
    )


@control
def reveal_offer(request: HtmxRequest, classroom: Classroom, offer_id: int) -> None:
    offers.reveal(offer=get_object_or_404(classroom.offers, pk=offer_id))


@control
def withdraw_offer(request: HtmxRequest, classroom: Classroom, offer_id: int) -> None:
    offers.withdraw(offer=get_object_or_404(classroom.offers, pk=offer_id))


@control
def lower_hand(request: HtmxRequest, classroom: Classroom, member_id: int) -> None:
    hands.lower(membership=member_or_404(classroom, member_id))
