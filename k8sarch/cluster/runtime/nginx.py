"""nginx: reads its configuration, and refuses one that is certainly wrong.

Source: nginx.org, "Alphabetical index of directives"; the messages are those of nginx 1.22.1.

Simplified: of the directives of nginx, these have an effect: include, listen, root, return, the paths that it
writes to, and a location with a plain prefix. A response that depends on others is replaced by a line that
says so. A misspelt directive is noticed only if its first word is wrong.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from typing import TYPE_CHECKING

from ..kernel.cost import charge
from ..kernel.files import Files
from ..shell.call import MARK

if TYPE_CHECKING:
    from .surroundings import Surroundings

UNPRIVILEGED = "nginxinc/nginx-unprivileged"
IMAGES = ("nginx", UNPRIVILEGED)  # those whose configuration is known
MAIN_FILE = "/etc/nginx/nginx.conf"
TEXT_MAX, FILES_MAX = 16_384, 20  # of all files
DEPTH_MAX = 5  # blocks in which the location of a directive is sought
TOKEN = re.compile(r"""#.*|"(?:\\.|[^"\\])*+"|'(?:\\.|[^'\\])*+'|[;{}]|(?:\$\{|[^\s;{])++""")
FIRST_WORD_LIST = """
absolute accept access add addition aio alias allow ancient auth autoindex break charset chunked client
connection create daemon dav debug default deny directio disable early empty env epoll error etag events
expires fastcgi flv geo grpc gunzip gzip hash http http2 http3 if ignore imap include index internal ip
keepalive large least limit lingering listen load location lock log mail map master max memcached merge min
mirror modern mp4 msie multi open output override pass pcre pid pop3 port post postpone preread protocol proxy
quic random read real recursive referer request reset resolver return rewrite root satisfy scgi secure send
sendfile server set slice smtp source split ssi ssl starttls sticky stream stub sub subrequest tcp thread
timeout timer try types underscores uninitialized upstream use user userid uwsgi valid variables worker
working xclient zone
"""
FIRST_WORDS = frozenset(FIRST_WORD_LIST.split())
TABLE_BLOCKS = ("types", "map", "geo", "split_clients", "charset_map")  # blocks that contain no directives
BLOCKS = {  # directive → the blocks in which it is allowed
    **dict.fromkeys(("events", "http", "user", "worker_processes", "pid"), ("",)),
    "server": ("http", "stream", "mail", "upstream"),
    "upstream": ("http", "stream"),
    "location": ("server", "location"),
    "listen": ("server",),
}
ONE_ARGUMENT = ("root", "alias", "proxy_pass", "include", "pid", "worker_processes", "worker_connections")
RESPONSE_DIRECTIVES = (
    "alias",
    "auth_basic",
    "deny",
    "fastcgi_pass",
    "if",
    "proxy_pass",
    "rewrite",
    "try_files",
)
TEMP_PATH_KINDS = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")


class ConfigError(Exception):
    """nginx does not start. The text is its message."""


