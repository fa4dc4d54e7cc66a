"""The rules of pods and their containers.

Source: `pkg/apis/core/validation/validation.go`.
Simplified: a pod has at most 100 volumes and 10 topology spread constraints. A container has at most 100
ports and 30 entries in `envFrom`, and a selector at most 30 expressions. Upstream has no such limits.
"""

import re
from collections.abc import Iterator

from ..document import Document, get
from ..errors import Problem, duplicate, forbidden, invalid, required, unsupported
from ..pod_spec import EFFECTS, pod_annotation_problems
from ..quantity import thousandths
from ..validation import annotation_problems, immutable, label_problems
from .pod_combinations import COMBINATIONS, mounts
from .rule import (
    IMPLIED,
    REQUIRED,
    WHOLE,
    Required,
    Rule,
    Rules,
    address,
    at_most,
    between,
    check,
    config_key,
    each,
    label,
    label_value,
    no_backsteps,
    not_negative,
    one_handler,
    one_of,
    port_name,
    port_number,
    port_or_name,
    protocol,
    qualified_name,
    relative,
    subdomain,
    unique,
)

INT32_MAX = 2**31 - 1
STANDARD_RESOURCES = ("cpu", "ephemeral-storage", "memory")
BYTE_UNITS = ("1", *(f"1{unit}" for unit in "kMGTPE"), *(f"1{unit}i" for unit in "KMGTPE"))
RESOURCE_FIELDS = tuple(f"{part}.{name}" for part in ("limits", "requests") for name in STANDARD_RESOURCES)
VARIABLE_FIELDS = (
    *("metadata.name", "metadata.namespace", "metadata.uid", "spec.nodeName", "spec.serviceAccountName"),
    *("status.hostIP", "status.hostIPs", "status.podIP", "status.podIPs"),
)
FILE_FIELDS = (
    "metadata.annotations",
    "metadata.labels",
    "metadata.name",
    "metadata.namespace",
    "metadata.uid",
)
OTHER_FIELDS = ("spec.restartPolicy", "spec.schedulerName", "status.phase")
SUBSCRIPTED = re.compile(r"metadata\.(?:labels|annotations)\['(.*)'\]")
SOURCES = ("fieldRef", "resourceFieldRef", "configMapKeyRef", "secretKeyRef", "fileKeyRef")
SYSCTL = r"^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$"
PROFILE_TYPES = ("Localhost", "RuntimeDefault", "Unconfined")
RESTART_POLICIES = ("Always", "OnFailure", "Never")
PULL_POLICIES = ("Always", "IfNotPresent", "Never")

user_id = between(0, INT32_MAX)
weight = between(1, 100, "must be in the range 1-100")
above_zero = check(lambda value: value > 0, "must be greater than zero")
header_name = check(
    re.compile(r"[-A-Za-z0-9]+").fullmatch,
    "a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name', regex used "
    "for validation is '[-A-Za-z0-9]+')",
)
variable_name = check(
    re.compile(r"[ -<>-~]+").fullmatch,
    "a valid environment variable name must consist only of printable ASCII characters other than '='",
)


def pod_field(*supported: str) -> Rule:
    """Return a rule for a fieldRef. It accepts the `supported` fields, and single labels and annotations."""

    def rule(reference: Document, path: str) -> Iterator[Problem]:
        field, version, here = reference["fieldPath"], reference.get("apiVersion"), f"{path}.fieldPath"
        field = "spec.nodeName" if field == "spec.host" else field  # a deprecated alias
        if not field:
            yield required(here)
        elif version not in (None, "v1"):
            yield invalid(here, field, f"error converting fieldPath: unsupported pod version: {version}")
        elif subscripted := SUBSCRIPTED.fullmatch(field):
            yield from qualified_name(subscripted[1].lower(), path)
        elif field not in (*VARIABLE_FIELDS, *FILE_FIELDS, *OTHER_FIELDS):
            yield invalid(here, field, f"error converting fieldPath: field label not supported: {field}")
        elif field not in supported:
            yield unsupported(here, field, supported)

    return rule


def resource_field(field: str, path: str) -> Iterator[Problem]:
    if field not in RESOURCE_FIELDS and not field.startswith(("limits.hugepages-", "requests.hugepages-")):
        yield unsupported(path, field, RESOURCE_FIELDS)


