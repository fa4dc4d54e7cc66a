"""Deletes old certificate requests, once an hour: those that were issued, were denied or have failed after an
hour, the others after a day, and any whose certificate has expired.

Source: pkg/controller/certificates/cleaner/cleaner.go.
"""

from collections.abc import Iterator

from ..api.resources.certificatesigningrequest import APPROVED, DENIED, FAILED, CertificateSigningRequest
from ..api.times import instant_of
from ..api.x509 import expiry_of
from ..kernel.clock import Instant, days, minutes
from .certificate_signer import REQUESTS
from .controller import Cache, Controller, Watch, own_key
from .plan import Delete, Requeue, Step, Why

PERIOD = FINISHED_LIFE = minutes(60)
PENDING_LIFE = days(1)


class CertificateCleaner(Controller):
    """The keys are CertificateSigningRequests."""

    name = "certificatesigningrequest-cleaner"
    watches = (Watch(REQUESTS, own_key),)

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        document = cache.find(REQUESTS, key)
        deadline = None if document is None else deadline_of(CertificateSigningRequest(document))
        if document is None or deadline is None:
            return
        due = deadline + (cache.since - deadline) % PERIOD  # the first hourly check after it
        if due > cache.now:
            yield Requeue(due - cache.now, keeps_causes=True)
        else:
            yield Why(f"Certificate request {key} is old, so it is deleted")
            yield Delete(REQUESTS, document)


def deadline_of(view: CertificateSigningRequest) -> Instant | None:
    """From when a request may be deleted."""
    lives = {
        APPROVED: FINISHED_LIFE if view.certificate else PENDING_LIFE,
        DENIED: FINISHED_LIFE,
        FAILED: FINISHED_LIFE,
    }
    deadlines = [
        (instant_of(each["lastUpdateTime"]) or 0) + lives[each["type"]]
        for each in view.conditions
        if each["type"] in lives
    ]
    if view.certificate:
        deadlines.append(expiry_of(view.certificate))
    return min(deadlines, default=None) if view.conditions else view.created + PENDING_LIFE
