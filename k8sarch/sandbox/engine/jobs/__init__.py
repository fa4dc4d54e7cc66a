"""Runs of a cluster without a page: replays, assessments, proofs, experiments and recordings."""
