"""The pages of certificates."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from courses.classroom.access import Role, class_view
from courses.classroom.public_urls import reachable_url
from courses.errors import Refused
from courses.gradebook import certificates
from courses.gradebook.certificate_forms import CertificateForm, HolderForm
from courses.models import Classroom, MarkKind
from courses.qr import qr_svg
from k8sarch.sandbox.web.identity import known_owner, owner_of
from k8sarch.site.htmx import HtmxRequest


@require_POST
@class_view(role=Role.LEAD)
def revoke_certificate(request: HtmxRequest, classroom: Classroom) -> HttpResponse:
    """Only the lead of the class can revoke a certificate."""
    form = CertificateForm(request.POST)
    if form.is_valid():
        certificates.revoke(classroom=classroom, certificate_id=form.cleaned_data["certificate"])
        messages.success(request, _("The certificate is revoked. Its page now says so."))
    return redirect("courses:gradebook", class_id=classroom.pk)


@never_cache
@require_safe
def my_certificates(request: HtmxRequest) -> HttpResponse:
    return _certificates_page(request)


def _certificates_page(request: HtmxRequest, invalid_form: HolderForm | None = None) -> HttpResponse:
    owner = owner_of(request.session)
    standings = [
        (standing, _holder_form(standing, invalid_form), _token(standing))
        for standing in certificates.standings_of(owner)
    ]
    shown_ids = {standing.certificate.pk for standing, _form, _token in standings if standing.certificate}
    context = {
        "standings": standings,
        "others": [
            (certificate, certificates.token_of(certificate))
            for certificate in certificates.of_owner(owner)
            if certificate.pk not in shown_ids
        ],
    }
    return render(
        request, "courses/gradebook/certificates.html", context, status=400 if invalid_form else 200
    )


def _holder_form(standing: certificates.Standing, invalid_form: HolderForm | None) -> HolderForm:
    """An empty form for this class, or the one that was refused."""
    class_id = standing.membership.classroom_id
    if invalid_form is not None and invalid_form.data.get("classroom") == str(class_id):
        return invalid_form
    return HolderForm(initial={"classroom": class_id}, auto_id=f"holder-{class_id}-%s")


def _token(standing: certificates.Standing) -> str:
    return certificates.token_of(standing.certificate) if standing.certificate else ""


@require_POST
def request_certificate(request: HtmxRequest) -> HttpResponse:
    """Issue a certificate to the learner, with the name that the learner chose."""
    form = HolderForm(request.POST)
    if not form.is_valid():
        return _certificates_page(request, form)
    try:
        issued = certificates.issue(
            owner=owner_of(request.session),
            classroom_id=form.cleaned_data["classroom"],
            holder=form.cleaned_data["holder"],
        )
    except Refused as refusal:
        messages.error(request, str(refusal))
        return redirect("courses:certificates")
    return redirect("courses:certificate", token=certificates.token_of(issued))


@require_POST
def delete_certificate(request: HtmxRequest) -> HttpResponse:
    form = CertificateForm(request.POST)
    if form.is_valid():
        certificates.delete(owner=owner_of(request.session), certificate_id=form.cleaned_data["certificate"])
        messages.success(request, _("The certificate is deleted. Its link no longer works."))
    return redirect("courses:certificates")


@never_cache
@require_safe
def certificate(request: HtmxRequest, token: str) -> HttpResponse:
    """The public page of a certificate. A revoked one says so and shows nothing more."""
    issued = certificates.find(token)
    if issued is None:
        return render(request, "courses/gradebook/certificate_unknown.html", status=404)
    url = reachable_url(request, reverse("courses:certificate", kwargs={"token": token}))
    context = {
        "certificate": issued,
        "marks": MarkKind.choices,
        "address": url,
        "qr": qr_svg(url),
        "is_own": issued.learner_id == known_owner(request.session),
    }
    status = 410 if issued.revoked_at else 200
    return render(request, "courses/gradebook/certificate.html", context, status=status)
