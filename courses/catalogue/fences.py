"""Read the fenced blocks of a lesson: figure, file, predict, task, explain, quiz.

Each reader takes the name after the kind, the content, the path of the file and the number of lines before
the content. It returns a part of the lesson or raises LessonError.
"""

import re
from collections.abc import Callable, Collection, Iterable
from collections.abc import Mapping as AnyMapping
from difflib import get_close_matches
from hashlib import sha256
from inspect import signature
from pathlib import Path
from typing import Any

from courses.catalogue import keys, prose, scenes
from courses.catalogue.lesson import (
    Choice,
    Explain,
    Figure,
    File,
    Hint,
    LessonError,
    Part,
    Predict,
    Question,
    Quiz,
    Task,
    TaskPart,
)
from courses.catalogue.yaml_text import Mapping
from k8sarch.cluster import NotYaml, parse_yaml_documents
from k8sarch.diagrams import FIGURES
from k8sarch.sandbox.checks import (
    CHECKS,
    EFFECTS,
    EVENTS,
    LINKS,
    LINKS_MAX,
    LINKS_MIN,
    MEASURES,
    PLACEHOLDER,
    PLACEHOLDERS,
    POD,
    POD_EVENTS,
    TIME,
    WRONG_MAX,
    Explained,
    Named,
    RecordedLink,
    is_subject,
)
from k8sarch.sandbox.checks import Part as JudgedPart

QUESTION_KEYS = {"ask", "kind", "measure", "with", "right", "wrong"}
NUMBER_KEYS = {"from", "to", "unit", "within", "yet"}
PREDICT_KEYS = QUESTION_KEYS | NUMBER_KEYS | {"among", "also", "because", "again"}
TASK_KEYS = {"parts", "watch", "hint", "invite", "another", "wrong", "stops", "seeds"}
SCENE_KEYS = {"scene", "focus"}
CHECK_KEYS = {"check", "with", "early", "keep", "instead"}
PART_KEYS = {"say", "how", "status", "done", "answer", "mistakes"} | CHECK_KEYS | SCENE_KEYS
STOP_KEYS = {"on", "of", "say", "after", "command", "wait", "disproves", "names"} | SCENE_KEYS
HINT_KEYS = {"say", "look"}
INVITE_KEYS = {"act", "message"}
EXPLAIN_KEYS = {"ask", "of", "with", "facts", "links", "wrong"}
FACT_KEYS = {"fact", "where", "message", "condition"}
QUIZ_KEYS = {"ask", "right", "wrong", "because"}
GIVEN = ("evidence", "since", "causes")  # arguments of checks and links that do not come from the lesson
TURNING_POINT_WORDS_MAX = 12  # words of a sentence that is read on the stage
KINDS = ("choice", "number", "shape")
HINT_TARGET = re.compile(r"(part:)?[a-z0-9*][a-z0-9./*-]*", re.ASCII)
ACT = re.compile(r"[a-z_]+(:[a-z0-9-]+){1,2}", re.ASCII)
FILE_NAME = re.compile(r"[a-z0-9]+(-[a-z0-9]+)*\.yaml", re.ASCII)
NAME = re.compile(r"[a-z0-9]+(-[a-z0-9]+)*", re.ASCII)


def _figure(name: str, content: str, path: Path | str, line: int) -> Figure:
    data = keys.mapping(content, None, path, line)
    name = name or str(data.pop("name", ""))
    keys.name(name, "figure", path, line)
    caption = str(data.pop("caption", ""))
    _require_known(FIGURES, name, path, line)
    try:
        FIGURES[name](data)
    except ValueError as error:
        raise LessonError(path, line, f"this figure cannot be drawn: {error}") from error
    return Figure(name=name, data=data, caption=caption)


def _predict(name: str, content: str, path: Path | str, line: int) -> Predict:
    data = keys.mapping(content, PREDICT_KEYS, path, line)
    because = keys.optional_text(data, "because", path, line)
    questions = [_question(data, name, path, line)]
    if "also" in data:
        also = data["also"]
        if not isinstance(also, Mapping):
            raise LessonError(path, line + data.lines["also"], "'also' must be a question of another kind")
        keys.known(also, PREDICT_KEYS - {"also", "because", "again"}, path, line)
        questions.append(_question(also, name, path, line))
        if questions[0].kind == questions[1].kind:
            raise LessonError(path, line + data.lines["also"], "the two questions must differ in kind")
    return Predict(name, tuple(questions), because, is_reviewable=_is_yes(data, "again", "yes", path, line))


