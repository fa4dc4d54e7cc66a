"""crictl, which talks to the container runtime without the kubelet.

Source: kubernetes.io, "Debugging Kubernetes nodes with crictl"; cri-tools, cmd/crictl.

Simplified: crictl cannot create pods or containers, and `inspect` shows only the main fields. It ignores
/etc/crictl.yaml. Removing a container does not shorten the kubelet's back-off. After a reboot, the earlier
containers are gone.
"""

import re
from collections.abc import Callable
from functools import partial

from ...api.times import micro_timestamp
from ...kernel.clock import ms, seconds
from ...kernel.component import FROZEN
from ...kernel.cost import charge
from ...runtime.container_states import RUNNING
from ...runtime.containers import Containers, containers_of
from ...runtime.images.names import pull_error
from ...runtime.messages import PullImage
from ...runtime.runtime import Runtime, cri_error
from ...shell.call import Call, Outcome, Pause, parse_count
from ...shell.dialects import URFAVE_CLI
from ...shell.log import Output
from ...shell.options import Programs, Syntax
from ..host import host_of
from . import crictl_views as views
from .calls import ACTION_COST, act, complain, follow, print_lines
from .containers import Container, containers_on, sandboxes_on
from .crictl_views import Fatal, Request, config_digest, find_by_id
from .journalctl import parse_time

ENDPOINT = "unix:///run/containerd/containerd.sock"
REFERENCE = re.compile(r"[a-z0-9][a-z0-9._/-]{0,150}(:[\w./-]{1,100}){0,2}(@sha256:[0-9a-f]{64})?", re.ASCII)
POLL_PERIOD = ms(200)
IMAGES_MAX = 100
STOP_REASON = "it was stopped with crictl"
PROGRAMS = Programs()


@PROGRAMS.register(
    "crictl",
    "-r|--runtime-endpoint= -i|--image-endpoint= -c|--config= -t|--timeout= -D|--debug -h|--help",
    lacks="-v enable-tracing profile tracing",
    dialect=URFAVE_CLI,
    until_operand=True,
)
def crictl(call: Call) -> Outcome:
    """crictl"""
    verb, *arguments = call.operands or ["help"]
    if verb == "help" or arguments in (["help"], ["-h"], ["--help"]):
        commands = [f"   {name:10}{function.__doc__}" for name, (function, _) in COMMANDS.items()]
        return print_lines(call, ["NAME:", "   crictl - client for CRI", "", "COMMANDS:", *commands])
    verb = ALIASES.get(verb, verb)
    if verb in NOT_SIMULATED:
        return complain(
            call, f"[simulated] `crictl {verb}` exists, but is not simulated. {NOT_SIMULATED[verb]}"
        )
    if verb not in COMMANDS:
        return complain(call, f"No help topic for '{verb}'\n[simulated] `crictl help` lists the commands.", 3)
    function, syntax = COMMANDS[verb]
    options, words = syntax.parse(call, arguments)
    try:
        endpoint = call.options.get("r") or call.task.value("CONTAINER_RUNTIME_ENDPOINT") or ENDPOINT
        return function(Request(call, connect(call, endpoint), options, words))
    except Fatal as error:
        return complain(call, f"FATA[0000] {error}")


def connect(call: Call, endpoint: str) -> Runtime:
    """Return the runtime. Raises Fatal."""
    machine = host_of(call).machine
    if why := cri_error(machine, endpoint):
        raise Fatal(why)
    runtime = machine.component("runtime", Runtime)
    if runtime.alive == FROZEN:
        what = f'validate service connection: validate CRI v1 runtime API for endpoint "{endpoint}"'
        raise Fatal(f"{what}: rpc error: code = DeadlineExceeded desc = context deadline exceeded")
    return runtime


