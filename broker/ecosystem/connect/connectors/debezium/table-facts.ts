/**
 * The definition of a captured table, with all that decides how its stored rows read. Each difference between two of them
 * is a cause for a snapshot, unless it is one of the few that provably keep every value.
 */

/** A column at one time. Notes of release 0.3.0 lack the optional fields, which are then not compared. */
export interface ColumnFacts {
  readonly name: string
  /** Empty if MySQL's log has shown that the column was added without values, and no listing has had it yet. */
  readonly type: string
  /** The type of such a column as its statement gave it, if it has the character set of the table. */
  readonly addedType?: string | undefined
  /** PostgreSQL's number, which outlasts a rename. MySQL has none. */
  readonly number: number | null
  readonly isCaptured: boolean
  /** True if adding it gives the existing rows a value. */
  readonly isFilled: boolean
  /** How a generated column is computed, or the empty text. */
  readonly expression?: string
  /** Only in PostgreSQL: the ids and labels of an enum, and the transaction that last changed the column. */
  readonly labels?: readonly string[]
  readonly version?: string
  /** Only in MySQL, which converts the values when one of these changes. */
  readonly characterSet?: string | null
  readonly isRequired?: boolean
  readonly isCounter?: boolean
}

/** A captured table at one time. */
export interface TableFacts {
  readonly path: readonly [string, string]
  /** Null in MySQL, whose log has the DDL instead. */
  readonly oid: number | null
  readonly isPublished: boolean
  /** Null if the catalog was not read since the table was created. */
  readonly columns: readonly ColumnFacts[] | null
  /** The primary key, or else all unique indexes. */
  readonly key?: string
  /** Only in PostgreSQL, whose log has no DDL. These show that something has happened between two listings. */
  readonly storage?: TableStorage
  /** True if the stream began before the table had rows. */
  readonly isStreamedFromStart?: boolean
  /** True if only the stream has shown it so far. */
  readonly isUnlisted?: boolean
  /** True if the stream has shown its creation, and no row since. */
  readonly isEmpty?: boolean
  /** True if it was never published or read, so that no copy has its rows. */
  readonly isUndelivered?: boolean
  /** True while the settings leave it out. */
  readonly isLeftOut?: boolean
  /** True if the stream has had a truncate since the last listing. */
  readonly isTruncated?: boolean
  /** Dropped columns. A copy still has their values. */
  readonly formerNames?: readonly string[]
}

/** What PostgreSQL's catalog says about the files and the publication of a table. */
export interface TableStorage {
  /** The file of the table, or of each of its partitions, by their OID. */
  readonly files: Readonly<Record<string, string>>
  /** Earlier files whose rows provably are those of today's file, as after VACUUM FULL. */
  readonly sameFiles?: readonly string[] | undefined
  /** The partitions that were tables of their own before. */
  readonly attachedOids: readonly string[]
  /** Also counts the dropped columns. */
  readonly columnCount: number
  /** Changes with the publication, and with the table's entry in it. */
  readonly publication: string
}

/** How a copy can differ. `cause` follows the name of the table. */
export interface Difference {
  readonly cause: string
  /** True if the copy can also have rows that the table lacks, which no snapshot removes. */
  readonly keepsRows?: true
}

/** For a time in which the stream did not have all changes of a table. */
export const NOT_CAPTURED: Difference = {
  cause: 'was not captured for a time, so it can have rows without events',
  keepsRows: true,
}

const INTEGER_TYPES = ['tinyint', 'smallint', 'mediumint', 'int', 'bigint']
const BLOB_TYPES = ['tinyblob', 'blob', 'mediumblob', 'longblob']
/** The characters that each type holds in every character set. */
const TEXT_LENGTHS: Readonly<Record<string, number>> = {
  tinytext: 63,
  text: 16_383,
  mediumtext: 4_194_303,
  longtext: 1_073_741_823,
}

/** Returns the difference for a column. */
export function toColumnDifference(name: string): Difference {
  return { cause: `has a new or changed column ${name}, whose values in existing rows have no events` }
}

