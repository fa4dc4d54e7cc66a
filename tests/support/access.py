"""The access matrix: what each person gets from every URL, socket and socket message.

`tests/project/test_access.py` walks the URL resolver, the socket routes and the actions of the protocol, and
fails on any that is missing here. To add a URL, add a line to `PAGES` under its name, with `get` and `post`
if it accepts them. A method that is left out must be refused to everybody. `FILLINGS` fills URL parameters
(`<int:class_id>`) with objects of Amara or her class.

The persons: `anonymous` has no session; `learner` is Amara, in Ines' class; `stranger` is Birk, in Otto's
class; `account` is Kim, signed in and in Ines' class; `instructor` is Ines, who leads it; `assistant` is Jo,
who is her assistant; `outsider` is Otto, who teaches another class; `staff` is the operator, who has no
class.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import timedelta
from functools import cache
from typing import Any
from uuid import uuid4

from django.contrib.auth.models import User
from django.utils import timezone
from lti_tool.models import LtiRegistration

from courses import catalogue
from courses.catalogue.lesson import Lesson
from courses.identity import links
from courses.learning import challenges, progress
from courses.models import (
    ClassExam,
    LinkKind,
    ScoreComment,
    Sitting,
    Submission,
    TaskPass,
)
from k8sarch.cluster import Tape, parse_spec, release
from k8sarch.sandbox.checks.exercises import Assessment
from k8sarch.sandbox.checks.experiments import Recording
from k8sarch.sandbox.engine.jobs.pool import keep_result
from k8sarch.sandbox.engine.jobs.reports import Baseline
from k8sarch.sandbox.engine.jobs.runs import record_run
from k8sarch.sandbox.web.reports import Reporter, Results, keep_in_memory
from k8sarch.whatif import Plan
from tests.support.authoring import published

PERSONS = ("anonymous", "learner", "stranger", "account", "instructor", "assistant", "outsider", "staff")

YES = "yes"  # the page, or a form that was read (what stood in it may have been refused)
SIGN_IN = "sign in"  # redirected to the sign-in page
NONE = "none"  # 404: there is no such thing for this person
REFUSED = "refused"  # 403: the person may not
NO_VERB = "no verb"  # 405

Who = dict[str, str]


def who(names: str, *, others: str = NONE, **some: str) -> Who:
    """YES for those in `names`, `others` for the rest, but for whom `some` names something else."""
    return {person: some.get(person, YES if person in names.split() else others) for person in PERSONS}


# What is outside of every class, or of nobody in particular.
EVERYBODY = who(" ".join(PERSONS))
SIGNED_IN = who("account instructor assistant outsider staff", others=SIGN_IN)
MAKES_CLASSES = who(
    "instructor outsider staff", others=REFUSED, anonymous=SIGN_IN, learner=SIGN_IN, stranger=SIGN_IN
)
OPERATES = who("staff", others=REFUSED, anonymous=SIGN_IN, learner=SIGN_IN, stranger=SIGN_IN)
# What belongs to Ines' class: anonymous users are redirected to sign in, and others get a 404.
TEACHES = who("instructor assistant", anonymous=SIGN_IN, learner=SIGN_IN, stranger=SIGN_IN)
LEADS = who("instructor", assistant=REFUSED, anonymous=SIGN_IN, learner=SIGN_IN, stranger=SIGN_IN)
MANAGES = {**TEACHES, "assistant": REFUSED}
INSTRUCTS = {**MAKES_CLASSES, "assistant": YES}
AUTHOR = who("instructor", anonymous=SIGN_IN, learner=SIGN_IN, stranger=SIGN_IN)  # of a private exercise
IN_A_CLASS = who("learner stranger account")
# What belongs to Amara.
HERS = who("learner")
SEEN_BY_HER_TEACHERS = who("learner instructor assistant")
IN_HER_CLASS = who("learner account instructor assistant")
NOBODY = who("")


@dataclass(frozen=True)
class Page:
    """What each gets at a URL. `sends` is the form that a POST carries; `fills` fills gaps of this
    URL otherwise than FILLINGS does. `replays`: another thread writes the answer into the database."""

    get: Who | None = None
    post: Who | None = None
    sends: dict[str, Any] = field(default_factory=dict)
    fills: dict[str, Callable[[Any], Any]] = field(default_factory=dict)
    replays: bool = False


def comment_for_amara(world: Any) -> int:
    return ScoreComment.objects.create(
        membership=world.room.memberships.get(learner=world.amara),
        assignment=world.room.assignments.get_or_create(lesson=world.lesson.number)[0],
    ).pk


# URL parameter → its value in the `World` of access_world.py.
FILLINGS: dict[str, Callable[[Any], Any]] = {
    "class_id": lambda world: world.room.pk,
    "week_id": lambda world: world.room.weeks.get_or_create(title="Pods")[0].pk,
    "question_id": lambda world: (
        world.room.weeks.get_or_create(title="Pods")[0].questions.create(text="Why?").pk
    ),
    "authored": lambda world: published(User.objects.get(username="ines")).slug,
    "component": lambda world: "etcd",
    "exercise": lambda world: "node-not-ready",
    "learner_id": lambda world: world.amara,
    "module": lambda world: world.module,
    "slug": lambda world: world.lesson.slug,
    "subject": lambda world: world.lesson.number,
    "key": lambda world: "tour",
    "quiz": lambda world: next((quiz.name for quiz in world.lesson.quizzes), "none"),
    "sandbox_id": lambda world: world.sandbox.id,
    "visit": lambda world: world.moment.id,
    "moment_id": lambda world: world.moment.id,
    "token": lambda world: world.token,
    "uidb64": lambda world: "MQ",
    "fault_id": lambda world: world.class_fault.pk,
    "play_id": lambda world: world.sandbox.id,
    "member_id": lambda world: world.room.memberships.get(learner=world.amara).pk,
    "exam_id": lambda world: (
        Sitting.objects.create(learner_id=world.amara, name="CKA", ends_at=timezone.now()).pk
    ),
    "offer_id": lambda world: world.offer.pk,
    "session_id": lambda world: world.lecture.session_id,
    "lecture_id": lambda world: world.lecture.pk,
}


def submitted(world: Any) -> Submission:
    """Amara's work in an exam of her class, made at the first call."""
    if found := Submission.objects.first():
        return found
    exam = ClassExam.objects.create(assignment=world.room.assignments.create(title="Midterm"))
    sitting = exam.sittings.create(learner_id=world.amara, ends_at=timezone.now())
    attempt = sitting.attempts.create(learner_id=world.amara, exercise="node-not-ready", variant=0)
    tape = {"spec": {"workers": -1}, "lines": [], "release": "", "end": 0}  # refused, so nothing is replayed
    return Submission.objects.create(attempt=attempt, sandbox=world.sandbox.id, tape=tape)