def variable(variable: Document, path: str) -> Iterator[Problem]:
    """Check that `valueFrom` has exactly one source and is not combined with `value`."""
    if "valueFrom" not in variable:
        return
    path, count = f"{path}.valueFrom", len(variable["valueFrom"])
    if not count:
        first = ", ".join(f"`{source}`" for source in SOURCES[:-1])
        yield invalid(path, "", f"must specify one of: {first} or `{SOURCES[-1]}`")
    elif variable.get("value"):
        yield invalid(path, "", "may not be specified when `value` is not empty")
    elif count > 1:
        yield invalid(path, "", "may not have more than one field specified at a time")


def variables_source(source: Document, path: str) -> Iterator[Problem]:
    """Check that an entry of `envFrom` has exactly one source."""
    if "configMapRef" not in source and "secretRef" not in source:
        yield invalid(path, "", "must specify one of: `configMapRef` or `secretRef`")
    elif "configMapRef" in source and "secretRef" in source:
        yield invalid(path, "", "may not have more than one field specified at a time")


def key_reference(reference: Document, path: str) -> Iterator[Problem]:
    """Validate the name of a ConfigMap or Secret. Upstream reports a missing name as invalid."""
    yield from subdomain(reference.get("name", ""), f"{path}.name")


def resource_name(name: str, path: str) -> Iterator[Problem]:
    yield from qualified_name(name, path)
    if "/" not in name and name not in STANDARD_RESOURCES and not name.startswith("hugepages-"):
        yield invalid(path, name, "must be a standard resource type or fully qualified")
        yield invalid(path, name, "must be a standard resource for containers")


def resources(resources: Document, path: str) -> Iterator[Problem]:
    """Validate requests and limits. A request cannot exceed its limit. For an extended resource, both must be
    the same integer."""
    limits = resources.get("limits") or {}
    for part in ("limits", "requests"):
        for name, quantity in (resources.get(part) or {}).items():
            here, amount = f"{path}.{part}[{name}]", thousandths(quantity)
            yield from resource_name(name, here)
            if amount < 0:
                yield invalid(here, quantity, "must be greater than or equal to 0")
            if amount % 1000 and "/" in name:
                yield invalid(here, quantity, "must be an integer")
    for name, quantity in (resources.get("requests") or {}).items():
        is_exact = name.startswith("hugepages-") or ("/" in name and "kubernetes.io/" not in name)
        if name not in limits:
            if is_exact:
                yield required(f"{path}.limits", "Limit must be set for non overcommitable resources")
            continue
        excess = thousandths(quantity) - thousandths(limits[name])
        if excess > 0 or (excess and is_exact):
            relation = "equal to" if is_exact else "less than or equal to"
            yield invalid(f"{path}.requests", quantity, f"must be {relation} {name} limit of {limits[name]}")
    names = [*limits, *(resources.get("requests") or ())]
    if any(name.startswith("hugepages-") for name in names) and "cpu" not in names and "memory" not in names:
        yield forbidden(path, "HugePages require cpu or memory")


def one_success(probe: Document, path: str) -> Iterator[Problem]:
    if probe.get("successThreshold", 1) != 1:
        yield invalid(f"{path}.successThreshold", probe["successThreshold"], "must be 1")


def no_grace_period(probe: Document, path: str) -> Iterator[Problem]:
    if (grace := probe.get("terminationGracePeriodSeconds")) is not None:
        yield invalid(f"{path}.terminationGracePeriodSeconds", grace, "must not be set for readinessProbes")


def divisor(selector: Document, path: str) -> Iterator[Problem]:
    """Check that the divisor of a `resourceFieldRef` is a unit of its resource."""
    name = selector["resource"].partition(".")[2]
    units = ("1m", "1") if name == "cpu" else BYTE_UNITS
    if name in STANDARD_RESOURCES and str(selector.get("divisor", "0")) not in ("0", *units):
        listed = " and ".join(units) if name == "cpu" else ", ".join(units)
        noun = "local ephemeral storage" if name == "ephemeral-storage" else name
        detail = f"only divisor's values {listed} are supported with the {noun} resource"
        yield invalid(f"{path}.divisor", selector["resource"], detail)


def min_domains(constraint: Document, path: str) -> Iterator[Problem]:
    if "minDomains" in constraint and (action := constraint["whenUnsatisfiable"]) != "DoNotSchedule":
        detail = f"can only use minDomains if whenUnsatisfiable=DoNotSchedule, not {action}"
        yield invalid(f"{path}.minDomains", constraint["minDomains"], detail)


