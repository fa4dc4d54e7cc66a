"""Checks the picture that a page sends for the preview of a link to a moment.

The server never decodes it. It checks the length, the markers of a JPEG file and the size in its header.
"""

import binascii
import struct
from base64 import b64decode

SIZE = (960, 504)  # px; must match static/js/sandbox/panels/preview_picture.js
LETTERS_MAX = 60_000  # in Base64, so that it fits into one message
START, END = b"\xff\xd8", b"\xff\xd9"
FRAME_HEADERS = (0xFFC0, 0xFFC2)  # baseline and progressive


def is_preview(text: object) -> bool:
    """Whether this is a JPEG file of SIZE in Base64."""
    if not isinstance(text, str) or len(text) > LETTERS_MAX or not text.isascii():
        return False
    try:
        data = b64decode(text, validate=True)
        return data.startswith(START) and data.endswith(END) and _size_of(data) == SIZE
    except (binascii.Error, struct.error):
        return False


def _size_of(data: bytes) -> tuple[int, int]:
    """Return width and height. Raises struct.error if the file has no frame header."""
    offset = len(START)
    while True:
        marker, length = struct.unpack_from(">HH", data, offset)
        if marker in FRAME_HEADERS:
            height, width = struct.unpack_from(">HH", data, offset + 5)
            return width, height
        offset += 2 + length
