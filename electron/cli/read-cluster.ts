/**
 * The facts about topics, groups and schemas that both the commands and the tools for assistants report. The caveats of
 * the results reach the user through `watchCaveats`.
 */

import pMap from 'p-map'
import type { AppClient } from '#contract'
import { type Caveat, incomplete, type ListSubject, toFailureCaveat } from '#contract/caveat'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import { numberOf } from '#contract/figure'
import type { AccessCheckRequest } from '#contract/kafka/acls'
import { MAX_SUMMARY_GROUPS } from '#contract/kafka/groups'
import type { GroupStats } from '#contract/kafka/history'
import type { ResetStrategy } from '#contract/kafka/offsets'
import type { DraftCheck, SchemaText, SchemaType } from '#contract/kafka/schemas'
import type { PartitionTiers } from '#contract/kafka/topics'
import type { ConnectionId } from '#contract/values'
import { foldFieldChanges } from '#logic/changes/fold-field-changes'
import { SILENCE_ID_PREFIX } from '#logic/health/broker-problems'
import { listLeftOverTopics } from '#logic/health/left-over-offsets'
import { parseStart, withTopicSuggestion } from './records/read-records.ts'

export interface ClusterContext {
  readonly client: AppClient
  readonly connectionId: ConnectionId
  readonly options: CallContext
}

/** Asks what Kafka hides from the login. The caveats of the answer are reported with those of the command or tool. */
export async function checkHidden(
  { client, connectionId, options }: ClusterContext,
  ...subjects: ListSubject[]
) {
  await client.access.hidden({ connectionId, subjects }, options)
}

export async function listTopics({ client, connectionId, options }: ClusterContext, withInternal: boolean) {
  return (await client.topics.list({ connectionId }, options))
    .filter(({ isInternal }) => withInternal || !isInternal)
    .map(({ name, partitionCount, replicationFactor, underReplicatedCount, leaderlessCount, owner }) => ({
      name,
      partitions: partitionCount,
      replicationFactor,
      underReplicated: underReplicatedCount,
      offline: leaderlessCount,
      owner: owner?.label ?? null,
      isServiceState: owner?.isInternal === true,
    }))
}

export async function describeTopic(context: ClusterContext, name: string, withDefaults: boolean) {
  const { client, connectionId, options } = context
  const topic = await withTopicSuggestion({ ...context, ...options, topic: name }, () =>
    client.topics.get({ connectionId, name }, options),
  )
  const caveats: Caveat[] = []
  const configs = await client.topics.configs({ connectionId, name }, options).catch((error: unknown) => {
    if (!(error instanceof AppError) || error.code !== 'broker-error') throw error
    caveats.push(toFailureCaveat(error, error.message, { subject: 'configs' }))
    return []
  })
  const { topicId, replicationFactor, cleanupPolicy, tiering } = topic

  return {
    caveats,
    facts: { name, topicId, replicationFactor, cleanupPolicy, ...(tiering && { tiering }) },
    partitions: topic.partitions.map(({ partition, leaderId, replicas, inSyncReplicas, ...log }) => ({
      partition,
      leader: leaderId < 0 ? null : leaderId,
      replicas,
      inSync: inSyncReplicas,
      startOffset: log.startOffset,
      endOffset: log.endOffset,
      sizeBytes: log.sizeBytes,
      ...(tiering && describeTiers(log.tiers)),
    })),
    configs: configs
      .filter(({ source }) => withDefaults || source === 'topic')
      .map(({ name: config, value, source }) => ({ config, value, source })),
  }
}

/** An offset is null if it is unknown. As in ListOffsets, -1 means that the remote tier is empty. */
function describeTiers(tiers: PartitionTiers | undefined) {
  return {
    localStartOffset: tiers?.localStartOffset ?? null,
    lastRemoteOffset: tiers?.lastCopiedOffset ?? null,
  }
}

