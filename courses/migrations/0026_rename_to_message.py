from django.db import migrations, models

from k8sarch.database.fields import RenamedKeysJSONField


class Migration(migrations.Migration):
    """Rename `says` to `message` in the code. Columns and stored JSON keep the old name."""

    dependencies = [("courses", "0025_rename_to_learner_action")]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RenameField("SessionEvent", "says", "message"),
                migrations.AlterField("SessionEvent", "message", models.CharField(max_length=200, db_column="says")),
                migrations.RenameField("Hand", "says", "message"),
                migrations.AlterField("Hand", "message", models.CharField(blank=True, max_length=200, db_column="says")),
                migrations.RenameField("Offer", "says", "message"),
                migrations.AlterField("Offer", "message", models.CharField(blank=True, max_length=500, db_column="says")),
                migrations.RenameField("FaultOutcome", "says", "message"),
                migrations.AlterField("FaultOutcome", "message", models.CharField(blank=True, max_length=200, db_column="says")),
                migrations.AlterField("TaskPass", "judged", RenamedKeysJSONField(blank=True, default=dict)),
                migrations.AlterField("Prediction", "measured", RenamedKeysJSONField(blank=True, default=dict)),
                migrations.AlterField("ChainAttempt", "cards", RenamedKeysJSONField()),
                migrations.AlterField("Certificate", "content", RenamedKeysJSONField()),
                migrations.AlterField("Mastery", "judged", RenamedKeysJSONField(blank=True, default=dict)),
            ]
        )
    ]