def logs(request: Request) -> Outcome:
    """Print the log of a container."""
    call, runtime, options, words = request
    [container] = find_by_id(containers_on(runtime.machine), words[:1])
    if "p" in options:
        if container.process.earlier is None:
            raise Fatal(f"previous terminated container {container.process.container} not found")
        container = container._replace(process=container.process.earlier)
    since = parse_time(call, options["since"]) if "since" in options else 0
    if since is None:
        raise Fatal(f'failed to parse value as time or duration: "{options["since"]}"')
    lines = [
        (at, f"{micro_timestamp(at)} {text}" if "t" in options else text)
        for at, text in container.lines(runtime.machine)
        if at >= since
    ]
    charge(len(lines) // 2)
    pause = follow(call, lines, parse_count(options.get("tail", "").replace("-1", ""), len(lines)))
    return pause if "f" in options and container.process.state == RUNNING else 0


def execute(request: Request) -> Outcome:
    """Run a command in a container."""
    call, runtime, options, words = request
    match call.memory:
        case list([output]):
            return Pause(output.took, output)
        case Output(stdout, stderr, exit_code):
            call.print(stdout)
            call.tasks.write(call.task, 2, stderr)
            if exit_code:
                raise Fatal(f"execing command in container: command terminated with exit code {exit_code}")
            return 0
    [container] = find_by_id(containers_on(runtime.machine), words[:1])
    if len(words) < 2:
        raise Fatal("execing command in container: cmd is required")
    stdin = call.read() if "i" in options else ""
    return act(call, [partial(run_in, containers_of(runtime), container, tuple(words[1:]), stdin)])


def run_in(containers: Containers, container: Container, command: tuple[str, ...], stdin: str) -> Output:
    if container.process.state != RUNNING:
        return Output("", "container is in CONTAINER_EXITED state\n", 1)
    return containers.exec(container.sandbox.uid, container.process.container, command, stdin)


def stop(request: Request) -> Outcome:
    """Stop containers."""
    call, runtime, options, words = request
    containers = containers_on(runtime.machine)
    if call.memory is not None:
        containers = [container for container in containers if container.id.startswith(tuple(words))]
        return (
            Pause(POLL_PERIOD)
            if any(container.process.state == RUNNING for container in containers)
            else print_lines(call, words)
        )
    grace = seconds(parse_count(options.get("t", ""), 0))
    return act(
        call,
        [
            partial(stop_container, containers_of(runtime), container, grace)
            for container in find_by_id(containers, words)
        ],
    )


def stop_container(containers: Containers, container: Container, grace: int) -> None:
    sandbox, process = container
    if not grace:
        containers.kill(sandbox, process, STOP_REASON)
    elif process.state == RUNNING:
        containers.stop(sandbox.uid, process.container, grace, STOP_REASON)


def remove(request: Request) -> Outcome:
    """Remove containers."""
    call, runtime, options, words = request
    if call.memory is not None:
        return 0
    containers = containers_on(runtime.machine)
    if "a" in options:
        containers = [
            container for container in containers if "f" in options or container.process.state != RUNNING
        ]
    else:
        containers = find_by_id(containers, words)
    for container in containers:
        if container.process.state == RUNNING and "f" not in options:
            raise Fatal(f'container "{container.id}" is running, please stop it first')
    print_lines(call, words or [container.id for container in containers])
    return act(
        call, [partial(remove_container, containers_of(runtime), container) for container in containers]
    )


def remove_container(containers: Containers, container: Container) -> None:
    stop_container(containers, container, 0)
    container.process.is_removed = True
    container.process.log.shrink(0)


def stop_pods(request: Request, removes: bool = False) -> Outcome:
    """Stop pods."""
    call, runtime, options, words = request
    if call.memory is not None:
        return 0
    sandboxes = sandboxes_on(runtime.machine)
    sandboxes = sandboxes if "a" in options else find_by_id(sandboxes, words, "sandbox")
    for sandbox in sandboxes:
        if removes and sandbox.is_ready and "f" not in options:
            raise Fatal(f'pod sandbox "{sandbox.id}" is running, please stop it first')
    ids = words or [sandbox.id for sandbox in sandboxes]
    print_lines(call, [f"{'Removed' if removes else 'Stopped'} sandbox {sandbox_id}" for sandbox_id in ids])
    return act(
        call, [partial(containers_of(runtime).stop_sandbox, sandbox, removes) for sandbox in sandboxes]
    )


def remove_pods(request: Request) -> Outcome:
    """Remove pods."""
    return stop_pods(request, removes=True)


def pull(request: Request) -> Outcome:
    """Download an image."""
    call, runtime, _, words = request
    if len(words) != 1 or not REFERENCE.fullmatch(words[0]):
        raise Fatal("pulling image: invalid reference format" if words else "image name cannot be empty")
    images, message = runtime.images, PullImage("", "", words[0], False)
    if call.memory is None:
        charge(ACTION_COST)
        if len(images.sizes) + len(images.waiting) >= IMAGES_MAX:
            raise Fatal(f"[simulated] crictl pulls no more images to a machine that has {IMAGES_MAX}.")
        images.pull(message, runtime.address)
    if any(waiting[0] == message for waiting in images.waiting):
        return Pause(POLL_PERIOD)
    if message.image not in images.sizes:
        raise Fatal(f"pulling image: {pull_error(message.image, images.last_error)}")
    return print_lines(call, [f"Image is up to date for sha256:{config_digest(message.image)}"])


NOT_SIMULATED = {  # with what to do instead
    **dict.fromkeys(
        ("create", "run", "runp", "start"),
        "To run a pod without the API server, put its manifest in /etc/kubernetes/manifests.",
    ),
    **dict.fromkeys(("stats", "statsp"), "Use `kubectl top pods`."),
    **dict.fromkeys(
        ("attach", "config", "events", "imagefsinfo", "inspecti", "port-forward", "rmi", "update"),
        "`crictl help` lists the commands that work.",
    ),
}
ALIASES = {"image": "images", "img": "images"}
build_syntax = partial(Syntax, dialect=URFAVE_CLI)
OUTPUT = "-o|--output= -q|--quiet"
FILTERS = "-l|--latest -n|--last= -s|--state= --id= --label= --name= --namespace= --no-trunc"
INSPECT = build_syntax(
    f"{OUTPUT} --template=", lacks="-alnps all image label last latest name namespace pod state"
)
REMOVE = build_syntax("-a|--all -f|--force", lacks="-k keep-logs")
COMMANDS: dict[str, tuple[Callable[[Request], Outcome], Syntax]] = {
    "exec": (
        execute,
        build_syntax(
            "-i|--interactive -t|--tty -s|--sync",
            lacks="-elnpqrx ignore-errors image label last latest name parallel pod quiet state timeout "
            "tls transport",
            until_operand=True,
        ),
    ),
    "images": (
        views.list_images,
        build_syntax(f"{OUTPUT} --no-trunc", lacks="-fv digests filter pinned verbose"),
    ),
    "info": (views.info, build_syntax(f"{OUTPUT} --template=")),
    "inspect": (views.inspect, INSPECT),
    "inspectp": (views.inspect_pods, INSPECT),
    "logs": (
        logs,
        build_syntax(
            "-f|--follow -p|--previous -t|--timestamps --since= --tail=",
            lacks="-rs limit-bytes reopen stream",
        ),
    ),
    "pods": (views.list_pods, build_syntax(f"{OUTPUT} {FILTERS}", lacks="-v verbose")),
    "ps": (
        views.list_containers,
        build_syntax(
            f"{OUTPUT} {FILTERS} -a|--all -p|--pod= --image=", lacks="-rv resolve-image-path verbose"
        ),
    ),
    "pull": (
        pull,
        build_syntax(lacks="-aclu annotation auth cancel-timeout creds pod-config pull-timeout username"),
    ),
    "rm": (remove, REMOVE),
    "rmp": (remove_pods, REMOVE),
    "stop": (stop, build_syntax("-t|--timeout=", lacks="-a all")),
    "stopp": (stop_pods, build_syntax()),
    "version": (views.version, build_syntax()),
}
