"""The WebSocket of a sandbox: reads requests, checks rights, and hands them to the host."""

import logging
import time
from collections.abc import Callable, Mapping
from contextlib import nullcontext
from types import MappingProxyType
from typing import Any, TypeVar
from uuid import UUID

from asgiref.sync import sync_to_async
from django.conf import settings
from django.db import DatabaseError
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from k8sarch.cluster import AddMachine, Command
from k8sarch.components import COMPONENTS
from k8sarch.explain.completion import completions, unchanged_files
from k8sarch.explain.manifest_fields import suggest_fields
from k8sarch.explain.manifest_problems import find_problems
from k8sarch.sandbox.engine.actions import moments as engine_moments
from k8sarch.sandbox.engine.actions import questions, reads, undo
from k8sarch.sandbox.engine.core.cpu_shares import Account, choose_account
from k8sarch.sandbox.engine.core.frames import describe_branches, describe_comparison
from k8sarch.sandbox.engine.core.guard import NOT_ANSWERED
from k8sarch.sandbox.engine.core.sandbox import Sandbox
from k8sarch.sandbox.engine.delivery.connection import Connection
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.host.lifecycle import ServerFull
from k8sarch.sandbox.engine.jobs.pool import ServerBusy
from k8sarch.sandbox.limits import (
    ACKS_BURST,
    ACKS_PER_SECOND,
    COMMANDS_BURST,
    COMMANDS_PER_SECOND,
    READS_BURST,
    READS_PER_SECOND,
    SOCKETS_PER_PERSON,
    SOCKETS_PER_SANDBOX,
)
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.projection.endings.stories import SANDBOX_STOPS
from k8sarch.sandbox.projection.reading import answer_read
from k8sarch.sandbox.projection.turning_points import Named
from k8sarch.sandbox.protocol import requests
from k8sarch.sandbox.protocol.commands import build_command
from k8sarch.sandbox.protocol.messages import ErrorMessage, Resumed, ServerMessage, encode
from k8sarch.sandbox.protocol.parsing import (
    describe_unknown_request,
    find_request_id,
    is_acknowledgement,
    parse_request,
)
from k8sarch.sandbox.protocol.requests import LimitReached, Request, RequestError, Right
from k8sarch.sandbox.storage import moments, store
from k8sarch.sandbox.timeline.branches import FIRST
from k8sarch.sandbox.watchdog import Place, StepFailed
from k8sarch.sandbox.web import open_sockets
from k8sarch.sandbox.web.base_consumer import PromptConsumer
from k8sarch.sandbox.web.forms import DEFAULT_NAME, DEFAULT_SPEC
from k8sarch.sandbox.web.identity import known_owner, owner_of
from k8sarch.sandbox.web.preview_picture import is_preview
from k8sarch.sandbox.web.rights import DRIVE, TRAVEL, WATCH, find_device_refusal, right_to
from k8sarch.site.admission import Overloaded
from k8sarch.site.devices import Device
from k8sarch.site.limits import FULL, TRY_AGAIN, Bucket

log = logging.getLogger(__name__)

REQUEST_COST = 0.002  # seconds that each request of a page is charged for its queries and its reply

Result = TypeVar("Result")

GONE = 4404  # the close code for a sandbox that does not exist, or that the viewer may not see
LONG_MESSAGE = 32 * 1024  # characters; compressing them takes about a millisecond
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


