"""Every lesson is played: its answer passes, doing nothing does not, and its wrong answer fails with a
reason. The last two need runs of their own, and are played for a sample of the lessons.

The tests also check its predictions, its causal chain, the shapes and hints that it names, and the durations
in its text. They share the runs of a lesson, so another question costs nothing, but another way does.
"""

import re
from dataclasses import replace
from fnmatch import fnmatchcase
from functools import lru_cache

import pytest

from courses import catalogue
from courses.catalogue import shapes
from courses.catalogue.durations import find_unproven
from courses.catalogue.lesson import Prose
from courses.catalogue.point import points_in
from courses.learning.chain_cards import first_mistake, solution, told
from courses.learning.consumers import questions_of
from courses.learning.points import build_question
from courses.learning.progress import grade
from k8sarch.cluster import CommandGiven, MachineWentDown, ObjectStored, seconds
from k8sarch.diagrams.figures import FIGURES
from k8sarch.sandbox.checks import CHECKS, EFFECTS, LINKS, MEASURES, Evidence, locate
from k8sarch.sandbox.checks.chains import find_chains
from k8sarch.sandbox.checks.general import recorded
from k8sarch.sandbox.checks.headless import HeadlessCluster
from k8sarch.sandbox.checks.history import is_inspection
from k8sarch.sandbox.checks.incidents import baseline_length
from k8sarch.sandbox.engine.core.frames import judge_task
from k8sarch.sandbox.engine.core.tasks import OpenTask
from k8sarch.sandbox.engine.jobs.trial import Trial
from k8sarch.sandbox.projection.commands import is_offered
from k8sarch.sandbox.projection.pod_names import short_name
from k8sarch.sandbox.protocol.commands import build_command
from k8sarch.sandbox.protocol.requests import RunLine
from tests.support.sampling import mark_slow, sample

LESSONS = catalogue.current().lessons
WITH_ANSWER = [lesson for lesson in LESSONS if lesson.task and lesson.task.answer]
NUMBERS = [lesson.number for lesson in WITH_ANSWER]
QUICK = ("0.1", "1.4", "8.12")  # a causal chain, a question on the stage and an incident, in small clusters
CASES = [
    pytest.param(lesson, id=lesson.number, marks=() if lesson.number in QUICK else pytest.mark.slow)
    for lesson in WITH_ANSWER
]
IDLE = ("run 120s",)
SOME_NUMBERS = [*QUICK, *mark_slow(sample([number for number in NUMBERS if number not in QUICK], every=4))]
SEED = "a" * 32


@pytest.fixture(scope="module", params=CASES)
def lesson(request):
    """Return each lesson that has an answer. Module scope makes pytest group the tests by lesson."""
    return request.param


@lru_cache(maxsize=12)  # the trials of one lesson
def trial_after(lesson, lines):
    spec = catalogue.current().clusters[lesson.cluster]
    return Trial(spec, questions_of(lesson), lines, lesson.files)


def sandbox_after(lesson, lines):
    """The sandbox of a learner after `lines`, with its open task."""
    return trial_after(lesson, lines).sandbox


def played(lesson, lines):
    """The last verdict after `lines`, as a learner's sandbox gives it."""
    return judge_task(sandbox_after(lesson, tuple(lines)))


def cards_of(lesson, lines, seed=SEED):
    """The cards of the causal chain after `lines`."""
    sandbox = sandbox_after(lesson, tuple(lines))
    return sandbox.task.cards(sandbox.cluster, sandbox.projection, seed)


def predictions_in(lesson):
    return [lesson.predict.question] if lesson.predict else []


def test_command_in_the_wrong_namespace_does_not_start_a_part():
    lesson = catalogue.current().numbered("1.3")
    wrong = played(lesson, ("kubectl create namespace staging", "kubectl apply -f web.yaml", "run 5s"))
    right = played(
        lesson, ("kubectl create namespace staging", "kubectl apply -f web.yaml -n staging", "run 1s")
    )

    assert [each["parts"][0]["state"] for each in (wrong, right)] == ["todo", "working"]


