"""Handles get and list. Single objects and pages come from etcd, full lists from the watch cache.

Source: apiserver `pkg/storage/cacher/cacher.go`, `pkg/endpoints/handlers/get.go`.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from ..api.custom_kinds import CustomResource
from ..api.document import Document
from ..api.errors import BadRequest, MethodNotAllowed, NotFound, Timeout, TooManyRequests
from ..api.resource import Resource
from ..api.selectors import FieldRequirement, check_fields, parse_fields, parse_labels
from ..etcd.messages import Range, RangeReply
from ..kernel.clock import seconds
from ..kernel.component import Part
from . import pages, storage
from .messages import Request, Response
from .operation import Operation
from .outcome import Keep, response_of
from .tables import check_form, in_form
from .watch_cache import Selection

if TYPE_CHECKING:
    from .server import APIServer


FRESHNESS_TIMEOUT = seconds(3)  # blockTimeout of the watch cache


class Reads(Part):
    """The read requests of one API server."""

    __slots__ = ("server", "waiting")

    def __init__(self, server: APIServer) -> None:
        self.server = server
        self.waiting: list[Operation] = []  # operations that wait for the cache

    def read_one(self, operation: Operation) -> None:
        """Read one object from etcd, or from the cache if the request has resourceVersion=0."""
        request, kind = operation.request, operation.kind
        if not request.name:
            raise MethodNotAllowed(kind.qualified(), request.verb)
        check_form(request.options)
        self.server.writes.locate(operation)
        if request.options.get("resourceVersion") == "0" and self.server.cache.is_filled:
            self.send_object(operation)
        else:
            self.server.ask_etcd(operation, Range(self.server.next_id(), operation.key), self.object_read)

    def object_read(self, operation: Operation, answer: RangeReply) -> None:
        """etcd returned the object."""
        operation.current = storage.decode(answer.key_values[0]) if answer.key_values else None
        self.send_object(operation)

    def send_object(self, operation: Operation) -> None:
        """Answer with the object."""
        request, kind, current = operation.request, operation.kind, operation.current
        if current is None:
            raise NotFound(kind.qualified(), request.name or "")
        metadata = current["metadata"]
        because = self.server.cache.causes_of(
            kind.plural, operation.key.removeprefix(storage.folder_of(kind)), metadata["resourceVersion"]
        )
        code, body = response_of(request, kind, Keep(current), current)
        body = in_form(request.options, kind, body, self.server.clock)
        self.server.reply(operation, code, body, because or operation.because)

    def read_list(self, operation: Operation) -> None:
        """List objects from the cache as soon as it is fresh enough. Pages and lists of a past revision come
        from etcd."""
        request, kind = operation.request, operation.kind
        selection_of(request, kind)
        check_form(request.options)
        page = pages.page_of(request, kind)
        if page is not None:
            self.server.ask_etcd(operation, page.etcd_request(self.server.next_id()), self.on_page_read)
        else:
            self.when_fresh(operation, self.send_list)

    def on_page_read(self, operation: Operation, answer: RangeReply) -> None:
        """etcd returned a page."""
        request, kind = operation.request, operation.kind
        selection = selection_of(request, kind)
        documents = [storage.decode(key_value) for key_value in answer.key_values]
        body = list_document(
            kind, [document for document in documents if selection.takes(document)], answer.revision
        )
        body["metadata"] = pages.list_metadata(request, kind, answer, selection.labels or selection.fields)
        body = in_form(request.options, kind, body, self.server.clock)
        self.server.answer(
            operation.client, Response(request.id, 200, body, {}, kind.deprecations), operation.because
        )

    def when_fresh(self, operation: Operation, step: Callable[..., None]) -> None:
        """Call `step` when the cache has reached the revision that the request asks for."""
        if not self.server.cache.is_filled:
            raise TooManyRequests("storage is (re)initializing")
        version = request_version(operation.request)
        if version is None:
            operation.current = None
            operation.when_fresh = step
            self.server.ask_etcd(
                operation, Range(self.server.next_id(), storage.HEALTH_KEY), self.on_revision_read
            )
        else:
            self.when_reached(operation, version, step)

    def on_revision_read(self, operation: Operation, answer: RangeReply) -> None:
        """etcd returned its current revision."""
        self.when_reached(operation, answer.revision, operation.when_fresh)

    def when_reached(self, operation: Operation, revision: int, step: Callable[..., None]) -> None:
        """Call `step` as soon as the cache has reached the revision."""
        if self.server.cache.revision >= revision:
            step(operation)
            return
        operation.waits_for, operation.step = revision, step
        self.waiting.append(operation)
        self.server.after(FRESHNESS_TIMEOUT, self.on_wait_timeout, operation, ())

    def on_wait_timeout(self, operation: Operation) -> None:
        """The cache did not reach the revision in time."""
        if operation in self.waiting:
            self.waiting.remove(operation)
            version = self.server.cache.revision
            cause = {"reason": "ResourceVersionTooLarge", "message": "Too large resource version"}
            self.server.fail(
                operation,
                Timeout(f"Too large resource version: {operation.waits_for}, current: {version}", 1, [cause]),
            )

    def send_list(self, operation: Operation) -> None:
        """Answer a list from the cache."""
        request, kind = operation.request, operation.kind
        selected = self.server.cache.selected(kind.plural, selection_of(request, kind))
        body = list_document(kind, [cached.document for _, cached in selected], self.server.cache.revision)
        body = in_form(request.options, kind, body, self.server.clock)
        causes = self.server.cache.removals(kind.plural)
        causes.update((key, cached.because) for key, cached in selected)
        self.server.answer(
            operation.client, Response(request.id, 200, body, causes, kind.deprecations), operation.because
        )

    def resume_waiting(self) -> None:
        """Continue the reads for which the cache is fresh enough now."""
        reached = [
            operation for operation in self.waiting if operation.waits_for <= self.server.cache.revision
        ]
        for operation in reached:
            self.waiting.remove(operation)
        if reached:
            self.server.proceed_with_all((reached, self.resume))

    def resume(self, operation: Operation) -> None:
        """Continue a read that has waited for the cache."""
        operation.step(operation)


def list_document(kind: type[Resource], items: list[Document], revision: int) -> Document:
    """The list document of a kind as of a revision."""
    return {
        "kind": f"{kind.kind}List",
        "apiVersion": kind.api_version,
        "metadata": {"resourceVersion": str(revision)},
        "items": items,
    }


def selection_of(request: Request, kind: type[Resource]) -> Selection:
    """The selectors of a list or watch request. Raises BadRequest."""
    options = request.options
    labels, fields = options.get("labelSelector") or "", options.get("fieldSelector") or ""
    if not isinstance(labels, str) or not isinstance(fields, str):
        raise BadRequest("labelSelector and fieldSelector are texts")
    selector = parse_fields(fields) if fields else ()
    check_fields(selector, kind.selectable, issubclass(kind, CustomResource))
    if request.name:
        selector = (*selector, FieldRequirement("metadata.name", request.name))
    return Selection(request.namespace, parse_labels(labels) if labels else (), selector)


def request_version(request: Request) -> int | None:
    """The resourceVersion of a read request, or None. Raises BadRequest."""
    version = str(request.options.get("resourceVersion") or "")
    if not version:
        return None
    if not version.isascii() or not version.isdigit() or len(version) > 19:
        raise BadRequest(
            f'invalid resource version "{version}": strconv.ParseUint: parsing "{version}": invalid syntax'
        )
    return int(version)
