import { BoundedCache } from '../../../base/index.ts'
import type {
  ApplicationEvent,
  ClientIdentity,
  ClientReport,
  Framework,
  IdMeaning,
  Instance,
  ReadRange,
  Tally,
} from '../../../model/index.ts'
import { Tallies } from '../tallies.ts'
import { Progress } from './progress.ts'
import { Timeline } from './timeline.ts'

const MAX_INSTANCES = 200
const MAX_EVENTS = 300
const MAX_READ_PARTITIONS = 2_000
const MAX_RANGES_PER_PARTITION = 16
const MAX_HASHED_TOPICS = 200

interface InstanceRecord {
  readonly identity: ClientIdentity
  /** By observer. */
  readonly connectionCounts: Map<object, number>
  lastAtMs: number
}

interface PartRecord {
  readonly identity: ClientIdentity
  readonly meaning: IdMeaning
  readonly reason: string
  readonly isAssigned: boolean
}

/** All that the brokers have reported about one application, or about one part. */
export class ApplicationRecord {
  /** It can change when parts join. */
  name: string
  /** Empty in the record of a part. */
  parts: ReadonlyMap<string, PartRecord> = new Map()
  isOwn = true
  lastAtMs = 0
  /** True once it has written or read. */
  hasTraffic = false
  readonly tallies = new Tallies()
  readonly timeline = new Timeline()
  readonly progress = new Progress()
  readonly events: ApplicationEvent[] = []
  /** For each topic, the hash functions that explain its newest keys, and the number of those keys. */
  readonly hashing = new BoundedCache<
    string,
    { readonly hashes: readonly string[]; readonly keyCount: number }
  >(MAX_HASHED_TOPICS)
  readonly #instances = new Map<string, InstanceRecord>()
  readonly #deliveredRanges = new BoundedCache<string, Pick<ReadRange, 'offset' | 'endOffset'>[]>(
    MAX_READ_PARTITIONS,
  )

  constructor(name: string) {
    this.name = name
  }

  get instances(): Instance[] {
    const instances = new Map<string, Instance>()
    for (const { identity, connectionCounts, lastAtMs } of this.#instances.values()) {
      const { clientId, host, software } = identity
      const key = `${host}\n${software}\n${clientId}`
      const other = instances.get(key)
      instances.set(key, {
        clientId,
        host,
        software,
        lastAtMs: Math.max(lastAtMs, other?.lastAtMs ?? 0),
        connectionCount: [...connectionCounts.values()].reduce(
          (sum, count) => sum + count,
          other?.connectionCount ?? 0,
        ),
      })
    }
    return [...instances.values()]
  }

  /** The most recently active first. */
  get software(): string[] {
    return [
      ...new Set(
        this.instances.sort((a, b) => b.lastAtMs - a.lastAtMs).flatMap(({ software }) => software || []),
      ),
    ]
  }

  get isConnected(): boolean {
    for (const { connectionCounts } of this.#instances.values()) if (connectionCounts.size > 0) return true
    return false
  }

  /** The client ids of its parts, and the names in them. */
  get aliases(): Set<string> {
    return new Set(
      [...this.parts.values()].flatMap(({ identity, meaning }) => [
        identity.name,
        meaning.stem ?? identity.name,
      ]),
    )
  }

  get logins(): string[] {
    return [...new Set([...this.parts.values()].flatMap(({ identity }) => identity.login ?? []))].sort()
  }

  /** Null if its client ids show none, or several. */
  get framework(): Framework | null {
    const frameworks = new Set([...this.parts.values()].flatMap(({ meaning }) => meaning.framework ?? []))
    return frameworks.size === 1 ? ([...frameworks][0] ?? null) : null
  }

  setParts(name: string, parts: readonly PartRecord[]): void {
    this.name = name
    this.parts = new Map(parts.map((part) => [part.identity.part, part]))
    for (const [key, { identity }] of this.#instances)
      if (!this.parts.has(identity.part)) this.#instances.delete(key)
  }

  /** Adds a copy of the history of other parts. */
  absorb(other: ApplicationRecord): void {
    this.isOwn &&= other.isOwn
    this.hasTraffic ||= other.hasTraffic
    this.lastAtMs = Math.max(this.lastAtMs, other.lastAtMs)
    this.tallies.isIncomplete ||= other.tallies.isIncomplete
    for (const tally of other.tallies.all) this.tallies.merge(tally)
    this.timeline.absorb(other.timeline)
    this.progress.absorb(other.progress)
    this.events.push(...other.events)
    this.events.sort((a, b) => a.atMs - b.atMs).splice(0, Math.max(0, this.events.length - MAX_EVENTS))
    for (const [topic, hashing] of other.hashing) this.hashing.set(topic, hashing)
    for (const [key, ranges] of other.#deliveredRanges)
      this.#deliveredRanges.set(
        key,
        [...ranges, ...(this.#deliveredRanges.get(key) ?? [])].slice(0, MAX_RANGES_PER_PARTITION),
      )
    for (const [key, instance] of other.#instances)
      if (this.#instances.size < MAX_INSTANCES)
        this.#instances.set(key, { ...instance, connectionCounts: new Map(instance.connectionCounts) })
  }

  /** Call it before a fact of this time is added. */
  touch({ isOwn }: ClientIdentity, nowMs: number): void {
    this.isOwn &&= isOwn
    this.lastAtMs = Math.max(this.lastAtMs, nowMs)
    this.tallies.nowMs = nowMs
  }

  add(observer: object, report: ClientReport): void {
    this.#updateInstance(observer, report)
    this.tallies.isIncomplete ||= report.isIncomplete
    for (const tally of report.tallies) this.#addTally(tally)
    for (const range of report.reads) {
      this.#addRange(range)
      this.progress.addRead(range)
    }
    for (const commit of report.commits) this.progress.addCommit(commit)
  }

  addEvent(event: ApplicationEvent): void {
    if (this.events.push(event) > MAX_EVENTS) this.events.shift()
  }

  dropConnections(observer: object): void {
    for (const { connectionCounts } of this.#instances.values()) connectionCounts.delete(observer)
  }

  #updateInstance(observer: object, { identity, connectionCount }: ClientReport): void {
    const key = JSON.stringify(identity)
    const instance = this.#instances.get(key) ?? { identity, connectionCounts: new Map(), lastAtMs: 0 }
    instance.lastAtMs = this.lastAtMs
    if (connectionCount === 0) instance.connectionCounts.delete(observer)
    else instance.connectionCounts.set(observer, connectionCount)
    if (this.#instances.set(key, instance).size <= MAX_INSTANCES) return
    for (const [otherKey, other] of this.#instances)
      if (other.connectionCounts.size === 0 || other === instance) {
        this.#instances.delete(otherKey)
        return
      }
  }

  #addTally(tally: Tally): void {
    const { kind, subject, detail, count, amount, firstAtMs: atMs } = tally
    this.tallies.merge(tally)
    if (kind === 'write' || kind === 'read') {
      this.hasTraffic = true
      if (kind === 'read' && amount > 0) this.tallies.count('delivered', subject)
      this.timeline.add(atMs, kind === 'write' ? 'writtenCount' : 'readCount', amount)
    } else if (kind === 'commit') this.timeline.add(atMs, 'commitCount', count)
    else if (kind === 'missingTopic' && this.tallies.total(kind, subject).count === count)
      this.addEvent({ atMs, kind: 'error', text: `Metadata: the topic ${subject} does not exist` })
    // A client repeats this question every second, which would push out all other events.
    else if (kind === 'error' && subject === 'Metadata' && detail === 'UNKNOWN_TOPIC_OR_PARTITION') return
    else if (kind === 'error' || kind === 'injected' || kind === 'malformed')
      this.addEvent({
        atMs,
        kind: kind === 'injected' ? 'fault' : 'error',
        text: `${subject}: ${detail}${count > 1 ? `, ${count} times` : ''}`,
      })
  }

  /** The reports of two leaders can arrive in either order, so one high watermark would not do. */
  #addRange({ topic, topicId, partition, offset, endOffset, recordCount }: ReadRange): void {
    const key = `${topicId} ${partition}`
    const joined = { offset, endOffset }
    const ranges = [joined]
    let overlapCount = 0
    for (const range of this.#deliveredRanges.get(key) ?? []) {
      const overlap = Math.min(endOffset, range.endOffset) - Math.max(offset, range.offset)
      if (overlap < 0) {
        ranges.push(range)
        continue
      }
      overlapCount += overlap
      joined.offset = Math.min(joined.offset, range.offset)
      joined.endOffset = Math.max(joined.endOffset, range.endOffset)
    }
    this.#deliveredRanges.set(key, ranges.slice(0, MAX_RANGES_PER_PARTITION))
    // Markers and compaction leave offsets without a record.
    if (overlapCount > 0)
      this.tallies.count('readAgain', topic).amount += Math.round(
        (overlapCount * recordCount) / (endOffset - offset),
      )
  }
}
