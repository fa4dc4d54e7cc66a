"""Find out who needs help: what a learner's latest actions suggest, and who is stuck.

Each rule gets the actions in one lesson since the learner's last progress, the oldest first; the rule for
wrong answers gets all. It returns data that is stored with the learner's progress, or None. `describe_need`
puts the data into words.
"""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from statistics import median_low
from typing import Any

from django.utils.translation import gettext as _

# A learner who makes no progress for this share of the lesson's expected time is stuck. No single step takes
# half of its lesson.
STUCK_SHARE = 0.5
# To count as stuck, a learner must also need this many times as long as is usual in the class at that moment.
# While an instructor talks, nobody makes progress.
STUCK_DELAY_FACTOR = 1.5

REPEATS_MIN = 4  # of the same kubectl line, or of the same question "why?"
COMMAND_REPEATS_MIN = 3  # of the same command
COMMANDS_IN_A_ROW_MIN = 5  # without looking at anything in between
SEEKS_MIN = 10  # moves through time, without a command or a "why?"
WRONG_ANSWERS_MIN = 2  # to the same question

NODE_RESOURCE_NAMES = {"no", "node", "nodes"}  # names that kubectl accepts
OPTIONS_WITH_VALUE = ("-o", "--output", "-l", "--selector", "-n", "--namespace")
ALL = "*"

Need = dict[str, Any]


@dataclass(frozen=True, slots=True)
class Action:
    """An action. `kind` and `of` are as in LearnerAction. `is_new`: it happened since the last progress."""

    kind: str
    of: str
    is_new: bool = True


@dataclass(frozen=True, slots=True)
class Waiting:
    """A learner at work in a lesson: seconds since the last progress, and the lesson's expected minutes."""

    seconds: float
    minutes: int

    @property
    def is_long(self) -> bool:
        """Whether this is long for that lesson."""
        return self.seconds >= self.minutes * 60 * STUCK_SHARE


def find_stuck(waiting: Mapping[int, Waiting]) -> set[int]:
    """Members who made no progress for long, measured by their lesson and by the others in the class.

    So this is never true for a whole class: then an explanation or a break holds everybody up.
    """
    if len(waiting) < 2:
        median_seconds = 0.0
    else:
        median_seconds = median_low(learner.seconds for learner in waiting.values())
    return {
        key
        for key, learner in waiting.items()
        if learner.is_long and learner.seconds > median_seconds * STUCK_DELAY_FACTOR
    }


def find_need(actions: Sequence[Action]) -> Need:
    """The result of the first rule that applies, or {}."""
    new = [action for action in actions if action.is_new]
    for rule in RULES:
        need = rule(new)
        if need is not None:
            return need
    return repeats_wrong_answer(actions) or {}


def repeats_kubectl_line(actions: Sequence[Action]) -> Need | None:
    """Detect a repeated kubectl line, and report what the learner did not look at."""
    lines = Counter(action.of for action in actions if action.kind == "kubectl")
    line, times = lines.most_common(1)[0] if lines else ("", 0)
    if times < REPEATS_MIN:
        return None
    return {"rule": "repeats", "line": line, "times": times, "unseen": unseen_machine(actions)}


def repeats_command(actions: Sequence[Action]) -> Need | None:
    """Detect a repeated command."""
    acts = Counter(action.of for action in actions if action.kind == "act")
    act, times = acts.most_common(1)[0] if acts else ("", 0)
    return {"rule": "again", "act": act, "times": times} if times >= COMMAND_REPEATS_MIN else None


def acts_without_looking(actions: Sequence[Action]) -> Need | None:
    """Many commands in a row, without looking at their effect."""
    count = 0
    for action in reversed(actions):
        if action.kind != "act":
            break
        count += 1
    return {"rule": "hurried", "times": count} if count >= COMMANDS_IN_A_ROW_MIN else None