/**
 * Compares two listings of one table. `descriptions` are the lists of columns that PostgreSQL's stream has had between
 * them. Returns null if every row still reads as its events say.
 */
export function findDifference(
  before: TableFacts,
  after: TableFacts,
  descriptions: readonly (readonly string[])[],
): Difference | null {
  if (before.isEmpty) return null
  if (after.isPublished && !before.isPublished)
    return before.isUndelivered ? { cause: NOT_CAPTURED.cause } : NOT_CAPTURED
  if ((before.key ?? after.key) !== after.key)
    return { cause: 'has another key, so the events of its existing rows have the old one', keepsRows: true }
  const [old, current] = [before.storage, after.storage]
  const oids = Object.keys(old?.files ?? {})
  if (old !== undefined && current !== undefined) {
    if (after.isPublished && old.publication !== current.publication) return NOT_CAPTURED
    if (oids.some((oid) => current.files[oid] === undefined))
      return { cause: 'has lost a partition, whose rows have no events', keepsRows: true }
    if (current.attachedOids.some((oid) => !oids.includes(oid)))
      return { cause: 'has a new partition, whose existing rows have no events' }
  }
  const isRewritten = Object.entries(old?.files ?? {}).some(
    ([oid, file]) => current?.files[oid] !== file && !current?.sameFiles?.includes(file),
  )
  const column = after.columns?.find(
    (each) =>
      each.isCaptured &&
      (!isKept(each, { before, after, isRewritten }) ||
        descriptions.some((names) => !isStreamedWhole(each, { before, after, names }))),
  )
  if (column !== undefined) return toColumnDifference(column.name)
  return isRewritten && !before.isTruncated
    ? { cause: 'was rewritten, as by SET UNLOGGED, so it can have rows without events', keepsRows: true }
    : null
}

interface Listings {
  readonly before: TableFacts
  readonly after: TableFacts
}

function isKept(
  column: ColumnFacts,
  { before, after, isRewritten }: Listings & { readonly isRewritten: boolean },
): boolean {
  if (before.columns === null) return true
  const old = before.columns.find(({ name }) => name === column.name)
  if (old === undefined) {
    const isNew = ({ number }: ColumnFacts) => (number ?? 0) > (before.storage?.columnCount ?? 0)
    // Another column has come and gone, and can have had this name.
    const hasGap =
      before.storage !== undefined &&
      after.storage?.columnCount !== before.storage.columnCount + (after.columns?.filter(isNew).length ?? 0)
    const isRenamed = column.number !== null && before.columns.some(({ number }) => number === column.number)
    // Each new file, also that of VACUUM FULL, ends the catalog's note that the old rows got a default.
    const hasNewFile = Object.entries(before.storage?.files ?? {}).some(
      ([oid, file]) => after.storage?.files[oid] !== file,
    )
    return !(
      column.isFilled ||
      hasNewFile ||
      hasGap ||
      isRenamed ||
      before.formerNames?.includes(column.name)
    )
  }
  // A type can imply NOT NULL, and then fills the rows, as TIMESTAMP does without explicit_defaults_for_timestamp.
  if (old.type === '') return column.isRequired !== true
  // PostgreSQL rewrites the table for each change of a type that computes values, and USING can compute anything.
  if (isRewritten && old.version !== column.version) return false
  return (
    old.isCaptured &&
    old.number === column.number &&
    (old.expression ?? column.expression) === column.expression &&
    (old.labels ?? []).every((label) => column.labels?.includes(label)) &&
    keepsValues(old, column)
  )
}

