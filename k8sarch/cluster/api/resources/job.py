"""Job: pods that run until enough of them have succeeded.

Source: `pkg/apis/batch/v1/defaults.go`, `pkg/apis/batch/validation/validation.go`,
`pkg/registry/batch/job/strategy.go`.
"""

import re
from collections.abc import Iterator

from ...kernel.clock import Instant
from ...kernel.cost import charge
from ..document import Document, get, replaced, without
from ..errors import OMITTED, Problem, invalid, required, unsupported
from ..pod_spec import CONTAINER_FIELDS, defaulted_template, pod_spec_problems
from ..resource import AGE, NAME, Column, Field, Resource, containers_cell, images_cell
from ..selectors import format_selector, from_label_selector
from ..times import human_duration, instant_of
from ..validation import IMMUTABLE, immutable, matches_template

INDEXED, NON_INDEXED = "Indexed", "NonIndexed"
CONTROLLER_UID, JOB_NAME = "batch.kubernetes.io/controller-uid", "batch.kubernetes.io/job-name"
BACKOFF_LIMIT_MAX = 2**31 - 1
PARALLELISM_MAX = 100_000
INDEXES_BYTES_MAX = 64 * 1024  # maxJobSuccessPolicySucceededIndexesLimit
POLICIES = ("Failed", "TerminatingOrFailed")
ACTIONS = ("Count", "FailIndex", "FailJob", "Ignore")
STATES = ("Complete", "Failed", "Terminating", "Suspended", "FailureTarget", "SuccessCriteriaMet")


def completions_cell(job: "Job", now: Instant) -> str:
    """Succeeded and wanted pods."""
    if job.completions is not None:
        return f"{job.succeeded}/{job.completions}"
    return f"{job.succeeded}/1 of {job.parallelism}" if job.parallelism > 1 else f"{job.succeeded}/1"


def state_cell(job: "Job", now: Instant) -> str:
    for state in STATES:
        if job.is_being_deleted if state == "Terminating" else job.is_true(state):
            return state
    return "Running"


def duration_cell(job: "Job", now: Instant) -> str:
    """How long the Job took, or has been running."""
    began, ended = instant_of(job.start_time), instant_of(job.completion_time)
    return "" if began is None else human_duration((now if ended is None else ended) - began)


