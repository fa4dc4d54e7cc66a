"""The JSON Schemas of the YAML that authors write, for completion and checks in their editors."""

from typing import Any

from pydantic.json_schema import GenerateJsonSchema, JsonSchemaValue
from pydantic_core import core_schema

from courses.catalogue import CourseFile
from courses.catalogue.components import ComponentsFile
from courses.catalogue.document import get_adapter
from courses.catalogue.exercise_format import WrittenExercise
from courses.catalogue.glossary import Glossary
from courses.catalogue.lesson_file import BLOCK_MODELS, FrontMatter
from courses.catalogue.plans import PlansFile
from courses.catalogue.term_plan import TermFile
from courses.catalogue.what_next import WhatNext

FORMATS: dict[str, Any] = {
    "front-matter": FrontMatter,
    **BLOCK_MODELS,
    "exercise": WrittenExercise,
    "components": ComponentsFile,
    "course": CourseFile,
    "glossary": Glossary,
    "plans": PlansFile,
    "term": TermFile,
    "what-next": WhatNext,
}


class EditorSchemaGenerator(GenerateJsonSchema):
    """Describes YAML as an editor reads it: there, 5 and true are no texts, and "5" is no number."""

    def str_schema(self, schema: core_schema.StringSchema) -> JsonSchemaValue:
        return {"type": ["string", "number", "boolean"]}

    def int_schema(self, schema: core_schema.IntSchema) -> JsonSchemaValue:
        return {"type": ["integer", "string"]}

    def nullable_schema(self, schema: core_schema.NullableSchema) -> JsonSchemaValue:
        """None only stands for a missing key, so an author cannot write it."""
        return self.generate_inner(schema["schema"])

    def default_schema(self, schema: core_schema.WithDefaultSchema) -> JsonSchemaValue:
        """Leave out the defaults. Most only stand for a missing key, and are not valid values."""
        return self.generate_inner(schema["schema"])


def build_schema(name: str) -> JsonSchemaValue:
    """Return the schema of one of the FORMATS."""
    schema = get_adapter(FORMATS[name]).json_schema(schema_generator=EditorSchemaGenerator)
    return {"$schema": EditorSchemaGenerator.schema_dialect, **schema}
