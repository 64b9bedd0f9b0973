/** Recognizes the exports of other tools, and brings their rows into the form of Loupe's own. */
import { findJsonRoot, type JsonSpan, listJsonChildren, readJsonScalar } from '#broker/data'
import { isJson } from '#broker/data/serde'
import { BadRecordError } from '../source-record.ts'
import { type Cell, type Cells, type FileRow, type GoodRow, toJsonObject } from './file-rows.ts'
import { readJsonCells, readNestedCells } from './json-rows.ts'

export interface Tool {
  readonly name: string
  /** `has` tells if the first rows have all these fields. */
  matches(has: (...names: string[]) => boolean, first: Cells): boolean
  /** The tool's own fields, which are not content. */
  readonly extraFields?: RegExp
  /** What the file cannot tell. */
  readonly note?: string
  /** @throws BadRecordError if the export does not have the whole record. */
  adapt?(cells: Map<string, Cell>): void
}

const REWRITTEN_JSON = 'writes JSON anew, so spaces and long numbers can differ from the original records.'

const TOOLS: readonly Tool[] = [
  {
    name: 'kcat',
    matches: (has) => has('topic', 'partition', 'offset', 'tstype', 'payload'),
    extraFields: /_error$/,
    adapt: (cells) =>
      refuseIf(
        cells.has('payload_error') || cells.has('key_error'),
        'kcat could not decode this record. Export it without -s.',
      ),
  },
  {
    name: 'Redpanda Console',
    matches: (has) => has('partitionID', 'offset', 'key', 'value'),
    extraFields: /^(compression|isTransactional)$/,
    note: `Without “Include raw data”, Redpanda Console ${REWRITTEN_JSON} Its CSV replaces commas with semicolons.`,
    adapt(cells) {
      for (const part of ['key', 'value']) cells.set(part, readRedpandaPayload(cells.get(part) ?? null))
      mapHeaders(cells, (header) => [
        header.get('key') ?? null,
        readRedpandaPayload(header.get('value') ?? null),
      ])
    },
  },
  {
    name: 'Lenses',
    matches: (has, first) =>
      has('value') && ['partition', 'offset'].every((name) => readLensesMetadata(first).has(name)),
    extraFields: /^(metadata|_meta|rownum)$/,
    adapt(cells) {
      for (const [name, cell] of readLensesMetadata(cells))
        if (/^(partition|offset|timestamp|headers)$/.test(name)) cells.set(name, cell)
      addTombstone(cells, 'value')
    },
  },
  {
    name: 'Confluent',
    matches: (has) =>
      has('partition', 'offset', 'value') && (has('exceededFields') || has('__confluent_index')),
    extraFields: /^(exceededFields|__confluent_index|metadata)$/,
    adapt: (cells) =>
      refuseIf(
        !/^(\[\s*\]|null|)$/.test(cells.get('exceededFields')?.text ?? ''),
        'Confluent has shortened this record, as exceededFields says.',
      ),
  },
  {
    name: 'AKHQ',
    matches: (has, first) =>
      has('partition', 'offset', 'timestamp', 'value') &&
      (has('exceptions') || has('truncated') || readNestedCells(first.get('topic')).has('name')),
    extraFields: /^(exceptions|truncated|(key|value)Subject|magic_byte)$/i,
    adapt(cells) {
      refuseIf(cells.get('truncated')?.text === 'true', 'AKHQ has shortened this record.')
      addTombstone(cells, 'value')
    },
  },
  {
    name: 'Kafka UI',
    matches: (has, first) =>
      has('Offset', 'Partition', 'Timestamp') &&
      /^((Value|Content),)?Offset,(Key,)?Partition,(Headers,)?Timestamp$/.test(listNames(first)),
    adapt: (cells) => renameValue(cells, 'Content', 'Value'),
  },
  {
    name: 'Kafka UI',
    matches: (has) => has('partition', 'offset') && (has('valueSerde') || has('headersSize')),
    extraFields: /^(headersSize|(key|value)(Serde|Format|DeserializeProperties))$/,
    adapt: (cells) => renameValue(cells, 'content', 'value'),
  },
  {
    name: 'kafkactl',
    matches: (_, first) =>
      /^Partition,Offset,(Headers,)?(Key\w*,)*(Value\w+,)*Value(,Timestamp)?$/.test(listNames(first)),
    note: 'kafkactl prints binary data as base64 without marking it. For such a topic, set the type of the column to base64.',
  },
  {
    name: 'kaf',
    matches: (has, first) =>
      has('partition', 'offset', 'key', 'payload') && /^\d{4}-/.test(first.get('timestamp')?.text ?? ''),
    note: `kaf prints null like an empty text. An empty key is read as no key, and a tombstone as an empty value. kaf ${REWRITTEN_JSON}`,
    adapt(cells) {
      if (cells.get('key')?.text === '') cells.set('key', null)
      if (cells.get('payload') === null) cells.set('payload', { text: 'null' })
      mapHeaders(cells, (header) => {
        const name = header.get('Key')
        const value = header.get('Value') ?? null
        if (!name) return [header.get('key') ?? null, header.get('value') ?? null]
        return [{ text: Buffer.from(name.text, 'base64').toString() }, value && { ...value, isBase64: true }]
      })
    },
  },
  {
    name: 'rpk',
    matches: (has, first) =>
      has('value') &&
      /^(headers,)?(key,)?offset,partition,timestamp,topic(,value)?$/.test([...first.keys()].sort().join()),
    note: 'A record without the field value is read as a tombstone.',
    adapt: (cells) => addTombstone(cells, 'value'),
  },
]

