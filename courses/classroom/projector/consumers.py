"""The WebSocket of the projector, which sends its content without names."""

from typing import cast
from urllib.parse import parse_qs

from django.conf import settings
from django.core import signing
from django.template.loader import render_to_string

from courses.classroom.consumers import LiveClassConsumer
from courses.classroom.memo import followed
from courses.classroom.projector import content
from courses.classroom.public_urls import short_url
from courses.models import Classroom
from courses.qr import qr_svg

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
