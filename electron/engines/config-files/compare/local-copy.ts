/** "Make a local copy". It only adds, and fills only empty topics, so a second run continues the first. */

import { describeError } from '#broker/base'
import { MAX_PARALLEL_SUBJECTS } from '#broker/client'
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP } from '#broker/protocol'
import type { AppServices } from '#contract'
import { listMessages } from '#contract/caveat'
import { AppError, listChoices } from '#contract/errors'
import {
  type ClusterChange,
  getChangedObjectName,
  getConfirmationText,
  MAX_CHANGES,
} from '#contract/kafka/changes'
import { CopySpec, MAX_SKIPPED_RECORDS, TopicTarget } from '#contract/kafka/copy'
import type { PayloadFormats } from '#contract/payload-formats'
import { type ConnectionId, isLocalId, withoutVariant } from '#contract/values'
import { listAclMistakes } from '#logic/access/acl-mistakes'
import { inParallel } from '../../../runtime/in-parallel.ts'
import type { JobContext, JobRunner } from '../../../runtime/job-runner.ts'
import { isSameCluster, toAppError, withFollowers } from '../../cluster/index.ts'
import { planScan } from '../../read/index.ts'
import { fitTopic } from '../fit-topic.ts'
import type { LiveCluster } from '../read-live-state.ts'
import { listDifferences } from './list-differences.ts'
import { nameOf, readBoth, readMetadata, type Sides } from './read-both.ts'
import { RegistryPair } from './registry-pair.ts'

const MAX_LISTED_PROBLEMS = 20
/** Each call writes the activity log to the disk. A larger call would let the progress stand still for seconds. */
const CHANGES_PER_CALL = MAX_CHANGES / 2
const OFFSETS_TIMEOUT_MS = 8_000
const PARALLEL_COPIES = { subjects: MAX_PARALLEL_SUBJECTS, topics: 4 }
/** A connector would work on the systems of the source. */
const KINDS = ['topic', 'schema', 'user', 'role'] as const

export interface LocalCopyParts {
  readonly jobs: JobRunner
  readonly readFormats: (connectionId: ConnectionId, topic: string) => Promise<PayloadFormats>
}

type Input = Parameters<AppServices['configFiles']['copyToLocal']>[0]
type Run = Sides<LiveCluster> & Input & LocalCopyParts & JobContext

export async function startLocalCopy(
  { source, target }: Sides<LiveCluster>,
  input: Input,
  parts: LocalCopyParts,
): Promise<{ jobId: string }> {
  if (!isLocalId(withoutVariant(target.connectionId)))
    throw new AppError('invalid-input', `${nameOf(target)} is not a local cluster. Use promote instead.`)
  if (!input.scopes.every((scope) => KINDS.some((kind) => kind === scope.kind)))
    throw new AppError('invalid-input', `A local copy supports only the kinds ${KINDS.join(', ')}.`)
  if (isSameCluster(...(await Promise.all([readMetadata(source), readMetadata(target)]))))
    throw new AppError('invalid-input', 'The source and the target are the same cluster.')
  source.context.signal.throwIfAborted()
  const { id } = parts.jobs.start({
    connectionId: target.connectionId,
    title: `Copy ${nameOf(source)} to ${nameOf(target)}`,
    run: (context) =>
      copyCluster({
        ...input,
        ...parts,
        ...context,
        source: { ...source, context },
        target: { ...target, context },
      }),
  })
  return { jobId: id }
}

