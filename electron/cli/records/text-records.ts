/** Reads and writes a few records as plain JSON objects, for assistants and for tests. */

import { randomUUID } from 'node:crypto'
import { z } from 'zod'
import { asSentence, formatNames } from '#broker/data'
import { approximate } from '#contract/caveat'
import { AppError, refusal } from '#contract/errors'
import type { ReadEvent, ScanInput, WholeRecord } from '#contract/kafka/messages'
import type { PayloadInput } from '#contract/kafka/producing'
import { type Allowance, type PartitionerChoice, withPartitioner } from '#contract/types/write-plan'
import { describeUnknownFields } from '#logic/records/unknown-fields'
import type { ClusterContext } from '../read-cluster.ts'
import { cutPage } from './cut-page.ts'
import { findTopicEncoding, type TopicEncoding, toPayloadInput } from './encode-records.ts'
import { formatCursor } from './page-cursor.ts'
import { chooseFormats, type ReadProgress, withTopicSuggestion } from './read-records.ts'

export const RecordInput = z.strictObject({
  key: z.string().nullable().default(null),
  value: z.string().nullable().describe('Text or JSON text; null is a tombstone'),
  headers: z
    .record(z.string(), z.string())
    .or(
      z.array(
        z
          .array(z.string().nullable())
          .length(2)
          .refine(([name]) => name !== null, 'A header needs a name'),
      ),
    )
    .default({})
    .describe('An object, or pairs of name and value as get_record returns them'),
  binaryParts: z
    .array(z.string().regex(/^(key|value|headers\.\d+)$/))
    .default([])
    .describe('The parts that are bytes, written as "base64:…": key, value, headers.0'),
  partition: z.int().min(0).nullable().default(null),
  timestampMs: z.int().min(0).nullable().default(null),
})

const BASE64_AS_TEXT = approximate(
  'assumed',
  'Text that starts with base64: was written as text. To write bytes, list the part in binaryParts.',
)

/** Writes nothing if a record cannot be encoded. */
export async function produceTextRecords(
  target: ClusterContext,
  topic: string,
  {
    records,
    isLiteral = false,
    partitioner,
    allow = [],
    keyType,
    valueType,
  }: {
    readonly records: readonly z.output<typeof RecordInput>[]
    /** If true, plain text gets no envelope and no header: a test can leave them out on purpose. */
    readonly isLiteral?: boolean
    readonly partitioner?: PartitionerChoice | undefined
    readonly allow?: readonly Allowance[]
    readonly keyType?: string | undefined
    readonly valueType?: string | undefined
  },
) {
  const found = await findTopicEncoding(target, topic, { keyType, valueType })
  const choose = (part: 'key' | 'value') =>
    isLiteral && found[part].format === 'auto' && found[part].schema === null
      ? { ...found[part], format: 'text' as const, description: 'UTF-8 text' }
      : found[part]
  const encoding = { ...found, key: choose('key'), value: choose('value') }
  const batch = {
    connectionId: target.connectionId,
    topic,
    plan: withPartitioner(found.plan, partitioner),
    allow: [...allow, ...(isLiteral ? (['unreadable', 'placeholders'] as const) : [])],
    records: records.map((record) => toBatchRecord(record, encoding)),
  }
  const { producing } = target.client
  const check = await producing.checkBatch(batch, target.options)
  const { writtenCount, problem, caveats } =
    check.problem === null
      ? await producing.sendBatch({ ...batch, feedId: randomUUID(), isLast: true, compression: 'none' })
      : { ...check, writtenCount: 0 }
  const hasBase64Text = batch.records
    .flatMap(({ key, value, headers }) => [key, value, ...headers.map((header) => header.value)])
    .some((part) => part.type === 'text' && part.text.startsWith('base64:'))

  if (problem === null)
    return {
      writtenCount,
      valueEncoding: encoding.value.description,
      partitioner: batch.plan.placement.partitioner,
      caveats: hasBase64Text ? [...caveats, BASE64_AS_TEXT] : caveats,
    }
  const message = `records[${problem.index}]: ${asSentence(problem.message)} Records written: ${writtenCount}.`
  // Each record has its own headers, so a header is no argument of the call.
  const choices = problem.choices?.filter(({ option }) => option !== 'header')
  const headers = problem.choices?.flatMap(({ option, label }) => (option === 'header' ? label : [])) ?? []
  throw choices
    ? refusal(headers.length === 0 ? message : `${message} The classes are ${formatNames(headers)}.`, choices)
    : new AppError('invalid-input', message)
}

