"""Reads requests from the messages of a page. `docs/reference/protocol.md` lists all messages."""

import re
from collections.abc import Mapping
from types import MappingProxyType
from typing import Any

import orjson
from django.utils.translation import gettext as _

from k8sarch.cluster import (
    Command,
    CommandError,
    Interrupt,
    Kubectl,
    Say,
    Script,
    command_from,
    command_typed,
    needs_shell,
)
from k8sarch.explain import OF_MAX
from k8sarch.explain.scenes import SCENES
from k8sarch.explain.script import attach_documents
from k8sarch.sandbox.engine.delivery import connection
from k8sarch.sandbox.limits import (
    APPROACH_SECONDS,
    LIFELINES_MAX,
    LINE_LETTERS_MAX,
    MANIFEST_LETTERS_MAX,
    MESSAGE_BYTES_MAX,
    SPEEDS,
)
from k8sarch.sandbox.projection.conditions import CONDITIONS
from k8sarch.sandbox.requests import (
    FAULT_SETTINGS,
    Act,
    AddWorker,
    Approach,
    Attend,
    Caused,
    Check,
    Compare,
    Complete,
    ComponentView,
    DropBranch,
    Fields,
    Go,
    Hello,
    KeepMoment,
    Live,
    Other,
    Pace,
    Read,
    Request,
    RequestError,
    RunUntil,
    Seen,
    ShowScene,
    StartOver,
    Step,
    ToBranch,
    Undo,
    Why,
    encoded,
)
from k8sarch.sandbox.timeline.branches import LETTERS
from k8sarch.sandbox.web.manifest import command_line
from k8sarch.sandbox.web.preview_picture import is_preview

NO_FILES: Mapping[str, str] = MappingProxyType({})
ID = re.compile(r"[a-z0-9]{1,20}")
KUBECTL = re.compile(rf'{{"do":"(?:kubectl|apply)","id":"({ID.pattern})"')  # how a page starts such a message
LEVELS = ("map", "messages", "bytes")


def content_of(text: str | None, data: bytes | None) -> dict[str, Any]:
    """Parse the JSON object in a frame. Raises RequestError."""
    if text is None:
        raise RequestError(_("A message must be text. Nothing was changed."))
    if len(text) > MESSAGE_BYTES_MAX or len(text.encode()) > MESSAGE_BYTES_MAX:
        raise RequestError(
            _("A message is at most {value} KiB long. Nothing was changed.").format(
                value=MESSAGE_BYTES_MAX // 1024
            )
        )
    try:
        content = orjson.loads(text)
    except orjson.JSONDecodeError:
        raise RequestError(_("The message is not JSON. Nothing was changed; reload the page.")) from None
    if not isinstance(content, dict) or not isinstance(content.get("do"), str):
        raise RequestError(_("The message does not say what to do. Nothing was changed; reload the page."))
    return content


