"""The rules of workloads, autoscalers, roles, webhooks and custom resource definitions.

Source: the `validation` packages in `pkg/apis` and in apiextensions-apiserver.
Simplified: a StatefulSet has at most 20 claim templates, and an autoscaler at most 20 metrics.
"""

from collections.abc import Iterator

from ..document import Document
from ..errors import Problem, forbidden, invalid, required, unsupported
from ..role_validation import RBAC
from .pods import resource_name
from .rule import (
    IMPLIED,
    REQUIRED,
    WHOLE,
    Required,
    Rule,
    Rules,
    at_most,
    between,
    check,
    domain_prefixed,
    each,
    label,
    label_value,
    named,
    not_negative,
    one_of,
    optional,
    path_segment,
    qualified_name,
    subdomain,
    unique,
)

COLUMN_TYPES = ("boolean", "date", "integer", "number", "string")
COLUMN_TYPE = f"must be one of {','.join(COLUMN_TYPES)}"

word = named("label-1035")


def not_empty(value: str, path: str) -> Iterator[Problem]:
    if not value:
        yield required(path)


def success_rule(rule: Document, path: str) -> Iterator[Problem]:
    if not rule:
        yield required(path, "at least one of succeededCount or succeededIndexes must be specified")


def scale_target(target: Document, path: str) -> Iterator[Problem]:
    """Check that `apiVersion` includes an API group. ReplicationControllers are exempt: they have none."""
    version = target.get("apiVersion", "")
    if "/" not in version and target["kind"] != "ReplicationController":
        yield invalid(f"{path}.apiVersion", version, "apiVersion must specify API group")


def scope_values(expression: Document, path: str) -> Iterator[Problem]:
    if expression["operator"] in ("In", "NotIn") and not expression.get("values"):
        detail = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector"
        yield required(f"{path}.values", detail)


def subject(subject: Document, path: str) -> Iterator[Problem]:
    """Validate the name and `apiGroup` of a subject. The group must be empty for a ServiceAccount."""
    group = "" if subject["kind"] == "ServiceAccount" else RBAC
    if not subject["name"]:
        yield required(f"{path}.name")
    elif not group:
        yield from subdomain(subject["name"], f"{path}.name")
    if subject.get("apiGroup", group) != group:
        yield unsupported(f"{path}.apiGroup", subject["apiGroup"], (group,))


def limit_type(name: str, path: str) -> Iterator[Problem]:
    yield from qualified_name(name, path)
    if "/" not in name and name not in ("Pod", "Container", "PersistentVolumeClaim"):
        yield invalid(path, name, "must be a standard limit type or fully qualified")


def star_alone(noun: str) -> Rule:
    detail = f"if '*' is present, must not specify other {noun}"
    return check(lambda names: "*" not in names or len(names) == 1, detail)


def webhook_url(url: str, path: str) -> Iterator[Problem]:
    if (scheme := url.partition("://")[0] if "://" in url else "") != "https":
        yield invalid(
            path, scheme, "'https' is the only allowed URL scheme; desired format: https://host[/path]"
        )


def one_target(metric: Document, path: str) -> Iterator[Problem]:
    if {"averageUtilization", "averageValue"} <= metric.get("target", {}).keys():
        yield forbidden(
            f"{path}.target.averageValue", "may not set both a target raw value and a target utilization"
        )


def rolling_only(strategy: Document, path: str) -> Iterator[Problem]:
    if strategy.get("type") == "OnDelete" and "rollingUpdate" in strategy:
        yield invalid(
            f"{path}.rollingUpdate",
            strategy["rollingUpdate"],
            "only allowed for updateStrategy 'RollingUpdate'",
        )


def limited_resources(limit: Document, path: str) -> Iterator[Problem]:
    if limit["type"] in ("Pod", "Container"):
        for part in ("max", "min", "default", "defaultRequest", "maxLimitRequestRatio"):
            for name in limit.get(part) or ():
                yield from resource_name(name, f"{path}.{part}[{name}]")


