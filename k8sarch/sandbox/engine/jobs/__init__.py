"""Runs of a cluster without a page: replays, checks, proofs, experiments and recordings.

A job is a plain function from a tape or a checkpoint to a result. `pool.py` runs it in a worker process, so
it needs no time slices, and a crash ends only that job. A worker has no database and none of the site's
settings. Arguments and results are pickled.
"""
