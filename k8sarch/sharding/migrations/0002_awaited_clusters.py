from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('homes', '0001_initial'),
    ]

    operations = [
        migrations.AddField(
            model_name='process',
            name='awaited',
            field=models.PositiveIntegerField(db_default=0),
        ),
    ]
