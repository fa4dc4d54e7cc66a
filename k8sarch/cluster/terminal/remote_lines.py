"""Tells what a line with ssh or scp does. When in doubt, it changes a machine.

The projection asks this outside of every budget, so long lines are not examined.
"""

import re
import shlex
from collections.abc import Callable
from itertools import groupby

# How the commands begin that change nothing on a machine. Pages use this expression, too.
READ_ONLY_COMMANDS = (
    r"(awk|base64|cat|cd|cut|date|df|diff|du|echo|e?grep|export|free|head|hostname(?! \w)|id|iptables(-save)?"
    r"|ip(?!.* (add|del|delete) )"
    r"|journalctl|less|ls|more|netstat|pgrep|pidof|printenv|ps|pwd|sleep|sort|ss|stat|tail|test|tr|uname|uniq"
    r"|nc|uptime|wc|which|whoami|apt-cache|curl(?!.* -\w*[oOXd])|find(?!.* -(delete|exec))|sed(?!.* -+\w*i)"
    r"|openssl(?!.* -(key)?out )|systemctl (status|cat|is-\w+|list-[\w-]+)"
    r"|crictl (ps|pods|images|logs|inspectp?|info|version)"
    r"|containerd|kubelet"
    r"|kubeadm (version|config (print|images list)|certs check-expiration|upgrade plan|token list)"
    r"|etcd[cu]tl( --\S+)* (get|watch|endpoint|version|(member|alarm) list|snapshot status))"
)
READING = re.compile(rf"({READ_ONLY_COMMANDS}|\[|for|done|fi)( |$)")
REMOTE = re.compile(r"\b(ssh|scp)\s")
# `snapshot save` is included because it can overwrite a backup that is restored later.
CHANGES_ETCD = re.compile(
    r"\s(compact(ion)?|defrag|del|disarm|move-leader|put|member (add|promote|remove)|snapshot save)\b"
)
SSH = re.compile(r"ssh (?:-[nqtT] )*[^-\s]\S* (?:-M?S \w+ )?(.+)", re.DOTALL)
IN_SESSION = re.compile(r"ssh (\S+) -S \w+ (.+)", re.DOTALL)
PREFIXES = re.compile(r"((sudo|watch( -n ?\d+)?|if|then|else|do|while|until|!|\w+=\S*)( |$))*")
HARMLESS_REDIRECTION = re.compile(r"[\d&]?>(&\d| ?/dev/null)")
OPERATORS = "();|&\n"
SCRIPT_LENGTH_MAX = 1_000  # characters


def leaves_machines_unchanged(line: str, kubectl_reads: Callable[[str], bool]) -> bool:
    """Whether everything that a line runs with ssh or etcdctl only reads."""
    if "etcdctl" in line and CHANGES_ETCD.search(line):
        return False
    if not REMOTE.search(line):
        return True
    try:
        for command in filter(REMOTE.search, split_commands(line)):
            match = SSH.fullmatch(command)
            if match is None or ">" in HARMLESS_REDIRECTION.sub("", match[1]):
                return False
            for remote_command in split_commands(match[1]):
                is_reading = (
                    kubectl_reads(remote_command)
                    if remote_command.startswith("kubectl ")
                    else READING.match(remote_command)
                )
                if not is_reading or "$(" in remote_command or "`" in remote_command:
                    return False
    except ValueError:
        return False
    return True


def split_commands(script: str) -> list[str]:
    """Return the commands of a script, without quotes and PREFIXES. Raises ValueError."""
    if len(script) > SCRIPT_LENGTH_MAX:
        raise ValueError("too long")
    words = shlex.shlex(HARMLESS_REDIRECTION.sub("", script), posix=True, punctuation_chars=OPERATORS)
    words.whitespace, words.whitespace_split, words.commenters = " \t", True, ""
    groups = groupby(words, lambda word: bool(word.strip(OPERATORS)))
    commands = (PREFIXES.sub("", " ".join(group), count=1) for is_command, group in groups if is_command)
    return list(filter(None, commands))


def split_session_line(line: str) -> tuple[str, str]:
    """Split a line of an ssh session into the machine and what was typed there. For any other line, the
    machine is ""."""
    match = IN_SESSION.fullmatch(line)
    if match is None:
        return "", line
    machine, typed = match.groups()
    return machine, typed[1:-1].replace("'\\''", "'") if typed[0] == typed[-1] == "'" else typed