@pytest.mark.parametrize(
    ("account", "state"),
    [
        ("system:serviceaccount:shop:deployer", "done"),
        ("system:serviceaccount:default:deployer", "todo"),
        ("system:serviceaccount:shop:deployers", "todo"),
        ("deployer", "todo"),
    ],
)
def test_only_a_refusal_of_the_pipelines_account_counts(account, state):
    lesson = catalogue.current().numbered("1.2")
    line = f"kubectl set image deployment/web web=shop/web:2 -n shop --as={account}"

    assert played(lesson, (line, "run 1s"))["parts"][0]["state"] == state


@pytest.mark.parametrize(
    ("subjects", "is_done"),
    [
        ("--serviceaccount=shop:deployer", True),
        ("--serviceaccount=default:deployer --serviceaccount=shop:deployer", True),
        ("--user=system:serviceaccount:shop:deployer", True),
        ("--serviceaccount=default:deployer", False),
        ("--serviceaccount=shop:deployers", False),
        ("--user=deployer", False),
    ],
)
def test_only_a_binding_for_the_pipelines_account_counts(subjects, is_done):
    lesson = catalogue.current().numbered("1.2")
    line = f"kubectl create rolebinding deployer --role=deployer {subjects} -n shop"
    parts = played(lesson, (*lesson.task.answer[:3], line, "run 1s"))["parts"]

    assert (parts[2]["state"] == "done") == is_done


@pytest.mark.slow
@pytest.mark.parametrize(("pause", "created", "deleted"), [(1, 4, 2), (9, 4, 2), (11, 2, 0)])
def test_two_leaders_create_pods_only_within_10_seconds_of_the_resumption(pause, created, deleted):
    lesson = catalogue.current().numbered("7.3")
    freeze, wait, resume, _, scale, *rest = lesson.task.answer
    trial = trial_after(lesson, (freeze, wait, resume, f"run {pause}s", scale, *rest))
    stored = [change for change in trial.evidence.of(ObjectStored) if change.at > trial.evidence.arrival]
    verbs = [change.fact.verb for change in stored if change.fact.resource == "pods"]

    assert (verbs.count("created"), verbs.count("deleted")) == (created, deleted)
    assert trial.verdict["passed"] == bool(deleted)


@pytest.mark.slow
@pytest.mark.parametrize(("command", "passes"), [("systemctl start kubelet", True), ("reboot", False)])
def test_stopped_kubelet_can_be_repaired_in_the_terminal(command, passes):
    lesson = catalogue.current().numbered("6.2")
    trial = Trial(catalogue.current().clusters[lesson.cluster], questions_of(lesson), (), lesson.files)
    for line in lesson.task.answer:
        if line.startswith("heal ") and trial.sandbox.cluster.accident.name == "kill_process":
            assert trial.sandbox.cluster.accidents, "another accident must follow on this repair"
            line = f"ssh worker-2 {command}"
        trial.play([line])

    assert trial.verdict["passed"] == passes


@pytest.mark.slow
@pytest.mark.parametrize("number", [0, 1])
def test_overload_locks_out_the_administrator_but_not_the_super_admin(number):
    variant = catalogue.current().numbered("8.9").task.exercise.variant(number)
    download = "scp cp-1:/etc/kubernetes/super-admin.conf ."
    lines = ("kubectl get nodes", download, "kubectl get nodes --kubeconfig super-admin.conf")
    headless = HeadlessCluster.prepare(variant.spec)
    headless.play(lines)
    usual, _, rescued = headless.printed[-3:]

    assert "TooManyRequests" in usual.text and "worker-1" in rescued.text
    assert is_inspection(headless.evidence.of(CommandGiven)[-2].fact.line)


def test_deleting_the_network_policy_is_named_as_harm():
    lesson = catalogue.current().numbered("8.1")
    delete = "kubectl delete netpol web-only-to-api -n shop"

    found = trial_after(lesson, (delete,)).assess()

    assert not found.is_passed and found.message.startswith("The shop works, but you removed a security rule")


