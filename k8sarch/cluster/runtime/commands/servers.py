"""The server of an image, and the stand-in for any program that is not simulated."""

from ...kernel.binary import StartError
from ...shell.call import MARK, Call, NotSimulated, Outcome, Pause, parse_count
from ...shell.commands.network import serve_on
from ...shell.dialects import BUSYBOX
from ...shell.options import Programs, Syntax
from ..images.unknown import WORK_TIME, output_of
from ..refusals import start_server
from .container import get_container

SERVER_STAGES = STARTING, SERVING = "starting", "serving"  # the memory of the command `serve`
HTTPD = Syntax("-f -v -c= -h= -p= -r= -u=", lacks="-deim", dialect=BUSYBOX)
SERVERS = Programs()


def serve(call: Call) -> Outcome:
    """The server of the image, or any program that is not simulated"""
    image = get_container(call).image
    is_own = image.is_known and image.starts is not None and call.name == image.program
    if call.memory not in SERVER_STAGES and not is_own and not is_main_server(call):
        return pretend(call)
    if call.memory is None:
        if is_own and (status := configure_server(call)):
            return status
        return Pause(get_container(call).work(image.starts or 0), STARTING)
    if call.memory == STARTING and image.is_known and not is_own:
        call.print(f"{MARK} {call.name[:100]} does not run here. We pretend that it answers requests.\n")
    elif call.memory == STARTING:
        call.print("".join(f"{line}\n" for line in image.prints))
    call.task.ports = image.ports or (0,)
    return Pause(None, SERVING)


def configure_server(call: Call) -> int:
    """Let the server of an image read its configuration. Returns its exit code, or 0 if it starts."""
    container = get_container(call)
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
    if task.root != 1 or get_container(call).process.config.runs_to_completion:
        return False
    parent = call.tasks.tasks.get(task.parent)
    if parent is not None and parent.background == task.number:
        return True
    if not (task.is_replaced or task.is_at_end) or task.is_forked:
        return False
    while parent is not None and parent.is_at_end and not parent.is_forked:  # a script that calls a script
        task, parent = parent, call.tasks.tasks.get(parent.parent)
    return task.number == 1


@SERVERS.register_unparsed("argocd kube-webhook-certgen xbstream xtrabackup")
def pretend(call: Call) -> Outcome:
    """A program that is not simulated, and that does its work and ends"""
    image = get_container(call).image
    if call.memory is None and call.task.root == 1:
        return Pause(WORK_TIME)
    get_container(call).process.guesses += 1
    call.tasks.write(call.task, 2 if image.is_known else 1, output_of(call.name, image))
    return 0


@SERVERS.register_unparsed("httpd")
def web_server(call: Call) -> Outcome:
    """httpd of busybox"""
    if get_container(call).image.program == "httpd":  # Apache
        return serve(call)
    options, _ = HTTPD.parse(call, call.arguments)
    port = options.get("p", "80").rpartition(":")[2]
    call.task.variables["WEB_ROOT"] = call.path(options.get("h", "."))
    if "f" not in options:
        return in_background(call, "-f")
    return serve_on(call, parse_count(port, 80))


def in_background(call: Call, *arguments: str) -> list[str]:
    """Return the command that starts a daemon with these further arguments, and ends."""
    return ["sh", "-c", '"$@" &', "sh", call.word, *arguments, *call.arguments]
