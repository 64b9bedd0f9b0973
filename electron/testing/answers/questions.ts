/** The questions that have more than one place to ask them, and how each place is asked. */

import { DAY_MS } from '#broker/base/units'
import type { AppClient } from '#contract'
import { type Caveat } from '#contract/caveat'
import { numberOf } from '#contract/figure'
import type { ClusterChange } from '#contract/kafka/changes'
import type { ConnectionId } from '#contract/values'
import { DEFAULT_SCAN_INPUT } from '../scan-fixture.ts'
import { collect, type Json } from '../surfaces.ts'

/** Turns an answer into rows. The order of the rows and the types of their cells do not count. */
type ToRows = (json: Json) => unknown[][]

interface WindowAnswer {
  readonly rows: unknown[][]
  readonly caveats?: readonly Caveat[]
}

export interface Question {
  readonly window: (client: AppClient, ids: { readonly connectionId: ConnectionId }) => Promise<WindowAnswer>
  readonly command?: readonly [line: string, toRows: ToRows]
  readonly sql?: string
  readonly tool?: readonly [name: string, input: object, toRows: ToRows]
  /** True if the question needs the registry or the samples of the local cluster. */
  readonly isLocal?: boolean
  /** The places that may also have the code `hidden`, because they show or list more than the question asks. */
  readonly asksMore?: readonly ('command' | 'sql' | 'tool')[]
}

const TOPIC = 'team.audit'
const GROUP = 'team.reports'
export const SCHEMA = '{"type":"record","name":"Order","fields":[{"name":"id","type":"string"}]}'

const pick =
  (list: string, ...fields: string[]): ToRows =>
  (json) =>
    [json[list] ?? json].flat().map((row: Json) => fields.map((field) => row[field]))

const planOf =
  (change: ClusterChange): Question['window'] =>
  async (client, ids) => {
    const previews = await client.changes.preview({ ...ids, changes: [change] })
    return { rows: PLAN(previews), caveats: previews.flatMap(({ caveats }) => caveats) }
  }
const PLAN = pick('plan', 'action', 'property', 'before', 'after')

async function scan(
  client: AppClient,
  input: { readonly connectionId: ConnectionId },
): Promise<WindowAnswer> {
  const events = await collect(client.messages.scan({ ...DEFAULT_SCAN_INPUT, topic: TOPIC, ...input }))
  const records = events.flatMap((event) => (event.type === 'records' ? event.records : []))
  return {
    rows: PLACES(records),
    caveats: events.findLast((event) => event.type === 'progress')?.caveats ?? [],
  }
}
const PLACES = pick('records', 'partition', 'offset')
const ACL_FIELDS = ['principal', 'operation', 'resourceName']

