"""What a learner's class bar shows.

Each slot of the bar is a template in templates/courses/class_bar/ that gets the ClassBarState as `bar`.
Empty slots are hidden. At most one slot asks for something at a time: `ClassBarState.asks` is its name.
"""

from dataclasses import dataclass
from functools import cache

from django.http import HttpRequest
from django.template.loader import render_to_string
from django.utils import timezone
from django.utils.functional import SimpleLazyObject
from django.utils.translation import gettext as _

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.classroom import roster
from courses.classroom.class_bar.class_state import OFFER_ORDER, STATES, ClassState
from courses.classroom.help.offers import filter_received
from courses.classroom.predictions.distribution import Distribution
from courses.limits import OFFERS_READ_MAX
from courses.models import (
    ClassFault,
    Classroom,
    ClassSession,
    FaultOutcome,
    Hand,
    Learner,
    Lecture,
    Membership,
    Offer,
    OfferAnswer,
    OfferKind,
)
from k8sarch.database.prepared import Prepared
from k8sarch.sandbox.web.identity import known_owner

SLOTS = ("offer", "message", "lesson", "fault", "hand")
"""The parts of the bar, the most important first. The page shows as many as fit into one line."""

MEMBERSHIPS = Prepared(lambda owner: Membership.objects.filter(learner=owner).order_by("-joined_at")[:20])
REMOVED_FROM = Prepared(lambda owner: Learner.objects.filter(pk=owner).values_list("removed_from"))


@dataclass(frozen=True, slots=True)
class QuestionState:
    """A question that the member answered, or that is revealed. `chosen` is the member's answer or "".
    `distribution` is None before the reveal.
    """

    offer: Offer
    chosen: str
    distribution: Distribution | None


@dataclass(frozen=True, slots=True)
class ClassBarState:
    """The class bar of one member.

    `page_lesson`: the number of the lesson on this page, or "". `offer`: the offer that is shown, or None;
    `waiting` is the number of others. `question`: the latest question, once it is answered or revealed.
    `followed_offer`: the latest offer that the member followed and whose sentence is not closed. `outcome`
    is the member's part in the latest `class_fault`. `lesson` and `lecture` are None unless the member takes
    part in the live class.
    """

    membership: Membership
    classroom: Classroom
    lesson: Lesson | None
    page_lesson: str
    hand: Hand | None
    offer: Offer | None
    waiting: int
    question: QuestionState | None
    followed_offer: Offer | None
    lecture: Lecture | None
    class_fault: ClassFault | None
    outcome: FaultOutcome | None

    @property
    def live_url(self) -> str:
        """The page on which the class is, or ""."""
        return self.lecture.url if self.lecture else self.lesson.url if self.lesson else ""

    @property
    def held_before(self) -> int | None:
        """The step that the learner may not begin on this page, or None."""
        return self.classroom.held_before if self.is_here else None

    @property
    def is_here(self) -> bool:
        """Whether this page is the class's lesson."""
        return self.lesson is not None and self.lesson.number == self.page_lesson

    @property
    def offer_text(self) -> str:
        """The offer in a sentence: the instructor's own, or where it leads."""
        if self.offer is None or self.offer.message:
            return self.offer.message if self.offer else ""
        lesson = catalogue.current().numbered(self.offer.content.get("lesson", ""))
        return f"{lesson.number} {lesson.title}" if lesson else _("A moment of a cluster.")

    @property
    def before_fault(self) -> str:
        """The URL of the member's own cluster just before the class fault, or ""."""
        if self.lesson is None or self.outcome is None:
            return ""
        return f"{self.lesson.url}?at={self.outcome.at - 1}&branch={self.outcome.branch}"

    @property
    def asks(self) -> str:
        """The slot that asks for an answer now, or ""."""
        return "" if self.offer is None else "offer"

    def has(self, slot: str) -> bool:
        """Whether the slot has anything to show."""
        match slot:
            case "offer":
                return self.asks == "offer" or self.question is not None
            case "message":
                return self.followed_offer is not None
            case "fault":
                return self.outcome is not None
            case "lesson":
                return self.lesson is not None
        return self.hand is not None


def membership_of(owner: str | None) -> Membership | None:
    """The membership that the class bar shows: in the class whose exam the learner is writing, in the class
    that is being taught now, or else the latest."""
    memberships = MEMBERSHIPS.objects(owner=owner) if owner else []
    memberships = [each for each in memberships if each.last_visited_at] or memberships
    if len(memberships) < 2:
        return memberships[0] if memberships else None
    class_ids = [membership.classroom_id for membership in memberships]
    writing = Classroom.objects.filter(
        pk__in=class_ids,
        assignments__exam__sittings__learner=owner,
        assignments__exam__sittings__ends_at__gt=timezone.now(),
    )
    sessions = ClassSession.objects.filter(ended_at=None, classroom__in=class_ids)
    running = set(writing.values_list("pk", flat=True)) or set(sessions.values_list("classroom", flat=True))
    return next((each for each in memberships if each.classroom_id in running), memberships[0])


