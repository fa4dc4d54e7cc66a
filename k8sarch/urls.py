"""The URLs of the site: pages of the courses and pages of the sandboxes."""

import logging

from django.conf import settings
from django.contrib import admin
from django.core.exceptions import DisallowedHost
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import include, path
from django.views import defaults
from django.views.i18n import JavaScriptCatalog

from courses import preview
from courses.accounts.oidc import views as oidc

HOST_SHOWN = 80  # characters of an unknown host name


def bad_request(request: HttpRequest, exception: Exception) -> HttpResponse:
    """Explain to the visitor that the host name is not allowed, and log for the operator how to allow it."""
    if not isinstance(exception, DisallowedHost):
        return defaults.bad_request(request, exception)
    host = request.META.get("HTTP_HOST", "")[:HOST_SHOWN]
    logging.getLogger(__name__).warning("Refused a request for %r: K8SARCH_HOSTS does not name it.", host)
    return render(request, "unknown_host.html", {"host": host}, status=400)


handler400 = bad_request

urlpatterns = [
    path("catalogue/", JavaScriptCatalog.as_view(), name="javascript-catalog"),
    path("admin/", admin.site.urls),
    # allauth looks for these names outside any namespace.
    path("accounts/oidc/<slug:provider_id>/login/", oidc.begin, name="openid_connect_login"),
    path("accounts/oidc/<slug:provider_id>/login/callback/", oidc.callback, name="openid_connect_callback"),
    path("", include("k8sarch.sandbox.urls")),
    path("", include("k8sarch.gateway.urls")),
    path("", include("courses.urls")),
]
if settings.PREVIEWED_LESSON:
    urlpatterns.append(path("preview/", preview.state, name="preview"))
