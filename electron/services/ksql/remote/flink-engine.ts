/**
 * Runs scripts on a Flink SQL Gateway. Each run has a session of its own, and repeats the SET, USE and CREATE statements before its
 * range. So a script gives the same result in every tab, and after a session has expired.
 */
import { z } from 'zod'
import { labelOf, type Span } from '#broker/ecosystem/ksql/index'
import { AppError } from '#contract/errors'
import type { EngineJob, KsqlEvent, KsqlStep } from '#contract/kafka/ksql'
import type { SqlRow } from '#contract/kafka/sql'
import type { ConnectionId } from '#contract/values'
import { EngineClient, findCause } from '../../../engines/cluster/index.ts'
import type { KsqlAccess } from '../ksql-servers.ts'
import { FlinkChangelog } from './flink-changelog.ts'
import { FlinkLogin } from './flink-login.ts'
import { type FlinkPage, FlinkSession, isSessionLost } from './flink-session.ts'
import { readFlinkStatements } from './flink-statements.ts'
import {
  hideSecrets,
  openEngine,
  type RemoteScript,
  type RemoteStatement,
  runStatements,
  toSteps,
} from './remote-script.ts'

/** How long a statement other than a query may take. */
const STATEMENT_TIMEOUT_MS = 5 * 60_000
const JOBS_TIMEOUT_MS = 20_000
/** The newest failed jobs get their cause. */
const MAX_EXPLAINED_JOBS = 10
const ENDED_STATES = ['FINISHED', 'CANCELED', 'FAILED']
const FAILED_STATES = ['FAILED', 'FAILING', 'RESTARTING']
/** A query in the editor must show its error. With restarts, it would only stay silent. */
const QUERY_CONFIG = { 'restart-strategy.type': 'none' }

const Exceptions = z.object({
  exceptionHistory: z.object({ entries: z.array(z.object({ stacktrace: z.string() })) }),
})

interface Run {
  readonly connectionId: ConnectionId
  readonly client: EngineClient
  session: Promise<FlinkSession> | null
  /** The job of the query that is running. */
  jobId: string | null
}

export class FlinkEngine {
  readonly #access: KsqlAccess
  readonly #runs = new Set<Run>()
  /** The list of jobs is polled, so it keeps its session. The gateway ends an idle one. */
  readonly #jobSessions = new Map<ConnectionId, Promise<FlinkSession>>()

