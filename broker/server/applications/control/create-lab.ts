import { assert, DAY_MS, describeError, MINUTE_MS, SECOND_MS } from '../../../base/index.ts'
import type { KafkaClient, RegistryClient } from '../../../client/index.ts'
import {
  type ApplicationLab,
  type Assignment,
  type Clients,
  type FaultAction,
  FaultError,
  MAX_LISTED_REQUESTS,
  parseAssignment,
  parseFaultAction,
  parseSurvivalOptions,
  toApplicationName,
} from '../../../model/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import { ServiceError } from '../../../system/index.ts'
import { compareFindings } from '../findings/list-findings.ts'
import { listNotes } from '../findings/list-notes.ts'
import { ApplicationRecord } from '../ledger/application-record.ts'
import {
  describeApplication,
  listApplicationGaps,
  summarizeApplication,
} from '../ledger/describe-application.ts'
import { applyAssignment } from './assignments.ts'
import type { Observers } from './observers.ts'
import { type CounterFiles, findMatchWarning, RuleBook } from './rule-book.ts'
import { runAction } from './run-action.ts'
import { type OpenAuditor, RunAuditor } from './run-auditor.ts'
import { SurvivalRunner } from './survival-runner.ts'

const MAX_RUNS = 20
const observersByLab = new WeakMap<ApplicationLab, Observers>()

/** What the lab needs of its cluster. */
export interface LabCluster {
  readonly files: CounterFiles
  isStopped(): boolean
  storeAssignments(assignments: ReadonlyMap<string, string>): void
  openClient(): KafkaClient
  /** Resolves with null if the services of the app are missing, which have the SQL engine. */
  openAuditor(): Promise<OpenAuditor | null>
  /** Resolves with null if the cluster has no registry. */
  openRegistry(): Promise<RegistryClient | null>
}

/** Creates the lab of a cluster. It has no timer and no connection until it is used. */
export function createLab(observers: Observers, cluster: LabCluster): ApplicationLab {
  const rules = new RuleBook(observers, cluster.files)
  const runners: SurvivalRunner[] = []
  const requireRunning = () => {
    if (cluster.isStopped()) throw new FaultError('cluster-error', 'The cluster is stopped. Start it first.')
  }
  const requireNoRun = () => {
    if (runners[0]?.report.verdict === 'running')
      throw new FaultError(
        'cluster-error',
        `A run against ${runners[0].report.client} is in progress. Wait for it, or stop it.`,
      )
  }
  const act = async (action: FaultAction, ids?: ReadonlySet<string>) => {
    requireRunning()
    const client = cluster.openClient()
    try {
      return await runAction(client, action, { clock: observers.clock, ids })
    } catch (cause) {
      if (!(cause instanceof KafkaError)) throw cause
      throw new FaultError(
        cause.errorName === 'GROUP_ID_NOT_FOUND' ? 'not-found' : 'cluster-error',
        `${action.action} has failed: ${cause.message}`,
        { cause },
      )
    } finally {
      await client.close()
    }
  }
  const survive: Clients['survive'] = async (client, input, signal) => {
    const options = parseSurvivalOptions(input ?? {})
    requireRunning()
    await observers.sync()
    requireNoRun()
    const { applications } = observers.ledger
    const application = pinApplication(observers, client)
    const runner = new SurvivalRunner({
      ...options,
      application,
      observers,
      rules,
      auditor: new RunAuditor({
        application,
        cluster,
        clock: observers.clock,
        given: options.rule ?? {},
      }),
      openClient: () => cluster.openClient(),
      writeNewSchema: (topic) => tryNewSchema(cluster, { topic, nowMs: observers.clock.nowMs() }),
      act: (action) => act(action, application.aliases),
    })
    if (runners.unshift(runner) > MAX_RUNS) runners.pop()
    const stop = () => runner.stop()
    if (signal?.aborted) stop()
    signal?.addEventListener('abort', stop)
    return runner.run().finally(() => {
      applications.unpin()
      signal?.removeEventListener('abort', stop)
    })
  }
  const lab: ApplicationLab = {
    clients: {
      ...createReaders(observers),
      survive,
      runs: (client) =>
        runners
          .filter(
            ({ application }) =>
              (client ?? application.name) === application.name ||
              (application.aliases.has(toApplicationName(client ?? '')) &&
                !observers.ledger.applications.get(client ?? '')),
          )
          .map(({ report }) => report),
      assign: async (input) => {
        const assignment = parseAssignment(input)
        await observers.sync()
        requireNoRun()
        assign(observers, assignment, cluster)
        await observers.sync()
      },
      stopRun: () => runners[0]?.stop(),
      confirmCrash: async () => runners[0]?.confirmCrash(),
      forget: async () => {
        runners[0]?.stop()
        await observers.sync()
        observers.forget()
        await observers.sync()
      },
    },
    faults: {
      list: () => rules.list(),
      add: async (rule, { isOn = true } = {}) => {
        requireRunning()
        return rules.add(rule, { isOn })
      },
      setOn: (id, isOn) => rules.setOn(id, isOn),
      remove: (id) => rules.remove(id),
      cause: async (action) => act(parseFaultAction(action)),
      findWarning: (match) => findMatchWarning(match, observers.ledger),
    },
  }
  observersByLab.set(lab, observers)
  return lab
}

/** Forgets some clients. It is no method of the lab, because those are the released API. */
export async function forgetClients(lab: ApplicationLab, isForgotten: (clientId: string) => boolean) {
  const observers = observersByLab.get(lab)
  await observers?.sync()
  observers?.ledger.applications.forget(isForgotten)
}

