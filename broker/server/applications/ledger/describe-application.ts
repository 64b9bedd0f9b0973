/** Turns the record of an application into what users see. */
import { MINUTE_MS, SECOND_MS } from '../../../base/index.ts'
import {
  ANONYMOUS_LOGIN,
  type Application,
  type ApplicationDetail,
  isDefaultName,
  type Permission,
  type Tally,
  type TopicUse,
} from '../../../model/index.ts'
import type { View } from '../findings/draft.ts'
import { listFindings } from '../findings/list-findings.ts'
import { MAX_TALLIES, type Tallies } from '../tallies.ts'

const RATE_SECONDS = 10
const TREND_STEPS = 60
const TIMELINE_STEPS = 150

/** A health check sends these requests, and so does a client that has been created but is never used. */
const PREPARING_APIS: ReadonlySet<string> = new Set([
  'ApiVersions',
  'SaslHandshake',
  'SaslAuthenticate',
  'Metadata',
  'DescribeCluster',
  'DescribeTopicPartitions',
  'FindCoordinator',
  'InitProducerId',
  'GetTelemetrySubscriptions',
  'PushTelemetry',
])

/** The operations that include another one, as in Kafka's authorizer. */
const IMPLIED_BY: Readonly<Record<string, readonly string[]>> = {
  DESCRIBE: ['READ', 'WRITE', 'DELETE', 'ALTER'],
  DESCRIBE_CONFIGS: ['ALTER_CONFIGS'],
}

/** Returns the row of an application. */
export function summarizeApplication(view: View): Application {
  const { application, ledger, nowMs, periodMs } = view
  const { name, tallies, timeline, instances, isConnected } = application
  const groups = [...new Set([...tallies.subjects('member'), ...tallies.subjects('commit')])]
  const memberCounts = groups.map(
    (group) =>
      [...(ledger.groups.get(group)?.members.values() ?? [])].filter(({ identity }) =>
        application.parts.has(identity.part),
      ).length,
  )
  const connectedIds = new Set(
    instances
      .filter(({ connectionCount }) => connectionCount > 0)
      .map(({ clientId, host }) => `${host} ${clientId}`),
  )
  const recentSteps = timeline.read({
    toMs: nowMs - SECOND_MS,
    periodMs: RATE_SECONDS * SECOND_MS,
    maxCount: RATE_SECONDS,
  }).steps
  const rateOf = (count: 'writtenCount' | 'readCount') =>
    recentSteps.reduce((sum, step) => sum + step[count], 0) / RATE_SECONDS
  return {
    name,
    software: application.software,
    framework: application.framework,
    principals: application.logins.map((user) => `User:${user}`),
    isOwn: application.isOwn,
    hasWorked: tallies.subjects('request').some((api) => !PREPARING_APIS.has(api)),
    connectionCount: instances.reduce((sum, { connectionCount }) => sum + connectionCount, 0),
    instanceCount: isConnected ? Math.max(connectedIds.size, ...memberCounts) : 0,
    lastAtMs: application.lastAtMs,
    writes: listTopics(tallies, 'write'),
    reads: listTopics(tallies, 'read'),
    groups,
    transactionalIds: tallies.subjects('transaction'),
    settings: Object.fromEntries(
      tallies.subjects('setting').map((setting) => [setting, listCurrentValues(tallies, setting)]),
    ),
    writtenPerSec: rateOf('writtenCount'),
    readPerSec: rateOf('readCount'),
    trend: timeline
      .read({ toMs: nowMs, periodMs, maxCount: TREND_STEPS })
      .steps.map((step) => step.writtenCount + step.readCount),
    errors: [...tallies.list('error'), ...tallies.list('malformed'), ...tallies.list('injected')]
      .filter(({ lastAtMs }) => lastAtMs >= nowMs - periodMs)
      .map(({ kind, subject, detail, count }) => ({
        api: subject,
        error: detail,
        count,
        isInjected: kind === 'injected',
      }))
      .sort((a, b) => b.count - a.count),
    findings: listFindings(view),
  }
}

