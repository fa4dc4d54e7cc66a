"""The mock exam: its draw, its clock, what it withholds, and its score."""

from collections import Counter
from random import Random

import pytest
from asgiref.sync import sync_to_async
from django.utils import timezone

from courses.accounts.merging import merge
from courses.catalogue import exercises
from courses.catalogue.what_next import Domain
from courses.models import Learner, Sitting
from courses.practice import attempts, domains, exams
from k8sarch.cluster import parse_command
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.protocol.requests import RequestError
from tests.courses.sockets import open_socket, receive_kind

TASK = """
title: A namespace
minutes: 2
exams: {EXAM: {domain: Machines, objective: Cut the power}}
lessons: ["%s"]
cluster: {workers: 1}
goal: Create the namespace ledger.
done: It exists.
settle: 1
checks: [{say: The namespace exists., probe: kubectl get namespace ledger}]
hints: [Ask kubectl for help.]
solution: [kubectl create ns ledger]
"""


@pytest.fixture
def mock(own_content, client, db) -> Sitting:
    (own_content / "practice").mkdir()
    for slug, lesson in (("one", "0.1"), ("two", "1.1")):
        (own_content / f"practice/{slug}.yaml").write_text(TASK % lesson)
    client.post("/practice/exams/", {"exam": "EXAM"})
    return Sitting.objects.get()


def finish(client, mock: Sitting) -> str:
    client.post(f"{mock.url}end/")
    for _ in mock.attempts.all():
        client.post(f"{mock.url}grade/")
    return client.get(mock.url).text


@pytest.mark.parametrize(("name", "counts"), [("CKA", [5, 4, 3, 2, 2]), ("CKAD", [4, 3, 3, 3, 3])])
def test_draw_follows_the_weights_and_prefers_new_tasks(name, counts, settings):
    del settings.LESSON_CONTENT
    exam = domains.exams()[name]
    by_domain = domains.tasks_of(exam)
    seen = {tasks[0].slug for _, tasks in by_domain}

    drawn = set(domains.draw(exam, seen, Random(1)))

    found = Counter(domains.domain_of(each, name) for each in drawn)
    assert [found[domain.title] for domain in exam.domains] == counts
    assert seen.isdisjoint(each.slug for each in drawn)
    assert drawn != set(domains.draw(exam, seen, Random(2)))
    assert sum(len(tasks) for _, tasks in by_domain) == sum(
        name in each.exams for each in exercises.practice().values()
    )


def test_domains_count_by_weight_and_not_by_their_number_of_tasks():
    large = Domain(title="Large", percent="66", topics=())
    small = Domain(title="Small", percent="34", topics=())
    score = exams.Score([exams.DomainScore(large, 1, 1), exams.DomainScore(small, 0, 9)], [])

    assert (score.percent, score.is_passed) == (66, True)


def test_starting_again_keeps_the_exam_and_its_clock(mock, client):
    assert client.post("/practice/exams/", {"exam": "EXAM"}).url == mock.url
    assert Sitting.objects.get().ends_at == mock.ends_at and mock.attempts.count() == 2


def test_no_help_and_no_verdict_before_the_end(mock, client):
    attempt, practice = mock.attempts.get(exercise="one"), "/practice/tasks/one/"

    client.post(f"{mock.url}grade/")

    assert not mock.attempts.exclude(result={})
    assert attempt.variant != attempts.find(mock.learner_id, "one").variant
    assert "create ns" not in client.get(attempt.url).text
    assert client.get(practice).url == mock.url
    for address in (attempt.url, practice):
        assert {client.post(f"{address}{form}/").status_code for form in ("hint", "check", "another")} == {
            404
        }
    assert "Not passed" in finish(client, mock)
    assert "create ns" in client.get(attempt.url).text and client.get(practice).status_code == 200


@pytest.mark.django_db(transaction=True)
async def test_only_work_before_the_deadline_counts(mock, client):
    for slug, reply in (("one", "printed"), ("two", "error")):
        attempt = await mock.attempts.aget(exercise=slug)
        socket = await open_socket(f"/ws{attempt.url}", client)
        await socket.send_json_to({"do": "hello", "since": None})
        await receive_kind(socket, "projection")
        if slug == "two":
            await Sitting.objects.aupdate(ends_at=timezone.now())
        await socket.send_json_to({"do": "kubectl", "line": "kubectl create ns ledger"})
        await receive_kind(socket, reply)
        await socket.disconnect()

    page = await sync_to_async(finish)(client, mock)

    assert "50 %" in page and "1.1 A number" in page and "0.1 One choice" not in page
    listed = await sync_to_async(client.get)("/practice/")
    assert "<b>1 of 2</b> tasks solved" in listed.text and "50 %" in listed.text


@pytest.mark.django_db(transaction=True)
async def test_deadline_also_holds_outside_the_page_of_the_task(mock):
    sandbox = await sync_to_async(attempts.open_sandbox)(await mock.attempts.afirst())
    await sync_to_async(exams.end)(mock)

    with pytest.raises(RequestError, match="The exam is over"):
        await sandboxes.execute(sandbox, parse_command("kubectl create ns ledger"))


def test_task_that_cannot_be_checked_is_skipped_only_once(mock, client):
    client.post(f"{mock.url}end/")
    for _ in range(2):
        client.post(f"{mock.url}grade/", {"skip": mock.attempts.first().key})

    assert ["could not" in each.result["message"] for each in mock.attempts.order_by("pk")] == [True, False]


def test_only_the_latest_exams_are_kept(mock, client):
    for _ in range(exams.EXAMS_KEPT):
        finish(client, Sitting.objects.last())
        client.post("/practice/exams/", {"exam": "EXAM"})

    assert Sitting.objects.count() == exams.EXAMS_KEPT and client.get(mock.url).status_code == 404


def test_exam_follows_a_merged_learner(mock):
    target = Learner.objects.create(id="b" * 32).pk

    merge(source=mock.learner_id, target=target)

    assert exams.unfinished(target) == mock
