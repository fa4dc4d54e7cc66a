"""Helpers for migrations."""

from typing import Any

from django.db.backends.base.schema import BaseDatabaseSchemaEditor
from django.db.migrations import CreateModel
from django.db.migrations.operations.base import Operation
from django.db.migrations.state import ProjectState


class CreateModels(Operation):
    """Several `CreateModel` operations in one. After each separate operation, Django builds all related model
    classes again, which takes seconds for a large app."""

    reversible = False

    def __init__(self, operations: list[CreateModel]) -> None:
        self.operations = operations

    def state_forwards(self, app_label: str, state: ProjectState) -> None:
        vars(state).pop("apps", None)  # the cached model classes
        for operation in self.operations:
            operation.state_forwards(app_label, state)

    def database_forwards(self, *arguments: Any, **options: Any) -> None:
        for operation in self.operations:
            operation.database_forwards(*arguments, **options)

    def describe(self) -> str:
        return f"Create {len(self.operations)} models"


def has_column(editor: BaseDatabaseSchemaEditor, table: str, column: str) -> bool:
    with editor.connection.cursor() as cursor:
        columns = editor.connection.introspection.get_table_description(cursor, table)
    return column in {description.name for description in columns}


def rename_columns(editor: BaseDatabaseSchemaEditor, table: str, names: dict[str, str]) -> None:
    """Rename columns in the database only. `names` maps old names to new ones."""
    quote = editor.quote_name
    for old, new in names.items():
        editor.execute(f"ALTER TABLE {quote(table)} RENAME COLUMN {quote(old)} TO {quote(new)}")


def rename_keys(value: Any, names: dict[str, str]) -> Any:
    """Return a copy of the JSON `value` in which the keys in `names` are replaced, at any depth."""
    if isinstance(value, dict):
        return {names.get(key, key): rename_keys(item, names) for key, item in value.items()}
    if isinstance(value, list):
        return [rename_keys(item, names) for item in value]
    return value


def rename_stored_keys(model: Any, field: str, names: dict[str, str]) -> None:
    """Rename keys in a JSON field of all rows."""
    for pk, value in model.objects.values_list("pk", field).iterator(chunk_size=100):
        renamed = rename_keys(value, names)
        if renamed != value:
            model.objects.filter(pk=pk).update(**{field: renamed})
