"""Requests to any path of the API server, for `kubectl proxy` and the flag `--raw`."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import orjson

from ..api.errors import BadRequest, NoSuchPath, StatusError
from ..apiserver import routes
from ..apiserver.definitions import kinds_defined_in
from ..apiserver.discovery import VERSION, discovery_document, served_version
from ..apiserver.flow_control.reports import REPORTS
from ..apiserver.health import HEALTH_PATHS, is_health_path
from ..apiserver.messages import Request
from ..apiserver.proxied import PROXY_PATH
from ..client.client import Reply
from .local_port import parse_http_response
from .parser import UsageError, parse_json
from .verb import REQUEST_TIMEOUT, Verb

METHODS = {"get": "GET", "create": "POST", "replace": "PUT", "delete": "DELETE"}  # by verb
ROOT_PATHS = ("/api", "/api/v1", "/apis", *HEALTH_PATHS, "/openapi/v2", "/openapi/v3", "/version")


@dataclass(eq=False, slots=True)
class RawRequest:
    """One request. `then(reply, body, argument)` gets the answer: the reply of the client, and its body as
    text or as a document. `known`: the body, if it is the same on all servers."""

    verb: Verb
    then: Callable[..., None]
    argument: Any = None
    known: Any = None

    def send(self, method: str, target: str, text: str = "", media: str = "application/json") -> None:
        """Send it. `text`: its body. Raises StatusError."""
        content, user = None, self.verb.client.user
        path = target.partition("?")[0]
        proxy_match = PROXY_PATH.fullmatch(target)
        if method == "GET":
            self.known = self.discover_path(path)
        is_served = path.startswith(("/api/", "/apis/")) or is_health_path(path) or path in REPORTS
        is_plain = self.known is not None or (method == "GET" and not is_served)
        if is_plain:  # find out whether a server answers, and allows the path
            self.known = NoSuchPath().status() if self.known is None else self.known
            request = Request(0, "get", "", options={"forPath": (path,)})
            self.verb.client.send(request, self.answered, None, self.verb.because, REQUEST_TIMEOUT)
            return
        if proxy_match is not None:
            content = {"request": f"{method} {proxy_match[2] or '/'} HTTP/1.1\r\n\r\n{text}"}
            method, target = "GET", proxy_match[1]
        elif text:
            try:
                content = parse_json(text)
            except UsageError as error:
                why = error.__cause__ or "exceeded max depth"
                raise BadRequest(f"couldn't get version/kind; json parse error: {why}") from error
        request = routes.parse(0, method, target, content, media, user)
        if request.verb == "watch" or request.options.get("follow"):
            raise BadRequest("only kubectl get -w and kubectl logs -f follow something in this terminal")
        self.verb.client.send(request, self.answered, None, self.verb.because, REQUEST_TIMEOUT)

    def discover_path(self, path: str) -> Any:
        """Return what a server says about itself at a path, or None."""
        if path == "/":
            return {"paths": list(ROOT_PATHS)}
        try:
            return discovery_document(path, custom=kinds_defined_in(self.verb.terminal.world))
        except NoSuchPath:
            return None

    def answered(self, reply: Reply, _: object) -> None:
        """Pass on the answer."""
        body = reply.body
        if self.known is not None and reply.ok:
            terminal = self.verb.terminal
            body = (
                served_version(terminal.world, terminal.client.server)
                if self.known is VERSION
                else self.known
            )
            if isinstance(body, dict) and body.get("kind") == "Status":
                reply = Reply(False, body["code"], body, body["reason"], reply.because)
        elif "text" in reply.body and "kind" not in reply.body:
            body = reply.body["text"]
        self.then(reply, body, self.argument)


class Raw(Verb):
    """Takes the place of a verb with `--raw PATH`: sends one request, and prints the answer as it comes.

    Source: `k8s.io/kubectl/pkg/rawhttp/raw.go`.
    """

    def check(self) -> None:
        if self.arguments.words:
            raise UsageError("error: arguments may not be passed when --raw is specified")
        if self.arguments.verb in ("create", "replace") and len(self.arguments.documents) != 1:
            raise self.arguments.mistake("--raw can only use a single local file or stdin")

    def begin(self) -> None:
        arguments = self.arguments
        text = orjson.dumps(arguments.documents[0]).decode() if arguments.documents else ""
        try:
            RawRequest(self, self.answered).send(METHODS[arguments.verb], arguments.flags["raw"], text)
        except StatusError as error:
            self.fail(f"Error from server ({error.reason}): {error.message}")

    def answered(self, reply: Reply, body: Any, _: object) -> None:
        if not reply.ok and isinstance(body, str):
            text = orjson.dumps(body.strip()).decode()
            self.fail(
                f"Error from server (InternalError): an error on the server ({text}) "
                "has prevented the request from succeeding"
            )
        elif not reply.ok:
            self.print_refusal(reply)
        elif isinstance(body, dict):
            is_proxied = "response" in body and "kind" not in body
            self.output(
                parse_http_response(body["response"]).text if is_proxied else orjson.dumps(body).decode()
            )
        else:
            self.output(body.removesuffix("\n"))
        self.end()