export const QUESTIONS: Readonly<Record<string, Question>> = {
  'Which topics are there?': {
    window: async (client, ids) => ({
      rows: pick(
        '',
        'name',
        'partitionCount',
      )((await client.topics.list(ids)).filter(({ isInternal }) => !isInternal)),
      ...(await client.access.hidden({ ...ids, subjects: ['topics'] })),
    }),
    command: ['topics list', pick('', 'name', 'partitions')],
    sql: 'SELECT topic, partitions FROM kafka.topics WHERE NOT is_internal',
    tool: ['list_topics', {}, pick('topics', 'name', 'partitions')],
  },
  'Where does each partition end?': {
    window: async (client, ids) => {
      const topic = await client.topics.get({ ...ids, name: TOPIC })
      return { rows: pick('partitions', 'partition', 'endOffset')(topic), caveats: topic.caveats }
    },
    command: [`topics describe ${TOPIC}`, pick('partitions', 'partition', 'endOffset')],
    sql: `SELECT partition, end_offset FROM kafka.partitions WHERE topic = '${TOPIC}'`,
    tool: ['describe_topic', { topic: TOPIC }, pick('partitions', 'partition', 'endOffset')],
    asksMore: ['command', 'sql', 'tool'],
  },
  'Which configs does the topic set?': {
    window: async (client, ids) => ({
      rows: pick(
        '',
        'name',
        'value',
      )((await client.topics.configs({ ...ids, name: TOPIC })).filter(({ source }) => source === 'topic')),
    }),
    command: [`topics describe ${TOPIC}`, pick('configs', 'config', 'value')],
    sql: `SELECT name, value FROM kafka.configs WHERE resource = '${TOPIC}' AND source = 'topic'`,
    tool: ['describe_topic', { topic: TOPIC }, pick('configs', 'config', 'value')],
    asksMore: ['command', 'sql', 'tool'],
  },
  'How many partitions does each broker lead?': {
    window: async (client, ids) => {
      const summary = await client.brokers.summary(ids)
      return { rows: pick('brokers', 'id', 'leaderCount')(summary), caveats: summary.caveats }
    },
    command: ['brokers list', pick('', 'id', 'leaderCount')],
    sql: 'SELECT id, leaders FROM kafka.brokers',
    tool: ['describe_cluster', {}, pick('brokers', 'id', 'leaderCount')],
  },
  'How far behind is each group?': {
    window: async (client, ids) => {
      const { groups, caveats } = await client.groups.list(ids)
      const summaries = await client.groups.summaries({
        ...ids,
        groupIds: groups.map(({ groupId }) => groupId),
      })
      const doubts = await client.access.hidden({ ...ids, subjects: ['topics'] })
      return {
        rows: summaries.map(({ groupId, lag }) => [groupId, numberOf(lag)]),
        caveats: [...caveats, ...doubts.caveats],
      }
    },
    command: ['groups list', pick('', 'group', 'lag')],
    sql: 'SELECT group_id, lag FROM kafka.groups',
    tool: ['list_groups', {}, pick('groups', 'group', 'lag')],
  },
  'What has the group committed?': {
    window: async (client, ids) => {
      const group = await client.groups.get({ ...ids, groupId: GROUP })
      return {
        rows: pick('partitions', 'topic', 'committedOffset', 'lagRecords')(group),
        caveats: group.caveats,
      }
    },
    command: [`groups describe ${GROUP}`, pick('partitions', 'topic', 'committedOffset', 'lag')],
    sql: `SELECT topic, committed_offset, lag FROM kafka.group_offsets WHERE group_id = '${GROUP}'`,
    tool: [
      'explain_group_lag',
      { group: GROUP, seconds: 1 },
      pick('partitions', 'topic', 'committedOffset', 'lag'),
    ],
  },
  'Which ACLs are there?': {
    window: async (client, ids) => ({ rows: pick('acls', ...ACL_FIELDS)(await client.acls.list(ids)) }),
    command: ['acls list', pick('', ...ACL_FIELDS)],
    sql: 'SELECT principal, operation, resource FROM kafka.acls',
    tool: ['list_acls', {}, pick('acls', ...ACL_FIELDS)],
  },
  'Which records does the topic have?': {
    window: scan,
    command: [`consume ${TOPIC}`, PLACES],
    sql: `SELECT _partition, _offset FROM "${TOPIC}"`,
    tool: ['search_records', { topic: TOPIC, limit: 200 }, PLACES],
  },
  'What is at this offset?': {
    window: async (client, ids) => ({
      rows: [
        [
          (await client.messages.get({ ...ids, topic: TOPIC, topicId: null, partition: 1, offset: 2 })).key
            .text,
        ],
      ],
    }),
    command: [`consume ${TOPIC} -p 1 --from 2 --to 3`, pick('', 'key')],
    sql: `SELECT _key FROM "${TOPIC}" WHERE _partition = 1 AND _offset = 2`,
    tool: ['get_record', { topic: TOPIC, partition: 1, offset: 2 }, pick('', 'key')],
  },
  'Where is this key?': {
    window: async (client, ids) => {
      const input = { ...ids, value: 'k3', topics: [TOPIC], fromMs: null, allowsLarge: false }
      const topics = (await collect(client.flow.trace(input))).filter((event) => event.type === 'topic')
      return { rows: topics.flatMap(PLACES), caveats: topics.flatMap(({ caveats }) => caveats) }
    },
    command: [`trace k3 --topic ${TOPIC}`, PLACES],
    tool: ['trace_key', { value: 'k3', topics: [TOPIC] }, PLACES],
  },
  'What would a retention of two days change?': {
    window: planOf({ type: 'topicConfig', topic: TOPIC, config: 'retention.ms', value: String(2 * DAY_MS) }),
    command: [`topics alter ${TOPIC} --config retention.ms=2d --dry-run`, PLAN],
    tool: ['change_topic', { topic: TOPIC, configs: { 'retention.ms': '2 days' }, dryRun: true }, PLAN],
  },
  'What would compaction change?': {
    window: planOf({ type: 'topicConfig', topic: TOPIC, config: 'cleanup.policy', value: 'compact' }),
    command: [`topics alter ${TOPIC} --config cleanup.policy=compact --dry-run`, PLAN],
    tool: ['change_topic', { topic: TOPIC, configs: { 'cleanup.policy': 'compact' }, dryRun: true }, PLAN],
  },
  'What would a new topic be like?': {
    window: planOf({
      type: 'createTopic',
      topic: 'team.a_b',
      partitionCount: null,
      replicationFactor: null,
      configs: { 'min.insync.replicas': '1' },
    }),
    command: ['topics create team.a_b --config min.insync.replicas=1 --dry-run', PLAN],
    tool: [
      'create_topic',
      { topic: 'team.a_b', configs: { 'min.insync.replicas': '1' }, dryRun: true },
      PLAN,
    ],
  },
  'What would the deletion of the topic do?': {
    window: planOf({ type: 'deleteTopic', topic: TOPIC }),
    command: [`topics delete ${TOPIC} --dry-run`, PLAN],
    tool: ['delete_topic', { topic: TOPIC, dryRun: true }, PLAN],
  },
  'What would a quota for a user do?': {
    window: planOf({
      type: 'quota',
      entity: { user: 'svc' },
      quota: 'producer_byte_rate',
      value: 1_048_576,
    }),
    command: ['quotas alter --user svc --set producer_byte_rate=1MiB --dry-run', PLAN],
  },
  'What would an ACL with a star do?': {
    window: planOf({
      type: 'createAcl',
      acl: {
        principal: 'User:svc',
        host: '*',
        permission: 'ALLOW',
        operation: 'READ',
        resourceType: 'GROUP',
        pattern: 'PREFIXED',
        resourceName: 'bill',
      },
    }),
    command: ['acls add --principal User:svc --operation Read --group bill* --dry-run', PLAN],
  },
  'Which subjects are there?': {
    isLocal: true,
    window: async (client, ids) => {
      const { subjects, caveats } = await client.schemas.list({ ...ids, withDeleted: false })
      return {
        rows: pick('', 'subject', 'latestId')(await client.schemas.details({ ...ids, subjects })),
        caveats,
      }
    },
    command: ['schemas list', pick('', 'subject', 'id')],
    sql: 'SELECT subject, latest_id FROM kafka.subjects',
    tool: ['list_schemas', {}, pick('subjects', 'subject', 'id')],
  },
  'What is the latest schema?': {
    isLocal: true,
    window: async (client, ids) => ({
      rows: pick('', 'id', 'text')(await client.schemas.versions({ ...ids, subject: 'orders-value' })),
    }),
    command: ['schemas get orders-value', pick('', 'id', 'schema')],
    tool: ['get_schema', { subject: 'orders-value' }, pick('', 'id', 'schema')],
  },
  'Which lags had the group?': {
    isLocal: true,
    window: async (client, ids) => {
      const range = { fromMs: Date.now() - DAY_MS, toMs: Date.now(), pointCount: 720 }
      const { points } = await client.history.group({ ...ids, ...range, groupId: 'billing', partition: null })
      return { rows: [...new Set(points.flatMap(({ lagRecords }) => lagRecords ?? []))].map((lag) => [lag]) }
    },
    sql: "SELECT DISTINCT lag FROM kafka.lag_history WHERE group_id = 'billing'",
  },
  'Which metrics have samples?': {
    isLocal: true,
    window: async (client, ids) => {
      const { rows } = await client.metrics.samples({ ...ids, fromMs: Date.now() - DAY_MS, toMs: Date.now() })
      return { rows: [...new Set(rows.map(([, metric]) => metric))].map((metric) => [metric]) }
    },
    sql: 'SELECT DISTINCT metric FROM kafka.metrics',
  },
}

