/** `loupe produce` */

import { isUtf8 } from 'node:buffer'
import { randomUUID } from 'node:crypto'
import { describeError } from '#broker/base/logger'
import { AppError } from '#contract/errors'
import { FormatName } from '#contract/messages'
import { type BatchInput, Compression, MAX_BATCH_RECORDS } from '#contract/producing'
import { UsageError } from '../../options.ts'
import { asSentence } from '../../services/shared/runtime/sentence.ts'
import type { ChangeCall } from '../call.ts'
import { changeCommand } from '../command.ts'
import { confirmPlan } from '../confirm-plan.ts'
import { findTopicEncoding, type TopicEncoding, toPayloadInput } from '../encode-records.ts'
import { choiceFlag, IGNORE_RULE_FLAG, integerFlag, pairsFlag, switchFlag, textFlag } from '../flags.ts'
import { DECODER_FLAGS, readFormatFlags } from '../format-flags.ts'
import { countText, printRows } from '../output.ts'
import { readLines } from '../read-input.ts'
import { EXIT_CODES } from '../terminal.ts'
import { waitForRegistry } from '../wait-for-registry.ts'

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
  compression: choiceFlag('the compression', Compression.options, 'none'),
  'key-format': choiceFlag(
    'how to encode keys, where text ignores the schema',
    FormatName.options,
    undefined,
  ),
  'value-format': { ...choiceFlag('', FormatName.options, undefined), description: 'the same for values' },
  ...DECODER_FLAGS,
  'ignore-rule': IGNORE_RULE_FLAG,
}

/** The start of a line of `loupe consume --format json` or `kcat -J`. */
const RECORD_LINE = /^\{("topic":"[^"]*",)?"partition":\d+,"offset":\d+,/

type ProduceCall = ChangeCall<typeof FLAGS>
type BatchRecord = BatchInput['records'][number]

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
    const encoding = await waitForRegistry(terminal, () =>
      findTopicEncoding(call, topic, {
        ...readFormatFlags(flags),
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
    const recordsText = countText(recordCount, 'record')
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

/** Sends lines as they arrive, and stops at the first one that fails. Empty lines are skipped. */
async function feedLines(call: ProduceCall, { topic, encoding, confirmation }: Feed) {
  const { client, connectionId, flags, terminal } = call
  const feed = { connectionId, topic, feedId: randomUUID(), compression: flags.compression }
  let recordCount = 0
  let lineCount = 0
  let batch: { readonly lineNumber: number; readonly record: BatchRecord }[] = []
  const flush = async (isLast: boolean) => {
    const lines = batch
    const records = lines.map(({ record }) => record)
    batch = []
    const send = async () => {
      if (confirmation !== null) return client.producing.sendBatch({ ...feed, records, isLast, confirmation })
      const problem = await client.producing.checkBatch({ ...feed, records })
      return { writtenCount: problem?.index ?? records.length, problem }
    }
    const { writtenCount, problem } = await waitForRegistry(terminal, () =>
      terminal.signal.aborted ? send() : terminal.withoutInterruption(send),
    )
    recordCount += writtenCount
    terminal.progress(countText(recordCount, 'record'))
    if (problem === null) return
    const laterText = writtenCount > problem.index ? ` Later lines were written to other partitions.` : ''
    throw new AppError(
      'invalid-input',
      `Line ${lines[problem.index]?.lineNumber}: ${asSentence(problem.message)}${laterText}`,
    )
  }
  let problem: string | null = null
  try {
    for await (const lines of readLines(process.stdin, terminal.signal)) {
      for (const line of lines) {
        lineCount += 1
        if (lineCount === 1 && RECORD_LINE.test(line.toString('latin1', 0, 400)))
          terminal.note(
            'Line 1 describes a whole record, but produce writes each line as a value. To restore keys and headers, use loupe import.',
          )
        if (line.length > 0)
          batch.push({ lineNumber: lineCount, record: toRecord(line, { flags, encoding, lineCount }) })
        if (batch.length === MAX_BATCH_RECORDS) await flush(false)
      }
      if (batch.length > 0) await flush(false)
    }
  } catch (error) {
    if (!(error instanceof AppError) || error.code === 'disconnected') throw error
    problem = error.message
  }
  // The lines before an invalid one are still in the batch. An error in them comes first.
  await flush(true).catch((error: unknown) => (problem = describeError(error)))
  return { recordCount, problem }
}

function toRecord(
  line: Buffer,
  {
    flags,
    encoding,
    lineCount,
  }: Pick<ProduceCall, 'flags'> & { readonly encoding: TopicEncoding; readonly lineCount: number },
): BatchRecord {
  const reject = (reason: string) => new AppError('invalid-input', `Line ${lineCount} ${reason}`)
  if (!isUtf8(line)) throw reject('is not UTF-8. Convert the input, or use loupe import.')
  const text = line.toString()
  const separator = flags['key-separator']?.replaceAll('\\t', '\t')
  const keyLength = separator === undefined ? 0 : text.indexOf(separator)
  if (keyLength < 0) throw reject(`has no key separator (${flags['key-separator']}).`)
  const key = separator === undefined ? (flags.key ?? null) : text.slice(0, keyLength)
  const value = text.slice(keyLength + (separator?.length ?? 0))
  return {
    key: toPayloadInput(key, encoding.key),
    value: toPayloadInput(flags.tombstones && value === '' ? null : value, encoding.value),
    headers: flags.header.map(([name, headerText]) => ({
      key: name,
      value: { type: 'text', text: headerText },
    })),
    partition: flags.partition ?? null,
    timestampMs: null,
  }
}