/** Returns what can explain a failed test. Like `forgetClients`, it is not released. */
export async function observeTest(lab: ApplicationLab) {
  const { findings, gaps, clients } = await lab.clients.list()
  const ledger = observersByLab.get(lab)?.ledger
  const notes = ledger === undefined ? [] : [...listNotes(ledger)]
  return { findings, gaps, notes, clients }
}

function assign(observers: Observers, assignment: Assignment, cluster: LabCluster): void {
  const { assignments, ledger } = observers
  const next = applyAssignment(assignments, assignment, ledger.applications)
  try {
    cluster.storeAssignments(next)
  } catch (cause) {
    throw new FaultError('cluster-error', `The assignment cannot be saved: ${describeError(cause)}`, {
      cause,
    })
  }
  assignments.clear()
  for (const [name, application] of next) assignments.set(name, application)
  ledger.applications.regroup()
  observers.onReport()
}

async function tryNewSchema(
  cluster: LabCluster,
  target: { readonly topic: string; readonly nowMs: number },
): Promise<boolean> {
  const { writeNewSchema } = await import('./write-new-schema.ts') // its codecs would slow every start
  const registry = await cluster.openRegistry()
  const client = cluster.openClient()
  try {
    return registry !== null && (await writeNewSchema(client, registry, target))
  } catch (error) {
    if (!(error instanceof KafkaError) && !(error instanceof ServiceError)) throw error
    return false // the outage then meets only the application's own calls, and its row says so
  } finally {
    await client.close()
  }
}

function createReaders(observers: Observers): Pick<Clients, 'list' | 'describe' | 'requests'> {
  return {
    list: async ({ periodMs = DAY_MS } = {}) => {
      checkPeriod(periodMs)
      const { gaps } = await observers.sync()
      const { ledger } = observers
      const nowMs = observers.clock.nowMs()
      const applications = ledger.applications.all.filter(
        (each) => each.isConnected || each.lastAtMs >= nowMs - periodMs,
      )
      const clients = applications
        .map((application) => summarizeApplication({ application, ledger, nowMs, periodMs }))
        .sort((a, b) => a.name.localeCompare(b.name))
      return {
        clients,
        findings: clients.flatMap(({ findings }) => findings).sort(compareFindings),
        gaps: [...gaps, ...ledger.gaps, ...applications.flatMap(listApplicationGaps)],
      }
    },
    describe: async (client, { periodMs = 5 * MINUTE_MS } = {}) => {
      checkPeriod(periodMs)
      const { gaps } = await observers.sync()
      const found = requireApplications(observers, client)
      const application = found.length === 1 && found[0] ? found[0] : addTogether(client, found)
      const view = { application, ledger: observers.ledger, nowMs: observers.clock.nowMs(), periodMs: DAY_MS }
      return {
        ...describeApplication(view, periodMs),
        ...(found.length > 1 && { caveat: `${describeSharing(client, found)} This is their sum.` }),
        gaps: [...gaps, ...listApplicationGaps(application)],
      }
    },
    requests: async (query) => {
      if (!observers.keepsRequests)
        throw new FaultError(
          'cluster-error',
          'This cluster keeps no requests. Start it with --keep-requests, or with the option keepRequests.',
        )
      await observers.sync()
      const parts = requireApplications(observers, query.client).flatMap((each) => [...each.parts.keys()])
      const { requests, gaps } = await observers.sync({ ...query, parts })
      return { requests: requests.sort((a, b) => b.atMs - a.atMs).slice(0, MAX_LISTED_REQUESTS), gaps }
    },
  }
}

/** A client id can stand for several applications. */
function requireApplications({ ledger }: Observers, client: string): ApplicationRecord[] {
  const applications = ledger.applications.find(client)
  if (applications.length === 0)
    throw new FaultError('not-found', `The brokers have not seen a client named ${client}.`)
  return applications
}

/** Returns the one application of a run. The caller must call `unpin`. */
function pinApplication(observers: Observers, client: string): ApplicationRecord {
  const found = requireApplications(observers, client)
  const connected = found.filter(({ isConnected }) => isConnected)
  const applications = connected.length > 0 ? connected : found
  if (applications.some(({ isOwn }) => isOwn))
    throw new FaultError('invalid-input', `${client} is a part of Loupe, which faults never touch.`)
  if (new Set(applications.flatMap(({ logins }) => logins)).size > 1)
    throw new FaultError('invalid-input', `${describeSharing(client, applications)} Name one of them.`)
  const application = observers.ledger.applications.pin(applications)
  assert(application !== null, 'the parts of an application stay in one')
  return application
}

function describeSharing(client: string, applications: readonly ApplicationRecord[]): string {
  return `${applications.length} applications use the client id ${client}: ${applications.map(({ name }) => name).join(', ')}.`
}

function addTogether(name: string, applications: readonly ApplicationRecord[]): ApplicationRecord {
  const sum = new ApplicationRecord(name)
  for (const application of applications) sum.absorb(application)
  sum.setParts(
    name,
    applications.flatMap(({ parts }) => [...parts.values()]),
  )
  return sum
}

function checkPeriod(periodMs: number): void {
  if (!(periodMs >= SECOND_MS && periodMs <= DAY_MS))
    throw new FaultError('invalid-input', `periodMs must be from ${SECOND_MS} to ${DAY_MS}.`)
}
