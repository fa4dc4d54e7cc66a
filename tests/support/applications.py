"""Small applications for the tests of the import and of the failure report."""

from collections.abc import Sequence

import yaml

from k8sarch import whatif
from k8sarch.cluster import Cluster, Document
from k8sarch.cluster.api.document import merged

ZONE, HOSTNAME = "topology.kubernetes.io/zone", "kubernetes.io/hostname"
SMALL = whatif.Size(nodes=4, zones=2)


def make_object(kind: str, name: str, version: str = "v1", **fields) -> Document:
    return merged({"apiVersion": version, "kind": kind, "metadata": {"name": name}}, fields)


def make_workload(
    name: str, replicas: int = 2, kind="Deployment", container=None, spec=None, **pod_spec
) -> Document:
    """Return a workload whose pods have the label app=`name`. The other arguments are added to its parts."""
    containers = [{"name": name, "image": f"example.com/{name}:1", **(container or {})}]
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": containers, **pod_spec}}
    fields = {"replicas": replicas, "selector": select(name), "template": template, **(spec or {})}
    return make_object(kind, name, "apps/v1", spec=fields)


def select(app: str) -> Document:
    return {"matchLabels": {"app": app}}


def make_service(app: str) -> Document:
    return make_object("Service", app, spec={"selector": {"app": app}, "ports": [{"port": 80}]})


def make_budget(app: str, **limit) -> Document:
    return make_object("PodDisruptionBudget", app, "policy/v1", spec={"selector": select(app), **limit})


def make_node(name: str, zone: str, cpu: str = "4", **fields) -> Document:
    metadata = {"labels": {HOSTNAME: name, ZONE: zone}}
    status = {"allocatable": {"cpu": cpu, "memory": "16Gi", "pods": "110"}}
    return merged(make_object("Node", name, metadata=metadata, status=status), fields)


def make_pod(workload: Document, name: str, node: str) -> Document:
    """Return a running pod of a workload, as an export has it."""
    template, owner = workload["spec"]["template"], {"controller": True, "uid": "1", "apiVersion": "apps/v1"}
    metadata = {"labels": template["metadata"]["labels"], "namespace": workload["metadata"].get("namespace")}
    owner |= {"kind": workload["kind"], "name": workload["metadata"]["name"]}
    if workload["kind"] == "Deployment":
        owner |= {"kind": "ReplicaSet", "name": f"{owner['name']}-abc"}
        metadata = merged(metadata, {"labels": {"pod-template-hash": "abc"}})
    spec = template["spec"] | {"nodeName": node}
    return make_object("Pod", name, metadata=metadata | {"ownerReferences": [owner]}, spec=spec)


def spread(app: str, key: str, **fields) -> Document:
    rule = {"maxSkew": 1, "topologyKey": key, "whenUnsatisfiable": "DoNotSchedule"}
    return rule | {"labelSelector": select(app), **fields}


def to_yaml(documents: Sequence[Document]) -> bytes:
    return yaml.safe_dump_all(documents, sort_keys=False).encode()


def import_documents(documents: Sequence[Document] | bytes, size=SMALL, namespaces=()) -> whatif.Application:
    content = documents if isinstance(documents, bytes) else to_yaml(documents)
    return whatif.import_application([("app.yaml", content)], size, whatif.SANDBOX_LIMITS, namespaces)


def start(documents: Sequence[Document] | bytes, size=SMALL) -> Cluster:
    application = import_documents(documents, size)
    cluster = Cluster(application.spec)
    whatif.start_application(application, cluster)
    return cluster


def make_report(cluster: Cluster, *keys: str) -> whatif.Report:
    """Return the report of a cluster, with the rows whose keys begin with one of `keys`, or with all."""
    report, state = whatif.Report(whatif.make_plan(cluster)), cluster.checkpoint()
    for failure in report.plan.failures:
        if failure.key.startswith(keys or ""):
            report.rows[failure.key] = whatif.play_failure(
                Cluster.from_checkpoint(state), report.plan, failure
            )
    return report


def find_workload(report: whatif.Report, name: str) -> whatif.Workload:
    return next(workload for workload in report.plan.workloads if workload.name == name)
