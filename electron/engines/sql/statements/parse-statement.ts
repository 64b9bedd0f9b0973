/** Parses a statement with DuckDB, and finds the tables and files that it reads. */

import { ENCODINGS, type Encoding } from '#broker/data'
import { AppError } from '#contract/errors'
import type { SqlStatement } from '#contract/kafka/sql'
import {
  findSqlParameters,
  quoteStringLiteral,
  type SqlSpan,
  splitSqlStatements,
  tokenizeSql,
} from '#logic/sql/sql-text'
import type { DuckDbSession } from '../duckdb-session.ts'
import { addReaderOptions, findOptionsStart } from '../files/reader-options.ts'
import { errorAt, syntaxError } from '../sql-errors.ts'
import type { ReadPaths } from '../topics/topic-content.ts'
import { isCastWithoutZone } from './apply-zones.ts'
import { byteToCharOffset, type EditedText, editText } from './edited-text.ts'
import { parenthesizeJsonArrows } from './json-arrows.ts'
import {
  allNodes,
  argumentsOf,
  type Condition,
  findPushdownConditions,
  findPushdownLimit,
  listReadPaths,
  readSerializedSql,
  type SerializedSql,
  type SyntaxNode,
  tableNodes,
  usedValueFields,
} from './syntax-tree.ts'

/** The text columns of the `kafka.*` tables whose conditions with `=` or IN limit what is read. DuckDB applies all conditions again. */
export const NAME_COLUMNS = ['topic', 'group_id', 'resource_type', 'resource', 'name', 'subject'] as const

/** A table reference. `start` and `end` are positions in the text that `bindParameters` returns. */
export interface TableReference {
  /** The parts of the qualified table name, for example `['kafka', 'topics']`. */
  readonly names: readonly string[]
  readonly start: number
  readonly end: number
  readonly hasAlias: boolean
  /** True if the table name is written in single quotes. */
  readonly isSingleQuoted: boolean
  readonly requirements: ScanRequirements
}

/**
 * Describes which records and fields of a topic a statement needs, so that filters can be pushed down to the scan.
 * Timestamps are in ms.
 */
export interface ScanRequirements {
  readonly conditions: readonly Condition<string>[]
  /** For a `kafka.*` table: its conditions with `=` or IN on one of `NAME_COLUMNS`. */
  readonly nameConditions?: readonly Condition<string>[]
  readonly limit?: number | undefined
  /** The lower-case names of the value fields that the statement might use. Null for all fields. */
  readonly fields: readonly string[] | null
  /** The paths that the statement names. Absent without a statement. */
  readonly paths?: ReadPaths | undefined
  /** The position of the last condition in the original statement. Without conditions, the position of the LIMIT. */
  readonly textOffset?: number | undefined
}

/** A path in a call such as `read_csv('a.csv')`. */
export interface FileArgument extends SqlSpan {
  /** The position at which the call can get more options, or null if it is no reader of tables. */
  readonly optionsStart: number | null
  /** The whole call if it is `read_csv` without options other than `encoding`, otherwise null. */
  readonly plainCsvCall: Omit<SqlSpan, 'text'> | null
  /** The option of that call, if it names an encoding that DuckDB lacks. */
  readonly encoding: Encoding | undefined
}

export interface ParsedStatement {
  readonly tables: readonly TableReference[]
  readonly files: readonly FileArgument[]
  /** The text that DuckDB needs in addition, to give the right result. */
  readonly insertions: readonly SqlSpan[]
}

const ONLY_QUERIES_MESSAGE =
  'Only SELECT, DESCRIBE and SUMMARIZE can run. To save a result, export it or produce it to a topic.'

interface ParseContext {
  readonly session: DuckDbSession
  readonly signal: AbortSignal
}

/**
 * Replaces parameters with literals, and short forms such as SHOW TABLES with a query. A numeric parameter value becomes
 * a number literal, unless it is enclosed in single quotes.
 */