export async function listGroups(context: ClusterContext) {
  const { client, connectionId, options } = context
  const readGroups = async () => {
    const listing = await client.groups.list({ connectionId }, options)
    const summaries = await inBatches(listing.groups, MAX_SUMMARY_GROUPS, (batch) =>
      client.groups.summaries({ connectionId, groupIds: batch.map(({ groupId }) => groupId) }, options),
    )
    return { ...listing, summaries }
  }
  const [{ groups, summaries }, verdicts] = await Promise.all([readGroups(), readVerdicts(context)])
  const statsById = new Map(verdicts.groups.map((stats) => [stats.groupId, stats]))
  return {
    caveats: verdicts.caveats,
    groups: summaries.map(({ groupId, memberCount, lag, topics }, index) => ({
      group: groupId,
      type: groups[index]?.kind ?? null,
      state: groups[index]?.state ?? null,
      members: memberCount,
      lag,
      topics,
      owner: groups[index]?.owner?.label ?? null,
      stats: statsById.get(groupId),
    })),
  }
}

/** Judges one group, or all. A group that could not be judged is missing, and its verdict is unknown. */
export async function readVerdicts({ client, connectionId, options }: ClusterContext, groupId?: string) {
  try {
    const { groups } = await client.history.verdicts({ connectionId, groupId }, options)
    return { groups, caveats: [] }
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    return { groups: [], caveats: [toFailureCaveat(error, `The delays are unknown. ${error.message}`)] }
  }
}

/** `stats` is undefined for a group that is newer than the last sample, or that could not be read. */
export function toVerdictFields(stats: GroupStats | undefined) {
  const seconds = numberOf(stats?.delay)
  return {
    delaySeconds: seconds === null ? null : Math.round(seconds),
    delayAccuracy: stats?.delay.kind ?? 'unknown',
    verdict: stats?.verdict.kind ?? 'unknown',
  }
}

/** Only a caller that changes nothing may set `acceptsLog`. */
export async function describeGroup(
  { client, connectionId, options }: ClusterContext,
  groupId: string,
  { acceptsLog = false } = {},
) {
  const group = await client.groups.get({ connectionId, groupId, acceptsLog }, options)
  const leftOverTopics = listLeftOverTopics(group.partitions)
  const clientIds = new Map(group.members.map(({ memberId, clientId }) => [memberId, clientId]))
  return {
    facts: {
      group: groupId,
      type: group.kind,
      state: group.state,
      assignor: group.protocolName || null,
      coordinator: group.coordinatorId,
      lag: group.lag,
      ...(leftOverTopics.length > 0 && { leftOverTopics }),
    },
    detail: group,
    partitions: group.partitions.map(
      ({ topic, partition, committedOffset, startOffset, endOffset, ...rest }) => ({
        topic,
        partition,
        committedOffset,
        startOffset,
        endOffset,
        lag: rest.lagRecords,
        clients: rest.memberIds.map((id) => clientIds.get(id) ?? id),
      }),
    ),
    members: group.members.map(({ memberId, clientId, host, assignments, tasks }) => ({
      memberId,
      clientId,
      host,
      partitions: assignments.reduce((sum, { partitions }) => sum + partitions.length, 0),
      ...(tasks && { activeTasks: tasks.active, standbyTasks: tasks.standby, warmupTasks: tasks.warmup }),
    })),
    ...(group.topology && {
      subtopologies: group.topology.subtopologies.map((each) => ({
        subtopology: each.id,
        reads: [...each.sourceTopics, ...each.repartitionSourceTopics],
        repartitions: each.repartitionSinkTopics,
        changelogs: each.changelogTopics,
        outputs: each.sinkTopics,
      })),
    }),
  }
}

/** Parses `earliest`, `latest`, `group:ID`, an offset or a time. @throws AppError with code `invalid-input`. */
export function parseResetTarget(text: string): ResetStrategy {
  if (text === 'latest' || text === 'end') return { type: 'latest' }
  const start = parseStart(text)
  return start.type === 'timestamp' ? { type: 'time', timestampMs: Number(start.timestampMs) } : start
}

