"""watched_groups.py BOOTSTRAP TOPIC: runs three groups of librdkafka. A line "GROUP start|stop|pause|resume" on stdin changes one."""
import itertools, sys, threading, time
from confluent_kafka import Consumer, Producer, TopicPartition

bootstrap, topic = sys.argv[1:]
common = {'bootstrap.servers': bootstrap, 'log_level': 0}
stops = {'classic': [], 'consumer': [], 'transactional': []}
paused = set()
numbers = itertools.count()


def consume(group, stop):
    is_transactional = group == 'transactional'
    consumer = Consumer({**common, 'group.id': group, 'client.id': f'client-{next(numbers)}', 'auto.offset.reset': 'earliest',
                         'group.protocol': 'consumer' if group == 'consumer' else 'classic',
                         'enable.auto.commit': not is_transactional, 'auto.commit.interval.ms': 1000})
    consumer.subscribe([topic])
    if is_transactional:
        producer = Producer({**common, 'transactional.id': group})
        producer.init_transactions()
    while not stop.is_set():
        time.sleep(0.2)
        if group in paused or not consumer.consume(500, 0.1) or not is_transactional: continue
        # The offset 0 of the aborted transaction is the latest in the log for most of the time.
        for is_commit in (True, False):
            positions = [TopicPartition(topic, p.partition, p.offset if is_commit else 0) for p in consumer.position(consumer.assignment()) if p.offset >= 0]
            producer.begin_transaction()
            producer.send_offsets_to_transaction(positions, consumer.consumer_group_metadata())
            producer.commit_transaction() if is_commit else producer.abort_transaction()
        time.sleep(1)
    consumer.close()


for line in sys.stdin:
    group, action = line.split()
    if action == 'start':
        stops[group].append(threading.Event())
        threading.Thread(target=consume, args=(group, stops[group][-1]), daemon=True).start()
    elif action == 'stop': stops[group].pop().set()
    elif action == 'pause': paused.add(group)
    else: paused.discard(group)
