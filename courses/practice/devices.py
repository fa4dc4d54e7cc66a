"""Keeps the sitting of a class's exam on one device, and records where it was written.

A device is a browser with a random cookie, so its tabs share it, and a copy of the session is another device.
Only that cookie decides. A new address or browser under the same cookie is recorded but not refused: it may
be a copy of all cookies, but also a laptop that has changed its network.
"""

import re
from datetime import timedelta
from hashlib import sha256
from typing import Any

from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from courses.limits import DEVICE_USES_MAX
from courses.models import DeviceUse, Sitting
from k8sarch.database.prepared import Prepared
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.site.devices import Device

# How often the time of a device's last request is saved.
DEVICE_SEEN_SECONDS = 60

ELSEWHERE = _("This exam is open on another device, so you cannot work on it here.")
# The names for parts of a User-Agent header. The first match counts: Edge also says that it is Chrome.
BROWSERS = {"Edg": "Edge", "OPR": "Opera", "Firefox": "Firefox", "Chrome": "Chrome", "Version": "Safari"}
BROWSER = re.compile(r"(Edg|OPR|Firefox|Chrome|Version)/([0-9]{1,4})")
SYSTEMS = {"CrOS": "ChromeOS", "Macintosh": "macOS"}
SYSTEM = re.compile(r"Windows|Android|iPhone|iPad|CrOS|Macintosh|Linux(?!; Android)")

WITHHELD_SITTING = Prepared(
    lambda attempt_id: Sitting.objects.filter(
        attempts=attempt_id, class_exam__isnull=False, class_exam__released_at=None
    )
)
USES = Prepared(lambda sitting_id: DeviceUse.objects.filter(sitting=sitting_id))


def compute_digest(device: Device) -> str:
    """The stored form of a device. A learner's export has it, so it must not give the cookie away."""
    return sha256(device.cookie.encode()).hexdigest()


def describe_browser(user_agent: str) -> str:
    """Return a name such as "Firefox 140, Linux". Parts that are not recognised are left out."""
    versions = dict(BROWSER.findall(user_agent[:300]))
    browsers = [f"{name} {versions[token]}" for token, name in BROWSERS.items() if token in versions]
    systems = [SYSTEMS.get(token, token) for token in SYSTEM.findall(user_agent[:300])]
    return ", ".join(browsers[:1] + systems[:1])


def _describe_use(device: Device) -> dict[str, str]:
    browser = describe_browser(device.user_agent)
    return {"device": compute_digest(device), "browser": browser, "address": device.address[:45]}


def is_current(sitting: Sitting, device: Device) -> bool:
    return sitting.device in ("", compute_digest(device))


def assign(sitting: Sitting, device: Device) -> None:
    """Make this the only device of the sitting. Call it in a transaction."""
    sitting.device = compute_digest(device)
    sitting.save(update_fields=["device"])
    sitting.device_uses.create(**_describe_use(device))


def admit(sitting: Sitting, device: Device) -> bool:
    """Return whether a request of this device may use the sitting, and record it if the sitting runs."""
    if not is_current(sitting, device):
        return False
    if sitting.device and not sitting.is_over:
        _record_use(sitting, _describe_use(device))
    return True


def _record_use(sitting: Sitting, fields: dict[str, Any]) -> None:
    uses, now = USES.objects(sitting_id=sitting.pk), timezone.now()
    matches = [use for use in uses if fields.items() <= vars(use).items()]
    if matches:
        if now - matches[-1].seen_at >= timedelta(seconds=DEVICE_SEEN_SECONDS):
            DeviceUse.objects.filter(pk=matches[-1].pk).update(seen_at=now)
    elif len(uses) < DEVICE_USES_MAX:
        with transaction.atomic():  # a page and its socket may arrive at once
            if Sitting.objects.select_for_update().filter(pk=sitting.pk, device=sitting.device).exists():
                sitting.device_uses.get_or_create(**fields)


def find_sandbox_refusal(record: SandboxRecord, device: Device) -> str:
    """Why the owner cannot use a sandbox on this device, or "". The rule lasts until the results are
    released, because a sitting can be reopened until then."""
    if record.kind != record.EXERCISE:
        return ""
    sitting = WITHHELD_SITTING.first(attempt_id=int(record.lesson.partition("/")[0]))
    return "" if sitting is None or admit(sitting, device) else str(ELSEWHERE)
