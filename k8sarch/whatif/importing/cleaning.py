"""Removes from an object what is private, and what only its own cluster can provide.

No program of an imported application runs, so no value that a program reads is needed. Names, labels,
selectors, amounts and times stay. Wherever Kubernetes has free text, it is replaced or left out.
"""

import re
from typing import Any

from k8sarch.cluster.api.document import Document, get, merged
from k8sarch.cluster.runtime.images.names import full_name
from k8sarch.cluster.runtime.images.unknown import STAND_IN

PLACEHOLDER = "placeholder"
OPTION = re.compile(r"--[a-z][a-z.-]{0,60}(=|$)")
CREDENTIAL_OPTION = re.compile(r"-[^=]*(pass|pwd|token|secret|key|auth)[^=]*|-[pa]", re.IGNORECASE)
SLEEP = re.compile(r"\bsleep (\d{1,4})\b")
TAG = re.compile(r"\w[\w.-]{0,127}", re.ASCII)
NOT_A_NAME = re.compile(r"[^a-z0-9]+")
SYSTEM_ANNOTATION = re.compile(r"([^/]*\.)?(kubernetes|k8s)\.io/")  # Kubernetes validates their values
PROBES = ("startupProbe", "livenessProbe", "readinessProbe")

POD_FIELDS = (
    *(
        "affinity",
        "nodeSelector",
        "tolerations",
        "topologySpreadConstraints",
        "priorityClassName",
        "nodeName",
    ),
    *("restartPolicy", "terminationGracePeriodSeconds", "hostNetwork", "hostname", "subdomain"),
    *("serviceAccountName", "automountServiceAccountToken", "resources"),
)
CONTAINER_FIELDS = (
    "name",
    "ports",
    "resources",
    "restartPolicy",
    "imagePullPolicy",
    "envFrom",
    "volumeMounts",
)
VOLUME_SOURCES = ("configMap", "secret", "downwardAPI", "emptyDir", "persistentVolumeClaim", "ephemeral")
SERVICE_FIELDS = (
    *("type", "selector", "externalName", "sessionAffinity", "publishNotReadyAddresses"),
    *("externalTrafficPolicy", "internalTrafficPolicy", "trafficDistribution"),
)


def pick(document: Document, *fields: str) -> Document:
    """Return these fields of a document, if it has them."""
    return {field: document[field] for field in fields if field in document}


def clean_metadata(metadata: Document) -> Document:
    """Return the name, the namespace, the labels and the keys of the annotations."""
    keys = [key for key in metadata.get("annotations", ()) if not SYSTEM_ANNOTATION.match(key)]
    annotations = {"annotations": dict.fromkeys(keys, PLACEHOLDER)} if keys else {}
    return pick(metadata, "name", "namespace", "labels") | annotations


def replace_data(document: Document) -> Document:
    """Return a ConfigMap or a Secret with placeholders for its values. It need not be valid."""
    tables = (document.get(field) for field in ("data", "binaryData", "stringData"))
    keys = [key for table in tables if isinstance(table, dict) for key in table]
    return pick(document, "apiVersion", "kind", "metadata") | make_data(document["kind"], keys)


def make_data(kind: str, keys: list[str]) -> Document:
    """Return the field of a ConfigMap or a Secret that has a placeholder for each key."""
    return {"stringData" if kind == "Secret" else "data": dict.fromkeys(keys, PLACEHOLDER)}


def clean_service(spec: Document) -> Document:
    """Return the spec of a Service without the addresses and node ports that a cluster assigns."""
    ports = [pick(port, "name", "port", "protocol", "targetPort") for port in spec.get("ports", ())]
    headless = {"clusterIP": "None"} if spec.get("clusterIP") == "None" else {}
    return pick(spec, *SERVICE_FIELDS) | {"ports": ports} | headless


def clean_pod_spec(spec: Document) -> Document:
    """Return what decides where a pod runs and when it is ready, with stand-ins for its programs."""
    result = pick(spec, *POD_FIELDS) | {"enableServiceLinks": False}
    for field in ("initContainers", "containers"):
        if field in spec:
            result[field] = list(map(_clean_container, spec[field]))
    if "volumes" in spec:
        result["volumes"] = list(map(_clean_volume, spec["volumes"]))
    return result


