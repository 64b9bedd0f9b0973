/** Reads offsets from a file: a table with topic, partition and offset, perhaps of several groups, or JSON. */
import { z } from 'zod'
import { plural } from '#broker/data'
import { AppError } from '#contract/errors'
import { MAX_RESET_PARTITIONS, PartitionOffset } from '#contract/kafka/offsets'
import { TopicName } from '#contract/values'
import { parseJsonFile, unwrapText } from '../files/text-file.ts'
import {
  cellText,
  checkRowWidth,
  describeTitleRows,
  filledWidth,
  isTotalRow,
  normalizeColumnName,
  readTable,
  SEPARATORS,
  type TableRow,
} from '../files/text-table.ts'

type PartitionOffset = z.infer<typeof PartitionOffset>

interface ParsedOffsets {
  readonly offsets: readonly PartitionOffset[]
  /** What was skipped or interpreted. */
  readonly notes: readonly string[]
}

/** The text of one row or JSON object. `place` names it in messages. */
type OffsetEntry = Readonly<Record<'place' | 'topic' | 'partition' | 'offset', string>>

/** `kafka-consumer-groups.sh --describe` separates with spaces, and `kafka-get-offsets.sh` with colons. */
const OFFSET_SEPARATORS = [...SEPARATORS, ' ', ':']

/** The names of each column, in the order of a file without a header. Of two names in one header, the first wins. */
const COLUMN_NAMES = [
  ['topic', 'topicname'],
  ['partition', 'partitionid'],
  ['newoffset', 'offset', 'currentoffset', 'committedoffset'],
] as const

