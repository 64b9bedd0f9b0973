/** How a run causes each fault, and what counts as the recovery from it. */
import { countOf, SECOND_MS } from '../../../base/index.ts'
import {
  type FaultAction,
  FaultError,
  type NewFaultRule,
  REGISTRY_API,
  type SurvivalFault,
  type TallyKind,
} from '../../../model/index.ts'
import type { Tallies } from '../tallies.ts'

const MAX_TOPICS = 10
/** How far a redelivery moves each committed offset back. */
export const REDELIVERED_RECORDS = 50
const REFUSED_WRITES = 3
const REFUSAL = { error: 'NOT_ENOUGH_REPLICAS' }
/** Longer than the 5 s between automatic commits. */
const COMMIT_WAIT_MS = 6 * SECOND_MS
/** The application is dead long before. */
const HELD_ANSWER_MS = 600 * SECOND_MS
const REGISTRY_OUTAGE_MS = 20 * SECOND_MS

/** The means of one run. */
export interface Stage {
  readonly client: string
  readonly tallies: Tallies
  readonly hasRegistryCalls: boolean
  /** Keeps a rule until it has ended, and returns its hits. @throws FaultError if it had none. */
  readonly applyRule: (rule: NewFaultRule, provoke?: () => Promise<void>) => Promise<number>
  /** Returns false if the topic has no record with a schema. */
  readonly writeNewSchema: (topic: string) => Promise<boolean>
  readonly act: (action: FaultAction) => Promise<string>
  /** Has the application killed once the rule has hit, and it has committed or `commitWaitMs` have passed. */
  readonly crashDuring: (rule: NewFaultRule, commitWaitMs: number) => Promise<void>
  /** Returns false if these successes do not follow in time. */
  readonly recover: (recovery: readonly TallyKind[]) => Promise<boolean>
}

/** A fault that has happened. */
export interface CausedFault {
  readonly done: string
  readonly cause: NewFaultRule | FaultAction | null
  /** The successes that must follow, in this order. Null if it is known not to have recovered. */
  readonly recovery: readonly TallyKind[] | null
}

