/**
 * Decides whether the clauses of an ALTER TABLE keep each value of the existing rows. Only the clauses below are known to.
 * The catalog cannot tell, because several statements can run between two listings.
 */
import { type ColumnFacts, keepsValues, type TableFacts } from '../debezium/table-facts.ts'
import { toWords, unquote } from './read-statement.ts'

/** A change of the key shows in the next listing too, and a rename of the table has its own warning. */
const HARMLESS_CLAUSES = [
  /^(ADD|DROP|ALTER|RENAME) (CONSTRAINT|INDEX|KEY|UNIQUE|FULLTEXT|SPATIAL|FOREIGN|CHECK) (?!.*PRIMARY KEY )/,
  /^ALTER (COLUMN )?(IF EXISTS )?\S+ (SET|DROP) /,
  /^RENAME (?!COLUMN )/,
  /^((ADD|ANALYZE|CHECK|COALESCE|OPTIMIZE|REBUILD|REORGANIZE) PARTITION|PARTITION BY|REMOVE PARTITIONING) /,
  /^((DISABLE|ENABLE) KEYS|FORCE|WITH(OUT)? VALIDATION) $/,
  /^(ENGINE INNODB |(ALGORITHM|LOCK|AUTO_INCREMENT|COMMENT|ROW_FORMAT|KEY_BLOCK_SIZE|STATS_\w+|(DEFAULT )?(CHARACTER SET|CHARSET|COLLATE)) \S+ )+$/,
]
const COLUMN_CLAUSE =
  /^(ADD|DROP|MODIFY|CHANGE|RENAME) (?!PRIMARY |PARTITION |SYSTEM |PERIOD |CONSTRAINT )(COLUMN )?(IF (NOT )?EXISTS )?/
/** What can follow the type of a column without giving a row a value. */
const PLAIN_ATTRIBUTES = [
  String.raw`NULL|(IN)?VISIBLE|FIRST|UNIQUE( KEY)?|(AFTER|COMMENT|COLLATE|CHARACTER SET|CHARSET) \S+`,
  String.raw`(CONSTRAINT (\S+ )?)?(CHECK \(\)|REFERENCES \S+( \. \S+)?( \(\))?)`,
  'ON (DELETE|UPDATE) (CASCADE|RESTRICT|SET NULL|NO ACTION)',
].join('|')
const NEW_ATTRIBUTE = new RegExp(`(${PLAIN_ATTRIBUTES}|DEFAULT NULL) `, 'gy')
const CHANGED_ATTRIBUTE = new RegExp(
  String.raw`(${PLAIN_ATTRIBUTES}|NOT NULL|(DEFAULT|ON UPDATE) \S+( \. \d+| \?| \(\))?) `,
  'gy',
)
/** Without its strict mode, MySQL gives a number to each row with 0 when a column becomes a counter. */
const COUNTER = 'AUTO_INCREMENT '
/** The catalog's names for the other spellings of a type. */
const TYPE_ALIASES: Readonly<Record<string, string>> = {
  bool: 'tinyint(1)',
  boolean: 'tinyint(1)',
  'double precision': 'double',
  'character varying': 'varchar',
}
const TO_UTF8MB4 = /^CONVERT TO (CHARACTER SET|CHARSET) UTF8MB4 (COLLATE \S+ )?$/
/** That conversion makes room for the longer characters. */
const WIDER_TEXTS: Readonly<Record<string, string>> = {
  tinytext: 'text',
  text: 'mediumtext',
  mediumtext: 'longtext',
}

/** The columns after a statement. They are not known after a clause that can change values. */
export interface Alteration extends Pick<TableFacts, 'columns' | 'formerNames'> {
  /** The first words of the first such clause, because the rest can have values. */
  readonly harmfulClause: string | null
}

