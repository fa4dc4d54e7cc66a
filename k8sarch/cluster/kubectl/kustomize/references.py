"""Updates the fields in which one object names another that Kustomize has renamed.

Source: kustomize `api/filters/nameref/nameref.go`, and the paths in `builtinpluginconsts/namereference.go`.
"""

from ...api.document import Document
from ...kernel.cost import charge
from .kustomization import KustomizeError
from .objects import Object, find_field_parents

OWN_KIND = ""  # the field `kind` beside the name says what it names
IN_PODS = {  # path → the kind that it names
    **{
        f"{containers}/{path}/name": kind
        for containers in ("containers", "initContainers")
        for path, kind in (
            ("env/valueFrom/configMapKeyRef", "ConfigMap"),
            ("env/valueFrom/secretKeyRef", "Secret"),
            ("envFrom/configMapRef", "ConfigMap"),
            ("envFrom/secretRef", "Secret"),
        )
    },
    "volumes/configMap/name": "ConfigMap",
    "volumes/projected/sources/configMap/name": "ConfigMap",
    "volumes/secret/secretName": "Secret",
    "volumes/projected/sources/secret/name": "Secret",
    "volumes/persistentVolumeClaim/claimName": "PersistentVolumeClaim",
    "imagePullSecrets/name": "Secret",
    "serviceAccountName": "ServiceAccount",
    "priorityClassName": "PriorityClass",
}
POD_SPECS = {
    "Pod": "spec",
    "CronJob": "spec/jobTemplate/spec/template/spec",
    **dict.fromkeys(
        ("Deployment", "ReplicaSet", "DaemonSet", "StatefulSet", "ReplicationController", "Job"),
        "spec/template/spec",
    ),
}
IN_BINDINGS = {"roleRef/name": OWN_KIND, "subjects/name": OWN_KIND}
IN_WEBHOOKS = {"webhooks/clientConfig/service/name": "Service"}
REFERENCES = {
    "StatefulSet": {
        "spec/serviceName": "Service",
        "spec/volumeClaimTemplates/spec/storageClassName": "StorageClass",
    },
    "HorizontalPodAutoscaler": {"spec/scaleTargetRef/name": OWN_KIND},
    "Ingress": {
        "spec/rules/http/paths/backend/service/name": "Service",
        "spec/defaultBackend/service/name": "Service",
        "spec/tls/secretName": "Secret",
    },
    "ServiceAccount": {"imagePullSecrets/name": "Secret"},
    "PersistentVolume": {"spec/storageClassName": "StorageClass"},
    "PersistentVolumeClaim": {"spec/storageClassName": "StorageClass", "spec/volumeName": "PersistentVolume"},
    "RoleBinding": IN_BINDINGS,
    "ClusterRoleBinding": IN_BINDINGS,
    "MutatingWebhookConfiguration": IN_WEBHOOKS,
    "ValidatingWebhookConfiguration": IN_WEBHOOKS,
    "APIService": {"spec/service/name": "Service"},
    "ValidatingAdmissionPolicyBinding": {"spec/policyName": "ValidatingAdmissionPolicy"},
}
WITH_NAMESPACE = ("subjects/name", *IN_WEBHOOKS)  # these references also hold the namespace


def update_references(objects: list[Object]) -> None:
    """Raises KustomizeError if a name can mean several objects."""
    renamed = [each for each in objects if each.earlier]
    for referrer in objects if renamed else ():
        spec = POD_SPECS.get(referrer.kind)
        paths = {f"{spec}/{path}": kind for path, kind in IN_PODS.items() if spec}
        for path, kind in (paths | REFERENCES.get(referrer.kind, {})).items():
            for holder, key in find_field_parents(referrer.document, path):
                namespace = holder.get("namespace") if path in WITH_NAMESPACE else None
                found = referent(renamed, referrer, (kind or holder.get("kind"),), holder[key], namespace)
                if found is not None:
                    holder[key] = found.name
                    if path in WITH_NAMESPACE and found.document["metadata"].get("namespace"):
                        holder["namespace"] = found.namespace
        if referrer.kind in ("Role", "ClusterRole"):
            for rule, _ in find_field_parents(referrer.document, "rules/resourceNames"):
                update_rule(renamed, referrer, rule)


def update_rule(renamed: list[Object], role: Object, rule: Document) -> None:
    names = rule["resourceNames"]
    for place, name in enumerate(names if isinstance(names, list) else ()):
        if found := referent(renamed, role, ("ConfigMap", "Secret"), name, None):
            names[place] = found.name


def referent(
    renamed: list[Object], referrer: Object, kinds: tuple[object, ...], name: object, namespace: object
) -> Object | None:
    """Return the object that had this name. `namespace`: the one that the reference states, or None."""
    charge(len(renamed))
    found = [
        each for each in renamed if each.kind in kinds and any(name == old for _, old in each.names[:-1])
    ]
    if namespace is not None:
        found = [each for each in found if namespace in (each.earlier[0][0], each.namespace)]
    elif referrer.is_namespaced:
        found = [each for each in found if each.namespace in ("", referrer.namespace)]
    if len(found) > 1:  # a base was used twice: take the copy that went through the same overlays
        found = [each for each in found if have_same_ending(each.affixes, referrer.affixes)]
    if len({each.name for each in found}) > 1:
        names = ", ".join(each.identity for each in found)
        raise KustomizeError(f"found multiple possible referrals in {referrer.identity}: {names}")
    return found[0] if found else None


def have_same_ending(first: list[str], second: list[str]) -> bool:
    length = min(len(first), len(second))
    return first[-length:] == second[-length:] if length else first == second
