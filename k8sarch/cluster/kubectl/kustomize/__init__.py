class KustomizeError(Exception):
    pass


def build(*a):
    raise KustomizeError("this terminal lacks Kustomize")
