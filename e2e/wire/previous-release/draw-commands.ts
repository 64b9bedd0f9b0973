/** Generates command lines from the table of released commands and flags. Each flag is in at least one line. */
import { assert } from '#broker/base/assert'
import type { Random } from '#broker/base/random'
import { FORMS } from '../../../electron/testing/sql-cases/shop-topics.ts'
import { COMMAND_FLAGS } from '../released-commands.ts'
import { words } from '../released-names.ts'
import { GENERATED_FILTERS } from './generated.ts'
import { CONDITIONS, MIDDLE_TIME, SCHEMA } from './questions.ts'

type Values = readonly string[]

/** No command writes to these, so their records have the same places in both releases. */
export const READ_TOPICS = [
  ...words('orders orders orders mixed mixed mixed texts texts'),
  ...FORMS.map((form) => `customers_${form}`),
]
export const GROUPS = words('billing billing shipping nobody')
export const SUBJECTS = words('customers_avro-value customers_proto-value payments-value payments-value')
export const POSITIONS = ['earliest', 'latest', '1', '2', MIDDLE_TIME]
const TOPICS = [...READ_TOPICS, 'missing']
/** `$` becomes the number of the line, so that each line has its own target. */
const TARGETS = words('new-$ new-$ new-$ inbox latest')
const PARTS = words('email name total id address.city key header:source')
const NUMBERS = words('1 2 3')

export const FILES: Readonly<Record<string, string>> = {
  'payment.avsc': SCHEMA,
  'payment-2.avsc': SCHEMA.replace(']', ',{"name":"note","type":"string","default":""}]'),
  'payment.proto': 'syntax = "proto3"; message Payment { int64 id = 1; string card_number = 2; }',
  'people.csv': 'id,name,total,zip\n1,Ann,19.90,09000\n2,"Lee, Bo",7,\n',
  'people-de.csv': '\uFEFFid;name;total\r\n1;Jörg;19,90\r\n',
  'people.ndjson': '{"id":9007199254740993,"name":"Ann","total":0.10}\n{"id":2,"email":"bo@example.org"}\n',
  'offsets.csv': 'topic,partition,offset\norders,0,1\norders,1,2\n',
  'decoder.js': 'function decode(bytes) { return { size: bytes.length } }\nfunction encode() { return [1] }',
  'password.txt': 'a long password\n',
  'topics.yaml':
    'apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: { name: planned }\nspec: { partitions: 2, replicas: 1 }\n',
}
/** The lines that `produce` reads. */
export const INPUT = 'c-1|{"id":1,"total":0.10}\nc-2|\nc-9|42\n'

const ACL = [['--principal=User:ann'], ['--operation'], words('Read Read All'), ['--topic=orders']]
const PRINCIPAL = words('User:ann User:bo')

/** The choices for each word that a command needs. They run in this order, so the lists show the changes before them. */
const ARGUMENTS: Readonly<Partial<Record<keyof typeof COMMAND_FLAGS, readonly Values[]>>> = {
  'brokers list': [],
  'transactions list': [],
  'groups reset': [GROUPS],
  'groups list': [],
  'groups describe': [GROUPS],
  'topics describe': [TOPICS],
  'topics statistics': [TOPICS],
  consume: [TOPICS],
  trace: [words('c-1 paid 17 nothing')],
  audit: [
    ['--from'],
    ['orders'],
    ['--to'],
    words('orders orders.DLT people'),
    ['--grace=0'],
    ['--match=key'],
  ],
  sql: [['SELECT _key, id, total FROM orders ORDER BY _timestamp', "SELECT 'a,b', NULL, [1], 0.10, '=1'"]],
  'export-records': [TOPICS, words('out-$.ndjson out-$.json out-$.csv')],
  'dead-letters list': [['orders.DLT']],
  'dead-letters send-back': [['orders.DLT']],
  'topics create': [words('new-$ new-$ orders')],
  produce: [words('inbox latest payments_avro payments_envelope')],
  copy: [READ_TOPICS, TARGETS],
  import: [words('people.csv people-de.csv people.ndjson'), TARGETS],
  'topics alter': [words('inbox missing')],
  'topics delete-records': [words('payments_flat people missing')],
  'topics delete': [words('payments_string missing')],
  'topics list': [],
  'groups delete': [GROUPS],
  'schemas register': [['payments-value'], words('payment.avsc payment-2.avsc')],
  'schemas check': [SUBJECTS, words('payment.avsc payment-2.avsc payment.proto')],
  'schemas get': [SUBJECTS],
  'schemas compatibility': [SUBJECTS, words('NONE FULL')],
  'schemas list': [],
  'schemas delete': [words('payments-value missing')],
  'acls add': ACL,
  'acls check': ACL,
  'acls list': [],
  'acls remove': ACL,
  'roles set': [['reader'], ['--topic=Read']],
  'roles bind': [['reader'], PRINCIPAL, ['--topic=orders']],
  'roles list': [],
  'roles unbind': [['reader'], PRINCIPAL],
  'roles delete': [['reader']],
  'users set-password': [['ann'], ['--password-file=password.txt']],
  'users list': [],
  'users delete': [words('ann bo')],
  'quotas alter': [words('--user=ann --client-id=shop'), ['--set=producer_byte_rate=1024']],
  'quotas list': [],
  'brokers alter': [['1']],
  'brokers elect-leaders': [],
  'balancer check-stop': [['1']],
  access: [],
  plan: [['topics.yaml']],
  apply: [['topics.yaml']],
  'export-config': [],
}

