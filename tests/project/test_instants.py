"""An instant never reads like a duration: "last heard at 31.2 s", never "no lease since 31.2 s"."""

import re

from tests.support.servers import ROOT

INSTANT = r"(\{(instant|at)\}|%\((instant|at)\)s|\{\{ ?(instant|at) ?\}\}|\{seconds_of\([^}]*\.at\)\})"
LIKE_A_DURATION = re.compile(
    rf"\b(since|until|by|due|of|to|heard|after|before|see|open|show) {INSTANT}", re.IGNORECASE
)
TEXTS = (("k8sarch", "*.py"), ("courses", "*.py"), ("templates", "*.html"), ("static/js", "*.js"))


def test_no_text_presents_an_instant_as_a_duration():
    found = [
        f"{path.relative_to(ROOT)}: {match[0]}"
        for folder, pattern in TEXTS
        for path in sorted((ROOT / folder).rglob(pattern))
        for line in path.read_text(encoding="utf-8").splitlines()
        if "{" in line or "%(" in line  # the pattern is slow
        for match in LIKE_A_DURATION.finditer(line)
    ]

    assert not found, 'say "at" an instant, or how long ago it was'
