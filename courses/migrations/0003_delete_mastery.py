from django.db import migrations


class Migration(migrations.Migration):

    dependencies = [
        ('courses', '0002_delete_certificates'),
    ]

    operations = [
        migrations.DeleteModel(name='Mastery'),
    ]