EXAM: dict[str, Callable[[Any], Any]] = {
    "assignment_id": lambda world: (
        ClassExam.objects.get(sittings=submitted(world).attempt.exam_id).assignment_id
    ),
    "submission_id": lambda world: submitted(world).pk,
}


def questioned(world: Any) -> Sitting:
    """A sitting of Amara that runs, with one question."""
    exam = ClassExam.objects.create(assignment=world.room.assignments.create(title="Quiz"))
    content = {"among": ["machines/cp-1"], "right": ["machines/cp-1"]}
    question = exam.question_pool.create(kind="shape", ask="Which?", content=content, picture="[]")
    sitting = exam.sittings.create(learner_id=world.amara, ends_at=timezone.now() + timedelta(hours=1))
    sitting.answers.create(question=question, number=1)
    return sitting


EXAM_QUESTION: dict[str, Callable[[Any], Any]] = {
    "exam_id": lambda world: questioned(world).pk,
    "number": lambda world: 1,
}


def registration_token(world: Any) -> str:
    return links.token_of(links.create(kind=LinkKind.PLATFORM, made_by=User.objects.get(is_superuser=True)))


def solved(world: Any) -> Lesson:
    """An incident that Amara has solved, and that was judged."""
    lesson = next(each for each in catalogue.current().lessons if each.incident)
    of_amara = {"learner_id": world.amara, "lesson": lesson.number}
    judged = {"at": 90_000_000, "judged": {"marks": [], "own": [], "answer": []}}
    right = next(index for index, choice in enumerate(lesson.quizzes[0].choices) if choice.is_right)
    progress.answer_quiz(owner=world.amara, lesson=lesson, quiz=lesson.quizzes[0], choice=right)
    TaskPass.objects.get_or_create(**of_amara, task=lesson.task.name, defaults=judged)
    return lesson


