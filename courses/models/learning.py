"""Models for what a learner did and earned. `progress.py`, `reviews.py` and `known.py` in `courses/learning/`
write them.
"""

from django.db import models
from django.utils.translation import gettext_lazy as _

from courses.limits import TRY_CHARACTERS_MAX
from courses.models.people import Learner
from courses.models.summaries import ScoredWork


class Step(models.IntegerChoices):
    """A step of a lesson. The learner's current step is the first one that is not done."""

    PREDICT = 1, _("Predict")
    ACT = 2, _("Act")
    WATCH = 3, _("Result")
    EXPLAIN = 4, _("Explain")
    CHECK = 5, _("Complete")
    DONE = 6, _("Done")

    @property
    def shown(self) -> "Step":
        """The step that pages name. The learner acts until the task is passed."""
        return Step.ACT if self == Step.WATCH else self


class MarkKind(models.TextChoices):
    """The three marks of a lesson. A mark is never removed."""

    PREDICTED = "predicted", _("predicted")
    CHECKED = "checked", _("experiment checked")
    EXPLAINED = "explained", _("explained")


class LessonProgress(ScoredWork):
    """How far a learner is in one lesson.

    - `acted`: the learner, or a fault for the whole class, has changed the cluster
    - `closed`: the learner changed it or saw the result before predicting, so it is too late for that
    - `prediction_excused`: the class went on before the learner could predict, so a missing one costs nothing
    - `is_skip_graded`: it was begun when predictions were graded, so a missing one counts as wrong
    - `hints`: how many hints are open, the last one since `hint_opened_at`
    - `looked`: the things that hints pointed to and that the learner then looked at, as a list
    - `active_seconds`: how long the page of the lesson was open and in use
    - `need`: the help that the latest actions suggest, or {}; see `learning/needs.py`
    - `blocks`: {key of a `Block`: its state, such as {"is_done": true}}
    - `scored_steps`: those of the lesson when the learner began it; None for those in `earlier.yaml`
    """

    learner = models.ForeignKey(Learner, on_delete=models.CASCADE, related_name="progress")
    lesson = models.CharField(max_length=8)
    step = models.PositiveSmallIntegerField(choices=Step, default=Step.PREDICT)
    acted = models.BooleanField(default=False)
    closed = models.BooleanField(default=False)
    prediction_excused = models.BooleanField(default=False, db_default=False)
    is_skip_graded = models.BooleanField(default=False, db_default=False)
    hints = models.PositiveSmallIntegerField(default=0)
    hint_opened_at = models.DateTimeField(null=True, blank=True)
    looked = models.JSONField(default=list)
    active_seconds = models.PositiveIntegerField(default=0)
    need = models.JSONField(default=dict, blank=True)
    blocks = models.JSONField(default=dict, db_default={}, blank=True)
    scored_steps = models.JSONField(null=True, blank=True)
    opened_at = models.DateTimeField(auto_now_add=True)
    progressed_at = models.DateTimeField()
    finished_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        verbose_name_plural = "lesson progress"
        constraints = [models.UniqueConstraint(fields=["learner", "lesson"], name="one_progress_a_lesson")]

    def __str__(self) -> str:
        return f"{self.learner} in {self.lesson}: {self.get_step_display()}"


class TaskPass(ScoredWork):
    """A learner has passed a task, according to the history of the learner's own cluster.

    - `sandbox`, `attempt`, `branch`, `at`: where, if that is known
    - `judged`: how an incident was handled, or {} for other tasks; see `learning/incidents.py`
    - `with_class`: that history contains a fault for the whole class, or it is that of a lecture
    """

    learner = models.ForeignKey(Learner, on_delete=models.CASCADE, related_name="task_passes")
    lesson = models.CharField(max_length=8)
    task = models.CharField(max_length=60)
    sandbox = models.CharField(max_length=36, blank=True)
    attempt = models.PositiveIntegerField(null=True, blank=True)
    branch = models.CharField(max_length=1, blank=True)
    at = models.BigIntegerField(null=True, blank=True)
    judged = models.JSONField(default=dict, blank=True)
    with_class = models.BooleanField(default=False, db_default=False)
    passed_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        verbose_name_plural = "task passes"
        constraints = [models.UniqueConstraint(fields=["learner", "lesson", "task"], name="one_pass_a_task")]

    def __str__(self) -> str:
        return f"{self.learner} passed {self.task} of {self.lesson}"


