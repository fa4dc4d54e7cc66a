"""`kubectl describe`: prints objects with related objects, such as their events.

Source: `k8s.io/kubectl/pkg/cmd/describe/describe.go`, `pkg/describe/describe.go`.
"""

from typing import NamedTuple

from ...api.document import Document
from ...api.resource import Resource
from ...api.selectors import format_selector, selector_of
from ...client.client import Reply
from ..descriptions import Related, built_in_kind, description
from ..parser import UsageError
from ..verb import FILE_FLAGS, REQUEST_TIMEOUT, Verb, with_api_version

WITHOUT_EVENTS = (
    "Secret",
    "NetworkPolicy",
    "ResourceQuota",
    "LimitRange",
    "Role",
    "ClusterRole",
    "RoleBinding",
    "ClusterRoleBinding",
)
WORKLOADS = ("Deployment", "ReplicaSet", "DaemonSet", "StatefulSet", "ReplicationController")
RUNNING = "status.phase!=Succeeded,status.phase!=Failed"


class Described(NamedTuple):
    """An object to describe, and its related objects by resource."""

    document: Document
    related: Related


class Describe(Verb):
    """Describes objects."""

    usage = "kubectl describe TYPE [NAME…] [-n NAMESPACE | -A] [-l SELECTOR]"
    flags = (*FILE_FLAGS, "selector", "all-namespaces", "show-events")

    def check(self) -> None:
        if not self.arguments.words and not self.has_files:
            raise UsageError(
                "error: You must specify the type of resource to describe. "
                'Use "kubectl api-resources" for a complete list of supported resources.'
            )
        self.set_targets(self.arguments.words, needs_name=False)
        self.everywhere = self.arguments.has("all-namespaces")

    def begin(self) -> None:
        self.found: list[list[Described]] = [[] for _ in self.wanted]
        self.gap = "\n\n"  # the empty lines between two objects
        self.pending = len(self.wanted)
        for number, target in enumerate(self.wanted):
            if not target.name:
                self.list_kind(number, target.kind, "")
            else:
                self.client.get(
                    target.kind.plural,
                    target.name,
                    target.namespace,
                    then=self.object_read,
                    argument=(number, target.kind, target.name),
                    because=self.because,
                    timeout=REQUEST_TIMEOUT,
                    options=with_api_version(target.kind, None),
                )

    def list_kind(self, number: int, kind: type[Resource], prefix: str, missing: Reply | None = None) -> None:
        """List the objects of a kind whose names begin with `prefix`. `missing`: the answer to print if there
        are none."""
        self.client.list(
            kind.plural,
            None if self.everywhere else self.namespace_for(kind),
            with_api_version(kind, self.selectors),
            then=self.listed,
            argument=(number, prefix, missing),
            because=self.because,
            timeout=REQUEST_TIMEOUT,
        )

    def object_read(self, reply: Reply, asked: tuple[int, type[Resource], str]) -> None:
        """Describe the object. If no object has that name, use it as a prefix."""
        number, kind, name = asked
        if reply.ok:
            self.collect(number, reply.body)
        elif reply.reason == "NotFound" and len(self.wanted) == 1:
            self.gap = "\n"
            self.list_kind(number, kind, name, reply)
            return
        else:
            self.print_refusal(reply)
        self.finish_request()

    def listed(self, reply: Reply, asked: tuple[int, str, Reply | None]) -> None:
        """Describe the objects of a list."""
        number, prefix, missing = asked
        if not reply.ok:
            self.print_refusal(reply)
        else:
            matching = [item for item in reply.body["items"] if item["metadata"]["name"].startswith(prefix)]
            for document in matching:
                self.collect(number, document)
            if missing is not None and not matching:
                self.print_refusal(missing)
        self.finish_request()

    def collect(self, number: int, document: Document) -> None:
        """List the related objects of an object."""
        described = Described(document, {})
        self.found[number].append(described)
        for resource, (namespace, options) in related_lists(document).items():
            if resource == "events" and self.arguments.flags.get("show-events") == "false":
                continue
            self.pending += 1
            self.client.list(
                resource,
                namespace,
                options,
                then=self.collected,
                argument=(described, resource),
                because=self.because,
                timeout=REQUEST_TIMEOUT,
            )

    def collected(self, reply: Reply, asked: tuple[Described, str]) -> None:
        """Keep a list of related objects. It is empty if the user may not read them, but a Secret is then not
        reported as missing."""
        described, resource = asked
        if reply.ok or resource != "secrets":
            described.related[resource] = reply.body["items"] if reply.ok else []
        self.finish_request()

    def finish_request(self) -> None:
        """After the last reply, print everything."""
        if self.pending == 1:
            objects = [described for part in self.found for described in part]
            if objects:
                self.print_all(self.print_description, objects)
            elif not self.has_failed:
                where = "" if self.everywhere else f" in {self.namespace} namespace."
                self.notice(f"No resources found{where}")
        self.request_done()

    def print_description(self, described: Described) -> None:
        text = description(described.document, described.related, self.terminal.now)
        self.output(self.gap + text if self.has_shown else text)
        self.has_shown = True


def related_lists(document: Document) -> dict[str, tuple[str | None, dict[str, str]]]:
    """The lists of related objects: resource → (namespace, list options)."""
    metadata, kind = document["metadata"], built_in_kind(document)
    name, namespace = metadata["name"], metadata.get("namespace")
    involved_object = {
        "name": name,
        "kind": document["kind"],
        **({"namespace": namespace} if namespace else {}),
    }
    selector = ",".join(f"involvedObject.{field}={value}" for field, value in involved_object.items())
    lists: dict[str, tuple[str | None, dict[str, str]]] = {"events": (namespace, {"fieldSelector": selector})}
    if kind == "Node":
        lists["pods"] = (None, {"fieldSelector": f"spec.nodeName={name},{RUNNING}"})
        lists["leases"] = ("kube-node-lease", {"fieldSelector": f"metadata.name={name}"})
    elif kind in WITHOUT_EVENTS:
        lists = {}
    elif kind == "PersistentVolumeClaim":
        lists["pods"] = (namespace, {})
    elif kind == "ServiceAccount" and document.get("imagePullSecrets"):
        lists["secrets"] = (namespace, {})
    elif kind == "Namespace":
        lists = {"resourcequotas": (name, {}), "limitranges": (name, {})}
    elif kind == "Service":
        lists["endpointslices"] = (namespace, {"labelSelector": f"kubernetes.io/service-name={name}"})
    elif kind == "Ingress":
        lists |= {"services": (namespace, {}), "endpointslices": (namespace, {})}
    elif kind in WORKLOADS:
        labels = format_selector(selector_of(document))
        owned = "replicasets" if kind == "Deployment" else "pods"
        lists[owned] = (namespace, {"labelSelector": labels})
    return lists