const GROUP_COLUMN_NAMES = ['group', 'groupid', 'consumergroup']
/** What Kafka's tools print among the offsets. */
const TOOL_MESSAGE =
  /^(?:(?:Warning: )?(?:Consumer|Share|Streams) group '|WARN: |Warn: |Warning: |Error: ).*/gm

const FileOffset = PartitionOffset.extend({ topic: TopicName })
const JsonValue = z.union([z.string(), z.number(), z.null()]).transform((value) => String(value ?? ''))
const JsonEntries = z.array(z.object({ topic: z.string(), partition: JsonValue, offset: JsonValue }))
const JsonOffsets = z.union([
  JsonEntries,
  z.object({ offsets: JsonEntries }).transform(({ offsets }) => offsets),
])

const GROUPED_DIGITS = /^[1-9]\d{0,2}([,.'’\s])\d{3}(\1\d{3})*$/
/** Number of offsets or groups that a message names. */
const MAX_NAMED_OFFSETS = 3

/** Returns the offsets, or why the text has none. Of a file with several groups, it returns those of `groupId`. */
export function parseOffsetsFile(text: string, groupId = ''): ParsedOffsets | { readonly problem: string } {
  try {
    return /^\s*([[{]|\/[/*])/.test(unwrapText(text))
      ? toOffsets(readJsonEntries(text), [])
      : readTableOffsets(text, groupId)
  } catch (error) {
    if (error instanceof AppError) return { problem: error.message }
    throw error
  }
}

function invalid(message: string): AppError {
  return new AppError('invalid-input', message)
}

function readJsonEntries(text: string): readonly OffsetEntry[] {
  parseJsonFile(text) // reports syntax errors at their position in the unchanged text
  // Long integers become strings, because `JSON.parse` would round them.
  const exactText = text.replace(/"(?:[^"\\]|\\.)*"?|(?<![\w.+-])-?\d{16,}(?![\w.])/g, (token) =>
    token.startsWith('"') ? token : `"${token}"`,
  )
  const entries = JsonOffsets.safeParse(parseJsonFile(exactText)).data
  if (entries === undefined)
    throw invalid('The JSON file must contain a list of objects with the fields topic, partition and offset.')
  return entries.map((entry, index) => ({ ...entry, place: `Entry ${index + 1}` }))
}

function readTableOffsets(text: string, groupId: string): ParsedOffsets {
  const toolErrors = text.match(TOOL_MESSAGE)?.filter((line) => line.startsWith('Error')) ?? []
  const table = readTable(text.replace(TOOL_MESSAGE, ''), OFFSET_SEPARATORS)
  const allRows = [...table.titleRows, ...table.rows()].filter(
    (row) => filledWidth(row) > 0 && !cellText(row, 0).startsWith('#'),
  )
  const header = allRows.find((row) => findColumns(row).filter((index) => index >= 0).length >= 2)
  // For several groups, Kafka's tools export the group first. A fourth cell can also be the rest of a number.
  const startsWithGroup =
    allRows.every((row) => filledWidth(row) === 4 || table.titleRows.includes(row)) &&
    allRows.some(
      (row) => filledWidth(row) === 4 && /\D/.test(cellText(row, 1)) && /^\d+$/.test(cellText(row, 2)),
    )
  const columns = header === undefined ? (startsWithGroup ? [1, 2, 3] : [0, 1, 2]) : findColumns(header)
  const group =
    header?.cells.findIndex((cell) => GROUP_COLUMN_NAMES.includes(normalizeColumnName(cell ?? ''))) ??
    (startsWithGroup ? 0 : -1)
  const [topic = 0, partition = 0, offset = 0] = columns
  if (columns.includes(-1))
    throw invalid(`The header in line ${header?.line} needs the columns topic, partition and offset.`)
  // A row with a partition number is never a title, even if it is incomplete.
  const isTitle = (row: TableRow) =>
    (header === undefined ? table.titleRows.includes(row) : row.line < header.line) &&
    !/^\d+$/.test(cellText(row, partition))
  // The tools repeat their header for each group.
  const headerText = header?.cells.join()
  const dataRows = allRows.filter((row) => !isTitle(row) && row.cells.join() !== headerText)
  const columnCount = header === undefined ? offset + 1 : filledWidth(header)
  const totalRow = dataRows.slice(-1).find(isTotalRow)
  const entries = dataRows
    .filter((row) => row !== totalRow)
    .map((row) => {
      if (row.cells.length <= Math.max(...columns))
        throw invalid(`Line ${row.line} needs a topic, a partition and an offset.`)
      checkRowWidth(row, columnCount)
      return {
        place: `Line ${row.line}`,
        topic: cellText(row, topic),
        partition: cellText(row, partition),
        offset: cellText(row, offset),
        group: cellText(row, group),
      }
    })
  const groupIds = [...new Set(entries.map((entry) => entry.group))].filter((id) => id !== '')
  if (groupIds.length > 1 && !groupIds.includes(groupId))
    throw invalid(
      `The file contains the offsets of ${plural(groupIds.length, 'group')} (${groupIds.slice(0, MAX_NAMED_OFFSETS).join(', ')}${groupIds.length > MAX_NAMED_OFFSETS ? ', …' : ''}), but none of ${groupId}. Keep only the lines of one group. ${toolErrors[0] ?? ''}`.trim(),
    )
  const usedId = groupIds.length > 1 ? groupId : groupIds[0]
  return toOffsets(
    entries.filter((entry) => [usedId, ''].includes(entry.group)),
    [
      groupIds.length > 1
        ? `The file has ${groupIds.length} groups. Only the lines of ${groupId} are used.`
        : null,
      usedId === undefined || usedId === groupId || groupId === ''
        ? null
        : `These are the offsets of the group ${usedId}.`,
      toolErrors[0] && `The file contains a message from Kafka's tool: “${toolErrors[0].slice(0, 200)}”`,
      describeTitleRows(allRows.filter(isTitle)),
      totalRow && `Line ${totalRow.line} was skipped as a total.`,
    ],
  )
}

/** Returns the index of the topic, the partition and the offset in a header; -1 for a missing column. */
function findColumns({ cells }: TableRow): readonly number[] {
  const header = cells.map((cell) => normalizeColumnName(cell ?? ''))
  return COLUMN_NAMES.map(
    (names) => names.map((name) => header.indexOf(name)).find((index) => index >= 0) ?? -1,
  )
}

function toOffsets(
  entries: readonly OffsetEntry[],
  layoutNotes: readonly (string | null | undefined)[],
): ParsedOffsets {
  // For a partition without a committed offset, Kafka's tools print `-`, and its protocol has -1.
  const hasNoOffset = ({ offset }: OffsetEntry) =>
    ['', '-'].includes(offset.trim()) || parseInteger(offset) === -1
  const offsets = new Map<string, PartitionOffset>()
  for (const entry of entries.filter((candidate) => !hasNoOffset(candidate))) {
    const partitionOffset = toPartitionOffset(entry)
    const key = `partition ${partitionOffset.partition} of ${partitionOffset.topic}`
    if ((offsets.get(key) ?? partitionOffset).offset !== partitionOffset.offset)
      throw invalid(`${entry.place} contains a second offset for ${key}. Keep one offset for each partition.`)
    offsets.set(key, partitionOffset)
  }
  if (offsets.size === 0) throw invalid('The file has no offsets.')
  if (offsets.size > MAX_RESET_PARTITIONS)
    throw invalid(`The file contains more than ${MAX_RESET_PARTITIONS} partitions.`)
  const [skipped, ...otherSkipped] = entries.filter(hasNoOffset)
  const notes = [
    skipped &&
      `${skipped.place} has no offset${parseInteger(skipped.offset) === -1 ? ' (-1)' : ''} and was skipped${otherSkipped.length > 0 ? `, like ${plural(otherSkipped.length, 'other partition')}` : ''}.`,
    describeGroupedDigits(entries),
    ...layoutNotes,
  ]
  return { offsets: [...offsets.values()], notes: notes.flatMap((note) => note ?? []) }
}

function describeGroupedDigits(entries: readonly OffsetEntry[]): string | null {
  const sentences = entries
    .filter(({ offset }) => GROUPED_DIGITS.test(offset.trim()))
    .map(({ place, offset }) => `${place}: “${offset}” was read as ${parseInteger(offset)}.`)
  const otherCount = sentences.length - MAX_NAMED_OFFSETS
  const rest = otherCount > 0 ? ` Loupe read ${plural(otherCount, 'other offset')} in the same way.` : ''
  return sentences.slice(0, MAX_NAMED_OFFSETS).join(' ') + rest || null
}

function toPartitionOffset(entry: OffsetEntry): PartitionOffset {
  const parseResult = FileOffset.safeParse({
    topic: entry.topic.trim(),
    partition: parseInteger(entry.partition),
    offset: parseInteger(entry.offset),
  })
  if (parseResult.success) return parseResult.data
  const field = PartitionOffset.keyof().parse(parseResult.error.issues[0]?.path[0])
  const advice = field === 'topic' ? '' : ' Enter a non-negative whole number with all its digits.'
  throw invalid(`${entry.place}: “${entry[field].slice(0, 80)}” is not a valid ${field}.${advice}`)
}

/**
 * Returns the `Int64` form, or null. An exponent is rejected, because a spreadsheet writes it for a rounded number.
 * The only negative number is -1, which means no offset.
 */
function parseInteger(cell: string): number | string | null {
  const text = cell.trim()
  const digits = GROUPED_DIGITS.test(text) ? text.replace(/\D/g, '') : text.replace(/[.,]00?$/, '')
  if (!/^(\d+|-1)$/.test(digits)) return null
  return Number.isSafeInteger(Number(digits)) ? Number(digits) : digits
}