/** The commands and tools that are not in the table, by the reason. A new one fails the test until it is in either. */
export const EXCUSED = {
  'it runs a program or a server': `app, cluster, run, ksql serve, ksql test, rest-proxy, connect, mirror, mcp, completion,
    start_cluster, stop_cluster`,
  'it is about this computer, and not about a cluster': `local-clusters list, local-clusters create, local-clusters start,
    local-clusters stop, local-clusters delete, snapshots list, snapshots save, snapshots restore, snapshots delete,
    connections list, connections add, connections test, connections discover, connections remove, activity,
    connectors plugins, connectors add-plugin, connectors remove-plugin, list_connections`,
  'read-hazards.integration.test.ts compares it with the other readers': `topics statistics, audit, dead-letters list, copy,
    export-records, audit_topics`,
  'same-answers.integration.test.ts compares it with the app': `health, check_health, check_schema, check_access,
    describe_my_access, list_clients, list_connectors, explain_connector, preview_connector`,
  'it prints the result of one call, which the window makes too': `clients list, clients describe, clients requests, clients acls,
    faults list, schemas check, connectors list, connectors describe, connectors preview, connectors offsets, access,
    acls check, roles list, users list, quotas list, brokers configs, transactions list, ksql run, plan, export-config, compare,
    balancer status, balancer check-stop`,
  'it plans a change with the same call as the window, and then applies it': `topics delete-records, dead-letters send-back,
    import, produce, groups reset, groups delete, schemas register, schemas compatibility, schemas delete, connectors create,
    connectors apply, connectors pause, connectors resume, connectors stop, connectors restart, connectors snapshot,
    connectors cancel-snapshots, connectors delete, connectors set-offset, connectors reset-offsets, acls remove, roles set,
    roles bind, roles unbind, roles delete, users set-password, users delete, brokers alter, brokers elect-leaders,
    transactions abort, apply, promote, local-copy, undo, balancer balance, balancer drain, balancer replication-factor,
    balancer move, balancer execute, balancer pause, balancer resume, balancer cancel, balancer rollback,
    reset_group_offsets, register_schema, produce_records, change_connector`,
  'it disturbs a local cluster': `clients assign, clients survive, faults add, faults remove, faults rebalance, faults redeliver,
    faults fence, faults move-leaders, add_fault, remove_faults, test_survival, break_broker`,
}
