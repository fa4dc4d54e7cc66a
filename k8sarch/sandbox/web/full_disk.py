"""Keeps pages readable when the disk is full. Requests that would change something are answered with 503,
or with 429 if only the quota of their network is used up."""

import logging
import sqlite3

from django.conf import settings
from django.contrib.sessions.middleware import SessionMiddleware
from django.db import DatabaseError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from k8sarch.sandbox.protocol.requests import LimitReached

log = logging.getLogger(__name__)
# The low byte of SQLite's error codes. A limit on the size of files (ulimit -f) appears as SQLITE_IOERR.
REFUSALS = (sqlite3.SQLITE_FULL, sqlite3.SQLITE_IOERR, sqlite3.SQLITE_READONLY, sqlite3.SQLITE_CANTOPEN)
DISK_FULL = "53100"  # PostgreSQL's error code


def _is_full(error: BaseException) -> bool:
    """Whether the database failed because the disk is full."""
    cause = error.__cause__
    return (
        getattr(cause, "sqlite_errorcode", 0) & 0xFF in REFUSALS
        or getattr(cause, "sqlstate", "") == DISK_FULL
    )


class Sessions(SessionMiddleware):
    """Django's session middleware, with a response for a full disk."""

    def process_request(self, request: HttpRequest) -> None:
        from k8sarch.sandbox.engine.host.host import host  # needs the models

        super().process_request(request)
        # With PostgreSQL, a failed save more likely means that the database was restarted.
        request.is_read_only = host.saver.is_disk_refusing and not settings.IS_SHARDED  # type: ignore[attr-defined]

    def process_response(self, request: HttpRequest, response: HttpResponse) -> HttpResponse:
        try:
            return super().process_response(request, response)
        except DatabaseError as error:
            if not _is_full(error):
                raise
            return self.refused(request, error)

    def process_exception(self, request: HttpRequest, error: Exception) -> HttpResponse | None:
        """Answer for a view that could not write. Other errors are handled as usual."""
        if isinstance(error, LimitReached):
            return render(request, "429.html", {"reason": str(error)}, status=429)
        if not isinstance(error, DatabaseError) or not _is_full(error):
            return None
        return self.refused(request, error)

    def refused(self, request: HttpRequest, error: DatabaseError) -> HttpResponse:
        log.error("The disk is full: %s %s was refused (%s)", request.method, request.path, error)
        return render(request, "disk_full.html", status=503)
