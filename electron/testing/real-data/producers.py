"""Writes the topics of confluent-kafka, OpenTelemetry and ECS. The arguments are the bootstrap address and the registry's URL."""
import datetime, decimal, hashlib, json, logging, random, sys, uuid

import ecs_logging
from confluent_kafka import Producer
from confluent_kafka.schema_registry import (
    SchemaRegistryClient, record_subject_name_strategy, topic_record_subject_name_strategy)
from confluent_kafka.schema_registry.avro import AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufSerializer
from confluent_kafka.serialization import SerializationContext
from opentelemetry.exporter.otlp.proto.common.trace_encoder import encode_spans
from opentelemetry.proto.trace.v1.trace_pb2 import Span, TracesData
from opentelemetry.sdk.resources import Resource
from opentelemetry.sdk.trace import TracerProvider

COUNT = 24
START = datetime.datetime(2026, 3, 2, 9, tzinfo=datetime.timezone.utc)
NAMES = ['Zoë O\'Brien', 'Иван Петров', '山田 太郎', 'محمد علي', 'İpek Işık', 'Straße & Söhne <GmbH>']
random.seed(1)
producer = Producer({'bootstrap.servers': sys.argv[1], 'log_level': 3})
registry = SchemaRegistryClient({'url': sys.argv[2]})
TOPIC_NAME = {'subject.name.strategy.type': 'TOPIC'}


def send(topic, key, value, serialize=None, headers=None):
    producer.produce(topic, serialize(value, SerializationContext(topic, 'value')) if serialize else value, key, headers=headers)


def new_id():
    return str(uuid.UUID(int=random.getrandbits(128), version=4))


def record(name, /, **fields):
    return {'type': 'record', 'name': name, 'namespace': 'shop', 'fields': [{'name': n, 'type': t} for n, t in fields.items()]}


def avro(schema, conf=TOPIC_NAME):
    return AvroSerializer(registry, json.dumps(schema), conf=conf)


def write_schemas():
    money = {'type': 'bytes', 'logicalType': 'decimal', 'precision': 12, 'scale': 2}
    instant = {'type': 'long', 'logicalType': 'timestamp-millis'}
    by_type = {'subject.name.strategy': topic_record_subject_name_strategy}
    opened = avro(record('Opened', account='string', owner='string'), by_type)
    credited = avro(record('Credited', account='string', amount=money, at=instant), by_type)
    parcel = avro(record('Parcel', code='string', digest='bytes', note=['null', 'string']), {'subject.name.strategy': record_subject_name_strategy})
    # The attributes of CloudEvents' Avro format.
    event = avro(record('Event', attribute={'type': 'map', 'values': ['null', 'boolean', 'int', 'string', 'bytes']}))
    # Confluent's AvroConverter is not on Maven Central, so this is only the form of Debezium's events.
    change = avro(record('Envelope', before=['null', record('Value', id='int', price=money)], after=['null', 'shop.Value'],
                         source=record('Source', connector='string', db='string', table='string'), op='string'))
    stock = JSONSerializer(json.dumps({'title': 'Stock', 'type': 'object', 'required': ['sku'],
                                       'properties': {'sku': {'type': 'string'}, 'left': {'type': 'integer'}}}), registry, conf=TOPIC_NAME)
    for n in range(COUNT):
        account, amount = f'a-{n // 2}', decimal.Decimal(random.randrange(10 ** 6)) / 100
        if n % 2: send('avro.accounts', account, {'account': account, 'amount': amount, 'at': START + datetime.timedelta(seconds=n * 3601.5)}, credited)
        else: send('avro.accounts', account, {'account': account, 'owner': NAMES[n // 2 % 6]}, opened)
        send('avro.parcels', f'p-{n}', {'code': f'00{n:04}', 'digest': hashlib.md5(bytes([n])).digest(),
                                       'note': json.dumps({'door': f'{n}b'}) if n % 3 else None}, parcel)
        send('events.avro', new_id(), {'attribute': {'type': ['created', 'deleted'][n % 2], 'seq': n, 'replayed': n % 5 == 0}}, event)
        row = {'id': n, 'price': amount}
        send('cdc.avro', str(n), {'before': None if n % 4 else row, 'after': row if n % 4 else None, 'op': 'c' if n % 4 else 'd',
                                  'source': {'connector': 'postgresql', 'db': 'shop', 'table': 'prices'}}, change)
        send('json.stock', f'lamp-{n}', {'sku': f'lamp-{n}', 'left': n % 7}, stock)


def write_traces():
    tracer = TracerProvider(resource=Resource({'service.name': 'checkout'})).get_tracer('shop')
    traces, spans = (ProtobufSerializer(message, registry, dict(TOPIC_NAME)) for message in (TracesData, Span))
    for n in range(COUNT):
        start = int(START.timestamp()) * 10 ** 9 + random.randrange(10 ** 12)
        span = tracer.start_span(f'GET /orders/{n}', start_time=start, attributes={'http.response.status_code': 500 if n % 8 == 0 else 200})
        span.end(start + random.randrange(10 ** 9))
        data = TracesData(resource_spans=encode_spans([span]).resource_spans)
        send('otel.traces', None, data, traces)
        one = data.resource_spans[0].scope_spans[0].spans[0]
        send('otel.spans', one.trace_id, one, spans)


def write_logs():
    formatter = ecs_logging.StdlibFormatter()
    for n in range(COUNT):
        try: {}[f'order-{n}']
        except KeyError: failure = sys.exc_info() if n % 4 == 0 else None
        entry = logging.LogRecord('shop.api', logging.ERROR if failure else logging.INFO, 'api.py', n, f'GET /orders?id={29980 + n} by "{NAMES[n % 6]}"', (), failure)
        entry.__dict__.update({'service.version': ['1.1', '1.10', '1.9'][n % 3], 'client.ip': f'10.0.{n}.1'})
        send('logs.ecs', None, formatter.format(entry).replace(sys.argv[0], 'api.py'), headers={'X-Request-Id': new_id()})
        # As PHP's json_encode writes it.
        send('logs.laravel', None, json.dumps({
            'message': f'No query results for model [App\\Models\\Order] {n}', 'level_name': 'ERROR', 'datetime': f'02/Mar/2026:{n:02}:15:00 +0100',
            'context': {'url': f'https://shop.example/orders/{n}', 'trace': f'#0 /var/www/app/Order.php({n}): find()\n#1 {{main}}'},
        }, separators=(',', ':')).replace('/', '\\/'))


def write_customers():
    for n in range(COUNT):
        send('business.customers', f'customer:{70 + n}', json.dumps({
            'id': 9007199254740993 + n, 'name': NAMES[n % 6], 'email': f'user+{n}@example.org', 'phone': f'+41 44 555 01 {n:02}',
            'iban': f'CH93 0076 2011 6238 529{n % 10} 7', 'zip': f'0{1000 + n}', 'hash': hashlib.sha256(bytes([n])).hexdigest(),
            'token': f'eyJhbGciOiJub25lIn0.eyJzdWIiOi{n:02}fQ.', 'terms': 'a long text ' * 42000 + 'the end' if n == 7 else 'none',
        }, ensure_ascii=n % 2 == 0))


for write in write_schemas, write_traces, write_logs, write_customers: write()
assert producer.flush(60) == 0
