import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    """Rename a model and a field. Their table and column keep their names."""

    dependencies = [("homes", "0002_awaited_clusters")]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RenameModel("Home", "Shard"),
                migrations.AlterModelTable("Shard", "homes_home"),
                migrations.AlterField(
                    "Shard",
                    "process",
                    models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name="shards", to="homes.process"),
                ),
                migrations.RenameField("Process", "piped", "proxied"),
                migrations.AlterField("Process", "proxied", models.PositiveIntegerField(db_column="piped", default=0)),
            ]
        )
    ]
