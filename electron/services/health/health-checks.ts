/** What each feature contributes to the health of a cluster. A new feature adds a check to `HEALTH_CHECKS`. */

import { type Clock, describeError, HOUR_MS } from '#broker/base'
import { asSentence, formatRate } from '#broker/data'
import type { AppServices } from '#contract'
import { type Caveat, toFailureCaveat } from '#contract/caveat'
import type { BalanceRun } from '#contract/kafka/balancer'
import type { FlowProblem } from '#contract/kafka/flow'
import type { AttentionItem, Workload } from '#contract/kafka/health'
import { queryNameOf } from '#contract/kafka/ksql'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'
import { type ConnectionId, isLocalId } from '#contract/values'
import { DEAD_LETTER_TOPIC_PATTERN, findQueryProblem, findStoppedSide } from '#logic/health/workload-problems'
import {
  findRunningServices,
  listWorkloads,
  type ReachableLab,
  type ServiceSources,
  type Traffic,
} from '../../engines/cluster/index.ts'
import {
  findMissingController,
  findReassignments,
  findUnchecked,
  findUnwritablePartitions,
} from './cluster-checks.ts'
import { findGroupProblems } from './group-checks.ts'
import { findSilentGroups } from './silent-groups.ts'
import type { ZooKeeperOutages } from './zookeeper-outages.ts'

export interface HealthSources extends ServiceSources {
  readonly clock: Clock
  readonly services: () => Pick<AppServices, 'brokers' | 'connect' | 'ksql' | 'metrics' | 'mirror'>
  /** False in a command that runs without the app. */
  readonly hasSamples: boolean

  readonly zooKeeper: Pick<ZooKeeperOutages, 'findProblems' | 'protect'>
  readonly findLab: (id: ConnectionId) => ReachableLab | null
  readonly readTraffic: (id: ConnectionId, signal: AbortSignal) => Promise<Traffic>
  readonly readBalanceRun: (id: ConnectionId, signal: AbortSignal) => Promise<BalanceRun | null>
  /** Returns why groups are missing from the latest sample of a remote cluster. */
  readonly listUnsampledGroups: (id: ConnectionId) => readonly Caveat[]
  readonly listAlertGaps: (id: ConnectionId) => readonly Caveat[]
  readonly listSamples: (
    id: ConnectionId,
  ) => readonly { readonly metric: string; readonly item: string; readonly value: number }[]
  readonly listLocalClusters: () => readonly Pick<
    LocalClusterStatus,
    'connectionId' | 'settings' | 'state' | 'readyMs' | 'error' | 'nodes' | 'bootstrapServers'
  >[]
}

export interface CheckResult {
  readonly items: readonly Omit<AttentionItem, 'since'>[]
  readonly workloads?: readonly Workload[]
  readonly caveats?: readonly Caveat[]
}

type CheckCall = HealthSources & {
  readonly connectionId: ConnectionId
  /** The same, or the id of an assistant. It selects the masking of the causes, and hides other connections. */
  readonly viewId: ConnectionId
  readonly signal: AbortSignal
}

/** Each name starts a sentence about a failure of its check. A check must not start a service. */
export const HEALTH_CHECKS: Readonly<
  Record<string, (call: CheckCall) => CheckResult | Promise<CheckResult>>
> = {
  Rights: askCluster(findUnchecked),
  Lag: ({ connectionId, listUnsampledGroups }) => ({
    items: [],
    caveats: listUnsampledGroups(connectionId).map(describeLagGap),
  }),
  Alerts: ({ connectionId, listAlertGaps }) => ({ items: [], caveats: listAlertGaps(connectionId) }),
  Controllers: checkControllers,
  'ZooKeeper connections': async ({ access, connectionId, zooKeeper, signal }) => ({
    items: isLocalId(connectionId) ? [] : await zooKeeper.findProblems(access.client(connectionId), signal),
  }),
  'In-sync replicas': askCluster(findUnwritablePartitions),
  Reassignments: askCluster(findReassignments),
  'Streams and share groups': checkGroups,
  Connectors: checkConnectors,
  Queries: checkQueries,
  'Dead letters': checkDeadLetters,
  Clients: checkClients,
  Moves: checkMoves,
  'Tiered topics': checkTiers,
  'Local clusters': checkLocalClusters,
}

