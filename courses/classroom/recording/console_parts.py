"""The part of the console for recorded sessions."""

from typing import Any

from courses.classroom.parts import ConsolePart, ConsoleState
from courses.classroom.recording import sessions

BOOKMARKS_SHOWN = 3  # the replay has all of them


class SessionPart(ConsolePart):
    """The running session and its latest bookmarks."""

    name = "side_session"
    live_templates = ("side_session_state",)

    def get_context(self, state: ConsoleState) -> dict[str, Any]:
        session = sessions.running(state.classroom.pk)
        bookmarks = (
            session.events.filter(is_mark=True).order_by("-occurred_at")[:BOOKMARKS_SHOWN] if session else ()
        )
        return {"session": session, "latest_marks": list(bookmarks)}
