"""Faults that an instructor gives to all sandboxes of a class."""

import logging
from collections.abc import Iterator
from contextlib import contextmanager
from uuid import UUID

from django.core.exceptions import ObjectDoesNotExist
from django.db import DatabaseError
from django.utils.translation import gettext as _

from k8sarch.cluster import ByInstructor
from k8sarch.sandbox.engine.actions import class_faults, undo
from k8sarch.sandbox.engine.actions.class_faults import AppliedFault
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.protocol.requests import RequestError

log = logging.getLogger(__name__)


@contextmanager
def _refusing_on_failure(sandbox_id: UUID) -> Iterator[None]:
    """Raise RequestError if the sandbox is deleted or cannot be saved, so that the rest of its class is
    not affected."""
    try:
        yield
    except ObjectDoesNotExist as error:
        raise RequestError(_("This cluster no longer exists.")) from error
    except DatabaseError as error:
        log.warning("an instructor's change to sandbox %s was not saved", sandbox_id, exc_info=True)
        raise RequestError(_("The server could not save the change.")) from error


async def apply_fault(sandbox_id: UUID, lines: list[str]) -> AppliedFault:
    """Carry out an instructor's commands in the present of a sandbox. Raises RequestError."""
    with host.running_clocks(), _refusing_on_failure(sandbox_id):
        return await class_faults.apply(host, sandbox_id, lines)


async def undo_fault(sandbox_id: UUID, at: int) -> None:
    """Continue from just before the fault at the instant `at`, in a new branch. Raises RequestError."""
    with host.running_clocks(), _refusing_on_failure(sandbox_id):
        await undo.undo_fault(host, sandbox_id, at)


def has_instructor_command(sandbox_id: UUID) -> bool:
    """Whether an instructor's command is in the history that a sandbox in memory shows."""
    sandbox = host.worker.sandboxes.get(sandbox_id)
    lines = sandbox.tape.lines if sandbox else ()
    return any(line.startswith(f"{ByInstructor.verb} ") for _at, line in lines)
