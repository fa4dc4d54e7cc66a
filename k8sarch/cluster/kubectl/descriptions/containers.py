"""Describes the containers and volumes of pods and pod templates.

Simplified: `kubectl describe pod` shows no details of the volume types for storage hardware and for single
clouds, such as iscsi and azureFile.
"""

from collections.abc import Callable

from ...api.document import Document, get
from ...api.quantity import thousandths
from ...api.selectors import format_selector, from_label_selector
from ...kernel.cost import charge_bytes
from .text import annotations, in_one_line, labels, seccomp, several, time_text, tolerations


def ports_line(title: str, ports: list[Document], field: str) -> str:
    text = ", ".join(
        f"{port.get(field, 0)}/{port.get('protocol', 'TCP')}"
        + (f" ({port['name']})" if port.get("name") else "")
        for port in ports
    )
    return f"    {title}{'s' if len(ports) > 1 else ''}:\t{text or '<none>'}"


def state_lines(title: str, state: Document) -> list[str]:
    """The state of a container: running, waiting or terminated."""
    if "running" in state:
        return [f"    {title}:\tRunning", f"      Started:\t{time_text(state['running'].get('startedAt'))}"]
    ended = state.get("terminated")
    if ended is None:
        reason = get(state, "waiting.reason")
        return [f"    {title}:\tWaiting", *([f"      Reason:\t{reason}"] if reason else [])]
    return [
        f"    {title}:\tTerminated",
        *(
            f"      {name}:\t{ended[name.lower()]}"
            for name in ("Reason", "Message")
            if ended.get(name.lower())
        ),
        f"      Exit Code:\t{ended.get('exitCode', 0)}",
        *([f"      Signal:\t{ended['signal']}"] if ended.get("signal") else []),
        f"      Started:\t{time_text(ended.get('startedAt'))}",
        f"      Finished:\t{time_text(ended.get('finishedAt'))}",
    ]


def probe_text(probe: Document) -> str:
    """What a probe does, and its numbers."""
    numbers = (
        f"delay={probe.get('initialDelaySeconds', 0)}s timeout={probe.get('timeoutSeconds', 1)}s "
        f"period={probe.get('periodSeconds', 10)}s successThreshold={probe.get('successThreshold', 1)} "
        f"failureThreshold={probe.get('failureThreshold', 3)}"
    )
    if "exec" in probe:
        return f"exec [{' '.join(probe['exec'].get('command') or ())}] {numbers}"
    if "httpGet" in probe:
        asked = probe["httpGet"]
        scheme, host = asked.get("scheme", "HTTP").lower(), asked.get("host", "")
        return f"http-get {scheme}://{host}:{asked['port']}{asked.get('path', '')} {numbers}"
    if "tcpSocket" in probe:
        return f"tcp-socket {probe['tcpSocket'].get('host', '')}:{probe['tcpSocket']['port']} {numbers}"
    return f"grpc <pod>:{get(probe, 'grpc.port', 0)} {get(probe, 'grpc.service', '')} {numbers}"


