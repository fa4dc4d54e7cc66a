"""Tells whether a command on a tape changes the cluster, and whether it brings a person's own words into
it."""

import re

from k8sarch.cluster import READ_ONLY_COMMANDS, ByInstructor, changes_nothing, extract_typed_text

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
# Commands that can only name what exists already.
IMPERSONAL = re.compile(
    r"(fault|heal|move|kubectl (cordon|delete|drain|scale|uncordon)) [\w ./=-]*", re.ASCII
)


def is_impersonal(line: str) -> bool:
    """Whether a command on a tape leaves no text of its author in the picture of the cluster."""
    return IMPERSONAL.fullmatch(line.removeprefix(f"{ByInstructor.verb} ")) is not None or is_read_only(line)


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
