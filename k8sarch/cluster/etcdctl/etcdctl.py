"""etcdctl: the members of etcd, their health, its leader, snapshots, and the space in the database.

Source: etcd `etcdctl/README.md` of v3.6; etcd.io, "Maintenance". The output was compared with etcdctl 3.4.16.

Simplified: etcdctl has no commands for transactions, leases, users or roles. etcdctl and etcdutl are
installed on all machines; kubeadm itself does not install them.
"""

import re
from collections.abc import Callable
from functools import partial
from itertools import pairwise

from ..etcd.facts import bytes_for_people, machine_of
from ..etcd.messages import (
    Alarm,
    Compact,
    Defragment,
    Member,
    MemberChange,
    MoveLeader,
    Range,
    SaveSnapshot,
    Status,
    StatusReply,
)
from ..etcd.urls import CLIENT_PORT, parse_url, url_of
from ..kernel.cost import charge
from ..kernel.files import FileFault
from ..shell.call import Call, Outcome, Pause
from . import keys
from .command_line import (
    VALUE_MAX,
    CommandLine,
    ToolError,
    UsageError,
    build_syntax,
    format_fields,
    not_simulated,
    to_number,
    version_of,
    without_empty,
)
from .connection import Connection, Exchange, Waiting

CONNECTION_FLAGS = ("endpoints", "cacert", "cert", "key", "command-timeout", "dial-timeout")
GLOBAL_FLAGS = " ".join(f"--{name}=" for name in CONNECTION_FLAGS)
MISSING_FLAGS = (
    "-di debug discovery-srv hex ignore-lease ignore-value insecure interactive keepalive lease max min "
    "order password progress-notify sort-by user"
)
MISSING_COMMANDS = "auth check completion downgrade elect lease lock make-mirror role txn user"
MISSING_SUBCOMMANDS = ("endpoint hashkv", "member update")
PLAIN_COMMANDS = ("alarm", "member add", "member promote", "member remove")  # with only one output format
SNAPSHOT_COST = 5_000
STATUS_TITLES = (
    "ENDPOINT,ID,VERSION,STORAGE VERSION,DB SIZE,IN USE,PERCENTAGE NOT IN USE,QUOTA,IS LEADER,IS LEARNER,"
    "RAFT TERM,RAFT INDEX,RAFT APPLIED INDEX,ERRORS,DOWNGRADE TARGET VERSION,DOWNGRADE ENABLED"
)
USAGE = """Usage:
  etcdctl member list
  etcdctl member add NAME --peer-urls=URL [--learner]
  etcdctl member promote|remove ID
  etcdctl endpoint status|health [--cluster]
  etcdctl get KEY [END] [--prefix] [--keys-only|--print-value-only] [--limit=N] [--rev=N] [--consistency=s]
  etcdctl put KEY [VALUE] [--prev-kv]
  etcdctl del KEY [END] [--prefix] [--prev-kv]
  etcdctl watch KEY [END] [--prefix] [--prev-kv] [--rev=N]
  etcdctl move-leader ID
  etcdctl alarm list|disarm
  etcdctl compact REVISION
  etcdctl defrag [--cluster]
  etcdctl snapshot save FILE
  etcdctl version

Flags, also as variables such as ETCDCTL_CACERT:
  --endpoints=URL,...    the members to ask (127.0.0.1:2379)
  --cacert=FILE          the authority that signed the certificate of etcd
  --cert=FILE            the certificate of the client
  --key=FILE             its private key
  --command-timeout=5s   how long to wait for an answer
  -w, --write-out=NAME   simple, table, json or fields"""


def etcdctl(call: Call) -> Outcome:
    """etcdctl"""
    output: list[tuple[int, str]] = []
    try:
        connection = Connection(call, parse_command_line(call), output)
        outcome = run(connection) or 0
    except Waiting as waiting:
        return Pause(waiting.after, connection.session)
    except ToolError as error:
        output.append((2, f"Error: {error}"))
        outcome = error.status
    for descriptor, text in output:
        call.tasks.write(call.task, descriptor, f"{text}\n")
    return outcome


