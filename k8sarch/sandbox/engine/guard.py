"""Keeps a bug in the simulation from affecting more than one cluster."""

import logging
from collections.abc import Callable
from typing import TypeVar, TypeVarTuple

from django.utils.translation import gettext_noop

from k8sarch.cluster import CommandError
from k8sarch.sandbox.watchdog import TooMuchWork

log = logging.getLogger(__name__)
Arguments = TypeVarTuple("Arguments")
Result = TypeVar("Result")
STOPPED = gettext_noop(
    "This cluster stopped because of a bug in the simulation. Your commands are saved. Start over, or go "
    "back to your sandboxes."
)


class Broken(Exception):
    """A bug in the simulation was caught and logged."""


def guarded(function: Callable[[*Arguments], Result], *arguments: *Arguments) -> Result:
    """Call `function`. Raises Broken for a bug, CommandError for a refused command, and TooMuchWork."""
    try:
        return function(*arguments)
    except (CommandError, TooMuchWork):
        raise
    except Exception as error:  # the only place that catches everything
        log.exception("a cluster stopped")
        raise Broken(type(error).__name__) from error
