from django.db import migrations


class Migration(migrations.Migration):

    dependencies = [
        ('sandbox', '0002_convert_old_tables'),
    ]

    operations = [
        migrations.RemoveField(
            model_name='sandboxrecord',
            name='halted',
        ),
        migrations.RemoveField(
            model_name='sandboxrecord',
            name='held',
        ),
        migrations.RemoveField(
            model_name='sandboxrecord',
            name='read_only',
        ),
        migrations.DeleteModel(
            name='ScheduledFaultRecord',
        ),
    ]
