"""Which shard a request belongs to, and when an open socket must reconnect."""

import pytest
from django.conf import settings
from django.contrib.auth.models import User
from django.test import Client

from courses.classroom import classes, live
from courses.classroom.sessions import sessions
from courses.shards import resolve_shard
from k8sarch.cluster import ClusterSpec
from k8sarch.sandbox.storage import store

pytestmark = pytest.mark.django_db
BACKEND = "django.contrib.auth.backends.ModelBackend"


def route_of(client: Client, path: str, kind: str = "http"):
    cookie = client.cookies.get(settings.SESSION_COOKIE_NAME)
    headers = [(b"cookie", f"{cookie.key}={cookie.coded_value}".encode())] if cookie else []
    return resolve_shard({"type": kind, "path": path, "headers": headers})


@pytest.fixture
def ines() -> User:
    return User.objects.create(username="ines")


def joined(client: Client, instructor: User):
    room = classes.create(instructor=instructor, name="Class")
    client.post("/join/", {"code": room.join_code, "nickname": "Amara"})
    return room, room.memberships.get()


def test_a_request_without_a_person_or_a_class_is_served_anywhere(client):
    nowhere = ("/", "/teach/classes/999/", "/ws/sandboxes/00000000-0000-0000-0000-000000000000/")

    assert [route_of(client, path).shard for path in nowhere] == [""] * 3


def test_learner_has_own_shard_until_joining_class(client, ines):
    client.get("/")
    alone = route_of(client, "/lessons/").shard

    room, member = joined(client, ines)

    assert (alone, route_of(client, "/lessons/").shard) == (f"person/{member.learner_id}", f"class/{room.pk}")


def test_learner_of_two_classes_uses_shard_of_running_session(client, ines):
    (first, _), (second, _) = joined(client, ines), joined(client, ines)
    before = route_of(client, "/").shard

    sessions.begin(classroom=first)

    assert (before, route_of(client, "/").shard) == (f"class/{second.pk}", f"class/{first.pk}")


def test_a_class_its_sandboxes_and_their_copies_have_one_shard(client, ines):
    room, member = joined(client, ines)
    own = store.create(owner=member.learner_id, kind="own", name="Own", spec=ClusterSpec())
    copy = store.create(owner=f"user-{ines.pk}", kind="help", name="Copy", spec=ClusterSpec())
    member.exam_replays.create(by=ines, source=own.id, at=0, sandbox=copy.id)
    paths = (f"/teach/classes/0{room.pk}/live/", f"/clusters/{own.id}/api", f"/ws/sandboxes/{copy.id}/")

    instructor = Client()
    instructor.force_login(ines, BACKEND)

    assert {route_of(instructor, path).shard for path in paths} == {f"class/{room.pk}"}
    assert [route_of(Client(), path).shard for path in paths[:2]] == ["", f"class/{room.pk}"]


def test_cluster_and_sockets_of_a_lecture_have_the_shard_of_its_class(client, ines, choice_lesson):
    room, _member = joined(client, ines)
    live.teach(classroom=room, lesson=choice_lesson, is_lecture=True)
    lecture = room.lectures.get()

    assert route_of(client, f"{lecture.socket_prefix}slides/").shard == f"class/{room.pk}"
    assert route_of(Client(), f"/sandboxes/{lecture.sandbox}/").shard == f"class/{room.pk}"


@pytest.mark.parametrize("change", ["sign out", "new password", "no longer teaches"])
def test_route_changes_when_socket_loses_its_right(client, ines, change):
    room, member = joined(Client(), ines)
    watched = store.create(owner=member.learner_id, kind="own", name="Own", spec=ClusterSpec())
    client.force_login(ines, BACKEND)
    path = f"/ws/sandboxes/{watched.id}/"
    before = route_of(client, path, "websocket")
    assert route_of(client, path, "websocket") == before

    if change == "sign out":
        client.session.delete()
    elif change == "new password":
        ines.set_password("another one")
        ines.save()
    else:
        room.instructors.clear()

    assert route_of(client, path, "websocket") != before
