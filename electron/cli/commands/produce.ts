/** `loupe produce` */

import { randomUUID } from 'node:crypto'
import { describeError } from '#broker/base/logger'
import { AppError } from '#contract/errors'
import { FormatName } from '#contract/messages'
import { type BatchInput, Compression, MAX_BATCH_RECORDS } from '#contract/producing'
import { UsageError } from '../../flags/options.ts'
import { asSentence } from '../../services/shared/runtime/sentence.ts'
import type { ChangeCall } from '../call.ts'
import { changeCommand } from '../command.ts'
import { confirmPlan } from '../confirm-plan.ts'
import { findTopicEncoding, type TopicEncoding } from '../encode-records.ts'
import { FeedWindow } from '../feed-window.ts'
import { choiceFlag, IGNORE_RULE_FLAG, integerFlag, pairsFlag, switchFlag, textFlag } from '../flags.ts'
import { DECODER_FLAGS, readFormatFlags } from '../format-flags.ts'
import { countText, printRows } from '../output.ts'
import { openStdin, readLines } from '../read-input.ts'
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
  readsRecords: true,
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

/**
 * Sends lines as they arrive, and stops at the first one that fails. Empty lines are skipped. The next batch is
 * prepared while one is on its way, but sent only after it: no line may pass one that the broker has refused.
 */
async function feedLines(call: ProduceCall, { topic, encoding, confirmation }: Feed) {
  const { client, connectionId, flags, terminal } = call
  const feed = { connectionId, topic, feedId: randomUUID(), compression: flags.compression }
  let recordCount = 0
  let lineCount = 0
  const separator = flags['key-separator']?.replaceAll('\\t', '\t')
  const maxLineBytes = Number(encoding.configs['max.message.bytes'] ?? DEFAULT_MAX_MESSAGE_BYTES)
  const sharedFields = {
    keyEncoding: { format: encoding.key.format, schema: encoding.key.schema ?? undefined },
    valueEncoding: { format: encoding.value.format, schema: encoding.value.schema ?? undefined },
    headers: flags.header.map(([key, text]) => ({ key, value: { type: 'text', text } as const })),
    partition: flags.partition ?? null,
    hasTombstones: flags.tombstones,
  }
  let batch: ReturnType<typeof splitLine>[] = []
  const feedWindow = new FeedWindow()
  let characterCount = 0
  const failure = new AbortController()
  let problem: string | null = null
  let lastCall: Promise<void> = Promise.resolve()
  let fatalError: unknown = null
  const flush = async (isLast: boolean) => {
    const joinLines = (part: 'key' | 'value') =>
      batch
        .map((line) => line[part])
        .concat('')
        .join('\n')
    const keys = separator === undefined ? { text: flags.key ?? null } : { lines: joinLines('key') }
    const prepared = {
      lines: batch,
      characterCount,
      records: { ...sharedFields, keys, values: joinLines('value') },
    }
    batch = []
    characterCount = 0
    await lastCall
    if (failure.signal.aborted) return
    lastCall = sendLines(prepared, isLast).catch((error: unknown) => {
      if (!(error instanceof AppError) || error.code === 'disconnected') fatalError = error
      problem = describeError(error)
      failure.abort()
    })
  }
  const sendLines = async (
    {
      lines,
      characterCount,
      records,
    }: { lines: typeof batch; characterCount: number; records: BatchInput['records'] },
    isLast: boolean,
  ) => {
    const startMs = performance.now()
    const send = async () => {
      if (confirmation !== null) return client.producing.sendBatch({ ...feed, records, isLast, confirmation })
      const problem = await client.producing.checkBatch({ ...feed, records })
      return { writtenCount: problem?.index ?? lines.length, problem }
    }
    const { writtenCount, problem } = await waitForRegistry(terminal, () =>
      terminal.signal.aborted ? send() : terminal.withoutInterruption(send),
    )
    feedWindow.addCall({ characterCount, elapsedMs: performance.now() - startMs })
    recordCount += writtenCount
    terminal.progress(countText(recordCount, 'record'))
    if (problem === null) return
    const laterText = writtenCount > problem.index ? ` Later lines were written to other partitions.` : ''
    throw new AppError(
      'invalid-input',
      `Line ${lines[problem.index]?.lineNumber}: ${asSentence(problem.message)}${laterText}`,
    )
  }
  const stop = AbortSignal.any([terminal.signal, failure.signal])
  let inputProblem: string | null = null
  try {
    for await (const lines of readLines(openStdin(), stop)) {
      for (const line of lines) {
        lineCount += 1
        if (lineCount === 1 && RECORD_LINE.test(line?.slice(0, 400) ?? ''))
          terminal.note(
            'Line 1 describes a whole record, but produce writes each line as a value. To restore keys and headers, use loupe import.',
          )
        if (line === '') continue
        batch.push(splitLine(line, lineCount, { flags, separator }))
        characterCount += line?.length ?? 0
        const isFull = batch.length === MAX_BATCH_RECORDS || characterCount >= feedWindow.maxCharacters
        // The broker may refuse a large line, and then no later line should be on its way.
        if (!isFull && !isLarger(line ?? '', maxLineBytes)) continue
        await flush(false)
        if (stop.aborted) break
      }
      if (batch.length > 0) await flush(false)
    }
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    inputProblem = error.message
  }
  // The lines before an invalid one are still in the batch. An error in them comes first.
  await flush(true)
  await lastCall
  if (fatalError !== null) throw fatalError
  // A call that has thrown has not ended the feed, so the activity log still lacks the records before it.
  if (failure.signal.aborted) {
    const records = { ...sharedFields, keys: { text: null }, values: '' }
    await sendLines({ lines: [], characterCount: 0, records }, true).catch(() => {}) // `problem` says more
  }
  return { recordCount, problem: problem ?? inputProblem }
}

function splitLine(
  line: string | null,
  lineNumber: number,
  { flags, separator }: Pick<ProduceCall, 'flags'> & { readonly separator: string | undefined },
) {
  const reject = (reason: string) => new AppError('invalid-input', `Line ${lineNumber} ${reason}`)
  if (line === null) throw reject('is not UTF-8. Convert the input, or use loupe import.')
  if (separator === undefined) return { lineNumber, key: '', value: line }
  const keyLength = line.indexOf(separator)
  if (keyLength < 0) throw reject(`has no key separator (${flags['key-separator']}).`)
  return { lineNumber, key: line.slice(0, keyLength), value: line.slice(keyLength + separator.length) }
}

/** A UTF-16 unit takes at most three bytes, so most lines need no count. */
function isLarger(line: string, sizeBytes: number): boolean {
  return line.length * 3 > sizeBytes && Buffer.byteLength(line) > sizeBytes
}
