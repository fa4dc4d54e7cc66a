"""The URLs of the Term tab, and of a learner's term."""

from django.urls import path

from courses.term.views import assignment, groups, overview, plan, week

CLASS = "teach/classes/<int:class_id>/"
TERM = f"{CLASS}term/"
WEEK = f"{TERM}weeks/<int:week_id>/"

urlpatterns = [
    path("class/term/", overview.my_term, name="my_term"),
    path(TERM, overview.term, name="term"),
    path(f"{TERM}time-zone/", overview.zone, name="term_zone"),
    path(f"{TERM}copy/", overview.copy, name="term_copy"),
    path(f"{TERM}assign/", assignment.assign, name="assign"),
    path(f"{TERM}assignments/<int:assignment_id>/", assignment.change, name="assignment"),
    path(f"{TERM}extensions/", assignment.extend, name="extensions"),
    path(f"{TERM}groups/", groups.shift, name="group_dates"),
    path(f"{TERM}plan/", plan.for_term, name="term_plan"),
    path(f"{TERM}weeks/new/", week.add, name="week_new"),
    path(WEEK, week.change, name="week"),
    path(f"{WEEK}move/", week.move, name="week_move"),
    path(f"{WEEK}delete/", week.delete, name="week_delete"),
    path(f"{WEEK}questions/", week.questions, name="week_questions"),
    path(f"{WEEK}questions/<int:question_id>/", week.questions, name="week_question"),
    path(f"{CLASS}plans/", plan.index, name="plans"),
    path(f"{CLASS}plans/<slug:plan>/", plan.page, name="plan"),
]
