/** The `producing` service: produces one record, or many records from a template (a run). */

import { type KafkaClient, type Producer, partitionForKey } from '#broker'
import { assert } from '#broker/base/assert'
import type { Clock } from '#broker/base/clock'
import { listWriteRules } from '#broker/registry-client/write-rules'
import { sampleText } from '#broker/serde/text-schema'
import type { AppServices } from '#contract'
import type { Compression, PartEncoding, ProduceInput } from '#contract/producing'
import type { ConnectionId } from '#contract/values'
import { type LoggedChange, runLoggedChange } from '../shared/changes/logged-change.ts'
import { type ClusterAccess, withAppErrors } from '../shared/cluster/cluster-access.ts'
import { KeyFollower } from '../shared/payloads/key-follower.ts'
import { openEncoding } from '../shared/payloads/open-encoding.ts'
import { createPayloadEncoder, encodeText, openTypes } from '../shared/payloads/payload-encoder.ts'
import { planWrite } from '../shared/payloads/plan-write.ts'
import { findProduceTarget } from '../shared/payloads/produce-target.ts'
import {
  createSchemaCache,
  type SchemaCache,
  type SchemaDecoders,
} from '../shared/payloads/schema-decoders.ts'
import { StoredKeys } from '../shared/payloads/stored-keys.ts'
import { listGuesses, TopicFitter } from '../shared/payloads/topic-fitter.ts'
import { readTopicMetadata, readTopicSample } from '../shared/payloads/topic-sample.ts'
import { DELIVERY_TIMEOUT_MS, produceRecord, toUnsentError } from './produce.ts'
import { ProduceRunManager, type StartJob } from './produce-run-manager.ts'
import { readDescriptorSet } from './read-descriptor-set.ts'
import { BATCH_BYTES, encodeBatch, RecordFeeds } from './record-feed.ts'
import { listTimestampCaveats } from './timestamp-caveats.ts'
import { writeCurl } from './write-curl.ts'

/** A batch of a feed cannot be cancelled. */
const NEVER = new AbortController().signal

type OtherServices = Pick<AppServices, 'topics' | 'schemas'>
type WriteAddress = Pick<ProduceInput, 'connectionId' | 'topic' | 'plan'>
type ProduceService = AppServices['producing']

export class ProducingService implements ProduceService {
  readonly #access: ClusterAccess
  readonly #clock: Clock
  /** One idempotent producer per client and compression codec. Closing a client closes its producers. */
  readonly #producers = new WeakMap<KafkaClient, Map<Compression, Producer>>()

  readonly #schemaCache: SchemaCache
  readonly #runManager: ProduceRunManager
  readonly #feeds: RecordFeeds
  readonly #restProxyOf: (connectionId: ConnectionId) => string | null
  readonly #services: (() => OtherServices) | undefined

  constructor(
    access: ClusterAccess,
    dependencies: {
      readonly clock: Clock
      readonly startJob: StartJob
      /** Only `target` and the check of a timestamp need them. */
      readonly services?: () => OtherServices
      /** The URL of the REST proxy of a local cluster. */
      readonly restProxyOf?: (connectionId: ConnectionId) => string | null
    },
  ) {
    this.#restProxyOf = dependencies.restProxyOf ?? (() => null)
    this.#access = access
    this.#services = dependencies.services
    this.#clock = dependencies.clock
    this.#schemaCache = createSchemaCache(dependencies.clock)
    this.#feeds = new RecordFeeds(dependencies.clock, access.recordActivity)
    this.#runManager = new ProduceRunManager(access, { ...dependencies, schemaCache: this.#schemaCache })
  }

