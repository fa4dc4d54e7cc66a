"""The wall: one tile for each learner of a class, with a picture of their cluster."""
