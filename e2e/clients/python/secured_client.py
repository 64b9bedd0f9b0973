"""Writes a record, reads it in a group, and prints it. Arguments: the topic, and settings as name=value."""

import sys

from confluent_kafka import Consumer, Producer

topic = sys.argv[1]
config = dict(setting.split("=", 1) for setting in sys.argv[2:])
producer = Producer(config)
producer.produce(topic, b"a secret message")
producer.flush(60)
consumer = Consumer({**config, "group.id": topic, "auto.offset.reset": "earliest"})
consumer.subscribe([topic])
print(consumer.poll(60).value().decode())
consumer.close()