export function bindParameters({ text, parameters }: Pick<SqlStatement, 'text' | 'parameters'>): EditedText {
  const [statement, secondStatement] = splitSqlStatements(text)
  if (statement === undefined)
    throw new AppError('invalid-input', 'The query is empty. Write a SELECT statement.')
  if (secondStatement !== undefined) throw errorAt(secondStatement.start, 'Run one statement at a time.')
  if (text.includes('\0')) throw errorAt(text.indexOf('\0'), 'The query contains a NUL character.')
  const edits = findSqlParameters(statement.text).map((parameterSpan) => {
    const value = Object.hasOwn(parameters, parameterSpan.text) ? parameters[parameterSpan.text] : undefined
    if (value === undefined)
      throw errorAt(
        statement.start + parameterSpan.start,
        `The parameter :${parameterSpan.text} needs a value.`,
      )
    return {
      ...parameterSpan,
      text: /^-?(0|[1-9]\d*)(\.\d+)?$/.test(value)
        ? `(${value})`
        : quoteStringLiteral(value.replace(/^'(.*)'$/s, '$1')),
    }
  })
  if (/^show\s+(all\s+)?(tables|topics)$/i.test(statement.text))
    edits.push({ start: 0, end: statement.text.length, text: 'FROM kafka.topics ORDER BY topic' })
  else edits.push(...expandShortForms(statement.text))
  return editText({ text: statement.text, originalOffset: (offset) => statement.start + offset }, edits)
}

/** The tokens after which a query can begin. */
const BEFORE_QUERY = /^(|\(|\)|union|except|intersect|all|distinct|name|describe|desc|summarize|show)$/i

/**
 * Returns the edits that put FROM before the table in `TABLE t`, `DESCRIBE t`, `SHOW t` and `SUMMARIZE t`. Without
 * FROM, DuckDB's parser does not report the position of the table.
 */
