/**
 * The everyday jobs of the command and of an assistant, on the cluster of `fill-cluster.ts`. A test counts their requests,
 * and a benchmark times them. The jobs run in this order, in one folder, and a later job can use what an earlier one has made.
 */

import fs from 'node:fs'
import path from 'node:path'
import type { AppClient } from '#contract'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { ConnectionId } from '#contract/values'
import { openBackend } from '../../cli/connection/backend.ts'
import {
  type ClusterSize,
  connectorAt,
  groupAt,
  orderAt,
  range,
  toAvroSchema,
  topicAt,
} from './fill-cluster.ts'

/** The facts that a job needs. The benchmark has a plain script for each. */
export type Facts =
  | 'topics'
  | 'topic'
  | 'partitions'
  | 'configs'
  | 'groups'
  | 'group'
  | 'acls'
  | 'subjects'
  | 'subject'
  | 'connectors'
  | 'everything'
  | 'health'
  | 'last'
  | 'lastOfManyIds'
  | 'json'
  | 'twoTopics'
  | 'avro'
  | 'manyIds'
  | 'copy'
  | 'produceOne'
  | 'produce'
  | 'create'

export interface Job {
  readonly name: string
  /** The words of the command without the connection, or a tool of MCP with its input. `@NAME` is a file in the folder. */
  readonly call: readonly string[] | { readonly tool: string; readonly input: object }
  /** A text of the right output. */
  readonly expected: string
  readonly facts: Facts
  /** The requests for each page of 200 topics or groups, if the job reads facts of all. */
  readonly pageRequests?: number
  /** The file that is piped into the command. */
  readonly stdin?: string
  /** The file that receives the output. */
  readonly saveAs?: string
  /** True if the job writes into an empty local cluster. Requests to that cluster are not counted. */
  readonly needsLocalCluster?: boolean
  /** The name of a job that must have run before. */
  readonly after?: string
  /** For records with many schema ids: the registry's routes that the job requests once for each id, in parallel. */
  readonly routesPerSchemaId?: readonly string[]
}

/** The subjects of a schema tell a damaged payload from other bytes that start like its id. */
const SCHEMA_ROUTES = ['GET /schemas/ids/*', 'GET /schemas/ids/*/versions']

/** The name of the saved connection. */
export const CONNECTION = 'Company'

export interface JobServers {
  readonly bootstrap: string
  readonly registryUrl: string
  readonly connectUrl: string
  readonly addresses?: object
}

/** `LOUPE_JOBS` selects the jobs whose names match this pattern. */
export function isSelected({ name }: Pick<Job, 'name'>): boolean {
  // Pattern cost: a developer passes the pattern, and the names are short.
  return new RegExp(process.env['LOUPE_JOBS'] ?? '').test(name)
}

/** Returns the selected jobs, with those that they need. */
export function listJobs(size: ClusterSize): Job[] {
  const jobs = [...listReads(size), ...listConfigJobs(size), ...listChanges(size), ...listTools(size)]
  const isNeeded = (job: Job): boolean =>
    isSelected(job) || jobs.some((later) => later.after === job.name && isNeeded(later))
  return jobs.filter(isNeeded)
}

/** Saves the connection in the data directory of the jobs, and lets assistants read it. */
export async function prepareJobs(folder: string, servers: JobServers): Promise<void> {
  const backend = await openBackend(path.join(folder, 'data'), 'save')
  const { client } = backend
  await client.settings.update({ assistantAccess: { [await saveJobConnection(client, servers)]: 'read' } })
  await backend.close()
}

export async function saveJobConnection(
  client: AppClient,
  servers: JobServers,
  name = CONNECTION,
): Promise<ConnectionId> {
  const input = ConnectionInput.parse({
    name,
    bootstrapServers: servers.bootstrap,
    schemaRegistry: servers.registryUrl || null,
    color: 1,
    environment: 'staging',
    guard: 'open',
    security: {
      ...NO_CONNECTION_SECURITY,
      addresses: servers.addresses ?? {},
      connectUrls: servers.connectUrl,
    },
  })
  const { id } = await client.connections.save(input)
  return ConnectionId.parse(id)
}

/** Returns the arguments of `loupe`. */
export function toArguments(words: readonly string[], folder: string): string[] {
  const connection = words.includes(CONNECTION) ? [] : ['--connection', CONNECTION]
  const args = words.map((word) => (word.startsWith('@') ? path.join(folder, word.slice(1)) : word))
  return [...args, ...connection, '--data-dir', path.join(folder, 'data')]
}

export function writeJobFiles(folder: string, size: ClusterSize): void {
  const orders = range(size.recordCount / 10).map(orderAt)
  const files = {
    'order.avsc': toAvroSchema('Order', 6),
    'order.json': JSON.stringify(orderAt(1)),
    'orders.ndjson': orders.map((order) => `${JSON.stringify(order)}\n`).join(''),
    'orders.csv': `id,amount,note\n${orders.map((order) => `${Object.values(order).join()}\n`).join('')}`,
    'new.yaml': listNewTopics(size).map(toTopicYaml).join('---\n'),
    'kept.yaml': toTopicYaml('new.kept'),
  }
  for (const [name, text] of Object.entries(files)) fs.writeFileSync(path.join(folder, name), text)
}