/** The checks that ask the brokers. On a large remote cluster, a page gets them once in a round. */
export const BROKER_CHECKS: ReadonlySet<string> = new Set([
  'Rights',
  'Controllers',
  'ZooKeeper connections',
  'In-sync replicas',
  'Reassignments',
  'Streams and share groups',
  'Dead letters',
])

const NOUNS = { connector: 'Connector', mirror: 'Mirror', query: 'Query' }

function askCluster(find: typeof findUnchecked) {
  return async ({ access, connectionId, signal, listLocalClusters }: CheckCall): Promise<CheckResult> => {
    const isStopped = listLocalClusters().some(
      (each) => each.connectionId === connectionId && each.state !== 'running',
    )
    return isStopped ? { items: [] } : find(access.client(connectionId), signal)
  }
}

/** The list of the groups shows which coordinators are silent. */
async function checkGroups(call: CheckCall): Promise<CheckResult> {
  const result = await askCluster(findGroupProblems)(call)
  const client = call.access.peek(call.connectionId)
  return { ...result, items: [...result.items, ...(client ? await findSilentGroups(client, call) : [])] }
}

/** The app knows the controllers of its own clusters without a request. */
async function checkControllers({ access, connectionId, clock, signal }: CheckCall): Promise<CheckResult> {
  return {
    items: isLocalId(connectionId)
      ? []
      : await findMissingController(access.client(connectionId), { clock, signal }),
  }
}

async function checkConnectors(call: CheckCall): Promise<CheckResult> {
  const { connectionId, signal } = call
  const { connectUrls: urls } = await findRunningServices(call, connectionId, signal)
  const caveats: Caveat[] = []
  const lists = urls.map(async (connectUrl) => {
    const connectors = await listWorkloads(
      call.services(),
      { connectionId: call.viewId, connectUrl },
      signal,
    ).catch((error: unknown) => {
      caveats.push(describeGap('Connectors', error))
      return []
    })
    return connectors.map(({ name, state, mirror, problem }) => {
      // An idle mirror notices a stopped cluster only after its requests have timed out.
      const side =
        mirror &&
        state !== 'PAUSED' &&
        state !== 'STOPPED' &&
        findStoppedSide(mirror, call.listLocalClusters())
      return {
        page: mirror ? 'mirror' : 'connector',
        id: name,
        name: mirror?.name ?? name,
        connectUrl,
        problem: side
          ? ({ tone: 'bad', label: 'Copies nothing', text: `${side.settings.name} is stopped.` } as const)
          : problem,
      } as const
    })
  })
  return { ...toResult((await Promise.all(lists)).flat()), caveats }
}

async function checkQueries(call: CheckCall): Promise<CheckResult> {
  const { connectionId, signal } = call
  if (!(await findRunningServices(call, connectionId, signal)).hasKsql) return { items: [] }
  const { queries } = await call.services().ksql.catalog({ connectionId: call.viewId }, { signal })
  return toResult(
    queries.map((query) => ({
      page: 'query',
      id: query.id,
      name: queryNameOf(query),
      problem: findQueryProblem(query),
    })),
  )
}

async function checkDeadLetters(call: CheckCall): Promise<CheckResult> {
  if (!call.hasSamples) return { items: [] }
  const { connectionId, signal } = call
  const { connectUrls } = await findRunningServices(call, connectionId, signal)
  const lists = await Promise.all(
    connectUrls.map((connectUrl) =>
      call
        .services()
        .connect.list({ connectionId, connectUrl }, { signal })
        // The check of the connectors reports a worker that does not answer.
        .catch(() => null),
    ),
  )
  const configured = lists
    .flatMap((list) => list?.connectors ?? [])
    .map(({ config }) => config['errors.deadletterqueue.topic.name'])
  const names = (await listTopics(call)).filter(
    (name) => DEAD_LETTER_TOPIC_PATTERN.test(name) || configured.includes(name),
  )
  if (names.length === 0) return { items: [] }
  const { topics, periodSeconds = 0 } = await call.readTraffic(call.connectionId, call.signal)
  const minutes = Math.round(periodSeconds / 60)
  return {
    items: names.flatMap((topic) => {
      const rate = topics.get(topic)?.recordsPerSec ?? 0
      return rate === 0
        ? []
        : {
            id: `dead-letters-${topic}`,
            tone: 'notice',
            title: `${topic} is receiving dead letters`,
            reason: `${formatRate(rate)} in the last ${minutes > 1 ? `${minutes} minutes` : 'minute'}`,
            destination: { page: 'deadLetters', topic },
          }
    }),
  }
}

