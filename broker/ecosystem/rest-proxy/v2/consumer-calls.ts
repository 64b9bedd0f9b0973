/** The life cycle of a consumer in v2. */
import { randomUUID } from 'node:crypto'
import { z } from 'zod'
import { MIB, MINUTE_MS, SECOND_MS } from '../../../base/index.ts'
import { type TopicPartition, throwFirstError } from '../../../client/index.ts'
import { HttpError, TimeLimitError, TimeLimiter } from '../../../system/index.ts'
import { type ApiCall, type CallContext, jsonCall, Name, Partition, rawCall, readCount } from '../api-call.ts'
import { ProxyError } from '../proxy-error.ts'
import { findTopic, partitionOf, readOffsets } from '../read-cluster.ts'
import type { ConsumerInstance, InstanceSettings } from './consumer-instance.ts'
import type { ConsumerInstances } from './consumer-instances.ts'
import { FORMATS, typeOfFormat } from './formats.ts'

const PATH = '/consumers/{group}/instances/{instance}'
const MAX_TIMEOUT_MS = 2 * MINUTE_MS
const MAX_RESPONSE_BYTES = 16 * MIB
const PATTERN_LIMIT_MS = 100

const Setting = z.union([z.string(), z.number(), z.boolean()]).nullish()
const Creation = z.object({
  name: Name.nullish(),
  format: Setting.meta({ examples: [...FORMATS] }),
  'auto.offset.reset': Setting,
  'auto.commit.enable': Setting,
  'enable.auto.commit': Setting,
  'isolation.level': Setting,
  'fetch.min.bytes': Setting,
  'consumer.request.timeout.ms': Setting,
})
const Place = z.object({ topic: Name, partition: Partition })
const Partitions = z.object({ partitions: z.array(Place) })
const Subscription = z.object({
  topics: z.array(z.string().regex(/^[\w.-]{1,249}$/)).nullish(),
  topic_pattern: Name.nullish(),
})
const Commit = z.strictObject({
  offsets: z
    .array(
      Place.extend({
        offset: z
          .int()
          .min(-1)
          .max(Number.MAX_SAFE_INTEGER - 1),
        metadata: z.string().nullish(),
      }),
    )
    .nullish(),
})
const Positions = z.object({ offsets: z.array(Place.extend({ offset: z.int().min(0) })) })

