"""Frames of SPDY/3.1, as far as `kubectl port-forward` needs them. It sends them inside a WebSocket.

A connection has many streams. A stream begins with headers, which are compressed with a dictionary that both
sides know, and carries data until each side has finished.
Source: https://www.chromium.org/spdy/spdy-protocol/spdy-protocol-draft3-1/
"""

import zlib
from typing import NamedTuple

SYN_STREAM, SYN_REPLY, RST_STREAM, PING, GOAWAY = 1, 2, 3, 6, 7
DATA = 0  # our number for frames without a type
VERSION = 3
FIN = 1
HEAD = 8  # bytes before the content of a frame
FRAME_BYTES_MAX = 1024 * 1024
HEADERS_BYTES_MAX = 16 * 1024
NAMES = """options head post put delete trace accept accept-charset accept-encoding accept-language
accept-ranges age allow authorization cache-control connection content-base content-encoding content-language
content-length content-location content-md5 content-range content-type date etag expect expires from host
if-match if-modified-since if-none-match if-range if-unmodified-since last-modified location max-forwards
pragma proxy-authenticate proxy-authorization range referer retry-after server te trailer transfer-encoding
upgrade user-agent vary via warning www-authenticate method get status 200_OK version HTTP/1.1 url public
set-cookie keep-alive origin"""
VALUES = (
    "100101201202205206300302303304305306307402405406407408409410411412413414415416417502504505"
    "203 Non-Authoritative Information204 No Content301 Moved Permanently400 Bad Request401 Unauthorized"
    "403 Forbidden404 Not Found500 Internal Server Error501 Not Implemented503 Service Unavailable"
    "Jan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec 00:00:00 Mon, Tue, Wed, Thu, Fri, Sat, Sun, GMT"
    "chunked,text/html,image/png,image/jpg,image/gif,application/xml,application/xhtml+xml,text/plain,"
    "text/javascript,publicprivatemax-age=gzip,deflate,sdchcharset=utf-8charset=iso-8859-1,utf-,*,enq=0."
)


def with_length(text: str) -> bytes:
    """Encode a text for a block of headers: its length, then its bytes."""
    return len(text).to_bytes(4, "big") + text.encode("latin-1")


DICTIONARY = b"".join(with_length(name.replace("_", " ")) for name in NAMES.split()) + VALUES.encode()


class BadFrame(Exception):
    """The data is not valid SPDY."""


class Frame(NamedTuple):
    """A frame. `content`: without the stream's number."""

    type: int
    stream: int
    content: bytes
    is_last: bool
    headers: dict[str, str] = {}


class Reader:
    """Cuts the bytes of a connection into frames."""

    def __init__(self) -> None:
        self.buffer = b""
        self._inflater = zlib.decompressobj(zdict=DICTIONARY)

    def frames(self, content: bytes) -> list[Frame]:
        """The frames that are complete now. Raises BadFrame."""
        buffer, place = self.buffer + content, 0
        found = []
        while (begin := place + HEAD) <= len(buffer):
            end = begin + int.from_bytes(buffer[place + 5 : begin], "big")
            if end - begin > FRAME_BYTES_MAX:
                raise BadFrame(f"a frame has {end - begin} bytes")
            if len(buffer) < end:
                break
            found.append(self.frame(buffer[place:begin], buffer[begin:end]))
            place = end
        self.buffer = buffer[place:]
        return found

    def frame(self, head: bytes, rest: bytes) -> Frame:
        """One frame. Raises BadFrame."""
        is_last = bool(head[4] & FIN)
        if not head[0] & 0x80:
            return Frame(DATA, int.from_bytes(head[:4], "big"), rest, is_last)
        type_ = int.from_bytes(head[2:4], "big")
        stream = int.from_bytes(rest[:4], "big") & 0x7FFFFFFF
        if type_ != SYN_STREAM:
            return Frame(type_, stream, rest[4:], is_last)
        return Frame(type_, stream, b"", is_last, self.headers(rest[10:]))

    def headers(self, compressed: bytes) -> dict[str, str]:
        """The headers of a stream. Raises BadFrame."""
        try:
            plain = self._inflater.decompress(compressed, HEADERS_BYTES_MAX)
        except zlib.error as error:
            raise BadFrame(str(error)) from error
        if self._inflater.unconsumed_tail:
            raise BadFrame("the headers are too long")
        texts, place = [], 4
        while place < len(plain):
            end = place + 4 + int.from_bytes(plain[place : place + 4], "big")
            texts.append(plain[place + 4 : end].decode("latin-1"))
            place = end
        return dict(zip(texts[::2], texts[1::2], strict=False))


class Writer:
    """Makes frames."""

    def __init__(self) -> None:
        self._deflater = zlib.compressobj(zdict=DICTIONARY)

    def control(self, type_: int, content: bytes) -> bytes:
        """A frame that has a type."""
        return bytes((0x80, VERSION, 0, type_, 0)) + len(content).to_bytes(3, "big") + content

    def accept(self, stream: int) -> bytes:
        """The response to a new stream, without headers."""
        none = self._deflater.compress(bytes(4)) + self._deflater.flush(zlib.Z_SYNC_FLUSH)
        return self.control(SYN_REPLY, stream.to_bytes(4, "big") + none)

    def data(self, stream: int, content: bytes, *, is_last: bool) -> bytes:
        """Data of a stream."""
        return stream.to_bytes(4, "big") + bytes((FIN * is_last,)) + len(content).to_bytes(3, "big") + content
