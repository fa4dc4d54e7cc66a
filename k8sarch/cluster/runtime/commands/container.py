"""How a program reaches the container in which it runs."""

from __future__ import annotations

from typing import TYPE_CHECKING, cast

from ...shell.call import Call

if TYPE_CHECKING:
    from ..surroundings import Surroundings


def get_container(call: Call) -> Surroundings:
    """Return the host of a program that only containers have."""
    return cast("Surroundings", call.host)
