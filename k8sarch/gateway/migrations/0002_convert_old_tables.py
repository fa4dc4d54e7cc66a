"""Convert a database of commit 05e1644a to the tables of the first migration. A new one needs nothing."""

from django.db import migrations

from k8sarch.database.operations import has_column, rename_columns


def convert(apps, schema_editor):
    if has_column(schema_editor, "gateway_clientkey", "expires"):
        rename_columns(schema_editor, "gateway_clientkey", {"expires": "expires_at"})


class Migration(migrations.Migration):
    dependencies = [("gateway", "0001_squashed")]

    operations = [migrations.RunPython(convert)]
