"""Health probes, metrics and JSON logs."""

import json

import pytest
from channels.testing import HttpCommunicator

from k8sarch.asgi import application
from tests.support.servers import manage
from tests.support.timeouts import TIMEOUT


async def get(path: str, token: str = "") -> tuple[int, str]:
    """No mark lets these tests use the database, and the site does not know this host."""
    headers = [(b"host", b"10.1.2.3:8000"), (b"authorization", f"Bearer {token}".encode())]
    answer = await HttpCommunicator(application, "GET", path, headers=headers).get_response(TIMEOUT)
    return answer["status"], answer["body"].decode()


@pytest.mark.parametrize("path", ["/healthz", "/readyz"])
async def test_probe_needs_no_known_host_and_no_database(path):
    assert await get(path) == (200, "ok\n")


async def test_metrics_require_the_token(settings):
    settings.METRICS_TOKEN = "token"

    status, text = await get("/metrics", "token")

    assert status == 200 and "\nk8sarch_clusters " in text
    assert [(await get("/metrics", token))[0] for token in ("", "other")] == [403, 403]


@pytest.mark.django_db(transaction=True)
async def test_metrics_are_disabled_without_a_token():
    assert "k8sarch_clusters" not in (await get("/metrics"))[1]


@pytest.mark.slow
def test_logs_can_be_json(tmp_path):
    logs = "import logging; logging.getLogger('part').warning('%d\\nlines', 2)"

    done = manage(tmp_path, "shell", "-c", logs, K8SARCH_LOGS="json", K8SARCH_NAME="one")

    line = json.loads(done.stderr)
    assert line.pop("timestamp")
    assert line == {"level": "WARNING", "logger": "part", "message": "2\nlines", "server": "one"}