function expandShortForms(text: string): SqlSpan[] {
  const tokens = tokenizeSql(text)
  const textAt = (index: number) => tokens[index]?.text ?? ''
  return tokens.flatMap((token, index) => {
    const keyword = token.text.toUpperCase()
    if (!/^[\p{L}_"']/u.test(textAt(index + 1))) return []
    if (keyword === 'TABLE') return BEFORE_QUERY.test(textAt(index - 1)) ? { ...token, text: 'FROM' } : []
    if (!/^(DESCRIBE|DESC|SHOW|SUMMARIZE)$/.test(keyword) || !/^\(?$/.test(textAt(index - 1))) return []
    if (keyword === 'SHOW' && /^(databases|schemas|tables|variables)$/i.test(textAt(index + 1))) return []
    let afterName = index + 2
    while (textAt(afterName) === '.') afterName += 2
    if (!/^\)?$/.test(textAt(afterName))) return []
    return { ...token, text: `${keyword === 'SUMMARIZE' ? keyword : 'DESCRIBE'} FROM` }
  })
}

/** @throws AppError with code `invalid-input` for a syntax error, and for any statement other than SELECT. */
export async function parseStatement(statement: EditedText, context: ParseContext): Promise<ParsedStatement> {
  const { text } = statement
  // Without the semicolon, DuckDB reports an incomplete statement at its last token.
  const serializedStatement = await parseToSyntaxTree(`${text}\n;`, context)
  if (serializedStatement.error_type === 'parser') {
    const offset = byteToCharOffset(text, Number(serializedStatement.position ?? 0))
    throw syntaxError(statement, offset, serializedStatement.error_message ?? '')
  }
  const root =
    serializedStatement.statements?.length === 1 ? serializedStatement.statements[0]?.node : undefined
  if (root === undefined)
    throw errorAt(
      statement.originalOffset(0),
      /\bpivot\b/i.test(text)
        ? "PIVOT needs an explicit list of values, for example ON city IN ('Gent', 'Wien')."
        : ONLY_QUERIES_MESSAGE,
    )
  rejectUnsupportedSources(root, statement)
  const tokens = tokenizeSql(text)
  const spanOf = (node: SyntaxNode, tokenCount: number) => {
    const offset = byteToCharOffset(text, node.query_location ?? 0)
    const following = tokens.filter(({ end }) => end > offset)
    // A table's position includes an alias before it, as in `FROM o: orders`.
    const ownTokens = following[1]?.text === ':' ? following.slice(2) : following
    return { start: ownTokens[0]?.start ?? offset, end: ownTokens[tokenCount - 1]?.end ?? offset }
  }
  const tables: TableReference[] = []
  for (const node of tableNodes(root)) {
    const names = node.qualified_name?.path ?? []
    const span = spanOf(node, 2 * names.length - 1)
    // Skip duplicates: the parser copies some expressions, such as the operand of CASE.
    if (tables.some(({ start }) => start === span.start)) continue
    const requirements = await analyzeScanRequirements(node, { root, statement }, context)
    const hasAlias = Boolean(node.alias)
    tables.push({ names, ...span, hasAlias, isSingleQuoted: text[span.start] === "'", requirements })
  }
  const files = allNodes(root).flatMap((source): FileArgument[] => {
    const call = source.function
    const [firstArgument] = argumentsOf(call)
    const functionName = call?.function_name ?? ''
    if (firstArgument === undefined || !/^(read_|parquet_|sniff_csv|glob)/.test(functionName)) return []
    const optionsStart = findOptionsStart(source, text)
    const isCsv = functionName.startsWith('read_csv')
    const paths = firstArgument.function_name === 'list_value' ? argumentsOf(firstArgument) : [firstArgument]
    return paths.flatMap((node) => {
      if (node.literal?.kind !== 'STRING') return []
      const span = spanOf(node, 1)
      const index = tokens.findIndex(({ end }) => end === span.end)
      const [nameToken, , , ...rest] = tokens.slice(index - 2)
      const option = /^,encoding:?='(?!utf-8)([\w-]+)'\)/.exec(
        rest
          .slice(0, 6)
          .map((token) => token.text.toLowerCase())
          .join(''),
      )
      const encoding = ENCODINGS.find((name) => name === option?.[1])
      const closingToken = encoding === undefined ? rest[0] : rest.find((token) => token.text === ')')
      const isPlain = isCsv && nameToken?.text.toLowerCase() === functionName && closingToken?.text === ')'
      return {
        ...span,
        text: node.literal.text ?? '',
        optionsStart,
        plainCsvCall: isPlain ? { start: nameToken.start, end: closingToken.end } : null,
        encoding,
      }
    })
  })
  const insertions = [addReaderOptions, parenthesizeJsonArrows].flatMap((listEdits) => listEdits(root, text))
  // The parser copies the calls in the operand of CASE too.
  return { tables, files: [...new Map(files.map((file) => [file.start, file])).values()], insertions }
}

async function analyzeScanRequirements(
  table: SyntaxNode,
  { root, statement }: { readonly root: SyntaxNode; readonly statement: EditedText },
  context: ParseContext,
): Promise<ScanRequirements> {
  const conditions: Condition<string>[] = []
  for (const condition of findPushdownConditions(root, table))
    conditions.push(...(await evaluateOperands(condition, context)))
  const nameConditions: Condition<string>[] = []
  if (/(^|\.)kafka\.\w+$/i.test(table.qualified_name?.path?.join('.') ?? ''))
    for (const condition of findPushdownConditions(root, table, NAME_COLUMNS))
      if (condition.operator === 'in') nameConditions.push(...(await evaluateOperands(condition, context)))
  const limit = findPushdownLimit(root, table)
  const fields = usedValueFields(root)
  const location = conditions.at(-1)?.location ?? limit?.node.query_location
  return {
    conditions,
    nameConditions,
    limit: limit && (await areAllScalarFunctions(limit.functionNames, context)) ? limit.count : undefined,
    fields,
    paths: listReadPaths(root),
    textOffset: location && statement.originalOffset(byteToCharOffset(statement.text, location)),
  }
}

/** Caches the names of scalar functions, because `duckdb_functions()` is slow. */
const scalarFunctionNamesBySession = new WeakMap<DuckDbSession, readonly string[]>()

async function areAllScalarFunctions(
  names: readonly string[],
  { session, signal }: ParseContext,
): Promise<boolean> {
  if (names.length === 0) return true
  // A macro can hide an aggregate. The macro `if` does not.
  const query =
    "SELECT function_name FROM duckdb_functions() GROUP BY 1 HAVING bool_and(function_type = 'scalar') OR function_name = 'if'"
  const scalarNames =
    scalarFunctionNamesBySession.get(session) ?? (await session.queryAsStrings(query, signal)).flat()
  scalarFunctionNamesBySession.set(session, scalarNames)
  return names.every((name) => scalarNames.includes(name))
}

/**
 * The allowed table functions. Other table functions can reconfigure DuckDB or run further SQL. For example,
 * `enable_logging` can crash the process.
 */
const ALLOWED_TABLE_FUNCTIONS =
  /^(range|generate_series|unnest|repeat|glob|json_(each|tree)|sniff_csv|read_(csv|json|ndjson|parquet|text|blob)\w*|parquet_(scan|schema|metadata)|duckdb_(functions|keywords|types)|pg_timezone_names)$/i

/** Matches the nodes of statements that write, such as COPY and DELETE, which DuckDB allows in a WITH clause. */
const WRITING_NODE = /^(?!(SELECT|SET_OPERATION|RECURSIVE_CTE|CTE)_NODE$)\w+_NODE$/

/** In a longer chained call, such as `a.b.c.upper()`, DuckDB ignores the names in the middle, and reads `a.c`. */
const MAX_CALL_NAME_PARTS = 3

function rejectUnsupportedSources(root: SyntaxNode, statement: EditedText): void {
  for (const node of allNodes(root)) {
    const errorAtNode = (message: string) =>
      errorAt(statement.originalOffset(byteToCharOffset(statement.text, node.query_location ?? 0)), message)
    if (typeof node.type === 'string' && WRITING_NODE.test(node.type)) throw errorAtNode(ONLY_QUERIES_MESSAGE)
    const name = node.function?.function_name ?? ''
    if (node.type === 'TABLE_FUNCTION' && !ALLOWED_TABLE_FUNCTIONS.test(name))
      throw errorAtNode(`The table function ${name} is not available. Use a topic, a file, range or unnest.`)
    if (node.type === 'SHOW_REF' && !node.query) throw errorAtNode('To list the topics, run SHOW TABLES.')
    const path = node.qualified_name?.path ?? []
    if (node.function_name !== undefined && path.length > MAX_CALL_NAME_PARTS)
      throw errorAtNode(
        `Before a chained call, a name with several dots needs parentheses: (${path.slice(0, -1).join('.')}).${node.function_name}(…).`,
      )
  }
}

export async function parseToSyntaxTree(
  text: string,
  { session, signal }: ParseContext,
): Promise<SerializedSql> {
  const rows = await session.queryAsStrings(`SELECT json_serialize_sql(${quoteStringLiteral(text)})`, signal)
  return readSerializedSql(rows[0]?.[0] ?? '{}')
}

/**
 * For each column, the SQL expression that casts a condition operand `v` to the column type. The expression yields NULL
 * for a value that `planScan` cannot compare in the same way as DuckDB.
 */
const OPERAND_CAST_BY_COLUMN: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    ['_key', ...NAME_COLUMNS].map((name) => [name, "CASE WHEN typeof(v) = 'VARCHAR' THEN v END"]),
  ),
  _partition: 'CASE WHEN v::DOUBLE = v::BIGINT THEN v::BIGINT END',
  _offset: 'CASE WHEN v::DOUBLE = v::BIGINT THEN v::BIGINT END',
  _timestamp: 'epoch_ms(v::TIMESTAMPTZ)',
}

