"""What the Tab key makes of a kubectl command line.

Source: `k8s.io/kubectl/pkg/util/completion/completion.go`, and cobra for verbs and flags.

Simplified: names are read from etcd, so that completion sends no request and works without an API server.
"""

import posixpath
import re
from collections.abc import Iterable, Mapping

from k8sarch.cluster.api.resource import Resource
from k8sarch.cluster.api.resources import RESOURCES
from k8sarch.cluster.apiserver.storage import decode, etcd_key, folder_of
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kubectl.flags import flags_of, subcommand, subcommands
from k8sarch.cluster.kubectl.parser import GLOBAL_FLAGS
from k8sarch.cluster.kubectl.verbs import VERBS
from k8sarch.cluster.terminal.typed import PROGRAMS

from .view import ClusterView

WORDS_MAX = 200
COMMAND_SEPARATOR = re.compile(r"[|;&\n]|\$\(")  # after these, another command begins
POD_VERBS, NODE_VERBS = (
    ("logs", "exec", "attach", "port-forward", "debug", "cp"),
    ("cordon", "uncordon", "drain"),
)
FIRST_ARGUMENTS = {"top": ("nodes", "pods"), "taint": ("nodes",)}  # verb → the words that can follow it
WITHOUT_OBJECTS = (  # verbs whose words name no objects
    *("create", "auth", "config", "run", "apply", "diff", "replace", "events"),
    *("version", "cluster-info", "api-resources", "api-versions"),
)
KINDS = {  # verb → the only kinds that it takes
    "scale": ("deployments", "replicasets", "replicationcontrollers", "statefulsets"),
    "rollout": ("daemonsets", "deployments", "statefulsets"),
    "autoscale": ("deployments", "replicasets", "replicationcontrollers", "statefulsets"),
    "expose": ("deployments", "pods", "replicasets", "replicationcontrollers", "services"),
    "set": ("cronjobs", "daemonsets", "deployments", "jobs", "pods", "replicasets", "statefulsets"),
}
VALUES = {  # flag → its values
    "output": ("custom-columns=", "go-template=", "json", "jsonpath=", "name", "wide", "yaml"),
    "dry-run": ("client", "none", "server"),
    "cascade": ("background", "foreground", "orphan"),
    "for": ("condition=", "create", "delete", "jsonpath="),
    "validate": ("ignore", "strict", "warn"),
    "restart": ("Always", "Never", "OnFailure"),
    "type": ("ClusterIP", "ExternalName", "LoadBalancer", "NodePort", "json", "merge", "strategic"),
}


def completions(cluster: Cluster, line: str) -> list[str]:
    """Return what the last word of a line can become, sorted. It can be empty."""
    *earlier, command = COMMAND_SEPARATOR.split(line)
    *words, last = re.split(r"\s+", command.lstrip())
    if not words and earlier:
        candidates: Iterable[str] = ("kubectl", *PROGRAMS)
    elif not words:
        candidates = ("kubectl",) if last and "kubectl".startswith(last) else VERBS
    elif words[0] in PROGRAMS and words[0] not in VERBS:
        candidates = files(cluster)
    else:
        candidates = Completion(cluster, words[words[0] in ("kubectl", "k") :]).words(last)
    return sorted({word for word in candidates if word.startswith(last)})[:WORDS_MAX]


def files(cluster: Cluster) -> list[str]:
    """Return the names of the files in the folder of the terminal."""
    shell = cluster.workstation_process("kubectl").shell
    return shell.files.names(shell.task.folder)


def unchanged_files(cluster: Cluster, given: Mapping[str, str]) -> dict[str, str]:
    """Return those of the files (name → text) that are unchanged or missing in the terminal's folder."""
    shell = cluster.workstation_process("kubectl").shell if given else None
    if shell is None:
        return {}
    paths = {name: posixpath.join(shell.task.folder, posixpath.basename(name)) for name in given}
    return {
        name: text
        for name, text in given.items()
        if not shell.files.is_file(paths[name]) or shell.files.read(paths[name]) == text
    }


