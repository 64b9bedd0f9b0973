"""IN OUT REGISTRY: for each line of Base64, saves what confluent-kafka reads, or why it refuses the record."""
import base64, json, sys, urllib.parse, urllib.request
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer
from confluent_kafka.serialization import SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, json_format, message_factory

source, target, url = sys.argv[1:]
registry, pool, readers = SchemaRegistryClient({'url': url}), descriptor_pool.DescriptorPool(), {}
config = {'subject.name.strategy.type': 'TOPIC'}

def add_file(route, name):
    reply = json.load(urllib.request.urlopen(f'{url}/{route}?format=serialized'))
    for each in reply.get('references', []):
        add_file(f"subjects/{urllib.parse.quote(each['subject'], safe='')}/versions/{each['version']}", each['name'])
    file = descriptor_pb2.FileDescriptorProto.FromString(base64.b64decode(reply['schema']))
    file.name = name
    return pool.AddSerializedFile(file.SerializeToString())

def open_reader(schema_id):
    kind = registry.get_schema(schema_id).schema_type
    if kind == 'JSON': return JSONDeserializer(None, schema_registry_client=registry, conf=config)
    if kind != 'PROTOBUF': return AvroDeserializer(registry, conf=config)
    first = next(iter(add_file(f'schemas/ids/{schema_id}', 'main.proto').message_types_by_name.values()))
    read = ProtobufDeserializer(message_factory.GetMessageClass(first), config)
    return lambda data, context: json_format.MessageToDict(read(data, context))

results = []
for line in open(source):
    data = base64.b64decode(line)
    schema_id = int.from_bytes(data[1:5], 'big')
    if schema_id not in readers: readers[schema_id] = open_reader(schema_id)
    try: results.append({'read': readers[schema_id](data, SerializationContext('t', 'value'))})
    except Exception as error: results.append({'refused': repr(error)})
json.dump(results, open(target, 'w'), default=str)
