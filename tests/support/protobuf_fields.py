"""Writes the table of protobuf fields that the gateway reads.

    python -m tests.support.protobuf_fields FOLDER...

Each FOLDER is an unpacked Go module of Kubernetes: k8s.io/api and k8s.io/apimachinery of the release that the
cluster serves. Needed only for a new release.
"""

import re
import sys
from pathlib import Path

from k8sarch.gateway.protobuf import FIELDS

PACKAGE = re.compile(r"^package ([\w.]+);", re.M)
MESSAGE = re.compile(r"^message (\w+) \{\n(.*?)^\}", re.M | re.S)
FIELD = re.compile(r"^  (?:(optional|repeated|required) )?(map<[^>]+>|[\w.]+) (\w+) = (\d+);", re.M)
MAP = re.compile(r"map<(\w+), *([\w.]+)>")
SCALARS = {"string": "string", "bytes": "bytes", "bool": "bool", "double": "double"}
INTEGERS = {"int32", "int64", "uint32", "uint64"}
STRUCT = re.compile(r"^type (\w+) struct \{\n(.*?)^\}", re.M | re.S)
GO_FIELD = re.compile(r"^\t(?:\w+ +)?(\S+) +`(.*?)`", re.M)
NUMBER = re.compile(r'protobuf:"\w+,(\d+)')
STABLE = re.compile(r"(?:k8s\.io\.api\.\w+\.v\d+|k8s\.io\.apimachinery\..+)\.\w+")


def type_of(written: str, package: str) -> str:
    """The type in the table: string, int, …, or the full name of a message."""
    if written in INTEGERS:
        return "int"
    if written in SCALARS:
        return written
    return written.removeprefix(".") if "." in written else f"{package}.{written}"


def flags_in(folder: Path) -> dict[tuple[str, str], str]:
    """(struct, number of a field) → "inline" if JSON has no such field; "pointer" if its zero value
    counts."""
    flags = {}
    for path in folder.glob("*.go"):
        for name, body in STRUCT.findall(path.read_text()):
            for kind, tags in GO_FIELD.findall(body):
                number = NUMBER.search(tags)
                if number and ('json:""' in tags or 'json:",inline"' in tags):
                    flags[name, number[1]] = "inline "
                elif number and kind.startswith("*"):
                    flags[name, number[1]] = "pointer "
    return flags


def messages(path: Path) -> dict[str, list[str]]:
    """The messages of a .proto file and their fields, each as "NUMBER NAME TYPE"."""
    text, flags = path.read_text(), flags_in(path.parent)
    (package,) = PACKAGE.findall(text)
    found = {}
    for name, body in MESSAGE.findall(text):
        fields = []
        for label, written, field, number in FIELD.findall(body):
            of_map = MAP.fullmatch(written)
            kind = type_of(of_map[2] if of_map else written, package)
            form = "map " if of_map else "list " if label == "repeated" else flags.get((name, number), "")
            fields.append(f"{number} {field} {form}{kind}")
        found[f"{package}.{name}"] = fields
    return found


def main(folders: list[str]) -> None:
    table: dict[str, list[str]] = {}
    for folder in folders:
        for path in sorted(Path(folder).rglob("generated.proto")):
            table |= messages(path)
    stable = {name for name in table if STABLE.fullmatch(name) and "testapigroup" not in name}
    lines = []
    for name in sorted(stable):
        lines.append(name)
        for field in table[name]:
            kind = field.rpartition(" ")[2]
            if "." not in kind or kind in stable:
                lines.append(f" {field}")
    FIELDS.write_text("\n".join(lines) + "\n")


if __name__ == "__main__":
    main(sys.argv[1:])
