"""The operators' page: what it says about the processes, and what it leaves out."""

from datetime import timedelta
from uuid import uuid4

import pytest
from django.contrib.auth import get_user_model
from django.test import Client
from django.utils import timezone

from courses import shards
from courses.limits import CLASSES_DRAWN_MAX, PROCESSES_DRAWN_MAX
from courses.models import Classroom
from k8sarch.sandbox import api as sandboxes
from k8sarch.sharding.leases import from_now
from k8sarch.sharding.models import Process, SandboxLock, Shard

STATE = "/operators/state/"


@pytest.fixture
def operator(db):
    client = Client()
    user = get_user_model().objects.create_user("olga", is_staff=True)
    client.force_login(user, backend="django.contrib.auth.backends.ModelBackend")
    return client


def process(name: str, lease_left: float = 3600, **fields) -> Process:
    return Process.objects.create(
        name=name, address=f"{name}:8000", release="abc", expires_at=from_now(lease_left), **fields
    )


def machines(client: Client) -> dict[str, dict]:
    return {each["name"]: each for each in client.get(STATE).json()["processes"]}


def test_a_process_shows_its_figures_and_classes_and_only_counts_people(operator, room, other_room, join):
    join(room, "Amara"), join(room, "Birk")
    one, two = process("one", cpu=0.25, sockets=7, proxied=3), process("two")
    Shard.objects.create(key=f"class/{room.pk}", process=one)
    Shard.objects.create(key=f"class/{other_room.pk}", process=two)
    Shard.objects.create(key="person/secret", process=one)
    SandboxLock.objects.bulk_create(SandboxLock(sandbox=uuid4(), process=one) for _ in range(4))

    shown = machines(operator)

    figures = {"cpu": 0.25, "sockets": 7, "proxied": 3, "clusters": 4, "people": 1, "class_count": 1}
    assert {name: shown["one"][name] for name in figures} == figures
    assert shown["one"]["classes"] == [{"id": room.pk, "name": "Monday course", "members": 2}]
    assert shown["two"]["classes"] == [{"id": other_room.pk, "name": "Tuesday course", "members": 0}]
    for url in ("/operators/", STATE):
        assert not [word for word in ("secret", "Amara") if word in operator.get(url).text]


def test_the_lease_decides_the_state(operator):
    process("ready"), process("leaving", is_leaving=True)
    process("late", 2, is_leaving=True), process("over", -10)

    shown = machines(operator)

    states = {name: each["state"] for name, each in shown.items()}
    assert states == {"ready": "ready", "leaving": "leaving", "late": "late", "over": "late"}
    assert shown["over"]["lease_left"] == 0


def test_a_large_site_costs_few_queries_and_shows_the_latest_classes(operator, django_assert_max_num_queries):
    full, *_ = [process(f"server-{number:02}") for number in range(PROCESSES_DRAWN_MAX + 2)]
    rooms = Classroom.objects.bulk_create(Classroom(name=f"{n}", join_code=f"{n}") for n in range(100))
    Shard.objects.bulk_create(
        Shard(key=f"class/{room.pk}", process=full, claimed_at=timezone.now() + timedelta(minutes=number))
        for number, room in enumerate(rooms)
    )
    Shard.objects.bulk_create(Shard(key=f"person/{number}", process=full) for number in range(3000))

    with django_assert_max_num_queries(10):
        state = operator.get(STATE).json()

    first = state["processes"][0]
    assert (len(state["processes"]), state["not_drawn"]) == (PROCESSES_DRAWN_MAX, 2)
    assert (first["class_count"], first["people"]) == (100, 3000)
    assert [each["id"] for each in first["classes"]] == [room.pk for room in rooms[-CLASSES_DRAWN_MAX:]]


def test_the_shard_of_a_deleted_class_is_not_drawn(operator, room):
    Shard.objects.create(key=f"class/{room.pk + 1}", process=process("one"))

    assert machines(operator)["one"]["classes"] == []


def test_names_are_escaped(operator, room):
    Classroom.objects.update(name="</script><b>class")
    Shard.objects.create(key=f"class/{room.pk}", process=process("<b>server"))

    page = operator.get("/operators/").text

    assert "<b>class" not in page and "<b>server" not in page and "\\u003Cb\\u003Eclass" in page


def test_with_sqlite_it_shows_the_one_process_and_says_how_to_get_more(operator, settings):
    settings.IS_SHARDED = False

    (only,) = machines(operator).values()

    assert (only["name"], only["state"], only["lease_left"]) == (settings.PROCESS_NAME, "ready", None)
    assert only["clusters"] == sandboxes.count_in_memory()
    assert "set DATABASE_URL" in operator.get("/operators/").text


def test_only_operators_get_the_link(operator, signed_in):
    assert 'href="/operators/"' in operator.get("/sources/").text
    assert 'href="/operators/"' not in signed_in.get("/sources/").text


def test_any_process_serves_state(room, join, settings):
    session = join(room, "Amara").cookies[settings.SESSION_COOKIE_NAME]
    scope = {"type": "http", "headers": [(b"cookie", f"{session.key}={session.value}".encode())]}

    assert shards.resolve_shard({**scope, "path": "/lessons/"}).shard == f"class/{room.pk}"
    assert shards.resolve_shard({**scope, "path": STATE}).shard == ""
