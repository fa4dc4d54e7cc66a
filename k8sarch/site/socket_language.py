"""Gives a WebSocket the language of the page that opened it, as LocaleMiddleware does for requests."""

from types import SimpleNamespace

from django.utils import translation

from k8sarch.site.asgi_types import Application, Receive, Scope, Send


def language_of(scope: Scope) -> str:
    """The language that the browser asks for, or English."""
    accepted = dict(scope["headers"]).get(b"accept-language", b"").decode("latin1")
    request = SimpleNamespace(COOKIES={}, META={"HTTP_ACCEPT_LANGUAGE": accepted}, path_info="/")
    return translation.get_language_from_request(request)  # type: ignore[arg-type]


def with_language(application: Application) -> Application:
    """Run `application` with the language of its socket active."""

    async def translated(scope: Scope, receive: Receive, send: Send) -> None:
        with translation.override(language_of(scope)):
            await application(scope, receive, send)

    return translated