def _is_yes(data: Mapping, key: str, default: str, path: Path | str, line: int) -> bool:
    """Read a value that is yes or no."""
    value = data.get(key, default)
    if value not in ("yes", "no"):
        raise LessonError(path, line + data.lines[key], f"{key!r} is yes or no, not {value!r}")
    return value == "yes"


def _question(data: Mapping, name: str, path: Path | str, line: int) -> Question:
    kind = data.get("kind", "choice")
    if kind not in KINDS:
        raise LessonError(
            path,
            line + data.lines["kind"],
            f"a prediction is a choice, a number or a shape, not {kind!r}",
        )
    common: dict[str, Any] = {
        "kind": kind,
        "ask": keys.text(data, "ask", path, line),
        "measure": keys.optional_text(data, "measure", path, line),
        "arguments": _arguments(data, path, line),
    }
    if common["measure"]:
        _check_measure(data, common["measure"], common["arguments"], path, line)
    if kind == "choice":
        return Question(**common, choices=_choices(data, f"predict {name}", path, line))
    if kind == "shape":
        return Question(
            **common, among=_patterns(data, path, line), wrong=_misconceptions(data, prose.SHAPE, path, line)
        )
    number, smallest, largest = (keys.number(data, key, path, line) for key in ("right", "from", "to"))
    if not smallest <= number <= largest or smallest == largest:
        raise LessonError(
            path, line, f"the number {number} is not between from ({smallest}) and to ({largest})"
        )
    return Question(
        **common,
        nominal=number,
        misconceptions=tuple(
            (int(text), tag) for text, tag in _misconceptions(data, keys.NUMBER, path, line)
        ),
        smallest=smallest,
        largest=largest,
        unit=str(data.get("unit", "")),
        yet=keys.optional_text(data, "yet", path, line),
        within_percent=keys.number(data, "within", path, line) if "within" in data else 10,
    )


def _check_measure(data: Mapping, name: str, arguments: Mapping, path: Path | str, line: int) -> None:
    """Refuse a measure that does not exist, or that does not take these arguments. `happened` passes some of
    them to a check.
    """
    _check_call(MEASURES, name, arguments, path, line + data.lines["measure"])
    if name == "happened":
        others = {key: value for key, value in arguments.items() if key not in ("check", "message")}
        _check_call(CHECKS, arguments["check"], others, path, line + arguments.lines["check"])


def _patterns(data: Mapping, path: Path | str, line: int) -> tuple[str, ...]:
    """Patterns of the shapes that can be picked in the picture."""
    patterns = keys.lines(data, "among", path, line)
    for pattern in patterns:
        if not re.fullmatch(r"(machines|components)/[a-z0-9/*-]+", pattern, re.ASCII):
            raise LessonError(
                path, line + data.lines["among"], f"{pattern!r} does not match any machine or component"
            )
    return patterns


def _misconceptions(
    data: Mapping, form: re.Pattern[str], path: Path | str, line: int
) -> tuple[tuple[str, str], ...]:
    """The wrong answers, which must match `form`, with their misconceptions."""
    wrong = data.get("wrong", Mapping())
    if not isinstance(wrong, Mapping):
        raise LessonError(
            path, line + data.lines["wrong"], "'wrong' must map each wrong answer to a misconception"
        )
    for text, tag in wrong.items():
        if not form.fullmatch(text) or not isinstance(tag, str) or not NAME.fullmatch(tag):
            raise LessonError(
                path, line + wrong.lines[text], f"{text!r} is not a valid answer, or {tag!r} not a valid tag"
            )
    return tuple(wrong.items())


def _task(name: str, content: str, path: Path | str, line: int) -> Task:
    data = keys.mapping(content, TASK_KEYS | PART_KEYS, path, line)
    keys.name(name, "task", path, line)
    return task_with(tuple(task_parts(data, path, line)), name, data, path, line)


def task_with(parts: tuple[TaskPart, ...], name: str, data: Mapping, path: Path | str, line: int) -> Task:
    """Read the rest of a task."""
    if not any(part.judged.answer for part in parts):
        keys.lines(data, "answer", path, line)  # raises the usual error
    return Task(
        name=name,
        parts=parts,
        watch=keys.optional_text(data, "watch", path, line),
        hints=tuple(_hints(data, path, line)),
        another=keys.lines(data, "another", path, line) if "another" in data else (),
        wrong=keys.lines(data, "wrong", path, line) if "wrong" in data else (),
        invitation=_invitation(data, path, line),
        turning_points=tuple(_turning_points(data, path, line)),
        disproofs=tuple(_disproofs(data, path, line)),
        seeds=_seeds(data, path, line) if "seeds" in data else (),
    )