/** Evaluates operands such as `now() - INTERVAL 1 HOUR`. Returns an empty list if the evaluation fails. */
async function evaluateOperands(
  condition: Condition<SyntaxNode>,
  context: ParseContext,
): Promise<Condition<string>[]> {
  const { session, signal } = context
  // `applyZones` gives such a cast another value than DuckDB would here.
  const nodes = allNodes(condition.values)
  const hasZone = ({ literal }: SyntaxNode) =>
    /(?:[+-]\d\d:\d\d|:\d\d(?:\.\d+)? ?[-+a-y])/i.test(literal?.text ?? '')
  if (nodes.some(isCastWithoutZone) && nodes.some(hasZone)) return []
  const template = (await parseToSyntaxTree('SELECT 1', context)).statements?.[0]?.node
  const values: string[] = []
  try {
    for (const operand of condition.values) {
      const tree = JSON.stringify({
        error: false,
        statements: [{ node: { ...template, select_list: [operand] } }],
      })
      const [select] = await session.queryAsStrings(
        `SELECT json_deserialize_sql(${quoteStringLiteral(tree)})`,
        signal,
      )
      const [row] = await session.queryAsStrings(
        `SELECT ${OPERAND_CAST_BY_COLUMN[condition.column] ?? 'NULL'} AS r FROM (${select?.[0]}) t(v) WHERE r IS NOT NULL`,
        signal,
      )
      if (row === undefined) return []
      values.push(...row)
    }
  } catch {
    return [] // DuckDB reports the invalid operand and its position when the statement runs.
  }
  return [{ ...condition, values }]
}
