"""The lease of a leader: who holds it, and who this process believes holds it."""

from typing import Any

from k8sarch.cluster.api.document import Document
from k8sarch.cluster.api.resources.lease import holder_address
from k8sarch.cluster.apiserver.storage import FOLDERS
from k8sarch.cluster.client.leader_election import holder_of
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.controllers.manager import ControllerManager
from k8sarch.cluster.scheduler.scheduler import Scheduler

from ..view import ClusterView


def lease_of(cluster: Cluster, component: Scheduler | ControllerManager) -> dict[str, Any]:
    """Return {name, leads, holder, held_by, lasts, free, gives_up, tries}. Instants are in microseconds, or
    None.

    `holder` is what the process believes, `held_by` what is stored (see `named`). `free`: when a process that
    stands by may take the lease, unless it sees a renewal. It counts from the last renewal that it saw, by
    its own clock, not from the lease's renewTime. Source: client-go `tools/leaderelection`, isLeaseValid
    (observedTime).
    """
    election = component.election
    store = ClusterView(cluster).store()
    stored = None if store is None else store.get(f"{FOLDERS['leases']}kube-system/{election.lease}")
    spec = {} if stored is None else stored.value["spec"]
    lasts = (spec.get("leaseDurationSeconds") or 15) * 1_000_000
    return {
        "name": election.lease,
        "leads": election.leads,
        "holder": named(cluster, election.record),
        "held_by": named(cluster, None if stored is None else stored.value),
        "lasts": lasts,
        "free": None if election.leads or election.record is None else election.record_changed + lasts,
        "gives_up": component.due("lease: renew deadline") if election.leads else None,
        "tries": component.due("lease: attempt"),
    }


def named(cluster: Cluster, lease: Document | None) -> str:
    """Return the address of the process that holds a Lease, and whether it has restarted with another
    identity."""
    if lease is None:
        return ""
    address = holder_address(lease)
    is_earlier = cluster.world.process(address) is not None and holder_of(cluster.world, lease) is None
    return f"{address} (under an earlier identity)" if is_earlier else address


def believed(lease: dict[str, Any]) -> dict[str, Any]:
    """Compare the holder that the process knows with the stored one."""
    holder, held_by = lease["holder"] or "nobody", lease["held_by"] or "nobody"
    if lease["leads"]:
        holder = f"{holder}, itself"
    so = f"{held_by}, itself" if lease["leads"] and lease["holder"] == lease["held_by"] else held_by
    return {
        "what": f"who holds the lease {lease['name']}",
        "believed": holder,
        "so": so,
        "differs": holder != so,
    }


def leads(lease: dict[str, Any]) -> list[str]:
    """Return the row that says whether the process leads."""
    return ["Leads", "yes" if lease["leads"] else "no, it stands by"]
