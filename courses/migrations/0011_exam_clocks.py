import datetime

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('courses', '0010_exam_entry_and_predictions'),
    ]

    operations = [
        migrations.AddField(
            model_name='sitting',
            name='clock_checked_at',
            field=models.DateTimeField(blank=True, db_index=True, null=True),
        ),
        migrations.AddField(
            model_name='sitting',
            name='time_added',
            field=models.DurationField(db_default=datetime.timedelta(0), default=datetime.timedelta),
        ),
    ]
