/** Plans each topic of a scan. The plans start in one turn of the event loop, so they share their requests. */

import { assert } from '#broker/base'
import { SilentBrokerError } from '#broker/client'
import { AppError } from '#contract/errors'
import type { TopicsScan } from '#contract/kafka/messages'
import { AUTOMATIC_FORMATS, type PayloadFormats } from '#contract/payload-formats'
import { namesTopics } from '#logic/records/scan-topics'
import { isRefusal, type OffsetSource, toAppError } from '../../cluster/index.ts'
import type { TopicFormats } from '../../decode/index.ts'
import { withoutPartitionWait, withPartitionWait } from '../await-partitions.ts'
import { narrowSample } from '../narrow-sample.ts'
import { EMPTY_PLAN, planScan, type ScanPlan, type TopicInput, type TopicPlan } from '../scan-ranges.ts'
import { addMargin, MARGIN_BYTES } from '../time-range.ts'
import { addMaxTimestamps } from './newest-partitions.ts'
import type { ScanRunOptions } from './scan-run-options.ts'
import { defersTail, isLongScan, isNewestFirst, isPage, isSample } from './scan-shape.ts'

type PlanOptions<Input> = Pick<ScanRunOptions, 'client' | 'clock' | 'random' | 'isRemote'> & {
  readonly input: Input
  readonly signal: AbortSignal
}

/** Returns the plans in the order of the topics' names. @throws the error of the first topic if none can be read. */
export async function planTopics(options: PlanOptions<TopicsScan>): Promise<readonly TopicPlan[]> {
  const { client, input, signal, isRemote } = options
  const plans = await planEach(options)
  // A search that continues has left the newest records behind.
  const startsAtNewest = isNewestFirst(input) && (isPage(input) || input.ranges === undefined)
  return isRemote && startsAtNewest ? addMaxTimestamps(client, plans, signal) : plans
}

async function planEach(options: PlanOptions<TopicsScan>): Promise<TopicPlan[]> {
  const { admin } = options.client
  let whenGroupRead: ReturnType<typeof admin.listGroupOffsets> | undefined
  const listGroupOffsets: typeof admin.listGroupOffsets = (...args) =>
    (whenGroupRead ??= admin.listGroupOffsets(...args).finally(() => (whenGroupRead = undefined)))
  const client: typeof options.client = {
    ...options.client,
    metadata: (query) => options.client.metadata(query),
    fetchBatches: (query) => options.client.fetchBatches(query),
    admin: { ...admin, listGroupOffsets },
    get linkPace() {
      return options.client.linkPace ?? null
    },
  }
  const plans = await Promise.all(
    splitInput(options.input).map(async (input): Promise<TopicPlan> => {
      const unread = { ...EMPTY_PLAN, topicId: input.topicId ?? null, deferredRanges: input.ranges ?? [] }
      if (input.ranges?.length === 0) return { input, plan: unread }
      try {
        return { input, plan: await planTopic({ ...options, client, input }) }
      } catch (error) {
        const failure = toAppError(error, `Reading ${input.topic}`)
        if (options.signal.aborted || !(failure instanceof AppError)) throw error
        // Not every broker knows a new topic at once, and a deleted one can come back. The reader keeps trying.
        if (input.from.type === 'live' && input.ranges !== undefined && !isRefusal(error))
          return {
            input,
            plan: {
              ...unread,
              ranges: input.ranges.map(({ partition, from, to }) => ({ partition, from, to })),
              deferredRanges: [],
            },
          }
        return { input, plan: unread, failure }
      }
    }),
  )
  const [first] = plans
  assert(first !== undefined, 'a scan has a topic')
  if (first.failure !== undefined && plans.every(({ failure }) => failure !== undefined)) throw first.failure
  return plans
}

