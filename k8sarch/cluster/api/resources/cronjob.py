"""CronJob: makes a Job at each time of a schedule.

Source: `pkg/apis/batch/v1/defaults.go`, `pkg/apis/batch/validation/validation.go`.
"""

from collections.abc import Iterator

from ...kernel.clock import Instant
from ..cron import is_time_zone, schedule_from
from ..document import Document, replaced
from ..errors import Problem, invalid, required, unsupported
from ..pod_spec import defaulted_template
from ..resource import AGE, NAME, Column, Field, Resource, containers_cell, human_age, images_cell
from .job import Job

POLICIES = ("Allow", "Forbid", "Replace")
NAME_MAX = 52  # the names of the Jobs are 11 characters longer, and 63 is the maximum


def last_schedule_cell(cron_job: "CronJob", now: Instant) -> str:
    """The time since the last scheduled Job."""
    return human_age(cron_job.last_schedule_time, now) if cron_job.last_schedule_time else "<none>"


class CronJob(Resource):
    """Makes a Job at each time of a schedule."""

    __slots__ = ()
    api_version, kind, plural, singular, short = "batch/v1", "CronJob", "cronjobs", "cronjob", ("cj",)
    subresources = ("status",)
    counts_generation = True
    categories = ("all",)

    schedule = Field("spec.schedule", str, default="")
    time_zone = Field("spec.timeZone", str)
    suspend = Field("spec.suspend", bool, default=False)
    concurrency_policy = Field("spec.concurrencyPolicy", str, default="Allow")
    starting_deadline_seconds = Field("spec.startingDeadlineSeconds", int)
    successful_limit = Field("spec.successfulJobsHistoryLimit", int, default=3)
    failed_limit = Field("spec.failedJobsHistoryLimit", int, default=1)
    job_template = Field("spec.jobTemplate", dict, default={})
    job_spec = Field("spec.jobTemplate.spec", dict, default={})
    active = Field("status.active", list, default=())
    last_schedule_time = Field("status.lastScheduleTime", str)
    last_successful_time = Field("status.lastSuccessfulTime", str)

    columns = (
        NAME,
        Column("Schedule", lambda cron_job, now: cron_job.schedule),
        Column("Timezone", lambda cron_job, now: cron_job.time_zone or "<none>"),
        Column("Suspend", lambda cron_job, now: str(cron_job.suspend), type="boolean"),
        Column("Active", lambda cron_job, now: len(cron_job.active), type="integer"),
        Column("Last Schedule", last_schedule_cell),
        AGE,
        Column("Containers", lambda cron_job, now: containers_cell(cron_job.job, now), wide=True),
        Column("Images", lambda cron_job, now: images_cell(cron_job.job, now), wide=True),
        Column("Selector", lambda cron_job, now: "<none>", wide=True),
    )

    @property
    def job(self) -> Job:
        """The template of its Jobs."""
        return Job({"spec": self.job_spec})

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        spec = document.get("spec") or {}
        filled = {
            "concurrencyPolicy": "Allow",
            "suspend": False,
            "successfulJobsHistoryLimit": 3,
            "failedJobsHistoryLimit": 1,
            **spec,
        }
        job = spec.get("jobTemplate") or {}
        if "template" in (job.get("spec") or {}):
            template = defaulted_template(job["spec"]["template"])
            metadata = job.get("metadata") or {}
            filled["jobTemplate"] = {**replaced(job, "spec.template", template), "metadata": metadata}
        return document if filled == spec else {**document, "spec": filled}

    def problems(self) -> Iterator[Problem]:
        if not self.schedule:
            yield required("spec.schedule")
        elif "TZ" in self.schedule:
            yield invalid(
                "spec.schedule",
                self.schedule,
                "cannot use TZ or CRON_TZ in schedule, use timeZone field instead",
            )
        else:
            try:
                schedule_from(self.schedule)
            except ValueError as error:
                yield invalid("spec.schedule", self.schedule, str(error))
        if (self.time_zone or "").lower() == "local":
            detail = "timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones"
            yield invalid("spec.timeZone", self.time_zone, detail)
        elif self.time_zone is not None and not is_time_zone(self.time_zone):
            yield invalid("spec.timeZone", self.time_zone, f"unknown time zone {self.time_zone}")
        if self.concurrency_policy not in POLICIES:
            yield unsupported("spec.concurrencyPolicy", self.concurrency_policy, POLICIES)
        for field in ("startingDeadlineSeconds", "successfulJobsHistoryLimit", "failedJobsHistoryLimit"):
            if self.document["spec"].get(field, 0) < 0:
                yield invalid(
                    f"spec.{field}", self.document["spec"][field], "must be greater than or equal to 0"
                )
        if self.job_spec.get("selector") is not None:
            yield invalid(
                "spec.jobTemplate.spec.selector",
                self.job_spec["selector"],
                "`selector` will be auto-generated",
            )
            return
        metadata = {"name": self.name[:NAME_MAX], "uid": "made-later"}
        job = Job.defaulted(Job.prepare_for_create({"metadata": metadata, "spec": self.job_spec}))
        for problem in Job(job).problems():
            yield problem._replace(field=f"spec.jobTemplate.{problem.field}")
        if len(self.name) > NAME_MAX:
            yield invalid("metadata.name", self.name, f"must be no more than {NAME_MAX} characters")
