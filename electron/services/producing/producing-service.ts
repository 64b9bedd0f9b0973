/** The `producing` service: produces one record, or many records from a template (a run). */
import { type KafkaClient, type Producer, partitionOfKey } from '#broker'
import type { Clock } from '#broker/base/clock'
import { ID_FRAME_BYTES } from '#broker/serde/schema-frame'
import { sampleText } from '#broker/serde/text-schema'
import type { AppServices } from '#contract'
import type { Compression } from '#contract/producing'
import type { ConnectionId } from '#contract/values'
import { asAppErrors, type ClusterAccess, type LoggedChange, makeChange } from '../cluster-access.ts'
import { createSchemaCache, type SchemaCache, type SchemaDecoders } from '../schema-decoders.ts'
import { openCodec, openPayloadEncoder, tryEncode } from './payload-encoder.ts'
import { DELIVERY_TIMEOUT_MS, produceRecord, readTopic } from './produce.ts'
import { Runs, type StartJob } from './runs.ts'

type Producing = AppServices['producing']

export class ProducingService implements Producing {
  readonly #access: ClusterAccess
  readonly #clock: Clock
  /** One idempotent producer per client and compression codec. Closing a client closes its producers. */
  readonly #producers = new WeakMap<KafkaClient, Map<Compression, Producer>>()

  readonly #schemasFor: SchemaCache
  readonly #runs: Runs

  constructor(access: ClusterAccess, dependencies: { readonly clock: Clock; readonly startJob: StartJob }) {
    this.#access = access
    this.#clock = dependencies.clock
    this.#schemasFor = createSchemaCache(dependencies.clock)
    this.#runs = new Runs(access, { ...dependencies, schemasFor: this.#schemasFor })
  }

  readonly startRun: Producing['startRun'] = (input, { signal }) =>
    asAppErrors(`Producing to ${input.topic}`, () => this.#runs.start(input, signal))

  readonly changeRun: Producing['changeRun'] = (input, context) => this.#runs.change(input, context)

  readonly watchRun: Producing['watchRun'] = (input, context) => this.#runs.watch(input, context)

  readonly send: Producing['send'] = (input, { signal }) =>
    asAppErrors(`Producing to ${input.topic}`, async () => {
      const encode = await openPayloadEncoder(
        [input.key, input.value],
        this.#schemaDecodersFor(input.connectionId),
      )
      const change: LoggedChange<Awaited<ReturnType<typeof produceRecord>>> = {
        ...input,
        action: 'produce',
        objectName: input.topic,
        log: {
          action: 'Produce',
          command: null, // kafka-console-producer.sh reads records from stdin, so there is no equivalent command
          outcome: ({ partition, offset }) => ({ after: `Partition ${partition}, offset ${offset}` }),
        },
      }
      return makeChange(this.#access, change, () =>
        produceRecord({
          client: this.#access.client(input.connectionId),
          producer: () => this.#getOrCreateProducer(input.connectionId, input.compression),
          encode,
          input,
          clock: this.#clock,
          signal,
        }),
      )
    })

  readonly partitionsOf: Producing['partitionsOf'] = ({ connectionId, topic, keys }, { signal }) =>
    asAppErrors(`Reading the partitions of ${topic}`, async () => {
      const client = this.#access.client(connectionId)
      const encode = await openPayloadEncoder(keys, this.#schemaDecodersFor(connectionId))
      const { partitions } = await readTopic({ client, topic, signal })
      return keys.map((input) => {
        const key = encode(input)
        return key === null ? null : partitionOfKey(key, partitions.length)
      })
    })

  readonly describeSchema: Producing['describeSchema'] = async ({ connectionId, schema }) => {
    const codec = await openCodec(schema, this.#schemaDecodersFor(connectionId))
    const textSchema = codec.describeText()
    return {
      messages: [...codec.messages],
      textSchema: JSON.stringify(textSchema),
      sample: sampleText(textSchema),
    }
  }

  readonly checkText: Producing['checkText'] = async ({ connectionId, schema, text }) => {
    const result = tryEncode(await openCodec(schema, this.#schemaDecodersFor(connectionId)), text)
    return Buffer.isBuffer(result)
      ? { sizeBytes: result.length + ('id' in schema ? ID_FRAME_BYTES : 0), problem: null }
      : { sizeBytes: null, problem: result }
  }

  #schemaDecodersFor(connectionId: ConnectionId): SchemaDecoders | null {
    return this.#schemasFor(this.#access.address(connectionId))
  }

  #getOrCreateProducer(connectionId: ConnectionId, compression: Compression): Producer {
    const client = this.#access.client(connectionId)
    const producerByCompression = this.#producers.get(client) ?? new Map<Compression, Producer>()
    this.#producers.set(client, producerByCompression)
    const options = { compression, lingerMs: 0, deliveryTimeoutMs: DELIVERY_TIMEOUT_MS }
    const producer = producerByCompression.get(compression) ?? client.producer(options)
    producerByCompression.set(compression, producer)
    return producer
  }
}
