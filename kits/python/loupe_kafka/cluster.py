"""Starts `loupe cluster --for-tests`, and calls its control port."""

from __future__ import annotations

import base64
import json
import os
import secrets
import subprocess
import sys
import threading
import warnings
from collections import deque
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from http.client import GATEWAY_TIMEOUT, HTTPConnection
from typing import Any
from urllib.parse import quote
from uuid import UUID

from .awaitable import awaitable, disconnect_on_cancel, is_on_event_loop
from .runtime import LoupeError, find_command

WAIT_SECONDS = 30.0
# How long a call may take beyond its wait.
CALL_SECONDS = 120.0
STOP_SECONDS = 30.0
MAX_ERROR_LINES = 20
BLOCKED_LOOP_ADVICE = (
    "This wait blocked the event loop, so an application on that loop could not run. "
    "Await the method whose name ends in _async instead."
)


@dataclass(frozen=True)
class Record:
    """A decoded record. Avro and Protobuf are JSON text; what is no text is bytes."""

    partition: int
    offset: int
    timestamp_ms: int
    key: str | bytes | None
    value: str | bytes | None
    headers: list[tuple[str, str | bytes | None]]

    def json(self, **options: Any) -> Any:
        """Parses the value. Pass `parse_float=Decimal` for exact decimals."""
        return None if self.value is None else json.loads(self.value, **options)


