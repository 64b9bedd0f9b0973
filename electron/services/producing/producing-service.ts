/** The `producing` service: produces one record, or many records from a template (a run). */

import { assert, type Clock, raceAbort } from '#broker/base'
import { type KafkaClient, listWriteRules, type Producer, partitionForKey } from '#broker/client'
import { sampleText } from '#broker/data/serde'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import type { Compression, PartEncoding, ProduceInput } from '#contract/kafka/producing'
import { Allowance } from '#contract/types/write-plan'
import type { ConnectionId } from '#contract/values'
import { findDoubt, isCancellation, type LoggedChange, runLoggedChange } from '../../engines/change/index.ts'
import { type ClusterAccess, withAppErrors } from '../../engines/cluster/index.ts'
import { createSchemaCache, type SchemaCache, type SchemaDecoders } from '../../engines/decode/index.ts'
import {
  createPayloadEncoder,
  encodeText,
  findProduceTarget,
  KeyFollower,
  listGuesses,
  openEncoding,
  openTypes,
  type PlacedRecord,
  placeRecord,
  readTopicMetadata,
  readWritePlan,
  TopicFitter,
} from '../../engines/write/index.ts'

import { DELIVERY_TIMEOUT_MS, produceRecord, toUnsentError } from './produce.ts'
import { ProduceRunManager, type StartJob } from './produce-run-manager.ts'
import { readDescriptorSet } from './read-descriptor-set.ts'
import { BATCH_BYTES, encodeBatch, RecordFeeds } from './record-feed.ts'
import { listTimestampCaveats } from './timestamp-caveats.ts'
import { writeCurl } from './write-curl.ts'

/** The searches of a feed outlast the call that has started them. */
const NEVER = new AbortController().signal

