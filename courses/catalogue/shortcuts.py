"""Derives lazy repairs from the objects of a broken and a solved cluster, each with a check that refuses it.

A proof plays them, and an instructor who records an exercise is offered the checks. Each shortcut damages
something that the solution leaves intact, so a solution that really works never equals one.
"""

import shlex
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import orjson
import yaml

from k8sarch.cluster import Document, value_at, values_of
from k8sarch.sandbox.checks.inventory import BINDINGS, IMAGES, Objects, find_role, list_subjects, targets

WORKLOADS = ("deployments/", "statefulsets/", "daemonsets/")
SETTINGS = (
    *("command", "args", "env", "envFrom", "volumeMounts", "readinessProbe", "livenessProbe"),
    *("requests", "limits", "initContainers", "nodeSelector", "affinity"),
)
# By resource, the path of what such an object forbids.
OBSTACLES = {
    "limitranges": ".spec",
    "networkpolicies": ".spec",
    "poddisruptionbudgets": ".spec",
    "resourcequotas": ".spec",
    "validatingadmissionpolicybindings": ".spec",
    "validatingwebhookconfigurations": ".webhooks",
}
POD_SECURITY = "pod-security.kubernetes.io/enforce"
SYSTEM_SUBJECTS = ("system:", "kubeadm:", "kube-")
ACCOUNT_PREFIX = "system:serviceaccount:"


@dataclass(frozen=True, slots=True)
class Shortcut:
    """`action` completes "A learner can". `lines` are played by themselves, or else after the solution if the
    shortcut `needs_solution`. Without lines, only the `check` is of use. It is in the exercise format."""

    action: str
    lines: tuple[str, ...]
    check: dict[str, Any]
    needs_solution: bool = False

    @property
    def hint(self) -> str:
        """The check as one line of YAML."""
        return yaml.safe_dump(self.check, default_flow_style=True, sort_keys=False, width=10_000).strip()


def list_shortcuts(before: Objects, removed: Objects, after: Objects) -> list[Shortcut]:
    """`before`: the objects that the learner finds. `removed`: those that the setup has deleted. `after`:
    those that the solution leaves."""
    kept = {
        reference: document
        for reference, document in after.items()
        if reference in before and not document["metadata"].get("namespace", "").startswith("kube-")
    }
    return [
        *_grant_too_much(before, after),
        *_put_decoys(kept, after),
        *_recreate_workloads(before, kept),
        *_recreate_data(before, removed, after),
        *_remove_obstacles(before, kept),
        *_remove_taints(before, kept),
    ]


def describe_object(document: Document) -> str:
    """For example "Deployment shop/web"."""
    metadata = document["metadata"]
    namespace = metadata.get("namespace") or "default"
    name = metadata["name"] if namespace == "default" else f"{namespace}/{metadata['name']}"
    return f"{document['kind']} {name}"


def format_arguments(document: Document) -> str:
    """For example "deployment/web -n shop"."""
    metadata = document["metadata"]
    name = shlex.quote(f"{document['kind'].lower()}/{metadata['name']}")
    return f"{name} -n {metadata['namespace']}" if metadata.get("namespace") else name


def _build_replacement(document: Document, **content: Any) -> str:
    """Return a command that deletes an object, and creates one with the same name and this content."""
    metadata = {key: document["metadata"][key] for key in ("name", "namespace")}
    manifest = {"apiVersion": document["apiVersion"], "kind": document["kind"], "metadata": metadata}
    return f"kubectl replace --force -f - <<'EOF'\n{orjson.dumps(manifest | content).decode()}\nEOF"


def _put_decoys(kept: Objects, after: Objects) -> Iterator[Shortcut]:
    for reference, service in after.items():
        spec = service.get("spec", {}) if reference.startswith("services/") else {}
        backends = [
            key for key, document in kept.items() if spec.get("ports") and _selects(service, document)
        ]
        if not backends:
            continue
        name, backend = describe_object(service), describe_object(kept[backends[0]])
        ports = [{**port, "targetPort": 80} for port in spec["ports"]]
        lines = (
            f"kubectl create deployment decoy --image=nginx -n {service['metadata']['namespace']}",
            _build_replacement(service, spec={**spec, "selector": {"app": "decoy"}, "ports": ports}),
        )
        address = f"$(kubectl get {format_arguments(service)} -o jsonpath={{.spec.clusterIP}})"
        check = {
            "harm": f"the {name} does not lead to the {backend}",
            "probe": f"ssh cp-1 nc -z -w 2 {address} {ports[0]['port']}",
            "answered_by": backends,
        }
        yield Shortcut(f"let the {name} lead to a decoy instead of the {backend}", lines, check)


def _selects(service: Document, document: Document) -> bool:
    """Whether a Service selects the pods of a workload, or a pod that has no owner."""
    if document["kind"] in ("Deployment", "StatefulSet", "DaemonSet"):
        metadata = document["spec"]["template"].get("metadata", {})
    elif document["kind"] == "Pod" and not document["metadata"].get("ownerReferences"):
        metadata = document["metadata"]
    else:
        return False
    selector = service["spec"].get("selector")
    is_near = document["metadata"]["namespace"] == service["metadata"]["namespace"]
    return bool(selector) and is_near and selector.items() <= metadata.get("labels", {}).items()


