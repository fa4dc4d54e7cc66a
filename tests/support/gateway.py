"""Requests to the Kubernetes API of a sandbox."""

import orjson
import yaml
from asgiref.sync import sync_to_async
from channels.testing import HttpCommunicator
from django.test import Client

from k8sarch.asgi import application
from k8sarch.sandbox.models import SandboxRecord


async def fetch_kubeconfig(record: SandboxRecord, cookie: str, **options) -> dict:
    """The cluster and the user in the kubeconfig that "Connect kubectl" gives."""
    headers = {"cookie": cookie, "host": "testserver"}
    response = await sync_to_async(Client(headers=headers).post)(
        f"/sandboxes/{record.id}/connect/", **options
    )
    content = yaml.safe_load(response.content)
    return {**content["clusters"][0]["cluster"], **content["users"][0]["user"]}


def request(method: str, server: str, path: str, body=None, token: str = "") -> HttpCommunicator:
    headers = [(b"host", b"testserver"), (b"authorization", f"Bearer {token}".encode())]
    content = orjson.dumps(body) if body is not None else b""
    address = server.partition("testserver")[2] + path
    return HttpCommunicator(application, method, address, content, headers)
