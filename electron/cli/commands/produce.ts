/** `loupe produce` */

import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import { countOf } from '#broker/base'
import { asSentence } from '#broker/data'
import { AppError, refusal } from '#contract/errors'
import { type BatchInput, Compression, type PayloadInput, type ProduceInput } from '#contract/kafka/producing'
import { FormatName } from '#contract/payload-formats'
import { withPartitioner } from '#contract/types/write-plan'
import { type Int64, MAX_DATE_MS } from '#contract/values'
import { parseRecordTimestamp } from '#logic/filter/parse-time'
import { formatShellCommand } from '#logic/shell/shell-command'
import { UsageError } from '../../flags/options.ts'
import { sendBytes } from '../../host/contract-bytes.ts'
import type { ChangeCall } from '../call.ts'
import { confirmPlan } from '../changes/confirm-plan.ts'
import { changeCommand } from '../command.ts'
import { waitForRegistry } from '../connection/wait-for-registry.ts'
import {
  ALLOW_FLAG,
  choiceFlag,
  IGNORE_RULE_FLAG,
  integerFlag,
  listFlag,
  switchFlag,
  textFlag,
} from '../flags.ts'
import {
  findTopicEncoding,
  PARTITIONER_FLAG,
  type TopicEncoding,
  toPayloadInput,
} from '../records/encode-records.ts'
import { FeedWindow } from '../records/feed-window.ts'
import { checkFileNames, describeBrokenJson, readFileBatches } from '../records/file-batches.ts'
import { listFormatFlags, OWN_FORMAT_FLAGS, readWriteFormats } from '../records/format-flags.ts'
import { joinIndentedJson } from '../records/join-indented.ts'
import { readLineBatches } from '../records/line-batches.ts'
import { printRows } from '../terminal/output.ts'
import { openStdin } from '../terminal/read-input.ts'
import { EXIT_CODES } from '../terminal/terminal.ts'

const FLAGS = {
  key: { ...textFlag('TEXT', 'the key of all records'), short: 'k' },
  'key-separator': {
    ...textFlag('TEXT', 'split each line into a key and a value at this text; \\t is a tab'),
    short: 'K',
  },
  tombstones: switchFlag('an empty file, or a line with a key and an empty value, becomes a tombstone'),
  header: {
    ...listFlag('NAME[=VALUE]', 'a header to add to every record; without =, its value is null'),
    short: 'H',
  },
  timestamp: textFlag('TIME', 'the timestamp of all records: a time, or epoch milliseconds (default: now)'),
  partition: {
    ...integerFlag('the partition (default: by key)', { min: 0, max: 2_147_483_647 }),
    short: 'p',
  },
  partitioner: PARTITIONER_FLAG,
  compression: choiceFlag('the compression', Compression.options, 'none'),
  'key-format': choiceFlag('how to encode keys; text ignores the schema', FormatName.options, undefined),
  'value-format': { ...choiceFlag('', FormatName.options, undefined), description: 'the same for values' },
  ...OWN_FORMAT_FLAGS,
  'ignore-rule': IGNORE_RULE_FLAG,
  allow: ALLOW_FLAG,
}

/** For a user who may not read the configs of the topic. */
const DEFAULT_MAX_MESSAGE_BYTES = 1_048_588

/** The flags that select a cluster. A token command can contain a secret, so no hint repeats it. */
const CLUSTER_FLAGS =
  'connection bootstrap command-config kube-context kube-namespace strimzi strimzi-user data-dir'.split(' ')

type ProduceCall = ChangeCall<typeof FLAGS>

