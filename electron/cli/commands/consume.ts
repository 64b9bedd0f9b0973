/** `loupe consume` */

import { countOf } from '#broker/base'
import type { SavedView } from '#contract/app/views'
import { lacksNothing } from '#contract/caveat'
import { type ScanInput, type TopicsScan, type WholeRecord } from '#contract/kafka/messages'
import { MAX_DATE_MS } from '#contract/values'
import { withLogEnd } from '#logic/records/range'
import { CSV_HEADER, recordAsCsv, withCsvTopic } from '#logic/records/record-text'
import { toTopicsScan } from '#logic/records/scan-topics'
import { describeUnknownFields } from '#logic/records/unknown-fields'
import { toValueLines, type ValueLines } from '#logic/records/value-lines'
import { parseIntegerOption, UsageError } from '../../flags/options.ts'
import { receiveBytes } from '../../host/contract-bytes.ts'
import type { ClusterCall } from '../call.ts'
import { clusterCommand } from '../command.ts'
import { createWaitReporter } from '../connection/wait-for-registry.ts'
import { type CHANGE_FLAGS, parseAsUsage } from '../flags.ts'
import { chooseTopics, type TopicChoice } from '../records/choose-topics.ts'
import { consumeInGroup } from '../records/consume-group.ts'
import { followRecords } from '../records/follow-records.ts'
import { readFormatFlags } from '../records/format-flags.ts'
import { createJsonFormatter } from '../records/json-lines.ts'
import { createTemplatePrinter } from '../records/print-template.ts'
import { createViewFormatter, createViewSorter } from '../records/print-view.ts'
import {
  chooseFormats,
  describeTextSearches,
  isReversedRange,
  parseEnd,
  parseFilters,
  parseStart,
  type ReadProgress,
  withTopicSuggestion,
} from '../records/read-records.ts'
import { applyView, findView } from '../records/read-view.ts'
import { createLineFormatter } from '../terminal/output.ts'
import { toPrintableText } from '../terminal/terminal.ts'
import { CONSUME_FLAGS } from './consume-flags.ts'

type ConsumeCall = ClusterCall<typeof CONSUME_FLAGS>

export const consume = clusterCommand({
  usage: 'consume [topics...]',
  summary: 'print the decoded records of topics, merged by time; only --group joins a group',
  examples: [
    'consume orders',
    'consume orders --last 10 --follow',
    'consume orders --from "2h ago" --filter "status = failed" --format json',
    'consume orders payments --from "10 min ago"',
    "consume --topic-pattern 'billing\\..*' --from latest --follow",
    'consume payments --view "Large payments" --format csv',
    "consume orders --print '%p %o %k %s\\n'",
    'loupe consume orders --partition 0 --from 42 --limit 1 --format bytes | protoc --decode_raw',
    'consume orders --group nightly-export --format json --yes',
  ],
  flags: CONSUME_FLAGS,
  isChange: (flags) => flags['group'] !== undefined,
  run: async (call) => {
    const { flags, options } = call
    const [topic = ''] = call.args
    if (flags.follow && flags.to !== undefined) throw new UsageError('Use either --to or --follow.')
    if (flags.last !== undefined && flags.limit !== undefined)
      throw new UsageError('Use either --last or --limit.')
    if (flags.print !== undefined && flags.format !== 'table')
      throw new UsageError('Use either --print or --format.')
    if (flags['dry-run'] && flags.group === undefined)
      throw new UsageError('--dry-run needs --group. Without it, consume does not change anything.')
    const choice = await chooseTopics(call)
    const read = () => consumeTopics(call, choice)
    return choice.namesTopics ? read() : withTopicSuggestion({ ...call, ...options, topic }, read)
  },
})

/** The chosen topics, and the scan of any of them. */
interface Source {
  readonly choice: TopicChoice
  readonly toScan: (names: readonly string[]) => Promise<TopicsScan>
  readonly view: SavedView | null
}

/** Each topic has the formats that were chosen for it in the app, unless a flag or a view names others. */
async function consumeTopics(call: ConsumeCall, choice: TopicChoice): Promise<number> {
  const { flags } = call
  const { names, namesTopics } = choice
  const base = { ...parseSelection(call), namesTopics, waitsForRegistry: true }
  const flagFormats = await readFormatFlags(call)
  const toEntry = async (topic: string) => ({
    topic,
    formats: await chooseFormats({ ...call, ...call.options, topic }, flagFormats),
  })
  const toScan = async (topics: readonly string[]) => ({
    ...base,
    topics: await Promise.all(topics.map(toEntry)),
  })
  if (flags.group !== undefined) {
    const { toInput, format } = await createPrinter(call, choice)
    const toPrinter = async (topics: readonly string[]) => ({ input: toInput(await toScan(topics)), format })
    return consumeInGroup(call, flags.group, { choice, toPrinter })
  }
  if (flags.view === undefined) return printRecords(call, { choice, toScan, view: null })
  const [topic = ''] = names
  const view = await findView(call, topic, flags.view)
  const viewScan = toTopicsScan(await applyView(call, { ...base, ...(await toEntry(topic)) }, view))
  return printRecords(call, { choice, toScan: async () => viewScan, view })
}