/** False if the events of one description can have had the values of the column under another name, or not at all. */
function isStreamedWhole(
  column: ColumnFacts,
  { before, after, names }: Listings & { readonly names: readonly string[] },
): boolean {
  const has = ({ columns }: TableFacts, name: string) => columns?.some((each) => each.name === name) === true
  if (names.includes(column.name)) {
    const listedNames = (after.columns ?? []).map(({ name }) => name).filter((name) => names.includes(name))
    return listedNames.indexOf(column.name) === names.filter((name) => has(after, name)).indexOf(column.name)
  }
  // A generated column that is never published has a warning of its own.
  if (before.columns === null && column.isFilled && !column.expression) return false
  return names.every((name) => has(before, name) || has(after, name))
}

/** True if the new column has room for each value of the old one, and reads it the same. */
export function keepsValues(
  old: ColumnFacts,
  column: Pick<ColumnFacts, 'type' | 'characterSet' | 'isRequired'>,
): boolean {
  // Without its strict mode, MySQL turns null into 0, and a character that the new set lacks into a question mark.
  if (column.isRequired === true && old.isRequired === false) return false
  if (old.characterSet !== undefined && old.characterSet !== column.characterSet)
    if (old.characterSet === null || column.characterSet !== 'utf8mb4') return false
  const [from, to] = [readType(old.type), readType(column.type)]
  const ranks = INTEGER_TYPES.includes(from.name) ? INTEGER_TYPES : BLOB_TYPES
  const [fromRank, toRank] = [ranks.indexOf(from.name), ranks.indexOf(to.name)]
  if (from.suffix !== to.suffix)
    return from.suffix === ' unsigned' && to.suffix === '' && fromRank >= 0 && toRank > fromRank
  if (from.name === to.name && from.list === to.list) return true
  if (fromRank >= 0) return toRank >= fromRank
  if (from.name === 'enum' || from.name === 'set')
    return to.name === from.name && keepsLabels(from.list, to.list)
  const isMysql = old.number === null
  // Without a number, MySQL's times have whole seconds, and PostgreSQL's types have no limit.
  const sizesOf = ({ name, list }: ReturnType<typeof readType>) =>
    list === ''
      ? [isMysql ? (TEXT_LENGTHS[name] ?? 0) : Number.POSITIVE_INFINITY]
      : list.split(',').map(Number)
  const [[fromSize = 0, fromScale = 0], [toSize = 0, toScale = 0]] = [sizesOf(from), sizesOf(to)]
  const isText = (name: string) => name === 'varchar' || name in TEXT_LENGTHS
  if (isText(from.name) && isText(to.name))
    return toSize >= fromSize && !(isMysql && from.name !== 'varchar' && to.name === 'varchar')
  if (from.name !== to.name) return false
  if (from.name === 'decimal')
    return !Number.isFinite(toSize) || (toScale >= fromScale && toSize - toScale >= fromSize - fromScale)
  // The others, such as BINARY and PostgreSQL's CHAR, pad their values.
  return /^(time|timestamp|datetime|varbinary|bit varying)$/.test(from.name) ||
    (isMysql && from.name === 'char')
    ? toSize >= fromSize
    : false
}

/** MySQL converts a value by its label, whatever its letter case, and lists the labels of a set in their order. */
function keepsLabels(oldList: string, list: string): boolean {
  const split = (text: string) => [...text.matchAll(/'(?:[^']|'')*'/g)].map(([label]) => label)
  const oldLabels = new Set(split(oldList).map((label) => label.toLowerCase()))
  return (
    split(list)
      .filter((label) => oldLabels.has(label.toLowerCase()))
      .join() === oldList
  )
}

const TYPE_ALIASES: Readonly<Record<string, string>> = {
  integer: 'int',
  numeric: 'decimal',
  'character varying': 'varchar',
}

/** Splits a type such as `decimal(10,2) unsigned`. */
function readType(type: string) {
  // Words of SQL.
  const [, suffix = ''] = /$(?<=((?: unsigned| zerofill| with(?:out)? time zone|\[\])*))/.exec(type) ?? []
  const start = type.slice(0, type.length - suffix.length)
  const [, name = start, list = ''] = /^([^(]*)\((.*)\)$/s.exec(start) ?? []
  return { name: TYPE_ALIASES[name] ?? name, list, suffix }
}
