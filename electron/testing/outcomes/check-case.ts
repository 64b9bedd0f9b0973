/** Makes one mutation and its undo under a fault, and compares what Loupe reports with what the witness reads. */
import assert from 'node:assert/strict'
import type { Random } from '#broker/base/random'
import type { ActivityEntry } from '#contract/app/activity'
import type { Fate } from './faulty-link.ts'
import type { Lane } from './lane.ts'
import { type Case, type Plan, planChange, type Report, type Scenario, toReport } from './scenario.ts'
import type { Facts } from './witness.ts'

/** What happens to one request, and what else happens: before that request, after it, or between plan and change. */
export const FAULTS = [
  { fate: 'lose-answer' },
  { event: 'interfere', when: 'planned' },
  { fate: 'cut' },
  { event: 'interfere', when: 'before' },
  { fate: 'lose-answer', event: 'revoke', when: 'after' },
  { fate: 'lose-request' },
  { fate: 'lose-answer', event: 'interfere', when: 'after' },
  { event: 'revoke', when: 'before' },
  { fate: 'lose-request', isRepeated: true },
] as const satisfies readonly Fault[]

export interface Fault {
  readonly fate?: Fate
  /** True if every later request of the same kind has that fate too. */
  readonly isRepeated?: boolean
  readonly event?: 'interfere' | 'revoke'
  readonly when?: 'planned' | 'before' | 'after'
}

/** The requests that a mutation and its undo make without a fault. */
export type Requests = Record<'change' | 'undo', readonly string[]>

export interface Run extends Case {
  readonly lane: Lane
  readonly scenario: Scenario
  readonly random: Random
  readonly count: (name: string) => void
}

/** A producer or a waiting reset would go on for minutes. The other mutations give up sooner. */
const MAX_FAULT_MS = 6_000
const WRITES =
  /^(Create|Delete|Alter|IncrementalAlter|Elect|OffsetCommit|OffsetDelete|LeaveGroup|Produce|WriteTxn|POST|PUT|PATCH|DELETE)/

/** Returns the requests that were made. */
export async function checkCase(run: Run, fault: Fault, known: Requests): Promise<Requests> {
  const { scenario } = run
  await scenario.arrange?.(run)
  const change = await attempt(run, { plan: scenario.plan, fault, requests: known.change })
  const isApplied = (facts: Facts) =>
    Object.entries(scenario.effect).every(([path, value]) => {
      const values = Object.keys(facts).flatMap((key) => (key.startsWith(path) ? facts[key] : []))
      return value === null
        ? values.length === 0
        : values.length > 0 && (value === '*' || values[0] === value)
    })
  judge(run, change, { isApplied, binding: scenario.binding })
  const undo = change.entry?.undo ?? null
  if (change.hasInterference || change.ownChanges.length === 0) return { change: change.requests, undo: [] }
  const mayLackUndo =
    scenario.hasUndo === 'if-read' && (fault.isRepeated || fault.fate === 'cut' || fault.event === 'revoke')
  if (change.outcome === 'applied' && !mayLackUndo)
    assert.equal(undo !== null, scenario.hasUndo !== undefined, `an undo is offered: ${change.trace}`)
  if (undo === null) return { change: change.requests, undo: [] }
  const undone = await attempt(run, {
    plan: planChange(() => undo, true),
    fault,
    requests: known.undo,
    isUndo: true,
  })
  judge(run, undone, { isApplied: (facts) => listChanges(change.start, facts).length === 0 })
  if (undone.outcome === 'applied')
    assert.notEqual(
      (await readEntries(run)).find(({ id }) => id === change.entry?.id)?.undoneBy ?? null,
      null,
      `the entry is undone: ${undone.trace}`,
    )
  return { change: change.requests, undo: undone.requests }
}

type Attempt = Awaited<ReturnType<typeof attempt>>