SOLVED: dict[str, Callable[[Any], Any]] = {
    "module": lambda world: solved(world).module_slug,
    "slug": lambda world: solved(world).slug,
}


@cache
def played_slider() -> str:
    """The name of a slider whose first position is kept, so that a request leaves no run behind."""
    lesson = next(each for each in catalogue.current().lessons if each.sliders)
    slider = lesson.sliders[0]
    spec, experiment = slider.build_run(slider.start, lesson.files)
    arguments = Tape(spec), 0, slider.plan_run(experiment, lesson.scene, lesson.focus)
    keep_result(record_run(*arguments), "personal", record_run, *arguments)
    return slider.name


def keep_empty_report(world: Any) -> int:
    """Keep a report on Amara's sandbox, so that a request leaves no job behind. Return its instant."""
    spec = parse_spec(world.sandbox.spec)
    tape = Tape(spec, release=release(), end=spec.arrival)
    baseline = Baseline(tape, b"", Plan((), {}, (), (), nodes=0, zones=0))
    keep_in_memory(Reporter(world.sandbox.id, tape, "").key, Results(baseline, {}, {}))
    return tape.end


OF_REPORT = {
    "branch_id": lambda world: world.sandbox.branches.first().id,
    "commands": lambda world: 0,
    "at": keep_empty_report,
}


def toured() -> Lesson:
    return [each for each in catalogue.current().lessons if each.form == "tour"][-1]


TOURED: dict[str, Callable[[Any], Any]] = {
    "module": lambda world: toured().module_slug,
    "slug": lambda world: toured().slug,
}


CHALLENGE: dict[str, Callable[[Any], Any]] = {
    "module": lambda world: "the-loop",
    "slug": lambda world: "designing-for-safe-releases",
}


def shared_design(world: Any) -> str:
    """The token of a result of Amara's in a design challenge."""
    lesson = catalogue.current().by_number["0.6"]
    challenge = challenges.challenge_of(lesson)
    assert challenge is not None
    row = progress.open_lesson(owner=world.amara, lesson=lesson)
    if not row.blocks:
        run = Recording({each.name: [1] for each in challenge.experiment.series})
        # Its sandbox does not exist, so that a request for the frames leaves no run behind.
        design = {"sandbox": str(uuid4()), "position": {"attempt": 1, "branch": "A", "at": 0}}
        challenges.save_test(world.amara, lesson, challenge, design, Assessment(True, "", ()), run, run)
        row.refresh_from_db()
    return str(row.blocks[challenge.key]["token"])


def closed_class(world: Any) -> int:
    """Ines' class after she has closed it, so that no simulated learners are started."""
    world.room.is_open = False
    world.room.save(update_fields=["is_open"])
    return world.room.pk


