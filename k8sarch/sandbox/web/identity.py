"""Identifies a browser by a random ID in its session."""

from uuid import uuid4

from django.contrib.sessions.backends.base import SessionBase

OWNER = "owner"


def owner_of(session: SessionBase) -> str:
    """Return the owner ID of this session; create it at the first call."""
    if OWNER not in session:
        session[OWNER] = new_owner()
    return session[OWNER]


def new_owner() -> str:
    """Return a new owner ID."""
    return uuid4().hex


def known_owner(session: SessionBase) -> str | None:
    """Return the owner ID of this session, or None."""
    return session.get(OWNER)