async function attempt(
  run: Run,
  step: {
    readonly plan: Plan
    readonly fault: Fault
    readonly requests: readonly string[]
    readonly isUndo?: boolean
  },
) {
  const { app, connectionId, witness, lane, scenario, random } = run
  const { fault } = step
  const pick = <Item>(items: readonly Item[]) => items[random.below(Math.max(1, items.length))]
  const read = async () => ({ ...(await witness.read(scenario.area)), ...(await scenario.read?.(run)) })
  // Most faults hit a request that writes. Requests can overtake each other, so each kind is counted by itself.
  const places = step.requests.map(
    (name, index) => `${name} ${step.requests.slice(0, index).filter((each) => each === name).length}`,
  )
  const writes = places.filter((each) => WRITES.test(each))
  const place = pick([writes.at(-1), writes.at(-1), pick(writes), pick(places)])
  const interference = pick(scenario.interferences)
  const around: Facts[] = []
  let isRevoked = false
  let timer: NodeJS.Timeout | undefined
  let whenRestored: Promise<unknown> | undefined
  const restoreRights = () =>
    (whenRestored ??= lane
      .restoreRights()
      .then(() => witness.waitForBrokers())
      .then(() => app.access.refresh({ connectionId })))
  const causeEvent = async () => {
    if (fault.event === 'revoke') {
      isRevoked = true
      await lane.revokeRights()
      await witness.waitForBrokers()
      timer = setTimeout(() => void restoreRights(), MAX_FAULT_MS)
    } else if (fault.event === 'interfere' && interference !== undefined) {
      const before = await read()
      await interference(run).catch(() => {}) // its object can be gone
      around.push(before, await read())
    }
  }
  const lastId = (await readEntries(run))[0]?.id ?? 0
  const start = await read()
  // An undo is also bound to what the change has left, however fresh its own plan is.
  if (fault.when === 'planned' && step.isUndo) await causeEvent()
  const apply = await step.plan(run)
  if (fault.when === 'planned' && !step.isUndo) await causeEvent()
  const requests: string[] = []
  let hitName: string | null = null
  let whenCaused: Promise<void> | null = null
  lane.link.decide = async (name) => {
    const isPlace = `${name} ${requests.filter((each) => each === name).length}` === place
    requests.push(name)
    if (fault.when === 'before' ? isPlace : fault.when === 'after' && hitName !== null)
      whenCaused ??= (fault.when === 'after' ? lane.link.whenLost : Promise.resolve()).then(causeEvent)
    if (isPlace) {
      hitName = name
      if (fault.event === undefined) timer = setTimeout(endFault, MAX_FAULT_MS)
    }
    if (!isPlace || fault.when === 'before') await whenCaused
    if (isRevoked && name === name.toUpperCase()) return 'forbid'
    return isPlace || (fault.isRepeated && name === hitName) ? (fault.fate ?? 'pass') : 'pass'
  }
  const endFault = () => {
    lane.link.decide = async () => 'pass'
    lane.link.isDown = false
  }
  const report = await apply().finally(() => {
    endFault()
  })
  await Promise.resolve(whenCaused)
  clearTimeout(timer)
  if (isRevoked) await restoreRights()
  const readNewEntries = async () =>
    (await readEntries(run)).filter(({ id, kind }) => id > lastId && kind === 'change')
  const firstEntries = await readNewEntries()
  const isOpen = firstEntries.some(({ doubt }) => doubt === 'open')
  if (isOpen) await app.changes.settle({ connectionId })
  const entries = isOpen ? await readNewEntries() : firstEntries
  const [firstEntry, entry] = scenario.isComposite ? [] : [firstEntries[0], entries[0]]
  const end = await read()
  const [beforeEvent = end, afterEvent = end] = around
  const outcome = entry === undefined ? report : toEntryReport(entry)
  const differences = [beforeEvent, afterEvent, end].map((facts, index) => {
    const earlier = [start, beforeEvent, afterEvent][index] ?? {}
    return listChanges(earlier, facts).map((path) => `${path}=${facts[path]}`)
  })
  const trace = JSON.stringify({
    isUndo: step.isUndo,
    fault,
    place,
    report,
    error: entry?.error,
    differences,
    requests: requests.join(),
  })
  run.count(report === outcome ? report : `${report}, then ${outcome}`)
  return {
    fault,
    report,
    outcome,
    entry,
    entries,
    firstEntry,
    requests,
    trace,
    start,
    end,
    beforeEvent,
    otherChanges: listChanges(beforeEvent, afterEvent),
    hasInterference: listChanges(beforeEvent, afterEvent).length > 0,
    lateChanges: listChanges(afterEvent, end),
    ownChanges: [...listChanges(start, beforeEvent), ...listChanges(afterEvent, end)],
  }
}

