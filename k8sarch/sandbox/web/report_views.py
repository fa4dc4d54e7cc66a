"""The failure report of a sandbox: its page, its file, and the copies in which its runs are watched.

The URL of a report names a branch, a number of commands and an instant, so the report never changes.
"""

import re
from dataclasses import replace
from typing import Any
from uuid import UUID

from asgiref.sync import sync_to_async
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.http import Http404, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.http import urlencode
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST

from k8sarch.cluster import SpecError, release
from k8sarch.sandbox.engine.host.host import host
from k8sarch.sandbox.engine.jobs.pool import JobFailed, ServerBusy
from k8sarch.sandbox.engine.jobs.reports import Baseline
from k8sarch.sandbox.limits import COPIES_PER_PERSON, SEEK_MAX
from k8sarch.sandbox.models import BranchRecord, SandboxRecord
from k8sarch.sandbox.policy import get_policy
from k8sarch.sandbox.storage import checkpoints, store
from k8sarch.sandbox.web.identity import known_owner, owner_of
from k8sarch.sandbox.web.reports import Reporter, Results
from k8sarch.sandbox.web.rights import find_report_refusal, right_to
from k8sarch.site.htmx import HtmxRequest
from k8sarch.whatif import Cell, Outcome, Row
from k8sarch.whatif.html import render_html

# Microseconds of cluster time between the last command and the start of a failure report. This gives the
# command time to take effect, even if the clock is paused.
REPORT_SETTLING_TIME = 30_000_000

Context = dict[str, Any]
SPACE_IN_TIME = re.compile(r" (?=min\b|s\b)|(?<=min) ")  # a line must not break there


def _load_record(request: HtmxRequest, sandbox_id: UUID) -> SandboxRecord:
    """Return a sandbox whose report the visitor may see. Raises Http404, PermissionDenied."""
    if right_to(sandbox_id, known_owner(request.session), request.user) is None:
        raise Http404(_("This sandbox does not exist, or you do not have access to it."))
    record = SandboxRecord.objects.get(id=sandbox_id)
    if refusal := find_report_refusal(record):
        raise PermissionDenied(refusal)
    return record


@sync_to_async
def _load_reporter(
    request: HtmxRequest, sandbox_id: UUID, branch_id: int, commands: int, at: int
) -> tuple[SandboxRecord, Reporter]:
    record = _load_record(request, sandbox_id)
    try:
        tape = store.load_tape_of_branch(record, branch_id)
    except SpecError as error:
        raise Http404(str(error)) from error
    # The saved end of a running branch is a little behind.
    if tape is None or not tape.spec.arrival <= at <= tape.end + SEEK_MAX:
        raise Http404(_("The history on which this report was made no longer exists."))
    lines = tape.cut(at).lines[:commands]
    end = max(at, lines[-1][0] + REPORT_SETTLING_TIME) if lines else at
    tape = replace(tape, lines=lines, release=release(), end=end)
    return record, Reporter(sandbox_id, tape, owner_of(request.session))


@require_GET
@never_cache
async def ask(request: HtmxRequest, sandbox_id: UUID) -> HttpResponse:
    """Redirect to the report on the instant that the sandbox shows."""
    record = await sync_to_async(_load_record)(request, sandbox_id)
    if sandbox := host.worker.sandboxes.get(sandbox_id):
        record.attempt, record.branch, record.position = sandbox.attempt, sandbox.branch.letter, sandbox.now
    try:
        branch = await sync_to_async(store.load_branch)(record, record.branch)
        tape = await sync_to_async(store.load_tape_of_branch)(record, branch.id)
    except (BranchRecord.DoesNotExist, SpecError):
        tape = None
    if tape is None:  # its page says what is wrong
        return redirect("sandbox:show", sandbox_id)
    at = max(record.position, tape.spec.arrival)
    return redirect("sandbox:report", sandbox_id, branch.id, len(tape.cut(at).lines), at)


