"""Decimals follow the reader's language."""

import pytest
from django.utils import translation

from courses import formats
from courses.models import OfferKind

AT = 40_760_000


@pytest.mark.parametrize(("language", "sign"), [("en", "."), ("de", ",")])
def test_cluster_time_is_rounded_and_localised(language, sign):
    with translation.override(language):
        assert formats.in_seconds(AT) == f"40{sign}8 s"
        assert formats.tenths(1234) == f"1234{sign}0"


@pytest.mark.parametrize(("language", "expected"), [("en", "40.8 s"), ("de", "40,8 s")])
def test_class_bar_localises_cluster_times(room, join, language, expected, german):
    amara = join(room, "Amara")
    room.offers.create(kind=OfferKind.MESSAGE, content={"at": AT})

    with translation.override(language):  # what a request speaks does not stay for the tests after it
        assert expected in amara.get("/join/", headers={"accept-language": language}).text