def test_incident_has_a_goal_and_no_ready_made_repair():
    for lesson in LESSONS:
        if not lesson.incident:
            continue
        variant = lesson.variant

        assert not lesson.files and not lesson.predict and variant.cause not in variant.goal, lesson.number
        assert variant.decisive and variant.explanation and len(variant.other_causes) >= 3, lesson.number


def test_explain_is_mostly_about_the_idea_of_its_lesson():
    """Module 0 teaches the way from a Deployment to a container. Later lessons do not ask for it again."""
    usual = {"replicaset_scaled", "pod_created", "pod_bound", "sandbox_created", "container_started"}
    for lesson in LESSONS:
        if not lesson.explain or lesson.number.startswith("0."):
            continue
        cards = {*lesson.explain.asked.links, lesson.explain.asked.effect}

        assert 2 * len(cards & usual) <= len(cards), lesson.number


def test_answer_passes(lesson):
    verdict = played(lesson, lesson.task.answer)

    assert verdict["passed"], verdict["parts"]
    instants = [part["at"] for part in verdict["parts"]]
    assert instants == sorted(instants) and len(instants) == len(lesson.task.parts)


@pytest.mark.parametrize("number", SOME_NUMBERS)
def test_doing_nothing_achieves_nothing(number):
    lesson = catalogue.current().numbered(number)

    verdict = played(lesson, IDLE)

    [first] = verdict["parts"]
    assert first["state"] in ("todo", "working") and first["message"] and first["at"] is None
    if lesson.predict:
        assert verdict["measured"] == {}
    if lesson.explain and lesson.module_slug != "on-call":  # there the fault is older than the learner
        assert cards_of(lesson, IDLE) is None


@pytest.mark.parametrize("number", SOME_NUMBERS)
def test_wrong_answer_fails_with_a_reason(number):
    lesson = catalogue.current().numbered(number)

    verdict = played(lesson, lesson.task.wrong)

    assert not verdict["passed"]
    assert len(verdict["parts"][-1]["message"].split()) >= 3
    if lesson.predict:
        assert "number" not in verdict["measured"]


@pytest.mark.lesson_has("incident")
def test_incident_answer_earns_every_mark(lesson):
    marks = trial_after(lesson, lesson.task.answer).marks(lesson.task.incident)

    assert [mark.message for mark in marks if not mark.is_earned] == []


@pytest.mark.slow
@pytest.mark.parametrize("number", sample(NUMBERS, every=12))
def test_answer_without_its_last_command_fails(number):
    lesson = catalogue.current().numbered(number)
    acts = [index for index, line in enumerate(lesson.task.answer) if not line.startswith("run ")]
    # The last command of an exercise's solution may be optional, so leave out all of them.
    shorter = ("solved",) if lesson.variant else lesson.task.answer[: acts[-1]]

    assert not played(lesson, shorter)["passed"]


@pytest.mark.lesson_has("predict")
def test_answer_measures_every_prediction(lesson):
    measured = played(lesson, lesson.task.answer)["measured"]

    assert set(measured) == {lesson.predict.question.kind}
    for found in measured.values():
        assert found["begun"] <= found["at"]
        assert len(found["message"].split()) >= 4


@pytest.mark.lesson_has("predict")
def test_expected_prediction_is_graded_as_right(lesson):
    measured = played(lesson, lesson.task.answer)["measured"]
    spec = catalogue.current().clusters[lesson.cluster]

    question = lesson.predict.question
    value = measured[question.kind]["value"]
    if question.kind == "number":
        assert grade(question, question.nominal, value) == (True, "")
        assert not any(grade(question, end, value)[0] for end in (question.smallest, question.largest))
        for guess, misconception in question.misconceptions:
            assert grade(question, guess, value) == (False, misconception)
    elif question.kind == "choice":
        grades = {choice.is_right: grade(question, choice.text, value) for choice in question.choices}
        assert grades[True] == (True, "") and grades[False][0] is False and grades[False][1]
    else:
        assert value in shapes.choices_for(question, spec)
        assert grade(question, value, value) == (True, "")


