/** The applications of a cluster, as they follow from its parts. */
import { type ClientIdentity, STREAMS_PART, toApplicationName } from '../../../model/index.ts'
import { ApplicationRecord } from './application-record.ts'
import { type JoinedPart, joinParts } from './join-parts.ts'
import { nameApplications } from './name-applications.ts'
import { Part } from './part.ts'

/** Beyond this number, the least useful part is forgotten. */
export const MAX_PARTS = 500

/** An application keeps its record while it only grows, because the record knows more than the sum of its parts. */
export class Applications {
  hasForgottenParts = false
  /** The least recently active first. */
  readonly parts = new Map<string, Part>()
  readonly #assignments: ReadonlyMap<string, string>
  #byName = new Map<string, ApplicationRecord>()
  #pinnedParts: ReadonlySet<string> = new Set()
  #pinned: ApplicationRecord | null = null
  #isStale = false

  /** Call `regroup` after a change of `assignments`. */
  constructor(assignments: ReadonlyMap<string, string>) {
    this.#assignments = assignments
  }

  get all(): ApplicationRecord[] {
    if (this.#isStale) this.regroup()
    return [...this.#byName.values()]
  }

  get(name: string): ApplicationRecord | undefined {
    if (this.#isStale) this.regroup()
    return this.#byName.get(name)
  }

  /** Returns the application of this name, or else those that use it as a client id. */
  find(name: string): ApplicationRecord[] {
    const exact = this.get(name)
    if (exact !== undefined) return [exact]
    // `count-admin` has been the name of a part of the Kafka Streams application `count`.
    for (const id of [toApplicationName(name), name.replace(STREAMS_PART, '')]) {
      const found = this.all.filter((each) => each.name === id || each.aliases.has(id))
      if (found.length > 0) return found
    }
    return []
  }

  /** Returns the part of a client, which is new if it was not known. */
  touch(identity: ClientIdentity, nowMs: number): Part {
    const part = this.parts.get(identity.part) ?? new Part(identity, nowMs)
    this.parts.delete(identity.part)
    if (this.parts.size === MAX_PARTS) this.#forgetOne()
    this.parts.set(identity.part, part)
    // The first request of a connection can come before its software is known.
    if (identity.software !== '') part.identity = identity
    part.hasStreamThread ||= identity.clientId.includes('-StreamThread')
    this.#isStale = true
    return part
  }

  /** Keeps the parts of these applications in one record until `unpin`, and returns it. */
  pin(applications: readonly ApplicationRecord[]): ApplicationRecord | null {
    const names = applications.flatMap(({ parts }) => [...parts.keys()])
    this.#pinnedParts = new Set(names)
    this.regroup()
    this.#pinned = this.parts.get(names[0] ?? '')?.application ?? null
    return this.#pinned
  }

  forget(isForgotten: (clientId: string) => boolean): void {
    for (const [name, { identity }] of this.parts) if (isForgotten(identity.clientId)) this.parts.delete(name)
    this.#isStale = true
  }

  unpin(): void {
    this.#pinnedParts = new Set()
    this.#pinned = null
    this.#isStale = true
  }

  regroup(): void {
    this.#isStale = false
    const parts = [...this.parts.values()].sort((a, b) => a.firstAtMs - b.firstAtMs)
    const corrections = { assignments: this.#assignments, pinnedParts: this.#pinnedParts }
    const next = [...nameApplications(joinParts(parts, corrections))].map(([name, entries]) => ({
      name,
      entries,
      record: this.#collect(entries),
    }))
    for (const part of parts) part.application = null
    for (const { name, entries, record } of next) {
      record.setParts(name, entries.map(describePart))
      for (const { part } of entries) part.application = record
    }
    this.#byName = new Map(next.map(({ name, record }) => [name, record]))
    if (this.#pinned !== null) this.#pinnedParts = new Set(this.#pinned.parts.keys())
  }

  /** Returns a record with the history of these parts. */
  #collect(entries: readonly JoinedPart[]): ApplicationRecord {
    const parts = new Set(entries.map(({ part }) => part))
    const isWhole = (application: ApplicationRecord) => {
      const earlier = [...application.parts.keys()].flatMap((name) => this.parts.get(name) ?? [])
      const loggedIn = earlier.filter(({ identity }) => identity.login !== null)
      return (loggedIn.length > 0 ? loggedIn : earlier).every((part) => parts.has(part))
    }
    const wholes = [...new Set([...parts].flatMap(({ application }) => application ?? []))].filter(isWhole)
    const record = wholes.find((each) => each === this.#pinned) ?? wholes[0] ?? new ApplicationRecord('')
    for (const whole of wholes) if (whole !== record) record.absorb(whole)
    for (const part of parts)
      if (!wholes.some((whole) => whole === part.application)) record.absorb(part.record)
    return record
  }

  /** A flood of short connections must not push out the parts that have done something. */
  #forgetOne(): void {
    const find = (isDispensable: (record: ApplicationRecord) => boolean) => {
      for (const { record } of this.parts.values()) if (isDispensable(record)) return record
      return undefined
    }
    const record =
      find((each) => !each.hasTraffic && !each.isConnected) ??
      find((each) => !each.hasTraffic) ??
      find((each) => !each.isConnected) ??
      find(() => true)
    this.parts.delete(record?.name ?? '')
    this.hasForgottenParts = true
  }
}

function describePart({ part: { identity }, meaning, assignedTo, reason }: JoinedPart) {
  return {
    identity,
    meaning,
    isAssigned: assignedTo !== undefined,
    reason: assignedTo === undefined ? reason : 'You assigned it',
  }
}
