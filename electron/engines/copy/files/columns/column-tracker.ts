/**
 * Follows the columns of a file to its end. A JSON record can have fields that the first rows lack: rpk, for example,
 * leaves out an empty key and empty headers. Such a field either becomes its part of the record, or is named in a note.
 */
import type { ColumnMapping, FileSource } from '#contract/kafka/copy'
import type { FileRow } from '../file-rows.ts'
import { detectColumns, findDroppedColumns, findExportParts } from '../row-record.ts'
import type { Tool } from '../tool-exports.ts'

/** Maximum number of columns in a message. */
export const MAX_NAMED_COLUMNS = 20
/** Maximum number of names that are remembered. Further ones are examined in each row. */
export const MAX_COLUMNS = 1_000

const OTHER_PARTS = ['key', 'headers', 'timestamp', 'partition'] as const

interface TrackerOptions {
  readonly columns: ColumnMapping
  readonly choices: FileSource['columns']
  readonly tool: Tool | undefined
  readonly notes: Set<string>
}

export class ColumnTracker {
  readonly #options: TrackerOptions
  readonly #knownNames: Set<string>
  readonly #isExport: boolean
  #columns: ColumnMapping
  #droppedCount = 0
  #firstTopic: string | undefined

  /** `names` are those of the first rows. */
  constructor(names: readonly string[], options: TrackerOptions) {
    this.#options = options
    this.#columns = options.columns
    this.#knownNames = new Set(names)
    this.#isExport = options.columns.value !== null && detectColumns(names).value !== null
    this.#noteDropped(names)
  }

  /** Returns the columns for this row. */
  follow(row: FileRow): ColumnMapping {
    if (!this.#isExport || 'problem' in row) return this.#columns
    for (const name of row.cells.keys()) if (!this.#knownNames.has(name)) this.#add(name)
    const topic = row.cells.get('topic')
    if (topic && topic.json === undefined) {
      this.#firstTopic ??= topic.text
      if (topic.text !== this.#firstTopic)
        this.#options.notes.add('The file has records of several topics. All of them go to the same target.')
    }
    return this.#columns
  }

  #add(name: string): void {
    const { choices, notes } = this.#options
    if (this.#knownNames.size < MAX_COLUMNS) this.#knownNames.add(name)
    const found = findExportParts([name])
    for (const part of OTHER_PARTS) {
      if (found[part] === null || this.#columns[part] !== null || choices?.[part] !== undefined) continue
      this.#columns = { ...this.#columns, [part]: name }
      notes.add(`The first records lack the field ${name}. Later records get their ${part} from it.`)
    }
    this.#noteDropped([name])
  }

  #noteDropped(names: readonly string[]): void {
    const { choices, tool, notes } = this.#options
    if (choices?.value !== undefined || this.#droppedCount >= MAX_NAMED_COLUMNS) return
    const contentNames = names.filter((name) => !tool?.extraFields?.test(name))
    const droppedNames = findDroppedColumns(contentNames, this.#columns)
    this.#droppedCount += droppedNames.length
    if (droppedNames.length > 0)
      notes.add(
        `The file looks like an export, so only the column ${this.#columns.value} is the value. Left out: ${droppedNames.slice(0, MAX_NAMED_COLUMNS).join(', ')}. To keep all columns, choose the whole row as the value.`,
      )
  }
}