const toTopicYaml = (name: string) =>
  `apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata:\n  name: ${name}\nspec:\n  partitions: 1\n`

const listNewTopics = ({ topicCount }: ClusterSize) =>
  range(topicCount / 20).map((index) => `new.topic-${index}`)

function command(
  words: string | readonly string[],
  facts: Facts,
  expected: string,
  more: Partial<Job> = {},
): Job {
  const call = typeof words === 'string' ? words.split(' ') : words
  return {
    name: call
      .filter((word) => word !== '--yes')
      .join(' ')
      .replaceAll('@', ''),
    call,
    facts,
    expected,
    ...more,
  }
}

function listReads({ topicCount, recordCount }: ClusterSize): Job[] {
  const [topic, group] = [topicAt(topicCount - 1), groupAt(topicCount / 4 - 1)]
  const sum = String(range(recordCount).reduce((total, id) => total + orderAt(id).amount, 0))
  const last = `order-${recordCount - 1}`
  const sql = (text: string, facts: Facts, expected: string, more: Partial<Job> = {}) =>
    command(['sql', text, '--format', 'csv'], facts, expected, { name: `sql ${text}`, ...more })
  return [
    command('topics list', 'topics', topic),
    command('topics describe orders-json', 'topic', 'orders-json'),
    command('topics statistics orders-json', 'json', 'amount'),
    command('groups list', 'groups', group),
    command('groups describe billing', 'group', 'orders-json'),
    command('groups describe team0-archive', 'group', topicAt(topicCount - 10)),
    command('brokers list', 'topics', '127.0.0'),
    command('balancer balance --dry-run', 'topics', ''),
    command('health', 'health', ''),
    command('access', 'topics', ''),
    command('acls list', 'acls', topic),
    command(
      `acls check --principal User:team0 --operation Read --topic ${topicAt(0)}`,
      'acls',
      'User:team0',
      { name: 'acls check' },
    ),
    command('users list', 'acls', ''),
    command('quotas list', 'acls', ''),
    command('schemas list', 'subjects', topic),
    command('schemas get orders-avro-value', 'subject', 'extra3'),
    command('schemas check orders-avro-value @order.avsc', 'subject', ''),
    command('connectors list', 'connectors', connectorAt(topicCount / 20 - 1)),
    command(`connectors describe ${connectorAt(0)}`, 'connectors', 'STOPPED', {
      name: 'connectors describe',
    }),
    command('consume orders-json --last 10', 'last', last),
    command('consume orders-avro --last 10', 'last', last),
    command('consume events --last 100', 'lastOfManyIds', last, { routesPerSchemaId: SCHEMA_ROUTES }),
    command('consume events', 'manyIds', last, { routesPerSchemaId: SCHEMA_ROUTES }),
    command('dead-letters list orders-json-dlt', 'last', 'orders-json'),
    command('trace order-20 --from 3d --topic orders-json --topic orders-avro', 'twoTopics', 'orders-avro', {
      name: 'trace in two topics',
    }),
    sql('SELECT * FROM kafka.topics', 'partitions', topic, { pageRequests: 6 }),
    sql('SELECT topic FROM kafka.topics', 'topics', topic),
    sql('SELECT * FROM kafka.partitions', 'partitions', topic, { pageRequests: 4 }),
    sql("SELECT * FROM kafka.partitions WHERE topic = 'orders-json'", 'topic', 'orders-json'),
    sql("SELECT * FROM kafka.configs WHERE name = 'retention.ms'", 'configs', topic),
    sql('SELECT * FROM kafka.groups', 'groups', group),
    sql('SELECT * FROM kafka.group_offsets', 'groups', group),
    sql('SELECT * FROM kafka.subjects', 'subjects', topic),
    sql('SELECT * FROM kafka.acls', 'acls', topic),
    sql('SELECT sum(amount) FROM "orders-json"', 'json', sum),
    sql('SELECT sum(amount) FROM "orders-avro"', 'avro', sum),
    {
      ...sql('SELECT sum(amount) FROM events', 'manyIds', sum),
      // The latest version of a subject has the defaults for its older records.
      routesPerSchemaId: [...SCHEMA_ROUTES, 'GET /subjects/*/versions/latest'],
    },
  ]
}

