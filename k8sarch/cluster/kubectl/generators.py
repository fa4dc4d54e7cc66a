"""The objects that `kubectl create KIND` makes from its words and flags.

Source: `k8s.io/kubectl/pkg/cmd/create/create_*.go`.
Simplified: `create secret tls` is missing.
"""

from base64 import b64encode
from collections.abc import Callable
from sys import intern
from typing import Any
from zlib import crc32

import orjson

from ..api.document import Document
from ..api.role_validation import RBAC
from ..kernel.cost import charge
from .parser import Arguments, UsageError, int_or_string, kind_named

DOCKER_SERVER = "https://index.docker.io/v1/"
Generator = Callable[[str, Arguments], Document]


def document(api_version: str, kind: str, name: str, **fields: Any) -> Document:
    """An object without labels."""
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields}


def required(arguments: Arguments, flag: str) -> str:
    """The value of a flag that must be given. Raises UsageError."""
    value = arguments.flags.get(flag, "")
    if not value:
        raise UsageError(f'error: required flag(s) "{flag}" not set')
    return value


def separated(arguments: Arguments, flag: str) -> list[str]:
    """The values of a flag that takes lists and can be repeated: `--verb=get,list --verb=watch`."""
    charge(sum(5 * (1 + value.count(",")) for value in arguments.values(flag)))
    return [part for value in arguments.values(flag) for part in value.split(",") if part]


def pairs(values: list[str], flag: str) -> dict[str, str]:
    """Parse values of the form KEY=VALUE. Raises UsageError."""
    found = {}
    for value in values:
        key, equals, text = value.partition("=")
        if not equals or not key:
            raise UsageError(f"error: invalid {flag} {value}, expected key=value")
        found[key] = intern(text)  # objects made from the same file share its text
    return found


def container_of(image: str, arguments: Arguments, name: str = "") -> Document:
    """A container, by default named after its image."""
    own = image.rpartition("/")[2].partition(":")[0].partition("@")[0]
    if "_" in own or "." in own:  # kubectl adds a random suffix; ours must be reproducible
        own = f"{own.replace('_', '-').replace('.', '-')}-{crc32(image.encode()) % 16**5:05x}"
    container: Document = {"name": name or own, "image": image}
    if arguments.command:
        container["command"] = arguments.command
    port = arguments.number("port")
    if port is not None:
        container["ports"] = [{"containerPort": port}]
    return container


def deployment(name: str, arguments: Arguments) -> Document:
    images = [required(arguments, "image"), *arguments.values("image")[:-1]]
    replicas = arguments.number("replicas")
    labels = {"app": name}
    spec = {
        "replicas": 1 if replicas is None else replicas,
        "selector": {"matchLabels": labels},
        "template": {
            "metadata": {"labels": labels},
            "spec": {"containers": [container_of(image, arguments) for image in images]},
        },
    }
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": name, "labels": labels},
        "spec": spec,
    }


def job_spec(name: str, arguments: Arguments, restart: str) -> Document:
    """The spec of a Job with one container."""
    spec = {
        "containers": [container_of(required(arguments, "image"), arguments, name)],
        "restartPolicy": restart,
    }
    return {"template": {"spec": spec}}


def job(name: str, arguments: Arguments) -> Document:
    if "image" not in arguments.flags:
        raise UsageError("error: either --image or --from must be specified")
    return document("batch/v1", "Job", name, spec=job_spec(name, arguments, "Never"))


def cron_job(name: str, arguments: Arguments) -> Document:
    restart = arguments.flags.get("restart", "OnFailure")
    spec = {
        "schedule": required(arguments, "schedule"),
        "jobTemplate": {"metadata": {"name": name}, "spec": job_spec(name, arguments, restart)},
    }
    return document("batch/v1", "CronJob", name, spec=spec)


def config_map(name: str, arguments: Arguments) -> Document:
    values = pairs(arguments.values("from-literal"), "literal source")
    return document("v1", "ConfigMap", name, **({"data": values} if values else {}))


def encoded(text: str) -> str:
    return b64encode(text.encode()).decode()


def secret(name: str, arguments: Arguments) -> Document:
    values = pairs(arguments.values("from-literal"), "literal source")
    made = document("v1", "Secret", name, data={key: encoded(value) for key, value in values.items()})
    return {**made, "type": arguments.flags["type"]} if "type" in arguments.flags else made


