"""The operators' page, and the table that it fetches each second. Only staff may see them."""

from django.conf import settings
from django.contrib import admin
from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from courses.limits import PROCESSES_LISTED_MAX
from courses.operators import processes
from k8sarch.sharding.models import Process


@never_cache
@require_safe
@login_required
def page(request: HttpRequest) -> HttpResponse:
    return _render_servers(request, "courses/operators/page.html")


@never_cache
@require_safe
@login_required
def state(request: HttpRequest) -> HttpResponse:
    """Any process serves this (courses/shards.py), so the page keeps working when one is dead."""
    return _render_servers(request, "courses/operators/_servers.html")


def _render_servers(request: HttpRequest, template: str) -> HttpResponse:
    """Raises PermissionDenied unless the user is an operator."""
    if not admin.site.has_permission(request):
        raise PermissionDenied
    servers = processes.load_servers() or [processes.describe_this_server(request.get_host())]
    is_truncated = len(servers) == PROCESSES_LISTED_MAX
    context = {
        "servers": servers,
        "unlisted_count": Process.objects.count() - len(servers) if is_truncated else 0,
        "is_sharded": settings.IS_SHARDED,
    }
    return render(request, template, context)
