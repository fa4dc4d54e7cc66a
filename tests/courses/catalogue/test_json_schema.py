"""The schemas for editors describe the YAML that authors write."""

import json
from io import StringIO

from django.core.management import call_command

from courses.catalogue.json_schema import FORMATS, build_schema


def test_command_writes_a_file_for_each_format(tmp_path):
    call_command("lesson", "schemas", str(tmp_path / "schemas"), stdout=StringIO())

    schemas = {path.stem: json.loads(path.read_text()) for path in tmp_path.glob("schemas/*.json")}

    assert schemas.keys() == FORMATS.keys()
    assert "object_gone" in schemas["exercise"]["$defs"]["Check"]["properties"]["never"]["enum"]


def test_schema_has_only_the_keys_that_authors_write():
    schema = build_schema("explain")

    assert set(schema["properties"]) == {"ask", "exam_ask", "of", "with", "facts", "links", "wrong"}
    assert schema["additionalProperties"] is False


def test_text_can_stand_for_a_list():
    text, texts = build_schema("front-matter")["properties"]["sources"]["anyOf"]

    assert "string" in text["type"]
    assert texts["type"] == "array"
