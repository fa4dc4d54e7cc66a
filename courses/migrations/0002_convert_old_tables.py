"""Convert a database of commit 05e1644a to the tables of the first migration. A new one needs nothing."""

from django.db import migrations, models

from k8sarch.database.operations import has_column, rename_columns, rename_stored_keys

TABLES = {"LearnerAction": "courses_deed", "Sitting": "courses_mockexam"}
COLUMNS = {
    "courses_assignment": {"due": "due_at", "made": "created_at", "starts": "starts_at"},
    "courses_authoredexercise": {"changed": "changed_at"},
    "courses_board": {
        "shown": "shown_at",
        "revealed": "revealed_at",
        "closed": "closed_at",
        "votes_shown": "votes_shown_at",
    },
    "courses_certificate": {"issued": "issued_at", "revoked": "revoked_at"},
    "courses_chainattempt": {"made": "created_at", "finished": "finished_at"},
    "courses_classexam": {"released": "released_at"},
    "courses_classfault": {"made": "created_at", "closed": "closed_at", "shown": "shown_at"},
    "courses_classroom": {
        "created": "created_at",
        "called": "called_at",
        "open_until": "closes_at",
        "door_shown": "joining_shown_at",
        "unlocked_until": "unlock_expires_at",
    },
    "courses_classsession": {"begun": "started_at", "ended": "ended_at"},
    "courses_exerciseattempt": {
        "solved": "solved_at",
        "begun": "started_at",
        "passed": "passed_at",
        "solution_seen": "solution_seen_at",
    },
    "courses_exerciseversion": {"created": "created_at"},
    "courses_extension": {"due": "due_at", "made": "granted_at"},
    "courses_faultoutcome": {"says": "message"},
    "courses_hand": {"says": "message", "raised": "raised_at", "lowered": "lowered_at"},
    "courses_help": {"made": "created_at", "sent": "sent_at"},
    "courses_knownmodule": {"tested": "tested_at"},
    "courses_learner": {"created": "created_at"},
    "courses_learneraction": {"done": "done_at"},
    "courses_lessonprogress": {
        "opened": "opened_at",
        "progressed": "progressed_at",
        "finished": "finished_at",
        "hint_opened": "hint_opened_at",
    },
    "courses_lmscourse": {"roster_tried": "roster_tried_at"},
    "courses_mark": {"earned": "earned_at"},
    "courses_mastery": {"begun": "started_at", "passed": "passed_at"},
    "courses_membership": {"joined": "joined_at", "last_visit": "last_visited_at"},
    "courses_mergedlearner": {"merged": "merged_at"},
    "courses_note": {"written": "written_at"},
    "courses_offer": {
        "says": "message",
        "made": "created_at",
        "revealed": "revealed_at",
        "withdrawn": "withdrawn_at",
    },
    "courses_offeranswer": {"answered": "answered_at"},
    "courses_onetimelink": {"expires": "expires_at"},
    "courses_prediction": {"made": "created_at"},
    "courses_quizanswer": {"answered": "answered_at"},
    "courses_review": {"reviewed": "reviewed_at", "due": "due_at"},
    "courses_scorechange": {"made": "created_at"},
    "courses_scorecomment": {"made": "created_at"},
    "courses_scoredelivery": {"timestamp": "attempted_at", "retry": "retry_at"},
    "courses_scoresync": {"due": "due_at", "leased_until": "lease_expires_at", "active": "active_at"},
    "courses_sessionevent": {"says": "message", "at": "occurred_at"},
    "courses_sessionframe": {"at": "recorded_at"},
    "courses_sitting": {"deadline": "ends_at", "begun": "started_at"},
    "courses_spotlight": {
        "asked": "asked_at",
        "agreed": "agreed_at",
        "declined": "declined_at",
        "ended": "ended_at",
    },
    "courses_taskpass": {"passed": "passed_at"},
    "courses_try": {"made": "created_at"},
    "courses_usednonce": {"used": "used_at"},
    "courses_week": {"starts": "starts_at", "due": "due_at"},
}
JSON_FIELDS = {
    "Certificate": "content",
    "ChainAttempt": "cards",
    "Mastery": "judged",
    "Prediction": "measured",
    "TaskPass": "judged",
}
PASS_SCORE = 60


def convert(apps, schema_editor):
    if not has_column(schema_editor, "courses_learner", "created"):
        return
    for name, old_table in TABLES.items():
        model = apps.get_model("courses", name)
        schema_editor.alter_db_table(model, old_table, model._meta.db_table)
    for table, names in COLUMNS.items():
        rename_columns(schema_editor, table, names)
    schema_editor.rename_index(
        apps.get_model("courses", "LearnerAction"),
        models.Index(fields=["learner", "id"], name="latest_deeds"),
        models.Index(fields=["learner", "id"], name="latest_actions"),
    )
    for name, field in JSON_FIELDS.items():
        rename_stored_keys(apps.get_model("courses", name), field, {"says": "message"})
    add_times_to_chains(apps)
    add_times_to_blocks(apps)


def add_times_to_chains(apps):
    """A chain that was finished without a time counts from when the task of its lesson was first passed."""
    passes = apps.get_model("courses", "TaskPass").objects.filter(
        learner=models.OuterRef("learner"), lesson=models.OuterRef("lesson")
    )
    first_pass = passes.order_by("passed_at").values("passed_at")[:1]
    is_finished = models.Q(is_right=True) | models.Q(is_shown=True)
    chains = apps.get_model("courses", "ChainAttempt").objects.filter(is_finished, finished_at=None)
    chains.update(finished_at=models.Subquery(first_pass))


def add_times_to_blocks(apps):
    """A block that was done without a time counts from the end of its lesson, or else from the last progress.
    So does the best score of a challenge."""
    rows = apps.get_model("courses", "LessonProgress").objects
    for row in rows.only("blocks", "finished_at", "progressed_at").iterator(chunk_size=100):
        blocks = {key: dict(state) for key, state in row.blocks.items()}
        for key, state in blocks.items():
            if not state.get("is_done"):
                continue
            state.setdefault("done_at", (row.finished_at or row.progressed_at).isoformat())
            if key.partition("-")[0] == "challenge" and not state.get("records"):
                score = max(PASS_SCORE, state.get("best", {}).get("score", 0))
                state["records"] = [[state["done_at"], score]]
        if blocks != row.blocks:
            rows.filter(pk=row.pk).update(blocks=blocks)


class Migration(migrations.Migration):
    dependencies = [("courses", "0001_squashed")]

    operations = [migrations.RunPython(convert)]
