"""The visitors of a network share a daily quota, which never affects members or other networks."""

from uuid import uuid4

import pytest
from django.contrib.auth.models import User
from django.core.cache import cache
from django.test import Client as Browser
from django.urls import reverse

from courses import catalogue
from courses.learning import progress
from courses.models import Learner
from k8sarch.cluster import ClusterSpec, Tape
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.storage import moments, quotas, store
from k8sarch.site.admission import Client, Priority, acting_as

pytestmark = pytest.mark.django_db
SCHOOL, HOME = Client(Priority.VISITOR, "192.0.2.0/24"), Client(Priority.VISITOR, "198.51.100.0/24")
SPEC = ClusterSpec()


@pytest.fixture(autouse=True)
def empty_counts():
    cache.clear()


def upload(owner: str) -> None:
    store.create_from_tape(owner=owner, name="x", tape=Tape(SPEC, ((0, "x" * 5_000),)), position=0)


def type_command(owner: str, length: int = 1_000) -> None:
    record = store.get_or_create(owner=owner, kind=SandboxRecord.HOME, name="x", spec=SPEC)
    store.append(record.id, store.load(record.id).branches["A"], 1, "x" * length)


def apply_manifest(owner: str) -> None:
    type_command(owner, 5_000)


def share(owner: str) -> None:
    fields = {"spec": {}, "at": 0, "changes": 0}
    moments.create(owner=owner, sandbox_id=uuid4(), content=bytes(5_000), lines=[], prints={}, **fields)


def begin_lesson(owner: str) -> None:
    progress.open_lesson(owner=owner, lesson=catalogue.current().courses[0].modules[0].lessons[0])


@pytest.mark.parametrize(
    ("action", "resource", "quota"),
    [
        (upload, "bytes", 8_000),
        (apply_manifest, "bytes", 8_000),
        (share, "bytes", 8_000),
        (type_command, "typed-bytes", 2_000),
        (share, "moments", 1),
        (begin_lesson, "learners", 1),
    ],
)
def test_new_cookie_gains_nothing(monkeypatch, action, resource, quota):
    monkeypatch.setitem(quotas.DAILY_QUOTAS, resource, quota)
    Learner.objects.create(pk="member", user=User.objects.create(username="nora"))

    with acting_as(SCHOOL):
        action("first")
        with pytest.raises(store.TooMany, match="your network"):
            action("second")
        action("member")
    with acting_as(HOME):
        action("third")

    assert not Learner.objects.filter(pk="second").exists()


def test_page_says_that_the_quota_is_used_up(monkeypatch):
    monkeypatch.setitem(quotas.DAILY_QUOTAS, "learners", 0)

    module = catalogue.current().courses[0].modules[0]
    url = reverse("courses:hint", args=[module.slug, module.lessons[0].slug])

    with acting_as(SCHOOL):
        response = Browser().post(url)

    assert response.status_code == 429 and "try again tomorrow" in response.content.decode()
