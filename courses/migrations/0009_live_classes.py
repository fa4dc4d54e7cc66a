import django.db.models.deletion
import django.db.models.functions.datetime
import django.utils.timezone
from django.db import migrations, models

CONVERSIONS = [
    "UPDATE courses_faultoutcome SET at = (SELECT at FROM courses_classfault WHERE id = fault_id)",
    "UPDATE courses_faultoutcome SET state = 'refused' WHERE state = 'waiting'",
    "UPDATE courses_offer SET kind = 'message' WHERE kind IN ('hint', 'pointer', 'scenario')",
    # A class with a lesson is now live.
    "UPDATE courses_classroom SET lesson = '', held_before = NULL"
    " WHERE id NOT IN (SELECT classroom_id FROM courses_classsession WHERE ended_at IS NULL)",
]


class Migration(migrations.Migration):

    dependencies = [
        ('courses', '0008_overview'),
    ]

    operations = [
        migrations.RemoveField(
            model_name='sessionframe',
            name='session',
        ),
        migrations.RemoveField(
            model_name='classfault',
            name='event',
        ),
        migrations.RemoveField(
            model_name='classfault',
            name='shown_at',
        ),
        migrations.RemoveField(
            model_name='classfault',
            name='shows_curves',
        ),
        migrations.RemoveField(
            model_name='classroom',
            name='is_paused',
        ),
        migrations.RemoveField(
            model_name='classroom',
            name='joining_shown_at',
        ),
        migrations.RemoveField(
            model_name='classroom',
            name='pace',
        ),
        migrations.RemoveField(
            model_name='classroom',
            name='plan',
        ),
        migrations.RemoveField(
            model_name='classroom',
            name='plan_step',
        ),
        migrations.RemoveField(
            model_name='faultoutcome',
            name='arrived',
        ),
        migrations.RemoveField(
            model_name='faultoutcome',
            name='events',
        ),
        migrations.AddField(
            model_name='classroom',
            name='live_group',
            field=models.CharField(blank=True, db_default='', default='', max_length=60),
        ),
        migrations.AddField(
            model_name='classroom',
            name='projector',
            field=models.CharField(choices=[('join', 'how to join'), ('votes', 'the predictions'), ('results', 'predictions and results'), ('curves', 'the recovery curves')], db_default='join', default='join', max_length=8),
        ),
        migrations.AddField(
            model_name='classsession',
            name='seen_at',
            field=models.DateTimeField(db_default=django.db.models.functions.datetime.Now(), default=django.utils.timezone.now),
        ),
        migrations.AddField(
            model_name='faultoutcome',
            name='at',
            field=models.BigIntegerField(db_default=0, default=0),
        ),
        migrations.RunSQL(CONVERSIONS),
        migrations.RemoveField(
            model_name='classfault',
            name='at',
        ),
        migrations.AlterField(
            model_name='hand',
            name='at',
            field=models.BigIntegerField(default=0),
        ),
        migrations.AlterField(
            model_name='hand',
            name='attempt',
            field=models.PositiveIntegerField(default=0),
        ),
        migrations.AlterField(
            model_name='hand',
            name='branch',
            field=models.CharField(blank=True, max_length=1),
        ),
        migrations.AlterField(
            model_name='hand',
            name='sandbox',
            field=models.UUIDField(blank=True, null=True),
        ),
        migrations.AlterField(
            model_name='offer',
            name='kind',
            field=models.CharField(choices=[('message', 'message'), ('question', 'question'), ('fork', 'fork')], max_length=10),
        ),
        migrations.CreateModel(
            name='Lecture',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('lesson', models.CharField(max_length=8)),
                ('sandbox', models.UUIDField(blank=True, null=True)),
                ('view', models.JSONField(blank=True, default=dict)),
                ('slide_html', models.TextField(blank=True)),
                ('slide_number', models.PositiveIntegerField(default=0)),
                ('revealed', models.JSONField(blank=True, default=list)),
                ('has_acted', models.BooleanField(default=False)),
                ('measured', models.JSONField(blank=True, default=dict)),
                ('is_passed', models.BooleanField(default=False)),
                ('cards', models.JSONField(blank=True, null=True)),
                ('end', models.JSONField(blank=True, null=True)),
                ('started_at', models.DateTimeField(auto_now_add=True)),
                ('ended_at', models.DateTimeField(blank=True, null=True)),
                ('classroom', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='lectures', to='courses.classroom')),
                ('session', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='lectures', to='courses.classsession')),
            ],
        ),
        migrations.CreateModel(
            name='Attendance',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('is_credit_due', models.BooleanField(default=False)),
                ('membership', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='attendances', to='courses.membership')),
                ('lecture', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='attendances', to='courses.lecture')),
            ],
        ),
        migrations.DeleteModel(
            name='Board',
        ),
        migrations.DeleteModel(
            name='SessionFrame',
        ),
        migrations.AddConstraint(
            model_name='lecture',
            constraint=models.UniqueConstraint(condition=models.Q(('ended_at__isnull', True)), fields=('classroom',), name='one_running_lecture_a_class'),
        ),
        migrations.AddIndex(
            model_name='attendance',
            index=models.Index(condition=models.Q(('is_credit_due', True)), fields=['id'], name='credit_is_due'),
        ),
        migrations.AddConstraint(
            model_name='attendance',
            constraint=models.UniqueConstraint(fields=('lecture', 'membership'), name='attended_once'),
        ),
    ]
