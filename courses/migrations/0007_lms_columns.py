"""Columns in an LMS for weeks and for the final grade, groups from an LMS, and who it has made instructors."""

import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


def appoint_teams(apps, schema_editor):
    """Count everybody on a team as appointed, so that no launch raises somebody who was lowered before."""
    for course in apps.get_model('courses', 'LmsCourse').objects.all():
        course.appointed.set(course.classroom.instructors.filter(lms_identity__isnull=False))


class Migration(migrations.Migration):

    dependencies = [
        ('courses', '0006_exam_questions'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name='lineitem',
            name='checked_for',
            field=models.TextField(blank=True, db_default='', default=''),
        ),
        migrations.AddField(
            model_name='lineitem',
            name='classroom',
            field=models.OneToOneField(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='line_item', to='courses.classroom'),
        ),
        migrations.AddField(
            model_name='lineitem',
            name='label',
            field=models.TextField(blank=True, db_default='', default=''),
        ),
        migrations.AddField(
            model_name='lineitem',
            name='warning',
            field=models.TextField(blank=True, db_default='', default=''),
        ),
        migrations.AddField(
            model_name='lineitem',
            name='week',
            field=models.OneToOneField(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='line_item', to='courses.week'),
        ),
        migrations.AddField(
            model_name='lmscourse',
            name='appointed',
            field=models.ManyToManyField(blank=True, related_name='+', to=settings.AUTH_USER_MODEL),
        ),
        migrations.AddField(
            model_name='lmsmember',
            name='group',
            field=models.CharField(blank=True, db_default='', default='', max_length=60),
        ),
        migrations.AddField(
            model_name='scoredelivery',
            name='week',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='+', to='courses.week'),
        ),
        migrations.AlterField(
            model_name='lineitem',
            name='assignment',
            field=models.OneToOneField(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='line_item', to='courses.assignment'),
        ),
        migrations.AlterField(
            model_name='scoredelivery',
            name='assignment',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='+', to='courses.assignment'),
        ),
        migrations.AddConstraint(
            model_name='scoredelivery',
            constraint=models.UniqueConstraint(fields=('membership', 'week'), name='one_delivery_a_week'),
        ),
        migrations.AddConstraint(
            model_name='scoredelivery',
            constraint=models.UniqueConstraint(condition=models.Q(('assignment', None), ('week', None)), fields=('membership',), name='one_delivery_of_the_final_grade'),
        ),
        migrations.RunPython(appoint_teams, migrations.RunPython.noop),
    ]
