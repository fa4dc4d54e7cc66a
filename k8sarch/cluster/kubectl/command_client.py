"""The clients through which a command sends its requests. All commands share the connection of kubectl.

Source: `k8s.io/cli-runtime/pkg/genericclioptions/config_flags.go`, `k8s.io/client-go/rest/warnings.go`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..apiserver.messages import Options, Request
from ..client.client import Client, OnReply, Reply, Watcher, failure_reply
from ..kernel.clock import Duration
from ..kernel.journal import Causes
from ..kernel.tls import Endpoint
from .request_log import LOGS_REQUESTS, LoggedRequest

if TYPE_CHECKING:
    from .verb import Verb

WRITES = ("create", "update", "patch")


class CommandClient(Client):
    """Adds to each request what the flags of a command say, and prints the warnings in each reply.

    `identity`: the options that say who acts. `timeout`: that of `--request-timeout`, or 0.
    """

    def __init__(self, verb: Verb, endpoint: Endpoint, identity: Options, timeout: Duration) -> None:
        self.verb = verb
        self.client = verb.terminal.client
        self.config = endpoint
        self.error = ""  # why its server cannot be used
        self.user = endpoint.certificate.common_name if endpoint.certificate else ""
        self.identity = identity
        self.timeout = timeout
        self.last_request: LoggedRequest | None = None  # the request of the latest reply

    def call(
        self,
        verb: str,
        resource: str,
        namespace: str | None,
        name: str | None,
        subresource: str | None,
        body: Any,
        options: Options | None,
        then: OnReply | None,
        argument: object,
        because: Causes | None,
        timeout: Duration,
    ) -> None:
        """Send a request. The methods for each verb call this one."""
        write_options = {"tracksFields": True, "fieldManager": self.verb.manager} if verb in WRITES else {}
        options = {**write_options, **(options or {}), **self.identity}
        request = Request(0, verb, resource, namespace, name, subresource, body, options)
        logged = LoggedRequest(request, self.verb.terminal.now, self.config.url)
        if self.error:
            self.verb.terminal.after(0, self.fail_call, (then or self.ignore_reply, argument, logged))
            return
        self.client.sign_in(self.config)
        self.client.call(
            verb,
            resource,
            namespace,
            name,
            subresource,
            body,
            options,
            self.replied,
            (then or self.ignore_reply, argument, logged),
            because,
            min(self.timeout or timeout, timeout),
        )

    def fail_call(self, asked: tuple[OnReply, object, LoggedRequest]) -> None:
        self.replied(failure_reply(503, "ServiceUnavailable", self.error, self.verb.because), asked)

    def replied(self, reply: Reply, asked: tuple[OnReply, object, LoggedRequest]) -> None:
        """Print the warnings, and pass the reply on."""
        then, argument, logged = asked
        self.last_request = logged
        if self.verb.verbosity >= LOGS_REQUESTS:
            with self.verb.printing():
                self.verb.notice(logged.text(reply, self.verb.terminal.world, self.verb.verbosity))
        for warning in reply.warnings:
            self.verb.warn(warning)
        then(reply, argument)

    def open_watch(self, informer: Watcher, options: Options | None, *rest: Any, **named: Any) -> None:
        """Start a watch."""
        self.client.sign_in(self.config)
        self.client.open_watch(informer, {**(options or {}), **self.identity}, *rest, **named)

    def close_watch(self, informer: Watcher) -> None:
        """End a watch."""
        self.client.close_watch(informer)

    def __getstate__(self) -> tuple[dict[str, object], dict[str, object]]:
        """Pickle would take the properties below for the slots of a Client, and could not restore them."""
        return vars(self), {"user": self.user}

    @property
    def informers(self) -> list[Watcher]:  # type: ignore[override]
        """The watches of the connection."""
        return self.client.informers

    @property
    def server(self) -> str | None:  # type: ignore[override]
        """The address of the connected API server."""
        return None if self.error else self.client.server


class DisconnectedClient(Client):
    """The client of an interrupted command. It sends nothing."""

    def __init__(self) -> None:
        """Create a client without a component or a connection."""
        self.server, self.informers, self.watches = None, [], {}

    def call(self, *asked: object, **named: Any) -> None:
        """Send nothing."""
