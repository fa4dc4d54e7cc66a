"""Convert a database of commit 05e1644a to the tables of the first migration. A new one needs nothing."""

from django.db import migrations


def convert(apps, schema_editor):
    """Replace the tables of the label `homes`. They hold only the leases of servers that have stopped."""
    if "homes_process" not in schema_editor.connection.introspection.table_names():
        return
    for table in ("homes_home", "homes_sandboxlock", "homes_process"):
        schema_editor.execute(f"DROP TABLE {table}")
    for name in ("Process", "Shard", "SandboxLock"):
        schema_editor.create_model(apps.get_model("sharding", name))
    # Permissions refer to these rows.
    apps.get_model("contenttypes", "ContentType").objects.filter(app_label="homes").update(
        app_label="sharding"
    )


class Migration(migrations.Migration):
    dependencies = [("contenttypes", "0002_remove_content_type_name"), ("sharding", "0001_squashed")]

    operations = [migrations.RunPython(convert)]
