"""Of two states of a block, a merge of learners keeps the better one."""

import pytest

from courses.accounts import merging
from courses.learning import challenges, progress
from courses.models import LessonProgress


@pytest.mark.parametrize(("source", "target"), [("better", "worse"), ("worse", "better")])
def test_best_design_survives_with_a_link_that_works(source, target, choice_lesson, db):
    for owner, score in (("better", 100), ("worse", 80)):
        row = progress.open_lesson(owner=owner, lesson=choice_lesson)
        row.blocks["design"] = {"is_done": True, "best": {"score": score}, "token": challenges.token_of(row)}
        row.save()

    merging.merge(source=source, target=target)

    row = LessonProgress.objects.get()
    assert row.blocks["design"]["best"]["score"] == 100
    assert challenges.find_shared_progress(row.blocks["design"]["token"]) == row
