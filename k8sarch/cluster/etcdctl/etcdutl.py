"""etcdutl: checks the file of a snapshot, and makes a data directory of it. It never talks to etcd.

Source: etcd `etcdutl/README.md` of v3.6; etcd.io, "Disaster recovery".

Simplified: a snapshot has no earlier revisions of its keys. If only some members are restored, kubectl gets
answers from both clusters, as in reality. The scenes then show the objects of only one of them: that from
which an API server has last read everything.
"""

from ..etcd import data_directory
from ..etcd.bootstrap import DEFAULT_PEER_URL, InitialCluster, restored_wal
from ..etcd.facts import bytes_for_people
from ..etcd.membership import TOKEN, MembershipError, id_of
from ..etcd.mvcc import Store
from ..kernel.files import FileFault
from ..shell.call import Call
from .command_line import CommandLine, ToolError, build_syntax, log, not_simulated, version_of
from .connection import machine_of_call

SYNTAX = build_syntax(
    "--bump-revision= --data-dir= --initial-advertise-peer-urls= --initial-cluster= --initial-cluster-token= "
    "--mark-compacted --name= --skip-hash-check",
    lacks="initial-memory-map-size wal-dir",
)
USAGE = """Usage:
  etcdutl snapshot status FILE [-w table|json]
  etcdutl snapshot restore FILE --data-dir=DIRECTORY [--bump-revision=N --mark-compacted] [--skip-hash-check]
  etcdutl version

Flags for the restore of a cluster with several members:
  --name=NAME                         this member
  --initial-advertise-peer-urls=URL   where the others reach it
  --initial-cluster=NAME=URL,...      all members
  --initial-cluster-token=TEXT        the same for all members"""
SINGLE_MEMBER_WARNING = (
    "[simulated] This directory starts a new etcd cluster with one member. If the others keep running, "
    "there will be two clusters with different data. To restore all members, see: etcdutl help"
)


def etcdutl(call: Call) -> int:
    """etcdutl"""
    try:
        line = CommandLine(call, SYNTAX)
        match [] if line.get("help") else line.words:
            case [] | ["help", *_] | ["snapshot"]:
                call.print(f"{USAGE}\n")
            case ["version"]:
                call.print(f"{version_of('etcdutl')}\n")
            case ["snapshot", "status", name]:
                status(call, line, name)
            case ["snapshot", "restore", name]:
                restore(call, line, name)
            case ["snapshot", "status" | "restore" as verb, *_]:
                raise ToolError(f"snapshot {verb} requires exactly one argument")
            case ["defrag" | "hashkv" | "migrate" | "completion" as verb, *_]:
                raise not_simulated(f"etcdutl {verb}")
            case words:
                raise ToolError(f'unknown command "{" ".join(words[:2])}" for "etcdutl"\n{USAGE}')
    except (ToolError, MembershipError, FileFault) as error:
        call.tasks.write(call.task, 2, f"Error: {error}\n")
        return 1
    return 0


def read_snapshot(call: Call, name: str) -> tuple[str, Store]:
    try:
        label = call.files.read(call.path(name))
    except FileFault as fault:
        raise ToolError(f"open {name}: {str(fault).lower()}") from None
    if records := data_directory.records_of(machine_of_call(call).world, label):
        return label, data_directory.store_in(records)
    raise ToolError(data_directory.why_unreadable(label))


def status(call: Call, line: CommandLine, name: str) -> None:
    _, store = read_snapshot(call, name)
    digest, keys = id_of(f"{store.revision} {store.in_use}") >> 32, len(store.live)
    row = f"{digest:x}", store.revision, keys, bytes_for_people(store.size)
    document = {"hash": digest, "revision": store.revision, "totalKey": keys, "totalSize": store.size}
    call.print(line.formatted("HASH,REVISION,TOTAL KEYS,TOTAL SIZE", [row], document) + "\n")


def restore(call: Call, line: CommandLine, name: str) -> None:
    bump = line.number("bump-revision")
    if bool(bump) != bool(line.get("mark-compacted")):
        raise ToolError("--mark-compacted required if --revision-bump > 0")
    initial = InitialCluster(
        line.get("name", "default"),
        line.get("initial-advertise-peer-urls", DEFAULT_PEER_URL),
        line.get("initial-cluster", f"default={DEFAULT_PEER_URL}"),
        line.get("initial-cluster-token", TOKEN),
    )
    members = initial.urls()
    directory = line.get("data-dir") or f"{initial.name}.etcd"
    path = call.path(directory)
    if call.files.is_file(path) or call.files.names(path):
        raise ToolError(f'data-dir "{directory}" not empty or could not be read')
    label, _ = read_snapshot(call, name)
    if not data_directory.is_snapshot(label) and not line.get("skip-hash-check"):
        raise ToolError("snapshot missing hash but --skip-hash-check=false")
    data_directory.write_directory(call.files, path, label, restored_wal(initial, bump))
    for message in ("restoring snapshot", "restored snapshot"):
        call.tasks.write(
            call.task, 2, log(call, "info", message, {"path": name, "data-dir": directory}) + "\n"
        )
    machines = machine_of_call(call).world.machines.values()
    if len(members) == 1 and sum(machine.role == "control-plane" for machine in machines) > 1:
        call.tasks.write(call.task, 2, f"{SINGLE_MEMBER_WARNING}\n")
