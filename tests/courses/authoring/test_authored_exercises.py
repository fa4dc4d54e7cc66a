"""Importing, proving, changing and sharing an exercise."""

from datetime import timedelta

import pytest
from asgiref.sync import sync_to_async
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from courses import catalogue
from courses.accounts import own_data, retention
from courses.authoring import drafts, texts
from courses.classroom import team
from courses.models import AuthoredExercise, ClassExam, Learner
from courses.practice import attempts, authored
from courses.term.assignments import assign
from tests.support.authoring import TEXT, published

LIST = "/teach/exercises/"
GOAL = "Create the namespace blue."
HOSTILE = {
    "alias": (TEXT + "hints: &a [*a, *a]", "Line 11: anchors"),
    "depth": (TEXT + "hints: " + "[" * 9000, "Line 11: this is nested"),
    "size": (TEXT + "#" * 900_000, "Line 11: the text is longer"),
    "placeholders": (TEXT + f"values: {{a: {'<a>' * 2000}}}", "Line 11: the placeholders"),
    "script link": (TEXT.replace(GOAL, "a [b](javascript:x)"), "Line 4: "),
    "link by reference": (TEXT.replace(GOAL, r'"[b]\n\n[b]: javascript:x"'), "Line 4: "),
    "picture": (TEXT.replace(GOAL, "a ![](https://example.org/a.png)"), "Line 4: pictures"),
    "lexer": (TEXT.replace(GOAL, r'"```perl\nx\n```"'), "Line 4: a block of code"),
    "table": (
        TEXT.replace(GOAL, '"' + r"\n".join(["|a" * 80, "|-" * 80, *"a" * 80]) + '"'),
        "Line 4: a table",
    ),
    "null": (TEXT.replace(GOAL, r'"a\0"'), "Line 4: control"),
    "file": (TEXT.replace("workers: 1", "objects: /etc/passwd"), "Line 3: unknown key"),
    "machines": (TEXT.replace("workers: 1", "workers: 200"), "Line 3: workers is 200"),
    "long setup": (TEXT + "setup: [run 9h]", "Line 11: the setup"),
    "long wait": (TEXT + "wrong: [run 9h]", "Line 11: 'wrong' can wait"),
    "last cause": (TEXT + "causes:\n- {say: a}\n- {say: b}\n- {setup: run x}", "Line 14: "),
    "encoding": (TEXT + "# Müller", "Line 11: this is not UTF-8"),
}


def upload(client, text):
    return client.post(LIST, {"file": SimpleUploadedFile("a.yaml", text.encode("latin-1"))}, follow=True)


@pytest.mark.parametrize("name", HOSTILE)
def test_bad_file_is_refused_with_its_line(signed_in, name):
    text, message = HOSTILE[name]

    assert upload(signed_in, text).context["form"].errors["file"][0].startswith(message)
    assert not AuthoredExercise.objects.exists()


def test_html_and_template_tags_stay_text(signed_in):
    hostile = "a <img src=x> {{ 7|add:7 }}"
    page = upload(signed_in, TEXT.replace(GOAL, hostile).replace("A place", hostile)).content.decode()

    assert "&lt;img src=x&gt; {{ 7|add:7 }}" in page and "<img src=x" not in page


def test_our_own_tasks_are_within_the_limits():
    for path in catalogue.CONTENT.glob("practice/*.yaml"):
        texts.read(path.read_text())


@pytest.mark.django_db(transaction=True)
async def test_attempt_keeps_its_version_and_a_proof_continues_where_it_was(instructor):
    row = await sync_to_async(published)(instructor)
    await Learner.objects.acreate(id="ines", user=instructor)
    attempt = await sync_to_async(lambda: attempts.ensure_saved(attempts.find("ines", row.slug)))()
    await sync_to_async(drafts.save)(row, TEXT.replace("blue", "<a>") + "values: {a: [red, green]}")
    assert (await sync_to_async(attempts.find_exercise)(row.slug)).version == 1
    row.proofs[0]["problem"] = ""  # by a process that has died
    await row.asave()

    await drafts.resume(instructor.pk)

    assert (await sync_to_async(attempts.find_exercise)(row.slug)).version == 2
    assert (await sync_to_async(attempts.variant_of)(attempt)).goal == GOAL
    await sync_to_async(attempts.take_next_variant)(attempt)
    assert (await sync_to_async(attempts.variant_of)(attempt)).goal != GOAL


