/** The `kafka.*` SQL tables, which expose the state of a cluster. To add a table, add an entry to `KAFKA_TABLES`. */

import { advice, incomplete, selectCaveats } from '#contract/caveat'
import { numberOf } from '#contract/figure'
import type { TopicSummary } from '#contract/kafka/topics'
import { resolveMetricDefinition } from '#contract/types/metric-catalog'
import { toSampledId } from '#contract/values'
import { inParallel } from '../../runtime/in-parallel.ts'
import { readConfigRows, readGroupOffsetRows, readPartitionRows } from './read-state-rows.ts'
import type { NameColumn, Rows, TableContext } from './table-context.ts'

export interface KafkaTable {
  readonly name: string
  readonly description: string
  /** Maps each column name to its DuckDB type. */
  readonly columns: Readonly<Record<string, string>>
  /** Returns JSON values in the order of the columns. A TIMESTAMP is an ISO 8601 string. */
  readonly readRows: (context: TableContext) => Promise<Rows>
}

const MAX_PARALLEL_REQUESTS = 8
const NAMES_PER_REQUEST = 200
/** More batches would wait behind each other on the same connection, and could exceed their timeouts there. */
const MAX_PARALLEL_BATCHES = 4
const HISTORY_WINDOW_MS = 24 * 3_600_000
const LAG_HISTORY_POINTS = 720

