/** Joins the reports of all brokers. It does no I/O, and all its collections have limits. */

import { BoundedCache, countOf } from '../../../base/index.ts'
import type {
  ClientIdentity,
  EndLookup,
  GroupChange,
  KeySample,
  ObserverReport,
  OpenTransaction,
  RecordPlace,
  RegistryCall,
} from '../../../model/index.ts'
import { clip } from '../tallies.ts'
import type { ApplicationRecord } from './application-record.ts'
import { Applications, MAX_PARTS } from './applications.ts'
import { Deliveries } from './deliveries.ts'
import { GroupRecord } from './group-record.ts'
import type { Part } from './part.ts'

/** Fewer keys can fit a hash function by chance. */
const MIN_HASHED_KEYS = 5
/** A fault rule can explain the timeout of a transaction this much later. Kafka's default timeout is a minute. */
const FAULT_EFFECT_MS = 90_000
const MAX_GROUPS = 500
const MAX_KEYS = 20_000
const MAX_UNANSWERED_BATCHES = 1_000
const MAX_REGISTRY_CALLS = 200
const MAX_END_LOOKUPS = 2_000
const MAX_GAPS = 20
const MAX_DISTURBANCES = 20

/** A run of "Does it survive?". The findings do not blame the application for what its faults cause. */
export interface Disturbance {
  readonly parts: readonly string[]
  readonly fromMs: number
  /** Infinite while it runs. */
  toMs: number
  /** By topic, the refused records whose producer Loupe has killed. */
  readonly killedWrites: Map<string, number>
}

/** What is known about the applications of one cluster. */
export class Ledger {
  readonly applications: Applications
  readonly groups = new BoundedCache<string, GroupRecord>(MAX_GROUPS)
  readonly deliveries = new Deliveries()
  /** All brokers have reported all that happened before this time. */
  completeUntilMs = 0
  readonly #disturbances: Disturbance[] = []
  /** The duplicates that a third copy can still disprove, by batch. */
  readonly #doubted = new BoundedCache<
    string,
    { readonly identity: ClientIdentity; readonly topic: string; count: number }
  >(MAX_UNANSWERED_BATCHES)
  readonly registryCalls: RegistryCall[] = []
  openTransactions: readonly OpenTransaction[] = []
  misspelledTopics: ReadonlyMap<string, string> = new Map()
  readonly endLookups = new BoundedCache<string, EndLookup & { readonly atMs: number }>(MAX_END_LOOKUPS)
  /** The records of each unanswered batch that have not been written again. */
  readonly unansweredCounts = new BoundedCache<string, number>(MAX_UNANSWERED_BATCHES)
  readonly #gaps = new BoundedCache<string, null>(MAX_GAPS)
  readonly #keys = new BoundedCache<
    string,
    { readonly part: string; readonly sample: KeySample; readonly moveCount: number }
  >(MAX_KEYS)

  constructor(assignments: ReadonlyMap<string, string> = new Map()) {
    this.applications = new Applications(assignments)
  }

