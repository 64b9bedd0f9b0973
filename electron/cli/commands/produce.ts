/** `loupe produce` */

import { randomUUID } from 'node:crypto'
import { countOf } from '#broker/base/count-of'
import { describeError } from '#broker/base/logger'
import { AppError } from '#contract/errors'
import { FormatName } from '#contract/payload-formats'
import { Compression } from '#contract/producing'
import { withPartitioner } from '#contract/write-plan'
import { UsageError } from '../../flags/options.ts'
import { sendBytes } from '../../host/contract-bytes.ts'
import { asSentence } from '../../services/shared/runtime/sentence.ts'
import type { ChangeCall } from '../call.ts'
import { confirmPlan } from '../changes/confirm-plan.ts'
import { changeCommand } from '../command.ts'
import { waitForRegistry } from '../connection/wait-for-registry.ts'
import { choiceFlag, IGNORE_RULE_FLAG, integerFlag, pairsFlag, switchFlag, textFlag } from '../flags.ts'
import { findTopicEncoding, PARTITIONER_FLAG, type TopicEncoding } from '../records/encode-records.ts'
import { FeedWindow } from '../records/feed-window.ts'
import { OWN_FORMAT_FLAGS, readFormatFlags } from '../records/format-flags.ts'
import { readLineBatches } from '../records/line-batches.ts'
import { printRows } from '../terminal/output.ts'
import { openStdin } from '../terminal/read-input.ts'
import { EXIT_CODES } from '../terminal/terminal.ts'

const FLAGS = {
  key: { ...textFlag('TEXT', 'the key of all records'), short: 'k' },
  'key-separator': {
    ...textFlag('TEXT', 'each line is a key, this text and a value; \\t is a tab'),
    short: 'K',
  },
  tombstones: switchFlag('a line with a key and an empty value becomes a tombstone'),
  header: { ...pairsFlag('a header of all records'), short: 'H' },
  partition: {
    ...integerFlag('the partition (default: by key)', { min: 0, max: 2_147_483_647 }),
    short: 'p',
  },
  partitioner: PARTITIONER_FLAG,
  compression: choiceFlag('the compression', Compression.options, 'none'),
  'key-format': choiceFlag(
    'how to encode keys, where text ignores the schema',
    FormatName.options,
    undefined,
  ),
  'value-format': { ...choiceFlag('', FormatName.options, undefined), description: 'the same for values' },
  ...OWN_FORMAT_FLAGS,
  'ignore-rule': IGNORE_RULE_FLAG,
}

