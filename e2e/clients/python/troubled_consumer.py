"""Arguments: bootstrap, group, topic, auto.offset.reset, and what it does at the value "bad": hangs, crashes or blocks."""
import sys
import time

from confluent_kafka import Consumer, TopicPartition

bootstrap, group, topic, start, trouble = sys.argv[1:]
consumer = Consumer({
    'bootstrap.servers': bootstrap,
    'group.id': group,
    'auto.offset.reset': start,
    'auto.commit.interval.ms': 1000,
    'enable.auto.offset.store': False,
})
consumer.subscribe([topic])
try:
    while True:
        record = consumer.poll(0.2)
        if record is None or record.error():
            continue
        if record.value() != b'bad':
            consumer.store_offsets(record)
            continue
        print('met the bad record', flush=True)
        if trouble == 'crashes':
            sys.exit(1)
        if trouble == 'hangs':
            time.sleep(3600)
        consumer.pause([TopicPartition(topic, record.partition())])
finally:
    consumer.close()
