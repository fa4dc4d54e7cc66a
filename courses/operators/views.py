"""The operators' page, and the state that it fetches each second. Only staff may see them."""

from dataclasses import asdict
from typing import Any

from django.conf import settings
from django.contrib import admin
from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from courses.limits import PROCESSES_DRAWN_MAX
from courses.operators import processes
from k8sarch.sharding.limits import LEASE
from k8sarch.sharding.models import Process
from k8sarch.sharding.process import process


@never_cache
@require_safe
@login_required
def page(request: HttpRequest) -> HttpResponse:
    first = {**state_or_403(request), "served_by": str(process.id or "")}
    return render(request, "courses/operators/page.html", {"first": first, "is_sharded": settings.IS_SHARDED})


@never_cache
@require_safe
@login_required
def state(request: HttpRequest) -> HttpResponse:
    """Any process serves this (courses/shards.py), so the page keeps working when one is dead."""
    return JsonResponse(state_or_403(request))


def state_or_403(request: HttpRequest) -> dict[str, Any]:
    if not admin.site.has_permission(request):
        raise PermissionDenied
    machines = processes.registered() or [processes.only_process(request.get_host())]
    is_full = len(machines) == PROCESSES_DRAWN_MAX
    return {
        "lease": LEASE,
        "processes": [asdict(machine) for machine in machines],
        "not_drawn": Process.objects.count() - len(machines) if is_full else 0,
    }
