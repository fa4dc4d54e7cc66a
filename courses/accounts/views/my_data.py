"""The page about a visitor's own data: view, download and delete it."""

import orjson
from django.contrib import messages
from django.contrib.auth import logout
from django.contrib.auth.models import User
from django.core.serializers.json import DjangoJSONEncoder
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from courses.accounts import own_data, retention
from courses.accounts.forms import ConfirmForm
from courses.accounts.oidc.identities import connections_of
from courses.errors import Refused
from courses.identity import personal_codes
from courses.learning import reports
from k8sarch.sandbox.web import open_sockets
from k8sarch.sandbox.web.identity import known_owner


@never_cache
@require_safe
def mine(request: HttpRequest) -> HttpResponse:
    return page(request, ConfirmForm())


def page(request: HttpRequest, confirm: ConfirmForm) -> HttpResponse:
    owner = known_owner(request.session) or ""
    context = {
        "memberships": reports.memberships_of(owner),
        "personal_code": personal_codes.personal_code(owner),
        "counts": own_data.count_data(owner),
        "connections": connections_of(request.user) if isinstance(request.user, User) else [],
        "rules": retention.RULES,
        "why_not": own_data.deletion_refusal(request.user, owner),
        "confirm": confirm,
    }
    return render(request, "courses/accounts/mine.html", context, status=400 if confirm.errors else 200)


@never_cache
@require_safe
def export(request: HttpRequest) -> HttpResponse:
    """Download the data as one JSON file."""
    content = own_data.export_data(owner=known_owner(request.session) or "", user=request.user)
    # orjson writes bytes directly. A str that contains an emoji needs four bytes per character.
    options = orjson.OPT_INDENT_2 | orjson.OPT_PASSTHROUGH_DATETIME | orjson.OPT_NON_STR_KEYS
    text = orjson.dumps(content, default=DjangoJSONEncoder().default, option=options)
    response = HttpResponse(text, content_type="application/json")
    response["Content-Disposition"] = f'attachment; filename="k8sarch-{timezone.now():%Y-%m-%d}.json"'
    return response


@require_POST
def remove(request: HttpRequest) -> HttpResponse:
    form = ConfirmForm(request.POST)
    if not form.is_valid():
        return page(request, form)
    old_session_name = open_sockets.session_name(request.session)
    try:
        own_data.remove(owner=known_owner(request.session) or "", user=request.user)
    except Refused as refusal:
        messages.error(request, str(refusal))
        return redirect("courses:mine")
    logout(request)
    open_sockets.end([old_session_name])
    messages.success(
        request, _("Everything stored about you was deleted, and so was the link to this browser.")
    )
    return redirect("courses:home")