def test_every_duration_in_the_text_has_a_source_or_is_measured(lesson):
    assert find_unproven(lesson, trial_after(lesson, lesson.task.answer).durations()) == []


def test_every_duration_in_a_lesson_without_an_answer_has_a_source():
    for lesson in LESSONS:
        if lesson not in WITH_ANSWER:
            assert find_unproven(lesson, ()) == [], lesson.number


@pytest.mark.slow
def test_replaced_pod_is_paired_with_its_own_replacement():
    lesson = next(lesson for lesson in LESSONS if lesson.number == "6.1")
    pods = trial_after(lesson, lesson.task.answer).evidence.now["pods"]

    pairs = [(key, row["replaces"]) for key, row in pods.items() if row["replaces"]]
    workloads = [(new.partition("-")[0], old.partition("-")[0]) for new, old in pairs]

    assert len(set(workloads)) > 1
    assert all(new == old for new, old in workloads), pairs


@pytest.mark.slow
@pytest.mark.parametrize("number", ["4.1", "5.7"])
def test_outage_is_measured_only_after_it_ends(number):
    lesson = next(lesson for lesson in LESSONS if lesson.number == number)
    heal = next(index for index, line in enumerate(lesson.task.answer) if line.startswith("heal "))
    outage = (*lesson.task.answer[:heal], "run 60s")

    assert "choice" not in played(lesson, outage)["measured"]
    assert "choice" in played(lesson, (*outage, *lesson.task.answer[heal:]))["measured"]


@pytest.mark.slow
def test_crash_of_a_kubelet_counts_for_neither_task_nor_prediction():
    lesson = catalogue.current().numbered("5.1")
    stop = lesson.task.answer.index("fault kill_process machine=worker-2 process=kubelet")
    crash = ("fault crash_process machine=worker-2 process=kubelet", "run 30s")
    trial = Trial(catalogue.current().clusters[lesson.cluster], questions_of(lesson), (), lesson.files)

    trial.play([*lesson.task.answer[:stop], *crash])
    assert trial.verdict["parts"][-1]["message"].startswith("A crash is followed by a restart.")

    trial.play(lesson.task.answer[stop:])
    assert 40 <= trial.verdict["measured"]["number"]["value"] <= 55


@pytest.mark.slow
def test_predicted_number_counts_from_the_event_of_its_question():
    lesson = next(lesson for lesson in LESSONS if lesson.number == "7.1")
    earlier = ("kubectl scale deployment web --replicas=2 -n shop", "run 2s")

    assert played(lesson, earlier)["begun"] is None
    sandbox = sandbox_after(lesson, (*earlier, lesson.task.answer[0], "run 2s"))
    cut = sandbox.task.evidence.of(MachineWentDown)[-1]
    assert judge_task(sandbox)["begun"] == cut.at


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["kill_process", "freeze"])
def test_takeover_is_caused_by_a_fault_during_the_last_renewal(fault):
    lesson = catalogue.current().numbered("7.1")
    cluster = sandbox_after(lesson, ("run 5s",)).cluster
    changes = reversed(cluster.world.journal.recent())
    renewal = next(each for each in changes if "kube-controller-manager: renewed" in each.fact.describe())
    lines = (
        f"run {renewal.at - cluster.spec.arrival - 1_000}us",
        f"fault {fault} machine={{controller-manager-leader}} process=controller-manager",
        *lesson.task.answer[1:],
    )

    assert cards_of(lesson, lines)


@pytest.mark.slow
def test_old_servers_keep_running_unready_during_their_grace_period():
    lesson = next(lesson for lesson in LESSONS if lesson.number == "7.5")
    before_the_cut = lesson.task.answer[: lesson.task.answer.index("fault power_off machine=worker-2")]

    pods = sandbox_after(lesson, (*before_the_cut, "run 120s")).projection.tables["pods"].values()
    old = [(pod["node"], pod["ready"], pod["grace"]) for pod in pods if pod["deleting"] is not None]

    assert sorted(old) == [(f"worker-{number}", False, seconds(7260)) for number in (1, 2, 3)]