class Job(Resource):
    """Runs pods until enough of them have succeeded."""

    __slots__ = ()
    api_version, kind, plural, singular = "batch/v1", "Job", "jobs", "job"
    subresources = ("status",)
    counts_generation = True
    categories = ("all",)
    selectable = ("status.successful",)
    orphans_by_default = True

    selector = Field("spec.selector", dict)
    template = Field("spec.template", dict, default={})
    completions = Field("spec.completions", int)
    parallelism = Field("spec.parallelism", int, default=1)
    backoff_limit = Field("spec.backoffLimit", int, default=6)
    backoff_limit_per_index = Field("spec.backoffLimitPerIndex", int)
    max_failed_indexes = Field("spec.maxFailedIndexes", int)
    active_deadline_seconds = Field("spec.activeDeadlineSeconds", int)
    ttl_seconds = Field("spec.ttlSecondsAfterFinished", int)
    completion_mode = Field("spec.completionMode", str, default=NON_INDEXED)
    suspend = Field("spec.suspend", bool, default=False)
    manual_selector = Field("spec.manualSelector", bool, default=False)
    pod_replacement_policy = Field("spec.podReplacementPolicy", str, default="TerminatingOrFailed")
    failure_rules = Field("spec.podFailurePolicy.rules", list, default=())
    success_rules = Field("spec.successPolicy.rules", list, default=())
    start_time = Field("status.startTime", str)
    completion_time = Field("status.completionTime", str)
    active = Field("status.active", int, default=0)
    succeeded = Field("status.succeeded", int, default=0)
    failed = Field("status.failed", int, default=0)
    completed_indexes = Field("status.completedIndexes", str, default="")
    failed_indexes = Field("status.failedIndexes", str, default="")

    columns = (
        NAME,
        Column("Status", state_cell),
        Column("Completions", completions_cell),
        Column("Duration", duration_cell),
        AGE,
        Column("Containers", containers_cell, wide=True),
        Column("Images", images_cell, wide=True),
        Column("Selector", lambda job, now: format_selector(from_label_selector(job.selector)), wide=True),
    )

    @property
    def is_indexed(self) -> bool:
        return self.completion_mode == INDEXED

    @property
    def is_finished(self) -> bool:
        """Whether the Job has completed or failed."""
        return self.is_true("Complete") or self.is_true("Failed")

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        spec = document.get("spec") or {}
        filled = {
            "parallelism": 1,
            "backoffLimit": 6 if spec.get("backoffLimitPerIndex") is None else BACKOFF_LIMIT_MAX,
            "completionMode": NON_INDEXED,
            "suspend": False,
            "manualSelector": False,
            "podReplacementPolicy": "Failed" if spec.get("podFailurePolicy") else "TerminatingOrFailed",
            **spec,
        }
        if "completions" not in spec and "parallelism" not in spec:
            filled["completions"] = 1
        if "template" in spec:
            filled["template"] = defaulted_template(spec["template"])
        if rules := get(spec, "podFailurePolicy.rules"):
            filled["podFailurePolicy"] = {"rules": [defaulted_failure_rule(rule) for rule in rules]}
        return document if filled == spec else {**document, "spec": filled}

    @classmethod
    def prepare_for_create(cls, document: Document) -> Document:
        """Give the pods a label of their own, and select them by it."""
        document = {**document, "status": {}}
        spec, metadata = document.get("spec") or {}, document["metadata"]
        template = spec.get("template") or {}
        labels = (template.get("metadata") or {}).get("labels") or {}
        if not spec.get("manualSelector") and "selector" not in spec:
            uid, name = metadata["uid"], metadata["name"]
            labels = {**labels, CONTROLLER_UID: uid, JOB_NAME: name, "controller-uid": uid, "job-name": name}
            template = replaced(template, "metadata.labels", labels)
            selector = {"matchLabels": {CONTROLLER_UID: uid}}
            document = {**document, "spec": {**spec, "selector": selector, "template": template}}
        if not metadata.get("labels") and labels:
            document = replaced(document, "metadata.labels", labels)
        return document

    def problems(self) -> Iterator[Problem]:
        spec, template = self.document["spec"], self.template
        for field in (
            "parallelism",
            "completions",
            "backoffLimit",
            "activeDeadlineSeconds",
            "ttlSecondsAfterFinished",
            "backoffLimitPerIndex",
            "maxFailedIndexes",
        ):
            if (spec.get(field) or 0) < 0:
                yield invalid(f"spec.{field}", spec[field], "must be greater than or equal to 0")
        labels = (template.get("metadata") or {}).get("labels") or {}
        if self.selector is None:
            yield required("spec.selector")
        elif not self.manual_selector and CONTROLLER_UID not in (self.selector.get("matchLabels") or {}):
            yield invalid("spec.selector", self.selector, "`selector` not auto-generated")
        elif not matches_template(self.selector, labels):
            yield invalid(
                "spec.template.metadata.labels", labels, "`selector` does not match template `labels`"
            )
        yield from self.problems_of_mode()
        yield from self.problems_of_failure_policy()
        pod = template.get("spec") or {}
        yield from pod_spec_problems(pod, "spec.template.spec")
        restarts = pod.get("restartPolicy", "Always")
        if restarts == "Always":
            yield required("spec.template.spec.restartPolicy", 'valid values: "OnFailure", "Never"')
        elif self.failure_rules and restarts != "Never":
            yield invalid(
                "spec.template.spec.restartPolicy",
                restarts,
                'only "Never" is supported when podFailurePolicy is specified',
            )

    def problems_of_mode(self) -> Iterator[Problem]:
        """Validate what depends on the completion mode."""
        spec = self.document["spec"]
        if self.completion_mode not in (INDEXED, NON_INDEXED):
            yield unsupported("spec.completionMode", self.completion_mode, (NON_INDEXED, INDEXED))
        elif self.is_indexed:
            if self.completions is None:
                yield required("spec.completions", f"when completion mode is {INDEXED}")
            elif spec.get("maxFailedIndexes", self.completions) > self.completions:
                detail = "must be less than or equal to completions"
                yield invalid("spec.maxFailedIndexes", spec["maxFailedIndexes"], detail)
            if "maxFailedIndexes" in spec and "backoffLimitPerIndex" not in spec:
                yield required("spec.backoffLimitPerIndex", "when maxFailedIndexes is specified")
            for number, rule in enumerate(self.success_rules):
                yield from success_problems(
                    rule, self.completions or 0, f"spec.successPolicy.rules[{number}]"
                )
            if self.parallelism > PARALLELISM_MAX:
                yield invalid(
                    "spec.parallelism",
                    self.parallelism,
                    f"must be less than or equal to {PARALLELISM_MAX} when completion mode is {INDEXED}",
                )
        else:
            for field in ("backoffLimitPerIndex", "maxFailedIndexes", "successPolicy"):
                if spec.get(field) is not None:
                    yield invalid(f"spec.{field}", spec[field], "requires indexed completion mode")
        if spec.get("successPolicy") is not None and not self.success_rules:
            yield required(
                "spec.successPolicy.rules",
                "at least one rules must be specified when the successPolicy is specified",
            )
        if self.pod_replacement_policy not in POLICIES:
            yield unsupported("spec.podReplacementPolicy", self.pod_replacement_policy, POLICIES)

    def problems_of_failure_policy(self) -> Iterator[Problem]:
        """Validate the rules for failed pods."""
        if "podFailurePolicy" in self.document["spec"] and self.pod_replacement_policy != "Failed":
            yield unsupported("spec.podReplacementPolicy", self.pod_replacement_policy, ("Failed",))
        for number, rule in enumerate(self.failure_rules):
            path, codes = f"spec.podFailurePolicy.rules[{number}]", rule.get("onExitCodes")
            if rule.get("action") not in ACTIONS:
                yield unsupported(f"{path}.action", rule.get("action"), ACTIONS)
            elif rule["action"] == "FailIndex" and self.backoff_limit_per_index is None:
                yield invalid(f"{path}.action", "FailIndex", "requires the backoffLimitPerIndex to be set")
            if bool(codes) == bool(rule.get("onPodConditions")):
                wrong = "both OnExitCodes and OnPodConditions is not supported"
                missing = "one of OnExitCodes and OnPodConditions is required"
                yield invalid(path, OMITTED, f"specifying {wrong if codes else missing}")
            if codes:
                pod = self.template.get("spec") or {}
                names = [each["name"] for field in CONTAINER_FIELDS for each in pod.get(field) or ()]
                if codes.get("containerName") not in (None, *names):
                    detail = "must be one of the container or initContainer names in the pod template"
                    yield invalid(f"{path}.onExitCodes.containerName", codes["containerName"], detail)
                if codes.get("operator") not in ("In", "NotIn"):
                    yield unsupported(f"{path}.onExitCodes.operator", codes.get("operator"), ("In", "NotIn"))
                if not codes.get("values"):
                    yield invalid(f"{path}.onExitCodes.values", [], "at least one value is required")
                elif codes.get("operator") == "In" and 0 in codes["values"]:
                    place = codes["values"].index(0)
                    yield invalid(
                        f"{path}.onExitCodes.values[{place}]", 0, "must not be 0 for the In operator"
                    )

    def problems_of_update(self, old: "Job") -> Iterator[Problem]:
        is_elastic = self.is_indexed and self.completions == self.parallelism
        if self.completions != old.completions and not is_elastic:
            yield invalid("spec.completions", self.completions, IMMUTABLE)
        yield from immutable("spec.selector", self.selector, old.selector)
        may_move = old.suspend and old.start_time is None
        if schedulable(self.template, may_move) != schedulable(old.template, may_move):
            yield invalid("spec.template", self.template, IMMUTABLE)
        new_spec, old_spec = self.document["spec"], old.document["spec"]
        for field in (
            "completionMode",
            "podFailurePolicy",
            "backoffLimitPerIndex",
            "managedBy",
            "successPolicy",
        ):
            yield from immutable(f"spec.{field}", new_spec.get(field), old_spec.get(field))