  readonly target: ProduceService['target'] = async (input, { signal }) => {
    assert(this.#services !== undefined, 'the producing service has the services that it calls')
    const { key, value, plan, configs } = await findProduceTarget({
      ...input,
      services: this.#services(),
      client: this.#access.client(input.connectionId),
      schemas: this.#schemaDecodersFor(input.connectionId),
      signal,
    })
    const isAutomatic = ({ format, schema }: PartEncoding) => format === 'auto' && schema === null
    const guesses = listGuesses(plan, { key: isAutomatic(key), value: isAutomatic(value) })
    const caveats = listTimestampCaveats(configs, {
      timestampMs: input.timestampMs,
      nowMs: this.#clock.nowMs(),
    })
    return {
      key,
      value,
      plan,
      guesses,
      ...(caveats.length > 0 && { caveats }),
      maxMessageBytes: Number(configs['max.message.bytes']) || null,
    }
  }

  readonly startRun: ProduceService['startRun'] = (input, { signal }) =>
    withAppErrors(`Producing to ${input.topic}`, () =>
      this.#runManager.start(input, { signal, openFitter: () => this.#openFitter(input, signal) }),
    )

  readonly changeRun: ProduceService['changeRun'] = (input, context) =>
    this.#runManager.change(input, context)

  readonly watchRun: ProduceService['watchRun'] = (input, context) => this.#runManager.watch(input, context)

  readonly send: ProduceService['send'] = (input, { signal }) =>
    withAppErrors(`Producing to ${input.topic}`, async () => {
      const encode = await createPayloadEncoder(
        [input.key, input.value],
        this.#schemaDecodersFor(input.connectionId),
      )
      const change: LoggedChange<Awaited<ReturnType<typeof produceRecord>>> = {
        connectionId: input.connectionId,
        objectName: input.topic,
        log: {
          action: 'Produce',
          outcome: ({ partition, offset }) => ({ after: `Partition ${partition}, offset ${offset}` }),
        },
      }
      return runLoggedChange(this.#access, change, async () => {
        const fitter = await this.#openFitter(input, signal)
        const parts = fitter.encodeParts(input, encode)
        const { key, value, headers, partition } = await this.#place(parts, { input, fitter, signal })
        const producedRecord = await produceRecord({
          client: this.#access.client(input.connectionId),
          producer: () => this.#getOrCreateProducer(input.connectionId, input.compression),
          input: { ...input, key, value, headers, partition },
          clock: this.#clock,
          signal,
        })
        return {
          ...producedRecord,
          caveats: [...fitter.caveats, ...(await this.#checkTimestamp(input, signal))],
        }
      })
    })

  readonly checkBatch: ProduceService['checkBatch'] = async (input, { signal }) => {
    const { connectionId, topic } = input
    const fitter = await this.#openFitter(input, signal)
    const { encodedRecords, problem } = await encodeBatch(
      input,
      this.#schemaDecodersFor(connectionId),
      this.#openFollower(input, fitter, signal),
    )
    const { caveats } = fitter
    const firstPartition = encodedRecords[0]?.partition ?? null
    const { partitionCount } = fitter.plan.placement
    if (encodedRecords.every(({ partition }) => (partition ?? 0) < partitionCount))
      return { problem, caveats, firstPartition }
    // The plan can come from cached metadata.
    const { partitions } = await withAppErrors(`Reading the partitions of ${topic}`, () =>
      readTopicMetadata({ client: this.#access.client(connectionId), topic, signal, isFresh: true }),
    )
    const index = encodedRecords.findIndex(({ partition }) => (partition ?? 0) >= partitions.length)
    if (index < 0) return { problem, caveats, firstPartition }
    const message = `Topic ${topic} has no partition ${encodedRecords[index]?.partition}; the last partition is ${partitions.length - 1}.`
    return { problem: { index, message }, caveats, firstPartition }
  }

  readonly sendBatch: ProduceService['sendBatch'] = (input) =>
    this.#feeds.send(input, {
      producer: this.#getOrCreateProducer(input.connectionId, input.compression),
      schemas: this.#schemaDecodersFor(input.connectionId),
      openFollower: async () => this.#openFollower(input, await this.#openFitter(input, NEVER), NEVER),
    })

  readonly curl: ProduceService['curl'] = (input, { signal }) =>
    withAppErrors('Writing the curl command', async () => {
      const { connectionId } = input
      const encode = await createPayloadEncoder(
        [input.key, input.value],
        this.#schemaDecodersFor(connectionId),
      )
      const { clusterId } = await this.#access.client(connectionId).metadata({ topics: [], signal })
      const fitter = await this.#openFitter(input, signal)
      const parts = fitter.encodeParts(input, encode)
      const { key, partition } = await this.#place(parts, { input, fitter, signal })
      const storedKey =
        key !== null &&
        key !== parts.key &&
        ({ key: { type: 'base64', base64: key.toString('base64') } } as const)
      // The proxy places a key as Java does.
      const isJavas = key !== null && partition === partitionForKey(key, fitter.plan.placement.partitionCount)
      const record = { ...input, ...fitter.complete(input), ...storedKey, ...(!isJavas && { partition }) }
      return writeCurl(record, encode, {
        address: this.#access.address(connectionId),
        clusterId: clusterId ?? '',
        localUrl: this.#restProxyOf(connectionId),
      })
    })

  readonly partitionsOf: ProduceService['partitionsOf'] = ({ connectionId, topic, keys, plan }, { signal }) =>
    withAppErrors(`Reading the partitions of ${topic}`, async () => {
      const encode = await createPayloadEncoder(keys, this.#schemaDecodersFor(connectionId))
      const fitter = await this.#openFitter({ connectionId, topic, plan }, signal)
      return keys.map(
        (key) =>
          fitter.encode({ key, value: { type: 'empty' }, headers: [], partition: null }, encode).partition,
      )
    })

  readonly readDescriptorSet: ProduceService['readDescriptorSet'] = readDescriptorSet

  readonly describeSchema: ProduceService['describeSchema'] = async ({ connectionId, schema }) => {
    const schemas = this.#schemaDecodersFor(connectionId)
    const { codec } = await openEncoding(schema, schemas)
    const rules =
      'id' in schema && schemas !== null ? listWriteRules(await schemas.registry.schema(schema.id)) : []
    const textSchema = codec.describeText()
    return {
      messages: [...codec.messageNames],
      textSchema: JSON.stringify(textSchema),
      sample: sampleText(textSchema),
      ...(rules.length > 0 && { writeRules: rules.map(({ name }) => name) }),
    }
  }

  readonly checkText: ProduceService['checkText'] = async ({ connectionId, schema, format, text }) => {
    const result = encodeText(
      { text, format },
      schema && (await openTypes(schema, this.#schemaDecodersFor(connectionId))),
    )
    return Buffer.isBuffer(result)
      ? { sizeBytes: result.length, problem: null }
      : { sizeBytes: null, problem: result }
  }

  async #checkTimestamp({ connectionId, topic, timestampMs }: ProduceInput, signal: AbortSignal) {
    if (timestampMs === null) return []
    const configs = await this.#services?.()
      .topics.configs({ connectionId, name: topic }, { signal })
      .catch(() => []) // the record is written, so the send must not fail
    const valueByName = Object.fromEntries(configs?.map(({ name, value }) => [name, value]) ?? [])
    return listTimestampCaveats(valueByName, { timestampMs, nowMs: this.#clock.nowMs() })
  }

  /** Only a caller that has shown no plan gets a new one. */
  async #openFitter({ connectionId, topic, plan }: WriteAddress, signal: AbortSignal): Promise<TopicFitter> {
    if (plan !== undefined) return new TopicFitter(plan)
    const sample = await this.#readBeforeSend(topic, () =>
      readTopicSample(this.#access.client(connectionId), topic, signal),
    )
    return new TopicFitter(planWrite(sample))
  }

  async #place(
    parts: ReturnType<TopicFitter['encodeParts']>,
    {
      input,
      fitter,
      signal,
    }: {
      readonly input: WriteAddress & Pick<ProduceInput, 'key' | 'partition'>
      readonly fitter: TopicFitter
      readonly signal: AbortSignal
    },
  ) {
    const record = { ...parts, partition: input.partition }
    await this.#openFollower(input, fitter, signal).place([record], input.key)
    return record
  }

  #openFollower(
    { connectionId, topic }: WriteAddress,
    fitter: TopicFitter,
    signal: AbortSignal,
  ): KeyFollower {
    const client = this.#access.client(connectionId)
    const keys = new StoredKeys({ client, topic, schemas: this.#schemaDecodersFor(connectionId) })
    return new KeyFollower(fitter, {
      find: (wanted, options) => this.#readBeforeSend(topic, () => keys.find(wanted, { ...options, signal })),
      add: (record) => keys.add(record),
    })
  }

  #readBeforeSend<Result>(topic: string, read: () => Promise<Result>): Promise<Result> {
    return withAppErrors(`Producing to ${topic}`, read).catch((error: unknown) => {
      throw toUnsentError(error)
    })
  }

  #schemaDecodersFor(connectionId: ConnectionId): SchemaDecoders | null {
    return this.#schemaCache(this.#access.address(connectionId))
  }

  #getOrCreateProducer(connectionId: ConnectionId, compression: Compression): Producer {
    const client = this.#access.client(connectionId)
    const producerByCompression = this.#producers.get(client) ?? new Map<Compression, Producer>()
    this.#producers.set(client, producerByCompression)
    const options = {
      compression,
      lingerMs: 0,
      batchBytes: BATCH_BYTES,
      deliveryTimeoutMs: DELIVERY_TIMEOUT_MS,
    }
    const producer = producerByCompression.get(compression) ?? client.producer(options)
    producerByCompression.set(compression, producer)
    return producer
  }
}
