"""`kubectl set`: changes images, environment, resources and accounts of pods, the selector of a Service,
and the subjects of a binding.

Source: `k8s.io/kubectl/pkg/cmd/set/set_image.go`, `set_env.go`, `set_resources.go`, `set_selector.go`,
`set_serviceaccount.go`, `set_subject.go`, `env/env_resolve.go`.
"""

import re
from fnmatch import fnmatchcase

from ...api.custom_kinds import CustomResource
from ...api.document import Document, get, replaced
from ...api.patches import missing_from
from ...api.resource import Resource
from ...client.client import Reply
from ...kernel.cost import TooExpensive, charge
from ..generators import subjects_of
from ..parser import UsageError, parse_target
from ..verb import FILE_FLAGS, WRITE_FLAGS, Reference, Verb

RESOURCES_NEEDED = "error: one or more resources must be specified as <resource> <name> or <resource>/<name>"
RESULT_MESSAGES = {
    "image": "image updated",
    "env": "env updated",
    "resources": "resource requirements updated",
    "selector": "selector updated",
    "serviceaccount": "serviceaccount updated",
    "subject": "subjects updated",
}
FAILURE_PREFIXES = {  # what precedes the refusal of a patch
    "image": "failed to patch image update to pod template: ",
    "env": "failed to patch env update to pod template: ",
    "resources": "failed to patch resources update to pod template ",
    "serviceaccount": "failed to patch ServiceAccountName ",
    "subject": "failed to patch subjects to rolebinding: ",
}
POD_SPECS = {
    "Pod": "spec",
    "CronJob": "spec.jobTemplate.spec.template.spec",
    **dict.fromkeys(
        ("Deployment", "DaemonSet", "StatefulSet", "ReplicaSet", "ReplicationController", "Job"),
        "spec.template.spec",
    ),
}
NAME_MAX = 63  # of a container
WORK_MAX = 300_000  # units of the cost meter for all objects of a command
SOURCES = {"ConfigMap": "configMapKeyRef", "Secret": "secretKeyRef"}  # of variables
VARIABLE = re.compile(r"[-._a-zA-Z][-._a-zA-Z0-9]*(=.*|-)", re.DOTALL)


