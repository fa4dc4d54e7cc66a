"""The operator's pages for connecting an LMS."""

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.contrib.auth.models import User
from django.core.exceptions import PermissionDenied
from django.db.models import Count, Q
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe
from lti_tool.models import LtiRegistration

from courses.errors import Refused
from courses.identity import links
from courses.lti.platforms import keys
from courses.lti.platforms.forms import DeploymentForm, LinkForm, PlatformForm, RevokeLinkForm, is_in_use
from courses.lti.platforms.registration import public_url, tool_urls
from courses.models import LinkKind, OneTimeLink


def may_connect(user: User) -> bool:
    return user.is_staff and user.has_perm("lti_tool.change_ltiregistration")


def operator_or_403(request: HttpRequest) -> User:
    if not isinstance(request.user, User) or not may_connect(request.user):
        raise PermissionDenied
    return request.user


@never_cache
@require_safe
@login_required
def overview(request: HttpRequest) -> HttpResponse:
    operator_or_403(request)
    return overview_page(request, LinkForm())


def overview_page(request: HttpRequest, form: LinkForm) -> HttpResponse:
    unused_links = links.valid().filter(kind=LinkKind.PLATFORM).order_by("expires_at")
    context = {
        "platforms": LtiRegistration.objects.order_by("name", "pk").annotate(
            classes=Count("deployments__courses", distinct=True),
            inactive=Count("deployments", Q(deployments__is_active=False), distinct=True),
        ),
        "links": [
            (link, public_url(request, "courses:lti_register", links.token_of(link))) for link in unused_links
        ],
        "keys": keys.published(),
        "form": form,
    }
    return render(request, "courses/platforms/overview.html", context, status=400 if form.errors else 200)


@require_POST
@login_required
def change_links(request: HttpRequest) -> HttpResponse:
    operator = operator_or_403(request)
    if (revoke_form := RevokeLinkForm(request.POST)).is_valid():
        OneTimeLink.objects.filter(kind=LinkKind.PLATFORM, pk=revoke_form.cleaned_data["revoke"]).delete()
        messages.success(request, _("The link no longer works."))
    elif (form := LinkForm(request.POST)).is_valid():
        links.create(kind=LinkKind.PLATFORM, made_by=operator, note=form.cleaned_data["note"])
        messages.success(request, _("Send the new link to the administrator of the LMS."))
    else:
        return overview_page(request, form)
    return redirect("courses:platforms")


@require_POST
@login_required
def change_keys(request: HttpRequest) -> HttpResponse:
    operator_or_403(request)
    if "delete" in request.POST:
        keys.delete_older()
        messages.success(request, _("The older keys are deleted."))
    elif "create" in request.POST:
        try:
            keys.create()
        except Refused as refusal:
            messages.error(request, str(refusal))
        else:
            messages.success(request, _("The new key signs all messages from now on."))
    return redirect("courses:platforms")


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@login_required
def edit(request: HttpRequest, platform_id: int | None = None) -> HttpResponse:
    """Add or change an LMS, switch one of its deployments, or delete it."""
    operator_or_403(request)
    platform = None if platform_id is None else get_object_or_404(LtiRegistration, pk=platform_id)
    if platform and "delete" in request.POST:
        return delete(request, platform)
    if platform and (deployment_form := DeploymentForm(request.POST)).is_valid():
        deployments = platform.deployments.filter(deployment_id=deployment_form.cleaned_data["deployment"])
        deployments.update(is_active=deployment_form.cleaned_data["activates"])
        return redirect("courses:platform", platform.pk)
    form = PlatformForm(request.POST or None, instance=platform)
    if form.is_valid():
        messages.success(request, _("%(name)s is saved.") % {"name": form.store().name})
        return redirect("courses:platforms")
    context = {"form": form, "platform": platform, "tool": tool_urls(request)}
    if platform:
        context["deployments"] = platform.deployments.annotate(classes=Count("courses")).order_by("pk")
        context["is_in_use"] = is_in_use(platform)
    return render(request, "courses/platforms/edit.html", context, status=400 if form.errors else 200)


def delete(request: HttpRequest, platform: LtiRegistration) -> HttpResponse:
    if is_in_use(platform):
        messages.error(request, _("A class uses this LMS. Deactivate it instead."))
    else:
        platform.delete()
        messages.success(request, _("%(name)s is deleted.") % {"name": platform.name})
    return redirect("courses:platforms")
