/** The rows of a file, in a form that is the same for all formats. */
import { jsonStringsOr } from '#broker/data'
import type { FileLayout } from '#contract/kafka/copy'

/** Null is a missing value. */
export type Cell = {
  /** The content as a key or value: a string without its quotes, or any other JSON value. */
  readonly text: string
  /** The content as a field of a JSON object, unless it is a string. */
  readonly json?: string
  readonly isBase64?: boolean
  /** True if `text` is a date that was converted to ISO 8601. */
  readonly isDate?: boolean
  /** True for a map, or a list of keys and values, whose values are bytes. */
  readonly hasBase64Values?: boolean
  /** Where a nested value has bytes, as Base64. Null is any item. A cell is plain data, because `reverseRows` saves it. */
  readonly base64Paths?: readonly (readonly (string | null)[])[]
  /** True if Loupe has only guessed the type, so that a schema may choose another one. For a whole row: of any cell. */
  readonly isUntyped?: boolean
  /** The cells of a whole row. */
  readonly fields?: ReadonlyMap<string, Cell>
} | null

export type FileRow = { readonly line: number } & (
  | { readonly problem: string }
  | {
      readonly cells: ReadonlyMap<string, Cell>
      /** The row as the file has it. Null for a table, whose rows become JSON objects. */
      readonly text: string | null
    }
)

export type GoodRow = Exclude<FileRow, { readonly problem: string }>
export type Cells = GoodRow['cells']

export interface FileRows {
  readonly layout?: Pick<
    FileLayout,
    'isGzip' | 'encoding' | 'headerLine' | 'separator' | 'sheet' | 'sheetNames'
  >
  /** Reads the file from its start. Empty rows are left out. */
  chunks(): AsyncIterable<readonly FileRow[]>
  /** The part of the file that `chunks` has yielded, from 0 to 1. */
  fraction(): number
  /** Can grow while the file is read. */
  readonly notes: readonly string[]
  /** Says which values of the file the rows cannot hold. It is complete with the first chunk. */
  readonly losses?: readonly string[]
}

const STRINGS_AND_SPACES = jsonStringsOr(/\s+/)

export const INVALID_TEXT_PROBLEM =
  'The line has bytes that are not valid text. Choose the encoding, or save the file as UTF-8.'

export function toJsonObject(cells: Iterable<readonly [string, Cell]>): string {
  let fields = ''
  for (const [name, cell] of cells) fields += `${fields && ','}${JSON.stringify(name)}:${toCellJson(cell)}`
  return `{${fields}}`
}

export function toCellJson(cell: Cell): string {
  return cell?.json ?? JSON.stringify(cell?.text ?? null)
}

/** Removes the white space outside the strings of JSON. */
export function removeJsonLayout(json: string): string {
  return json.replace(STRINGS_AND_SPACES, (token) => (token.startsWith('"') ? token : ''))
}
