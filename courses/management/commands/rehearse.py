"""`manage.py rehearse CODE`: let simulated learners join a class of the site that runs on this machine.

They stay until the time is over or Ctrl-C. The console of the class removes them.
"""

import asyncio
from typing import Any
from urllib.parse import urlsplit

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError, CommandParser

from courses.errors import Refused
from courses.identity.codes import normalize_code
from courses.limits import REHEARSAL_LEARNERS_MAX, REHEARSAL_SECONDS_MAX
from courses.models import Classroom
from courses.rehearsal import rehearsals
from courses.rehearsal.browser import Browser
from courses.rehearsal.person import Failures
from courses.rehearsal.temperaments import TEMPERAMENTS
from k8sarch.paths import PROGRAM


class Command(BaseCommand):
    help = "Let simulated learners join a class, so that you can try it out alone."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("code", help="the join code of the class")
        for name in TEMPERAMENTS:
            parser.add_argument(f"--{name}", type=int, default=0, help=f"number of {name} learners")
        parser.add_argument("--address", help="where the site listens, if it does not use this data folder")
        parser.add_argument(
            "--minutes", type=float, default=REHEARSAL_SECONDS_MAX / 60, help="how long they stay at most"
        )
        parser.add_argument("--patience", type=float, default=1.0, help="multiplies their thinking time")

    def handle(self, *args: Any, **options: Any) -> None:
        url = asyncio.run(find_running_site(options["address"]))
        classroom = Classroom.objects.filter(join_code=normalize_code(options["code"])).first()
        if classroom is None:
            raise CommandError("No class has this code.")
        counts = {name: max(0, options[name]) for name in TEMPERAMENTS}
        if not any(counts.values()):
            counts = dict.fromkeys(TEMPERAMENTS, 2)
        if sum(counts.values()) > REHEARSAL_LEARNERS_MAX:
            raise CommandError(f"A rehearsal can have at most {REHEARSAL_LEARNERS_MAX} learners.")
        target = rehearsals.target_of(classroom, url, tls=settings.IS_TLS, patience=options["patience"])
        try:
            rehearsal = rehearsals.begin(classroom=classroom, target=target, counts=counts)
        except Refused as error:
            raise CommandError(str(error)) from error
        self.stdout.write(f"{rehearsal.count} simulated learners are joining {classroom}. Ctrl-C stops them.")
        try:
            rehearsal.thread.join(options["minutes"] * 60)
        except KeyboardInterrupt:
            self.stdout.write("The rehearsal was stopped.")
        rehearsals.end(classroom=classroom)
        for refusal in rehearsal.refusals:
            self.stderr.write(refusal)


async def find_running_site(url: str | None) -> str:
    """The URL of the running site. Raises CommandError if it does not respond."""
    if url is None and settings.ADDRESS_FILE.exists():
        url = settings.ADDRESS_FILE.read_text()
    if url is None:
        raise CommandError(f"No server uses {settings.DATA_DIR}. Start it first: {PROGRAM} up")
    if not urlsplit(url).hostname:
        raise CommandError(f"{url} is not an address such as http://127.0.0.1:8000")
    browser = Browser(url)
    try:
        await browser.get("/healthz")
    except (*Failures, ValueError) as error:
        raise CommandError(f"No site answers at {url}. Start it first: {PROGRAM} up") from error
    finally:
        await browser.close()
    return url