  constructor(access: KsqlAccess) {
    this.#access = access
    access.onEdit((connectionId) => void this.#closeJobSession(connectionId))
  }

  listSteps(script: Span & { readonly text: string }): KsqlStep[] {
    return toSteps(readFlinkStatements(script.text), script)
  }

  async *run(script: RemoteScript, signal: AbortSignal): AsyncGenerator<KsqlEvent> {
    const { connectionId } = script
    const run: Run = {
      connectionId,
      client: openEngine(this.#access, connectionId, 'flink'),
      session: null,
      jobId: null,
    }
    const login = new FlinkLogin(this.#access, connectionId)
    this.#runs.add(run)
    try {
      yield* runStatements(script, {
        statements: readFlinkStatements(script.text),
        secrets: login.secrets,
        run: (statement) => runStatement(run, statement, { login, signal }),
      })
    } finally {
      await this.#end(run)
    }
  }

  async listJobs(connectionId: ConnectionId, signal: AbortSignal): Promise<EngineJob[]> {
    const rows = await this.#showJobs(connectionId).catch((error: unknown) => {
      if (isSessionLost(error)) return this.#showJobs(connectionId)
      throw error
    })
    const jobs = rows.map(toJob).sort((left, right) => (right.startedAtMs ?? 0) - (left.startedAtMs ?? 0))
    const failed = jobs.filter(({ state }) => FAILED_STATES.includes(state)).slice(0, MAX_EXPLAINED_JOBS)
    return Promise.all(
      jobs.map(async (job) =>
        failed.includes(job) ? { ...job, problem: await this.#explain(connectionId, job.id, signal) } : job,
      ),
    )
  }

  /** Ends the queries of the editor, which would otherwise run until their sessions expire. */
  async dispose(): Promise<void> {
    await Promise.all([
      ...[...this.#runs].map((run) => this.#end(run)),
      ...[...this.#jobSessions.keys()].map((connectionId) => this.#closeJobSession(connectionId)),
    ])
  }

  async #showJobs(connectionId: ConnectionId): Promise<SqlRow[]> {
    const session =
      this.#jobSessions.get(connectionId) ??
      FlinkSession.open(openEngine(this.#access, connectionId, 'flink'))
    this.#jobSessions.set(connectionId, session)
    const timeout = AbortSignal.timeout(JOBS_TIMEOUT_MS)
    try {
      return await (await session).readRows('SHOW JOBS', timeout)
    } catch (cause) {
      void this.#closeJobSession(connectionId)
      if (!timeout.aborted) throw cause
      const message = `The gateway did not list the jobs within ${JOBS_TIMEOUT_MS / 1_000} s. Check that it can reach its JobManager.`
      throw new AppError('timeout', message, { cause })
    }
  }

  async #closeJobSession(connectionId: ConnectionId): Promise<void> {
    const session = this.#jobSessions.get(connectionId)
    this.#jobSessions.delete(connectionId)
    await close(session)
  }

  async #explain(connectionId: ConnectionId, jobId: string, signal: AbortSignal): Promise<string> {
    const endpoint = this.#access.engineEndpoint(connectionId, 'flinkWeb')
    if (endpoint === null)
      return 'The gateway does not report the cause. To see it here, add the Flink web UI in the connection settings.'
    try {
      const { exceptionHistory } = await new EngineClient('flinkWeb', endpoint).request(Exceptions, {
        path: `jobs/${encodeURIComponent(jobId)}/exceptions?maxExceptions=1`,
        timeoutMs: JOBS_TIMEOUT_MS,
        signal,
      })
      const { secrets } = new FlinkLogin(this.#access, connectionId)
      return findCause(hideSecrets(exceptionHistory.entries[0]?.stacktrace ?? '', secrets))
    } catch (error) {
      if (error instanceof AppError) return `The cause is not known. ${error.message}`
      throw error
    }
  }

  /** A job whose session is lost runs on, so it is stopped by its id. If that fails too, the activity log says so. */
  async #end(run: Run): Promise<void> {
    if (!this.#runs.delete(run)) return
    const { connectionId, client, jobId } = run
    if ((await close(run.session)) || jobId === null) return
    const session = FlinkSession.open(client)
    try {
      const timeout = AbortSignal.timeout(JOBS_TIMEOUT_MS)
      const job = (await (await session).readRows('SHOW JOBS', timeout))
        .map(toJob)
        .find(({ id }) => id === jobId)
      if (job?.stopStatement) await (await session).readRows(job.stopStatement, timeout)
    } catch {
      const error =
        'The gateway does not answer, so the job may still run. Stop it under Jobs when the gateway is back.'
      const entry = { action: 'Stop Flink job', objectName: jobId, before: null, after: null, command: null }
      this.#access.recordActivity({ ...entry, connectionId, error })
    } finally {
      await close(session)
    }
  }
}

async function* runStatement(
  run: Run,
  { text, kind }: RemoteStatement,
  { login, signal }: { readonly login: FlinkLogin; readonly signal: AbortSignal },
): AsyncGenerator<KsqlEvent> {
  signal.throwIfAborted()
  const sql = kind === 'query' || kind === 'read' ? text : login.fillIn(text)
  const session = await (run.session ??= FlinkSession.open(run.client))
  const timeout = AbortSignal.timeout(STATEMENT_TIMEOUT_MS)
  try {
    if (kind === 'query')
      return yield* toChanges(run, session.run(sql, { signal, executionConfig: QUERY_CONFIG }))
    // A change is not cancelled, because the activity log must learn the id of its job.
    const pages = await session.readPages(
      sql,
      kind === 'change' ? timeout : AbortSignal.any([signal, timeout]),
    )
    const { jobId, hasContent, columns } = pages[0] ?? { jobId: null, hasContent: false, columns: [] }
    if (jobId !== null)
      return yield { type: 'message', text: `Flink runs the job ${jobId} until you stop it.` }
    if (kind === 'setup')
      return yield { type: 'message', text: `${labelOf(text)}: done. It applies to the statements below it.` }
    if (kind === 'change' || !hasContent) return yield { type: 'message', text: `${labelOf(text)}: done.` }
    const rows = pages.flatMap((page) => page.rows)
    const hide = (cell: string | null) => cell && hideSecrets(cell, login.secrets)
    yield { type: 'columns', columns: [...columns], isTable: false, isLive: false }
    yield {
      type: 'rows',
      rows: rows.map(({ cells }) => ({ key: '', cells: cells.map(hide), isDeleted: false })),
    }
  } catch (cause) {
    if (isSessionLost(cause))
      throw new AppError(
        'not-connected',
        'The gateway closed the session, because the session expired or the gateway restarted. Run the statement again.',
        { cause },
      )
    if (kind !== 'query' && timeout.aborted)
      throw new AppError(
        'timeout',
        `Flink did not finish the statement within ${STATEMENT_TIMEOUT_MS / 60_000} minutes. Check under Jobs whether it is still running.`,
        { cause },
      )
    if (run.jobId === null || !(cause instanceof AppError)) throw cause
    const fate =
      cause.code === 'invalid-input'
        ? `The job ${run.jobId} has failed.`
        : `The job ${run.jobId} may still run; see Jobs.`
    throw new AppError('broker-error', `${fate} ${cause.message}`, { cause })
  }
}

async function* toChanges(run: Run, pages: AsyncIterable<FlinkPage>): AsyncGenerator<KsqlEvent> {
  let changelog: FlinkChangelog | null = null
  for await (const { jobId, columns, rows } of pages) {
    run.jobId ??= jobId
    if (changelog === null) yield { type: 'columns', columns: [...columns], isTable: true, isLive: true }
    changelog ??= new FlinkChangelog()
    if (rows.length > 0) yield { type: 'rows', rows: changelog.apply(rows) }
  }
  run.jobId = null
}

/** A session that has failed to open needs no closing. */
async function close(session: Promise<FlinkSession> | null | undefined): Promise<boolean> {
  return (await (await session?.catch(() => null))?.close()) ?? true
}

function toJob([id, name, state, startTime]: SqlRow): EngineJob {
  return {
    id: id ?? '',
    name: name ?? '',
    state: state ?? '',
    startedAtMs: Date.parse(`${startTime?.replace(' ', 'T')}Z`) || null,
    problem: null,
    stopStatement: ENDED_STATES.includes(state ?? '') ? null : `STOP JOB '${id?.replaceAll("'", "''")}'`,
  }
}
