"""The part of the console for the projector."""

from typing import Any

from django.utils.translation import gettext as _

from courses.classroom.faults import class_events
from courses.classroom.parts import ConsolePart, ConsoleState
from courses.classroom.predictions import boards
from courses.classroom.projector import content
from courses.models import Board


class ProjectorPart(ConsolePart):
    """What the projector shows, and what else it can show."""

    name = "side_projector"
    live_templates = ("side_projector",)

    def get_context(self, state: ConsoleState) -> dict[str, Any]:
        shown = content.current_content(state.classroom)
        return {
            "mode": shown.mode,
            "shows": describe(shown),
            "board": boards.open_board(state.classroom.pk),
            "class_fault": class_events.current_fault(state.classroom),
        }


def describe(shown: content.Content) -> str:
    """The content of the projector, as a sentence."""
    if isinstance(shown.row, Board):
        if shown.row.revealed_at:
            return _("It shows the predictions with the result.")
        return (
            _("It shows the votes.")
            if shown.row.votes_shown_at
            else _("It shows the question without the votes.")
        )
    if shown.mode == content.CURVES and not getattr(shown.row, "shows_curves", True):
        return _("It shows the curves, because no single cluster is typical of the class right now.")
    return {
        content.JOIN: _("It shows how to join, and how far the class is."),
        content.CLUSTER: _("It shows one cluster of the class, without a name."),
        content.CURVES: _("It shows the curves of all clusters."),
        content.QUESTION: _("It shows your question to the class."),
        content.SPOTLIGHT: _("It shows the cluster in the spotlight."),
    }[shown.mode]
