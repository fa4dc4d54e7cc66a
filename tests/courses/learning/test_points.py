"""A lesson with only a task and a `point`: its steps, its marks, and how picks are judged."""

import pytest

from courses import catalogue
from courses.catalogue.document import LessonError
from courses.learning import points, progress, reports
from courses.models import Step
from k8sarch.sandbox.checks import Located
from k8sarch.sandbox.web.identity import owner_of

LESSON = """---
{title: Point, minutes: 5, cluster: small, scene: cluster, goal: You can point., sources: None}
---
```task cut
{say: Cut it., check: power_is_off, with: {machine: worker-1}, answer: fault power_off machine=worker-1}
```
```point dark
ask: Which machine?
moment: {fact: MachineWentDown}
right: "machines/{machine}"
wrong: {machines/cp-*: It still has power.}
because: You cut it.
```
"""
FILE = "short-course/00-first/10-point.md"


@pytest.fixture
def lesson(own_content, client, db):
    (own_content / FILE).write_text(LESSON)
    lesson = catalogue.current().numbered("0.10")
    assert 'id="step-1"' not in client.get(lesson.url).text
    return lesson


def pass_task(client, lesson, located: Located | None) -> None:
    owner = owner_of(client.session)
    points.ask(owner=owner, lesson=lesson, point=lesson.blocks[0], located=located)
    progress.pass_task(owner=owner, lesson=lesson, task="cut")


def pick(client, lesson, shape: str) -> str:
    return client.post(f"{lesson.url}blocks/point-dark/", {"shape": shape}, follow=True).text


def test_wrong_pick_gets_its_reason_and_the_right_one_finishes_the_lesson(lesson, client):
    pick(client, lesson, "machines/worker-1")  # too early
    pass_task(client, lesson, Located("machines/worker-1", 1, []))

    assert "not quite" not in pick(client, lesson, "machines/unknown")
    page = pick(client, lesson, "machines/cp-1")
    assert "It still has power." in page and "You cut it." not in page and "Lesson complete" not in page
    assert '"right"' not in client.get("/me/export/").text
    page = pick(client, lesson, "machines/worker-1")
    assert "You cut it." in page and "Lesson complete" in page and page.count('class="mark is-earned"') == 2
    assert "not quite" not in pick(client, lesson, "machines/cp-1")


def test_learner_who_passed_before_the_point_was_added_is_told_how_to_get_it(lesson, client):
    progress.pass_task(owner=owner_of(client.session), lesson=lesson, task="cut")
    assert "Do the experiment again" in client.get(lesson.url).text

    pass_task(client, lesson, Located("machines/worker-1", 1, []))
    assert "Which machine?" in client.get(lesson.url).text


def test_history_without_the_moment_skips_the_question(lesson, client):
    pass_task(client, lesson, None)

    assert reports.strip_of(owner_of(client.session), lesson).step == Step.DONE


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("```task cut", "```text", "7: a point comes after the task"),
        ("{fact: MachineWentDown}", "now", "9: 'moment' must be keys and values"),
        ("machines/cp-*", "services/web", "11: 'services/web' is not a machine"),
    ],
)
def test_mistake_is_named_with_its_line(own_content, old, new, message):
    (own_content / FILE).write_text(LESSON.replace(old, new))

    with pytest.raises(LessonError, match=message):
        catalogue.current()
