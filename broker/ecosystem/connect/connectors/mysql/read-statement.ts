/** Finds out what a statement of the binary log does, and to which tables. It reads only as much SQL as that needs. */
import type { TablePath } from './mysql-catalog.ts'

/** The server runs the content of a comment that starts with `!`, so only its marks are passed over. */
const TOKEN =
  /\/\*M?!\d*|\*\/|\/\*.*?(?:\*\/|$)|(?:--\s|#)[^\n]*|((?:'[^'\\]*(?:\\.[^'\\]*)*'?)+|(?:`[^`]*`)+|(?:"[^"]*")+|[\w$\u0080-\uffff]+|[.,()])/gs
/** The rest of a long statement is values. */
const MAX_CHARACTERS = 200_000

/** REORGANIZE deletes the rows whose value no new list has. New ranges must cover the old ones. */
// Pattern cost: the server has accepted the statement, so it reorganizes partitions only once.
const MOVES_ROWS =
  / ((DROP|TRUNCATE|EXCHANGE|CONVERT|IMPORT) (PARTITION|TABLESPACE|TABLE)|IGNORE TABLE|REORGANIZE PARTITION .* VALUES IN) /

/** The first match wins. The first name follows the match. */
const KINDS = [
  ['begin', /^(BEGIN|XA START) /],
  ['commit', /^(COMMIT|XA COMMIT) /],
  ['undo', /^ROLLBACK TO /],
  ['rollback', /^(XA )?ROLLBACK /],
  [
    'rows',
    /^(INSERT|UPDATE|DELETE|REPLACE|LOAD|WITH|SELECT|DO|CALL|CREATE (OR REPLACE )?TABLE(?= .* SELECT )) /,
  ],
  [
    'harmless',
    /^(SAVEPOINT|RELEASE|XA|GRANT|REVOKE|FLUSH|ANALYZE|OPTIMIZE|SET|(UN)?INSTALL|(CREATE|ALTER|DROP|RENAME) (OR REPLACE )?(TEMPORARY|USER|ROLE|VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT|DEFINER|ALGORITHM|SEQUENCE)) /,
  ],
  ['truncate', /^TRUNCATE (TABLE )?/],
  ['create', /^CREATE (OR REPLACE )?TABLE (IF NOT EXISTS )?/],
  ['alter', /^(ALTER (ONLINE )?(IGNORE )?TABLE (IF EXISTS )?|(CREATE (\w+ ){0,3}|DROP )INDEX .*? ON )/],
  ['rename', /^RENAME TABLES? (IF EXISTS )?/],
  ['drop', /^DROP TABLES? (IF EXISTS )?/],
  ['database', /^(CREATE|ALTER|DROP) (OR REPLACE )?(DATABASE|SCHEMA) (IF (NOT )?EXISTS )?/],
] as const

/** What a statement does. */
export interface Statement {
  readonly kind: (typeof KINDS)[number][0] | 'other'
  /** For `rows` and `other`, every name that could be a table. For `database`, the name is in the place of the table. */
  readonly paths: readonly TablePath[]
  /** For ALTER TABLE, the tokens after the name. Null if the statement is too long to read. */
  readonly clauses: readonly string[] | null
  /** True for DDL that adds or removes rows without logging them. */
  readonly movesRows: boolean
  /** The tables with which such DDL exchanges them. */
  readonly otherPaths: readonly TablePath[]
  /** True for CREATE TABLE IF NOT EXISTS. */
  readonly mayExist: boolean
  /** Each old and new name, in their order. */
  readonly renames: readonly (readonly [TablePath, TablePath])[]
  /** True for DDL that removes existing tables, such as CREATE OR REPLACE. */
  readonly drops: boolean
}

/** `database` is the default of the session. */
export function readStatement({
  sql,
  database,
}: {
  readonly sql: string
  readonly database: string
}): Statement {
  const tokens = [...sql.slice(0, MAX_CHARACTERS).matchAll(TOKEN)].flatMap(([, token]) => token ?? [])
  // MariaDB: SET STATEMENT variable = value FOR statement
  if (/^SET$/i.test(tokens[0] ?? '')) tokens.splice(0, tokens.findIndex((token) => /^FOR$/i.test(token)) + 1)
  const words = toWords(tokens)
  const [kind = 'other', pattern] = KINDS.find(([, each]) => each.test(words)) ?? []
  const start = (pattern?.exec(words)?.[0] ?? '').split(' ').length - 1
  const isName = (index: number) => {
    const previous = tokens[index - 1] ?? ''
    if (kind === 'rows' || kind === 'other')
      return index >= start && previous !== '.' && !/^['.)]/.test(tokens[index] ?? '')
    return index === start || ((kind === 'drop' || kind === 'rename') && /^(,|TO)$/i.test(previous))
  }
  const pathAt = (index: number): TablePath =>
    tokens[index + 1] === '.'
      ? [unquote(tokens[index]), unquote(tokens[index + 2])]
      : [database, unquote(tokens[index])]
  const paths = tokens.flatMap((_, index) => (isName(index) ? [pathAt(index)] : []))
  const renaming =
    kind === 'alter' ? /^.*? RENAME (?!COLUMN |INDEX |KEY )(TO |AS )?/.exec(words)?.[0] : undefined
  const names =
    renaming === undefined
      ? kind === 'rename'
        ? paths
        : []
      : [...paths, pathAt(renaming.split(' ').length - 1)]
  const renames = names.flatMap((path, index) => {
    const oldPath = index % 2 === 1 ? names[index - 1] : undefined
    return oldPath === undefined ? [] : [[oldPath, path] as const]
  })
  const movesRows = kind === 'alter' && MOVES_ROWS.test(words)
  const nameEnd = start + (tokens[start + 1] === '.' ? 3 : 1)
  const clauses = kind === 'alter' && words.startsWith('ALTER ') ? tokens.slice(nameEnd) : []
  return {
    kind,
    paths,
    clauses: kind === 'alter' && sql.length > MAX_CHARACTERS ? null : clauses,
    movesRows,
    mayExist: words.startsWith('CREATE TABLE IF NOT EXISTS '),
    otherPaths: tokens.flatMap((token, index) =>
      movesRows && index >= nameEnd && /^TABLE$/i.test(token) ? [pathAt(index + 1)] : [],
    ),
    renames,
    drops: /^(DROP|CREATE OR REPLACE) (TABLES?|DATABASE|SCHEMA) /.test(words),
  }
}

/** Returns the tokens in upper case, each followed by a space. A quoted name or text is a question mark. */
export function toWords(tokens: readonly string[]): string {
  return tokens.map((token) => (/^[`"']/.test(token) ? '? ' : `${token.toUpperCase()} `)).join('')
}

/** Returns a name without its quotes. */
export function unquote(token = ''): string {
  const [mark] = token
  return mark === '`' || mark === '"' ? token.slice(1, -1).replaceAll(mark + mark, mark) : token
}
