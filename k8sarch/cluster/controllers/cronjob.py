"""Creates the Jobs of CronJobs on schedule, and deletes the oldest finished ones.

Source: pkg/controller/cronjob (cronjob_controllerv2.go, utils.go), v1.34.

Simplified: CronJobs follow the clock of the simulated cluster, which starts on 2026-01-01 at 00:00 UTC.
"""

from collections.abc import Iterable, Iterator
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

from ..api.cron import Schedule, schedule_from
from ..api.document import Document
from ..api.resource import owner_reference
from ..api.resources import CronJob, Job
from ..api.times import EPOCH, MICROSECOND, timestamp
from ..client.informer import Event
from ..kernel.clock import Instant, ms
from ..kernel.cost import charge
from .controller import Cache, Controller, Watch, controller_of, own_key
from .facts import counted_in_words
from .ownership import controlled
from .plan import Create, Delete, InParallel, Patch, Requeue, Step, Why, WriteEvent

SCHEDULED = "batch.kubernetes.io/cronjob-scheduled-timestamp"
MISSED_MAX = 100
EARLIEST = datetime(1900, 1, 1, tzinfo=UTC)  # keeps a date that somebody made up within range
SEARCH_COST = 100  # of one call of `Schedule.next`
DELAY = ms(100)  # nextScheduleDelta: a margin, so that the key is not handled too early


def cron_job_of(event: Event, cache: Cache) -> Iterable[str]:
    """Return the CronJob that owns a Job."""
    job = event.document
    key = controller_of(job, "CronJob")
    return () if key is None else (key,)


def time_of(instant: Instant) -> datetime:
    """Return the date and time of an instant."""
    return EPOCH + timedelta(microseconds=instant)


def latest_time(schedule: Schedule, since: datetime, now: datetime, zone: str) -> tuple[datetime | None, int]:
    """Return the latest scheduled time after `since` and up to `now`, and roughly how many there were."""
    first = schedule.next(max(since, EARLIEST), zone) if since < now else None
    if first is None or first > now:
        return None, 0
    second = schedule.next(first, zone)
    if second is None or second > now:
        return first, 1
    # there can be many, so search only shortly before now
    missed = (now - first) // (second - first) + 1
    found, following = first, schedule.next(max(first, now - 2 * (second - first)), zone)
    while following is not None and following <= now:
        charge(SEARCH_COST)
        found, following = following, schedule.next(following, zone)
    return found, missed