async function copyCluster(run: Run): Promise<string> {
  const { source, target, caveats } = await readBoth(run, run.scopes, KINDS)
  const problems = listMessages(caveats.filter(({ effect }) => effect === 'incomplete'))
  const notes = listMessages(caveats.filter(({ effect }) => effect !== 'incomplete'))
  const brokerCount = (await readMetadata(run.target)).brokers.length
  const changes = listDifferences({ source, target }).flatMap(
    ({ change, target: value }): ClusterChange[] => {
      const [mistake] = change?.type === 'createAcl' ? listAclMistakes(change.acl) : []
      if (mistake !== undefined) {
        notes.push(`An ACL that matches nothing is left out. ${mistake}`)
        return []
      }
      if (change?.type !== 'createTopic')
        return change !== null && value === null && ['createAcl', 'quota', 'role'].includes(change.type)
          ? [change]
          : []
      const fitted = fitTopic(change, { brokerCount, dropsUnknown: true })
      notes.push(...fitted.notes)
      return [{ ...change, ...fitted.topic }]
    },
  )
  /** Returns the sum of the results. One failure does not end the copy. */
  const forEach = async (
    unit: keyof typeof PARALLEL_COPIES,
    names: readonly string[],
    work: (name: string) => Promise<number>,
  ) => {
    let [sum, done] = [0, 0]
    const failures = await inParallel(names, PARALLEL_COPIES[unit], async (name) => {
      if (run.signal.aborted) return []
      run.report({ done, total: names.length, unit, text: name })
      try {
        const count = await work(name)
        sum += count
        return []
      } catch (error) {
        return `${name}: ${describeError(toAppError(error, 'Copying'))}`
      } finally {
        done += 1
      }
    })
    run.signal.throwIfAborted()
    problems.push(...failures.flat())
    return sum
  }
  const applied = await applyChanges(run, changes, problems)
  const newTopics = applied.flatMap((change) => (change.type === 'createTopic' ? change.topic : []))
  let registries: RegistryPair | undefined
  const nextVersions = new Map<string, number>()
  const subjects = [...source.schema.keys()]
  const subjectCount = await forEach('subjects', subjects, async (subject) => {
    registries ??= new RegistryPair(run, { subjects, purpose: 'copy' })
    await registries.copy(subject)
    if (run.recordCount > 0) nextVersions.set(subject, await registries.nextVersion(subject))
    return Number(!target.schema.has(subject))
  })
  const topics = [...newTopics, ...[...source.topic.keys()].filter((name) => target.topic.has(name))]
  const filledTopics = run.recordCount === 0 ? [] : await withoutEmptyTopics(run.source, topics)
  const recordCount = await forEach('topics', filledTopics, (topic) =>
    copyRecords(run, topic, { problems, notes }),
  )
  await forEach('subjects', [...nextVersions.keys()], async (subject) => {
    if ((await registries?.nextVersion(subject)) !== nextVersions.get(subject))
      notes.push(
        `The latest version of ${subject} differs from the source: copied records added a schema that the source does not list there, such as a deleted version.`,
      )
    return 0
  })
  const summary = [
    `New topics: ${newTopics.length}. New subjects: ${subjectCount}. ACLs, roles and quotas: ${applied.length - newTopics.length}. Masked records: ${recordCount}.`,
    ...new Set([...notes, ...(registries?.notes ?? [])]),
  ]
  if (problems.length === 0) return summary.join('\n')
  const rest =
    problems.length > MAX_LISTED_PROBLEMS ? [`And ${problems.length - MAX_LISTED_PROBLEMS} more.`] : []
  throw new AppError(
    'broker-error',
    ['The copy is incomplete.', ...problems.slice(0, MAX_LISTED_PROBLEMS), ...rest, ...summary].join('\n'),
  )
}

/** Returns the changes that succeeded. The user has confirmed the whole copy. */
async function applyChanges(
  { target, connectionId, report }: Run,
  changes: readonly ClusterChange[],
  problems: string[],
): Promise<ClusterChange[]> {
  const applied: ClusterChange[] = []
  for (let done = 0; done < changes.length; done += CHANGES_PER_CALL) {
    report({ done, total: changes.length, unit: 'changes' })
    const batch = changes.slice(done, done + CHANGES_PER_CALL)
    const confirmation = getConfirmationText(batch, nameOf(target))
    const results = await target.services.changes.apply(
      { connectionId, confirmation, changes: batch.map((change) => ({ change })) },
      target.context,
    )
    for (const [index, change] of batch.entries())
      if (results[index]?.state === 'done') applied.push(change)
      else problems.push(`${getChangedObjectName(change)}: ${results[index]?.error}`)
  }
  return applied
}

