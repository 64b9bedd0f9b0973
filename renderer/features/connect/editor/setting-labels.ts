/** Plain names for settings and their values. Workers usually label a setting with its key. */
import { type ConnectorSetting } from '#contract/kafka/connect'
import { capitalize, shortClassName } from '../connector-state.tsx'

/** Some plugins have a sentence as their label. */
const MAX_LABEL_CHARACTERS = 24

const LABELS = new Map(
  Object.entries({
    'tasks.max': 'Tasks',
    'topics.regex': 'Topic pattern',
    'kafka.topic': 'Topic',
    'key.converter': 'Key format',
    'value.converter': 'Value format',
    'header.converter': 'Header format',
    'loupe.runtime': 'Runs on',
    'connection.url': 'Address',
    'connection.uri': 'Address',
    'connection.user': 'User',
    'connection.username': 'User',
    'connection.password': 'Password',
    'database.hostname': 'Host',
    'database.port': 'Port',
    'database.user': 'User',
    'database.password': 'Password',
    'database.dbname': 'Database',
    'database.server.id': 'Replica id',
    'database.include.list': 'Databases',
    'table.include.list': 'Tables',
    'table.whitelist': 'Tables',
    'table.name.format': 'Table',
    'collection.name.format': 'Table',
    'slot.name': 'Replication slot',
    'snapshot.mode': 'Snapshot',
    'insert.mode': 'Write as',
    'pk.mode': 'Key from',
    'primary.key.mode': 'Key from',
    'pk.fields': 'Key fields',
    'primary.key.fields': 'Key fields',
    'auto.create': 'Create tables',
    'auto.evolve': 'Add columns',
    'delete.enabled': 'Delete rows',
    's3.bucket.name': 'Bucket',
    's3.region': 'Region',
    'store.url': 'Server',
    'aws.access.key.id': 'Access key',
    'aws.secret.access.key': 'Secret key',
    'format.class': 'File format',
    'flush.size': 'Records per file',
    'rotate.schedule.interval.ms': 'Longest wait (ms)',
    'partitioner.class': 'Folders by',
    'http.url': 'Address',
    'http.api.url': 'Address',
    'key.ignore': 'Ignore keys',
    'behavior.on.null.values': 'Tombstones',
    quickstart: 'Data set',
    'max.interval': 'Longest pause (ms)',
    iterations: 'Records',
    'errors.tolerance': 'Bad records',
    'errors.deadletterqueue.topic.name': 'Dead letter topic',
    'errors.deadletterqueue.topic.replication.factor': 'Its replicas',
    'errors.deadletterqueue.context.headers.enable': 'Cause in headers',
    'errors.log.enable': 'Log each skip',
    'errors.retry.timeout': 'Retry for (ms)',
    'errors.retry.delay.max.ms': 'Longest delay (ms)',
    'key.converter.schemas.enable': 'Keys carry a schema',
    'value.converter.schemas.enable': 'Values carry a schema',
  }),
)

/** By `SETTING=VALUE`, or by the value alone. */
const CHOICE_LABELS = new Map(
  Object.entries({
    'errors.tolerance=none': 'Stop the task',
    'errors.tolerance=all': 'Skip them',
    'loupe.runtime=auto': 'Built in, if possible',
    'loupe.runtime=java': 'The Java worker',
    true: 'Yes',
    false: 'No',
    upsert: 'Insert or update',
    record_key: 'The key of the record',
    record_value: 'Fields of the value',
    Json: 'JSON',
    JsonSchema: 'JSON Schema',
    String: 'Text',
    ByteArray: 'Bytes',
  }),
)

export function labelOf({ name, label }: Pick<ConnectorSetting, 'name' | 'label'>): string {
  const words = name.replace(/^(transforms|predicates)\.[^.]+\./, '').replaceAll(/[._]/g, ' ')
  const derived = capitalize(words)
    .replace(/\b(url|uri|ssl|sql|http|json|aws|sasl)\b/gi, (word) => word.toUpperCase())
    .replace(/ ms$/, ' (ms)')
  return (
    LABELS.get(name) ??
    (name.endsWith(label) || label.length > MAX_LABEL_CHARACTERS || label.startsWith('The ')
      ? derived
      : label)
  )
}

export function choiceLabelOf(setting: string, value: string): string {
  const text = /(Converter|Format|Partitioner)$/.test(value)
    ? shortClassName(value).replace(/(Converter|Format|Partitioner)$/, '')
    : value
  return (
    CHOICE_LABELS.get(`${setting}=${value}`) ??
    CHOICE_LABELS.get(text) ??
    (/^[a-z_]+$/.test(text) ? capitalize(text.replaceAll('_', ' ')) : text)
  )
}
