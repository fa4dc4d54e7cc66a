"""Every program answers the option --bogus with the first line and the exit status of the real one.

The answers were observed on Debian 12 (bash 5.2, coreutils 9.1, procps 4.0, systemd 252 and others), and with
BusyBox 1.35, etcdctl 3.4 and Kubernetes 1.34. Those that are marked `is_observed=False` were not: they follow
the parser that the program uses. Version numbers and process numbers are those of the simulation.
"""

from typing import NamedTuple

import pytest

from k8sarch.cluster import ClusterSpec
from k8sarch.cluster.runtime.commands import IN_CONTAINERS
from k8sarch.cluster.runtime.surroundings import TOOLS
from k8sarch.cluster.shell.commands.control import CONTROL
from k8sarch.cluster.terminal.script import Workstation
from k8sarch.cluster.terminal.tools import ON_MACHINES
from tests.cluster.runtime.worlds import run_command
from tests.support.clusters import started_cluster
from tests.support.terminal import run_to_end


class Answer(NamedTuple):
    """What the `programs` do. In `line`, {} is the name of one, and a leading … stands for a real prefix."""

    programs: str
    status: int
    line: str
    is_observed: bool = True


UNRECOGNIZED = "{}: unrecognized option '--bogus'"
INVALID = "{}: invalid option -- '-'"
BANNER = "BusyBox v1.36.1 (2023-05-18 22:34:17 UTC) multi-call binary."
USER_SWITCHER = "Usage: {} user-spec command [args]"
NOT_UNDERSTOOD = "E: Command line option --bogus is not understood in combination with the other options"