  get gaps(): string[] {
    const forgotten = `More than ${MAX_PARTS} clients have connected, so the least active ones were forgotten.`
    return [...this.#gaps.keys(), ...(this.applications.hasForgottenParts ? [forgotten] : [])]
  }

  add(observer: object, { clients, observations }: ObserverReport, nowMs: number): void {
    for (const { identity, tallies } of clients) {
      const part = this.#touch(identity, nowMs)
      for (const tally of tallies) part.learn(tally)
    }
    // Some findings need the reads of one part and the commits of another in one record.
    if (clients.some(({ tallies }) => tallies.length > 0)) this.applications.regroup()
    const commits = clients.flatMap(({ commits: own, identity }) =>
      own.map((commit) => ({ commit, identity, atMs: commit.atMs })),
    )
    for (const report of clients) {
      const part = this.#touch(report.identity, nowMs)
      for (const range of report.reads) this.deliveries.addRead(range, { part, observer })
      for (const record of part.records) record.add(observer, report)
      for (const sample of report.keys) this.#addKey(part, sample)
    }
    // A new member starts at the commit before its join, so their order matters.
    for (const event of [...commits, ...observations].sort((a, b) => a.atMs - b.atMs))
      if ('type' in event) this.#observe(event)
      else this.deliveries.addCommit(event.commit, event.identity)
  }

  /** The caller sets the end. */
  addDisturbance({ parts }: ApplicationRecord, fromMs: number): Disturbance {
    const disturbance = {
      parts: [...parts.keys()],
      fromMs,
      toMs: Number.POSITIVE_INFINITY,
      killedWrites: new Map(),
    }
    if (this.#disturbances.push(disturbance) > MAX_DISTURBANCES) this.#disturbances.shift()
    return disturbance
  }

  listDisturbances({ parts }: ApplicationRecord): Disturbance[] {
    return this.#disturbances.filter((each) => each.parts.some((part) => parts.has(part)))
  }

  /** Call it when an observer has ended. */
  dropConnections(observer: object): void {
    this.deliveries.dropObserver(observer)
    for (const { records } of this.applications.parts.values())
      for (const record of records) record.dropConnections(observer)
  }

  /** Returns the part that has used a transactional id last. */
  ownerOf(transactionalId: string): Part | undefined {
    const usedAtMs = ({ record }: Part) => record.tallies.total('transaction', transactionalId).lastAtMs
    return [...this.applications.parts.values()]
      .filter((each) => usedAtMs(each) > 0)
      .sort((a, b) => usedAtMs(b) - usedAtMs(a))[0]
  }

  #observe(observation: ObserverReport['observations'][number]): void {
    const { atMs } = observation
    switch (observation.type) {
      case 'hit':
        return
      case 'endLookup':
        this.endLookups.set(
          `${observation.partition} ${observation.topic} ${observation.origin}`,
          observation,
        )
        return
      case 'gap':
        this.#gaps.set(observation.text, null)
        return
      case 'registryCall':
        if (this.registryCalls.push(observation.call) > MAX_REGISTRY_CALLS) this.registryCalls.shift()
        return
      case 'unanswered':
        this.unansweredCounts.set(observation.batch.id, observation.batch.digests.length)
        return
      case 'duplicate':
        return this.#addDuplicates(observation)
      case 'repeat':
        return this.#withdrawDuplicates(observation)
      case 'transactionTimeout': {
        const id = clip(observation.transactionalId)
        const owner = this.ownerOf(id)
        if (owner === undefined) return
        const { tallies, isConnected } = owner.application ?? owner.record
        const isGone = tallies.total('abandoned', id).lastAtMs >= tallies.total('transaction', id).lastAtMs
        const isFaulted = tallies.total('injected').lastAtMs > atMs - FAULT_EFFECT_MS
        for (const record of owner.records) {
          record.tallies.nowMs = atMs
          record.tallies.count(
            'timedOut',
            id,
            isGone || !isConnected ? 'gone' : isFaulted ? 'faulted' : 'alive',
          )
          record.addEvent({ atMs, kind: 'error', text: `The transaction of ${id} timed out` })
        }
        return
      }
      default:
        this.#changeGroup(observation)
    }
  }

  /** Every broker expects the retry, and equal records can reach several of them. */
  #addDuplicates(duplicate: Extract<ObserverReport['observations'][number], { type: 'duplicate' }>): void {
    const { batchId, identity, topic, atMs } = duplicate
    const remainingCount = this.unansweredCounts.get(batchId) ?? 0
    const count = Math.min(remainingCount, duplicate.count)
    if (count === 0) return
    this.unansweredCounts.set(batchId, remainingCount - count)
    if (duplicate.doubt !== undefined)
      this.#doubted.getOrCreate(batchId, () => ({ identity, topic, count: 0 })).count += count
    for (const record of this.#touch(identity, atMs).records) {
      const tally = record.tallies.count('duplicate', topic)
      tally.amount += count
      tally.records = duplicate.records
      record.addEvent({ atMs, kind: 'duplicate', text: `${countOf(count, 'record')} written twice` })
    }
  }