PAGES: dict[str, Page] = {
    "javascript-catalog": Page(get=EVERYBODY),
    # everybody
    "courses:home": Page(get=EVERYBODY),
    "courses:not_simulated": Page(get=EVERYBODY),
    "courses:sign_in": Page(get=EVERYBODY, post=EVERYBODY),
    "courses:earlier_progress": Page(get=SIGNED_IN, post=SIGNED_IN),
    # This site has no identity provider. With one, everybody may: tests/courses/accounts/test_oidc.py.
    "openid_connect_login": Page(post=NOBODY, fills={"provider_id": lambda world: "school"}),
    "openid_connect_callback": Page(get=NOBODY, fills={"provider_id": lambda world: "school"}),
    "courses:sign_out": Page(post=EVERYBODY),
    # afterwards
    "courses:gradebook": Page(get=TEACHES),
    "courses:gradebook_csv": Page(get=TEACHES),
    "courses:gradebook_xlsx": Page(get=TEACHES),
    "courses:gradebook_details": Page(get=TEACHES),
    "courses:grade_weights": Page(get=MANAGES, post=MANAGES),
    "courses:change_score": Page(post=MANAGES),
    "courses:add_comment": Page(post=TEACHES),
    "courses:delete_comment": Page(post=TEACHES, fills={"comment_id": comment_for_amara}),
    "courses:retry_deliveries": Page(post=TEACHES),
    "courses:my_grades": Page(get=EVERYBODY),
    "courses:my_term": Page(get=EVERYBODY),
    "courses:term": Page(get=TEACHES),
    "courses:term_zone": Page(get=MANAGES, post=MANAGES),
    "courses:term_copy": Page(get=MANAGES, post=MANAGES),
    "courses:term_plan": Page(get=MANAGES, post=MANAGES),
    "courses:assign": Page(get=MANAGES, post=MANAGES),
    "courses:group_dates": Page(get=MANAGES, post=MANAGES),
    "courses:extensions": Page(get=MANAGES, post=MANAGES),
    "courses:week_new": Page(get=MANAGES, post=MANAGES),
    "courses:week": Page(get=MANAGES, post=MANAGES),
    "courses:week_questions": Page(get=MANAGES, post=MANAGES),
    "courses:week_question": Page(get=MANAGES, post=MANAGES),
    "courses:week_move": Page(post=MANAGES, sends={"days": 7}),
    "courses:week_delete": Page(post=MANAGES),
    "courses:assignment": Page(
        get=MANAGES,
        post=MANAGES,
        fills={"assignment_id": lambda world: world.room.assignments.get_or_create(lesson="0.1")[0].pk},
    ),
    "courses:plan": Page(
        get=TEACHES, post=MANAGES, fills={"plan": lambda world: catalogue.current().course.plans[0].slug}
    ),
    "courses:class": Page(get=TEACHES),
    "courses:insights_ask": Page(post=MANAGES),
    "courses:insights_misconceptions": Page(get=TEACHES),
    "courses:insights_subjects": Page(get=TEACHES),
    "courses:insights_subject": Page(get=TEACHES),
    "courses:password": Page(get=SIGNED_IN, post=SIGNED_IN),
    "courses:password_forgotten": Page(get=EVERYBODY, post=EVERYBODY),
    "courses:password_new": Page(get=EVERYBODY, post=EVERYBODY),  # the link works for nobody, and it says so
    # one's own: each sees and removes nothing but that
    "courses:mine": Page(get=EVERYBODY),
    "courses:export": Page(get=EVERYBODY),
    "courses:remove_mine": Page(post=EVERYBODY),
    # learners
    "courses:course": Page(get=EVERYBODY),
    "courses:component": Page(get=EVERYBODY),
    "courses:lessons": Page(get=EVERYBODY),
    "courses:search": Page(get=EVERYBODY),
    "courses:glossary": Page(get=EVERYBODY),
    "courses:review": Page(get=EVERYBODY, post=EVERYBODY),
    "courses:skip": Page(get=EVERYBODY, post=EVERYBODY),
    "courses:sources": Page(get=EVERYBODY),
    "courses:what_next": Page(get=EVERYBODY),
    "courses:notes": Page(get={**MAKES_CLASSES, "assistant": YES}),
    "courses:handout": Page(get=EVERYBODY),
    "courses:module_handout": Page(get=EVERYBODY),
    "courses:path_end": Page(get=EVERYBODY, fills={"path_slug": lambda world: "on-call"}),
    "courses:moved_lesson": Page(get=EVERYBODY, fills={"address": lambda world: "etcd/electing-a-leader/"}),
    "courses:lesson": Page(get=EVERYBODY),
    "courses:strip": Page(get=EVERYBODY),
    "courses:predict": Page(post=EVERYBODY),
    "courses:explain": Page(post=EVERYBODY),
    "courses:practice": Page(get=EVERYBODY),
    "courses:exam_begin": Page(post=EVERYBODY),
    "courses:exam": Page(get=HERS),
    "courses:class_exam": Page(get=IN_HER_CLASS, post=IN_HER_CLASS, fills=EXAM),
    "courses:exam_new": Page(get=MANAGES, post=MANAGES),
    "courses:exam_edit": Page(get=MANAGES, post=MANAGES, fills=EXAM),
    "courses:exam_sittings": Page(get=MANAGES, post=MANAGES, fills=EXAM),
    "courses:exam_question": Page(get=HERS, post=HERS, fills=EXAM_QUESTION),
    "courses:exam_picture": Page(get=HERS, fills=EXAM_QUESTION),
    "courses:exam_act": Page(post=MANAGES, fills=EXAM),
    "courses:exam_results": Page(get=TEACHES, fills=EXAM),
    "courses:exam_evidence": Page(get=TEACHES, fills=EXAM),
    "courses:exam_replay": Page(get=TEACHES, post=TEACHES, fills=EXAM),
    "courses:exam_replay_progress": Page(get=NOBODY),
    "courses:exam_tape": Page(get=TEACHES, fills=EXAM),
    "courses:exam_end": Page(post=HERS),
    "courses:exam_grade": Page(post=HERS),
    "courses:block": Page(post=EVERYBODY),
    "courses:tour_recording": Page(get=EVERYBODY, fills=TOURED),
    "courses:tour_explore": Page(post=EVERYBODY, fills=TOURED),
    "courses:tour_step": Page(post=EVERYBODY, fills=TOURED, sends={"step": "1"}),
    "courses:hint": Page(post=EVERYBODY),
    "courses:design_test": Page(get=EVERYBODY, post=EVERYBODY, fills=CHALLENGE),
    "courses:design_frames": Page(get=EVERYBODY, fills=CHALLENGE),
    "courses:design_result": Page(get=EVERYBODY, fills={"token": shared_design}),
    "courses:design_result_frames": Page(get=EVERYBODY, fills={"token": shared_design}),
    "courses:slider_frames": Page(get=EVERYBODY, fills={"name": lambda world: played_slider()}),
    "courses:slider": Page(get=EVERYBODY, fills={"name": lambda world: played_slider()}),
    "courses:check": Page(post=EVERYBODY),
    "courses:exercise": Page(get=EVERYBODY),
    "courses:authored_list": Page(get=INSTRUCTS, post=INSTRUCTS),
    "courses:authored_new": Page(get=INSTRUCTS, post=INSTRUCTS),
    "courses:authored": Page(get=AUTHOR),
    "courses:authored_sandbox": Page(get=AUTHOR),
    "courses:authored_download": Page(get=AUTHOR),
    "courses:authored_task": Page(get=AUTHOR, post=AUTHOR),
    "courses:authored_edit": Page(get=AUTHOR, post=AUTHOR),
    "courses:authored_start": Page(post=AUTHOR),
    "courses:authored_solved": Page(post=AUTHOR),
    "courses:authored_proof": Page(post=AUTHOR),
    "courses:authored_copy": Page(post=AUTHOR),
    "courses:authored_try": Page(post=AUTHOR),
    "courses:authored_share": Page(post=AUTHOR),
    "courses:authored_delete": Page(post=AUTHOR),
    "courses:authored_assign": Page(post=MANAGES),
    "courses:exercise_check": Page(post=EVERYBODY),
    "courses:exercise_hint": Page(post=EVERYBODY),
    "courses:exercise_another": Page(post=EVERYBODY),
    "courses:incident": Page(get=HERS, fills=SOLVED),
    "courses:post_mortem": Page(get=HERS, fills=SOLVED),
    "courses:answer": Page(post=EVERYBODY),
    # An LMS signs what these accept; anything else gets a page that says what to do (tests/courses/lti/).
    "courses:lti_login": Page(get=EVERYBODY, post=EVERYBODY),
    "courses:lti_launch": Page(post=EVERYBODY),
    "courses:lti_window": Page(post=EVERYBODY),
    "courses:lti_enter": Page(get=EVERYBODY),
    "courses:lti_pick": Page(post=EVERYBODY),
    "courses:lti_jwks": Page(get=EVERYBODY),
    "courses:lms": Page(get=TEACHES),
    "courses:lms_refresh": Page(post=MANAGES),
    "courses:lms_move": Page(post=LEADS),
    "courses:join": Page(get=EVERYBODY, post=EVERYBODY),
    "courses:leave": Page(post=EVERYBODY),
    "courses:restore_place": Page(get=EVERYBODY, post=EVERYBODY),
    "courses:replace_code": Page(post=EVERYBODY),
    # instructors
    "courses:teach": Page(get=SIGNED_IN),
    "courses:class_new": Page(get=MAKES_CLASSES, post=MAKES_CLASSES),
    "courses:live": Page(get=TEACHES),
    "courses:live_begin": Page(post=TEACHES),
    "courses:live_end": Page(post=TEACHES),
    "courses:live_demo": Page(post=TEACHES, fills={"class_id": closed_class}),
    "courses:class_joining": Page(post=TEACHES),
    "courses:projector": Page(get=TEACHES),
    "courses:projector_show": Page(post=TEACHES),
    "courses:class_fault": Page(post=TEACHES),
    "courses:class_fault_undo": Page(post=TEACHES),
    "courses:watch_learner": Page(get=TEACHES),
    # lectures: Amara follows this one, and Kim has not opened it yet
    "courses:lecture_steps": Page(get=TEACHES),
    "courses:lecture_show": Page(post=TEACHES, sends={"step": "end", "slide": "end"}),
    "courses:follow": Page(get=who("learner account")),
    "courses:lecture_answers": Page(get=HERS, post=HERS),
    # sessions
    "courses:session": Page(get=TEACHES),
    "courses:session_remove": Page(post=TEACHES),
    "courses:rehearsal_remove": Page(post=TEACHES),
    # the hold, hands, offers
    "courses:hold": Page(post=TEACHES),
    "courses:lower_hand": Page(post=TEACHES),
    "courses:send_message": Page(post=TEACHES, sends={"message": "Look at the lease."}),
    "courses:ask_question": Page(post=TEACHES, sends={"question": "Who leads?"}),
    "courses:reveal_offer": Page(post=TEACHES),
    "courses:withdraw_offer": Page(post=TEACHES),
    "courses:close_removal": Page(post=EVERYBODY),
    "courses:raise_hand": Page(post=IN_A_CLASS),
    "courses:lower_own_hand": Page(post=IN_A_CLASS),
    "courses:answer_offer": Page(post=HERS, sends={"do": "put_away"}),
    # who teaches a class: only its lead says so; an assistant may go
    "courses:people": Page(get=TEACHES),
    "courses:people_add": Page(post=LEADS),
    "courses:remove_instructor": Page(post=LEADS, sends={"user": 1_000_000}),
    "courses:people_hand_over": Page(post=LEADS),
    "courses:people_withdraw": Page(post=LEADS),
    "courses:people_role": Page(post=LEADS),
    "courses:class_end": Page(post=LEADS),
    # its learners, one by one
    "courses:people_import": Page(get=MANAGES, post=MANAGES, sends={"text": "Yaw Mensah"}),
    "courses:people_links": Page(post=MANAGES),
    "courses:people_sign_in": Page(post=MANAGES),
    "courses:people_tutor": Page(post=MANAGES),
    "courses:member_note": Page(post=TEACHES, sends={"text": "asks good questions"}),
    "courses:member_note_delete": Page(
        post=TEACHES, fills={"note_id": lambda world: world.room.notes.create(text="x").pk}
    ),
    "courses:member_edit": Page(post=MANAGES),
    "courses:member_link": Page(post=MANAGES),
    "courses:claim": Page(post=SIGNED_IN),
    "courses:invitation": Page(get=NOBODY, post=NOBODY, fills={"link_token": lambda world: "forged"}),
    "courses:people_unlock": Page(post=TEACHES),
    "courses:people_remove_members": Page(post=MANAGES),
    "courses:member": Page(get=TEACHES),
    "courses:member_rename": Page(post=TEACHES, sends={"nickname": "Amara B"}),
    "courses:member_merge": Page(post=MANAGES),
    "courses:member_code": Page(post=TEACHES),
    "courses:member_remove": Page(post=MANAGES, sends={"is_sure": "on"}),
    # sandboxes
    "sandbox:latest": Page(get=EVERYBODY),
    "sandbox:mine": Page(get=EVERYBODY, post=EVERYBODY),
    "sandbox:show": Page(get=SEEN_BY_HER_TEACHERS),
    "sandbox:tape": Page(get=SEEN_BY_HER_TEACHERS),
    "sandbox:graph": Page(get=SEEN_BY_HER_TEACHERS),
    "sandbox:delete": Page(post=HERS),
    "sandbox:start_over": Page(post=HERS),
    "gateway:connect": Page(post=HERS),
    "gateway:disconnect": Page(post=HERS),
    "sandbox:bring": Page(post=EVERYBODY),
    "sandbox:import": Page(get=EVERYBODY, post=EVERYBODY),
    "sandbox:import_create": Page(post=EVERYBODY),
    "sandbox:ask_report": Page(get=SEEN_BY_HER_TEACHERS),
    "sandbox:report": Page(get=SEEN_BY_HER_TEACHERS, fills=OF_REPORT),
    "sandbox:report_file": Page(get=SEEN_BY_HER_TEACHERS, fills=OF_REPORT),
    "sandbox:report_watch": Page(post=SEEN_BY_HER_TEACHERS, fills=OF_REPORT),
    "sandbox:playing": Page(get=NOBODY),
    "sandbox:moment": Page(get=EVERYBODY),
    "sandbox:moment_embed": Page(get=EVERYBODY),
    "sandbox:moment_live": Page(get=EVERYBODY),
    "sandbox:moment_recording": Page(get=EVERYBODY, replays=True),
    "sandbox:moment_tape": Page(get=EVERYBODY),
    "sandbox:moment_picture": Page(get=EVERYBODY),
    "sandbox:moment_continue": Page(post=EVERYBODY, replays=True),
    "sandbox:moment_play": Page(post=EVERYBODY, replays=True),
    "sandbox:moment_delete": Page(post=HERS),
    # the operators' page
    "courses:platforms": Page(get=OPERATES),
    "courses:platform_new": Page(get=OPERATES, post=OPERATES),
    "courses:platform": Page(
        get=OPERATES,
        post=OPERATES,
        fills={"platform_id": lambda world: LtiRegistration.objects.get_or_create(issuer="")[0].pk},
    ),
    "courses:platform_links": Page(post=OPERATES),
    "courses:platform_keys": Page(post=OPERATES),
    "courses:lti_register": Page(get=EVERYBODY, post=EVERYBODY, fills={"token": registration_token}),
    "courses:operators": Page(get=OPERATES),
    "courses:operators_state": Page(get=OPERATES),
    # the operator's admin: every other URL of it gives nothing to whoever is not staff
    "admin:login": Page(get=EVERYBODY, post=EVERYBODY),
    "admin:logout": Page(get={**EVERYBODY, "staff": NO_VERB}, post=EVERYBODY),  # others are led to the index
}
STAFF_ONLY = "admin:"