all_resources = check(
    lambda names: "*" not in names or sum("/" not in name for name in names) == 1,
    "if '*' is present, must not specify other resources without subresources",
)
known_review = check(
    lambda names: not names or "v1" in names or "v1beta1" in names, "must include at least one of v1, v1beta1"
)
MATCH: Rules = {
    "operations": (
        REQUIRED,
        star_alone("operations"),
        each(one_of("*", "CONNECT", "CREATE", "DELETE", "UPDATE")),
    ),
    "apiGroups": (REQUIRED, star_alone("API groups")),
    "apiVersions": (REQUIRED, star_alone("API versions"), each(not_empty)),
    "resources": (REQUIRED, all_resources, each(not_empty)),
    "scope": (one_of("*", "Cluster", "Namespaced"),),
}
BINDING: Rules = {"subjects": (each(subject),)}
WEBHOOK: Rules = {
    "name": (subdomain,),
    "failurePolicy": (one_of("Fail", "Ignore"),),
    "matchPolicy": (one_of("Equivalent", "Exact"),),
    "timeoutSeconds": (between(1, 30, "the timeout value must be between 1 and 30 seconds"),),
    "admissionReviewVersions": (unique(), each(word), known_review),
}
RULES: dict[str, Rules] = {
    "StatefulSetSpec": {"serviceName": (optional(label),), "volumeClaimTemplates": (at_most(20),)},
    "StatefulSetUpdateStrategy": {WHOLE: (rolling_only,)},
    "JobSpec": {"managedBy": (domain_prefixed,)},
    "PodFailurePolicy": {"rules": (at_most(20),)},
    "SuccessPolicy": {"rules": (at_most(20),)},
    "PodFailurePolicyOnExitCodesRequirement": {"values": (unique(),)},
    "PodFailurePolicyOnPodConditionsPattern": {
        "type": (qualified_name,),
        "status": (one_of("False", "True", "Unknown"),),
    },
    "SuccessPolicyRule": {WHOLE: (success_rule,), "succeededCount": (not_negative,)},
    "Taint": {"value": (label_value,)},
    "RuntimeClass": {"handler": (REQUIRED, label)},
    "PriorityClass": {"preemptionPolicy": (REQUIRED, one_of("PreemptLowerPriority", "Never"))},
    "ScopedResourceSelectorRequirement": {WHOLE: (scope_values,)},
    "LimitRangeItem": {"type": (limit_type,), WHOLE: (limited_resources,)},
    # Autoscalers
    "HorizontalPodAutoscalerSpec": {"scaleTargetRef": (IMPLIED, scale_target), "metrics": (at_most(20),)},
    "CrossVersionObjectReference": dict.fromkeys(("kind", "name"), (REQUIRED, path_segment)),
    "ResourceMetricSource": {"name": (Required("must specify a resource name"),), WHOLE: (one_target,)},
    "PodsMetricSource": {"metric": (IMPLIED,)},
    "MetricIdentifier": {"name": (Required("must specify a metric name"), path_segment)},
    "MetricTarget": {
        "type": (
            Required("must specify a metric target type"),
            check(
                lambda name: name in ("Utilization", "Value", "AverageValue"),
                "must be either Utilization, Value, or AverageValue",
            ),
        )
    },
    "HPAScalingRules": {"selectPolicy": (one_of("Disabled", "Max", "Min"),)},
    "HPAScalingPolicy": {"type": (one_of("Percent", "Pods"),)},
    # Roles
    "AggregationRule": {
        "clusterRoleSelectors": (
            Required("at least one clusterRoleSelector required if aggregationRule is non-nil"),
        )
    },
    "RoleRef": {"apiGroup": (one_of(RBAC),), "name": (REQUIRED, path_segment)},
    # FlowSchemas also have a struct named Subject, so subjects are validated through their binding.
    **dict.fromkeys(("RoleBinding", "ClusterRoleBinding"), BINDING),
    # Admission
    "ValidatingWebhookConfiguration": {"webhooks": (unique("name"),)},
    "MutatingWebhookConfiguration": {"webhooks": (unique("name"),)},
    "ValidatingWebhook": WEBHOOK,
    "MutatingWebhook": WEBHOOK,
    "WebhookClientConfig": {"url": (webhook_url,)},
    "ParamRef": {"parameterNotFoundAction": (REQUIRED, one_of("Allow", "Deny"))},
    "RuleWithOperations": MATCH,
    "NamedRuleWithOperations": MATCH,
    "ServiceReference": {
        "name": (REQUIRED,),
        "namespace": (REQUIRED,),
        "path": (optional(check(lambda path: path.startswith("/"), "must start with a '/'")),),
        "port": (between(1, 65535, "port is not valid: must be between 1 and 65535, inclusive"),),
    },
    # Custom resource definitions
    "CustomResourceDefinitionNames": {
        "singular": (word,),
        "shortNames": (each(word),),
        "categories": (each(word),),
    },
    "CustomResourceColumnDefinition": {
        "name": (REQUIRED,),
        "type": (Required(COLUMN_TYPE), check(lambda name: name in COLUMN_TYPES, COLUMN_TYPE)),
    },
    "CustomResourceSubresourceScale": {
        "statusReplicasPath": (
            REQUIRED,
            check(lambda path: path.startswith(".status."), "should be a json path under .status"),
        )
    },
}
