"""The WebSocket of the console: learners' tiles in order of urgency, and the parts of the page that change.

A tile is sent when it changed. `#wall-order` lists the order of the tiles, which the page applies. A page
that does not acknowledge messages gets nothing until it does, and then only the current state.

The page sends JSON: {"seen": 1} after each message, and {"learner": ID} to select a learner ("" for nobody).
"""

import asyncio
import json
from urllib.parse import parse_qs

from django.conf import settings
from django.template.loader import render_to_string

from courses.classroom.console.forms import ConsoleForm
from courses.classroom.console.parts import PARTS, render_part
from courses.classroom.consumers import LiveClassConsumer
from courses.classroom.wall.tiles import Tile, Wall, wall_of
from courses.limits import WALL_ACKNOWLEDGE_SECONDS, WALL_MESSAGE_CHARACTERS_MAX
from courses.models import Classroom
from k8sarch.sharding.process import process
from k8sarch.site.limits import TRY_AGAIN

# Messages that a console may leave unacknowledged. Then the server waits, and sends only the current state
# afterwards. A slow browser therefore uses no extra memory and delays nobody.
WALL_UNACKNOWLEDGED_MAX = 4


class ConsoleConsumer(LiveClassConsumer):
    async def connect(self) -> None:
        self.sent_tiles: dict[str, tuple[Tile, bool]] | None = None
        self.sent_order: list[str] = []
        self.unacknowledged = 0
        self.acknowledged = asyncio.Event()
        self.learner_id = ""
        self.select_learner(
            parse_qs(self.scope["query_string"].decode(errors="replace")).get("learner", [""])[0]
        )
        await super().connect()
        if self.updates is not None and process.id is not None:  # another process may have rendered the page
            context = {"served_by": settings.PROCESS_NAME, "id": "served-by", "oob": True}
            await self.send(text_data=render_to_string("_served_by.html", context))

    async def receive(self, text_data: str | None = None, bytes_data: bytes | None = None) -> None:
        """Handle an acknowledgement or the selection of a learner. Ignore anything else."""
        if text_data is None or len(text_data) > WALL_MESSAGE_CHARACTERS_MAX:
            return
        try:
            content = json.loads(text_data)
        except ValueError:
            return
        if not isinstance(content, dict):
            return
        if content.get("seen") == 1:
            self.unacknowledged = max(0, self.unacknowledged - 1)
            self.acknowledged.set()
        elif "learner" in content:
            self.select_learner(content["learner"])
            self.notified.set()

    def select_learner(self, learner_id: object) -> None:
        """Select a learner."""
        form = ConsoleForm({"learner": learner_id if isinstance(learner_id, str) else ""})
        self.learner_id = form.cleaned_data["learner"] if form.is_valid() else ""

    async def ready(self) -> bool:
        """Wait until the page has acknowledged enough messages. After too long, close the socket; the page
        reconnects.
        """
        while self.unacknowledged >= WALL_UNACKNOWLEDGED_MAX:
            self.acknowledged.clear()
            try:
                await asyncio.wait_for(self.acknowledged.wait(), WALL_ACKNOWLEDGE_SECONDS)
            except TimeoutError:
                await self.close(code=TRY_AGAIN)
                return False
        return True

    async def send(
        self, text_data: str | None = None, bytes_data: bytes | None = None, close: int | bool = False
    ) -> None:
        self.unacknowledged += 1
        await super().send(text_data=text_data, bytes_data=bytes_data, close=close)

    def render_parts(self, classroom: Classroom) -> dict[str, str]:
        return {name: render_part(name, classroom, self.learner_id, self.csrf_token) for name in PARTS}

    def changed_html(self, classroom: Classroom) -> str:
        tiles = self.tiles(classroom, wall_of(classroom), self.learner_id)
        return "".join([super().changed_html(classroom), *tiles])

    def tiles(self, classroom: Classroom, wall: Wall, chosen_id: str) -> list[str]:
        """First the whole wall, later the tiles that changed, appeared or disappeared, and their order if it
        changed.
        """
        before = self.sent_tiles
        self.sent_tiles = {tile.key: (tile, tile.row.learner_id == chosen_id) for tile in wall.tiles}
        previous_order, self.sent_order = self.sent_order, list(self.sent_tiles)
        if before is None and not wall.tiles:
            self.sent_tiles = None  # the page may have no wall
            return []
        if before is None:
            return [render_live_part("wall", wall=wall, classroom=classroom, chosen_id=chosen_id)]
        updates = []
        for key, state in self.sent_tiles.items():
            if before.get(key) != state:
                context = {"tile": state[0], "classroom": classroom, "chosen_id": chosen_id}
                html = render_live_part("tile", **context, is_new=key not in before)
                updates.append(html if key in before else f'<div hx-swap-oob="beforeend:#wall">{html}</div>')
        updates += [
            f'<div id="{key}" hx-swap-oob="delete"></div>' for key in before if key not in self.sent_tiles
        ]
        if previous_order != self.sent_order:
            updates.append(f'<p id="wall-order" hidden hx-swap-oob="true">{" ".join(self.sent_order)}</p>')
        return updates

    @property
    def csrf_token(self) -> str:
        """The token for forms in these parts, from the browser's own cookie."""
        return self.scope.get("cookies", {}).get(settings.CSRF_COOKIE_NAME, "")


def render_live_part(name: str, **context: object) -> str:
    """Render a part that htmx replaces by its id."""
    return render_to_string(f"courses/console/_{name}.html", {**context, "oob": True})
