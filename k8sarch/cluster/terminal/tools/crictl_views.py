"""The commands of crictl that list and inspect.

Source: cri-tools, cmd/crictl (container.go, sandbox.go, image.go); docker/go-units (HumanDuration).
"""

from hashlib import sha256
from typing import NamedTuple, TypeVar

from ...api.document import Document
from ...api.times import micro_timestamp
from ...kernel.clock import Instant
from ...kernel.cost import charge
from ...kubectl import go_template
from ...kubectl.printers import aligned, json_text, yaml_text
from ...runtime.container_states import RUNNING
from ...runtime.containers import Sandbox
from ...runtime.host_paths import HOST
from ...runtime.images.names import full_name, image_id
from ...runtime.runtime import Runtime
from ...shell.call import Call, parse_count
from .calls import contains, largest_unit, print_lines
from .containers import Container, containers_on, pod_labels, sandboxes_on

T = TypeVar("T", Container, Sandbox)
ID_LENGTH, COLUMN_WIDTH = 13, 20
ROW_COST = 30
APPROXIMATE_DURATIONS = {
    (0, "second"): "Less than a second",
    (1, "second"): "1 second",
    (1, "minute"): "About a minute",
    (1, "hour"): "About an hour",
}


class Fatal(Exception):
    """crictl ends with this message."""


