"""`kubectl create`: creates an object from flags, or the objects in manifests.

Source: `k8s.io/kubectl/pkg/cmd/create/create.go`, `create_job.go`, `create_token.go`.
"""

from ...api.document import Document, get, without
from ...api.resources import Job, ServiceAccount
from ...client.client import Reply
from ...kernel.clock import seconds
from ..creating_verb import CREATE_FLAGS, CreatingVerb
from ..generators import FLAGS, GENERATORS
from ..parser import UsageError, go_type_of, kind_of, parse_target
from ..refusals import when
from ..verb import FILE_FLAGS, Reference

TOKEN_FLAGS = ("duration", "audience", "bound-object-kind", "bound-object-name", "bound-object-uid")
BOUND_KINDS = ("Node", "Pod", "Secret")
# What follows "failed to create " for an object from flags, if not its kind and a colon. None: no such words.
FAILURE_PREFIXES = {
    **dict.fromkeys(("Namespace", "Role", "ClusterRole")),
    "Secret": "secret ",
    "ResourceQuota": "quota: ",
    "PodDisruptionBudget": "poddisruptionbudgets: ",
}


class Create(CreatingVerb):
    """Creates objects."""

    usage = (
        "kubectl create deployment|job|cronjob NAME --image=IMAGE [-- COMMAND…]\n"
        "kubectl create configmap|secret generic NAME --from-literal=KEY=VALUE\n"
        "kubectl create secret tls NAME --cert=FILE --key=FILE\n"
        "kubectl create namespace|service|serviceaccount|role|rolebinding|quota|… NAME\n"
        "kubectl create token SERVICEACCOUNT [--duration=10m]\n"
        "kubectl create -f FILE|-k FOLDER"
    )
    flags = (*FLAGS, *CREATE_FLAGS, *FILE_FLAGS, *TOKEN_FLAGS, "raw")
    takes_command = True

    def check(self) -> None:
        arguments = self.arguments
        self.what = arguments.path.partition(" ")[2]
        names = arguments.words[len(self.what.split()) :]
        if not self.what:
            if names:
                raise arguments.mistake(f"Unexpected args: [{' '.join(names)}]")
            if not self.has_files:
                raise UsageError("error: must specify one of -f and -k")
            self.wanted = self.manifests()
            return
        if self.what not in (*GENERATORS, "token"):
            raise arguments.mistake(f'unknown command "{names[0]}"' if names else "a type is required")
        if self.what == "job" and "from" in arguments.flags:
            if "image" in arguments.flags:
                raise UsageError("error: either --image or --from must be specified")
            self.source = parse_target(arguments.flags["from"])
            if self.source[0].kind != "CronJob":
                raise UsageError(f"error: unknown object type {go_type_of(self.source[0])}")
        elif self.what == "token":
            self.document = self.token_request()
        else:
            self.document = GENERATORS[self.what](names[0] if names else "", arguments)
            self.kind = kind_of(self.document)
        if len(names) != 1:
            raise arguments.mistake(f"exactly one NAME is required, got {len(names)}")
        self.name = names[0]

    def begin(self) -> None:
        self.pending += 1
        if not self.what:
            self.send_each(self.send, self.wanted)
        elif self.what == "token":
            account = Reference(ServiceAccount, self.name, self.namespace)
            self.request("create", account, self.on_token_reply, body=self.document, subresource="token")
        elif "from" in self.arguments.flags:
            self.read(*self.source, self.source_read)
        else:
            self.make(self.kind, self.document, "created")
        self.request_done()

    def send(self, target: Reference) -> None:
        """Create the object of a manifest, which may be a copy of a stored one."""
        manifest = without(target.manifest or {}, "metadata.resourceVersion")
        self.create(target._replace(manifest=manifest), "created")

    def report_write(self, reply: Reply, target: Reference) -> None:
        """An object from flags has an error of its own."""
        kind = target.kind
        prefix = FAILURE_PREFIXES.get(kind.kind, f"{kind.singular}: ")
        if kind.kind == "Service":
            prefix = f"{get(target.manifest or {}, 'spec.type')} service: "
        if target.source or prefix is None:
            self.print_refusal(reply, when("creating", target.source))
        else:
            self.print_failure(reply, f"failed to create {prefix}")

    def token_request(self) -> Document:
        """Return the request of `create token NAME`. Raises UsageError."""
        flags, duration = self.arguments.flags, self.arguments.duration("duration")
        spec: Document = {"expirationSeconds": duration // seconds(1)} if duration else {}
        if self.arguments.values("audience"):
            spec["audiences"] = self.arguments.values("audience")
        bound = {
            key: flags[f"bound-object-{key}"]
            for key in ("kind", "name", "uid")
            if f"bound-object-{key}" in flags
        }
        if bound and "kind" not in bound:
            key = next(iter(bound))
            raise UsageError(
                f"error: --bound-object-{key} can only be set if --bound-object-kind is provided"
            )
        if bound and bound["kind"] not in BOUND_KINDS:
            raise UsageError(f"error: supported --bound-object-kind values are {', '.join(BOUND_KINDS)}")
        if bound and "name" not in bound:
            raise UsageError("error: --bound-object-name is required if --bound-object-kind is provided")
        if bound:
            spec["boundObjectRef"] = {"apiVersion": "v1", **bound}
        return {"kind": "TokenRequest", "apiVersion": "authentication.k8s.io/v1", "spec": spec}

    def on_token_reply(self, reply: Reply, _: object) -> None:
        """Print the token."""
        if not reply.ok:
            self.print_failure(reply, "failed to create token: ")
        elif self.format.shows_objects:
            self.show(ServiceAccount, reply.body, "")
        else:
            self.output(reply.body["status"]["token"])
        self.request_done()

    def source_read(self, reply: Reply, _: object) -> None:
        """Create a Job from a CronJob."""
        if reply.ok:
            self.make(Job, build_job(reply.body, self.name), "created")
        else:
            self.print_refusal(reply)
        self.request_done()


def build_job(cron_job: Document, name: str) -> Document:
    """Return the Job that a CronJob would create."""
    template, metadata = cron_job["spec"]["jobTemplate"], cron_job["metadata"]
    annotations, labels = get(template, "metadata.annotations", {}), get(template, "metadata.labels")
    owner = {"apiVersion": "batch/v1", "kind": "CronJob", "name": metadata["name"], "uid": metadata["uid"]}
    return {
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": {
            "name": name,
            **({"labels": labels} if labels else {}),
            "annotations": {"cronjob.kubernetes.io/instantiate": "manual", **annotations},
            "ownerReferences": [{**owner, "controller": True}],
        },
        "spec": template["spec"],
    }
