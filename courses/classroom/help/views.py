"""An instructor helps: copy a learner's cluster, and send forks, pointers, messages and questions."""

from urllib.parse import quote, urlencode
from uuid import UUID

from asgiref.sync import sync_to_async
from django.contrib import messages
from django.contrib.auth.models import User
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from courses import catalogue
from courses.classroom.access import Role, class_view, member_or_404
from courses.classroom.controls import clean, console_url, control, instructor_of
from courses.classroom.help import copies, hands, offers
from courses.classroom.help.forms import MessageForm, MomentForm, NoteForm, PointerForm, QuestionForm
from courses.errors import Refused
from courses.formats import in_seconds
from courses.models import ClassExam, Classroom, Hand, Help, Membership
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.api import CannotSend, JobError, Position
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.web.identity import owner_of
from k8sarch.sandbox.web.moment_views import playing
from k8sarch.site.htmx import HtmxRequest


def own_help_or_404(request: HtmxRequest, classroom: Classroom, help_id: int) -> Help:
    copy = copies.helps_of(request.user).filter(pk=help_id, membership__classroom=classroom).first()
    if copy is None:
        raise Http404(_("There is no such moment of this class, or another instructor opened it."))
    return copy


@require_POST
@class_view(role=Role.ASSISTANT)
async def help_open(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    """Copy a learner's cluster at the raised hand, at a given moment, or now."""
    user = await request.auser()
    assert isinstance(user, User), "class_view lets nobody else in"
    membership, source, position, refusal = await sync_to_async(requested_moment)(request, classroom)
    reference = await sync_to_async(hand_reference)(request, membership)
    if source is None or position is None:
        messages.error(request, refusal)
        return redirect(console_url(classroom, membership))
    existing = await sync_to_async(copies.find_copy)(
        by=user, membership=membership, sandbox=source, position=position
    )
    if existing is not None:
        return redirect(copy_url(existing, reference))

    def on_created(sandbox_id: UUID) -> str:
        created = copies.open_copy(
            by=user, membership=membership, source=source, position=position, sandbox=sandbox_id
        )
        return copy_url(created, reference)

    record = await sync_to_async(sandboxes.load_record)(source)
    try:
        job = await sandboxes.copy_at(
            source=source,
            position=position,
            owner=copies.owner_of(user),
            browser=await sync_to_async(owner_of)(request.session),
            name=record.name if record else "",  # permalinks made there show it
            on_created=on_created,
        )
    except JobError as error:
        refusal = str(error)
    else:
        if not job.is_done:
            return redirect("courses:help_playing", class_id=classroom.pk, play_id=job.id)
        if job.result:
            return redirect(job.result.url)
        refusal = job.error
    messages.error(request, refusal)
    return redirect(console_url(classroom, membership))


def hand_reference(request: HtmxRequest, membership: Membership) -> str:
    """What the raised hand refers to, or ""."""
    form = MomentForm(request.POST)
    hand_id = form.cleaned_data["hand"] if form.is_valid() else None
    hand = Hand.objects.filter(membership=membership, pk=hand_id or 0).first()
    return hand.of if hand is not None else ""


async def help_playing(request: HtmxRequest, class_id: int, play_id: UUID) -> HttpResponse:
    """Show the progress of a copy. The URL names the class, so that it reaches the process that copies."""
    return await playing(request, play_id)


def copy_url(copy: Help, of: str = "") -> str:
    """The page of a copy, with `of` selected."""
    kwargs = {"class_id": copy.membership.classroom_id, "help_id": copy.pk}
    return reverse("courses:help", kwargs=kwargs) + (f"#see={quote(of)}" if of else "")


def requested_moment(
    request: HtmxRequest, classroom: Classroom
) -> tuple[Membership, UUID | None, Position | None, str]:
    """The learner, the sandbox and the position from the form. If there is none, the last item says why."""
    form = MomentForm(request.POST)
    if not form.is_valid():
        raise Http404(_("There is no such moment in this class."))
    data = form.cleaned_data
    membership = member_or_404(classroom, data["membership"])
    try:
        if data["sandbox"] is not None:
            copies.check_sandbox(membership, data["sandbox"])
            return membership, data["sandbox"], form.position(), ""
        hand = Hand.objects.filter(membership=membership, pk=data["hand"]).first()
        source, position = copies.find_moment(membership, hand)
        copies.check_sandbox(membership, source)
        return membership, source, position, ""
    except Refused as refusal:
        return membership, None, None, str(refusal)


@never_cache
@require_safe
@class_view(role=Role.ASSISTANT)
def help_page(request: HtmxRequest, classroom: Classroom, help_id: int) -> HttpResponse:
    """The copy: read-only, or writable once it is a fork."""
    copy = own_help_or_404(request, classroom, help_id)
    record = sandboxes.load_record(copy.sandbox) if copy.sandbox else None
    context = {
        "help": copy,
        "membership": copy.membership,
        "classroom": classroom,
        "lesson": catalogue.current().numbered(load_lesson_number(copy)),
        "sandbox": record,
        "socket": f"/ws/sandboxes/{copy.sandbox}/",
        "hand": Hand.objects.filter(membership=copy.membership, lowered_at=None).first(),
    }
    return render(request, "courses/help/page.html", context)


def load_lesson_number(copy: Help) -> str:
    """The number of the lesson whose cluster was copied, or ""."""
    source = sandboxes.load_record(copy.source)
    return source.lesson if source is not None else ""


@require_POST
@class_view(role=Role.ASSISTANT)
def help_fork(request: HtmxRequest, classroom: Classroom, help_id: int) -> HttpResponse:
    """Make the copy writable."""
    copy = own_help_or_404(request, classroom, help_id)
    copies.make_fork(help=copy)
    return redirect("courses:help", class_id=classroom.pk, help_id=help_id)


@require_POST
@class_view(role=Role.ASSISTANT)
async def help_send(request: HtmxRequest, classroom: Classroom, help_id: int) -> HttpResponse:
    """Send the fork back as a branch of the learner's own cluster, with a note. If that fails, the note stays
    in the form.
    """
    copy = await sync_to_async(own_help_or_404)(request, classroom, help_id)
    form = NoteForm(request.POST)
    if not form.is_valid():
        messages.error(request, _("A message can have at most 500 characters. Nothing was sent."))
    elif not copy.is_fork or copy.sandbox is None:
        messages.error(request, _("This copy is not a fork yet. Nothing was sent."))
    elif await send_fork(request, copy, form.cleaned_data["message"]):
        return redirect("courses:help", class_id=classroom.pk, help_id=help_id)
    url = reverse("courses:help", kwargs={"class_id": classroom.pk, "help_id": help_id})
    return redirect(f"{url}?{urlencode({'message': request.POST.get('message', '')})}")


async def send_fork(request: HtmxRequest, copy: Help, message: str) -> bool:
    """Send the fork and show a message about the result. Returns whether it was sent."""
    assert copy.sandbox is not None, "a copy that is gone cannot be sent"
    at = in_seconds(copy.at)
    try:
        sent = await sandboxes.send_branch(
            copy=copy.sandbox,
            source=copy.source,
            position=copies.position_of(copy),
            name=_("From your instructor, at %(at)s") % {"at": at},
        )
    except (CannotSend, RequestError) as error:
        messages.error(request, str(error))
        return False
    await sync_to_async(copies.offer_fork)(help=copy, sent=sent, message=message)
    values = {"nickname": copy.membership.nickname, "branch": sent.branch, "at": in_seconds(sent.at)}
    if sent.sandbox == copy.source:
        result = _(
            "Sent: %(nickname)s has it as branch %(branch)s, which begins at %(at)s. Their own "
            "branch does not change."
        )
    else:
        result = _("Sent: %(nickname)s has it as a sandbox of their own, which begins at %(at)s.")
    messages.success(request, result % values)
    return True


@require_POST
@class_view(role=Role.ASSISTANT)
def help_point(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    """From a copy, point a learner to a moment in their own cluster."""
    membership, sandbox, position, refusal = requested_moment(request, classroom)
    form = PointerForm(request.POST)
    is_valid = form.is_valid()
    copy = own_help_or_404(request, classroom, form.cleaned_data.get("help", 0))
    try:
        if position is None or not is_valid:
            raise Refused(refusal or _("A message can have at most 500 characters. Nothing was sent."))
        attachment = {"sandbox": str(sandbox), "attempt": position.attempt, "branch": position.branch}
        # Later instants exist only in the copy.
        attachment |= {"at": min(position.at, copy.at), "of": form.cleaned_data["of"]}
        offers.send_message(
            classroom=classroom,
            by=instructor_of(request),
            message=form.cleaned_data["message"],
            attachment=attachment,
            to=membership,
        )
    except Refused as error:
        messages.error(request, str(error))
    else:
        messages.success(request, _("Sent. It opens that moment in the learner's own cluster."))
    return redirect("courses:help", class_id=classroom.pk, help_id=copy.pk)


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