def parse_command_line(call: Call) -> CommandLine:
    for word in ("restore", "status"):
        if ("snapshot", word) in pairwise(call.arguments):
            advice = f"[simulated] Since etcd 3.6, this is: etcdutl snapshot {word}"
            raise ToolError(f'unknown command "{word}" for "etcdctl snapshot"\n{advice}')
    line = CommandLine(call, build_syntax(ALL_FLAGS, MISSING_FLAGS))  # flags can precede their command
    environment = call.task.environment()
    for name in (*CONNECTION_FLAGS, "write-out"):
        variable = f"ETCDCTL_{name.upper().replace('-', '_')}"
        if environment.get(variable):
            if name in line.flags:
                raise ToolError(
                    f'conflicting environment variable "{variable}" is shadowed by corresponding '
                    "command-line flag (either unset environment variable or disable flag)"
                )
            line.flags[name] = environment[variable][:VALUE_MAX]
    return line


def run(etcd: Connection) -> Outcome:
    line = etcd.line
    words = ["help"] if line.get("help") else line.words or ["help"]
    for length in (2, 1):
        name = " ".join(words[:length])
        if name in MISSING_COMMANDS.split() or name in MISSING_SUBCOMMANDS:
            raise not_simulated(f"etcdctl {name}")
        if name in COMMANDS:
            command, own_flags = COMMANDS[name]
            if name != "help":  # refuse the flags of other commands
                syntax = build_syntax(f"{GLOBAL_FLAGS} {own_flags}", MISSING_FLAGS)
                syntax.parse(etcd.call, etcd.call.arguments)
            if name in PLAIN_COMMANDS and line.get("write-out", "simple") != "simple":
                raise not_simulated(f"The flag --write-out of etcdctl {name}")
            if line.get("consistency", "l") not in ("l", "s"):
                raise ToolError(f'unknown consistency flag "{line.get("consistency")}"')
            return command(etcd, words[len(name.split()) :])
    raise ToolError(f'unknown command "{" ".join(words[:2])}" for "etcdctl"\n{USAGE}')


def only(words: list[str], error: str) -> str:
    if len(words) != 1:
        raise UsageError(error)
    return words[0]


# Members


def client_url(member: Member) -> str:
    return url_of(machine_of(member.address), CLIENT_PORT) if member.name else ""


def list_members(etcd: Connection, _: list[str]) -> None:
    is_local = etcd.line.get("consistency") == "s"
    reply = etcd.ask(Status if is_local else lambda number: MemberChange(number, "list"))
    rows, documents = [], []
    for member in sorted(reply.members, key=lambda member: member.id):
        state, url = "started" if member.name else "unstarted", client_url(member)
        rows.append((f"{member.id:x}", state, member.name, member.peer_url, url, member.is_learner))
        document = {
            "ID": member.id,
            "name": member.name,
            "peerURLs": [member.peer_url],
            "clientURLs": url.split(),
        }
        documents.append(without_empty(document | {"isLearner": member.is_learner}))
    response = {"header": {"cluster_id": reply.cluster_id}, "members": documents}
    etcd.print(etcd.line.formatted("ID,STATUS,NAME,PEER ADDRS,CLIENT ADDRS,IS LEARNER", rows, response))


def add_member(etcd: Connection, words: list[str]) -> None:
    name, url = only(words, "member name not provided"), etcd.line.get("peer-urls")
    try:
        parse_url(url)
    except ValueError as error:
        raise ToolError(str(error) if url else "member peer urls not provided") from None
    action, role = ("add-learner", " as learner") if etcd.line.get("learner") else ("add", "")
    reply = etcd.ask(lambda number: MemberChange(number, action, url))
    cluster = ",".join(f"{member.name or name}={member.peer_url}" for member in reply.members)
    etcd.print(f"Member {reply.members[-1].id:16x} added{role} to cluster {reply.cluster_id:16x}\n")
    etcd.print(f'ETCD_NAME="{name}"\nETCD_INITIAL_CLUSTER="{cluster}"')
    etcd.print(f'ETCD_INITIAL_ADVERTISE_PEER_URLS="{url}"\nETCD_INITIAL_CLUSTER_STATE="existing"')


def change_member(action: str, etcd: Connection, words: list[str]) -> None:
    text = only(words, "member ID is not provided")
    member = parse_id(text, "bad member ID arg ({}), expecting ID in Hex")
    reply = etcd.ask(lambda number: MemberChange(number, action, "", member))
    result_text = "removed from" if action == "remove" else "promoted in"
    etcd.print(f"Member {text:>16} {result_text} cluster {reply.cluster_id:16x}")


