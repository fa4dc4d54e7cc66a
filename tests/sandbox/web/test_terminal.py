"""Every line typed into the terminal gets a response with its id, even if it is refused."""

import pytest

from k8sarch.sandbox.limits import COMMANDS_BURST, LINE_LETTERS_MAX, MESSAGE_BYTES_MAX
from k8sarch.sandbox.web import consumers
from tests.support.sandboxes import Viewer, cookie_of, sandbox_of

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.asyncio]
LINES = {
    "nothing": "",
    "bare": "kubectl",
    "unknown": "kubectl frobnicate",
    "tab": "get\tpods",
    "long": "get pods " + "x" * LINE_LETTERS_MAX,
    "huge": "get pods " + "x" * MESSAGE_BYTES_MAX,
    "good": "get nodes",
    "quote": "get 'pods",
}


async def test_every_line_gets_a_response_with_its_id(monkeypatch):
    monkeypatch.setattr(consumers, "COMMANDS_A_SECOND", 0)  # the allowance is not filled up again
    record = await sandbox_of("a")
    async with Viewer(f"/ws/sandboxes/{record.id}/", await cookie_of("a")) as viewer:
        await viewer.send({"do": "hello"})
        await viewer.receive("branches")
        for name, line in LINES.items():
            await viewer.send({"do": "kubectl", "id": name, "line": line})
        answers = await answers_to(viewer, len(LINES))
        for number in range(COMMANDS_BURST):
            await viewer.send({"do": "kubectl", "id": f"n{number}", "line": ""})
        flood = await answers_to(viewer, COMMANDS_BURST)

    assert answers.keys() == LINES.keys()
    assert "kubectl controls the Kubernetes cluster" in answers["bare"]
    assert "unknown command" in answers["unknown"] and "worker-1" in answers["good"]
    assert len(flood) == COMMANDS_BURST and "messages a second" in flood[f"n{COMMANDS_BURST - 1}"]


async def answers_to(viewer: Viewer, count: int) -> dict[str, str]:
    """The next answers with an id: id → text."""
    found: dict[str, str] = {}
    while len(found) < count:
        message = await viewer.receive("printed", "error")
        assert "id" in message, f"an answer to no line: {message}"
        found[message["id"]] = message.get("message") or message["text"]
    return found
