"""Tells whether a command on a tape changes the cluster, and whether a lesson offers it."""

import re
from functools import lru_cache

from k8sarch.cluster import (
    READ_ONLY_COMMANDS,
    ByInstructor,
    Script,
    changes_nothing,
    extract_typed_text,
    parse_command,
)
from k8sarch.explain.script import PLACEHOLDER

READ_ONLY_PATTERNS = (
    "get",
    "describe",
    "explain",
    "logs",
    "top",
    "events",
    "version",
    "api-resources",
    "cluster-info",
    "attach",
    "diff",
    "port-forward",
    "proxy",
    "rollout status",
    "rollout history",
    r"(cat|echo)(?![\s\S]*\|\s*k(ubectl)?\s+(apply|create|delete|replace))",
    "cd",
    "curl",
    "date",
    "export",
    "ipmitool",
    "ls",
    "openssl",
    "pwd",
    "rm",
    "sleep",
    rf"ssh \S+ (-M?S \w+ )?(?!.*([;&]|\s>|\btee\b))'?(sudo )?"
    rf"({READ_ONLY_COMMANDS}|kubectl (get|describe|logs))",
    "watch",
)  # for pages: how terminal lines begin that do not change the cluster, as regular expressions


def is_offered(line: str, offered: tuple[str, ...]) -> bool:
    """Whether a command on a tape is a fault, a repair or a move, or typed as one of the `offered` lines."""
    line = line.removeprefix(f"{ByInstructor.verb} ")
    if line.startswith(("fault ", "heal ", "move ")):
        return True
    command = parse_command(line) if line.startswith(f"{Script.verb} ") else None
    if isinstance(command, Script) and command.action:  # the editor has written it
        return False
    return _compile_lines(offered).fullmatch(extract_typed_text(line) or line) is not None


@lru_cache(maxsize=256)
def _compile_lines(lines: tuple[str, ...]) -> re.Pattern[str]:
    """Return a pattern for these lines, in which a placeholder matches any name."""
    texts = (PLACEHOLDER.split(line)[::2] for line in lines)
    return re.compile("|".join(r"[\w.-]{1,253}".join(map(re.escape, text)) for text in texts))


def is_read_only(line: str) -> bool:
    """Whether a command on a tape only reads."""
    typed = extract_typed_text(line)
    if typed:
        return changes_nothing(typed)
    words = line.removeprefix(f"{ByInstructor.verb} ").split()
    match words:
        case ["interrupt" | "say" | "solved", *_] | ["api", _, "GET" | "HEAD" | "HANGUP", *_]:
            return True
    return False
