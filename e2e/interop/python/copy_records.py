"""A generated application that sets no client id. Arguments: BOOTSTRAP NAME COMMIT FILTERS FAN-OUT.

With `early`, the consumer commits by itself, and nothing waits for the writes.
"""

import json
import sys

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

bootstrap, name, commit, filters, fan_out = sys.argv[1:]
is_transactional = commit == "transaction"
base = {"bootstrap.servers": bootstrap, "log_level": 0}
producer = Producer(base | {"enable.idempotence": True} | ({"transactional.id": name} if is_transactional else {}))
if is_transactional:
    producer.init_transactions()
consumer = Consumer(
    base
    | {"group.id": name, "auto.offset.reset": "earliest", "session.timeout.ms": 6000, "heartbeat.interval.ms": 500}
    | {"enable.auto.commit": commit == "early", "auto.commit.interval.ms": 1000}
)
consumer.subscribe([f"{name}.in"])
while True:
    messages = [each for each in consumer.consume(100, 0.2) if not each.error()]
    if not messages:
        continue
    offsets = [TopicPartition(f"{name}.in", 0, messages[-1].offset() + 1)]
    try:
        if is_transactional:
            producer.begin_transaction()
        for order in (json.loads(each.value()) for each in messages):
            for part in range(0 if filters == "true" and order["kind"] == "test" else int(fan_out)):
                producer.produce(f"{name}.out", json.dumps({"order": {"ref": order["id"]}, "part": part}))
        if is_transactional:
            producer.send_offsets_to_transaction(offsets, consumer.consumer_group_metadata())
            producer.commit_transaction()
        elif commit == "after":
            producer.flush()
            consumer.commit(offsets=offsets, asynchronous=False)
    except KafkaException:
        if is_transactional:
            producer.abort_transaction()
            if consumer.assignment():
                consumer.seek(TopicPartition(f"{name}.in", 0, messages[0].offset()))
