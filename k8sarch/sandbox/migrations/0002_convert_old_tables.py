"""Convert a database of commit 05e1644a to the tables of the first migration. A new one needs nothing."""

import zlib

import orjson
from django.db import migrations

from k8sarch.database.operations import has_column, rename_columns, rename_keys, rename_stored_keys

COLUMNS = {
    "sandbox_checkpointrecord": {"written": "written_at"},
    "sandbox_moment": {"created": "created_at"},
    "sandbox_sandboxrecord": {"created": "created_at", "used": "used_at"},
    "sandbox_scheduledfaultrecord": {"made": "created_at"},
    "sandbox_stuckstep": {"seen": "seen_at"},
    "sandbox_tapeline": {"place": "index"},
}
KEYS = {"says": "message"}
# The first moments were saved without these.
MOMENT_DEFAULTS = {"scene": ["cluster", ""], "scenes": {}, "picture": ""}


def convert(apps, schema_editor):
    if not has_column(schema_editor, "sandbox_tapeline", "place"):
        return
    for table, names in COLUMNS.items():
        rename_columns(schema_editor, table, names)
    rename_stored_keys(apps.get_model("sandbox", "BranchRecord"), "bands", KEYS)
    rename_stored_keys(apps.get_model("sandbox", "Moment"), "outcome", KEYS)
    convert_moments(apps.get_model("sandbox", "Moment").objects)


def convert_moments(moments):
    for moment in moments.only("shown", "size").iterator(chunk_size=20):
        shown = orjson.loads(zlib.decompress(moment.shown))
        tables = shown["projection"]["tables"]
        if "price" in tables:
            tables["metrics"] = tables.pop("price")
            shown = rename_keys(shown, KEYS)
        elif shown.keys() >= MOMENT_DEFAULTS.keys():
            continue
        content = zlib.compress(orjson.dumps(MOMENT_DEFAULTS | shown))
        size = moment.size - len(moment.shown) + len(content)
        moments.filter(pk=moment.pk).update(shown=content, size=size)


class Migration(migrations.Migration):
    dependencies = [("sandbox", "0001_squashed")]

    operations = [migrations.RunPython(convert)]
