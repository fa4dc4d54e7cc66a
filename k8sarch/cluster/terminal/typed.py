"""Tells what a line in the terminal is: a plain kubectl command, or a script for the shell.

The projection asks this outside of every budget, so each expression here must take linear time.
"""

import re

from ..kubectl.parser import start_of_documents
from ..kubectl.verbs import VERBS
from ..shell.commands.control import CONTROL
from . import host
from .absent_programs import ADVICE

QUOTED = re.compile(r"""\\.|'[^']*'|"(?:\\.|[^"\\$`])*\"""", re.DOTALL)
SHELL = re.compile(r"[|&;<>`\n]|\$[\w({?]|(?<=\s)(#|~/)")  # outside quotes, only a shell understands these
FILE = re.compile(
    r"\s(-R?[fk]|--(filename|kustomize|from-file|from-env-file|patch-file|cert|key)[ =]|kustomize\b)|file="
)
LOGS_VERB = re.compile(r"\slogs\s")  # there, -f is no file
COMMAND_SEPARATOR = re.compile(r"[|&;\n`]|\$\(")  # commands of a script
HTTP_CLIENT = re.compile(r"\b(curl|wget)\s")
WRITES = re.compile(r"\s(-X|-d|--request|--data|--post-data)")  # of such a client, through kubectl proxy
AFTER_COMMAND = re.compile(r"\d?[<>]|\)")
COMMANDS_MAX = 30  # a script with more different kubectl commands is assumed to change something
FIRST_WORD = re.compile(r"[^\s;|&<>()]*")
PROGRAMS = host.PROGRAMS | {
    "less",
    "more",
    "vi",
    "vim",
    "nano",
    "code",
    "watch",
    "curl",
    "wget",
    "etcdctl",
    "etcdutl",
    "kubeadm",
    "ssh",
    "scp",
    "ipmitool",
    "openssl",
    "sudo",
}
SHELL_KEYWORDS = (
    "for",
    "while",
    "until",
    "if",
    "case",
    "function",
    "!",
    "{",
    "",
)  # how a script can also begin


def needs_shell(line: str) -> bool:
    """Whether a line that begins with kubectl uses the shell, or a file."""
    head = line[: start_of_documents(line)]
    has_file = head == line and FILE.search(line) is not None and not LOGS_VERB.search(line)
    return has_file or "\\\n" in head or SHELL.search(QUOTED.sub("_", head)) is not None


def begins_program(text: str) -> bool:
    """Whether a text begins with a program or a word of the shell, and not with a verb of kubectl."""
    match = FIRST_WORD.match(text)
    first = match[0] if match else ""
    is_known = any(first in names for names in (PROGRAMS, CONTROL, SHELL_KEYWORDS, ADVICE))
    return first not in VERBS and (is_known or "=" in first)


def extract_kubectl_commands(script: str) -> list[str] | None:
    """Return the kubectl commands of a script, or None if other programs run some or write to the API. Those
    that ssh runs are left out; see remote_lines.py."""
    for part in re.split(r"[|;]", script) if HTTP_CLIENT.search(script) else ():
        client = HTTP_CLIENT.search(part)
        if client and WRITES.search(part, client.end() - 1):
            return None
    commands = (part.strip() for part in COMMAND_SEPARATOR.split(script) if "kubectl" in part)
    parts = dict.fromkeys(command for command in commands if not command.startswith("ssh "))
    if len(parts) > COMMANDS_MAX or not all(part.startswith("kubectl") for part in parts):
        return None
    return [AFTER_COMMAND.split(part, maxsplit=1)[0].rstrip() for part in parts]
