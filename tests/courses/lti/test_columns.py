"""The columns of an LMS: their maximum and title, and those for a week and for the final grade."""

from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from courses.lti.claims import SPEC
from courses.lti.refresh import refresh
from courses.lti.scores import reconcile
from courses.models import (
    Assignment,
    ClassExam,
    Classroom,
    LineItem,
    LmsCourse,
    Membership,
    ScoreChange,
    ScoreDelivery,
)
from courses.term import weeks
from courses.term.assignments import assign
from tests.support.lms import claims_in


@pytest.fixture
def room(ines):
    return Classroom.objects.get()


@pytest.fixture
def browser(ines):
    """That of Ines, without the check of CSRF tokens."""
    client = Client()
    client.cookies = ines.cookies
    return client


def add_exam(room, title, points, *, is_released=True, **fields):
    assignment = assign(classroom=room, by=None, title=title, points=points, **fields)
    ClassExam.objects.create(assignment=assignment, released_at=timezone.now() if is_released else None)
    return assignment


def give(assignment, points=None, **fields):
    ScoreChange.objects.create(
        membership=Membership.objects.get(), assignment=assignment, points=points, **fields
    )


def deliver():
    reconcile(LmsCourse.objects.get())


class TestMaximum:
    @pytest.fixture
    def midterm(self, room):
        return add_exam(room, "Midterm", 10)

    @pytest.fixture
    def place(self, lms, component, ines, midterm):
        """A link to the midterm, whose column we may change, as in Moodle."""
        place = lms.connect(like=component, mode="programmatic")
        lms.line_item(place, label="Midterm", score_maximum=10, resource_id="kept")
        ines.pick(place, f"exam:{midterm.pk}")
        ines.launch(place)
        deliver()
        return place

    def test_column_follows_points_and_title(self, lms, place):
        Assignment.objects.update(points=20, title="First exam")

        deliver()

        column = lms.line_item(place)
        assert (column["score_maximum"], column["label"], column["resource_id"]) == (20, "First exam", "kept")

    def test_title_from_the_lms_stays_but_its_maximum_does_not(self, lms, place):
        lms.line_item(place, label="Our test", score_maximum=5)
        refresh(LmsCourse.objects.get())
        deliver()
        assert lms.line_item(place)["score_maximum"] == 10

        Assignment.objects.update(title="First exam")
        deliver()

        assert lms.line_item(place)["label"] == "Our test"

    @pytest.mark.parametrize("status", [403, 503])
    def test_failed_change_is_shown_and_tried_again(self, lms, place, room, browser, status):
        Assignment.objects.update(points=20)
        lms.fail(status, at="/lti-ags/")
        deliver()
        lms.fail(None)
        assert f"status {status}" in browser.get(reverse("courses:lms", args=[room.pk])).text

        if status == 403:
            browser.post(reverse("courses:lms_refresh", args=[room.pk]))
        deliver()

        assert lms.line_item(place)["score_maximum"] == 20 and not LineItem.objects.get().warning

    def test_column_that_we_may_not_change_gets_a_warning(
        self, component, ines, amara, room, midterm, browser
    ):
        ines.pick(component, f"exam:{midterm.pk}")
        amara.launch(component)
        Assignment.objects.update(points=20)
        give(midterm, 4)

        deliver()

        assert "counts this as 10 points" in browser.get(reverse("courses:lms", args=[room.pk])).text
        assert (
            "1 column in the LMS may differ" in browser.get(reverse("courses:gradebook", args=[room.pk])).text
        )


class TestSums:
    @pytest.fixture
    def week(self, room):
        now = timezone.now()
        return weeks.add(classroom=room, title="Nodes", starts_at=now, due_at=now + timedelta(days=7))

    @pytest.fixture
    def work(self, room, week):
        """10 and 30 points in the week, and an exam of 60 that is not released."""
        return (
            add_exam(room, "Quiz", 10, week=week),
            add_exam(room, "Test", 30, week=week),
            add_exam(room, "Exam", 60, week=week, is_released=False),
        )

    @pytest.fixture
    def received(self, lms, component):
        def deliver_and_read() -> tuple[float | None, float | None]:
            deliver()
            score = lms.scores(component)["amara"]
            return score["score_given"], score["score_maximum"]

        return deliver_and_read

    def test_week_has_one_link_and_one_column(self, lms, component, ines, amara, week, work, received):
        quiz, test, exam = work
        ines.pick(component, f"week:{week.pk}")
        assert lms.content_items(component)[0]["lineItem"]["scoreMaximum"] == 40
        assert f'id="week-{week.pk}"' in amara.get(amara.launch(component).url).text

        give(quiz, 8)
        give(exam, 50)
        assert received() == (8, 40)
        give(test, is_excused=True)
        assert received() == (8, 10)
        ClassExam.objects.update(released_at=timezone.now())
        assert received() == (58, 70)

    def test_week_stays_until_its_column_is_cleared(
        self, component, ines, amara, week, work, received, browser
    ):
        url = reverse("courses:week_delete", args=[week.classroom_id, week.pk])
        ines.pick(component, f"week:{week.pk}")
        amara.launch(component)
        give(work[0], 8)
        deliver()
        assert "The LMS has scores" in browser.post(url, follow=True).text

        Assignment.objects.update(week=None)
        assert received()[0] is None
        assert "The week is deleted" in browser.post(url, follow=True).text

    def test_final_grade_follows_weights_and_the_dates_of_groups(
        self, lms, component, ines, amara, room, work, choice_lesson, received
    ):
        quiz, _test, exam = work
        lesson = assign(classroom=room, by=None, lesson=choice_lesson.number)
        lesson.group_dates.create(group="A", due_at=timezone.now())
        ines.pick(component, "total")
        assert amara.launch(component).url == reverse("courses:my_term")

        give(quiz, 8)
        give(exam, 60)
        assert received() == (80, 100)
        Membership.objects.update(group="A")
        assert received() == (40, 100)
        Classroom.objects.update(weights={"lesson": 25, "exam": 75})
        assert received() == (60, 100)
        lesson.group_dates.update(due_at=timezone.now() + timedelta(days=1))
        assert received() == (80, 100)

    def test_refused_sum_is_shown_and_sent_again(
        self, lms, component, ines, amara, room, work, received, browser
    ):
        ines.pick(component, "total")
        amara.launch(component)
        give(work[0], 8)
        lms.fail(400, at="/scores")
        deliver()
        lms.fail(None)

        page = browser.get(reverse("courses:lms", args=[room.pk])).text
        assert "1 refused" in page and "Amara Okafor" in page and "may not grade this person" in page
        assert "in no column" not in page
        ScoreDelivery.objects.update(retry_at=timezone.now())
        assert received() == (80, 100)

    def test_one_tick_picks_all_weeks(self, lms, component, ines, room, week, work):
        settings = f"{SPEC}/lti-dl/claim/deep_linking_settings"
        options = claims_in(ines.authorize(component, picks=True)["id_token"])[settings]
        # The same endpoint, at which we do not recognise Open edX.
        options["deep_link_return_url"] = options["deep_link_return_url"].replace("_", "%5F")
        weeks.add(classroom=room, title="Pods", starts_at=week.due_at)

        ines.pick(component, "weeks", claims={settings: options})

        assert [item["title"] for item in lms.content_items(component)] == ["Week 1: Nodes", "Week 2: Pods"]
