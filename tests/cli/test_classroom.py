"""`up --classroom`: a real server accepts only the host names that it prints."""

import http.client
import re
import socket
from collections.abc import Iterator

import pytest
from websockets.exceptions import ConnectionClosed, InvalidStatus
from websockets.sync.client import ClientConnection, connect

from k8sarch.asgi import NOT_FOUND
from tests.support.servers import Server
from tests.support.timeouts import TIMEOUT


@pytest.fixture(scope="module")
def classroom(tmp_path_factory) -> Iterator[Server]:
    """The site, served to the local network; two names are given, so that there are some on any machine."""
    data = tmp_path_factory.mktemp("classroom")
    server = Server(data, "--classroom", "--name", "school.example", warm_up=True)
    with pytest.MonkeyPatch.context() as patched:
        patched.setenv("K8SARCH_HOSTS", "also.example")
        server.start()
    yield server
    server.stop()


def status_of(server: Server, host: str, path: str = "/join/") -> int:
    """What a page asked at the second loopback address answers to a browser that typed `host`."""
    connection = http.client.HTTPConnection("127.0.0.2", server.port, timeout=TIMEOUT)
    connection.request("GET", path, headers={"Host": f"{host}:{server.port}"})
    answer = connection.getresponse()
    connection.close()
    return answer.status


def header_of(server: Server, path: str, name: str) -> str:
    """A header of what `path` answers."""
    connection = http.client.HTTPConnection("127.0.0.1", server.port, timeout=TIMEOUT)
    connection.request("GET", path, headers={"Accept-Encoding": "br"})
    answer = connection.getresponse()
    connection.close()
    return answer.getheader(name, "")


def printed_hosts(server: Server) -> list[str]:
    """The hosts of the join URLs that `up --classroom` printed."""
    return [match[1] for line in server.output if (match := re.search(r"http://([^:/]+):\d+/join/", line))]


def test_classroom_accepts_only_the_printed_hosts(classroom):
    assert {"school.example", "also.example"} <= set(printed_hosts(classroom))
    assert [status_of(classroom, host) for host in printed_hosts(classroom)] == [200] * len(
        printed_hosts(classroom)
    )
    assert status_of(classroom, "127.0.0.2") == 400
    assert status_of(classroom, "other.example") == 400


def test_classroom_accepts_only_same_origin_forms(classroom):
    def posted(origin_host: str) -> int:
        connection = http.client.HTTPConnection("127.0.0.2", classroom.port, timeout=TIMEOUT)
        here = f"school.example:{classroom.port}"
        connection.request("GET", "/join/", headers={"Host": here})
        page = connection.getresponse()
        token = re.search(r'name="csrfmiddlewaretoken" value="([^"]+)"', page.read().decode())[1]
        cookies = "; ".join(value.split(";")[0] for name, value in page.getheaders() if name == "Set-Cookie")
        body = f"csrfmiddlewaretoken={token}&code=NONE&nickname=Ada"
        connection.request(
            "POST",
            "/join/",
            body,
            {
                "Host": here,
                "Cookie": cookies,
                "Origin": f"http://{origin_host}:{classroom.port}",
                "Content-Type": "application/x-www-form-urlencoded",
            },
        )
        answer = connection.getresponse()
        connection.close()
        return answer.status

    assert posted("school.example") != 403
    assert posted("other.example") == 403


def test_classroom_accepts_only_same_origin_websockets(classroom):
    def opened_by(page: str, host: str = "school.example") -> ClientConnection:
        way = socket.create_connection(("127.0.0.2", classroom.port), timeout=TIMEOUT)
        return connect(f"ws://{host}:{classroom.port}/ws/nothing/", sock=way, origin=page, proxy=None)

    own = f"http://school.example:{classroom.port}"
    with opened_by(own) as admitted, pytest.raises(ConnectionClosed) as closed:
        admitted.recv(timeout=TIMEOUT)
    assert closed.value.rcvd.code == NOT_FOUND

    other_name = f"http://other.example:{classroom.port}"
    for page, host in (
        (other_name, "school.example"),
        (other_name, "other.example"),
        (f"{own}1", "school.example"),
    ):
        with pytest.raises(InvalidStatus):
            opened_by(page, host)


def test_hashed_static_files_are_compressed_and_immutable(classroom):
    for pattern in ("css/page.*.css", "js/chunks/chunk-????????.js"):
        largest = max((classroom.data / "static").glob(pattern), key=lambda path: path.stat().st_size)
        path = largest.relative_to(classroom.data)
        assert "immutable" in header_of(classroom, f"/{path}", "Cache-Control")
        assert header_of(classroom, f"/{path}", "Content-Encoding") == "br"
    assert "max-age=0" in header_of(classroom, "/static/js/sandbox/main.js", "Cache-Control")


def test_classroom_serves_the_health_check(classroom):
    assert status_of(classroom, "school.example", "/healthz") == 200
