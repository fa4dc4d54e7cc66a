"""The keys with which programs outside the site, such as kubectl, use a sandbox."""

from django.db import models


class ClientKey(models.Model):
    """A key for one sandbox. Only its hash is stored."""

    sandbox = models.ForeignKey("sandbox.SandboxRecord", on_delete=models.CASCADE, related_name="client_keys")
    digest = models.CharField(max_length=64, unique=True)
    expires_at = models.DateTimeField(db_index=True)

    def __str__(self) -> str:
        return f"key of {self.sandbox_id} until {self.expires_at:%Y-%m-%d %H:%M}"
