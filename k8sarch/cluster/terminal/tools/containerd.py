"""containerd as a command of the shell."""

from ...installation.node_files import CONTAINERD_FULL_CONFIG
from ...installation.packages import installed
from ...shell.call import Call
from ...shell.dialects import URFAVE_CLI
from ...shell.options import Programs

PROGRAMS = Programs()


@PROGRAMS.register(
    "containerd",
    "-v|--version",
    lacks="-achl address config log-level root state",
    dialect=URFAVE_CLI,
    until_operand=True,
)
def containerd(call: Call) -> int:
    """containerd --version, and containerd config default"""
    if not (version := installed(call.files, "containerd")):
        return call.print_error("cannot execute binary file: Exec format error", 126)
    match call.arguments:
        case ["--version" | "-v"]:
            call.print(f"containerd github.com/containerd/containerd/v2 {version}\n")
        case ["config", "default"]:
            call.print(CONTAINERD_FULL_CONFIG)
        case _:
            return call.print_error(
                "[simulated] These work: --version, config default. systemd runs the daemon."
            )
    return 0
