"""VolumeAttachment: asks the driver of a volume to attach it to a node."""

from collections.abc import Iterator

from ...kernel.clock import Instant
from ..errors import Problem, required
from ..resource import AGE, NAME, Column, Field, Resource


def attached_cell(attachment: "VolumeAttachment", now: Instant) -> str:
    return str(attachment.is_attached).lower()


class VolumeAttachment(Resource):
    """A volume that is to be attached to a node."""

    __slots__ = ()
    api_version, kind, plural, singular, short = (
        "storage.k8s.io/v1",
        "VolumeAttachment",
        "volumeattachments",
        "volumeattachment",
        (),
    )
    namespaced = False
    subresources = ("status",)
    returns_deleted = True

    attacher = Field("spec.attacher", str, default="")
    node = Field("spec.nodeName", str, default="")
    volume = Field("spec.source.persistentVolumeName", str, default="")
    is_attached = Field("status.attached", bool, default=False)

    columns = (
        NAME,
        Column("Attacher", lambda attachment, now: attachment.attacher),
        Column("PV", lambda attachment, now: attachment.volume),
        Column("Node", lambda attachment, now: attachment.node),
        Column("Attached", attached_cell, type="boolean"),
        AGE,
    )

    def problems(self) -> Iterator[Problem]:
        spec = self.document.get("spec") or {}
        for field in ("attacher", "source", "nodeName"):
            if not spec.get(field):
                yield required(f"spec.{field}")
