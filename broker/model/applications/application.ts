/** What the library, the control port and the UI learn about applications. All of it is plain JSON. */

/** `serious` has done harm, `warning` can do harm, and `hint` has done none. */
export type Severity = 'serious' | 'warning' | 'hint'

/** The kinds of findings. `docs/reference/applications.md` gives the evidence of each. */
export const FINDING_KINDS = [
  'duplicates',
  'no-idempotence',
  'acks-0',
  'acks-1',
  'split-keys',
  'producer-per-record',
  'commit-per-record',
  'poll-interval',
  'rebalance-loop',
  'mixed-subscriptions',
  'idle-members',
  'never-commits',
  'aborted-reads',
  'open-transaction',
  'shared-transactional-id',
  'topic-typo',
  'denied',
  'record-too-large',
  'malformed-request',
  'only-in-loupe',
  'commit-off-by-one',
  'stuck-record',
  'reset-skipped',
  'spread-keys',
  'producer-per-request',
  'unclosed-producers',
  'refused-not-resent',
  'skipped-records',
] as const

/** One of `FINDING_KINDS`. */
export type FindingKind = (typeof FINDING_KINDS)[number]

/** The place of a record. */
export interface RecordPlace {
  readonly topic: string
  readonly partition: number
  readonly offset: number
}

/** A fix in the terms of one library. */
export interface Fix {
  readonly library: string
  readonly setting: string
  /** The first version of the library in which it works. */
  readonly minVersion?: string
}

/** What a client id can show beyond its library. */
export type Framework = 'Kafka Streams' | 'Kafka Connect' | 'Spring'

/** What a client id says about its application. */
export interface IdMeaning {
  /** The name of the application. Null if the id does not contain it. */
  readonly stem: string | null
  /** True if the stem is the name of a group, which is the last choice for the name of an application. */
  readonly isGroup?: boolean
  readonly framework?: Framework
}

/** The connections with one client id and login. A default id is split further, by group or topic. */
export interface ApplicationPart {
  readonly name: string
  /** Why it belongs to the other parts. */
  readonly reason: string
  readonly isAssigned: boolean
}

/** Corrects which clients are one application. It outlasts `forget` and a restart. */
export interface Assignment {
  /** An existing or a new name. Null lets Loupe decide again. */
  readonly application: string | null
  /** Whole applications, or client ids, which need not have connected yet. */
  readonly clients?: readonly string[] | undefined
  readonly parts?: readonly string[] | undefined
}

/** Something that is wrong with an application. */
export interface Finding {
  readonly kind: FindingKind
  readonly severity: Severity
  readonly client: string
  /** The topic, group or transactional id. */
  readonly subject: string
  /** A few words. */
  readonly label: string
  /** One sentence, which starts with `client`. */
  readonly message: string
  readonly evidence: string
  readonly count: number
  readonly lastAtMs: number
  /** The newest records that prove it. */
  readonly records: readonly RecordPlace[]
  /** Several, if the wire does not show which library or framework it is. */
  readonly fixes: readonly Fix[]
}

/** The traffic of an application with one topic, since it was first seen. */
export interface TopicUse {
  readonly topic: string
  readonly recordCount: number
  readonly lastAtMs: number
}

/** The settings that the wire shows. */
export type SettingName =
  | 'acks'
  | 'idempotence'
  | 'compression'
  | 'isolation'
  | 'groupProtocol'
  | 'assignor'
  | 'sessionTimeoutMs'
  | 'rebalanceTimeoutMs'

/** The counts of one step of a timeline. */
export interface TrafficStep {
  atMs: number
  writtenCount: number
  readCount: number
  commitCount: number
}

