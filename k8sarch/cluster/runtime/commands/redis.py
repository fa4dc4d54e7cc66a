"""redis-cli: commands for strings, lists, expiry and the configuration. Others answer that they are not
simulated.

The data is stored in the snapshot file of the server. It survives a restart if that file is on a volume.

Source: redis.io/docs/latest/commands; redis `src/redis-cli.c` (output without a terminal), `redis.conf`.
"""

import posixpath
import re
from itertools import pairwise
from typing import Any

import orjson

from ...kernel.clock import Instant, seconds
from ...kernel.cost import charge, charge_bytes
from ...kernel.files import FileFault, Files
from ...shell.call import Call, parse_count
from ...shell.commands.lines import join_lines, split_lines
from ...shell.dialects import Dialect
from ...shell.options import Programs
from ...shell.patterns import matches
from ..container_config import ContainerConfig
from .container import get_container

SNAPSHOT_PATH = "/data/dump.rdb"
EXPIRES = "\0expires"  # the key of the snapshot file that lists when the others expire
PORT = 6379
KEYS_MAX = 10_000
UNITS = {"kb": 1024, "mb": 1024**2, "gb": 1024**3, "k": 1000, "m": 1000**2, "g": 1000**3}
SETTINGS = {
    "maxmemory": "0",
    "maxmemory-policy": "noeviction",
    "appendonly": "no",
    "save": "3600 1 300 100 60 10000",
    "dir": "/data",
    "port": "6379",
    "databases": "16",
    "requirepass": "",
}
WRONG_TYPE = "WRONGTYPE Operation against a key holding the wrong kind of value\n"
LIST_COMMANDS = ("LPUSH", "RPUSH", "LRANGE", "LLEN")
STRING_COMMANDS = ("GET", "INCR", "DECR", "INCRBY", "APPEND")
ARGUMENTS_MIN = {  # command → minimum number of arguments
    "GET": 1, "SET": 2, "DEL": 1, "EXISTS": 1, "INCR": 1, "DECR": 1, "INCRBY": 2, "APPEND": 2, "KEYS": 1,
    "LPUSH": 2, "RPUSH": 2, "LRANGE": 3, "LLEN": 1, "CONFIG": 2, "TYPE": 1,
}  # fmt: skip
REDIS_CLI = Dialect(
    unknown="Unrecognized option or bad number of args for: '{word}'",
    no_value="Unrecognized option or bad number of args for: '{word}'",
    has_clusters=False,
)
REDIS = Programs()


@REDIS.register(
    "redis-cli",
    "-h= -p= -a|--pass= -n= -u= -c -e --cacert= --cert= --key= --user= --insecure --no-auth-warning --raw "
    "--tls",
    lacks="-23DdirstvXx askpass bigkeys cacertdir cluster csv eval functions-rdb hotkeys intrinsic-latency "
    "json latency ldb lru-test memkeys no-raw pattern pipe quoted rdb replica scan show-pushes sni stat tls "
    "verbose",
    dialect=REDIS_CLI,
    until_operand=True,
)
def redis_client(call: Call) -> int:
    """redis-cli"""
    options, words = call.options, call.operands
    host, port = options.get("h") or "127.0.0.1", options.get("p") or str(PORT)
    server = get_container(call).server_at(host, parse_count(port, 0))
    if isinstance(server, str):
        call.tasks.write(call.task, 2, f"Could not connect to Redis at {host}:{port}: {server}\n")
        return 1
    commands = [words] if words else [line.split() for line in split_lines(call.read()) if line.strip()]
    files = server[0]
    before = load_data(files)
    data = dict(before)
    lifetimes = Lifetimes(data, call.tasks.now)
    answers = [lifetimes.answer(command) or execute(server, data, command) for command in commands]
    lifetimes.store()
    if data != before:
        try:
            save(files, data)
        except FileFault as fault:
            answers = [
                f"MISCONF Redis is configured to save RDB snapshots, but it's unable to persist: {fault}\n"
            ]
    call.print(join_lines(answers))
    return 0


class Lifetimes:
    """When the keys of `data` expire. Keys whose time has passed are removed."""

    def __init__(self, data: dict[str, Any], now: Instant) -> None:
        self.data = data
        self.now = now
        self.ends: dict[str, Instant] = {}
        for end, _, key in (entry.partition(" ") for entry in data.pop(EXPIRES, ())):
            charge(1)
            self.expire(key, int(end) if end.isascii() and end.isdecimal() and len(end) < 20 else 0)

    def expire(self, key: str, end: Instant) -> None:
        self.ends[key] = end
        if end <= self.now:
            self.data.pop(key, None)

    def answer(self, words: list[str]) -> str:
        """Run a command that concerns expiry, and return its answer; "" for any other command."""
        key = words[1] if len(words) > 1 else ""
        if key not in self.data:
            self.ends.pop(key, None)
        match [words[0].upper(), *words[2:]]:
            case ["SET", _]:
                self.ends.pop(key, None)
            case ["SET", value, "EX" | "ex", time] | ["SETEX", time, value]:
                self.data[key] = value
                self.expire(key, self.now + seconds(parse_count(time, 0)))
                return "OK"
            case ["EXPIRE", time]:
                exists = key in self.data
                self.expire(key, self.now + seconds(parse_count(time, 0)))
                return str(int(exists))
            case ["PERSIST"]:
                return str(int(self.ends.pop(key, None) is not None))
            case ["TTL"] if key in self.ends:
                return str(round((self.ends[key] - self.now) / seconds(1)))
            case ["TTL"]:
                return "-1" if key in self.data else "-2"
        return ""

    def store(self) -> None:
        """Put the times back into the data."""
        if entries := [f"{end} {key}" for key, end in self.ends.items() if key in self.data]:
            self.data[EXPIRES] = entries


