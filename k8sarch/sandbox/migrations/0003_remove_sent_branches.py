from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("sandbox", "0002_remove_kind_again")]

    operations = [migrations.RemoveField(model_name="branchrecord", name="is_sent")]