/** Keeps a topic whose offsets cannot be read, so that its copy reports why. */
async function withoutEmptyTopics(
  { access, connectionId, context }: LiveCluster,
  topics: readonly string[],
): Promise<readonly string[]> {
  const client = access.client(connectionId)
  const { signal } = context
  try {
    const metadata = await client.metadata({ topics, fresh: true, signal })
    const partitions = topics.flatMap((topic) =>
      (metadata.topics.get(topic)?.partitions ?? []).map(({ partition }) => ({ topic, partition })),
    )
    const listOffsets = (timestampMs: number) =>
      client.admin.listOffsets(
        partitions.map((partition) => ({ ...partition, timestampMs })),
        { signal, isolation: 'readUncommitted', timeoutMs: OFFSETS_TIMEOUT_MS },
      )
    const [starts, ends] = await Promise.all([listOffsets(EARLIEST_TIMESTAMP), listOffsets(LATEST_TIMESTAMP)])
    const filledTopics = new Set(
      ends.flatMap(({ topic, offset, error }, index) =>
        error === null && starts[index]?.error === null && starts[index].offset === offset ? [] : topic,
      ),
    )
    return topics.filter((topic) => filledTopics.has(topic) || !metadata.topics.get(topic)?.partitions.length)
  } catch {
    // The copy of each topic reports the same error.
    return topics
  }
}

/** Returns the number of written records. */
async function copyRecords(
  run: Run,
  topic: string,
  { problems, notes }: Record<'problems' | 'notes', string[]>,
): Promise<number> {
  const { sourceId, connectionId, signal } = run
  const { access, services, context } = run.target
  const range = {
    topic,
    from: { type: 'earliest' } as const,
    to: { type: 'latest' } as const,
    isolation: 'readCommitted' as const,
    partitions: [],
    formats: await run.readFormats(sourceId, topic),
  }
  const countOffsets = async (id: ConnectionId, isolation: 'readCommitted' | 'readUncommitted') => {
    const {
      ranges,
      unreadable: [failure],
    } = await planScan(
      withFollowers(access.client(id)),
      {
        ...range,
        isolation,
        connectionId: id,
        order: 'newest',
        limit: 1,
        readLimit: null,
        filters: [],
        predicate: '',
      },
      signal,
    )
    if (failure !== undefined) throw new AppError('broker-error', failure.error)
    return ranges.reduce((total, { from, to }) => total + (to - from), 0)
  }
  const offsetCount = await countOffsets(sourceId, 'readUncommitted')
  if (offsetCount === 0) return 0
  if ((await countOffsets(connectionId, 'readUncommitted')) > 0) {
    notes.push('No records were copied to local topics that already contained records.')
    return 0
  }
  // If there is something to copy, the copy itself reports an open transaction.
  if ((await countOffsets(sourceId, 'readCommitted')) === 0) {
    notes.push(`An open transaction in ${topic} holds back all its records.`)
    return 0
  }
  const target = TopicTarget.parse({ type: 'topic', connectionId, topic })
  const source = { ...range, type: 'topic', connectionId: sourceId, newestCount: run.recordCount }
  const spec = CopySpec.parse({
    source,
    target,
    rules: [{ action: 'maskingRules' }],
    maxSkipped: MAX_SKIPPED_RECORDS,
    // The topic has the configs of its source and no consumers, and masking replaces what it cannot decode.
    allow: ['unreadable', 'unchecked'],
  })
  const start = (change?: Pick<CopySpec, 'allow'> & { readonly target: TopicTarget }) =>
    services.copy.start({ ...spec, target, ...change, connectionId, confirmation: topic }, context)
  const { id } = await start().catch((error: unknown) => {
    const choices = listChoices(error)
    if (!choices.some(({ value }) => value === 'expired')) throw error
    // The source has the same limit of its size, so it keeps no more than the copy does.
    const isTooOld = choices.some(({ option }) => option === 'timestamps')
    if (isTooOld)
      notes.push(
        `The records of ${topic} are older than its retention, so their timestamps are set to the current time.`,
      )
    return start({
      allow: [...(spec.allow ?? []), 'expired'],
      target: { ...target, timestamps: isTooOld ? 'now' : 'keep' },
    })
  })
  try {
    for await (const copies of services.copy.watch({}, context)) {
      const copy = copies.find((each) => each.id === id)
      if (copy === undefined) break
      if (['running', 'waiting', 'paused'].includes(copy.state)) continue
      const [skipped] = (await services.copy.get({ id }, context)).skipped
      if (copy.state !== 'done' || skipped !== undefined)
        problems.push(`${topic}: ${copy.message} ${skipped?.reason ?? ''}`.trim())
      else notes.push(...listMessages(copy.progress.caveats))
      return copy.progress.counts.written
    }
    throw new AppError('cancelled', 'The copy was stopped.')
  } finally {
    if (signal.aborted) await services.copy.control({ id, action: 'cancel' }, context)
  }
}
