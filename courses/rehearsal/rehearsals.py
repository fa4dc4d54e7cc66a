"""Run a rehearsal: several simulated learners in a class, for a limited time.

A rehearsal runs in a thread with its own event loop, in the server's process or in another one. It reaches
the site over loopback. It writes only `Membership.is_rehearsal`, so that all simulated learners can be
removed again.
"""

import asyncio
import itertools
import logging
import threading
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass

from asgiref.sync import sync_to_async
from django.dispatch import receiver
from django.utils.translation import gettext as _

from courses import catalogue, notices
from courses.classroom import classes, live
from courses.errors import Refused
from courses.limits import (
    LEARNERS_MAX,
    REHEARSAL_LEARNERS_MAX,
    REHEARSAL_SECONDS_MAX,
    REHEARSALS_AT_ONCE,
)
from courses.models import Classroom, Membership
from courses.rehearsal.person import Failures, Person
from courses.rehearsal.temperaments import TEMPERAMENTS, finish, follow

log = logging.getLogger(__name__)
NAMES = {
    "careful": ("Ada", "Ben", "Cleo", "Dana", "Emil", "Fay", "Gita", "Hugo", "Ines", "Jon", "Kim", "Lara"),
    "hasty": ("Max", "Nora", "Otis", "Pia", "Quin", "Rosa", "Sami", "Tess", "Udo", "Vera", "Will", "Xena"),
    "stuck": ("Yara", "Zeno", "Abel", "Bea", "Carl", "Dora", "Eske", "Finn", "Greta", "Hal", "Iris", "Jim"),
}
ARRIVAL_INTERVAL = 0.2  # real seconds between two arrivals
ARRIVALS_SECONDS = 30.0  # real seconds in which a large rehearsal arrives
STOP_TIMEOUT = 10.0  # real seconds for all of them to close their sockets
FOLLOW_PERIOD = 0.5  # real seconds between two checks whether the class has gone to another lesson


@dataclass(frozen=True, slots=True)
class Target:
    """The class to rehearse, and how to reach it."""

    classroom_id: int
    code: str
    address: str
    tls: bool = False
    patience: float = 1.0


class Rehearsal:
    """One rehearsal. `counts` has the number of learners of each temperament."""

    def __init__(
        self,
        target: Target,
        counts: Mapping[str, int],
        seconds: float = REHEARSAL_SECONDS_MAX,
        taken: frozenset[str] = frozenset(),
    ) -> None:
        self.target, self.counts, self.seconds, self.taken = target, dict(counts), seconds, taken
        self.refusals: list[str] = []
        self.loop: asyncio.AbstractEventLoop | None = None
        self.stopped: asyncio.Event | None = None
        self.thread = threading.Thread(target=self._run_loop, name="rehearsal", daemon=True)

    @property
    def count(self) -> int:
        return sum(self.counts.values())

    @property
    def is_running(self) -> bool:
        return self.thread.is_alive()

    def begin(self) -> None:
        """Start the learners in a new thread."""
        self.thread.start()

    def stop(self) -> None:
        """Tell the learners to leave."""
        if self.loop is not None and self.stopped is not None:
            with suppress(RuntimeError):  # it just ended by itself
                self.loop.call_soon_threadsafe(self.stopped.set)

    def end(self) -> None:
        """Stop the learners, and wait until they have left."""
        self.stop()
        if self.thread.is_alive():
            self.thread.join(STOP_TIMEOUT)

    def _run_loop(self) -> None:
        """The target of the thread."""
        asyncio.run(self._run_learners())

    async def _run_learners(self) -> None:
        """Run all learners until the end."""
        self.loop, self.stopped = asyncio.get_running_loop(), asyncio.Event()
        people = [
            (temperament, self.create_person(temperament, number))
            for temperament, count in self.counts.items()
            for number in range(count)
        ]
        interval = min(ARRIVAL_INTERVAL * self.target.patience, ARRIVALS_SECONDS / len(people))
        tasks = [
            asyncio.create_task(self.run_learner(person, temperament, interval * index))
            for index, (temperament, person) in enumerate(people)
        ]
        with suppress(TimeoutError):
            await asyncio.wait_for(self.stopped.wait(), self.seconds)
        for task in tasks:
            task.cancel()
        await asyncio.wait(tasks, timeout=STOP_TIMEOUT)

    def create_person(self, temperament: str, number: int) -> Person:
        """When the names are used up, they come again with a number."""
        suffixes = itertools.chain([""], (f" {again}" for again in itertools.count(2)))
        names = (nickname_of(name + suffix) for suffix in suffixes for name in NAMES[temperament])
        free = (name for name in names if name.casefold() not in self.taken)
        return Person(
            self.target.address,
            next(itertools.islice(free, number, None)),
            next(
                each for each in catalogue.current().lessons if each.form != "tour"
            ),  # until the class has one
            seed=time.monotonic_ns() + number,
            patience=self.target.patience,
            tls=self.target.tls,
        )

    async def run_learner(self, person: Person, temperament: str, wait: float) -> None:
        """Run one learner: join, wait for the lesson of the class, and follow the class from then on."""
        try:
            await asyncio.sleep(wait)
            await person.join(self.target.code)
            await sync_to_async(mark_simulated)(
                classroom_id=self.target.classroom_id, nickname=person.nickname
            )
            await person.open_sockets(await person.browser.get("/lessons/"))
            await person.idle_while(lambda: not person.class_url)
            while True:
                await take_lesson(person, temperament)
        except Failures as error:
            log.warning("a simulated learner left: %s %s", type(error).__name__, error)
            self.refusals.append(f"{person.nickname}: {error}")
        finally:
            await person.close()