def _seeds(data: Mapping, path: Path | str, line: int) -> tuple[int, ...]:
    """Read numbers with spaces between them."""
    words = keys.text(data, "seeds", path, line).split()
    if not all(word.isdecimal() for word in words):
        raise LessonError(path, line + data.lines["seeds"], "'seeds' are numbers like \"101 103\"")
    return tuple(int(word) for word in words)


def task_parts(data: Mapping, path: Path | str, line: int) -> Iterable[TaskPart]:
    """Read the `parts`. A task with only one part is written without them."""
    parts = data.get("parts", (data,))
    if "parts" in data:
        keys.known(data, TASK_KEYS, path, line)
        if not isinstance(parts, tuple) or not all(isinstance(part, Mapping) for part in parts) or not parts:
            raise LessonError(path, line + data.lines["parts"], "each of the 'parts' needs say and check")
        for part in parts:
            keys.known(part, PART_KEYS, path, line)
    for part in parts:
        yield TaskPart(
            say=keys.text(part, "say", path, line),
            how=keys.optional_text(part, "how", path, line),
            judged=_judged(part, path, line),
            mistakes=keys.lines(part, "mistakes", path, line) if "mistakes" in part else (),
            scene=scenes.scene_of(part, path, line),
            focus=scenes.focus_of(part, path, line),
        )


def _judged(part: Mapping, path: Path | str, line: int) -> JudgedPart:
    """Read how a part is judged."""
    check, arguments = keys.text(part, "check", path, line), _arguments(part, path, line)
    _check_call(CHECKS, check, arguments, path, line + part.lines["check"])
    status = keys.lines(part, "status", path, line) if "status" in part else ()
    keep = _sentences(part, "keep", path, line)
    for key, subjects in (("status", status), ("keep", dict(keep))):
        for subject in subjects:
            if not is_subject(subject):
                message = f"{subject!r} is not a subject like pods/shop/web-*"
                raise LessonError(path, line + part.lines[key], message)
    return JudgedPart(
        check,
        dict(arguments),
        instead=_sentences(part, "instead", path, line),
        done=keys.optional_text(part, "done", path, line),
        answer=keys.lines(part, "answer", path, line) if "answer" in part else (),
        status=status,
        keep=keep,
        is_early=_is_yes(part, "early", "no", path, line),
    )


def _sentences(part: Mapping, key: str, path: Path | str, line: int) -> tuple[tuple[str, str], ...]:
    """Read a mapping whose values are texts."""
    found = part.get(key, Mapping())
    if not isinstance(found, Mapping) or not all(isinstance(text, str) and text for text in found.values()):
        raise LessonError(path, line + part.lines[key], f"{key!r} must map each of its keys to a text")
    return tuple(found.items())


def _turning_points(data: Mapping, path: Path | str, line: int) -> Iterable[Named]:
    """Read the turning points at which the clock stops: names of events, and mappings with a sentence."""
    value = data.get("stops", ())
    for each in (value,) if isinstance(value, str) else value:
        if isinstance(each, Mapping):
            yield _turning_point(each, path, line)
        else:
            yield Named(_event(each, path, line + data.lines["stops"]))


def _disproofs(data: Mapping, path: Path | str, line: int) -> Iterable[tuple[str, str]]:
    """Read which misconceptions a turning point disproves, each with the sentence of that turning point."""
    stops = data.get("stops", ())
    for stop in stops if isinstance(stops, tuple) else ():
        if isinstance(stop, Mapping) and "disproves" in stop:
            message = keys.text(stop, "say", path, line)
            for tag in keys.lines(stop, "disproves", path, line):
                yield tag, message


def _turning_point(stop: Mapping, path: Path | str, line: int) -> Named:
    """Read an event (`on`), or a time after a command (`after`, in seconds)."""
    keys.known(stop, STOP_KEYS, path, line)
    message = keys.text(stop, "say", path, line) if "say" in stop or "after" in stop else ""
    if len(message.split()) > TURNING_POINT_WORDS_MAX:
        raise LessonError(
            path, line + stop.lines["say"], f"a turning point has at most {TURNING_POINT_WORDS_MAX} words"
        )
    if POD in message and stop.get("on") not in POD_EVENTS:
        events = ", ".join(sorted(POD_EVENTS))
        raise LessonError(path, line + stop.lines["say"], f"only these events have a {POD}: {events}")
    of = keys.optional_text(stop, "of", path, line)
    picture: dict[str, Any] = {
        "scene": scenes.scene_of(stop, path, line),
        "focus": scenes.focus_of(stop, path, line),
        "names": " ".join(scenes.patterns_of(stop, "names", path, line)),
    }
    if "after" in stop:
        seconds, command = keys.number(stop, "after", path, line), keys.text(stop, "command", path, line)
        return Named(TIME, of, message, seconds, command, **picture)
    event = keys.text(stop, "on", path, line)
    wait, command = (keys.optional_text(stop, key, path, line) for key in ("wait", "command"))
    event = _event(event, path, line + stop.lines["on"])
    return Named(event, of or "*", message, command=command, wait=wait, **picture)