/** The clients of one program. `docs/reference/applications.md` has the rules that join and split them. */
export interface Application {
  readonly name: string
  /** For example `librdkafka 2.16.2`. Empty if the client does not report it. */
  readonly software: readonly string[]
  readonly framework: Framework | null
  readonly principals: readonly string[]
  /** True for a part of Loupe. Only its connections and writes are observed. */
  readonly isOwn: boolean
  /** False while it has only connected, logged in and asked for metadata. */
  readonly hasWorked: boolean
  readonly connectionCount: number
  /** A lower bound: outside a group, processes with one client id and one host look like one. */
  readonly instanceCount: number
  readonly lastAtMs: number
  readonly writes: readonly TopicUse[]
  readonly reads: readonly TopicUse[]
  readonly groups: readonly string[]
  readonly transactionalIds: readonly string[]
  /** Instances that differ give several values. */
  readonly settings: Readonly<Partial<Record<SettingName, readonly string[]>>>
  readonly writtenPerSec: number
  readonly readPerSec: number
  /** The records written and read in equal steps of the period. */
  readonly trend: readonly number[]
  readonly errors: readonly {
    readonly api: string
    readonly error: string
    readonly count: number
    readonly isInjected: boolean
  }[]
  readonly findings: readonly Finding[]
}

/** All applications. `gaps` has a sentence for each part that is missing. */
export interface ClientList {
  readonly clients: readonly Application[]
  /** The most serious first. */
  readonly findings: readonly Finding[]
  readonly gaps: readonly string[]
}

/** A mark of a timeline. */
export interface ApplicationEvent {
  readonly atMs: number
  readonly kind: 'rebalance' | 'error' | 'fault' | 'duplicate'
  readonly text: string
}

/** An operation on a resource, in the terms of ACLs. */
export interface Permission {
  readonly resourceType: string
  readonly resourceName: string
  readonly operation: string
}

/** A call of the schema registry. HTTP has no client id, so a call belongs to no application. */
export interface RegistryCall {
  readonly atMs: number
  readonly userAgent: string
  /** The method and the path. */
  readonly call: string
  readonly status: number
  readonly ruleId: number | null
}

/** The connections with one client id, host and software. */
export interface Instance {
  readonly clientId: string
  readonly host: string
  readonly software: string
  readonly connectionCount: number
  readonly lastAtMs: number
}

/** One application, with its timeline. */
export interface ApplicationDetail extends Application {
  readonly parts: readonly ApplicationPart[]
  /** Says where other programs can be mixed in, or clients can be missing. */
  readonly caveat: string | null
  readonly instances: readonly Instance[]
  readonly batchCount: number
  readonly writtenBytes: number
  readonly commitCount: number
  /** The average time between commits; null before the second. */
  readonly commitIntervalMs: number | null
  readonly stepMs: number
  readonly timeline: readonly TrafficStep[]
  readonly events: readonly ApplicationEvent[]
  /** The least permissions that allow what it has done. */
  readonly permissions: readonly Permission[]
  /** The same for each login, by principal. Empty if nobody has logged in. */
  readonly permissionsByPrincipal: Readonly<Record<string, readonly Permission[]>>
  readonly registryCalls: readonly RegistryCall[]
  readonly gaps: readonly string[]
}

/** Selects kept requests. */
export interface RequestQuery {
  readonly client: string
  readonly fromMs?: number | undefined
  readonly toMs?: number | undefined
  readonly hasProblem?: boolean | undefined
  /** Selects one request, and adds its `content`. */
  readonly id?: string | undefined
}

/** One line of a decoded message. Values are text, so that 64-bit numbers stay exact. */
export interface MessageField {
  readonly depth: number
  readonly name: string
  readonly value: string
}

/** A message without its header. Record batches are cut after their headers. */
export interface MessageContent {
  readonly fields: readonly MessageField[]
  readonly hex: string
}

/** A request and its answer. */
export interface KeptRequest {
  readonly id: string
  readonly atMs: number
  readonly durationMs: number
  readonly brokerId: number
  readonly clientId: string
  readonly api: string
  readonly version: number
  readonly sizeBytes: number
  readonly topic: string | null
  readonly group: string | null
  readonly recordCount: number
  /** The first record of each written or delivered partition. */
  readonly records: readonly RecordPlace[]
  readonly problem: string | null
  readonly ruleId: number | null
  /** A message is null if it can contain a secret, is too large, or does not exist. */
  readonly content?: { readonly request: MessageContent | null; readonly response: MessageContent | null }
}

/** Kept requests, the newest first. */
export interface RequestList {
  readonly requests: readonly KeptRequest[]
  readonly gaps: readonly string[]
}

/** Maximum number of requests in one list. */
export const MAX_LISTED_REQUESTS = 200