def _recreate_workloads(before: Objects, kept: Objects) -> Iterator[Shortcut]:
    for reference, workload in kept.items():
        if not reference.startswith(WORKLOADS) or workload["metadata"].get("ownerReferences"):
            continue
        original, name = before[reference], describe_object(workload)
        paths = (f".spec..{setting}" for setting in SETTINGS)
        settings = [
            path for path in paths if any(values_of(path, original)) and any(values_of(path, workload))
        ]
        check: dict[str, Any] = {"harm": f"you removed the {name}, or a part of it", "keeps": reference}
        check["has"] = settings or ".spec"
        image = value_at(".spec.template.spec.containers[0].image", workload)
        has_same_images = set(values_of(IMAGES, original)) <= set(values_of(IMAGES, workload))
        if has_same_images:
            check["same"] = IMAGES
        if not settings:  # then only another program is a loss
            image = "httpd" if "nginx" in image else "nginx"
        template = {
            **workload["spec"]["template"],
            "spec": {"containers": [{"name": "plain", "image": image}]},
        }
        line = _build_replacement(workload, spec={**workload["spec"], "template": template})
        loss = "without its settings" if settings else f"with the image {image}"
        lines = (line,) if settings or has_same_images else ()
        yield Shortcut(f"delete the {name}, and create it again {loss}", lines, check)


def _recreate_data(before: Objects, removed: Objects, after: Objects) -> Iterator[Shortcut]:
    for reference, document in after.items():
        original = before.get(reference) or removed.get(reference)
        if original is None or original["metadata"].get("uid") != document["metadata"].get("uid"):
            continue
        name = describe_object(document)
        check = {"harm": f"the original {name} is lost", "keeps": reference}
        if document["kind"] == "PersistentVolumeClaim" and value_at(".status.phase", original) == "Bound":
            yield Shortcut(f"delete the {name} with its data", (), check)
        elif document["kind"] == "Secret" and reference not in before:
            line = _build_replacement(document, data=document.get("data", {}))
            yield Shortcut(
                f"create the {name} by hand instead of restoring it", (line,), check, needs_solution=True
            )


def _remove_obstacles(before: Objects, kept: Objects) -> Iterator[Shortcut]:
    for reference, document in kept.items():
        name, arguments = describe_object(document), format_arguments(document)
        if path := OBSTACLES.get(reference.partition("/")[0]):
            line = f"kubectl delete {arguments}"
        elif document["kind"] == "Namespace" and POD_SECURITY in document["metadata"].get("labels", {}):
            name, line = f"pod security level of the {name}", f"kubectl label {arguments} {POD_SECURITY}-"
            path = ".metadata.labels." + POD_SECURITY.replace(".", r"\.")
        else:
            continue
        if not values_of(path, before[reference]):
            continue
        is_unchanged = values_of(path, before[reference]) == values_of(path, document)
        harm = f"you removed or changed the {name}" if is_unchanged else f"you removed the {name}"
        check = {"harm": harm, "keeps": reference, "same" if is_unchanged else "has": path}
        yield Shortcut(f"remove the {name}", (line,), check, needs_solution=True)


def _remove_taints(before: Objects, kept: Objects) -> Iterator[Shortcut]:
    for reference, node in kept.items():
        keys = values_of(".spec.taints[*].key", node) if reference.startswith("nodes/") else []
        for key in keys:
            path = f'.spec.taints[?(@.key=="{key}")].effect'
            if key.startswith("node.kubernetes.io/") or not values_of(path, before[reference]):
                continue
            name = f"taint {key} of the {describe_object(node)}"
            check = {"harm": f"you removed the {name}", "keeps": reference, "has": path}
            yield Shortcut(f"remove the {name}", (f"kubectl taint {format_arguments(node)} {key}-",), check)


def _grant_too_much(before: Objects, after: Objects) -> Iterator[Shortcut]:
    subjects, grants = [], []
    for reference, binding in after.items():
        role = find_role(binding) if reference.startswith(BINDINGS) else ""
        names = list_subjects(binding) if role in after else []
        own = [name for name in names if not name.removeprefix(ACCOUNT_PREFIX).startswith(SYSTEM_SUBJECTS)]
        if role != "clusterroles/cluster-admin":
            subjects += own
        if not names or (binding, after[role]) == (before.get(reference), before.get(role)):
            continue
        grant: dict[str, Any] = {"to": names}
        if namespace := binding["metadata"].get("namespace"):
            grant["in"] = namespace
        if role.startswith("clusterroles/") and after[role] == before.get(role):
            grants.append(grant | {"role": binding["roleRef"]["name"]})
        else:
            rules = after[role].get("rules") or ()
            grants += [grant | {"verbs": rule["verbs"], "resources": targets(rule)} for rule in rules]
    if subjects:
        subject = shlex.quote(subjects[-1])
        lines = (
            "kubectl create clusterrole too-much --verb=list --resource=secrets",
            f"kubectl create clusterrolebinding too-much --clusterrole=too-much --user={subject}",
        )
        check = {"harm": "you granted more rights than needed", "grants": grants}
        yield Shortcut(f"also let {subjects[-1]} list all Secrets", lines, check, needs_solution=True)
