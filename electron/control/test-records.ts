import { z } from 'zod'
import { BoundedCache, describeError, fieldsOf } from '#broker/base'
import { planRanges, type TopicPartition } from '#broker/client'
import { plural } from '#broker/data'
import type { RecordQuery, TestRecord, WaitOptions } from '#broker/launch'
import { listMessages } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { MAX_BATCH_RECORDS } from '#contract/kafka/producing'
import type { PartitionerChoice } from '#contract/types/write-plan'
import { parseFilters } from '../cli/records/read-records.ts'
import { produceTextRecords, RecordInput, readRecords, toTextRecord } from '../cli/records/text-records.ts'
import { countOffsets, describeHeldRanges, fetchTopicMetadata } from '../engines/read/index.ts'
import { checkFilter } from './check-filter.ts'
import { findPendingWrite } from './pending-writes.ts'
import { type TestCluster, waitFor } from './test-cluster.ts'

export const MAX_RECORDS = 10_000
/** Followers and markers need milliseconds, unless a broker is down. */
const PENDING_WRITE_MS = 5_000
const SAMPLE_CHARACTERS = 200
const WHOLE_TOPIC: Omit<Parameters<typeof readRecords>[1], 'topic'> = {
  from: { type: 'earliest' },
  to: { type: 'latest' },
  order: 'oldest',
  partitions: [],
  filters: [],
  limit: MAX_RECORDS + 1,
  readLimit: null,
  // Tests expect that an open transaction hides records, and a warning can fail them. A wait that fails names it.
  ignoresTransactions: true,
}

export const NewRecords = z.array(z.preprocess(toTextParts, RecordInput)).max(MAX_BATCH_RECORDS)

/** A field that no record has is a warning and no error, because a test may expect that none has it. */
export interface FoundRecords {
  readonly records: TestRecord[]
  readonly warnings?: readonly string[]
}

/** Returns every record whose write or commit was acknowledged before the call, or warns of what can be missing. */
export async function listRecords(
  test: TestCluster,
  topic: string,
  query: RecordQuery,
): Promise<FoundRecords> {
  const warnings: string[] = []
  await waitFor(`the last writes to ${topic}`, { timeoutMs: PENDING_WRITE_MS }, (signal) =>
    findPendingWrite(test, [topic], signal),
  ).catch((error: unknown) => warnings.push(`Records can be missing. ${describeError(error)}`))
  const found = await findRecords(test, topic, query)
  return warnings.length === 0 ? found : { ...found, warnings: [...warnings, ...(found.warnings ?? [])] }
}

async function findRecords(
  test: TestCluster,
  topic: string,
  { filter, signal }: RecordQuery & WaitOptions,
): Promise<FoundRecords> {
  if (filter) checkFilter(filter)
  const filters = parseFilters(filter ? [filter] : [], true)
  const { records, isAtEnd, caveats, findUnknownFields } = await readRecords(await test.reachApp(signal), {
    ...WHOLE_TOPIC,
    topic,
    filters,
  })
  if (records.length > MAX_RECORDS)
    throw new AppError('invalid-input', `More than ${MAX_RECORDS} records of ${topic} match. Use a filter.`)
  // Without a filter, a record that cannot be decoded comes as its bytes, as a test of dead letters needs.
  if (!isAtEnd || (filters.some(({ target }) => /field/i.test(target.type)) && caveats.length > 0))
    throw new AppError('cluster-error', `The result would be incomplete. ${listMessages(caveats).join(' ')}`)
  const notes = listMessages(await findUnknownFields())
  return {
    records: records.map((record) => toTextRecord(record, Number.POSITIVE_INFINITY)),
    ...(notes.length > 0 && { warnings: notes }),
  }
}

