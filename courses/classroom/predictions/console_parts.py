"""The part of the console for the prediction board."""

from typing import Any

from courses import catalogue
from courses.classroom.parts import ConsolePart, ConsoleState
from courses.classroom.predictions import boards


class BoardPart(ConsolePart):
    """The predictions on the open board, or else those of the class's lesson."""

    name = "side_board"
    live_templates = ("side_board_state",)

    def get_context(self, state: ConsoleState) -> dict[str, Any]:
        row = boards.open_board(state.classroom.pk)
        lesson = boards.lesson_of(state.classroom)
        if row is not None and (lesson is None or lesson.number != row.lesson):
            lesson = catalogue.current().numbered(row.lesson) or lesson
        return {"board": boards.board_view(state.classroom, lesson, row) if lesson else None}
