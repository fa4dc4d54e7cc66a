"""The demo class, and what the Overview needs to count the answers of a large class."""

from collections import defaultdict
from itertools import groupby

from django.db import migrations, models

BATCH = 500


def mark_held_misconceptions(apps, schema_editor):
    """Apply the rule of `learning/tries.py` to the stored tries. A migration cannot read the lessons, so a
    question counts as offering the misconceptions that anybody has shown in it."""
    tries = apps.get_model("courses", "Try").objects.using(schema_editor.connection.alias)
    offered = defaultdict(set)
    shown = tries.exclude(misconception="").values_list("subject", "question", "misconception")
    for subject, question, tag in shown.distinct():
        offered[subject, question].add(tag)
    columns = ("pk", "learner", "subject", "question", "is_right", "is_review", "misconception")
    rows = tries.order_by("learner", "created_at", "pk").values_list(*columns, named=True)
    held_ids = []
    for _owner, own_rows in groupby(rows.iterator(), key=lambda row: row.learner):
        answered, held = set(), defaultdict(list)
        for row in own_rows:
            key = row.subject, row.question
            if not row.is_review:
                if key in answered:
                    continue
                answered.add(key)
            if row.is_right:
                for tag in offered[key]:
                    held.pop(tag, None)
            elif row.misconception:
                held[row.misconception].append(row.pk)
        held_ids += [pk for ids in held.values() for pk in ids]
    for start in range(0, len(held_ids), BATCH):
        tries.filter(pk__in=held_ids[start : start + BATCH]).update(is_held=True)


class Migration(migrations.Migration):

    dependencies = [
        ('courses', '0007_lms_columns'),
    ]

    operations = [
        migrations.AddField(
            model_name='classroom',
            name='demo',
            field=models.CharField(blank=True, choices=[('pending', 'Pending'), ('filled', 'Filled')], db_default='', default='', max_length=8),
        ),
        migrations.AddField(
            model_name='try',
            name='is_held',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddIndex(
            model_name='prediction',
            index=models.Index(fields=['learner', 'lesson', 'is_right'], name='right_predictions'),
        ),
        migrations.AddIndex(
            model_name='quizanswer',
            index=models.Index(fields=['learner', 'lesson', 'is_right', 'tries'], name='first_tries'),
        ),
        migrations.AddIndex(
            model_name='try',
            index=models.Index(condition=models.Q(('is_held', True)), fields=['learner', 'misconception', 'subject', 'question', 'is_held'], name='held_misconceptions'),
        ),
        migrations.RunPython(mark_held_misconceptions, migrations.RunPython.noop),
    ]