class QuizAnswer(ScoredWork):
    """A learner's latest answer to a quiz. `misconception` names the error behind a wrong answer."""

    learner = models.ForeignKey(Learner, on_delete=models.CASCADE, related_name="quiz_answers")
    lesson = models.CharField(max_length=8)
    quiz = models.CharField(max_length=60)
    choice = models.CharField(max_length=300)
    is_right = models.BooleanField()
    misconception = models.CharField(max_length=60, blank=True)
    tries = models.PositiveSmallIntegerField(default=1)
    answered_at = models.DateTimeField()

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["learner", "lesson", "quiz"], name="one_answer_a_quiz")
        ]
        # The Overview counts the first tries of a class from this index alone.
        indexes = [models.Index(fields=["learner", "lesson", "is_right", "tries"], name="first_tries")]

    def __str__(self) -> str:
        return f"{self.learner} on {self.quiz} of {self.lesson}: {'right' if self.is_right else 'wrong'}"


class Prediction(ScoredWork):
    """What a learner predicted before the experiment. This is what is scored, and what the class sees.

    - `choice`, `number`, `shape`: the answer to each kind of question; at least one is set
    - `is_right`: None until every question is decided
    - `is_graded`: it was made when predictions also counted for correctness
    - `changed`: {kind of question: the answer that the learner gave instead while it was open}
    - `measured`: what the learner's cluster showed, by kind of question, as {"value", "begun", "at",
      "message", "is_right", "misconception"}
    """

    learner = models.ForeignKey(Learner, on_delete=models.CASCADE, related_name="predictions")
    lesson = models.CharField(max_length=8)
    choice = models.CharField(max_length=300, blank=True)
    number = models.IntegerField(null=True, blank=True)
    shape = models.CharField(max_length=80, blank=True)
    is_right = models.BooleanField(null=True)
    is_graded = models.BooleanField(default=False, db_default=False)
    misconception = models.CharField(max_length=60, blank=True)
    changed = models.JSONField(default=dict, blank=True)
    measured = models.JSONField(default=dict, blank=True)
    created_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["learner", "lesson"], name="one_prediction_a_lesson"),
            models.CheckConstraint(
                condition=models.Q(number__isnull=False) | ~models.Q(choice="") | ~models.Q(shape=""),
                name="a_prediction_says_something",
            ),
        ]
        # The Overview counts the right predictions of a class from this index alone.
        indexes = [models.Index(fields=["learner", "lesson", "is_right"], name="right_predictions")]

    def __str__(self) -> str:
        return f"{self.learner} on {self.lesson}: {self.choice or self.shape or self.number}"


class ChainAttempt(ScoredWork):
    """The causal chain of a learner's cluster as cards to put in order, and the latest answer.

    - `cards`: from `k8sarch.sandbox.checks.question`; stored, so that neither a reload nor a new text of the
      lesson changes the question
    - `order`: the indexes of the cards at the last check; the first ones form the answer
    - `is_shown`: the learner has seen the solution
    - `finished_at`: when the order was right or shown, whichever came first
    """

    learner = models.ForeignKey(Learner, on_delete=models.CASCADE, related_name="chains")
    lesson = models.CharField(max_length=8)
    cards = models.JSONField()
    order = models.JSONField(default=list, blank=True)
    is_right = models.BooleanField(default=False)
    is_shown = models.BooleanField(default=False)
    finished_at = models.DateTimeField(null=True, blank=True)
    tries = models.PositiveSmallIntegerField(default=0)
    sandbox = models.CharField(max_length=36, blank=True)
    created_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["learner", "lesson"], name="one_chain_a_lesson")]

    def __str__(self) -> str:
        return f"{self.learner} on the chain of {self.lesson}: {'right' if self.is_right else 'open'}"


