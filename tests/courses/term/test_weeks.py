"""Weeks, late rules, extensions, prepared questions, copies, and the plan for a term."""

import re
from datetime import UTC, date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from django.utils import timezone

from courses import catalogue
from courses.catalogue import term_plan
from courses.classroom import classes, plans
from courses.errors import Refused
from courses.models import Assignment, ClassExam, Extension, Offer
from courses.term import assignments, copies, dates, extensions, schedule, weeks
from courses.term.forms import QuestionForm

pytestmark = pytest.mark.django_db
BERLIN = ZoneInfo("Europe/Berlin")
STARTS, DUE = datetime(2026, 10, 12, 10, tzinfo=BERLIN), datetime(2026, 10, 18, 23, 59, tzinfo=BERLIN)
DAY = timedelta(days=1)


def local(when: datetime) -> str:
    return f"{when.astimezone(BERLIN):%d %b %H:%M %Z}"


@pytest.fixture
def week(room):
    weeks.set_zone(room, BERLIN.key)
    return weeks.add(classroom=room, title="Pods", starts_at=STARTS, due_at=DUE, late_penalty=10)


@pytest.fixture
def lesson(room, week):
    return assignments.assign(classroom=room, by=None, lesson="0.1", week=week, is_in_class=True)


@pytest.fixture
def exam(room, week):
    row = assignments.assign(classroom=room, by=None, title="Final", week=week)
    return ClassExam.objects.create(assignment=row, pool={"node-not-ready": 0}, minutes=45, released_at=DUE)


@pytest.fixture
def amara(room):
    return classes.join(owner="a" * 32, code=room.join_code, nickname="Amara")


@pytest.mark.parametrize(
    ("penalty", "days", "hours", "share"),
    [
        (10, 0, 0, 1),
        (10, None, 0.1, 0.9),
        (10, None, 25, 0.8),
        (60, None, 25, 0),
        (0, 2, 48, 1),
        (0, 2, 49, 0),
    ],
)
def test_late_rule(penalty, days, hours, share):
    rule = dates.effective(Assignment(due_at=DUE, late_penalty=penalty, late_days=days))

    assert rule.share_at(DUE + timedelta(hours=hours)) == share


def test_the_form_proposes_the_next_week_in_the_time_zone_of_the_class(room, signed_in):
    weeks.set_zone(room, BERLIN.key)
    url, year = f"/teach/classes/{room.pk}/term/weeks/new/", timezone.now().year
    sent = {"title": "Pods", "starts_at": f"{year}-10-24T10:00", "points": 5}
    sent |= {"participation_percent": 30, "late_penalty": 0}

    assert "must be after the start" in signed_in.post(url, {**sent, "due_at": f"{year}-10-23T10:00"}).text
    signed_in.post(url, sent)

    assert local(room.weeks.get().starts_at) == "24 Oct 10:00 CEST"
    assert f'value="{year}-10-31T10:00"' in signed_in.get(url).text


def test_assignments_follow_their_week_except_where_they_differ(room, week, lesson, exam):
    assignments.assign(classroom=room, by=None, lesson="1.1", week=week, points=3)

    weeks.change(week, points=20, due_at=DUE + DAY)

    found = set(room.assignments.values_list("lesson", "points", "due_at"))
    assert found == {("0.1", 20, DUE + DAY), ("1.1", 3, DUE + DAY), ("", 10, DUE)}


def test_a_week_cannot_start_after_the_own_deadline_of_an_assignment(room, week):
    assignments.assign(classroom=room, by=None, lesson="1.1", week=week, due_at=STARTS + DAY)

    with pytest.raises(Refused):
        weeks.change(week, starts_at=STARTS + 2 * DAY)