/** Returns the page of an application. `timelineMs` is the period of its timeline and its events. */
export function describeApplication(view: View, timelineMs: number): Omit<ApplicationDetail, 'gaps'> {
  const { application, ledger, nowMs } = view
  const { tallies } = application
  const { stepMs, steps } = application.timeline.read({
    toMs: nowMs,
    periodMs: timelineMs,
    maxCount: TIMELINE_STEPS,
  })
  const commits = tallies.total('commit')
  const logins = tallies.list('allowedTo')
  const userOf = ({ detail }: Tally) => detail.split(' ').slice(2).join(' ')
  return {
    ...summarizeApplication(view),
    parts: [...application.parts]
      .filter(([, { identity }], _, all) => identity.login !== null || all.length === 1)
      .map(([name, { reason, isAssigned }]) => ({ name, reason, isAssigned }))
      .sort((a, b) => a.name.localeCompare(b.name)),
    caveat: findCaveat(application),
    instances: application.instances,
    batchCount: tallies.total('write').count,
    writtenBytes: tallies.total('writtenBytes').amount,
    commitCount: commits.count,
    commitIntervalMs:
      commits.count < 2 ? null : Math.round((commits.lastAtMs - commits.firstAtMs) / (commits.count - 1)),
    stepMs,
    timeline: steps,
    events: application.events
      .filter(({ atMs }) => atMs >= nowMs - timelineMs)
      .sort((a, b) => a.atMs - b.atMs),
    permissions: listPermissions(tallies.list('allowed')),
    permissionsByPrincipal: Object.fromEntries(
      [...new Set(logins.map(userOf))].map((user) => [
        `User:${user}`,
        listPermissions(logins.filter((tally) => userOf(tally) === user)),
      ]),
    ),
    registryCalls: ledger.registryCalls.toReversed(),
  }
}

/** Returns a sentence if facts about the application did not fit. */
export function listApplicationGaps({ name, tallies, isOwn }: View['application']): string[] {
  return tallies.isIncomplete && !isOwn
    ? [
        `${name} needs more than ${MAX_TALLIES} counters, so some of its topics, findings and permissions are missing.`,
      ]
    : []
}

function findCaveat({ parts }: View['application']): string | null {
  const guessed = [...parts.values()].find(
    ({ identity: { name, login, isSuperUser }, isAssigned }) =>
      isDefaultName(name) && !isAssigned && (login === ANONYMOUS_LOGIN || isSuperUser),
  )
  return guessed === undefined
    ? null
    : `${guessed.identity.name} is a default client id, so the brokers cannot tell for sure which program uses a connection. Set client.id, or assign the parts.`
}

function listTopics(tallies: Tallies, kind: 'write' | 'read'): TopicUse[] {
  return tallies.subjects(kind).map((topic) => {
    const { amount, lastAtMs } = tallies.total(kind, topic)
    return { topic, recordCount: amount, lastAtMs }
  })
}

function listCurrentValues(tallies: Tallies, setting: string): string[] {
  const newestAtMs = tallies.total('setting', setting).lastAtMs
  return tallies
    .list('setting', setting)
    .filter(({ lastAtMs }) => lastAtMs > newestAtMs - MINUTE_MS)
    .map(({ detail }) => detail)
}

function listPermissions(allowed: readonly Tally[]): Permission[] {
  return [...new Set(allowed.map(({ subject }) => subject))]
    .sort()
    .filter(Boolean)
    .flatMap((resourceName) => {
      const accesses = allowed
        .filter(({ subject }) => subject === resourceName)
        .map(({ detail }) => detail.split(' ', 2).join(' '))
        .sort()
      return accesses.flatMap((access) => {
        const [resourceType = '', operation = ''] = access.split(' ')
        return IMPLIED_BY[operation]?.some((other) => accesses.includes(`${resourceType} ${other}`))
          ? []
          : { resourceType, resourceName, operation }
      })
    })
}