/** Returns the calls. */
export function consumerCalls(instances: ConsumerInstances): ApiCall[] {
  const seekTo = (end: 'beginning' | 'end') =>
    jsonCall(
      `POST ${PATH}/positions/${end}`,
      { summary: `Seek to the ${end} of partitions`, body: Partitions, status: 204 },
      (context, { value }) =>
        instances.use(context, async (instance) => {
          // The offsets are looked up at once, or a record that arrives before the next fetch would be skipped.
          const offsets = await readOffsets(
            context,
            await checkPartitions(context, value.partitions),
            end === 'end' ? 'end' : 'first',
          )
          await instance.seek(
            value.partitions.map((place, index) => ({ ...place, offset: offsets[index] ?? 0 })),
          )
        }),
    )
  return [
    jsonCall(
      'POST /consumers/{group}',
      { summary: 'Create a consumer', body: Creation },
      (context, { value }) => {
        const name = value.name ?? `rest-consumer-${randomUUID()}`
        const settings = readSettings(context, value)
        instances.create(context, name, settings)
        return {
          instance_id: name,
          base_uri: `${context.origin}/consumers/${encodeURIComponent(settings.consumer.groupId)}/instances/${encodeURIComponent(name.toWellFormed())}`,
        }
      },
    ),
    jsonCall(`DELETE ${PATH}`, { summary: 'Close a consumer', status: 204 }, (context) =>
      instances.delete(context),
    ),
    jsonCall(
      `POST ${PATH}/subscription`,
      { summary: 'Subscribe to topics or a pattern', body: Subscription, status: 204 },
      (context, { value }) =>
        instances.use(context, (instance) => instance.subscribe(readSubscription(value))),
    ),
    jsonCall(`GET ${PATH}/subscription`, { summary: 'Get the subscription' }, (context) =>
      instances.use(context, describeSubscription),
    ),
    jsonCall(`DELETE ${PATH}/subscription`, { summary: 'Give up all partitions', status: 204 }, (context) =>
      instances.use(context, (instance) => instance.unsubscribe()),
    ),
    jsonCall(
      `POST ${PATH}/assignments`,
      { summary: 'Assign partitions without the group', body: Partitions, status: 204 },
      (context, { value }) =>
        instances.use(context, async (instance) =>
          instance.assign(await checkPartitions(context, value.partitions)),
        ),
    ),
    jsonCall(`GET ${PATH}/assignments`, { summary: 'Get the assigned partitions' }, (context) =>
      instances.use(context, ({ consumer }) => ({
        partitions: consumer.assignment().map(({ topic, partition }) => ({ topic, partition })),
      })),
    ),
    rawCall(
      `GET ${PATH}/records`,
      { summary: 'Fetch records', query: { timeout: z.int().min(0), max_bytes: z.int().min(0) } },
      (context) =>
        instances.use(context, async (instance) => {
          const { request } = context
          const type = typeOfFormat(instance.settings.format)
          const { accept = '' } = request.headers
          if (FORMATS.some((format) => accept.includes(typeOfFormat(format))) && !accept.includes(type))
            throw new ProxyError(
              'wrongFormat',
              `The consumer has the format ${instance.settings.format}. Accept ${type}.`,
            )
          const body = await instance.read({
            timeoutMs: Math.min(MAX_TIMEOUT_MS, readCount(request, 'timeout') ?? instance.settings.timeoutMs),
            maxBytes: Math.min(MAX_RESPONSE_BYTES, readCount(request, 'max_bytes') ?? MAX_RESPONSE_BYTES),
            signal: request.signal,
          })
          return { headers: { 'content-type': type, 'cache-control': 'no-store' }, body }
        }),
    ),
    jsonCall(
      `POST ${PATH}/offsets`,
      { summary: 'Commit the given offsets, or all fetched records', body: Commit },
      (context, { value }) =>
        instances.use(context, async (instance) => {
          const isConfluent = context.dialect === 'confluent'
          // Confluent takes the offset of the last processed record, and Strimzi that of the next one.
          const offsets = value.offsets?.map(({ offset, metadata, ...place }) => ({
            ...place,
            offset: isConfluent ? offset + 1 : offset,
            metadata: metadata ?? '',
          }))
          if (offsets?.some(({ offset }) => offset < 0))
            throw new HttpError(422, 'An offset cannot be negative.')
          await instance.commit(offsets && (await checkPartitions(context, offsets)))
          return isConfluent ? [] : undefined
        }),
    ),
    jsonCall(
      `GET ${PATH}/offsets`,
      {
        summary: 'Get the committed offsets of the partitions in the body, or of all',
        body: Partitions.partial(),
      },
      (context, { value }) =>
        instances.use(context, async ({ settings }) => {
          const [group] = throwFirstError(
            await context.caller.client.admin.listGroupOffsets([settings.consumer.groupId]),
          )
          const isWanted = ({ topic, partition }: TopicPartition) =>
            value.partitions?.some((place) => place.topic === topic && place.partition === partition) ?? true
          return {
            offsets: group?.partitions.filter(isWanted).map(({ topic, partition, offset, metadata }) => ({
              topic,
              partition,
              offset: Number(offset),
              metadata,
            })),
          }
        }),
    ),
    jsonCall(
      `POST ${PATH}/positions`,
      { summary: 'Seek to offsets', body: Positions, status: 204 },
      (context, { value }) => instances.use(context, (instance) => instance.seek(value.offsets)),
    ),
    seekTo('beginning'),
    seekTo('end'),
  ]
}