/** The flags that select and decode records. */
type RangeFlags = Omit<
  typeof CONSUME_FLAGS,
  | 'follow'
  | 'format'
  | 'print'
  | 'spreadsheet'
  | 'view'
  | 'group'
  | 'topic-pattern'
  | keyof typeof CHANGE_FLAGS
>

export async function toScanInput(call: ClusterCall<RangeFlags>, topic: string): Promise<ScanInput> {
  const selection = parseSelection(call)
  const formats = await chooseFormats({ ...call, ...call.options, topic }, await readFormatFlags(call))
  return { ...selection, topic, formats }
}

function parseSelection(call: ClusterCall<RangeFlags>): Omit<ScanInput, 'topic'> {
  const { flags, connectionId } = call
  const from = parseAsUsage(() => parseStart(flags.from))
  const to = parseAsUsage(() => parseEnd(flags.to, flags.from))
  if (isReversedRange(from, to)) throw new UsageError(`--from ${flags.from} is after --to ${flags.to}.`)
  return {
    connectionId,
    from,
    to: withLogEnd(to, flags['read-to-end']),
    order: flags.last === undefined ? 'oldest' : 'newest',
    partitions: flags.partition
      .flatMap((text) => text.split(','))
      .map((text) => parseIntegerOption(text, { name: 'partition', min: 0, max: 2_147_483_647 })),
    limit: flags.last ?? flags.limit ?? Number.MAX_SAFE_INTEGER,
    readLimit: null,
    filters: parseAsUsage(() => parseFilters(flags.filter, flags['case-sensitive'])),
    predicate: flags.where ?? '',
    isolation: flags['read-uncommitted'] ? 'readUncommitted' : 'readCommitted',
  }
}

async function printRecords(call: ConsumeCall, { choice, toScan, view }: Source): Promise<number> {
  const { flags, terminal, options } = call
  const scan = await toScan(choice.names)
  // A tail reports its caveats while they hold, and not at its end.
  const { client } = flags.follow ? call.backend : call
  const sorter = view && createViewSorter(call, view)
  const limit = sorter === null ? scan.limit : (flags.last ?? Number.MAX_SAFE_INTEGER)
  const viewFormatter = view && flags.print === undefined ? createViewFormatter(call, view) : null
  const printer = await createPrinter(call, choice)
  const toInput = (each: TopicsScan) => ({ ...printer.toInput(each), limit, readsWideValues: Boolean(view) })
  const input = toInput(scan)
  const format = viewFormatter?.format ?? printer.format
  let remainingCount = flags.limit ?? Number.POSITIVE_INFINITY
  const printLines = (lines: ValueLines) => {
    remainingCount -= lines.recordCount
    return terminal.print(printer.formatLines(lines))
  }
  const print = async (records: readonly WholeRecord[]) => {
    const printedRecords = records.slice(0, remainingCount)
    remainingCount -= printedRecords.length
    return terminal.print(await format(printedRecords))
  }
  const tail = {
    choice,
    toInput: async (names: readonly string[]) => toInput(await toScan(names)),
    print: (records: readonly WholeRecord[]) => print(records).then(() => remainingCount > 0),
  }
  if (scan.topics.length === 0) return followRecords(call, tail, null).then(() => 0)
  const reportWait = createWaitReporter(terminal)
  const newestRecords: WholeRecord[] = []
  let progress: ReadProgress | null = null
  const events =
    isPipedRaw(call) && input.order === 'oldest' && sorter === null && !choice.namesTopics
      ? client.messages.readLines(scan, options)
      : client.messages.read(input, options)
  for await (const event of events) {
    if (event.type === 'lines') await printLines(event)
    else if (event.type === 'records' && sorter !== null) sorter.add(event.records)
    else if (event.type === 'records' && input.order === 'newest') newestRecords.push(...event.records)
    else if (event.type === 'records') await print(event.records)
    else if (event.type === 'progress') {
      progress = event
      reportWait(event.waitingFor)
      terminal.progress(`${countOf(event.scannedRecords, 'record')} read, ${event.matchedRecords} match`)
    }
  }
  await print(sorter?.sort() ?? newestRecords.reverse())
  terminal.progress('')
  if (progress === null) return 0
  // A tail continues behind a transaction, and reports it for as long as it is open.
  const caveats = progress.caveats.filter(({ code }) => !flags.follow || code !== 'held-back')
  terminal.report(caveats)
  // After an incomplete read, it is unknown whether the range is empty.
  if (progress.matchedRecords === 0 && lacksNothing(caveats) && !flags.follow)
    terminal.note(describeEmptyResult(flags, scan, progress))
  const hasMatch = progress.matchedRecords > 0
  terminal.report(await describeUnknownFields(client.messages.scan, { ...options, input: scan, hasMatch }))
  for (const note of viewFormatter?.listNotes() ?? []) terminal.note(note)
  if (flags.follow && remainingCount > 0) await followRecords(call, tail, progress)
  return 0
}