export const KAFKA_TABLES: readonly KafkaTable[] = [
  {
    name: 'topics',
    description:
      'One row per topic. "records" counts offsets, so it is an upper bound for a compacted or transactional topic.',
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
    readRows: async (context) =>
      readTopicRows(context, 'topic', async (topics) => {
        const { services, connectionId, signal } = context
        const stats = ['records', 'size_bytes', 'cleanup_policy', 'error'].some(context.needs)
          ? await services.topics.stats({ connectionId, names: topics.map(({ name }) => name) }, { signal })
          : []
        // An upper bound is what the column means. Any other doubt comes from partitions that were not read.
        for (const { name, records } of stats)
          if (records.kind === 'atLeast' || records.kind === 'unknown')
            context.addCaveat(
              incomplete(
                'unreadable',
                `The records and the size of ${name} are incomplete. ${records.reason}`,
                { subject: 'partitions', topic: name },
              ),
            )
        return topics.map((entry, index) => [
          entry.name,
          entry.partitionCount,
          entry.replicationFactor,
          entry.isInternal,
          entry.underReplicatedCount,
          numberOf(stats[index]?.records),
          numberOf(stats[index]?.size),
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
    readRows: async (context) =>
      readTopicRows(context, 'topic', (topics) => readPartitionRows(context, toNames(topics))),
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
    readRows: async (context) => {
      const { client, signal } = context
      const readRows = {
        topic: () =>
          readTopicRows(context, 'resource', (topics) => readConfigRows(context, 'topic', toNames(topics))),
        broker: async () => {
          const { brokers } = await client.admin.describeCluster({ signal })
          const ids = brokers.map(({ brokerId }) => String(brokerId)).filter(isSelected(context, 'resource'))
          return readRowsInBatches(ids, (names) => readConfigRows(context, 'broker', names))
        },
      }
      const types = (['topic', 'broker'] as const).filter(isSelected(context, 'resource_type'))
      return (await Promise.all(types.map((type) => readRows[type]()))).flat()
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
    readRows: async ({ services, connectionId, signal, addCaveat }) => {
      const { brokers, caveats } = await services.brokers.summary({ connectionId }, { signal })
      selectCaveats(caveats, 'topics', 'sizes').forEach(addCaveat)
      return brokers.map((entry) => [
        entry.id,
        entry.host,
        entry.port,
        entry.rack,
        entry.isFenced,
        entry.partitionCount,
        entry.leaderCount,
        entry.sizeBytes,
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
    readRows: async (context) =>
      readRowsInBatches(await listGroups(context), async (groups) => {
        const { services, connectionId, signal } = context
        const groupIds = groups.map(({ groupId }) => groupId)
        const summaries = ['members', 'topics', 'lag'].some(context.needs)
          ? await services.groups.summaries({ connectionId, groupIds, namesPartitions: true }, { signal })
          : []
        summaries.flatMap(({ caveats }) => caveats).forEach(context.addCaveat)
        return groups.map(({ groupId, kind, state }, index) => {
          const summary = summaries[index]
          return [
            groupId,
            kind,
            state,
            summary?.memberCount,
            summary?.error === null ? summary.topics : null,
            numberOf(summary?.lag),
          ]
        })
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
    readRows: async (context) =>
      withHiddenTopics(
        context,
        readRowsInBatches(await listGroups(context), (groups) =>
          readGroupOffsetRows(
            context,
            groups.map(({ groupId }) => groupId),
          ),
        ),
      ),
  },
  {
    name: 'lag_history',
    description:
      'The lag of each group in the last 24 hours, at 2-minute intervals. Covers only the time when the app was connected.',
    columns: {
      group_id: 'VARCHAR',
      time: 'TIMESTAMP',
      lag: 'BIGINT',
      read_per_second: 'DOUBLE',
      written_per_second: 'DOUBLE',
    },
    readRows: async (context) =>
      (
        await inParallel(
          await withHiddenTopics(context, listGroups(context)),
          MAX_PARALLEL_REQUESTS,
          async ({ groupId }) => {
            const { services, connectionId, nowMs } = context
            const { points } = await services.history.group(
              {
                connectionId: toSampledId(connectionId),
                groupId,
                partition: null,
                fromMs: nowMs - HISTORY_WINDOW_MS,
                toMs: nowMs,
                pointCount: LAG_HISTORY_POINTS,
              },
              context,
            )
            if (points.some(({ lagRecords }) => lagRecords !== null))
              context.addCaveat(advice('Each row has the last lag of 2 minutes, so a peak can be higher.'))
            return points
              .filter(({ lagRecords }) => lagRecords !== null)
              .map((entry) => [
                groupId,
                new Date(entry.timeMs).toISOString(),
                entry.lagRecords,
                entry.readPerSecond,
                entry.writtenPerSecond,
              ])
          },
        )
      ).flat(),
  },
  {
    name: 'metrics',
    description:
      'The metric samples that the Metrics page shows, for the last 24 hours. The column "item" holds a topic, group or API name.',
    columns: {
      time: 'TIMESTAMP',
      metric: 'VARCHAR',
      node: 'VARCHAR',
      item: 'VARCHAR',
      value: 'DOUBLE',
      unit: 'VARCHAR',
    },
    readRows: async ({ services, connectionId, nowMs, signal, addCaveat }) => {
      const { rows, stepMs } = await services.metrics.samples(
        { connectionId: toSampledId(connectionId), fromMs: nowMs - HISTORY_WINDOW_MS, toMs: nowMs },
        { signal },
      )
      if (stepMs !== null)
        addCaveat(advice(`Each row of kafka.metrics is an average over ${stepMs / 60_000} minutes.`))
      return rows.map(([timeMs, metric, node, item, value]) => [
        new Date(timeMs).toISOString(),
        metric,
        node || null,
        item || null,
        value,
        resolveMetricDefinition(metric)?.unit,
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
    readRows: async ({ services, connectionId, signal, addCaveat }) => {
      const listing = await services.acls.list({ connectionId }, { signal })
      if (listing.state === 'listed') {
        listing.caveats.forEach(addCaveat)
        return listing.acls.map((entry) => [
          entry.principal,
          entry.host,
          entry.permission,
          entry.operation,
          entry.resourceType,
          entry.pattern,
          entry.resourceName,
        ])
      }
      addCaveat(
        listing.state === 'denied'
          ? incomplete('hidden', 'The user of this connection is not authorized to list ACLs.', {
              subject: 'acls',
            })
          : advice('The cluster has no authorizer.'),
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
    readRows: async ({ services, connectionId, signal, addCaveat, needs, valuesOf }) => {
      const listing = await services.schemas.list({ connectionId, withDeleted: false }, { signal })
      listing.caveats.forEach(addCaveat)
      const names = valuesOf('subject')
      const subjects = listing.subjects.filter((subject) => names?.includes(subject) ?? true)
      if (!['type', 'latest_version', 'latest_id', 'versions', 'compatibility', 'error'].some(needs))
        return subjects.map((subject) => [subject, null, null, null, null, null, null])
      const summaries = await services.schemas.summaries(
        {
          connectionId,
          subjects,
          withVersionCount: needs('versions'),
          withCompatibility: needs('compatibility'),
        },
        { signal },
      )
      for (const { subject, error } of summaries)
        if (error !== null)
          addCaveat(incomplete('unreadable', `${subject}: ${error}`, { subject: 'subjects' }))
      return summaries.map((entry) =>
        entry.latestVersion === 0
          ? [entry.subject, null, null, null, null, null, entry.error]
          : [
              entry.subject,
              entry.type,
              entry.latestVersion,
              entry.latestId,
              entry.versionCount,
              entry.compatibility,
              entry.error,
            ],
      )
    },
  },
]

/** Waits for a read, and meanwhile adds a caveat if Kafka may hide topics from the login. */
async function withHiddenTopics<Value>(
  { services, connectionId, signal, addCaveat }: TableContext,
  whenRead: Promise<Value>,
): Promise<Value> {
  const [value, { caveats }] = await Promise.all([
    whenRead,
    services.access.hidden({ connectionId, subjects: ['topics'] }, { signal }),
  ])
  caveats.forEach(addCaveat)
  return value
}

function isSelected({ valuesOf }: TableContext, column: NameColumn): (name: string) => boolean {
  const names = valuesOf(column)
  return (name) => names?.includes(name) ?? true
}

/** `column` contains the names of the topics. */
async function readTopicRows(
  context: TableContext,
  column: NameColumn,
  readRows: (batch: TopicSummary[]) => Promise<Rows>,
): Promise<Rows> {
  const { services, connectionId, signal } = context
  const topics = await services.topics.list({ connectionId, omitsOwners: true }, { signal })
  const selectedTopics = topics.filter(({ name }) => isSelected(context, column)(name))
  return withHiddenTopics(context, readRowsInBatches(selectedTopics, readRows))
}

function toNames(topics: readonly TopicSummary[]): string[] {
  return topics.map(({ name }) => name)
}

async function listGroups(context: TableContext) {
  const { services, connectionId, signal } = context
  const { groups, caveats } = await services.groups.list({ connectionId, omitsOwners: true }, { signal })
  caveats.forEach(context.addCaveat)
  return groups.filter(({ groupId }) => isSelected(context, 'group_id')(groupId))
}

async function readRowsInBatches<Item>(
  items: readonly Item[],
  readRows: (batch: Item[]) => Promise<Rows>,
): Promise<Rows> {
  const batches = Array.from({ length: Math.ceil(items.length / NAMES_PER_REQUEST) }, (_, index) =>
    items.slice(index * NAMES_PER_REQUEST, (index + 1) * NAMES_PER_REQUEST),
  )
  return (await inParallel(batches, MAX_PARALLEL_BATCHES, readRows)).flat()
}