class Loupe:
    """A cluster that ends with `close`, or with this process. `args` are flags of `loupe cluster`.

    In a coroutine, await the methods whose names end in `_async`. The others block the event loop.
    """

    def __init__(self, *args: str) -> None:
        self._token = secrets.token_hex()
        self._process = subprocess.Popen(
            [*find_command("cluster.js"), "--for-tests", *args],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            encoding="utf-8",
            env={**os.environ, "LOUPE_CONTROL_TOKEN": self._token},
            # A kill of the tests' process group must leave the cluster time to delete its folder.
            start_new_session=True,
        )
        self._errors: deque[str] = deque(maxlen=MAX_ERROR_LINES)
        self._forwarder = threading.Thread(target=self._forward_errors, daemon=True)
        self._forwarder.start()
        assert self._process.stdout is not None
        line = self._process.stdout.readline()
        if not line:
            self.close()
            raise LoupeError(f"The cluster did not start. {' '.join(self._errors)}")
        self.addresses: dict[str, Any] = json.loads(line)
        self.bootstrap_servers: str = self.addresses["bootstrap"]
        self.schema_registry_url: str | None = self.addresses.get("schemaRegistry")

    def __enter__(self) -> Loupe:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """Stops the cluster and deletes its data."""
        with self._process as process:
            assert process.stdin is not None
            process.stdin.close()
            if sys.platform != "win32":
                process.terminate()  # a forked child can hold the pipe open
            try:
                process.wait(STOP_SECONDS)
            finally:
                process.kill()
            self._forwarder.join(STOP_SECONDS)

    def wait_until_assigned(self, group: str, *topics: str, members: int = 1, timeout: float = WAIT_SECONDS) -> None:
        """Waits until the group is stable, and its members fetch every partition of their topics, and of these."""
        self._wait("assigned", timeout, group=group, members=members, topics=topics)

    def wait_until_caught_up(self, group: str, *topics: str, timeout: float = WAIT_SECONDS) -> None:
        """Waits until the group has committed every record of the topics, or of all that it reads."""
        _warn(self._wait("caught-up", timeout, group=group, **({"topics": topics} if topics else {})), 3)

    def wait_for_records(
        self, topic: str, count: int = 1, *, filter: str = "", timeout: float = WAIT_SECONDS
    ) -> list[Record]:
        """Waits for at least `count` records, and returns all that match, such as `total > 100`."""
        reply = self._wait("records", timeout, topic=topic, count=count, filter=filter)
        return _to_records(reply)

    def records(self, topic: str, *, filter: str = "") -> list[Record]:
        reply = self.call("GET", f"/topics/{quote(topic)}/records?filter={quote(filter)}")
        return _to_records(reply)

    def audit(self, source: str | Sequence[str], target: str | Sequence[str], **options: object) -> dict[str, Any]:
        """Compares input with output. `options` are fields of `POST /audit`, such as `match` and `dead_letters`."""
        topics = [[names] if isinstance(names, str) else list(names) for names in (source, target)]
        body: dict[str, object] = {"from": topics[0], "to": topics[1]}
        for name, value in options.items():
            first, *rest = name.split("_")
            field = first + "".join(word.capitalize() for word in rest)
            body[field] = [value] if field in ("allow", "deadLetters", "list") and isinstance(value, str) else value
        return self.call("POST", "/audit", body)

    def produce(
        self,
        topic: str,
        value: object,
        *,
        key: object = None,
        headers: Mapping[str, str | bytes | None] | Sequence[tuple[str, str | bytes | None]] = (),
        partition: int | None = None,
        timestamp_ms: int | None = None,
        partitioner: str = "auto",
    ) -> None:
        """Encodes text and JSON data with the topic's schema. Bytes are written as they are.

        A key goes where the topic's producers would put it, unless `partitioner` names a way, such as "murmur2"
        or "crc32".
        """
        binary_parts: list[str] = []

        def encode(part: str, data: object) -> object:
            if data is None or isinstance(data, str):
                return data
            if not isinstance(data, (bytes, bytearray)):
                return _to_json(data)
            binary_parts.append(part)
            return base64.b64encode(data).decode()

        pairs = headers.items() if isinstance(headers, Mapping) else headers
        record = {
            "key": encode("key", key),
            "value": encode("value", value),
            "headers": [[name, encode(f"headers.{index}", data)] for index, (name, data) in enumerate(pairs)],
            "binaryParts": binary_parts,
            "partition": partition,
            "timestampMs": timestamp_ms,
        }
        # The kit can be newer than the command, which refuses an unknown field.
        options = {} if partitioner == "auto" else {"partitioner": partitioner}
        self.call("POST", f"/topics/{quote(topic)}/records", {"records": [record], **options})

    def create_topic(self, topic: str, partitions: int = 1, configs: Mapping[str, object] | None = None) -> None:
        self.call("POST", "/topics", {"topic": topic, "partitions": partitions, "configs": dict(configs or {})})

    def compact(self, topic: str) -> None:
        self.call("POST", f"/topics/{quote(topic)}/compact")

    def apply_retention(self, topic: str) -> None:
        self.call("POST", f"/topics/{quote(topic)}/retention")

    def add_fault(self, fault: Mapping[str, object]) -> dict[str, Any]:
        """Adds a fault rule, or causes a one-time fault."""
        return self.call("POST", "/faults", fault)

    def remove_faults(self) -> None:
        self.call("DELETE", "/faults")

    def findings(self, severity: str | None = None) -> list[dict[str, Any]]:
        """What is wrong with the clients since the last reset. `severity` is serious, warning or hint."""
        if severity not in (None, "serious", "warning", "hint"):
            raise LoupeError(f"A severity is serious, warning or hint, not {severity}.")
        reply = self.call("GET", "/clients")
        if reply["gaps"]:
            raise LoupeError(f"The findings are incomplete. {' '.join(reply['gaps'])}")
        return [finding for finding in reply["findings"] if severity in (None, finding["severity"])]

    def reset(self) -> dict[str, Any]:
        """Returns the cluster to its state after `--apply`."""
        return self.call("POST", "/reset")

    def save_baseline(self, *, records: bool = False) -> None:
        """Makes later resets keep the present topics, schemas and settings, and if asked the records."""
        _warn(self.call("POST", "/baseline", {"records": records}), 3)

    def keep_data(self, folder: str | os.PathLike[str]) -> str:
        """Copies the cluster to a new folder, and returns the command that opens it."""
        return str(self.call("POST", "/keep", {"folder": os.path.abspath(folder)})["command"])

    def call(self, method: str, path: str, body: Mapping[str, Any] | None = None) -> dict[str, Any]:
        """Calls any route of the control port."""
        __tracebackhide__ = True
        timeout = CALL_SECONDS + sum((body or {}).get(name, 0) for name in ("timeoutMs", "waitMs", "graceMs")) / 1000
        # urllib would send the call to the user's HTTP proxy.
        connection = HTTPConnection("127.0.0.1", self.addresses["controlPort"], timeout=timeout)
        data = None if body is None else json.dumps(dict(body), separators=(",", ":"), ensure_ascii=False).encode()
        try:
            connection.connect()
            disconnect_on_cancel(connection.sock)
            connection.request(method, path, data, {"Authorization": f"Bearer {self._token}"})
            response = connection.getresponse()
            reply: dict[str, Any] = json.load(response)
        except OSError as error:
            raise LoupeError(f"The cluster does not answer: {error}. {' '.join(self._errors)}") from error
        finally:
            connection.close()
        if response.status != 200:
            advice = f"\n{BLOCKED_LOOP_ADVICE}" if response.status == GATEWAY_TIMEOUT and is_on_event_loop() else ""
            raise LoupeError(reply["error"] + advice)
        return reply

    wait_until_assigned_async = awaitable(wait_until_assigned)
    wait_until_caught_up_async = awaitable(wait_until_caught_up)
    wait_for_records_async = awaitable(wait_for_records)
    records_async = awaitable(records)
    audit_async = awaitable(audit)
    produce_async = awaitable(produce)
    call_async = awaitable(call)

    def _wait(self, goal: str, timeout: float, **fields: object) -> dict[str, Any]:
        return self.call("POST", f"/wait/{goal}", {**fields, "timeoutMs": round(timeout * 1000)})

    def _forward_errors(self) -> None:
        for line in self._process.stderr or ():
            self._errors.append(line.strip())
            sys.stderr.write(line)