function describeEmptyResult(
  { filter }: ConsumeCall['flags'],
  { filters, predicate }: TopicsScan,
  { scannedRecords }: ReadProgress,
): string {
  if (filters.length === 0 && predicate === '') return 'There are no records in this range.'
  return [
    `No record matches (${countOf(scannedRecords, 'record')} read).`,
    ...describeTextSearches(filter),
  ].join(' ')
}

function isPipedRaw({ flags }: ConsumeCall): boolean {
  return flags.format === 'raw' && !process.stdout.isTTY
}

/** Returns what to read for the chosen output, and the functions that format it. */
async function createPrinter(call: ConsumeCall, choice: TopicChoice) {
  const { flags, terminal } = call
  const [onlyTopic = ''] = choice.names
  let isLossReported = false
  const formatLines = ({ bytes, lossyRecord }: ValueLines) => {
    if (lossyRecord !== null && !isLossReported)
      terminal.note(
        `Raw output prints binary values as Base64, and cannot preserve null, empty or multi-line values; the first such value is at offset ${lossyRecord.offset} of partition ${lossyRecord.partition}${lossyRecord.topic ? ` of ${lossyRecord.topic}` : ''}. --format bytes prints the stored bytes, and --format json prints records that loupe import can restore.`,
      )
    isLossReported ||= lossyRecord !== null
    return receiveBytes(bytes)
  }
  if (flags.print !== undefined || flags.format === 'bytes') {
    const printer = await createTemplatePrinter(call, flags.print)
    const format = (records: readonly WholeRecord[]) => printer.format(records, onlyTopic)
    return { toInput: (each: TopicsScan) => printer.toInput(each), format, formatLines }
  }
  const toInput = (each: TopicsScan) => ({ ...each, includesBytes: flags.format === 'json' })
  if (flags.format === 'json') return { toInput, format: createJsonFormatter(call, onlyTopic), formatLines }
  const formatRaw = (records: readonly WholeRecord[]) => formatLines(toValueLines(records))
  return { toInput, format: isPipedRaw(call) ? formatRaw : createRecordFormatter(call, choice), formatLines }
}

/** Returns a function that formats the next records. The header comes before the first records. */
function createRecordFormatter(
  { flags: { format, spreadsheet } }: ConsumeCall,
  { names, namesTopics }: TopicChoice,
): (records: readonly WholeRecord[]) => string {
  if (format === 'raw')
    return (records) => records.map(({ value }) => `${toPrintableText(value.text)}\n`).join('')
  let isFirst = true
  const topicWidth = Math.max(0, ...names.map((name) => name.length))
  let formatLine = createLineFormatter([], [])
  return (records) => {
    if (format === 'csv') {
      const header = isFirst ? `${namesTopics ? 'topic,' : ''}${CSV_HEADER}` : ''
      isFirst = false
      const form = spreadsheet ? 'spreadsheet' : 'raw'
      return header + records.map((record) => withCsvTopic(recordAsCsv(record, form), record, form)).join('')
    }
    const lines = records.map((record) => [
      ...(record.topic === undefined ? [] : [record.topic.padEnd(topicWidth)]),
      ...toCells(record),
    ])
    if (isFirst && lines.length > 0) {
      isFirst = false
      lines.unshift([
        ...(namesTopics ? ['TOPIC'.padEnd(topicWidth)] : []),
        'PARTITION',
        'OFFSET',
        'TIME',
        'KEY',
        'VALUE',
      ])
      formatLine = createLineFormatter(lines, namesTopics ? [false, true, true] : [true, true])
    }
    return lines.map((cells) => formatLine(cells)).join('')
  }
}

function toCells({ partition, offset, timestampMs, key, value }: WholeRecord): string[] {
  const isDate = typeof timestampMs === 'number' && timestampMs >= 0 && timestampMs <= MAX_DATE_MS
  const toText = ({ kind, text }: WholeRecord['key']) =>
    kind === 'null' ? '-' : kind === 'binary' ? `base64:${text}` : text
  return [
    String(partition),
    String(offset),
    isDate ? new Date(timestampMs).toISOString() : String(timestampMs),
    toText(key),
    toText(value),
  ]
}