/** `tokens` follow the name of the table. */
export function readAlteration(tokens: readonly string[], table: TableFacts, isMariaDb: boolean): Alteration {
  let columns = table.columns ?? []
  let harmfulClause: string | null = null
  const formerNames = [...(table.formerNames ?? [])]
  for (const clause of splitClauses(tokens)) {
    const words = toWords(clause)
    if (/\b(CHARACTER SET|CHARSET|COLLATE) /.test(words))
      columns = columns.map((column) => ({ ...column, addedType: undefined }))
    if (TO_UTF8MB4.test(words)) {
      columns = columns.map(toUtf8mb4)
      continue
    }
    if (HARMLESS_CLAUSES.some((pattern) => pattern.test(words))) continue
    const [start = '? ', verb] = COLUMN_CLAUSE.exec(words) ?? []
    const wordCount = start.split(' ').length
    const [name = '', ...rest] = clause
      .slice(wordCount - 1)
      .map((token, index) => (index === 0 ? unquote(token) : token))
    const isOwn = (other: string) => other.toLowerCase() === name.toLowerCase()
    const old = columns.find((column) => isOwn(column.name))
    const isRenamed = verb === 'RENAME' || (verb === 'CHANGE' && unquote(rest.shift()) !== name)
    const { attributes, ...definition } = readDefinition(rest, old, isMariaDb)
    // A TIMESTAMP can be NOT NULL without saying so, which only the next listing shows.
    const addedType =
      definition.type.startsWith('timestamp') || definition.characterSet !== null
        ? undefined
        : definition.type
    if (verb === 'DROP') {
      columns = columns.filter((column) => column !== old)
      formerNames.push(name)
    } else if (
      verb === 'ADD' &&
      definition.type !== 'serial' &&
      attributes.replaceAll(NEW_ATTRIBUTE, '') === '' &&
      !formerNames.some(isOwn)
    ) {
      if (old === undefined)
        columns = [...columns, { name, type: '', addedType, number: null, isCaptured: true, isFilled: false }]
    } else if (
      verb !== 'ADD' &&
      old?.addedType !== undefined &&
      !isRenamed &&
      isKept({ ...old, type: old.addedType, isRequired: false }, definition, attributes)
    ) {
      columns = columns.map((column) => (column === old ? { ...old, addedType } : column))
    } else if (
      verb !== 'ADD' &&
      old?.expression === '' &&
      !isRenamed &&
      isKept(old, definition, attributes)
    ) {
      columns = columns.map((column) => (column === old ? { ...old, ...definition } : column))
    } else if (isRenamed || old?.isCaptured !== false) {
      harmfulClause ??= clause
        .slice(0, wordCount)
        .filter((token) => !token.startsWith("'"))
        .join(' ')
      if (verb !== undefined) formerNames.push(name)
    }
  }
  if (harmfulClause === null) return { columns: table.columns && columns, formerNames, harmfulClause }
  // The next listing takes those that still exist from the former names.
  return { columns: null, formerNames: [...formerNames, ...columns.map(({ name }) => name)], harmfulClause }
}

function isKept(old: ColumnFacts, column: Parameters<typeof keepsValues>[1], attributes: string): boolean {
  const others = old.isCounter === true ? attributes.replace(COUNTER, '') : attributes
  return others.replaceAll(CHANGED_ATTRIBUTE, '') === '' && keepsValues(old, column)
}

function toUtf8mb4(column: ColumnFacts): ColumnFacts {
  return (column.characterSet ?? 'utf8mb4') === 'utf8mb4'
    ? column
    : { ...column, type: WIDER_TEXTS[column.type] ?? column.type, characterSet: 'utf8mb4' }
}

/** A character set that the clause does not name is the default of the table, which the next listing shows. */
function readDefinition(tokens: readonly string[], old: ColumnFacts | undefined, isMariaDb: boolean) {
  const rest = [...tokens]
  const nameLength = /^(PRECISION|VARYING)$/i.test(rest[1] ?? '') ? 2 : 1
  const typeName = rest.splice(0, nameLength).join(' ').toLowerCase()
  const isJsonText = isMariaDb && typeName === 'json'
  const list = rest[0] === '(' ? rest.splice(0, rest.indexOf(')') + 1).join('') : ''
  const [suffix = '', attributes = ''] =
    /^((?:UNSIGNED |ZEROFILL )*)(.*)/.exec(toWords(foldBrackets(rest)))?.slice(1) ?? []
  const characterSet = /\b(?:CHARACTER SET|CHARSET|COLLATE) ([^\s_]+)/.exec(attributes)?.[1]?.toLowerCase()
  return {
    type: `${isJsonText ? 'longtext' : (TYPE_ALIASES[typeName] ?? typeName)}${list} ${suffix.toLowerCase()}`.trim(),
    characterSet: characterSet ?? old?.characterSet ?? null,
    isRequired: /\bNOT NULL /.test(attributes),
    attributes,
  }
}

/** Gives each outer pair of brackets with its content as the token `()`. */
function foldBrackets(tokens: readonly string[]): string[] {
  let depth = 0
  return tokens.flatMap((token) => {
    depth += Number(token === '(') - Number(token === ')')
    if (depth > 0) return []
    return token === ')' ? '()' : token
  })
}

/** Splits at the commas outside of brackets. `ADD (a int, b int)` gives a clause for each column. */
function splitClauses(tokens: readonly string[]): string[][] {
  const clauses: string[][] = [[]]
  let depth = 0
  for (const token of tokens) {
    depth += Number(token === '(') - Number(token === ')')
    if (token === ',' && depth === 0) clauses.push([])
    else clauses.at(-1)?.push(token)
  }
  return clauses.flatMap((clause) => {
    if (!/^ADD (COLUMN )?\( /.test(toWords(clause))) return clause.length === 0 ? [] : [clause]
    const list = clause.slice(clause.indexOf('(') + 1, -1)
    return splitClauses(list).map((column) => ['ADD', ...column])
  })
}