function readSettings({ request, dialect }: CallContext, body: z.infer<typeof Creation>): InstanceSettings {
  const refuse = (name: string, expected: string) =>
    new ProxyError('badConsumerConfig', `${name} must be ${expected}.`)
  const choose = <Choice extends string>(name: keyof typeof body, choices: readonly Choice[]) => {
    const text = body[name]?.toString().toLowerCase()
    const choice = choices.find((candidate) => candidate === text)
    if (text !== undefined && choice === undefined) throw refuse(name, `one of ${choices.join(', ')}`)
    return choice
  }
  const count = (name: keyof typeof body) => {
    const text = body[name]?.toString()
    if (text !== undefined && !/^\d{1,9}$/.test(text)) throw refuse(name, 'a whole number')
    return text === undefined ? undefined : Number(text)
  }
  const groupId = request.param('group')
  if (!Name.safeParse(groupId).success) throw refuse('The name of a group', '1 to 255 characters long')
  const booleans = ['true', 'false']
  return {
    dialect,
    format: choose('format', FORMATS) ?? 'binary',
    commitsAutomatically:
      (choose('auto.commit.enable', booleans) ?? choose('enable.auto.commit', booleans)) !== 'false',
    timeoutMs: count('consumer.request.timeout.ms') ?? SECOND_MS,
    consumer: {
      groupId,
      autoOffsetReset: choose('auto.offset.reset', ['earliest', 'latest', 'none']) ?? 'latest',
      isolation:
        choose('isolation.level', ['read_committed', 'read_uncommitted']) === 'read_committed'
          ? 'readCommitted'
          : 'readUncommitted',
      fetchMinBytes: Math.max(1, count('fetch.min.bytes') ?? 1),
    },
  }
}

function readSubscription({
  topics,
  topic_pattern: source,
}: z.infer<typeof Subscription>): readonly string[] | RegExp {
  const hasTopics = topics !== null && topics !== undefined && topics.length > 0
  if (hasTopics && source)
    throw new ProxyError('illegalState', 'Send either topics or topic_pattern, not both.')
  if (hasTopics) return topics
  if (!source) throw new HttpError(422, 'Send topics or topic_pattern.')
  try {
    return new LimitedPattern(`^(?:${source})$`)
  } catch {
    throw new HttpError(422, `topic_pattern is not a regular expression: ${source}`)
  }
}

/** A caller's pattern must not stop the thread that serves all callers. One that takes too long once matches nothing. */
class LimitedPattern extends RegExp {
  readonly #limiter = new TimeLimiter()
  #isTooSlow = false

  override exec(text: string): RegExpExecArray | null {
    let match: RegExpExecArray | null = null
    try {
      if (!this.#isTooSlow)
        this.#limiter.run(PATTERN_LIMIT_MS, () => {
          match = super.exec(text)
        })
    } catch (error) {
      if (!(error instanceof TimeLimitError)) throw error
      this.#isTooSlow = true
    }
    return match
  }
}

function describeSubscription({ subscription, consumer, settings }: ConsumerInstance): object {
  const assigned = consumer.assignment()
  const assignedTopics = [...new Set(assigned.map(({ topic }) => topic))]
  const topics = subscription instanceof RegExp ? assignedTopics : (subscription ?? [])
  if (settings.dialect === 'confluent') return { topics }
  const partitionsOf = (name: string) =>
    assigned.filter(({ topic }) => topic === name).map(({ partition }) => partition)
  return { topics, partitions: assignedTopics.map((name) => ({ [name]: partitionsOf(name) })) }
}

async function checkPartitions<Item extends TopicPartition>(
  context: CallContext,
  items: readonly Item[],
): Promise<readonly Item[]> {
  for (const name of new Set(items.map(({ topic }) => topic))) {
    const found = await findTopic(context, name)
    for (const { topic, partition } of items) if (topic === name) partitionOf(found, String(partition))
  }
  return items
}