def load_data(files: Files) -> dict[str, Any]:
    """Return the strings and lists in the snapshot file by key. A damaged file has none."""
    text = files.content(SNAPSHOT_PATH) or "{}"
    charge(len(text) // 15)
    try:
        data = orjson.loads(text)
    except orjson.JSONDecodeError:
        return {}
    values = data.values() if isinstance(data, dict) else [None]
    texts = (text for value in values for text in (value if isinstance(value, list) else [value]))
    return data if all(isinstance(text, str) for text in texts) else {}


def save(files: Files, data: dict[str, Any]) -> None:
    """Write the snapshot file. Raises FileFault."""
    if len(data) > KEYS_MAX:
        raise FileFault("too many keys")
    files.make_directory(posixpath.dirname(SNAPSHOT_PATH), True)
    files.write(SNAPSHOT_PATH, orjson.dumps(data).decode())


def execute(server: tuple[Files, ContainerConfig], data: dict[str, Any], words: list[str]) -> str:
    """Run one command. Returns the answer as redis-cli prints it without a terminal."""
    charge(5 + len(words))
    files, config = server
    name, arguments = words[0].upper(), words[1:]
    if len(arguments) < ARGUMENTS_MIN.get(name, 0):
        return f"ERR wrong number of arguments for '{name.lower()}' command\n"
    if name == "PING":
        return arguments[0] if arguments else "PONG"
    if name == "CONFIG":
        settings = {**SETTINGS, **read_settings(files, config)}
        if arguments[0].upper() == "GET":
            return "\n".join(f"{key}\n{settings[key]}" for key in settings if key == arguments[1].lower())
        return "ERR CONFIG SET is not simulated; change the configuration file\n"
    answer = apply_command(data, name, arguments)
    charge_bytes(len(answer))
    return answer


def apply_command(data: dict[str, Any], name: str, arguments: list[str]) -> str:
    """Apply a command to the data. Returns the answer."""
    key = arguments[0] if arguments else ""
    value = data.get(key)
    charge(len(value or "") // 40)
    if value is not None and name in (STRING_COMMANDS if isinstance(value, list) else LIST_COMMANDS):
        return WRONG_TYPE
    if name in LIST_COMMANDS:
        items = value or []
        if name in ("LPUSH", "RPUSH"):
            items = [*arguments[:0:-1], *items] if name == "LPUSH" else [*items, *arguments[1:]]
            data[key] = items
        if name != "LRANGE":
            return str(len(items))
        first, last = (int(word) if re.fullmatch(r"-?\d{1,9}", word) else 0 for word in arguments[1:3])
        return "\n".join(items[slice(*slice_bounds(first, last, len(items)))])
    if name in ("INCR", "DECR", "INCRBY"):
        increment = arguments[1] if name == "INCRBY" else "1" if name == "INCR" else "-1"
        if not all(re.fullmatch(r"-?\d{1,18}", word) for word in (value or "0", increment)):
            return "ERR value is not an integer or out of range\n"
        data[key] = str(int(value or 0) + int(increment))
        return data[key]
    match name:
        case "SET" if len(arguments) > 2:
            return "ERR syntax error, or an option other than EX, which is not simulated\n"
        case "SET":
            data[key] = arguments[1]
            return "OK"
        case "GET":
            return value or ""
        case "APPEND":
            data[key] = f"{value or ''}{arguments[1]}"
            return str(len(data[key]))
        case "DEL":
            return str(sum(data.pop(word, None) is not None for word in arguments))
        case "EXISTS":
            return str(sum(word in data for word in arguments))
        case "TYPE":
            return "none" if value is None else "list" if isinstance(value, list) else "string"
        case "KEYS":
            return "\n".join(word for word in data if matches(key, word))
        case "DBSIZE":
            return str(len(data))
        case "FLUSHALL" | "FLUSHDB":
            data.clear()
            return "OK"
        case "SAVE" | "BGSAVE":
            return "OK"
        case "INFO":
            return "# Server\nredis_mode:standalone\n# Replication\nrole:master"
    return f"ERR unknown command '{name.lower()}', or one that is not simulated\n"


def slice_bounds(first: int, last: int, length: int) -> tuple[int, int]:
    """Return the slice for a range of Redis, which includes its end. Negative numbers count from the end."""
    first, last = (max(index + length, -1) if index < 0 else index for index in (first, last))
    return max(first, 0), last + 1


def read_settings(files: Files, config: ContainerConfig) -> dict[str, str]:
    """Return the settings of a server: those in its arguments, and those in its configuration file when it
    started."""
    words = [*config.command, *config.args]
    path = next((word for word in words if word.endswith(".conf")), "")
    charge(2 * len(words) + sum(1 + len(mount.files) // 5 for mount in config.mounts))
    text = next(
        (
            dict(mount.files)[name]
            for mount in config.mounts
            if (name := path.removeprefix(mount.path.rstrip("/") + "/")) in dict(mount.files)
        ),
        files.read(path) if files.is_file(path) else "",
    )
    charge(len(text) // 20 + 3 * text.count("\n"))
    lines = [line.partition(" ")[::2] for line in split_lines(text) if line[:1] not in ("", "#")]
    lines += [(word[2:], value) for word, value in pairwise(words) if word[:2] == "--"]
    return {name.lower(): normalize_setting(value.strip()) for name, value in lines}


def normalize_setting(value: str) -> str:
    """Return a value of the configuration without quotes, and sizes in bytes: "2097152" for "2mb"."""
    size = re.fullmatch(r"(\d{1,9})([kmg]b?)", value.lower())
    if size:
        return str(int(size[1]) * UNITS[size[2]])
    return value.replace('"', "") if value.count('"') % 2 == 0 else value
