"""The policies of a Job: which failed pods count, and which succeeded indexes are enough.

Source: pkg/controller/job/pod_failure_policy.go, success_policy.go, v1.34.
"""

from collections.abc import Iterable

from ..api.document import Document, get, key_of
from ..api.resources import Job
from .job_indexes import Indexes


def failure_action(rules: Iterable[Document], pod: Document) -> tuple[str, str]:
    """Return the action of the first rule that matches a failed pod, and a message; "Count" if none does."""
    for number, rule in enumerate(rules):
        codes = rule.get("onExitCodes")
        found = exit_code_match(codes, pod) if codes else condition_match(rule, pod)
        if found:
            return rule["action"], f"{found} matching {rule['action']} rule at index {number}"
    return "Count", ""


def exit_code_match(wanted: Document, pod: Document) -> str:
    """Describe the first container whose exit code matches, or return an empty text."""
    status = pod.get("status") or {}
    for each in (*status.get("containerStatuses", ()), *status.get("initContainerStatuses", ())):
        name, code = each["name"], get(each, "state.terminated.exitCode", 0)
        is_chosen = code and wanted.get("containerName", name) == name
        if is_chosen and (code in wanted["values"]) == (wanted["operator"] == "In"):
            return f"Container {name} for pod {key_of(pod)} failed with exit code {code}"
    return ""


def condition_match(rule: Document, pod: Document) -> str:
    """Describe the first condition of the pod that matches, or return an empty text."""
    wanted = [(each["type"], each.get("status")) for each in rule.get("onPodConditions") or ()]
    for condition in get(pod, "status.conditions", ()):
        if (condition["type"], condition["status"]) in wanted:
            return f"Pod {key_of(pod)} has condition {condition['type']}"
    return ""


def met_success_rule(job: Job, succeeded: Indexes) -> str:
    """Return the message for the first rule of the success policy that is met, or an empty text."""
    for number, rule in enumerate(job.success_rules):
        wanted = rule.get("succeededIndexes")
        count = len(succeeded)
        if wanted is not None:
            needed = Indexes.parse(wanted, job.completions or 0)
            count += len(needed) - len(needed | succeeded)  # those that are in both
            if needed and count == len(needed):
                return f"Matched rules at index {number}"
        if succeeded and rule.get("succeededCount") is not None and count >= rule["succeededCount"]:
            return f"Matched rules at index {number}"
    return ""
