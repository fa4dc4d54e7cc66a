"""The kubelet as a command of the shell."""

from ...installation.packages import installed
from ...shell.call import Call


def kubelet(call: Call) -> int:
    """kubelet --version"""
    if call.arguments != ["--version"]:
        return call.print_error("[simulated] Only systemd can run the kubelet: systemctl start kubelet")
    if not (version := installed(call.files, "kubelet")):
        return call.print_error("cannot execute binary file: Exec format error", 126)
    call.print(f"Kubernetes {version}\n")
    return 0
