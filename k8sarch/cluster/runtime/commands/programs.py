"""Interpreters and clients of databases, as far as manifests use them."""

import re
from decimal import Decimal

from ...etcdctl.command_line import version_of
from ...kernel.clock import seconds
from ...kernel.cost import charge
from ...shell.call import MARK, Call, Outcome, Pause, Program, count_of
from ...shell.commands.control import succeed
from ...shell.commands.network import serve_on
from ...shell.commands.system import name_of
from ..image import MEBIBYTE
from ..images.unknown import output_of
from ..nginx import IMAGES, MAIN_FILE, ConfigError, load_config
from ..versions import describe
from .container import get_container
from .python import python
from .redis import redis_client
from .servers import in_background, pretend, serve, web_server
from .sql import PSQL_OPTIONS, mysql, psql, read_options, refused

ENTRYPOINT = "docker-entrypoint.sh"
MISSING_SCRIPT = {  # interpreter → its error and exit code
    "node": ("Error: Cannot find module '{}'", 1),
    "perl": ('Can\'t open perl script "{}": No such file or directory', 2),
    "php": ("Could not open input file: {}", 1),
    "ruby": ("ruby: No such file or directory -- {} (LoadError)", 1),
}
PRINTED = re.compile(r"console\.log\(([\"'`])(.*?)\1\)")
STAYS = re.compile(r"setInterval|listen\(")  # what keeps a script of Node.js running
PI_DIGITS_MAX = 5_000
CACHE_GROWTH = 10  # MiB in a second


def print_version(call: Call) -> int:
    """A program that is asked for its version or its help"""
    text, status = describe(call.name, call.arguments, get_container(call).process.reference)
    call.tasks.write(
        call.task, 2 if status or call.name == "nginx" or text.startswith(MARK) else 1, f"{text}\n"
    )
    return status


def entrypoint(call: Call) -> Outcome:
    """docker-entrypoint.sh: runs its arguments. Except for nginx, options are those of the server."""
    program, first = get_container(call).image.program, next(iter(call.arguments), "")
    if program != "nginx" and first.startswith("-"):
        return [program, *call.arguments]
    if program == "nginx" and first and not call.tasks.has_program(call, first):
        call.name = f"/{ENTRYPOINT}"
        return call.print_error(f"47: exec: {first}: not found", 127)
    return call.arguments or 0


def apache(call: Call) -> Outcome:
    """httpd-foreground"""
    return ["httpd", *call.arguments]


def nginx(call: Call) -> Outcome:
    """nginx"""
    if call.memory is not None:
        return serve(call)
    options, _ = call.options("gcs")
    path, process = options.get("c", MAIN_FILE), get_container(call).process
    if options.get("s") in ("quit", "stop"):
        call.tasks.signal(1, "QUIT")
        return 0
    is_test = "t" in options or "T" in options
    try:
        config = load_config(get_container(call), call.arguments)
    except ConfigError as error:
        call.print_error(f"[emerg] {str(error)[:500]}")
        return call.print_error(f"configuration file {path} test failed") if is_test else 1
    if is_test:
        call.print_error(f"the configuration file {path} syntax is ok")
        call.print_error(f"configuration file {path} test is successful")
        for name, text in config.texts.items() if "T" in options else ():
            call.print(f"# configuration file {name}:\n{text}\n")
    elif options.get("s") == "reload" and get_container(call).image.name in IMAGES:
        process.nginx = config
    elif "s" not in options:
        is_daemon = "daemon" not in config.locations[""] and "daemon" not in " ".join(call.arguments)
        return in_background(call, "-g", "daemon off;") if is_daemon else serve(call)
    return 0


def ask_server(call: Call) -> Outcome:
    """The client or the health check of the server that runs in the container"""
    if not get_container(call).image.is_known:
        return serve(call)
    if (call.name, call.arguments) == ("etcdctl", ["version"]):
        call.print(f"{version_of(call.name)}\n")
        return 0
    if not get_container(call).is_serving:
        return call.print_error("connection refused")
    if call.name == "mysqladmin" and "ping" in call.arguments:
        call.print("mysqld is alive\n")
    else:
        call.print(output_of(call.name, get_container(call).image))
    return 0


