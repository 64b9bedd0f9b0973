import type { ClientIdentity, Tally } from '../../../model/index.ts'
import { ApplicationRecord } from './application-record.ts'

/** Maximum number of groups, of topics of one group, and of transactional ids that can join a part to others. */
const MAX_LINKS = 200
/** Without one of these, a part has only looked at the cluster. */
const NOTABLE_KINDS: ReadonlySet<string> = new Set([
  'write',
  'read',
  'member',
  'commit',
  'transaction',
  'error',
  'malformed',
  'denied',
  'typo',
  'onlyInLoupe',
])

/**
 * The connections that the brokers cannot tell apart. A part keeps a record of its own, so that its history can follow it
 * into another application.
 */
export class Part {
  readonly record: ApplicationRecord
  readonly firstAtMs: number
  /** Of its newest connection. */
  identity: ClientIdentity
  /** Null while it belongs to none. */
  application: ApplicationRecord | null = null
  /** The subscribed topics in each group of which it is a member. */
  readonly memberships = new Map<string, Set<string>>()
  /** The groups for which it commits in transactions. */
  readonly transactionGroups = new Set<string>()
  readonly transactionalIds = new Set<string>()
  /** Set if it is the member of a Connect worker. */
  workerGroup: string | null = null
  isNotable = false
  usesTopics = false
  hasFetched = false
  hasStreamThread = false

  constructor(identity: ClientIdentity, nowMs: number) {
    this.identity = identity
    this.firstAtMs = nowMs
    this.record = new ApplicationRecord(identity.part)
  }

  /** Each fact about the part goes into all of these. */
  get records(): ApplicationRecord[] {
    return this.application === null ? [this.record] : [this.record, this.application]
  }

  get endAtMs(): number {
    return this.record.isConnected ? Number.POSITIVE_INFINITY : Math.max(this.firstAtMs, this.record.lastAtMs)
  }

  /** Notes what decides its application. */
  learn({ kind, subject, detail }: Tally): void {
    const add = (names: Set<string>, name: string) => names.size < MAX_LINKS && names.add(name)
    this.isNotable ||= NOTABLE_KINDS.has(kind)
    this.usesTopics ||= kind === 'allowed' && detail.startsWith('TOPIC')
    this.hasFetched ||= kind === 'read'
    if (kind === 'worker') this.workerGroup = subject
    else if (kind === 'transaction') add(this.transactionalIds, subject)
    else if (kind === 'transactionCommit') add(this.transactionGroups, subject)
    else if ((kind === 'member' || kind === 'subscribed') && this.memberships.size < MAX_LINKS) {
      const topics = this.memberships.getOrInsert(subject, new Set())
      if (kind === 'subscribed') add(topics, detail)
    }
  }
}
