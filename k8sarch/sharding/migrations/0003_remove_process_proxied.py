from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("sharding", "0002_convert_old_tables")]

    operations = [migrations.RemoveField(model_name="process", name="proxied")]
