"""The page behind a registration link, which an LMS opens in a frame or a window.

The link alone gives the right, and the page neither reads nor shows a session. So it needs no CSRF token,
whose cookie a frame would not get, and any site may frame it.
"""

from typing import Any
from urllib.parse import urlsplit

from csp.decorators import csp_replace
from django import forms
from django.http import HttpRequest, HttpResponse
from django.template.loader import render_to_string
from django.views.decorators.cache import never_cache
from django.views.decorators.clickjacking import xframe_options_exempt
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods

from courses.errors import Refused
from courses.identity import links
from courses.lti.platforms import registration
from courses.lti.platforms.views import may_connect
from courses.models import LinkKind


class Parameters(forms.Form):
    openid_configuration = forms.URLField(assume_scheme="https")
    registration_token = forms.RegexField(r"\A[!-~]+\Z", max_length=8000, required=False)


@csrf_exempt
@xframe_options_exempt
@csp_replace({"frame-ancestors": ["*"]})  # type: ignore[arg-type]
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def register(request: HttpRequest, token: str) -> HttpResponse:
    link, parameters = links.find(token, LinkKind.PLATFORM), Parameters(request.GET)
    if link is None or not may_connect(link.made_by):
        return page({"is_gone": True}, status=404)
    if not parameters.is_valid():
        return page({})
    url = parameters.cleaned_data["openid_configuration"]
    context = {"host": urlsplit(url).hostname}
    if request.method != "POST":
        return page(context)
    try:
        platform = registration.register(
            link=link,
            configuration_url=url,
            token=parameters.cleaned_data["registration_token"],
            tool=registration.tool_urls(request),
        )
    except Refused as refusal:
        return page({**context, "why": str(refusal)}, status=400)
    return page({**context, "platform": platform})


def page(context: dict[str, Any], status: int = 200) -> HttpResponse:
    content = render_to_string("courses/platforms/register.html", context)
    # The page tells the window that opened it when it is done.
    return HttpResponse(content, status=status, headers={"Cross-Origin-Opener-Policy": "unsafe-none"})
