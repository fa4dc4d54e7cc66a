"""kubeadm. It writes files, restarts the kubelet and sends requests. The components do everything else.

Simplified: kubeadm has no --dry-run, --patches, --feature-gates or --discovery-file, and no external etcd.
If it asks for a confirmation and has no input from a pipe, the answer is yes.
"""

import json
from functools import cache

from ...apiserver.discovery import version_info
from ...installation.configuration import dump_yaml
from ...shell.call import Call, Outcome
from ...shell.dialects import COBRA
from ...shell.options import Programs, Syntax
from . import credentials, init, join, reset, settings, tokens, upgrade
from .certs import certs, kubeconfig_user
from .run import STACK_TRACE_HINT, Command, KubeadmError, Run, Steps, fail

PROGRAMS = Programs()


def print_version(run: Run) -> Steps:
    info = version_info(str(run.version))
    fields = ", ".join(f'{name[0].upper()}{name[1:]}:"{value}"' for name, value in info.items())
    texts = {
        "": f"kubeadm version: &version.Info{{{fields}}}",
        "short": str(run.version),
        "json": json.dumps({"clientVersion": info}, indent=2),
        "yaml": dump_yaml({"clientVersion": info}),
    }
    if (output := run.flags.get("output", "")) not in texts:
        raise KubeadmError(f"invalid output format: {output}")
    yield texts[output]


PHASE_FLAGS = "--ignore-preflight-errors= --skip-phases= --kubeconfig="
NODE = (
    f"{PHASE_FLAGS} --apiserver-advertise-address= --apiserver-bind-port= --certificate-key= --config= "
    "--cri-socket= --node-name= --token="
)
IMAGE_FLAGS = "--config= --image-repository= --kubernetes-version="
UPGRADE_FLAGS = f"{PHASE_FLAGS} --certificate-renewal --etcd-upgrade"
COMMANDS = {
    "certs certificate-key": Command("Print a new key for --upload-certs", credentials.print_key),
    "config images list": Command("List the images of a control plane", settings.list_images, IMAGE_FLAGS),
    "config images pull": Command("Pull the images of a control plane", settings.pull_images, IMAGE_FLAGS),
    "config print init-defaults": Command("Print a configuration for init", settings.print_init_defaults),
    "config print join-defaults": Command("Print a configuration for join", settings.print_join_defaults),
    "init": Command(
        "Set up the first node of the control plane",
        init.start,
        f"{NODE} {IMAGE_FLAGS} --apiserver-cert-extra-sans= --cert-dir= --control-plane-endpoint= "
        "--pod-network-cidr= --service-cidr= --service-dns-domain= --skip-certificate-key-print "
        "--skip-token-print --token-ttl= --upload-certs",
        init.PHASES,
    ),
    "join": Command(
        "Add this machine to a cluster",
        join.start,
        f"{NODE} --control-plane --discovery-token= --discovery-token-ca-cert-hash= "
        "--discovery-token-unsafe-skip-ca-verification --tls-bootstrap-token=",
        join.PHASES,
    ),
    "reset": Command(
        "Undo init or join",
        reset.start,
        f"{PHASE_FLAGS} --cleanup-tmp-dir --cri-socket= --force|-f",
        reset.PHASES,
    ),
    "token create": Command(
        "Create a bootstrap token",
        tokens.create,
        "--certificate-key= --description= --groups= --kubeconfig= --print-join-command --ttl= --usages=",
    ),
    "token delete": Command("Delete bootstrap tokens", tokens.delete, "--kubeconfig="),
    "token generate": Command("Print a token without storing it", tokens.generate),
    "token list": Command("List the bootstrap tokens", tokens.list_tokens, "--kubeconfig="),
    "upgrade apply": Command(
        "Upgrade the first node of the control plane",
        upgrade.start_apply,
        f"{UPGRADE_FLAGS} --force|-f --yes|-y",
        upgrade.APPLY_PHASES,
    ),
    "upgrade node": Command("Upgrade any other node", upgrade.start_node, UPGRADE_FLAGS, upgrade.NODE_PHASES),
    "upgrade plan": Command(
        "Show the possible upgrades", upgrade.plan, "--ignore-preflight-errors= --kubeconfig="
    ),
    "version": Command("Print the version of kubeadm", print_version, "--output|-o="),
}
SUMMARIES = {
    "certs": "Check and renew certificates",
    "kubeconfig user": "Print a kubeconfig for another user",
    **{name: command.summary for name, command in COMMANDS.items()},
}
LACKING_FLAGS = (
    "allow component-configs config discovery-file dry-run feature-gates output patches print-config rootfs "
    "show-managed-fields vmodule"
)
CERTS_FLAGS = "--cert-dir= --config= --kubeconfig="
USER_FLAGS = "--client-name= --config= --org= --token= --validity-period="
ALL_FLAGS = " ".join([CERTS_FLAGS, USER_FLAGS, *(command.flags for command in COMMANDS.values())])
KUBEADM = COBRA._replace(
    unknown="error: unknown flag: {option}",
    unknown_letter="error: unknown shorthand flag: '{name}' in {word}",
    no_value="error: flag needs an argument: {option}",
    no_value_letter="error: flag needs an argument: '{name}' in {word}",
    hint=STACK_TRACE_HINT,
)
LIST_FLAGS = (
    "apiserver-cert-extra-sans",
    "discovery-token-ca-cert-hash",
    "ignore-preflight-errors",
    "org",
    "skip-phases",
)