@pytest.mark.slow
def test_failed_chain_search_is_not_repeated():
    lesson = next(lesson for lesson in LESSONS if lesson.number == "5.7")
    sandbox = sandbox_after(lesson, lesson.task.answer)
    explained = replace(lesson.explain.asked, links=("leader_elected",))
    task = OpenTask(replace(questions_of(lesson), explained=explained), sandbox.task.evidence)
    searched = []

    def find(number):
        searched.append(number)
        return sandbox.cluster.world.journal.find(number)

    assert not task.find_chain(find) and searched
    searched.clear()
    assert not task.find_chain(find) and not searched


@pytest.mark.lesson_has("task.another")
def test_other_solution_passes(lesson):
    assert played(lesson, lesson.task.another)["passed"]


def ways(lesson):
    """The lesson's own answer, and another one if it has one."""
    return tuple(filter(None, (lesson.task.answer, lesson.task.another)))


@pytest.mark.lesson_has("explain")
def test_every_solution_produces_the_whole_chain(lesson):
    asked = lesson.explain.asked
    for way in ways(lesson):
        assert played(lesson, way)["passed"], way
        sandbox = sandbox_after(lesson, way)
        evidence, find = sandbox.task.evidence, sandbox.cluster.world.journal.find
        chain = next(filter(None, find_chains(find, evidence, asked)), None)
        assert chain is not None, f"the record of {way} lacks one of {asked.links}"
        assert list(chain) == [*asked.links, asked.effect]
        effect = chain.pop(asked.effect)
        assert len({link.message for link in chain.values()}) == len(asked.links)
        assert all(link.at <= effect.at for link in chain.values())


@pytest.mark.lesson_has("explain")
def test_handout_has_the_recorded_chain(lesson):
    assert lesson.chain == told(cards_of(lesson, lesson.task.answer)), "run: manage.py lesson chain FILE"


@pytest.mark.lesson_has("explain")
def test_chain_never_uses_a_missing_change(lesson):
    sandbox = sandbox_after(lesson, lesson.task.answer)
    find, evidence = sandbox.cluster.world.journal.find, sandbox.task.evidence
    asked = lesson.explain.asked
    chain = next(filter(None, find_chains(find, evidence, asked)))

    for name in asked.links:
        gone = chain[name].change.number
        rest = Evidence(evidence.arrival)
        rest.begin_again(change for change in evidence.changes if change.number != gone)
        found = next(
            filter(
                None,
                find_chains(lambda number, gone=gone: find(number) if number != gone else None, rest, asked),
            ),
            {},
        )
        assert gone not in [link.change.number for link in found.values()]


@pytest.mark.lesson_has("explain")
def test_recorded_card_order_is_right_and_wrong_cards_are_detected(lesson):
    for way in ways(lesson):
        cards = cards_of(lesson, way)
        steps = solution(cards)
        right, wrong = list(map(cards.index, steps)), [each for each in cards if "because" in each]

        assert len(steps) == len(lesson.explain.asked.links) + 1 and len(wrong) == 3
        assert first_mistake(cards, right) is None
        assert [step["moment"]["at"] for step in steps] == sorted(step["moment"]["at"] for step in steps)
        began = steps[0]["message"]
        assert began.startswith(("You ", "A colleague ")) or began.endswith(" lost its power."), began
        assert len({card["message"] for card in cards}) == len(cards)
        for card in cards:
            assert re.fullmatch(r"[A-Za-z][^{}]+[^ ]\.", card["message"]) and "  " not in card["message"], (
                card
            )
        for card in wrong:
            assert sum(len(piece.split()) for piece in card["because"] if isinstance(piece, str)) >= 8
            for index in range(len(right)):
                mistaken = [*right[:index], cards.index(card), *right[index + 1 :]]
                assert first_mistake(cards, mistaken) == cards.index(card)


