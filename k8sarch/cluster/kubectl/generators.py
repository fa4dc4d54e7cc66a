"""The objects that `kubectl create KIND` makes from its words and flags.

Source: `k8s.io/kubectl/pkg/cmd/create/create_*.go`.
"""

from collections.abc import Callable
from sys import intern
from typing import Any
from zlib import crc32

import orjson

from ..api.document import Document, replaced
from ..api.role_validation import RBAC
from ..api.validation import config_key_name_problems
from .key_values import encoded, name_hash
from .parser import Arguments, UsageError, int_or_string, resolve_kind

DOCKER_SERVER = "https://index.docker.io/v1/"
RESOURCE_VERBS = (
    "* get delete list create update patch watch proxy deletecollection use bind escalate impersonate"
)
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
    return container


def deployment(name: str, arguments: Arguments) -> Document:
    images = arguments.comma_values("image")
    if len(images) > 1 and arguments.command:
        raise UsageError("error: cannot specify multiple --image options and command")
    replicas = arguments.number("replicas")
    containers = [container_of(image, arguments) for image in images]
    if not containers:
        raise UsageError('error: required flag(s) "image" not set')
    if port := arguments.number("port"):
        containers[0]["ports"] = [{"containerPort": port}]
    labels = {"app": name}
    spec = {
        "replicas": 1 if replicas is None else replicas,
        "selector": {"matchLabels": labels},
        "template": {
            "metadata": {"labels": labels},
            "spec": {"containers": containers},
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


def literals(arguments: Arguments, kind: str = "Secret", name: str = "") -> dict[str, str]:
    """The keys and values of a ConfigMap or a Secret. Raises UsageError."""
    found: dict[str, str] = {}
    for value in arguments.values("from-literal"):
        ((key, text),) = pairs([value], "literal source").items()
        for problem in config_key_name_problems(key, ""):
            raise UsageError(f'error: "{key}" is not a valid key name for a {kind}: {problem.detail}')
        if key in found and kind == "Secret":
            raise UsageError(f"error: cannot add key {key}, another key by that name already exists")
        if key in found:
            raise UsageError(
                f'error: cannot add key "{key}", another key by that name already exists in Data for '
                f'ConfigMap "{name}"'
            )
        found[key] = text
    return found


def with_data(kind: str, name: str, arguments: Arguments, data: Document, **fields: str) -> Document:
    """A ConfigMap or a Secret."""
    if arguments.has("append-hash"):
        content = {"kind": kind, "name": name, "data": data}
        name += f"-{name_hash({**content, 'type': fields.get('type', '')} if kind == 'Secret' else content)}"
    return document("v1", kind, name, **({"data": data} if data else {}), **fields)


def config_map(name: str, arguments: Arguments) -> Document:
    return with_data("ConfigMap", name, arguments, literals(arguments, "ConfigMap", name))


def secret(name: str, arguments: Arguments) -> Document:
    data = {key: encoded(value) for key, value in literals(arguments).items()}
    fields = {"type": arguments.flags["type"]} if "type" in arguments.flags else {}
    return with_data("Secret", name, arguments, data, **fields)


def tls_secret(name: str, arguments: Arguments) -> Document:
    cert, key = (arguments.files.get(arguments.flags.get(flag, "")) for flag in ("cert", "key"))
    if cert is None or key is None:
        raise UsageError("error: key and cert must be specified")
    for text, what in ((cert, "certificate"), (key, "key")):
        if "-----BEGIN " not in text:
            raise UsageError(f"error: tls: failed to find any PEM data in {what} input")
    data = {"tls.crt": encoded(cert), "tls.key": encoded(key)}
    return with_data("Secret", name, arguments, data, type="kubernetes.io/tls")


def docker_registry(name: str, arguments: Arguments) -> Document:
    kind = "kubernetes.io/dockerconfigjson"
    if "from-file" in arguments.flags:
        content = next(iter(literals(arguments).values()), "")
        return with_data("Secret", name, arguments, {".dockerconfigjson": encoded(content)}, type=kind)
    user, password = (arguments.flags.get(f"docker-{part}") for part in ("username", "password"))
    if not user or not password:
        raise UsageError(
            "error: either --from-file or the combination of --docker-username, --docker-password and "
            "--docker-server is required"
        )
    email = arguments.flags.get("docker-email", "")
    entry = {"username": user, "password": password, **({"email": email} if email else {})}
    entry["auth"] = encoded(f"{user}:{password}")
    server = arguments.flags.get("docker-server", DOCKER_SERVER)
    content = orjson.dumps({"auths": {server: entry}}).decode()
    return with_data("Secret", name, arguments, {".dockerconfigjson": encoded(content)}, type=kind)


def service_of(type_: str) -> Generator:
    """The generator for Services of a type."""

    def service(name: str, arguments: Arguments) -> Document:
        labels = {"app": name}
        spec: Document = {"selector": labels, "type": type_}
        if type_ == "ExternalName":
            spec["externalName"] = required(arguments, "external-name")
        for pair in arguments.comma_values("tcp"):
            port, _, target = pair.partition(":")
            if not port.isdecimal() or len(port) > 5:
                raise UsageError(f"error: invalid port format: {pair}")
            aim = int_or_string(target) or int(port)
            if not all(0 < each < 2**16 for each in (int(port), aim) if isinstance(each, int)):
                raise UsageError("error: must be between 1 and 65535, inclusive")
            name_ = pair.replace(":", "-")
            entry = {"name": name_, "port": int(port), "protocol": "TCP", "targetPort": aim}
            if node_port := arguments.number("node-port"):
                entry["nodePort"] = node_port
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
        verbs, resources = arguments.comma_values("verb"), arguments.comma_values("resource")
        urls = arguments.comma_values("non-resource-url")
        if labels := pairs(arguments.comma_values("aggregation-rule"), "aggregation rule"):
            rule = {"clusterRoleSelectors": [{"matchLabels": labels}]}
            return document(f"{RBAC}/v1", kind, name, aggregationRule=rule, rules=None)
        if not verbs:
            raise UsageError("error: at least one verb must be specified")
        if not resources and not urls:
            raise UsageError(
                "error: at least one resource must be specified"
                if kind == "Role"
                else "error: one of resource or nonResourceURL must be specified"
            )
        verbs = ["*"] if "*" in verbs else list(dict.fromkeys(verbs))
        for verb in verbs if resources else ():
            if verb not in RESOURCE_VERBS.split():
                arguments.notices.append(f"Warning: '{verb}' is not a standard resource verb")
        groups: dict[str, list[str]] = {}
        for resource in resources:
            group, plural = rule_resource(resource)
            groups.setdefault(group, []).append(plural)
        names = (
            {"resourceNames": arguments.values("resource-name")} if arguments.values("resource-name") else {}
        )
        rules = [
            {"apiGroups": [group], "resources": groups[group], **names, "verbs": verbs}
            for group in sorted(groups)
        ]
        if urls:
            rules.append({"nonResourceURLs": urls, "verbs": verbs})
        return document(f"{RBAC}/v1", kind, name, rules=rules)

    return role


def rule_resource(text: str) -> tuple[str, str]:
    """The group and the resource of a rule, for a word such as `deploy.apps/scale`. Raises UsageError."""
    word, slash, part = text.partition("/")
    plural, _, group = word.partition(".")
    if plural not in ("*", "users", "groups"):  # these are in no discovery document
        kind = resolve_kind(word)
        plural, group = kind.plural.partition(".")[0], kind.group()
    return group, f"{plural}{slash}{part}"


def subjects_of(arguments: Arguments) -> list[Document]:
    """The subjects of a binding. Raises UsageError."""
    subjects = [
        {"apiGroup": RBAC, "kind": word.capitalize(), "name": each}
        for word in ("user", "group")
        for each in arguments.values(word)
    ]
    for each in arguments.values("serviceaccount"):
        namespace, colon, account = each.partition(":")
        if not colon or not account or ":" in account:
            raise UsageError("error: serviceaccount must be <namespace>:<name>")
        subjects.append({"kind": "ServiceAccount", "name": account, "namespace": namespace})
    return subjects


def binding_of(kind: str) -> Generator:
    """The generator for RoleBindings or ClusterRoleBindings."""

    def binding(name: str, arguments: Arguments) -> Document:
        cluster_role, role = arguments.flags.get("clusterrole"), arguments.flags.get("role")
        if kind == "ClusterRoleBinding":
            required(arguments, "clusterrole")
        if bool(cluster_role) == bool(role):
            raise UsageError("error: exactly one of clusterrole or role must be specified")
        subjects = subjects_of(arguments)
        reference = {
            "apiGroup": RBAC,
            "kind": "ClusterRole" if cluster_role else "Role",
            "name": cluster_role or role,
        }
        return document(
            f"{RBAC}/v1", kind, name, roleRef=reference, **({"subjects": subjects} if subjects else {})
        )

    return binding


def quota(name: str, arguments: Arguments) -> Document:
    hard = pairs(arguments.comma_values("hard"), "--hard")
    spec = {"hard": hard, "scopes": arguments.comma_values("scopes")}
    return document("v1", "ResourceQuota", name, spec={key: value for key, value in spec.items() if value})


def disruption_budget(name: str, arguments: Arguments) -> Document:
    bounds = {}
    for flag, field in (("min-available", "minAvailable"), ("max-unavailable", "maxUnavailable")):
        if flag in arguments.flags:
            bounds[field] = int_or_string(arguments.flags[flag])
    if len(bounds) != 1:
        raise UsageError("error: one of min-available or max-unavailable must be specified")
    selector = {"matchLabels": pairs(arguments.comma_values("selector"), "selector")}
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


def backend_of(text: str) -> Document:
    """Parse SERVICE:PORT."""
    service, _, port = text.partition(":")
    number = int_or_string(port)
    return {"service": {"name": service, "port": {"name" if isinstance(number, str) else "number": number}}}


def ingress(name: str, arguments: Arguments) -> Document:
    rules: dict[str, list[Document]] = {}
    secrets: dict[str, list[str]] = {}
    for text in arguments.values("rule"):
        rule, *more = text.split(",")
        address, equals, backend = rule.partition("=")
        host, slash, path = address.partition("/")
        if not equals or not slash or ":" not in backend:
            raise UsageError(
                f"error: rule {text} is invalid and should be in format "
                "host/path=svcname:svcport[,tls[=secret]]"
            )
        kind = "Prefix" if path.endswith("*") else "Exact"
        entry = {"backend": backend_of(backend), "path": f"/{path.removesuffix('*')}", "pathType": kind}
        rules.setdefault(host, []).append(entry)
        if more and more[0].startswith("tls"):
            secrets.setdefault(more[0].partition("=")[2], []).extend([host] if host else [])
    default = arguments.flags.get("default-backend")
    if default and default.count(":") != 1:
        raise UsageError("error: default-backend should be in format servicename:serviceport")
    if not rules and not default:
        raise UsageError(
            "error: not enough information provided: every ingress has to either specify a default-backend "
            "(which catches all traffic) or a list of rules (which catch specific paths)"
        )
    spec: Document = {"defaultBackend": backend_of(default)} if default else {}
    if rules:
        spec["rules"] = [
            {**({"host": host} if host else {}), "http": {"paths": paths}} for host, paths in rules.items()
        ]
    if secrets:
        spec["tls"] = [
            {**({"hosts": hosts} if hosts else {}), **({"secretName": key} if key else {})}
            for key, hosts in secrets.items()
        ]
    if "class" in arguments.flags:
        spec["ingressClassName"] = arguments.flags["class"]
    made = document("networking.k8s.io/v1", "Ingress", name, spec=spec)
    annotations = pairs(arguments.values("annotation"), "annotation")
    return replaced(made, "metadata.annotations", annotations) if annotations else made


GENERATORS: dict[str, Generator] = {
    "deployment": deployment,
    "job": job,
    "cronjob": cron_job,
    "configmap": config_map,
    "secret generic": secret,
    "secret tls": tls_secret,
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
    *("append-hash", "cert", "key", "node-port", "scopes", "aggregation-rule", "non-resource-url"),
    *("annotation", "default-backend"),
    *("type", "docker-username", "docker-password", "docker-email", "docker-server", "tcp", "external-name"),
    *("clusterip", "verb", "resource", "resource-name", "role", "clusterrole", "user", "group"),
    *("serviceaccount", "hard", "selector", "min-available", "max-unavailable", "value", "description"),
    *("preemption-policy", "global-default", "rule", "class"),
)
