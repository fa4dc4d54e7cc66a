"""What `up` checks before it joins a site. tests/system/test_failover.py starts a real server with invalid
settings."""

import pytest
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder

from k8sarch.cli.shared_site import check_services

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def addresses(settings):
    settings.PROCESS_ADDRESS = "127.0.0.1:8000"
    settings.CHANNELS_URL = "redis://:secret@127.0.0.1:1"


def test_missing_address_of_redis_is_reported(settings):
    settings.CHANNELS_URL = ""

    with pytest.raises(
        SystemExit, match="K8SARCH_CHANNELS is empty. It must be the address of Redis or Valkey"
    ):
        check_services()


def test_missing_migrations_are_reported():
    MigrationRecorder(connection).flush()

    with pytest.raises(SystemExit, match="needs migrations; type: python3 manage.py migrate"):
        check_services()


def test_unreachable_redis_is_reported_in_one_line_without_its_password():
    with pytest.raises(SystemExit) as refused:
        check_services()

    (line,) = refused.value.code.splitlines()
    assert "Redis or Valkey (K8SARCH_CHANNELS) cannot be used" in line and "secret" not in line
