"""Moments: a cluster at one instant, saved so that a link shows it to everybody who has the link, in any
later release.

A moment contains the tape up to the instant, the tables of the projection and of all scenes, and the answers
of the Because panel: about the selected thing, everything else that can be selected, and every change in
those answers. So the page needs no running cluster. A step that many causal chains share is stored
once.

Only this module reads and writes rows of Moment. The token in a link is the random ID of the row with a
signature.
"""

import zlib
from collections.abc import Callable, Iterator, Mapping
from datetime import timedelta
from typing import Any
from uuid import UUID

import brotli
import orjson
from django.core.signing import BadSignature, Signer
from django.db import transaction
from django.db.models import Count, F, Sum
from django.utils import timezone
from django.utils.translation import gettext as _

from k8sarch.cluster import Tape, parse_spec, release
from k8sarch.sandbox.limits import (
    MOMENT_ANSWERS_MAX,
    MOMENT_BYTES_MAX,
    MOMENT_JSON_BYTES_MAX,
    MOMENTS_BYTES_MAX,
    MOMENTS_MAX,
    MOMENTS_PER_DAY,
    MOMENTS_PER_PERSON,
    VISITORS_MOMENTS_SHARE,
)
from k8sarch.sandbox.models import Moment, SandboxRecord
from k8sarch.sandbox.policy import get_policy
from k8sarch.sandbox.protocol.messages import BecauseMessage, encode
from k8sarch.sandbox.protocol.rows import Tables
from k8sarch.sandbox.storage.quotas import charge_network
from k8sarch.sandbox.timeline.digests import CHANGE_HASH_BYTES

SELECTABLE_TABLES = ("pods", "nodes", "machines", "components", "services", "workloads")


class MomentRefused(Exception):
    """The moment cannot be saved. The text says why, and that nothing was changed."""


# The link


def _signer() -> Signer:
    """Signs IDs of moments with the server's key."""
    return Signer(sep=".", salt="k8sarch.sandbox.moment")


def token_of(moment: Moment) -> str:
    """Return the token for the link."""
    return _signer().sign(moment.id.hex)


def find_by_token(token: str) -> Moment | None:
    """Return the moment of a token; None if it does not exist any more or the token is not valid."""
    try:
        return Moment.objects.filter(id=UUID(hex=_signer().unsign(token))).first()
    except (BadSignature, ValueError):
        return None


# Content


def pack_change_hashes(prints: dict[int, bytes]) -> bytes:
    """Pack the hashes of changes as bytes. `prints` maps the number of a change to its hash."""
    return zlib.compress(b"".join(number.to_bytes(4) + digest for number, digest in sorted(prints.items())))


def unpack_change_hashes(moment: Moment) -> dict[int, bytes]:
    """Map the numbers of the changes that the moment knows to their hashes."""
    content = zlib.decompress(moment.prints)
    size = 4 + CHANGE_HASH_BYTES
    return {
        int.from_bytes(content[index : index + 4]): content[index + 4 : index + size]
        for index in range(0, len(content), size)
    }


def answers(
    ask: Callable[[str], BecauseMessage], tables: Tables, of: str | None
) -> Iterator[tuple[str, BecauseMessage]]:
    """Yield (reference, answer) of the Why? tab for `of`, for everything else that can be selected, and
    for each change in an answer. The most useful ones come first, at most MOMENT_ANSWERS_MAX."""
    waiting = [of] if of else []
    keys_by_table: Mapping[str, Any] = tables
    waiting += [f"{table}/{key}" for table in SELECTABLE_TABLES for key in keys_by_table.get(table, {})]
    waiting += [row["subject"] for row in reversed(tables["events"].values())]
    asked: set[str] = set()
    for reference in waiting:  # the list grows during the loop
        if reference in asked:
            continue
        if len(asked) >= MOMENT_ANSWERS_MAX:
            return
        asked.add(reference)
        answer = ask(reference)
        for link in answer["links"]:
            waiting += [f"change/{step['number']}" for step in (link, *(link.get("beside") or ()))]
        yield reference, answer


def deduplicate_links(answered: dict[str, BecauseMessage]) -> dict[str, Any]:
    """Return answers as plain data in which each step of a chain is stored once: {links, answers}. The links
    of an answer are indexes into `links`."""
    link_indexes: dict[str, int] = {}
    short = {
        of: {
            **answer,
            "links": [link_indexes.setdefault(encode(link), len(link_indexes)) for link in answer["links"]],
        }
        for of, answer in answered.items()
    }
    return {"links": [orjson.loads(link) for link in link_indexes], "answers": short}