def docker_registry(name: str, arguments: Arguments) -> Document:
    user, password = required(arguments, "docker-username"), required(arguments, "docker-password")
    email = arguments.flags.get("docker-email", "")
    entry = {"username": user, "password": password, **({"email": email} if email else {})}
    entry["auth"] = encoded(f"{user}:{password}")
    server = arguments.flags.get("docker-server", DOCKER_SERVER)
    content = orjson.dumps({"auths": {server: entry}}).decode()
    kind = "kubernetes.io/dockerconfigjson"
    return document("v1", "Secret", name, data={".dockerconfigjson": encoded(content)}, type=kind)


def service_of(type_: str) -> Generator:
    """The generator for Services of a type."""

    def service(name: str, arguments: Arguments) -> Document:
        labels = {"app": name}
        spec: Document = {"selector": labels, "type": type_}
        if type_ == "ExternalName":
            spec["externalName"] = required(arguments, "external-name")
        for pair in separated(arguments, "tcp"):
            port, _, target = pair.partition(":")
            if not port.isdecimal() or len(port) > 5:
                raise UsageError(f"error: invalid port format: {pair}")
            aim = int_or_string(target) or int(port)
            name_ = pair.replace(":", "-")
            entry = {"name": name_, "port": int(port), "protocol": "TCP", "targetPort": aim}
            spec.setdefault("ports", []).append(entry)
        if type_ != "ExternalName" and "ports" not in spec and arguments.flags.get("clusterip") != "None":
            raise UsageError("error: at least one tcp port specifier must be provided")
        if "clusterip" in arguments.flags:
            spec["clusterIP"] = arguments.flags["clusterip"]
        return {
            "apiVersion": "v1",
            "kind": "Service",
            "metadata": {"name": name, "labels": labels},
            "spec": spec,
        }

    return service


def role_of(kind: str) -> Generator:
    """The generator for Roles or ClusterRoles."""

    def role(name: str, arguments: Arguments) -> Document:
        verbs, resources = separated(arguments, "verb"), separated(arguments, "resource")
        if not verbs:
            raise UsageError("error: at least one verb must be specified")
        if not resources:
            raise UsageError("error: at least one resource must be specified")
        groups: dict[str, list[str]] = {}
        for resource in resources:
            word, slash, part = resource.partition("/")
            found = kind_named(word)
            groups.setdefault(found.group(), []).append(f"{found.plural}{slash}{part}")
        names = (
            {"resourceNames": arguments.values("resource-name")} if arguments.values("resource-name") else {}
        )
        rules = [
            {"apiGroups": [group], "resources": listed, **names, "verbs": verbs}
            for group, listed in groups.items()
        ]
        return document(f"{RBAC}/v1", kind, name, rules=rules)

    return role


def binding_of(kind: str) -> Generator:
    """The generator for RoleBindings or ClusterRoleBindings."""

    def binding(name: str, arguments: Arguments) -> Document:
        cluster_role, role = arguments.flags.get("clusterrole"), arguments.flags.get("role")
        if kind == "ClusterRoleBinding":
            required(arguments, "clusterrole")
        if bool(cluster_role) == bool(role):
            raise UsageError("error: exactly one of clusterrole or role must be specified")
        subjects = [
            {"apiGroup": RBAC, "kind": word.capitalize(), "name": each}
            for word in ("user", "group")
            for each in arguments.values(word)
        ]
        for each in arguments.values("serviceaccount"):
            namespace, colon, account = each.partition(":")
            if not colon or not account:
                raise UsageError("error: serviceaccount must be <namespace>:<name>")
            subjects.append({"kind": "ServiceAccount", "name": account, "namespace": namespace})
        reference = {
            "apiGroup": RBAC,
            "kind": "ClusterRole" if cluster_role else "Role",
            "name": cluster_role or role,
        }
        return document(f"{RBAC}/v1", kind, name, subjects=subjects, roleRef=reference)

    return binding


def quota(name: str, arguments: Arguments) -> Document:
    hard = pairs(separated(arguments, "hard"), "--hard")
    return document("v1", "ResourceQuota", name, spec={"hard": hard} if hard else {})


