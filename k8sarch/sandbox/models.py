"""The saved parts of a sandbox: its tape, its position and its owner. The cluster itself is replayed from the
tape."""

from uuid import uuid4

from django.db import models


class SandboxRecord(models.Model):
    """A learner's cluster. `spec`: plain data of a ClusterSpec. `position`: the instant reached
    (microseconds). `undone`: the last command, if this server could not finish it; empty again when somebody
    continues. `is_revealed`: the task was done in this attempt, so nothing is hidden any more. `release`: the
    one that last computed its history. `differs`: how that differs from what the release before had
    computed, until the next command."""

    HOME, LESSON, OWN = "home", "lesson", "own"
    HELP = "help"  # an instructor's: the replay of a learner's exam work, or the cluster of a lecture
    EXERCISE = "exercise"  # outside of a lesson; `lesson` identifies the attempt
    RUN = "run"  # a copy in which a run of a failure report is watched
    MANY = (OWN, HELP, RUN)  # kinds that one person may have several of
    FREE = (OWN, HOME)  # on their full page, no lesson and no task decides where the clock stops
    KINDS = [(kind, kind) for kind in (HOME, LESSON, OWN, HELP, EXERCISE, RUN)]
    id = models.UUIDField(primary_key=True, default=uuid4, editable=False)
    owner = models.CharField(max_length=64, db_index=True)
    kind = models.CharField(max_length=8, choices=KINDS)
    lesson = models.CharField(max_length=80, blank=True)
    name = models.CharField(max_length=80)
    spec = models.JSONField()
    release = models.CharField(max_length=32)
    position = models.BigIntegerField(default=0)
    speed = models.FloatField(default=1)
    paused = models.BooleanField(default=False)
    attempt = models.PositiveIntegerField(default=1)  # counts the restarts; older branches are history
    branch = models.CharField(max_length=1, default="A")  # the letter of the branch that is shown
    undone = models.TextField(blank=True, default="")
    differs = models.JSONField(null=True)
    is_revealed = models.BooleanField(default=False, db_default=False)
    created_at = models.DateTimeField(auto_now_add=True)
    used_at = models.DateTimeField(auto_now=True)  # no index: it would make each save of a position costly

    class Meta:
        constraints = [
            models.UniqueConstraint(
                fields=["owner", "kind", "lesson"],
                condition=~models.Q(kind__in=("own", "help", "run")),
                name="one_home_and_one_a_lesson",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.name} ({self.id})"


class BranchRecord(models.Model):
    """One branch of a sandbox's history. A fork stores only its own commands; they follow the first `shared`
    commands of its parent. A dropped branch stays in the database, because its forks need its commands."""

    sandbox = models.ForeignKey(SandboxRecord, on_delete=models.CASCADE, related_name="branches")
    attempt = models.PositiveIntegerField()
    letter = models.CharField(max_length=1)
    parent = models.ForeignKey("self", on_delete=models.CASCADE, null=True, related_name="forks")
    forked_at = models.BigIntegerField(default=0)
    shared = models.PositiveIntegerField(default=0)
    end = models.BigIntegerField(default=0)
    digest = models.CharField(max_length=32, blank=True)  # of the history up to `end`, if known
    digests = models.BinaryField(default=b"", db_default=b"")  # see timeline/digests.py
    bands = models.JSONField(default=dict)  # of the timeline up to `end`, as far as known
    dropped = models.BooleanField(default=False)

    class Meta:
        ordering = ["id"]
        constraints = [
            models.UniqueConstraint(
                fields=["sandbox", "attempt", "letter"],
                condition=models.Q(dropped=False),
                name="one_branch_a_letter",
            )
        ]

    def __str__(self) -> str:
        return f"branch {self.letter} of {self.sandbox_id}"


class TapeLine(models.Model):
    """One acknowledged command. It is saved before it is carried out. `index` counts from the start of the
    branch, including the shared commands."""

    branch = models.ForeignKey(BranchRecord, on_delete=models.CASCADE, related_name="lines")
    index = models.PositiveIntegerField()
    at = models.BigIntegerField()
    line = models.TextField()

    class Meta:
        ordering = ["index"]
        constraints = [
            models.UniqueConstraint(fields=["branch", "index"], name="one_line_a_place_of_a_branch")
        ]

    def __str__(self) -> str:
        return f"@{self.at} {self.line}"


class CheckpointRecord(models.Model):
    """A checkpoint in PostgreSQL. It only makes opening faster. `size`: the bytes of `content`."""

    sandbox = models.OneToOneField(
        SandboxRecord, on_delete=models.CASCADE, primary_key=True, related_name="+"
    )
    content = models.BinaryField()
    size = models.PositiveIntegerField()
    written_at = models.DateTimeField(auto_now=True)

    def __str__(self) -> str:
        return f"checkpoint of {self.sandbox_id}"


class StuckStep(models.Model):
    """A step of a sandbox that had not ended at the time `seen_at`, for the process that opens the sandbox
    next. `stuck_step.py` writes the row, and only with PostgreSQL. The other fields are those of
    `watchdog.Place`.
    """

    sandbox = models.OneToOneField(
        SandboxRecord, on_delete=models.CASCADE, primary_key=True, related_name="+"
    )
    branch = models.CharField(max_length=1)
    commands = models.PositiveIntegerField()
    at = models.BigIntegerField()
    seen_at = models.DateTimeField()

    def __str__(self) -> str:
        return f"stuck step of {self.sandbox_id}"


class Moment(models.Model):
    """A cluster at one instant, for everybody who has the link: what was shown, and the tape that leads
    there.

    `shown` is compressed JSON (see storage/moments.py). `prints` has a hash of each recorded change that was
    still kept, so that a later replay can find the first difference. `owner` and `sandbox` say where the
    moment came from; they are no foreign keys.
    """

    id = models.UUIDField(primary_key=True, default=uuid4, editable=False)
    owner = models.CharField(max_length=64, db_index=True)
    sandbox = models.UUIDField()
    name = models.CharField(max_length=80)
    branch = models.CharField(max_length=1, default="A")
    spec = models.JSONField()
    lines = models.JSONField()  # [[instant, command], …] up to and including `at`
    at = models.BigIntegerField()
    release = models.CharField(max_length=32)
    digest = models.CharField(max_length=32)
    changes = models.PositiveIntegerField()
    shown = models.BinaryField()
    prints = models.BinaryField()
    recording = models.BinaryField(default=b"", db_default=b"")  # empty until its embed is played
    size = models.PositiveIntegerField(default=0)  # bytes of `shown`, `prints`, `recording` and `lines`
    # The release of the last replay, and its result
    played_under = models.CharField(max_length=32, blank=True)
    outcome = models.JSONField(null=True)
    created_at = models.DateTimeField(auto_now_add=True, db_index=True)

    def __str__(self) -> str:
        return f"{self.name} at {self.at} us ({self.id})"

    @property
    def seconds(self) -> str:
        """The instant as text."""
        return f"{self.at / 1_000_000:.1f}"
