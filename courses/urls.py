"""The URLs of lessons and classes, grouped by feature."""

from django.urls import include, path, register_converter

from courses import redirects, views
from courses.accounts.views import invitations, join, members, my_data, passwords, sign_in, team
from courses.accounts.views import people as people_tab
from courses.authoring import urls as authoring
from courses.classroom import views as classroom
from courses.classroom.class_bar import views as class_bar
from courses.classroom.console import views as console
from courses.classroom.faults import views as faults
from courses.classroom.help import views as help
from courses.classroom.lectures import views as lectures
from courses.classroom.projector import views as projector
from courses.classroom.sessions import views as sessions
from courses.exams import urls as exams
from courses.gradebook import urls as grades
from courses.learning import challenge_views, slider_views, tour_views
from courses.learning import views as learning
from courses.lti import urls as lti
from courses.lti.platforms import urls as platforms
from courses.operators import views as operators
from courses.practice import exam_views, exercise_views, question_views
from courses.rehearsal import views as rehearsal

app_name = "courses"
register_converter(redirects.MovedLessonConverter, "moved")

LESSON = "lessons/<slug:module>/<slug:slug>/"
EXAM_QUESTION = "practice/exams/<int:exam_id>/questions/<int:number>/"
EXERCISE = "practice/tasks/<slug:exercise>/"
CLASS = "teach/classes/<int:class_id>/"
SESSION = f"{CLASS}sessions/<int:session_id>/"
LECTURE = f"{CLASS}lectures/<int:lecture_id>/"

everybody = [
    path("lessons/<moved:address>", redirects.redirect_to_lesson, name="moved_lesson"),
    path("", views.home, name="home"),
    path("not-simulated/", views.not_simulated, name="not_simulated"),
]

accounts = [
    path("sign-in/", sign_in.sign_in, name="sign_in"),
    path("sign-out/", sign_in.sign_out, name="sign_out"),
    path("password/", passwords.change, name="password"),
    path("password/forgotten/", passwords.forgotten, name="password_forgotten"),
    path("password/new/<uidb64>/<token>/", passwords.new, name="password_new"),
    path("me/", my_data.mine, name="mine"),
    path("me/earlier-progress/", sign_in.earlier_progress, name="earlier_progress"),
    path("me/export/", my_data.export, name="export"),
    path("me/remove/", my_data.remove, name="remove_mine"),
]

learners = [
    path("course/", views.course_page, name="course"),
    path("components/<slug:component>/", views.component_page, name="component"),
    path("lessons/", views.lessons, name="lessons"),
    path("paths/<slug:path_slug>/", views.path_end, name="path_end"),
    path("search/", views.search_lessons, name="search"),
    path("glossary/", views.glossary, name="glossary"),
    path("review/", learning.review, name="review"),
    path("skip/<slug:module>/", learning.skip, name="skip"),
    path("sources/", views.sources, name="sources"),
    path("what-next/", views.what_next, name="what_next"),
    path(f"{LESSON}notes/", views.notes, name="notes"),
    path(f"{LESSON}handout/", views.handout, name="handout"),
    path("handouts/<slug:module>/", views.handout, name="module_handout"),
    path(LESSON, learning.lesson, name="lesson"),
    path(f"{LESSON}strip/", learning.strip, name="strip"),
    path(f"{LESSON}tour/", tour_views.recording, name="tour_recording"),
    path(f"{LESSON}tour/step/", tour_views.save_step, name="tour_step"),
    path(f"{LESSON}tour/explore/", tour_views.explore, name="tour_explore"),
    path(f"{LESSON}predict/", learning.predict, name="predict"),
    path(f"{LESSON}explain/", learning.explain, name="explain"),
    path(f"{LESSON}blocks/<slug:key>/", learning.finish_block, name="block"),
    path(f"{LESSON}hint/", learning.hint, name="hint"),
    path(f"{LESSON}answer/<slug:quiz>/", learning.answer, name="answer"),
    path(f"{LESSON}check/", learning.check, name="check"),
    path(f"{LESSON}incident/", learning.incident, name="incident"),
    path(f"{LESSON}post-mortem/", learning.post_mortem, name="post_mortem"),
    path(f"{LESSON}design/test/", challenge_views.design_test, name="design_test"),
    path(f"{LESSON}design/frames/", challenge_views.last_frames, name="design_frames"),
    path("designs/<str:token>/", challenge_views.shared, name="design_result"),
    path("designs/<str:token>/frames/", challenge_views.shared_frames, name="design_result_frames"),
    path("sliders/<slug:name>/frames/", slider_views.frames, name="slider_frames"),
    path("sliders/<slug:name>/", slider_views.slider, name="slider"),
    path("practice/", exam_views.practice, name="practice"),
    path("practice/exams/", exam_views.begin, name="exam_begin"),
    path("practice/exams/<int:exam_id>/", exam_views.page, name="exam"),
    path("practice/exams/<int:exam_id>/end/", exam_views.end, name="exam_end"),
    path("practice/exams/<int:exam_id>/grade/", exam_views.grade, name="exam_grade"),
    path(EXAM_QUESTION, question_views.page, name="exam_question"),
    path(f"{EXAM_QUESTION}picture/", question_views.picture, name="exam_picture"),
    path(EXERCISE, exercise_views.page, name="exercise"),
    path(f"{EXERCISE}check/", exercise_views.check, name="exercise_check"),
    path(f"{EXERCISE}hint/", exercise_views.hint, name="exercise_hint"),
    path(f"{EXERCISE}another/", exercise_views.another, name="exercise_another"),
    path("join/", join.join, name="join"),
    path("join/roster/", join.claim, name="claim"),
    path("invitations/<str:link_token>/", invitations.invitation, name="invitation"),
    path("join/leave/", join.leave, name="leave"),
    path("join/personal-code/", join.restore, name="restore_place"),
    path("join/personal-code/new/", join.replace_code, name="replace_code"),
]

