"""Which slices are written when the endpoints of a Service change."""

from k8sarch.cluster.api.resources import Service
from k8sarch.cluster.controllers.slice_packing import Group, Template, slice_steps

SERVICE = Service({"metadata": {"name": "web", "namespace": "shop", "uid": "1"}})
TEMPLATE = Template(SERVICE, {}, {}, size=3)


def group(numbers, port=80):
    return Group([{"addresses": [f"10.244.1.{number}"]} for number in numbers], [{"port": port}])


def slices_with(*groups):
    """Return one slice for each group, named by its place."""
    documents = [slice_steps(TEMPLATE, [], [each])[0].document for each in groups]
    return [{**each, "metadata": {**each["metadata"], "name": str(n)}} for n, each in enumerate(documents)]


def writes(slices, *groups):
    return [
        (
            type(step).__name__,
            step.document["metadata"].get("name"),
            [int(each["addresses"][0][-1]) for each in step.document["endpoints"]],
        )
        for step in slice_steps(TEMPLATE, slices, list(groups))
    ]


def test_an_endpoint_that_leaves_changes_only_its_own_slice():
    slices = slices_with(group([1, 2, 3]), group([4, 5]))

    assert writes(slices, group([2, 3, 4, 5])) == [("Update", "0", [2, 3])]


def test_new_endpoints_go_into_a_slice_that_is_written_anyway():
    slices = slices_with(group([1, 2]), group([4, 5]))

    assert writes(slices, group([1, 2, 4, 6])) == [("Update", "1", [4, 6])]


def test_one_new_slice_is_better_than_two_updates():
    slices = slices_with(group([1, 2]), group([4, 5]))

    assert writes(slices, group([1, 2, 4, 5, 6, 7])) == [("Create", None, [6, 7])]


def test_a_slice_that_is_no_longer_needed_is_used_for_other_ports():
    slices = slices_with(group([1]), group([2], port=81))

    assert writes(slices, group([1]), group([3], port=82)) == [("Update", "1", [3])]
    assert writes(slices, group([1])) == [("Delete", "1", [2])]