class SandboxConsumer(PromptConsumer):
    """The socket of one page that shows a sandbox.

    A message passes `receive` (rate, parsing, errors), `carry_out` (rights) and `handle`. Subclasses choose
    their sandbox in `resolve_sandbox`.
    """

    channel_layer_alias = ""  # frames are sent directly, so these sockets need no channel layer
    sandbox_id: UUID  # set if `has_sandbox`
    has_sandbox = False
    has_joined = False  # `hello` has opened the sandbox
    right = WATCH
    is_exercise = False  # it may be the task of an exam
    has_endings = False  # it belongs to no lesson and no task
    viewers_max = SOCKETS_PER_SANDBOX
    files: Mapping[str, str] = MappingProxyType({})  # the text of each file that kubectl can read, by name

    # Connecting

    async def __call__(self, *asgi: Any) -> None:
        """Serve the page until it closes, and then leave the sandbox. `disconnect` cannot do that: it is not
        called if an error or a time-out ends this consumer."""
        try:
            await super().__call__(*asgi)
        finally:
            if self.has_sandbox:
                host.leave(self.sandbox_id, self.connection, self.scope.get("shard", ""))

    async def connect(self) -> None:
        """Accept the socket, so that the page can be told the reason if it is refused."""
        self.connection = Connection(self.deliver, self.close)
        await self.accept()
        self.request_bucket = Bucket(COMMANDS_PER_SECOND, COMMANDS_BURST)
        self.read_bucket = Bucket(READS_PER_SECOND, READS_BURST)
        self.acknowledgement_bucket = Bucket(ACKS_PER_SECOND, ACKS_BURST)
        try:
            self.sandbox_id, self.right = await self.resolve_sandbox()
            self._count_personal_socket()
            # The socket is registered by now, so a change of device after this check closes it.
            if self.is_exercise and (refusal := await sync_to_async(self._find_device_refusal)()):
                raise RequestError(refusal)
            self.has_sandbox = True
            self._check_viewer_count()
        except LimitReached as error:
            await self.refuse(str(error), FULL)
        except ServerBusy as error:
            await self.refuse(str(error), TRY_AGAIN)
        except RequestError as error:
            await self.refuse(str(error), GONE)
        except DatabaseError:  # the disk may be full: the page shows the reason and tries again
            log.exception("a cluster was not opened")
            await self.refuse(_(NOT_OPENED), TRY_AGAIN)

    async def resolve_sandbox(self) -> tuple[UUID, Right]:
        """Return the sandbox of this socket, and what its viewer may do. Raises RequestError."""
        sandbox_id = self.scope["url_route"]["kwargs"]["sandbox_id"]
        viewer = known_owner(self.scope["session"])
        owner = await sync_to_async(store.load_owner)(sandbox_id)
        # registered before the check, so that losing the right at any time closes the socket
        if owner != viewer:
            open_sockets.register(self.scope, open_sockets.watching_name(owner))
        right = await sync_to_async(right_to)(sandbox_id, viewer, self.scope["user"])
        if right is None:
            raise RequestError(_("This sandbox does not exist, or you do not have access to it."))
        kind = await sync_to_async(store.load_kind)(sandbox_id)
        self.is_exercise = kind == SandboxRecord.EXERCISE
        self.has_endings = kind in SandboxRecord.FREE
        return sandbox_id, right

    def _count_personal_socket(self) -> None:
        """Count the socket among those of its browser session. Raises LimitReached."""
        group = open_sockets.clusters_name(self.scope["session"])
        if open_sockets.count(group) >= SOCKETS_PER_PERSON:
            message = _(
                "You have clusters open on {count} pages, the maximum. Close one and reload this page."
            )
            raise LimitReached(message.format(count=SOCKETS_PER_PERSON))
        open_sockets.register(self.scope, group)

    def _find_device_refusal(self) -> str:
        viewer = known_owner(self.scope["session"])
        return find_device_refusal(self.sandbox_id, viewer, Device.from_scope(self.scope))

    def _check_viewer_count(self) -> None:
        if len(host.connections.get_viewers(self.sandbox_id)) >= self.viewers_max:
            message = _("{count} people are already watching this sandbox, the maximum. Try again later.")
            raise LimitReached(message.format(count=self.viewers_max))

    # Receiving

    async def receive(self, text_data: str | None = None, bytes_data: bytes | None = None) -> None:
        """Carry out the request in a message, or tell the page why not."""
        if not self.has_sandbox:
            return
        request_id = find_request_id(text_data)
        try:
            self._check_rate(text_data)
            with self.connection.answering():
                request = await self._parse(text_data)
                request_id = request.id
                await self.carry_out(request)
                await self._confirm(request)
        except StepFailed:
            await self._send_error(_(NOT_ANSWERED), request_id)
        except RequestError as error:
            await self._send_error(str(error), request_id)
        except DatabaseError as error:
            log.warning("a request to sandbox %s failed: %s", self.sandbox_id, error)
            if self.connection.shown is None:  # without a projection the page can only reconnect
                await self.refuse(_(NOT_OPENED), TRY_AGAIN)
            else:  # it could not connect again while the database is down
                await self._send_error(
                    _("The server could not save that. Try again in a moment."), request_id
                )

    async def _confirm(self, request: Request) -> None:
        """Answer a request that was carried out, if the page waits for that."""
        if not request.id or isinstance(request, requests.LineRequest):
            return
        if isinstance(request, requests.TravelRequest | requests.Undo):
            await host.publisher.confirm_after_arrival(self.sandbox_id, self.connection, request.id)
        else:
            await self.send_message({"kind": "done", "id": request.id})

    def _check_rate(self, text: str | None) -> None:
        """Raise RequestError if the page sends too fast. Acknowledgements are cheap, and counted apart."""
        bucket = self.acknowledgement_bucket if is_acknowledgement(text) else self.request_bucket
        if not bucket.takes(time.monotonic()):
            message = _("More than {count} messages a second. This one was dropped; wait a moment.")
            raise RequestError(message.format(count=COMMANDS_PER_SECOND))

    def _has_read_left(self) -> bool:
        """Count a request that is costly to answer. Returns False if the page has sent too many."""
        return self.read_bucket.takes(time.monotonic())

    async def _parse(self, text: str | None) -> Request:
        """Return the request in a message. All but acknowledgements wait until the account has CPU time."""
        if is_acknowledgement(text):
            request = parse_request(text)
            if isinstance(request, requests.Seen):  # a repeated key `do` can make it anything else
                return request
        await host.worker.cpu.turn(self._account)
        host.worker.cpu.charge(self._account, REQUEST_COST)
        return self._run_step(parse_request, text)

    def _run_step(self, function: Callable[..., Result], *arguments: Any) -> Result:
        """Call a function that reads the page's input, at the cost of its account. Raises StepFailed."""
        place = Place(self.sandbox_id, FIRST, commands=0, at=0)  # no command is to blame
        return host.worker.run_step(self._account, place, function, *arguments, charged_from=0.0)

    @property
    def _account(self) -> Account:
        """Who pays for the computing time of this page."""
        return choose_account(self.connection.client, self.sandbox_id)

    async def carry_out(self, request: Request) -> None:
        """Handle a request if the viewer may send it now. Raises RequestError."""
        if not request.is_allowed(self.right):
            if self.right == TRAVEL:
                raise RequestError(_("This cluster is read-only. You can only move in time."))
            raise RequestError(_("You are watching this sandbox; only its learner can change it."))
        if request.needs_hello and not self.has_joined:
            raise RequestError(_("Send hello first: it asks for the projection of the cluster."))
        only_reads = request.right == WATCH or isinstance(request, requests.ReadRequest)
        if self.is_exercise and not only_reads:
            await self._check_exam(request)
        await self.handle(request)

    async def _check_exam(self, request: Request) -> None:
        """Raise RequestError after the end of an exam, on another device, and for a command that would fail
        its task unseen."""

        def find_refusal() -> str:
            return store.find_command_refusal(self.sandbox_id) or self._find_device_refusal()

        if refusal := await sync_to_async(find_refusal)():
            raise RequestError(refusal)
        if isinstance(request, requests.CommandRequest | requests.AddWorker):
            sandbox = await host.open(self.sandbox_id)
            await sandbox.wait_for_arrival()
            is_before_task = sandbox.now < sandbox.tape.spec.arrival
            if is_before_task and await sync_to_async(store.find_export_refusal)(self.sandbox_id):
                raise RequestError(_("This is before the task began. Return to the present first."))

    async def _check_visitors(self, service: str) -> None:
        """Raise RequestError unless visitors can be sent to that Service. Tasks are judged by what their
        visitors get."""
        kind = await sync_to_async(store.load_kind)(self.sandbox_id)
        if kind not in (SandboxRecord.OWN, SandboxRecord.HOME):
            raise RequestError(_("You can send the visitors to another Service only in your own sandbox."))
        sandbox = await host.open(self.sandbox_id)
        if sandbox.shown.tables["services"].get(service, {}).get("cluster_ip") in (None, "", "None"):
            raise RequestError(_("There is no Service {name} with a cluster IP.").format(name=service))

    async def handle(self, request: Request) -> None:
        """Do what a permitted request asks for. Raises RequestError."""
        match request:
            case requests.Hello():
                await self._greet(request)
            case requests.Seen(number):
                has_caught_up = self.connection.acknowledge(number)
                if has_caught_up:
                    await self._resynchronize()
            case requests.Attend(level):
                await host.set_detail_level(self.sandbox_id, self.connection, level)
            case requests.LineRequest():
                await self.execute(self._build_command(request), request.id, request.approach)
            case requests.SendVisitors(service):
                await self._check_visitors(service)
                await self.execute(self._build_command(request), approach=request.approach)
            case requests.CommandRequest():
                await self.execute(self._build_command(request), approach=request.approach)
            case requests.AddWorker(zone):
                name = await host.choose_worker_name(self.sandbox_id)
                await self.execute(AddMachine(name, zone))
            case requests.StartOver():
                await host.start_over(self.sandbox_id)
            case requests.PlaybackRequest():
                await host.change_playback(self.sandbox_id, request)
            case requests.TravelRequest():
                await host.travel(self.sandbox_id, request)
            case requests.Undo(at):
                await undo.undo_own(host, self.sandbox_id, at)
            case requests.Why(of):
                await self.send_message(await questions.answer_because(host, self.sandbox_id, of))
            case requests.Caused(of):
                await self.send_message(await questions.answer_caused(host, self.sandbox_id, of))
            case requests.ShowScene():
                await questions.open_scene(host, self.sandbox_id, self.connection, request)
            case requests.ComponentView():
                await questions.open_component_view(host, self.sandbox_id, self.connection, request)
            case requests.ReadRequest():
                await self._read(request)
            case requests.KeepMoment():
                await self._keep_moment(request)
            case _:
                raise RequestError(describe_unknown_request(request.do))

    async def execute(self, command: Command, request_id: str = "", approach: int | None = None) -> None:
        """Give the cluster a command."""
        if not await reads.read_in_lesson(host, self.sandbox_id, command, request_id):
            await host.execute(self.sandbox_id, command, request_id, approach)

    def _build_command(self, request: requests.CommandRequest) -> Command:
        """Return the command of a request. Raises RequestError."""
        has_several_lines = "\n" in getattr(request, "line", "")
        may_have_manifest = has_several_lines or isinstance(request, requests.Apply)
        if may_have_manifest and not self._has_read_left():
            raise RequestError(_("These are more manifests than the server can read. Wait a moment."))
        files = self.files
        sandbox = host.worker.sandboxes.get(self.sandbox_id)
        if files and sandbox is not None and isinstance(request, requests.RunLine):
            # a lesson's file must not undo an edit
            files = self._run_step(lambda: unchanged_files(sandbox.cluster, self.files))
        return self._run_step(build_command, request, files)

    async def _read(self, request: requests.ReadRequest) -> None:
        if not self._has_read_left():
            raise RequestError(_("This page asks faster than the server can answer. Wait a moment."))
        sandbox = await host.open(self.sandbox_id)
        await self.send_message(
            host.worker.answer_within_budget(sandbox, _answer_read_request, sandbox, request)
        )

    async def _keep_moment(self, request: requests.KeepMoment) -> None:
        """Save the instant that is shown as a moment, and send its link. Raises RequestError."""
        owner = known_owner(self.scope["session"]) or ""
        scene = requests.ShowScene(request.scene or "cluster", request.focus, system=request.system)
        picture = request.picture if request.picture and is_preview(request.picture) else ""
        try:
            moment = await engine_moments.save_moment(
                host, self.sandbox_id, owner, request.of, scene=scene, picture=picture
            )
        except moments.MomentRefused as error:
            raise RequestError(str(error)) from error
        except Overloaded as error:
            raise RequestError(_("This server is saving other moments. Try again in a minute.")) from error
        url = f"/moments/{moments.token_of(moment)}/"
        await self.send_message(
            {"kind": "moment", "url": url, "embed": f"{url}embed/", "tape": f"{url}tape/", "at": moment.at}
        )

    async def _greet(self, hello: requests.Hello) -> None:
        """Send the whole projection, or what a page that reconnects has missed. On a full server the page
        waits for a place."""
        try:
            sandbox = await host.join(self.sandbox_id, self.connection, hello.since)
        except ServerFull as error:
            if not await host.wait_for_place(self.sandbox_id, self.connection, self._send_queue_position):
                await self.refuse(str(error), TRY_AGAIN)
            return
        except RequestError as error:  # without a projection the page can only reconnect
            await self.refuse(str(error), TRY_AGAIN)
            return
        self.has_joined = True
        await self.before_projection(sandbox)
        if self.is_exercise and await sync_to_async(store.find_command_refusal)(self.sandbox_id):
            sandbox.playback.pause(sandbox.now)
        if not self._is_viewer:
            return
        sandbox = await host.open(self.sandbox_id)  # it may have started over meanwhile
        await host.publisher.update_stream(sandbox)
        if not self._is_viewer:
            return
        if not await self._resume_stream(hello):
            await self._send_projection(sandbox, hello.since)
        self.connection.printed = host.connections.streams[self.sandbox_id].printed_last
        await self._send_output_since(hello.printed)
        await self._send_branches(sandbox)

    @property
    def _is_viewer(self) -> bool:
        """Whether the page has joined, and the sandbox was not handed over or deleted since."""
        return self.connection in host.connections.get_viewers(self.sandbox_id)

    async def before_projection(self, sandbox: Sandbox) -> None:
        """Choose where the clock stops. The sandbox is in memory, and its projection is about to be sent."""
        if self.has_endings:
            sandbox.turning_points = SANDBOX_STOPS

    # Sending

    async def _resume_stream(self, hello: requests.Hello) -> bool:
        """Send one frame with all that the page has missed. Returns False if that is no longer kept."""
        if hello.since is None or hello.stream is None:
            return False
        frame = host.connections.merge_missed_frames(self.sandbox_id, hello.since, hello.stream)
        if frame is None:
            return False
        frame["resumed"] = {"changes": frame["number"] - frame["after"], "from": hello.since}
        host.connections.attach(self.sandbox_id, self.connection, frame["number"])
        await self.send_message(frame)
        return True

    async def _resynchronize(self) -> None:
        """Send the present state to a page that was behind and has caught up."""
        await host.worker.cpu.turn(self._account)
        sandbox = await host.open(self.sandbox_id)
        await host.publisher.update_stream(sandbox)
        await self._send_projection(sandbox, self.connection.shown)
        await self._send_branches(sandbox)
        await self._send_output_since(self.connection.printed)

    async def _send_projection(self, sandbox: Sandbox, since: int | None) -> None:
        """Send the whole projection. `since` is the number of the last change that the page has shown."""
        projection = host.worker.build_projection(sandbox)
        number = projection["number"]
        resumed: Resumed | None = None
        if since is not None and since <= number:
            resumed = {"changes": number - since, "from": since}
        streams = host.connections.streams[sandbox.id]
        host.connections.attach(sandbox.id, self.connection, number)
        projection.update(
            {
                "rights": self.right,
                "resumed": resumed,
                "sandbox": str(sandbox.id),
                "server": settings.PROCESS_NAME if settings.IS_SHARDED else "",
                "stream": streams.id,
                "print": streams.printed_last,
            }
        )
        await self.send_message(projection)

    async def _send_branches(self, sandbox: Sandbox) -> None:
        """Send the list of branches, and the compared one."""
        await self.send_message(host.worker.answer(sandbox, describe_branches, sandbox))
        comparison = sandbox.timeline.comparison
        if comparison is None or comparison.is_sent:
            await self.send_message(describe_comparison(sandbox))

    async def _send_output_since(self, print_number: int | None) -> None:
        for output in host.connections.streams[self.sandbox_id].printed_since(print_number):
            await self.send_message(output)

    async def _send_queue_position(self, position: int) -> None:
        await self.send_message({"kind": "queue", "place": position})

    async def _send_error(self, reason: str, request_id: str = "") -> None:
        error: ErrorMessage = {"kind": "error", "message": reason}
        if request_id:
            error["id"] = request_id
        await self.send_message(error)

    async def refuse(self, reason: str, code: int) -> None:
        """Send the reason, and close the socket. Unless `code` is TRY_AGAIN, the page does not reconnect."""
        await self._send_error(reason)
        await self.close(code=code)

    async def send_message(self, message: ServerMessage) -> None:
        await self.send(text_data=encode(message))

    async def deliver(self, text: str) -> None:
        """Send an encoded message that the engine has for this page."""
        await self.send(text_data=text)

    async def send(
        self, text_data: str | None = None, bytes_data: bytes | None = None, close: int | bool = False
    ) -> None:
        """Send a text and count it as unacknowledged. A page that is behind gets nothing."""
        if self.connection.is_behind or text_data is None:
            return
        self.connection.count_sent(len(text_data), time.monotonic())
        is_charged = self.has_sandbox and len(text_data) > LONG_MESSAGE
        with host.worker.cpu.charging(self._account) if is_charged else nullcontext():  # Daphne does not wait
            await super().send(text_data=text_data, close=close)