def ask_postgres(call: Call) -> Outcome:
    """pg_isready"""
    if not get_container(call).image.is_known:
        return serve(call)
    options = read_options(call.arguments, PSQL_OPTIONS)
    host, port = options.get("host", ""), count_of(options.get("port", ""), 5432)
    is_up = not isinstance(get_container(call).server_at(host, port), str)
    call.print(
        f"{host or '/var/run/postgresql'}:{port} - {'accepting connections' if is_up else 'no response'}\n"
    )
    return 0 if is_up else 2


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
    else:
        return interpreter(call)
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
    """node, ruby, java, php and others. Without arguments they read an empty input, and end."""
    script, image = next(iter(call.arguments), "-"), get_container(call).image
    has_no_application = image.is_known and image.starts is None
    is_missing = has_no_application and "." in script[1:] and not call.files.exists(call.path(script))
    if is_missing and call.name in MISSING_SCRIPT and not script.startswith("-"):
        text, status = MISSING_SCRIPT[call.name]
        return refused(call, text.format(call.path(script) if call.name == "node" else script), status)
    if call.name == "node" and call.arguments[:1] in (["-e"], ["--eval"]):
        script = " ".join(call.arguments[1:])
        if call.memory is None:
            charge(script.count("console.log(") * len(script) // 40)
            call.print("".join(f"{found[1]}\n" for found in PRINTED.findall(script)))
            if PRINTED.sub("", script).strip("; \n"):
                call.print_error(f"{MARK} Of a script, only console.log of a constant text is simulated.")
        return serve_on(call, 0) if STAYS.search(script) else 0
    return serve(call) if call.arguments else 0


def install(call: Call) -> Outcome:
    """apk, apt-get, yum, dnf and pip: the packages are there after some seconds"""
    names = [word for word in call.arguments if not word.startswith("-")]
    if names[:1] not in (["install"], ["add"]):
        return 0 if call.memory is not None or names[:1] != ["update"] else Pause(seconds(2))
    if call.memory is None:
        return Pause(seconds(2))
    call.print_error(f"{MARK} Nothing is downloaded. We pretend that these packages exist.")
    for name in names[1:20]:
        get_container(call).install(name.partition("=")[0][:60])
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
    call.task.ports = get_container(call).image.ports
    call.print(f"GET /products/{used // CACHE_GROWTH + 1} 200\n")
    if limit and used + CACHE_GROWTH > limit:
        call.print(f"{used} MiB are full, forgetting old pages from now on\n")
        return Pause(None, used)
    call.host.allocate(CACHE_GROWTH * MEBIBYTE, 0)
    return Pause(seconds(1), used + CACHE_GROWTH)


def processes(call: Call) -> int:
    """ps and top"""
    if get_container(call).process.config.shares_processes:
        call.print_error("a shared process namespace is not simulated; these are of this container only")
    is_short = call.host.is_busybox
    rows = ["PID   USER     TIME  COMMAND" if is_short else "    PID TTY          TIME CMD"]
    for task in call.tasks.tasks.values():
        words = task.command.arguments if task.command is not None and task.number != call.task.number else []
        words = words if words and task.is_replaced else [task.name, *task.arguments[:100]]
        charge(3 + len(words) // 4)
        shown = " ".join(word[:200] for word in words[:100])[:200]
        shown = " ".join([call.name, *call.arguments]) if task.number == call.task.number else shown
        if is_short:
            rows.append(f"{task.number:5} {name_of(call.host.user.id):8}  0:00 {shown}")
        else:
            rows.append(f"{task.number:7} ?        00:00:00 {shown.split()[0] if shown.strip() else '-'}")
    call.print("".join(f"{row}\n" for row in rows))
    return 0


def allocate(call: Call) -> Outcome:
    """stress: use processors and memory"""
    if call.memory is not None:
        return 0
    words = " ".join(call.arguments)
    charge(len(words) // 10)
    units = {"": 1, "B": 1, "K": 2**10, "M": 2**20, "G": 2**30}
    found = re.search(r"(?:vm-bytes|mem-total)[= ](\d{1,9})([KMGB]?)", words, re.IGNORECASE)
    size = int(found[1]) * units[found[2].upper()] if found else 0
    workers = re.search(r"--vm[= ](\d{1,3})(?!\d)|-m (\d{1,3})(?!\d)", words)
    size *= int(workers[1] or workers[2]) if workers else 1
    cpus = re.search(r"(?:--?cpus?|-c)[= ](\d{1,3})", words)
    if get_container(call).image.name == "polinux/stress":
        call.print("stress: info: [1] dispatching hogs: 0 cpu, 0 io, 1 vm, 0 hdd\n")
    call.host.allocate(size, 1_000 * int(cpus[1]) if cpus else 0)
    limit = re.search(r"(?:--timeout|-t)[= ](\d{1,9})", words)
    return Pause(seconds(int(limit[1])) if limit else None)


PROGRAMS: dict[str, Program] = {
    ENTRYPOINT: entrypoint,
    "httpd-foreground": apache,
    "httpd": web_server,
    "nginx": nginx,
    "pg_isready": ask_postgres,
    **dict.fromkeys(
        ("mysqladmin", "mongosh", "mongo", "rabbitmqctl",
         "etcdctl", "rabbitmq-diagnostics", "nodetool", "ready-probe.sh", "zookeeper-ready", "cqlsh",
         "etcdutl", "grpc_health_probe"),
        ask_server,
    ),
    "redis-cli": redis_client,
    **dict.fromkeys(("mysql", "mariadb"), mysql),
    "psql": psql,
    "perl": perl,
    **dict.fromkeys(("python", "python3"), python),
    **dict.fromkeys(("node", "ruby", "java", "php", "go", "npm", "irb", "jshell"), interpreter),
    **dict.fromkeys(("apk", "apt", "apt-get", "yum", "dnf", "pip", "pip3"), install),
    **dict.fromkeys(("argocd", "xtrabackup", "xbstream", "kube-webhook-certgen"), pretend),
    "migrate": succeed,
    "hello": hello,
    "cache": cache,
    **dict.fromkeys(("ps", "top"), processes),
    "stress": allocate,
}  # fmt: skip