def parse_id(text: str, error: str) -> int:
    """`error`: has {} in place of the reason."""
    if not re.fullmatch("[0-9a-fA-F]{1,16}", text):
        raise UsageError(error.format(f'strconv.ParseUint: parsing "{text}": invalid syntax'))
    return int(text, 16)


def move_leader(etcd: Connection, words: list[str]) -> None:
    successor = parse_id(only(words, "move-leader command needs 1 argument"), "{}")
    for endpoint in etcd.endpoints:
        reply = etcd.exchange(Status, endpoint).reply
        if reply.role == "leader":
            etcd.exchange(lambda number: MoveLeader(number, successor), endpoint)
            text = f"Leadership transferred from {member_id(reply, reply.leader):x} to {successor:x}"
            etcd.print("{}" if etcd.line.get("write-out") == "json" else text)
            return
    raise UsageError(f"no leader endpoint given at [{' '.join(etcd.endpoints)}]")


# Endpoints


def endpoints(etcd: Connection) -> list[str]:
    if not etcd.line.get("cluster"):
        return etcd.endpoints
    members = etcd.ask(lambda number: MemberChange(number, "list")).members
    return sorted(filter(None, map(client_url, members)))


def format_duration(exchange: Exchange) -> str:
    return f"{exchange.took / 1e3:g}ms" if exchange.took < 1e6 else f"{exchange.took / 1e6:g}s"


def health(etcd: Connection, _: list[str]) -> None:
    """A member is healthy if it answers a read, for which it needs a majority, and if there is no alarm."""
    reads = etcd.ask_all(endpoints(etcd), lambda number: Range(number, "health"))
    statuses = etcd.ask_all([exchange.endpoint for exchange in reads if not exchange.error], Status)
    alarmed = [exchange.endpoint for exchange in statuses if exchange.reply and exchange.reply.alarms]
    rows = []
    for exchange in reads:
        error = "Active Alarm(s): NOSPACE " if exchange.endpoint in alarmed else exchange.error
        rows.append((exchange.endpoint, not error, format_duration(exchange), error))
    if etcd.line.get("write-out") not in ("", "simple"):
        documents = [dict(zip(("endpoint", "health", "took", "error"), row, strict=True)) for row in rows]
        etcd.print(etcd.line.formatted("ENDPOINT,HEALTH,TOOK,ERROR", rows, documents))
    else:
        for endpoint, is_healthy, duration, error in rows:
            if is_healthy:
                etcd.print(f"{endpoint} is healthy: successfully committed proposal: took = {duration}")
            else:
                etcd.print(f"{endpoint} is unhealthy: failed to commit proposal: {error}", 2)
    if not all(row[1] for row in rows):
        raise ToolError("unhealthy cluster")


def member_id(status: StatusReply, address: str) -> int:
    return next((member.id for member in status.members if member.address == address), 0)


def alarm_texts(status: StatusReply, addresses: tuple[str, ...]) -> list[str]:
    return [f"memberID:{member_id(status, address)} alarm:NOSPACE" for address in addresses]


def status(etcd: Connection, _: list[str]) -> int:
    exchanges = etcd.ask_all(endpoints(etcd), Status)
    rows, documents, lines = [], [], []
    for exchange in exchanges:
        if exchange.error:
            etcd.print(f"Failed to get the status of endpoint {exchange.endpoint} ({exchange.error})", 2)
            continue
        reply: StatusReply = exchange.reply
        own_id, storage_version = member_id(reply, exchange.address), f"{reply.version.rpartition('.')[0]}.0"
        is_learner = any(member.id == own_id and member.is_learner for member in reply.members)
        errors = ([] if reply.leader else ["etcdserver: no leader"]) + alarm_texts(reply, reply.alarms)
        size, in_use, quota = map(bytes_for_people, (reply.size, reply.in_use, reply.quota))
        space = size, in_use, f"{100 - reply.in_use * 100 // max(reply.size, 1)}%", quota
        raft = reply.role == "leader", is_learner, reply.term, reply.commit, reply.applied
        rows.append(
            (
                exchange.endpoint,
                f"{own_id:x}",
                reply.version,
                storage_version,
                *space,
                *raft,
                ", ".join(errors),
                "",
                False,
            )
        )
        header = {
            "ClusterID": reply.cluster_id,
            "MemberID": own_id,
            "Revision": reply.revision,
            "RaftTerm": reply.term,
        }
        fields = {
            "Version": reply.version,
            "StorageVersion": storage_version,
            "DBSize": reply.size,
            "DBSizeInUse": reply.in_use,
            "DBSizeQuota": reply.quota,
            "Leader": member_id(reply, reply.leader),
            "IsLearner": is_learner,
            "RaftIndex": reply.commit,
            "RaftAppliedIndex": reply.applied,
            "Errors": errors,
        }
        lines.append(format_fields({**header, **fields, "Endpoint": exchange.endpoint}))
        head = dict(zip(("cluster_id", "member_id", "revision", "raft_term"), header.values(), strict=True))
        body = without_empty({name[:2].lower() + name[2:]: value for name, value in fields.items()})
        documents.append(
            {"Endpoint": exchange.endpoint, "Status": {"header": head, **body, "raftTerm": reply.term}}
        )
    is_fields = etcd.line.get("write-out") == "fields"
    etcd.print("\n".join(lines) if is_fields else etcd.line.formatted(STATUS_TITLES, rows, documents))
    return int(len(rows) < len(exchanges))