class CronJobController(Controller):
    """Creates and deletes Jobs. The Job controller creates the pods."""

    name = "cronjob"
    source = "cronjob-controller"
    watches = Watch("cronjobs", own_key), Watch("jobs", cron_job_of)

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        document = cache.find("cronjobs", key)
        if document is None:
            return
        cron_job = CronJob(document)
        owned = controlled("jobs", cron_job.uid, cache)
        jobs = sorted(map(Job, owned), key=lambda job: (job.created, job.name))
        status: Document = {"active": []}
        known = {reference.get("uid"): True for reference in cron_job.active}
        for job in jobs:
            if job.is_finished:
                if job.uid in known:
                    end = "Complete" if job.is_true("Complete") else "Failed"
                    message = f"Saw completed job: {job.name}, condition: {end}"
                    yield WriteEvent(document, "Normal", "SawCompletedJob", message)
            elif job.uid in known or is_scheduled_by(cron_job, job):
                status["active"].append(reference_to(job))
            else:
                message = f"Saw a job that the controller did not create or forgot: {job.name}"
                yield WriteEvent(document, "Warning", "UnexpectedJob", message)
        present = {job.uid for job in jobs}
        for reference in cron_job.active:
            if reference.get("uid") not in present:
                message = f"Active job went missing: {reference.get('name')}"
                yield WriteEvent(document, "Normal", "MissingJob", message)
        ends = [job.completion_time for job in jobs if job.completion_time]
        if ends and max(ends) > (cron_job.last_successful_time or ""):
            status["lastSuccessfulTime"] = max(ends)
        yield from delete_old_jobs(cron_job, jobs)
        if not cron_job.suspend and not cron_job.is_being_deleted:
            yield from self.start(cron_job, jobs, status, cache)
        old = document.get("status") or {}
        changes = {field: value for field, value in status.items() if old.get(field, []) != value}
        if changes:
            yield Patch(
                "cronjobs", key, {"status": {**changes, "active": status["active"] or None}}, "status"
            )

    def start(self, cron_job: CronJob, jobs: list[Job], status: Document, cache: Cache) -> Iterator[Step]:
        """Create the Job for the latest scheduled time, and check again at the next one."""
        schedule, zone = schedule_from(cron_job.schedule), cron_job.time_zone or "UTC"
        moment = time_of(cache.now)
        following = schedule.next(moment, zone)
        if following is None:  # a day that does not exist, such as February 31
            problem = "time difference between two schedules is less than 1 second"
            message = f"invalid schedule: {cron_job.schedule} : {problem}"
            yield WriteEvent(cron_job.document, "Warning", "InvalidSchedule", message)
            return
        yield Requeue((following - moment) // MICROSECOND + DELAY)
        since = datetime.fromisoformat(cron_job.last_schedule_time or cron_job.creation_timestamp)
        limit = cron_job.starting_deadline_seconds
        if limit is not None:
            since = max(since, moment - timedelta(seconds=limit))
        due, missed = latest_time(schedule, since, moment, zone)
        if due is None:
            return
        if missed > MISSED_MAX and limit is None:
            yield WriteEvent(
                cron_job.document,
                "Warning",
                "TooManyMissedTimes",
                "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock "
                "skew",
            )
        name = f"{cron_job.name}-{int(due.timestamp()) // 60}"
        if any(job.name == name for job in jobs):
            return
        # Jobs that somebody else created are not among the active ones.
        active = {reference.get("uid") for reference in status["active"]}
        running = [job for job in jobs if job.uid in active and not job.is_being_deleted]
        if running and cron_job.concurrency_policy == "Forbid":
            yield WriteEvent(
                cron_job.document,
                "Normal",
                "JobAlreadyActive",
                "Not starting job because prior execution is running and concurrency policy is Forbid",
            )
            return
        if running and cron_job.concurrency_policy == "Replace":
            yield Why(f"CronJob {cron_job.key} replaces {counted_in_words(len(running), 'active Job')}")
            yield InParallel(tuple(delete(job) for job in running))
            status["active"] = []
        scheduled = timestamp((due - EPOCH) // MICROSECOND)
        yield Why(
            f"CronJob {cron_job.key} is due: its controller creates {name}",
            because=cache.because_of_spec("cronjobs", cron_job.key),
        )
        yield Create("jobs", job_from(cron_job, name, due.astimezone(ZoneInfo(zone))))
        status["lastScheduleTime"] = scheduled

    def on_success(self, step: Step, document: Document, cache: Cache) -> WriteEvent | None:
        return event_of(step, cache)

    def on_refusal(self, step: Step, message: str, cache: Cache) -> WriteEvent | None:
        return event_of(step, cache, message)


def is_scheduled_by(cron_job: CronJob, job: Job) -> bool:
    """Return whether a Job has the name and the annotation that the controller gives its own."""
    prefix, _, minute = job.name.rpartition("-")
    return SCHEDULED in job.annotations and prefix == cron_job.name and minute.isdigit()


def job_from(cron_job: CronJob, name: str, due: datetime) -> Document:
    """Return the Job for the scheduled time `due`."""
    template = cron_job.job_template
    metadata = template.get("metadata") or {}
    return {
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": {
            "name": name,
            "namespace": cron_job.namespace,
            **({"labels": metadata["labels"]} if metadata.get("labels") else {}),
            "annotations": {
                **(metadata.get("annotations") or {}),
                SCHEDULED: due.isoformat().replace("+00:00", "Z"),
            },
            "ownerReferences": [owner_reference(cron_job)],
        },
        "spec": template["spec"],
    }


def reference_to(job: Job) -> Document:
    """Return the reference to a Job for `status.active`."""
    return {
        "apiVersion": "batch/v1",
        "kind": "Job",
        "name": job.name,
        "namespace": job.namespace,
        "uid": job.uid,
    }


def delete(job: Job) -> Delete:
    """Return the step that deletes a Job with its pods."""
    return Delete("jobs", job.document, {"propagationPolicy": "Background"})


def delete_old_jobs(cron_job: CronJob, jobs: list[Job]) -> Iterator[Step]:
    """Delete the oldest Jobs that have ended, beyond the history limits."""
    for end, limit in (("Complete", cron_job.successful_limit), ("Failed", cron_job.failed_limit)):
        ended = [job for job in jobs if job.is_true(end) and not job.is_being_deleted]
        surplus = ended[: max(len(ended) - limit, 0)]
        if surplus:
            yield Why(
                f"CronJob {cron_job.key} keeps {counted_in_words(limit, f'{end.lower()} Job')}, so "
                f"{surplus[0].name} is deleted"
            )
            yield InParallel(tuple(map(delete, surplus)))


def event_of(step: Step, cache: Cache, refusal: str = "") -> WriteEvent | None:
    """Return the event about the creation or deletion of a Job. `refusal`: why the API server refused it."""
    if not isinstance(step, Create | Delete):
        return None
    owner = cache.find("cronjobs", controller_of(step.document, "CronJob") or "")
    if owner is None:
        return None
    verb, name = "Create" if isinstance(step, Create) else "Delete", step.document["metadata"]["name"]
    if refusal:
        return WriteEvent(owner, "Warning", f"Failed{verb}", f"Error {verb[:-1].lower()}ing job: {refusal}")
    return WriteEvent(owner, "Normal", f"Successful{verb}", f"{verb}d job {name}")