/** The start of a line of `loupe consume --format json` or `kcat -J`. */
const RECORD_LINE = /^\{("topic":"[^"]*",)?"partition":\d+,"offset":\d+,/

/** For a user who may not read the configs of the topic. */
const DEFAULT_MAX_MESSAGE_BYTES = 1_048_588

type ProduceCall = ChangeCall<typeof FLAGS>

export const produce = changeCommand({
  usage: 'produce <topic>',
  summary: 'produce one record for each line of stdin, encoded with the schema of the topic',
  examples: [
    `echo '{"id":1}' | loupe produce orders --key c-1 --yes`,
    'produce orders --key-separator : --dry-run < orders.txt',
  ],
  flags: FLAGS,
  run: async (call) => {
    const { flags, terminal } = call
    const [topic = ''] = call.args
    const hasKeys = (flags.key ?? flags['key-separator']) !== undefined
    if ((flags.key !== undefined && flags['key-separator'] !== undefined) || flags['key-separator'] === '')
      throw new UsageError('Use either --key, or --key-separator with at least one character.')
    const encoding = await waitForRegistry(terminal, async () =>
      findTopicEncoding(call, topic, {
        ...(await readFormatFlags(call)),
        ignoreRules: [...flags['ignore-rule']],
      }),
    )
    const row = {
      action: 'Produce',
      object: topic,
      key: hasKeys ? encoding.key.description : null,
      value: encoding.value.description,
    }
    const confirmation = await confirmPlan(call, { rows: [row], objectName: topic, isRoutine: true })
    if (process.stdin.isTTY) terminal.note('Type one record per line. End with Ctrl-D (on Windows, Ctrl-C).')
    const { recordCount, problem } = await feedLines(call, { topic, encoding, confirmation })
    const recordsText = countOf(recordCount, 'record')
    if (confirmation !== null) await printRows(call, ['topic', 'written'], [{ topic, written: recordCount }])
    const outcome =
      confirmation === null ? `${recordsText} can be encoded.` : `Written to ${topic}: ${recordsText}.`
    if (problem !== null || confirmation === null || terminal.signal.aborted)
      terminal.note(`${problem ?? ''} ${outcome}`.trim())
    return problem === null ? 0 : EXIT_CODES.failed
  },
})

interface Feed {
  readonly topic: string
  readonly encoding: TopicEncoding
  /** Null only checks the records. */
  readonly confirmation: string | null
}

/**
 * Sends lines as they arrive, and stops at the first one that fails. Empty lines are skipped. One batch is on
 * its way at a time: no line may pass one that the broker has refused, and the next batch reuses the memory.
 */
async function feedLines(call: ProduceCall, { topic, encoding, confirmation }: Feed) {
  const { client, connectionId, flags, terminal } = call
  const plan = withPartitioner(encoding.plan, flags.partitioner)
  const feed = { connectionId, topic, plan, feedId: randomUUID(), compression: flags.compression }
  const separator = flags['key-separator']?.replaceAll('\\t', '\t')
  const sharedFields = {
    keyEncoding: { format: encoding.key.format, schema: encoding.key.schema ?? undefined },
    valueEncoding: { format: encoding.value.format, schema: encoding.value.schema ?? undefined },
    keys: separator === undefined ? { text: flags.key ?? null } : { separator },
    headers: flags.header.map(([key, text]) => ({ key, value: { type: 'text', text } as const })),
    partition: flags.partition ?? null,
    hasTombstones: flags.tombstones,
  }
  const window = new FeedWindow()
  let recordCount = 0
  const sendLines = async (bytes: Buffer, lineNumbers: readonly number[]) => {
    const startMs = performance.now()
    const batch = { ...feed, records: { ...sharedFields, bytes: sendBytes(bytes) } }
    const send = async () => {
      if (confirmation !== null)
        return client.producing.sendBatch({ ...batch, isLast: bytes.length === 0, confirmation })
      const result = await client.producing.checkBatch(batch)
      return { ...result, writtenCount: result.problem?.index ?? lineNumbers.length }
    }
    const { writtenCount, problem, caveats } = await waitForRegistry(terminal, () =>
      terminal.signal.aborted ? send() : terminal.withoutInterruption(send),
    )
    window.addCall({ sizeBytes: bytes.length, elapsedMs: performance.now() - startMs })
    recordCount += writtenCount
    terminal.report(caveats)
    terminal.progress(countOf(recordCount, 'record'))
    if (problem === null) return
    const laterText = writtenCount > problem.index ? ` Later lines were written to other partitions.` : ''
    throw new AppError(
      'invalid-input',
      `Line ${lineNumbers[problem.index]}: ${asSentence(problem.message)}${laterText}`,
    )
  }
  const batches = readLineBatches(openStdin(terminal.signal), {
    signal: terminal.signal,
    separator,
    maxLineBytes: encoding.maxMessageBytes ?? DEFAULT_MAX_MESSAGE_BYTES,
    window,
  })
  let error: unknown = null
  try {
    for await (const { bytes, lineNumbers } of batches) {
      if (lineNumbers[0] === 1 && RECORD_LINE.test(bytes.toString('latin1', 0, 400)))
        terminal.note(
          'Line 1 describes a whole record, but produce writes each line as a value. To restore keys and headers, use loupe import.',
        )
      await sendLines(bytes, lineNumbers)
    }
  } catch (cause) {
    error = cause
  }
  // No lines end the feed, which writes it to the activity log.
  await sendLines(Buffer.alloc(0), []).catch((cause: unknown) => (error ??= cause))
  if (error === null) return { recordCount, problem: null }
  if (!(error instanceof AppError) || error.code === 'disconnected') throw error
  return { recordCount, problem: describeError(error) }
}