@require_GET
@never_cache
async def show(request: HtmxRequest, **position: Any) -> HttpResponse:
    """Show the report as far as it is known, and have the rest computed.

    `cell` selects a cell, and `prove` asks for the proof of its repair. A page that polls says in `seen` what
    it has, and gets nothing if that is all.
    """
    record, reporter = await _load_reporter(request, **position)
    results = reporter.find_results()
    context: Context = {"sandbox": record, "results": results, "at": reporter.tape.end // 1_000_000}
    if results is not None and results.finished:
        context |= _describe_selection(reporter, results, request.GET.get("cell", ""))
    try:
        if results is None or not results.is_complete:
            context["is_pending"] = True
            reporter.start_rows()
        elif "prove" in request.GET and context.get("repair") and not context["proof"]:
            context["is_pending"] = context["is_proving"] = True
            reporter.start_proof(results, context["repair"])
    except ServerBusy:
        context["is_waiting"] = True
    except JobFailed as error:
        context |= {"error": str(error), "is_pending": False, "is_proving": False}
    state = f"{results.finished if results else ''}-{'is_waiting' in context}"
    if context.get("is_pending") and request.GET.get("seen") == state:
        return HttpResponse(status=204)
    query = {name: request.GET[name] for name in ("cell", "prove") if name in request.GET}
    context["poll_url"] = f"{request.path}?{urlencode(query | {'seen': state})}"
    return await sync_to_async(_render_report)(request, context, results)


def _list_cells(results: Results) -> dict[str, Cell]:
    """Return the known cells by their IDs, such as "2-0" for the first of the third row."""
    plan, cells = results.baseline.plan, {}
    for row, failure in enumerate(plan.failures[: results.finished]):
        for column, workload in enumerate(plan.workloads):
            if failure.key in results.errors:
                cells[f"{row}-{column}"] = Cell(Outcome.UNTESTED, "not tested", results.errors[failure.key])
            else:
                cells[f"{row}-{column}"] = results.rows[failure.key].cells[workload.key]
    return cells


def _describe_selection(reporter: Reporter, results: Results, cell_id: str) -> Context:
    """Return the context of the cell with this ID, or else of the worst one."""
    cells, report = _list_cells(results), results.report
    if cell_id not in cells:
        cell_id = max(cells, key=lambda key: cells[key].severity)
    row, column = map(int, cell_id.split("-"))
    failure, workload, cell = report.plan.failures[row], report.plan.workloads[column], cells[cell_id]
    return {
        "cells": cells,
        "selected": cell_id,
        "failure": failure,
        "cell": cell,
        "can_watch": cell.outcome != Outcome.UNTESTED,
        "copies_kept": COPIES_PER_PERSON,
        "luck": report.describe_luck(workload),
        "repair": report.find_repair(workload) if results.is_complete and cell.exceeds() else None,
        "proof": reporter.find_proof(workload),
    }


def _describe_cell(cells: dict[str, Cell], cell_id: str) -> Context | None:
    if cell := cells.get(cell_id):
        return {"id": cell_id, "outcome": cell.outcome, "label": SPACE_IN_TIME.sub("\u00a0", cell.label)}
    return None


def _render_report(request: HtmxRequest, context: Context, results: Results | None) -> HttpResponse:
    if results is not None:
        plan, cells = results.baseline.plan, context.get("cells", {})
        context |= {
            "plan": plan,
            "grid": [
                (failure, [_describe_cell(cells, f"{row}-{column}") for column in range(len(plan.workloads))])
                for row, failure in enumerate(plan.failures)
            ],
            "has_namespaces": len({workload.namespace for workload in plan.workloads}) > 1,
            "unplayed": [
                f"{failure.title}: {results.errors[failure.key]}"
                for failure in plan.failures
                if failure.key in results.errors
            ],
            "untested_count": len(plan.untested) + len(results.errors),
            "lucky": list(filter(results.report.describe_luck, plan.workloads)),
        }
    if cell := context.get("cell"):
        context["causes"] = [(cause, get_policy().find_lesson(cause.lesson)) for cause in cell.causes]
    return render(request, "sandbox/report.html", context)


@require_GET
@never_cache
async def download(request: HtmxRequest, **position: Any) -> HttpResponse:
    """Return the report as one HTML file, with the proofs so far."""
    record, reporter = await _load_reporter(request, **position)
    results = reporter.find_results()
    if results is None or not results.is_complete:
        return _redirect_to_expired(request, reverse("sandbox:report", kwargs=position))
    proofs = {
        workload.key: proof.verdict
        for workload in results.baseline.plan.workloads
        if (proof := reporter.find_proof(workload))
    }
    text = await sync_to_async(render_html)(results.report, proofs, results.errors, name=record.name)
    return HttpResponse(text, headers={"Content-Disposition": 'attachment; filename="failure-report.html"'})


@require_POST
async def watch(request: HtmxRequest, **position: Any) -> HttpResponse:
    """Open the run of a `failure` in a copy of the sandbox. The visitors go to the workload of `cell`."""
    record, reporter = await _load_reporter(request, **position)
    url = f"{reverse('sandbox:report', kwargs=position)}?{urlencode({'cell': request.POST.get('cell', '')})}"
    results = reporter.find_results()
    if results is None or (row := results.rows.get(request.POST.get("failure", ""))) is None:
        return _redirect_to_expired(request, url)
    column = request.POST.get("cell", "").partition("-")[2]
    for index, workload in enumerate(results.baseline.plan.workloads):
        if str(index) == column and workload.entrance:  # visitors do not change what happens to the pods
            row = replace(row, lines=((row.start, f"visitors {workload.entrance}"), *row.lines))
    try:
        copy, deleted = await sync_to_async(_save_run)(reporter.owner, record, results.baseline, row)
    except store.TooMany as error:
        messages.error(request, str(error))
        return redirect(url)
    for sandbox_id in deleted:
        await host.lifecycle.close_deleted(sandbox_id)
    return redirect(reverse("sandbox:show", args=[copy.id], query={"report": url}))


def _redirect_to_expired(request: HtmxRequest, url: str) -> HttpResponse:
    messages.info(
        request, _("The server has to compute this report again. Try once more when it is complete.")
    )
    return redirect(url)


def _save_run(
    owner: str, source: SandboxRecord, baseline: Baseline, row: Row
) -> tuple[SandboxRecord, list[UUID]]:
    """Return a copy that stands at the start of a run, and the IDs of the older copies that it replaces."""
    with transaction.atomic():
        deleted = store.make_room_for_copy(owner, SandboxRecord.RUN, kept=source.id)
        copy = store.create_from_tape(
            owner=owner,
            kind=SandboxRecord.RUN,
            name=_("Copy: {failure}").format(failure=row.failure.title)[:80],
            tape=replace(baseline.tape, lines=baseline.tape.lines + row.lines),
            position=row.start,
            end=row.end,
            is_revealed=True,  # or there would be no report
        )
    checkpoints.write(copy.id, baseline.checkpoint)
    return copy, deleted
