"""PodSecurity: refuses pods that violate the level of their namespace, and warns about them.

The labels `pod-security.kubernetes.io/enforce` and `/warn` of a namespace name the levels. Only pods are
refused. A workload whose pods would violate a level causes a warning.
Source: `staging/src/k8s.io/pod-security-admission/admission/admission.go`.
As in a cluster from kubeadm, there are no exemptions, and no audit policy that would log the findings for the
label `pod-security.kubernetes.io/audit`.
"""

from ...api.document import Document, get
from ...api.errors import Forbidden, Invalid
from ...api.pod_security import PRIVILEGED, Level, details_of, findings, policy_of
from ...api.resources import CronJob, Namespace, Pod
from ...api.sizes import size_of
from ...kernel.cost import EVENT_COST_MAX, charge, units_left
from .attempt import Attempt, Objects

VERBS = ("create", "update")
WORKLOADS = (
    "cronjobs",
    "daemonsets",
    "deployments",
    "jobs",
    "podtemplates",
    "replicasets",
    "replicationcontrollers",
    "statefulsets",
)
RESOURCES = ("namespaces", "pods", "pods/ephemeralcontainers", *WORKLOADS)


def validate(attempt: Attempt, objects: Objects) -> None:
    """Check a pod, a workload, or the labels of a namespace."""
    document = attempt.document
    if attempt.kind is Namespace:
        check_labels(attempt, objects)
        return
    namespace = objects.find("namespaces", attempt.namespace or "")
    policy, _ = policy_of((namespace or {"metadata": {}})["metadata"].get("labels") or {})
    is_pod = attempt.kind is Pod
    if policy.warn.level == PRIVILEGED and (policy.enforce.level == PRIVILEGED or not is_pod):
        return
    if is_pod and attempt.old is not None and images(document) == images(attempt.old):
        return
    template = document if is_pod else template_of(attempt)
    if template is None:
        return
    metadata, spec = template.get("metadata") or {}, template.get("spec") or {}
    if is_pod:
        violations = findings(policy.enforce, metadata, spec)
        if violations:
            why = f'violates PodSecurity "{policy.enforce}": {details_of(violations)}'
            raise Forbidden(attempt.kind.qualified(), attempt.name, why)
    violations = findings(policy.warn, metadata, spec)
    if violations:
        attempt.warnings.append(f'would violate PodSecurity "{policy.warn}": {details_of(violations)}')


def images(pod: Document) -> list[tuple[str, str, str]]:
    """The names and images of all containers. Nothing else in a pod that matters here can change."""
    return [
        (key, container.get("name"), container.get("image"))
        for key in ("initContainers", "containers", "ephemeralContainers")
        for container in pod["spec"].get(key) or ()
    ]


def template_of(attempt: Attempt) -> Document | None:
    """The pod template of a workload."""
    if attempt.kind.plural == "podtemplates":
        return attempt.document.get("template")
    path = "spec.jobTemplate.spec.template" if attempt.kind is CronJob else "spec.template"
    return get(attempt.document, path)


def check_labels(attempt: Attempt, objects: Objects) -> None:
    """Refuse invalid levels. Warn about running pods that violate a stricter level."""
    policy, problems = policy_of(attempt.document["metadata"].get("labels") or {})
    old_labels = attempt.old["metadata"].get("labels") or {} if attempt.old is not None else {}
    old_policy, old_problems = policy_of(old_labels)
    if problems and problems != old_problems:
        raise Invalid(attempt.kind.qualified_kind(), attempt.name, problems)
    level, old = policy.enforce, old_policy.enforce
    if attempt.old is None or (level.version == old.version and not level.is_stricter_than(old)):
        return
    attempt.warnings.extend(warnings_for(attempt.name, level, objects))


def warnings_for(namespace: str, level: Level, objects: Objects) -> list[str]:
    """How the pods in a namespace violate a level. Pods with the same violations share a sentence."""
    pods = [pod for pod in objects.all("pods") if pod["metadata"]["namespace"] == namespace]
    pods_by_reasons: dict[str, list[str]] = {}
    warnings = []
    for index, pod in enumerate(pods):
        if units_left() < EVENT_COST_MAX // 4:  # upstream stops after a second
            checked = f"the first {index} of {len(pods)} existing pods"
            warnings.append(f"new PodSecurity enforce level only checked against {checked}")
            break
        charge(size_of([pod["metadata"].get("annotations"), pod["spec"]]).values // 2 + 40)
        if violations := findings(level, pod["metadata"], pod["spec"]):
            reasons = ", ".join(reason for reason, _ in violations)
            pods_by_reasons.setdefault(reasons, []).append(pod["metadata"]["name"])
    if not pods_by_reasons:
        return warnings
    heading = f'existing pods in namespace "{namespace}" violate the new PodSecurity enforce level "{level}"'
    lines = sorted(f"{summarize_pods(names)}: {reasons}" for reasons, names in pods_by_reasons.items())
    return [*warnings, heading, *lines]


def summarize_pods(pods: list[str]) -> str:
    """The first pod by name, and how many there are besides."""
    others = len(pods) - 1
    return min(pods) + (f" (and {others} other pod{'s' if others > 1 else ''})" if others else "")
