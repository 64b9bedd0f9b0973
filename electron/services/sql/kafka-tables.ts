/** The `kafka.*` tables: the state of a cluster. To add a table, add an entry to `KAFKA_TABLES`. */

import type { AppServices } from '#contract'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import { metricDefinitionOf } from '#contract/metric-catalog'
import type { ConnectionId } from '#contract/values'
import { inParallel } from '../in-parallel.ts'

export interface TableContext extends CallContext {
  readonly services: Omit<AppServices, 'sql'>
  readonly connectionId: ConnectionId
  readonly nowMs: number
  /** Adds a warning about missing rows to the result. */
  readonly note: (text: string) => void
}

type Rows = readonly (readonly unknown[])[]

export interface KafkaTable {
  readonly name: string
  readonly description: string
  /** DuckDB types by name. */
  readonly columns: Readonly<Record<string, string>>
  /** Returns JSON values in the order of the columns. A TIMESTAMP is an ISO 8601 string. */
  readonly read: (context: TableContext) => Promise<Rows>
}

const PARALLEL_REQUESTS = 8
const NAMES_PER_REQUEST = 200
const LAG_HISTORY_MS = 24 * 3_600_000
const LAG_HISTORY_POINTS = 720

export const KAFKA_TABLES: readonly KafkaTable[] = [
  {
    name: 'topics',
    description: 'One row per topic.',
    columns: {
      topic: 'VARCHAR',
      partitions: 'INTEGER',
      replication_factor: 'INTEGER',
      is_internal: 'BOOLEAN',
      under_replicated: 'INTEGER',
      records: 'BIGINT',
      size_bytes: 'BIGINT',
      cleanup_policy: 'VARCHAR',
      error: 'VARCHAR',
    },
    read: async ({ services, connectionId, signal }) =>
      inBatches(await services.topics.list({ connectionId }, { signal }), async (topics) => {
        const stats = await services.topics.stats(
          { connectionId, names: topics.map(({ name }) => name) },
          { signal },
        )
        return topics.map((one, index) => [
          one.name,
          one.partitionCount,
          one.replicationFactor,
          one.isInternal,
          one.underReplicatedCount,
          stats[index]?.recordCount,
          stats[index]?.sizeBytes,
          stats[index]?.cleanupPolicy,
          stats[index]?.error,
        ])
      }),
  },
  {
    name: 'partitions',
    description: 'One row per partition, with replicas and offsets.',
    columns: {
      topic: 'VARCHAR',
      partition: 'INTEGER',
      leader: 'INTEGER',
      replicas: 'INTEGER[]',
      isr: 'INTEGER[]',
      start_offset: 'BIGINT',
      end_offset: 'BIGINT',
      size_bytes: 'BIGINT',
      error: 'VARCHAR',
    },
    read: async (context) =>
      forEachName(context, await topicNames(context), async (name) => {
        const { partitions } = await context.services.topics.get(
          { connectionId: context.connectionId, name },
          context,
        )
        return partitions.map((one) => [
          name,
          one.partition,
          one.leaderId,
          one.replicas,
          one.inSyncReplicas,
          one.startOffset,
          one.endOffset,
          one.sizeBytes,
          one.error,
        ])
      }),
  },
  {
    name: 'configs',
    description: 'One row per config of a topic or broker.',
    columns: {
      resource_type: 'VARCHAR',
      resource: 'VARCHAR',
      name: 'VARCHAR',
      value: 'VARCHAR',
      source: 'VARCHAR',
    },
    read: async (context) => {
      const { services, connectionId } = context
      const { brokers } = await services.brokers.summary({ connectionId }, context)
      const topicRows = await forEachName(context, await topicNames(context), async (name) =>
        (await services.topics.configs({ connectionId, name }, context)).map((one) => [
          'topic',
          name,
          one.name,
          one.value,
          one.source,
        ]),
      )
      const brokerRows = await forEachName(
        context,
        brokers.map(({ id }) => String(id)),
        async (id) =>
          (await services.brokers.configs({ connectionId, brokerId: Number(id) }, context)).map((one) => [
            'broker',
            id,
            one.name,
            one.value,
            one.source,
          ]),
      )
      return [...topicRows, ...brokerRows]
    },
  },
  {
    name: 'brokers',
    description: 'One row per broker.',
    columns: {
      id: 'INTEGER',
      host: 'VARCHAR',
      port: 'INTEGER',
      rack: 'VARCHAR',
      is_fenced: 'BOOLEAN',
      replicas: 'INTEGER',
      leaders: 'INTEGER',
      size_bytes: 'BIGINT',
    },
    read: async ({ services, connectionId, signal }) => {
      const { brokers } = await services.brokers.summary({ connectionId }, { signal })
      return brokers.map((one) => [
        one.id,
        one.host,
        one.port,
        one.rack,
        one.isFenced,
        one.partitionCount,
        one.leaderCount,
        one.sizeBytes,
      ])
    },
  },
  {
    name: 'groups',
    description: 'One row per group, with its total lag.',
    columns: {
      group_id: 'VARCHAR',
      type: 'VARCHAR',
      state: 'VARCHAR',
      members: 'INTEGER',
      topics: 'VARCHAR[]',
      lag: 'BIGINT',
    },
    read: (context) =>
      forEachGroup(context, async (groupId) => {
        const group = await context.services.groups.get(
          { connectionId: context.connectionId, groupId },
          context,
        )
        return [
          [
            groupId,
            group.kind,
            group.state,
            group.members.length,
            [...new Set(group.partitions.map(({ topic }) => topic))],
            group.lagRecords,
          ],
        ]
      }),
  },
  {
    name: 'group_offsets',
    description: 'One row per group and partition.',
    columns: {
      group_id: 'VARCHAR',
      topic: 'VARCHAR',
      partition: 'INTEGER',
      committed_offset: 'BIGINT',
      end_offset: 'BIGINT',
      lag: 'BIGINT',
    },
    read: (context) =>
      forEachGroup(context, async (groupId) => {
        const { partitions } = await context.services.groups.get(
          { connectionId: context.connectionId, groupId },
          context,
        )
        return partitions.map((one) => [
          groupId,
          one.topic,
          one.partition,
          one.committedOffset,
          one.endOffset,
          one.lagRecords,
        ])
      }),
  },
  {
    name: 'lag_history',
    description: 'The lag of each group in the last 24 hours, every 2 minutes while the app was connected.',
    columns: {
      group_id: 'VARCHAR',
      time: 'TIMESTAMP',
      lag: 'BIGINT',
      read_per_second: 'DOUBLE',
      written_per_second: 'DOUBLE',
    },
    read: (context) =>
      forEachGroup(context, async (groupId) => {
        const { services, connectionId, nowMs } = context
        const { points } = await services.history.group(
          {
            connectionId,
            groupId,
            partition: null,
            fromMs: nowMs - LAG_HISTORY_MS,
            toMs: nowMs,
            pointCount: LAG_HISTORY_POINTS,
          },
          context,
        )
        return points
          .filter(({ lagRecords }) => lagRecords !== null)
          .map((one) => [
            groupId,
            new Date(one.timeMs).toISOString(),
            one.lagRecords,
            one.readPerSecond,
            one.writtenPerSecond,
          ])
      }),
  },
  {
    name: 'metrics',
    description:
      'The samples of the Metrics page in the last 24 hours. An item is a topic, a group or an API.',
    columns: {
      time: 'TIMESTAMP',
      metric: 'VARCHAR',
      node: 'VARCHAR',
      item: 'VARCHAR',
      value: 'DOUBLE',
      unit: 'VARCHAR',
    },
    read: async ({ services, connectionId, nowMs, signal, note }) => {
      const { rows, stepMs } = await services.metrics.samples(
        { connectionId, fromMs: nowMs - LAG_HISTORY_MS, toMs: nowMs },
        { signal },
      )
      if (stepMs !== null) note(`Each row of kafka.metrics is the mean of ${stepMs / 60_000} min.`)
      return rows.map(([timeMs, metric, node, item, value]) => [
        new Date(timeMs).toISOString(),
        metric,
        node || null,
        item || null,
        value,
        metricDefinitionOf(metric)?.unit,
      ])
    },
  },
  {
    name: 'acls',
    description: 'One row per ACL.',
    columns: {
      principal: 'VARCHAR',
      host: 'VARCHAR',
      permission: 'VARCHAR',
      operation: 'VARCHAR',
      resource_type: 'VARCHAR',
      pattern: 'VARCHAR',
      resource: 'VARCHAR',
    },
    read: async ({ services, connectionId, signal, note }) => {
      const listing = await services.acls.list({ connectionId }, { signal })
      if (listing.state === 'listed')
        return listing.acls.map((one) => [
          one.principal,
          one.host,
          one.permission,
          one.operation,
          one.resourceType,
          one.pattern,
          one.resourceName,
        ])
      note(
        listing.state === 'denied'
          ? 'The user of the connection is not allowed to list ACLs.'
          : 'The cluster has no authorizer.',
      )
      return []
    },
  },
  {
    name: 'subjects',
    description: 'One row per subject of the schema registry.',
    columns: {
      subject: 'VARCHAR',
      type: 'VARCHAR',
      latest_version: 'INTEGER',
      latest_id: 'INTEGER',
      versions: 'INTEGER',
      compatibility: 'VARCHAR',
      error: 'VARCHAR',
    },
    read: async ({ services, connectionId, signal }) =>
      inBatches(
        (await services.schemas.list({ connectionId, withDeleted: false }, { signal })).subjects,
        async (subjects) => {
          const details = await services.schemas.details({ connectionId, subjects }, { signal })
          return details.map((one) => [
            one.subject,
            one.type,
            one.latestVersion,
            one.latestId,
            one.versionCount,
            one.compatibility,
            one.error,
          ])
        },
      ),
  },
]