class Set(Verb):
    """Changes one part of an object."""

    usage = (
        "kubectl set image TYPE/NAME CONTAINER=IMAGE…\n"
        "kubectl set env TYPE/NAME NAME=VALUE… NAME-… [--list] [--from=secret/NAME|configmap/NAME]\n"
        "kubectl set resources TYPE/NAME [--limits=cpu=200m,memory=512Mi] [--requests=…]\n"
        "kubectl set selector service/NAME LABEL=VALUE,…\n"
        "kubectl set serviceaccount TYPE/NAME SERVICEACCOUNT\n"
        "kubectl set subject rolebinding/NAME [--user=USER] [--group=GROUP] [--serviceaccount=NAMESPACE:NAME]"
    )
    flags = (
        *(*FILE_FLAGS, *WRITE_FLAGS, "all", "selector", "local", "containers", "limits", "requests"),
        *("env", "list", "from", "prefix", "keys", "overwrite", "group", "serviceaccount"),
    )

    def check(self) -> None:
        self.what, *words = self.arguments.words or [""]
        if self.what not in RESULT_MESSAGES:
            raise self.arguments.mistake(f'unknown command "{self.what}"')
        if self.what == "subject":
            self.subjects = subjects_of(self.arguments)
            if not self.subjects:
                raise UsageError(
                    "error: you must specify at least one value of user, group or serviceaccount"
                )
            self.set_targets(words)
            return
        if self.what in ("selector", "serviceaccount"):
            if not words:
                argument = "one selector" if self.what == "selector" else "serviceaccount"
                raise UsageError(f"error: {argument} is required")
            *words, self.value = words
            self.set_targets(words)
            return
        self.work = 0  # the cost of all patches so far, which stay in memory until they are sent
        self.taken: list[Document] = []  # variables whose values are in a ConfigMap or a Secret
        is_change = VARIABLE.fullmatch if self.what == "env" else lambda word: "=" in word
        self.changes = self.arguments.values("env") + [word for word in words if is_change(word)]
        resources = [word for word in words if not is_change(word)]
        if not resources and not self.has_files:
            raise UsageError(RESOURCES_NEEDED)
        self.set_targets(resources)
        if self.what == "image" and not self.changes:
            raise UsageError("error: at least one image update is required")
        source = self.arguments.flags.get("from", "") if self.what == "env" else ""
        self.source = parse_target(source) if source else None
        if self.source is not None and self.source[0].kind not in SOURCES:
            raise UsageError("error: unsupported resource specified in --from")
        if self.what == "env" and not (self.changes or self.source or self.arguments.has("list")):
            raise UsageError("error: at least one environment variable must be provided")
        self.amounts = {
            flag: parse_amounts(self.arguments.flags[flag])
            for flag in ("limits", "requests")
            if flag in self.arguments.flags
        }
        if self.what == "resources" and not self.amounts:
            raise UsageError(
                "error: you must specify an update to requests or limits (in the form of --requests/--limits)"
            )

    def begin(self) -> None:
        if self.what == "env" and self.source is not None:
            self.read(*self.source, self.source_read)
        else:
            self.visit_all()

    def source_read(self, reply: Reply, source: Reference) -> None:
        """Make a variable of each key in a ConfigMap or Secret, and change the objects."""
        kind, name = source.kind, source.name
        if not reply.ok:
            self.print_refusal(reply)
        else:
            data, keys = reply.body.get("data") or {}, self.arguments.flags.get("keys", "")
            for key in sorted(data.keys() & set(keys.split(",")) if keys else data):
                variable = re.sub(r"[^a-zA-Z0-9_]", "_", key).upper()
                if variable != key:
                    self.warn(f"key {key} transferred to {variable}")
                reference = {SOURCES[kind.kind]: {"name": name, "key": key}}
                self.taken.append({"name": variable, "valueFrom": reference})
            self.visit_all()
        self.request_done()

    def process(self, document: Document, kind: type[Resource], name: str) -> None:
        with self.printing():
            self.update(document, kind, name)

    def report_write(self, reply: Reply, target: Reference) -> None:
        if self.what in FAILURE_PREFIXES:
            self.print_failure(reply, FAILURE_PREFIXES[self.what])
        else:
            self.print_refusal(reply)

    def update(self, document: Document, kind: type[Resource], name: str) -> None:
        """Change an object. Like kubectl, print nothing if its containers stay the same."""
        kind_name, operation = (
            "" if issubclass(kind, CustomResource) else kind.kind,
            RESULT_MESSAGES[self.what],
        )
        if self.what == "selector":
            if kind_name != "Service":
                raise UsageError("error: setting a selector is only supported for Services")
            labels = dict(pair.partition("=")[::2] for pair in self.value.split(","))
            selector = dict.fromkeys(get(document, "spec.selector", {})) | labels
            self.change(kind, document, {"spec": {"selector": selector}}, operation)
            return
        if self.what == "subject":
            if not kind_name.endswith("RoleBinding"):
                raise UsageError(
                    "error: setting subjects is only supported for RoleBinding/ClusterRoleBinding"
                )
            existing = document.get("subjects") or []
            if added := missing_from(self.subjects, existing):
                self.change(kind, document, {"subjects": existing + added}, operation)
            return
        if kind_name not in POD_SPECS:
            raise UsageError(
                f"error: {kind.plural}/{name} the object is not a pod or does not have a pod template: "
                f"*{kind.api_version.rpartition('/')[2]}.{kind.kind}"
            )
        path = POD_SPECS[kind_name]
        if self.what == "serviceaccount":
            self.change(kind, document, replaced({}, path, {"serviceAccountName": self.value}), operation)
            return
        pod = get(document, path, {})
        fields = ("containers", "initContainers") if self.what == "image" else ("containers",)
        containers = [container for field in fields for container in pod.get(field) or ()]
        if self.arguments.has("list"):
            self.show_variables(kind, name, containers)
            return
        change_count = len(self.changes) + len(self.taken) + sum(map(len, self.amounts.values()))
        prefix = self.arguments.flags.get("prefix", "")
        work = (1 + len(containers)) * change_count * (3 + len(prefix) // 100)
        self.work += work
        if self.work > WORK_MAX:
            raise TooExpensive
        charge(work)
        patch_builders = {
            "image": self.build_image_patch,
            "env": self.build_env_patch,
            "resources": self.build_resources_patch,
        }
        name_pattern = self.arguments.flags.get("containers", "*")[:NAME_MAX]
        if self.what == "image":
            self.report_unknown(containers)
        elif self.what == "resources" and not any(
            fnmatchcase(container["name"], name_pattern) for container in containers
        ):
            raise UsageError(f"error: unable to find container named {name_pattern}")
        changes: Document = {}
        for field in fields:
            changed = [
                patch
                for container in pod.get(field) or ()
                if self.what == "image" or fnmatchcase(container["name"], name_pattern)
                if (patch := patch_builders[self.what](container))
            ]
            if changed:
                order = [{"name": container["name"]} for container in pod[field]]
                changes |= {f"$setElementOrder/{field}": order, field: changed}
        if changes:
            self.change(kind, document, replaced({}, path, changes), operation)

    def report_unknown(self, containers: list[Document]) -> None:
        """Print an error for each container that the line names, and the object lacks."""
        names = [container["name"] for container in containers]
        unknown = [name for change in self.changes if (name := change.partition("=")[0]) not in (*names, "*")]
        for name in unknown:
            self.print_error(f'error: unable to find container named "{name}"')

    def build_image_patch(self, container: Document) -> Document | None:
        """The patch that gives a container its new image."""
        images = dict(change.split("=", 1) for change in self.changes)
        image = images.get(container["name"], images.get("*"))
        if image is None or image == container.get("image"):
            return None
        return {"name": container["name"], "image": image}

    def build_env_patch(self, container: Document) -> Document | None:
        """The patch that sets and removes variables of a container."""
        existing = {variable["name"]: variable for variable in container.get("env") or ()}
        prefix = self.arguments.flags.get("prefix", "")
        wanted = [
            {"name": name, "value": value}
            for name, equals, value in (change.partition("=") for change in self.changes)
            if equals
        ]
        entries: list[Document] = []
        for variable in (*wanted, *self.taken):
            variable = {**variable, "name": prefix + variable["name"]}
            old = existing.get(variable["name"], {})
            if old and old != variable and self.arguments.flags.get("overwrite") == "false":
                raise UsageError(
                    f"error: '{variable['name']}' already has a value ({old.get('value', '')}), and "
                    "--overwrite is false"
                )
            if old != variable:
                entries.append({**dict.fromkeys(old.keys() - variable.keys()), **variable})
        for change in self.changes:
            name = change.removesuffix("-")
            if "=" not in change and name in existing:
                entries.append({"name": name, "$patch": "delete"})
        names = {**existing, **{entry["name"]: entry for entry in entries}}
        order = [{"name": name} for name, entry in names.items() if "$patch" not in entry]
        return {"name": container["name"], "$setElementOrder/env": order, "env": entries} if entries else None

    def build_resources_patch(self, container: Document) -> Document | None:
        """The patch that sets the limits and requests of a container."""
        current = container.get("resources") or {}
        if all(
            (current.get(flag) or {}) | wanted == current.get(flag) for flag, wanted in self.amounts.items()
        ):
            return None
        return {"name": container["name"], "resources": self.amounts}

    def show_variables(self, kind: type[Resource], name: str, containers: list[Document]) -> None:
        """Print the environment of the containers."""
        for container in containers:
            rows = [
                f"# {variable['name']} from {reference_text(variable['valueFrom'])}"
                if variable.get("valueFrom")
                else f"{variable['name']}={variable.get('value', '')}"
                for variable in container.get("env") or ()
            ]
            self.output("\n".join((f"# {kind.kind} {name}, container {container['name']}", *rows)))


def reference_text(source: Document) -> str:
    """Return where the value of a variable comes from, such as "secret db, key password"."""
    for word, field in (("configmap", "configMapKeyRef"), ("secret", "secretKeyRef")):
        if field in source:
            return f"{word} {source[field].get('name', '')}, key {source[field]['key']}"
    if "fieldRef" in source:
        return f"field path {source['fieldRef']['fieldPath']}"
    resource = source.get("resourceFieldRef") or {}
    container = f"{resource['containerName']}/" if resource.get("containerName") else ""
    return f"resource field {container}{resource.get('resource', '')}"


def parse_amounts(text: str) -> dict[str, str]:
    """Parse the value of --limits or --requests, such as "cpu=1,memory=1Gi". Raises UsageError."""
    amounts = {}
    for pair in text.split(","):
        if pair.count("=") != 1:
            raise UsageError(f"error: Invalid argument syntax {pair}, expected <resource>=<value>")
        name, amount = pair.split("=")
        amounts[name] = amount
    return amounts
