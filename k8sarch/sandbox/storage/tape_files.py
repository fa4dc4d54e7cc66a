"""Reads uploaded tape files. Anybody can send one, so every limit is checked before the tape is replayed, and
an error names the line and the reason."""

import re

from django.utils.translation import gettext as _

from k8sarch.cluster import (
    ApiCall,
    ByInstructor,
    HangUp,
    Script,
    Tape,
    TapeError,
    abbreviate_line,
    format_instant,
    parse_command,
    parse_tape,
)
from k8sarch.sandbox.limits import (
    LINE_LENGTH_MAX,
    MANIFEST_LINE_MAX,
    TAPE_FILE_BYTES_MAX,
    TAPE_FILE_INSTANT_MAX,
    TAPE_FILE_LINE_BYTES_MAX,
    TAPE_LINES_MAX,
    find_size_problem,
)

HEADERS = ("cluster", "release", "end", "digest")  # each at most once
RELEASE = re.compile(r"[0-9a-f]{0,32}")
DIGEST = re.compile(r"(?:[0-9a-f]{32})?")
CALLS_MAX = 2**53  # numbers of API calls; JSON cannot represent larger ones exactly


def parse_tape_file(content: bytes) -> Tape:
    """Read the tape in a file. Raises TapeError, whose text names the line and the problem."""
    if len(content) > TAPE_FILE_BYTES_MAX:
        raise make_size_error(len(content))
    if content.count(b"\n") > TAPE_LINES_MAX + 100:
        raise TapeError(
            _("The file has %(lines)d lines; a tape can have at most %(most)d commands.")
            % {"lines": content.count(b"\n"), "most": TAPE_LINES_MAX}
        )
    if not content.strip():
        raise TapeError(_("The file is empty."))
    lines = [_decode_line(number, line) for number, line in enumerate(content.split(b"\n"), start=1)]
    _check_headers(lines)
    tape = parse_tape("\n".join(lines))
    check(lines, tape)
    return tape


def make_size_error(size: int) -> TapeError:
    """The error for a file of that many bytes."""
    return TapeError(
        _("The file has %(size)d KiB; a tape can have at most %(most)d KiB.")
        % {"size": -(-size // 1024), "most": TAPE_FILE_BYTES_MAX // 1024}
    )


def _decode_line(place: int, line: bytes) -> str:
    """Decode a line. Raises TapeError."""
    if len(line) > TAPE_FILE_LINE_BYTES_MAX:
        raise TapeError(
            _("line %(place)d has %(size)d KiB; a line can have at most %(most)d KiB")
            % {"place": place, "size": len(line) // 1024, "most": TAPE_FILE_LINE_BYTES_MAX // 1024}
        )
    if b"\0" in line:
        raise TapeError(_("line %(place)d has a NUL byte, so this is not a text file") % {"place": place})
    try:
        return line.decode("utf-8-sig" if place == 1 else "utf-8").removesuffix("\r")
    except UnicodeDecodeError as error:
        raise TapeError(
            _("line %(place)d is not valid UTF-8 from byte %(byte)d on")
            % {"place": place, "byte": error.start + 1}
        ) from error


def _check_headers(lines: list[str]) -> None:
    """Check that the file starts with the cluster and has each header once. Raises TapeError."""
    seen: dict[str, int] = {}
    for number, line in enumerate(lines, start=1):
        word, _blank, rest = line.partition(" ")
        if not line.strip() or line.startswith("#"):
            continue
        if not seen and word != "cluster":
            raise TapeError(_("line %(place)d: a tape must begin with a cluster line") % {"place": number})
        if word in HEADERS and word in seen:
            raise TapeError(
                _("line %(place)d repeats %(word)s, which is already in line %(first)d")
                % {"place": number, "word": word, "first": seen[word]}
            )
        seen.setdefault(word if word in HEADERS else "@", number)
        pattern = {"release": RELEASE, "digest": DIGEST}.get(word)
        if pattern is not None and not pattern.fullmatch(rest.strip()):
            raise TapeError(
                _("line %(place)d: this is not a valid %(word)s") % {"place": number, "word": word}
            )


def check(lines: list[str], tape: Tape) -> None:
    """Check the limits of a sandbox. Raises TapeError."""
    if len(tape.lines) > TAPE_LINES_MAX:
        raise TapeError(_("a tape can have at most %(most)d commands") % {"most": TAPE_LINES_MAX})
    if tape.end > TAPE_FILE_INSTANT_MAX:
        raise TapeError(
            _("the tape ends after %(most)s of cluster time, the maximum")
            % {"most": format_instant(TAPE_FILE_INSTANT_MAX)}
        )
    problem = find_size_problem(list(tape.spec.objects))
    if problem:
        raise TapeError(_("the list of objects %(problem)s") % {"problem": problem})
    line_numbers = [number for number, line in enumerate(lines, start=1) if line.startswith("@")]
    for number, (at, line) in zip(line_numbers, tape.lines, strict=True):
        problem = find_refusal(at, line)
        if problem:
            raise TapeError(_("line {place}: {problem}").format(place=number, problem=problem))


def find_refusal(at: int, line: str) -> str:
    """Return why a command cannot be imported, or ""."""
    if at > TAPE_FILE_INSTANT_MAX:
        return _("%(at)s is after %(most)s of cluster time, the maximum") % {
            "at": format_instant(at),
            "most": format_instant(TAPE_FILE_INSTANT_MAX),
        }
    command = parse_command(line)
    if isinstance(command, ByInstructor):
        command = command.command
    if isinstance(command, ApiCall | HangUp):
        if command.call >= CALLS_MAX:
            return _("the number of the call is too large")
        problem = find_size_problem(getattr(command, "body", None))
        return _("the body of the call %(problem)s") % {"problem": problem} if problem else ""
    has_manifest = isinstance(command, Script) or abbreviate_line(line)[0] != line
    length_max = MANIFEST_LINE_MAX if has_manifest else LINE_LENGTH_MAX
    if len(line) > length_max or not line.isprintable():
        return _("a command can have at most %(most)d printable characters") % {"most": length_max}
    return ""
