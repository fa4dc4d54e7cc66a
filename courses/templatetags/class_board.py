"""Template tags for the prediction board on a learner's page."""

from django import template

from courses.classroom.class_bar.state import ClassBarState
from courses.classroom.predictions import boards
from courses.learning.reports import Score

register = template.Library()


@register.simple_tag
def class_board(bar: ClassBarState) -> boards.BoardView | None:
    """The open board of the learner's class, or None."""
    return boards.cached_board_view(bar.classroom, bar.board) if bar.board else None


@register.simple_tag
def own_answers(bar: ClassBarState, board: boards.BoardView) -> list[Score]:
    """What this learner predicted, in the order of the questions; empty before predicting."""
    return boards.own_answers(bar.membership, board.lesson)
