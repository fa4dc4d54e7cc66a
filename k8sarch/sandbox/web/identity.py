"""Identifies visitors without an account: a browser by a random ID in its session, or a network."""

from uuid import uuid4

from asgiref.sync import sync_to_async
from django.contrib.auth.models import AnonymousUser, User
from django.contrib.sessions.backends.base import SessionBase
from django.http import HttpRequest

from k8sarch.sandbox.policy import get_policy
from k8sarch.site.proxies import network_of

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


def visitor_network(user: User | AnonymousUser, session: SessionBase, network: str) -> str:
    """Return the network of a visitor who has no account and is in no class; "" for everybody else."""
    if user.is_authenticated or get_policy().is_member(owner=known_owner(session)):
        return ""
    return network or "unknown"


async def network_of_visitor(request: HttpRequest) -> str:
    """Return `visitor_network` for a request."""
    network = network_of(request.META.get("REMOTE_ADDR", ""))
    return await sync_to_async(visitor_network)(request.user, request.session, network)
