/** Plans each topic of a scan. The plans start in one turn of the event loop, so they share their requests. */
import { assert } from '#broker/base/assert'
import { groupBy } from '#broker/base/group-by'
import { AppError } from '#contract/errors'
import type { ScanInput } from '#contract/messages'
import { AUTOMATIC_FORMATS, type PayloadFormats } from '#contract/payload-formats'
import { toAppError } from '../shared/cluster/cluster-access.ts'
import { outlastOutage } from '../shared/cluster/outage.ts'
import type { TopicFormats } from '../shared/payloads/record-decoder.ts'
import { narrowSample } from '../shared/records/narrow-sample.ts'
import { EMPTY_PLAN, planScan, type ScanPlan, type TopicPlan } from '../shared/records/scan-ranges.ts'
import { addMargin, MARGIN_BYTES } from '../shared/records/time-range.ts'
import { addMaxTimestamps } from './newest-partitions.ts'
import type { ScanRunOptions } from './scan-run.ts'
import { isLongScan, isNewestFirst, isPage } from './scan-shape.ts'

type PlanOptions = Pick<ScanRunOptions, 'client' | 'input' | 'clock' | 'random' | 'isRemote'> & {
  readonly signal: AbortSignal
}

/** Returns the plans in the order of the topics' names. @throws the error of the first topic if none can be read. */
export async function planTopics(options: PlanOptions): Promise<readonly TopicPlan[]> {
  const { client, input, signal, isRemote } = options
  const plans =
    input.topics === undefined ? [{ input, plan: await planTopic(options) }] : await planSeveral(options)
  // A search that continues has left the newest records behind.
  const startsAtNewest = isNewestFirst(input) && (isPage(input) || input.ranges === undefined)
  return isRemote && startsAtNewest ? addMaxTimestamps(client, plans, signal) : plans
}

/** Returns the `topicId` of a scan of several topics. A name contains neither a colon nor a comma. */
export function joinTopicIds(topics: readonly { topic: string; topicId: string | null }[]): string {
  return topics.flatMap(({ topic, topicId }) => (topicId === null ? [] : `${topic}:${topicId}`)).join()
}

async function planSeveral(options: PlanOptions): Promise<TopicPlan[]> {
  const { admin } = options.client
  let whenGroupRead: ReturnType<typeof admin.listGroupOffsets> | undefined
  const listGroupOffsets: typeof admin.listGroupOffsets = (...args) =>
    (whenGroupRead ??= admin.listGroupOffsets(...args).finally(() => (whenGroupRead = undefined)))
  const client = {
    ...options.client,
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
        return { input, plan: unread, failure }
      }
    }),
  )
  const [first] = plans
  assert(first !== undefined, 'a scan has a topic')
  if (first.failure !== undefined && plans.every(({ failure }) => failure !== undefined)) throw first.failure
  return plans
}

function splitInput(input: ScanInput): ScanInput[] {
  const { topics = [], ranges, readLimit } = input
  const rangesByTopic = groupBy(ranges ?? [], ({ topic }) => topic)
  const topicIds = groupBy(input.topicId?.split(',') ?? [], (entry) => entry.split(':')[0])
  // A continued tail also tries the topics that it could not read before.
  const noRanges = ranges === undefined || input.from.type === 'live' ? undefined : []
  return [...new Map(topics.map((entry) => [entry.topic, entry])).values()]
    .sort((left, right) => (left.topic < right.topic ? -1 : 1))
    .map(({ topic, formats = input.formats ?? AUTOMATIC_FORMATS, filters = input.filters }) => ({
      ...input,
      topic,
      filters,
      formats: nameFormats(formats, topic),
      ranges: rangesByTopic.get(topic) ?? noRanges,
      topicId: topicIds.get(topic)?.[0]?.slice(topic.length + 1),
      readLimit: readLimit === null ? null : Math.ceil(readLimit / topics.length),
      likelyFirst: undefined,
    }))
}

const nameFormats = (formats: PayloadFormats, topic: string): TopicFormats => ({ ...formats, topic })

async function planTopic(options: PlanOptions): Promise<ScanPlan> {
  const { client, input, signal, isRemote } = options
  const { topic } = input
  const source = isLongScan(input) ? outlastOutage(client, { signal, runtime: options }) : client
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
  const shareBytes = (isRemote ? remoteMarginBytes : MARGIN_BYTES.local) / (input.topics?.length ?? 1)
  const marginBytes = Math.max(MARGIN_BYTES.remotePage, shareBytes)
  return addMargin(client, plan, { input, marginBytes, runtime: options, signal })
}
