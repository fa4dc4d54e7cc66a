"""All parts of the console. Packages above `classroom` add theirs with `register`."""

from courses.classroom.console.console_parts import (
    LearnerPart,
    LessonPart,
    MisconceptionsPart,
    NotesPart,
    PacePart,
    PlanPart,
)
from courses.classroom.faults.console_parts import ClassFaultPart, NextEventPart
from courses.classroom.help.console_parts import HelpPart, OffersPart
from courses.classroom.parts import ConsolePart
from courses.classroom.predictions.console_parts import BoardPart
from courses.classroom.projector.console_parts import ProjectorPart
from courses.classroom.recording.console_parts import SessionPart

PARTS: list[ConsolePart] = [
    LessonPart(),
    NextEventPart(),
    PacePart(),
    PlanPart(),
    ProjectorPart(),
    LearnerPart(),
    HelpPart(),
    BoardPart(),
    MisconceptionsPart(),
    ClassFaultPart(),
    OffersPart(),
    SessionPart(),
    NotesPart(),
]


def register(part: ConsolePart) -> None:
    PARTS.append(part)
