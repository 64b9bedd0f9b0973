/** The messages between the supervisor and its observers: the brokers and the registry. They are plain JSON. */
import type { KeptRequest, RecordPlace, RegistryCall, RequestQuery } from './application.ts'
import type { NewFaultRule } from './fault.ts'

/** What is counted. The comments give the subject, the detail and the amount. */
export type TallyKind =
  | 'request' // API
  | 'error' // API, error
  | 'injected' // API, effect
  | 'malformed' // API, reason; requests in a version that Kafka has removed
  | 'onlyInLoupe' // config name, what Kafka lacks
  | 'setting' // name, value
  | 'allowed' // resource name, resource type and operation
  | 'allowedTo' // the same, followed by the user; only after a login
  | 'denied' // the same
  | 'write' // topic, `0`, `1`, `all` or `idempotent`; records
  | 'writtenBytes' // topic; bytes
  | 'dropped' // topic, error; records that were refused with acks=0
  | 'tooLarge' // topic, `record` or `batch`; bytes
  | 'unanswered' // topic; records
  | 'duplicate' // topic; records
  | 'singleWrite' // topic; counts connections that closed after one record
  | 'singleRequest' // topic; counts connections that closed after one Produce request with several records
  | 'writer' // topic of the first write, `opened` or `closed`; counts connections
  | 'refused' // topic, error; records
  | 'resent' // topic; refused records that were written later
  | 'skipped' // topic; offsets that a reset has jumped over
  | 'spreadKey' // topic
  | 'read' // topic, isolation; records
  | 'delivery' // a partition with records in the answer to a fetch
  | 'delivered' // topic; counts reports with records
  | 'readAgain' // topic; records
  | 'aborted' // topic; records
  | 'missingTopic' // topic that a Metadata request has named, and not created; a similar topic at that time
  | 'typo' // topic, the similar topic
  | 'splitKey' // topic, the other part
  | 'splitHashes' // topic, the sentence that names both hash functions
  | 'member' // group
  | 'worker' // group of Connect workers
  | 'subscribed' // group, topic
  | 'assigned' // group
  | 'commit' // group, `ok` or `failed`; quick commits that advance by one record
  | 'transactionCommit' // group
  | 'slowPoll' // group, evidence
  | 'transaction' // transactional id; starts of a new producer
  | 'fenced' // transactional id
  | 'timedOut' // transactional id, `alive`, `gone` or `faulted`
  | 'abandoned' // transactional id; counts connections that closed after a write with it

/** A counter. Its first three fields are its key. */
export interface Tally {
  readonly kind: TallyKind
  readonly subject: string
  readonly detail: string
  count: number
  amount: number
  firstAtMs: number
  lastAtMs: number
  records?: readonly RecordPlace[]
}

/** Who has sent a request. */
export interface ClientIdentity {
  /** The client id without what differs between instances. */
  readonly name: string
  /** The name of its part, which adds the login, and for a default id all else that is known. */
  readonly part: string
  /** The same without the anchor. */
  readonly origin: string
  /** For a default id, what the connection is used for, such as `group billing` or `reads orders`. */
  readonly anchor: string
  /** Null before the login. */
  readonly login: string | null
  readonly isSuperUser: boolean
  readonly clientId: string
  readonly host: string
  /** Empty if the client has not reported it. */
  readonly software: string
  readonly isOwn: boolean
}

/** Where a key was written. The key itself stays in the broker. */
export interface KeySample extends RecordPlace {
  readonly digest: number
  readonly partitionCount: number
  /** The hash functions that select this partition for the key. */
  readonly hashes: readonly string[]
}

/** The records that were delivered from `offset` up to `endOffset`, which is exclusive. */
export interface ReadRange extends RecordPlace {
  readonly topicId: string
  readonly logStartOffset: number
  endOffset: number
  recordCount: number
  /** It is below `endOffset - 1` if the range ends with a marker. */
  lastRecordOffset: number
  atMs: number
}

/** The newest offset that a client has committed for a partition. */
export interface Commit extends RecordPlace {
  readonly group: string
  readonly topicId: string
  readonly atMs: number
}

/** What one client has done on one broker since the last report. */
export interface ClientReport {
  readonly identity: ClientIdentity
  readonly connectionCount: number
  readonly tallies: readonly Tally[]
  readonly isIncomplete: boolean
  readonly keys: readonly KeySample[]
  readonly reads: readonly ReadRange[]
  readonly commits: readonly Commit[]
}

/** A member has joined its group, or has changed its subscription. */
export interface MemberJoin {
  readonly type: 'join'
  readonly identity: ClientIdentity
  readonly connection: string
  readonly instanceId: string | null
  /** Null for KIP-848, which has no generations. */
  readonly generation: number | null
  /** Empty for a pattern that the broker resolves, and for groups that do not consume. */
  readonly topics: readonly string[]
  readonly partitionCount: number
  readonly rebalanceTimeoutMs: number
  readonly reason: string
}

