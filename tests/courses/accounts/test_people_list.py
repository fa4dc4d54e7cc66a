"""People as the list of a large class, its tutors, and the page of one learner."""

from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone

from courses.accounts.views.people import PEOPLE_PER_PAGE
from courses.classroom import roster, team
from courses.learning import progress
from courses.limits import MERGE_CHOICES_SHOWN, NOTES_MAX
from courses.models import Note
from courses.term import assignments
from tests.courses.members import member, member_url, people_url

pytestmark = pytest.mark.django_db
COUNT = PEOPLE_PER_PAGE + 2


@pytest.fixture
def members(room):
    entries = [roster.Entry(f"Émile {n:03}", group="AB"[n % 2]) for n in range(COUNT)]
    return roster.update(classroom=room, entries=entries)


def list_members(client: Client, room, **query: object) -> list:
    return list(client.get(people_url(room), query).context["members"])


def test_list_has_pages_and_a_search(room, signed_in, members):
    assert list_members(signed_in, room, page=2) == members[PEOPLE_PER_PAGE:]
    assert list_members(signed_in, room, search="007 éMILE") == [members[7]]
    assert list_members(signed_in, room, page="x", search="\0", show="x", order="x")[0] == members[0]


def test_tutor_sees_their_group_until_they_leave_the_team(room, signed_in, other_instructor, members):
    tutor = Client()
    tutor.force_login(other_instructor, backend="django.contrib.auth.backends.ModelBackend")
    form = {"group": "B", "user": other_instructor.pk}
    assert "Nothing was changed" in signed_in.post(people_url(room, "tutor/"), form, follow=True).text
    team.set_role(classroom=room, user=other_instructor, is_assistant=True)

    for group in ("B", "B", "A", "No such group"):
        signed_in.post(people_url(room, "tutor/"), {**form, "group": group})
    signed_in.post(people_url(room, "tutor/"), {**form, "group": "A", "remove": ""})

    assert room.tutors.get().group == "B"
    assert list_members(tutor, room) == members[1::2]
    team.remove(classroom=room, user_id=other_instructor.pk)
    assert not room.tutors.exists()


def test_merge_offers_few_learners_and_finds_the_others(room, signed_in, join, members):
    join(room, "Ami")
    url, last_option = member_url(room, "Ami"), f'<option value="{members[-1].pk}">'

    page = signed_in.get(url).text

    assert page.count("<option") == MERGE_CHOICES_SHOWN + 1 and last_option not in page
    assert last_option in signed_in.get(url, {"search": members[-1].name}).text


def test_page_of_a_learner_shows_their_work(room, signed_in, join, choice_lesson, number_lesson):
    join(room, "Ami")
    assignments.assign(
        classroom=room, by=None, lesson=number_lesson.number, due_at=timezone.now() - timedelta(days=1)
    )
    assignments.assign(classroom=room, by=None, title="Midterm")
    progress.open_lesson(owner=member(room, "Ami").learner_id, lesson=choice_lesson)

    page = signed_in.get(member_url(room, "Ami"))

    work = page.context["work"]
    assert (work.grade, work.finished, work.assigned, len(work.overdue)) == (0, 0, 1, 1)
    assert "overdue since" in page.text and "Midterm" in page.text and choice_lesson.title in page.text


def test_notes_are_written_and_deleted(room, other_room, signed_in, join):
    join(room, "Ami")
    about_class, foreign = room.notes.create(text="Bring cables"), other_room.notes.create(text="Not ours")

    page = signed_in.post(member_url(room, "Ami", "notes/"), {"text": "<b>Was ill"}, follow=True)

    assert "&lt;b&gt;Was ill" in page.text and "Bring cables" in signed_in.get(people_url(room)).text
    for note in (about_class, foreign, member(room, "Ami").notes.get()):
        signed_in.post(people_url(room, f"notes/{note.pk}/delete/"))
    assert Note.objects.get() == foreign


def test_notes_about_a_learner_are_limited(room, signed_in, members):
    Note.objects.bulk_create(Note(classroom=room, membership=members[0], text="x") for _ in range(NOTES_MAX))

    page = signed_in.post(member_url(room, "Learner 1", "notes/"), {"text": "One more"})

    assert page.status_code == 400 and "the maximum" in page.text and Note.objects.count() == NOTES_MAX
