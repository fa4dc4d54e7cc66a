"""Adds the questions of exams, and partial credit. Existing exams keep marking all or nothing."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("courses", "0005_final_grades"),
    ]

    operations = [
        migrations.AddField(
            model_name="classexam",
            name="has_partial_credit",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name="classexam",
            name="questions",
            field=models.PositiveSmallIntegerField(db_default=0, default=0),
        ),
        migrations.AddField(
            model_name="classexam",
            name="task_weight",
            field=models.PositiveSmallIntegerField(db_default=5, default=5),
        ),
        migrations.CreateModel(
            name="ExamQuestion",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                ("lesson", models.CharField(blank=True, max_length=8)),
                ("name", models.CharField(max_length=80)),
                ("kind", models.CharField(max_length=8)),
                ("ask", models.TextField()),
                ("because", models.TextField(blank=True)),
                ("content", models.JSONField(blank=True, default=dict)),
                ("picture", models.TextField(blank=True)),
                (
                    "exam",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="question_pool",
                        to="courses.classexam",
                    ),
                ),
            ],
            options={
                "ordering": ["pk"],
            },
        ),
        migrations.CreateModel(
            name="ExamAnswer",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                ("number", models.PositiveSmallIntegerField()),
                ("order", models.JSONField(blank=True, default=list)),
                ("value", models.JSONField(blank=True, null=True)),
                ("answered_at", models.DateTimeField(blank=True, null=True)),
                ("credit", models.FloatField(blank=True, null=True)),
                (
                    "sitting",
                    models.ForeignKey(
                        db_index=False,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="answers",
                        to="courses.sitting",
                    ),
                ),
                (
                    "question",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="answers",
                        to="courses.examquestion",
                    ),
                ),
            ],
        ),
        migrations.AddConstraint(
            model_name="examquestion",
            constraint=models.UniqueConstraint(fields=("exam", "lesson", "name"), name="pooled_once"),
        ),
        migrations.AddConstraint(
            model_name="examanswer",
            constraint=models.UniqueConstraint(fields=("sitting", "number"), name="numbered_once_a_sitting"),
        ),
    ]