/** By `COMMAND FLAG`, or by the flag. A flag with choices needs no entry. An empty list leaves the flag out. */
const VALUES: Readonly<Record<string, Values>> = {
  // These choose a cluster, need an answer of the user, or never end.
  ...Object.fromEntries(
    words(`
      connection bootstrap command-config schema-registry data-dir kube-context kube-namespace strimzi strimzi-user
      token-command accept-config target-connection target-bootstrap target-command-config target-schema-registry
      connect-url format spreadsheet dry-run yes confirm follow as-recorded view resume new-passwords sheet
    `).map((name) => [name, []]),
  ),
  ...Object.fromEntries(
    words('limit last before version shift-by outputs wait max-skipped').map((name) => [name, NUMBERS]),
  ),
  ...Object.fromEntries(words('mask hash remove').map((name) => [name, PARTS])),
  ...Object.fromEntries(
    ['key', 'value'].flatMap((part) => [
      [`${part}-decoder`, ['decoder.js']],
      [`${part}-schema`, words('payment.avsc payment.proto')],
      [`${part}-avro-subject`, ['customers_avro-value']],
      [`${part}-type`, ['Payment']],
    ]),
  ),
  ...Object.fromEntries(
    words('key value headers timestamp partition').map((part) => [`${part}-column`, words('id name')]),
  ),
  from: POSITIONS,
  to: POSITIONS,
  since: [MIDDLE_TIME],
  'trace from': [MIDDLE_TIME],
  timestamp: [MIDDLE_TIME],
  'topic-pattern': words('people|texts customers_f.*'),
  // `FIXED_LINES` has these, because they exclude other flags.
  'consume print': [],
  'consume group': [],
  'audit where': ['in.id = 1'],
  'dead-letters send-back to': ['inbox'],
  partition: words('0 1'),
  partitions: words('3 4'),
  'replication-factor': words('1 2'),
  topic: words('orders mixed'),
  group: GROUPS,
  filter: GENERATED_FILTERS,
  where: CONDITIONS,
  config: ['retention.ms=999999999', 'max.message.bytes=2000000'],
  'delete-config': ['retention.ms'],
  'brokers alter config': ['log.retention.ms=999999999'],
  'brokers alter delete-config': ['log.retention.ms'],
  key: words('c-1 17'),
  'key-separator': ['|'],
  separator: [';', ','],
  header: ['source=web'],
  'ignore-rule': ['none'],
  set: words('total=5 note=new'),
  transform: ['headers.copied = key'],
  rate: ['1000'],
  subject: ['copied-value'],
  'column-type': words('id=text total=number'),
  cause: words('Timeout InvalidOrder'),
  record: words('0:0 1:1'),
  'from-file': ['offsets.csv'],
  'dead-letter': ['orders.DLT'],
  allow: words('twice lost'),
  list: words('once lost'),
  request: ['read'],
  reference: ['other=missing:1'],
  principal: PRINCIPAL,
  'transactional-id': ['shop'],
  host: ['127.0.0.1'],
  ...Object.fromEntries(
    words('topic group transactional-id cluster').map((name) => [`roles set ${name}`, ['Describe']]),
  ),
  user: ['ann'],
  'client-id': ['shop'],
  ip: ['127.0.0.2'],
  default: ['client-id'],
  delete: ['consumer_byte_rate'],
  param: ['a=1'],
  memory: ['512'],
  timeout: ['60'],
  only: ['topic:orders*'],
  prune: ['topic:planned*'],
}

