"""`kubectl config`: prints and changes kubeconfig files.

Source: `k8s.io/kubectl/pkg/cmd/config`.
"""

from ...api.document import Document
from ...client.kubeconfig import FILE_FIELDS, INSECURE, SECTIONS, encode, read_field_text
from ..flags import subcommands
from ..kubeconfig import reporting_errors
from ..output import OUTPUT_FLAGS, OutputFormat
from ..parser import TOO_LONG, UsageError
from ..printers import aligned
from ..verb import Verb

TEXT_MAX = 4_096  # characters of a name or a token
NAMES = {
    **dict.fromkeys(("rename-context", "set"), 2),
    **dict.fromkeys(("use-context", "set-cluster", "set-credentials", "unset"), 1),
    **{f"delete-{section}": 1 for section in SECTIONS},
}
FIELDS = {
    "cluster": ("server", "certificate-authority", INSECURE),
    "context": ("cluster", "user", "namespace"),
    "user": ("client-certificate", "client-key", "token"),
}
HIDDEN = {"token": "REDACTED", **{f"{field}-data": "DATA+OMITTED" for field in FILE_FIELDS}}


class Config(Verb):
    """Prints or changes the configuration of kubectl. Each subcommand is a method that returns its output."""

    usage = (
        "kubectl config view|current-context|get-contexts|get-clusters|get-users\n"
        "kubectl config set-context NAME|--current [--namespace=NAME] [--cluster=NAME] [--user=USER]\n"
        "kubectl config use-context|delete-context|rename-context NAME\n"
        "kubectl config set-cluster|delete-cluster NAME [--server=URL] [--certificate-authority=FILE]\n"
        "kubectl config set-credentials|delete-user USER [--token=TOKEN] [--client-certificate=FILE]\n"
        "kubectl config set|unset PROPERTY [VALUE]"
    )
    flags = (*OUTPUT_FLAGS, "current", "minify", "no-headers", "flatten", "merge", "raw", "embed-certs")

    def prepare(self) -> None:
        """Read only the format and the files: this verb must also work with a broken context."""
        is_view = self.arguments.path == "config view"
        if is_view:
            self.arguments.flags.setdefault("output", "yaml")
        self.format = OutputFormat(self.arguments)
        self.files = self.config_files(may_create=not is_view)
        self.config = self.files.merged

    def check(self) -> None:
        action, *self.names = self.arguments.words or [""]
        if action not in subcommands("config"):
            raise self.arguments.mistake(f'unknown command "{action}"')
        self.method = "set_property" if action in ("set", "unset") else action.replace("-", "_")
        if any(len(text) > TEXT_MAX for text in (*self.names, *self.arguments.flags.values())):
            raise UsageError(TOO_LONG, 126)
        if len(self.names) != NAMES.get(action, len(self.names)):
            raise self.arguments.mistake(f"Unexpected args: [{' '.join(self.names)}]")

    def begin(self) -> None:
        with self.printing(), reporting_errors():
            self.output(getattr(self, self.method)())
        self.end()

    def view(self) -> str:
        config, used = self.config, {}
        if self.arguments.has("minify"):
            config = config._replace(current=self.arguments.flags.get("context") or config.current)
            if config.current not in config.contexts:
                raise UsageError(f"error: cannot locate context {config.current}")
            used = {**config.contexts[config.current], "context": config.current}
        for section in SECTIONS:
            names = [name for name in config.entries(section) if not used or name == used.get(section)]
            config = config.with_entries(section, {name: self.shown_fields(section, name) for name in names})
        return self.format.formatted([config.document()])

    def shown_fields(self, section: str, name: str) -> Document:
        fields = dict(self.config.entries(section)[name])
        if self.arguments.has("flatten"):
            path = self.files.path_of(section, name)
            for field in filter(fields.get, FILE_FIELDS):
                fields[f"{field}-data"] = encode(read_field_text(self.files.files, path, fields, field, name))
                del fields[field]
        elif not self.arguments.has("raw"):
            return {field: HIDDEN.get(field, value) for field, value in fields.items()}
        return fields

    def current_context(self) -> str:
        if not self.config.current:
            raise UsageError("error: current-context is not set")
        return self.config.current

    def get_clusters(self) -> str:
        return "\n".join(("NAME", *sorted(self.config.clusters)))

    def get_users(self) -> str:
        return "\n".join(("NAME", *sorted(self.config.users)))

    def get_contexts(self) -> str:
        contexts, current = self.config.contexts, self.config.current
        for name in self.names:
            if name not in contexts:
                raise UsageError(f"error: context {name} not found")
        names = sorted(self.names or contexts)
        if self.format.name == "name":
            return "\n".join(names)
        rows = [
            ["*" * (name == current), name, *(contexts[name].get(field, "") for field in FIELDS["context"])]
            for name in names
        ]
        header = ["CURRENT", "NAME", "CLUSTER", "AUTHINFO", "NAMESPACE"]
        rows = rows if self.arguments.has("no-headers") else [header, *rows]
        return aligned(rows) if rows else ""

    def set_context(self) -> str:
        if self.names and self.arguments.has("current"):
            raise UsageError("error: you cannot specify both a context name and --current")
        if not self.names and not self.arguments.has("current"):
            raise UsageError("error: you must specify a non-empty context name or --current")
        name = self.names[0] if self.names else self.config.current
        if not name:
            raise UsageError("error: no current context is set")
        self.apply_flags("context", name, {"cluster": "", "user": ""})
        return f'Context "{name}" {"modified" if name in self.config.contexts else "created"}.'

    def set_cluster(self) -> str:
        self.apply_flags("cluster", self.names[0], {"server": ""})
        return f'Cluster "{self.names[0]}" set.'

    def set_credentials(self) -> str:
        self.apply_flags("user", self.names[0], {})
        return f'User "{self.names[0]}" set.'

    def apply_flags(self, section: str, name: str, defaults: Document) -> None:
        """Write an entry with the fields that the flags give."""
        flags, fields = self.arguments.flags, dict(self.config.entries(section).get(name, {}))
        for field in (each for each in FIELDS[section] if each in flags):
            value = flags[field]
            fields[field] = self.arguments.has(field) if field == INSECURE else value
            if field not in FILE_FIELDS or not value:
                continue
            path, data = self.files.absolute(value), ""
            if self.arguments.has("embed-certs"):
                if not self.files.files.is_file(path):
                    why = f"stat {value}: no such file or directory"
                    raise UsageError(f"error: could not stat {field} file {value}: {why}")
                path, data = "", encode(self.files.files.read(path))
            fields[field], fields[f"{field}-data"] = path, data
        self.files.set_entry(section, name, defaults | {key: value for key, value in fields.items() if value})

    def set_property(self) -> str:
        path, *values = self.names
        plural, _, rest = path.partition(".")
        section, (name, _, field) = plural[:-1], rest.rpartition(".")
        if path == "current-context":
            self.files.set_current("".join(values))
        elif section in SECTIONS and field.removesuffix("-data") in FIELDS[section] and name:
            fields = dict(self.config.entries(section).get(name, {}))
            fields.pop(field, None)
            if values:
                fields[field] = values[0] == "true" if field == INSECURE else values[0]
            self.files.set_entry(section, name, fields)
        elif section in SECTIONS and rest and not values:
            self.files.set_entry(section, rest, None)
        else:
            raise UsageError(f"error: unable to parse {path} after [] at api.Config")
        return f'Property "{path}" {"set" if values else "unset"}.'

    def use_context(self) -> str:
        name = self.names[0]
        if name not in self.config.contexts:
            raise UsageError(f'error: no context exists with the name: "{name}"')
        self.files.set_current(name)
        return f'Switched to context "{name}".'

    def rename_context(self) -> str:
        (old, new), contexts, path = self.names, self.config.contexts, self.files.path
        if old not in contexts:
            raise UsageError(f'error: cannot rename the context "{old}", it\'s not in {path}')
        if new in contexts:
            raise UsageError(
                f'error: cannot rename the context "{old}", the context "{new}" already exists in {path}'
            )
        self.files.set_entry("context", new, contexts[old])
        self.files.set_entry("context", old, None)
        if self.config.current == old:
            self.files.set_current(new)
        return f'Context "{old}" renamed to "{new}".'

    def delete_context(self) -> str:
        text = self.delete_entry("context")
        if self.names[0] == self.config.current:
            self.notice(
                'warning: this removed your active context, use "kubectl config use-context" to select a '
                "different one"
            )
        return text

    def delete_cluster(self) -> str:
        return self.delete_entry("cluster")

    def delete_user(self) -> str:
        return self.delete_entry("user")

    def delete_entry(self, section: str) -> str:
        name, path = self.names[0], self.files.path
        if name not in self.config.entries(section):
            raise UsageError(f"error: cannot delete {section} {name}, not in {path}")
        self.files.set_entry(section, name, None)
        return f"deleted {section} {name} from {path}"
