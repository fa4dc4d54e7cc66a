"""Create the tables. A database of commit 05e1644a skips this migration, and the next one converts it."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    replaces = [
        ('gateway', '0001_client_keys'),
    ]

    initial = True

    dependencies = [
        ('sandbox', '0001_squashed'),
    ]

    operations = [
        migrations.CreateModel(
            name='ClientKey',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('sandbox', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='client_keys', to='sandbox.sandboxrecord')),
                ('digest', models.CharField(max_length=64, unique=True)),
                ('expires_at', models.DateTimeField(db_index=True)),
            ],
        ),
    ]
