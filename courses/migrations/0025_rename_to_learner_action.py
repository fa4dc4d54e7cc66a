import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    """Rename a model and a field. Their table and column keep their names."""

    dependencies = [("courses", "0024_judged_incidents")]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RenameModel("Deed", "LearnerAction"),
                migrations.AlterModelTable("LearnerAction", "courses_deed"),
                migrations.AlterField(
                    "LearnerAction",
                    "learner",
                    models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name="actions", to="courses.learner"),
                ),
                migrations.RenameField("Classroom", "door_shown", "joining_shown"),
                migrations.AlterField(
                    "Classroom", "joining_shown", models.DateTimeField(blank=True, db_column="door_shown", null=True)
                ),
            ]
        )
    ]
