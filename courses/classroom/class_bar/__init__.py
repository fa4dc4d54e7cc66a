"""The class bar: the part of a learner's page that shows what happens in the class."""