# Maintenance


def run_alarm(etcd: Connection, words: list[str]) -> None:
    if words not in (["list"], ["disarm"]):
        raise ToolError(f'unknown command for "etcdctl alarm"\n{USAGE}')
    if members := etcd.ask(lambda number: Alarm(number, words[0])).members:
        etcd.print("\n".join(alarm_texts(etcd.ask(Status), members)))


def compact(etcd: Connection, words: list[str]) -> None:
    revision = to_number(only(words, "compaction command needs 1 argument"))
    etcd.ask(lambda number: Compact(number, revision))
    etcd.print(f"compacted revision {revision}")


def defragment(etcd: Connection, _: list[str]) -> int:
    exchanges = [etcd.ask_all([endpoint], Defragment)[0] for endpoint in endpoints(etcd)]
    for exchange in exchanges:
        if exchange.error:
            failure = (
                f"Failed to defragment etcd member[{exchange.endpoint}]. took {format_duration(exchange)}."
            )
            etcd.print(f"{failure} ({exchange.error})", 2)
        else:
            etcd.print(
                f"Finished defragmenting etcd member[{exchange.endpoint}]. took {format_duration(exchange)}"
            )
    return int(any(exchange.error for exchange in exchanges))


def save(etcd: Connection, words: list[str]) -> None:
    name, call = only(words, "snapshot save expects one argument <filename>"), etcd.call
    if "," in etcd.line.get("endpoints"):
        raise ToolError(
            f"snapshot must be requested to one selected node, not multiple [{' '.join(etcd.endpoints)}]"
        )
    charge(SNAPSHOT_COST)
    try:
        call.files.find_writable(call.path(name))
        call.files.write(call.path(name), etcd.ask(lambda number: SaveSnapshot(number, name)).label)
    except FileFault as fault:
        raise ToolError(f"could not open {name}.part (open {name}.part: {str(fault).lower()})") from None
    etcd.print(f"Snapshot saved at {name}")


# Each command with its own flags.
COMMANDS: dict[str, tuple[Callable[[Connection, list[str]], Outcome], str]] = {
    "alarm": (run_alarm, ""),
    "compact": (compact, "--physical"),
    "compaction": (compact, "--physical"),
    "defrag": (defragment, "--cluster"),
    "del": (keys.delete, "--prefix --from-key --prev-kv --range"),
    "endpoint health": (health, "--cluster"),
    "endpoint status": (status, "--cluster"),
    "get": (
        keys.get,
        "--prefix --from-key --keys-only --print-value-only --count-only --rev= --limit= --consistency=",
    ),
    "help": (lambda etcd, _: etcd.print(USAGE), ""),
    "member add": (add_member, "--peer-urls= --learner"),
    "member list": (list_members, "--consistency="),
    "member promote": (partial(change_member, "promote"), ""),
    "member remove": (partial(change_member, "remove"), ""),
    "move-leader": (move_leader, ""),
    "put": (keys.put, "--prev-kv"),
    "snapshot save": (save, ""),
    "version": (lambda etcd, _: etcd.print(version_of("etcdctl")), ""),
    "watch": (keys.watch, "--prefix --prev-kv --rev="),
}
ALL_FLAGS = " ".join([GLOBAL_FLAGS, *(flags for _, flags in COMMANDS.values())])