def variable_lines(variable: Document, spec: Document, pod: Document | None) -> list[str]:
    """An environment variable: its value, or where it comes from."""
    name, source = variable["name"], variable.get("valueFrom")
    if not source:
        first, *others = (variable.get("value") or "").split("\n")
        return [f"      {name}:\t{first}", *(f"      \t{other}" for other in others)]
    for field, noun in (("secretKeyRef", "in secret"), ("configMapKeyRef", "of config map")):
        if field in source:
            key, optional = source[field], str(bool(source[field].get("optional"))).lower()
            text = f"<set to the key '{key['key']}' {noun} '{key.get('name', '')}'>"
            return [f"      {name}:\t{text}\tOptional: {optional}"]
    if "fieldRef" in source:
        asked = source["fieldRef"]
        field, _, key = asked["fieldPath"].partition("['")
        path = (*field.split("."), key.removesuffix("']")) if key else field
        # kubectl resolves only fields of the metadata (pkg/util/fieldpath, ExtractFieldPathAsString)
        value = get(pod or {}, path, "") if field.startswith("metadata.") else ""
        charge_bytes(len(str(value)))
        return [f"      {name}:\t{value} ({asked.get('apiVersion', 'v1')}:{asked['fieldPath']})"]
    if "resourceFieldRef" not in source:
        return []
    resource, divisor = source["resourceFieldRef"]["resource"], source["resourceFieldRef"].get("divisor")
    amount = thousandths(get(spec, ("resources", *resource.split(".", 1)), 0))
    value = -(-amount // (thousandths(divisor or 0) or 1_000))
    is_unlimited = not value and resource in ("limits.cpu", "limits.memory")
    return [f"      {name}:\t{'node allocatable' if is_unlimited else value} ({resource})"]


def container(spec: Document, status: Document | None, indent: str, pod: Document | None) -> list[str]:
    """A container of a pod, or of a template, which has no status and no `pod`."""
    known = status or {}
    ports = spec.get("ports") or []
    lines = [
        f"  {indent}{spec['name']}:",
        *([f"    Container ID:\t{known.get('containerID', '')}"] if status else []),
        f"    Image:\t{spec.get('image', '')}",
        *([f"    Image ID:\t{known.get('imageID', '')}"] if status else []),
        ports_line("Port", ports, "containerPort"),
        ports_line("Host Port", ports, "hostPort"),
        *seccomp(spec, "    "),
    ]
    for title, words in (("Command", spec.get("command")), ("Args", spec.get("args"))):
        if words:
            lines += [f"    {title}:", *(f"      {line}" for word in words for line in word.split("\n"))]
    if status:
        lines += state_lines("State", known.get("state") or {})
        if get(known, "lastState.terminated"):
            lines += state_lines("Last State", known["lastState"])
        lines += [
            f"    Ready:\t{bool(known.get('ready'))}",
            f"    Restart Count:\t{known.get('restartCount', 0)}",
        ]
    for title in ("limits", "requests"):
        amounts = get(spec, ("resources", title)) or {}
        if amounts:
            rows = (f"      {name}:\t{amount}" for name, amount in sorted(amounts.items()))
            lines += [f"    {title.capitalize()}:", *rows]
    for title in ("Liveness", "Readiness", "Startup"):
        probe = spec.get(f"{title.lower()}Probe")
        lines += [f"    {title}:\t{probe_text(probe)}"] if probe else []
    if spec.get("envFrom"):
        lines.append("    Environment Variables from:")
        for each in spec["envFrom"]:
            kind = "ConfigMap" if "configMapRef" in each else "Secret"
            source = each.get("configMapRef") or each.get("secretRef") or {}
            prefix = f" with prefix '{each['prefix']}'" if each.get("prefix") else ""
            optional = str(bool(source.get("optional"))).lower()
            lines.append(f"      {source.get('name', '')}\t{kind}{prefix}\tOptional: {optional}")
    variables = spec.get("env") or ()
    lines.append("    Environment:" + ("" if variables else "\t<none>"))
    lines += [line for variable in variables for line in variable_lines(variable, spec, pod)]
    mounts = sorted(spec.get("volumeMounts") or (), key=lambda mount: mount["mountPath"])
    lines.append("    Mounts:" + ("" if mounts else "\t<none>"))
    for mount in mounts:
        path = f',path="{mount["subPath"]}"' if mount.get("subPath") else ""
        how = f"{'ro' if mount.get('readOnly') else 'rw'}{path}"
        lines.append(f"      {mount['mountPath']} from {mount['name']} ({how})")
    return lines


def containers(
    spec: Document, status: Document | None, space: str = "", pod: Document | None = None
) -> list[str]:
    """All containers of a pod or a template."""
    lines = []
    for title, field in (
        ("Init Containers", "initContainers"),
        ("Containers", "containers"),
        ("Ephemeral Containers", "ephemeralContainers"),
    ):
        found = spec.get(field) or ()
        if not found and field != "containers":
            continue
        statuses = {
            each["name"]: each for each in (status or {}).get(f"{field.removesuffix('s')}Statuses") or ()
        }
        lines.append(f"{space}{title}:" + ("" if found else " <none>"))
        for each in found:
            lines += container(each, statuses.get(each["name"]), space[:1], pod)
    return lines


def volumes(spec: Document, space: str = "") -> list[str]:
    """The volumes of a pod or a template."""
    found = spec.get("volumes") or ()
    if not found:
        return [f"{space}Volumes:\t<none>"]
    lines = [f"{space}Volumes:"]
    for volume in found:
        lines.append(f"  {space[:1]}{volume['name']}:")
        rows = next((rows(volume[kind]) for kind, rows in VOLUMES.items() if kind in volume), None)
        lines += ["  <unknown>"] if rows is None else [f"    {row}" for row in rows]
    return lines


def optional(source: Document) -> str:
    return str(bool(source.get("optional"))).lower()


def projected(source: Document) -> list[str]:
    """The sources of a projected volume."""
    lines = ["Type:\tProjected (a volume that contains injected data from multiple sources)"]
    for part in source.get("sources") or ():
        for field, kind in (("secret", "Secret"), ("configMap", "ConfigMap")):
            if field in part:
                lines += [
                    f"{kind}Name:\t{part[field].get('name', '')}",
                    f"Optional:\t{optional(part[field])}",
                ]
        if "downwardAPI" in part:
            lines.append("DownwardAPI:\ttrue")
        if "serviceAccountToken" in part:
            life = part["serviceAccountToken"].get("expirationSeconds", 3600)
            lines.append(f"TokenExpirationSeconds:\t{life}")
    return lines


def ephemeral(source: Document) -> list[str]:
    """The template of the claim of an ephemeral volume."""
    claim = source.get("volumeClaimTemplate") or {}
    return [
        "Type:\tEphemeralVolume (an inline specification for a volume that gets created and deleted "
        "with the pod)",
        f"StorageClass:\t{get(claim, 'spec.storageClassName', '')}",
        f"Volume:\t{get(claim, 'spec.volumeName', '')}",
        *labels("Labels", get(claim, "metadata.labels")),
        *annotations("Annotations", get(claim, "metadata.annotations")),
        "Capacity:\t",
        "Access Modes:\t",
        f"VolumeMode:\t{get(claim, 'spec.volumeMode', 'Filesystem')}",
    ]


VOLUMES: dict[str, Callable[[Document], list[str]]] = {
    "emptyDir": lambda source: [
        "Type:\tEmptyDir (a temporary directory that shares a pod's lifetime)",
        f"Medium:\t{source.get('medium', '')}",
        f"SizeLimit:\t{source.get('sizeLimit', '<unset>')}",
    ],
    "secret": lambda source: [
        "Type:\tSecret (a volume populated by a Secret)",
        f"SecretName:\t{source.get('secretName', '')}",
        f"Optional:\t{optional(source)}",
    ],
    "configMap": lambda source: [
        "Type:\tConfigMap (a volume populated by a ConfigMap)",
        f"Name:\t{source.get('name', '')}",
        f"Optional:\t{optional(source)}",
    ],
    "projected": projected,
    "ephemeral": ephemeral,
    "downwardAPI": lambda source: [
        "Type:\tDownwardAPI (a volume populated by information about the pod)",
        "Items:",
        *(
            f"  {get(each, 'fieldRef.fieldPath') or get(each, 'resourceFieldRef.resource')} -> {each['path']}"
            for each in source.get("items") or ()
        ),
    ],
    "nfs": lambda source: [
        "Type:\tNFS (an NFS mount that lasts the lifetime of a pod)",
        f"Server:\t{source.get('server', '')}",
        f"Path:\t{source.get('path', '')}",
        f"ReadOnly:\t{str(bool(source.get('readOnly'))).lower()}",
    ],
    "csi": lambda source: [
        "Type:\tCSI (a Container Storage Interface (CSI) volume source)",
        f"Driver:\t{source.get('driver', '')}",
        f"FSType:\t{source.get('fsType', '')}",
        f"ReadOnly:\t{str(bool(source.get('readOnly'))).lower()}",
        f"VolumeAttributes:\t{in_one_line(source.get('volumeAttributes') or {})}",
    ],
    "image": lambda source: [
        "Type:\tImage (a container image or OCI artifact)",
        f"Reference:\t{source.get('reference', '')}",
        f"PullPolicy:\t{source.get('pullPolicy', '')}",
    ],
    "persistentVolumeClaim": lambda source: [
        "Type:\tPersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)",
        f"ClaimName:\t{source.get('claimName', '')}",
        f"ReadOnly:\t{str(bool(source.get('readOnly'))).lower()}",
    ],
    "hostPath": lambda source: [
        "Type:\tHostPath (bare host directory volume)",
        f"Path:\t{source.get('path', '')}",
        f"HostPathType:\t{source.get('type', '')}",
    ],
}


def spread_constraints(spec: Document, space: str = "") -> list[str]:
    """The topology spread constraints of a pod or a template."""
    texts = []
    for each in sorted(spec.get("topologySpreadConstraints") or (), key=lambda each: each["topologyKey"]):
        text = (
            f"{each['topologyKey']}:{each['whenUnsatisfiable']} when max skew {each['maxSkew']} is exceeded"
        )
        if each.get("labelSelector") is not None:
            selector = format_selector(from_label_selector(each["labelSelector"]))
            text += f" for selector {selector or '<none>'}"
        texts.append(text)
    return several(f"{space}Topology Spread Constraints", texts) if texts else []


def template(document: Document) -> list[str]:
    """The pod template of a workload."""
    found = get(document, "spec.template") or {}
    metadata, spec = found.get("metadata") or {}, found.get("spec") or {}
    account = spec.get("serviceAccountName")
    return [
        "Pod Template:",
        *labels("  Labels", metadata.get("labels")),
        *(annotations("  Annotations", metadata["annotations"]) if metadata.get("annotations") else []),
        *([f"  Service Account:\t{account}"] if account else []),
        *containers(spec, None, "  "),
        *volumes(spec, "  "),
        *spread_constraints(spec, "  "),
        *([f"  Priority Class Name:\t{spec['priorityClassName']}"] if spec.get("priorityClassName") else []),
        *labels("  Node-Selectors", spec.get("nodeSelector")),
        *tolerations("  Tolerations", spec.get("tolerations")),
    ]
