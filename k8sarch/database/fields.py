"""A JSON field whose stored form stays readable for releases before 1.0."""

from typing import Any

from django.db import models

STORED_KEYS = {"message": "says"}  # name in the code: name in the database
LOADED_KEYS = {stored: name for name, stored in STORED_KEYS.items()}


def rename_keys(value: Any, names: dict[str, str]) -> Any:
    """Return a copy of the JSON `value` in which the keys in `names` are replaced, at any depth."""
    if isinstance(value, dict):
        return {names.get(key, key): rename_keys(each, names) for key, each in value.items()}
    if isinstance(value, list | tuple):
        return [rename_keys(each, names) for each in value]
    return value


class RenamedKeysJSONField(models.JSONField):
    """Stores the keys in STORED_KEYS under their old names, as `db_column` does for a field.

    During an upgrade, the previous release reads and writes the same rows.
    """

    def get_prep_value(self, value: Any) -> Any:
        return super().get_prep_value(rename_keys(value, STORED_KEYS))

    def from_db_value(self, value: Any, expression: Any, connection: Any) -> Any:
        return rename_keys(super().from_db_value(value, expression, connection), LOADED_KEYS)
