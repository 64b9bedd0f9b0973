import { DAY_MS, MINUTE_MS, SECOND_MS } from '../../base/units.ts'
import type { KafkaClient } from '../../client/index.ts'
import { ServiceError } from '../../http/service-error.ts'
import type { RegistryClient } from '../../registry-client/registry-client.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import { compareFindings } from '../findings/list-findings.ts'
import {
  describeApplication,
  listApplicationGaps,
  summarizeApplication,
} from '../ledger/describe-application.ts'
import { MAX_LISTED_REQUESTS } from '../model/application.ts'
import type { ApplicationLab, Clients } from '../model/application-lab.ts'
import { STREAMS_PART, toApplicationName } from '../model/client-name.ts'
import { type FaultAction, FaultError } from '../model/fault.ts'
import { parseFaultAction, parseSurvivalOptions } from '../model/parse-fault.ts'
import type { Observers } from './observers.ts'
import { type CounterFiles, findMatchWarning, RuleBook } from './rule-book.ts'
import { runAction } from './run-action.ts'
import { type OpenAuditor, RunAuditor } from './run-auditor.ts'
import { SurvivalRunner } from './survival-runner.ts'

const MAX_RUNS = 20

/** What the lab needs of its cluster. */
export interface LabCluster {
  readonly files: CounterFiles
  isStopped(): boolean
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
  const act = async (action: FaultAction, application?: string) => {
    requireRunning()
    const client = cluster.openClient()
    try {
      return await runAction(client, action, { clock: observers.clock, application })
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
    const application = requireApplication(observers, client)
    if (application.isOwn)
      throw new FaultError('invalid-input', `${client} is a part of Loupe, which faults never touch.`)
    if (runners[0]?.report.verdict === 'running')
      throw new FaultError(
        'cluster-error',
        `A run against ${runners[0].report.client} is in progress. Wait for it, or stop it.`,
      )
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
      writeNewSchema: (topic) => tryNewSchema(cluster, { topic, nowMs: observers.clock.nowMs() }),
      act: (action) => act(action, application.name),
    })
    if (runners.unshift(runner) > MAX_RUNS) runners.pop()
    const stop = () => runner.stop()
    if (signal?.aborted) stop()
    signal?.addEventListener('abort', stop)
    return runner.run().finally(() => signal?.removeEventListener('abort', stop))
  }
  return {
    clients: {
      ...createReaders(observers),
      survive,
      runs: () => runners.map(({ report }) => report),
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
      add: async (rule) => {
        requireRunning()
        return rules.add(rule)
      },
      setOn: (id, isOn) => rules.setOn(id, isOn),
      remove: (id) => rules.remove(id),
      cause: async (action) => act(parseFaultAction(action)),
      findWarning: (match) => findMatchWarning(match, observers.ledger),
    },
  }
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
      const applications = [...ledger.applications.values()].filter(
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
      const application = requireApplication(observers, client)
      const view = { application, ledger: observers.ledger, nowMs: observers.clock.nowMs(), periodMs: DAY_MS }
      return { ...describeApplication(view, periodMs), gaps: [...gaps, ...listApplicationGaps(application)] }
    },
    requests: async (query) => {
      if (!observers.keepsRequests)
        throw new FaultError(
          'cluster-error',
          'This cluster keeps no requests. Start it with --keep-requests, or with the option keepRequests.',
        )
      const { requests, gaps } = await observers.sync({ ...query, client: toApplicationName(query.client) })
      requireApplication(observers, query.client)
      return { requests: requests.sort((a, b) => b.atMs - a.atMs).slice(0, MAX_LISTED_REQUESTS), gaps }
    },
  }
}

function requireApplication({ ledger }: Observers, client: string) {
  // `count-admin` has been the name of a part of the Kafka Streams application `count`.
  const application = [client, toApplicationName(client), client.replace(STREAMS_PART, '')]
    .map((name) => ledger.applications.get(name))
    .find((each) => each !== undefined)
  if (application === undefined)
    throw new FaultError('not-found', `The brokers have not seen a client named ${client}.`)
  return application
}

function checkPeriod(periodMs: number): void {
  if (!(periodMs >= SECOND_MS && periodMs <= DAY_MS))
    throw new FaultError('invalid-input', `periodMs must be from ${SECOND_MS} to ${DAY_MS}.`)
}
