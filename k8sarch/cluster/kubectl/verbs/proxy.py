"""`kubectl proxy`: serves the API of the cluster on a port of the workstation, without a password.

Source: `k8s.io/kubectl/pkg/cmd/proxy/proxy.go`, `pkg/proxy/proxy_server.go`.
Simplified: in the terminal of the page, only curl and wget use the port. It refuses to watch and to follow
logs.
"""

import re
from typing import Any

from ...api.errors import StatusError
from ...apiserver.direct_reads import format_json
from ...client.client import Reply
from ...shell.commands.network import HttpResponse
from ..local_port import LocalRequest, is_port_free, parse_http_response
from ..parser import UsageError
from ..raw_request import RawRequest
from ..verb import Verb

PORT = 8001
REJECTED_PATHS = re.compile(r"/api/.*/pods/.*/(exec|attach)")  # the default of --reject-paths


class Proxy(Verb):
    """Serves the API on a local port."""

    usage = "kubectl proxy [--port=8001]"
    flags = ("port", "address")

    def check(self) -> None:
        port = self.arguments.number("port")
        self.port = PORT if port is None else port
        if not is_port_free(self.port, self.terminal):
            raise UsageError(f"error: listen tcp 127.0.0.1:{self.port}: bind: address already in use")

    def begin(self) -> None:
        self.pending = 1  # until it is ended
        self.ports = {self.port: self.port}
        self.output(f"Starting to serve on 127.0.0.1:{self.port}")
        self.flush()

    def serve(self, asked: LocalRequest) -> None:
        """Send a request to the API server, or refuse it."""
        request = asked.request
        if REJECTED_PATHS.match(request.path):
            asked.answer(HttpResponse(403, "Forbidden"))
            return
        try:
            raw = RawRequest(self, self.answered, asked)
            raw.send(request.method, request.path, request.content, request.media)
        except StatusError as error:
            asked.answer(HttpResponse(error.code, format_json(error.status())))

    def answered(self, reply: Reply, body: Any, asked: LocalRequest) -> None:
        """Return the answer of the API server."""
        if isinstance(body, str):
            asked.answer(HttpResponse(reply.code, body))
        elif "response" in body and "kind" not in body:
            asked.answer(parse_http_response(body["response"]))
        elif reply.ok or "metadata" in body:
            asked.answer(HttpResponse(reply.code, format_json(body)))
        else:  # not from a server
            asked.answer(HttpResponse(502))
