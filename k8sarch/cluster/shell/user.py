"""The user of a shell."""

from typing import NamedTuple


class User(NamedTuple):
    """Whom the processes of a container run as. `groups` are all groups; `owner` is the one that owns its
    volumes (fsGroup)."""

    id: int = 0
    group: int = 0
    groups: tuple[int, ...] = (0,)
    owner: int | None = None