def repeats_why(actions: Sequence[Action]) -> Need | None:
    """Detect a repeated "why?" about one thing."""
    whys = Counter(action.of for action in actions if action.kind == "why")
    of, times = whys.most_common(1)[0] if whys else ("", 0)
    return {"rule": "asks_again", "of": of, "times": times} if times >= REPEATS_MIN else None


def seeks_without_asking(actions: Sequence[Action]) -> Need | None:
    """Back and forth in time, without a question or a command."""
    kinds = Counter(action.kind for action in actions)
    if kinds["travel"] >= SEEKS_MIN and not kinds["act"] and not kinds["why"]:
        return {"rule": "wanders", "times": kinds["travel"]}
    return None


def repeats_wrong_answer(actions: Sequence[Action]) -> Need | None:
    """Wrong answers to a question that was not answered correctly since."""
    wrong: Counter[str] = Counter()
    for action in actions:
        if action.kind == "answer":
            quiz, _blank, outcome = action.of.rpartition(" ")
            wrong[quiz] = wrong[quiz] + 1 if outcome == "wrong" else 0
    quiz, times = wrong.most_common(1)[0] if wrong else ("", 0)
    return {"rule": "wrong_again", "quiz": quiz, "times": times} if times >= WRONG_ANSWERS_MIN else None


RULES: tuple[Callable[[Sequence[Action]], Need | None], ...] = (
    repeats_kubectl_line,
    repeats_command,
    acts_without_looking,
    repeats_why,
    seeks_without_asking,
)


def unseen_machine(actions: Sequence[Action]) -> str:
    """The machine that a command changed and the learner never looked at since; "node" if the learner looked
    at no machine at all; "" otherwise.
    """
    viewed = [action.of for action in actions if action.kind in ("look", "why")]
    queried = [name for action in actions if action.kind == "kubectl" for name in nodes_in(action.of)]
    machines = [
        setting.removeprefix("machine=")
        for action in actions
        if action.kind == "act"
        for setting in action.of.split()
        if setting.startswith("machine=")
    ]
    if machines:
        is_queried = ALL in queried or machines[-1] in queried
        return "" if is_queried or any(machines[-1] in target for target in viewed) else machines[-1]
    return "" if queried or any("machines/" in target or "nodes/" in target for target in viewed) else "node"


def nodes_in(command: str) -> list[str]:
    """The nodes that a kubectl line names, or ALL."""
    words: list[str] = []
    previous_word = ""
    for word in command.split():
        if not word.startswith("-") and previous_word not in OPTIONS_WITH_VALUE:
            words.append(word)
        previous_word = word
    for index, word in enumerate(words):
        kinds, _slash, name = word.partition("/")
        if NODE_RESOURCE_NAMES.intersection(kinds.split(",")):
            return [name] if name else words[index + 1 :] or [ALL]
    return []


def describe_need(need: Need, describe_command: Callable[[str], str]) -> str:
    """`need` as a sentence without a subject, or "" for {}. `describe_command` describes a command."""
    times = need.get("times", 0)
    match need.get("rule"):
        case "repeats":
            return _describe_repeats(need)
        case "again":
            return _("%(act)s %(times)d times") % {"act": describe_command(need["act"]), "times": times}
        case "hurried":
            words = _("changed the cluster %(times)d times in a row without looking at anything")
            return words % {"times": times}
        case "asks_again":
            of = need["of"].rpartition("/")[2]
            return _("asked why about %(of)s %(times)d times") % {"times": times, "of": of}
        case "wanders":
            return _("moved back and forth in time %(times)d times without asking why") % {"times": times}
        case "wrong_again":
            return _("answered the same question wrongly %(times)d times") % {"times": times}
    return ""


def _describe_repeats(need: Need) -> str:
    values = {"line": need["line"], "times": need["times"], "unseen": need["unseen"]}
    if need["unseen"] == "node":
        return _("repeated `%(line)s` %(times)d times, never looked at a node") % values
    if need["unseen"]:
        return _("repeated `%(line)s` %(times)d times, never looked at %(unseen)s") % values
    return _("repeated `%(line)s` %(times)d times") % values
