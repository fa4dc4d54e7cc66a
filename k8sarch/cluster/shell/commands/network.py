"""Commands that look up names and send requests.

The result of a request is determined when it is sent, and returned after the server's processing time.
"""

import re
from itertools import pairwise
from typing import NamedTuple

from ...cni.address_plan import DNS_SERVER
from ...cni.connections import REFUSED, TIMED_OUT
from ...cni.names import LOOKUP_TIMEOUT
from ...cni.traces import Trace
from ...kernel.binary import StartError
from ...kernel.clock import Duration, ms, seconds
from ...kernel.cost import charge
from ...runtime.images.unknown import MARK, WORK_TIME, output_of
from ...runtime.refusals import start_server
from ..call import Call, Later, NotSimulated, Outcome, Pause, Program, count_of
from .control import duration_of

URL = re.compile(r"(?:(https?)://)?(?:[^/@]*@)?(\[[^]]*\]|[^/:?#]*)(?::(\d{1,5}))?([/?#].*)?$", re.DOTALL)
CURL_OPTIONS = {  # long options that have a value
    "--max-time": "m", "--connect-timeout": "m", "--output": "o", "--write-out": "w", "--header": "H",
    "--request": "X", "--data": "d", "--data-raw": "d", "--user": "u", "--retry": "--retry",
    "--retry-delay": "--retry-delay",
    "--resolve": "--resolve", "--cacert": "--cacert", "--cert": "--cert", "--key": "--key",
}  # fmt: skip
REASONS = {
    200: "OK",
    201: "Created",
    301: "Moved Permanently",
    302: "Found",
    403: "Forbidden",
    404: "Not Found",
    429: "Too Many Requests",
    500: "Internal Server Error",
    502: "Bad Gateway",
    503: "Service Unavailable",
    504: "Gateway Timeout",
}
HEADERS_MAX = 100
Headers = tuple[tuple[str, str], ...]  # the names are in lower case


class HttpRequest(NamedTuple):
    """A request of curl or wget. `named`: the Host header if it differs from `host`. `token`: for an API
    server."""

    host: str
    port: int
    path: str
    named: str = ""
    token: str = ""
    method: str = "GET"
    content: str = ""
    media: str = "application/json"  # the type of the content
    client_timeout: Duration = 0  # of a client that can wait for an answer that comes later
    headers: Headers = ()


class HttpResponse(NamedTuple):
    """The answer of a server. `error`: REFUSED, TIMED_OUT, UNKNOWN_HOST, EMPTY or NO_FILE."""

    status: int = 0
    text: str = ""
    error: str = ""
    address: str = ""
    took: Duration = 0
    onward: Trace | None = None  # the path from an ingress controller to its backend
    retry_after: int = 0  # seconds
    later: Later | None = None  # gets the answer, if that is not known yet
    location: str = ""  # of a redirect


UNKNOWN_HOST = "Unknown host"
EMPTY = "Empty reply from server"
NO_FILE = "[simulated] The internet is not simulated, so this file cannot be downloaded."
SERVER_STAGES = STARTING, SERVING = "starting", "serving"  # the memory of the command `serve`