def _answer_read_request(sandbox: Sandbox, request: requests.ReadRequest) -> ServerMessage:
    """Return the answer to a request that only reads. Raises RequestError."""
    match request:
        case requests.Read():
            return answer_read(sandbox, request)
        case requests.Complete(line):
            return {"kind": "completions", "line": line, "words": completions(sandbox.cluster, line)}
        case requests.SuggestFields(text):
            return {"kind": "fields", **suggest_fields(sandbox.cluster, text)}
        case requests.CheckManifest(text):
            return {"kind": "problems", "problems": find_problems(sandbox.cluster, text)}
    raise NotImplementedError(request.do)


class LatestSandboxConsumer(SandboxConsumer):
    """The sandbox that a visitor used last. If they have none, this socket creates their first."""

    async def resolve_sandbox(self) -> tuple[UUID, Right]:
        owner = known_owner(self.scope["session"])
        if owner is None:
            raise RequestError(_("A sandbox needs a cookie. Allow cookies, and reload this page."))
        record = await sync_to_async(self._find_or_create)(owner)
        self.has_endings = True
        return record.id, DRIVE

    def _find_or_create(self, owner: str) -> SandboxRecord:
        if record := store.find_latest_own_sandbox(owner):
            return record
        return store.create(owner=owner, kind=SandboxRecord.OWN, name=str(DEFAULT_NAME), spec=DEFAULT_SPEC)


class HomeConsumer(SandboxConsumer):
    """The cluster on the home page. Each browser has its own, created at the first visit."""

    def get_page_name(self) -> str:
        """Return the name that distinguishes this cluster from the visitor's clusters on other pages."""
        return ""

    async def resolve_sandbox(self) -> tuple[UUID, Right]:
        page_name = self.get_page_name()
        session = self.scope["session"]
        owner = owner_of(session)
        if session.modified:
            await sync_to_async(session.save)()
        record = await sync_to_async(store.get_or_create)(
            owner=owner, kind=SandboxRecord.HOME, lesson=page_name, name="Shop", spec=DEFAULT_SPEC
        )
        return record.id, DRIVE

    async def before_projection(self, sandbox: Sandbox) -> None:
        sandbox.turning_points, sandbox.offered = HOME_TURNING_POINTS, ()


class ComponentConsumer(HomeConsumer):
    """The cluster on the reference page of a component."""

    def get_page_name(self) -> str:
        name: str = self.scope["url_route"]["kwargs"]["component"]
        if name not in COMPONENTS:
            raise RequestError(_("There is no such component."))
        return name

    async def before_projection(self, sandbox: Sandbox) -> None:
        sandbox.turning_points = ()  # the usual ones
