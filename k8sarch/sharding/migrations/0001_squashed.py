"""Create the tables. A database that has all the replaced migrations already has them."""

import uuid

import django.db.models.deletion
import django.db.models.functions.datetime
from django.db import migrations, models


class Migration(migrations.Migration):

    replaces = [
        ('homes', '0001_initial'),
        ('homes', '0002_awaited_clusters'),
        ('homes', '0003_rename_to_shard'),
        ('homes', '0004_forget_awaited'),
        ('sharding', '0002_convert_old_tables'),
        ('sharding', '0003_remove_process_proxied'),
    ]

    initial = True

    operations = [
        migrations.CreateModel(
            name='Process',
            fields=[
                ('id', models.UUIDField(default=uuid.uuid4, editable=False, primary_key=True, serialize=False)),
                ('name', models.CharField(max_length=253)),
                ('address', models.CharField(max_length=260, unique=True)),
                ('release', models.CharField(max_length=32)),
                ('started_at', models.DateTimeField(db_default=django.db.models.functions.datetime.Now())),
                ('expires_at', models.DateTimeField()),
                ('is_leaving', models.BooleanField(default=False)),
                ('sockets', models.PositiveIntegerField(default=0)),
                ('cpu', models.FloatField(default=0)),
            ],
            options={
                'verbose_name_plural': 'processes',
            },
        ),
        migrations.CreateModel(
            name='Shard',
            fields=[
                ('key', models.CharField(max_length=80, primary_key=True, serialize=False)),
                ('process', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='shards', to='sharding.process')),
                ('claimed_at', models.DateTimeField(db_default=django.db.models.functions.datetime.Now())),
            ],
        ),
        migrations.CreateModel(
            name='SandboxLock',
            fields=[
                ('sandbox', models.UUIDField(primary_key=True, serialize=False)),
                ('process', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='sandbox_locks', to='sharding.process')),
                ('is_wanted', models.BooleanField(default=False)),
            ],
        ),
    ]
