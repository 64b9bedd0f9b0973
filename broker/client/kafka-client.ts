/**
 * The Kafka client of Loupe, for local and remote clusters. It supports Kafka 2.1 and later.
 *
 * `close` closes all connections, producers and consumers of the client. The caller supplies the clock, the random
 * numbers and the network. If a call covers several topics or partitions, its result has an error for each topic or
 * partition that failed. Temporary errors are retried within the time limit of the call. Every call can be cancelled
 * with an abort signal.
 */

import { raceAbort } from '../base/index.ts'
import { type ApiCodec, KafkaError } from '../protocol/index.ts'
import type { KafkaAbility } from './abilities.ts'
import type { Admin } from './admin/admin.ts'
import { createAdmin } from './admin/create-admin.ts'
import { checkClientOptions } from './check-arguments.ts'
import { ClientCore } from './client-core.ts'
import type {
  CallOptions,
  ClusterMetadata,
  FetchedPartition,
  KafkaClientOptions,
  LinkPace,
} from './client-types.ts'
import { SHARED_CONNECTION } from './connection-pool.ts'
import { type CompactedTopicOptions, CompactedTopicReader } from './consumer/compacted-topic-reader.ts'
import type { Consumer, ConsumerOptions } from './consumer/consumer-types.ts'
import { KafkaConsumer } from './consumer/kafka-consumer.ts'
import { showsStaleMetadata } from './failures.ts'
import { FetchConnections, type FetchQuery } from './fetch-batches.ts'
import { fetchFromFollowers } from './followers/fetch-from-followers.ts'
import type { Bypass } from './followers/follower-routes.ts'
import type { RunGroupMemberOptions } from './group/group-types.ts'
import { runGroupMember } from './group/run-group-member.ts'
import { KafkaProducer } from './producer/kafka-producer.ts'
import type {
  Producer,
  ProducerOptions,
  TransactionalProducer,
  TransactionalProducerOptions,
} from './producer/producer-types.ts'
import { KafkaTransactionalProducer } from './producer/transactional-producer.ts'

/** A request, or a function that creates the request for the negotiated API version. */
export type RequestOrFactory<ReqInput> = ReqInput | ((version: number) => ReqInput)

/** A client for one Kafka cluster. */
export class KafkaClient {
  readonly admin: Admin
  readonly #core: ClientCore
  readonly #fetchConnections: FetchConnections
  /** `close` aborts every producer and consumer in this set. */
  readonly #openProducersAndConsumers = new Set<{ abort(reason: KafkaError): void }>()
  #isClosed = false

