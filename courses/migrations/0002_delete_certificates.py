from django.db import migrations


class Migration(migrations.Migration):

    dependencies = [
        ('courses', '0001_squashed'),
    ]

    operations = [
        migrations.DeleteModel(name='Certificate'),
    ]
