"""The peers of everyday.bench.ts: `FACTS BOOTSTRAP REGISTRY CONNECT` fetches the main facts of a job with a stock client."""
import io
import json
import sys
from concurrent.futures import ThreadPoolExecutor
from urllib.request import urlopen

from confluent_kafka import Consumer, ConsumerGroupTopicPartitions, Producer, TopicPartition, admin as api

facts, bootstrap, registry, connect = sys.argv[1:]
settings = {'bootstrap.servers': bootstrap}
PAGE = 1000
pool = ThreadPoolExecutor(16)


def get(url):
    with urlopen(url) as response:
        return json.load(response)


def wait(futures):
    return [future.result() for future in futures.values()]


def read_offsets(admin, partitions, spec):
    return wait(admin.list_offsets({TopicPartition(*each): spec for each in partitions}))


def read_partitions(admin, topic=None):
    topics = admin.list_topics(topic).topics
    partitions = [(name, number) for name, each in topics.items() for number in each.partitions]
    specs = [api.OffsetSpec.earliest(), api.OffsetSpec.latest()]
    list(pool.map(lambda spec: read_offsets(admin, partitions, spec), specs))


def read_configs(admin, topic=None):
    names = [topic] if topic else admin.list_topics().topics
    wait(admin.describe_configs([api.ConfigResource('topic', name) for name in names]))


def read_groups(admin, names=None):
    names = names or [group.group_id for group in admin.list_consumer_groups().result().valid]
    descriptions = admin.describe_consumer_groups(names)
    # The client sends one request for each group, and does not wait between them.
    commits = [admin.list_consumer_group_offsets([ConsumerGroupTopicPartitions(name)]) for name in names]
    partitions = {(each.topic, each.partition) for commit in commits for each in wait(commit)[0].topic_partitions}
    read_offsets(admin, partitions, api.OffsetSpec.latest())
    wait(descriptions)


def read_acls(admin):
    everything = [api.ResourceType.ANY, None, api.ResourcePatternType.ANY, None, None]
    admin.describe_acls(api.AclBindingFilter(*everything, api.AclOperation.ANY, api.AclPermissionType.ANY)).result()


def read_subjects(_admin=None):
    offset = 0
    while len(get(f'{registry}/schemas?latestOnly=true&offset={offset}&limit={PAGE}')) == PAGE:
        offset += PAGE


def read_connectors(_admin=None):
    get(f'{connect}/connectors?expand=info&expand=status')


def read_records(admin, topic, last=None, handle=lambda record: None):
    consumer = Consumer({**settings, 'group.id': 'plain', 'enable.partition.eof': True, 'enable.auto.commit': False, 'fetch.wait.max.ms': 10})
    # An offset below -2000 counts from the end.
    start = -2000 - last if last else -2
    numbers = consumer.list_topics(topic).topics[topic].partitions
    consumer.assign([TopicPartition(topic, number, start) for number in numbers])
    values, end_count = [], 0
    while end_count < len(numbers):
        for record in consumer.consume(10000, 0.01):
            if record.error():
                end_count += 1
            else:
                values.append(record.value())
                handle(record)
    return values


def decode(values):
    import fastavro

    ids = list({int.from_bytes(value[1:5], 'big') for value in values})
    texts = pool.map(lambda id: get(f'{registry}/schemas/ids/{id}')['schema'], ids)
    schemas = {id: fastavro.parse_schema(json.loads(text)) for id, text in zip(ids, texts)}
    for value in values:
        fastavro.schemaless_reader(io.BytesIO(value[5:]), schemas[int.from_bytes(value[1:5], 'big')])


def copy(admin):
    producer = Producer({**settings, 'queue.buffering.max.messages': 1000000})
    read_records(admin, 'orders-json', handle=lambda record: producer.produce('plain', record.value(), record.key()))
    producer.flush()


def produce(_admin, count):
    get(f'{registry}/subjects/orders-avro-value/versions/latest')
    producer = Producer(settings)
    for index in range(count):
        producer.produce('plain', f'order-{index}'.ljust(170))
    producer.flush()


def create(admin):
    wait(admin.create_topics([api.NewTopic('plain-scratch', 1, 1)], validate_only=True))


def together(*reads):
    return lambda admin: list(ThreadPoolExecutor().map(lambda read: read(admin), reads))


READS = {
    'topics': lambda admin: admin.list_topics(),
    'topic': together(lambda admin: read_partitions(admin, 'orders-json'), lambda admin: read_configs(admin, 'orders-json')),
    'partitions': read_partitions,
    'configs': read_configs,
    'groups': read_groups,
    'group': lambda admin: read_groups(admin, ['team0-archive']),
    'acls': read_acls,
    'subjects': read_subjects,
    'subject': lambda _: get(f'{registry}/subjects/orders-avro-value/versions/latest'),
    'connectors': read_connectors,
    'everything': together(read_configs, read_acls, read_subjects, read_connectors),
    'health': together(lambda admin: admin.list_topics(), read_groups, read_connectors),
    'last': lambda admin: decode(read_records(admin, 'orders-avro', last=10)),
    'lastOfManyIds': lambda admin: decode(read_records(admin, 'events', last=34)),
    'json': lambda admin: [json.loads(value) for value in read_records(admin, 'orders-json')],
    'twoTopics': together(lambda admin: read_records(admin, 'orders-json'), lambda admin: decode(read_records(admin, 'orders-avro'))),
    'avro': lambda admin: decode(read_records(admin, 'orders-avro')),
    'manyIds': lambda admin: decode(read_records(admin, 'events')),
    'copy': copy,
    'produceOne': lambda admin: produce(admin, 1),
    'produce': lambda admin: produce(admin, 10000),
    'create': create,
}

needs_admin = facts not in ('subjects', 'subject', 'connectors', 'last', 'lastOfManyIds', 'json', 'twoTopics', 'avro', 'manyIds', 'copy', 'produce', 'produceOne')
client = api.AdminClient(settings) if needs_admin else None
READS[facts](client)
