"""`kubectl create`: creates an object from flags, or the objects in manifests."""

from ...api.document import Document
from ...api.resource import Resource
from ...client.client import Reply
from ...kernel.clock import seconds
from ..creating_verb import CREATE_FLAGS, CreatingVerb
from ..generators import FLAGS, GENERATORS, SHORT
from ..parser import EVERYWHERE, Arguments, UsageError, kind_named, kind_of, target_of, usage_hint
from ..verb import REQUEST_TIMEOUT

PLAIN_ERRORS = ("Namespace", "Role", "ClusterRole", "Ingress", "PriorityClass")


class Create(CreatingVerb):
    """Creates objects."""

    usage = (
        "kubectl create deployment|job|cronjob NAME --image=IMAGE [-- COMMAND…]\n"
        "kubectl create configmap|secret generic NAME --from-literal=KEY=VALUE\n"
        "kubectl create namespace|service|serviceaccount|role|rolebinding|quota|… NAME\n"
        "kubectl create token SERVICEACCOUNT [--duration=10m]\n"
        "kubectl create -f - DOCUMENT"
    )
    flags = (*FLAGS, *CREATE_FLAGS, "filename", "duration")
    short = {"r": "replicas"}
    takes_command = True

    def check(self) -> None:
        self.read_dry_run()
        self.source = None
        self.wants_token = self.arguments.words[:1] == ["token"]
        if self.wants_token:
            self.read_token_request()
            return
        self.wanted_documents = self.manifests()
        if (
            not self.wanted_documents
            and self.arguments.words[:1] == ["job"]
            and "from" in self.arguments.flags
        ):
            self.source = target_of(self.arguments.flags["from"])
            if self.source[0].kind != "CronJob":
                raise UsageError("error: from must be an existing cronjob")
        elif not self.wanted_documents:
            described = self.described()
            self.wanted_documents = [(kind_of(described), described)]

    def described(self) -> Document:
        """Return the object described by the words of the line."""
        if "filename" in self.arguments.flags:
            raise UsageError(no_file(self.arguments))
        if not self.arguments.words:
            raise UsageError("error: must specify one of -f and -k")
        what, *names = self.arguments.words
        what = SHORT.get(what, what)
        if names and f"{what} {names[0]}" in GENERATORS:
            what, *names = f"{what} {names[0]}", *names[1:]
        if what not in GENERATORS:
            raise UsageError(self.unknown(what, names))
        found = GENERATORS[what](names[0] if names else "", self.arguments)
        if len(names) != 1:
            raise UsageError(
                f"error: exactly one NAME is required, got {len(names)}\n"
                f"See 'kubectl create {what} -h' for help and examples"
            )
        return found

    def unknown(self, what: str, names: list[str]) -> str:
        """Return the error for words that name no kind that can be created from flags."""
        if any(known.startswith(f"{what} ") for known in GENERATORS):
            error = f'unknown command "{names[0]}"' if names else "a type is required"
            return f"error: {error}\nSee 'kubectl create {what} -h' for help and examples"
        flag = next((flag for flag in self.arguments.flags if flag not in (*CREATE_FLAGS, *EVERYWHERE)), None)
        if flag is not None:
            return f"error: unknown flag: --{flag}\n{usage_hint('create')}"
        return f"error: unknown command \"{what}\"\nSee 'kubectl create -h' for help and examples"

    def begin(self) -> None:
        if self.wants_token:
            self.request_token()
        elif self.source is not None:
            self.read(*self.source, self.source_read)
        else:
            self.send_each(self.make, [(*each, "created", self.created) for each in self.wanted_documents])

    # A token of a service account. Source: `pkg/cmd/create/create_token.go`

    def read_token_request(self) -> None:
        """Read the line of `create token NAME`. Raises UsageError."""
        if len(self.arguments.words) != 2:
            count = len(self.arguments.words) - 1
            raise UsageError(
                f"error: exactly one NAME is required, got {count}\n{usage_hint('create token')}"
            )
        self.life = self.arguments.duration("duration")
        if self.life < 0:
            raise UsageError("error: --duration must be greater than or equal to 0")

    def request_token(self) -> None:
        """Request the token."""
        self.pending += 1
        spec = {"expirationSeconds": self.life // seconds(1)} if self.life else {}
        self.client.call(
            "create",
            "serviceaccounts",
            self.namespace,
            self.arguments.words[1],
            "token",
            {"kind": "TokenRequest", "apiVersion": "authentication.k8s.io/v1", "spec": spec},
            None,
            self.token_made,
            None,
            self.because,
            REQUEST_TIMEOUT,
        )

    def token_made(self, reply: Reply, _: object) -> None:
        """Print the token."""
        if reply.ok:
            self.output(reply.body["status"]["token"])
        else:
            self.refusal_causes = reply.because
            self.print_error(f"error: failed to create token: {reply.message}")
        self.request_done()

    def source_read(self, reply: Reply, _: object) -> None:
        """Create a Job from a CronJob."""
        names = self.arguments.words[1:]
        if not reply.ok:
            self.print_refusal(reply)
        elif len(names) != 1:
            self.print_error(f"error: exactly one NAME is required, got {len(names)}")
        else:
            template, metadata = reply.body["spec"]["jobTemplate"], reply.body["metadata"]
            noted = (template.get("metadata") or {}).get("annotations") or {}
            job = {
                "apiVersion": "batch/v1",
                "kind": "Job",
                "metadata": {
                    "name": names[0],
                    "labels": (template.get("metadata") or {}).get("labels") or {},
                    "annotations": {"cronjob.kubernetes.io/instantiate": "manual", **noted},
                    "ownerReferences": [
                        {
                            "apiVersion": "batch/v1",
                            "kind": "CronJob",
                            "name": metadata["name"],
                            "uid": metadata["uid"],
                            "controller": True,
                        }
                    ],
                },
                "spec": template["spec"],
            }
            self.pending += 1
            self.make(kind_named("Job"), job, "created", self.created)
        self.request_done()

    def created(self, reply: Reply, asked: tuple[type[Resource], str]) -> None:
        """Handle the reply for one object. An object from flags has an error of its own."""
        kind, _ = asked
        is_plain = self.arguments.documents or kind.kind in PLAIN_ERRORS or "metadata" not in reply.body
        if reply.ok or is_plain:
            self.made(reply, asked)
            return
        self.refusal_causes = reply.because
        self.print_warnings(reply)
        self.print_error(f"error: failed to create {kind.singular}: {reply.message}")
        self.request_done()


def no_file(arguments: Arguments) -> str:
    """Return kubectl's error for a missing file, or for an empty standard input."""
    path = arguments.flags["filename"]
    if path == "-":
        return f"error: no objects passed to {arguments.verb}"
    return f'error: the path "{path}" does not exist'