def _clean_volume(volume: Document) -> Document:
    """Volumes that need a driver or a file on the machine become empty folders. They can have credentials."""
    source = pick(volume, *VOLUME_SOURCES) or {"emptyDir": {}}
    if "ephemeral" in source:
        source = merged(source, {"ephemeral": {"volumeClaimTemplate": {"metadata": None}}})
    return pick(volume, "name") | source


def _clean_container(container: Document) -> Document:
    result = pick(container, *CONTAINER_FIELDS) | {"image": name_stand_in(container.get("image", ""))}
    if result.get("imagePullPolicy") == "Never":  # no machine has the image yet
        result["imagePullPolicy"] = "IfNotPresent"
    if "volumeMounts" in result:
        result["volumeMounts"] = [pick(mount, "name", "mountPath") for mount in result["volumeMounts"]]
    if words := [*container.get("command", ()), *container.get("args", ())]:
        result["args"] = list(map(_clean_argument, words, ["", *words]))
    if "env" in container:
        result["env"] = [
            pick(variable, "name", "valueFrom") | ({} if "valueFrom" in variable else {"value": PLACEHOLDER})
            for variable in container["env"]
        ]
    result |= {name: _clean_handler(probe) for name, probe in pick(container, *PROBES).items()}
    if hook := get(container, "lifecycle.preStop"):
        result |= _keep_sleep(hook)
    return result


def name_stand_in(image: str) -> str:
    """Return the image that stands for another: stand-in/web:2 for registry.example.com/team/web:2."""
    name = full_name(image.strip())
    program = NOT_A_NAME.sub("-", name.repository.rpartition("/")[2].lower()).strip("-") or "program"
    return f"{STAND_IN}{program[:100]}:{name.tag if TAG.fullmatch(name.tag) else 'unknown'}"


def _clean_argument(word: str, previous: str) -> str:
    """Any word can be a credential, so only the names of long options stay."""
    option = None if CREDENTIAL_OPTION.fullmatch(previous[:80]) else OPTION.match(word)
    return f"{option[0]}{PLACEHOLDER if option[1] else ''}" if option else PLACEHOLDER


def _clean_handler(probe: Document) -> Document:
    if "exec" in probe:
        return probe | {"exec": {"command": [PLACEHOLDER]}}
    if "httpGet" in probe:
        request = pick(probe["httpGet"], "port")  # a path or a query can have a token
        if headers := probe["httpGet"].get("httpHeaders"):
            request["httpHeaders"] = [header | {"value": PLACEHOLDER} for header in headers]
        return probe | {"httpGet": request}
    return probe | {field: pick(probe[field], "port") for field in pick(probe, "tcpSocket", "grpc")}


def _keep_sleep(hook: Document) -> Document:
    """Return the `lifecycle` of a container whose preStop hook sleeps, because it serves for that long."""
    if "sleep" in hook:
        return {"lifecycle": {"preStop": pick(hook, "sleep")}}
    match = SLEEP.search(" ".join(get(hook, "exec.command", ())))
    return {"lifecycle": {"preStop": {"exec": {"command": ["sleep", match[1]]}}}} if match else {}


def list_references(spec: Any) -> list[tuple[str, str, list[str]]]:
    """Return kind, name and keys of each ConfigMap and Secret that a pod spec, or a part of it, needs."""
    if isinstance(spec, list):
        return [reference for item in spec for reference in list_references(item)]
    references = []
    for field, value in spec.items() if isinstance(spec, dict) else ():
        if isinstance(value, dict) and field.startswith(("configMap", "secret")):
            keys = [entry["key"] for entry in (value, *value.get("items", ())) if "key" in entry]
            kind = "Secret" if field.startswith("secret") else "ConfigMap"
            if name := value.get("name") or value.get("secretName"):
                references.append((kind, name, keys))
        else:
            references += list_references(value)
    return references
