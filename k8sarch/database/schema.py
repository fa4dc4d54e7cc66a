"""Compare the migrations of a database with those of this release.

The first migration of each app replaces all those up to OLDEST_COMMIT. A database that has only some of them
cannot be upgraded by this release.
"""

import sys

from django.db import connection
from django.db.migrations.executor import MigrationExecutor
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder

OLDEST_COMMIT = "70db0fbd"

Migrations = set[tuple[str, str]]  # each is (app, name)


def refuse_later_database() -> None:
    """Exit if a later release has migrated the database. This one would write data that do not fit."""
    later = find_unknown_migrations(load_applied_migrations())
    if later:
        sys.exit(
            f"The database is from a later release: it has {' '.join(min(later))}. Nothing was changed. Use "
            "that release again, or `restore` the backup that was made before the upgrade."
        )


def has_pending_migrations() -> bool:
    """Whether the database lacks migrations of this release. Exits if it is too old."""
    refuse_older_database(load_applied_migrations())
    executor = MigrationExecutor(connection)
    return bool(executor.migration_plan(executor.loader.graph.leaf_nodes()))


def refuse_older_database(applied: Migrations) -> None:
    """Exit if a database with these migrations is older than OLDEST_COMMIT."""
    if is_too_old(applied):
        sys.exit(
            f"The database is too old for this release. Nothing was changed. Upgrade it with commit "
            f"{OLDEST_COMMIT} first: check out that commit and run `migrate`. Then return to this release."
        )


def is_too_old(applied: Migrations) -> bool:
    """Whether a database with these migrations has our tables, but lacks a migration of OLDEST_COMMIT."""
    return not is_new(applied) and not find_replaced_migrations() <= applied


def is_new(applied: Migrations) -> bool:
    """Whether a database with these migrations has none of our tables yet."""
    return applied.isdisjoint(find_replaced_migrations())


def is_current(applied: Migrations) -> bool:
    """Whether a database with these migrations has exactly the tables of this release."""
    loader = MigrationLoader(None)
    squashed = set(loader.replacements)  # Django records these only at the end of `migrate`
    return applied - squashed == (set(loader.graph.nodes) - squashed) | find_replaced_migrations()


def load_applied_migrations() -> Migrations:
    return set(MigrationRecorder(connection).applied_migrations())


def find_replaced_migrations() -> Migrations:
    """Return the migrations of OLDEST_COMMIT, whose files no longer exist."""
    loader = MigrationLoader(None)
    replaced = {old for migration in loader.replacements.values() for old in migration.replaces}
    return replaced - loader.disk_migrations.keys()


def find_unknown_migrations(applied: Migrations) -> Migrations:
    """Return those of the applied migrations of installed apps that this release does not know."""
    loader = MigrationLoader(None)
    unknown = applied - loader.disk_migrations.keys() - find_replaced_migrations()
    return {(app, name) for app, name in unknown if app in loader.migrated_apps}