def _event(name: str, path: Path | str, line: int) -> str:
    if name not in EVENTS:
        known = ", ".join(sorted(EVENTS))
        raise LessonError(path, line, f"unknown event {name!r}; known events: {known}")
    return name


def _hints(data: Mapping, path: Path | str, line: int) -> Iterable[Hint]:
    """Read hints. Each is a text, or a mapping that also names what to look at before the next one opens."""
    value = data.get("hint", ())
    for each in (value,) if isinstance(value, str) else value:
        if isinstance(each, Mapping):
            keys.known(each, HINT_KEYS, path, line)
            target = keys.optional_text(each, "look", path, line)
            if target and not HINT_TARGET.fullmatch(target):
                raise LessonError(path, line + each.lines["look"], f"{target!r} cannot be looked at")
            yield Hint(keys.text(each, "say", path, line), target)
        elif isinstance(each, str) and each:
            prose.check_inline(each, path, line + data.lines["hint"] - 1)
            yield Hint(each)
        else:
            raise LessonError(path, line + data.lines["hint"], "a hint must be text, or have say and look")


def _invitation(data: Mapping, path: Path | str, line: int) -> tuple[str, str]:
    """The command and the label of a button on the machine itself, or ("", "")."""
    invite = data.get("invite")
    if invite is None:
        return ("", "")
    if not isinstance(invite, Mapping):
        raise LessonError(path, line + data.lines["invite"], "'invite' needs the keys act and message")
    keys.known(invite, INVITE_KEYS, path, line)
    act = keys.text(invite, "act", path, line)
    if not ACT.fullmatch(act):
        raise LessonError(path, line + invite.lines["act"], f"{act!r} is not an act like power_off:worker-2")
    return (act, keys.text(invite, "message", path, line))


def _explain(_name: str, content: str, path: Path | str, line: int) -> Explain:
    """Read the links that the causal chain must have, and the wrong cards."""
    data = keys.mapping(content, EXPLAIN_KEYS, path, line)
    effect, links = keys.text(data, "of", path, line), keys.lines(data, "links", path, line)
    own = _facts(data, path, line)
    known_effects, known_links = (*EFFECTS, *own), (*LINKS, *own)
    if effect not in known_effects:
        raise LessonError(
            path,
            line + data.lines["of"],
            f"unknown effect {effect!r}; known effects: {', '.join(known_effects)}",
        )
    for link in links:
        if link not in known_links:
            raise LessonError(
                path,
                line + data.lines["links"],
                f"unknown link {link!r}; known links: {', '.join(known_links)}",
            )
    chain = (*links, effect)
    if len(set(chain)) != len(chain):
        raise LessonError(
            path, line + data.lines["links"], "a chain must have each link once and end with its effect"
        )
    if not LINKS_MIN <= len(chain) <= LINKS_MAX:
        raise LessonError(
            path,
            line + data.lines["links"],
            f"a chain has {LINKS_MIN} to {LINKS_MAX} links with its effect, not {len(chain)}",
        )
    return Explain(
        ask=keys.text(data, "ask", path, line),
        asked=Explained(
            effect, dict(_arguments(data, path, line)), links, _wrong_cards(data, chain, path, line), own
        ),
    )


def _facts(data: Mapping, path: Path | str, line: int) -> dict[str, RecordedLink]:
    """Read the links that the lesson defines, by name."""
    facts = data.get("facts", Mapping())
    if not isinstance(facts, Mapping) or not all(isinstance(fact, Mapping) for fact in facts.values()):
        raise LessonError(
            path, line + data.lines["facts"], "'facts' must map names to fact, where and message"
        )
    found = {}
    for name, fact in facts.items():
        keys.known(fact, FACT_KEYS, path, line)
        where = fact.get("where", Mapping())
        if not isinstance(where, Mapping):
            raise LessonError(path, line + fact.lines["where"], "'where' must map fields to patterns")
        message = keys.optional_text(fact, "message", path, line)
        is_condition = _is_yes(fact, "condition", "no", path, line)
        found[name] = RecordedLink(
            keys.text(fact, "fact", path, line), tuple(where.items()), message, is_condition
        )
    return found


