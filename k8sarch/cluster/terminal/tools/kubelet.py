"""The kubelet as a command of the shell."""

from contextlib import suppress

from ...installation.packages import installed
from ...shell.call import Call, NotSimulated
from ...shell.dialects import COBRA
from ...shell.options import Programs, Syntax

KUBELET = Syntax(
    "--version[=]",
    lacks="-hv address allowed anonymous application authentication authorization boot bootstrap cert cgroup "
    "cgroups client cloud cluster config container containerd contention cpu enable enforce event eviction "
    "exit experimental fail feature file global hairpin healthz hostname housekeeping http image kernel kube "
    "kubeconfig kubelet local lock log logging machine make manifest max maximum memory minimum node oom pod "
    "pods port protect provider qos read register registry reserved resolv root rotate runonce runtime "
    "seccomp serialize storage streaming sync system tls topology v vmodule volume",
    dialect=COBRA._replace(
        unknown='"command failed" err="failed to parse kubelet flag: unknown flag: {option}"'
    ),
)
PROGRAMS = Programs()


@PROGRAMS.register_unparsed("kubelet")
def kubelet(call: Call) -> int:
    """kubelet --version"""
    with suppress(NotSimulated):  # the advice below says more
        KUBELET.parse(call, call.arguments)
    if call.arguments != ["--version"]:
        return call.print_error("[simulated] Only systemd can run the kubelet: systemctl start kubelet")
    if not (version := installed(call.files, "kubelet")):
        return call.print_error("cannot execute binary file: Exec format error", 126)
    call.print(f"Kubernetes {version}\n")
    return 0
