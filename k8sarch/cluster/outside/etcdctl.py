"""etcdctl and etcdutl on the workstation: show the members of etcd, read an object as it was at a revision,
save a snapshot and restore it, and make space in a full database.

Saving a snapshot needs only one member, not a majority. During a restore, the API servers are stopped.
Afterwards they and their clients read everything again.

Source: etcd.io/docs, disaster recovery and maintenance; etcdctl/ctlv3/command in etcd 3.7, with its output;
kubernetes.io/docs/tasks/administer-cluster, configure-upgrade-etcd.

Simplified: the members keep running during a restore, and receive the content of the snapshot in
transactions, so a majority is necessary. Real members are restarted with new data directories. Revisions
increase, as with `etcdutl snapshot restore --bump-revision`. `get` prints an object as JSON with its
resourceVersion. In a real cluster most values are protobuf and need a decoder. Without `--endpoints`, a
command reaches all members, as if ETCDCTL_ENDPOINTS named them. Of the shell, only `| grep WORD` works.
"""

import hashlib
import re
from typing import Any, NamedTuple

from ..apiserver.direct_reads import indented
from ..apiserver.storage import HEALTH_KEY, decoded
from ..etcd.facts import bytes_for_people, machine_of
from ..etcd.messages import (
    Alarm,
    AlarmReply,
    Compact,
    CompactReply,
    Defragment,
    DefragmentReply,
    Delete,
    KeyValue,
    Put,
    Range,
    RangeReply,
    Refused,
    Status,
    StatusReply,
    Txn,
    TxnReply,
    prefix_end,
)
from ..kernel.clock import Instant, seconds
from ..kernel.component import Component, ConnectionClosed, ConnectionRefused
from ..kernel.facts import TerminalPrinted
from ..kernel.journal import Causes, merge
from ..kernel.machine import Machine

ALL_KEYS = ("/", "0")  # all keys begin with a slash, and "0" is the character after it
STOPPED_FOR = seconds(3)  # between stopping the API servers and the restore
TIMEOUT = seconds(5)  # --command-timeout
OPERATIONS_MAX = 100  # in one transaction
SNAPSHOTS_MAX = 2
API_SERVER = "api-server"
VERSION, STORAGE_VERSION = "3.7.0", "3.7.0"  # of kubeadm 1.37
GREP = re.compile(r" *grep (?P<quote>['\"]?)(?P<word>[^'\"|]+)(?P=quote)")
OPTION = re.compile(r"--?(?P<name>[a-z-]+)(?:=(?P<value>\S*))?")
OPTIONS = {"w": "write-out", **{name: name for name in ("write-out", "endpoints", "rev", "limit")}}
OPTIONS |= {name: name for name in ("cacert", "cert", "key")}  # the workstation has its certificate anyway
SWITCHES = ("cluster", "prefix", "keys-only", "print-value-only")
OUTPUT_MAX = 100_000  # characters
STATUS_TITLES = (
    "ENDPOINT,ID,VERSION,STORAGE VERSION,DB SIZE,IN USE,PERCENTAGE NOT IN USE,QUOTA,IS LEADER,IS LEARNER,"
    "RAFT TERM,RAFT INDEX,RAFT APPLIED INDEX,ERRORS,DOWNGRADE TARGET VERSION,DOWNGRADE ENABLED"
)
MEMBER_TITLES = "ID,STATUS,NAME,PEER ADDRS,CLIENT ADDRS,IS LEARNER"
NUMBER = re.compile(r"\d{1,15}", re.ASCII)
USAGE = """Usage:
  etcdctl member list [-w table]
  etcdctl endpoint status [-w table|fields]
  etcdctl endpoint health
  etcdctl get KEY [--prefix] [--keys-only|--print-value-only] [--limit=N] [--rev=REVISION]
  etcdctl alarm list
  etcdctl alarm disarm
  etcdctl compact REVISION
  etcdctl defrag
  etcdctl snapshot save FILE
  etcdutl snapshot restore FILE

Options:
  --endpoints=cp-1:2379,…   only these members"""


class Typed(NamedTuple):
    """A line: its words after the name of the program, its options, and what grep looks for."""

    words: tuple[str, ...]
    options: dict[str, str]
    grep: str