function splitInput(scan: TopicsScan): TopicInput[] {
  const { topics, namesTopics: _, ranges, readLimit, ...shared } = scan
  const rangesByTopic = Map.groupBy(ranges ?? [], ({ topic = topics[0]?.topic }) => topic)
  // A continued tail also tries the topics that it could not read before.
  const noRanges = ranges === undefined || (scan.from.type === 'live' && ranges.length > 0) ? undefined : []
  return [...new Map(topics.map((entry) => [entry.topic, entry])).values()]
    .sort((left, right) => (left.topic < right.topic ? -1 : 1))
    .map((entry) => ({
      ...shared,
      ...entry,
      filters: entry.filters ?? scan.filters,
      partitions: entry.partitions ?? scan.partitions,
      formats: nameFormats(entry.formats ?? scan.formats ?? AUTOMATIC_FORMATS, entry.topic),
      ranges: rangesByTopic.get(entry.topic) ?? noRanges,
      readLimit: readLimit === null ? null : Math.ceil(readLimit / topics.length),
      topicCount: topics.length,
      namesTopic: namesTopics(scan),
    }))
}

const nameFormats = (formats: PayloadFormats, topic: string): TopicFormats => ({ ...formats, topic })

/** Returns the plan of the partitions for which `plan` waits, once their brokers answer or the wait has lasted too long. */
export function planAwaited(options: PlanOptions<TopicInput>, plan: ScanPlan): Promise<ScanPlan> {
  const { client, input, signal } = options
  const partitions = plan.unreadable.filter(({ isAwaited }) => isAwaited).map(({ partition }) => partition)
  const share = partitions.length / (plan.ranges.length + plan.unreadable.length)
  const rest = {
    ...input,
    topicId: plan.topicId,
    partitions,
    ranges: input.ranges?.filter(({ partition }) => partitions.includes(partition)),
    readLimit: input.readLimit === null ? null : Math.ceil(input.readLimit * share),
  }
  return planFrom(
    withPartitionWait(client, (topic, partition) => topic === input.topic && partitions.includes(partition), {
      signal,
      runtime: options,
    }),
    { ...options, input: rest },
  )
}

/** A long scan waits here only for the cluster as a whole. It waits for single partitions while it reads the others. */
async function planTopic(options: PlanOptions<TopicInput>): Promise<ScanPlan> {
  const { client, input, signal } = options
  if (!isLongScan(input)) return planFrom(client, options)
  const awaited = new Map<number, unknown>()
  const source = withoutPartitionWait(client, (_, partition, error) => awaited.set(partition, error), {
    signal,
    runtime: options,
  })
  const plan = await planFrom(source, options)
  if (awaited.size === 0 || (isSample(input) && plan.ranges.length > 0)) return plan
  return {
    ...plan,
    unreadable: plan.unreadable.map((each) => ({ ...each, isAwaited: awaited.has(each.partition) })),
    isOutageKnown: [...awaited.values()].every((error) => error instanceof SilentBrokerError),
  }
}

async function planFrom(source: OffsetSource, options: PlanOptions<TopicInput>): Promise<ScanPlan> {
  const { client, input, signal, isRemote } = options
  const { topic } = input
  let plan = await planScan(source, input, signal)
  if (isRemote && input.ignoresTransactions && plan.isLimited && input.ranges === undefined) {
    const sampled = await narrowSample(client, plan.ranges, { topic, runtime: options, signal })
    const partitions = sampled.map(({ partition }) => partition)
    if (sampled !== plan.ranges) {
      const narrowed = await planScan(source, { ...input, partitions }, signal)
      const others = [...plan.ranges, ...plan.deferredRanges].filter(
        ({ partition, from, to }) => from < to && !partitions.includes(partition),
      )
      plan = { ...narrowed, isLimited: true, deferredRanges: [...narrowed.deferredRanges, ...others] }
    }
  }
  const remoteMarginBytes = isLongScan(input) ? MARGIN_BYTES.remote : MARGIN_BYTES.remotePage
  const shareBytes = (isRemote ? remoteMarginBytes : MARGIN_BYTES.local) / (input.topicCount ?? 1)
  const marginBytes = defersTail(input) ? Math.max(MARGIN_BYTES.remotePage, shareBytes) : undefined
  return addMargin(client, plan, { input, marginBytes, runtime: options, signal })
}