@dataclass(slots=True)
class NginxConfig:
    """`locations`: prefix → directive → its arguments; the prefix is "" outside of locations. `is_plain`:
    whether a prefix alone decides the response. `hosts`: upstream host → where it is named."""

    ports: list[int] = field(default_factory=list)
    locations: dict[str, dict[str, list[str]]] = field(default_factory=lambda: {"": {}})
    hosts: dict[str, str] = field(default_factory=dict)
    upstreams: list[str] = field(default_factory=list)
    texts: dict[str, str] = field(default_factory=dict)  # of the files that were read, by path
    is_plain: bool = True

    def read(self, files: Files, path: str, blocks: list[list[str]], where: str = "") -> None:
        """Read a file within `blocks`, the directives that enclose it. Raises ConfigError."""
        if (text := files.content(path)) is None:
            raise ConfigError(f'open() "{path}" failed (2: No such file or directory){where}')
        charge(50 + min(len(text), TEXT_MAX))
        is_large = len(text) + sum(map(len, self.texts.values())) > TEXT_MAX or len(self.texts) >= FILES_MAX
        if is_large or path in self.texts:
            self.is_plain = self.is_plain and not is_large
            return
        self.texts[path], depth = text, len(blocks)
        for words, end, where in parse_statements(text, path):
            if end == "}" and not words and len(blocks) > depth:
                blocks.pop()
            elif not end and (words or len(blocks) > depth):
                expected = '";" or "}"' if words else '"}"'
                raise ConfigError(f"unexpected end of file, expecting {expected}{where}")
            elif end == "}" or (end and not words):
                raise ConfigError(f'unexpected "{end}"{where}')
            elif words and (not blocks or blocks[-1][0] not in TABLE_BLOCKS):
                self.check(words, end, blocks[-1][0] if blocks else "", where)
                self.apply(files, words, blocks, where)
            if end == "{":
                blocks.append(words)

    def check(self, words: list[str], end: str, block: str, where: str) -> None:
        """Raise ConfigError if a directive is certainly wrong."""
        name = words[0]
        if name.partition("_")[0] not in FIRST_WORDS and "load_module" not in self.locations[""]:
            raise ConfigError(f'unknown directive "{name}"{where}')
        if block not in BLOCKS.get(name, (block,)):
            raise ConfigError(f'"{name}" directive is not allowed here{where}')
        if end == "{" and name in (*ONE_ARGUMENT, "listen", "server_name", "index", "return"):
            raise ConfigError(f'directive "{name}" is not terminated by ";"{where}')
        if (name in ONE_ARGUMENT and len(words) != 2) or words in (["listen"], ["return"], ["location"]):
            raise ConfigError(f'invalid number of arguments in "{name}" directive{where}')
        if name == "listen" and words[2:3] in (["server_name"], ["root"], ["listen"], ["index"]):
            raise ConfigError(f'invalid parameter "{words[2]}"{where}')

    def apply(self, files: Files, words: list[str], blocks: list[list[str]], where: str) -> None:
        """Note the effect of a directive. Raises ConfigError."""
        name, *arguments = words
        first = arguments[0] if arguments else ""
        if name == "include":
            folder, pattern = posixpath.split(posixpath.join("/etc/nginx", first))
            start, star, end = pattern.partition("*")
            for file in sorted(files.names(folder))[:FILES_MAX] if star else [pattern]:
                if file.startswith(start) and file.endswith(end):
                    self.read(files, f"{folder}/{file}", blocks, where)
        elif name == "listen" and (port := re.search(r"(?:^|:)([0-9]{1,5})$", first)):
            self.ports.append(int(port[1]))
        elif name == "upstream":
            self.upstreams.append(first)
        elif name in ("proxy_pass", "server") and first:
            if "$" not in first and "unix:" not in first and "[" not in first and "resolve" not in arguments:
                self.hosts.setdefault(re.split("[:/]", first.rpartition("://")[2])[0], where)
        elif (name == "server" and name in self.locations[""]) or first in ("~", "~*"):
            self.is_plain = False
        prefix = next((block[-1] for block in reversed(blocks[-DEPTH_MAX:]) if block[0] == "location"), "")
        self.locations.setdefault(prefix, {})[name] = arguments

    def respond(self, path: str) -> tuple[int, str] | str:
        """Return the status and the body for a path, or the folder in which its file is."""
        charge(len(self.locations))
        prefix = max((prefix for prefix in self.locations if path.startswith(prefix)), key=len)
        directives = self.locations[""] | self.locations[prefix]
        code, *body = directives.get("return") or [""]
        if self.is_plain and "if" not in directives and re.fullmatch("[245][0-9][0-9]", code):
            return int(code), "".join(body).replace("\\n", "\n")
        unknown = [name for name in (*RESPONSE_DIRECTIVES, "return") if name in directives]
        if unknown or not self.is_plain:
            feature = unknown[0] if unknown else "the choice of a server or location"
            return 200, f"{MARK} nginx: {feature} is not simulated. This line stands for the response.\n"
        return directives.get("root", ["/etc/nginx/html"])[0]


def parse_statements(text: str, path: str) -> Iterator[tuple[list[str], str, str]]:
    """Yield the words of each statement, the character that ends it ("" at the end), and its place."""
    words: list[str] = []
    for token in TOKEN.finditer(text):
        if token[0] in (";", "{", "}"):
            line = text.count("\n", 0, token.end()) + 1
            yield words, token[0], f" in {path}:{line}"
            words = []
        elif not token[0].startswith("#"):
            words.append(token[0][1:-1] if token[0][0] in "\"'" else token[0])
    line = text.count("\n") + 1
    yield words, "", f" in {path}:{line}"


def load_config(container: Surroundings, arguments: Sequence[str]) -> NginxConfig:
    """Read the configuration, and check what nginx needs to start. Raises ConfigError."""
    config, files = NginxConfig(), container.files
    config.read(files, dict(pairwise(arguments)).get("-c", MAIN_FILE), [])
    settings = config.locations[""]
    if "events" not in settings and config.is_plain:
        raise ConfigError('no "events" section in configuration')
    for host, where in list(config.hosts.items())[:FILES_MAX]:
        if host not in config.upstreams and not container.look_up(host)[1]:
            raise ConfigError(f'host not found in upstream "{host}"{where}')
    for kind in TEMP_PATH_KINDS if "http" in settings else ():
        default_path = f"/var/cache/nginx/{kind.removesuffix('_body')}_temp"
        check_writable(container, "mkdir()", (settings.get(f"{kind}_temp_path") or [default_path])[0])
    pid_option = re.search(r"\bpid\s+([^\s;]+)", " ".join(arguments))  # with -g
    check_writable(
        container, "open()", pid_option[1] if pid_option else settings.get("pid", ["/run/nginx.pid"])[0]
    )
    if files.is_directory("/etc/nginx/templates"):  # the entrypoint would make more files of these
        config.is_plain = False
        config.ports.append(0)
    return config


def check_writable(container: Surroundings, function: str, path: str) -> None:
    """Raise ConfigError unless nginx can create a file. /var/run is a link to /run."""
    names = path, path.removeprefix("/var") if path.startswith("/var/run/") else f"/var{path}"
    mounts = [container.files.find(name)[0] for name in names]
    if any(mount.path and not mount.is_read_only for mount in mounts):
        return
    if mounts[0].is_read_only:
        raise ConfigError(f'{function} "{path}" failed (30: Read-only file system)')
    if container.user.id and not path.startswith(("/tmp/", "/var/tmp/", "/dev/")):
        raise ConfigError(f'{function} "{path}" failed (13: Permission denied)')
