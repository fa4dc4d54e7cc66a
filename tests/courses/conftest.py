"""A small school: the short course, an instructor with a class, and browsers."""

import shutil
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from django.contrib.auth import get_user_model
from django.contrib.auth.models import User
from django.core.cache import caches
from django.test import Client

from courses import catalogue
from courses.catalogue.lesson_file import read_block
from courses.classroom import classes
from courses.identity import users
from k8sarch.cluster import Change, MachineWentDown
from k8sarch.sandbox.checks import CHECKS, EFFECTS, LINKS, MEASURES, Evidence, Measured, PartState
from k8sarch.sandbox.checks.evidence import done, todo
from k8sarch.sandbox.checks.links import Causes, Link

CONTENT = Path(__file__).parent / "content"
PASSWORD = "a long enough password"


def power_is_off(evidence: Evidence, since: int, machine: str) -> PartState:
    """The check of the short course: small, and about one machine."""
    if evidence.now["machines"][machine]["power"]:
        return todo(f"{machine} still has power.")
    return done(max(since, evidence.of(MachineWentDown)[-1].at), f"{machine} has no power.")


def machine_down(evidence: Evidence) -> Iterator[Change]:
    """The effect that the short course has explained."""
    return iter(evidence.of(MachineWentDown))


def link_with_message(message: str) -> Callable[[Causes], Link | None]:
    """The same effect, with a sentence about it."""

    def link(causes: Causes) -> Link | None:
        down = causes.last(MachineWentDown)
        return None if down is None else Link(message, down.at, down)

    return link


STEPS = {
    "kubelet_ended": "The kubelet of worker-1 stopped.",
    "containers_ended": "The containers of worker-1 stopped.",
    "traffic_ended": "The network of worker-1 went silent.",
    "machine_down": "worker-1 was gone.",
}


def power_went(evidence: Evidence, machine: str) -> Measured | None:
    """The measure of the short course's choice."""
    down = next(machine_down(evidence), None)
    if down is None:
        return None
    return Measured(True, down.at, down.at, down.number, f"{machine} lost its power")


@pytest.fixture(autouse=True)
def short_course(settings, monkeypatch):
    monkeypatch.setitem(CHECKS, "power_is_off", power_is_off)
    monkeypatch.setitem(MEASURES, "power_went", power_went)
    monkeypatch.setitem(MEASURES, "seconds_of_darkness", lambda evidence: None)
    monkeypatch.setitem(EFFECTS, "machine_down", machine_down)
    for name, message in STEPS.items():
        monkeypatch.setitem(LINKS, name, link_with_message(message))
    settings.LESSON_CONTENT = CONTENT
    for each in caches.all(initialized_only=True):
        each.clear()
    return catalogue.current().course


@pytest.fixture
def own_content(short_course, settings, tmp_path) -> Path:
    """A copy of the short course. A test can change it before the first request."""
    settings.LESSON_CONTENT = shutil.copytree(
        CONTENT, tmp_path / "content", ignore=shutil.ignore_patterns("practice")
    )
    return settings.LESSON_CONTENT


@pytest.fixture
def choice_lesson(short_course):
    return short_course.lessons[0]


@pytest.fixture
def number_lesson(short_course):
    return short_course.lessons[1]


@pytest.fixture
def shape_lesson(number_lesson):
    """The same lesson, with the prediction of a shape."""
    text = """
ask: Which machine?
kind: shape
among: [machines/cp-*, components/worker-*/kubelet]
wrong: {components/*: kubelets-are-machines}
"""
    return replace(number_lesson, parts=(read_block("predict", "dark", text, "lesson.md", 1),))


def teacher(name: str) -> User:
    """An account that can create classes."""
    user = get_user_model().objects.create_user(name, password=PASSWORD)
    users.allow_creating_classes(user)
    return user


@pytest.fixture
def instructor(db):
    return teacher("ines")


@pytest.fixture
def other_instructor(db):
    return teacher("otto")


@pytest.fixture
def room(instructor):
    return classes.create(instructor=instructor, name="Monday course")


@pytest.fixture
def other_room(other_instructor):
    return classes.create(instructor=other_instructor, name="Tuesday course")


@pytest.fixture
def signed_in(instructor):
    client = Client()
    client.force_login(instructor, backend="django.contrib.auth.backends.ModelBackend")
    return client


@pytest.fixture
def join(db):
    """join(room, nickname) → the client of a learner who is in that room."""

    def joined(room, nickname: str) -> Client:
        client = Client()
        response = client.post("/join/", {"code": room.join_code_shown, "nickname": nickname})
        assert response.status_code == 302, response.content
        return client

    return joined