function listConfigJobs({ topicCount }: ClusterSize): Job[] {
  const topic = topicAt(topicCount - 1)
  return [
    command('export-config', 'everything', topic, { saveAs: 'all.yaml' }),
    command('export-config --only topic:*', 'configs', topic),
    command(
      [
        'export-config',
        ...range(10)
          .map((index) => topicAt(10 + index))
          .flatMap((name) => ['--only', `topic:${name}`, '--only', `schema:${name}-value`]),
      ],
      'topic',
      topicAt(10),
      {
        name: 'export-config of ten topics',
        saveAs: 'ten.yaml',
      },
    ),
    command('plan @all.yaml --exit-code', 'everything', '', { after: 'export-config' }),
    command('plan @ten.yaml --exit-code', 'topic', '', { after: 'export-config of ten topics' }),
    command(`compare ${CONNECTION} ${CONNECTION} --exit-code`, 'everything', ''),
    command(`local-copy ${CONNECTION} --yes`, 'everything', `New subjects: ${topicCount + 1}.`, {
      name: 'local-copy of everything',
      pageRequests: 2,
      needsLocalCluster: true,
    }),
    command(
      `local-copy ${CONNECTION} --only topic:team0.* --only schema:team0.* --only topic:orders-avro --records 100 --yes`,
      'everything',
      'Masked records: 100.',
      { name: 'local-copy of a tenth, with records', needsLocalCluster: true },
    ),
  ]
}

function listChanges(size: ClusterSize): Job[] {
  const acl = '--principal User:new --operation Read --topic orders-json --yes'
  const names = listNewTopics(size).join(' ')
  const count = size.recordCount.toLocaleString('en-US')
  return [
    command('topics create scratch --yes', 'create', 'scratch'),
    command('topics alter scratch --config retention.ms=86400000 --yes', 'create', 'scratch', {
      after: 'topics create scratch',
    }),
    command('topics delete scratch --yes', 'create', 'scratch', { after: 'topics create scratch' }),
    command(`topics create ${names} --yes`, 'create', 'new.topic-0', { name: 'topics create, a twentieth' }),
    command(`topics delete ${names} --yes`, 'create', 'new.topic-0', {
      name: 'topics delete, a twentieth',
      after: 'topics create, a twentieth',
    }),
    command('plan @new.yaml', 'create', 'new.topic-0'),
    command('apply @new.yaml --yes', 'create', 'new.topic-0'),
    command('apply @kept.yaml --prune topic:new.* --yes', 'create', 'new.topic-0', {
      after: 'apply new.yaml',
    }),
    command(`acls add ${acl}`, 'create', 'User:new', { name: 'acls add' }),
    command(`acls remove ${acl}`, 'create', 'User:new', { name: 'acls remove', after: 'acls add' }),
    command('groups reset billing --to latest --yes', 'group', 'orders-json'),
    command('undo --yes', 'group', 'billing', { after: 'groups reset billing --to latest' }),
    command('groups reset team0-archive --to latest --yes', 'group', ''),
    command('export-records orders-avro @export.ndjson', 'avro', count),
    command('import @export.ndjson imported --yes', 'copy', count, {
      after: 'export-records orders-avro export.ndjson',
    }),
    command('copy orders-json copied --yes', 'copy', count),
    command('produce orders-avro @order.json --yes', 'produceOne', ''),
    command('produce orders-avro --yes', 'produce', String(size.recordCount / 10), {
      name: 'produce orders-avro < orders.ndjson',
      stdin: 'orders.ndjson',
    }),
    command('import @orders.ndjson orders-avro --yes', 'produce', ''),
    command('import @orders.csv orders-avro --yes', 'produce', ''),
    command('schemas register orders-avro-value @order.avsc --yes', 'subject', 'orders-avro-value'),
  ]
}

function listTools({ topicCount }: ClusterSize): Job[] {
  const topic = topicAt(topicCount - 1)
  const tools: readonly (readonly [string, object, Facts, string])[] = [
    ['check_health', {}, 'health', ''],
    ['describe_cluster', {}, 'topics', 'brokers'],
    ['describe_my_access', {}, 'topics', ''],
    ['list_topics', { contains: topic }, 'topics', topic],
    ['describe_topic', { topic: 'orders-json' }, 'topic', 'orders-json'],
    ['list_groups', { contains: 'billing' }, 'groups', 'billing'],
    ['explain_group_lag', { group: 'billing', seconds: 1 }, 'group', 'orders-json'],
    ['list_schemas', { contains: topic }, 'subjects', topic],
    ['get_schema', { subject: 'orders-avro-value' }, 'subject', 'extra3'],
    [
      'check_schema',
      { subject: 'orders-avro-value', schema: toAvroSchema('Order', 7) },
      'subject',
      'ompatible',
    ],
    ['list_acls', { principal: 'User:team0' }, 'acls', topicAt(0)],
    ['list_connectors', {}, 'connectors', connectorAt(0)],
    ['search_records', { topic: 'orders-avro', limit: 10 }, 'last', 'lorem'],
    ['run_sql', { query: 'SELECT max(amount) AS highest FROM "orders-json"' }, 'json', '49'],
  ]
  return tools.map(([tool, input, facts, expected]) => ({
    name: `MCP ${tool}`,
    call: { tool, input },
    facts,
    expected,
  }))
}