# What a socket gives: DRIVE and WATCH as the projection says it, SHOWN for a wall, CLOSED with 4404.
DRIVE, WATCH, SHOWN, CLOSED = "drive", "watch", "shown", "closed"

NO_SOCKET = dict.fromkeys(PERSONS, CLOSED)
TEACHERS_WALL = {**NO_SOCKET, "instructor": SHOWN, "assistant": SHOWN}
OWN_SANDBOX = dict.fromkeys(PERSONS, DRIVE)
LECTURE = "ws/classes/<int:class_id>/lectures/<int:lecture_id>/"

# Route of a socket → what each gets. Whoever never loaded a page has no cookie, thus no sandbox of a lesson.
SOCKETS: dict[str, Who] = {
    "ws/embeds/<uuid:visit>/<str:token>/": OWN_SANDBOX,
    "ws/home/": OWN_SANDBOX,
    "ws/home/<slug:component>/": OWN_SANDBOX,
    "ws/sandbox/": {**OWN_SANDBOX, "anonymous": CLOSED},
    "ws/sandboxes/<uuid:sandbox_id>/": {
        **NO_SOCKET,
        "learner": DRIVE,
        "instructor": WATCH,
        "assistant": WATCH,
    },
    "ws/lessons/<slug:module>/<slug:slug>/": {**OWN_SANDBOX, "anonymous": CLOSED},
    "ws/practice/tasks/<slug:exercise>/": {**OWN_SANDBOX, "anonymous": CLOSED},
    "ws/class/": {**NO_SOCKET, "learner": SHOWN, "stranger": SHOWN, "account": SHOWN},
    "ws/classes/<int:class_id>/": TEACHERS_WALL,
    "ws/classes/<int:class_id>/projector/": TEACHERS_WALL,
    f"{LECTURE}slides/": {**TEACHERS_WALL, "learner": SHOWN},
    f"{LECTURE}cluster/": {**NO_SOCKET, "learner": WATCH, "instructor": WATCH, "assistant": WATCH},
    f"{LECTURE}console/": {**NO_SOCKET, "instructor": DRIVE, "assistant": DRIVE},
}

