"""The WebSockets of the projector: its content without names, and the cluster in the spotlight."""

from typing import Any, cast
from urllib.parse import parse_qs
from uuid import UUID

from asgiref.sync import sync_to_async
from django.conf import settings
from django.core import signing
from django.template.loader import render_to_string
from django.utils.translation import gettext as _

from courses import rights
from courses.classroom.consumers import LiveClassConsumer
from courses.classroom.memo import followed
from courses.classroom.projector import content, spotlight
from courses.classroom.public_urls import short_url
from courses.models import Classroom
from courses.notices import group_of, listen, stop_listening
from courses.qr import qr_svg
from k8sarch.sandbox.protocol.requests import RequestError, Right
from k8sarch.sandbox.web.consumers import GONE, SandboxConsumer
from k8sarch.sandbox.web.rights import WATCH

JOIN_SALT = "the address of a join page"


class ProjectorConsumer(LiveClassConsumer):
    """Sends the content of the projector.

    The page passes the URL of the join page, signed, in the URL of this socket. Only the request for the page
    shows which host name the learners can reach.
    """

    async def connect(self) -> None:
        query = parse_qs(self.scope["query_string"].decode(errors="replace"))
        self.join_url = unsign_url(query.get("join", [""])[0])
        await super().connect()

    def render_parts(self, classroom: Classroom) -> dict[str, str]:
        return {"shown": render_update(classroom, self.join_url)}


@followed
def render_update(classroom: Classroom, join_url: str) -> str:
    return render_content(classroom, content.current_content(classroom), join_url)


def sign_url(url: str) -> str:
    """Sign the URL of the join page for the socket's query string."""
    return signing.dumps(url, salt=JOIN_SALT, compress=True)


def unsign_url(text: str) -> str:
    """The URL from `sign_url`, or "" if the signature is wrong."""
    try:
        return cast(str, signing.loads(text, salt=JOIN_SALT))
    except signing.BadSignature:
        return ""


def render_content(classroom: Classroom, shown: content.Content, join_url: str) -> str:
    """The HTML of the projector's content."""
    context = {
        **content.context_of(classroom, shown),
        "join_shown": short_url(join_url),
        "qr": qr_svg(f"{join_url}?code={classroom.join_code_shown}")
        if content.is_joinable(classroom)
        else "",
        "is_here_only": not settings.CLASSROOM_HOSTS,
    }
    return render_to_string("courses/projector/_shown.html", context)


class SpotlightConsumer(SandboxConsumer):
    """Shows the cluster in the spotlight, read-only, until the spotlight ends."""

    channel_layer_alias = "default"
    shown: int | None = None  # the spotlight that this socket shows

    async def resolve_sandbox(self) -> tuple[UUID, Right]:
        class_id = self.scope["url_route"]["kwargs"]["class_id"]
        await listen(group_of(class_id), self.channel_name)
        running = await sync_to_async(self.running)()
        if running is None:
            raise RequestError(_("No cluster of this class is in the spotlight."))
        self.shown, sandbox_id = running
        return sandbox_id, WATCH

    def running(self) -> tuple[int, UUID] | None:
        """The running spotlight and its sandbox, or None if there is none or the viewer does not teach the
        class.
        """
        class_id = self.scope["url_route"]["kwargs"]["class_id"]
        classroom = rights.taught_by(self.scope["user"]).filter(pk=class_id).first()
        current = spotlight.running(classroom) if classroom is not None else None
        return (current.pk, current.sandbox) if current is not None else None

    async def progress_changed(self, event: dict[str, Any]) -> None:
        """Close the socket when its spotlight has ended."""
        if self.shown is None:
            return
        running = await sync_to_async(self.running)()
        if running is None or running[0] != self.shown:
            self.shown = None
            await self.close(code=GONE)

    async def disconnect(self, code: int) -> None:
        await stop_listening(group_of(self.scope["url_route"]["kwargs"]["class_id"]), self.channel_name)
        await super().disconnect(code)
