/** What one broker remembers about a client, its connections and one request. */
import { BoundedCache } from '../../../base/index.ts'
import type {
  ClientIdentity,
  ClientReport,
  Commit,
  KeySample,
  MemberJoin,
  ReadRange,
  RecordPlace,
} from '../../../model/index.ts'
import type { RequestContext } from '../../handlers/handler.ts'
import type { BrokerServices } from '../../handlers/services.ts'
import type { ClientSoftware, Session } from '../../handlers/session.ts'
import { Tallies } from '../tallies.ts'
import type { Reporter } from './reporter.ts'

const MAX_MISSED_OFFSETS = 1_000

/** It exists while the client has a connection. */
export class ObservedClient {
  readonly identity: ClientIdentity
  connectionCount = 0
  tallies = new Tallies()
  readonly keys: KeySample[] = []
  readonly reads: ReadRange[] = []
  /** The newest entry of `reads` for each partition. */
  readonly lastReads = new Map<object, ReadRange>()
  /** By partition and group. */
  readonly commits = new Map<string, Commit>()
  /** The offsets that were out of range, by partition, until the next fetch shows the reset. */
  readonly missedOffsets = new BoundedCache<string, number>(MAX_MISSED_OFFSETS)
  /** The time until which the budget for reading keys is spent. */
  keyBudgetAtMs = 0

  /** A late answer can outlive this object, when the client has already connected again. */
  readonly #countConnections: () => number

  constructor(identity: ClientIdentity, countConnections: () => number) {
    this.#countConnections = countConnections
    this.identity = identity
  }

  takeReport(): ClientReport {
    const { identity, tallies } = this
    this.tallies = new Tallies()
    this.lastReads.clear()
    const commits = [...this.commits.values()]
    this.commits.clear()
    return {
      identity,
      connectionCount: this.#countConnections(),
      tallies: tallies.all,
      isIncomplete: tallies.isIncomplete,
      keys: this.keys.splice(0),
      reads: this.reads.splice(0),
      commits,
    }
  }
}

/** What a request tells about a member. */
export type ObservedJoin = Omit<MemberJoin, 'type' | 'identity' | 'connection' | 'partitionCount'> & {
  readonly memberId: string
}

/** The state of one connection. */
export interface ObservedConnection {
  readonly id: string
  readonly clientId: string
  readonly software: ClientSoftware
  /** It changes with the login and the anchor. */
  client: ObservedClient
  readonly hasDefaultId: boolean
  writtenCount: number
  writtenTopic: string
  writeRequestCount: number
  /** The topic under which the connection is counted as a writer. */
  firstTopic?: string
  transactionalId?: string
  /** Resolves when a delayed answer is due. Later answers wait behind it. */
  delay?: Promise<unknown> | undefined
  /** The newest subscription of a KIP-848 member, which its heartbeats do not repeat. */
  join?: ObservedJoin
  lastCommitAtMs?: number
  committedOffsets?: BoundedCache<string, number>
  /** The delivered records of open transactions, by partition and producer. */
  uncommittedReads?: BoundedCache<string, { readonly offset: number; count: number }>
}

/** A request that has been handled. The observers of its API add to the last three fields. */
export interface Exchange {
  readonly connection: ObservedConnection
  readonly context: RequestContext<BrokerServices>
  readonly tallies: Tallies
  readonly reporter: Reporter
  readonly missingTopics: BoundedCache<string, null>
  /** False if the answer does not reach the client. */
  readonly isAnswered: boolean
  /** The code of the error that a rule has caused, or 0. */
  readonly injectedCode: number
  readonly records: RecordPlace[]
  recordCount: number
  problem: string | null
}

/** Counts a permission that a request has used. Two logins can share a client id, so it is also kept for the login. */
export function countAllowed(
  { tallies, context }: { readonly tallies: Tallies; readonly context: { readonly session: Session } },
  name: string,
  access: string,
): void {
  const user = context.session.principal.name
  tallies.count('allowed', name, access)
  if (user !== 'ANONYMOUS') tallies.count('allowedTo', name, `${access} ${user}`)
}