def parse(line: str) -> Typed | None:
    """Parse a line, or return None if an option is not valid."""
    command, _, piped = line.rpartition("|")
    grep = GREP.fullmatch(piped)
    words, options = [], {}
    given = iter((command if grep else line).split()[1:])
    for word in given:
        found = OPTION.fullmatch(word)
        if found is None:
            words.append(word)
        elif found["name"] in SWITCHES:
            options[found["name"]] = "true"
        elif found["name"] not in OPTIONS:
            return None
        else:
            options[OPTIONS[found["name"]]] = next(given, "") if found["value"] is None else found["value"]
    are_numbers = all(NUMBER.fullmatch(options.get(name, "0")) for name in ("rev", "limit"))
    if options.get("write-out", "simple") not in ("simple", "fields", "table") or not are_numbers:
        return None
    return Typed(tuple(words), options, grep["word"] if grep else "")


def endpoint(member: str) -> str:
    """The address of a member for clients: `cp-1/etcd` becomes cp-1:2379."""
    return f"{machine_of(member)}:2379"


def member_id(member: str) -> int:
    """The ID of a member. Source: etcd `server/etcdserver/api/membership/member.go` (computeMemberID)."""
    known_by = f"https://{machine_of(member)}:2380etcd-cluster"
    return int.from_bytes(hashlib.sha1(known_by.encode(), usedforsecurity=False).digest()[:8])


def alarm_text(member: str) -> str:
    """An alarm as etcdctl prints it."""
    return f"memberID:{member_id(member)} alarm:NOSPACE"


