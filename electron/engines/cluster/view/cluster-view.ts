/**
 * The one view that all services have of the cluster of a connection. It is a Kafka client that also:
 *
 * - knows the rights of the login, and does not ask again for what was refused;
 * - shares the reads of a whole remote cluster among all callers, in rounds (`electron/logic/connections/refresh-pace.ts`).
 *
 * A change through the view makes it forget what it has read. A local cluster is always read afresh.
 */

import type { Clock } from '#broker/base'
import {
  type Admin,
  addressOf,
  addUnlistedBrokers,
  type BrokerLogDirs,
  type CallOptions,
  type ClusterMetadata,
  type GroupListing,
  KafkaClient,
  type KafkaClientOptions,
  SilentBrokerError,
  type TopicMetadata,
} from '#broker/client'
import { metadata as metadataApi } from '#broker/protocol/generated/metadata'
import { type Caveat, type ListSubject } from '#contract/caveat'
import type { SilentBroker } from '#contract/kafka/brokers'
import { type ClusterSize, computeRoundMs, nextRoundAtMs } from '#logic/connections/refresh-pace'
import { avoidRefusals, noteTopicRights, topicKey } from '../rights/avoid-refusals.ts'
import { noteAnswers } from '../rights/note-answers.ts'
import { Refusals } from '../rights/refusals.ts'
import { Rights } from '../rights/rights.ts'
import type { Link } from './link.ts'
import { SharedRead } from './shared-read.ts'

/** A caller that wants fresh data gets that of the current round only if it is younger than this. */
const MAX_FRESH_AGE_MS = 10_000
/** A caller that names its topics accepts only this age, because a few topics are cheap to read again. */
const MAX_NAMED_AGE_MS = 2_000
/** The sizes of all replicas are a large answer, and change slowly. */
const ROUNDS_PER_SIZE_READ = 4
/** Brokers apply an ACL a moment after the controller has answered, so what they say at once can be outdated. */
const ACL_DELAYS_MS = [1_000, 5_000]

/** A broker that has answered within this time counts as reachable. */
const MAX_UNHEARD_MS = 15_000

type MetadataOptions = NonNullable<Parameters<KafkaClient['metadata']>[0]>

/**
 * The methods of the admin client that can change what the view remembers: topics, replicas, sizes, groups and rights. They
 * are all but the ones named here, so the compiler asks about each new method.
 */
type VisibleChange = Exclude<
  keyof Admin,
  | `describe${string}`
  | `list${string}`
  | 'abortTransaction'
  | 'alterConfigs'
  | 'alterQuota'
  | 'deleteScramCredential'
  | 'fenceProducers'
  | 'findController'
  | 'planThrottles'
  | 'setScramPassword'
  | 'setThrottles'
>

interface ViewOptions extends KafkaClientOptions {
  readonly link: Link | null
  /** Called after a change of ACLs, which can concern the logins of other connections too. */
  readonly onAclChange?: () => void
}

export class ClusterView extends KafkaClient {
  declare readonly admin: Admin
  readonly rights: Rights
  /** Null for a local cluster. */
  readonly link: Link | null
  readonly #clock: Clock
  readonly #refusals: Refusals
  readonly #allTopics: SharedRead<ClusterMetadata>
  readonly #groups: SharedRead<GroupListing>
  readonly #sizes: SharedRead<readonly BrokerLogDirs[]>
  readonly #onAclChange: () => void
  #cancelTimers: readonly (() => void)[] = []
  #latestTopics: ClusterMetadata['topics'] = new Map()
  #size: ClusterSize = { topicCount: 0, partitionCount: 0, replicaCount: 0, groupCount: 0 }

  constructor({ link, runtime, onAclChange, ...options }: ViewOptions) {
    super({
      ...options,
      runtime: link === null ? runtime : { ...runtime, network: link.attach(runtime.network) },
      includesAuthorizedOperations: link !== null,
      linkPace: link,
      brokerStates: link?.brokers,
    })
    const { clock } = runtime
    this.link = link
    this.#clock = clock
    this.#onAclChange = onAclChange ?? (() => this.noteAclChange())
    this.rights = new Rights(this, clock)
    this.#refusals = new Refusals(clock)
    this.#allTopics = new SharedRead(clock)
    this.#groups = new SharedRead(clock)
    this.#sizes = new SharedRead(clock)
    if (link !== null)
      this.admin = this.#shareReads(noteAnswers(avoidRefusals(this, this.#refusals), this.rights))
  }

