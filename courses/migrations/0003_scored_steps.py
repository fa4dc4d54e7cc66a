from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("courses", "0002_convert_old_tables")]

    operations = [
        migrations.AddField(
            model_name="lessonprogress",
            name="scored_steps",
            field=models.JSONField(blank=True, null=True),
        ),
    ]
