/** Runs scripts with ASSERT in memory. A comment `--@test: NAME` starts a test, which gets an empty catalog. */
import { positionAt } from '../../../data/index.ts'
import type { FunctionRegistry } from '../functions/function-types.ts'
import type { Span, Statement } from '../language/ast.ts'
import { parseStatement } from '../language/parse-statement.ts'
import { SqlSyntaxError } from '../language/token-reader.ts'
import { splitStatements } from '../language/tokens.ts'
import { type Variables, withVariable } from '../language/variables.ts'
import type { Properties } from '../plan/plan-context.ts'
import { withSetting } from '../server/query-settings.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { parseInteger } from '../types/value-text.ts'
import { AssertionFailure, Assertions } from './assertions.ts'
import { isCatalogStatement, KsqlEngine } from './ksql-engine.ts'
import { MemoryCluster } from './memory-cluster.ts'
import { SOURCE_PROPERTIES, WithClause } from './with-clause.ts'

/** Loupe's own directives, which act at their place between the statements. */
const DIRECTIVES = ['stream.time', 'expected.end'] as const

interface Directive extends Span {
  readonly directive: (typeof DIRECTIVES)[number]
  readonly value: string
}

/** The result of one test. */
export interface TestResult {
  /** Empty for the statements before the first `--@test`. */
  readonly name: string
  /** Why it failed, starting with the line and column. Null if it passed. */
  readonly failure: string | null
  readonly span: Span
}

/** The options of `runTestScript`. */
export interface TestScriptOptions {
  readonly variables?: Variables
  readonly functions?: FunctionRegistry
}

/** Returns the result of each test. A test ends at its first error. */
export async function runTestScript(script: string, options: TestScriptOptions = {}): Promise<TestResult[]> {
  const statements = splitStatements(script)
  const starts = [{ value: '', start: 0 }, ...findDirectives(script, 'test')]
  const [errors, messages] = [
    findDirectives(script, 'expected.error'),
    findDirectives(script, 'expected.message'),
  ]
  const commands = DIRECTIVES.flatMap((directive) =>
    findDirectives(script, directive).map(({ value, start }) => ({ directive, value, start, end: start })),
  )
  const results: TestResult[] = []
  for (const [index, { value: name, start }] of starts.entries()) {
    const span = { start, end: starts[index + 1]?.start ?? script.length }
    const isInside = (part: { start: number }) => part.start >= span.start && part.start < span.end
    const own = [...statements, ...commands].filter(isInside).sort((left, right) => left.start - right.start)
    if (index === 0 && own.length === 0) continue
    const error = await runStatements(script, own, options)
    const expectedMessage = messages.find(isInside)?.value
    const expectedError = errors.find(isInside)?.value
    const problem = judge(error, { expectedError, expectedMessage })
    const { line, column } = positionAt(script, error?.span?.start ?? start)
    const place =
      error instanceof SqlSyntaxError && problem === error.message ? '' : `Line ${line}, column ${column}: `
    results.push({ name, failure: problem === null ? null : place + problem, span: error?.span ?? span })
  }
  return results
}

/** The class in `--@expected.error` is Java's, so it only tells a failed ASSERT from a refused statement. */
function judge(
  error: KsqlError | null,
  {
    expectedError,
    expectedMessage,
  }: { expectedError: string | undefined; expectedMessage: string | undefined },
): string | null {
  if (expectedError === undefined && expectedMessage === undefined) return error?.message ?? null
  if (error === null) return 'The test expects an error, but all statements succeeded.'
  if (expectedMessage !== undefined)
    return error.message.includes(expectedMessage)
      ? null
      : `The error does not contain "${expectedMessage}": ${error.message}`
  return error instanceof AssertionFailure && expectedError?.includes('Assertion') !== true
    ? error.message
    : null
}

function findDirectives(script: string, name: string): { value: string; start: number }[] {
  // Pattern cost: the name is a constant word.
  const pattern = new RegExp(`^[\\uFEFF \\t]*--\\s?@${name.replace('.', '\\.')}:(.*)$`, 'gim')
  return [...script.matchAll(pattern)].map((match) => ({ value: match[1]?.trim() ?? '', start: match.index }))
}

async function runStatements(
  script: string,
  spans: readonly (Span | Directive)[],
  options: TestScriptOptions,
): Promise<KsqlError | null> {
  const cluster = new MemoryCluster(options.functions)
  const engine = new KsqlEngine(cluster)
  const assertions = new Assertions(engine, cluster)
  let { variables = {} } = options
  let properties: Properties = {}
  for (const span of spans) {
    try {
      if ('directive' in span) {
        if (span.directive === 'expected.end') assertions.checkEnd(span.value)
        else await cluster.advanceStreamTime(Number(parseInteger(span.value, 'BIGINT')))
        continue
      }
      const { statement, text } = parseStatement(script, { span, variables })
      assumeTopic(statement, cluster)
      if (statement.kind === 'defineVariable')
        variables = withVariable(variables, statement.name, statement.value)
      else if (statement.kind === 'setProperty')
        properties = withSetting(properties, statement.name, statement.value)
      else if (statement.kind === 'runScript')
        throw new KsqlError('A test reads no other files. Copy the statements of the script into the test.')
      else if (statement.kind === 'insertValues') await engine.insertValues(statement, properties)
      else if (isCatalogStatement(statement)) await engine.execute({ statement, text }, properties)
      else await assertions.check(statement)
      await cluster.settle()
    } catch (error) {
      if (!(error instanceof KsqlError)) throw error
      return error.span === undefined ? new KsqlError(error.message, span) : error
    }
  }
  return null
}

/** In a test, the topic of each CREATE exists. */
function assumeTopic(statement: Statement, { topics }: MemoryCluster): void {
  if (statement.kind !== 'createSource') return
  const clause = new WithClause(statement.properties, SOURCE_PROPERTIES)
  const topic = clause.text('KAFKA_TOPIC')
  if (topic !== undefined && !topics.has(topic))
    topics.set(topic, { partitionCount: clause.wholeNumber('PARTITIONS', 1) ?? 1, replicationFactor: 1 })
}
