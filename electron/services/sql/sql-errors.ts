/** Messages for invalid statements. */
import { z } from 'zod'
import { describeError } from '#broker/base/logger'
import { AppError } from '#contract/errors'
import { sqlTokens } from '#contract/sql-text'
import { toAppError } from '../cluster-access.ts'
import { type EditedText, offsetOfByte } from './edited-text.ts'

const MAX_MESSAGE_LENGTH = 600

/** `offset` is a character offset in the original statement. */
export function errorAt(offset: number, message: string): AppError {
  return new AppError('invalid-input', message, { detail: { offset } })
}

/** DuckDB's parser does not report what it expected. In common cases, the previous token implies it. */
const EXPECTATIONS: readonly (readonly [RegExp, string])[] = [
  [/^$/, 'SELECT, FROM, WITH, DESCRIBE or SUMMARIZE'],
  [/^(from|join)$/i, 'a topic, a file or a subquery'],
  [/^(group|order|partition)$/i, 'BY'],
  [/^(where|having|on|and|or|not|when|qualify)$/i, 'a condition'],
  [/^(as|\.)$/i, 'a name. A name that is a keyword needs double quotes'],
  [/^(limit|offset)$/i, 'a number'],
  [
    /^(select|by|then|else|like|between|[-+/=<>,(])$/i,
    'a column or a value. A name that is a keyword needs double quotes',
  ],
]

const CLAUSES = ['SELECT', 'FROM', 'WHERE', 'GROUP', 'HAVING', 'ORDER', 'LIMIT', 'JOIN']

export function syntaxError(statement: EditedText, offset: number, message: string): AppError {
  const originalOffset = statement.originalOffset(offset)
  if (!message.startsWith('syntax error'))
    return errorAt(originalOffset, `Syntax error: ${message.slice(0, MAX_MESSAGE_LENGTH)}.`)
  const tokens = sqlTokens(statement.text)
  const before = tokens.filter(({ end }) => end <= offset).map(({ text }) => text)
  const unexpectedToken = tokens[before.length]?.text
  const start = `Syntax error at ${unexpectedToken === undefined ? 'the end of the statement' : `“${unexpectedToken}”`}.`
  if (unexpectedToken === '-')
    return errorAt(
      originalOffset,
      `${start} A name with a dash needs double quotes, for example "dead-letters".`,
    )
  // The parser reads a misspelled keyword as an alias, and fails at the next token.
  for (const token of tokens.slice(Math.max(0, before.length - 1), before.length + 1)) {
    const keyword = CLAUSES.find((clause) => isMisspelled(token.text.toUpperCase(), clause))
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
  const count = (sign: string) => before.filter((text) => text === sign).length
  const other = `a comma, an operator or ${count('(') > count(')') ? 'a closing parenthesis' : 'the next clause'} after “${before.at(-1)}”`
  return errorAt(
    originalOffset,
    `${start} Expected ${EXPECTATIONS.find(([pattern]) => pattern.test(before.at(-1) ?? ''))?.[1] ?? other}.`,
  )
}

/** True if one letter is missing, or two letters are swapped. */
function isMisspelled(word: string, keyword: string): boolean {
  return (
    word !== keyword &&
    Array.from(keyword).some((letter, at) => {
      const start = keyword.slice(0, at) + keyword.charAt(at + 1)
      return [start, start + letter].some((changed) => word === changed + keyword.slice(at + 2))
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

/** Converts a DuckDB error in the `errors_as_json` format. */
export function statementError(
  error: unknown,
  statement: EditedText,
  { filesFolder, columnNames }: { readonly filesFolder: string; readonly columnNames: readonly string[] },
): unknown {
  const json = /\{"exception_type".*\}$/s.exec(describeError(error))?.[0]
  if (json === undefined) return error
  const { exception_type: type, position, name, candidates, ...parsed } = DuckDbError.parse(JSON.parse(json))
  let message = parsed.exception_message
    .replace(/Candidate bindings:[: ]*("[^"]*").*/s, 'Did you mean $1?')
    .replace(/"\n+/g, '". ')
    .replace(/\s+/g, ' ')
    .slice(0, MAX_MESSAGE_LENGTH)
  // DuckDB suggests no columns for a view with an alias.
  message = message.replace(
    /^Values list "(.*)" does not have a column named "(.*)"$/,
    (_, table: string, column: string) =>
      `The column ${table}.${column} does not exist.${suggestName(column, columnNames)}`,
  )
  if (type === 'Out of Memory') message = OVER_LIMIT
  if (type === 'Permission' || /requires the extension/.test(message))
    message = `Queries can only read files in ${filesFolder}. Copy the file to this folder.`
  if (parsed.error_subtype === 'COLUMN_NOT_FOUND' && name !== undefined && candidates)
    message = `The column ${name} does not exist.${suggestName(name, [...candidates.split(','), ...columnNames]) || ' A topic has only the columns that its records have.'}`
  if (position === undefined) return new AppError('invalid-input', message, { cause: error })
  return errorAt(statement.originalOffset(offsetOfByte(statement.text, Number(position))), message)
}

export const OVER_LIMIT =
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
      reason.includes('Out of Memory')
        ? OVER_LIMIT
        : `${activity} failed: ${reason.slice(0, MAX_MESSAGE_LENGTH)}`,
      { cause },
    )
  }
}

/** Returns ` Did you mean …?`, or an empty string if no name is similar. */
export function suggestName(name: string, names: readonly string[]): string {
  let best = { name: '', distance: Math.max(3, name.length / 2) }
  for (const other of names) {
    if (Math.abs(other.length - name.length) >= best.distance) continue
    const distance = editDistance(name.toLowerCase(), other.toLowerCase())
    if (distance < best.distance) best = { name: other, distance }
  }
  return best.name === '' ? '' : ` Did you mean ${best.name}?`
}

function editDistance(left: string, right: string): number {
  let row = Array.from({ length: right.length + 1 }, (_, index) => index)
  for (let line = 0; line < left.length; line++) {
    const next = [line + 1]
    for (let at = 0; at < right.length; at++)
      next.push(
        Math.min(
          (next[at] ?? 0) + 1,
          (row[at + 1] ?? 0) + 1,
          (row[at] ?? 0) + Number(left[line] !== right[at]),
        ),
      )
    row = next
  }
  return row.at(-1) ?? 0
}
