"""The live processes, and the shards and locks that each holds. Deleting a process releases them."""

from uuid import uuid4

from django.db import models
from django.db.models.functions import Now

CLASS, PERSON = "class/", "person/"  # the keys of shards begin with one of these


class Process(models.Model):
    """A running server. An ID is used once: a server that starts again gets a new row.

    `address`: host and port for Caddy and the other processes. `expires_at`: the end of its lease, by the
    database's clock. `sockets` counts its open WebSockets. `cpu` is the share of one core that it used
    between its last two heartbeats.
    """

    id = models.UUIDField(primary_key=True, default=uuid4, editable=False)
    name = models.CharField(max_length=253)
    address = models.CharField(max_length=260, unique=True)
    release = models.CharField(max_length=32)
    started_at = models.DateTimeField(db_default=Now())
    expires_at = models.DateTimeField()
    is_leaving = models.BooleanField(default=False)
    sockets = models.PositiveIntegerField(default=0)
    cpu = models.FloatField(default=0)

    class Meta:
        verbose_name_plural = "processes"

    def __str__(self) -> str:
        return f"{self.name} at {self.address}"


class Shard(models.Model):
    """A class or a person that is being served, such as "class/12". Its requests go to `process`."""

    key = models.CharField(primary_key=True, max_length=80)
    process = models.ForeignKey(Process, on_delete=models.CASCADE, related_name="shards")
    claimed_at = models.DateTimeField(db_default=Now())

    def __str__(self) -> str:
        return self.key


class SandboxLock(models.Model):
    """Only `process` may have this sandbox in memory. `is_wanted` asks it to close the sandbox.

    Shards decide where requests go. This lock keeps a sandbox from running twice when its owner changes
    shards, or is in two classes.
    """

    sandbox = models.UUIDField(primary_key=True)
    process = models.ForeignKey(Process, on_delete=models.CASCADE, related_name="sandbox_locks")
    is_wanted = models.BooleanField(default=False)

    def __str__(self) -> str:
        return str(self.sandbox)
