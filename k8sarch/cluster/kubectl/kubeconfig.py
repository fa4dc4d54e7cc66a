"""The kubeconfig of a command: the file of `--kubeconfig`, those in $KUBECONFIG, or ~/.kube/config. A pod
without one uses its service account.

Source: `k8s.io/client-go/tools/clientcmd/loader.go`, `client_config.go`, `config.go`.
"""

import posixpath
from collections.abc import Iterator
from contextlib import contextmanager

from ..api.document import Document
from ..api.resources.serviceaccount import TOKEN_PATH
from ..apiserver.messages import Options
from ..client.kubeconfig import (
    FILE_FIELDS,
    INSECURE,
    SECTIONS,
    Kubeconfig,
    endpoint_of,
    parse_kubeconfig,
    read_kubeconfig,
)
from ..installation.configuration import dump_yaml
from ..kernel.cost import charge
from ..kernel.files import FileFault, Files
from ..kernel.tls import Endpoint, TLSError
from ..shell.task import Task
from .parser import Arguments, UsageError

DEFAULT_ENDPOINT = Endpoint("localhost", 8080, scheme="http")
FILES_MAX = 8


@contextmanager
def reporting_errors() -> Iterator[None]:
    try:
        yield
    except TLSError as error:
        raise UsageError(f"error: {str(error).removeprefix('invalid configuration: ')}") from None


class ConfigFiles:
    """The files that kubectl reads in a shell. Of two entries with one name, the first counts.

    Raises UsageError. `may_create`: whether the file of `--kubeconfig` can be missing.
    """

    def __init__(self, files: Files, task: Task, explicit: str = "", may_create: bool = False) -> None:
        self.files, self.folder = files, task.folder
        path_list = task.variables.get("KUBECONFIG", "") if "KUBECONFIG" in task.exported else ""
        names = [explicit] if explicit else list(filter(None, path_list.split(":", FILES_MAX)))
        paths = [self.absolute(name) for name in names or [f"{task.variables.get('HOME', '')}/.kube/config"]]
        with reporting_errors():
            configs = {path: read_kubeconfig(files, path) for path in paths if files.exists(path)}
        if explicit and not configs and not may_create:
            raise UsageError(f"error: stat {explicit}: no such file or directory")
        self.contents = configs or {paths[-1]: Kubeconfig()}
        self.path = next(iter(self.contents))  # gets new entries
        self.merged = Kubeconfig(
            current=next((config.current for config in configs.values() if config.current), "")
        )
        for config in configs.values():
            for section in SECTIONS:
                entries = config.entries(section) | self.merged.entries(section)
                self.merged = self.merged.with_entries(section, entries)
        self.in_cluster = None if self.merged.clusters else load_in_cluster_config(files, task)

    def absolute(self, name: str) -> str:
        return posixpath.normpath(posixpath.join(self.folder, name))

    def path_of(self, section: str, name: str) -> str:
        """Return the file that has an entry, or would get it."""
        return next(
            (path for path, config in self.contents.items() if name in config.entries(section)), self.path
        )

    def context_for(self, arguments: Arguments) -> Document:
        """Return the context of a command, with what its flags override. Raises UsageError."""
        flags, config = arguments.flags, self.in_cluster or self.merged
        name = flags.get("context") or config.current
        if name and name not in config.contexts:
            if flags.get("context"):
                raise UsageError(f'error: context "{name}" does not exist')
            raise UsageError(f"Error in configuration: context was not found for specified context: {name}")
        context = dict(config.contexts.get(name, {}))
        for section, label in (("cluster", "cluster"), ("user", "auth info")):
            # In `create rolebinding` and `set subject`, --user names a subject.
            if flags.get(section) and not (
                section == "user" and arguments.path.endswith(("binding", "subject"))
            ):
                if flags[section] not in config.entries(section):
                    raise UsageError(f'error: {label} "{flags[section]}" does not exist')
                context[section] = flags[section]
        return context

    def endpoint(self, context: Document, arguments: Arguments) -> Endpoint:
        """Return the server and the credentials of a command. Raises UsageError."""
        flags = arguments.flags
        overrides: Document = {name: flags[name] for name in ("server", "token") if flags.get(name)}
        overrides |= {name: self.absolute(flags[name]) for name in FILE_FIELDS if flags.get(name)}
        if arguments.has(INSECURE):
            overrides[INSECURE] = True
        config = self.in_cluster or self.merged
        if not (config.clusters.get(context.get("cluster", ""), {}) | overrides).get("server"):
            return DEFAULT_ENDPOINT
        path = self.path_of("user", context.get("user", ""))
        with reporting_errors():
            endpoint = endpoint_of(self.files, path, config, context, overrides)
        if endpoint.scheme == "https" and not endpoint.certificate and not endpoint.token:
            raise UsageError("Please enter Username: error: EOF")
        return endpoint

    def set_entry(self, section: str, name: str, fields: Document | None) -> None:
        """Write an entry, or delete it. Raises UsageError."""
        path = self.path_of(section, name)
        entries = {**self.contents[path].entries(section), name: fields}
        remaining = {key: value for key, value in entries.items() if value is not None}
        self.write(path, self.contents[path].with_entries(section, remaining))

    def set_current(self, name: str) -> None:
        self.write(self.path, self.contents[self.path]._replace(current=name))

    def write(self, path: str, config: Kubeconfig) -> None:
        charge(
            sum(20 * (3 + len(fields)) for section in SECTIONS for fields in config.entries(section).values())
        )
        try:
            text = dump_yaml(config.document())
            with reporting_errors():
                self.contents[path] = parse_kubeconfig(text)
            self.files.make_directory(posixpath.dirname(path), with_parents=True)
            self.files.write(path, text)
        except (FileFault, UnicodeError) as error:
            raise UsageError(f"error: open {path}: {str(error).lower()}") from None


def load_in_cluster_config(files: Files, task: Task) -> Kubeconfig | None:
    """Return the configuration of a pod's service account; None without its token or its variables."""
    host, port = (task.variables.get(f"KUBERNETES_SERVICE_{name}") for name in ("HOST", "PORT"))
    if not (host and port and files.is_file(f"{TOKEN_PATH}/token")):
        return None
    namespace = task.variables.get("POD_NAMESPACE") or files.content(f"{TOKEN_PATH}/namespace") or ""
    return Kubeconfig(
        {"": {"server": f"https://{host}:{port}", INSECURE: True}},
        {"": {"namespace": namespace.strip()}},
        {"": {"token": files.read(f"{TOKEN_PATH}/token").strip()}},
    )


def identity(endpoint: Endpoint, arguments: Arguments) -> Options:
    """Return the options that tell the API server who acts."""
    options = {"token": endpoint.token} if endpoint.token else {}
    if arguments.flags.get("as"):
        options["impersonateUser"] = arguments.flags["as"]
    if arguments.values("as-group"):
        options["impersonateGroups"] = ",".join(arguments.values("as-group"))
    return options
