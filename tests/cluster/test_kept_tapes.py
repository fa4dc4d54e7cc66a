"""The tapes of every release still load and replay, and their commands find the pods that they name.

`tests/tapes/record.py` records them. A history may change with a release; learners are then told.
"""

from pathlib import Path

import pytest

from k8sarch import __version__
from k8sarch.cluster import parse_tape, release
from tests.tapes.record import FOLDER, SESSIONS, failures

TAPES = sorted(FOLDER.glob("*/*.tape.txt"))
# Releases whose generated names a later one has changed. Say so in the changelog before you add one.
WITH_OTHER_NAMES = ("1.0.0",)


def test_the_tapes_of_this_version_are_kept():
    kept = {path.name.removesuffix(".tape.txt") for path in (FOLDER / __version__).iterdir()}

    assert kept and kept <= SESSIONS.keys()


@pytest.mark.slow
@pytest.mark.parametrize("path", TAPES, ids=lambda path: f"{path.parent.name}/{path.name}")
def test_kept_tape_replays_and_finds_its_objects(path: Path):
    tape = parse_tape(path.read_text(encoding="utf-8"))

    cluster = tape.play(tape.end)

    assert cluster.command_count == len(tape.lines)
    assert cluster.digest == tape.digest or tape.release != release()
    if path.parent.name in WITH_OTHER_NAMES:
        assert failures(cluster), "it finds its pods: remove the release from WITH_OTHER_NAMES"
    else:
        assert failures(cluster) == []
