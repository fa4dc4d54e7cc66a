"""HTTP views of sandboxes: creating, deleting, starting over, access and limits."""

from uuid import uuid4

import pytest
from asgiref.sync import sync_to_async
from django.test import Client

from k8sarch.cluster import ClusterSpec
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.limits import SANDBOXES_PER_PERSON
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.projection.endings.stories import SANDBOX_STOPS
from k8sarch.sandbox.storage import store
from k8sarch.sandbox.web.forms import NewSandboxForm
from k8sarch.sandbox.web.rights import DRIVE, right_to
from tests.support.sandboxes import SANDBOX_FORM, Viewer, cookie_of
from tests.support.workers import SMALL

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize(
    ("choice", "expected"),
    [("machines", {"start": "machines", "app": "none"}), ("v1.36.2", {"version": "v1.36.2", "app": "shop"})],
)
def test_form_offers_bare_machines_and_older_versions(choice, expected):
    form = NewSandboxForm(SANDBOX_FORM | {"version": choice})

    assert form.is_valid()
    assert expected.items() <= form.spec().plain().items()


def test_form_creates_a_sandbox_with_the_given_spec():
    client = Client()
    response = client.post("/sandboxes/", SANDBOX_FORM)
    record = SandboxRecord.objects.get()

    assert response.url == f"/sandboxes/{record.id}/"
    assert (
        record.spec["control_planes"],
        record.spec["workers"],
        record.spec["zones"],
        record.spec["seed"],
        record.spec["app"],
    ) == (3, 4, 2, 5, "shop")
    assert client.get(response.url).status_code == 200


@pytest.mark.parametrize(
    ("field", "value"),
    [
        ("control_planes", "2"),
        ("control_planes", "x"),
        ("workers", "0"),
        ("workers", "9"),
        ("zones", "4"),
        ("seed", "-1"),
        ("seed", str(2**31)),
        ("name", ""),
        ("name", "x" * 81),
    ],
)
def test_invalid_form_shows_an_error(field, value):
    response = Client().post("/sandboxes/", {**SANDBOX_FORM, field: value})

    assert response.status_code == 400 and b'class="error"' in response.content
    assert not SandboxRecord.objects.exists()


def test_sandboxes_are_limited_per_person():
    client = Client()
    codes = [client.post("/sandboxes/", SANDBOX_FORM).status_code for _ in range(SANDBOXES_PER_PERSON + 1)]

    assert codes == [302] * SANDBOXES_PER_PERSON + [400]
    assert SandboxRecord.objects.count() == SANDBOXES_PER_PERSON
    assert Client().post("/sandboxes/", SANDBOX_FORM).status_code == 302


@pytest.mark.parametrize("method", ["get", "head"])
def test_page_alone_creates_no_sandbox(method):
    response = getattr(Client(), method)("/sandbox/")

    assert response.status_code == 200
    assert not SandboxRecord.objects.exists()


async def test_socket_creates_only_the_first_sandbox():
    cookie = await cookie_of("someone")
    for _visit in range(2):
        async with Viewer("/ws/sandbox/", cookie):
            pass

    record = await SandboxRecord.objects.aget()
    assert (record.owner, record.kind) == ("someone", SandboxRecord.OWN)


def test_latest_sandbox_is_reopened_and_none_is_deleted():
    client = Client()
    urls = [client.post("/sandboxes/", SANDBOX_FORM).url for _ in range(SANDBOXES_PER_PERSON)]
    client.post(f"{urls[1]}start-over/")

    assert client.get("/sandbox/").url == urls[1]
    assert SandboxRecord.objects.count() == SANDBOXES_PER_PERSON


def test_sandbox_of_another_owner_returns_404():
    owner, other = Client(), Client()
    url = owner.post("/sandboxes/", SANDBOX_FORM).url
    other.get("/sandboxes/")
    record = SandboxRecord.objects.get()

    assert [
        other.get(url).status_code,
        other.post(f"{url}delete/").status_code,
        other.post(f"{url}start-over/").status_code,
    ] == [404] * 3
    assert right_to(record.id, record.owner, None) == DRIVE
    assert owner.post(f"{url}delete/").status_code == 302
    assert owner.get(url).status_code == 404


@pytest.mark.parametrize("method", ["get", "put", "patch", "delete", "head", "options"])
def test_delete_requires_post(method):
    url = Client().post("/sandboxes/", SANDBOX_FORM).url

    assert getattr(Client(), method)(f"{url}delete/").status_code == 405


def test_missing_sandbox_returns_404():
    response = Client().get(f"/sandboxes/{uuid4()}/")

    assert response.status_code == 404 and b"sandbox" in response.content


def test_start_over_keeps_the_spec_and_clears_the_tape():
    client = Client()
    url = client.post("/sandboxes/", SANDBOX_FORM).url
    record = SandboxRecord.objects.get()
    store.append(
        record.id, store.load(record.id).branches["A"], 31_000_000, "fault power_off machine=worker-2"
    )
    before = store.load(record.id)
    assert client.post(f"{url}start-over/").status_code == 302
    after = store.load(record.id)

    assert [line for _, line in before.tape.lines] == ["fault power_off machine=worker-2"]
    assert after.tape.lines == () and after.tape.spec == before.tape.spec and after.position == 0


def test_owner_has_one_home_sandbox_and_one_per_lesson():
    spec = ClusterSpec()
    first = store.get_or_create(owner="a", kind=SandboxRecord.HOME, name="Shop", spec=spec)

    assert store.get_or_create(owner="a", kind=SandboxRecord.HOME, name="Shop", spec=spec) == first
    assert store.get_or_create(owner="b", kind=SandboxRecord.HOME, name="Shop", spec=spec) != first
    assert (
        store.get_or_create(owner="a", kind=SandboxRecord.LESSON, lesson="6.1", name="x", spec=spec) != first
    )


@pytest.mark.parametrize(
    ("kind", "has_endings"),
    [(SandboxRecord.OWN, True), (SandboxRecord.HOME, True), (SandboxRecord.LESSON, False)],
)
async def test_only_a_free_sandbox_stops_at_endings(kind, has_endings):
    record = await sync_to_async(store.create)(owner="a", kind=kind, name="x", spec=SMALL)

    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("projection")

        assert (host.worker.sandboxes[record.id].turning_points == SANDBOX_STOPS) is has_endings
