"""Read which processes serve the site, and what each of them serves. People are only counted."""

from dataclasses import dataclass
from typing import Literal

from django.conf import settings
from django.db.models import Count, Window
from django.db.models.functions import Now, RowNumber

from courses.formats import format_duration
from courses.limits import CLASSES_LISTED_MAX, PROCESSES_LISTED_MAX
from courses.models import Classroom, Membership
from k8sarch.cluster import release
from k8sarch.sandbox import api as sandboxes
from k8sarch.sharding.limits import LEASE
from k8sarch.sharding.models import CLASS, PERSON, Process, SandboxLock, Shard
from k8sarch.sharding.process import HEARTBEAT_PERIOD

LATE_BELOW = LEASE - 2 * HEARTBEAT_PERIOD  # seconds left of a lease; a busy process may miss one heartbeat


@dataclass(frozen=True, slots=True)
class Heartbeat:
    """What a process with a lease reports. Times are seconds by the database's clock."""

    uptime: float
    lease_left: float
    is_leaving: bool
    cpu_percent: int  # of one core
    sockets: int

    @property
    def state(self) -> Literal["ready", "leaving", "late"]:
        if self.lease_left < LATE_BELOW:
            return "late"
        return "leaving" if self.is_leaving else "ready"

    @property
    def uptime_text(self) -> str:
        return format_duration(self.uptime)


@dataclass(frozen=True, slots=True)
class Server:
    """A process, as one row of the table."""

    name: str
    address: str
    release: str
    cluster_count: int
    visitor_count: int  # people without a class
    class_count: int
    classes: list[Classroom]  # the latest ones, annotated with `member_count`
    heartbeat: Heartbeat | None = None  # None with SQLite

    @property
    def unlisted_class_count(self) -> int:
        return self.class_count - len(self.classes)


def load_servers() -> list[Server]:
    """Return the processes that have a lease, ordered by name. The number of queries is fixed."""
    processes = list(Process.objects.annotate(now=Now()).order_by("name", "address")[:PROCESSES_LISTED_MAX])
    class_shards = Shard.objects.filter(process__in=processes, key__startswith=CLASS)
    person_shards = Shard.objects.filter(process__in=processes, key__startswith=PERSON)
    class_counts = dict(class_shards.values_list("process").annotate(Count("key")))
    visitor_counts = dict(person_shards.values_list("process").annotate(Count("key")))
    cluster_counts = dict(SandboxLock.objects.values_list("process").annotate(Count("sandbox")))

    # A busy process lists its latest classes, so that one that has just moved there can be seen.
    rank = Window(RowNumber(), partition_by="process", order_by=("-claimed_at", "key"))
    latest_shards = class_shards.annotate(rank=rank).filter(rank__lte=CLASSES_LISTED_MAX)
    owner_ids = {int(shard.key.removeprefix(CLASS)): shard.process_id for shard in latest_shards}
    classes = _load_classes(list(owner_ids))

    return [
        Server(
            name=process.name,
            address=process.address,
            release=process.release,
            cluster_count=cluster_counts.get(process.id, 0),
            visitor_count=visitor_counts.get(process.id, 0),
            class_count=class_counts.get(process.id, 0),
            classes=[classroom for classroom in classes if owner_ids[classroom.pk] == process.id],
            heartbeat=Heartbeat(
                uptime=(process.now - process.started_at).total_seconds(),
                lease_left=max((process.expires_at - process.now).total_seconds(), 0),
                is_leaving=process.is_leaving,
                cpu_percent=round(100 * process.cpu),
                sockets=process.sockets,
            ),
        )
        for process in processes
    ]


def describe_this_server(address: str) -> Server:
    """Describe the one process of a site with SQLite. It has no shards, so it lists the classes whose
    clusters it has in memory."""
    owners = sandboxes.list_owners_in_memory()
    memberships = list(Membership.objects.filter(learner__in=owners).values_list("learner", "classroom"))
    members = {learner_id for learner_id, _class_id in memberships}
    class_ids = sorted({class_id for _learner_id, class_id in memberships})
    return Server(
        name=settings.PROCESS_NAME,
        address=address,
        release=release()[:6],
        cluster_count=sandboxes.count_in_memory(),
        visitor_count=len(owners - members),
        class_count=len(class_ids),
        classes=_load_classes(class_ids[-CLASSES_LISTED_MAX:]),
    )


def _load_classes(class_ids: list[int]) -> list[Classroom]:
    """Return the classes that still exist, ordered by name. A shard outlasts its class for a while."""
    classes = Classroom.objects.filter(pk__in=class_ids).only("name")
    return list(classes.annotate(member_count=Count("memberships")).order_by("name", "pk"))