export async function waitForRecords(
  test: TestCluster,
  topic: string,
  { count = 1, filter, ...options }: RecordQuery & WaitOptions & { readonly count?: number | undefined },
): Promise<FoundRecords> {
  await test.reachApp() // its start is not part of the wait
  let matches: FoundRecords = { records: [] }
  await waitFor(
    `${plural(count, 'record')} in ${topic}${filter ? ` with "${filter}"` : ''}`,
    options,
    async (signal) => {
      matches = await findRecords(test, topic, { filter, signal })
      if (matches.records.length >= count) return null
      // The offsets come first, so that a record that arrives meanwhile does not look aborted.
      const { held, stableCount } = await readTransactions(test, topic, signal)
      const {
        records: [newest],
      } = await readRecords(await test.reachApp(signal), { ...WHOLE_TOPIC, topic, order: 'newest', limit: 1 })
      const aborted = stableCount > 0 ? ['It contains only aborted records or transaction markers.'] : []
      if (newest === undefined) return ['The topic has no committed record.', ...aborted, ...held].join(' ')
      const { key, value } = toTextRecord(newest, SAMPLE_CHARACTERS)
      return `Found ${matches.records.length}. ${[...held, ...(matches.warnings ?? []), ''].join(' ')}The newest record of the topic has the key ${key} and the value ${value}`
    },
  )
  return matches
}

async function readTransactions({ kafka }: TestCluster, topic: string, signal: AbortSignal) {
  const { partitions } = await fetchTopicMetadata(kafka, topic, { signal })
  const range = { start: { type: 'earliest' }, end: { type: 'latest' }, isolation: 'readCommitted' } as const
  const { ranges, heldRanges } = await planRanges(kafka, { ...range, topic, partitions }, { signal })
  const held = listMessages(await describeHeldRanges(heldRanges, { admin: kafka.admin, signal }))
  return { held, stableCount: countOffsets(ranges) }
}

export async function hasRecordFrom(
  test: TestCluster,
  { topic, partition, offset }: TopicPartition & { readonly offset: number },
  signal: AbortSignal,
): Promise<boolean> {
  const { records, isAtEnd } = await readRecords(await test.reachApp(signal), {
    ...WHOLE_TOPIC,
    topic,
    partitions: [partition],
    from: { type: 'offset', offset },
    limit: 1,
  })
  return records.length > 0 || !isAtEnd
}

/** The notes that each cluster has printed. The kits write one record at a time, and would repeat them for each. */
const printedNotes = new WeakMap<TestCluster, BoundedCache<string, true>>()
const MAX_PRINTED_NOTES = 1_000

/** A guess is said on stderr, which every kit passes on. A warning would fail the tests of a strict project. */
export async function produce(
  test: TestCluster,
  topic: string,
  options: {
    readonly records: z.output<typeof NewRecords>
    readonly partitioner?: PartitionerChoice | undefined
  },
): Promise<void> {
  const { caveats } = await produceTextRecords(await test.reachApp(), topic, {
    ...options,
    isLiteral: true,
    // A test knows its own topics, and has no way to make a choice.
    allow: ['expired', 'unchecked'],
  })
  const printed = printedNotes.get(test) ?? new BoundedCache<string, true>(MAX_PRINTED_NOTES)
  printedNotes.set(test, printed)
  for (const { code, message } of caveats) {
    const offText = code === 'guessed-partitioner' ? ' The partitioner "murmur2" turns this off.' : ''
    const note = `loupe: ${topic}: ${message}${offText}\n`
    if (!printed.has(note)) process.stderr.write(note)
    printed.set(note, true)
  }
}

function toTextParts(record: unknown): unknown {
  const fields = { ...fieldsOf(record) }
  for (const part of ['key', 'value']) {
    const data = fields[part]
    if (data instanceof Uint8Array) {
      fields[part] = Buffer.from(data).toString('base64')
      fields['binaryParts'] = [fields['binaryParts'] ?? [], part].flat()
    } else if (typeof data !== 'string' && data !== null) fields[part] = JSON.stringify(data)
  }
  return fields
}