IN_DEBIAN = [
    Answer(
        "arch base64 basename cat chgrp chmod chown cp cut date dd df dirname du dumb-init fallocate free "
        "head hostnamectl id install iptables-save journalctl ln md5sum mkdir mkswap mktemp modprobe more "
        "mount mv nproc pwd readlink realpath rev rm rmdir sed seq setsid sha1sum sha256sum sleep stat su "
        "sudo swapon sync systemctl tac tail tee touch tr truncate uname uniq unlink uptime watch wc whoami "
        "xargs yes",
        1,
        UNRECOGNIZED,
    ),
    Answer("sysctl top", 0, UNRECOGNIZED),
    Answer("psql", 1, UNRECOGNIZED),
    Answer("diff grep ls lsb_release pgrep pkill printenv sort tty wget", 2, UNRECOGNIZED),
    Answer("netstat pg_isready", 3, UNRECOGNIZED),
    Answer("swapoff", 16, UNRECOGNIZED),
    Answer("getent tar telnet", 64, UNRECOGNIZED),
    Answer("env nice nohup stdbuf time timeout", 125, UNRECOGNIZED),
    Answer("hostname ss", 255, UNRECOGNIZED),
    Answer("httpd", 1, UNRECOGNIZED),
    Answer("egrep fgrep", 2, "grep: unrecognized option '--bogus'"),
    Answer("ipmitool nc netcat tini", 1, INVALID),
    Answer("ping", 2, INVALID),
    Answer("apt apt-cache apt-get apt-mark", 100, NOT_UNDERSTOOD),
    Answer("awk", 2, "awk: not an option: --bogus"),
    Answer("bash", 2, "bash: --bogus: invalid option"),
    Answer("curl", 2, "curl: option --bogus: is unknown"),
    Answer("dash sh", 2, "{}: 0: Illegal option --"),
    Answer("dig", 1, "Invalid option: --bogus"),
    Answer("dpkg", 2, "dpkg: error: unknown option --bogus"),
    Answer("etcdctl", 1, "Error: unknown flag: --bogus"),
    Answer("find", 1, "find: unknown predicate `--bogus'"),
    Answer("gosu", 1, USER_SWITCHER),
    Answer("gpg", 2, 'invalid option "--bogus"'),
    Answer("host", 1, "host: illegal option -- -"),
    Answer("ifconfig", 1, "ifconfig: option `--bogus' not recognised."),
    Answer("ip", 255, 'Option "-bogus" is unknown, try "ip -help".'),
    Answer("iptables", 2, 'iptables v1.8.10 (nf_tables): unknown option "--bogus"'),
    Answer("kill", 1, "…kill: -bogus: invalid signal specification"),
    Answer("killall", 1, "Usage: killall [OPTION]... [--] NAME..."),
    Answer("kubeadm", 1, "error: unknown flag: --bogus"),
    Answer("kubectl k", 1, "error: unknown flag: --bogus"),
    Answer("kubelet", 1, '…"command failed" err="failed to parse kubelet flag: unknown flag: --bogus"'),
    Answer("less pager", 0, 'There is no bogus option ("less --help" for help)'),
    Answer("mariadb", 2, "mariadb: unknown option '--bogus'"),
    Answer("nginx", 1, 'nginx: invalid option: "-"'),
    Answer("nslookup", 1, "*** Invalid option: -bogus"),
    Answer("openssl", 1, "Invalid command '--bogus'; type \"help\" for a list."),
    Answer("pidof", 1, ""),
    Answer("ps", 1, "error: unknown gnu long option"),
    Answer("python python3", 2, "unknown option --bogus"),
    Answer("redis-cli", 1, "Unrecognized option or bad number of args for: '--bogus'"),
    Answer("scp", 1, "scp: unknown option -- -"),
    Answer("service", 1, "--bogus: unrecognized service"),
    Answer("setfacl", 2, "Usage: setfacl [-bkndRLP] { -m|-M|-x|-X ... } file ..."),
    Answer("ssh", 255, "unknown option -- -"),
    Answer("stress", 1, "stress: FAIL: [1] (251) unrecognized option: --bogus"),
    Answer("which", 2, "Illegal option --"),
    # These do not refuse an option.
    Answer("echo expr printf", 0, "--bogus"),
    Answer(": let test true", 0, ""),
    Answer("false", 1, ""),
    Answer("[", 2, "…missing ]"),
    # Commands of bash, and those of dash that expect a number
    Answer(
        ". alias cd command declare disown eval exec export hash jobs local read readonly set shopt source "
        "times trap type typeset ulimit umask unalias unset wait",
        2,
        "bash: line 1: {}: --: invalid option",
    ),
    Answer("break continue exit return shift", 2, "…{}: Illegal number: --bogus"),
    Answer("ash", 2, "ash: 0: Illegal option --", is_observed=False),
    Answer(
        "containerd crictl", 1, "Incorrect Usage: flag provided but not defined: -bogus", is_observed=False
    ),
    Answer("etcdutl", 1, "Error: unknown flag: --bogus", is_observed=False),
    Answer("mysql", 2, "mysql: [ERROR] unknown option '--bogus'.", is_observed=False),
    Answer("ncat", 2, UNRECOGNIZED, is_observed=False),
    Answer("poweroff reboot shutdown", 1, UNRECOGNIZED, is_observed=False),
    Answer("su-exec", 0, USER_SWITCHER, is_observed=False),
    Answer("zsh", 1, "zsh: no such option: bogus", is_observed=False),
]
IN_BUSYBOX = [
    Answer(
        "awk base64 basename cat chgrp chmod chown cp cut date df du env fallocate hostname httpd id ln ls "
        "md5sum mkdir mktemp mv nproc pidof ping ps pwd readlink rev rm rmdir sed seq setsid sha1sum "
        "sha256sum stat sync tac tail tar tee telnet time timeout top touch tr truncate uname uniq unlink "
        "uptime watch wc wget which xargs",
        1,
        UNRECOGNIZED,
    ),
    Answer("egrep fgrep grep sort tty", 2, UNRECOGNIZED),
    Answer("head nc", 1, INVALID),
    Answer("dd free ip nslookup whoami", 1, BANNER),
    Answer("find", 1, "find: unrecognized: --bogus"),
    Answer("ifconfig", 1, "ifconfig: --bogus: error fetching interface information: Device not found"),
    Answer("kill killall", 1, "{}: bad signal name '-bogus'"),
    Answer("realpath", 1, "realpath: --bogus: No such file or directory"),
    Answer("sleep", 1, "sleep: invalid number '--bogus'"),
    Answer("arch", 0, "x86_64"),
    Answer("dirname", 0, "."),
    Answer("echo expr printf", 0, "--bogus"),
    Answer("test true", 0, ""),
    Answer("false", 1, ""),
    Answer("[", 2, "…missing ]"),
    Answer("ash sh", 2, "{}: bad option '--bogus'", is_observed=False),
    Answer("install nice nohup pgrep pkill printenv", 1, UNRECOGNIZED, is_observed=False),
    Answer("netcat", 1, INVALID, is_observed=False),
]
IGNORED_BY_BUSYBOX = {"mount", "yes"}  # they print what they always do
# Stand-ins, editors and the programs of our own images accept everything. `[[` is syntax, not a program.
WITHOUT_OPTIONS = """[[ apk argocd cache code cqlsh dnf docker-entrypoint.sh go grpc_health_probe hello
httpd-foreground irb java jshell kube-webhook-certgen migrate mongo mongosh mysqladmin nano node nodetool npm
perl php pip pip3 rabbitmq-diagnostics rabbitmqctl ready-probe.sh ruby vi vim xbstream xtrabackup yum
zookeeper-ready"""
ONLY_REAL_ON_MACHINES = {"etcdctl", "etcdutl"}  # in other containers than that of etcd, they are stand-ins


