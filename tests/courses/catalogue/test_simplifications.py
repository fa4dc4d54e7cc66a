"""What is not simulated is read from the docstrings of the simulation."""

from courses.catalogue.simplifications import notes_by_activity, notes_in


def test_a_note_runs_to_the_end_of_its_paragraph():
    docstring = (
        "What it is.\n\nSimplified: no joint\nmembership.\n\nMore. Simplified: one disk. Simplified: no TLS."
    )

    assert notes_in(docstring) == ["No joint membership.", "One disk.", "No TLS."]


def test_notes_are_sorted_by_what_a_learner_does(tmp_path):
    for module in ("etcd/raft", "kubelet/volumes", "controllers/volume_binder", "controllers/job"):
        path = tmp_path / f"{module}.py"
        path.parent.mkdir(exist_ok=True)
        path.write_text('"""A module.\n\nSimplified: less.\n"""\n')
    (tmp_path / "spec.py").write_text('"""A spec."""\n')

    assert [(activity.slug, notes) for activity, notes in notes_by_activity(tmp_path).items()] == [
        ("workloads", [("controllers/job", "Less.")]),
        ("storage", [("controllers/volume_binder", "Less."), ("kubelet/volumes", "Less.")]),
        ("control-plane", [("etcd/raft", "Less.")]),
    ]