def test_a_holiday_moves_later_weeks_and_keeps_the_time_of_day(room, week, lesson, amara):
    weeks.add(classroom=room, title="Earlier", starts_at=STARTS - 7 * DAY)
    extensions.extend(membership=amara, rows=[lesson], by=None, due_at=DUE + DAY)

    weeks.move_from(room.weeks.get(number=2), 14)

    assert [local(each.starts_at) for each in room.weeks.all()] == ["05 Oct 10:00 CEST", "26 Oct 10:00 CET"]
    assert local(room.assignments.get().due_at) == "01 Nov 23:59 CET"
    assert local(Extension.objects.get().due_at) == "02 Nov 23:59 CET"


@pytest.mark.parametrize(("keeps_times", "due"), [(True, DUE.replace(tzinfo=UTC)), (False, DUE)])
def test_changing_the_time_zone(room, lesson, keeps_times, due):
    weeks.set_zone(room, "UTC", keeps_times=keeps_times)

    assert room.assignments.get().due_at == due


def test_deleting_a_week_keeps_its_assignments(room, week, lesson):
    weeks.remove(week)

    assert room.assignments.get(week=None).due_at == DUE


def test_an_extension_is_for_one_learner_and_never_shortens(room, lesson, exam, amara):
    birk = classes.join(owner="b" * 32, code=room.join_code, nickname="Birk")
    rows = [lesson, exam.assignment]

    assert extensions.extend(membership=amara, rows=rows, by=None, extra_minutes=15) == 1
    assert extensions.extend(membership=amara, rows=rows, by=None, due_at=DUE + DAY) == 2

    assert [dates.dates_for(lesson, each).due_at for each in (amara, birk)] == [DUE + DAY, DUE]
    assert dates.dates_for(exam.assignment, amara).extra_minutes == 15
    lesson.due_at = DUE + 2 * DAY
    assert dates.dates_for(lesson, amara).due_at == lesson.due_at
    with pytest.raises(Refused):
        extensions.extend(membership=birk, rows=rows, by=None, due_at=STARTS)


def test_extensions_stay_within_the_class(room, other_room, exam, amara, signed_in):
    birk = classes.join(owner="b" * 32, code=other_room.join_code, nickname="Birk")
    theirs = other_room.assignments.create(lesson="0.1").extensions.create(membership=birk)
    url, sent = f"/teach/classes/{room.pk}/term/extensions/", {"rows": "exams", "extra_minutes": 15}

    assert signed_in.post(url, {**sent, "membership": birk.pk}).status_code == 400
    assert "15 min of extra time" in signed_in.post(url, {**sent, "membership": amara.pk}, follow=True).text
    signed_in.post(url, {"withdraw": [theirs.pk, amara.extensions.get().pk, "x"]})

    assert Extension.objects.get() == theirs


def test_an_exam_leads_to_its_own_pages(room, exam, signed_in, join):
    url = f"/teach/classes/{room.pk}/term/"

    assert f'href="{exam.results_url}"' in signed_in.get(url).text
    assert f'href="{exam.url}"' in join(room, "Amara").get("/class/term/").text
    assert signed_in.post(f"{url}assignments/{exam.assignment_id}/", {"unassign": "on"}).status_code == 404


def test_a_passed_exercise_and_an_ended_exam_are_done(room, exam, amara):
    room.assignments.create(exercise="node-not-ready")
    now = timezone.now()
    sitting = exam.sittings.create(learner=amara.learner, ends_at=now)
    attempt = {"exercise": "node-not-ready", "variant": 0, "passed_at": now}

    amara.learner.exercise_attempts.create(exam=sitting, **attempt)
    assert [each.message for each in schedule.items_of(room, amara)] == ["done", "no deadline"]
    amara.learner.exercise_attempts.create(**attempt)
    assert [each.message for each in schedule.items_of(room, amara)] == ["done", "done"]


