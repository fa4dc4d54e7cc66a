"""What the simulation leaves out, for the page "What is not simulated".

Collects the paragraphs after the word `Simplified:` in the docstrings under `k8sarch/cluster`. The sources
are parsed, not imported.
"""

import ast
import re
import tokenize
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from django.utils.translation.trans_null import gettext_noop  # needs no settings, which Sphinx lacks

import k8sarch

CLUSTER = Path(k8sarch.__file__).parent / "cluster"
MARKER = "Simplified:"


@dataclass(frozen=True, slots=True)
class Activity:
    """Something that a learner does. `modules` matches the paths of the modules that take part in it."""

    slug: str
    title: str
    modules: str


# In the order of the page. A module belongs to the last activity that matches it.
ACTIVITIES = (
    Activity("manifests", gettext_noop("Creating and changing objects"), "api/|apiserver/"),
    Activity("kubectl", gettext_noop("Using kubectl"), "kubectl/|terminal/|jsonpath|openapi"),
    Activity("workloads", gettext_noop("Running and scaling workloads"), "controllers/|disruption|metrics"),
    Activity(
        "containers",
        gettext_noop("Starting and inspecting containers"),
        "kubelet|runtime/|shell/log|image_registry",
    ),
    Activity("shell", gettext_noop("Working in a shell"), "shell/(?!log)|runtime/commands/|terminal/script"),
    Activity(
        "scheduling", gettext_noop("Placing pods on nodes"), "scheduler/|kubelet/admission|resource_?claim"
    ),
    Activity(
        "network",
        gettext_noop("Reaching a Service"),
        "cni/|dns|^proxy/|endpoint|ingress|gateway|reverse_proxy|"
        "service_addresses|resolvers|load_balancer|outside/users|/network$",
    ),
    Activity("storage", gettext_noop("Storing data in volumes"), "volume|attach_detach|provisioner|disks"),
    Activity(
        "access",
        gettext_noop("Granting and limiting access"),
        "auth|rbac|roles|token|certificate|kubeconfig|openssl|pki|service_account|quota|pod_security",
    ),
    Activity(
        "extensions",
        gettext_noop("Extending the API"),
        "cel/|custom|definition|structural|webhook|admission/.*polic|request_matching|api_?service",
    ),
    Activity(
        "nodes",
        gettext_noop("Breaking and repairing machines"),
        "binaries/|^logs|faults/|kernel/|node_lifecycle|node_status|eviction|machine_host|systemd|"
        "tools/(?!apt|kernel_settings|kubectl|network|openssl)",
    ),
    Activity(
        "installation",
        gettext_noop("Installing and upgrading a cluster"),
        "kubeadm|tools/(apt|kernel_settings)|installation/(downloads|versions)|tls_bootstrap",
    ),
    Activity("control-plane", gettext_noop("Studying etcd and watches"), "etcd|client/|watch"),
)


@cache
def notes_by_activity(folder: Path = CLUSTER) -> dict[Activity, list[tuple[str, str]]]:
    """The activities that have simplifications, each with (module, sentence) pairs.

    A module that no activity matches belongs to the first.
    """
    by_activity: dict[Activity, list[tuple[str, str]]] = {activity: [] for activity in ACTIVITIES}
    for path in sorted(folder.rglob("*.py")):
        module = path.relative_to(folder).with_suffix("").as_posix()
        matching = (activity for activity in reversed(ACTIVITIES) if re.search(activity.modules, module))
        notes = [(module.removesuffix("/__init__"), note) for note in notes_in(read_docstring(path))]
        by_activity[next(matching, ACTIVITIES[0])] += notes
    return {activity: notes for activity, notes in by_activity.items() if notes}


def read_docstring(path: Path) -> str:
    """The docstring of a module, or "". Parsing whole modules would delay the first search by a second."""
    with path.open(encoding="utf-8") as file:
        tokens = tokenize.generate_tokens(file.readline)
        first = next(token for token in tokens if token.type not in (tokenize.COMMENT, tokenize.NL))
    return ast.literal_eval(first.string) if first.type == tokenize.STRING else ""


def notes_in(docstring: str) -> list[str]:
    """Each note ends with its paragraph or at the next `Simplified:`."""
    notes = []
    for paragraph in docstring.split("\n\n"):
        for note in paragraph.split(MARKER)[1:]:
            text = " ".join(note.split())
            if text:
                notes.append(text[0].upper() + text[1:])
    return notes
