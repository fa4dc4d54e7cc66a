"""The demo class, with the lessons of the real course."""

import pytest
from django.test import Client

from courses.accounts import claims
from courses.classroom import classes
from courses.models import Classroom, Learner, LessonProgress
from courses.rehearsal import demo_term
from courses.term import weeks

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
LEARNERS = 4  # among them one who never came, one with an extension, and one who is away


@pytest.fixture
def demo(settings, tmp_path) -> Classroom:
    settings.DATA_DIR = tmp_path
    demo_term.seed(has_term=True)
    return Classroom.objects.get()


@pytest.fixture
def lead(demo) -> Client:
    client = Client()
    client.force_login(demo.lead, backend="django.contrib.auth.backends.ModelBackend")
    return client


def test_demo_is_filled_once_and_removed_with_one_click(demo, lead):
    url = f"/teach/classes/{demo.pk}/"
    assert "is being filled" in lead.get(url).text and 'http-equiv="refresh"' in lead.get(f"{url}term/").text

    demo_term.fill(learners=LEARNERS)
    demo_term.fill(learners=LEARNERS)

    page = lead.get(url)
    assert "Made-up learners" in page.text and 'http-equiv="refresh"' not in page.text
    assert page.context["repeats"] and page.context["behind"] and not page.context["actions"]
    assert all(tally.answered for _component, tally in page.context["components"])
    assert page.context["figures"][3].caption == "Final exam, 30% of the grade"
    past_exam = demo.assignments.get(title=demo_term.PAST_EXAM.title).exam
    assert lead.get(f"{past_exam.results_url}members/{demo.attendees[0].pk}/").status_code == 200
    lead.post(f"{url}end/")
    assert not Classroom.objects.exists() and not Learner.objects.exists()


def test_interrupted_fill_shows_nothing_and_is_continued(demo):
    with pytest.raises(IndexError):  # in the last step, which gives the third learner an extension
        demo_term.fill(learners=1)
    assert LessonProgress.objects.exists() and not demo.memberships.exists() and not demo.weeks.exists()

    demo_term.fill(learners=3)

    assert demo.memberships.count() == Learner.objects.count() == 3


def test_real_people_keep_their_progress(demo, lead):
    joined = classes.join(owner="a" * 32, code=demo.join_code, nickname="Learner 2")
    demo_term.fill(learners=3)
    taken_over = demo.memberships.get(student_number=demo_term.entry_of(0).student_number)
    claims.take_over(taken_over)

    assert "Real people have joined" in lead.post(f"/teach/classes/{demo.pk}/end/").text
    lead.post(f"/teach/classes/{demo.pk}/end/", {"is_sure": "on"})

    assert set(Learner.objects.all()) == {joined.learner, taken_over.learner}
    assert taken_over.learner.progress.exists() and not Classroom.objects.exists()


def test_class_that_is_in_use_is_not_filled(demo):
    weeks.add(classroom=demo, title="My own week")

    demo_term.fill(learners=1)

    assert Classroom.objects.get().demo == "" and demo.weeks.count() == 1 and not Learner.objects.exists()
