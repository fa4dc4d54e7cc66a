"""The WebSocket of a sandbox: reads requests, checks rights, and hands them to the host."""

import logging
import time
from collections.abc import Mapping
from contextlib import nullcontext
from typing import Any
from uuid import UUID

from asgiref.sync import sync_to_async
from django.conf import settings
from django.db import DatabaseError
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from k8sarch.cluster import AddMachine, ByInstructor, ClusterSpec, Command
from k8sarch.components import COMPONENTS
from k8sarch.explain.completion import completions, unchanged_files
from k8sarch.explain.manifest_fields import fields_at
from k8sarch.explain.manifest_problems import problems_in
from k8sarch.sandbox.engine.actions import moments as engine_moments
from k8sarch.sandbox.engine.actions import questions, undo
from k8sarch.sandbox.engine.core.cpu_shares import Account
from k8sarch.sandbox.engine.core.frames import branches_of, comparison_of
from k8sarch.sandbox.engine.core.guard import NOT_ANSWERED
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.delivery.connection import Connection
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.host.lifecycle import ServerFull
from k8sarch.sandbox.limits import (
    COMMANDS_A_SECOND,
    COMMANDS_BURST,
    READS_A_SECOND,
    READS_BURST,
    SEEN_A_SECOND,
    SEEN_BURST,
    SOCKETS_A_NETWORK,
    SOCKETS_A_PERSON,
    SOCKETS_A_SANDBOX,
    SOCKETS_OF_VISITORS,
)
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.projection.reading import answer_to
from k8sarch.sandbox.projection.turning_points import Named
from k8sarch.sandbox.requests import (
    Act,
    AddWorker,
    Approach,
    Attend,
    Caused,
    Check,
    Clock,
    Compare,
    Complete,
    ComponentView,
    DropBranch,
    Fields,
    Go,
    Hello,
    KeepMoment,
    Live,
    Other,
    Pace,
    Read,
    Request,
    RequestError,
    RunUntil,
    Seen,
    ShowScene,
    StartOver,
    Step,
    ToBranch,
    Undo,
    Why,
)
from k8sarch.sandbox.storage import moments, store
from k8sarch.sandbox.timeline.branches import FIRST
from k8sarch.sandbox.watchdog import Place, StepFailed
from k8sarch.sandbox.web import open_sockets, protocol
from k8sarch.sandbox.web.base_consumer import PromptConsumer
from k8sarch.sandbox.web.identity import known_owner, owner_of, visitor_network
from k8sarch.sandbox.web.rights import DRIVE, TRAVEL, WATCH, right_to
from k8sarch.site.limits import FULL, TRY_AGAIN, Bucket
from k8sarch.site.proxies import network_in

log = logging.getLogger(__name__)
NOT_OPENED = gettext_noop(
    "This server cannot save anything now, so your cluster cannot start. If this lasts, tell its operator."
)
# The first minute has room for four, and no word that needs an explanation.
HOME_TURNING_POINTS = (
    Named("request_failed", message="A visitor gets no answer: worker-2 is dead."),
    Named(
        "node_unknown", message="No sign of life for {timeout}: now the cluster notices.", wait="to notice"
    ),
    Named("pod_evicted", message="{timeout} later, new pods start elsewhere.", wait="in case it comes back"),
    Named("shop_complete", message="The new pods are ready: the shop is complete.", wait="to start"),
)
LONG_MESSAGE = 32 * 1024  # characters; compressing them takes about a millisecond
GONE = 4404
# the requests of a viewer who only watches
WATCHES = Hello | Seen | Attend | Why | Caused | ComponentView | ShowScene | Read
BEFORE_HELLO = Hello | Seen | Attend | Other  # the requests that need no running cluster
# the requests of a viewer of a copy
TRAVELS = WATCHES | Pace | Go | Step | RunUntil | Approach | Live | ToBranch | Compare
MAY = {WATCH: WATCHES, TRAVEL: TRAVELS}  # the owner may send all requests


def is_seen(text: str | None) -> bool:
    """Whether a message looks like an acknowledgement, which has a limit of its own because it costs next to
    nothing."""
    return text is not None and len(text) < 50 and text.startswith('{"do":"seen"')