export async function listSubjects(
  { client, connectionId, options }: ClusterContext,
  isSelected: (subject: string) => boolean = () => true,
) {
  const listing = await client.schemas.list({ connectionId, withDeleted: false }, options)
  const subjects = listing.subjects.filter(isSelected)
  const details = await client.schemas.summaries(
    { connectionId, subjects, withVersionCount: false, withCompatibility: true },
    options,
  )
  return {
    subjects: details.map(({ subject, type, latestVersion, latestId, compatibility, error }) =>
      error === null
        ? { subject, type, version: latestVersion, id: latestId, compatibility }
        : { subject, type: null, version: null, id: null, compatibility: null },
    ),
    caveats: [
      ...listing.caveats,
      ...details.flatMap(({ subject, error }) =>
        error === null ? [] : incomplete('unreadable', `${subject}: ${error}`, { subject: 'subjects' }),
      ),
    ],
  }
}

/** Returns the latest version if `version` is undefined. @throws AppError with code `not-found`. */
export async function getSchema(
  { client, connectionId, options }: ClusterContext,
  subject: string,
  version?: number,
) {
  const [found] = await client.schemas.versions({ connectionId, subject, only: version ?? 'latest' }, options)
  if (found === undefined)
    throw new AppError(
      'not-found',
      `The subject ${subject} has no version${version === undefined ? '' : ` ${version}`}.`,
    )
  const { id, type, text, references } = found
  return { subject, version: found.version, id, type, schema: text, references }
}

/** Recognises the format of a schema by its text. */
export function guessSchemaType(text: string): SchemaType {
  if (/^[^\S\n\r\u2028\u2029]*(syntax|edition|package|message|import)(\s[^:]|=)/m.test(text))
    return 'PROTOBUF'
  return /"\$schema"|"type"\s*:\s*"object"/.test(text) ? 'JSON' : 'AVRO'
}

/** Asks the registry about a draft, and explains a refusal. Nothing is registered. */
export async function checkSchema(
  { client, connectionId, options }: ClusterContext,
  {
    schema,
    ...target
  }: { subject: string; schema: SchemaText; latestReferences?: { name: string; subject: string }[] },
  { listsEveryField = false } = {},
) {
  const check = await client.schemas.check(
    { connectionId, ...target, draft: schema, mayInheritReferences: true },
    options,
  )
  if (check.type === 'invalid') {
    const place = check.position === null ? '' : ` in line ${check.position.line}`
    throw new AppError('invalid-input', `The ${schema.type} schema is invalid${place}: ${check.message}`)
  }
  return describeCheck(target.subject, check, { listsEveryField })
}

/** Returns the verdict at the subject's compatibility level, with its reasons. */
export function describeCheck(
  subject: string,
  check: Extract<DraftCheck, { type: 'valid' }>,
  { listsEveryField = false } = {},
) {
  const { level, verdict, sameAsVersion } = check
  const findings = verdict?.isAccepted
    ? []
    : (check.levels.find((each) => each.level === level)?.problems ?? [])
  const reasons = findings.length === 0 ? (verdict?.reasons ?? []) : []
  // If the level is unknown, both directions can matter.
  const { warnings = [], warningCount = 0 } =
    check.levels.find((each) => each.level === (level ?? 'FULL')) ?? {}
  const isAccepted = verdict?.isAccepted ?? (level === null ? null : findings.length === 0)
  const { objections } = check
  const isObjected = isAccepted !== false && objections.length > 0
  const omittedCount = warningCount - warnings.length
  return {
    facts: {
      subject,
      compatibility: level,
      isCompatible: isObjected ? false : isAccepted,
      decidedBy: verdict === null || isObjected ? 'loupe' : 'registry',
      sameAsVersion,
      ...(check.isNewSubject && { isNewSubject: true }),
    },
    ...(isObjected && { isObjected }),
    ...(check.inheritedReferences && { references: check.inheritedReferences }),
    problems: [
      ...findings.map(({ version, position, message, fix }) => ({
        version,
        line: position?.line ?? null,
        problem: message,
        fix: fix?.label ?? null,
      })),
      ...reasons.map((problem) => ({ version: null, line: null, problem, fix: null })),
      ...objections.map(({ version, position, message, remedy = null, isAboutSubject }) => ({
        version,
        line: position?.line ?? null,
        problem: message,
        fix: isAboutSubject ? 'Name the subject as SUBJECT=FILE, even if it is new' : remedy,
      })),
    ],
    changes: listsEveryField
      ? check.changes.map(({ partOf: _partOf, ...change }) => change)
      : foldFieldChanges(check.changes),
    warnings: [
      ...warnings
        .filter((each) => !objections.some(({ message }) => message === each.message))
        .map(
          ({ version, position, message }) =>
            `Compared with version ${version}${position === null ? '' : `, in line ${position.line}`}: ${message}`,
        ),
      ...(omittedCount > 0 ? [`Only ${warnings.length} of ${warningCount} warnings are listed.`] : []),
    ],
  }
}

