"""`kubectl expose`: creates a Service for the pods of a workload.

Source: `k8s.io/kubectl/pkg/cmd/expose/expose.go`.
"""

from ...api.document import Document
from ...api.resource import Resource
from ...api.resources import Deployment, Pod, ReplicaSet, ReplicationController, Service
from ..creating_verb import CREATE_FLAGS, CreatingVerb
from ..parser import UsageError, int_or_string, targets

NO_PORT = "error: couldn't find port via --port flag or introspection"
NO_SELECTOR = (
    "error: couldn't retrieve selectors via --selector flag or introspection: the object has no labels"
)
EXPOSED = (Pod, Service, ReplicationController, Deployment, ReplicaSet)


class Expose(CreatingVerb):
    """Creates a Service for an existing object."""

    usage = (
        "kubectl expose deployment NAME --port=P [--target-port=P] [--name=NAME] [--type=ClusterIP|NodePort]"
    )
    flags = ("port", "target-port", "name", "type", "protocol", "selector", "cluster-ip", *CREATE_FLAGS)

    def check(self) -> None:
        self.read_dry_run()
        self.port = self.arguments.number("port")
        self.wanted = targets(self.arguments.words)
        if any(name is None for _, name in self.wanted):
            raise UsageError("error: resource(s) were provided, but no name was specified")

    def begin(self) -> None:
        for kind, name in self.wanted:
            self.visit(kind, str(name))

    def process(self, document: Document, kind: type[Resource], name: str) -> None:
        try:
            service = service_for(kind, document, self.port, self.arguments.flags)
        except UsageError as error:
            self.print_error(error.text)
            return
        self.pending += 1
        self.make(Service, service, "exposed")


def service_for(
    kind: type[Resource], document: Document, port: int | None, flags: dict[str, str]
) -> Document:
    """Return the Service for the pods of a workload, or for one pod. Raises UsageError."""
    if kind not in EXPOSED:
        raise UsageError(f"error: cannot expose a {kind.kind}")
    text = flags.get("selector")
    selector = (
        dict(pair.split("=", 1) for pair in text.split(",") if "=" in pair)
        if text
        else selector_of(kind, document)
    )
    protocol = flags.get("protocol", "TCP")
    ports = [port] if port is not None else container_ports(document)
    if not ports:
        raise UsageError(NO_PORT)
    target = flags.get("target-port", "")
    written: list[Document] = [
        {
            "port": each,
            "protocol": protocol,
            "targetPort": int_or_string(target) or each,
        }
        for each in ports
    ]
    if len(written) > 1:
        written = [{**each, "name": f"port-{number}"} for number, each in enumerate(written, start=1)]
    metadata = {"name": flags.get("name") or document["metadata"]["name"]}
    if document["metadata"].get("labels"):
        metadata["labels"] = document["metadata"]["labels"]
    spec: Document = {"selector": selector, "ports": written}
    if "type" in flags:
        spec["type"] = flags["type"]
    if "cluster-ip" in flags:
        spec["clusterIP"] = flags["cluster-ip"]
    return {"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec}


def selector_of(kind: type[Resource], document: Document) -> Document:
    """Return the labels that select the pods of an object. Raises UsageError."""
    if kind is Pod:
        selector = document["metadata"].get("labels")
    elif kind in (Service, ReplicationController):
        selector = document["spec"].get("selector")
    else:
        if document["spec"]["selector"].get("matchExpressions"):
            raise UsageError(
                'error: couldn\'t convert expressions - "matchExpressions" to map-based selector format'
            )
        selector = document["spec"]["selector"].get("matchLabels")
    if not selector:
        raise UsageError(NO_SELECTOR)
    return selector


def container_ports(document: Document) -> list[int]:
    """Return the ports in the container specs."""
    spec = document["spec"].get("template", document)["spec"]
    return [
        port["containerPort"]
        for container in spec.get("containers") or ()
        for port in container.get("ports") or ()
    ]