/** A member has gone. `removed` means that Loupe has caused it. */
export interface MemberExit {
  readonly type: 'left' | 'removed' | 'timeout'
  readonly reason: string
}

/** A change of the members of a group. */
export type GroupChange = { readonly group: string; readonly memberId: string } & (MemberJoin | MemberExit)

/** A batch without a producer id that was written, but whose producer does not know that. */
export interface UnansweredBatch extends RecordPlace {
  readonly id: string
  readonly clientId: string
  readonly atMs: number
  /** Set if the batch was not committed, so that a new leader may not have it. */
  readonly leaderEpoch?: number | undefined
  /** One for the key and value of each record. */
  readonly digests: readonly number[]
  /** True if it repeats another batch that missed its answer. */
  readonly isRetry: boolean
  /** One for each digest. */
  readonly timestampsMs: readonly number[]
}

/** A likely retry with new timestamps. Until `untilMs`, a further copy can show that it was a heartbeat. */
export interface RetryDoubt {
  readonly atMs: number
  readonly untilMs: number
  /** The time between the two copies. */
  readonly distanceMs: number
  /** True if the client's next write has repeated the whole batch. */
  readonly isWholeBatch: boolean
  /** True if the topic also gets other records. */
  readonly hasOtherWrites: boolean
}

/** A client has asked for the end of a partition with records, as a consumer without a committed offset can. */
export type EndLookup = RecordPlace & Pick<ClientIdentity, 'origin'> & Pick<ReadRange, 'logStartOffset'>

/** An event whose order or details matter. */
export type Observation =
  | GroupChange
  | ({ readonly type: 'endLookup' } & EndLookup)
  | { readonly type: 'hit'; readonly ruleId: number }
  | { readonly type: 'gap'; readonly text: string }
  | { readonly type: 'transactionTimeout'; readonly transactionalId: string }
  | { readonly type: 'registryCall'; readonly call: RegistryCall }
  | { readonly type: 'unanswered'; readonly batch: UnansweredBatch }
  | {
      readonly type: 'duplicate'
      readonly identity: ClientIdentity
      readonly topic: string
      readonly batchId: string
      readonly count: number
      readonly records: readonly RecordPlace[]
      /** Set if the copies have new timestamps. */
      readonly doubt?: RetryDoubt | undefined
    }
  | { readonly type: 'repeat'; readonly batchId: string; readonly count: number }

/** A transaction that has not ended. */
export interface OpenTransaction {
  readonly transactionalId: string
  readonly startedAtMs: number
}

/** The answer to a `sync`. */
export interface SyncAnswer {
  readonly id: number
  readonly requests?: readonly KeptRequest[] | undefined
  /** Topics that clients have asked for and that are still missing, each with an existing topic of a similar name. */
  readonly misspelledTopics?: readonly (readonly [string, string])[]
  readonly openTransactions?: readonly OpenTransaction[]
}

/** From an observer to the supervisor. */
export interface ObserverReport {
  readonly clients: readonly ClientReport[]
  readonly observations: readonly (Observation & { readonly atMs: number })[]
  readonly answer?: SyncAnswer | undefined
}

/** A rule that is on. */
export interface ArmedRule extends NewFaultRule {
  readonly id: number
  readonly untilMs: number | null
  /** The file in which all brokers count the matches. */
  readonly counterFile: string
  /** The parts of the application that `match.client` names. */
  readonly parts?: readonly string[]
  /** If true, a client id alone does not match. */
  readonly isOfRun: boolean
}

/** Selects the kept requests of some parts. */
export type PartQuery = Omit<RequestQuery, 'client'> & { readonly parts: readonly string[] }

/** From the supervisor to an observer. `sync` asks for a report at once. */
export type ObserverCommand =
  | { readonly type: 'configure'; readonly rules: readonly ArmedRule[]; readonly keepsRequests: boolean }
  | { readonly type: 'sync'; readonly id: number; readonly query?: PartQuery | undefined }
  | { readonly type: 'unanswered'; readonly batch: UnansweredBatch }
  | { readonly type: 'settled'; readonly batchId: string; readonly doubt?: RetryDoubt | undefined }
  | { readonly type: 'forget' }

/** The supervisor's end of the channel to one observer. */
export interface ObserverLink {
  readonly receive: (report: ObserverReport) => void
  readonly close: () => void
}

/** Opens the channel to an observer whose thread has started. Only an observer that `isReady` is waited for. */
export type ConnectObserver = (observer: {
  readonly name: string
  readonly isReady: () => boolean
  readonly send: (command: ObserverCommand) => void
}) => ObserverLink