FAILURES = {
    "No such file": TEXT.replace("kubectl create namespace blue", f"cat {__file__}"),
    "Doing nothing passes.": TEXT + "setup: [kubectl create namespace blue]",
    "Waiting for six minutes passes.": TEXT + "setup: [sleep 100; kubectl create namespace blue]",
    "could not be played": TEXT + "wrong: [fault power_off machine=worker-7]",
}


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("said", FAILURES)
async def test_failed_proof_is_explained_and_makes_no_version(instructor, signed_in, said):
    row = await sync_to_async(drafts.create)(instructor, FAILURES[said])

    await drafts.resume(instructor.pk)

    assert said in (await sync_to_async(signed_in.get)(row.url)).content.decode()
    assert not await row.versions.aexists()


def test_learners_reach_it_only_when_it_is_assigned_or_public(instructor, signed_in, room, join, client):
    row, amara = published(instructor), join(room, "Amara")
    page = f"/practice/tasks/{row.slug}/"
    ClassExam.objects.create(
        assignment=assign(classroom=room, by=instructor, title="Exam"), pool={row.slug: 1}
    )
    assign(classroom=room, by=instructor, exercise=row.slug, starts_at=timezone.now() + timedelta(days=1))
    assert amara.get(page).status_code == amara.post(f"{page}hint/").status_code == 404

    room.assignments.update(starts_at=None)
    assert (amara.get(page).status_code, client.get(page).status_code) == (200, 404)

    signed_in.post(f"{row.url}share/", {"sharing": "private", "is_public": "on"})
    assert client.get(page).status_code == 200


@pytest.mark.parametrize("sharing", ["link", "library"])
def test_colleague_gets_the_latest_version_and_never_the_draft(
    other_instructor, instructor, signed_in, sharing
):
    row = published(other_instructor)
    drafts.save(row, TEXT.replace("blue", "unproved"))
    AuthoredExercise.objects.update(sharing=sharing)

    assert (row.slug in signed_in.get(LIST).content.decode()) == (sharing == "library")
    assert b"unproved" not in signed_in.get(row.url).content
    assert signed_in.get(f"{row.url}file/").content.decode() == TEXT
    assert signed_in.post(f"{row.url}text/", {"text": TEXT}).status_code == 404
    signed_in.post(f"{row.url}copy/")
    assert instructor.exercises.get().draft == TEXT


def test_assistant_cannot_assign_their_own_exercise(instructor, signed_in, other_room):
    team.set_role(classroom=other_room, user=instructor, is_assistant=True)
    row = published(instructor)
    url = reverse("courses:authored_assign", args=[other_room.pk, row.slug])

    assert signed_in.post(url).status_code == 403 and not other_room.assignments.exists()
    assert url not in signed_in.get(row.url).text


def test_library_keeps_the_solution_from_an_instructor_who_attends_the_class(
    instructor, other_instructor, room
):
    row = published(instructor)
    AuthoredExercise.objects.update(sharing="library")
    ClassExam.objects.create(
        assignment=assign(classroom=room, by=instructor, title="Exam"), pool={row.slug: 1}
    )
    room.memberships.create(learner=Learner.objects.create(id="otto", user=other_instructor), nickname="Otto")

    assert not authored.readable_by(other_instructor) and attempts.find("otto", row.slug) is None


def test_exercise_outlives_its_author_only_while_a_class_uses_it(other_instructor, instructor, room):
    used, _unused = published(other_instructor), published(other_instructor)
    assignment = assign(classroom=room, by=instructor, exercise=used.slug)
    assert own_data.account_data(other_instructor)["exercises"][0]["versions"][0]["text"] == TEXT

    own_data.remove(owner="", user=other_instructor)
    assert AuthoredExercise.objects.get() == used and used.slug in authored.usable_by(instructor)

    assignment.delete()
    for each in retention.old_accounts(timezone.now() - timedelta(days=1)):
        each.remove()
    assert not AuthoredExercise.objects.exists()