async def take_lesson(person: Person, temperament: str) -> None:
    """Work through the lesson of the class and then answer offers, until the class goes to another one."""

    async def learn() -> None:
        if person.slide:
            await follow(person, temperament)
        else:
            await TEMPERAMENTS[temperament](person)
            await finish(person)
        await person.idle_while(lambda: True)

    url = person.class_url
    await person.go_to(catalogue.current().numbered(person.class_lesson) or person.lesson, url)
    learning = asyncio.create_task(learn())
    try:
        while person.class_url == url:
            await asyncio.wait([learning], timeout=FOLLOW_PERIOD)
            if learning.done():
                learning.result()  # it ends only with an error
    finally:
        learning.cancel()
        await asyncio.wait([learning])


def nickname_of(name: str) -> str:
    """The nickname of a simulated learner in the class."""
    return _("%(name)s (simulated)") % {"name": name}


def mark_simulated(*, classroom_id: int, nickname: str) -> None:
    """Mark the member with this nickname as simulated, and put them into the group that is being taught."""
    group = Classroom.objects.filter(pk=classroom_id).values("live_group")
    Membership.objects.filter(classroom=classroom_id, nickname=nickname).update(
        is_rehearsal=True, group=group
    )
    notices.refresh_consoles([classroom_id])


rehearsals: dict[int, Rehearsal] = {}
lock = threading.Lock()


def running(classroom_id: int) -> Rehearsal | None:
    """The running rehearsal of a class in this process, or None."""
    rehearsal = rehearsals.get(classroom_id)
    return rehearsal if rehearsal is not None and rehearsal.is_running else None


def target_of(classroom: Classroom, address: str, *, tls: bool = False, patience: float = 1.0) -> Target:
    return Target(classroom.pk, classroom.join_code, address, tls, patience)


def begin(*, classroom: Classroom, target: Target, counts: Mapping[str, int]) -> Rehearsal:
    """Let simulated learners join the class. Raises Refused."""
    count = sum(counts.values())
    with lock:
        if running(classroom.pk) is not None:
            raise Refused(_("This class already has simulated learners. Remove them first."))
        if not 0 < count <= REHEARSAL_LEARNERS_MAX:
            raise Refused(
                _("A rehearsal can have 1 to %(count)d learners.") % {"count": REHEARSAL_LEARNERS_MAX}
            )
        if not classroom.is_joinable:
            raise Refused(_("The class is closed. Open it first, so that the simulated learners can join."))
        if classroom.requires_sign_in:
            raise Refused(
                _("Simulated learners cannot sign in. Rehearse in a class that does not require it.")
            )
        if classroom.memberships.count() + count > LEARNERS_MAX:
            raise Refused(
                _("The class cannot have that many learners. Remove those of the last rehearsal first.")
            )
        if sum(rehearsal.is_running for rehearsal in rehearsals.values()) >= REHEARSALS_AT_ONCE:
            raise Refused(
                _("This server is already running %(count)d rehearsals, the maximum. Try again later.")
                % {"count": REHEARSALS_AT_ONCE}
            )
        room = REHEARSAL_LEARNERS_MAX - sum(each.count for each in rehearsals.values() if each.is_running)
        if count > room:
            raise Refused(
                _("Other rehearsals leave room for %(count)d simulated learners. Try again later.")
                % {"count": room}
            )
        nicknames = classroom.memberships.values_list("nickname", flat=True)
        taken = frozenset(nickname.casefold() for nickname in nicknames)
        rehearsal = rehearsals[classroom.pk] = Rehearsal(target, counts, taken=taken)
        rehearsal.begin()
    notices.refresh_class(classroom.pk)
    return rehearsal


def end(*, classroom: Classroom) -> None:
    """Stop the rehearsal, if one is running. What the learners did stays until it is removed."""
    rehearsal = rehearsals.pop(classroom.pk, None)
    if rehearsal is not None:
        rehearsal.end()
    notices.refresh_class(classroom.pk)


@receiver(live.class_ended)
def remove(*, classroom: Classroom, **kwargs: object) -> int:
    """Stop the rehearsal and delete every simulated learner of the class. Returns how many."""
    end(classroom=classroom)
    owners = list(classroom.memberships.filter(is_rehearsal=True).values_list("learner_id", flat=True))
    for owner in owners:
        classes.delete_learner(owner=owner)
    notices.refresh_class(classroom.pk)
    return len(owners)
