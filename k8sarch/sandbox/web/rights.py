"""What a user may do with a sandbox. Its owner may do everything. For others, the `SandboxPolicy`
decides.

`watch`: see what the owner sees. `travel`: also move in time, but give no commands; only in a replay or
after a lecture, where this affects nobody else. `drive`: everything.
"""

from uuid import UUID

from django.contrib.auth.models import AnonymousUser, User
from django.utils.translation import gettext as _

from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.policy import get_policy
from k8sarch.sandbox.projection.disclosure import disclosure_of
from k8sarch.sandbox.protocol.requests import Right
from k8sarch.site.devices import Device

DRIVE: Right = "drive"
TRAVEL: Right = "travel"
WATCH: Right = "watch"


def right_to(sandbox_id: UUID, owner: str | None, user: User | AnonymousUser) -> Right | None:
    """Return `drive`, `travel`, `watch`, or None. `owner` is the browser's owner ID, `user` the signed-in
    account (perhaps anonymous)."""
    record = SandboxRecord.objects.filter(id=sandbox_id).first()
    if record is None:
        return None
    if owner is not None and record.owner == owner:
        return DRIVE
    if record.kind == SandboxRecord.HELP:
        return get_policy().right_in_copy(user=user, sandbox_id=record.id)
    if get_policy().is_hidden_from(record, user):
        return None
    return WATCH if get_policy().may_watch(user=user, owner=record.owner) else None


def find_device_refusal(sandbox_id: UUID, owner: str | None, device: Device) -> str:
    """Return why `owner` cannot use their sandbox on this device, or "". It is "" for everybody else."""
    record = SandboxRecord.objects.filter(id=sandbox_id, owner=owner or "-").first()
    return get_policy().device_refusal(record, device) if record else ""


def find_report_refusal(record: SandboxRecord) -> str:
    """Return why a sandbox has no failure report, or ""."""
    is_hidden = disclosure_of(record.spec.get("hidden", ""), is_revealed=record.is_revealed).hides
    if is_hidden or record.kind == SandboxRecord.EXERCISE:
        return _("This cluster belongs to a task, and a failure report could give its answer away.")
    return get_policy().export_refusal(record)