def privileges(context: Document, path: str) -> Iterator[Problem]:
    if context.get("allowPrivilegeEscalation") is False and context.get("privileged"):
        yield invalid(
            path, context, "cannot set `allowPrivilegeEscalation` to false and `privileged` to true"
        )
    added = get(context, "capabilities.add", ())
    if context.get("allowPrivilegeEscalation") is False and "CAP_SYS_ADMIN" in added:
        detail = "cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN"
        yield invalid(path, context, detail)


def profile(field: str, system: str) -> Rules:
    """Return the rules for a seccomp or AppArmor profile."""

    def rule(profile: Document, path: str) -> Iterator[Problem]:
        here = f"{path}.localhostProfile"
        if profile["type"] == "Localhost" and "localhostProfile" not in profile:
            yield required(here, f"must be set when {system} type is Localhost")
        elif profile["type"] != "Localhost" and "localhostProfile" in profile:
            yield invalid(here, profile, f"can only be set when {system} type is Localhost")

    return {
        "type": (Required(f"type is required when {field} is set"), one_of(*PROFILE_TYPES)),
        WHOLE: (rule,),
    }


def toleration(toleration: Document, path: str) -> Iterator[Problem]:
    """Check that the operator suits the key and value, and that only NoExecute has `tolerationSeconds`."""
    operator, value, here = toleration.get("operator", ""), toleration.get("value", ""), f"{path}.operator"
    if not toleration.get("key") and operator != "Exists":
        detail = 'operator must be Exists when `key` is empty, which means "match all values and all keys"'
        yield invalid(here, operator, detail)
    if operator != "Exists":
        yield from label_value(value, here)
    elif value:
        yield invalid(here, value, "value must be empty when `operator` is 'Exists'")
    if "tolerationSeconds" in toleration and toleration.get("effect") != "NoExecute":
        detail = "effect must be 'NoExecute' when `tolerationSeconds` is set"
        yield invalid(f"{path}.effect", toleration.get("effect", ""), detail)


def requirement(expression: Document, path: str) -> Iterator[Problem]:
    """Validate the key and operator of a selector expression."""
    operator, values = expression["operator"], expression.get("values") or ()
    if operator in ("In", "NotIn"):
        if not values:
            yield required(f"{path}.values", "must be specified when `operator` is 'In' or 'NotIn'")
    elif operator in ("Exists", "DoesNotExist"):
        if values:
            detail = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"
            yield forbidden(f"{path}.values", detail)
    else:
        yield invalid(f"{path}.operator", operator, "not a valid selector operator")
    yield from qualified_name(expression["key"], f"{path}.key")


def label_values(expression: Document, path: str) -> Iterator[Problem]:
    yield from each(label_value)(expression.get("values") or (), f"{path}.values")


def required_term(term: Document, path: str) -> Iterator[Problem]:
    """Validate the values of a required node affinity term. A preferred term accepts any value."""
    yield from each(label_values)(term.get("matchExpressions") or (), f"{path}.matchExpressions")


def node_requirement(expression: Document, path: str) -> Iterator[Problem]:
    """Validate a node selector expression, which can also use the operators Gt and Lt."""
    if expression["operator"] not in ("Gt", "Lt"):
        yield from requirement(expression, path)
        return
    if len(expression.get("values") or ()) != 1:
        yield required(f"{path}.values", "must be specified single value when `operator` is 'Lt' or 'Gt'")
    yield from qualified_name(expression["key"], f"{path}.key")


def node_field_requirement(expression: Document, path: str) -> Iterator[Problem]:
    """Validate an entry of `matchFields`, which can only select a node by name."""
    values = expression.get("values") or ()
    if expression["operator"] not in ("In", "NotIn"):
        yield invalid(f"{path}.operator", expression["operator"], "not a valid selector operator")
    elif len(values) != 1:
        detail = "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"
        yield required(f"{path}.values", detail)
    if expression["key"] != "metadata.name":
        yield invalid(f"{path}.key", expression["key"], "not a valid field selector key")
    yield from each(subdomain)(values, f"{path}.values")


def spread_constraints(constraints: list[Document], path: str) -> Iterator[Problem]:
    pairs = [f"{{{each['topologyKey']}, {each['whenUnsatisfiable']}}}" for each in constraints]
    last = {pair: place for place, pair in enumerate(pairs)}
    for place, pair in enumerate(pairs):
        if place < last[pair]:
            yield duplicate(f"{path}[{place}].{{topologyKey, whenUnsatisfiable}}", pair)


