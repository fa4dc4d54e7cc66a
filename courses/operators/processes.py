"""Read which processes serve the site, and what each of them serves. People are only counted."""

from dataclasses import dataclass, field
from typing import Any
from uuid import UUID

from django.conf import settings
from django.db.models import Count, Q, Window
from django.db.models.functions import Now, RowNumber

from courses.limits import CLASSES_DRAWN_MAX, PROCESSES_DRAWN_MAX
from courses.models import Classroom, Membership
from k8sarch.cluster import release
from k8sarch.sandbox import api as sandboxes
from k8sarch.sharding.limits import HEARTBEAT_PERIOD, LEASE
from k8sarch.sharding.models import CLASS, PERSON, Process, SandboxLock, Shard

LATE = LEASE - 2 * HEARTBEAT_PERIOD  # seconds left of a lease; a busy process may miss one heartbeat


@dataclass(slots=True)
class Machine:
    """A process as the page shows it. Times are seconds by the database's clock.

    `state` is "ready", "leaving" or "late". `classes` has the ID, the name and the number of members of the
    classes that are drawn; `class_count` counts all. `people` are those without a class. What only a
    heartbeat reports is None for a process without one.
    """

    id: str
    name: str
    address: str
    release: str
    clusters: int
    class_count: int
    people: int
    classes: list[dict[str, Any]] = field(default_factory=list)
    state: str = "ready"
    age: float | None = None
    lease_left: float | None = None
    cpu: float | None = None
    sockets: int | None = None
    proxied: int | None = None


def registered() -> list[Machine]:
    """The processes that have a lease, by name. The number of queries is fixed."""
    rows = list(Process.objects.annotate(now=Now()).order_by("name", "address")[:PROCESSES_DRAWN_MAX])
    shards = Shard.objects.filter(process__in=rows)
    of_class, of_person = Q(key__startswith=CLASS), Q(key__startswith=PERSON)
    class_counts = dict(shards.filter(of_class).values_list("process").annotate(Count("key")))
    people = dict(shards.filter(of_person).values_list("process").annotate(Count("key")))
    clusters = dict(SandboxLock.objects.values_list("process").annotate(Count("sandbox")))
    # A full machine shows its latest classes, so that one that has just moved there can be seen.
    rank = Window(RowNumber(), partition_by="process", order_by=("-claimed_at", "key"))
    latest = shards.filter(of_class).annotate(place=rank).filter(place__lte=CLASSES_DRAWN_MAX)
    owners: dict[int, UUID] = {
        int(shard.key.removeprefix(CLASS)): shard.process_id for shard in latest.order_by("claimed_at", "key")
    }
    classes = describe_classes(list(owners))
    machines = []
    for row in rows:
        left = max((row.expires_at - row.now).total_seconds(), 0)
        machines.append(
            Machine(
                id=str(row.id),
                name=row.name,
                address=row.address,
                release=row.release,
                clusters=clusters.get(row.id, 0),
                class_count=class_counts.get(row.id, 0),
                people=people.get(row.id, 0),
                classes=[each for each in classes if owners[each["id"]] == row.id],
                state="late" if left < LATE else "leaving" if row.is_leaving else "ready",
                age=(row.now - row.started_at).total_seconds(),
                lease_left=left,
                cpu=row.cpu,
                sockets=row.sockets,
                proxied=row.proxied,
            )
        )
    return machines


def only_process(address: str) -> Machine:
    """The one process of a site with SQLite. It has no shards, so it shows whose clusters it has in
    memory."""
    owners = sandboxes.owners_in_memory()
    memberships = list(Membership.objects.filter(learner__in=owners).values_list("learner", "classroom"))
    class_ids = sorted({class_id for _learner, class_id in memberships})
    return Machine(
        id="",
        name=settings.PROCESS_NAME,
        address=address,
        release=release()[:6],
        clusters=sandboxes.count_in_memory(),
        class_count=len(class_ids),
        people=len(owners - {learner for learner, _class_id in memberships}),
        classes=describe_classes(class_ids[-CLASSES_DRAWN_MAX:]),
    )


def describe_classes(class_ids: list[int]) -> list[dict[str, Any]]:
    """These classes in this order, without the deleted ones: a shard outlasts its class for a while."""
    rows = (
        Classroom.objects.filter(pk__in=class_ids).values("id", "name").annotate(members=Count("memberships"))
    )
    by_id = {row["id"]: dict(row) for row in rows}
    return [by_id[class_id] for class_id in class_ids if class_id in by_id]