def pack_content(shown: dict[str, Any]) -> bytes:
    """Return the content of the page as compressed JSON. If it is too large, the least useful answers are
    left out."""
    answered = shown["because"]
    while True:
        text = encode({**shown, "because": deduplicate_links(answered)}).encode()
        if len(text) <= MOMENT_JSON_BYTES_MAX or not answered:
            content = zlib.compress(text, 6)
            if len(content) <= MOMENT_BYTES_MAX or not answered:
                return content
        answered = dict(list(answered.items())[: len(answered) // 2])


def check_room(owner: str) -> None:
    """Check whether this person may make one more link. Called also before the expensive work. Raises
    NoMoment."""
    own_moments = Moment.objects.filter(owner=owner)
    if own_moments.count() >= MOMENTS_PER_PERSON:
        raise MomentRefused(
            _("You have %(most)d links to moments, the maximum. Delete one on My sandboxes.")
            % {"most": MOMENTS_PER_PERSON}
        )
    if own_moments.filter(created_at__gt=timezone.now() - timedelta(days=1)).count() >= MOMENTS_PER_DAY:
        raise MomentRefused(
            _("You made %(most)d links to moments within a day, the maximum. Your earlier links still work.")
            % {"most": MOMENTS_PER_DAY}
        )
    all_people = Moment.objects.aggregate(count=Count("*"), size=Sum("size", default=0))
    share = 1 if get_policy().is_member(owner=owner) else VISITORS_MOMENTS_SHARE
    if all_people["count"] >= share * MOMENTS_MAX or all_people["size"] >= share * MOMENTS_BYTES_MAX:
        raise MomentRefused(_("This server cannot store more links to moments. Download the tape instead."))


def create(
    *,
    owner: str,
    sandbox_id: UUID,
    content: bytes,
    lines: list[list[int | str]],
    prints: dict[int, bytes],
    **fields: Any,
) -> Moment:
    """Save a moment. `content`: what its page shows, packed. `lines`: the commands of its tape. `fields`:
    other fields of the row. Raises MomentRefused or TooMany at a limit."""
    tape_size = len(orjson.dumps(lines))
    if max(len(content), tape_size) > MOMENT_BYTES_MAX:
        raise MomentRefused(
            _(
                "This moment is larger than %(most)d KiB, the maximum for a link. Nothing was changed; "
                "download the tape instead."
            )
            % {"most": MOMENT_BYTES_MAX // 1024}
        )
    packed_hashes = pack_change_hashes(prints)
    size = len(content) + len(packed_hashes) + tape_size
    with transaction.atomic():
        check_room(owner)
        charge_network(owner, "moments")
        charge_network(owner, "bytes", size + len(orjson.dumps(fields["spec"])))
        name = SandboxRecord.objects.filter(id=sandbox_id).values_list("name", flat=True).first() or ""
        return Moment.objects.create(
            owner=owner,
            sandbox=sandbox_id,
            name=name,
            shown=content,
            lines=lines,
            prints=packed_hashes,
            size=size,
            **fields,
        )


def save_recording(moment: Moment, content: bytes) -> None:
    """Save a packed recording, unless another server has saved one."""
    Moment.objects.filter(id=moment.id, recording=b"").update(
        recording=content, size=F("size") + len(content)
    )


# Reading


def unpack_recording(moment: Moment) -> bytes:
    """Return the frames of its recording as JSON."""
    return bytes(brotli.decompress(bytes(moment.recording)))


def unpack_content(moment: Moment) -> dict[str, Any]:
    """Return what the page shows: {projection, of, because: {links, answers}, caused, scene, scenes,
    picture}."""
    return orjson.loads(zlib.decompress(moment.shown))


def tape_of(moment: Moment) -> Tape:
    """Return the tape up to the moment. Raises SpecError if this release cannot build its machines."""
    lines = tuple((at, line) for at, line in moment.lines)
    return Tape(parse_spec(moment.spec), lines, moment.release, moment.at, moment.digest)


def list_for_owner(owner: str | None) -> list[Moment]:
    """Return a person's moments, newest first, without their content."""
    return (
        list(Moment.objects.filter(owner=owner).defer("shown", "prints", "recording").order_by("-created_at"))
        if owner
        else []
    )


def delete(moment_id: UUID, owner: str | None) -> bool:
    """Remove a person's moment; False if it is not theirs."""
    return bool(owner) and Moment.objects.filter(id=moment_id, owner=owner).delete()[0] > 0


def remember_outcome(moment: Moment, outcome: dict[str, Any]) -> None:
    """Save the result of a replay with this release."""
    Moment.objects.filter(id=moment.id).update(played_under=release(), outcome=outcome)