@cache
def build_syntax(flags: str) -> Syntax:
    """Return the syntax of a command that has these flags besides the global ones."""
    return Syntax(f"{flags} --help|-h --v|-v=", lacks=f"-o {LACKING_FLAGS}", dialect=KUBEADM)


def read_flags(call: Call, declared: str) -> dict[str, str]:
    """Return the flags of a command by their long names. Raises OptionError and NotSimulated."""
    options, _ = build_syntax(declared).parse(call, call.arguments)
    flags = {}
    for name, last_value in options.items():
        value = ",".join(options.getlist(name)) if name in LIST_FLAGS else last_value
        flags[name] = value[: settings.VALUE_MAX].strip().replace("\n", ",")
    return flags


@PROGRAMS.register_unparsed("kubeadm")
def kubeadm(call: Call) -> Outcome:
    """kubeadm"""
    if isinstance(call.memory, Run):
        return call.memory.resume(call)
    _, words = build_syntax(ALL_FLAGS).parse(call, call.arguments)  # flags can precede their command
    if words[:1] == ["certs"] and words[1:] != ["certificate-key"]:
        read_flags(call, CERTS_FLAGS)
        return certs(call, words[1:])
    if words[:2] == ["kubeconfig", "user"]:
        return kubeconfig_user(call, read_flags(call, USER_FLAGS))
    name = next((name for name in COMMANDS if name.split() == words[: name.count(" ") + 1]), "")
    if not name:
        return list_commands(call, [word for word in words if word != "help"])
    command = COMMANDS[name]
    flags = read_flags(call, command.flags)
    if "help" in flags:
        long_flags = sorted(flag for flag in build_syntax(command.flags).spellings if flag.startswith("--"))
        call.print(f"{command.summary}\n\nUsage:\n  kubeadm {name} [flags]\n")
        for title, lines in (("Phases", list(command.phases)), ("Flags", long_flags)):
            call.print("\n  ".join((f"\n{title}:", *lines)) + "\n" if lines else "")
        return 0
    try:
        return Run(call, command, flags, words[name.count(" ") + 1 :]).resume(call)
    except KubeadmError as error:
        return fail(call, str(error))


def list_commands(call: Call, words: list[str]) -> int:
    names = sorted(name for name in SUMMARIES if name.split()[: len(words)] == words)
    if not names:
        return fail(call, f'unknown command "{words[-1]}" for "{" ".join(("kubeadm", *words[:-1]))}"')
    call.print("Usage:\n  kubeadm [command]\n\nAvailable Commands:\n")
    call.print("".join(f"  {name:28}{SUMMARIES[name]}\n" for name in names))
    return 0
