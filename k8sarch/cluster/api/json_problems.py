"""Explains why a text is not valid JSON, with the error messages of Go, for which people search.

Source: encoding/json, scanner.go.
"""

import json

GO_CONTEXTS = {  # Python's message → the end of Go's message
    "Expecting property name enclosed in double quotes": "looking for beginning of object key string",
    "Illegal trailing comma before end of object": "looking for beginning of object key string",
    "Illegal trailing comma before end of array": "looking for beginning of value",
    "Expecting ':' delimiter": "after object key",
    "Expecting ',' delimiter": "after object key:value pair",
    "Extra data": "after top-level value",
}


def find_json_error(text: str) -> str:
    """Return what is wrong with a JSON text, or ""."""
    try:
        json.loads(text)
    except json.JSONDecodeError as error:
        rest = text[error.pos :]
        if error.msg.startswith("Illegal trailing comma"):  # from Python 3.13 on, at the comma
            rest = rest[1:].lstrip()
        letter = rest[:1]
        if not letter or error.msg.startswith("Unterminated"):
            return "unexpected end of JSON input"
        return f"invalid character '{letter}' {GO_CONTEXTS.get(error.msg, 'looking for beginning of value')}"
    except RecursionError:
        return "exceeded max depth"
    except ValueError:  # Python refuses more than 4,300 digits
        return "a number has more digits than the server can read"
    return ""
