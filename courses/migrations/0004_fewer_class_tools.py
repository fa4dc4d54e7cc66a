import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


def delete_copies(apps, schema_editor):
    """Delete the instructors' copies of learners' clusters. The replays of exams, with attempt 0, stay."""
    Help = apps.get_model("courses", "Help")
    SandboxRecord = apps.get_model("sandbox", "SandboxRecord")
    copies = Help.objects.filter(~models.Q(attempt=0) | models.Q(sandbox=None))
    SandboxRecord.objects.filter(kind="help", id__in=copies.values("sandbox")).delete()
    copies.delete()


def convert_offers(apps, schema_editor):
    """Turn forks and pointers to a moment into plain messages, and delete those without a text."""
    Offer = apps.get_model("courses", "Offer")
    for offer in Offer.objects.exclude(kind="question"):
        if offer.kind != "fork" and "at" not in offer.content:
            continue
        if offer.message:
            offer.kind = "message"
            offer.content = {"is_reply": True} if offer.content.get("is_reply") else {}
            offer.save(update_fields=["kind", "content"])
        else:
            offer.delete()


def reset_projectors(apps, schema_editor):
    apps.get_model("courses", "Classroom").objects.filter(projector="curves").update(projector="join")


def check_constraints(apps, schema_editor):
    """PostgreSQL cannot alter a table while checks of its foreign keys are pending."""
    schema_editor.connection.check_constraints()


class Migration(migrations.Migration):
    dependencies = [
        ("courses", "0003_delete_mastery"),
        ("sandbox", "0003_remove_sent_branches"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.RunPython(delete_copies, migrations.RunPython.noop),
        migrations.RunPython(convert_offers, migrations.RunPython.noop),
        migrations.RunPython(reset_projectors, migrations.RunPython.noop),
        migrations.RunPython(check_constraints, migrations.RunPython.noop),
        migrations.RenameModel(old_name="Help", new_name="ExamReplay"),
        migrations.RemoveField(model_name="examreplay", name="attempt"),
        migrations.RemoveField(model_name="examreplay", name="branch"),
        migrations.RemoveField(model_name="examreplay", name="is_fork"),
        migrations.RemoveField(model_name="examreplay", name="sent_at"),
        migrations.AlterField(model_name="examreplay", name="sandbox", field=models.UUIDField()),
        migrations.AlterField(
            model_name="examreplay",
            name="membership",
            field=models.ForeignKey(
                on_delete=django.db.models.deletion.CASCADE,
                related_name="exam_replays",
                to="courses.membership",
            ),
        ),
        migrations.AlterField(
            model_name="examreplay",
            name="by",
            field=models.ForeignKey(
                on_delete=django.db.models.deletion.CASCADE,
                related_name="exam_replays",
                to=settings.AUTH_USER_MODEL,
            ),
        ),
        migrations.DeleteModel(name="Spotlight"),
        migrations.RemoveField(model_name="hand", name="lesson"),
        migrations.RemoveField(model_name="hand", name="sandbox"),
        migrations.RemoveField(model_name="hand", name="attempt"),
        migrations.RemoveField(model_name="hand", name="branch"),
        migrations.RemoveField(model_name="hand", name="at"),
        migrations.AlterField(
            model_name="offer",
            name="kind",
            field=models.CharField(choices=[("message", "message"), ("question", "question")], max_length=10),
        ),
        migrations.RemoveField(model_name="faultoutcome", name="attempt"),
        migrations.RemoveField(model_name="faultoutcome", name="prepared"),
        migrations.RemoveField(model_name="faultoutcome", name="curve"),
        migrations.RemoveField(model_name="faultoutcome", name="reached"),
        migrations.RemoveField(model_name="faultoutcome", name="marks"),
        migrations.AlterField(
            model_name="classroom",
            name="projector",
            field=models.CharField(
                choices=[
                    ("join", "how to join"),
                    ("votes", "the predictions"),
                    ("results", "predictions and results"),
                ],
                db_default="join",
                default="join",
                max_length=8,
            ),
        ),
    ]