def label_keys(term: Document, path: str) -> Iterator[Problem]:
    """Check that `matchLabelKeys` is only used together with `labelSelector`."""
    if term.get("matchLabelKeys") and "labelSelector" not in term:
        yield forbidden(f"{path}.matchLabelKeys", "must not be specified when labelSelector is not set")


def search_domain(domain: str, path: str) -> Iterator[Problem]:
    """Validate a DNS search domain. Underscores and a trailing dot are allowed."""
    if domain != "." and any(subdomain(domain.removesuffix(".").replace("_", "a"), path)):
        yield from subdomain(domain, path)


def template(template: Document, path: str) -> Iterator[Problem]:
    metadata = template.get("metadata") or {}
    yield from label_problems(metadata.get("labels") or {}, f"{path}.labels")
    yield from annotation_problems(metadata.get("annotations") or {}, f"{path}.annotations")
    yield from pod_annotation_problems(metadata, template.get("spec") or {}, f"{path}.annotations")
    if get(template, "spec.ephemeralContainers"):
        yield forbidden(
            f"{path}.spec.ephemeralContainers", "ephemeral containers not allowed in pod template"
        )


def status_problems(status: Document, old: Document) -> Iterator[Problem]:
    """Validate the fields in the status of a pod that other components rely on."""
    yield from immutable("status.qosClass", status.get("qosClass"), old.get("qosClass"))
    if status.get("podIP"):
        yield from address(status["podIP"], "status.podIP")
    yield from each(address)([entry["ip"] for entry in status.get("podIPs") or ()], "status.podIPs")
    if status.get("nominatedNodeName"):
        yield from subdomain(status["nominatedNodeName"], "status.nominatedNodeName")


