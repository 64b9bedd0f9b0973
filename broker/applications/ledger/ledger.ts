/** Joins the reports of all brokers. It does no I/O, and all its collections have limits. */
import { BoundedCache } from '../../base/bounded-cache.ts'
import type { RecordPlace, RegistryCall } from '../model/application.ts'
import { countOf } from '../model/describe-fault.ts'
import type {
  ClientIdentity,
  GroupChange,
  KeySample,
  ObserverReport,
  OpenTransaction,
} from '../model/messages.ts'
import { clip } from '../tallies.ts'
import { ApplicationRecord } from './application-record.ts'
import { GroupRecord } from './group-record.ts'

/** Beyond this number, the least useful application is forgotten. */
export const MAX_APPLICATIONS = 200
const MAX_GROUPS = 500
const MAX_KEYS = 20_000
const MAX_UNANSWERED_BATCHES = 1_000
const MAX_REGISTRY_CALLS = 200
const MAX_GAPS = 20

/** What is known about the applications of one cluster. */
export class Ledger {
  /** The least recently active first. */
  readonly applications = new Map<string, ApplicationRecord>()
  readonly groups = new BoundedCache<string, GroupRecord>(MAX_GROUPS)
  readonly registryCalls: RegistryCall[] = []
  openTransactions: readonly OpenTransaction[] = []
  /** The records of each unanswered batch that have not been written again. */
  readonly unansweredCounts = new BoundedCache<string, number>(MAX_UNANSWERED_BATCHES)
  readonly #gaps = new BoundedCache<string, null>(MAX_GAPS)
  readonly #keys = new BoundedCache<
    string,
    { readonly name: string; readonly sample: KeySample; readonly moveCount: number }
  >(MAX_KEYS)

  get gaps(): string[] {
    return [...this.#gaps.keys()]
  }

  add(observer: object, { clients, observations }: ObserverReport, nowMs: number): void {
    for (const report of clients) {
      const application = this.#touch(report.identity, nowMs)
      application.add(observer, report)
      for (const sample of report.keys) this.#addKey(application, sample)
    }
    for (const observation of observations) this.#observe(observation)
  }

  /** Returns the application that has used a transactional id last. */
  ownerOf(transactionalId: string): ApplicationRecord | undefined {
    const usedAtMs = ({ tallies }: ApplicationRecord) =>
      tallies.total('transaction', transactionalId).lastAtMs
    return [...this.applications.values()]
      .filter((each) => usedAtMs(each) > 0)
      .sort((a, b) => usedAtMs(b) - usedAtMs(a))[0]
  }

  #observe(observation: ObserverReport['observations'][number]): void {
    const { atMs } = observation
    switch (observation.type) {
      case 'hit':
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
      case 'duplicate': {
        // Every broker expects the retry, and equal records can reach several of them.
        const remainingCount = this.unansweredCounts.get(observation.batchId) ?? 0
        const count = Math.min(remainingCount, observation.count)
        if (count === 0) return
        this.unansweredCounts.set(observation.batchId, remainingCount - count)
        const application = this.#touch(observation.identity, atMs)
        const tally = application.tallies.count('duplicate', observation.topic)
        tally.amount += count
        tally.records = observation.records
        application.addEvent({ atMs, kind: 'duplicate', text: `${countOf(count, 'record')} written twice` })
        return
      }
      case 'transactionTimeout': {
        const id = clip(observation.transactionalId)
        const owner = this.ownerOf(id)
        if (owner === undefined) return
        owner.tallies.nowMs = atMs
        const isGone =
          owner.tallies.total('abandoned', id).lastAtMs >= owner.tallies.total('transaction', id).lastAtMs
        owner.tallies.count('timedOut', id, isGone || !owner.isConnected ? 'gone' : 'alive')
        owner.addEvent({ atMs, kind: 'error', text: `The transaction of ${id} timed out` })
        return
      }
      default:
        this.#changeGroup(observation)
    }
  }

  #changeGroup(change: GroupChange & { readonly atMs: number }): void {
    const groupId = clip(change.group)
    const group = this.groups.get(groupId) ?? new GroupRecord()
    const outcome = group.apply(change)
    if (outcome === null) return
    this.groups.set(groupId, group)
    const { tallies } = this.#touch(outcome.member.identity, change.atMs)
    if (outcome.slowPoll !== undefined) tallies.count('slowPoll', groupId, outcome.slowPoll)
    for (const name of new Set(
      [outcome.member, ...group.members.values()].map(({ identity }) => identity.name),
    ))
      this.applications
        .get(name)
        ?.addEvent({ atMs: change.atMs, kind: 'rebalance', text: `${outcome.reason} (${groupId})` })
  }

  #addKey(application: ApplicationRecord, sample: KeySample): void {
    const { name, hashing } = application
    const before = hashing.get(sample.topic)
    const hashes = sample.hashes.filter((hash) => before?.hashes.includes(hash))
    hashing.set(
      sample.topic,
      before && hashes.length > 0
        ? { hashes, keyCount: before.keyCount + 1 }
        : { hashes: sample.hashes, keyCount: 1 },
    )
    const key = `${sample.digest} ${sample.partitionCount} ${sample.topic}`
    const other = this.#keys.get(key)
    const hasMoved = other !== undefined && other.sample.partition !== sample.partition
    const moveCount = other?.name === name ? other.moveCount + Number(hasMoved) : 0
    this.#keys.set(key, { name, sample, moveCount })
    if (!hasMoved) return
    if (other.name === name) {
      // A new partitioner moves a key once.
      if (moveCount > 1)
        application.tallies.count('spreadKey', sample.topic).records = [other.sample, sample].map(toPlace)
      return
    }
    // Java's hash is the common ground, so the other writer must change.
    const isOwnFault = !sample.hashes.includes('murmur2')
    const culprit = isOwnFault ? application : this.applications.get(other.name)
    if (culprit === undefined) return
    culprit.tallies.nowMs = application.lastAtMs
    culprit.tallies.count('splitKey', sample.topic, isOwnFault ? other.name : name).records = [
      toPlace(other.sample),
      toPlace(sample),
    ]
  }

  #touch({ name, isOwn }: ClientIdentity, nowMs: number): ApplicationRecord {
    const application = this.applications.get(name) ?? new ApplicationRecord(name)
    this.applications.delete(name)
    if (this.applications.size === MAX_APPLICATIONS) this.#forgetOne()
    this.applications.set(name, application)
    application.isOwn &&= isOwn
    application.lastAtMs = Math.max(application.lastAtMs, nowMs)
    application.tallies.nowMs = nowMs
    return application
  }

  /** A flood of short connections must not push out the applications that have done something. */
  #forgetOne(): void {
    const find = (isDispensable: (application: ApplicationRecord) => boolean) => {
      for (const application of this.applications.values()) if (isDispensable(application)) return application
      return undefined
    }
    const application =
      find((each) => !each.hasTraffic && !each.isConnected) ??
      find((each) => !each.hasTraffic) ??
      find((each) => !each.isConnected) ??
      find(() => true)
    this.applications.delete(application?.name ?? '')
    this.#gaps.set(
      `More than ${MAX_APPLICATIONS} applications have connected, so the least active ones were forgotten.`,
      null,
    )
  }
}

function toPlace({ topic, partition, offset }: RecordPlace): RecordPlace {
  return { topic, partition, offset }
}
