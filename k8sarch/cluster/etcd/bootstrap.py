"""Decides with which data a member starts: that of its directory, of a new cluster, or of one that it joins.

Source: etcd `server/etcdserver/bootstrap.go` and `server/config/config.go`; etcd.io, "Clustering Guide".

Simplified: a starting member learns the membership from the others in no time. A new database already
contains the objects that a real API server creates at its first start.
"""

import posixpath
from typing import Any, NamedTuple

from ..kernel.cost import charge
from ..kernel.files import Files
from ..kernel.machine import Machine
from . import data_directory
from .data_directory import DATABASE, LOG_FILE, WAL
from .member import EtcdMember
from .membership import NO_MACHINE, REMOVED, Identity, Members, MembershipError, id_of, new_identity
from .messages import KeyValue, Member, Snapshot
from .plan import Save
from .urls import parse_url, process_at

DEFAULT_PEER_URL = "http://localhost:2380"


class InitialCluster(NamedTuple):
    """The values of --name, --initial-advertise-peer-urls, --initial-cluster and --initial-cluster-token."""

    name: str
    peer_url: str
    cluster: str
    token: str

    def urls(self) -> dict[str, str]:
        """Return the peer URL of each name. Raises MembershipError."""
        charge(len(self.cluster))
        pairs = (each.partition("=") for each in self.cluster.split(",") if each)
        urls = {name: url for name, _, url in pairs}
        try:
            for url in urls.values():
                parse_url(url)
        except ValueError as error:
            raise MembershipError(f"error setting up initial cluster: {error}") from None
        if self.name not in urls:
            raise MembershipError(
                f'couldn\'t find local name "{self.name}" in the initial cluster configuration'
            )
        if urls[self.name] != self.peer_url:
            raise MembershipError(
                f"--initial-cluster has {self.name}={urls[self.name]} "
                f"but missing from --initial-advertise-peer-urls={self.peer_url}"
            )
        return urls

    def members(self, machine: Machine) -> Members:
        """Raises MembershipError. The URL of a single member does not matter."""
        urls, own = self.urls().values(), f"{machine.name}/etcd"
        addresses = [process_at(machine.world, url) for url in urls] if len(urls) > 1 else [own]
        if "" in addresses:
            raise MembershipError(NO_MACHINE)
        if len(set(addresses)) < len(addresses):
            raise MembershipError(f"initial cluster {self.cluster} has duplicate url")
        pairs = dict(zip(urls, addresses, strict=True))
        check_owner(pairs[self.peer_url], machine)
        return tuple(Member(id_of(url + self.token), "", url, address) for url, address in pairs.items())


def restored_wal(initial: InitialCluster, bump: int) -> str:
    """Return the file in which etcdutl notes the cluster for which it has restored a snapshot, and
    --bump-revision."""
    return "\n".join((*initial, str(bump)))


def open_directory(
    machine: Machine,
    files: Files,
    directory: str,
    initial: InitialCluster,
    state: str,
    content: tuple[KeyValue, ...],
) -> str:
    """Put the data of a directory into the machine's log. Returns what the member starts from, or "" for the
    data of its last run. Raises MembershipError or FileFault.

    `state`: new, existing, or forced for --force-new-cluster. `content`: the keys of a new database.
    """
    world, path = machine.world, posixpath.join(directory, DATABASE)
    label, wal = files.content(path), files.content(posixpath.join(directory, WAL))
    if label == data_directory.current_label(machine) and wal == "" and state != "forced":
        if log := machine.disk.file(LOG_FILE).synced:
            check_not_removed(machine, log[0])
            if data_directory.count_files(world, label) > 1:
                data_directory.relabel(machine, files, directory)
        return ""
    records = data_directory.records_of(world, label or "")
    if wal is None:
        members = initial.members(machine)
        identity = joined(machine, members) if state == "existing" else founded(machine, members, content)
        records, source = [identity], "an empty data directory"
    elif not records:
        raise MembershipError(f"failed to open database {path}: {data_directory.why_unreadable(label or '')}")
    elif wal:
        *flags, number = wal[:10_000].split("\n")
        if len(flags) != len(InitialCluster._fields) or not number.isdecimal() or len(number) > 15:
            raise MembershipError("failed to read WAL, cannot be repaired: walpb: crc mismatch")
        records = restored(machine, records, InitialCluster(*flags), bump=int(number))
        source = "a restored snapshot"
    elif state == "forced":
        alone = initial._replace(cluster=f"{initial.name}={initial.peer_url}")
        records, source = restored(machine, records, alone), "its data, as the only member of a new cluster"
    elif isinstance(identity := records[0], Identity):
        check_owner(next(each.address for each in identity.members if each.id == identity.member_id), machine)
        check_not_removed(machine, identity)
        source = "an earlier data directory"
    else:
        raise MembershipError("failed to recover v3 backend from snapshot: snap: snapshot file doesn't exist")
    data_directory.write_directory(files, directory, data_directory.current_label(machine))
    data_directory.relabel(machine, files, directory)
    machine.disk.file(LOG_FILE).replace(records)
    return source


def check_owner(address: str, machine: Machine) -> None:
    if address != f"{machine.name}/etcd":
        raise MembershipError("[simulated] The peer URL of this member is that of another machine.")


def reachable(machine: Machine, members: Members) -> list[EtcdMember]:
    """Return the processes of those members that answer."""
    world, own = machine.world, f"{machine.name}/etcd"
    found = (world.process_as(each.address, EtcdMember) for each in members)
    return [
        each
        for each in found
        if each and not world.is_down(each.address) and world.reaches(own, each.address, None)
    ]


def check_not_removed(machine: Machine, identity: Identity) -> None:
    for peer in reachable(machine, identity.members):
        is_informed = peer.identity.cluster_id == identity.cluster_id and peer.applied >= identity.index
        if is_informed and all(each.id != identity.member_id for each in peer.members):
            raise MembershipError(REMOVED)


def founded(machine: Machine, members: Members, content: tuple[KeyValue, ...]) -> Identity:
    identity = new_identity(members, f"{machine.name}/etcd", "", content)
    for peer in reachable(machine, members):
        if any(each.id == identity.member_id and each.name for each in peer.members):
            raise MembershipError(f"member {identity.member_id:x} has already been bootstrapped")
    return identity


def joined(machine: Machine, members: Members) -> Identity:
    peer = max(reachable(machine, members), key=lambda each: each.applied, default=None)
    if peer is None:
        raise MembershipError(
            "cannot fetch cluster info from peer urls: "
            "could not retrieve cluster information from the given URLs"
        )
    known, ids = peer.identity, {each.address: each.id for each in peer.members}
    if ids.keys() != {each.address for each in members}:
        why = (
            "member count is unequal"
            if len(ids) != len(members)
            else "PeerURLs: no match found for existing member"
        )
        raise MembershipError(f"error validating peerURLs {{ClusterID:{known.cluster_id:x}}}: {why}")
    own, index = ids[f"{machine.name}/etcd"], max(peer.applied, known.index)
    return Identity(known.cluster_id, own, peer.members, known.content, index)


def restored(machine: Machine, records: list[Any], initial: InitialCluster, bump: int = 0) -> list[Any]:
    """Return the log of a new cluster that has the keys in `records`, and their revision plus `bump`."""
    members, store = initial.members(machine), data_directory.store_in(records)
    store.skip_to(store.revision + bump)
    identity = new_identity(members, f"{machine.name}/etcd", f"{store.revision} {store.in_use}")
    return [identity, Snapshot(1, 1, store.frozen(), members), Save(1, "")]
