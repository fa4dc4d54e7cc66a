from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("sandbox", "0001_squashed")]

    operations = [migrations.RemoveField(model_name="branchrecord", name="is_sent")]
