"""What a learner sends to the class: a raised hand, and answers to offers.

The response is the new class bar, or without JavaScript the page that the form was on.
"""

from django.contrib import messages
from django.http import Http404, HttpResponse, HttpResponseRedirect
from django.shortcuts import redirect, render
from django.utils.http import url_has_allowed_host_and_scheme
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST
from django_htmx.http import HttpResponseClientRedirect

from courses.classroom import classes
from courses.classroom.class_bar.forms import AnswerForm, HandForm
from courses.classroom.class_bar.state import class_bar_of, membership_of, parts_of
from courses.classroom.help import hands, offers
from courses.classroom.help.offer_targets import offer_url
from courses.errors import Refused
from courses.models import Membership
from k8sarch.sandbox.web.identity import known_owner
from k8sarch.site.htmx import HtmxRequest


def own_membership_or_404(request: HtmxRequest) -> Membership:
    membership = membership_of(known_owner(request.session))
    if membership is None:
        raise Http404(_("You are not in a class. Join one with its code."))
    return membership


@require_POST
def raise_hand(request: HtmxRequest) -> HttpResponse:
    membership = own_membership_or_404(request)
    form = HandForm(request.POST)
    if not form.is_valid():
        return class_bar_response(request, _("Your question can have at most 200 printable characters."))
    try:
        hands.raise_hand(membership=membership, **form.cleaned_data)
    except Refused as refusal:
        return class_bar_response(request, str(refusal))
    return class_bar_response(request)


@require_POST
def lower_hand(request: HtmxRequest) -> HttpResponse:
    hands.lower(membership=own_membership_or_404(request))
    return class_bar_response(request)


@require_POST
def answer_offer(request: HtmxRequest, offer_id: int) -> HttpResponse:
    """Follow an offer, answer a question, or decline."""
    membership = own_membership_or_404(request)
    offer = offers.offer_to(membership, offer_id)
    if offer is None:
        raise Http404(_("This message from your instructor does not exist."))
    form = AnswerForm(request.POST)
    if not form.is_valid():
        return class_bar_response(request, _("Choose one answer first."))
    try:
        if form.cleaned_data["do"] == AnswerForm.CHOOSE:
            offers.choose(offer=offer, membership=membership, choice=form.cleaned_data["choice"])
        elif form.cleaned_data["do"] == AnswerForm.PUT_AWAY:
            offers.dismiss(offer=offer, membership=membership)
        else:
            url = offer_url(offer)
            offers.accept(offer=offer, membership=membership)
            if url:
                return redirect_to(request, url)
    except Refused as refusal:
        return class_bar_response(request, str(refusal))
    return class_bar_response(request)


@require_POST
def close_removal(request: HtmxRequest) -> HttpResponse:
    """Close the notice that an instructor removed this browser's learner."""
    owner = known_owner(request.session)
    if owner is not None:
        classes.close_removal(owner=owner)
    return HttpResponse() if request.htmx else redirect_back(request)


def class_bar_response(request: HtmxRequest, refusal: str = "") -> HttpResponse:
    """The new class bar, with the reason if an action was refused."""
    if not request.htmx:
        if refusal:
            messages.error(request, refusal)
        return redirect_back(request)
    bar = class_bar_of(known_owner(request.session), str(request.POST.get("page_lesson", ""))[:8])
    context = {"parts": parts_of(bar, request), "refusal": refusal, "class_bar": bar}
    return render(request, "courses/class_bar/_answer.html", context)


def redirect_to(request: HtmxRequest, url: str) -> HttpResponse:
    """Redirect, with or without htmx."""
    return HttpResponseClientRedirect(url) if request.htmx else redirect(url)


def redirect_back(request: HtmxRequest) -> HttpResponse:
    """Redirect to the page of this site that the form was on."""
    referer = request.headers.get("Referer", "")
    is_ours = url_has_allowed_host_and_scheme(referer, {request.get_host()}, request.is_secure())
    # redirect() would treat a value such as "x" as a view name.
    return HttpResponseRedirect(referer) if is_ours else redirect("courses:lessons")