def request_from(content: dict[str, Any], files: Mapping[str, str] = NO_FILES) -> Request:
    """Convert a message to a request. `files`: the texts of the files that kubectl can read, by name. Raises
    RequestError."""
    match content["do"]:
        case "hello":
            stream = content.get("stream")
            return Hello(
                _count(content.get("since")),
                stream if isinstance(stream, str) and len(stream) <= 40 else None,
                _count(content.get("printed")),
            )
        case "seen":
            number = _count(content.get("number"))
            if number is None:
                raise RequestError(_("number must be a count of messages. Nothing was changed."))
            return Seen(number)
        case "attend":
            level = content.get("level")
            if level not in connection.LEVELS:
                raise RequestError(
                    _("level must be one of: {names}.").format(names=", ".join(connection.LEVELS))
                )
            return Attend(level)
        case "inject" | "heal" as verb:
            words = [
                _word(content, "fault"),
                *(f"{name}={_word(content, name)}" for name in FAULT_SETTINGS if name in content),
            ]
            return _act(f"{'fault' if verb == 'inject' else 'heal'} {' '.join(words)}")
        case "kubectl":
            return Act(_command_typed(_typed(content), files), _id(content))
        case "interrupt":
            return Act(Interrupt(command_typed(_typed(content)).typed))
        case "say":
            return Act(Say(_typed(content)))
        case "move":
            return _act(f"move {_typed(content)}")
        case "apply":
            return _act(command_line(content.get("manifest")), _id(content))
        case "add_worker":
            return AddWorker(_word(content, "zone", most=1))
        case "remove_worker":
            return _act(f"machine remove {_word(content, 'machine')}")
        case "pace":
            if content.get("speed") not in SPEEDS or isinstance(content.get("speed"), bool):
                raise RequestError(
                    _("The speeds are {names}.").format(names=", ".join(f"x{speed}" for speed in SPEEDS))
                )
            return Pace(speed=content["speed"])
        case "pause":
            return Pace(paused=True)
        case "play":
            return Pace(paused=False)
        case "go":
            return Go(_instant(content))
        case "undo":
            return Undo(_instant(content))
        case "step":
            if content.get("what") not in ("cause", "event") or not isinstance(content.get("back"), bool):
                raise RequestError(_("A step goes to a cause or an event, forward or back."))
            return Step(content["what"], content["back"])
        case "run_until":
            return _run_until(content)
        case "approach":
            if content.get("seconds") not in APPROACH_SECONDS:
                raise RequestError(
                    _("seconds must be one of: {names}.").format(names=", ".join(map(str, APPROACH_SECONDS)))
                )
            return Approach(content["seconds"], content.get("slower") is True)
        case "live":
            return Live()
        case "branch":
            return ToBranch(_letter(content, "branch"))
        case "drop_branch":
            return DropBranch(_letter(content, "branch"))
        case "compare":
            return Compare(None if content.get("with") is None else _letter(content, "with"))
        case "why":
            return Why(_word(content, "of", most=OF_MAX), unasked=content.get("unasked") is True)
        case "caused":
            return Caused(_word(content, "of", most=OF_MAX))
        case "component_view":
            return _component_view(content)
        case "scene":
            return _scene(content)
        case "moment":
            return _keep_moment(content)
        case "read":
            return _read(content)
        case "complete":
            line = content.get("line")
            if not isinstance(line, str) or len(line) > LINE_LETTERS_MAX:
                raise RequestError(_("The line is missing or too long to be completed."))
            return Complete(line)
        case "fields" | "check":
            text = content.get("text")
            if not isinstance(text, str) or len(text) > MANIFEST_LETTERS_MAX:
                raise RequestError(_("The manifest is missing or too long."))
            return Fields(text) if content["do"] == "fields" else Check(text)
        case "start_over":
            return StartOver()
    return Other(content["do"][:40], content)


def _typed(content: dict[str, Any]) -> str:
    """Return what was typed into the terminal. Several lines can hold a manifest. Raises RequestError."""
    line = content.get("line")
    most = MANIFEST_LETTERS_MAX if isinstance(line, str) and "\n" in line else LINE_LETTERS_MAX
    if (
        not isinstance(line, str)
        or not line.strip()
        or len(line) > most
        or not re.sub(r"[\n\t]", "", line).isprintable()
    ):
        raise RequestError(
            _("A command has 1 to {letters} printable characters. Nothing was changed.").format(letters=most)
        )
    return line


def _command_typed(typed: str, files: Mapping[str, str]) -> Command:
    """Return the command for what was typed, with the files that it names. Raises RequestError."""
    command = command_typed(typed)
    named = tuple((name, text) for name, text in files.items() if name in typed)
    if not named or not isinstance(command, Kubectl | Script):
        return command
    if isinstance(command, Kubectl):
        try:
            line = attach_documents(command.typed, files)
        except CommandError as error:
            raise RequestError(str(error)) from error
        if not needs_shell(line):
            return Kubectl(line)
    return Script(command.typed, named)


def _instant(content: dict[str, Any]) -> int:
    """Return the instant under `at`, in microseconds. Raises RequestError."""
    at = content.get("at")
    if not isinstance(at, int) or isinstance(at, bool) or not 0 <= at < 2**53:
        raise RequestError(_("An instant is a whole number of microseconds from the cluster's beginning."))
    return at