class Request(NamedTuple):
    """A command of crictl, with its options and operands."""

    call: Call
    runtime: Runtime
    options: dict[str, str]
    words: list[str]

    def short(self, id_: str) -> str:
        return id_ if "no-trunc" in self.options else id_[:ID_LENGTH]

    def ago(self, instant: Instant) -> str:
        count, unit = largest_unit(self.runtime.now - instant)
        return f"{APPROXIMATE_DURATIONS.get((count, unit), f'{count} {unit}s')} ago"

    def selects(self, id_: str, name: str, namespace: str, state: str, labels: dict[str, str]) -> bool:
        """Return whether a pod or a container passes the filters."""
        charge(ROW_COST + len(labels))
        option = self.options.get
        key, _, value = option("label", "").partition("=")
        return (
            id_.startswith(option("id", ""))
            and contains(option("name", ""), name)
            and contains(option("namespace", ""), namespace)
            and option("s", state).lower() == state.lower()
            and (not key or labels.get(key) == value)
        )

    def print_list(self, key: str, head: str, rows: list[tuple[Document, list[str]]]) -> int:
        """Print a table, or what -q, -o, -l and -n ask for."""
        rows = rows[: 1 if "l" in self.options else parse_count(self.options.get("n", ""), len(rows))]
        if self.options.get("o", "table") != "table":
            return self.print_documents([{key: [document for document, _ in rows]}])
        if "q" in self.options:
            return print_lines(self.call, [document["id"] for document, _ in rows])
        titles = head.split(",")
        return print_lines(
            self.call, [aligned([titles, *(row for _, row in rows)], [COLUMN_WIDTH] * len(titles))]
        )

    def print_documents(self, documents: list[Document]) -> int:
        value = documents[0] if len(documents) == 1 else documents
        match self.options.get("o", "json"):
            case "json":
                lines = json_text(value).splitlines()  # crictl indents half as far as kubectl
                return print_lines(
                    self.call, [line[(len(line) - len(line.lstrip())) // 2 :] for line in lines]
                )
            case "yaml":
                return print_lines(self.call, [yaml_text(value).rstrip()])
            case "go-template":
                try:
                    nodes = go_template.parse_template(self.options.get("template", ""))
                    return print_lines(
                        self.call, [go_template.render(nodes, document) for document in documents]
                    )
                except go_template.Invalid as error:
                    raise Fatal(f"execute template: {error}") from error
        raise Fatal(f'unsupported output format "{self.options["o"]}"')


def find_by_id(candidates: list[T], prefixes: list[str], kind: str = "container") -> list[T]:
    """Return the containers or sandboxes whose ids begin with these prefixes. Raises Fatal."""
    if not prefixes or "" in prefixes:
        raise Fatal("ID cannot be empty")
    selected = []
    for prefix in prefixes:
        charge(ROW_COST + 2 * len(candidates))
        matching = [candidate for candidate in candidates if candidate.id.startswith(prefix)]
        if len({candidate.id for candidate in matching}) != 1:
            code, why = (
                ("Unknown", "multiple IDs found with provided prefix")
                if matching
                else ("NotFound", "not found")
            )
            raise Fatal(
                f'rpc error: code = {code} desc = an error occurred when try to find {kind} "{prefix}": {why}'
            )
        selected.append(matching[0])
    return selected


def config_digest(reference: str) -> str:
    """Return the id of an image."""
    return sha256(image_id(reference).encode()).hexdigest()


def container_status(container: Container) -> Document:
    process = container.process
    is_running = process.state == RUNNING
    return {
        "id": process.id,
        "metadata": {"attempt": process.attempt, "name": process.container},
        "state": f"CONTAINER_{process.state.upper()}",
        "startedAt": micro_timestamp(process.started_at),
        "finishedAt": "0001-01-01T00:00:00Z" if is_running else micro_timestamp(process.finished_at),
        "exitCode": process.exit_code,
        "reason": "" if is_running else process.reason or ("Error" if process.exit_code else "Completed"),
        "message": process.message,
        "image": {"image": str(full_name(process.reference))},
        "imageRef": image_id(process.reference),
        "labels": container.labels,
        "logPath": f"/var/log/pods/{container.log_path}",
        "mounts": [
            {
                "containerPath": mount.path,
                "hostPath": mount.volume.removeprefix(HOST),
                "readonly": mount.is_read_only,
            }
            for mount in process.config.mounts
            if mount.volume.startswith(HOST)
        ],
    }


def pod_status(sandbox: Sandbox) -> Document:
    namespace, _, name = sandbox.pod.partition("/")
    return {
        "id": sandbox.id,
        "metadata": {"attempt": sandbox.attempt, "name": name, "namespace": namespace, "uid": sandbox.uid},
        "state": "SANDBOX_READY" if sandbox.is_ready else "SANDBOX_NOTREADY",
        "createdAt": micro_timestamp(sandbox.created_at),
        "network": {"ip": sandbox.ip if sandbox.is_ready else ""},
        "labels": {**(sandbox.labels or {}), **pod_labels(sandbox)},
    }


def list_containers(request: Request) -> int:
    """List containers."""
    options, rows = request.options, []
    for container in containers_on(request.runtime.machine):
        sandbox, process = container
        image = config_digest(process.reference)
        if (
            request.selects(
                container.id, process.container, container.namespace, process.state, container.labels
            )
            and (process.state == RUNNING or any(letter in options for letter in "asln"))
            and sandbox.id.startswith(options.get("p", ""))
            and config_digest(options.get("image", process.reference)[:300]) == image
        ):
            row = [request.short(container.id), request.short(image), request.ago(process.started_at)]
            row += [process.state.title(), process.container, str(process.attempt), request.short(sandbox.id)]
            rows.append((container_status(container), [*row, container.pod, container.namespace]))
    return request.print_list(
        "containers", "CONTAINER,IMAGE,CREATED,STATE,NAME,ATTEMPT,POD ID,POD,NAMESPACE", rows
    )


def list_pods(request: Request) -> int:
    """List pods."""
    rows = []
    for sandbox in sandboxes_on(request.runtime.machine):
        namespace, _, name = sandbox.pod.partition("/")
        status, state = pod_status(sandbox), "Ready" if sandbox.is_ready else "NotReady"
        if request.selects(sandbox.id, name, namespace, state, status["labels"]):
            row = [request.short(sandbox.id), request.ago(sandbox.created_at), state, name, namespace]
            rows.append((status, [*row, str(sandbox.attempt), "(default)"]))
    return request.print_list("items", "POD ID,CREATED,STATE,NAME,NAMESPACE,ATTEMPT,RUNTIME", rows)


def format_size(size: int) -> str:
    """Format bytes with three significant digits: "320kB"."""
    factor, unit = (1e3, "kB") if size < 999e3 else (1e6, "MB") if size < 999e6 else (1e9, "GB")
    return f"{size / factor:.3g}{unit}"


def list_images(request: Request) -> int:
    """List images."""
    sizes, rows = request.runtime.images.sizes, []
    charge(ROW_COST * len(sizes))
    wanted = [full_name(word)[:2] for word in request.words[:1] if word not in ("ls", "list")]
    for name, size in sorted({full_name(reference): size for reference, size in sizes.items()}.items()):
        if not wanted or name[:2] in wanted:
            digest = config_digest(str(name))
            size_text = format_size(size)
            row = [f"{name.host}/{name.repository}", name.tag or "<none>", request.short(digest), size_text]
            rows.append(({"id": f"sha256:{digest}", "repoTags": [str(name)], "size": str(size)}, row))
    return request.print_list("images", "IMAGE,TAG,IMAGE ID,SIZE", rows)


def inspect(request: Request) -> int:
    """Show the details of containers."""
    documents = []
    for container in find_by_id(containers_on(request.runtime.machine), request.words):
        charge(len(container.process.config.env) + len(container.command))
        process = {
            "args": list(container.command),
            "env": ["=".join(pair) for pair in container.process.config.env],
        }
        details = {
            "pid": container.pid if container.process.state == RUNNING else 0,
            "runtimeSpec": {"process": process},
            "runtimeType": "io.containerd.runc.v2",
            "sandboxID": container.sandbox.id,
        }
        documents.append({"info": details, "status": container_status(container)})
    return request.print_documents(documents)


def inspect_pods(request: Request) -> int:
    """Show the details of pods."""
    sandboxes = find_by_id(sandboxes_on(request.runtime.machine), request.words, "sandbox")
    return request.print_documents([{"status": pod_status(sandbox)} for sandbox in sandboxes])


def info(request: Request) -> int:
    """Show the conditions of the runtime."""
    ready: Document = {"message": "", "reason": "", "status": True}
    message = "Network plugin returns error: cni plugin not initialized"
    network = (
        ready
        if request.runtime.status.has_network
        else {"message": message, "reason": "NetworkPluginNotReady", "status": False}
    )
    conditions = [{**ready, "type": "RuntimeReady"}, {**network, "type": "NetworkReady"}]
    return request.print_documents([{"status": {"conditions": conditions}}])


def version(request: Request) -> int:
    """Show the version of the runtime."""
    runtime_version = request.runtime.machine.invocations["runtime"].version
    return print_lines(
        request.call,
        [
            "Version:  0.1.0",
            "RuntimeName:  containerd",
            f"RuntimeVersion:  {runtime_version}",
            "RuntimeApiVersion:  v1",
        ],
    )
