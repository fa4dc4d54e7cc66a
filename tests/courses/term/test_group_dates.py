"""The dates of groups, and everything that reads or moves them."""

from datetime import timedelta

import pytest
from django.utils import timezone

from courses.accounts import retention
from courses.classroom import classes
from courses.errors import Refused
from courses.gradebook.scores import scores_of
from courses.models import GroupDates
from courses.practice import authored
from courses.term import assignments, copies, extensions, group_shifts, schedule, weeks
from courses.term.dates import dates_for

pytestmark = pytest.mark.django_db
DAY = timedelta(days=1)


@pytest.fixture
def week(room):
    """It was due yesterday, and has one lesson."""
    now = timezone.now()
    week = weeks.add(classroom=room, title="Pods", starts_at=now - 7 * DAY, due_at=now - DAY)
    assignments.assign(classroom=room, by=None, lesson="0.1", week=week)
    return week


@pytest.fixture
def amara(room, week):
    """Her group works two days later. Birk is in no group."""
    for owner, nickname in (("a" * 32, "Amara"), ("b" * 32, "Birk")):
        classes.join(owner=owner, code=room.join_code, nickname=nickname)
    room.memberships.filter(nickname="Amara").update(group="Lab B")
    group_shifts.shift(classroom=room, group="Lab B", days=2)
    return room.memberships.get(nickname="Amara")


def list_delays(member) -> list[int]:
    """The days by which the member's deadlines are after those of the class."""
    return [
        (dates_for(row, member).due_at - row.due_at).days
        for row in member.classroom.assignments.order_by("pk")
    ]


def test_scores_and_to_do_lists_use_the_dates_of_the_group(room, amara):
    birk, scores = room.memberships.get(nickname="Birk"), scores_of(room)

    assert [scores.of_learner(member)[0].points for member in (amara, birk)] == [None, 0]
    assert [schedule.items_of(room, member)[0].is_overdue for member in (amara, birk)] == [False, True]


def test_term_shows_the_dates_of_the_chosen_group(room, week, amara, signed_in):
    page = signed_in.get(f"/teach/classes/{room.pk}/term/?group=Lab B")

    assert page.context["sections"][0].dates["due_at"] == week.due_at + 2 * DAY
    assert "Lab B: 2 days later." in page.text and "0 of 1 done" in page.text


def test_form_shifts_one_week_and_refuses_bad_input(room, week, amara, signed_in):
    assignments.assign(classroom=room, by=None, lesson="1.1", due_at=week.due_at)
    assignments.assign(classroom=room, by=None, title="Midterm", week=week)
    url, fields = f"/teach/classes/{room.pk}/term/groups/", {"group": "Lab B", "week": week.pk, "days": -1}

    signed_in.post(url, fields)
    for bad in ({"group": "Lab X"}, {"days": 999}, {"week": week.pk + 1}):
        assert signed_in.post(url, fields | {"days": 5} | bad).status_code == 400
    assert list_delays(amara) == [-1, 2, 0]

    signed_in.post(url, {"group": "Lab B", "days": 0})
    assert not GroupDates.objects.exists()


def test_shift_follows_changes_of_the_term(room, week, amara, signed_in):
    weeks.change(week, due_at=week.due_at + 3 * DAY)
    assert list_delays(amara) == [2]

    weeks.move_from(week, 7)
    assert list_delays(amara) == [2]

    due = f"{timezone.localtime() + 30 * DAY:%Y-%m-%dT%H:%M}"
    fields = {"week": week.pk, "due_at": due, "points": 10, "participation_percent": 0, "late_penalty": 0}
    response = signed_in.post(
        f"/teach/classes/{room.pk}/term/assignments/{room.assignments.get().pk}/", fields
    )
    assert response.status_code == 302 and list_delays(amara) == [2]


def test_copy_moves_the_dates_of_groups(room, instructor, amara):
    new = copies.copy_class(classroom=room, by=instructor, name="Spring", begins=timezone.localdate())

    copied = new.assignments.get()
    assert copied.group_dates.get(group="Lab B").due_at == copied.due_at + 2 * DAY


def test_extension_must_be_later_than_the_deadline_of_the_group(room, week, amara):
    with pytest.raises(Refused):
        extensions.extend(membership=amara, rows=room.assignments.all(), by=None, due_at=week.due_at + DAY)


def test_own_exercise_opens_with_the_group(room, amara):
    room.assignments.create(exercise="private", starts_at=timezone.now() - DAY)
    group_shifts.shift(classroom=room, group="Lab B", days=2)

    assert [authored.is_assigned(owner * 32, "private") for owner in "ab"] == [False, True]


def test_term_lasts_until_the_last_group_is_due(room, amara):
    long_ago = timezone.now() - 900 * DAY
    room.assignments.update(created_at=long_ago, starts_at=long_ago, due_at=long_ago)

    assert list(retention.classes_in_term_since(timezone.now())) == [room]


def test_link_to_extensions_preselects_the_overdue_work(room, amara, signed_in):
    birk, url = room.memberships.get(nickname="Birk"), f"/teach/classes/{room.pk}/term/extensions/"
    assignments.assign(classroom=room, by=None, lesson="1.1", due_at=timezone.now() + DAY)

    assert signed_in.get(url, {"search": "bir"}).context["matches"] == [birk]
    assert '<option value="overdue" selected>' in signed_in.get(url, {"member": birk.pk}).text
    due = f"{timezone.localtime() + 5 * DAY:%Y-%m-%dT%H:%M}"
    signed_in.post(url, {"membership": birk.pk, "rows": "overdue", "due_at": due})

    assert birk.extensions.get().assignment.lesson == "0.1"
