/** Reads the statements of a script one by one, because DEFINE changes how the later ones are read. */

import { fieldsOf } from '../../../base/index.ts'
import { isCatalogStatement, type KsqlEngine, type Properties } from '../engine/index.ts'
import type { Span, Statement } from '../language/ast.ts'
import { type ParsedStatement, parseStatement } from '../language/parse-statement.ts'
import { splitStatements } from '../language/tokens.ts'
import { type Variables, withVariable } from '../language/variables.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { withSetting } from './query-settings.ts'

/** What SET and DEFINE have set. */
export interface Session {
  readonly properties: Properties
  readonly variables: Variables
}

/** A statement, with the session in which it runs. Its span includes the semicolon. */
export interface ScriptStep extends ParsedStatement, Session {
  readonly span: Span
}

/** Returns the session of a request. @throws KsqlError */
export function createSession(properties: unknown, variables: unknown): Session {
  return {
    properties: Object.entries(fieldsOf(properties)).reduce<Properties>(
      (all, [name, value]) => withSetting(all, name, value),
      {},
    ),
    variables: Object.fromEntries(
      Object.entries(fieldsOf(variables)).map(([name, value]) => [name, String(value)]),
    ),
  }
}

/** Returns the statements in `range`. Of those before it, only SET and DEFINE are read. @throws KsqlError with a span. */
export function* readScript(
  script: string,
  start: Session,
  range: Span = { start: 0, end: script.length },
): Generator<ScriptStep> {
  let { properties, variables } = start
  for (const span of splitStatements(script)) {
    if (span.start >= range.end) return
    const isBefore = span.end <= range.start
    if (isBefore && !/^(UN)?(SET|DEFINE)\b/i.test(script.slice(span.start, span.end))) continue
    const parsed = parseStatement(script, { span, variables })
    const { statement } = parsed
    try {
      if (statement.kind === 'setProperty')
        properties = withSetting(properties, statement.name, statement.value)
      if (statement.kind === 'defineVariable')
        variables = withVariable(variables, statement.name, statement.value)
    } catch (error) {
      throw placeError(error, span)
    }
    if (!isBefore) yield { ...parsed, span, properties, variables }
  }
}

/** Gives the span of a statement to an error that has none. */
export function placeError(error: unknown, span: Span): unknown {
  return error instanceof KsqlError && error.span === undefined
    ? new KsqlError(error.message, span, { cause: error })
    : error
}

/** True if the statement writes to the cluster. A read-only server keeps declarations in memory. */
export function isChange(statement: Statement, isReadOnly: boolean): boolean {
  if (isReadOnly && ['createSource', 'alterSource', 'createType'].includes(statement.kind)) return false
  return (
    isCatalogStatement(statement) ||
    ['insertValues', 'createConnector', 'dropConnector'].includes(statement.kind)
  )
}

/** Finds the mistakes of a statement in a sandbox, which then has the statement's effect. @throws KsqlError with a span. */
export async function checkStep(
  { statement, text, span, properties }: ScriptStep,
  sandbox: KsqlEngine,
): Promise<void> {
  try {
    if (isCatalogStatement(statement)) await sandbox.execute({ statement, text }, properties)
    else if (statement.kind === 'insertValues') await sandbox.insertValues(statement, properties)
    else if (statement.kind === 'query') sandbox.planSelect(statement, { properties, onRow: () => {} })
    else if (statement.kind === 'describeSource') sandbox.catalog.getSource(statement.name)
    else if (statement.kind === 'assertValues' || statement.kind === 'assertSource')
      throw new KsqlError('This ASSERT works only in a test. Run the script with `loupe ksql test`.')
    else if (statement.kind === 'runScript')
      throw new KsqlError(
        'The server reads no files. Open the script in the editor, or run `loupe ksql --file`.',
      )
    else if (statement.kind === 'alterSystem')
      throw new KsqlError('The server has no settings that ALTER SYSTEM can change. Use SET.')
  } catch (error) {
    throw placeError(error, span)
  }
}
