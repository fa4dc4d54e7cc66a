"""Keeps a bug in the simulation from affecting more than one cluster."""

import logging
from collections.abc import Callable
from contextlib import suppress
from typing import TypeVar, TypeVarTuple

from django.utils.translation import gettext_noop

from k8sarch.cluster import CommandError
from k8sarch.sandbox.protocol.requests import RequestError
from k8sarch.sandbox.timeline.timeline import HistoryDiverged
from k8sarch.sandbox.watchdog import StepFailed, watchdog

log = logging.getLogger(__name__)
Arguments = TypeVarTuple("Arguments")
Result = TypeVar("Result")
STOPPED = gettext_noop(
    "This cluster stopped because of a bug in the simulation. Your commands are saved. Start over, or go "
    "back to your sandboxes."
)
TOO_LARGE = gettext_noop(
    "This cluster stopped because it needs more computing time or memory than this server allows. Your "
    "commands are saved. Start over, or go back to your sandboxes."
)
NOT_ANSWERED = gettext_noop("The server could not finish that request. The cluster is not affected.")
UNDOING = gettext_noop("The server could not finish the last command, and undoes it.")


class Broken(StepFailed):
    """A bug in the simulation was caught and logged."""


def call_guarded(function: Callable[[*Arguments], Result], *arguments: *Arguments) -> Result:
    """Call `function`, within a step of the watchdog. Raises CommandError and RequestError for refusals,
    and StepFailed."""
    try:
        return function(*arguments)
    except (CommandError, RequestError, StepFailed):
        raise
    except BaseException as error:  # a panic in a library written in Rust is no Exception
        place = None if isinstance(error, HistoryDiverged) else watchdog.place
        log.exception("a step failed at %s", watchdog.place)
        raise Broken(place) from error


def call_ignoring_bugs(function: Callable[[], None]) -> None:
    """Like `call_guarded`, for work that only reads. A bug in it stops no cluster."""
    with suppress(Broken):
        call_guarded(function)


def stop_reason_for(error: Exception) -> str:
    """Return why a cluster stops after this error, if no command can be undone. Not translated yet."""
    return STOPPED if isinstance(error, Broken | CommandError) else TOO_LARGE
