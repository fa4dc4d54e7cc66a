"""Reads the files that the flags of a command name, before the command begins.

Source: `k8s.io/cli-runtime/pkg/resource/builder.go` (FilenameParam), `visitor.go`.
"""

import json
import posixpath
from collections.abc import Iterator

from ..api.gateway_definitions import INSTALL_URLS, definitions
from ..api.yaml_documents import NotYaml, parse_yaml_documents
from ..installation.downloads import OTHER_PLUGINS, PLUGIN_ADVICE, download
from ..kernel.cost import charge
from ..shell.call import Call
from .key_values import env_pairs
from .kustomize import KustomizeError, build
from .output import template_file
from .parser import Arguments, UsageError, check_document_count, extract_objects

MANIFEST_EXTENSIONS = (".json", ".yaml", ".yml")
MANIFESTS_MAX = 1_048_576  # characters
REQUEST_MAX = 3 * 1_048_576  # bytes that an API server reads of a request
STDIN = "/dev/stdin"
TEXT_FLAGS = ("patch-file", "cert", "key")  # each names one file


def read_inputs(call: Call, arguments: Arguments) -> None:
    """Add the contents of the files to the arguments. Raises UsageError."""
    if arguments.verb == "kustomize" or "kustomize" in arguments.flags:
        read_kustomization(call, arguments)
    else:
        read_manifests(call, arguments)
    read_values(call, arguments)
    for name in (*(arguments.flags.get(flag) for flag in TEXT_FLAGS), template_file(arguments)):
        if name:
            arguments.files[name] = read_text(call, name)
    if arguments.verb == "exec" and arguments.has("stdin"):
        arguments.stdin = call.read()


def read_kustomization(call: Call, arguments: Arguments) -> None:
    """Build the objects of a kustomization. Raises UsageError."""
    if "filename" in arguments.flags:
        raise UsageError("error: only one of -f or -k can be specified")
    if arguments.has("recursive"):
        raise UsageError("error: the -k flag can't be used with -f or -R")
    folder = arguments.flags.get("kustomize") or next(iter(arguments.words), ".")
    is_restricted = arguments.flags.get("load-restrictor") != "LoadRestrictionsNone"
    try:
        documents = build(call.files, call.task.folder, folder, arguments.notices, is_restricted)
    except KustomizeError as error:
        raise UsageError("\n".join((*arguments.notices, f"error: {error}"))) from error
    arguments.documents = documents if arguments.verb == "kustomize" else extract_objects(documents)
    arguments.sources = [folder] * len(arguments.documents)


def read_manifests(call: Call, arguments: Arguments) -> None:
    """Read the objects in the manifests that a command names. Raises UsageError."""
    char_count = 0
    for name in arguments.comma_values("filename"):
        for title, text in read_manifest_texts(call, name, arguments.has("recursive")):
            char_count += len(text)
            if char_count > MANIFESTS_MAX:
                raise UsageError(f"error: a command takes manifests with at most {MANIFESTS_MAX} characters")
            try:
                documents = extract_objects(
                    [document for document in parse_yaml_documents(text) if document is not None]
                )
            except NotYaml as error:
                message = f"error: error parsing {title}: error converting YAML to JSON: yaml: {error}"
                raise UsageError(message) from error
            arguments.documents += documents
            arguments.sources += [title] * len(documents)
            check_document_count(arguments.documents)


def read_manifest_texts(call: Call, name: str, is_recursive: bool) -> list[tuple[str, str]]:
    """Return the title and the text of each manifest that a value of -f stands for. Raises UsageError."""
    if name in ("-", STDIN):
        return [("STDIN", call.read())]
    if call.files.is_file(call.path(name)):
        return [(name, read_text(call, name))]
    if INSTALL_URLS.fullmatch(name):
        return [(name, json.dumps(definition)) for definition in definitions()]
    if text := download(name):
        return [(name, text)]
    if "://" in name:
        advice = f"\n{PLUGIN_ADVICE}" if OTHER_PLUGINS.search(name) else ""
        raise UsageError(f'error: unable to read URL "{name}": [simulated] there is no internet{advice}')
    if not call.files.is_directory(call.path(name)):
        raise UsageError(f'error: the path "{name}" does not exist')
    names = [path for path in walk_files(call, name, is_recursive) if path.endswith(MANIFEST_EXTENSIONS)]
    if not names:
        raise UsageError(
            f"error: error reading [{name}]: recognized file extensions are [{' '.join(MANIFEST_EXTENSIONS)}]"
        )
    return [(path, read_text(call, path)) for path in names]


def walk_files(call: Call, folder: str, is_recursive: bool = False) -> Iterator[str]:
    """Yield the paths of the files in a folder, in order."""
    stack = [folder]
    while stack:
        name = stack.pop()
        if not call.files.is_directory(call.path(name)):
            yield name
        elif is_recursive or name is folder:
            children = sorted(call.files.names(call.path(name)), reverse=True)
            stack += [posixpath.normpath(posixpath.join(name, child)) for child in children]


def read_values(call: Call, arguments: Arguments) -> None:
    """Turn `--from-file` and `--from-env-file` into literals. Raises UsageError.

    Source: `k8s.io/kubectl/pkg/cmd/create/create_configmap.go`.
    """
    if arguments.values("from-env-file") and {"from-file", "from-literal"} & arguments.flags.keys():
        raise UsageError("error: from-env-file cannot be combined with from-file or from-literal")
    literals = arguments.repeated.setdefault("from-literal", [])
    char_count = 0
    for source in arguments.comma_values("from-file"):
        key, equals, name = source.rpartition("=")
        is_folder = call.files.is_directory(call.path(name))
        if is_folder and equals:
            raise UsageError("error: cannot give a key name for a directory path")
        for path in walk_files(call, name) if is_folder else (name,):
            literals.append(f"{key or posixpath.basename(path)}={read_text(call, path)}")
            char_count += len(literals[-1])
            if char_count > REQUEST_MAX:
                raise UsageError(f"error: Request entity too large: limit is {REQUEST_MAX}")
    for name in arguments.comma_values("from-env-file"):
        for key, value in env_pairs(read_text(call, name)):
            charge(1)
            literals.append(f"{key}={call.task.variables.get(key, '') if value is None else value}")
    arguments.repeated.pop("from-file", None)
    arguments.repeated.pop("from-env-file", None)


def read_text(call: Call, name: str) -> str:
    """Return the content of a file. Raises UsageError."""
    if name == STDIN:
        return call.read()
    if not call.files.is_file(call.path(name)):
        raise UsageError(f"error: error reading {name}: no such file or directory")
    return call.files.read(call.path(name))