def schedulable(template: Document, may_move: bool) -> Document:
    """The template without the fields that may change while the Job has not started."""
    if not may_move:
        return template
    for path in (
        "metadata",
        "spec.affinity",
        "spec.nodeSelector",
        "spec.tolerations",
        "spec.schedulingGates",
    ):
        template = without(template, path)
    return template


def defaulted_failure_rule(rule: Document) -> Document:
    """Return the rule with defaults. The status of a pod condition defaults to True."""
    if "onPodConditions" not in rule:
        return rule
    return {**rule, "onPodConditions": [{"status": "True", **each} for each in rule["onPodConditions"]]}


def success_problems(rule: Document, completions: int, path: str) -> Iterator[Problem]:
    """Check that the indexes of a success rule exist, and that `succeededCount` can be reached."""
    most, where = completions, "the number of specified completions"
    if (text := rule.get("succeededIndexes")) is not None:
        most, last, where = 0, -1, "the number of indexes in the specified succeededIndexes field"
        if len(text) > INDEXES_BYTES_MAX:
            detail = f"may not be more than {INDEXES_BYTES_MAX} bytes"
            yield Problem("Too long", f"{path}.succeededIndexes", None, detail)
            return
        charge(len(text) // 2)
        for part in text.split(",") if text else ():
            found = re.fullmatch(r"([0-9]{1,10})(?:-([0-9]{1,10}))?", part)
            if found is None or not last < int(found[1]) <= int(found[2] or found[1]) < completions:
                detail = f'error parsing succeededIndexes: "{part}" is not the next range of the indexes'
                yield invalid(f"{path}.succeededIndexes", text, detail)
                return
            last = int(found[2] or found[1])
            most += last - int(found[1]) + 1
    if rule.get("succeededCount", 0) > most:
        detail = f"must be less than or equal to {most} ({where})"
        yield invalid(f"{path}.succeededCount", rule["succeededCount"], detail)
