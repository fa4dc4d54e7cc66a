"""Parses a kubectl command line into verb, words and flags.

Invalid lines raise UsageError with the message of kubectl, cobra or pflag. A line may contain JSON objects:
`kubectl apply -f - {"kind": …}`. They start at the first ` {` or ` [`.

Source: `k8s.io/cli-runtime/pkg/resource/builder.go` (types and names), `github.com/spf13/pflag` and `cobra`.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

import orjson

from ..api.custom_kinds import CustomResource
from ..api.document import Document
from ..api.gateway_definitions import GROUP, INSTALL_URL
from ..api.resource import Resource
from ..api.resources import RESOURCES
from ..api.schema import Decoding, WrongType, conform, metadata_shape
from ..kernel.clock import Duration, parse_duration
from ..kernel.cost import charge
from .flags import WITHOUT_EFFECT, Flag, flags_of, subcommand, subcommands

if TYPE_CHECKING:
    from .verb import Verb


DOCUMENTS_MAX = 100
WORDS_MAX = 2_000  # of a command, without the command for a container
LINE_LENGTH_MAX = 65_536  # of a line, without its objects
TARGETS_MAX = 1_000  # objects that a command names
TOO_LONG = "bash: kubectl: Argument list too long"
QUOTES = "\"'"
PIECE = re.compile(
    r"""(?P<blank>[ \t\r\n]+)|(?P<plain>[^ \t\r\n'"\\]+)|\\(?P<escaped>.)|'(?P<single>[^']*)'"""
    r"""|"(?P<double>[^"\\]*(?:\\.[^"\\]*)*)"|(?P<open>.)""",
    re.DOTALL,
)
NAMES_SHOWN = 3  # objects that the description of a command names
DURATION = re.compile(r"[0-9.]{1,12}(?:us|ms|s|m|h)")
DEPTH_MAX = 60  # a Pod has about ten levels
NUMBER_MAX = 2**31 - 1  # the API has 32-bit integers
BOOLEANS = {
    **dict.fromkeys(("1", "t", "T", "TRUE", "true", "True"), "true"),
    **dict.fromkeys(("0", "f", "F", "FALSE", "false", "False"), "false"),
}
GLOBAL_FLAGS = (
    *("namespace", "as", "as-group", "token", "context", "user", "insecure-skip-tls-verify"),
    *("kubeconfig", "cluster", "server", "certificate-authority", "client-certificate", "client-key"),
    *("request-timeout", "warnings-as-errors", "v", "help"),
)
# Verbs that this terminal does not support, and why
UNSUPPORTED = {
    "completion": "the Tab key completes words already",
    "edit": "the editor needs a line of its own in the terminal: kubectl edit KIND NAME",
    "plugin": "there are no plugins",
}

Verbs = Mapping[str, "type[Verb]"]  # by name
Target = tuple[type[Resource], str | None]


class UsageError(Exception):
    """The line is invalid and is not executed. `text`: what kubectl prints."""

    def __init__(self, text: str, exit_code: int = 1) -> None:
        super().__init__(text)
        self.text = text
        self.exit_code = exit_code


@dataclass(slots=True)
class Arguments:
    """A parsed line. `flags`: by long name; a switch without a value is "true"."""

    line: str
    verb: str
    words: list[str] = field(default_factory=list)
    flags: dict[str, str] = field(default_factory=dict)
    documents: list[Document] = field(default_factory=list)
    command: list[str] = field(default_factory=list)  # the words after "--", for verbs that run a command
    repeated: dict[str, list[str]] = field(default_factory=dict)  # by long name, all values of a flag
    sources: list[str] = field(default_factory=list)  # the file of each document, unless it is STDIN
    stdin: str = ""  # of `exec -i`
    path: str = ""  # the verb with its subcommands, which are also the first `words`: "create secret tls"
    files: dict[str, str] = field(default_factory=dict)  # the texts of other files that flags name
    notices: list[str] = field(default_factory=list)  # warnings from reading the files and flags

    def has(self, flag: str) -> bool:
        """Return whether a switch is set, and not to false."""
        return self.flags.get(flag, "false") != "false"

    def values(self, flag: str) -> list[str]:
        """Return all values of a flag that can be repeated: `--env A=1 --env B=2`."""
        return self.repeated.get(flag, [])

    def comma_values(self, flag: str) -> list[str]:
        """Return the items of a repeatable flag that takes lists: `--verb=get,list --verb=watch`."""
        charge(sum(5 * (1 + value.count(",")) for value in self.values(flag)))
        return [part for value in self.values(flag) for part in value.split(",") if part]

    def mistake(self, text: str) -> UsageError:
        """Return an error that points to the help of the command."""
        return UsageError(f"error: {text}\nSee 'kubectl {self.path} -h' for help and examples")

    def number(self, flag: str) -> int | None:
        """Return the integer value of a flag, or None if it is not given. Raises UsageError."""
        text = self.flags.get(flag)
        if text is None:
            return None
        digits = text.removeprefix("-")
        is_number = digits.isascii() and digits.isdigit()
        if not is_number or len(digits) > len(str(NUMBER_MAX)) or int(digits) > NUMBER_MAX:
            reason = "value out of range" if is_number else "invalid syntax"
            raise UsageError(
                f'error: invalid argument "{text}" for "--{flag}" flag: '
                f'strconv.ParseInt: parsing "{text}": {reason}\n'
                f"{usage_hint(self.path)}"
            )
        return int(text)

    def duration(self, flag: str, default: str = "0s") -> Duration:
        """Return the value of a flag such as `--timeout=1m30s`. Raises UsageError."""
        text = self.flags.get(flag, default)
        try:
            return 0 if text == "0" else parse_go_duration(text)
        except ValueError as error:
            raise UsageError(
                f'error: invalid argument "{text}" for "--{flag}" flag: {error}\n{usage_hint(self.path)}'
            ) from error


def int_or_string(text: str) -> int | str:
    """Read a value that can be a number or a name, such as a port."""
    return int(text) if text.isdecimal() and len(text) < 10 else text


def parse_go_duration(text: str) -> Duration:
    """Parse a duration as Go does: `90s`, `1h30m`. Raises ValueError."""
    parts = DURATION.findall(text)
    if not parts or "".join(parts) != text:
        raise ValueError(f'time: invalid duration "{text[:40]}"')
    return sum(map(parse_duration, parts))


def parse(line: str, verbs: Verbs) -> Arguments:
    """Parse a line. `verbs`: by name, each with `flags` and `usage`. Raises UsageError."""
    words, documents = split(line)
    arguments = parse_words(line, words, verbs)
    arguments.documents = documents
    return arguments


def parse_words(line: str, words: list[str], verbs: Verbs) -> Arguments:
    """Parse the words of a line. Raises UsageError."""
    if words[:1] == ["kubectl"]:
        words = words[1:]
    command: list[str] = []
    if "--" in words:
        index = words.index("--")
        words, command = words[:index], words[index + 1 :]
    if len(words) > WORDS_MAX:
        raise UsageError(TOO_LONG, exit_code=126)
    path, words = find_command(words)
    verb, *subcommand_words = path.split(" ")
    if verb in UNSUPPORTED:
        raise UsageError(f"error: kubectl {verb} is not possible in this terminal: {UNSUPPORTED[verb]}")
    first_operand = next((words[index] for index in operand_indexes(path, words)), "help")
    if not verb and first_operand != "help":
        raise UsageError(
            f'error: unknown command "{first_operand}" for "kubectl"{suggest_verbs(first_operand, verbs)}'
        )
    operands, repeated = read_flags(path, words)
    if not verb:
        help_verb = verbs.get(operands[1]) if len(operands) > 1 else None
        raise UsageError(
            help_text(verbs) if help_verb is None else verb_help(operands[1], help_verb), exit_code=0
        )
    if verb == "options":
        raise UsageError(options_help(), exit_code=0)
    flags = {name: values[-1] for name, values in repeated.items()}
    if flags.get("help") == "true":
        raise UsageError(verb_help(path, verbs[verb]), exit_code=0)
    for name in flags:
        if name not in (*verbs[verb].flags, *GLOBAL_FLAGS, *WITHOUT_EFFECT):
            raise unsupported_error(f"the flag --{name} of kubectl {path}")
    if not verbs[verb].takes_command:
        operands, command = operands + command, []
    if "as-group" in flags and not flags.get("as"):
        raise UsageError("error: requesting uid, groups or user-extra without impersonating a user")
    return Arguments(
        line, verb, subcommand_words + operands, flags, command=command, repeated=repeated, path=path
    )


def find_command(words: list[str]) -> tuple[str, list[str]]:
    """Return the command with its subcommands, and the other words."""
    path = ""
    while (index := next(operand_indexes(path, words), None)) is not None:
        longer_path = subcommand(path, words[index])
        if longer_path is None:
            break
        path, words = longer_path, words[:index] + words[index + 1 :]
    return path, words


def operand_indexes(path: str, words: list[str]) -> Iterator[int]:
    """Yield the indexes of the words that are not flags. As in cobra, an unknown flag has a value."""
    is_value = False
    for index, word in enumerate(words):
        if is_value or word == "-":
            is_value = False
        elif not word.startswith("-"):
            yield index
        elif "=" not in word and (word.startswith("--") or len(word) == 2):
            is_value = flags_of(path).get(word, Flag("", is_switch=False)).implied is None


def read_flags(path: str, words: list[str]) -> tuple[list[str], dict[str, list[str]]]:
    """Return the words that are no flags, and the values of each flag by its long name. Raises UsageError."""
    operands: list[str] = []
    values: dict[str, list[str]] = {}
    remaining = words[::-1]
    for _ in range(WORDS_MAX + 1):
        if not remaining:
            return operands, values
        word = remaining.pop()
        if word == "-" or not word.startswith("-"):
            operands.append(word)
        else:
            name, value = parse_flag(word, remaining, path)
            values.setdefault(name, []).append(value)
    raise UsageError(TOO_LONG, exit_code=126)


def unsupported_error(what: str) -> UsageError:
    """Return the error for something that the real kubectl has, and this terminal has not."""
    return UsageError(
        f'error: this terminal lacks {what}. Your own kubectl has it: click "Connect kubectl" to use that.'
    )


def split(line: str) -> tuple[list[str], list[Document]]:
    """Return the words of a line, and the JSON objects in it."""
    start = start_of_documents(line)
    documents = [] if start is None else parse_documents(line[start:])
    return split_words(line[:start]), documents


def split_words(text: str) -> list[str]:
    """Split a text as `shlex.split` does, which takes quadratic time. Raises UsageError."""
    if len(text) > LINE_LENGTH_MAX:
        raise UsageError(TOO_LONG, exit_code=126)
    words: list[list[str]] = [[]]
    for count, piece in enumerate(PIECE.finditer(text)):
        kind = piece.lastgroup or ""
        if count > 4 * WORDS_MAX:
            raise UsageError(TOO_LONG, exit_code=126)
        if kind == "open":
            raise UsageError(
                f"error: no {'closing quotation' if piece[0] in QUOTES else 'escaped character'}"
            )
        if kind == "blank":
            words.append([])
        else:
            words[-1].append(re.sub(r'\\(["\\])', r"\1", piece[kind]) if kind == "double" else piece[kind])
    return ["".join(pieces) for pieces in words if pieces]


def start_of_documents(line: str) -> int | None:
    """Return where the JSON in a line starts, or None if there is none."""
    if " -f" not in line and " --filename" not in line:
        return None
    start = min((index for index in (line.find(" {"), line.find(" [")) if index >= 0), default=None)
    return None if " -- " in line[:start] else start  # what follows is a command for a container


def abbreviate_line(line: str) -> tuple[str, str]:
    """Return the line without its JSON objects, and the names of the objects that it applies, such as "Pod
    web, Service web". The names are empty for other verbs."""
    start = start_of_documents(line)
    if start is None:
        return line, ""
    try:
        words, documents = split(line)
    except UsageError:
        words, documents = [], []
    head = line[:start]
    if words[1:2] != ["apply"] or not documents:
        return f"{head} …", ""
    names = [
        f"{document.get('kind')} {(document.get('metadata') or {}).get('name')}" for document in documents
    ]
    hidden_count = len(names) - NAMES_SHOWN
    return head, ", ".join(names[:NAMES_SHOWN]) + (f" and {hidden_count} more" if hidden_count > 0 else "")


def parse_documents(text: str) -> list[Document]:
    """Return the objects in a JSON text: a single one or an array. Raises UsageError."""
    value = parse_json(text)
    return extract_objects(value if isinstance(value, list) else [value])


def extract_objects(manifests: list[Any]) -> list[Document]:
    """Return the objects of manifests. A List stands for its items. Raises UsageError."""
    documents = []
    for manifest in manifests:
        if isinstance(manifest, dict) and manifest.get("kind") == "List":
            documents += items_of(manifest)
        else:
            documents.append(manifest)
    check_document_count(documents)
    for document in documents:
        if not isinstance(document, dict) or not isinstance(document.get("metadata", {}), dict):
            raise UsageError(
                "error: unable to decode STDIN: an object is expected, with its kind and metadata"
            )
        try:
            conform(metadata_shape(), document.get("metadata", {}), None, "metadata", "", Decoding([], False))
        except WrongType as error:
            raise UsageError(f'error: unable to decode "STDIN": {error}') from error
    return documents


def check_document_count(documents: list[Any]) -> None:
    """Raise UsageError if a command has too many objects."""
    if len(documents) > DOCUMENTS_MAX:
        raise UsageError(f"error: a command takes at most {DOCUMENTS_MAX} objects")


def items_of(document: Document) -> list[Any]:
    """Return the items of a List."""
    items = document.get("items")
    return items if isinstance(items, list) else []


def parse_json(text: str) -> Any:
    """Parse a JSON text. Raises UsageError if it is invalid or nested too deeply."""
    try:
        parsed = orjson.loads(text.strip())
    except orjson.JSONDecodeError as error:
        raise UsageError(f'error: unable to parse "{text.strip()}": {error}') from error
    level: list[Any] = [parsed]
    for _ in range(DEPTH_MAX):
        level = [inner for value in level for inner in inner_values(value)]
        if not level:
            return parsed
    raise UsageError(f"error: exceeded max depth: an object has at most {DEPTH_MAX} levels here")


def inner_values(value: Any) -> list[Any]:
    """Return the values of a dict or list; an empty list for anything else."""
    if isinstance(value, dict):
        return list(value.values())
    return value if isinstance(value, list) else []


def parse_flag(word: str, remaining: list[str], path: str) -> tuple[str, str]:
    """Return name and value of a flag of the command `path`. A separate value is removed from `remaining`."""
    is_long = word.startswith("--")
    spelling = word.partition("=")[0] if is_long else word[:2]
    attached = word[len(spelling) :]  # "=wide" in --output=wide, "wide" in -owide
    flag_text = spelling if is_long else f"'{word[1]}' in {word}"
    flag = flags_of(path).get(spelling)
    if flag is None:
        raise UsageError(
            f"error: unknown {'' if is_long else 'shorthand '}flag: {flag_text}\n{usage_hint(path)}"
        )
    if attached.startswith("="):
        return flag.name, parse_switch(flag, attached[1:], path) if flag.is_switch else attached[1:]
    if flag.implied is not None:
        if len(attached) > WORDS_MAX:
            raise UsageError(TOO_LONG, exit_code=126)
        if attached:  # several switches, as in -it
            remaining.append(f"-{attached}")
        return flag.name, flag.implied
    if not attached and not remaining:
        raise UsageError(f"error: flag needs an argument: {flag_text}\n{usage_hint(path)}")
    return flag.name, attached or remaining.pop()


def parse_switch(flag: Flag, text: str, path: str) -> str:
    """Return "true" or "false". Raises UsageError."""
    if text not in BOOLEANS:
        raise UsageError(
            f'error: invalid argument "{text}" for "--{flag.name}" flag: '
            f'strconv.ParseBool: parsing "{text}": invalid syntax\n{usage_hint(path)}'
        )
    return BOOLEANS[text]


def usage_hint(verb: str) -> str:
    """Return cobra's hint after an invalid flag."""
    return f"See 'kubectl {verb} --help' for usage." if verb else "See 'kubectl --help' for usage."


def help_text(verbs: Verbs) -> str:
    """Return the usage of all verbs."""
    lines = [f"  {line}" for verb in verbs.values() for line in verb.usage.split("\n")]
    return "\n".join(["kubectl controls the Kubernetes cluster manager.", "", "Usage:", *lines])


def verb_help(path: str, verb: type[Verb]) -> str:
    """Return the usage of a command, its subcommands, and those of its flags that this terminal has."""
    lines = verb.usage.split("\n")
    own_lines = [line for line in lines if path.split()[-1] in re.split("[ |]", line)] or lines
    parts = ["\n  ".join(("Usage:", *own_lines))]
    if subcommands(path):
        parts.append(format_section("Available Commands:", subcommands(path)))
    if flags := format_flags(path, verb.flags):
        parts.append(format_section("Options in this terminal:", flags))
    return "\n\n".join(parts)


def options_help() -> str:
    """Return the output of `kubectl options`."""
    return format_section(
        "The following options can be passed to any command:", format_flags("", GLOBAL_FLAGS)
    )


def format_flags(path: str, names: tuple[str, ...]) -> list[str]:
    """Return those of the flags that a command has, as its help shows them: "-o, --output=…"."""
    by_spelling = flags_of(path)
    shorthands = {flag.name: f"{spelling}, " for spelling, flag in by_spelling.items() if len(spelling) == 2}
    flags = [by_spelling[f"--{name}"] for name in sorted(set(names)) if f"--{name}" in by_spelling]
    return [f"{shorthands.get(flag.name, '')}--{flag.name}{'' if flag.is_switch else '=…'}" for flag in flags]


def format_section(title: str, entries: list[str]) -> str:
    return "\n  ".join((title, *entries))


def suggest_verbs(word: str, verbs: Verbs) -> str:
    """Return cobra's suggestion of similar verbs, with an edit distance of at most two."""
    word = word.lower()
    similar = [
        verb
        for verb in verbs
        if verb.startswith(word) or (abs(len(word) - len(verb)) <= 2 and edit_distance(word, verb) <= 2)
    ]
    return "".join(["\n\nDid you mean this?", *(f"\n\t{verb}" for verb in similar)]) if similar else ""


def edit_distance(first: str, second: str) -> int:
    """Return the Levenshtein distance of two words."""
    row = list(range(len(second) + 1))
    for number, letter in enumerate(first, start=1):
        previous_row, row = row, [number]
        for column, other in enumerate(second):
            row.append(
                min(previous_row[column + 1] + 1, row[column] + 1, previous_row[column] + (letter != other))
            )
    return row[-1]


# Types and names


# The kinds that the users of the cluster defined. kubectl learns them by discovery before each command.
DISCOVERED: ContextVar[tuple[type[CustomResource], ...]] = ContextVar("DISCOVERED", default=())


def resolve_kind(word: str) -> type[Resource]:
    """Return the kind for a word such as pods, pod, po, Pod, deployments.apps or deployments.v1.apps."""
    wanted = word.lower()
    for kind in (*RESOURCES, *DISCOVERED.get()):
        charge(2)
        if wanted not in kind.short and not wanted.startswith((kind.plural.partition(".")[0], kind.singular)):
            continue
        charge(6)
        plural = kind.plural.partition(".")[0]
        group = kind.group()
        version = kind.api_version.rpartition("/")[2]
        qualified_names = tuple(
            f"{name}.{suffix}"
            for name in (plural, kind.singular)
            for suffix in (group, f"{version}.{group}")
            if suffix
        )
        if wanted in (plural, kind.singular, *kind.short, *qualified_names):
            return kind
    raise UsageError(f'error: the server doesn\'t have a resource type "{word.partition(".")[0]}"')


def kind_of(document: Document, source: str = "STDIN") -> type[Resource]:
    """Return the kind of a manifest. Raises UsageError if there is none in its API version.

    Source: `k8s.io/cli-runtime/pkg/resource/mapper.go` (infoForData).
    """
    name, version = str(document.get("kind") or ""), str(document.get("apiVersion") or "")
    missing = [f"{field} not set" for field in ("apiVersion", "kind") if not document.get(field)]
    if missing:
        details = missing[0] if len(missing) == 1 else f"[{', '.join(missing)}]"
        raise UsageError(
            f'error: error validating "{source}": error validating data: {details}; if you choose to ignore '
            "these errors, turn validation off with --validate=false"
        )
    wanted = name.lower(), version
    for kind in (*RESOURCES, *DISCOVERED.get()):
        if (kind.kind.lower(), kind.api_version) == wanted:
            return kind
    metadata = document.get("metadata") or {}
    lacks_gateway_api = str(version).startswith(f"{GROUP}/") and all(
        custom_kind.group() != GROUP for custom_kind in DISCOVERED.get()
    )
    hint = f"\nInstall them with: kubectl apply -f {INSTALL_URL}" if lacks_gateway_api else ""
    raise UsageError(
        f'error: resource mapping not found for name: "{metadata.get("name", "")}" namespace: '
        f'"{metadata.get("namespace", "")}" from "{source}": no matches for kind "{name}" in version '
        f'"{version}"\nensure CRDs are installed first{hint}'
    )


def kinds_in_category(name: str) -> list[type[Resource]]:
    """Return the kinds of a category such as `all`, ordered by their groups."""
    charge(len(RESOURCES) + len(DISCOVERED.get()))
    preferred = {kind.plural: kind for kind in reversed(DISCOVERED.get())}
    kinds = [kind for kind in (*RESOURCES, *preferred.values()) if name in (kind.categories or ())]
    return sorted(kinds, key=lambda kind: (issubclass(kind, CustomResource), kind.group(), kind.plural))


def resolve_kinds(word: str) -> list[type[Resource]]:
    """Return the kinds for a word such as `pods`, `pods,svc` or `all`."""
    kinds = [
        kind for part in word.split(",") for kind in kinds_in_category(part.lower()) or (resolve_kind(part),)
    ]
    return list(dict.fromkeys(kinds))


def parse_targets(words: list[str]) -> list[Target]:
    """Return the objects for TYPE NAME…, TYPE/NAME…, or TYPE alone (all objects: the name is None)."""
    if not words:
        raise UsageError(
            "error: You must provide one or more resources by argument or filename.\n"
            "Example resource specifications include:\n"
            "   '-f rsrc.yaml'\n   '--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'"
        )
    has_types = any("/" in word for word in words)
    kinds = [] if has_types else resolve_kinds(words[0])
    if max(len(kinds), 1) * len(words) > TARGETS_MAX:
        raise UsageError(f"error: a command names at most {TARGETS_MAX} objects")
    if has_types:
        return [parse_target(word) for word in words]
    if len(words) == 1:
        return [(kind, None) for kind in kinds]
    return [(kind, name) for kind in kinds for name in words[1:]]


def go_type_of(kind: type[Resource]) -> str:
    """Return the name by which some errors of kubectl call a kind, such as "*v1.Deployment"."""
    return f"*{kind.api_version.rpartition('/')[2]}.{kind.kind}"


def parse_target(word: str) -> Target:
    """Return the object for TYPE/NAME."""
    kind, slash, name = word.partition("/")
    if not slash:
        raise UsageError(
            "error: there is no need to specify a resource type as a separate argument when passing "
            "arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of "
            "'kubectl get resource resource/<resource_name>'"
        )
    if not kind or not name or "/" in name:
        raise UsageError(
            "error: arguments in resource/name form may not have more than one slash"
            if "/" in name
            else "error: arguments in resource/name form must have a single resource and name"
        )
    return resolve_kind(kind), name