/** A serious finding is a notice, because the application is at fault and the cluster is not broken. */
async function checkClients({ findLab, connectionId }: CheckCall): Promise<CheckResult> {
  const list = await findLab(connectionId)?.clients.list({ periodMs: HOUR_MS })
  return {
    items: (list?.clients ?? []).flatMap(({ name, connectionCount, findings: [worst] }) =>
      connectionCount > 0 && worst?.severity === 'serious'
        ? {
            id: `client-${name}`,
            tone: 'notice',
            title: `Client ${name}: ${worst.label.toLowerCase()}`,
            reason: worst.message,
            destination: { page: 'client', client: name },
          }
        : [],
    ),
  }
}

async function checkMoves({ readBalanceRun, connectionId, signal }: CheckCall): Promise<CheckResult> {
  const run = await readBalanceRun(connectionId, signal)
  if (run === null || run.state === 'done' || run.state === 'cancelled') return { items: [] }
  const reason =
    run.state === 'interrupted' ? 'It was interrupted, and its throttle is still set.' : run.message
  return {
    items:
      reason === null
        ? []
        : [
            {
              id: 'move',
              tone: 'notice',
              title: 'A reassignment has stalled',
              reason,
              destination: { page: 'balancer' },
            },
          ],
  }
}

function checkTiers({ listSamples, connectionId }: CheckCall): CheckResult {
  const failing = listSamples(connectionId).filter(
    ({ metric, value }) => metric === 'remote_failing_replicas' && value > 0,
  )
  return {
    items: [...new Set(failing.map(({ item }) => item))].map((topic) => ({
      id: `tier-${topic}`,
      tone: 'bad',
      title: `Tiered storage fails for ${topic}`,
      reason: 'Its segments cannot be copied to the remote tier, or read from it',
      destination: { page: 'topic', topic },
    })),
  }
}

/** Another cluster counts only if it has failed. Stopping one is ordinary, and a mirror reports its stopped side itself. */
function checkLocalClusters({ listLocalClusters, connectionId, viewId }: CheckCall): CheckResult {
  const clusters = isLocalId(connectionId)
    ? listLocalClusters().filter((each) => viewId === connectionId || each.connectionId === connectionId)
    : []
  return {
    items: clusters.flatMap(({ connectionId: id, state, settings, error }) => {
      const isDown = state === 'failed' || (state === 'stopped' && id === connectionId)
      return isDown
        ? {
            id: `cluster-${id}`,
            tone: id === connectionId ? 'bad' : 'notice',
            title: `${settings.name} ${state === 'failed' ? 'has failed' : 'is stopped'}`,
            reason: error ?? 'Its clients and mirrors cannot connect',
            destination: { page: 'localCluster' },
          }
        : []
    }),
  }
}

export function describeLagGap(caveat: Caveat): Caveat {
  return { ...caveat, message: `Lag was not checked for all groups: ${caveat.message}` }
}

export function describeGap(what: string, error: unknown): Caveat {
  return toFailureCaveat(error, `${what} were not checked: ${asSentence(describeError(error))}`)
}

function toResult(entries: readonly (Workload & { readonly problem: FlowProblem | null })[]): CheckResult {
  return {
    workloads: entries.map(({ page, id, name, connectUrl }) => ({ page, id, name, connectUrl })),
    items: entries.flatMap(({ problem, ...destination }) => {
      const { page, id, name, connectUrl } = destination
      return problem === null
        ? []
        : {
            id: `${page}-${id}${connectUrl === undefined ? '' : ` ${connectUrl}`}`,
            tone: problem.tone,
            title: `${NOUNS[page]} ${name}: ${problem.label.toLowerCase()}`,
            reason: problem.text,
            destination,
          }
    }),
  }
}

async function listTopics({ access, connectionId, signal }: CheckCall): Promise<string[]> {
  return [...(await access.client(connectionId).metadata({ signal })).topics.keys()]
}