classes = [
    path("teach/", classroom.teach, name="teach"),
    path("teach/classes/new/", classroom.class_new, name="class_new"),
    path(f"{CLASS}joining/", classroom.class_joining, name="class_joining"),
    path("teach/learners/<slug:learner_id>/sandbox/", classroom.watch_learner, name="watch_learner"),
]

consoles = [
    path(f"{CLASS}live/", console.console_page, name="live"),
    path(f"{CLASS}live/begin/", console.teach, name="live_begin"),
    path(f"{CLASS}live/end/", console.end, name="live_end"),
    path(f"{CLASS}live/hold/", console.hold, name="hold"),
    path(f"{CLASS}live/demo/", rehearsal.begin_demo, name="live_demo"),
    path(f"{CLASS}rehearsal/remove/", rehearsal.remove, name="rehearsal_remove"),
    path(f"{CLASS}projector/", projector.projector, name="projector"),
    path(f"{CLASS}projector/show/", projector.set_projector, name="projector_show"),
    path(f"{CLASS}faults/", faults.begin, name="class_fault"),
    path(f"{CLASS}faults/<int:fault_id>/undo/", faults.undo, name="class_fault_undo"),
    path(SESSION, sessions.summary_page, name="session"),
    path(f"{SESSION}remove/", sessions.remove, name="session_remove"),
]

results = [
    *grades.urlpatterns,
    path(CLASS, include("courses.insights.urls")),
]

in_class = [
    path(f"{CLASS}members/<int:member_id>/lower/", help.lower_hand, name="lower_hand"),
    path(f"{CLASS}offers/message/", help.send_message, name="send_message"),
    path(f"{CLASS}offers/question/", help.ask_question, name="ask_question"),
    path(f"{CLASS}offers/<int:offer_id>/reveal/", help.reveal_offer, name="reveal_offer"),
    path(f"{CLASS}offers/<int:offer_id>/withdraw/", help.withdraw_offer, name="withdraw_offer"),
    path("class/removal/close/", class_bar.close_removal, name="close_removal"),
    path("class/hand/", class_bar.raise_hand, name="raise_hand"),
    path("class/hand/lower/", class_bar.lower_hand, name="lower_own_hand"),
    path("class/offers/<int:offer_id>/", class_bar.answer_offer, name="answer_offer"),
]

following = [
    path(f"{LECTURE}steps/", lectures.steps, name="lecture_steps"),
    path(f"{LECTURE}show/", lectures.show, name="lecture_show"),
    path("class/lectures/<int:lecture_id>/", lectures.follow, name="follow"),
    path("class/lectures/<int:lecture_id>/answers/", lectures.answer, name="lecture_answers"),
]

people = [
    path(f"{CLASS}people/", people_tab.people, name="people"),
    path(f"{CLASS}people/add/", team.invite, name="people_add"),
    path(f"{CLASS}people/remove/", team.remove, name="remove_instructor"),
    path(f"{CLASS}people/hand-over/", team.hand_over, name="people_hand_over"),
    path(f"{CLASS}people/withdraw/", team.withdraw, name="people_withdraw"),
    path(f"{CLASS}people/role/", team.set_role, name="people_role"),
    path(f"{CLASS}people/tutor/", team.set_tutor, name="people_tutor"),
    path(f"{CLASS}people/notes/<int:note_id>/delete/", members.delete_note, name="member_note_delete"),
    path(f"{CLASS}people/import/", people_tab.import_roster, name="people_import"),
    path(f"{CLASS}people/links/", people_tab.personal_links, name="people_links"),
    path(f"{CLASS}people/sign-in/", people_tab.require_sign_in, name="people_sign_in"),
    path(f"{CLASS}people/unlock/", people_tab.unlock, name="people_unlock"),
    path(f"{CLASS}people/remove-members/", people_tab.remove_members, name="people_remove_members"),
    path(f"{CLASS}end/", team.end, name="class_end"),
    path(f"{CLASS}members/<int:member_id>/", members.member, name="member"),
    path(f"{CLASS}members/<int:member_id>/notes/", members.add_note, name="member_note"),
    path(f"{CLASS}members/<int:member_id>/edit/", members.edit, name="member_edit"),
    path(f"{CLASS}members/<int:member_id>/link/", members.personal_link, name="member_link"),
    path(f"{CLASS}members/<int:member_id>/rename/", members.rename, name="member_rename"),
    path(f"{CLASS}members/<int:member_id>/code/", members.replace_code, name="member_code"),
    path(f"{CLASS}members/<int:member_id>/merge/", members.merge, name="member_merge"),
    path(f"{CLASS}members/<int:member_id>/remove/", members.remove, name="member_remove"),
]

staff = [
    path("operators/", operators.page, name="operators"),
    path("operators/state/", operators.state, name="operators_state"),
    *platforms.urlpatterns,
]

urlpatterns = [
    *everybody,
    *accounts,
    *learners,
    *classes,
    *authoring.urlpatterns,
    *consoles,
    path("", include("courses.term.urls")),
    *results,
    *exams.urlpatterns,
    *in_class,
    *following,
    *people,
    *lti.urlpatterns,
    *staff,
]