def _read(sandbox: Sandbox, request: Read | Complete | Fields | Check) -> dict[str, Any]:
    """Answer a request that only reads. Raises RequestError."""
    match request:
        case Complete(line):
            return {"kind": "completions", "line": line, "words": completions(sandbox.cluster, line)}
        case Fields(text):
            return {"kind": "fields", **fields_at(sandbox.cluster, text)}
        case Check(text):
            return {"kind": "problems", "problems": problems_in(sandbox.cluster, text)}
    return answer_to(sandbox, request)


class SandboxConsumer(PromptConsumer):
    """One page of a sandbox. `right` says whether it may control the sandbox or only watch."""

    channel_layer_alias = ""  # frames are sent directly, so these sockets need no channel layer
    right = WATCH
    is_copy = False  # a helper's copy of somebody's cluster
    is_exercise = False  # it may be the task of an exam
    sandbox_id: UUID | None = None
    more: tuple[str, ...] = ()  # further requests that `act` of a subclass handles
    files: Mapping[str, str] = protocol.NO_FILES  # name -> text of each file that kubectl can read

    async def __call__(self, *asgi: Any) -> None:
        """Serve the page until it closes. It also leaves the sandbox if an error or a time-out of the server
        ends this consumer; `disconnect` is not called then."""
        try:
            await super().__call__(*asgi)
        finally:
            if self.sandbox_id is not None:
                host.leave(self.sandbox_id, self.connection, self.scope.get("shard", ""))

    async def connect(self) -> None:
        self.connection = Connection(self.tell, self._close_for_now)
        await self.accept()
        self.bucket = Bucket(COMMANDS_A_SECOND, COMMANDS_BURST)
        self.readings = Bucket(READS_A_SECOND, READS_BURST)
        self.seen_bucket = Bucket(SEEN_A_SECOND, SEEN_BURST)
        self.joined = False
        try:
            self.connection.network = await sync_to_async(visitor_network)(
                self.scope["user"], self.scope["session"], network_in(self.scope)
            )
            if not self._has_room_for_visitor():
                message = _("Too many visitors have a cluster open. Try again later, or join a class.")
                await self.refuse(message, FULL)
                return
            self.sandbox_id, self.right = await self.sandbox_and_right()
        except RequestError as error:
            await self.refuse(str(error), GONE)
            return
        except DatabaseError:  # the disk may be full: the page shows the reason and tries again
            log.exception("a cluster was not opened")
            await self.refuse(_(NOT_OPENED), TRY_AGAIN)
            return
        mine = open_sockets.clusters_name(self.scope["session"])
        if open_sockets.count(mine) >= SOCKETS_A_PERSON:
            self.sandbox_id = None
            message = _(
                "You have clusters open on {count} pages, the maximum. Close one and reload this page."
            )
            await self.refuse(message.format(count=SOCKETS_A_PERSON), FULL)
            return
        open_sockets.register(self.scope, mine)
        if len(host.connections.of(self.sandbox_id)) >= SOCKETS_A_SANDBOX:
            await self.refuse(
                _("{count} people are already watching this sandbox, the maximum. Try again later.").format(
                    count=SOCKETS_A_SANDBOX
                ),
                FULL,
            )

    def _has_room_for_visitor(self) -> bool:
        """Count the socket if it belongs to a visitor who is in no class. Returns False if there are too many
        of these."""
        network = self.connection.network
        if not network:
            return True
        everybody, neighbours = open_sockets.visitors_name(), open_sockets.visitors_name(network)
        if (
            open_sockets.count(everybody) >= SOCKETS_OF_VISITORS
            or open_sockets.count(neighbours) >= SOCKETS_A_NETWORK
        ):
            return False
        open_sockets.register(self.scope, everybody)
        open_sockets.register(self.scope, neighbours)
        return True

    async def sandbox_and_right(self) -> tuple[UUID, str]:
        """Return the sandbox of this socket, and what its viewer may do. Raises RequestError."""
        sandbox_id, browser = (
            self.scope["url_route"]["kwargs"]["sandbox_id"],
            known_owner(self.scope["session"]),
        )
        owner = await sync_to_async(store.owner_of)(sandbox_id)
        # registered before the check, so that losing the right at any time closes the socket
        if owner != browser:
            open_sockets.register(self.scope, open_sockets.watching_name(owner))
        right = await sync_to_async(right_to)(sandbox_id, browser, self.scope["user"])
        if right is None:
            raise RequestError(_("This sandbox does not exist, or you do not have access to it."))
        kind = await sync_to_async(store.kind_of)(sandbox_id)
        self.is_copy, self.is_exercise = kind == SandboxRecord.HELP, kind == SandboxRecord.EXERCISE
        return sandbox_id, right

    def _signed(self, command: Command) -> Command:
        """Return the command for the tape. In a copy it is marked as an instructor's, so that the learner who
        gets the fork sees who gave it."""
        return ByInstructor(command) if self.is_copy else command

    async def refuse(self, message: str, code: int) -> None:
        """Send the reason, and close the socket. Unless `code` is TRY_AGAIN, the page does not reconnect."""
        await self.send(text_data=protocol.refused(message))
        await self.close(code=code)

    async def receive(self, text_data: str | None = None, bytes_data: bytes | None = None) -> None:
        if self.sandbox_id is None:
            return
        try:
            bucket = self.seen_bucket if is_seen(text_data) else self.bucket
            if not bucket.takes(time.monotonic()):
                raise RequestError(
                    _(
                        "More than {commands_a_second} messages a second. This one was "
                        "dropped; wait a moment."
                    ).format(commands_a_second=COMMANDS_A_SECOND)
                )
            with self.connection.answering():
                request = self._parse(text_data, bytes_data) if is_seen(text_data) else None
                if not isinstance(request, Seen):
                    await host.worker.cpu.turn(self._account)
                    place = Place(self.sandbox_id, FIRST, 0, 0)  # no command is to blame
                    request = host.worker.step(
                        self._account, place, self._parse, text_data, bytes_data, charged_from=0.0
                    )
                await self.carry_out(request)
        except StepFailed:
            await self.send(text_data=protocol.refused(_(NOT_ANSWERED), text_data))
        except RequestError as error:
            await self.send(text_data=protocol.refused(str(error), text_data))
        except DatabaseError as error:
            log.warning("a request to sandbox %s failed: %s", self.sandbox_id, error)
            if self.connection.shown is None:  # without a projection the page can only reconnect
                await self.refuse(_(NOT_OPENED), TRY_AGAIN)
            else:  # it could not connect again while the database is down
                message = _("The server could not save that. Try again in a moment.")
                await self.send(text_data=protocol.refused(message, text_data))

    @property
    def _account(self) -> Account:
        """Who pays for the computing time of this page."""
        assert self.sandbox_id is not None, "nothing is computed for a socket without a sandbox"
        return self.connection.network or self.sandbox_id

    def _parse(self, text_data: str | None, bytes_data: bytes | None) -> Request:
        """Return the request in a message. Raises RequestError."""
        content = protocol.content_of(text_data, bytes_data)
        has_manifest = content["do"] == "apply" or "\n" in str(content.get("line"))
        if has_manifest and not self.readings.takes(time.monotonic()):
            raise RequestError(_("These are more manifests than the server can read. Wait a moment."))
        files = self.files
        sandbox = host.worker.sandboxes.get(self.sandbox_id) if self.sandbox_id else None
        if sandbox is not None and content["do"] == "kubectl":  # a lesson's file must not undo an edit
            files = unchanged_files(sandbox.cluster, files)
        return protocol.request_from(content, files)

    async def carry_out(self, request: Request) -> None:
        """Carry out a request within the viewer's rights. Raises RequestError."""
        assert self.sandbox_id is not None, "nothing is asked of a socket without a sandbox"
        if self.right != DRIVE and not isinstance(request, MAY[self.right]):
            if self.right == TRAVEL:
                raise RequestError(_("This copy is read-only. Work in a fork to change it."))
            raise RequestError(_("You are watching this sandbox; only its learner can change it."))
        # only hello asks for a place on the server
        if not self.joined and not isinstance(request, BEFORE_HELLO):
            raise RequestError(_("Send hello first: it asks for the projection of the cluster."))
        if isinstance(request, Clock) and (await host.open(self.sandbox_id)).playback.is_held:
            raise RequestError(_("Your instructor controls the clock."))
        if self.is_exercise and not isinstance(request, WATCHES | Complete | Fields | Check):
            await self._check_exam(self.sandbox_id, request)
        match request:
            case Hello():
                await self._greet(request)
            case Seen(number):
                if self.connection.acknowledge(number):
                    await self._show_afresh()
            case Attend(level):
                await host.attend(self.sandbox_id, self.connection, level)
            case Act(command, request_id):
                await host.act(self.sandbox_id, self._signed(command), request_id)
            case AddWorker(zone):
                name = await host.new_worker_name(self.sandbox_id)
                await host.act(self.sandbox_id, self._signed(AddMachine(name, zone)))
            case Pace(speed, paused):
                await host.pace(self.sandbox_id, speed, is_paused=paused)
            case Go() | Step() | RunUntil() | Approach() | Live() | ToBranch() | DropBranch() | Compare():
                await host.travel(self.sandbox_id, request)
            case Undo(at):
                await undo.undo_own(host, self.sandbox_id, at)
            case Why(of):
                causes = await questions.because(host, self.sandbox_id, of)
                await self.send(text_data=protocol.encoded(causes))
            case Caused(of):
                effects = await questions.caused(host, self.sandbox_id, of)
                await self.send(text_data=protocol.encoded(effects))
            case ComponentView():
                await questions.open_component_view(host, self.sandbox_id, self.connection, request)
            case ShowScene():
                await questions.open_scene(host, self.sandbox_id, self.connection, request)
            case KeepMoment():
                await self._keep_moment(request)
            case Read() | Complete() | Fields() | Check():
                if not self.readings.takes(time.monotonic()):
                    raise RequestError(_("This page asks faster than the server can answer. Wait a moment."))
                sandbox = await host.open(self.sandbox_id)
                await self.send(
                    text_data=protocol.encoded(host.worker.explain(sandbox, _read, sandbox, request))
                )
            case StartOver():
                await host.start_over(self.sandbox_id)
            case Other(do, content) if do in self.more:
                await self.act(do, content)
            case Other(do):
                raise RequestError(_("This page cannot {do}. Nothing was changed.").format(do=repr(do)))

    @staticmethod
    async def _check_exam(sandbox_id: UUID, request: Request) -> None:
        """Raise RequestError after the end of an exam, and for a command that would fail its task unseen."""
        if refusal := await sync_to_async(store.command_refusal)(sandbox_id):
            raise RequestError(refusal)
        if isinstance(request, Act | AddWorker):
            sandbox = await host.open(sandbox_id)
            await sandbox.wait_for_arrival()
            is_early = sandbox.now < sandbox.tape.spec.arrival
            if is_early and await sync_to_async(store.export_refusal)(sandbox_id):
                raise RequestError(_("This is before the task began. Return to the present first."))

    async def _keep_moment(self, request: KeepMoment) -> None:
        """Save the instant that is shown as a moment, and send its link. Raises RequestError."""
        assert self.sandbox_id is not None, "no moment is kept without a sandbox"
        owner = known_owner(self.scope["session"]) or ""
        try:
            moment = await engine_moments.keep(
                host,
                self.sandbox_id,
                owner,
                request.of,
                self.connection.network,
                scene=request.scene,
                picture=request.picture,
            )
        except moments.NoMoment as error:
            raise RequestError(str(error)) from error
        url = f"/moments/{moments.token_of(moment)}/"
        answer = {
            "kind": "moment",
            "url": url,
            "embed": f"{url}embed/",
            "tape": f"{url}tape/",
            "at": moment.at,
        }
        await self.send(text_data=protocol.encoded(answer))

    async def _greet(self, hello: Hello) -> None:
        """Send the whole projection, or what a page that reconnects has missed. On a full server the page
        waits for a place."""
        assert self.sandbox_id is not None, "nobody is greeted without a sandbox"
        since = hello.since
        try:
            sandbox = await host.join(self.sandbox_id, self.connection, since)
        except ServerFull as error:
            if not await host.wait_for_place(self.sandbox_id, self.connection, self._tell_place):
                await self.refuse(str(error), TRY_AGAIN)
            return
        except RequestError as error:  # without a projection the page can only reconnect
            await self.refuse(str(error), TRY_AGAIN)
            return
        self.joined = True
        await self.before_projection(sandbox)
        if self.is_exercise and await sync_to_async(store.command_refusal)(self.sandbox_id):
            sandbox.playback.pause(sandbox.now)
        if self.connection not in host.connections.of(self.sandbox_id):  # handed over or deleted meanwhile
            return
        gap = (
            None
            if since is None or hello.stream is None
            else host.connections.gap(self.sandbox_id, since, hello.stream)
        )
        if gap is None:
            await self.show(sandbox, since)
        else:
            self.connection.shown = gap["number"]
            resumed = {"changes": gap["number"] - gap["after"], "from": since}
            await self.send(text_data=protocol.encoded({**gap, "resumed": resumed}))
        streams = host.connections.streams[self.sandbox_id]
        self.connection.printed = streams.printed_last
        for notice in streams.printed_since(hello.printed):
            await self.send(text_data=protocol.encoded(notice))
        await self._show_branches(sandbox)

    async def _tell_place(self, place: int) -> None:
        """Send the page's place in the queue of a full server; 0 asks it to say hello again."""
        await self.send(text_data=protocol.encoded({"kind": "queue", "place": place}))

    async def _show_branches(self, sandbox: Sandbox) -> None:
        """Send the branches, and the compared one."""
        await self.send(text_data=protocol.encoded(host.worker.answer(sandbox, branches_of, sandbox)))
        compared = sandbox.timeline.comparison
        if compared is None or compared.is_sent:
            await self.send(text_data=protocol.encoded(comparison_of(sandbox)))

    async def show(self, sandbox: Sandbox, since: int | None = None) -> None:
        """Send the whole projection."""
        projection: dict[str, Any] = host.worker.projection(sandbox)
        count = sandbox.cluster.world.journal.count
        self.connection.shown = count
        resumed = None if since is None or since > count else {"changes": count - since, "from": since}
        more = {"rights": self.right, "resumed": resumed, "sandbox": str(self.sandbox_id)}
        more["server"] = settings.PROCESS_NAME if settings.IS_SHARDED else ""
        streams = host.connections.streams[sandbox.id]
        place = {"stream": streams.id, "print": streams.printed_last}
        await self.send(text_data=protocol.encoded({**projection, **more, **place}))

    async def _show_afresh(self) -> None:
        """Send the current projection to a page that was behind and has caught up."""
        assert self.sandbox_id is not None, "nobody is behind without a sandbox"
        await host.worker.cpu.turn(self._account)
        sandbox = await host.open(self.sandbox_id)
        await self.show(sandbox, self.connection.shown)
        await self._show_branches(sandbox)
        for notice in host.connections.streams[sandbox.id].printed_since(self.connection.printed):
            await self.send(text_data=protocol.encoded(notice))

    async def before_projection(self, sandbox: Sandbox) -> None:
        """Hook for subclasses: the sandbox is in memory, and its projection is about to be sent."""

    async def act(self, do: str, content: dict[str, Any]) -> None:
        """Hook for subclasses: handle a request that is listed in `more`."""

    async def tell(self, text: str) -> None:
        """Send a text of the sandbox's connections."""
        await self.send(text_data=text)

    async def send(
        self, text_data: str | None = None, bytes_data: bytes | None = None, close: int | bool = False
    ) -> None:
        """Send a text and count it as unacknowledged. A page that is behind gets nothing."""
        if self.connection.is_behind or text_data is None:
            return
        self.connection.count_sent(len(text_data), time.monotonic())
        is_long = len(text_data) > LONG_MESSAGE and self.sandbox_id is not None
        with host.worker.cpu.charging(self._account) if is_long else nullcontext():  # Daphne does not wait
            await super().send(text_data=text_data, close=close)

    async def _close_for_now(self, code: int) -> None:
        """Close the socket; the page reconnects."""
        await self.close(code=code)


class HomeConsumer(SandboxConsumer):
    """The cluster on the home page. Each browser has its own, created at the first visit."""

    def page_name(self) -> str:
        """Distinguishes this cluster from the visitor's clusters on other pages."""
        return ""

    async def sandbox_and_right(self) -> tuple[UUID, str]:
        session, name = self.scope["session"], self.page_name()
        owner = owner_of(session)
        if session.modified:
            await sync_to_async(session.save)()
        record = await sync_to_async(store.get_or_create)(
            owner=owner, kind=SandboxRecord.HOME, lesson=name, name="Shop", spec=ClusterSpec(seed=7)
        )
        return record.id, DRIVE

    async def before_projection(self, sandbox: Sandbox) -> None:
        sandbox.turning_points = HOME_TURNING_POINTS


class ComponentConsumer(HomeConsumer):
    """The cluster on the reference page of a component. It has the usual turning points."""

    def page_name(self) -> str:
        name: str = self.scope["url_route"]["kwargs"]["component"]
        if name not in COMPONENTS:
            raise RequestError(_("There is no such component."))
        return name

    async def before_projection(self, sandbox: Sandbox) -> None:
        pass