def class_bar_of(owner: str | None, page_lesson: str = "", since: int | None = None) -> ClassBarState | None:
    """The class bar of this browser, or None without a class. It is current, or at least as new as notice
    number `since`.
    """
    membership = membership_of(owner)
    if membership is None:
        return None
    state = STATES.of(membership.classroom_id, since)
    if state is None:
        return None
    pending, question, followed = select_offers(membership, state)
    is_live = state.classroom.is_live_for(membership)
    return ClassBarState(
        membership=membership,
        classroom=state.classroom,
        lesson=state.lesson if is_live else None,
        page_lesson=page_lesson,
        hand=state.hands.get(membership.pk),
        offer=pending[0] if pending else None,
        waiting=max(len(pending) - 1, 0),
        question=question,
        followed_offer=followed,
        lecture=state.lecture if is_live else None,
        class_fault=state.class_fault,
        outcome=state.outcomes.get(membership.pk),
    )


def select_offers(
    membership: Membership, state: ClassState
) -> tuple[list[Offer], QuestionState | None, Offer | None]:
    """The open offers for this member in display order, personal ones first; the latest question once it
    is settled; and the latest offer whose sentence stays visible.
    """
    is_live = state.classroom.is_live_for(membership)
    visible = filter_received(state.offers, membership, is_live=is_live)[:OFFERS_READ_MAX]
    if not visible:
        return [], None, None
    answers = {
        answer.offer_id: answer
        for answer in OfferAnswer.objects.filter(
            membership=membership, offer__in=[each.pk for each in visible]
        )
    }
    pending = [
        offer
        for offer in visible
        if offer.pk not in answers and not (offer.kind == OfferKind.QUESTION and offer.revealed_at)
    ]
    question = next((offer for offer in visible if offer.kind == OfferKind.QUESTION), None)
    settled = question is not None and question not in pending
    taken = {offer_id for offer_id, answer in answers.items() if answer.answer == OfferAnswer.TAKEN}
    followed = (offer for offer in visible if offer.pk in taken and offer.is_link)
    return (
        sorted(
            pending, key=lambda each: (each.membership_id is None, OFFER_ORDER.index(OfferKind(each.kind)))
        ),
        question_state(question, answers.get(question.pk), state)
        if question is not None and settled
        else None,
        next((offer for offer in followed if offer.message), None),
    )


def question_state(question: Offer, answer: OfferAnswer | None, state: ClassState) -> QuestionState | None:
    """A question that is answered or revealed, as this member sees it; None if the member declined it."""
    if answer is not None and answer.answer == OfferAnswer.DECLINED:
        return None
    chosen = "" if answer is None or answer.choice is None else question.content["choices"][answer.choice]
    return QuestionState(question, chosen, state.answered.get(question.pk))


def parts_of(bar: ClassBarState | None, request: HttpRequest | None = None) -> dict[str, str]:
    """The HTML of every slot, by name. All are empty if `bar` is None."""
    return {name: part_of(name, bar, request) for name in SLOTS}


def part_of(name: str, bar: ClassBarState | None, request: HttpRequest | None = None) -> str:
    if bar is None or not bar.has(name):
        return empty_part(name)
    html = render_to_string(f"courses/class_bar/_{name}.html", {"bar": bar}, request).strip()
    return render_to_string("courses/class_bar/_part.html", {"name": name, "inside": html, "asks": bar.asks})


@cache
def empty_part(name: str) -> str:
    return render_to_string("courses/class_bar/_part.html", {"name": name, "inside": "", "asks": ""})


def removed_from(owner: str | None) -> str:
    """The class from which an instructor removed this browser's learner, or ""."""
    return next((name for (name,) in REMOVED_FROM.rows(owner=owner)), "") if owner else ""


def removal_notice(owner: str | None) -> str:
    """Render the notice that an instructor removed this learner."""
    return render_to_string("courses/class_bar/_removed.html", {"removed_from": removed_from(owner)})


def class_bar(request: HttpRequest) -> dict[str, object]:
    """Context processor: `class_bar`, which is None without a class and on instructors' pages, and
    `removed_from`.
    """
    return {
        "class_bar": SimpleLazyObject(lambda: _request_class_bar(request)),
        "removed_from": SimpleLazyObject(lambda: _request_removed_from(request)),
    }


def _request_removed_from(request: HttpRequest) -> str:
    return removed_from(known_owner(request.session)) if hasattr(request, "session") else ""


def _request_class_bar(request: HttpRequest) -> ClassBarState | None:
    if request.path.startswith("/teach/") or not hasattr(request, "session"):
        return None
    state = class_bar_of(known_owner(request.session), lesson_number_of(request))
    if state is not None and not getattr(request, "is_read_only", False):
        roster.record_visit(state.membership)
    return state


def lesson_number_of(request: HttpRequest) -> str:
    """The number of the lesson to which this URL belongs, or ""."""
    kwargs = request.resolver_match.kwargs if request.resolver_match else {}
    found = catalogue.current().find(str(kwargs.get("module", "")), str(kwargs.get("slug", "")))
    return found[1].number if found else ""