def test_a_copy_has_the_term_but_no_people_or_results(room, instructor, week, lesson, exam, amara):
    week.questions.create(text="Why?")
    extensions.extend(membership=amara, rows=[lesson], by=None, due_at=DUE + DAY)

    new = copies.copy_class(classroom=room, by=instructor, name="Spring", begins=date(2027, 3, 22))

    copied, new_exam = new.weeks.get(), ClassExam.objects.get(assignment__classroom=new)
    assert (local(copied.starts_at), local(copied.due_at)) == ("22 Mar 10:00 CET", "28 Mar 23:59 CEST")
    assert list(copied.assignments.values_list("due_at", "late_penalty")) == [(copied.due_at, 10)] * 2
    assert copied.questions.get().text == week.questions.get().text
    assert (new_exam.pool, new_exam.minutes, new_exam.released_at) == (exam.pool, 45, None)
    assert new_exam.secret != exam.secret
    assert not new.memberships.exists() and Extension.objects.count() == 1


@pytest.mark.parametrize(("right", "wrong", "index"), [("Two", "One", 1), ("", "Two\r\n\r\nOne", None)])
def test_a_prepared_question_is_asked_from_live(room, week, lesson, signed_in, right, wrong, index):
    url, sent = f"/teach/classes/{room.pk}/", {"text": "How many?", "right": right, "wrong": wrong}
    signed_in.post(f"{url}term/weeks/{week.pk}/questions/", {**sent, "lesson": "0.1"})
    console = signed_in.post(f"{url}live/begin/", {"lesson": "0.1"}, follow=True).text

    choices = re.search(r'data-question="How many\?"\s+data-choices="([^"]*)"', console)[1]
    signed_in.post(f"{url}offers/question/", {"question": "How many?", "choices": choices})

    assert Offer.objects.get().content == {"choices": ["One", "Two"], "right": index}


def test_notes_are_plain_text_and_only_for_the_instructors(room, other_room, week, lesson, signed_in, join):
    weeks.change(week, notes="![secret](javascript:x) <b>")

    page = signed_in.get(f"/teach/classes/{room.pk}/plans/{week.plan_slug}/")

    assert "![secret](javascript:x) &lt;b&gt;" in page.text
    assert "secret" not in join(room, "Amara").get("/class/term/").text
    assert plans.find(other_room, week.plan_slug) is None


def test_the_shipped_plan_is_applied_with_one_form(
    room, signed_in, settings, amara, django_assert_max_num_queries
):
    settings.LESSON_CONTENT = catalogue.CONTENT
    url = f"/teach/classes/{room.pk}/term/plan/"
    sent = {"time_zone": BERLIN.key, "starts_at": f"{timezone.now().year}-10-12T10:00"}
    sent |= {"points": 5, "participation_percent": 30, "late_penalty": 10}

    assert [signed_in.post(url, sent).status_code for _ in range(2)] == [302, 400]

    made = list(room.weeks.all())
    assert (len(made), local(made[0].due_at), local(made[-1].due_at)) == (
        12,
        "18 Oct 23:59 CEST",
        "03 Jan 23:59 CET",
    )
    assert [room.assignments.get(lesson=number).points for number in ("1.0", "1.1", "0.6")] == [3, 5, 5]
    taught = set()
    for week, planned in zip(made, term_plan.current(), strict=True):
        taught |= {each.number for each in planned.in_class + planned.at_home}
        assert week.assignments.count() == len(planned.in_class + planned.at_home + planned.exercises)
        assert all(set(each.lessons) <= taught for each in planned.exercises), week
        assert sum(step.minutes for step in plans.build_plan(week).steps) <= 90, week
        assert all(QuestionForm(each, week=week).is_valid() for each in week.questions.values())
    with django_assert_max_num_queries(7):
        assert all(each.message and each.url for each in schedule.items_of(room, amara))


def test_term_page_opens_the_week_that_the_address_names(room, week, signed_in):
    later = weeks.add(classroom=room, title="Nodes", starts_at=STARTS + 7 * DAY)

    for asked in (week, later):
        page = signed_in.get(f"/teach/classes/{room.pk}/term/", {"week": asked.pk})

        assert page.context["opened"] == asked
