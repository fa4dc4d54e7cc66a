"""Who belongs to a cluster of etcd. A change is an entry of the log, and takes effect when it is applied.

Source: etcd.io, "Runtime reconfiguration" and "Learner"; etcd `server/etcdserver/api/membership`.

Simplified: a member has one peer URL, and a machine has one member. A learner serves all requests of clients,
and can be promoted as soon as it has announced itself.
"""

import hashlib

from ..kernel.structs import struct
from .facts import machine_of
from .messages import KeyValue, Member, MemberChange
from .urls import PEER_PORT, url_of

TOKEN = "etcd-cluster"  # noqa: S105 - the default of --initial-cluster-token
REMOVED = "the member has been permanently removed from the cluster"
NO_MACHINE = "[simulated] A peer URL must have the address of a control plane machine."
UNHEALTHY = "etcdserver: unhealthy cluster"
NOT_ENOUGH = "etcdserver: re-configuration failed due to not enough started members"
NOT_IN_SYNC = "etcdserver: can only promote a learner member which is in sync with leader"

Members = tuple[Member, ...]


class MembershipError(Exception):
    """A change is refused. The text is the message of etcd."""


@struct
class Identity:
    """The first record of a log. `members`: as of the entry `index`. `content`: the keys before the first
    entry."""

    cluster_id: int
    member_id: int
    members: Members
    content: tuple[KeyValue, ...] = ()
    index: int = 0


def id_of(text: str) -> int:
    return int.from_bytes(hashlib.sha1(text.encode(errors="replace"), usedforsecurity=False).digest()[:8])


def prepared_members(addresses: tuple[str, ...]) -> Members:
    urls = {address: url_of(machine_of(address), PEER_PORT) for address in addresses}
    return tuple(Member(id_of(url + TOKEN), machine_of(each), url, each) for each, url in urls.items())


def new_identity(members: Members, address: str, origin: str, content: tuple[KeyValue, ...] = ()) -> Identity:
    """Return the identity of the member at `address` in a new cluster. `origin` names its first data."""
    own = next(member for member in members if member.address == address)
    return Identity(id_of(f"{sorted(member.id for member in members)}{origin}"), own.id, members, content)


def changed(members: Members, change: MemberChange, index: int) -> tuple[Members, Member]:
    """Return the members after the entry `index`, and the one that it is about. Raises MembershipError."""
    found = next(
        (
            each
            for each in members
            if each.id == change.member_id
            or each.peer_url == change.peer_url
            or each.address == change.address
        ),
        None,
    )
    if change.action in ("add", "add-learner"):
        is_learner = change.action == "add-learner"
        if found:
            raise MembershipError("etcdserver: Peer URLs already exists")
        if not change.address:
            raise MembershipError(NO_MACHINE)
        if is_learner and any(each.is_learner for each in members):
            raise MembershipError("etcdserver: too many learner members in cluster")
        new = Member(id_of(f"{change.peer_url}{index}"), "", change.peer_url, change.address, is_learner)
        return (*members, new), new
    if found is None:
        raise MembershipError("etcdserver: member not found")
    others = tuple(each for each in members if each is not found)
    if change.action == "remove":
        if all(each.is_learner for each in others):
            raise MembershipError(NOT_ENOUGH)
        return others, found
    if change.action == "promote" and not found.is_learner:
        raise MembershipError("etcdserver: can only promote a learner member")
    is_learner = found.is_learner and change.action != "promote"
    new = Member(found.id, change.name or found.name, found.peer_url, found.address, is_learner)
    return (*others, new), new


def check_change(members: Members, change: MemberChange, connected: list[str]) -> None:
    """Raise MembershipError if a change could cost the majority (--strict-reconfig-check)."""
    after, member = changed(members, change, 0)
    if change.action == "promote":
        if not member.name or member.address not in connected:
            raise MembershipError(NOT_IN_SYNC)
    elif change.action == "remove":
        voters = [each.address in connected for each in after if not each.is_learner]
        if member.address in connected and sum(voters) <= len(voters) // 2:
            raise MembershipError(UNHEALTHY)
    elif not all(each.is_learner or each.address in connected for each in members):
        raise MembershipError(UNHEALTHY)
