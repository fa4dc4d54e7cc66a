"""The people and objects for which the access matrix (`access.py`) is checked."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from asgiref.sync import sync_to_async
from django.contrib.auth.models import User
from django.test import Client
from django.urls import URLPattern, URLResolver

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.classroom import classes, live
from courses.classroom.help import offers
from courses.identity.users import allow_creating_classes
from courses.models import ClassFault, Classroom, Lecture, Offer
from k8sarch.sandbox import api as sandboxes
from k8sarch.sandbox.engine.actions import moments as engine_moments
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.models import Moment, SandboxRecord
from k8sarch.sandbox.storage import moments
from tests.support.access import FILLINGS, PERSONS, Page

PASSWORD = "a long enough password"
BACKEND = "django.contrib.auth.backends.ModelBackend"
MARKUP = "<xss>"  # in the names of the class and its learner; every page must escape it


@dataclass
class World:
    """Ines' class with Amara, and what else the persons of the matrix need."""

    clients: dict[str, Client]
    room: Classroom
    other_room: Classroom
    amara: str
    module: str
    lesson: Lesson
    sandbox: SandboxRecord
    offer: Offer
    class_fault: ClassFault
    lecture: Lecture
    moment: Moment | None = None
    token: str = ""


def create_account(name: str, **fields: Any) -> tuple[User, Client]:
    user = User.objects.create_user(name, password=PASSWORD, **fields)
    client = Client()
    client.force_login(user, backend=BACKEND)
    return user, client


def join_class(client: Client, room: Classroom, nickname: str) -> str:
    """The owner of the browser that has joined."""
    response = client.post("/join/", {"code": room.join_code, "nickname": nickname})
    assert response.status_code == 302, response.content
    return client.session["owner"]


def create_world_without_moment() -> World:
    people = {name: Client() for name in PERSONS[:3]}
    accounts = {}
    for person, name in zip(PERSONS[3:], ("kim", "ines", "jo", "otto", "sam"), strict=True):
        staff = {"is_staff": True, "is_superuser": True} if person == "staff" else {}
        accounts[person], people[person] = create_account(name, **staff)
    for person in ("instructor", "outsider"):
        allow_creating_classes(accounts[person])
    room = classes.create(instructor=accounts["instructor"], name=f"Monday course {MARKUP}")
    room.instructors.add(accounts["assistant"])
    room.assistants.add(accounts["assistant"])
    other_room = classes.create(instructor=accounts["outsider"], name="Tuesday course")
    for person, client in people.items():
        if person != "anonymous":
            client.get("/sandboxes/")
            client.get("/join/")
    amara = join_class(people["learner"], room, f"Amara {MARKUP}")
    join_class(people["account"], room, "Kim")
    join_class(people["stranger"], other_room, "Birk")
    course = catalogue.current().course
    lesson = next(lesson for lesson in course.lessons if lesson.predict and lesson.task and lesson.quizzes)
    spec = {"control_planes": 1, "workers": 2, "zones": 1}
    sandbox = sandboxes.get_or_create_for_lesson(amara, lesson.number, lesson.title, spec)
    membership = room.memberships.get(learner=amara)
    live.teach(classroom=room, lesson=lesson, is_lecture=True)
    lecture = room.lectures.get()
    lecture.attendances.create(membership=membership)
    offer = offers.send_message(classroom=room, by=accounts["instructor"], message="Hello", to=membership)
    affected = ClassFault.objects.create(classroom=room, lesson=lesson.number, lines=[], label="x")
    return World(
        people,
        room,
        other_room,
        amara,
        lesson.module_slug,
        lesson,
        sandbox,
        offer,
        affected,
        lecture,
    )


async def create_world() -> World:
    """The same with a moment that Amara kept."""
    world = await sync_to_async(create_world_without_moment)()
    world.moment = await engine_moments.save_moment(host, world.sandbox.id, world.amara, None, picture="AAAA")
    world.token = moments.token_of(world.moment)
    return world


def url_patterns(resolver: URLResolver, space: str = "", prefix: str = "/") -> Iterator[tuple[str, str]]:
    """Yield (name, route) of every URL. A URL without a name is named by its route."""
    for pattern in resolver.url_patterns:
        route = prefix + str(pattern.pattern)
        if isinstance(pattern, URLPattern):
            yield f"{space}{pattern.name or route}", route
        else:
            inner = f"{pattern.namespace}:" if pattern.namespace else space
            yield from url_patterns(pattern, inner, route)


def fill_route(route: str, page: Page, world: World) -> str:
    """The URL with Amara's things in its gaps. Raises KeyError with the gap that nothing fills."""
    parts = []
    for part in route.split("<"):
        gap, closes, rest = part.partition(">")
        name = gap.rpartition(":")[2]
        parts.append(str({**FILLINGS, **page.fills}[name](world)) + rest if closes else part)
    return "".join(parts)


def copy_client(client: Client) -> Client:
    """The same browser, so that a sign-out in one cell is not seen in the next."""
    again = Client()
    again.handler = client.handler  # which has loaded the middleware
    again.cookies.update(client.cookies)
    return again