export const produce = changeCommand({
  usage: 'produce <topic> [files...]',
  summary:
    'produce one record for each line of stdin, encoded with the schema of the topic, or for each file',
  examples: [
    `echo '{"id":1}' | loupe produce orders --key c-1 --yes`,
    'produce orders --key-separator : --dry-run < orders.txt',
    'produce invoices invoice-1.pdf invoice-2.pdf --timestamp "2026-03-01 09:15" --header resent --yes',
  ],
  flags: FLAGS,
  run: async (call) => {
    const { flags, terminal } = call
    const [topic = '', ...files] = call.args
    const hasKeys = (flags.key ?? flags['key-separator']) !== undefined
    if ((flags.key !== undefined && flags['key-separator'] !== undefined) || flags['key-separator'] === '')
      throw new UsageError('Use either --key, or --key-separator with at least one character.')
    if (files.length > 0 && flags['key-separator'] !== undefined)
      throw new UsageError('Each file is sent as one value, so use --key instead of --key-separator.')
    checkFileNames(files)
    const headers = flags.header.map(parseHeader)
    const timestampMs = parseTimestamp(flags.timestamp)
    const encoding = await waitForRegistry(terminal, async () =>
      findTopicEncoding(call, topic, {
        ...(await readWriteFormats(call)),
        ignoreRules: [...flags['ignore-rule']],
        timestampMs,
        allow: flags.allow,
      }),
    ).catch((error: unknown) => {
      throw addCreateHint(call, error)
    })
    const isExact = files.length > 0 && listFormatFlags(flags, 'value').length === 0
    const row = {
      action: 'Produce',
      object: topic,
      key: hasKeys ? encoding.key.description : null,
      value:
        isExact && encoding.value.schema === null
          ? `the bytes of ${countOf(files.length, 'file')}`
          : encoding.value.description,
      ...(timestampMs !== undefined && {
        timestamp:
          Number(timestampMs) <= MAX_DATE_MS ? new Date(Number(timestampMs)).toISOString() : timestampMs,
      }),
    }
    const caveats = encoding.caveats ?? []
    const input = { topic, files, isExact, encoding, headers, timestampMs }
    // Nobody should confirm files that cannot be encoded. A pipe cannot be read twice, but is never asked about.
    if (terminal.canAsk && !flags['dry-run'] && files.length > 0 && files.every(isRegularFile)) {
      const { problem } = await feedRecords(call, { ...input, confirmation: null })
      if (problem !== null) throw problem.withMessage(`${problem.message} Nothing was written.`)
    }
    const notes = flags.tombstones
      ? [
          `${files.length > 0 ? 'An empty file' : 'A line with a key and no value'} becomes a tombstone, which deletes its key.`,
        ]
      : []
    const confirmation = await confirmPlan(call, {
      rows: [row],
      notes,
      caveats,
      objectName: topic,
      isRoutine: true,
    })
    if (process.stdin.isTTY && files.length === 0)
      terminal.note('Type one record per line. End with Ctrl-D (on Windows, Ctrl-C).')
    const { recordCount, problem } = await feedRecords(call, { ...input, confirmation })
    if (problem?.code === 'refused' && (recordCount === 0 || confirmation === null))
      throw problem.withMessage(`${problem.message} Nothing was written.`)
    const recordsText = countOf(recordCount, 'record')
    if (confirmation !== null) await printRows(call, ['topic', 'written'], [{ topic, written: recordCount }])
    const outcome =
      confirmation === null ? `${recordsText} can be encoded.` : `Written to ${topic}: ${recordsText}.`
    if (problem !== null || confirmation === null || terminal.signal.aborted)
      terminal.note(`${problem?.message ?? ''} ${outcome}`.trim())
    return problem === null ? 0 : EXIT_CODES.failed
  },
})

function isRegularFile(file: string): boolean {
  return fs.statSync(file, { throwIfNoEntry: false })?.isFile() === true
}

function parseHeader(text: string): Feed['headers'][number] {
  const [, key, value] = /^([^=]+)(?:=(.*))?$/s.exec(text) ?? []
  if (key === undefined) throw new UsageError(`--header must be NAME=VALUE or NAME, not "${text}".`)
  return { key, value: value === undefined ? { type: 'null' } : { type: 'text', text: value } }
}

function parseTimestamp(text: string | undefined): Int64 | undefined {
  if (text === undefined) return undefined
  const timestampMs = parseRecordTimestamp(text, { timeZone: 'local', nowMs: Date.now() })
  if (timestampMs !== null) return timestampMs
  throw new UsageError(
    `--timestamp must be a time since 1970, such as 2026-03-01T09:15Z, "2h ago" or epoch milliseconds, not "${text}".`,
  )
}

/** Unlike kcat, Loupe lets no typo create a topic. The suggested command goes to the same cluster. */
function addCreateHint({ args: [topic = ''], flags }: ProduceCall, error: unknown): unknown {
  if (!(error instanceof AppError) || error.detail['missingTopic'] !== topic) return error
  const clusterArgs = CLUSTER_FLAGS.flatMap((name) => {
    const value: unknown = Reflect.get(flags, name)
    return typeof value === 'string' ? [`--${name}`, value] : []
  })
  const command = formatShellCommand(['loupe', 'topics', 'create', topic, ...clusterArgs])
  return new AppError('not-found', `${error.message} To create it, run: ${command}`, { cause: error })
}

interface Feed {
  readonly topic: string
  /** Without files, the records are the lines of stdin. */
  readonly files: readonly string[]
  /** True if no format is chosen for the files, so that only JSON is encoded. */
  readonly isExact: boolean
  readonly encoding: TopicEncoding
  readonly headers: ProduceInput['headers']
  readonly timestampMs: Int64 | undefined
  /** Null only checks the records. */
  readonly confirmation: string | null
}

interface Batch {
  readonly records: BatchInput['records']
  readonly recordCount: number
  readonly sizeBytes: number
  /** Names the line or the file of a record. */
  readonly nameRecord: (index: number) => string
  /** Returns a likely cause for the refusal of a record, or null. */
  readonly findCause?: (index: number) => string | null
}

const LAST_BATCH: Batch = { records: [], recordCount: 0, sizeBytes: 0, nameRecord: () => '' }

/**
 * Sends records as they arrive, and stops at the first one that fails. One batch is on its way at a time: no record
 * may pass one that the broker has refused, and the next batch reuses the memory.
 */
