"""Create the tables. A database that has all the replaced migrations already has them."""

import uuid

import django.db.models.deletion
from django.db import migrations, models


def tune_postgresql(apps, schema_editor):
    """Checkpoints are not compressed twice. Rows whose position is saved every few seconds have room for their
    next version on the same page."""
    if schema_editor.connection.vendor == 'postgresql':
        schema_editor.execute('ALTER TABLE sandbox_checkpointrecord ALTER content SET STORAGE EXTERNAL')
        schema_editor.execute('ALTER TABLE sandbox_sandboxrecord SET (fillfactor = 60)')


class Migration(migrations.Migration):

    replaces = [
        ('sandbox', '0001_initial'),
        ('sandbox', '0002_moment'),
        ('sandbox', '0003_lanes'),
        ('sandbox', '0004_kinds'),
        ('sandbox', '0005_held_clocks'),
        ('sandbox', '0006_appointments'),
        ('sandbox', '0007_undone'),
        ('sandbox', '0008_sent_lanes'),
        ('sandbox', '0009_moment_size'),
        ('sandbox', '0010_branches_and_attempts'),
        ('sandbox', '0011_events_after_a_fault'),
        ('sandbox', '0012_checkpoints'),
        ('sandbox', '0013_stuck_steps'),
        ('sandbox', '0014_logged_checkpoints'),
        ('sandbox', '0015_rename_to_message'),
        ('sandbox', '0016_revealed_and_digests'),
        ('sandbox', '0017_read_only'),
        ('sandbox', '0018_exercises'),
        ('sandbox', '0019_recordings_of_moments'),
        ('sandbox', '0002_convert_old_tables'),
        ('sandbox', '0003_live_classes'),
        ('sandbox', '0004_run_copies'),
    ]

    initial = True

    operations = [
        migrations.CreateModel(
            name='SandboxRecord',
            fields=[
                ('id', models.UUIDField(default=uuid.uuid4, editable=False, primary_key=True, serialize=False)),
                ('owner', models.CharField(db_index=True, max_length=64)),
                ('kind', models.CharField(choices=[('home', 'home'), ('lesson', 'lesson'), ('own', 'own'), ('again', 'again'), ('help', 'help'), ('exercise', 'exercise'), ('run', 'run')], max_length=8)),
                ('lesson', models.CharField(blank=True, max_length=80)),
                ('name', models.CharField(max_length=80)),
                ('spec', models.JSONField()),
                ('release', models.CharField(max_length=32)),
                ('position', models.BigIntegerField(default=0)),
                ('speed', models.FloatField(default=1)),
                ('paused', models.BooleanField(default=False)),
                ('attempt', models.PositiveIntegerField(default=1)),
                ('branch', models.CharField(default='A', max_length=1)),
                ('undone', models.TextField(blank=True, default='')),
                ('differs', models.JSONField(null=True)),
                ('is_revealed', models.BooleanField(db_default=False, default=False)),
                ('created_at', models.DateTimeField(auto_now_add=True)),
                ('used_at', models.DateTimeField(auto_now=True)),
            ],
            options={
                'constraints': [models.UniqueConstraint(condition=models.Q(('kind__in', ('own', 'help', 'run')), _negated=True), fields=('owner', 'kind', 'lesson'), name='one_home_and_one_a_lesson')],
            },
        ),
        migrations.CreateModel(
            name='BranchRecord',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('sandbox', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='branches', to='sandbox.sandboxrecord')),
                ('attempt', models.PositiveIntegerField()),
                ('letter', models.CharField(max_length=1)),
                ('parent', models.ForeignKey(null=True, on_delete=django.db.models.deletion.CASCADE, related_name='forks', to='sandbox.branchrecord')),
                ('forked_at', models.BigIntegerField(default=0)),
                ('shared', models.PositiveIntegerField(default=0)),
                ('end', models.BigIntegerField(default=0)),
                ('digest', models.CharField(blank=True, max_length=32)),
                ('digests', models.BinaryField(db_default=b'', default=b'')),
                ('bands', models.JSONField(default=dict)),
                ('dropped', models.BooleanField(default=False)),
                ('is_sent', models.BooleanField(default=False)),
            ],
            options={
                'ordering': ['id'],
                'constraints': [models.UniqueConstraint(condition=models.Q(('dropped', False)), fields=('sandbox', 'attempt', 'letter'), name='one_branch_a_letter')],
            },
        ),
        migrations.CreateModel(
            name='TapeLine',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('branch', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='lines', to='sandbox.branchrecord')),
                ('index', models.PositiveIntegerField()),
                ('at', models.BigIntegerField()),
                ('line', models.TextField()),
            ],
            options={
                'ordering': ['index'],
                'constraints': [models.UniqueConstraint(fields=('branch', 'index'), name='one_line_a_place_of_a_branch')],
            },
        ),
        migrations.CreateModel(
            name='CheckpointRecord',
            fields=[
                ('sandbox', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, primary_key=True, related_name='+', serialize=False, to='sandbox.sandboxrecord')),
                ('content', models.BinaryField()),
                ('size', models.PositiveIntegerField()),
                ('written_at', models.DateTimeField(auto_now=True)),
            ],
        ),
        migrations.CreateModel(
            name='StuckStep',
            fields=[
                ('sandbox', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, primary_key=True, related_name='+', serialize=False, to='sandbox.sandboxrecord')),
                ('branch', models.CharField(max_length=1)),
                ('commands', models.PositiveIntegerField()),
                ('at', models.BigIntegerField()),
                ('seen_at', models.DateTimeField()),
            ],
        ),
        migrations.CreateModel(
            name='Moment',
            fields=[
                ('id', models.UUIDField(default=uuid.uuid4, editable=False, primary_key=True, serialize=False)),
                ('owner', models.CharField(db_index=True, max_length=64)),
                ('sandbox', models.UUIDField()),
                ('name', models.CharField(max_length=80)),
                ('branch', models.CharField(default='A', max_length=1)),
                ('spec', models.JSONField()),
                ('lines', models.JSONField()),
                ('at', models.BigIntegerField()),
                ('release', models.CharField(max_length=32)),
                ('digest', models.CharField(max_length=32)),
                ('changes', models.PositiveIntegerField()),
                ('shown', models.BinaryField()),
                ('prints', models.BinaryField()),
                ('recording', models.BinaryField(db_default=b'', default=b'')),
                ('size', models.PositiveIntegerField(default=0)),
                ('played_under', models.CharField(blank=True, max_length=32)),
                ('outcome', models.JSONField(null=True)),
                ('created_at', models.DateTimeField(auto_now_add=True, db_index=True)),
            ],
        ),
        migrations.RunPython(tune_postgresql, migrations.RunPython.noop),
    ]