def _to_json(data: object) -> str:
    """Like `json.dumps`, but a Decimal keeps its digits, and a time or a UUID becomes text."""
    if isinstance(data, Decimal):
        return str(data)
    if isinstance(data, Mapping):
        return "{" + ",".join(f"{_to_json_name(name)}:{_to_json(value)}" for name, value in data.items()) + "}"
    if isinstance(data, (list, tuple)):
        return "[" + ",".join(_to_json(item) for item in data) + "]"
    if isinstance(data, (date, UUID)):
        return _to_json(data.isoformat() if isinstance(data, date) else str(data))
    return json.dumps(data, ensure_ascii=False)


def _to_json_name(name: object) -> str:
    """Like `json.dumps`: a str Enum gives its value. `True`, `None` and numbers give their JSON, in quotes."""
    text = _to_json(name if name is None or isinstance(name, (str, int, float)) else str(name))
    return text if text.startswith('"') else f'"{text}"'


def _warn(reply: Mapping[str, Any], stacklevel: int) -> None:
    for warning in reply.get("warnings", []):
        warnings.warn(warning, stacklevel=stacklevel)


def _to_records(reply: Mapping[str, Any]) -> list[Record]:
    _warn(reply, 4)
    return [_to_record(record) for record in reply["records"]]


def _to_record(fields: dict[str, Any]) -> Record:
    def decode(part: str, text: str | None) -> str | bytes | None:
        is_binary = part in fields.get("binaryParts", ())
        return base64.b64decode(text.removeprefix("base64:")) if text and is_binary else text

    return Record(
        fields["partition"],
        fields["offset"],
        int(fields["timestampMs"]),
        decode("key", fields["key"]),
        decode("value", fields["value"]),
        [(name, decode(f"headers.{index}", text)) for index, (name, text) in enumerate(fields["headers"])],
    )
