"""A throw-away Kafka cluster for tests. See docs/guides/test-with-loupe.md in Loupe."""

from .cluster import Loupe, Record
from .runtime import VERSION, LoupeError

__all__ = ["VERSION", "Loupe", "LoupeError", "Record"]