async function feedRecords(call: ProduceCall, feed: Feed) {
  const { client, connectionId, flags, terminal } = call
  const { topic, files, encoding, confirmation } = feed
  const plan = withPartitioner(encoding.plan, flags.partitioner)
  const target = {
    connectionId,
    topic,
    plan,
    allow: flags.allow,
    feedId: randomUUID(),
    compression: flags.compression,
  }
  const window = new FeedWindow()
  let recordCount = 0
  const sendRecords = async (batch: Batch) => {
    const startMs = performance.now()
    const input = { ...target, records: batch.records }
    const send = async () => {
      if (confirmation !== null)
        return client.producing.sendBatch({ ...input, isLast: batch === LAST_BATCH, confirmation })
      const result = await client.producing.checkBatch(input)
      return { ...result, writtenCount: result.problem?.index ?? batch.recordCount }
    }
    const { writtenCount, problem, caveats } = await waitForRegistry(terminal, () =>
      terminal.signal.aborted ? send() : terminal.withoutInterruption(send),
    )
    window.addCall({ sizeBytes: batch.sizeBytes, elapsedMs: performance.now() - startMs })
    recordCount += writtenCount
    terminal.report(caveats)
    terminal.progress(countOf(recordCount, 'record'))
    if (problem === null) return
    const laterText =
      writtenCount > problem.index
        ? ` Later ${files.length > 0 ? 'files' : 'lines'} were written to other partitions.`
        : ''
    const cause = problem.choices && batch.findCause?.(problem.index)
    const message = `${batch.nameRecord(problem.index)}: ${asSentence(problem.message)}${cause ? ` ${cause}` : ''}${laterText}`
    throw problem.choices ? refusal(message, problem.choices) : new AppError('invalid-input', message)
  }
  const batches = files.length > 0 ? readFiles(call, feed, window) : readLines(call, feed, window)
  let error: unknown = null
  try {
    for await (const batch of batches) await sendRecords(batch)
  } catch (cause) {
    error = cause
  }
  // This ends the feed, which writes it to the activity log.
  await sendRecords(LAST_BATCH).catch((cause: unknown) => (error ??= cause))
  if (error === null) return { recordCount, problem: null }
  if (!(error instanceof AppError) || error.code === 'disconnected') throw error
  return { recordCount, problem: error }
}

/** Skips empty lines. */
async function* readLines(
  { flags, terminal }: ProduceCall,
  { encoding, headers, timestampMs }: Feed,
  window: FeedWindow,
): AsyncGenerator<Batch> {
  const separator = flags['key-separator']?.replaceAll('\\t', '\t')
  const sharedFields = {
    keyEncoding: { format: encoding.key.format, schema: encoding.key.schema ?? undefined },
    valueEncoding: { format: encoding.value.format, schema: encoding.value.schema ?? undefined },
    keys: separator === undefined ? { text: flags.key ?? null } : { separator },
    headers,
    timestampMs,
    partition: flags.partition ?? null,
    hasTombstones: flags.tombstones,
  }
  const stdin = openStdin(terminal.signal)
  const input = flags['value-format'] === 'text' ? stdin : joinIndentedJson(stdin)
  for await (const { bytes, lineNumbers } of readLineBatches(input, {
    signal: terminal.signal,
    separator,
    maxLineBytes: encoding.maxMessageBytes ?? DEFAULT_MAX_MESSAGE_BYTES,
    window,
  })) {
    yield {
      records: { ...sharedFields, bytes: sendBytes(bytes) },
      recordCount: lineNumbers.length,
      sizeBytes: bytes.length,
      nameRecord: (index) => `Line ${lineNumbers[index]}`,
    }
  }
}

async function* readFiles(
  { flags, terminal }: ProduceCall,
  { files, isExact, encoding, headers, timestampMs }: Feed,
  window: FeedWindow,
): AsyncGenerator<Batch> {
  const sharedFields = {
    key: toPayloadInput(flags.key ?? null, encoding.key),
    headers,
    timestampMs: timestampMs ?? null,
    partition: flags.partition ?? null,
  }
  const toValue = (bytes: Buffer): PayloadInput => {
    if (bytes.length === 0) return { type: flags.tombstones ? 'null' : 'empty' }
    if (!isExact) return toPayloadInput(bytes.toString(), encoding.value)
    const { format, schema } = encoding.value
    return {
      type: 'base64',
      base64: bytes.toString('base64'),
      jsonEncoding: { format, schema: schema ?? undefined },
    }
  }
  const maxFileBytes = encoding.maxMessageBytes ?? DEFAULT_MAX_MESSAGE_BYTES
  for await (const batch of readFileBatches(files, { terminal, isText: !isExact, maxFileBytes, window }))
    yield {
      records: batch.map(({ bytes }) => ({ ...sharedFields, value: toValue(bytes) })),
      recordCount: batch.length,
      sizeBytes: batch.reduce((sum, { bytes }) => sum + bytes.length, 0),
      nameRecord: (index) => batch[index]?.name ?? '',
      findCause: (index) => describeBrokenJson(batch[index]),
    }
}
