"""Ask and judge the blocks `point`.

The saved state has the instant `at`, the shapes to pick `among`, the `right` ones, the last one `picked`, and
the number of `tries`.
"""

from typing import Any

from django.db import transaction

from courses import catalogue
from courses.catalogue import shapes
from courses.catalogue.lesson import Lesson
from courses.catalogue.point import Point
from courses.catalogue.questions import Choice
from courses.learning import activity, progress, tries
from k8sarch.sandbox.checks import Located


def build_question(lesson: Lesson, point: Point, located: Located | None) -> dict[str, Any]:
    """The question for one cluster. It is empty if its history has no answer."""
    if located is None:
        return {}
    cluster_shapes = (*shapes.all_shapes(catalogue.current().clusters[lesson.cluster]), *located.pods)
    candidates = shapes.filter_shapes(cluster_shapes, (located.shape, *dict(point.wrong)))
    right = shapes.filter_shapes(candidates, (located.shape,))
    return {"at": located.at, "among": list(candidates), "right": list(right)} if right else {}


@transaction.atomic
def ask(*, owner: str, lesson: Lesson, point: Point, located: Located | None) -> None:
    """Save the question when the task is passed. A learner whose solution led past its moment skips it."""
    question, saved = build_question(lesson, point, located), progress.block_data(owner, lesson, point)
    if not saved or (question and not saved["is_done"]):
        progress.save_block(owner=owner, lesson=lesson, block=point, is_done=not question, **question)


@transaction.atomic
def answer(*, owner: str, lesson: Lesson, point: Point, shape: str) -> None:
    """Judge a pick. One that was not offered changes nothing."""
    saved = progress.block_data(owner, lesson, point)
    if saved.get("is_done") or shape not in saved.get("among", ()) or shape == saved.get("picked"):
        return
    is_right, count = shape in saved["right"], saved.get("tries", 0) + 1
    since = progress.open_lesson(owner=owner, lesson=lesson).progressed_at
    tries.add(owner, lesson.number, point.key, Choice(shapes.name_of(shape), is_right), since=since)
    outcome = "right" if is_right else "wrong"
    activity.add(learner_id=owner, lesson=lesson.number, kind="answer", of=f"{point.name} {outcome}")
    progress.save_block(owner=owner, lesson=lesson, block=point, is_done=is_right, picked=shape, tries=count)