def _letter(content: dict[str, Any], key: str) -> str:
    """Return the letter of a branch. Raises RequestError."""
    letter = content.get(key)
    if not isinstance(letter, str) or len(letter) != 1 or letter not in LETTERS:
        raise RequestError(_("The branches are {names}.").format(names=", ".join(LETTERS)))
    return letter


def _run_until(content: dict[str, Any]) -> RunUntil:
    """Raises RequestError."""
    match content.get("what"):
        case "instant":
            return RunUntil("instant", at=_instant(content))
        case "timer":
            return RunUntil("timer", of=_word(content, "of", most=300))
        case str() as what if what in CONDITIONS:
            return RunUntil(what)
    raise RequestError(_("It can run until: instant, timer, {names}.").format(names=", ".join(CONDITIONS)))


def _component_view(content: dict[str, Any]) -> ComponentView:
    """Raises RequestError."""
    if content.get("level") not in LEVELS:
        raise RequestError(_("The levels of a component view are {names}.").format(names=", ".join(LEVELS)))
    if content["level"] == "map":
        return ComponentView("map")
    between, kinds = _words(content, "between"), _words(content, "kinds")
    return ComponentView(content["level"], _word(content, "of", most=300), between, kinds)


def _scene(content: dict[str, Any]) -> ShowScene:
    """Raises RequestError."""
    name, focus = content.get("name"), content.get("focus", "")
    if name not in ("", *SCENES):
        raise RequestError(_("The scenes are {names}.").format(names=", ".join(SCENES)))
    focus = "" if focus == "" else _word(content, "focus", most=OF_MAX)
    return ShowScene(name, focus, content.get("system") is True)


def _keep_moment(content: dict[str, Any]) -> KeepMoment:
    """Raises RequestError. The link works without a picture, so an invalid one is only left out."""
    of = None if content.get("of") is None else _word(content, "of", most=300)
    scene = _scene({**content, "name": content.get("scene") or "cluster"})
    return KeepMoment(of, scene, content["picture"] if is_preview(content.get("picture")) else "")


def _words(content: dict[str, Any], key: str) -> tuple[str, ...]:
    """Return a short list of names without duplicates. Raises RequestError."""
    words = content.get(key, [])
    if not isinstance(words, list) or len(words) > LIFELINES_MAX:
        raise RequestError(
            _("{key} is a list of at most {lifelines} names. Nothing was changed.").format(
                key=key, lifelines=LIFELINES_MAX
            )
        )
    return tuple(dict.fromkeys([_word({key: word}, key) for word in words]))


def _read(content: dict[str, Any]) -> Read:
    """Raises RequestError."""
    before = content.get("before", 0)
    if not isinstance(before, int) or isinstance(before, bool) or not 0 <= before < 2**53:
        raise RequestError(_("before must be a revision or an index. Nothing was changed."))
    return Read(_word(content, "what", most=40), _word(content, "of", most=300), before)


def _count(value: Any) -> int | None:
    """Return the value if it is a count, else None."""
    return value if isinstance(value, int) and not isinstance(value, bool) and 0 <= value < 2**53 else None


def _id(content: dict[str, Any]) -> str:
    """Return the ID of a kubectl command, or ""."""
    found = content.get("id")
    return found if isinstance(found, str) and ID.fullmatch(found) else ""


def _act(line: str, request_id: str = "") -> Act:
    try:
        return Act(command_from(line), request_id)
    except CommandError as error:
        raise RequestError(str(error)) from error


def _word(content: dict[str, Any], key: str, most: int = 80) -> str:
    """Return the text under `key`, which must not contain spaces. Raises RequestError."""
    word = content.get(key)
    if not isinstance(word, str) or not 0 < len(word) <= most or not word.isprintable() or " " in word:
        raise RequestError(_("{key} is missing or not valid. Nothing was changed.").format(key=key))
    return word


def refused(message: str, text: str | None = None) -> str:
    """Return the text of an error message. `text` is the refused message, perhaps not parsed yet. If it is a
    kubectl command, the error has its ID."""
    found = KUBECTL.match(text or "")
    return encoded({"kind": "error", "message": message, **({"id": found[1]} if found else {})})
