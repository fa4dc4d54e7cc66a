"""An exam in a class with groups: whether it fits, the proposed sittings, and the dates of each group."""

from datetime import timedelta

import pytest
from django.utils import timezone

from courses.errors import Refused
from courses.exams import capacity
from courses.exams.overview import EXAM_ROWS_SHOWN
from courses.limits import EXAM_WRITERS_MAX
from courses.models import ClassExam, Learner, Membership, Sitting
from courses.term.assignments import assign

pytestmark = pytest.mark.django_db
HOUR = timedelta(hours=1)
WARNING = "This exam does not fit."


@pytest.fixture
def exam(room, instructor) -> ClassExam:
    """An open exam without tasks."""
    now = timezone.now().replace(minute=0, second=0, microsecond=0)
    assignment = assign(classroom=room, by=instructor, title="Final", starts_at=now, due_at=now + 2 * HOUR)
    return ClassExam.objects.create(assignment=assignment, tasks=0, minutes=180, proved_under="earlier")


def enrol(room, sizes: dict[str, int]) -> None:
    members = [
        Membership(classroom=room, learner_id=f"{group}{number}", nickname=f"{group}{number:03}", group=group)
        for group, size in sizes.items()
        for number in range(size)
    ]
    Learner.objects.bulk_create(Learner(id=member.learner_id) for member in members)
    Membership.objects.bulk_create(members)


def test_exam_that_does_not_fit_offers_sittings_that_do(exam, room, signed_in):
    enrol(room, {"A": EXAM_WRITERS_MAX - 20, "B": 21, "C": 10, "": 10})
    exam.assignment.extensions.create(membership=room.memberships.first(), extra_minutes=20)
    assert WARNING not in signed_in.get(exam.results_url).text
    ClassExam.objects.update(tasks=1)
    assert WARNING in signed_in.get(exam.results_url).text

    address, opened_at = f"{exam.results_url}sittings/", timezone.now()
    forms = signed_in.get(address).context["forms"]
    page = signed_in.post(
        address, {field.html_name: field.initial for form in forms for field in form}, follow=True
    )

    assert WARNING not in page.text
    first, second, third = exam.assignment.group_dates.order_by("group")
    assert first.starts_at == third.starts_at >= opened_at
    assert (first.due_at - first.starts_at, second.starts_at - first.due_at) == (3.25 * HOUR, HOUR / 2)


@pytest.mark.parametrize(("group", "reason"), [("A", "A is too large"), ("", "have no group")])
def test_no_sittings_are_proposed_for_a_crowd_that_cannot_be_split(exam, room, group, reason):
    enrol(room, {group: EXAM_WRITERS_MAX + 1})

    with pytest.raises(Refused, match=reason):
        capacity.propose_sittings(exam)


@pytest.mark.parametrize("has_end", [False, True])
def test_bad_sitting_changes_nothing(exam, room, signed_in, has_end):
    enrol(room, {"A": 1})
    dates = exam.assignment.group_dates.create(group="A", due_at=timezone.now())
    starts, due = signed_in.get(f"{exam.results_url}sittings/").context["forms"][0]

    noon = f"{timezone.now():%Y-%m-%d}T12:00"
    fields = {starts.html_name: noon, due.html_name: noon if has_end else ""}
    response = signed_in.post(f"{exam.results_url}sittings/", fields)

    assert response.status_code == 400 and exam.assignment.group_dates.get() == dates


def test_dates_of_a_group_open_and_end_its_sitting(exam, room, join, signed_in):
    amara, now = join(room, "Amara"), timezone.now()
    room.memberships.update(group="A")
    dates = exam.assignment.group_dates.create(group="A", starts_at=now + HOUR, due_at=now + 2 * HOUR)
    assert "not open yet" in amara.post(exam.url, follow=True).text
    refusal = signed_in.post(f"{exam.results_url}act/", {"do": "release"}, follow=True)
    assert "The sitting of A has not begun" in refusal.text

    exam.assignment.group_dates.update(starts_at=now)
    amara.post(exam.url)
    assert Sitting.objects.get().ends_at == dates.due_at

    dates.due_at += HOUR / 2
    dates.save()
    assert Sitting.objects.get().ends_at == dates.due_at


def test_one_group_is_reopened(exam, room, signed_in):
    enrol(room, {"A": 1, "B": 1})
    for owner in ("A0", "B0"):
        exam.sittings.create(learner_id=owner, ends_at=timezone.now(), share=0, is_collected=True)

    signed_in.post(f"{exam.results_url}act/", {"do": "reopen", "minutes": 30, "group": "B"})

    assert Sitting.objects.get(share=None).learner_id == "B0"


def test_results_show_one_page_of_one_group(exam, room, signed_in):
    enrol(room, {"A": EXAM_ROWS_SHOWN + 1, "B": 1})

    page = signed_in.get(exam.results_url, {"group": "A", "page": 2}).context["overview"].page

    assert [row.member.learner_id for row in page] == [f"A{EXAM_ROWS_SHOWN}"]


def test_results_tell_the_share_of_the_final_grade(exam, room, signed_in):
    room.weights = {"lesson": 30, "exam": 70}
    room.save()

    assert "70 %" in signed_in.get(exam.results_url).text