def disruption_budget(name: str, arguments: Arguments) -> Document:
    bounds = {}
    for flag, field in (("min-available", "minAvailable"), ("max-unavailable", "maxUnavailable")):
        if flag in arguments.flags:
            bounds[field] = int_or_string(arguments.flags[flag])
    if len(bounds) != 1:
        raise UsageError("error: one of min-available or max-unavailable must be specified")
    selector = {"matchLabels": pairs(separated(arguments, "selector"), "selector")}
    required(arguments, "selector")
    return document("policy/v1", "PodDisruptionBudget", name, spec={**bounds, "selector": selector})


def priority_class(name: str, arguments: Arguments) -> Document:
    made = document(
        "scheduling.k8s.io/v1",
        "PriorityClass",
        name,
        value=arguments.number("value") or 0,
        preemptionPolicy=arguments.flags.get("preemption-policy", "PreemptLowerPriority"),
    )
    if arguments.has("global-default"):
        made["globalDefault"] = True
    return (
        {**made, "description": arguments.flags["description"]} if "description" in arguments.flags else made
    )


def ingress(name: str, arguments: Arguments) -> Document:
    rules: dict[str, list[Document]] = {}
    secrets: dict[str, list[str]] = {}
    for text in arguments.values("rule"):
        rule, *more = text.split(",")
        address, equals, backend = rule.partition("=")
        host, slash, path = address.partition("/")
        service, colon, port = backend.partition(":")
        if not equals or not slash or not colon:
            raise UsageError(
                f"error: rule {text} is invalid and should be in format "
                "host/path=svcname:svcport[,tls[=secret]]"
            )
        number = int_or_string(port)
        target = {"name" if isinstance(number, str) else "number": number}
        kind = "Prefix" if path.endswith("*") else "Exact"
        entry = {
            "backend": {"service": {"name": service, "port": target}},
            "path": f"/{path.removesuffix('*')}",
            "pathType": kind,
        }
        rules.setdefault(host, []).append(entry)
        if more and more[0].startswith("tls"):
            secrets.setdefault(more[0].partition("=")[2], []).extend([host] if host else [])
    if not rules:
        raise UsageError(
            "error: not enough information provided: every ingress has to either specify a default-backend "
            "(which catches all traffic) or a list of rules (which catch specific paths)"
        )
    spec: Document = {
        "rules": [
            {**({"host": host} if host else {}), "http": {"paths": paths}} for host, paths in rules.items()
        ]
    }
    if secrets:
        spec["tls"] = [
            {**({"hosts": hosts} if hosts else {}), **({"secretName": key} if key else {})}
            for key, hosts in secrets.items()
        ]
    if "class" in arguments.flags:
        spec["ingressClassName"] = arguments.flags["class"]
    return document("networking.k8s.io/v1", "Ingress", name, spec=spec)


GENERATORS: dict[str, Generator] = {
    "deployment": deployment,
    "job": job,
    "cronjob": cron_job,
    "configmap": config_map,
    "secret generic": secret,
    "secret docker-registry": docker_registry,
    "service clusterip": service_of("ClusterIP"),
    "service nodeport": service_of("NodePort"),
    "service loadbalancer": service_of("LoadBalancer"),
    "service externalname": service_of("ExternalName"),
    "namespace": lambda name, _: document("v1", "Namespace", name),
    "serviceaccount": lambda name, _: document("v1", "ServiceAccount", name),
    "role": role_of("Role"),
    "clusterrole": role_of("ClusterRole"),
    "rolebinding": binding_of("RoleBinding"),
    "clusterrolebinding": binding_of("ClusterRoleBinding"),
    "quota": quota,
    "poddisruptionbudget": disruption_budget,
    "priorityclass": priority_class,
    "ingress": ingress,
}
SHORT = {
    "deploy": "deployment",
    "cj": "cronjob",
    "cm": "configmap",
    "svc": "service",
    "ns": "namespace",
    "sa": "serviceaccount",
    "resourcequota": "quota",
    "pdb": "poddisruptionbudget",
    "pc": "priorityclass",
    "ing": "ingress",
}
FLAGS = (
    *(
        "image",
        "replicas",
        "port",
        "schedule",
        "restart",
        "from",
        "from-literal",
        "from-file",
        "from-env-file",
    ),
    *("type", "docker-username", "docker-password", "docker-email", "docker-server", "tcp", "external-name"),
    *("clusterip", "verb", "resource", "resource-name", "role", "clusterrole", "user", "group"),
    *("serviceaccount", "hard", "selector", "min-available", "max-unavailable", "value", "description"),
    *("preemption-policy", "global-default", "rule", "class"),
)