  /** The time between two reads of the whole cluster. It is 0 for a local or a small cluster. */
  get roundMs(): number {
    return computeRoundMs(this.#size)
  }

  /** The brokers that do not answer this computer, although others do. The supervisor knows that of a local cluster. */
  get silentBrokers(): SilentBroker[] {
    return (this.link?.brokers.troubles ?? [])
      .filter(({ brokerId }) => brokerId >= 0)
      .map(({ brokerId, kind, sinceMs, reason }) => ({
        brokerId,
        kind,
        sinceMs,
        reason,
      }))
  }

  /** Adds the brokers that the latest metadata names only among the replicas. Sends no request. */
  addUnlistedBrokers(brokers: Parameters<typeof addUnlistedBrokers>[0]) {
    return addUnlistedBrokers(brokers, this.#latestTopics)
  }

  /** Changes with each round. Undefined without rounds. */
  get roundNumber(): number | undefined {
    return this.roundMs === 0 ? undefined : Math.floor(this.#clock.nowMs() / this.roundMs)
  }

  /**
   * Returns a caveat for each of these lists that may lack entries. Call it after reading them, because their answers
   * decide whether the rights are checked again. Loupe is the super user of a local cluster.
   */
  async findHidden(subjects: readonly ListSubject[], signal?: AbortSignal): Promise<Caveat[]> {
    return this.link === null ? [] : this.rights.findHidden(subjects, signal)
  }

  /** Without `fresh`, the metadata of all topics can be as old as the current round. */
  override async metadata(options: MetadataOptions = {}): Promise<ClusterMetadata> {
    const { topics, signal, ...query } = options
    if (this.link === null || options.allowAutoTopicCreation === true) return super.metadata(options)
    if (topics !== undefined) return this.#readNamedTopics(topics, options)
    const isPaced = this.roundMs > 0
    if (!isPaced && options.fresh !== true) return this.#noteAllTopics(await super.metadata(options))
    const sinceMs = options.fresh === true ? this.#freshSinceMs() : this.#roundStartMs()
    return this.#allTopics.get({ sinceMs, signal }, async () => {
      const metadata = this.#noteAllTopics(await super.metadata({ ...query, fresh: true }))
      this.rights.noteFreshTopics(metadata.topics.keys())
      return metadata
    })
  }

  /** Sends a small request to each broker that has not answered lately, so that `silentBrokers` covers all brokers. */
  async greetBrokers(signal: AbortSignal): Promise<void> {
    const states = this.link?.brokers
    if (states === undefined) return
    const { brokers } = await this.metadata({ topics: [], signal })
    const sinceMs = this.#clock.monotonicMs() - Math.max(MAX_UNHEARD_MS, this.roundMs)
    const greetings = brokers
      .filter((broker) => states.contactOf(addressOf(broker)).answeredAtMs < sinceMs)
      .map(({ brokerId }) => this.send(metadataApi, { topics: [] }, { broker: brokerId, signal }))
    // A failure is in `silentBrokers`, or is that of the whole connection.
    await Promise.allSettled(greetings)
    await this.waitForBrokerChecks(signal)
  }

  /** Forgets the rights, the refusals and all reads, because the user asks again. */
  forget(): void {
    this.rights.forget()
    this.#refusals.clear()
    this.forgetReads()
    this.invalidateMetadata()
  }

  /** Forgets the shared reads. The rights and the refusals stay. */
  forgetReads(): void {
    for (const read of [this.#allTopics, this.#groups, this.#sizes]) read.forget()
  }

  noteAclChange(): void {
    for (const cancel of this.#cancelTimers) cancel()
    if (this.link === null) return
    this.forget()
    this.#cancelTimers = ACL_DELAYS_MS.map((delayMs) => this.#clock.after(delayMs, () => this.forget()))
  }

  override close(): Promise<void> {
    for (const cancel of this.#cancelTimers) cancel()
    return super.close()
  }

  /** A read is shared if it began after this time. A cluster without rounds shares only the reads that are still under way. */
  #roundStartMs(): number {
    const { roundMs } = this
    return roundMs === 0 ? Number.POSITIVE_INFINITY : nextRoundAtMs(this.#clock.nowMs(), roundMs) - roundMs
  }

  #freshSinceMs(): number {
    return Math.max(this.#roundStartMs(), this.#clock.nowMs() - MAX_FRESH_AGE_MS)
  }

  #noteAllTopics(metadata: ClusterMetadata): ClusterMetadata {
    this.#latestTopics = metadata.topics
    const topics = [...metadata.topics.values()]
    for (const topic of topics) noteTopicRights(this.#refusals, topic)
    this.rights.noteAnswer('topics', 'all', metadata.topics.keys())
    const partitions = topics.flatMap((topic) => topic.partitions)
    this.#size = {
      ...this.#size,
      topicCount: topics.length,
      partitionCount: partitions.length,
      replicaCount: partitions.reduce((sum, { replicas }) => sum + replicas.length, 0),
    }
    return metadata
  }

  async #readNamedTopics(names: readonly string[], options: MetadataOptions): Promise<ClusterMetadata> {
    const allTopics = await this.#allTopics.peek(
      Math.max(this.#roundStartMs(), this.#clock.nowMs() - MAX_NAMED_AGE_MS),
    )
    const knownTopics = names.flatMap((name) => allTopics?.topics.get(name) ?? [])
    if (allTopics !== undefined && knownTopics.length === names.length)
      return { ...allTopics, topics: new Map(knownTopics.map((topic) => [topic.name, topic])) }
    const refusedTopics = new Map<string, TopicMetadata>()
    for (const name of names) {
      const error = this.#refusals.find(topicKey('Describe', name))
      if (error) refusedTopics.set(name, { name, topicId: null, isInternal: false, error, partitions: [] })
    }
    const metadata = await super.metadata({
      ...options,
      topics: names.filter((name) => !refusedTopics.has(name)),
    })
    for (const topic of metadata.topics.values()) noteTopicRights(this.#refusals, topic)
    return refusedTopics.size === 0
      ? metadata
      : { ...metadata, topics: new Map([...metadata.topics, ...refusedTopics]) }
  }

  #shareReads(admin: Admin): Admin {
    const thenForget =
      <Args extends unknown[], Result>(
        change: (...args: Args) => Promise<Result>,
        forget = () => this.forgetReads(),
      ) =>
      (...args: Args) =>
        change(...args).finally(forget)
    const changes: Pick<Admin, VisibleChange> = {
      createTopics: thenForget(admin.createTopics.bind(admin)),
      deleteTopics: thenForget(admin.deleteTopics.bind(admin)),
      createPartitions: thenForget(admin.createPartitions.bind(admin)),
      deleteRecords: thenForget(admin.deleteRecords.bind(admin)),
      electPreferredLeaders: thenForget(admin.electPreferredLeaders.bind(admin)),
      alterReassignments: thenForget(admin.alterReassignments.bind(admin)),
      alterReplicaLogDirs: thenForget(admin.alterReplicaLogDirs.bind(admin)),
      alterGroupOffsets: thenForget(admin.alterGroupOffsets.bind(admin)),
      alterShareGroupOffsets: thenForget(admin.alterShareGroupOffsets.bind(admin)),
      deleteGroupOffsets: thenForget(admin.deleteGroupOffsets.bind(admin)),
      deleteShareGroupOffsets: thenForget(admin.deleteShareGroupOffsets.bind(admin)),
      unregisterBroker: thenForget(admin.unregisterBroker.bind(admin)),
      deleteGroups: thenForget(admin.deleteGroups.bind(admin)),
      removeGroupMember: thenForget(admin.removeGroupMember.bind(admin)),
      createAcls: thenForget(admin.createAcls.bind(admin), this.#onAclChange),
      deleteAcls: thenForget(admin.deleteAcls.bind(admin), this.#onAclChange),
    }
    return {
      ...admin,
      describePlacement: async ({ broker, ...options }) => {
        if (broker !== 'any' && this.roundMs === 0) {
          const placement = await admin.describePlacement({ broker, ...options })
          this.rights.noteAnswer('topics', 'placement', placement.topics.keys())
          return placement
        }
        const [metadata, { brokers }] = await Promise.all([
          this.metadata({ ...options, fresh: true }),
          admin.describeCluster(options),
        ])
        return { ...metadata, brokers: addUnlistedBrokers(brokers, metadata.topics) }
      },
      listGroups: ({ signal, ...options } = {}) =>
        this.#groups.get({ sinceMs: this.#freshSinceMs(), signal }, async () => {
          const listing = await admin.listGroups(options)
          // Asking all brokers again would not bring the groups of one that is known to be silent.
          if (listing.failedBrokers.some(({ error }) => !(error instanceof SilentBrokerError)))
            this.#groups.forget()
          else if (listing.failedBrokers.length === 0)
            this.#size = { ...this.#size, groupCount: listing.groups.length }
          return listing
        }),
      describeLogDirs: (brokerIds, options = {}) =>
        options.partitions === undefined && this.roundMs > 0
          ? this.#readSizes(admin, brokerIds, options)
          : admin.describeLogDirs(brokerIds, options),
      ...changes,
    }
  }

  /** Uses the shared answer. Brokers that are missing from it, or that had failed, are asked again. */
  async #readSizes(admin: Admin, brokerIds: readonly number[], { signal, ...options }: CallOptions) {
    const sinceMs = this.#roundStartMs() - (ROUNDS_PER_SIZE_READ - 1) * this.roundMs
    let isOwnRead = false
    const shared = await this.#sizes.get({ sinceMs, signal }, () => {
      isOwnRead = true
      return admin.describeLogDirs(brokerIds, options)
    })
    if (isOwnRead) return shared
    const byBroker = new Map(
      shared.filter(({ error }) => error === null).map((dirs) => [dirs.brokerId, dirs]),
    )
    const missingIds = brokerIds.filter((brokerId) => !byBroker.has(brokerId))
    for (const dirs of await admin.describeLogDirs(missingIds, { ...options, ...(signal && { signal }) }))
      byBroker.set(dirs.brokerId, dirs)
    return brokerIds.flatMap((brokerId) => byBroker.get(brokerId) ?? [])
  }
}
