"""Create the tables. A database that has all the replaced migrations already has them."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    replaces = [
        ('gateway', '0001_client_keys'),
        ('gateway', '0002_convert_old_tables'),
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
