"""Request handlers: the thread pool for pages, cached static files, and the database's write lock."""

import asyncio
import threading

import pytest
from asgiref.testing import ApplicationCommunicator
from django.conf import settings as site
from django.db import connection, transaction
from django.http import HttpResponse
from django.test import override_settings
from django.urls import path, reverse

from k8sarch.asgi import application
from k8sarch.database import transactions
from k8sarch.site.admission import release_slot
from k8sarch.site.handlers import PAGES_AT_ONCE, Pages, StaticFiles
from tests.support.communicators import WebsocketCommunicator
from tests.support.timeouts import TIMEOUT


def which_thread(request):
    return HttpResponse(threading.current_thread().name)


async def which_thread_later(request):
    return HttpResponse(threading.current_thread().name)


async def wait_for_cluster(request):
    await release_slot()
    await arrived.wait()
    return HttpResponse()


urlpatterns = [
    path("thread/", which_thread),
    path("later/", which_thread_later),
    path("cluster/", wait_for_cluster),
]
arrived = asyncio.Event()


async def answer_of(pages, address):
    scope = {
        "type": "http",
        "method": "GET",
        "path": address,
        "query_string": b"",
        "headers": [(b"host", b"testserver")],
    }
    browser = ApplicationCommunicator(pages, scope)
    await browser.send_input({"type": "http.request", "body": b""})
    head = await browser.receive_output(TIMEOUT)
    body = await browser.receive_output(TIMEOUT)
    await browser.wait()
    return head["status"], body["body"].decode()


@override_settings(ROOT_URLCONF="tests.site.test_handlers")
@pytest.mark.django_db(transaction=True)
async def test_sync_views_reuse_a_thread_and_async_views_run_on_the_loop():
    pages = Pages()

    first = await answer_of(pages, "/thread/")
    second = await answer_of(pages, "/thread/")
    later = await answer_of(pages, "/later/")

    assert first == second == (200, "pages_0")
    assert later == (200, threading.current_thread().name)
    assert len(pages.pages.idle) == 1


def test_exports_are_made_one_at_a_time_and_apart_from_pages():
    pages = Pages()

    threads = pages.threads_for({"method": "GET", "path": reverse("courses:export")})

    assert threads is not pages.pages and threads.queue.quota.total == 1


@override_settings(ROOT_URLCONF="tests.site.test_handlers")
@pytest.mark.django_db(transaction=True)
async def test_requests_waiting_for_a_cluster_do_not_block_other_pages():
    """Anybody can upload a tape and wait for its replay."""
    pages = Pages()
    waiting = [asyncio.create_task(answer_of(pages, "/cluster/")) for _ in range(2 * PAGES_AT_ONCE)]
    await asyncio.sleep(0)

    assert await answer_of(pages, "/thread/") == (200, "pages_0")

    arrived.set()
    await asyncio.gather(*waiting)


@pytest.mark.django_db(transaction=True)
def test_write_lock_is_released_on_commit_and_rollback():
    with transaction.atomic():
        during = transactions.TURN.locked(), connection.turn.is_held
    after = transactions.TURN.locked()
    with pytest.raises(ZeroDivisionError), transaction.atomic():
        raise ZeroDivisionError
    after_failure = transactions.TURN.locked()

    assert during == (True, True)
    assert (after, after_failure) == (False, False)


@pytest.fixture
def static_files(settings, tmp_path):
    settings.STATIC_ROOT, settings.DEBUG = tmp_path, False
    (tmp_path / "class_bar.css").write_bytes(b"whole")
    (tmp_path / "class_bar.css.br").write_bytes(b"less")
    return StaticFiles()


def test_static_file_is_read_once_per_encoding(static_files, tmp_path):
    address = "/static/class_bar.css"
    first = [
        static_files.respond("GET", address, {b"accept-encoding": encodings})
        for encodings in (b"br, zstd", b"")
    ]
    (tmp_path / "class_bar.css").write_bytes(b"another")
    again = [
        static_files.respond("GET", address, {b"accept-encoding": encodings})
        for encodings in (b"gzip, br", b"")
    ]

    assert [body["body"] for _head, body in first] == [b"less", b"whole"]
    assert again == first


def test_static_files_support_etags_and_head(static_files):
    address = "/static/class_bar.css"
    head, _body = static_files.respond("GET", address, {})
    tag = dict(head["headers"])[b"etag"]

    assert static_files.respond("GET", address, {b"if-none-match": tag})[0]["status"] == 304
    only_head, nothing = static_files.respond("HEAD", address, {})
    assert (only_head["status"], nothing["body"]) == (200, b"")
    assert static_files.respond("POST", address, {})[0]["status"] == 405
    assert not static_files.has("/static/none.css")


@pytest.mark.parametrize("part", [b"bytes=0-0", b"bytes=1-2", b"bytes=-1", b"bytes=9-", b"lines=1-2"])
@pytest.mark.parametrize("method, sent", [("GET", b"whole"), ("HEAD", b"")])
def test_range_requests_get_the_whole_file(part, method, sent, static_files):
    head, body = static_files.respond(method, "/static/class_bar.css", {b"range": part})

    assert (head["status"], body["body"]) == (200, sent)


@pytest.mark.parametrize("method", ["GET", "POST"])
@pytest.mark.parametrize("name", ["sign_in", "join", "restore_place", "lti_enter"])
def test_signing_in_does_not_share_the_threads_of_pages(name, method):
    pages = Pages()

    assert pages.threads_for({"method": method, "path": reverse(f"courses:{name}")}) is not pages.pages


@pytest.mark.asyncio
async def test_unknown_socket_path_makes_no_query():
    """No mark lets this test use the database."""
    headers = [(b"host", b"testserver"), (b"origin", b"http://testserver")]
    headers.append((b"cookie", f"{site.SESSION_COOKIE_NAME}={'a' * 32}".encode()))
    socket = WebsocketCommunicator(application, "/ws/no/such/", headers=headers)

    assert (await socket.connect(timeout=TIMEOUT))[0]
    assert await socket.receive_output(timeout=TIMEOUT) == {"type": "websocket.close", "code": 4404}