def parts_of(url: str) -> tuple[str, int, str]:
    """Return the host, port and path of a URL."""
    charge(5 + len(url[:2_000]) // 5)
    found = URL.match(url[:2_000])
    if not found:
        return url, 80, "/"
    scheme, host, port, path = found.groups()
    path = path or "/"
    return (
        host.strip("[]"),
        int(port or (443 if scheme == "https" else 80)),
        path if path[0] == "/" else f"/{path}",
    )


def headers_in(lines: list[str]) -> Headers:
    """Parse lines such as "Host: tea.example"."""
    pairs = [line.partition(":") for line in lines[:HEADERS_MAX]]
    return tuple((name.lower(), value.strip()) for name, colon, value in pairs if colon)


def send_request(
    call: Call, url: tuple[str, int, str], header: str, limit: Duration, method: str = "", content: str = ""
) -> Pause:
    """Send an HTTP request, and call the command again with the `HttpResponse` as its memory."""
    headers = headers_in(header.splitlines())
    values = dict(headers)
    named, media = values.get("host", ""), values.get("content-type", "application/json")
    token = values.get("authorization", "").removeprefix("Bearer ")
    method = method or ("POST" if content else "GET")
    reply: HttpResponse | Later = call.container.fetch(
        HttpRequest(*url, named, token, method, content, media, limit, headers)
    )
    if isinstance(reply, HttpResponse) and reply.later:
        reply = reply.later
    if isinstance(reply, Later):
        reply.task, reply.value = call.task, HttpResponse(error=TIMED_OUT, took=limit)
        return Pause(limit, reply)
    if reply.error == TIMED_OUT or reply.took > limit:
        return Pause(limit, reply._replace(error=TIMED_OUT, took=limit))
    return Pause(reply.took + ms(1), reply)


def wget(call: Call) -> Outcome:
    """wget"""
    options, urls = call.options(
        "OTtPUo",
        {"--header": "header", "--timeout": "T", "--output-document": "O", "--post-data": "--post-data"},
        repeated=("header",),
    )
    if not urls:
        return call.print_error("missing URL")
    host, port, path = parts_of(urls[0])
    reply = call.memory
    if reply is None:
        limit = duration_of(options.get("T", "")) or seconds(900)
        content = options.get("--post-data", "")
        return send_request(call, (host, port, path), options.get("header", ""), limit, content=content)
    is_quiet = "q" in options
    target = options.get("O") or path.rpartition("/")[2].partition("?")[0] or "index.html"
    if reply.error == NO_FILE:
        return call.print_error(NO_FILE)
    if reply.error == UNKNOWN_HOST:
        return call.print_error(f"bad address '{host}'")
    if not is_quiet:
        call.tasks.write(call.task, 2, f"Connecting to {host} ({reply.address}:{port})\n")
    if reply.error == REFUSED:
        return call.print_error(f"can't connect to remote host ({reply.address}): Connection refused")
    if reply.error == EMPTY:
        return call.print_error("error getting response")
    if reply.error:
        return call.print_error("download timed out")
    status = f"HTTP/1.1 {reply.status} {REASONS.get(reply.status, '')}".rstrip()
    if "S" in options or "--server-response" in options:
        call.tasks.write(call.task, 2, f"  {status}\n  Content-Length: {len(reply.text)}\n")
    if reply.status >= 400:
        return call.print_error(f"server returned error: {status}")
    if "--spider" in options:
        call.tasks.write(call.task, 2, "" if is_quiet else "remote file exists\n")
    elif target == "-":
        call.tasks.write(call.task, 2, "" if is_quiet else "writing to stdout\n")
        call.print(reply.text)
    else:
        if "O" not in options and call.files.exists(call.path(target)):
            return call.print_error(f"can't open '{target}': File exists")
        if call.path(target) != "/dev/null":
            call.files.write(call.path(target), reply.text)
        call.tasks.write(call.task, 2, "" if is_quiet else f"saving to '{target}'\n'{target}' saved\n")
    return 0


def curl(call: Call) -> Outcome:
    """curl"""
    options, urls = call.options("oHXdmAuwTbecFx", CURL_OPTIONS, repeated=("H", "--resolve"))
    if not urls:
        return call.print_error("(2) no URL specified", 2)
    host, port, path = parts_of(urls[0])
    reply = call.memory
    if reply is None:
        limit = duration_of(options.get("m", "")) or seconds(135)
        content, header = options.get("d", ""), options.get("H", "")
        if content.startswith("@"):
            content = call.read() if content == "@-" else call.files.read(call.path(content[1:]))
        for entry in options.get("--resolve", "").splitlines():
            if entry.startswith(f"{host}:{port}:"):
                host, header = entry.rpartition(":")[2], f"Host: {host}\n{header}"
                break
        return send_request(call, (host, port, path), header, limit, options.get("X", ""), content)
    is_quiet = "s" in options or "--silent" in options
    if reply.error == NO_FILE:  # also with --silent
        return call.print_error(NO_FILE)
    if reply.error:
        waited = reply.took // 1_000
        status, text = {
            UNKNOWN_HOST: (6, f"Could not resolve host: {host}"),
            EMPTY: (52, EMPTY),
            REFUSED: (
                7,
                f"Failed to connect to {host} port {port} after {waited} ms: Couldn't connect to server",
            ),
        }.get(reply.error, (28, f"Connection timed out after {waited} milliseconds"))
        written_out(call, options, reply._replace(status=0))
        return status if is_quiet and "S" not in options else call.print_error(f"({status}) {text}", status)
    if reply.status >= 400 and ("f" in options or "--fail" in options):
        written_out(call, options, reply)
        if is_quiet and "S" not in options:
            return 22
        return call.print_error(f"(22) The requested URL returned error: {reply.status}", 22)
    reason = REASONS.get(reply.status, "")
    extra = f"Retry-After: {reply.retry_after}\r\n" if reply.retry_after else ""
    extra += f"Location: {reply.location}\r\n" if reply.location else ""
    head = f"HTTP/1.1 {reply.status} {reason}\r\n{extra}Content-Length: {len(reply.text)}\r\n\r\n"
    text = head + reply.text if "i" in options else reply.text
    if "I" in options or "--head" in options:
        text = head
    if "v" in options:
        call.tasks.write(
            call.task,
            2,
            f"* Connected to {host} ({reply.address}) port {port}\n> GET {path} HTTP/1.1\n>\n< {head}",
        )
    if "o" not in options and "O" not in options:
        call.print(text)
    elif options.get("o") != "/dev/null":
        call.files.write(call.path(options.get("o") or path.rpartition("/")[2] or "index.html"), text)
    written_out(call, options, reply)
    return 0


def written_out(call: Call, options: dict[str, str], reply: HttpResponse) -> None:
    """Print the text of `curl -w`."""
    text = (
        options.get("w", "")
        .replace("%{http_code}", f"{reply.status:03}")
        .replace("%{response_code}", f"{reply.status:03}")
        .replace("%{time_total}", f"{reply.took / 1_000_000:.6f}")
    )
    call.print(text.replace("\\n", "\n"))


def wait_for_dns(call: Call) -> Outcome:
    """Wait in vain for the answer of a DNS server."""
    if call.memory is None:
        return Pause(LOOKUP_TIMEOUT)
    call.print("" if call.name == "getent" else ";; connection timed out; no servers could be reached\n")
    return 2 if call.name == "getent" else 1


def look_up(call: Call) -> Outcome:
    """nslookup"""
    if not call.container.has_dns:
        return wait_for_dns(call)
    if asks_for_services(call):
        return print_service_records(call)
    _, words = call.options()
    name = words[0] if words else "localhost"
    full, addresses = call.container.look_up(name)
    if call.container.has_old_nslookup:
        call.print(
            f"Server:    {DNS_SERVER}\nAddress 1: {DNS_SERVER} kube-dns.kube-system.svc.cluster.local\n\n"
        )
        if not addresses:
            return call.print_error(f"can't resolve '{name}'")
        rows = [f"Address {place}: {address} {full}\n" for place, address in enumerate(addresses, 1)]
        call.print(f"Name:      {name}\n" + "".join(rows))
        return 0
    call.print(f"Server:\t\t{DNS_SERVER}\nAddress:\t{DNS_SERVER}:53\n\n")
    aliases = call.container.aliases(name)
    call.print("".join(f"{one}\tcanonical name = {other}\n" for one, other in pairwise(aliases)))
    if not addresses and not aliases:
        call.print(f"** server can't find {name}: NXDOMAIN\n\n")
        return 1
    call.print("".join(f"Name:\t{full}\nAddress: {address}\n" for address in addresses) + "\n")
    return 0


def asks_for_services(call: Call) -> bool:
    """Return whether the arguments name the record type SRV, as in `dig SRV` or `nslookup -type=srv`."""
    return len(call.arguments) > 1 and any(
        word.lower().endswith("=srv") or word.lower() == "srv" for word in call.arguments
    )


def print_service_records(call: Call) -> Outcome:
    """nslookup, dig and host, for the record type SRV"""
    names = [
        word for word in call.arguments if not word.startswith(("+", "-", "@")) and word.lower() != "srv"
    ]
    full, records = call.container.service_records(names[0] if names else "")
    if call.name == "dig":
        head = "" if "+short" in call.arguments else f"{full}.\t30\tIN\tSRV\t"
        call.print("".join(f"{head}{record}\n" for record in records))
        return 0
    if not records:
        call.print(f"** server can't find {full}: NXDOMAIN\n")
        return 1
    words = " has SRV record " if call.name == "host" else "\tservice = "
    call.print("".join(f"{full}{words}{record}\n" for record in records))
    return 0


def dig(call: Call) -> Outcome:
    """dig, host and getent hosts"""
    if not call.container.has_dns:
        return wait_for_dns(call)
    if asks_for_services(call):
        return print_service_records(call)
    words = [
        word for word in call.arguments if not word.startswith(("+", "-", "@")) and word not in ("hosts", "A")
    ]
    name = words[0] if words else ""
    full, addresses = call.container.look_up(name)
    if call.name == "getent":
        call.print("".join(f"{address:15} {full}\n" for address in addresses[:1]))
        return 0 if addresses else 2
    if call.name == "host":
        missing = f"Host {name} not found: 3(NXDOMAIN)\n"
        call.print("".join(f"{full} has address {address}\n" for address in addresses) or missing)
        return int(not addresses)
    if "+short" in call.arguments:
        call.print("".join(f"{address}\n" for address in addresses))
        return 0
    rows = "".join(f"{full}.\t30\tIN\tA\t{address}\n" for address in addresses)
    status = "NOERROR" if addresses else "NXDOMAIN"
    call.print(
        f";; ->>HEADER<<- opcode: QUERY, status: {status}\n\n;; ANSWER SECTION:\n{rows}\n"
        f";; SERVER: {DNS_SERVER}#53\n"
    )
    return 0


def ping(call: Call) -> Outcome:
    """ping"""
    options, words = call.options("cwWi")
    name = words[0] if words else ""
    _, addresses = call.container.look_up(name)
    if not addresses:
        return call.print_error(f"bad address '{name}'")
    most = count_of(options.get("c", ""), 0)
    sent, received = call.memory or (0, 0)
    if sent == 0:
        call.print(f"PING {name} ({addresses[0]}): 56 data bytes\n")
    if not most or sent < most:
        is_there = call.container.reaches(addresses[0])
        if is_there:
            call.print(f"64 bytes from {addresses[0]}: seq={sent} ttl=62 time=0.312 ms\n")
        return Pause(seconds(1), (sent + 1, received + is_there))
    loss = 100 * (sent - received) // sent
    call.print(
        f"\n--- {name} ping statistics ---\n"
        f"{sent} packets transmitted, {received} packets received, {loss}% packet loss\n"
    )
    return int(received == 0)


def netcat(call: Call) -> Outcome:
    """nc and telnet: listen, or try a port"""
    options, words = call.options("pwesc")
    if "l" in options or "--listen" in options:
        port = options.get("p") or next((word for word in words if word.isdecimal()), "")
        return serve_on(call, count_of(port, 0))
    if len(words) < 2 or not words[1].isdecimal() or len(words[1]) > 5:
        return call.print_error("usage: nc [-lvz] HOST PORT")
    host, number = words[0], int(words[1])
    reply = call.memory
    if reply is None:
        reply = call.container.fetch(HttpRequest(host, number, "/"))
        limit = duration_of(options.get("w", "")) or seconds(130)
        return Pause(limit if reply.error == TIMED_OUT else ms(2), reply)
    if reply.error == UNKNOWN_HOST:
        return call.print_error(f"bad address '{host}'")
    if reply.error not in ("", EMPTY, NO_FILE):
        server = f"{host} ({reply.address}:{number}): " if "v" in options else ""
        return call.print_error(server + reply.error)
    if "v" in options:
        call.tasks.write(call.task, 2, f"{host} ({reply.address}:{number}) open\n")
    call.print("" if "z" in options else reply.text)
    return 0


def serve_on(call: Call, port: int) -> Pause:
    """Listen on a port until a signal ends the command."""
    call.task.ports = (port,)
    return Pause(None)


def serve(call: Call) -> Outcome:
    """The server of the image, or any program that is not simulated"""
    image = call.host.image
    is_own = image.is_known and image.starts is not None and call.name == image.program
    if call.memory not in SERVER_STAGES and not is_own and not is_main_server(call):
        return pretend(call)
    if call.memory is None:
        if is_own and (status := configure_server(call)):
            return status
        return Pause(call.container.work(image.starts or 0), STARTING)
    if call.memory == STARTING and image.is_known and not is_own:
        call.print(f"{MARK} {call.name[:100]} does not run here. We pretend that it answers requests.\n")
    elif call.memory == STARTING:
        call.print("".join(f"{line}\n" for line in image.prints))
    call.task.ports = image.ports or (0,)
    return Pause(None, SERVING)


def configure_server(call: Call) -> int:
    """Let the server of an image read its configuration. Returns its exit code, or 0 if it starts."""
    container = call.container
    try:
        call.print(start_server(container, call.arguments))
    except StartError as error:
        call.tasks.write(call.task, 2, f"{error}\n")
        return error.exit_code
    if call.task.root != 1 and container.is_serving:
        raise NotSimulated("a second server in one container")
    return 0


def is_main_server(call: Call) -> bool:
    """Return whether a program that is not simulated is the one for which its container keeps running:
    the last command of the container's script, or one that it starts in the background."""
    task = call.task
    if task.root != 1 or call.container.process.config.runs_to_completion:
        return False
    parent = call.tasks.tasks.get(task.parent)
    if parent is not None and parent.background == task.number:
        return True
    if not (task.is_replaced or task.is_at_end) or task.is_forked:
        return False
    while parent is not None and parent.is_at_end and not parent.is_forked:  # a script that calls a script
        task, parent = parent, call.tasks.tasks.get(parent.parent)
    return task.number == 1


def pretend(call: Call) -> Outcome:
    """A program that is not simulated, and that does its work and ends"""
    image = call.host.image
    if call.memory is None and call.task.root == 1:
        return Pause(WORK_TIME)
    call.container.process.guesses += 1
    call.tasks.write(call.task, 2 if image.is_known else 1, output_of(call.name, image))
    return 0


def web_server(call: Call) -> Outcome:
    """httpd of busybox"""
    if call.host.image.program == "httpd":  # Apache
        return serve(call)
    options, _ = call.options("phcu")
    port = options.get("p", "80").rpartition(":")[2]
    call.task.variables["WEB_ROOT"] = call.path(options.get("h", "."))
    if "f" not in options:
        return in_background(call, "-f")
    return serve_on(call, count_of(port, 80))


def in_background(call: Call, *arguments: str) -> list[str]:
    """Return the command that starts a daemon with these further arguments, and ends."""
    return ["sh", "-c", '"$@" &', "sh", call.word, *arguments, *call.arguments]


def interfaces(call: Call) -> int:
    """ip and ifconfig"""
    subject = next((word for word in call.arguments if not word.startswith("-")), "")
    if call.name == "ip" and not "address".startswith(subject) and not "link".startswith(subject):
        raise NotSimulated(f"`ip {subject}` in a container")
    call.print(
        "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536\n    inet 127.0.0.1/8 scope host lo\n"
        f"2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1450\n    inet {call.host.ip}/24 scope global eth0\n"
    )
    return 0


NETWORK: dict[str, Program] = {
    "wget": wget,
    "curl": curl,
    "nslookup": look_up,
    **dict.fromkeys(("dig", "host", "getent"), dig),
    "ping": ping,
    **dict.fromkeys(("ip", "ifconfig"), interfaces),
    **dict.fromkeys(("nc", "netcat", "ncat", "telnet"), netcat),
    "httpd": web_server,
}
