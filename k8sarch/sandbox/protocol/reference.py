"""Generates `docs/reference/protocol.md` from the docstrings and comments of the types."""

import ast
import inspect
from typing import Any, is_typeddict

from k8sarch.explain import replies
from k8sarch.sandbox.limits import (
    COMMANDS_BURST,
    COMMANDS_PER_SECOND,
    MESSAGE_BYTES_MAX,
    UNACKED_MESSAGES_MAX,
)
from k8sarch.sandbox.protocol import messages, requests
from k8sarch.sandbox.protocol.typescript import list_members

Comments = dict[str, dict[str, str]]  # by the names of the class and of the field

INTRODUCTION = f"""\
# The protocol between page and server

Generated from `k8sarch/sandbox/protocol/` by `python3 manage.py lint --fix protocol`.

A page that shows a cluster opens a WebSocket: `/ws/home/`, `/ws/home/COMPONENT/`, `/ws/sandbox/`,
`/ws/sandboxes/ID/` or `/ws/lessons/MODULE/LESSON/`. Each message is one JSON object. The page names its
request in `do`, and the server its message in `kind`:

    {{"do": "inject", "fault": "power_off", "machine": "worker-2"}}
    {{"kind": "error", "message": "There is no such machine."}}

- A request can have an `id` of up to 20 lower-case letters and digits. It then gets exactly one answer with
  that `id`: `done` or `error`, or the last `printed` for a line in the terminal. Send `do` and `id` first, so
  that an error can name the `id` even if the rest cannot be read. When a page gets a `projection` with
  `rights` or a frame with `resumed`, it has missed messages, and stops waiting for earlier answers.
- Instants are whole microseconds since the cluster began.
- A *branch* is a line of history. Its name is a letter.
- A request has at most {MESSAGE_BYTES_MAX // 1024} KiB. Keys that the server does not know are ignored.
- A page may send {COMMANDS_PER_SECOND} requests a second, after a burst of {COMMANDS_BURST}.
- The first request is `hello`. A page with more than {UNACKED_MESSAGES_MAX} unacknowledged messages
  receives nothing until it has acknowledged all of them, and then a new `projection`.
- Close codes: 4404 (no such sandbox, or no right to see it) and 4429 (too many connections) are final.
  After any other code, such as 4013, the page connects again.
- The owner of a sandbox has the right `drive`. An instructor has `travel` in the replay of an exam and in a
  lecture that has ended. Others have `watch` at most.
- Types are written as in TypeScript, where `?` marks a key that may be missing.
  `static/js/shared/protocol.d.ts` has those that are not on this page, such as the rows.

`k8sarch/sandbox/web/consumers.py` carries out the requests. `engine/core/frames.py` makes projections and
frames, and `engine/delivery/connections.py` sends them. In the page, `static/js/sandbox/actions/` sends and
`static/js/sandbox/connection/receive.js` receives.

The sockets of a class (`courses/routing.py`) send HTML instead, which htmx puts into the page."""


def generate_reference() -> str:
    """Return the text of the page."""
    comments = _read_comments()
    blocks = [INTRODUCTION, "## Requests"]
    for do, request in requests.REQUEST_TYPES.items():
        blocks += [f"### `{do}`", inspect.cleandoc(request.__doc__ or "")]
        blocks += [f"Right: `{request.right}`.", _format_keys(request, comments, tag="do")]
    blocks.append("## Messages")
    for kind, message in messages.MESSAGE_TYPES.items():
        blocks += [f"### `{kind}`", inspect.cleandoc(message.__doc__ or "")]
        blocks.append(_format_keys(message, comments, tag="kind"))
    blocks.append("## Parts of messages")
    for name, part in vars(messages).items():
        is_declared_here = is_typeddict(part) and part.__module__ == messages.__name__
        if is_declared_here and part.__doc__ and part not in messages.MESSAGE_TYPES.values():
            blocks += [f"### `{name}`", inspect.cleandoc(part.__doc__), _format_keys(part, comments)]
    return "\n\n".join(filter(None, blocks)) + "\n"


def _format_keys(declared: Any, comments: Comments, tag: str = "") -> str:
    """Return a list in Markdown of all keys of a type except `tag`."""
    lines = []
    for name, declaration in list_members(declared).items():
        comment = comments[declared.__name__][name]
        if name != tag:
            lines.append(f"- `{declaration}`: {comment}" if comment else f"- `{declaration}`")
    return "\n".join(lines)


def _read_comments() -> Comments:
    """Return the comment at the end of the line of each field. A class inherits those of its bases."""
    comments: Comments = {}
    for module in (replies, messages, requests):
        source = inspect.getsource(module)
        lines = source.splitlines()
        for definition in ast.parse(source).body:
            if not isinstance(definition, ast.ClassDef):
                continue
            by_field = comments[definition.name] = {}
            for base in definition.bases:
                by_field.update(comments.get(ast.unparse(base), {}))
            for field in definition.body:
                if isinstance(field, ast.AnnAssign):
                    by_field[ast.unparse(field.target)] = lines[field.lineno - 1].partition("  # ")[2]
    return comments
