"""The requests of a command as `-v=6` logs them, and with `-v=8` their bodies.

Source: `k8s.io/client-go/transport/round_trippers.go`, `rest/request.go` (logBody).
"""

from datetime import timedelta
from http import HTTPStatus
from typing import Any, NamedTuple
from urllib.parse import urlencode

from ..api.resources import RESOURCES
from ..api.times import EPOCH
from ..apiserver.definitions import kinds_defined_in
from ..apiserver.messages import Request
from ..client.client import Reply
from ..kernel.clock import Instant, ms
from ..kernel.world import World
from .printers import go_json
from .refusals import is_from_server

LOGS_REQUESTS, LOGS_BODIES = 6, 8  # levels of -v
BODY_MAX = 1024  # characters
METHODS = {"create": "POST", "update": "PUT", "patch": "PATCH", "delete": "DELETE"}  # of the others: GET
PHRASES = {status.value: status.phrase for status in HTTPStatus}
QUERY = ("container", "dryRun", "fieldManager", "fieldSelector", "fieldValidation", "labelSelector")


class LoggedRequest(NamedTuple):
    request: Request
    sent: Instant
    server: str

    def describe(self, world: World) -> str:
        """Return the request as Go's HTTP client names it in an error."""
        method = METHODS.get(self.request.verb, "GET").capitalize()
        return f'{method} "{self.server}{path_of(self.request, world)}"'

    def text(self, reply: Reply, world: World, level: int) -> str:
        """Return the lines for the request and its reply."""
        request = self.request
        head = f"I{(EPOCH + timedelta(microseconds=world.now)):%m%d %H:%M:%S.%f}    1001"
        is_answered = reply.ok or is_from_server(reply)
        status = f"{reply.code} {PHRASES.get(reply.code, '')}" if is_answered else ""
        took = (world.now - self.sent) // ms(1)
        line = (
            f'{head} round_trippers.go:632] "Response" verb="{METHODS.get(request.verb, "GET")}" '
            f'url="{self.server}{path_of(request, world)}" status="{status}" milliseconds={took}'
        )
        if level < LOGS_BODIES:
            return line
        before = [f"{head} {body_text('Request', request.body)}"] if request.body else []
        return "\n".join(
            (*before, line, *([f"{head} {body_text('Response', reply.body)}"] if is_answered else []))
        )


def body_text(what: str, body: Any) -> str:
    text = go_json(body)
    cut = f" [truncated {len(text) - BODY_MAX} chars]" if len(text) > BODY_MAX else ""
    return f'helper.go:113] "{what} Body" body={go_json(text[:BODY_MAX] + cut)}'


def path_of(request: Request, world: World) -> str:
    plural, _, group = request.resource.partition(".")
    kinds = (*RESOURCES, *kinds_defined_in(world))
    version = next(
        (each.api_version for each in kinds if each.plural == request.resource), f"{group}/v1beta1"
    )
    scope = request.namespace and f"namespaces/{request.namespace}"
    name = None if request.verb == "create" and not request.subresource else request.name
    parts = ("api" if version == "v1" else "apis", version, scope, plural, name, request.subresource)
    query = urlencode({key: request.options[key] for key in QUERY if request.options.get(key)})
    return f"/{'/'.join(filter(None, parts))}{'?' * bool(query)}{query}"
