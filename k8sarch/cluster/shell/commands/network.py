"""Commands that send requests.

The result of a request is determined when it is sent, and returned after the server's processing time.
"""

import re
from typing import NamedTuple

from ...cni.connections import REFUSED, TIMED_OUT
from ...cni.traces import Trace
from ...kernel.clock import Duration, ms, seconds
from ...kernel.cost import charge
from ..call import Call, Later, Outcome, Pause, parse_count
from ..dialects import GETOPT, LETTERS_ONLY, Dialect
from ..options import Programs
from .control import parse_duration

URL = re.compile(r"(?:(https?)://)?(?:[^/@]*@)?(\[[^]]*\]|[^/:?#]*)(?::(\d{1,5}))?([/?#].*)?$", re.DOTALL)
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
CURL = Dialect(
    unknown="curl: option {word}: is unknown",
    no_value="curl: option {word}: requires parameter",
    hint="curl: try 'curl --help' or 'curl --manual' for more information",
    status=2,
)
NETWORK = Programs()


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


def split_url(url: str) -> tuple[str, int, str]:
    """Return the host, port and path of a URL."""
    charge(5 + len(url[:2_000]) // 5)
    match = URL.match(url[:2_000])
    if not match:
        return url, 80, "/"
    scheme, host, port, path = match.groups()
    path = path or "/"
    return (
        host.strip("[]"),
        int(port or (443 if scheme == "https" else 80)),
        path if path[0] == "/" else f"/{path}",
    )


def parse_headers(lines: list[str]) -> Headers:
    """Parse lines such as "Host: tea.example"."""
    pairs = [line.partition(":") for line in lines[:HEADERS_MAX]]
    return tuple((name.lower(), value.strip()) for name, colon, value in pairs if colon)


def send_request(
    call: Call, url: tuple[str, int, str], header: str, limit: Duration, method: str = "", content: str = ""
) -> Pause:
    """Send an HTTP request, and call the command again with the `HttpResponse` as its memory."""
    headers = parse_headers(header.splitlines())
    values = dict(headers)
    host_header, content_type = values.get("host", ""), values.get("content-type", "application/json")
    token = values.get("authorization", "").removeprefix("Bearer ")
    method = method or ("POST" if content else "GET")
    reply = call.host.fetch(
        HttpRequest(*url, host_header, token, method, content, content_type, limit, headers)
    )
    if isinstance(reply, HttpResponse) and reply.later:
        reply = reply.later
    if isinstance(reply, Later):
        reply.task, reply.value = call.task, HttpResponse(error=TIMED_OUT, took=limit)
        return Pause(limit, reply)
    if reply.error == TIMED_OUT or reply.took > limit:
        return Pause(limit, reply._replace(error=TIMED_OUT, took=limit))
    return Pause(reply.took + ms(1), reply)


@NETWORK.register(
    "wget",
    "-4|--inet4-only -O|--output-document= -S|--server-response -T|--timeout= -U|--user-agent= -c|--continue "
    "-q|--quiet -t|--tries= --header= --no-check-certificate --no-verbose --post-data= --spider",
    lacks="-6AaBbDdEeFHhIiKkLlmNnoPpQRrVvwXxY accept adjust append ask auth background backup backups base "
    "bind body ca certificate ciphers compression config connect content convert crl cut debug default "
    "delete directory dns domains exclude execute follow force ftp ftps hsts http https ignore include inet "
    "input keep level limit load local max method mirror no output page password pinnedpubkey "
    "post prefer preserve private progress protocol proxy quota random read recursive referer regex reject "
    "rejected relative remote report restrict retr retry save secure show span start strict timestamping "
    "trust unlink use user verbose wait waitretry warc xattr",
    status=2,
)
def wget(call: Call) -> Outcome:
    """wget"""
    options, urls = call.options, call.operands
    if not urls:
        return call.print_error("missing URL")
    host, port, path = split_url(urls[0])
    reply = call.memory
    if reply is None:
        limit = parse_duration(options.get("T", "")) or seconds(900)
        content = options.get("post-data", "")
        header = "\n".join(options.getlist("header"))
        return send_request(call, (host, port, path), header, limit, content=content)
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
    if "S" in options:
        call.tasks.write(call.task, 2, f"  {status}\n  Content-Length: {len(reply.text)}\n")
    if reply.status >= 400:
        return call.print_error(f"server returned error: {status}")
    if "spider" in options:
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


@NETWORK.register(
    "curl",
    "-4|--ipv4 -A|--user-agent= -H|--header= -I|--head -L|--location -O|--remote-name -S|--show-error "
    "-X|--request= -b|--cookie= -c|--cookie-jar= -e|--referer= -f|--fail -g|--globoff -i|--include "
    "-k|--insecure -o|--output= -s|--silent -u|--user= -v|--verbose -w|--write-out= -#|--progress-bar "
    "-d|--data|--data-binary|--data-raw= -m|--max-time|--connect-timeout= --cacert= --cert= --compressed "
    "--key= --no-progress-meter --resolve= --retry= --retry-connrefused --retry-delay=",
    lacks="-01236:aBCDEFGhJjKlMNnPpQqRrTtUVxYyZz abstract alt anyauth append aws basic capath cert ciphers "
    "compressed config connect continue create crlf crlfile curves data delegation digest disable disallow "
    "dns doh dump egd engine etag expect fail false form ftp get happy haproxy hostpubmd hostpubsha hsts "
    "http ignore interface ipv json junk keepalive key krb libcurl limit list local location login mail "
    "manual max metalink negotiate netrc next no noproxy ntlm oauth output parallel pass path pinnedpubkey "
    "post preproxy proto proxy proxytunnel pubkey quote random range rate raw remote remove request retry "
    "sasl service socks speed ssl sslv stderr styled suppress tcp telnet tftp time tls tlsauthtype "
    "tlspassword tlsuser tlsv tr trace unix upload url use xattr",
    dialect=CURL,
)
def curl(call: Call) -> Outcome:
    """curl"""
    options, urls = call.options, call.operands
    if not urls:
        return call.print_error("(2) no URL specified", 2)
    host, port, path = split_url(urls[0])
    reply = call.memory
    if reply is None:
        limit = parse_duration(options.get("m", "")) or seconds(135)
        content, header = options.get("d", ""), "\n".join(options.getlist("H"))
        if content.startswith("@"):
            content = call.read() if content == "@-" else call.files.read(call.path(content[1:]))
        for entry in options.getlist("resolve"):
            if entry.startswith(f"{host}:{port}:"):
                host, header = entry.rpartition(":")[2], f"Host: {host}\n{header}"
                break
        return send_request(call, (host, port, path), header, limit, options.get("X", ""), content)
    is_quiet = "s" in options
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
        print_write_out(call, options, reply._replace(status=0))
        return status if is_quiet and "S" not in options else call.print_error(f"({status}) {text}", status)
    if reply.status >= 400 and "f" in options:
        print_write_out(call, options, reply)
        if is_quiet and "S" not in options:
            return 22
        return call.print_error(f"(22) The requested URL returned error: {reply.status}", 22)
    reason = REASONS.get(reply.status, "")
    extra = f"Retry-After: {reply.retry_after}\r\n" if reply.retry_after else ""
    extra += f"Location: {reply.location}\r\n" if reply.location else ""
    head = f"HTTP/1.1 {reply.status} {reason}\r\n{extra}Content-Length: {len(reply.text)}\r\n\r\n"
    text = head + reply.text if "i" in options else reply.text
    if "I" in options:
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
    print_write_out(call, options, reply)
    return 0


def print_write_out(call: Call, options: dict[str, str], reply: HttpResponse) -> None:
    """Print the text of `curl -w`."""
    text = (
        options.get("w", "")
        .replace("%{http_code}", f"{reply.status:03}")
        .replace("%{response_code}", f"{reply.status:03}")
        .replace("%{time_total}", f"{reply.took / 1_000_000:.6f}")
    )
    call.print(text.replace("\\n", "\n"))


@NETWORK.register(
    "nc netcat", "-4 -N -k -l -n -v -z -p= -w=", lacks="-6bCcDdeFfhIiMmOoPqrSsTtUuVWXxZ", dialect=LETTERS_ONLY
)
@NETWORK.register(
    "ncat",
    "-4 -k|--keep-open -l|--listen -n|--nodns -v|--verbose -z -p|--source-port= -w|--wait=",
    lacks="-6CcdeGghimostUux allow append-output broker chat crlf delay deny exec hex-dump idle-timeout "
    "lua-exec max-conns no-shutdown output proxy recv-only sctp send-only sh-exec source ssl telnet udp "
    "unixsock vsock",
    dialect=GETOPT,
    status=2,
)
@NETWORK.register(
    "telnet",
    "-4|--ipv4",
    lacks="-68?abcdEeKkLlnrVXx binary bind debug disable-auth encrypt escape ipv6 login no-escape no-login "
    "no-rc realm rlogin trace usage user",
    status=64,
)
def netcat(call: Call) -> Outcome:
    """nc and telnet: listen, or try a port"""
    options, words = call.options, call.operands
    if "l" in options:
        port = options.get("p") or next((word for word in words if word.isdecimal()), "")
        return serve_on(call, parse_count(port, 0))
    if len(words) < 2 or not words[1].isdecimal() or len(words[1]) > 5:
        return call.print_error("usage: nc [-lvz] HOST PORT")
    host, port_number = words[0], int(words[1])
    reply = call.memory
    if reply is None:
        reply = call.host.fetch(HttpRequest(host, port_number, "/"))
        if isinstance(reply, Later):  # kubectl listens on the port
            reply = HttpResponse(address="127.0.0.1")
        limit = parse_duration(options.get("w", "")) or seconds(130)
        return Pause(limit if reply.error == TIMED_OUT else ms(2), reply)
    if reply.error == UNKNOWN_HOST:
        return call.print_error(f"bad address '{host}'")
    if reply.error not in ("", EMPTY, NO_FILE):
        server = f"{host} ({reply.address}:{port_number}): " if "v" in options else ""
        return call.print_error(server + reply.error)
    if "v" in options:
        call.tasks.write(call.task, 2, f"{host} ({reply.address}:{port_number}) open\n")
    call.print("" if "z" in options else reply.text)
    return 0


def serve_on(call: Call, port: int) -> Pause:
    """Listen on a port until a signal ends the command."""
    call.task.ports = (port,)
    return Pause(None)
