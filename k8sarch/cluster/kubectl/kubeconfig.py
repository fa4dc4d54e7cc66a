"""The kubeconfig of the workstation: its contexts and users. There is one cluster.

Source: `k8s.io/client-go/tools/clientcmd/client_config.go`, `validation.go`.
"""

from typing import NamedTuple

from ..apiserver.messages import Options
from .parser import Arguments, UsageError

CLUSTER, ADMIN = "kubernetes", "kubernetes-admin"


class Context(NamedTuple):
    cluster: str = ""
    user: str = ""
    namespace: str = ""


class Kubeconfig:
    """`users`: name → its token; None for the certificate of the administrator."""

    def __init__(self, namespace: str) -> None:
        self.current = f"{ADMIN}@{CLUSTER}"
        self.contexts = {self.current: Context(CLUSTER, ADMIN, "" if namespace == "default" else namespace)}
        self.users: dict[str, str | None] = {ADMIN: None}

    @property
    def namespace(self) -> str:
        """The namespace of the current context."""
        return self.contexts.get(self.current, Context()).namespace or "default"

    def context_for(self, arguments: Arguments) -> Context:
        """Return the context of a command. Raises UsageError."""
        name = arguments.flags.get("context") or self.current
        if name not in self.contexts:
            raise UsageError(f'error: context "{name}" does not exist')
        context = self.contexts[name]
        if context.cluster != CLUSTER:
            raise UsageError(
                "The connection to the server localhost:8080 was refused - "
                "did you specify the right host or port?"
            )
        # In `create rolebinding` and `set subject`, --user names a subject.
        user = None if arguments.path.endswith(("binding", "subject")) else arguments.flags.get("user")
        if user and user not in self.users:
            raise UsageError(f'error: auth info "{user}" does not exist')
        return context._replace(user=user or context.user)

    def identity(self, context: Context, arguments: Arguments) -> Options:
        """Return the options that tell the API server who acts. Raises UsageError."""
        token = arguments.flags.get("token") or self.users.get(context.user, "")
        if token == "":
            raise UsageError("Please enter Username: error: EOF")
        options = {"token": token} if token else {}
        if arguments.flags.get("as"):
            options["impersonateUser"] = arguments.flags["as"]
        if arguments.values("as-group"):
            options["impersonateGroups"] = ",".join(arguments.values("as-group"))
        return options
