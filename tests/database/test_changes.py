"""The version of a table changes when a write is committed, and reads are recorded with their tables."""

import pytest
from django.contrib.auth.models import Group, User
from django.db import connection, transaction

from k8sarch.database import changes

pytestmark = pytest.mark.django_db(transaction=True)

WRITES = (
    lambda: Group.objects.create(name="a"),
    lambda: Group.objects.update(name="b"),
    lambda: Group.objects.bulk_create([Group(name="c")], ignore_conflicts=True),
    lambda: Group.objects.all().delete(),
)


def read_groups() -> changes.Versions:
    with changes.recording_reads() as tables:
        Group.objects.count()
    return tables


def test_every_kind_of_write_changes_the_version():
    for write in WRITES:
        tables = read_groups()
        write()

        assert not changes.are_current(tables)


def test_read_during_a_transaction_is_outdated_by_its_commit():
    for write in WRITES:
        with transaction.atomic():
            write()
            tables = read_groups()

        assert not changes.are_current(tables)


def test_version_changes_after_the_key_of_an_insert_is_fetched():
    versions = []

    def before_fetching(execute, *arguments):
        result = execute(*arguments)
        versions.append(changes.version_of("auth_group"))
        return result

    connection.execute_wrappers.insert(0, before_fetching)
    try:
        Group.objects.create(name="a")
    finally:
        connection.execute_wrappers.remove(before_fetching)

    assert changes.version_of("auth_group") not in versions


def test_reads_and_other_tables_change_nothing():
    User.objects.create(username="a")
    tables = read_groups()
    read_groups()
    User.objects.update(username="b")

    assert changes.are_current(tables)


def test_joins_and_subqueries_are_recorded():
    with changes.recording_reads() as tables:
        User.objects.filter(groups__in=Group.objects.filter(name="a")).exists()

    assert set(tables) == {"auth_user", "auth_user_groups", "auth_group"}
