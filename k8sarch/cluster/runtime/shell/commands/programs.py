"""Interpreters and clients of databases, as far as manifests use them."""

import re
from decimal import Decimal

from ....kernel.clock import seconds
from ....kernel.cost import (
    charge,
)
from ...image import MEBIBYTE
from ..call import Call, Outcome, Pause, Program, count_of
from .control import succeed
from .network import serve
from .python import python
from .redis import redis_client
from .sql import mysql, psql

VERSIONS = {
    "python3": "Python 3.12.4",
    "node": "v22.4.0",
    "go": "go version go1.22.5 linux/amd64",
    "java": "openjdk 21.0.3",
}
ANSWERS = {
    "mysqladmin": "mysqld is alive\n",
    "pg_isready": "/var/run/postgresql:5432 - accepting connections\n",
}
REFUSALS = {
    "mysqladmin": "connect to server at 'localhost' failed",
    "pg_isready": "/var/run/postgresql:5432 - no response",
}
PRINTED = re.compile(r"console\.log\(([\"'`])(.*?)\1\)")
STAYS = re.compile(r"setInterval|listen\(")  # what keeps a script of Node.js running
PI_DIGITS_MAX = 5_000
CACHE_GROWTH = 10  # MiB in a second


def nginx(call: Call) -> Outcome:
    """nginx"""
    options, _ = call.options("gcsp")
    checks = "nginx: the configuration file /etc/nginx/nginx.conf syntax is ok\n"
    checks += "nginx: configuration file /etc/nginx/nginx.conf test is successful\n"
    if "v" in options or "V" in options:
        call.tasks.write(call.task, 2, f"nginx version: nginx/{call.container.version}\n")
    elif "t" in options or "T" in options:
        call.tasks.write(call.task, 2, checks)
        call.print("# configuration file /etc/nginx/nginx.conf:\n" if "T" in options else "")
    elif "s" in options:
        if options["s"] in ("quit", "stop"):
            call.tasks.signal(1, "QUIT")
    else:
        return serve(call)
    return 0


def ask_server(call: Call) -> Outcome:
    """The client or the health check of the server that runs in the container"""
    if not call.host.image.is_known:
        return serve(call)
    if not call.container.is_serving:
        return call.print_error(REFUSALS.get(call.name, "connection refused"))
    call.print(ANSWERS.get(call.name, ""))
    return 0


def perl(call: Call) -> Outcome:
    """perl: prints pi, as in the example of a Job, or a text"""
    script = " ".join(call.arguments)
    charge(len(script) // 10)
    digits = re.search(r"bpi\((\d{1,5})\)", script)
    text = re.search(r"print\s*+\(?\s*+([\"'])(.*?)\1", script, re.DOTALL)
    if call.memory is None and digits:
        return Pause(seconds(3))
    if digits:
        call.print(pi(min(int(digits[1]), PI_DIGITS_MAX)) + "\n")
    elif text:
        call.print(text[2].replace("\\n", "\n"))
    return 0


def pi(digits: int) -> str:
    """Return pi with this many digits, by Machin's formula."""
    charge(digits * digits // 600)
    scale = 10 ** (digits + 10)

    def arctangent(inverse: int) -> int:
        total = term = scale // inverse
        divisor, sign = 1, 1
        while term:
            term //= inverse * inverse
            divisor, sign = divisor + 2, -sign
            total += sign * (term // divisor)
        return total

    text = str(Decimal(4 * (4 * arctangent(5) - arctangent(239))))  # `str` refuses a long int
    return f"{text[0]}.{text[1:digits]}"


def interpreter(call: Call) -> Outcome:
    """node, ruby, java, php and others: a program that stays, unless it only shows its version"""
    if {"-v", "--version", "-version", "version"} & set(call.arguments):
        call.print(VERSIONS.get(call.name, f"{call.name} 1.0") + "\n")
        return 0
    if call.name == "node" and call.arguments[:1] in (["-e"], ["--eval"]):
        script = " ".join(call.arguments[1:])
        if call.memory is None:
            charge(script.count("console.log(") * len(script) // 40)
            call.print("".join(f"{found[1]}\n" for found in PRINTED.findall(script)))
        return serve(call) if STAYS.search(script) else 0
    return serve(call) if call.arguments else 0


def install(call: Call) -> Outcome:
    """apk, apt-get, yum, dnf and pip: the packages are there after some seconds"""
    names = [word for word in call.arguments if not word.startswith("-")]
    if names[:1] not in (["install"], ["add"]):
        return 0 if call.memory is not None or names[:1] != ["update"] else Pause(seconds(2))
    if call.memory is None:
        return Pause(seconds(2))
    for name in names[1:20]:
        call.container.install(name.partition("=")[0][:60])
        call.print(f"Setting up {name[:60]} ...\n")
    return 0


def hello(call: Call) -> int:
    """hello, the program of the image hello-world"""
    call.print(
        "\nHello from Docker!\nThis message shows that your installation appears to be working correctly.\n\n"
    )
    return 0


def cache(call: Call) -> Outcome:
    """cache, the program of the image of this name. `call.memory`: the MiB that it uses"""
    used = call.memory or 0
    limit = count_of(call.task.environment().get("CACHE_SIZE", ""), 0)
    call.task.ports = call.host.image.ports
    call.print(f"GET /products/{used // CACHE_GROWTH + 1} 200\n")
    if limit and used + CACHE_GROWTH > limit:
        call.print(f"{used} MiB are full, forgetting old pages from now on\n")
        return Pause(None, used)
    call.host.allocate(CACHE_GROWTH * MEBIBYTE, 0)
    return Pause(seconds(1), used + CACHE_GROWTH)


PROGRAMS: dict[str, Program] = {
    "nginx": nginx,
    **dict.fromkeys(
        ("mysqladmin", "pg_isready", "mongosh", "mongo", "rabbitmqctl",
         "etcdctl", "rabbitmq-diagnostics", "nodetool", "ready-probe.sh", "zookeeper-ready", "cqlsh",
         "etcdutl", "grpc_health_probe"),
        ask_server,
    ),
    "redis-cli": redis_client,
    **dict.fromkeys(("mysql", "mariadb"), mysql),
    "psql": psql,
    "perl": perl,
    **dict.fromkeys(("python", "python3"), python),
    **dict.fromkeys(("node", "ruby", "java", "php", "go", "npm", "gunicorn"), interpreter),
    **dict.fromkeys(("apk", "apt", "apt-get", "yum", "dnf", "pip", "pip3"), install),
    **dict.fromkeys(("argocd", "xtrabackup", "xbstream", "kube-webhook-certgen", "migrate"), succeed),
    "hello": hello,
    "cache": cache,
}  # fmt: skip
