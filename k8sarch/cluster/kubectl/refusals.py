"""How kubectl words a request that was refused or had no reply.

Source: `k8s.io/kubectl/pkg/cmd/util/helpers.go` (checkErr, StandardErrorMessage, AddSourceToErr).
"""

from ..api.document import Document
from ..client import dialing
from ..client.client import Reply
from ..kernel.tls import UNTRUSTED

REFUSED = "The connection to the server {} was refused - did you specify the right host or port?"
UNABLE = "Unable to connect to the server: "
CONNECTION_LOST = "http2: client connection lost"
TROUBLES = {  # error of the client's connection → what kubectl prints
    dialing.NO_HANDSHAKE: f"{UNABLE}{dialing.NO_HANDSHAKE}",
    "it did not answer a ping for 15 s": f"{UNABLE}{CONNECTION_LOST}",
}
NOT_ANSWERED = f"{UNABLE}net/http: request canceled (Client.Timeout exceeded while awaiting headers)"
CLOSED = f"{UNABLE}EOF"


def is_from_server(reply: Reply) -> bool:
    """Whether a server refused the request. Otherwise the client reports an error of its connection."""
    return "metadata" in reply.body and not reply.message.startswith(UNTRUSTED)


def is_unreachable(reply: Reply) -> bool:
    """Whether no connection to the server came about."""
    return not is_from_server(reply) and reply.message.startswith((dialing.DIAL, dialing.NO_HANDSHAKE))


def refusal(reply: Reply, context: str = "") -> str:
    """Return the message as one of several errors. `context`: what kubectl puts before the server's words."""
    if reply.code == 0:
        return NOT_ANSWERED
    if reply.message.startswith(UNTRUSTED):
        return f"{UNABLE}{reply.message}"
    if not is_from_server(reply):
        return connection_error(reply.message)
    if reply.reason == "Unauthorized":
        return f"error: You must be logged in to the server ({context}{reply.message})"
    reason = f" ({reply.reason})" if reply.reason else ""
    return f"Error from server{reason}: {context}{reply.message}"


def connection_error(error: str) -> str:
    if error == dialing.PLAIN_HTTP:
        return f"Error from server (BadRequest): {error}"
    if not error.startswith(dialing.DIAL):
        return TROUBLES.get(error, CLOSED)
    if error.endswith(dialing.REFUSED):
        return REFUSED.format(error.removesuffix(dialing.REFUSED).split()[-1])
    return f"{UNABLE}{error}"


def sole_refusal(reply: Reply, context: str = "") -> str:
    """Return the message as the only error of a command."""
    return invalid(reply.body, context) if reply.reason == "Invalid" else refusal(reply, context)


def invalid(status: Document, context: str) -> str:
    """Return the message for an invalid object: a single cause on the same line, several as a list."""
    details = status.get("details") or {}
    head = f'The {details.get("kind", "")} "{details.get("name", "")}" is invalid: '
    if not details.get("kind") and not details.get("name"):
        head = "The request is invalid: "
    found = (f"{cause.get('field', '')}: {cause['message']}" for cause in details.get("causes") or ())
    causes = list(dict.fromkeys(found))
    if not causes:
        return f"The request is invalid: {context}{status.get('message', '')}"
    return head + (causes[0] if len(causes) == 1 else "".join(f"\n* {cause}" for cause in causes))


def when(doing: str, source: str) -> str:
    """Return the context for an error about an object from a file, or "" without a file."""
    return f'error when {doing} "{source}": ' if source else ""
