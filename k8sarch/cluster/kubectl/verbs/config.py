"""`kubectl config`: prints and changes the contexts and users of the kubeconfig.

Source: `k8s.io/kubectl/pkg/cmd/config`.
Simplified: the kubeconfig has one cluster, and a user whom you add to it signs in with a token, not with a
certificate.
"""

from ...api.document import Document
from ..flags import subcommands
from ..kubeconfig import CLUSTER, Context
from ..output import OUTPUT_FLAGS, OutputFormat
from ..parser import TOO_LONG, UsageError, lacking
from ..printers import aligned
from ..refusals import SERVER
from ..verb import Verb

PATH = "/root/.kube/config"
TEXT_MAX = 4_096  # characters of a name or a token
ENTRIES_MAX = 50  # contexts, and users
NAMES = {
    "rename-context": 2,
    **dict.fromkeys(("use-context", "delete-context", "delete-user", "set-credentials"), 1),
}


class Config(Verb):
    """Prints or changes the configuration of kubectl. Each subcommand is a method that returns its output."""

    usage = (
        "kubectl config view|current-context|get-contexts|get-clusters|get-users\n"
        "kubectl config set-context NAME|--current [--namespace=NAME] [--cluster=NAME] [--user=USER]\n"
        "kubectl config use-context|delete-context|rename-context NAME\n"
        "kubectl config set-credentials|delete-user USER [--token=TOKEN]"
    )
    flags = (*OUTPUT_FLAGS, "current", "minify", "cluster", "no-headers", "flatten", "merge")

    def prepare(self) -> None:
        """Read only the format: this verb must also work with a broken context."""
        if self.arguments.path == "config view":
            self.arguments.flags.setdefault("output", "yaml")
        self.format = OutputFormat(self.arguments)
        self.config = self.kubectl.config

    def check(self) -> None:
        action, *self.names = self.arguments.words or [""]
        if action not in subcommands("config"):
            raise self.arguments.mistake(f'unknown command "{action}"')
        self.method = action.replace("-", "_")
        if not hasattr(self, self.method):
            raise lacking(f"kubectl config {action}")
        if any(len(text) > TEXT_MAX for text in (*self.names, *self.arguments.flags.values())):
            raise UsageError(TOO_LONG, 126)
        if len(self.names) != NAMES.get(action, len(self.names)):
            raise self.arguments.mistake(f"Unexpected args: [{' '.join(self.names)}]")

    def begin(self) -> None:
        with self.printing():
            self.output(getattr(self, self.method)())
        self.end()

    def view(self) -> str:
        """The kubeconfig, without its keys."""
        contexts, users = self.config.contexts, self.config.users
        if self.arguments.has("minify"):
            name = self.arguments.flags.get("context") or self.config.current
            if name not in contexts:
                raise UsageError(f"error: cannot locate context {name}")
            contexts = {name: contexts[name]}
            users = {user: token for user, token in users.items() if user == contexts[name].user}
        cluster = {"certificate-authority-data": "DATA+OMITTED", "server": f"https://{SERVER}"}
        whole = {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"cluster": cluster, "name": CLUSTER}],
            "contexts": [
                {"context": entry_of(each), "name": name} for name, each in sorted(contexts.items())
            ],
            "current-context": self.config.current,
            "users": [{"name": name, "user": credentials(users[name])} for name in sorted(users)],
        }
        return self.format.formatted([whole])

    def current_context(self) -> str:
        return self.config.current

    def get_clusters(self) -> str:
        return f"NAME\n{CLUSTER}"

    def get_users(self) -> str:
        return "\n".join(("NAME", *sorted(self.config.users)))

    def get_contexts(self) -> str:
        contexts = self.config.contexts
        for name in self.names:
            if name not in contexts:
                raise UsageError(f"error: context {name} not found")
        names = sorted(self.names or contexts)
        if self.format.name == "name":
            return "\n".join(names)
        rows = [["*" * (name == self.config.current), name, *contexts[name]] for name in names]
        header = ["CURRENT", "NAME", "CLUSTER", "AUTHINFO", "NAMESPACE"]
        return aligned(rows if self.arguments.has("no-headers") else [header, *rows])

    def set_context(self) -> str:
        flags, contexts = self.arguments.flags, self.config.contexts
        if self.names and self.arguments.has("current"):
            raise UsageError("error: you cannot specify both a context name and --current")
        if not self.names and not self.arguments.has("current"):
            raise UsageError("error: you must specify a non-empty context name or --current")
        name = self.names[0] if self.names else self.config.current
        changes = {field: flags[field] for field in Context._fields if field in flags}
        result = self.result_of_setting(name, contexts)
        contexts[name] = contexts.get(name, Context())._replace(**changes)
        return f'Context "{name}" {result}.'

    def set_credentials(self) -> str:
        name, users = self.names[0], self.config.users
        self.result_of_setting(name, users)
        users[name] = self.arguments.flags.get("token", users.get(name, ""))
        return f'User "{name}" set.'

    def result_of_setting(self, name: str, entries: Document) -> str:
        """Return "created" or "modified". Raises UsageError if there is no room for another entry."""
        if name not in entries and len(entries) >= ENTRIES_MAX:
            raise UsageError(f"error: the kubeconfig of this terminal holds at most {ENTRIES_MAX} of them")
        return "modified" if name in entries else "created"

    def use_context(self) -> str:
        name = self.names[0]
        if name not in self.config.contexts:
            raise UsageError(f'error: no context exists with the name: "{name}"')
        self.config.current = name
        return f'Switched to context "{name}".'

    def rename_context(self) -> str:
        (old, new), contexts = self.names, self.config.contexts
        if old not in contexts:
            raise UsageError(f'error: cannot rename the context "{old}", it\'s not in {PATH}')
        if new in contexts:
            raise UsageError(
                f'error: cannot rename the context "{old}", the context "{new}" already exists in {PATH}'
            )
        contexts[new] = contexts.pop(old)
        if self.config.current == old:
            self.config.current = new
        return f'Context "{old}" renamed to "{new}".'

    def delete_context(self) -> str:
        name = self.names[0]
        if self.config.contexts.pop(name, None) is None:
            raise UsageError(f"error: cannot delete context {name}, not in {PATH}")
        if name == self.config.current:
            self.notice(
                'warning: this removed your active context, use "kubectl config use-context" to select a '
                "different one"
            )
        return f"deleted context {name} from {PATH}"

    def delete_user(self) -> str:
        name = self.names[0]
        if name not in self.config.users:
            raise UsageError(f"error: cannot delete user {name}, not in {PATH}")
        if self.config.users[name] is None:
            raise UsageError("error: this terminal keeps the administrator, whose key could not be restored")
        del self.config.users[name]
        return f"deleted user {name} from {PATH}"


def entry_of(context: Context) -> Document:
    return {key: value for key, value in context._asdict().items() if value or key != "namespace"}


def credentials(token: str | None) -> Document:
    if token is None:
        return {"client-certificate-data": "DATA+OMITTED", "client-key-data": "DATA+OMITTED"}
    return {"token": "REDACTED"} if token else {}
