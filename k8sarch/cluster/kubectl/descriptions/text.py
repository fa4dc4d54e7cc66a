"""Lines with tabs, how they are aligned, and what the descriptions of several kinds have in common."""

from collections.abc import Iterable
from datetime import timedelta
from itertools import groupby
from typing import Any

from ...api.document import Document, get
from ...api.resource import human_age
from ...api.selectors import format_selector, from_label_selector
from ...api.times import EPOCH, instant_of
from ...kernel.clock import Instant
from ...kernel.cost import charge

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"


ANNOTATION_MAX = 140


GAP = 2


RULES = "----\t------\t------"


Related = dict[str, list[Document]]


class Fields(dict[str, Any]):
    """An object in which a missing field is empty, as in a structure of Go. A client can leave out many
    fields of a status that the components always write."""

    def __missing__(self, key: str) -> str:
        return ""


def prepared(value: Any) -> Any:
    """Pay for describing a document, and return a copy that consists of `Fields`."""
    if isinstance(value, dict):
        charge(1 + len(value))
        return Fields({key: {} if key == "fieldsV1" else prepared(each) for key, each in value.items()})
    if isinstance(value, list):
        charge(1 + len(value))
        return [prepared(each) for each in value]
    if isinstance(value, str) and len(value) > ANNOTATION_MAX:
        charge(len(value) // 100 + value.count("\n") // 2)
    return value


def tabbed(lines: list[str]) -> str:
    """Align the cells of the lines. A column goes on as long as consecutive lines have a tab there."""
    charge(sum(1 + 2 * line.count("\t") + len(line) // 100 for line in lines))
    cells = [line.split("\t") for line in lines]
    blocks, column = [cells], 0
    while blocks:
        blocks = [
            list(group)
            for block in blocks
            for has_tab, group in groupby(block, key=lambda line: column < len(line) - 1)  # noqa: B023
            if has_tab
        ]
        for block in blocks:
            width = max(len(line[column]) for line in block) + GAP
            charge(2 + width * len(block) // 100)
            for line in block:
                line[column] = line[column].ljust(width)
        column += 1
    return "\n".join("".join(line) for line in cells)


def time_text(timestamp: str | None) -> str:
    """A timestamp as RFC 1123 writes it: "Thu, 01 Jan 2026 00:00:41 +0000"."""
    instant = instant_of(timestamp)
    if instant is None:
        return "Mon, 01 Jan 0001 00:00:00 +0000"
    return (EPOCH + timedelta(microseconds=instant)).strftime("%a, %d %b %Y %H:%M:%S +0000")


def seccomp(spec: Document, indent: str = "") -> list[str]:
    """The seccomp profile of a pod or a container, if it has one."""
    profile = get(spec, "securityContext.seccompProfile")
    if not profile:
        return []
    lines = [f"{indent}SeccompProfile:\t{profile['type']}"]
    if profile.get("localhostProfile"):
        deeper = f"{indent}  " if indent else ""
        lines.append(f"{deeper}LocalhostProfile:\t{profile['localhostProfile']}")
    return lines


def several(title: str, values: Iterable[str]) -> list[str]:
    """A title with its values below each other."""
    first, *others = [*values] or ["<none>"]
    return [f"{title}:\t{first}", *(f"\t{other}" for other in others)]


def labels(title: str, values: Document | None) -> list[str]:
    """Labels in order of their keys."""
    return several(title, (f"{key}={value}" for key, value in sorted((values or {}).items())))


def annotations(title: str, values: Document | None) -> list[str]:
    """Annotations in order of their keys. Long ones stand below their key."""
    written: list[str] = []
    for key, value in sorted((values or {}).items()):
        value = value.removesuffix("\n")
        if key == LAST_APPLIED:
            continue
        if len(key) + len(value) + 2 <= ANNOTATION_MAX and "\n" not in value:
            written.append(f"{key}: {value}")
            continue
        written.append(f"{key}:")
        for line in value.split("\n"):
            cut = line if len(line) <= ANNOTATION_MAX - 2 else f"{line[: ANNOTATION_MAX - 2]}..."
            written.append(f"  {cut}")
    return several(title, written)


def in_one_line(values: Document) -> str:
    """Labels, annotations or parameters, separated by commas."""
    return ",".join(f"{key}={value}" for key, value in sorted(values.items())) or "<none>"


def head(document: Document, with_namespace: bool = True) -> list[str]:
    """Name, namespace, labels and annotations."""
    metadata = document["metadata"]
    return [
        f"Name:\t{metadata['name']}",
        *([f"Namespace:\t{metadata.get('namespace', '')}"] if with_namespace else []),
        *labels("Labels", metadata.get("labels")),
        *annotations("Annotations", metadata.get("annotations")),
    ]


def is_owner(owner: Document, document: Document) -> bool:
    """Whether `owner` is among the owners of the object."""
    uid = owner["metadata"]["uid"]
    return any(each["uid"] == uid for each in document["metadata"].get("ownerReferences") or ())


def controlled_by(document: Document) -> list[str]:
    for owner in document["metadata"].get("ownerReferences") or ():
        if owner.get("controller"):
            return [f"Controlled By:\t{owner['kind']}/{owner['name']}"]
    return []


def toleration_text(toleration: Document) -> str:
    key, value, effect = (toleration.get(name) or "" for name in ("key", "value", "effect"))
    text = key + (f"={value}" if value else "") + (f":{effect}" if effect else "")
    if toleration.get("operator") == "Exists" and not value:
        text += " op=Exists" if text else "op=Exists"
    lasts = toleration.get("tolerationSeconds")
    return text if lasts is None else f"{text} for {lasts}s"


def tolerations(title: str, values: list[Document] | None) -> list[str]:
    return several(title, map(toleration_text, sorted(values or (), key=lambda each: each.get("key") or "")))


def conditions(document: Document, with_reason: bool = True) -> list[str]:
    found = get(document, "status.conditions") or ()
    if not found:
        return []
    if not with_reason:
        rows = (f"  {each['type']} \t{each['status']} " for each in found)
        return ["Conditions:", "  Type\tStatus", *rows]
    rows = (f"  {each['type']} \t{each['status']}\t{each.get('reason', '')}" for each in found)
    return ["Conditions:", "  Type\tStatus\tReason", f"  {RULES}", *rows]


def events(found: list[Document], now: Instant) -> str:
    """The events of an object, oldest first. Their columns are aligned by themselves."""
    lines = ["Events:", "  Type\tReason\tAge\tFrom\tMessage", "  ----\t------\t----\t----\t-------"]
    charge(10 * len(found))
    for event in sorted(found, key=lambda event: event.get("lastTimestamp") or ""):
        first = human_age(event.get("eventTime") or event.get("firstTimestamp"), now)
        count = event.get("count") or 1
        age = f"{human_age(event.get('lastTimestamp'), now)} (x{count} over {first})" if count > 1 else first
        source = get(event, "source.component") or event.get("reportingComponent") or ""
        message = (event.get("message") or "").strip()
        lines.append(f"  {event.get('type', '')}\t{event.get('reason', '')}\t{age}\t{source}\t{message}")
    return tabbed(lines)


def selector_text(selector: Document | None) -> str:
    return format_selector(from_label_selector(selector or {})) or "<none>"
