/** The `messages` service. Offset lookups run in this thread; a worker thread (the reader thread) reads the records. */

import { randomUUID } from 'node:crypto'
import type { Clock, Random } from '#broker/base'
import { formatNames } from '#broker/data'
import type { AppServices } from '#contract'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import type { ScanEvent, ScanInput, ScanTopic, TopicsScan } from '#contract/kafka/messages'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { checkShadowedNames } from '#logic/filter/shadowed-names'
import { settleTypedTexts } from '#logic/filter/typed-text'
import { toTopicsScan } from '#logic/records/scan-topics'
import { type ClusterAccess, type KeptBatches, withAppErrors } from '../../engines/cluster/index.ts'
import { estimateHistogram } from '../../engines/read/index.ts'
import { sendBytes } from '../../host/contract-bytes.ts'
import { buildExportFilePath } from '../../runtime/export-file.ts'
import { exportTopics } from './export-topics.ts'
import type { RecordsService } from './records-service.ts'

export function createMessagesService(
  access: ClusterAccess,
  dependencies: {
    readonly records: RecordsService
    readonly keptBatches?: KeptBatches | undefined
    readonly clock: Clock
    readonly random: Random
  },
): AppServices['messages'] {
  const { records, keptBatches, clock, random } = dependencies
  const toCall = async (given: ScanInput | TopicsScan, context: CallContext) => {
    const input = toTopicsScan(given)
    const cluster = access.address(input.connectionId)
    if (input.isRefresh && cluster.store)
      for (const { topic } of input.topics) keptBatches?.store.forgetTopic(cluster.store.scopeId, topic)
    // The read takes the batches of a probe from the store, so they count as fetched by the read.
    let probedBytes = 0
    const runProbe = async function* (probe: ScanInput) {
      const scan = records.scan({ ...cluster, input: probe }, context)
      if (cluster.store === undefined) return yield* scan
      const events: ScanEvent[] = []
      for await (const event of scan) events.push(event)
      probedBytes += events.findLast((event) => event.type === 'progress')?.fetchedBytes ?? 0
      yield* events
    }
    const settleTopic = async (entry: ScanTopic) => {
      const own = {
        ...input,
        ...entry,
        formats: entry.formats ?? input.formats,
        filters: entry.filters ?? input.filters,
      }
      try {
        // A scan that continues has been checked.
        if (input.ranges === undefined) await checkShadowedNames(own, runProbe)
        return { ...entry, filters: await settleTypedTexts(own, runProbe) }
      } catch (error) {
        if (error instanceof AppError && error.detail['shadowedName'] === undefined) return entry // the scan names the topic that it cannot read
        throw error
      }
    }
    const topics = await Promise.all(input.topics.map(settleTopic))
    return { call: { ...cluster, input: { ...input, topics } }, probedBytes }
  }
  return {
    async *scan(input, context) {
      const { call, probedBytes } = await toCall(input, context)
      for await (const event of records.scan(call, context))
        yield event.type === 'progress' ? addFetchedBytes(event, probedBytes) : event
    },
    async *read(input, context) {
      const { call, probedBytes } = await toCall(input, context)
      for await (const event of records.read(call, context))
        yield event.type === 'progress' ? addFetchedBytes(event, probedBytes) : event
    },
    async *readLines(input, context) {
      const { call } = await toCall(input, context)
      for await (const event of records.readLines(call, context))
        yield event.type === 'lines' ? { ...event, bytes: sendBytes(event.bytes) } : event
    },
    async export({ scan, folder, ...target }, context) {
      if (scan.from.type === 'live')
        throw new AppError('invalid-input', 'This export needs a range with an end.')
      const name = `${scan.topics.length}-topics-${randomUUID().slice(0, 4)}`
      const filePath = buildExportFilePath({ folder, name, format: target.format, nowMs: clock.nowMs() })
      const whole = {
        readsTailLast: false,
        namesTopics: true,
        masksCopies: target.allow?.includes('readable-copies') !== true,
        likelyFirst: undefined,
        order: 'oldest',
        limit: Number.MAX_SAFE_INTEGER,
        budget: undefined,
      } as const
      const { call } = await toCall(
        { ...scan, ...whole, waitsForRegistry: true, readsWideValues: false },
        context,
      )
      return exportTopics(
        records.read(call, context),
        { ...target, filePath, filters: scan.filters },
        context.signal,
      )
    },
    get: async ({ connectionId, formats = AUTOMATIC_FORMATS, ...address }, context) =>
      records.get({ ...access.address(connectionId), address, formats }, context),
    readValue: ({ connectionId, formats = AUTOMATIC_FORMATS, ...address }, context) =>
      records.readValue({ ...access.address(connectionId), address, formats }, context),
    prepare: async ({ connectionId }, context) => records.logIn(access.address(connectionId), context),
    fields: async ({ connectionId, schemaKey, topic, names = [] }, context) =>
      records.fields({ ...access.address(connectionId), schemaKey, topic, names }, context),
    histogram: (input, { signal }) => {
      const topics = 'topics' in input ? input.topics : [input.topic]
      return withAppErrors(`Reading the offsets of ${formatNames(topics)}`, () =>
        estimateHistogram(access.client(input.connectionId), { ...input, topics }, { signal, clock, random }),
      )
    },
  }
}

function addFetchedBytes(progress: Extract<ScanEvent, { type: 'progress' }>, sizeBytes: number) {
  const { fetchedBytes } = progress
  return fetchedBytes === undefined ? progress : { ...progress, fetchedBytes: fetchedBytes + sizeBytes }
}
