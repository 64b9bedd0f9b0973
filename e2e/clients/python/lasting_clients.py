"""Clients that stay connected while `restored-clients.test.ts` restores a snapshot. Each command gets one line of JSON."""

import json
import sys
import time

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

SETTINGS = {
    "classic": {},
    "cooperative": {"partition.assignment.strategy": "cooperative-sticky"},
    "static": {"group.instance.id": "pod-0"},
    "kip848": {"group.protocol": "consumer"},
    "assign": {},
    "explicit": {},
    "transactional": {},
}
bootstrap, topic, *kinds = sys.argv[1:]
common = {"bootstrap.servers": bootstrap, "log_level": 0, "reconnect.backoff.max.ms": 200}
producer = Producer({**common, "enable.idempotence": True})
# After it has bootstrapped again, librdkafka can wait forever for the connection to a cached group coordinator.
transactional = Producer({**common, "transactional.id": topic, "metadata.recovery.strategy": "none"})
transactional.init_transactions()
consumers = {}
for kind in kinds:
    group = {"group.id": f"{topic}-{kind}", "auto.offset.reset": "earliest", "enable.auto.commit": False}
    consumers[kind] = Consumer({**common, **group, **SETTINGS[kind]})
    if kind in ("assign", "explicit", "transactional"):
        consumers[kind].assign([TopicPartition(topic, 0)])
    else:
        consumers[kind].subscribe([topic])
next_offsets = {}


def write(prefix, count):
    errors = []
    for number in range(1, int(count) + 1):
        producer.produce(topic, f"{prefix}-{number}", on_delivery=lambda error, _: error and errors.append(str(error)))
    return errors if producer.flush(30) == 0 else ["timeout"]


def read(last_value):
    values = {kind: [] for kind in kinds}
    deadline = time.monotonic() + 60
    while time.monotonic() < deadline and any(last_value not in each for each in values.values()):
        for kind, consumer in consumers.items():
            for record in consumer.consume(100, 0.01):
                if not record.error():
                    values[kind].append(record.value().decode())
                    next_offsets[kind] = record.offset() + 1
    return values


def commit_one(kind, consumer):
    offsets = [TopicPartition(topic, 0, next_offsets[kind])]
    if kind == "transactional":
        transactional.begin_transaction()
        try:
            transactional.produce(f"{topic}-output", "result")
            transactional.flush(1)
            transactional.send_offsets_to_transaction(offsets, consumer.consumer_group_metadata(), 10)
            transactional.commit_transaction(10)
        except KafkaException:
            transactional.abort_transaction(10)
            raise
    elif kind == "explicit":
        consumer.commit(offsets=offsets, asynchronous=False)
    else:
        consumer.commit(asynchronous=False)


def commit():
    errors = {}
    for kind, consumer in consumers.items():
        try:
            commit_one(kind, consumer)
        except KafkaException as error:
            errors[kind] = str(error)
    return errors


for line in sys.stdin:
    command, *arguments = line.split()
    print(json.dumps({"write": write, "read": read, "commit": commit}[command](*arguments)), flush=True)