export function detectTool(sample: readonly GoodRow[]): Tool | undefined {
  const has = (...names: string[]) => names.every((name) => sample.some(({ cells }) => cells.has(name)))
  const first = sample[0]?.cells
  return first && TOOLS.find((tool) => tool.matches(has, first))
}

export function adaptRow(row: FileRow, tool: Tool | undefined): FileRow {
  if (tool?.adapt === undefined || 'problem' in row) return row
  const cells = new Map(row.cells)
  try {
    tool.adapt(cells)
    return { ...row, cells }
  } catch (error) {
    if (!(error instanceof BadRecordError)) throw error
    return { line: row.line, problem: error.message }
  }
}

/** The cells of a row need many times the memory of its text. The document itself limits the bytes. */
const UNWRAPPED_CHUNK_ROWS = 1_000

/**
 * Returns chunks of the records of a document such as `{"messages": [...]}`, or null for another row. With `splitsAnyRecords`, that
 * includes several objects of any kind in a document that has nothing but `Records`, as the logs of AWS do.
 */
export function unwrapRecords(row: FileRow, splitsAnyRecords: boolean): Iterable<GoodRow[]> | null {
  if ('problem' in row) return null
  const list = ['records', 'messages', 'results', 'data', ...(splitsAnyRecords ? ['Records'] : [])]
    .map((name) => row.cells.get(name))
    .find((cell) => cell?.json?.startsWith('['))
  const json = list?.json
  if (json === undefined) return null
  const listItems = (limit: number) => listJsonChildren(json, findJsonRoot(json), limit).children
  const toRow = (item: JsonSpan): GoodRow => {
    const text = readJsonScalar(json, item)
    const hasCells = item.type === 'object' || item.type === 'array'
    return { line: row.line, text, cells: hasCells ? readJsonCells(text) : new Map() }
  }
  const rows = listItems(UNWRAPPED_CHUNK_ROWS).map(toRow)
  const hasAddress = ['partition', 'offset', 'key'].every((name) => rows[0]?.cells.has(name))
  const isOnlyList =
    row.cells.size === 1 &&
    row.cells.has('Records') &&
    rows.length > 1 &&
    listItems(Number.POSITIVE_INFINITY).every(({ type }) => type === 'object')
  if (!hasAddress && !isOnlyList && detectTool(rows) === undefined) return null
  return {
    *[Symbol.iterator]() {
      yield rows
      const items = listItems(Number.POSITIVE_INFINITY)
      for (let start = rows.length; start < items.length; start += UNWRAPPED_CHUNK_ROWS)
        yield items.slice(start, start + UNWRAPPED_CHUNK_ROWS).map(toRow)
    },
  }
}

function readRedpandaPayload(cell: Cell): Cell {
  const fields = readNestedCells(cell)
  if (!['payload', 'encoding', 'isPayloadNull'].some((name) => fields.has(name))) {
    refuseIf(
      cell !== null && /^[[{].*;/.test(cell.text) && !isJson(cell.text),
      'Redpanda Console has replaced the commas of this record. Save the messages as JSON.',
    )
    return cell
  }
  const encoding = fields.get('encoding')?.text ?? 'text'
  if (fields.get('isPayloadNull')?.text === 'true' || /^(null|none)$/.test(encoding)) return null
  const raw = fields.get('rawPayload')
  if (raw) return { text: raw.text, isBase64: true }
  refuseIf(
    !/^(text|json|avro|protobuf)/i.test(encoding) || !fields.has('payload'),
    `The export lacks the bytes of this ${encoding} payload. Save the messages with “Include raw data”.`,
  )
  return fields.get('payload') ?? { text: 'null' }
}

function readLensesMetadata(cells: Cells): Cells {
  return readNestedCells(cells.get('metadata') ?? cells.get('_meta'))
}

function mapHeaders(cells: Map<string, Cell>, convert: (header: Cells) => [Cell, Cell]): void {
  const list = cells.get('headers')
  if (!list?.json?.startsWith('[')) return
  const headers = [...readNestedCells(list).values()].map((header) => {
    const [key, value] = convert(readNestedCells(header))
    return toJsonObject(
      Object.entries({ key, value, valueEncoding: value?.isBase64 ? { text: 'base64' } : null }),
    )
  })
  cells.set('headers', { text: `[${headers.join()}]` })
}

/** These tools leave out a null value. A row without an offset is something else, and stays an error. */
function addTombstone(cells: Map<string, Cell>, name: string): void {
  if (!cells.has(name) && (cells.has('offset') || cells.has('Offset'))) cells.set(name, null)
}

function renameValue(cells: Map<string, Cell>, oldName: string, name: string): void {
  if (cells.has(oldName)) cells.set(name, cells.get(oldName) ?? null).delete(oldName)
  addTombstone(cells, name)
}

function listNames(cells: Cells): string {
  return [...cells.keys()].join()
}

function refuseIf(isIncomplete: boolean, reason: string): void {
  if (isIncomplete) throw new BadRecordError(reason)
}
