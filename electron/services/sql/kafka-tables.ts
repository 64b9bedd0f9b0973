/** The `kafka.*` SQL tables, which expose the state of a cluster. To add a table, add an entry to `KAFKA_TABLES`. */

import type { AppServices } from '#contract'
import {
  advice,
  type Caveat,
  incomplete,
  type ListSubject,
  selectCaveats,
  toFailureCaveat,
} from '#contract/caveat'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import { numberOf } from '#contract/figure'
import { resolveMetricDefinition } from '#contract/metric-catalog'
import { type ConnectionId, withoutVariant } from '#contract/values'
import { inParallel } from '../shared/runtime/in-parallel.ts'

export interface TableContext extends CallContext {
  readonly services: Pick<
    AppServices,
    | 'access'
    | 'acls'
    | 'brokers'
    | 'connections'
    | 'groups'
    | 'history'
    | 'messages'
    | 'metrics'
    | 'schemas'
    | 'topics'
  >
  readonly connectionId: ConnectionId
  readonly nowMs: number
  readonly addCaveat: (caveat: Caveat) => void
}

type Rows = readonly (readonly unknown[])[]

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
      readRowsInBatches(await listTopics(context), async (topics) => {
        const { services, connectionId, signal } = context
        const stats = await services.topics.stats(
          { connectionId, names: topics.map(({ name }) => name) },
          { signal },
        )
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
      readRowsPerResource(context, await listTopicNames(context), async (name) => {
        const { partitions } = await withCaveatsAdded(
          context,
          context.services.topics.get({ connectionId: context.connectionId, name }, context),
        )
        return partitions.map((entry) => [
          name,
          entry.partition,
          entry.leaderId,
          entry.replicas,
          entry.inSyncReplicas,
          entry.startOffset,
          entry.endOffset,
          entry.sizeBytes,
          entry.error,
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
    readRows: async (context) => {
      const { services, connectionId } = context
      const { brokers } = await services.brokers.summary({ connectionId }, context)
      const topicRows = await readRowsPerResource(context, await listTopicNames(context), async (name) =>
        (await services.topics.configs({ connectionId, name }, context)).map((entry) => [
          'topic',
          name,
          entry.name,
          entry.value,
          entry.source,
        ]),
      )
      const brokerRows = await readRowsPerResource(
        context,
        brokers.map(({ id }) => String(id)),
        async (id) =>
          (await services.brokers.configs({ connectionId, brokerId: Number(id) }, context)).map((entry) => [
            'broker',
            id,
            entry.name,
            entry.value,
            entry.source,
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
    readRows: (context) =>
      readRowsPerGroup(
        context,
        async (groupId) => {
          const group = await withCaveatsAdded(
            context,
            context.services.groups.get({ connectionId: context.connectionId, groupId }, context),
          )
          return [
            [
              groupId,
              group.kind,
              group.state,
              group.members.length,
              [...new Set(group.partitions.map(({ topic }) => topic))],
              numberOf(group.lag),
            ],
          ]
        },
        (groupId) => [[groupId, null, null, null, null, null]],
      ),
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
    readRows: (context) =>
      readRowsPerGroup(context, async (groupId) => {
        const { partitions } = await withCaveatsAdded(
          context,
          context.services.groups.get({ connectionId: context.connectionId, groupId }, context),
        )
        return partitions.map((entry) => [
          groupId,
          entry.topic,
          entry.partition,
          entry.committedOffset,
          entry.endOffset,
          entry.lagRecords,
        ])
      }),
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
    readRows: (context) =>
      readRowsPerGroup(context, async (groupId) => {
        const { services, connectionId, nowMs } = context
        const { points } = await services.history.group(
          {
            connectionId: withoutVariant(connectionId),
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
      }),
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
        { connectionId: withoutVariant(connectionId), fromMs: nowMs - HISTORY_WINDOW_MS, toMs: nowMs },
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
    readRows: async ({ services, connectionId, signal, addCaveat }) => {
      const listing = await services.schemas.list({ connectionId, withDeleted: false }, { signal })
      listing.caveats.forEach(addCaveat)
      return readRowsInBatches(listing.subjects, async (subjects) => {
        const details = await services.schemas.details({ connectionId, subjects }, { signal })
        for (const { subject, error } of details)
          if (error !== null)
            addCaveat(incomplete('unreadable', `${subject}: ${error}`, { subject: 'subjects' }))
        return details.map((entry) => [
          entry.subject,
          entry.type,
          entry.latestVersion,
          entry.latestId,
          entry.versionCount,
          entry.compatibility,
          entry.error,
        ])
      })
    },
  },
]

/** Returns a result, and adds its caveats to those of the table. */
async function withCaveatsAdded<Result extends { readonly caveats: readonly Caveat[] }>(
  { addCaveat }: TableContext,
  whenRead: Promise<Result>,
): Promise<Result> {
  const result = await whenRead
  result.caveats.forEach(addCaveat)
  return result
}

async function addHidden(
  { services, connectionId, signal, addCaveat }: TableContext,
  subjects: ListSubject[],
) {
  const { caveats } = await services.access.hidden({ connectionId, subjects }, { signal })
  caveats.forEach(addCaveat)
}

async function listTopics(context: TableContext) {
  const { services, connectionId, signal } = context
  const [topics] = await Promise.all([
    services.topics.list({ connectionId }, { signal }),
    addHidden(context, ['topics']),
  ])
  return topics
}

async function listTopicNames(context: TableContext): Promise<string[]> {
  return (await listTopics(context)).map(({ name }) => name)
}

async function readRowsPerGroup(
  context: TableContext,
  readRows: (groupId: string) => Promise<Rows>,
  toUnknownRows?: (groupId: string) => Rows,
): Promise<Rows> {
  const { groups, caveats } = await context.services.groups.list(
    { connectionId: context.connectionId },
    context,
  )
  caveats.forEach(context.addCaveat)
  await addHidden(context, ['topics'])
  return readRowsPerResource(
    context,
    groups.map(({ groupId }) => groupId),
    readRows,
    toUnknownRows,
  )
}

/** Reads the rows of each named resource. One that cannot be read gets `toUnknownRows`, and the result a caveat. */
async function readRowsPerResource(
  context: TableContext,
  names: readonly string[],
  readRows: (name: string) => Promise<Rows>,
  toUnknownRows: (name: string) => Rows = () => [],
): Promise<Rows> {
  const errors: AppError[] = []
  const rows = await inParallel(names, MAX_PARALLEL_REQUESTS, (name) =>
    readRows(name).catch((error: unknown) => {
      if (context.signal.aborted || !(error instanceof AppError)) throw error
      errors.push(error)
      return error.code === 'not-found' ? [] : toUnknownRows(name)
    }),
  )
  // A resource that was deleted after the listing is not missing.
  const failures = errors
    .filter(({ code }) => code !== 'not-found')
    .map((error) => toFailureCaveat(error, error.message))
  const worst = failures.find(({ code }) => code === 'unreadable') ?? failures[0]
  if (worst !== undefined)
    context.addCaveat({
      ...worst,
      message: `The data of ${failures.length} of ${names.length} resources is missing. ${worst.message}`,
    })
  return rows.flat()
}

async function readRowsInBatches<Item>(
  items: readonly Item[],
  readRows: (batch: Item[]) => Promise<Rows>,
): Promise<Rows> {
  const rows: Rows[number][] = []
  for (let batchStart = 0; batchStart < items.length; batchStart += NAMES_PER_REQUEST)
    rows.push(...(await readRows(items.slice(batchStart, batchStart + NAMES_PER_REQUEST))))
  return rows
}