def expect(answers: list[Answer], names: set[str]) -> dict[str, tuple[int, str]]:
    """Return the exit status and the first line for each of the named programs."""
    by_name = {name: answer for answer in answers for name in answer.programs.split()}
    checked = sorted(names - set(WITHOUT_OPTIONS.split()))
    return {name: (by_name[name].status, by_name[name].line.replace("{}", name)) for name in checked}


def summarize(status: int, output: str, expected_line: str) -> tuple[int, str]:
    """Return the exit status and the first line, without a prefix that the expected line leaves open."""
    line = output.partition("\n")[0]
    if expected_line.startswith("…") and line.endswith(expected_line[1:]):
        return status, expected_line
    return status, line


def run_in_container(image: str, expected: dict[str, tuple[int, str]]) -> dict[str, tuple[int, str]]:
    """Install the programs in a container, and give each of them the option."""
    results = {}
    for name, (_, line) in expected.items():
        _, containers, process = run_command("sleep", "infinity", image=image, until=0)
        process.packages[name] = None
        command = (name, "--bogus")
        if name in CONTROL and name not in IN_CONTAINERS:
            command = ("bash", "-c", f"{name} --bogus")
        output = containers.exec("u1", "main", command)
        results[name] = summarize(output.exit_code, output.stderr + output.stdout, line)
    return results


def test_programs_and_commands_of_the_shell_answer_as_in_debian():
    expected = expect(IN_DEBIAN, {*IN_CONTAINERS, *CONTROL} - ONLY_REAL_ON_MACHINES)

    assert run_in_container("debian", expected) == expected


def test_programs_of_busybox_answer_as_in_busybox():
    expected = expect(IN_BUSYBOX, set(TOOLS["busybox"] - IGNORED_BY_BUSYBOX))

    assert run_in_container("busybox", expected) == expected


@pytest.mark.parametrize(
    ("prefix", "names"),
    [("ssh cp-1 ", set(ON_MACHINES)), ("", set(Workstation.own_programs) - {"kubeadm"})],
    ids=["machine", "workstation"],
)
def test_tools_of_the_terminal_answer_as_in_debian(prefix, names):
    cluster = started_cluster(ClusterSpec(control_planes=1, workers=1, zones=1, app="none"), 0)
    expected, results = expect(IN_DEBIAN, names), {}
    for name, (_, line) in expected.items():
        output, _, status = run_to_end(cluster, f"true; {prefix}{name} --bogus; echo $?").text.rpartition(
            "\n"
        )
        results[name] = summarize(int(status), output, line)

    assert results == expected
