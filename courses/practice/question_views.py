"""The page of one question in an exam. Nothing that it sends depends on which answer is right."""

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.gzip import gzip_page
from django.views.decorators.http import require_http_methods, require_safe

from courses.catalogue.questions import Question
from courses.errors import Refused
from courses.learning.chain_cards import solution
from courses.models import ExamAnswer, ExamQuestion, Sitting
from courses.practice import answers, clocks
from courses.practice.exam_views import sitting_view


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@sitting_view
def page(request: HttpRequest, sitting: Sitting, number: int) -> HttpResponse:
    """A POST saves an answer."""
    answer = get_object_or_404(answers.answers_in(sitting), number=number)
    if request.method == "POST":
        return _save(request, answer)
    if sitting.is_over:
        return redirect(sitting.url)
    clocks.add_page_wait(request, sitting.pk)
    context = {
        "sitting": sitting,
        "answer": answer,
        "answers": sitting.answers.order_by("number"),
        "following": sitting.answers.filter(number=number + 1).first(),
        **_describe_fields(answer),
    }
    return render(request, "courses/practice/question.html", context)


def _save(request: HttpRequest, answer: ExamAnswer) -> HttpResponse:
    """The page's script gets only a status. Without JavaScript, the page is shown again."""
    status, reason = 204, ""
    try:
        answers.save_answer(answer, answers.parse_answer(answer.question, request.POST))
    except ValidationError as error:
        status, reason = 400, " ".join(error.messages)
    except Refused as refusal:
        status, reason = 409, str(refusal)
    if request.headers.get("Accept") == "text/plain":
        return HttpResponse(reason, status=status, content_type="text/plain; charset=utf-8")
    if reason:
        messages.error(request, reason)
    return redirect(answer.url)


def _describe_fields(answer: ExamAnswer) -> dict[str, object]:
    """Return the parameters of the lessons' template for this kind of question."""
    content = answer.question.content
    match answer.question.kind:
        case ExamQuestion.CHOICE:
            return {"choices": [{"text": content["choices"][index]["text"]} for index in answer.order]}
        case ExamQuestion.NUMBER:
            return {"scale": Question.model_validate(content)}
        case ExamQuestion.SHAPE:
            return {"shapes": content["among"]}
        case _:
            cards = content["cards"]
            placed = [(index, {"message": cards[index]["message"]}) for index in answer.value or answer.order]
            length = len(solution(cards))
            return {"chain": {"cards": placed, "answer": placed[:length], "rest": placed[length:]}}


@never_cache
@gzip_page
@require_safe
@sitting_view
def picture(request: HttpRequest, sitting: Sitting, number: int) -> HttpResponse:
    """The recording in which a question is answered by a click."""
    recording = get_object_or_404(sitting.answers, number=number).question.picture
    if not recording or sitting.is_over:
        raise Http404("This question has no picture, or the exam is over.")
    return HttpResponse(recording, content_type="application/json")
