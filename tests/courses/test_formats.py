"""Decimals follow the reader's language."""

import pytest
from django.utils import translation

from courses import formats

AT = 40_760_000


@pytest.mark.parametrize(("language", "sign"), [("en", "."), ("de", ",")])
def test_cluster_time_is_rounded_and_localised(language, sign):
    with translation.override(language):
        assert formats.in_seconds(AT) == f"40{sign}8 s"
        assert formats.tenths(1234) == f"1234{sign}0"
