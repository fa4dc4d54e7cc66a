"""The programs of particular images, such as servers and interpreters, as far as manifests use them."""

import re
from decimal import Decimal

from ...etcdctl.command_line import version_of
from ...kernel.clock import seconds
from ...kernel.cost import charge
from ...shell.call import MARK, Call, Outcome, Pause, parse_count
from ...shell.commands.control import succeed
from ...shell.commands.network import serve_on
from ...shell.commands.system import name_of
from ...shell.dialects import BUSYBOX, Dialect
from ...shell.options import Programs
from ..image import MEBIBYTE
from ..images.unknown import output_of
from ..nginx import IMAGES, MAIN_FILE, ConfigError, load_config
from ..versions import describe
from .container import get_container
from .servers import in_background, serve
from .sql import POSTGRESQL, refuse

ENTRYPOINT = "docker-entrypoint.sh"
MISSING_SCRIPT = {  # interpreter → its error and exit code
    "node": ("Error: Cannot find module '{}'", 1),
    "perl": ('Can\'t open perl script "{}": No such file or directory', 2),
    "php": ("Could not open input file: {}", 1),
    "ruby": ("ruby: No such file or directory -- {} (LoadError)", 1),
}
CONSOLE_LOG = re.compile(r"console\.log\(([\"'`])(.*?)\1\)")
KEEPS_RUNNING = re.compile(r"setInterval|listen\(")  # what keeps a script of Node.js running
PI_DIGITS_MAX = 5_000
CACHE_MIB_PER_SECOND = 10  # MiB in a second
APT = Dialect(
    unknown="E: Command line option {word} is not understood in combination with the other options",
    unknown_letter="E: Command line option '{name}' [from {word}] is not understood in combination with the "
    "other options.",
    no_value="E: Option {option} requires an argument.",
    status=100,
    is_pflag=True,
)
NGINX = Dialect('nginx: invalid option: "-"', 'nginx: invalid option: "{name}"')
PS = Dialect("error: unknown gnu long option", "error: unsupported SysV option", in_busybox=BUSYBOX)
STRESS = Dialect("stress: FAIL: [1] (251) unrecognized option: {word}", has_clusters=False)
PROGRAMS = Programs()


def print_version(call: Call) -> int:
    """A program that is asked for its version or its help"""
    text, status = describe(call.name, call.arguments, get_container(call).process.reference)
    call.tasks.write(
        call.task, 2 if status or call.name == "nginx" or text.startswith(MARK) else 1, f"{text}\n"
    )
    return status


@PROGRAMS.register_unparsed(ENTRYPOINT)
def entrypoint(call: Call) -> Outcome:
    """docker-entrypoint.sh: runs its arguments. Except for nginx, options are those of the server."""
    program, first = get_container(call).image.program, next(iter(call.arguments), "")
    if program != "nginx" and first.startswith("-"):
        return [program, *call.arguments]
    if program == "nginx" and first and not call.tasks.has_program(call, first):
        call.name = f"/{ENTRYPOINT}"
        return call.print_error(f"47: exec: {first}: not found", 127)
    return call.arguments or 0


@PROGRAMS.register_unparsed("httpd-foreground")
def apache(call: Call) -> Outcome:
    """httpd-foreground"""
    return ["httpd", *call.arguments]


@PROGRAMS.register("nginx", "-q -t -T -v -V -c= -g= -s=", lacks="-?ehp", dialect=NGINX)
def nginx(call: Call) -> Outcome:
    """nginx"""
    if call.memory is not None:
        return serve(call)
    options = call.options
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


@PROGRAMS.register_unparsed(
    "cqlsh etcdctl etcdutl grpc_health_probe mongo mongosh mysqladmin nodetool rabbitmq-diagnostics "
    "rabbitmqctl ready-probe.sh zookeeper-ready"
)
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


@PROGRAMS.register(
    "pg_isready",
    "--host|-h= --port|-p= -d|--dbname= -q|--quiet -t|--timeout= -U|--username=",
    lacks="-?V",
    dialect=POSTGRESQL,
    status=3,
)
def ask_postgres(call: Call) -> Outcome:
    """pg_isready"""
    if not get_container(call).image.is_known:
        return serve(call)
    options = call.options
    host, port = options.get("host", ""), parse_count(options.get("port", ""), 5432)
    is_up = not isinstance(get_container(call).server_at(host, port), str)
    call.print(
        f"{host or '/var/run/postgresql'}:{port} - {'accepting connections' if is_up else 'no response'}\n"
    )
    return 0 if is_up else 2


