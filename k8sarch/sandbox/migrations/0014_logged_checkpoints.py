from django.db import migrations, models


def tune_postgresql(apps, schema_editor):
    """Checkpoints survive a crash or a failover, and are not compressed twice. Rows whose position is saved
    every few seconds have room for their next version on the same page."""
    if schema_editor.connection.vendor == 'postgresql':
        schema_editor.execute('TRUNCATE sandbox_checkpointrecord')  # this release cannot read them
        schema_editor.execute('ALTER TABLE sandbox_checkpointrecord SET LOGGED, ALTER content SET STORAGE EXTERNAL')
        schema_editor.execute('ALTER TABLE sandbox_sandboxrecord SET (fillfactor = 60)')


class Migration(migrations.Migration):

    dependencies = [
        ('sandbox', '0013_stuck_steps'),
    ]

    operations = [
        migrations.AlterField(
            model_name='sandboxrecord',
            name='used',
            field=models.DateTimeField(auto_now=True),
        ),
        migrations.RunPython(tune_postgresql, migrations.RunPython.noop),
    ]
