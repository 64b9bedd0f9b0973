/** The `ksql` service: a client of the routes in `broker/ecosystem/ksql/server/editor-routes.ts`, and of the remote engines. */

import { MASK, quoteForeign } from '#broker/data'
import { Masker } from '#broker/data/masking'
import type { AppServices } from '#contract'
import type { CallContext } from '#contract/define'
import { KsqlEvent, type KsqlProblem, ksql } from '#contract/kafka/ksql'
import { runLoggedChange } from '../../engines/change/index.ts'
import { createKsqlRequests, otherVersionError } from '../../engines/cluster/index.ts'
import { ColumnMasker, type SqlCatalog } from '../../engines/mask/index.ts'
import type { KsqlAccess, KsqlServers } from './ksql-servers.ts'
import { createFlinkTranslator } from './remote/flink-translator.ts'
import type { RemoteEngines } from './remote/remote-engines.ts'
import type { RemoteScript } from './remote/remote-script.ts'

/** The activity log names this many statements of a script. */
const MAX_LOGGED_STATEMENTS = 10

const ACTIONS = { builtIn: 'Run streaming SQL', ksqlDb: 'Run SQL on ksqlDB', flink: 'Run SQL on Flink' }

export function createKsqlService(
  access: KsqlAccess,
  servers: KsqlServers,
  engines: RemoteEngines,
): AppServices['ksql'] {
  const { send, call } = createKsqlRequests(servers)
  const translator = createFlinkTranslator(access, call)
  const readCatalog = async (input: Pick<RemoteScript, 'connectionId' | 'server'>, context: CallContext) => {
    const { connectionId, server } = input
    if (server === undefined) {
      const { data, error } = ksql.catalog.output.safeParse(await call('catalog', { connectionId }, context))
      if (data === undefined) throw otherVersionError('The streaming SQL server', error)
      return data
    }
    return {
      sources: server === 'ksqlDb' ? await engines.ksqlDb.listSources(connectionId, context.signal) : [],
      queries: [],
    }
  }
  async function* run(input: RemoteScript, context: CallContext) {
    const { masking } = access.address(input.connectionId)
    const mask =
      masking === undefined
        ? null
        : createEventMasker(new Masker(masking), input.text, await readCatalog(input, context))
    const { server } = input
    const lines =
      server === undefined ? send('run', input, context) : engines[server].run(input, context.signal)
    for await (const line of lines) {
      const event = KsqlEvent.parse(line)
      yield mask?.(event) ?? event
    }
  }
  const check: AppServices['ksql']['check'] = async (input, context) =>
    input.server === undefined
      ? ksql.check.output.parse(await call('check', input, context))
      : { steps: engines[input.server].listSteps(input), problem: null }
  return {
    catalog: async (input, context) => {
      const catalog = await readCatalog(input, context)
      const { masking } = access.address(input.connectionId)
      if (masking === undefined) return catalog
      const masker = new Masker(masking)
      const queries = catalog.queries.map((query) => {
        const { sql, lastError, problem } = query
        const mask = (text: string) => new ColumnMasker(masker, sql, catalog).maskRecordError(text)
        return {
          ...query,
          problem: problem && mask(problem),
          lastError: lastError && { ...lastError, message: mask(lastError.message) },
        }
      })
      return { ...catalog, queries }
    },
    functions: async (input, context) => ksql.functions.output.parse(await call('functions', input, context)),
    infer: async (input, context) => {
      const { text } = ksql.infer.output.parse(await call('infer', input, context))
      return {
        text: input.server === 'flink' ? await translator.declare(input.connectionId, text, context) : text,
      }
    },
    jobs: async ({ connectionId, server }, { signal }) => {
      const { masking } = access.address(connectionId)
      const jobs = await engines[server].listJobs(connectionId, signal)
      return masking
        ? jobs.map((job) => ({ ...job, problem: job.problem && quoteForeign(job.problem) }))
        : jobs
    },
    translate: translator.translate,
    check,
    read: (input, context) => run({ ...input, allowsChanges: false }, context),
    execute: async (input, context) => {
      const { steps, problem: firstProblem } = await check(input, context)
      if (firstProblem !== null) return { messages: [], problem: firstProblem }
      const labels = steps.slice(0, MAX_LOGGED_STATEMENTS).map(({ label }) => label)
      if (steps.length > labels.length) labels.push(`and ${steps.length - labels.length} more`)
      const execute = async () => {
        const messages: string[] = []
        let problem: KsqlProblem | null = null
        for await (const event of run({ ...input, allowsChanges: true }, context)) {
          if (event.type === 'message') messages.push(event.text)
          if (event.type === 'problem') problem = event
        }
        return { messages, problem }
      }
      const outcome = ({ messages, problem }: Awaited<ReturnType<typeof execute>>) => ({
        after: messages.at(-1) ?? null,
        error: problem?.message ?? null,
      })
      context.signal.throwIfAborted()
      const log = { action: ACTIONS[input.server ?? 'builtIn'], outcome }
      return runLoggedChange(
        access,
        { connectionId: input.connectionId, objectName: labels.join('; '), log },
        execute,
      )
    },
  }
}

/** Rules for fields apply to the columns of the result. The message of a bad record can quote it. */
function createEventMasker(
  masker: Masker,
  script: string,
  catalog: SqlCatalog,
): (event: KsqlEvent) => KsqlEvent {
  const columns = new ColumnMasker(masker, script, catalog)
  let cellMaskers: readonly ((cell: string) => string)[] = []
  return (event) => {
    if (event.type === 'columns') cellMaskers = event.columns.map(({ name }) => columns.forColumn(name))
    if (event.type === 'progress' && event.lastError !== null)
      return {
        ...event,
        lastError: { ...event.lastError, message: columns.maskRecordError(event.lastError.message) },
      }
    if (event.type === 'problem') return { ...event, message: columns.maskRecordError(event.message) }
    if (event.type !== 'rows') return event
    const maskCell = (cell: string | null, index: number) => cell && (cellMaskers[index]?.(cell) ?? MASK)
    return { ...event, rows: event.rows.map((row) => ({ ...row, cells: row.cells.map(maskCell) })) }
  }
}