@pytest.mark.lesson_has("explain")
def test_effect_before_its_command_is_a_mistake(lesson):
    cards = cards_of(lesson, lesson.task.answer)
    right = list(map(cards.index, solution(cards)))

    after_act = next(card for card in right if right[0] in cards[card]["needs"])

    assert first_mistake(cards, [*right[1:], right[0]]) == after_act
    assert first_mistake(cards, [right[-1], *right[:-1]]) == right[-1]


@pytest.mark.slow
def test_independent_links_may_be_swapped():
    lesson = next(lesson for lesson in LESSONS if lesson.number == "5.7")
    cards = cards_of(lesson, lesson.task.answer)
    fault, command, removed, kept, stopped, failed = map(cards.index, solution(cards))

    assert first_mistake(cards, [fault, command, stopped, removed, kept, failed]) is None
    assert first_mistake(cards, [fault, command, removed, stopped, kept, failed]) is None
    assert first_mistake(cards, [fault, removed, command, kept, stopped, failed]) == removed


@pytest.mark.lesson_has("explain")
def test_cards_use_short_names_of_pods(lesson):
    pods = sandbox_after(lesson, lesson.task.answer).projection.shop_pods
    long_names = [name for key, name in pods.items() if name != short_name(key)]

    for card in cards_of(lesson, lesson.task.answer):
        if not card["message"].startswith("You typed: "):
            assert not any(name in card["message"] for name in long_names), card


@pytest.mark.lesson_has("explain")
def test_cards_are_stable_per_learner(lesson):
    assert cards_of(lesson, lesson.task.answer) == cards_of(lesson, lesson.task.answer)


def test_card_order_differs_between_learners():
    lesson = catalogue.current().numbered("0.1")
    first = {cards_of(lesson, lesson.task.answer, seed=str(seed))[0]["message"] for seed in range(20)}

    assert len(first) > 4


@pytest.mark.slow
def test_refused_delete_counts_for_neither_task_nor_prediction():
    lesson = next(lesson for lesson in LESSONS if lesson.number == "4.1")
    crash = "fault kill_process machine=cp-1 process=controller-manager"
    rounds = lesson.task.answer[: lesson.task.answer.index(crash)]
    refused = (*rounds, crash, "run 3s", "kubectl delete pod {pod:web}", "run 40s")  # without the namespace

    verdict = played(lesson, refused)

    assert verdict["parts"][-1]["message"] == "You still have to delete one of the web pods."
    assert verdict["measured"] == {}


def test_card_quotes_the_typed_command():
    lesson = catalogue.current().numbered("0.1")
    sandbox = sandbox_after(lesson, lesson.task.answer)
    typed = sandbox.task.evidence.of(CommandGiven)[-1].fact.line

    first = solution(cards_of(lesson, lesson.task.answer))[0]["message"]

    assert typed.startswith("kubectl delete pod web-") and first == f"You typed: {typed}."


def test_everything_a_lesson_names_exists():
    for lesson in LESSONS:
        assert lesson.cluster in catalogue.current().clusters, lesson.number
        assert all(question.measure in MEASURES for question in predictions_in(lesson)), lesson.number
    for lesson in WITH_ANSWER:
        assert {part.check for part in lesson.task.judged} <= set(CHECKS), lesson.number


def test_every_highlighted_word_has_a_shape_on_the_stage(lesson):
    sandbox = sandbox_after(lesson, ())
    tables = sandbox.projection.tables
    words = {
        shape
        for part in lesson.parts
        if isinstance(part, Prose)
        for shape in re.findall(r'data-shape="([^"]+)"', part.html)
    }

    assert words
    for shape in words:
        table, _, key = shape.partition("/")
        assert any(fnmatchcase(each, key) for each in tables[table]), f"{shape} is not in the picture"