class Etcdctl(Component):
    """Executes one line at a time. Its output is recorded as TerminalPrinted."""

    def __init__(self, machine: Machine, name: str) -> None:
        super().__init__(machine, name)
        self.line = ""  # empty: nothing is running
        self.typed = Typed((), {}, "")
        self.because: Causes = ()
        self.count = 0  # number of requests
        self.asked: list[str] = []  # the members that the command is for
        self.statuses: dict[str, StatusReply] = {}
        self.lines: list[str] = []  # of the output
        self.begun: Instant = 0  # when the last defragmentation began
        self.operations: list[Put | Delete] = []  # the rest of a restore
        self.stopped: list[Any] = []  # the machines whose API server was stopped

    @property
    def file_name(self) -> str:
        """The file that the command names."""
        return self.typed.words[-1]

    def members(self) -> list[str]:
        """Return the addresses of the running members that accept a connection."""
        machines = [machine for machine in self.world.machines.values() if not machine.has_expired]
        running = [f"{machine.name}/etcd" for machine in machines if "etcd" in machine.components]
        return self.named(running)

    def all_members(self) -> list[str]:
        return [f"{name}/etcd" for name, machine in self.world.machines.items() if "etcd" in machine.programs]

    def named(self, members: list[str]) -> list[str]:
        """Return those of the members that --endpoints names, or all."""
        named = self.typed.options.get("endpoints", "").replace("https://", "").split(",")
        return [member for member in members if named == [""] or endpoint(member) in named]

    def execute(self, line: str) -> None:
        """Execute a line such as `etcdctl snapshot save backup.db`."""
        if self.line:
            self.record(TerminalPrinted(line, "Error: another command is still running", 1))
            return
        self.line, self.because = line, self.world.because
        self.typed = parse(line) or Typed((), {}, "")
        self.asked, self.statuses, self.lines = self.members(), {}, []
        number = self.next_id()
        match self.typed.words:
            case ("endpoint", "status"):
                for member in self.asked:
                    self.send(member, Status(number))
            case ("endpoint", "health"):
                self.begun = self.world.now
                for member in self.asked:
                    self.send(member, Range(number, HEALTH_KEY))
                self.asked = self.named(self.all_members())
            case ("member", "list"):
                self.ask(Range(number, HEALTH_KEY))  # it needs a majority, too
            case ("get", key) if key.startswith("/"):
                revision, limit = (int(self.typed.options.get(name, "0")) for name in ("rev", "limit"))
                self.ask(
                    Range(
                        number,
                        key,
                        prefix_end(key) if "prefix" in self.typed.options else "",
                        revision,
                        limit,
                    )
                )
            case ("alarm", "list" | "disarm" as action):
                self.ask(Alarm(number, action))
            case ("compact" | "compaction", word) if NUMBER.fullmatch(word):
                self.ask(Compact(number, int(word)))
            case ("defrag",) if self.asked:
                self.defragment_next()
            case ("snapshot", "save", _):
                self.ask(Range(number, *ALL_KEYS, serializable=True))
            case ("snapshot", "restore", name):
                if not self.file(name).synced:
                    self.end(f"Error: open {name}: no such file or directory", 1)
                    return
                self.stop_api_servers()
                self.after(STOPPED_FOR, self.compare)
                return
            case _:
                self.end(USAGE, 1)
                return
        self.wait()

    def ask(self, request: object) -> None:
        """Send a request to one member."""
        for member in self.asked[:1]:
            self.send(member, request)

    def wait(self) -> None:
        """Give up if etcd does not answer in time."""
        self.arm("answer", TIMEOUT, self.time_out, then=f"Then {self.line.split()[0]} gives up.")

    def next_id(self) -> int:
        """Return the number of the next request."""
        self.count += 1
        return self.count

    def end(self, text: str, exit_code: int = 0) -> None:
        """Record the output, and start the API servers that were stopped."""
        self.disarm("answer")
        text = "\n".join(line for line in text.split("\n") if exit_code or self.typed.grep in line)
        stopped, self.stopped = self.stopped, []
        for machine in stopped:
            machine.start(API_SERVER)
        self.record(TerminalPrinted(self.line, text, exit_code), merge(self.because, self.world.because))
        self.line, self.operations = "", []

    def time_out(self, _: None) -> None:
        """Give up, because etcd does not answer."""
        if self.typed.words == ("defrag",):
            self.next_id()  # a late answer does not count
            self.defragmented("Failed to defragment etcd member[{}]. took {}. (context deadline exceeded)")
        elif self.typed.words == ("endpoint", "health"):
            why = "is unhealthy: failed to commit proposal: context deadline exceeded"
            silent = [f"{endpoint(member)} {why}" for member in self.asked]
            self.end("\n".join([*self.lines, *silent, "Error: unhealthy cluster"]), 1)
        else:
            self.end("Error: context deadline exceeded", 1)

    def receive(self, message: Any, sender: str) -> None:
        if isinstance(message, ConnectionClosed | ConnectionRefused):
            return  # the command times out
        if not self.line or message.id != self.count:
            return  # the answer to an earlier command
        match message:
            case StatusReply():
                self.take_status(message, sender)
            case RangeReply() if self.typed.words[0] == "get":
                self.end(listing(message.key_values, self.typed))
            case RangeReply() if self.typed.words[0] == "member":
                self.end(self.formatted(MEMBER_TITLES, sorted(map(member_row, self.all_members()))))
            case RangeReply() if self.typed.words[0] == "endpoint":
                self.take_health(sender)
            case RangeReply() if self.typed.words[1] == "save":
                self.save(message)
            case RangeReply():
                self.plan_restore(message)
            case TxnReply():
                self.send_next()
            case AlarmReply():
                self.end("\n".join(map(alarm_text, message.members)))
            case CompactReply():
                self.end(f"compacted revision {self.typed.words[1]}")
            case DefragmentReply():
                self.defragmented("Finished defragmenting etcd member[{}]. took {}")
            case Refused() if self.typed.words != ("endpoint", "health"):
                self.end(f"Error: {message.why}", 1)

    def take_status(self, message: StatusReply, sender: str) -> None:
        """Print the status of all members when the last one has answered."""
        self.statuses[sender] = message
        if len(self.statuses) == len(self.asked):
            statuses = sorted(self.statuses.items())
            if self.typed.options.get("write-out") == "fields":
                self.end("\n".join(fields_of(*each) for each in statuses))
            else:
                self.end(self.formatted(STATUS_TITLES, [row_of(*each) for each in statuses]))

    def take_health(self, sender: str) -> None:
        """Note that a member has answered a read, for which it needs a majority."""
        self.asked.remove(sender)
        took = f"{(self.world.now - self.begun) / 1000:g}ms"
        self.lines.append(f"{endpoint(sender)} is healthy: successfully committed proposal: took = {took}")
        if not self.asked:
            self.end("\n".join(self.lines))

    def formatted(self, titles: str, rows: list[list[str]]) -> str:
        """Rows in the format of --write-out."""
        if self.typed.options.get("write-out") == "table":
            return table(titles.split(","), rows)
        return "\n".join(map(", ".join, rows))

    # Defragmentation

    def defragment_next(self) -> None:
        """Ask the next member to defragment its database."""
        self.begun = self.world.now
        self.wait()
        self.send(self.asked[0], Defragment(self.next_id()))

    def defragmented(self, template: str) -> None:
        """Note how a member's defragmentation ended, and ask the next one, or print all results."""
        took = f"{(self.world.now - self.begun) / 1000:g}ms"
        self.lines.append(template.format(endpoint(self.asked.pop(0)), took))
        if self.asked:
            self.defragment_next()
        else:
            self.end("\n".join(self.lines), int(any(line.startswith("Failed") for line in self.lines)))

    # Snapshots

    def save(self, message: RangeReply) -> None:
        """Write the keys and values to the file."""
        names = [name for name in self.machine.disk.files if name != self.file_name]
        for name in names[: 1 - SNAPSHOTS_MAX]:
            del self.machine.disk.files[name]
        content = {each.key: each.value for each in message.key_values}
        self.file(self.file_name).replace([content])
        self.file(self.file_name).sync(self, self.saved)

    def saved(self, _: None) -> None:
        """The file is on the disk."""
        self.end(f"Snapshot saved at {self.file_name}")

    def stop_api_servers(self) -> None:
        """Stop all API servers."""
        for machine in self.world.machines.values():
            if API_SERVER in machine.components:
                machine.kill(API_SERVER)
                self.stopped.append(machine)

    def compare(self, _: None) -> None:
        """Read the present content of etcd, to compare it with the snapshot."""
        self.wait()
        for member in self.members()[:1]:
            self.send(member, Range(self.next_id(), *ALL_KEYS))

    def plan_restore(self, message: RangeReply) -> None:
        """Compare the content of etcd with the snapshot, and send the first changes."""
        (content,) = self.file(self.file_name).synced
        present = {each.key: each.value for each in message.key_values}
        self.operations = [Delete(key) for key in present if key not in content]
        self.operations += [Put(key, value) for key, value in content.items() if present.get(key) != value]
        self.send_next()

    def send_next(self) -> None:
        """Send the next changes, or end if none are left."""
        operations = tuple(self.operations[:OPERATIONS_MAX])
        del self.operations[:OPERATIONS_MAX]
        if operations:
            self.wait()
            for member in self.members()[:1]:
                self.send(member, Txn(self.next_id(), (), operations))
        else:
            self.end(f"restored snapshot {self.file_name}")


