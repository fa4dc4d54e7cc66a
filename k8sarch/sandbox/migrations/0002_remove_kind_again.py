from django.db import migrations, models


def convert_repeated_lessons(apps, schema_editor):
    """Make ordinary sandboxes of those in which a lesson was repeated with another seed."""
    records = apps.get_model('sandbox', 'SandboxRecord').objects.using(schema_editor.connection.alias)
    records.filter(kind='again').update(kind='own', lesson='')


class Migration(migrations.Migration):

    dependencies = [
        ('sandbox', '0001_squashed'),
    ]

    operations = [
        migrations.AlterField(
            model_name='sandboxrecord',
            name='kind',
            field=models.CharField(choices=[('home', 'home'), ('lesson', 'lesson'), ('own', 'own'), ('help', 'help'), ('exercise', 'exercise'), ('run', 'run')], max_length=8),
        ),
        migrations.RunPython(convert_repeated_lessons, migrations.RunPython.noop),
    ]
