"""The admission of requests that connect to a pod: `exec`, `attach`, `portforward` and `proxy`.

Source: apiserver `pkg/endpoints/handlers/rest.go` (ConnectResource).
"""

from ..api.document import Document
from ..api.resource import Resource
from . import admission
from .log_options import is_true
from .messages import Request
from .outcome import Context, Keep

# subresource → the name of its options, after the kind of the object: PodExecOptions
CONNECTIONS = {"exec": "Exec", "attach": "Attach", "portforward": "PortForward", "proxy": "Proxy"}
STREAMS = ("stdin", "stdout", "stderr", "tty")


def connection_outcome(request: Request, kind: type[Resource], context: Context) -> Keep:
    """Let policies and webhooks decide about the options of the request. Raises StatusError."""
    asked = request.options
    options: Document = {
        "kind": f"{kind.kind}{CONNECTIONS[request.subresource or '']}Options",
        "apiVersion": "v1",
        **{stream: True for stream in STREAMS if is_true(asked.get(stream))},
        **({"container": str(asked["container"])} if asked.get("container") else {}),
        **({"command": list(asked["command"])} if asked.get("command") else {}),
    }
    admission.review(context.attempt("connect", request, kind, options, None), context.objects)
    return Keep(options)
