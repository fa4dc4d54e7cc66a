"""Questions in a beginner's words, with the short answers that the search gives."""

from pathlib import Path

from courses.catalogue.document import Document, Model
from courses.catalogue.fields import Links, OneOrMore, Text


class AnsweredQuestion(Model):
    """`ask` has one or more ways to put the question. The `answer` of one to three sentences fits each."""

    ask: OneOrMore[Text]
    answer: Text


class UncoveredQuestion(AnsweredQuestion):
    """A question that no lesson covers. `reading` has pages elsewhere that do."""

    reading: Links = ()


class QuestionsFile(Model):
    questions: tuple[UncoveredQuestion, ...]


def read_uncovered(path: Path) -> tuple[UncoveredQuestion, ...]:
    """Read the questions in `path`, which can be missing. Raises LessonError."""
    return Document.read(path).validate(QuestionsFile).questions if path.exists() else ()