function judge(
  { scenario }: Run,
  attempted: Attempt,
  {
    isApplied,
    binding,
  }: { readonly isApplied: (facts: Facts) => boolean; readonly binding?: Scenario['binding'] },
): void {
  const { fault, report, outcome, entry, firstEntry, ownChanges, otherChanges, hasInterference } = attempted
  const check = (condition: boolean, claim: string) =>
    assert(condition, `Not true: ${claim}. ${attempted.trace}`)
  const planned = [
    ...Object.keys(scenario.effect),
    ...(outcome === 'partial' ? (scenario.betweenSteps ?? []) : []),
  ]
  const isPlanned = (path: string) => planned.some((start) => path.startsWith(start))
  // Without an id in the request, nothing protects the moment between the last reading and the request.
  const isRace =
    hasInterference && fault.when !== 'planned' && binding !== 'request' && attempted.lateChanges.length > 0
  check(isRace || ownChanges.every(isPlanned), 'nothing outside the plan has changed')
  if (attempted.entries.length === 0)
    check(report !== 'applied' && ownChanges.length === 0, 'a change is in the activity log')
  else if (firstEntry !== undefined)
    check(
      toEntryReport(firstEntry) === report || report === 'unknown',
      'the activity log says what the user was told',
    )
  check(
    attempted.entries.every(({ doubt }) => doubt !== 'open'),
    'an unknown outcome is settled when the cluster answers again',
  )
  if (outcome === 'applied')
    check(hasInterference || isApplied(attempted.end), 'an applied change has its effect')
  if (outcome === 'not-applied')
    check(ownChanges.length === 0, 'a change that was not applied has changed nothing')
  if (outcome === 'partial')
    check(hasInterference || !isApplied(attempted.end), 'a change that is applied in part is not complete')
  if (outcome === 'unknown' && entry !== undefined)
    check(hasInterference || scenario.isUnreadable === true, 'an outcome that can be read is known')
  if (fault.event === undefined && fault.fate === undefined)
    check(report === 'applied', 'a change without a fault is applied')
  const isReplaced = otherChanges.some((path) => isPlanned(path) || path === 'topic/a/id')
  const isBound = binding === 'request' || (binding !== 'never' && fault.when === 'planned')
  if (isReplaced && isBound)
    check(attempted.lateChanges.length === 0, 'an object that the plan did not show stays as it is')
  if (isReplaced && isBound && fault.when === 'planned')
    check(report === 'not-applied', 'an outdated plan is refused')
}

function toEntryReport({ doubt, error }: ActivityEntry): Report {
  return doubt === undefined ? toReport(error) : 'unknown'
}

async function readEntries({ app, connectionId }: Run): Promise<readonly ActivityEntry[]> {
  for await (const { entries } of app.activity.watch({
    connectionId,
    search: '',
    show: 'changes',
    sinceMs: null,
  }))
    return entries
  return []
}

function listChanges(before: Facts, after: Facts): string[] {
  return Object.keys({ ...before, ...after }).filter((path) => before[path] !== after[path])
}