const FIXED_LINES = [
  String.raw`consume orders --print=%t,%p,%o,%T,%K,%k,%S,%s,%h\n`,
  String.raw`consume customers_avro --print=%k=%s\n --filter=id>2`,
  'consume customers_flat --group=export --dry-run --format=json',
  'consume customers_flat --group=export --limit=2 --yes --format=json',
  'consume customers_flat --group=export --yes --format=csv',
].map(words)

/** A command with more flags gets two in each line, which saves time. */
const MAX_SINGLE_FLAGS = 10

/** The most used commands get further lines, with the most used flags. */
const USUAL_FLAGS: Readonly<Record<string, readonly [lineCount: number, flags: Values]>> = {
  consume: [24, words('filter filter where from to limit')],
  copy: [14, words('mask hash remove set filter')],
  produce: [6, words('key-separator key-separator header')],
  import: [6, words('key-column')],
  'groups reset': [8, words('to')],
}

export function drawCommands(random: Random): string[][] {
  const pick = (items: Values) => items[random.below(items.length)] ?? ''
  const lines: string[][] = []
  for (const [command, choices] of Object.entries(ARGUMENTS)) {
    const entries: Values = COMMAND_FLAGS[command as keyof typeof COMMAND_FLAGS] // a key of `ARGUMENTS`
    const choicesOf = (name: string) =>
      entries.flatMap((entry) => (entry.startsWith(`${name}=`) && entry.slice(name.length + 1)) || [])
    const valuesOf = (name: string) => VALUES[`${command} ${name}`] ?? VALUES[name]
    const drawFlag = (name: string) => {
      if (entries.includes(name)) return `--${name}`
      const values = valuesOf(name) ?? choicesOf(name)
      assert(values.length > 0, 'each flag has values to draw from', { command, name })
      return `--${name}=${pick(values)}`
    }
    const deck = [...new Set(entries.map((entry) => entry.replace(/[=/].*/, '')))].filter(
      (name) =>
        valuesOf(name)?.length !== 0 && !choices.some(([first]) => first?.split('=')[0] === `--${name}`),
    )
    const [usualCount, usual] = USUAL_FLAGS[command] ?? [0, []]
    const flagSets = Array.from({ length: usualCount }, () => [...new Set([pick(usual), pick(usual)])])
    const size = deck.length > MAX_SINGLE_FLAGS ? 2 : 1
    while (deck.length > 0)
      flagSets.push(Array.from({ length: size }, () => deck.splice(random.below(deck.length || 1), 1)).flat())
    const formats = choicesOf('format')
    while (flagSets.length < Math.max(1, formats.length)) flagSets.unshift([])
    const firstFormat = random.below(Math.max(1, formats.length))
    for (const [index, names] of flagSets.entries()) {
      const format = formats[(firstFormat + index) % formats.length]
      const isReset = command === 'groups reset'
      const isChange = entries.includes('yes') && command !== 'consume'
      lines.push([
        ...words(command),
        ...choices.map((values) => pick(values).replace('$', String(lines.length))),
        ...(isReset && !names.includes('from-file') ? [drawFlag('topic')] : []),
        ...names.map(drawFlag),
        ...(format === undefined ? [] : [`--format=${format}`]),
        ...(format === 'csv' && random.below(2) === 0 ? ['--spreadsheet'] : []),
        ...(isChange ? [random.below(4) === 0 ? '--dry-run' : '--yes'] : []),
      ])
    }
  }
  return [...lines, ...FIXED_LINES]
}
