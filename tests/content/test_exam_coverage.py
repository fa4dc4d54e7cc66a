"""The practice tasks cover the curricula of the exams, as the page "What next" says."""

import re

import pytest
from django.test import Client

from courses import catalogue
from courses.catalogue import exercises


def exams():
    return {exam.name: exam for exam in catalogue.current().course.what_next.exams}


@pytest.mark.django_db
def test_at_least_24_objectives_of_the_cka_link_to_a_practice_task():
    """tests/content/test_exercises.py solves every practice task."""
    client = Client()
    page = client.get("/what-next/").content.decode()
    topics = page.partition('id="cka"')[2].partition("</section>")[0].split("<li ")[1:]
    links = [link for topic in topics if (link := re.search(r"/practice/tasks/([\w-]+)/", topic))]

    assert len(topics) == 27
    assert len({link[1] for link in links}) >= 24
    assert f"{len(links)} topics have practice tasks" in page
    for link in links:
        assert client.get(link[0]).status_code == 200
        assert link[1] in exercises.practice()


def test_every_task_names_objectives_of_the_curricula():
    known = {(name, (topic.domain, topic.title)) for name, exam in exams().items() for topic in exam.topics}

    for slug, task in exercises.practice().items():
        assert set(task.exams.items()) <= known, slug


def test_every_domain_has_enough_tasks_for_its_share_of_a_mock_exam():
    for exam in exams().values():
        for domain in exam.domains:
            assert sum(len(topic.tasks) for topic in domain.topics) >= 16 * domain.percent / 100, domain.title


def test_at_least_20_of_60_tasks_are_troubleshooting_on_machines():
    [domain] = [each for each in exams()["CKA"].domains if each.title == "Troubleshooting"]
    solutions = [task.variant(0).solution for topic in domain.topics for task in topic.tasks]

    assert len(exercises.practice()) >= 60
    assert sum(any(line.startswith("ssh ") for line in lines) for lines in solutions) >= 20