class Completion:
    """The words before the last one."""

    def __init__(self, cluster: Cluster, words: list[str]) -> None:
        self.cluster = cluster
        self.flags: dict[str, str] = {}
        self.verb = ""
        self.path = ""  # the verb with its subcommands
        self.plain: list[str] = []  # the words behind the verb that are no flags
        self.open = ""  # the flag whose value comes next
        for word in words:
            if self.open:
                self.flags[self.open], self.open = word, ""
            elif word.startswith("-"):
                name, equals, value = self.long(word).partition("=")
                self.flags[name] = value
                flag = flags_of(self.path).get(f"--{name}")
                self.open = "" if equals or (flag and flag.implied) else name
            elif not self.verb:
                self.verb, self.path = word, subcommand("", word) or ""
            elif not self.plain and (longer := subcommand(self.path, word)):
                self.path = longer
            else:
                self.plain.append(word)

    def long(self, word: str) -> str:
        """Return a flag by its long name, with its value if it has one."""
        name = word.lstrip("-")
        if word.startswith("--") or not name:
            return name
        flag, value = flags_of(self.path).get(word[:2]), name[1:].removeprefix("=")
        return (flag.name if flag else name[0]) + (f"={value}" if value else "")

    def words(self, last: str) -> Iterable[str]:
        """Return the words that can follow, for the beginning `last`."""
        if self.open:
            return self.values(self.open)
        if self.verb not in VERBS:
            return () if self.verb else VERBS
        if last.startswith("-"):
            flag, equals, _ = last.partition("=")
            if equals:
                return (f"{flag}={value}" for value in self.values(self.long(flag)))
            names = (f"--{name}" for name in (*VERBS[self.verb].flags, *GLOBAL_FLAGS))
            return (name for name in names if name in flags_of(self.path))
        plain = list(self.plain)
        if self.verb == "kustomize":
            return files(self.cluster)
        if self.path in FIRST_ARGUMENTS and not plain:
            return FIRST_ARGUMENTS[self.path]
        if subcommands(self.path):
            return () if plain or (self.verb == "apply" and not last) else subcommands(self.path)
        if self.path in ("config use-context", "config delete-context", "config set-context"):
            return self.values("context")
        if self.verb in WITHOUT_OBJECTS:
            return ()
        if self.verb == "top":
            plain.insert(0, self.path.split()[1])
        if self.verb == "certificate":
            plain.insert(0, "csr")
        return self.targets(plain, last)

    def targets(self, plain: list[str], last: str) -> Iterable[str]:
        """Return kinds, or names of objects."""
        kind, slash, _ = last.partition("/")
        if slash:
            return (f"{kind}/{name}" for name in self.names(kind))
        if self.verb in POD_VERBS or self.verb in NODE_VERBS:
            return () if plain else self.names("pods" if self.verb in POD_VERBS else "nodes")
        if plain:
            return () if "/" in plain[0] else (n for n in self.names(plain[0]) if n not in plain[1:])
        before, comma, part = last.rpartition(",")
        allowed = KINDS.get(self.verb)
        resources = [resource for resource in self.kinds() if allowed is None or resource.plural in allowed]
        kinds = [resource.plural for resource in resources if resource.plural.startswith(part)]
        if not kinds and any(part in resource.short for resource in resources):
            kinds = [part]
        return (before + comma + kind for kind in kinds)

    def kinds(self) -> tuple[type[Resource], ...]:
        """Return all kinds, with those that users defined."""
        return (*RESOURCES, *self.cluster.custom_kinds())

    def values(self, flag: str) -> Iterable[str]:
        """Return the values of a flag."""
        if flag == "namespace":
            return self.names("namespaces")
        if flag == "context":
            return self.cluster.workstation_process("kubectl").config.contexts
        if flag in ("kustomize", "patch-file", "from-file", "from-env-file", "cert", "key"):
            return files(self.cluster)
        if flag == "filename":
            return ("-", *files(self.cluster))
        if flag == "container" and self.plain:
            return self.containers(self.plain[0].rpartition("/")[2])
        return VALUES.get(flag, ())

    def names(self, word: str) -> list[str]:
        """Return the names of the objects of a kind in the namespace of the line."""
        store = ClusterView(self.cluster).store()
        kind = next(
            (
                resource
                for resource in self.kinds()
                if word in (resource.plural, resource.singular, *resource.short)
            ),
            None,
        )
        if store is None or kind is None:
            return []
        folder = folder_of(kind, self.namespace if kind.namespaced else None)
        return [key.removeprefix(folder) for key in store.live if key.startswith(folder)]

    @property
    def namespace(self) -> str:
        """The namespace of the line, or that of the context."""
        return self.flags.get("namespace") or self.cluster.workstation_process("kubectl").config.namespace

    def containers(self, pod: str) -> list[str]:
        """Return the names of the containers of a pod."""
        store = ClusterView(self.cluster).store()
        kind = next(resource for resource in RESOURCES if resource.plural == "pods")
        stored = None if store is None else store.get(etcd_key(kind, self.namespace, pod))
        if stored is None:
            return []
        spec = decode(stored)["spec"]
        return [
            container["name"]
            for part in ("initContainers", "containers")
            for container in spec.get(part) or ()
        ]
