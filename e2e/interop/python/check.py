"""Assertions and test records that all Python programs share."""

import sys

CODECS = ("none", "gzip", "snappy", "lz4", "zstd")


def same(what, actual, expected):
    """If the values differ, prints the reason for `npm run interop` and exits."""
    if actual != expected:
        print(f"FAILED: {what}: expected {expected!r}, got {actual!r}"[:1000])
        sys.exit(1)


def records(codec):
    """Returns keys, values and headers that a client sends and must receive unchanged. None is null in Kafka."""
    return [
        (codec.encode(), b"v" * 20_000, []),
        (b"headers", "ü".encode(), [("codec", codec.encode()), ("empty", b"")]),
        (None, b"no key", []),
        (b"tombstone", None, []),
        (b"empty", b"", []),
    ]


ALL_RECORDS = [record for codec in CODECS for record in records(codec)]
