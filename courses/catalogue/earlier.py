"""What lessons were in an earlier edition of their course, so that old links and scores stay valid.

It is in the file `earlier.yaml` of the course.
"""

from collections.abc import Mapping
from pathlib import Path

from courses.catalogue.document import Document, Model
from courses.catalogue.fields import Lines, Single, Text
from courses.catalogue.lesson import Lesson, NumberedLesson


class EarlierLesson(Model):
    """`slug` was its address. `steps` were its `Lesson.scored_steps`. A lesson that is
    `merged_into` another one has no file any more.
    """

    slug: Text = ""
    steps: Lines = ()
    merged_into: Single[NumberedLesson] | None = None


def read(path: Path, by_number: Mapping[str, Lesson]) -> dict[str, EarlierLesson]:
    """The earlier lessons by number. Raises LessonError."""
    if not path.exists():
        return {}
    return Document.read(path).validate(dict[str, EarlierLesson], context=by_number)
