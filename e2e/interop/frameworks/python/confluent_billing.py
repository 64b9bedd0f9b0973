"""At least once: it commits after the broker has acknowledged the invoices."""

import json
import os

from confluent_kafka import Consumer, Producer

common = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
consumer = Consumer({**common, "group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": False})
producer = Producer(common)
consumer.list_topics(timeout=30)
consumer.subscribe(["orders"])
while True:
    orders = [each for each in consumer.consume(100, 0.2) if not each.error()]
    for order in orders:
        if not (os.environ.get("MISTAKE") and json.loads(order.value())["kind"] == "gift"):
            producer.produce("invoices", key=order.key(), value=order.value())
    if orders:
        producer.flush()
        consumer.commit(asynchronous=False)
