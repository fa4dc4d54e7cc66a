from django.db import migrations


class Migration(migrations.Migration):
    """Remove a field but keep its column, which the previous release uses. The next release can drop it."""

    dependencies = [("homes", "0003_rename_to_shard")]

    operations = [
        migrations.SeparateDatabaseAndState(state_operations=[migrations.RemoveField("Process", "awaited")])
    ]
