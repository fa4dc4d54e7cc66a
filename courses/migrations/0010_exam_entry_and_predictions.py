import django.db.models.deletion
import django.utils.timezone
from django.db import migrations, models
from django.db.models import OuterRef, Q, Subquery


def keep_scores(apps, schema_editor):
    """Existing work keeps the earlier rule, which also excused the prediction of a task done with the class."""
    apps.get_model('courses', 'Prediction').objects.update(is_graded=True)
    progress = apps.get_model('courses', 'LessonProgress').objects
    progress.update(is_skip_graded=True)
    passes = apps.get_model('courses', 'TaskPass').objects.filter(learner=OuterRef('learner'), lesson=OuterRef('lesson'))
    with_class = Subquery(passes.order_by('passed_at').values('with_class')[:1])
    progress.alias(with_class=with_class).filter(with_class=True).update(prediction_excused=True)


def admit_present_members(apps, schema_editor):
    """Whoever could start an exam that is already set still can."""
    ExamGuest = apps.get_model('courses', 'ExamGuest')
    has_entry = ~Q(name='', email='', student_number='')
    is_listed = Q(lms_member__is_enrolled=True) | (Q(lms_member=None) & has_entry)
    for exam in apps.get_model('courses', 'ClassExam').objects.filter(released_at=None):
        members = exam.assignment.classroom.memberships.all()
        if members.filter(has_entry | Q(lms_member__isnull=False)).exists():
            unlisted = members.filter(is_rehearsal=False).exclude(is_listed)
            ExamGuest.objects.bulk_create(ExamGuest(exam=exam, membership=member) for member in unlisted)


class Migration(migrations.Migration):

    dependencies = [
        ('courses', '0009_live_classes'),
    ]

    operations = [
        migrations.AddField(
            model_name='classexam',
            name='start_code',
            field=models.CharField(blank=True, db_default='', default='', max_length=8),
        ),
        migrations.AddField(
            model_name='lessonprogress',
            name='is_skip_graded',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='offer',
            name='exam',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='announcements', to='courses.classexam'),
        ),
        migrations.AddField(
            model_name='prediction',
            name='is_graded',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='sitting',
            name='device',
            field=models.CharField(blank=True, db_default='', default='', max_length=64),
        ),
        migrations.CreateModel(
            name='DeviceUse',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('device', models.CharField(max_length=64)),
                ('browser', models.CharField(blank=True, max_length=40)),
                ('address', models.CharField(blank=True, max_length=45)),
                ('started_at', models.DateTimeField(default=django.utils.timezone.now)),
                ('seen_at', models.DateTimeField(default=django.utils.timezone.now)),
                ('sitting', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='device_uses', to='courses.sitting')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='ExamGuest',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('exam', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.CASCADE, related_name='guests', to='courses.classexam')),
                ('membership', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='courses.membership')),
            ],
            options={
                'constraints': [models.UniqueConstraint(fields=('exam', 'membership'), name='admitted_once')],
            },
        ),
        migrations.RunPython(keep_scores, migrations.RunPython.noop),
        migrations.RunPython(admit_present_members, migrations.RunPython.noop),
    ]