export async function readRecords(
  target: ClusterContext,
  input: Omit<ScanInput, 'connectionId' | 'predicate' | 'isolation'>,
) {
  const { client, connectionId, options } = target
  const context = { ...target, ...options, topic: input.topic }
  const formats = await chooseFormats(context)
  const rows: WholeRecord[] = []
  // No JavaScript condition: it sees unmasked records, and its error message could reveal them.
  const scan = { ...input, connectionId, formats, predicate: '', isolation: 'readCommitted' } as const
  const { progress, done } = await withTopicSuggestion(context, async () => {
    const last: { progress?: ReadProgress; done?: Extract<ReadEvent, { type: 'done' }> } = {}
    for await (const event of client.messages.read(scan, options)) {
      if (event.type === 'records') rows.push(...event.records)
      else if (event.type === 'progress') last.progress = event
      else last.done = event
    }
    return last
  })
  const toPage = (limit: number) => {
    const { records, rest, caveats } = cutPage(rows, done ?? { rest: [] }, { ...input, limit })
    const nextCursor = rest.length === 0 ? null : formatCursor(input.topic, progress?.topicId ?? null, rest)
    return { records, caveats, nextCursor }
  }
  const { records, nextCursor } = toPage(input.limit)
  const caveats = progress?.caveats ?? []
  const isAtEnd = done?.reason === 'end' && nextCursor === null
  return {
    examinedCount: progress?.scannedRecords ?? 0,
    caveats,
    isAtEnd,
    records,
    /** Returns the first records, and how to get the others. */
    toPage,
    findUnknownFields: () =>
      describeUnknownFields(client.messages.scan, { ...options, input: scan, hasMatch: rows.length > 0 }),
  }
}

export function toTextRecord(
  { partition, offset, timestampMs, key, value, headers }: WholeRecord,
  maxCharacters: number,
) {
  const toText = ({ kind, text }: WholeRecord['key']) => {
    if (kind === 'null') return null
    const cutNote = text.length > maxCharacters ? `… (cut: ${text.length} characters in all)` : ''
    return `${kind === 'binary' ? 'base64:' : ''}${text.slice(0, maxCharacters)}${cutNote}`
  }
  const headerTexts = headers.map((header) => [header.key, toText(header.value)])
  const parts = {
    key,
    value,
    ...Object.fromEntries(headers.map((header, index) => [`headers.${index}`, header.value])),
  }
  // A text can start with `base64:` too.
  const binaryParts = Object.entries(parts).flatMap(([name, { kind }]) => (kind === 'binary' ? name : []))
  return {
    partition,
    offset,
    timestampMs,
    ...(binaryParts.length > 0 && { binaryParts }),
    key: toText(key),
    headers: headerTexts,
    value: toText(value),
  }
}

function toBatchRecord(
  { key, value, headers, binaryParts, partition, timestampMs }: z.output<typeof RecordInput>,
  encoding: TopicEncoding,
) {
  const toInput = (part: string, text: string | null): PayloadInput => {
    if (text === null) return { type: 'null' }
    if (!binaryParts.includes(part))
      return part === 'key' || part === 'value'
        ? toPayloadInput(text, encoding[part])
        : { type: 'text', text }
    const base64 = text.replace(/^base64:/, '')
    if (z.base64().safeParse(base64).success) return { type: 'base64', base64 }
    throw new AppError(
      'invalid-input',
      `binaryParts lists ${part}, which is not base64. Nothing was written.`,
    )
  }
  const pairs = Array.isArray(headers) ? headers : Object.entries(headers)
  return {
    key: toInput('key', key),
    value: toInput('value', value),
    headers: pairs.map(([name, text = null], index) => ({
      key: name ?? '',
      value: toInput(`headers.${index}`, text),
    })),
    partition,
    timestampMs,
  }
}
