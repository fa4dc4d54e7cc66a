"""After the start, the server prepares only the lessons that it expects to be opened."""

from datetime import timedelta

import pytest
from django.core.cache import caches
from django.core.cache.utils import make_template_fragment_key
from django.utils import timezone

from courses import catalogue
from courses.catalogue import warming
from courses.models import Classroom
from k8sarch.cluster import parse_spec
from k8sarch.sandbox.engine.host.host import host


def teach(room: Classroom, number: str, *, days_ago: int) -> None:
    created = timezone.now() - timedelta(days=days_ago)
    Classroom.objects.filter(pk=room.pk).update(lesson=number, created_at=created)


@pytest.mark.parametrize("number", ["", "99.9", "0.1"])
def test_the_first_lesson_is_always_expected_once(room, choice_lesson, number):
    teach(room, number, days_ago=0)

    assert warming.expected_lessons() == [choice_lesson]


def test_the_lesson_of_a_class_is_expected_while_its_members_visit(room, join, choice_lesson, number_lesson):
    join(room, "ada")
    teach(room, number_lesson.number, days_ago=100)
    assert warming.expected_lessons() == [number_lesson, choice_lesson]

    room.memberships.update(last_visited_at=timezone.now() - warming.ACTIVE_WITHIN)
    assert warming.expected_lessons() == [choice_lesson]


def test_only_the_latest_classes_count(room, other_room, short_course, monkeypatch):
    first, second = short_course.lessons
    monkeypatch.setattr(warming, "CLASS_LESSONS_MAX", 1)
    teach(room, second.number, days_ago=2)
    teach(other_room, first.number, days_ago=1)

    assert warming.expected_lessons() == [first]


@pytest.mark.parametrize("is_sharded", [False, True])
def test_only_the_given_lessons_are_prepared(short_course, number_lesson, settings, monkeypatch, is_sharded):
    settings.IS_SHARDED = is_sharded
    monkeypatch.setattr(host.worker, "templates", {})

    list(warming.warm_up([number_lesson]))

    keys = {each: make_template_fragment_key("opening", [each.number, "en"]) for each in short_course.lessons}
    assert [each for each, key in keys.items() if key in caches["template_fragments"]] == [number_lesson]
    spec = parse_spec(catalogue.current().clusters[number_lesson.cluster])
    prepared = [each.spec for each in host.worker.templates.values() if each.is_ready]
    assert prepared == ([] if is_sharded else [spec])