  /**
   * Creates the client without connecting to a broker. @throws KafkaError INVALID_REQUEST for invalid bootstrap
   * servers.
   */
  constructor(options: KafkaClientOptions) {
    checkClientOptions(options)
    this.#core = new ClientCore(options)
    this.#fetchConnections = new FetchConnections(this.#core)
    this.admin = createAdmin(this.#core)
  }

  /** The option `linkPace`. Null if the time limits are fixed, or if the client is closed. */
  get linkPace(): LinkPace | null {
    return this.#isClosed ? null : this.#core.linkPace
  }

  /**
   * Returns the metadata of all topics, or of the given topics. If a topic does not exist, its entry contains an error.
   * Cached metadata is at most 30 s old. With `fresh`, the client does not use the cache. Rejects with
   * BROKER_NOT_AVAILABLE if no broker can be reached.
   */
  async metadata(
    options: CallOptions & {
      readonly topics?: readonly string[]
      readonly fresh?: boolean
      readonly allowAutoTopicCreation?: boolean
    } = {},
  ): Promise<ClusterMetadata> {
    return this.#core.metadata(options, this.#core.scope(options))
  }

  /**
   * Sends one request without retries, in the highest version that the client and the broker support. On failure,
   * rejects with a KafkaError such as UNSUPPORTED_VERSION, NETWORK_EXCEPTION, REQUEST_TIMED_OUT or
   * BROKER_NOT_AVAILABLE.
   */
  async send<Req, ReqInput, Res, ResInput>(
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
    request: RequestOrFactory<ReqInput>,
    options: CallOptions & { readonly broker: number | 'any' },
  ): Promise<Res> {
    // The cast is safe: requests are plain objects, so a function must be a request factory.
    const createRequest =
      typeof request === 'function' ? (request as (version: number) => ReqInput) : () => request
    return this.#core.request(api, createRequest, {
      broker: options.broker,
      scope: this.#core.scope(options),
    })
  }

  /** Asks any broker. Rejects with BROKER_NOT_AVAILABLE if none can be reached. */
  async hasAbility(ability: KafkaAbility, options?: CallOptions): Promise<boolean> {
    const { versions } = await this.#core.open('any', SHARED_CONNECTION, this.#core.scope(options))
    return versions.hasAbility(ability)
  }

  /** Creates a producer. Throws a `KafkaError` if, for example, the client is closed. */
  producer(options: ProducerOptions = {}): Producer {
    this.#throwIfClosed()
    const producer: KafkaProducer = new KafkaProducer(this.#core, options, () =>
      this.#openProducersAndConsumers.delete(producer),
    )
    this.#openProducersAndConsumers.add(producer)
    return producer
  }

  /** Creates a transactional producer. Throws a `KafkaError` if, for example, the client is closed. */
  transactionalProducer(options: TransactionalProducerOptions): TransactionalProducer {
    this.#throwIfClosed()
    const producer = new KafkaTransactionalProducer(this.#core, options, () =>
      this.#openProducersAndConsumers.delete(abortable),
    )
    const abortable = { abort: (reason: KafkaError) => producer.abandon(reason) }
    this.#openProducersAndConsumers.add(abortable)
    return producer
  }

  /** Creates a consumer. */
  consumer(options: ConsumerOptions = {}): Consumer {
    this.#throwIfClosed()
    const consumer: KafkaConsumer = new KafkaConsumer(this.#core, options, {
      source: this,
      onClose: () => this.#openProducersAndConsumers.delete(consumer),
    })
    this.#openProducersAndConsumers.add(consumer)
    return consumer
  }

  /**
   * Takes part in a group with any protocol type, such as `connect`, until `signal` is aborted. Then leaves the group
   * and resolves. Rejects if a callback fails or the group refuses the member, for example with
   * INCONSISTENT_GROUP_PROTOCOL.
   */
  async runGroupMember(options: RunGroupMemberOptions): Promise<void> {
    this.#throwIfClosed()
    await runGroupMember(this.#core, options)
  }

  /** Creates a reader for a compacted topic. It sends no request before its first `catchUp`. */
  compactedTopicReader(options: CompactedTopicOptions): CompactedTopicReader {
    this.#throwIfClosed()
    return new CompactedTopicReader(this, this.#core, options)
  }

  /**
   * Sends one fetch to one leader, without retries. Returns raw batches; the last one may be incomplete. Partition
   * errors are returned in the result. With `brokerStates`, in-sync followers answer for a leader that does not.
   */
  async fetchBatches(options: CallOptions & FetchQuery): Promise<readonly FetchedPartition[]> {
    const scope = this.#core.scope(options)
    const topics = [...new Set(options.partitions.map(({ topic }) => topic))]
    await this.#core.metadata({ topics }, scope)
    const core = this.#core
    const fetchedPartitions = await (core.monitor?.troubleOf(options.broker)
      ? fetchFromFollowers(options, { core, connections: this.#fetchConnections, scope })
      : this.#fetchConnections.fetch(options, scope))
    if (fetchedPartitions.some(({ error }) => showsStaleMetadata(error))) core.invalidateMetadata()
    return fetchedPartitions
  }

  /** Returns the leaders for which a follower has answered about these topics since `sinceMs` (milliseconds since 1970). */
  findBypass(topics: readonly string[], sinceMs: number): Bypass {
    return this.#core.followers.findBypass(topics, sinceMs)
  }

  /**
   * Closes the client. Pending calls fail with NETWORK_EXCEPTION. Before you call this method, close the producers and
   * consumers, so that producers deliver their records and consumers leave their groups.
   */
  async close(): Promise<void> {
    if (this.#isClosed) return
    this.#isClosed = true
    const reason = new KafkaError('NETWORK_EXCEPTION', 'The client was closed')
    for (const abortable of this.#openProducersAndConsumers) abortable.abort(reason)
    this.#core.close()
  }

  /** Resolves when the checks of brokers that are under way have ended. */
  async waitForBrokerChecks(signal: AbortSignal): Promise<void> {
    const { monitor } = this.#core
    if (monitor) await raceAbort(Promise.all(monitor.pendingChecks), signal)
  }

  /** Marks the cached metadata as outdated. */
  protected invalidateMetadata(): void {
    this.#core.invalidateMetadata()
  }

  #throwIfClosed(): void {
    if (this.#isClosed) throw new KafkaError('NETWORK_EXCEPTION', 'The client was closed')
  }
}