class Try(models.Model):
    """One try at a question or at a part of a task. `learning/tries.py` writes them.

    - `subject`: the number of a lesson, or the slug of an exercise
    - `answer`: a description of a wrong answer
    - `is_held`: it is a first try or a review, and no later answer has corrected its `misconception`
    - `seconds`: the time since the learner's previous step, or None after a break
    """

    learner = models.ForeignKey(Learner, on_delete=models.CASCADE, related_name="tries", db_index=False)
    subject = models.CharField(max_length=80)
    question = models.CharField(max_length=80)
    is_right = models.BooleanField()
    is_review = models.BooleanField(default=False)
    answer = models.CharField(max_length=TRY_CHARACTERS_MAX, blank=True)
    misconception = models.CharField(max_length=60, blank=True)
    is_held = models.BooleanField(default=False, db_default=False)
    seconds = models.PositiveIntegerField(null=True, blank=True)
    created_at = models.DateTimeField()

    class Meta:
        verbose_name_plural = "tries"
        indexes = [
            models.Index(fields=["learner", "subject"], name="tries_of_a_subject"),
            # SQLite prefers this index only if it has all columns of a query, even that of its condition.
            models.Index(
                fields=["learner", "misconception", "subject", "question", "is_held"],
                condition=models.Q(is_held=True),
                name="held_misconceptions",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.learner} on {self.question} of {self.subject}: {'right' if self.is_right else 'wrong'}"


class Mark(models.Model):
    """A mark that a learner has earned in a lesson."""

    learner = models.ForeignKey(Learner, on_delete=models.CASCADE, related_name="marks")
    lesson = models.CharField(max_length=8)
    kind = models.CharField(max_length=12, choices=MarkKind)
    earned_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["learner", "lesson", "kind"], name="each_mark_once_a_lesson")
        ]

    def __str__(self) -> str:
        return f"{self.learner} in {self.lesson}: {self.get_kind_display()}"


class Review(models.Model):
    """The latest review of a question from a finished lesson, and when the next one is due.

    - `question`: the name of a quiz, or "predict/" and the name of the prediction
    - `stability` (days), `difficulty` (1 to 10): how FSRS describes the learner's memory of the answer
    """

    learner = models.ForeignKey(Learner, on_delete=models.CASCADE, related_name="reviews")
    lesson = models.CharField(max_length=8)
    question = models.CharField(max_length=80)
    stability = models.FloatField()
    difficulty = models.FloatField()
    reviewed_at = models.DateTimeField()
    due_at = models.DateTimeField()

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["learner", "lesson", "question"], name="one_review_a_question")
        ]

    def __str__(self) -> str:
        return f"{self.learner} on {self.question} of {self.lesson}, due {self.due_at:%Y-%m-%d}"


class KnownModule(models.Model):
    """A module that a learner can skip after answering all its quizzes correctly. `module` is its slug."""

    learner = models.ForeignKey(Learner, on_delete=models.CASCADE, related_name="known_modules")
    module = models.CharField(max_length=60)
    tested_at = models.DateTimeField()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["learner", "module"], name="each_module_known_once")]

    def __str__(self) -> str:
        return f"{self.learner} knows {self.module}"


class LearnerAction(models.Model):
    """One action of a learner in a lesson, for the instructors. Only the latest `ACTIONS_KEPT` are kept.

    - `kind`: "act", "kubectl", "look", "why", "travel", "predict", "answer" or "open"
    - `of`: its target, or the kubectl line; other typed text is never stored
    """

    learner = models.ForeignKey(Learner, on_delete=models.CASCADE, related_name="actions")
    lesson = models.CharField(max_length=8)
    kind = models.CharField(max_length=8)
    of = models.CharField(max_length=160, blank=True)
    done_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        indexes = [models.Index(fields=["learner", "id"], name="latest_actions")]

    def __str__(self) -> str:
        return f"{self.learner} in {self.lesson}: {self.kind} {self.of}"