async function topicNames({ services, connectionId, signal }: TableContext): Promise<string[]> {
  return (await services.topics.list({ connectionId }, { signal })).map(({ name }) => name)
}

async function forEachGroup(context: TableContext, read: (groupId: string) => Promise<Rows>): Promise<Rows> {
  const { groups, unreachable } = await context.services.groups.list(
    { connectionId: context.connectionId },
    context,
  )
  if (unreachable.length > 0)
    context.note(`Groups may be missing, because these brokers do not respond: ${unreachable.join(', ')}.`)
  return forEachName(
    context,
    groups.map(({ groupId }) => groupId),
    read,
  )
}

/** Skips resources that cannot be read, and adds a warning to the result. */
async function forEachName(
  context: TableContext,
  names: readonly string[],
  read: (name: string) => Promise<Rows>,
): Promise<Rows> {
  const failures: string[] = []
  const rows = await inParallel(names, PARALLEL_REQUESTS, (name) =>
    read(name).catch((error: unknown) => {
      if (context.signal.aborted || !(error instanceof AppError)) throw error
      failures.push(error.message)
      return []
    }),
  )
  if (failures.length > 0)
    context.note(`The rows for ${failures.length} of ${names.length} names are missing. ${failures[0]}`)
  return rows.flat()
}

async function inBatches<Item>(
  items: readonly Item[],
  read: (batch: Item[]) => Promise<Rows>,
): Promise<Rows> {
  const rows: Rows[number][] = []
  for (let at = 0; at < items.length; at += NAMES_PER_REQUEST)
    rows.push(...(await read(items.slice(at, at + NAMES_PER_REQUEST))))
  return rows
}
