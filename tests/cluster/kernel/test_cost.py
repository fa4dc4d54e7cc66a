import pytest

from k8sarch.cluster.kernel.cost import TooExpensive, budget, charge, charge_bytes, meter, units_left


def test_outside_of_a_budget_the_meter_only_counts():
    before = meter.spent
    charge(10**9)
    assert meter.spent - before == 10**9


def test_a_charge_above_the_budget_is_refused_and_uses_it_up():
    with budget(10):
        charge(4)
        with pytest.raises(TooExpensive):
            charge(7)
        assert units_left() == 0


def test_an_inner_budget_is_paid_from_the_outer_one():
    with budget(10):
        with pytest.raises(TooExpensive), budget(3):
            charge(5)
        assert units_left() == 7
        with budget(100):
            assert units_left() == 7


def test_text_is_charged_by_its_length():
    with budget(1_000), pytest.raises(TooExpensive):
        charge_bytes(1_000_000)