@PROGRAMS.register_unparsed("perl")
def perl(call: Call) -> Outcome:
    """perl: prints pi, as in the example of a Job, or a text"""
    script = " ".join(call.arguments)
    charge(len(script) // 10)
    digits = re.search(r"bpi\((\d{1,5})\)", script)
    text = re.search(r"print\s*+\(?\s*+([\"'])(.*?)\1", script, re.DOTALL)
    if call.memory is None and digits:
        return Pause(seconds(3))
    if digits:
        call.print(compute_pi(min(int(digits[1]), PI_DIGITS_MAX)) + "\n")
    elif text:
        call.print(text[2].replace("\\n", "\n"))
    else:
        return run_interpreter(call)
    return 0


def compute_pi(digits: int) -> str:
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


@PROGRAMS.register_unparsed("go irb java jshell node npm php ruby")
def run_interpreter(call: Call) -> Outcome:
    """node, ruby, java, php and others. Without arguments they read an empty input, and end."""
    script, image = next(iter(call.arguments), "-"), get_container(call).image
    has_no_application = image.is_known and image.starts is None
    is_missing = has_no_application and "." in script[1:] and not call.files.exists(call.path(script))
    if is_missing and call.name in MISSING_SCRIPT and not script.startswith("-"):
        text, status = MISSING_SCRIPT[call.name]
        return refuse(call, text.format(call.path(script) if call.name == "node" else script), status)
    if call.name == "node" and call.arguments[:1] in (["-e"], ["--eval"]):
        script = " ".join(call.arguments[1:])
        if call.memory is None:
            charge(script.count("console.log(") * len(script) // 40)
            call.print("".join(f"{match[1]}\n" for match in CONSOLE_LOG.findall(script)))
            if CONSOLE_LOG.sub("", script).strip("; \n"):
                call.print_error(f"{MARK} Of a script, only console.log of a constant text is simulated.")
        return serve_on(call, 0) if KEEPS_RUNNING.search(script) else 0
    return serve(call) if call.arguments else 0


@PROGRAMS.register(
    "apt apt-get",
    "-y|--yes|--assume-yes -q|--quiet|--silent -a|--all-versions -f|--fix-broken "
    "-m|--fix-missing|--ignore-missing -o|--option= -t|--target-release= -u|--show-upgraded "
    "-V|--verbose-versions --allow-change-held-packages --allow-downgrades --allow-releaseinfo-change "
    "--allow-remove-essential --allow-unauthenticated --auto-remove|--autoremove --force-yes --installed "
    "--no-install-recommends --no-install-suggests --only-upgrade --purge --reinstall "
    "--upgradable|--upgradeable",
    lacks="-bcdhsv allow assume-no build compile config-file download dry-run ignore-hold install just-print "
    "list-cleanup mark-auto no-act no-download no-remove no-upgrade print-uris recon show-progress simulate "
    "trivial-only with",
    dialect=APT,
)
@PROGRAMS.register_unparsed("apk dnf pip pip3 yum")
def install(call: Call) -> Outcome:
    """apk, apt-get, yum, dnf and pip: the packages are there after some seconds"""
    names = [word for word in call.operands if not word.startswith("-")]
    if names[:1] not in (["install"], ["add"]):
        return 0 if call.memory is not None or names[:1] != ["update"] else Pause(seconds(2))
    if call.memory is None:
        return Pause(seconds(2))
    call.print_error(f"{MARK} Nothing is downloaded. We pretend that these packages exist.")
    for name in names[1:20]:
        get_container(call).install(name.partition("=")[0][:60])
        call.print(f"Setting up {name[:60]} ...\n")
    return 0


@PROGRAMS.register_unparsed("hello")
def hello(call: Call) -> int:
    """hello, the program of the image hello-world"""
    call.print(
        "\nHello from Docker!\nThis message shows that your installation appears to be working correctly.\n\n"
    )
    return 0


@PROGRAMS.register_unparsed("cache")
def cache(call: Call) -> Outcome:
    """cache, the program of the image of this name. `call.memory`: the MiB that it uses"""
    used = call.memory or 0
    limit = parse_count(call.task.environment().get("CACHE_SIZE", ""), 0)
    call.task.ports = get_container(call).image.ports
    call.print(f"GET /products/{used // CACHE_MIB_PER_SECOND + 1} 200\n")
    if limit and used + CACHE_MIB_PER_SECOND > limit:
        call.print(f"{used} MiB are full, forgetting old pages from now on\n")
        return Pause(None, used)
    call.host.allocate(CACHE_MIB_PER_SECOND * MEBIBYTE, 0)
    return Pause(seconds(1), used + CACHE_MIB_PER_SECOND)


@PROGRAMS.register(
    "ps",
    "-A -a -e -f -u -w -x -C= -o|--format= -p|--pid=",
    lacks="-cdFGgHjLlMmNOPqsTtUVy Group User cols columns context cumulative deselect forest group headers "
    "info lines no-headers no-heading ppid rows sid sort width",
    dialect=PS,
)
@PROGRAMS.register(
    "top",
    "-1|--single-cpu-toggle -b|--batch-mode -c|--cmdline-toggle -H|--threads-show -d|--delay= "
    "-n|--iterations= -o|--sort-override=",
    lacks="-EehiOpSsUuVw accum-time-toggle filter idle-toggle list-fields pid scale secure-mode width",
    status=0,
)
def list_processes(call: Call) -> int:
    """ps and top"""
    if get_container(call).process.config.shares_processes:
        call.print_error("a shared process namespace is not simulated; these are of this container only")
    is_short = call.host.is_busybox
    rows = ["PID   USER     TIME  COMMAND" if is_short else "    PID TTY          TIME CMD"]
    for task in call.tasks.tasks.values():
        words = task.command.arguments if task.command is not None and task.number != call.task.number else []
        words = words if words and task.is_replaced else [task.name, *task.arguments[:100]]
        charge(3 + len(words) // 4)
        command_line = " ".join(word[:200] for word in words[:100])[:200]
        command_line = (
            " ".join([call.name, *call.arguments]) if task.number == call.task.number else command_line
        )
        if is_short:
            rows.append(f"{task.number:5} {name_of(call.host.user.id):8}  0:00 {command_line}")
        else:
            name = command_line.split()[0] if command_line.strip() else "-"
            rows.append(f"{task.number:7} ?        00:00:00 {name}")
    call.print("".join(f"{row}\n" for row in rows))
    return 0


@PROGRAMS.register(
    "stress",
    "-c|--cpu|-cpus= -m|--vm= --vm-bytes|-mem-total= -t|--timeout= -d|--hdd= -i|--io= -q|--quiet "
    "-v|--verbose --backoff= --hdd-bytes= --vm-hang= --vm-keep --vm-stride= -logtostderr -mem-alloc-size= "
    "-mem-alloc-sleep=",
    lacks="-?n dry-run",
    dialect=STRESS,
)
def allocate(call: Call) -> Outcome:
    """stress: use processors and memory"""
    if call.memory is not None:
        return 0
    options = call.options
    charge(len(" ".join(call.arguments)) // 10)
    units = {"": 1, "B": 1, "K": 2**10, "M": 2**20, "G": 2**30}
    amount = re.match(r"(\d{1,9})([KMGB]?)", options.get("vm-bytes", "").upper())
    size = int(amount[1]) * units[amount[2]] if amount else 0
    workers, cpus = (
        min(parse_count(options.get("m", ""), 1), 999),
        min(parse_count(options.get("c", ""), 0), 999),
    )
    if get_container(call).image.name == "polinux/stress":
        call.print("stress: info: [1] dispatching hogs: 0 cpu, 0 io, 1 vm, 0 hdd\n")
    call.host.allocate(size * workers, 1_000 * cpus)
    limit = re.match(r"\d{1,9}", options.get("t", ""))
    return Pause(seconds(int(limit[0])) if limit else None)


PROGRAMS["migrate"] = succeed
