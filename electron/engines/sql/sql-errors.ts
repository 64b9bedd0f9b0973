/** Builds the error messages for invalid SQL statements. */

import { z } from 'zod'
import { describeError } from '#broker/base'
import { asSentence, findNearestName } from '#broker/data'
import { type Caveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { quoteIdentifier, tokenizeSql } from '#logic/sql/sql-text'
import { toAppError } from '../cluster/index.ts'
import { byteToCharOffset, type EditedText } from './statements/edited-text.ts'
import type { SyntaxNode } from './statements/syntax-tree.ts'

const MAX_MESSAGE_LENGTH = 600
const MAX_TOPIC_NAME_LENGTH = 249

/** `offset` is a character offset in the original statement. */
export function errorAt(offset: number, message: string): AppError {
  return new AppError('invalid-input', message, { detail: { offset } })
}

/**
 * Maps the token before a syntax error to a description of what must follow. DuckDB's parser does not report which
 * token it expected.
 */
const EXPECTED_AFTER_TOKEN: readonly (readonly [RegExp, string])[] = [
  [/^$/, 'SELECT, FROM, WITH, DESCRIBE or SUMMARIZE'],
  [/^(from|join)$/i, 'a topic, a file or a subquery'],
  [/^(group|order|partition)$/i, 'BY'],
  [/^(where|having|on|and|or|not|when|qualify)$/i, 'a condition'],
  [/^(as|\.)$/i, 'a name. Put double quotes around a name that is a keyword'],
  [/^(limit|offset)$/i, 'a number'],
  [
    /^(select|by|then|else|like|between|[-+/=<>,(])$/i,
    'a column or a value. Put double quotes around a name that is a keyword',
  ],
]

const CLAUSE_KEYWORDS = ['SELECT', 'FROM', 'WHERE', 'GROUP', 'HAVING', 'ORDER', 'LIMIT', 'JOIN']

export function syntaxError(statement: EditedText, offset: number, message: string): AppError {
  const originalOffset = statement.originalOffset(offset)
  // Words of DuckDB.
  if (!message.startsWith('syntax error'))
    return errorAt(originalOffset, `Syntax error: ${message.slice(0, MAX_MESSAGE_LENGTH)}.`)
  const tokens = tokenizeSql(statement.text)
  const precedingTokens = tokens.filter(({ end }) => end <= offset).map(({ text }) => text)
  const unexpectedToken = tokens[precedingTokens.length]?.text
  const messagePrefix = `Syntax error at ${unexpectedToken === undefined ? 'the end of the statement' : `“${unexpectedToken}”`}.`
  // The parser stops at the dash, or at a keyword before it, as in `order-events`.
  const dashOffset = unexpectedToken === '-' ? offset : offset + (unexpectedToken?.length ?? 0)
  if (unexpectedToken === '-' || /^\w-\w/.test(statement.text.slice(dashOffset - 1, dashOffset + 2)))
    return errorAt(
      originalOffset,
      `${messagePrefix} A name with a dash needs double quotes, for example "${findDashedName(statement.text, dashOffset)}".`,
    )
  // DuckDB's parser reads a misspelled keyword as an alias, and fails at the next token.
  for (const token of tokens.slice(Math.max(0, precedingTokens.length - 1), precedingTokens.length + 1)) {
    const keyword = CLAUSE_KEYWORDS.find((clause) => isMisspelled(token.text.toUpperCase(), clause))
    if (
      keyword !== undefined &&
      tokens.at(-1) !== token &&
      !/^(from|join|as|\.)$/i.test(tokens[tokens.indexOf(token) - 1]?.text ?? '')
    )
      return errorAt(
        statement.originalOffset(token.start),
        `Syntax error at “${token.text}”. Did you mean ${keyword}?`,
      )
  }
  const countPrecedingTokens = (token: string) => precedingTokens.filter((text) => text === token).length
  const defaultExpectation = `a comma, an operator or ${countPrecedingTokens('(') > countPrecedingTokens(')') ? 'a closing parenthesis' : 'the next clause'} after “${precedingTokens.at(-1)}”`
  return errorAt(
    originalOffset,
    `${messagePrefix} Expected ${EXPECTED_AFTER_TOKEN.find(([pattern]) => pattern.test(precedingTokens.at(-1) ?? ''))?.[1] ?? defaultExpectation}.`,
  )
}

/** Returns the whole topic name, with its dots and dashes, around the dash at `offset`. */
function findDashedName(text: string, offset: number): string {
  // Pattern cost: the slice has at most MAX_TOPIC_NAME_LENGTH characters.
  const start = /\w[\w.]*$/.exec(text.slice(Math.max(0, offset - MAX_TOPIC_NAME_LENGTH), offset))?.[0]
  const end = /^-[\w.-]*\w/.exec(text.slice(offset, offset + MAX_TOPIC_NAME_LENGTH))?.[0]
  return start === undefined || end === undefined ? 'dead-letters' : start + end
}

/** True if `word` is `keyword` with one missing letter or two swapped letters. */
function isMisspelled(word: string, keyword: string): boolean {
  return (
    word !== keyword &&
    Array.from(keyword).some((letter, index) => {
      const prefix = keyword.slice(0, index) + keyword.charAt(index + 1)
      return [prefix, prefix + letter].some(
        (misspelledPrefix) => word === misspelledPrefix + keyword.slice(index + 2),
      )
    })
  )
}

const DuckDbError = z.object({
  exception_type: z.string(),
  exception_message: z.string(),
  position: z.string().optional(),
  error_subtype: z.string().optional(),
  name: z.string().optional(),
  candidates: z.string().optional(),
})

/** DuckDB's words for a sum, arithmetic or a comparison with a number, if one side is text. */
const TEXT_AS_NUMBER =
  /^No function matches [^']*'(?:sum|avg|round|[-+*/])\([^)]*VARCHAR|^Cannot compare values of type (?:VARCHAR and type (?:INTEGER|BIGINT|DECIMAL|DOUBLE)|(?:INTEGER|BIGINT|DECIMAL|DOUBLE)\S* and type VARCHAR)/

/** DuckDB's words for a cast, a comparison or a function that gets a list where it needs one value. */
const LIST_AS_VALUE =
  // Words of DuckDB.
  /^(?:Unimplemented type for cast \(\S*\[\] ->|No function matches [^']*'[^']*\[\][^']*'|Cannot compare values of type [^[]*\[\])|cast to the destination type \w+\[\]/

/** Converts a DuckDB error that has the `errors_as_json` format to an `AppError`. Returns other errors unchanged. */
export function statementError(
  error: unknown,
  statement: EditedText,
  {
    filesFolder,
    columnNames,
    listNames,
    caveats,
    findOperands,
  }: {
    readonly filesFolder: string
    readonly columnNames: readonly string[]
    /** The lower-case names of the fields that are only sometimes lists. */
    readonly listNames: readonly string[]
    readonly caveats: readonly Caveat[]
    /** Takes a position in the user's text. */
    readonly findOperands: (offset: number) => readonly SyntaxNode[]
  },
): unknown {
  const json = /\{"exception_type".*/s.exec(describeError(error))?.[0]
  if (!json?.endsWith('}')) return error
  const { exception_type: type, position, name, candidates, ...parsed } = DuckDbError.parse(JSON.parse(json))
  let message = parsed.exception_message
    .replace(/Candidate bindings:[: ]*("[^"]*").*/s, 'Did you mean $1?')
    .replace(/"\n+/g, '". ')
    .replace(/\s+/g, ' ')
    // Words of DuckDB. A statement cannot change a setting.
    .replace(/(?:, or|\. Use) SET (?:error_on_division_by_zero|lambda_syntax)=.*/, '.')
    .slice(0, MAX_MESSAGE_LENGTH)
  // DuckDB does not suggest similar column names if the view has an alias, so add a suggestion here.
  const [, table, column = ''] =
    /^Values list "(.{0,1000})" does not have a column named "(.*)"$/.exec(message) ?? []
  const isInOtherTable = table !== undefined && columnNames.includes(column)
  if (table !== undefined)
    message = `The column ${table}.${column} does not exist.${isInOtherTable ? ' It exists only in another table.' : suggestColumn(column, columnNames)}`
  if (type === 'Out of Memory') message = OVER_LIMIT_MESSAGE
  if (type === 'Permission' || /requires the extension/.test(message))
    message = `Queries can only read files in ${filesFolder}. Copy the file to this folder.`
  if (parsed.error_subtype === 'COLUMN_NOT_FOUND' && name !== undefined && candidates)
    message = `The column ${name} does not exist.${suggestColumn(name, [...candidates.split(','), ...columnNames]) || ' The columns of a topic are the fields that occur in its records.'}`
  const offset =
    position === undefined
      ? null
      : statement.originalOffset(byteToCharOffset(statement.text, Number(position)))
  const isTextAsNumber = TEXT_AS_NUMBER.test(message) && !LIST_AS_VALUE.test(message)
  const textPath =
    isTextAsNumber && offset !== null ? findTextOperand(message, findOperands(offset)) : undefined
  // A failed query shows no caveats, but this one explains why a column is text.
  const needsStruct = message.includes('not a struct')
  const isAboutOperand = (path: readonly string[] | undefined) =>
    path !== undefined &&
    (textPath === undefined || textPath.at(-1)?.toLowerCase() === path.at(-1)?.toLowerCase())
  const textCaveat =
    !LIST_AS_VALUE.test(message) &&
    (needsStruct || /VARCHAR|Could not convert string/.test(message)) &&
    caveats.find(({ data }) => (needsStruct ? data?.hasObjects : isAboutOperand(data?.textColumn)))
  // Masking turns a number or a struct into text, which no cast can undo.
  const maskCaveat =
    (isTextAsNumber || needsStruct || /VARCHAR|Could not convert string/.test(message)) &&
    caveats.find(({ code }) => code === 'masked')
  if (textCaveat || isTextAsNumber || maskCaveat)
    message = asSentence(message.replace(/ You might need to add.*| - an explicit cast is required/, ''))
  if (maskCaveat) message += ` ${maskCaveat.message}`
  else if (textCaveat) message += ` ${textCaveat.message}${needsStruct ? ' Read its fields with ->>.' : ''}`
  if (isTextAsNumber && !maskCaveat && (!textCaveat || textCaveat.code === 'converted'))
    message += ` The value is text. If it holds numbers, cast it, as in TRY_CAST(${textPath?.map(quoteIfNeeded).join('.') ?? '…'} AS DECIMAL(18, 2)).`
  if (LIST_AS_VALUE.test(message)) {
    const listPath = statement.text
      .match(/(?:"[^"]{0,1000}"|[\w.])+/g)
      ?.find((path) => path.split(/[".]/).some((each) => listNames.includes(each.toLowerCase())))
    const advice =
      listPath === undefined
        ? 'The value is a list. Expand it with unnest in a subquery, or use a function such as list_contains or list_sum.'
        : describeSometimesList(listPath)
    message = `${asSentence(message.replace(/ You might need to add.*| - an explicit cast is required/, ''))} ${advice}`
  }
  const detail = {
    ...(offset !== null && { offset }),
    ...(isInOtherTable && { table, missingColumn: column }),
  }
  return new AppError('invalid-input', message, { detail, cause: error })
}

/** Names the two ways to use a field that is only sometimes a list. */
export function describeSometimesList(sql: string): string {
  // `declareShortNames` has put quotes around a path.
  const column = sql.replace(/^(?:"\w+"\.)?"([\w.]+)"$/, '$1')
  return `${column} is a list, because some records have several values there. Use list_contains, or select unnest(${column}) in a subquery for one row per value. To read it as one text, write ${column}::VARCHAR.`
}

/** Returns the names of the operand that is text, if it is a column. The message has the types of the operands in their order. */
function findTextOperand(message: string, operands: readonly SyntaxNode[]): readonly string[] | undefined {
  // Words of DuckDB.
  const isFirst = /^Cannot compare values of type VARCHAR|^[^(]*\(VARCHAR/.test(message)
  return operands[isFirst ? 0 : 1]?.column_names
}

export const OVER_LIMIT_MESSAGE =
  'The query needs more memory or disk space than its limit allows. Add a condition, use the newest records, or check that each join has a condition.'

/** Runs a task, and converts the errors of Kafka, DuckDB and the disk to messages for the user. */
export async function withSqlErrors<T>(activity: string, task: () => Promise<T>): Promise<T> {
  try {
    return await task()
  } catch (cause) {
    const error = toAppError(cause, activity)
    if (error instanceof AppError) throw error
    const [reason = ''] = describeError(cause).split('\n')
    throw new AppError(
      'invalid-input',
      // Words of DuckDB.
      reason.includes('Out of Memory')
        ? OVER_LIMIT_MESSAGE
        : `${activity} failed: ${reason.slice(0, MAX_MESSAGE_LENGTH)}`,
      { cause },
    )
  }
}

/** Returns ` Did you mean …?`, or an empty string if no name is similar. */
export function suggestName(name: string, names: readonly string[]): string {
  const nearestName = findNearestName(name, names)
  return nearestName === null ? '' : ` Did you mean ${nearestName}?`
}

function suggestColumn(name: string, names: readonly string[]): string {
  const column = findNearestName(name, names)
  return column === null ? '' : ` Did you mean ${quoteIfNeeded(column)}?`
}

/** A column such as `@l` works only in double quotes. */
function quoteIfNeeded(name: string): string {
  return /\W/.test(name) ? quoteIdentifier(name) : name
}
