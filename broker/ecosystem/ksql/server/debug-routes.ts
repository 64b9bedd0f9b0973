/** The routes of the query page and the dry run. `contract/kafka/stream-debug.ts` describes their answers, which are lines of JSON. */
import { z } from 'zod'
import { delay } from '../../../base/index.ts'
import { HttpError, type HttpRoute, jsonReply } from '../../../system/index.ts'
import { DryRun, type DryRunRequest } from '../debug/dry-run.ts'
import { explainDrop, inspectQuery, stateOf } from '../debug/inspect-query.ts'
import { runSliced } from '../debug/run-sliced.ts'
import { exportStore, listStore, type QueryState } from '../debug/state-rows.ts'
import { listFields, selectTestInput } from '../debug/test-input.ts'
import { writeTest } from '../debug/write-test.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { KsqlServer } from './ksql-server.ts'
import { readBody, toHttpError, toLines } from './rest-body.ts'

/** Each keeps its input and its state in memory, for as long as its request is open. */
const MAX_DRY_RUNS = 4
const MAX_DRY_RUN_RECORDS = 100_000
/** An open dry run sends a line this often, so that a lost client is noticed. */
const HEARTBEAT_MS = 10_000

const Query = z.object({ queryId: z.string() })
const Item = z.object({ runId: z.string(), index: z.int().min(0) })
const Store = z.object({ subject: z.union([Query, Item]), store: z.string() })
const Scope = Item.extend({ scope: z.enum(['related', 'all']) })
const Request = z.object({
  text: z.string(),
  start: z.union([
    z.object({ type: z.enum(['earliest', 'newest']) }),
    z.object({
      type: z.literal('record'),
      origin: z.object({ topic: z.string(), partition: z.int(), offset: z.int() }),
      timestampMs: z.int(),
    }),
    z.object({ type: z.literal('offset'), offset: z.int() }),
    z.object({ type: z.literal('timestamp'), timestampMs: z.int() }),
  ]),
  recordCount: z.int().min(1).max(MAX_DRY_RUN_RECORDS),
  ranges: z.array(
    z.object({ topic: z.string(), partition: z.int(), from: z.int(), to: z.int(), isCut: z.boolean() }),
  ),
  advances: z.array(z.object({ index: z.int(), timeMs: z.int() })),
})

/** Returns the routes. */
export function debugRoutes(server: KsqlServer): HttpRoute[] {
  const { clock } = server.parts.runtime
  /** Null while a run is being opened. */
  const runs = new Map<string, DryRun | null>()
  const post = <Body>(
    name: string,
    schema: z.ZodType<Body>,
    answer: (body: Body, signal: AbortSignal) => object | Promise<object>,
  ): HttpRoute => ({
    method: 'POST',
    path: `/loupe/debug/${name}`,
    handle: async (request) => {
      const result = await answer(await readBody(request, schema), request.signal)
      return isStream(result) ? { body: toLines(result) } : jsonReply(result)
    },
  })
  const queryOf = ({ queryId }: z.infer<typeof Query>) => {
    const query = server.engine.catalog.queries.get(queryId)
    if (query === undefined)
      throw new HttpError(404, `There is no query ${queryId}. It may have been terminated.`)
    return query
  }
  const runOf = ({ runId, index }: z.infer<typeof Item>) => {
    const run = runs.get(runId)
    if (!run || index >= run.input.items.length)
      throw new HttpError(404, 'The dry run has ended. Start it again.')
    return run
  }
  const withState = <Result>(
    { subject }: z.infer<typeof Store>,
    read: (state: QueryState) => Generator<unknown, Result>,
    signal: AbortSignal,
  ) => {
    if ('queryId' in subject) return runSliced(clock, read(stateOf(server, queryOf(subject))), signal)
    const run = runOf(subject)
    return run.inTurn(async () => runSliced(clock, read(await run.stateAfter(subject.index, signal)), signal))
  }
  return [
    post('query', Query.extend({ periodMs: z.number().nullable() }), (body) =>
      inspectQuery(server, queryOf(body), body.periodMs),
    ),
    post('drops', Query.extend({ type: z.string() }), (body) =>
      (server.queries.runOf(queryOf(body).id)?.watch?.dropsOf(body.type) ?? []).map(({ id, drop }) => ({
        id,
        ...drop,
      })),
    ),
    post('miss', Query.extend({ dropId: z.int() }), (body, signal) =>
      runSliced(clock, explainDrop(server, queryOf(body), body.dropId), signal),
    ),
    post('state', Store.extend({ key: z.string().nullable() }), (body, signal) =>
      withState(body, (state) => listStore(state, body), signal),
    ),
    post('export', Store, async (body, signal) => {
      const lines = await withState(body, (state) => exportStore(state, body.store), signal)
      return (async function* () {
        yield* lines
      })()
    }),
    post('dry-run', Request, (body, signal) => openDryRun(server, runs, { ...body, signal })),
    post('item', Item, (body, signal) => {
      const run = runOf(body)
      return run.inTurn(() => run.show(body.index, signal))
    }),
    post('test-fields', Scope, async (body) => {
      const { items } = await selectTestInput(runOf(body), body)
      return items.flatMap((item) => (item.source === null ? [] : listFields(item.cells)))
    }),
    post(
      'test',
      Scope.extend({
        name: z.string(),
        hiddenFields: z.array(z.object({ name: z.string(), value: z.string().nullable() })),
      }),
      (body) => writeTest(runOf(body), body, clock),
    ),
  ]
}

async function* openDryRun(
  server: KsqlServer,
  runs: Map<string, DryRun | null>,
  request: DryRunRequest & { readonly signal: AbortSignal },
) {
  const { clock, random } = server.parts.runtime
  const { signal } = request
  const runId = Buffer.from(random.bytes(12)).toString('hex')
  try {
    if (runs.size >= MAX_DRY_RUNS)
      throw new KsqlError(`${MAX_DRY_RUNS} dry runs are open. Close one of them.`)
    runs.set(runId, null)
    signal.addEventListener('abort', () => runs.delete(runId))
    const { run, description } = yield* DryRun.open(server, request, signal)
    signal.throwIfAborted()
    runs.set(runId, run)
    yield { type: 'ready', runId, ...description }
    while (!signal.aborted) {
      await delay(clock, HEARTBEAT_MS, signal)
      yield { type: 'heartbeat' }
    }
  } catch (error) {
    const converted = toHttpError(error)
    if (!(converted instanceof HttpError)) throw error
    const { start = 0, end = 0 } = (error instanceof KsqlError ? error.span : undefined) ?? {}
    yield { type: 'problem', message: converted.message, start, end }
  } finally {
    runs.delete(runId)
  }
}

function isStream(result: object): result is AsyncIterable<object> {
  return Symbol.asyncIterator in result
}