/** @throws AppError with code `unsupported` or `broker-error` if the cluster does not list ACLs. */
export async function listAcls(
  { client, connectionId, options }: ClusterContext,
  principal: string | undefined,
) {
  const listing = await client.acls.list({ connectionId }, options)
  if (listing.state === 'no-authorizer')
    throw new AppError(
      'unsupported',
      'The cluster has no authorizer, so it has no ACLs and allows everything. The local cluster has one with --security.',
    )
  if (listing.state === 'denied')
    throw new AppError('broker-error', 'Listing ACLs needs the Describe permission on the cluster.')
  return listing.acls.filter((acl) => principal === undefined || acl.principal === principal)
}

/** A cluster without an authorizer allows everything. That is an answer, whereas the service reports an error. */
export async function checkAccess(
  { client, connectionId, options }: ClusterContext,
  question: AccessCheckRequest,
) {
  try {
    return await client.acls.checkAccess({ connectionId, question }, options)
  } catch (error) {
    if (!(error instanceof AppError) || error.code !== 'unsupported') throw error
    if ((await client.acls.list({ connectionId }, options)).state !== 'no-authorizer') throw error
    return { isAllowed: true, decidedBy: 'no-authorizer', denying: null, allowing: null } as const
  }
}

async function inBatches<Item, Result>(
  items: readonly Item[],
  size: number,
  read: (batch: Item[]) => Promise<readonly Result[]>,
): Promise<Result[]> {
  const batches = Array.from({ length: Math.ceil(items.length / size) }, (_, index) =>
    items.slice(index * size, (index + 1) * size),
  )
  // Two calls at a time halve the round trips, and add little load.
  return (await pMap(batches, read, { concurrency: 2 })).flat()
}

/** Returns the local time of day, with the date if it is not today's. */
function formatSince(timeMs: number): string {
  const [date = '', time = ''] = new Date(timeMs).toLocaleString('sv').split(' ')
  return `${date === new Date().toLocaleDateString('sv') ? '' : `${date} `}${time.slice(0, 5)}`
}

export async function checkHealth({ client, connectionId, options }: ClusterContext) {
  const { items, caveats } = await client.health.check({ connectionId }, options)
  const problems = [
    ...items.map(({ id, tone, title, reason, since }) => ({
      level: tone === 'bad' ? 'broken' : 'notice',
      problem:
        id.startsWith(SILENCE_ID_PREFIX) && since ? `${title} since ${formatSince(since.timeMs)}` : title,
      reason,
    })),
    ...caveats
      .filter(({ effect }) => effect === 'incomplete')
      .map(({ message }) => ({ level: 'unknown', problem: 'Not checked', reason: message })),
  ]
  return {
    problems,

    isComplete: caveats.every(({ effect }) => effect === 'advice'),
  }
}
