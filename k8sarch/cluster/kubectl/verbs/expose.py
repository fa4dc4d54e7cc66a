"""`kubectl expose`: creates a Service for the pods of a workload.

Source: `k8s.io/kubectl/pkg/cmd/expose/expose.go`.
"""

from ...api.document import Document, get
from ...api.resource import Resource
from ...api.resources import Deployment, Pod, ReplicaSet, ReplicationController, Service
from ...apiserver.messages import Options
from ..creating_verb import CREATE_FLAGS, OVERRIDE_FLAGS, CreatingVerb
from ..parser import UsageError, int_or_string
from ..verb import FILE_FLAGS, Reference

NO_PORT = "error: couldn't find port via --port flag or introspection"
SPEC_FLAGS = {
    "type": "type",
    "cluster-ip": "clusterIP",
    "load-balancer-ip": "loadBalancerIP",
    "session-affinity": "sessionAffinity",
}
NO_SELECTOR = (
    "error: couldn't retrieve selectors via --selector flag or introspection: the object has no labels"
)
EXPOSED = (Pod, Service, ReplicationController, Deployment, ReplicaSet)


class Expose(CreatingVerb):
    """Creates a Service for an existing object."""

    usage = (
        "kubectl expose deployment NAME --port=P [--target-port=P] [--name=NAME] [--type=ClusterIP|NodePort]"
    )
    flags = (
        *(*CREATE_FLAGS, *FILE_FLAGS, *OVERRIDE_FLAGS, *SPEC_FLAGS),
        *("port", "target-port", "name", "protocol", "selector", "labels", "external-ip"),
    )

    @property
    def selectors(self) -> Options:
        """None: here, --selector is that of the Service."""
        return {}

    def check(self) -> None:
        self.port = self.arguments.number("port")
        self.set_targets(self.arguments.words)

    def begin(self) -> None:
        self.visit_all()

    def visit(self, target: Reference) -> None:
        if target.manifest is None:
            super().visit(target)
        else:
            self.process_manifest(target)

    def process(self, document: Document, kind: type[Resource], name: str) -> None:
        with self.printing():
            service = service_for(kind, document, self.port, self.arguments.flags)
            self.make(Service, self.apply_overrides(service), "exposed")


def service_for(
    kind: type[Resource], document: Document, port: int | None, flags: dict[str, str]
) -> Document:
    """Return the Service for the pods of a workload, or for one pod. Raises UsageError."""
    if kind not in EXPOSED:
        raise UsageError(f"error: cannot expose a {kind.qualified_kind()}")
    selector = labels_in(flags.get("selector", "")) or selector_of(kind, document)
    known = ports_of(document)
    ports = known if port is None else [(port, protocol) for number, protocol in known if number == port]
    if port is not None and not ports:
        ports = [(port, "TCP")]
    if not ports and flags.get("cluster-ip") != "None":
        raise UsageError(NO_PORT)
    target = int_or_string(flags.get("target-port", ""))
    written: list[Document] = [
        {"port": number, "protocol": flags.get("protocol", protocol), "targetPort": target or number}
        for number, protocol in ports
    ]
    if len(written) > 1:
        written = [{**each, "name": f"port-{number}"} for number, each in enumerate(written, start=1)]
    metadata: Document = {"name": flags.get("name") or document["metadata"]["name"]}
    if labels := labels_in(flags.get("labels", "")) or document["metadata"].get("labels"):
        metadata["labels"] = labels
    spec: Document = {"selector": selector, **({"ports": written} if written else {})}
    spec |= {field: flags[flag] for flag, field in SPEC_FLAGS.items() if flags.get(flag)}
    if flags.get("external-ip"):
        spec["externalIPs"] = [flags["external-ip"]]
    return {"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec}


def labels_in(text: str) -> Document:
    return dict(pair.split("=", 1) for pair in text.split(",") if "=" in pair)


def selector_of(kind: type[Resource], document: Document) -> Document:
    """Return the labels that select the pods of an object. Raises UsageError."""
    if kind is Pod:
        selector = document["metadata"].get("labels")
    elif kind in (Service, ReplicationController):
        selector = get(document, "spec.selector")
    else:
        if get(document, "spec.selector.matchExpressions"):
            raise UsageError(
                'error: couldn\'t convert expressions - "matchExpressions" to map-based selector format'
            )
        selector = get(document, "spec.selector.matchLabels")
    if not selector:
        raise UsageError(NO_SELECTOR)
    return selector


def ports_of(document: Document) -> list[tuple[int, str]]:
    """Return the numbers and protocols of the ports of a Service, or of containers."""
    spec = get(document, "spec.template.spec") or document.get("spec") or {}
    ports = [port for each in (spec, *spec.get("containers", ())) for port in each.get("ports", ())]
    return [(port.get("port") or port.get("containerPort", 0), port.get("protocol", "TCP")) for port in ports]