type OtherServices = Pick<AppServices, 'schemas'>
type WriteAddress = Pick<ProduceInput, 'connectionId' | 'topic' | 'plan' | 'allow'>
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
      /** Only `target` needs them. */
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
    const { key, value, plan } = await findProduceTarget({
      ...input,
      services: this.#services(),
      client: this.#access.client(input.connectionId),
      schemas: this.#schemaDecodersFor(input),
      signal,
    })
    const isAutomatic = ({ format, schema }: PartEncoding) => format === 'auto' && schema === null
    const guesses = listGuesses(plan, { key: isAutomatic(key), value: isAutomatic(value) })
    const { rules } = new TopicFitter(plan, input.allow)
    rules.checkAge(Number(input.timestampMs ?? -1))
    const caveats = listTimestampCaveats(rules, input.timestampMs)
    return {
      key,
      value,
      plan,
      guesses,
      ...(caveats.length > 0 && { caveats }),
      maxMessageBytes: Number.isFinite(rules.maxBytes) ? rules.maxBytes : null,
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
      const schemas = this.#schemaDecodersFor(input)
      const encode = await raceAbort(createPayloadEncoder([input.key, input.value], schemas), signal)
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
        const record = await this.#fitAndPlace(fitter.payloads.encode(input, encode), {
          input,
          fitter,
          signal,
        })
        const produce = (place: Pick<typeof record, 'key' | 'partition'>) =>
          produceRecord({
            client: this.#access.client(input.connectionId),
            producer: () => this.#getOrCreateProducer(input.connectionId, input.compression),
            input: { ...input, ...record, ...place },
            clock: this.#clock,
            signal,
          })
        const writes = [produce(record), ...(record.furtherPlaces ?? []).map(produce)] as const
        const [producedRecord] = await Promise.all(writes).catch((error: unknown) =>
          explainFailure(error, writes),
        )
        return {
          ...producedRecord,
          caveats: [...fitter.findings.caveats, ...listTimestampCaveats(fitter.rules, input.timestampMs)],
        }
      })
    })

  readonly checkBatch: ProduceService['checkBatch'] = async (input, { signal }) => {
    const { connectionId, topic } = input
    const fitter = await this.#openFitter(input, signal)
    const { encodedRecords, problem } = await this.#readBeforeSend(topic, () =>
      encodeBatch(input, this.#schemaDecodersFor(input), this.#openFollower(input, fitter, signal)),
    )
    const { caveats } = fitter.findings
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

  readonly sendBatch: ProduceService['sendBatch'] = (input, { signal }) =>
    withAppErrors(`Producing to ${input.topic}`, () =>
      this.#feeds.send(input, {
        signal,
        producer: this.#getOrCreateProducer(input.connectionId, input.compression),
        schemas: this.#schemaDecodersFor(input),
        openFollower: async () => this.#openFollower(input, await this.#openFitter(input, NEVER), NEVER),
      }),
    )

  readonly curl: ProduceService['curl'] = (input, { signal }) =>
    withAppErrors('Writing the curl command', async () => {
      const { connectionId } = input
      const encode = await createPayloadEncoder([input.key, input.value], this.#schemaDecodersFor(input))
      const { clusterId } = await this.#access.client(connectionId).metadata({ topics: [], signal })
      const fitter = await this.#openFitter(input, signal)
      const parts = fitter.payloads.encode(input, encode)
      const { key, partition } = await this.#fitAndPlace(parts, { input, fitter, signal })
      const storedKey =
        key !== null &&
        key !== parts.key &&
        ({ key: { type: 'base64', base64: key.toString('base64') } } as const)
      // The proxy places a key as Java does.
      const isJavas = key !== null && partition === partitionForKey(key, fitter.plan.placement.partitionCount)
      const record = {
        ...input,
        ...fitter.payloads.complete(input),
        ...storedKey,
        ...(!isJavas && { partition }),
      }
      return writeCurl(record, encode, {
        address: this.#access.address(connectionId),
        clusterId: clusterId ?? '',
        localUrl: this.#restProxyOf(connectionId),
      })
    })

  readonly partitionsOf: ProduceService['partitionsOf'] = ({ connectionId, topic, keys, plan }, { signal }) =>
    withAppErrors(`Reading the partitions of ${topic}`, async () => {
      const encode = await createPayloadEncoder(keys, this.#schemaDecodersFor({ connectionId, topic }))
      // The send refuses a key. This only shows where it would go.
      const fitter = await this.#openFitter({ connectionId, topic, plan, allow: Allowance.options }, signal)
      return keys.map((input) => {
        const parts = fitter.payloads.encode(
          { key: input, value: { type: 'empty' }, headers: [], partition: null },
          encode,
        )
        return parts.key && fitter.placer.isUnplaced(parts.key)
          ? null
          : placeRecord(
              fitter,
              fitter.fit({ ...parts, partition: null }, { origin: 'kept', timestampMs: null }),
            )
      })
    })

  readonly readDescriptorSet: ProduceService['readDescriptorSet'] = readDescriptorSet

  readonly describeSchema: ProduceService['describeSchema'] = async ({ connectionId, schema }) => {
    const schemas = this.#schemaDecodersFor({ connectionId })
    const { codec } = await openEncoding(schema, schemas)
    const rules =
      'id' in schema && schemas !== null ? listWriteRules(await schemas.fetch(schema.id, schema.context)) : []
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
      schema && (await openTypes(schema, this.#schemaDecodersFor({ connectionId }))),
    )
    return Buffer.isBuffer(result)
      ? { sizeBytes: result.length, problem: null }
      : { sizeBytes: null, problem: result }
  }

  /** Only a caller that has shown no plan gets a new one. */
  async #openFitter(
    { connectionId, topic, plan, allow }: WriteAddress,
    signal: AbortSignal,
  ): Promise<TopicFitter> {
    const read = () => readWritePlan(this.#access.client(connectionId), topic, signal)
    return new TopicFitter(plan ?? (await this.#readBeforeSend(topic, read)).plan, allow)
  }

  async #fitAndPlace(
    parts: ReturnType<TopicFitter['payloads']['encode']>,
    {
      input,
      fitter,
      signal,
    }: {
      readonly input: WriteAddress &
        Pick<ProduceInput, 'key' | 'partition'> & {
          readonly timestampMs?: ProduceInput['timestampMs'] | undefined
        }
      readonly fitter: TopicFitter
      readonly signal: AbortSignal
    },
  ) {
    const record: typeof parts & PlacedRecord = fitter.fit(
      { ...parts, partition: input.partition },
      { origin: 'encoded', timestampMs: input.timestampMs },
    )
    await this.#readBeforeSend(input.topic, () =>
      raceAbort(this.#openFollower(input, fitter, signal).place([record], input.key), signal),
    )
    return record
  }

  #openFollower(
    { connectionId, topic }: WriteAddress,
    fitter: TopicFitter,
    signal: AbortSignal,
  ): KeyFollower {
    const client = this.#access.client(connectionId)
    return new KeyFollower(fitter, {
      client,
      schemas: this.#schemaDecodersFor({ connectionId, topic }),
      signal,
    })
  }

  #readBeforeSend<Result>(topic: string, read: () => Promise<Result>): Promise<Result> {
    return withAppErrors(`Producing to ${topic}`, read).catch((error: unknown) => {
      throw toUnsentError(error)
    })
  }

  #schemaDecodersFor({
    connectionId,
    topic,
  }: {
    readonly connectionId: ConnectionId
    readonly topic?: string
  }): SchemaDecoders | null {
    return this.#schemaCache(this.#access.address(connectionId), topic)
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

/** A tombstone can go to several partitions. It counts as cancelled only if none of them can have it. */
async function explainFailure(error: unknown, writes: readonly Promise<unknown>[]): Promise<never> {
  if (!isCancellation(error)) throw error
  const results = await Promise.allSettled(writes)
  if (results.every((result) => result.status === 'rejected' && findDoubt(result.reason) === null))
    throw error
  throw new AppError(
    'outcome-unknown',
    'It was too late to cancel. The tombstone may have been written to some partitions of its key. Produce it again to reach all of them.',
    { detail: { mayBeWritten: true } },
  )
}