def table(titles: list[str], rows: list[list[str]]) -> str:
    widths = [max(map(len, column)) for column in zip(titles, *rows, strict=True)]
    rule = f"+-{'-+-'.join('-' * width for width in widths)}-+"
    head = f"| {' | '.join(map(str.center, titles, widths))} |"
    return "\n".join(
        [rule, head, rule, *(f"| {' | '.join(map(str.rjust, row, widths))} |" for row in rows), rule]
    )


def member_row(member: str) -> list[str]:
    name = machine_of(member)
    return [
        f"{member_id(member):x}",
        "started",
        name,
        f"https://{name}:2380",
        f"https://{name}:2379",
        "false",
    ]


def row_of(member: str, status: StatusReply) -> list[str]:
    """The columns of the status of a member."""
    unused = 100 - status.in_use * 100 // status.size
    size, in_use, quota = map(bytes_for_people, (status.size, status.in_use, status.quota))
    columns = [
        endpoint(member),
        f"{member_id(member):x}",
        VERSION,
        STORAGE_VERSION,
        size,
        in_use,
        f"{unused}%",
    ]
    columns += [quota, str(status.role == "leader").lower(), "false"]
    columns += [str(number) for number in (status.term, status.commit, status.applied)]
    return [*columns, ", ".join(map(alarm_text, status.alarms)), "", "false"]


def fields_of(member: str, status: StatusReply) -> str:
    """The status of a member, one field on each line."""
    fields = {
        "ClusterID": member_id("etcd"),
        "MemberID": member_id(member),
        "Revision": status.revision,
        "RaftTerm": status.term,
        "Version": f'"{VERSION}"',
        "StorageVersion": f'"{STORAGE_VERSION}"',
        "DBSize": status.size,
        "DBSizeInUse": status.in_use,
        "DBSizeQuota": status.quota,
        "Leader": member_id(status.leader) if status.leader else 0,
        "IsLearner": "false",
        "RaftIndex": status.commit,
        "RaftAppliedIndex": status.applied,
        "Errors": f"[{' '.join(map(alarm_text, status.alarms))}]",
        "Endpoint": f'"{endpoint(member)}"',
    }
    return "".join(f'"{name}" : {value}\n' for name, value in fields.items())


def listing(key_values: tuple[KeyValue, ...], typed: Typed) -> str:
    """What `get` prints."""
    texts: list[str] = []
    size = 0
    for each in key_values:
        if size > OUTPUT_MAX:
            texts.append(f"({len(key_values) - len(texts)} more keys are too much for this terminal)")
            break
        value = "" if "keys-only" in typed.options else value_text(each)
        texts.append(value if "print-value-only" in typed.options else f"{each.key}\n{value}")
        size += len(texts[-1])
    return "\n".join(texts)


def value_text(key_value: KeyValue) -> str:
    """Return a value as readable text."""
    value = key_value.value
    return indented(decoded(key_value)) if isinstance(value, dict) else str(value)