/** Each function throws a FaultError that says why its fault cannot be tested. */
export const CAUSE_FAULT: Readonly<Record<SurvivalFault, (stage: Stage) => Promise<CausedFault>>> = {
  'lost-answer': async ({ client, tallies, applyRule }) => {
    if (!tallies.list('write').some(({ detail }) => detail !== '0'))
      skip('It writes nothing that is acknowledged.')
    const cause = { match: { client, api: 'Produce' }, trigger: { times: 1 }, effect: 'lose-answer' } as const
    await applyRule(cause)
    return { cause, done: 'Wrote one request, and lost its answer.', recovery: ['write'] }
  },
  'refused-write': async ({ client, tallies, applyRule }) => {
    if (tallies.list('write').length === 0) skip('It writes nothing.')
    const cause = { match: { client, api: 'Produce' }, trigger: { times: REFUSED_WRITES }, effect: REFUSAL }
    const done = `Refused ${countOf(await applyRule(cause), 'write')} for lack of replicas.`
    return { cause, done, recovery: ['write'] }
  },
  crash: async ({ client, tallies, crashDuring, recover }) => {
    if (tallies.list('write').length === 0)
      skip('It writes nothing, so the brokers see no moment between a write and a commit.')
    const match = { client, api: 'Produce' }
    const recovery: TallyKind[] =
      tallies.list('member').length > 0 ? ['assigned', 'read', 'write'] : ['write']
    await crashDuring({ match, trigger: { times: 1 }, effect: { delayMs: HELD_ANSWER_MS } }, 0)
    if (!(await recover(recovery)))
      return { cause: null, done: 'Killed it after a write, before its answer.', recovery: null }
    await crashDuring({ match, effect: REFUSAL }, COMMIT_WAIT_MS)
    return {
      cause: null,
      done: 'Killed it after a write, before its answer, and again while it could commit but not write.',
      recovery,
    }
  },
  'leader-change': async ({ tallies, act }) => {
    const topics = [...new Set([...tallies.subjects('write'), ...tallies.subjects('read')])].slice(
      0,
      MAX_TOPICS,
    )
    const actions = topics.map((topic) => ({ action: 'move-leaders', topic }) as const)
    const results = await Promise.allSettled(actions.map((action) => act(action)))
    const cause = actions.find((_, index) => results[index]?.status === 'fulfilled')
    if (cause === undefined) throw results.find((result) => result.status === 'rejected')?.reason
    return {
      cause,
      done: results.flatMap((result) => (result.status === 'fulfilled' ? result.value : [])).join(' '),
      recovery: listTraffic(tallies),
    }
  },
  'failed-commit': async ({ client, tallies, applyRule }) => {
    if (tallies.list('commit').length === 0) requireGroup(tallies)
    const api = tallies.list('request', 'TxnOffsetCommit').length > 0 ? 'TxnOffsetCommit' : 'OffsetCommit'
    const cause = {
      match: { client, api },
      trigger: { times: 2 },
      effect: { error: 'COORDINATOR_NOT_AVAILABLE' },
    }
    return { cause, done: `Refused ${countOf(await applyRule(cause), 'commit')}.`, recovery: ['commit'] }
  },
  rebalance: async ({ tallies, act }) => {
    const cause = { action: 'rebalance', group: requireGroup(tallies) } as const
    return { cause, done: await act(cause), recovery: ['assigned', 'read'] }
  },
  redelivery: async ({ tallies, act }) => {
    const cause = { action: 'redeliver', group: requireGroup(tallies), records: REDELIVERED_RECORDS } as const
    return { cause, done: await act(cause), recovery: ['assigned', 'read'] }
  },
  'registry-outage': async ({ tallies, hasRegistryCalls, applyRule, writeNewSchema }) => {
    if (!hasRegistryCalls) skip('No application has called the registry.')
    const cause = {
      match: { api: REGISTRY_API },
      trigger: { forMs: REGISTRY_OUTAGE_MS },
      effect: { status: 503 },
    }
    let written = ''
    const hitCount = await applyRule(cause, async () => {
      for (const topic of tallies.subjects('delivered').slice(0, MAX_TOPICS))
        if (written === '' && (await writeNewSchema(topic)))
          written = `Repeated a record of ${topic} with a new schema id. `
    })
    return {
      cause,
      done: `${written}Answered ${countOf(hitCount, 'call')} with 503.`,
      recovery: listTraffic(tallies),
    }
  },
}

function listTraffic(tallies: Tallies): TallyKind[] {
  return (['write', 'read'] as const).filter((kind) => tallies.list(kind).length > 0)
}

function requireGroup(tallies: Tallies): string {
  return findGroup(tallies) ?? skip('It is in no group.')
}

/** Returns the group in which an application was last active. Spring's retry and dead letter groups extend the name of the main one. */
export function findGroup(tallies: Tallies): string | undefined {
  const groups = tallies
    .list('member')
    .sort((a, b) => b.lastAtMs - a.lastAtMs)
    .map(({ subject }) => subject)
  if (groups.length === 0) return undefined
  // A client of NestJS joins a group for replies, which has no topics but sends heartbeats.
  const committed = tallies.subjects('commit')
  const reading = [...tallies.subjects('subscribed'), ...committed]
  const last = groups.find((group) => reading.includes(group)) ?? committed[0] ?? groups[0]
  const main = last?.replace(/-(?:retry(?:-\d+)?|dlt)$/, '')
  // A reset clears the tallies, and the next heartbeat of the main group can come seconds after its commits.
  return [...groups, ...committed].find((each) => each === main) ?? last
}

function skip(reason: string): never {
  throw new FaultError('not-found', reason)
}