def _wrong_cards(
    data: Mapping, chain: tuple[str, ...], path: Path | str, line: int
) -> tuple[tuple[str, str], ...]:
    """The wrong cards, each with the reason why it is wrong. A reason may also name the links of the
    chain."""
    wrong = data.get("wrong")
    if not isinstance(wrong, Mapping) or not 1 <= len(wrong) <= WRONG_MAX:
        raise LessonError(
            path,
            line + data.lines.get("wrong", 0),
            f"'wrong' must have 1 to {WRONG_MAX} cards, each with a reason",
        )
    for message, because in wrong.items():
        if not isinstance(because, str) or not because.strip():
            raise LessonError(
                path, line + wrong.lines[message], f"{message!r} needs a reason why it is wrong"
            )
        for text, known in ((message, PLACEHOLDERS), (because, (*PLACEHOLDERS, *chain))):
            for name in PLACEHOLDER.findall(text):
                if name not in known:
                    names = ", ".join(f"{{{each}}}" for each in known)
                    raise LessonError(
                        path,
                        line + wrong.lines[message],
                        f"unknown placeholder {{{name}}}; known placeholders here: {names}",
                    )
    return tuple((message, because.strip()) for message, because in wrong.items())


def _arguments(data: Mapping, path: Path | str, line: int) -> Mapping:
    """The arguments of the check, by name."""
    arguments = data.get("with", Mapping())
    if not isinstance(arguments, Mapping):
        raise LessonError(path, line + data.lines["with"], "'with' must map the check's arguments to values")
    return arguments


def _check_call(
    functions: AnyMapping[str, Callable[..., Any]],
    name: str,
    arguments: AnyMapping[str, Any],
    path: Path | str,
    line: int,
) -> None:
    """Refuse a check or a measure that does not exist, or that does not take these arguments."""
    _require_known(functions, name, path, line)
    call = signature(functions[name])
    try:
        call.bind(*(None for each in call.parameters if each in GIVEN), **arguments)
    except TypeError as error:
        raise LessonError(path, line, f"{name!r} cannot be used like this: {error}") from error


def _require_known(names: Collection[str], name: str, path: Path | str, line: int) -> None:
    """Refuse a name that is not one of `names`."""
    if name not in names:
        close_matches = get_close_matches(name, names, 1)
        suggestion = (
            f"did you mean {close_matches[0]!r}?"
            if close_matches
            else f"there are: {', '.join(sorted(names))}"
        )
        raise LessonError(path, line, f"there is no {name!r}; {suggestion}")


def _quiz(name: str, content: str, path: Path | str, line: int) -> Quiz:
    data = keys.mapping(content, QUIZ_KEYS, path, line)
    keys.name(name, "quiz", path, line)
    return Quiz(
        name=name,
        ask=keys.text(data, "ask", path, line),
        choices=_choices(data, name, path, line),
        because=keys.text(data, "because", path, line),
    )


def _file(name: str, content: str, path: Path | str, line: int) -> File:
    if not FILE_NAME.fullmatch(name):
        raise LessonError(path, line, "a file needs a name such as web.yaml after the word file")
    try:
        parse_yaml_documents(content)
    except NotYaml as error:
        raise LessonError(path, line, f"{name} is not YAML: {error}") from error
    return File(name, content)


FENCES: dict[str, Callable[[str, str, Path | str, int], Part]] = {
    "file": _file,
    "figure": _figure,
    "predict": _predict,
    "task": _task,
    "explain": _explain,
    "quiz": _quiz,
}


def _choices(data: Mapping, name: str, path: Path | str, line: int) -> tuple[Choice, ...]:
    """All answers in an order that depends only on their text, so that it is stable."""
    right, wrong = keys.text(data, "right", path, line), data.get("wrong")
    if not isinstance(wrong, Mapping) or not wrong:
        raise LessonError(
            path, line + data.lines.get("wrong", 0), "'wrong' must map each wrong answer to a misconception"
        )
    for text, tag in wrong.items():
        if not isinstance(tag, str) or not NAME.fullmatch(tag):
            raise LessonError(path, line + wrong.lines[text], f"{tag!r} is not a valid tag like pods-move")
        if text == right:
            raise LessonError(path, line + wrong.lines[text], f"{text!r} is both right and wrong")
    choices = [
        Choice(right, is_right=True),
        *(Choice(text, is_right=False, misconception=tag) for text, tag in wrong.items()),
    ]
    return tuple(sorted(choices, key=lambda choice: sha256(f"{name}/{choice.text}".encode()).digest()))
