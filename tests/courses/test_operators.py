"""The operators' page: what it says about the processes, and what it leaves out."""

from datetime import timedelta
from uuid import uuid4

import pytest
from django.contrib.auth import get_user_model
from django.test import Client
from django.utils import timezone
from django.utils.html import strip_tags

from courses import shards
from courses.limits import CLASSES_LISTED_MAX, PROCESSES_LISTED_MAX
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


def read_rows(client: Client) -> list[str]:
    """Return the text of each row of the table, without its header."""
    return [" ".join(strip_tags(row).split()) for row in client.get(STATE).text.split("<tr>")[2:]]


def test_row_shows_the_load_and_the_classes_of_a_process(operator, room, other_room, join):
    join(room, "Amara"), join(room, "Birk")
    one, two = process("one", cpu=0.25, sockets=7), process("two")
    Shard.objects.create(key=f"class/{room.pk}", process=one)
    Shard.objects.create(key=f"class/{other_room.pk}", process=two)
    Shard.objects.create(key="person/secret", process=one)
    SandboxLock.objects.bulk_create(SandboxLock(sandbox=uuid4(), process=one) for _ in range(4))

    first, second = read_rows(operator)

    assert first.endswith(
        "4 clusters CPU: 25 % Sockets: 7 Monday course (2 members) 1 person without a class"
    )
    assert second.endswith("Tuesday course (0 members) 0 people without a class")
    for url in ("/operators/", STATE):
        assert not [word for word in ("secret", "Amara") if word in operator.get(url).text]


@pytest.mark.parametrize(
    ("lease_left", "is_leaving", "state"),
    [
        (3600, False, "Ready"),
        (3600, True, "Leaving"),
        (2, True, "Heartbeat late"),
        (-10, False, "Heartbeat late Lease: 0.0 s"),
    ],
)
def test_lease_decides_the_state(operator, lease_left, is_leaving, state):
    process("one", lease_left, is_leaving=is_leaving)

    assert state in read_rows(operator)[0]


def test_large_site_is_summarised_in_few_queries(operator, django_assert_max_num_queries):
    full, *_ = [process(f"server-{number:02}") for number in range(PROCESSES_LISTED_MAX + 2)]
    rooms = Classroom.objects.bulk_create(Classroom(name=f"{n}", join_code=f"{n}") for n in range(100))
    Shard.objects.bulk_create(
        Shard(key=f"class/{room.pk}", process=full, claimed_at=timezone.now() + timedelta(minutes=number))
        for number, room in enumerate(rooms)
    )
    Shard.objects.bulk_create(Shard(key=f"person/{number}", process=full) for number in range(3000))

    with django_assert_max_num_queries(10):
        rows = read_rows(operator)

    assert len(rows) == PROCESSES_LISTED_MAX and rows[-1].endswith("Not listed: 2 more.")
    latest = " ".join(f"{room.name} (0 members)" for room in rooms[-CLASSES_LISTED_MAX:])
    assert rows[0].endswith(f"Sockets: 0 {latest} and 90 more 3000 people without a class")


def test_the_shard_of_a_deleted_class_is_not_listed(operator, room):
    Shard.objects.create(key=f"class/{room.pk + 1}", process=process("one"))

    assert "member" not in read_rows(operator)[0]


def test_names_are_escaped(operator, room):
    Classroom.objects.update(name="</script><b>class")
    Shard.objects.create(key=f"class/{room.pk}", process=process("<b>server"))

    page = operator.get("/operators/").text

    assert "<b>class" not in page and "<b>server" not in page and "&lt;b&gt;class" in page


def test_with_sqlite_it_shows_the_one_process_and_says_how_to_get_more(operator, settings):
    settings.IS_SHARDED = False

    (row,) = read_rows(operator)

    assert row.startswith(settings.PROCESS_NAME) and f"Ready {sandboxes.count_in_memory()} cluster" in row
    assert "set DATABASE_URL" in operator.get("/operators/").text


def test_only_operators_get_the_link(operator, signed_in):
    assert 'href="/operators/"' in operator.get("/sources/").text
    assert 'href="/operators/"' not in signed_in.get("/sources/").text


def test_any_process_serves_state(room, join, settings):
    session = join(room, "Amara").cookies[settings.SESSION_COOKIE_NAME]
    scope = {"type": "http", "headers": [(b"cookie", f"{session.key}={session.value}".encode())]}

    assert shards.resolve_shard({**scope, "path": "/lessons/"}).shard == f"class/{room.pk}"
    assert shards.resolve_shard({**scope, "path": STATE}).shard == ""
