"""The protocol reference is up to date, and describes what a sandbox really sends. `--rewrite` writes it."""

import re

import pytest

from k8sarch.sandbox.limits import (
    BEAT_PERIOD,
    COMMANDS_A_SECOND,
    COMMANDS_BURST,
    MESSAGE_BYTES_MAX,
    UNSEEN_MAX,
)
from k8sarch.sandbox.requests import Clock, Other
from k8sarch.sandbox.web import messages
from k8sarch.sandbox.web.consumers import MAY
from k8sarch.sandbox.web.messages import ANSWERS, LESSON_REQUESTS, REQUESTS
from k8sarch.sandbox.web.protocol import encoded, request_from
from k8sarch.sandbox.web.rights import DRIVE, TRAVEL, WATCH
from tests.sandbox.protocol_types import SERVER_MESSAGES, mismatches
from tests.support.access import MESSAGES
from tests.support.sandboxes import Viewer, cookie_of
from tests.support.servers import ROOT

PAGE = ROOT / "docs" / "reference" / "protocol.md"
WITHOUT_CAUSE = {"queue", "stopped", "beat"}  # a full server, a deleted sandbox, a silent one

INTRODUCTION = f"""\
# The protocol between page and server

Generated from `k8sarch/sandbox/web/messages.py` by `pytest tests/sandbox/test_protocol_page.py --rewrite`.

A page that shows a cluster opens a WebSocket: `/ws/home/`, `/ws/home/COMPONENT/`, `/ws/sandboxes/ID/` or
`/ws/lessons/MODULE/LESSON/`. Each message is one JSON object. The page names its request in `do`,
the server its answer in `kind`.

- Instants are whole microseconds since the cluster began.
- A *branch* is a line of history. Its name is a letter.
- A message has at most {MESSAGE_BYTES_MAX // 1024} KiB.
- A page may send {COMMANDS_A_SECOND} messages a second, after a burst of {COMMANDS_BURST}.
- The first request is `hello`. A page with more than {UNSEEN_MAX} unacknowledged messages receives nothing
  until it has acknowledged all of them, and then a new `projection`.
- Close codes: 4404 (no such sandbox, or no right to see it) and 4429 (too many connections) are final.
  After any other code, such as 4013, the page connects again.

`k8sarch/sandbox/web/protocol.py` reads requests, and `web/consumers.py` carries them out.
`engine/core/frames.py` makes projections and frames, and `engine/delivery/connections.py` sends them.
In the page, `static/js/sandbox/actions/` sends and `static/js/sandbox/connection/receive.js` receives.

The sockets of a class (`courses/routing.py`) send HTML instead, which htmx puts into the page.

## Requests

The owner of a sandbox has the right `drive`. An instructor who helps in a copy has `travel`. Others have
`watch` at most. Requests with a star are refused while an instructor controls the clock.
"""


def right_for(request) -> str:
    """The least right that a request needs."""
    return next((right for right in (WATCH, TRAVEL) if isinstance(request, MAY[right])), DRIVE)


def table(requests: tuple[messages.Request, ...]) -> list[str]:
    rows = ["| Request | Right | What it does |", "|---|---|---|"]
    for example, does in requests:
        request = request_from(example)
        star = "*" if isinstance(request, Clock) else ""
        text = encoded(example).replace('":', '": ').replace(',"', ', "')
        rows.append(f"| `{text}` | {right_for(request)}{star} | {does} |")
    return rows


def page() -> str:
    lines = [INTRODUCTION.rstrip()]
    for title, requests in REQUESTS.items():
        lines += ["", f"### {title}", "", *table(requests)]
    lines += ["", "### Only in a lesson", "", *table(LESSON_REQUESTS), "", "## Answers"]
    for kind, answer in ANSWERS.items():
        lines += ["", f"### `{kind}`", "", answer.message]
        if answer.keys:
            lines += ["", *(f"- `{key}`: {holds}" for key, holds in answer.keys.items())]
    return "\n".join(lines) + "\n"


def test_protocol_page_is_up_to_date(request):
    if request.config.getoption("--rewrite"):
        PAGE.write_text(page(), encoding="utf-8")

    assert PAGE.read_text(encoding="utf-8") == page()


def test_every_request_is_documented():
    described = [each.example for requests in REQUESTS.values() for each in requests]

    assert not [example for example in described if isinstance(request_from(example), Other)]
    assert {example["do"] for example in described} | {
        each.example["do"] for each in LESSON_REQUESTS
    } == MESSAGES.keys()


def test_every_response_is_documented():
    paths = (ROOT / "k8sarch/sandbox").rglob("*.py")
    sources = [path.read_text(encoding="utf-8") for path in paths if path.parent.name != "checks"]

    assert {kind for source in sources for kind in re.findall(r'"kind": ?"(\w+)"', source)} == ANSWERS.keys()
    assert f"{BEAT_PERIOD:.0f} seconds" in ANSWERS["beat"].message


@pytest.mark.asyncio
@pytest.mark.django_db(transaction=True)
async def test_responses_match_their_types():
    received: dict[str, set[str]] = {}  # the mismatches, by kind
    # without these, starting over would drop an answer that is on its way
    awaited = {"hello": "branches", "kubectl": "printed"}
    async with Viewer("/ws/home/", await cookie_of("someone")) as viewer:

        async def receive_until(*kinds: str) -> None:
            while not received.keys() >= set(kinds):
                answer = await viewer.receive(*ANSWERS)
                found = mismatches(answer, SERVER_MESSAGES[answer["kind"]])
                received.setdefault(answer["kind"], set()).update(found)

        for requests in REQUESTS.values():
            for example, _ in requests:
                await viewer.send(example)
                if example["do"] in awaited:
                    await receive_until(awaited[example["do"]])
        await viewer.send({"do": "fly"})
        await receive_until(*(ANSWERS.keys() - WITHOUT_CAUSE))

    assert {kind: found for kind, found in received.items() if found} == {}