CONTAINER: Rules = {
    WHOLE: (mounts,),
    "readinessProbe": (no_grace_period,),
    "image": (REQUIRED,),
    "imagePullPolicy": (one_of(*PULL_POLICIES),),
    "terminationMessagePolicy": (one_of("File", "FallbackToLogsOnError"),),
    "restartPolicy": (one_of(*sorted(RESTART_POLICIES)),),
    "ports": (at_most(100), unique("name")),
    "envFrom": (at_most(30),),
    "resizePolicy": (unique("resourceName"),),
    "livenessProbe": (one_success,),
    "startupProbe": (one_success,),
}
KEY_REFERENCE: Rules = {WHOLE: (key_reference,), "key": (REQUIRED, config_key)}
RULES: dict[str, Rules] = {
    "PodTemplateSpec": {WHOLE: (template,)},
    "PodSpec": {
        WHOLE: COMBINATIONS,
        "restartPolicy": (one_of(*RESTART_POLICIES),),
        "dnsPolicy": (one_of("ClusterFirstWithHostNet", "ClusterFirst", "Default", "None"),),
        "nodeSelector": (label_problems,),
        "activeDeadlineSeconds": (between(1, INT32_MAX),),
        "schedulingGates": (unique("name"),),
        "topologySpreadConstraints": (at_most(10), spread_constraints),
        "volumes": (at_most(100),),
        "preemptionPolicy": (one_of("PreemptLowerPriority", "Never"),),
        **dict.fromkeys(("hostname", "subdomain"), (label,)),
        **dict.fromkeys(
            ("nodeName", "serviceAccountName", "priorityClassName", "runtimeClassName"), (subdomain,)
        ),
    },
    "PodOS": {"name": (REQUIRED, one_of("linux", "windows"))},
    "HostAlias": {"ip": (address,), "hostnames": (each(subdomain),)},
    "PodDNSConfig": {
        "nameservers": (
            check(lambda servers: len(servers) <= 3, "must not have more than 3 nameservers"),
            each(address),
        ),
        "searches": (
            check(lambda domains: len(domains) <= 32, "must not have more than 32 search paths"),
            each(search_domain),
        ),
    },
    "PodDNSConfigOption": {"name": (Required("must not be empty"),)},
    "PodReadinessGate": {"conditionType": (qualified_name,)},
    "PodSchedulingGate": {"name": (qualified_name,)},
    # Containers
    "Container": CONTAINER,
    "EphemeralContainer": CONTAINER,
    "ContainerPort": {
        "name": (port_name,),
        "containerPort": (lambda port, path: port_number(port, path) if port else (required(path),),),
        "hostPort": (port_number,),
        "protocol": (protocol,),
    },
    "ResourceRequirements": {WHOLE: (resources,)},
    "ContainerResizePolicy": {
        "resourceName": (REQUIRED, one_of("cpu", "memory")),
        "restartPolicy": (REQUIRED, one_of("NotRequired", "RestartContainer")),
    },
    # Environment variables
    "EnvVar": {"name": (REQUIRED, variable_name), WHOLE: (variable,)},
    "EnvVarSource": {"fieldRef": (pod_field(*VARIABLE_FIELDS),)},
    "EnvFromSource": {"prefix": (variable_name,), WHOLE: (variables_source,)},
    "ConfigMapEnvSource": {"name": (REQUIRED, subdomain)},
    "SecretEnvSource": {"name": (REQUIRED, subdomain)},
    "ConfigMapKeySelector": KEY_REFERENCE,
    "SecretKeySelector": KEY_REFERENCE,
    "ResourceFieldSelector": {"resource": (REQUIRED, resource_field), WHOLE: (divisor,)},
    # Probes and hooks
    "Probe": {
        WHOLE: (one_handler("exec", "httpGet", "tcpSocket", "grpc"),),
        "terminationGracePeriodSeconds": (check(lambda value: value > 0, "must be greater than 0"),),
        **dict.fromkeys(("initialDelaySeconds", "timeoutSeconds", "periodSeconds"), (not_negative,)),
        **dict.fromkeys(("successThreshold", "failureThreshold"), (not_negative,)),
    },
    "LifecycleHandler": {WHOLE: (one_handler("exec", "httpGet", "tcpSocket", "sleep"),)},
    "ExecAction": {"command": (REQUIRED,)},
    "HTTPGetAction": {"port": (port_or_name,), "scheme": (one_of("HTTP", "HTTPS"),)},
    "HTTPHeader": {"name": (header_name,)},
    "TCPSocketAction": {"port": (port_or_name,)},
    "GRPCAction": {"port": (port_number,)},
    # Security
    "SecurityContext": {
        "runAsUser": (user_id,),
        "runAsGroup": (user_id,),
        "procMount": (one_of("Default", "Unmasked"),),
        WHOLE: (privileges,),
    },
    "PodSecurityContext": {
        **dict.fromkeys(("fsGroup", "runAsUser", "runAsGroup"), (user_id,)),
        "supplementalGroups": (each(user_id),),
        "fsGroupChangePolicy": (one_of("Always", "OnRootMismatch"),),
        "supplementalGroupsPolicy": (one_of("Merge", "Strict"),),
        "sysctls": (unique("name"),),
    },
    "Sysctl": {
        "name": (
            REQUIRED,
            check(
                lambda name: len(name) <= 253 and re.fullmatch(SYSCTL, name),
                f"must have at most 253 characters and match regex {SYSCTL}",
            ),
        )
    },
    "SeccompProfile": {**profile("seccompProfile", "seccomp"), "localhostProfile": (relative, no_backsteps)},
    "AppArmorProfile": profile("appArmorProfile", "AppArmor"),
    # Scheduling
    "Toleration": {
        "key": (qualified_name,),
        WHOLE: (toleration,),
        "operator": (one_of("Equal", "Exists"),),
        "effect": (one_of(*EFFECTS),),
    },
    "LabelSelector": {
        "matchLabels": (label_problems,),
        "matchExpressions": (at_most(30), each(requirement, label_values)),
    },
    "NodeSelector": {
        "nodeSelectorTerms": (Required("must have at least one node selector term"), each(required_term))
    },
    "NodeSelectorTerm": {
        "matchExpressions": (each(node_requirement),),
        "matchFields": (each(node_field_requirement),),
    },
    "PreferredSchedulingTerm": {"weight": (weight,)},
    "WeightedPodAffinityTerm": {"weight": (weight,), "podAffinityTerm": (IMPLIED,)},
    "PodAffinityTerm": {
        "namespaces": (each(label),),
        "topologyKey": (Required("can not be empty"), qualified_name),
        WHOLE: (label_keys,),
    },
    "TopologySpreadConstraint": {
        "maxSkew": (above_zero,),
        "topologyKey": (Required("can not be empty"),),
        "whenUnsatisfiable": (one_of("DoNotSchedule", "ScheduleAnyway"),),
        "minDomains": (above_zero,),
        "matchLabelKeys": (each(qualified_name),),
        WHOLE: (label_keys, min_domains),
        **dict.fromkeys(("nodeAffinityPolicy", "nodeTaintsPolicy"), (one_of("Honor", "Ignore"),)),
    },
}
