from django.db import migrations

from k8sarch.database.fields import RenamedKeysJSONField


class Migration(migrations.Migration):
    """Rename `says` to `message` in the code. Columns and stored JSON keep the old name."""

    dependencies = [("sandbox", "0014_logged_checkpoints")]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.AlterField("Moment", "outcome", RenamedKeysJSONField(null=True)),
                migrations.AlterField("BranchRecord", "bands", RenamedKeysJSONField(default=dict)),
            ]
        )
    ]
