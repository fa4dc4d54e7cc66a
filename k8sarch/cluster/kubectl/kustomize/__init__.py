"""Kustomize, for `kubectl kustomize` and `-k`: builds objects from a folder with a kustomization.yaml.

Source: kubectl.docs.kubernetes.io/references/kustomize; kustomize `api/internal/target/kusttarget.go`.
Simplified: a kustomization cannot use `replacements`, `vars`, Helm charts, plugins or the address of a
repository. The command tells you so.
"""

from .builder import build
from .kustomization import KustomizeError

__all__ = ["KustomizeError", "build"]