# Action of the protocol → (a message, the right that it takes).
MESSAGES: dict[str, tuple[dict[str, Any], str]] = {
    "hello": ({"since": None}, WATCH),
    "seen": ({"number": 0}, WATCH),
    "attend": ({"level": "map"}, WATCH),
    "why": ({"of": "nodes/worker-1"}, WATCH),
    "caused": ({"of": "change/1"}, WATCH),
    "scene": ({"name": "node", "focus": "machines/worker-1"}, WATCH),
    "component_view": ({"level": "map"}, WATCH),
    "read": ({"what": "document", "of": "nodes/worker-1"}, WATCH),
    "inject": ({"fault": "power_off", "machine": "worker-1"}, DRIVE),
    "heal": ({"fault": "power_off", "machine": "worker-1"}, DRIVE),
    "kubectl": ({"line": "get pods"}, DRIVE),
    "interrupt": ({"line": "get po -w"}, DRIVE),
    "move": ({"line": "start 1"}, DRIVE),
    "say": ({"line": "It has no power"}, DRIVE),
    "check": ({"text": "kind: Pod"}, DRIVE),
    "fields": ({"text": "kind: Pod"}, DRIVE),
    "complete": ({"line": "get po"}, DRIVE),
    "apply": ({"manifest": "kind: Namespace"}, DRIVE),
    "add_worker": ({"zone": "a"}, DRIVE),
    "send_visitors": ({"service": "shop/api"}, DRIVE),
    "remove_worker": ({"machine": "worker-1"}, DRIVE),
    "pace": ({"speed": 1}, DRIVE),
    "pause": ({}, DRIVE),
    "play": ({}, DRIVE),
    "go": ({"at": 1_000_000}, DRIVE),
    "undo": ({"at": 1_000_000}, DRIVE),
    "step": ({"what": "event", "back": True}, DRIVE),
    "approach": ({"seconds": 4, "slower": False}, DRIVE),
    "run_until": ({"what": "instant", "at": 1_000_000}, DRIVE),
    "live": ({}, DRIVE),
    "branch": ({"branch": "A"}, DRIVE),
    "drop_branch": ({"branch": "B"}, DRIVE),
    "compare": ({"with": None}, DRIVE),
    "moment": ({"of": None}, DRIVE),
    "start_over": ({}, DRIVE),
    # of a lesson's socket
    "predict": ({"choice": "none"}, DRIVE),
    "looked": ({"of": "nodes/worker-1"}, DRIVE),
}