def test_hints_refer_to_existing_evidence(lesson):
    hints = lesson.task.hints
    sandbox = sandbox_after(lesson, lesson.task.answer)
    references = [f"{name}/{key}" for name, table in sandbox.projection.tables.items() for key in table]

    assert len(hints) == 3 if lesson.incident else len(hints) <= 3
    assert not hints or not hints[-1].look
    for hint in filter(lambda hint: hint.look, hints):
        pattern = re.compile(re.escape(hint.look).replace(r"\*", ".*"))
        assert hint.look.startswith("part:") or any(map(pattern.fullmatch, references)), hint.look


def test_every_check_measure_and_effect_is_used_by_a_lesson():
    used = {part.check for lesson in LESSONS if lesson.task for part in lesson.task.judged}
    assert used == CHECKS.keys() - {"status_forged", "too_few_ready"}  # exercises use these
    measures = {question.measure for lesson in LESSONS for question in predictions_in(lesson)}
    assert measures == MEASURES.keys() - {"recorded_shape"}  # the lesson format offers it to authors
    assert {lesson.explain.asked.effect for lesson in LESSONS if lesson.explain} >= set(EFFECTS)
    links = {link for lesson in LESSONS if lesson.explain for link in lesson.explain.asked.links}
    assert links | set(EFFECTS) >= set(LINKS)


@pytest.mark.lesson_has("explain_blocks")
def test_every_point_has_an_answer_when_the_task_is_passed(lesson):
    for way in ways(lesson):
        trial = trial_after(lesson, way)
        for point in points_in(lesson):
            asked = build_question(
                lesson, point, locate(trial.evidence, point.moment.fact, point.moment.where, point.right)
            )
            first = recorded(trial.evidence, trial.evidence.arrival, point.moment.fact, point.moment.where)

            assert asked and first.at <= trial.verdict["parts"][-1]["at"]
            reasons = {shapes.why_wrong(point.wrong, each) for each in {*asked["among"]} - {*asked["right"]}}
            assert reasons == {reason for _, reason in point.wrong}


def test_figures_are_registered():
    assert FIGURES


def test_no_sentence_is_repeated_after_one_command(lesson):
    trial = trial_after(lesson, lesson.task.answer)
    pods = set(map(short_name, trial.sandbox.projection.shop_pods))
    told = []

    for point in trial.turning_points():
        words = [word for word in point["message"].split() if word.strip(".,:") not in pods]
        assert words not in told, point["message"]
        told = [] if point["event"] == "command" else [*told, words]


def test_timed_stop_names_its_own_time():
    for lesson in WITH_ANSWER:
        for stop in lesson.task.turning_points:
            named = re.match(r"(\d+) s (later|after)", stop.message)
            if stop.seconds and named:
                assert int(named[1]) == stop.seconds, f"{lesson.number}: {stop.message}"


@pytest.mark.lesson_has("explain")
def test_times_of_a_chain_never_go_back(lesson):
    times = [card["moment"]["after"] for card in solution(cards_of(lesson, lesson.task.answer))]

    assert times == sorted(times)


def test_no_table_has_an_empty_header():
    for lesson in LESSONS:
        texts = [part.html for part in lesson.parts if isinstance(part, Prose)]

        assert not any("<th></th>" in text for text in texts), lesson.number


@pytest.mark.parametrize(("taken", "length"), [(130, 150), (131, 300), (281, 600), (5_000, 600)])
def test_baseline_of_an_incident_covers_the_time_that_the_learner_took(taken, length):
    incident = replace(catalogue.current().numbered("8.7").task.incident, within=300)

    assert baseline_length(incident, seconds(taken)) == seconds(length)


def test_commands_of_the_main_button_keep_a_learner_with_the_others():
    lessons = [lesson for lesson in catalogue.current().lessons if lesson.task and not lesson.variant]
    personal = []
    for lesson in lessons:
        offered = lesson.task.list_offered_commands(lesson.files)
        for line in (line for part in lesson.task.parts for line in part.typed):
            command = build_command(RunLine(line), lesson.files)
            if not is_offered(command.line(), offered):
                personal.append((lesson.number, line))

    assert personal == []