  #withdrawDuplicates({ batchId, atMs, ...repeat }: { batchId: string; count: number; atMs: number }): void {
    const doubted = this.#doubted.get(batchId)
    const count = Math.min(doubted?.count ?? 0, repeat.count)
    if (doubted === undefined || count === 0) return
    doubted.count -= count
    for (const { tallies, events } of this.#touch(doubted.identity, atMs).records) {
      tallies.count('duplicate', doubted.topic).amount -= count
      const index = events.findLastIndex(({ kind }) => kind === 'duplicate')
      if (index >= 0 && doubted.count === 0) events.splice(index, 1)
    }
  }

  #changeGroup(change: GroupChange & { readonly atMs: number }): void {
    const groupId = clip(change.group)
    const group = this.groups.get(groupId) ?? new GroupRecord()
    if (change.type === 'join' && group.members.size === 0) this.deliveries.noteStart(groupId)
    const outcome = group.apply(change)
    if (outcome === null) return
    this.groups.set(groupId, group)
    for (const { tallies } of this.#touch(outcome.member.identity, change.atMs).records)
      if (outcome.slowPoll !== undefined) tallies.count('slowPoll', groupId, outcome.slowPoll)
    const records = [outcome.member, ...group.members.values()].flatMap(
      ({ identity }) => this.applications.parts.get(identity.part)?.records ?? [],
    )
    for (const record of new Set(records))
      record.addEvent({ atMs: change.atMs, kind: 'rebalance', text: `${outcome.reason} (${groupId})` })
  }

  #addKey(part: Part, sample: KeySample): void {
    for (const { hashing } of part.records) {
      const before = hashing.get(sample.topic)
      const hashes = sample.hashes.filter((hash) => before?.hashes.includes(hash))
      hashing.set(
        sample.topic,
        before && hashes.length > 0
          ? { hashes, keyCount: before.keyCount + 1 }
          : { hashes: sample.hashes, keyCount: 1 },
      )
    }
    const key = `${sample.digest} ${sample.partitionCount} ${sample.topic}`
    const other = this.#keys.get(key)
    const otherPart = this.applications.parts.get(other?.part ?? '')
    const hasMoved = other !== undefined && other.sample.partition !== sample.partition
    const isSameWriter = otherPart?.identity.origin === part.identity.origin
    const moveCount = other && isSameWriter ? other.moveCount + Number(hasMoved) : 0
    this.#keys.set(key, { part: part.identity.part, sample, moveCount })
    if (!hasMoved || otherPart === undefined) return
    const records = [other.sample, sample].map(toPlace)
    if (isSameWriter) {
      // A new partitioner moves a key once.
      if (moveCount > 1)
        for (const { tallies } of part.records) tallies.count('spreadKey', sample.topic).records = records
      return
    }
    // Java's hash is the common ground, so the other writer must change.
    const [culprit, victim] = sample.hashes.includes('murmur2') ? [otherPart, part] : [part, otherPart]
    const [own, others] = [culprit, victim].map(({ record }) => record.hashing.get(sample.topic))
    const isProven =
      Math.min(own?.keyCount ?? 0, others?.keyCount ?? 0) >= MIN_HASHED_KEYS &&
      !own?.hashes.some((hash) => others?.hashes.includes(hash))
    for (const { tallies } of culprit.records) {
      tallies.nowMs = part.record.lastAtMs
      tallies.count('splitKey', sample.topic, victim.identity.part).records = records
      if (isProven)
        tallies.count(
          'splitHashes',
          sample.topic,
          `It hashes with ${own?.hashes[0]}, and ${victim.identity.name} with ${others?.hashes[0]}.`,
        )
    }
  }

  #touch(identity: ClientIdentity, nowMs: number): Part {
    const part = this.applications.touch(identity, nowMs)
    for (const record of part.records) record.touch(identity, nowMs)
    return part
  }
}

function toPlace({ topic, partition, offset }: RecordPlace): RecordPlace {
  return { topic, partition, offset }
}
