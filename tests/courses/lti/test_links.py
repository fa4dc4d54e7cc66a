"""Deep linking and line items, with Open edX."""

import shutil

import pytest

from courses import catalogue
from courses.gradebook.scores import scores_of
from courses.learning import progress
from courses.lti.claims import SPEC
from courses.lti.refresh import refresh
from courses.lti.scores import reconcile
from courses.lti.services import LINE_ITEM_SCOPE, Services
from courses.models import Assignment, ClassExam, Classroom, LineItem, LmsCourse
from courses.term.assignments import assign
from tests.support.lms import Form, claims_in

SETTINGS = f"{SPEC}/lti-dl/claim/deep_linking_settings"
EXERCISE = "exercise:node-not-ready"


@pytest.fixture
def lesson(choice_lesson, own_content):
    """The key of a lesson, in a course that also has a practice task."""
    (own_content / "practice").mkdir()
    shutil.copy(catalogue.CONTENT / "practice/node-not-ready.yaml", own_content / "practice")
    return f"lesson:{choice_lesson.number}"


def test_lesson_exercise_and_exam_get_links_and_line_items(
    lms, component, ines, amara, lesson, choice_lesson
):
    midterm = assign(classroom=Classroom.objects.get(), by=None, title="Midterm", points=40)
    exam = ClassExam.objects.create(assignment=midterm)
    for key, url, points in (
        (lesson, choice_lesson.url, 10),
        (EXERCISE, "/practice/tasks/node-not-ready/", 10),
        (f"exam:{midterm.pk}", exam.url, 40),
    ):
        place = lms.connect(like=component)
        ines.pick(place, key)

        assert amara.launch(place).url == url
        [item], title = (
            lms.content_items(place),
            Assignment.objects.get(line_item__url=place.line_item_url).title,
        )
        assert item["lineItem"] == {"label": title, "scoreMaximum": points, "resourceId": key}
    assert ines.launch(place).url == exam.results_url


def test_link_to_a_merged_lesson_opens_its_successor(settings, component, ines):
    settings.LESSON_CONTENT = catalogue.CONTENT

    opened = ines.launch(component, {f"{SPEC}/lti/claim/custom": {"content": "lesson:0.2"}})

    assert opened.url == catalogue.current().numbered("0.1").url


def test_several_are_picked_where_the_lms_allows_it(lms, component, ines, lesson):
    options = claims_in(ines.authorize(component, picks=True)["id_token"])[SETTINGS]
    # The same endpoint, at which we do not recognise Open edX.
    options |= {"data": "opaque", "deep_link_return_url": options["deep_link_return_url"].replace("_", "%5F")}

    answer = ines.pick(component, "class", lesson, EXERCISE, claims={SETTINGS: options})

    assert ["lineItem" in each for each in lms.content_items(component)] == [False, True, True]
    assert claims_in(answer.fields["JWT"])[f"{SPEC}/lti-dl/claim/data"] == "opaque"


def test_only_the_lms_may_frame_the_picker_and_get_its_answer(lms, component, ines):
    picker = ines.launch(component, picks=True)
    answer = ines.post("/lti/pick/", {**Form(picker.content).fields, "action": "cancel"})

    for response, ancestors, action in (
        (picker, lms.address, "'self'"),
        (answer, lms.address, lms.address),
        (ines.get("/teach/"), "'none'", "'self'"),
    ):
        policy = set(response["Content-Security-Policy"].split("; "))
        assert {f"frame-ancestors {ancestors}", f"form-action {action}", "script-src 'self'"} <= policy
        assert response.has_header("X-Frame-Options") == (ancestors == "'none'")


def test_picker_refuses_wrong_people_and_wrong_content(component, ines, lesson, other_room):
    foreign = assign(classroom=other_room, by=None, title="Their exam")
    form = {**Form(ines.launch(component, picks=True).content).fields, "action": "add"}

    for keys in ([], [f"exam:{foreign.pk}"], [lesson, EXERCISE]):
        assert "Nothing was added" in ines.post("/lti/pick/", form | {"content": keys}).text
    assert (
        "not part of this class"
        in ines.launch(component, {f"{SPEC}/lti/claim/custom": {"content": f"exam:{foreign.pk}"}}).text
    )
    assert (
        "Only an instructor"
        in ines.launch(component, {f"{SPEC}/lti/claim/roles": ["Learner"]}, picks=True).text
    )
    LmsCourse.objects.get().classroom.instructors.clear()
    assert "no longer valid" in ines.post("/lti/pick/", form | {"content": lesson}).text
    assert Assignment.objects.get() == foreign


def test_line_item_has_one_assignment_and_an_instructor_chooses_among_links(
    lms, component, ines, amara, lesson
):
    second = lms.connect()
    ines.pick(second, EXERCISE)
    for key in (lesson, EXERCISE):
        ines.pick(component, key)
        amara.launch(component)
    assert LineItem.objects.get().assignment.exercise

    amara.launch(second)
    assert LineItem.objects.get().url == component.line_item_url
    ines.launch(second)
    assert LineItem.objects.get(deployment=second.deployment).url == second.line_item_url


def test_link_in_a_copied_course_is_assigned_when_an_instructor_opens_it(
    component, ines, amara, lesson, choice_lesson
):
    custom = {f"{SPEC}/lti/claim/custom": {"content": lesson}}

    assert amara.launch(component, custom).url == choice_lesson.url and not Assignment.objects.exists()
    ines.launch(component, custom)
    assert LineItem.objects.get().assignment.lesson == choice_lesson.number


def test_line_item_is_found_before_anybody_opens_its_link(lms, ines, lesson):
    place = lms.connect(mode="programmatic")
    ines.launch(place)
    ines.pick(place, lesson)
    # Open edX stores the line item of a deep link, but does not create it.
    headers, [item] = {"Content-Type": "application/vnd.ims.lis.v2.lineitem+json"}, lms.content_items(place)
    made = Services(place.deployment).request(
        "POST", place.line_items_url, LINE_ITEM_SCOPE, headers, item["lineItem"]
    )

    refresh(LmsCourse.objects.get())

    assert LineItem.objects.get().url == made.json()["id"]


def test_work_after_a_launch_reaches_the_gradebook_of_the_lms(
    lms, component, ines, amara, lesson, choice_lesson
):
    ines.pick(component, lesson)
    amara.get(amara.launch(component).url)
    quiz = choice_lesson.quizzes[0]
    right = next(index for index, choice in enumerate(quiz.choices) if choice.is_right)
    progress.answer_quiz(owner=amara.session["owner"], lesson=choice_lesson, quiz=quiz, choice=right)

    reconcile(LmsCourse.objects.get())

    [score] = scores_of(Classroom.objects.get()).of_assignment(Assignment.objects.get())
    assert score.points > 0 and lms.grades(component) == {"amara": pytest.approx(float(score.points) / 10)}
