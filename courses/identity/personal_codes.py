"""Personal codes: a learner without an account types one to continue in another browser.

A code is never stored. Its first four symbols narrow down the learner. The other eight are a MAC of the
learner's id and of how often the code was replaced, with the site's secret key. These are 40 bits that only
this server can compute, and `join_limits.py` limits the tries. An account has no code, and no code gives
access to one.

A session says under ACCESS why it may act as the learner: it has entered the code with a certain number, or
it has the learner's `own_access`. That is the browser in which the learner began, or last replaced the code.
"""

from uuid import uuid4

from django.db import transaction
from django.db.models import F
from django.utils.crypto import constant_time_compare, salted_hmac

from courses.identity.codes import ALPHABET, normalize_code
from courses.models import Learner, MergedLearner
from k8sarch.database.prepared import Prepared
from k8sarch.gateway.authentication import revoke_keys_of
from k8sarch.sandbox.web import open_sockets

ACCESS = "access"
DIGITS = str.maketrans(ALPHABET, "0123456789abcdefghijklmnopqrstuv")
"""Maps the symbols of a code to the digits that `int(text, 32)` expects."""


def code_of(learner_id: str, number: int = 0) -> str:
    """The learner's code after it was replaced `number` times, as XXXX-XXXX-XXXX."""
    signed = f"{learner_id}/{number}" if number else learner_id
    # The salt has the package's former name. Another one would invalidate all that was signed.
    digest = salted_hmac("courses.people.personal_codes", signed, algorithm="sha256").digest()
    text = encode_base32(int(learner_id[:5], 16), 4) + encode_base32(int.from_bytes(digest[:5]), 8)
    return "-".join((text[:4], text[4:8], text[8:]))


def encode_base32(number: int, count: int) -> str:
    """`number` in base 32, with the alphabet of join codes."""
    return "".join(ALPHABET[number >> 5 * index & 31] for index in reversed(range(count)))


def personal_code(owner: str) -> str:
    """The code of this browser's learner; "" without a learner, or with an account."""
    learner = Learner.objects.filter(pk=owner, user=None).first()
    return code_of(owner, learner.code_number) if learner else ""


@transaction.atomic
def replace_code(learner_id: str) -> None:
    """Give the learner a new code. The old one stops working, and so do those of learners merged into this
    one. Browsers that entered one of them lose their access, with their open pages and the keys for kubectl.
    """
    merged = MergedLearner.objects.filter(into=learner_id)
    Learner.objects.filter(pk=learner_id).update(code_number=F("code_number") + 1)
    merged.update(code_number=None)
    names = [open_sockets.browser_name(owner) for owner in (learner_id, *merged.values_list("pk", flat=True))]
    transaction.on_commit(lambda: open_sockets.end(names))
    revoke_keys_of(learner_id)


@transaction.atomic
def end_other_access(learner_id: str) -> str:
    """Replace the code, and end the access of all browsers. Returns the ACCESS for the one that keeps it."""
    replace_code(learner_id)
    MergedLearner.objects.filter(into=learner_id).delete()
    access = uuid4().hex
    Learner.objects.filter(pk=learner_id).update(own_access=access)
    return access


def access_by_code(learner_id: str) -> str:
    """The ACCESS for a browser that has entered the learner's code."""
    return _code_access(Learner.objects.get(pk=learner_id).code_number)


def _code_access(number: int | None) -> str:
    return f"code {number}"


ACCESS_OF = Prepared(
    lambda owner: (
        Learner.objects.filter(pk=owner)
        .values_list("pk", "code_number", "own_access")
        .union(
            MergedLearner.objects.filter(pk=owner).values_list("into", "code_number", "own_access"), all=True
        )
    )
)


def current_access(owner: str, access: str) -> tuple[str, str] | None:
    """Return the owner id and the ACCESS that a session with these has now, or None if its access has ended.
    They change when its learner is merged into another one."""
    rows = ACCESS_OF.rows(owner=owner)
    if not rows:
        return owner, access
    # A page that was open during a merge may have created the old learner again.
    learner_id, number, own_access = min(rows, key=lambda row: row[0] == owner)
    if access not in (own_access, _code_access(number)):
        return None
    if learner_id == owner:
        return owner, access
    learner = Learner.objects.get(pk=learner_id)
    return learner_id, learner.own_access if access == own_access else _code_access(learner.code_number)


def find_learner(code: str) -> Learner | None:
    """The learner without an account who has this code, also if it belonged to a learner merged into that
    one.
    """
    typed = normalize_code(code)
    try:
        start = f"{int(typed[:4].translate(DIGITS), 32):05x}"
    except ValueError:
        return None
    # All ids with this prefix; "g" sorts after the hex digits.
    id_range = {
        "pk__gte": start,
        "pk__lt": f"{start}g",
    }
    for model in (Learner, MergedLearner):
        for learner_id, number in model._default_manager.filter(**id_range).values_list("pk", "code_number"):
            if number is not None and constant_time_compare(
                normalize_code(code_of(learner_id, number)), typed
            ):
                return Learner.objects.filter(user=None).filter(pk=current_owner(learner_id)).first()
    return None


MERGED_INTO = Prepared(lambda owner: MergedLearner.objects.filter(pk=owner).values_list("into"))


def current_owner(owner: str) -> str:
    """The learner that `owner` was merged into, or `owner` itself."""
    return next((into for (into,) in MERGED_INTO.rows(owner=owner)), owner)
