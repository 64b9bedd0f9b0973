/** The routes for Loupe's own editor and command. `contract/kafka/ksql.ts` describes their answers, which are lines of JSON. */

import { z } from 'zod'
import { HttpError, type HttpRequest, type HttpRoute, jsonReply } from '../../../system/index.ts'
import { FlinkTarget } from '../flink/flink-target.ts'
import { translateScript } from '../flink/translate-script.ts'
import type { Span } from '../language/ast.ts'
import { labelOf } from '../language/statement-label.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { formatType } from '../types/sql-type.ts'
import { answerStatement, findTransientQuery } from './answer-statement.ts'
import { answerEvents, rowEvents, toCaveats } from './editor-events.ts'
import { inferStream } from './infer-stream.ts'
import type { KsqlServer } from './ksql-server.ts'
import { openRows } from './open-rows.ts'
import { readBody, toHttpError, toLines } from './rest-body.ts'
import { checkStep, createSession, isChange, readScript, type ScriptStep } from './script.ts'

/** A person who has just inserted a row expects it in the next pull query. */
const CATCH_UP_MS = 5_000

const Script = z.object({
  text: z.string(),
  start: z.number(),
  end: z.number(),
  startAt: z.string(),
  allowsChanges: z.boolean().optional(),
})
type Script = z.infer<typeof Script>

/** Returns the routes. */
export function editorRoutes(server: KsqlServer): HttpRoute[] {
  const post = (name: string, answer: (request: HttpRequest) => object | Promise<object>): HttpRoute => ({
    method: 'POST',
    path: `/loupe/${name}`,
    handle: async (request) => jsonReply(await answer(request)),
  })
  return [
    post('catalog', () => describeCatalog(server)),
    post('functions', () =>
      [...server.parts.functions.values()].map(({ name, description, variants: [first] }) => ({
        name,
        description,
        signature: `${name}(${first?.parameters ?? ''})`,
      })),
    ),
    post('infer', async (request) => {
      const { topic } = await readBody(request, z.object({ topic: z.string() }))
      return { text: await inferStream(server, topic, request.signal) }
    }),
    post('check', async (request) => check(server, await readBody(request, Script))),
    post('flink', async (request) => {
      const { target, ...script } = await readBody(request, Script.extend({ target: FlinkTarget }))
      return translateScript(server, { steps: stepsOf(script), target, signal: request.signal }).catch(
        (error: unknown) => ({
          sql: null,
          problems: [toProblem(server, error, script)],
          warnings: [],
          differences: [],
          topics: [],
        }),
      )
    }),
    {
      method: 'POST',
      path: '/loupe/run',
      handle: async (request) => ({
        body: toLines(run(server, await readBody(request, Script), request.signal)),
      }),
    },
  ]
}

function describeCatalog({ engine: { catalog }, queries }: KsqlServer) {
  // The lists of the app show the processing log when there is a reason to look at it.
  const showsLog = [...catalog.queries.values()].some((query) => {
    const { errorCount, lateCount, skippedCount } = queries.statusOf(query)
    return (
      errorCount + lateCount + skippedCount > 0 || query.sources.some((name) => !catalog.sources.has(name))
    )
  })
  return {
    sources: (showsLog ? catalog.allSources() : [...catalog.sources.values()])
      .sort((left, right) => left.name.localeCompare(right.name))
      .map(({ name, kind, topic, value, window, columns, sql }) => ({
        name,
        kind,
        topic,
        sql,
        format: value.format,
        isWindowed: window !== null,
        columns: columns.map((column) => ({
          name: column.name,
          type: formatType(column.type),
          isKey: column.role === 'key',
        })),
      })),
    queries: [...catalog.queries.values()].map((query) => {
      const { id, sql, sources, sink, kind } = query
      const { warnings, ...status } = queries.statusOf(query)
      return {
        id,
        sql,
        sources,
        sink: kind === 'SOURCE_TABLE' ? null : sink,
        ...status,
        caveats: toCaveats(warnings),
      }
    }),
  }
}

function stepsOf({ text, start, end, startAt }: Script): Iterable<ScriptStep> {
  return readScript(
    text,
    createSession({ 'auto.offset.reset': startAt, 'loupe.pull.catch.up.ms': CATCH_UP_MS }, {}),
    { start, end },
  )
}

async function check(server: KsqlServer, script: Script) {
  const sandbox = await server.openSandbox()
  const steps: object[] = []
  let span: Span = script
  try {
    for (const step of stepsOf(script)) {
      const { statement } = step
      ;({ span } = step)
      const isTransient = findTransientQuery(server, step) !== undefined
      if (!isTransient) await checkStep(step, sandbox)
      const deletesTopic = 'deletesTopic' in statement && statement.deletesTopic
      steps.push({
        ...span,
        deletesTopic,
        label: labelOf(step.text),
        isChange: isChange(statement, server.parts.options.isReadOnly === true),
      })
    }
    return { steps, problem: null }
  } catch (error) {
    return { steps, problem: toProblem(server, error, span) }
  }
}

async function* run(server: KsqlServer, script: Script, signal: AbortSignal): AsyncGenerator<object> {
  let span: Span = script
  try {
    for (const step of stepsOf(script)) {
      signal.throwIfAborted()
      ;({ span } = step)
      if (script.allowsChanges !== true && isChange(step.statement, server.parts.options.isReadOnly === true))
        throw new KsqlError('This statement changes the cluster, so it needs a confirmation.')
      const source = await openRows(server, step, signal)
      yield* source === null
        ? answerEvents(await answerStatement(server, step, signal))
        : rowEvents(source, server.parts.runtime.clock)
    }
  } catch (error) {
    yield { type: 'problem', ...toProblem(server, error, span) }
  }
}

function toProblem({ parts }: KsqlServer, error: unknown, statementSpan: Span) {
  const converted = toHttpError(error)
  if (!(converted instanceof HttpError)) throw error
  const { span = statementSpan, code } = error instanceof KsqlError ? error : {}
  const hint = code === 'unknown-function' ? parts.functionProblems : []
  return {
    message: [converted.message, ...hint].join(' '),
    start: span.start,
    end: span.end,
    ...(code && { code }),
  }
}
