/** Makes the plan for a write from one sample: how a topic encodes its keys and values, and which records it accepts. */

import { type KafkaClient, type RegisteredVersion, readVersion } from '#broker/client'
import { isVendorKey } from '#broker/data/serde'
import type { AppServices } from '#contract'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import { MAX_RECORD_TYPES, type PartEncoding, type PlannedTopic } from '#contract/kafka/producing'
import { describeFormat, type PayloadFormats } from '#contract/payload-formats'
import { HEADER_ID_REFUSAL } from '#contract/types/direct-schema'
import { withPartitioner } from '#contract/types/write-plan'
import type { ConnectionId } from '#contract/values'
import { withAppErrors } from '../cluster/index.ts'
import { isUtf8, type PayloadPart, type SchemaDecoders } from '../decode/index.ts'
import { chooseType } from './choose-type.ts'
import { describeHabit } from './describe-plan.ts'
import { readWritePlan } from './plan-write.ts'
import { readSampledPayloads, type SampledPayload, type UsedSchema } from './read-sampled-payloads.ts'
import { readTopicMetadata, type TopicSample } from './topic-sample.ts'

const SCHEMA_TYPE_NAMES = { AVRO: 'Avro', PROTOBUF: 'Protobuf', JSON: 'JSON' } as const

export interface ProduceTarget extends PlannedTopic {
  readonly topic: string
}

interface TargetContext extends CallContext {
  readonly services: Pick<AppServices, 'schemas'>
  readonly client: KafkaClient
  readonly schemas: SchemaDecoders | null
  readonly connectionId: ConnectionId
  readonly topic: string
  /** The formats that the user has selected in the message browser. */
  readonly formats: PayloadFormats
  readonly ignoreRules?: string[] | undefined
  readonly keyType?: string | undefined
  readonly valueType?: string | undefined
  /** If true, a part whose encoding cannot be found has a `problem`, and the call does not fail. */
  readonly isLenient?: boolean | undefined
  /** What an earlier call has found and the user has seen. The records are then not read again. */
  readonly planned?: PlannedTopic | undefined
}

interface TopicSubject {
  readonly subject: string
  /** Undefined if the subject does not exist. */
  readonly latest: RegisteredVersion | undefined
}

/** `isGuess` is true if the format or the schema comes from the newest record. */
type FoundEncoding = PartEncoding & { readonly isGuess?: boolean }

/** @throws AppError with code `not-found` if the topic does not exist, so that a typo cannot auto-create one. */
export async function findProduceTarget(context: TargetContext): Promise<ProduceTarget> {
  const { client, topic, signal } = context
  await withAppErrors(`Reading topic ${topic}`, () =>
    readTopicMetadata({ client, topic, signal, isFresh: true }),
  )
  return { ...(context.planned ?? (await planTopic(context))), topic }
}

async function planTopic(context: TargetContext): Promise<PlannedTopic> {
  const { client, topic, signal } = context
  const lookUpEarly = (part: PayloadPart) => {
    const format = context.formats[part]
    const found = format === 'auto' || format === 'registry' ? findLatest(part, context) : undefined
    found?.catch(() => {}) // it is awaited if the sample shows no format that needs no registry
    return found
  }
  const subjects = { key: lookUpEarly('key'), value: lookUpEarly('value') }
  const { sample, plan } = await withAppErrors(`Reading ${topic}`, () => readWritePlan(client, topic, signal))
  const planPart = async (part: PayloadPart) => {
    const { isGuess, ...found } = await findEncoding(
      part,
      { sample, whenFound: subjects[part] },
      context,
    ).catch((error: unknown): FoundEncoding => {
      if (context.isLenient !== true || !(error instanceof AppError)) throw error
      return { format: 'text', schema: null, description: 'unknown', problem: error.message }
    })
    const { format, schema } = found
    const names = schema && 'id' in schema ? schema.types?.map(({ name }) => name) : undefined
    const habit = format === 'auto' && schema === null ? describeHabit(plan[part], part) : null
    const description = names ? `the first that fits of ${names.join(', ')}` : (habit ?? found.description)
    const guess = isGuess ? { format, hasSchema: schema !== null, description } : null
    return {
      encoding: { ...found, description, ...(habit !== null && { habit }) },
      plan: { ...plan[part], guess },
    }
  }
  const [key, value] = await Promise.all([planPart('key'), planPart('value')])
  const { schema, version = 1 } = key.encoding
  const evolution = schema !== null && 'id' in schema && version > 1 && { evolvedKeyId: schema.id }
  return {
    key: key.encoding,
    value: value.encoding,
    plan: { ...plan, ...evolution, key: key.plan, value: value.plan },
  }
}

/** Returns the target for text that is sent as it is, and for keys that go by Kafka's default. A schema stays. */
export function withoutHabits(target: ProduceTarget): ProduceTarget {
  const toText = (part: PayloadPart): PartEncoding => {
    const { schema, habit } = target[part]
    const isGuessed = schema === null && (habit !== undefined || target.plan[part].guess !== null)
    return isGuessed ? { format: 'text', schema, description: 'UTF-8 text' } : target[part]
  }
  return {
    ...target,
    key: toText('key'),
    value: toText('value'),
    plan: withPartitioner(target.plan, 'murmur2'),
  }
}

/**
 * Warns if a topic that the query read has a binary format or a schema, but the target gets text because nothing says
 * otherwise, as in an empty topic.
 */
export function describeLostEncoding(
  part: 'key' | 'value',
  { source, target }: Readonly<Record<'source' | 'target', ProduceTarget>>,
): string | null {
  const { format, schema, description } = source[part]
  const isTargetText = target[part].format === 'auto' && target[part].schema === null
  if (!isTargetText || (schema === null && (isUtf8(format) || format === 'hex'))) return null
  const advice =
    schema !== null && 'id' in schema
      ? `register the schema as ${target.topic}-${part}`
      : `select it in Options on the Messages tab of ${target.topic}`
  return `The ${part}s of ${source.topic} are encoded as ${description}, but ${target.topic} gets text. To keep the format, ${advice}.`
}

/** The selected format comes first, then the subject of the topic, and then the format of its newest record. */
async function findEncoding(
  part: PayloadPart,
  {
    sample,
    whenFound,
  }: { readonly sample: TopicSample; readonly whenFound: Promise<TopicSubject> | undefined },
  context: TargetContext,
): Promise<FoundEncoding> {
  const { schemas, topic, formats, ignoreRules } = context
  const selectedFormat = formats[part]
  if (typeof selectedFormat === 'object')
    return { format: 'auto', schema: selectedFormat, description: describeFormat(selectedFormat) }
  const payloads: SampledPayload[] = []
  for await (const payload of readSampledPayloads(sample, part, { format: selectedFormat, schemas })) {
    payloads.push(payload)
    if (payloads[0]?.schema === undefined && selectedFormat !== 'avro-container') break
  }
  const [newest] = payloads
  const detectedFormat = newest?.format === 'connect' ? undefined : newest?.format
  const format = selectedFormat === 'auto' ? (detectedFormat ?? 'auto') : selectedFormat
  const isGuess = format !== selectedFormat
  const isAutomatic = format === 'auto' || format === 'registry'
  const withoutSchema = {
    format,
    schema: null,
    description: describeFormat(format),
    isGuess,
  }
  const avroSchema = payloads.find((each) => each.avroSchema)?.avroSchema
  if (format === 'avro-container' && avroSchema)
    return {
      format,
      schema: avroSchema,
      description: 'an Avro container with the schema of the newest record',
      isGuess,
    }
  if (!isAutomatic && !format.includes('window')) return withoutSchema
  const usedSchema = newest?.schema
  const message = usedSchema?.message ?? null
  if (usedSchema !== undefined && isVendorKey(usedSchema.key)) {
    if (usedSchema.isInHeader) throw new AppError('unsupported', HEADER_ID_REFUSAL)
    const description = `the schema ${usedSchema.key}, as in the newest record`
    return { format, schema: { vendorKey: usedSchema.key, message }, description, isGuess: true }
  }
  const { subject, latest } = await (whenFound ?? findLatest(part, context))
  // One subject has several types only in Protobuf.
  const mayHaveTypes = usedSchema !== undefined && (latest === undefined || latest.type === 'PROTOBUF')
  const chosenName = context[`${part}Type`]
  const types = chooseType(
    mayHaveTypes ? await listTypes(payloads, { schemas, subject, latestId: latest?.id }) : [],
    chosenName,
  )
  const choice = {
    message: chosenName === undefined ? message : (types[0]?.message ?? null),
    ignoreRules,
    ...(types.length > 1 && { types: types.map(({ id, message, name }) => ({ id, message, name })) }),
  }
  const suffix = `${choice.message === null ? '' : `, message ${choice.message}`}${isAutomatic ? '' : `, in a ${format} key`}`
  if (latest !== undefined)
    return {
      format,
      schema: { id: latest.id, ...choice },
      subject,
      version: latest.version,
      description: `${SCHEMA_TYPE_NAMES[latest.type]} schema ${subject}, version ${latest.version}${suffix}`,
    }
  if (usedSchema === undefined) return withoutSchema
  const [type] = types
  if (
    type === undefined ||
    (chosenName === undefined && type.key !== usedSchema.key) ||
    usedSchema.type === null
  )
    throw new AppError(
      'unsupported',
      `The ${part}s of ${topic} use the schema ${usedSchema.key}, which Loupe cannot use for encoding. Register it as the subject ${subject}.`,
    )
  return {
    format,
    schema: { id: type.id, ...choice },
    ...type.registration,
    description: `${SCHEMA_TYPE_NAMES[usedSchema.type]} schema ${type.registration?.subject ?? type.id}, as in the newest record${suffix}`,
    isGuess: true,
  }
}

async function findLatest(part: PayloadPart, context: TargetContext): Promise<TopicSubject> {
  const { services, schemas, connectionId, topic, signal } = context
  const subject = await services.schemas
    .subjectOf({ connectionId, topic, part }, context)
    .catch(ifCode(['unsupported'], `${topic}-${part}`))
  const read = async () =>
    schemas === null ? undefined : readVersion(schemas.registry, { subject, version: 'latest', signal })
  // Any other registry error stops the job, because plain text would break the consumers of a topic with a schema.
  return { subject, latest: await read().catch(ifCode(['not-found', 'unsupported'], undefined)) }
}

/**
 * Returns the subjects and Protobuf messages of the payloads, the newest first. `latestId` replaces the ids of the records. A GUID
 * becomes its id, because every deserializer that reads a GUID from a header also reads an id from the payload.
 */
async function listTypes(
  payloads: readonly SampledPayload[],
  {
    schemas,
    subject,
    latestId,
  }: Pick<TargetContext, 'schemas'> & { readonly subject: string; readonly latestId: number | undefined },
) {
  const usedSchemas = payloads.flatMap(({ schema }) =>
    schema?.type && !isVendorKey(schema.key) ? schema : [],
  )
  const describe = async ({ key, message }: UsedSchema) => {
    if (schemas === null) return []
    const id = latestId ?? (typeof key === 'number' ? key : await schemas.registry.findIdOfGuid(key))
    if (id === null) return []
    // A schema can encode without a subject, and not every user may list them.
    const versions = latestId === undefined ? await schemas.listSubjectVersions(id).catch(() => []) : []
    const found = versions.findLast((each) => each.subject === subject) ?? versions[0]
    const registration = found && { subject: found.subject, version: found.version }
    return [{ key, id, message, name: message ?? found?.subject ?? String(id), registration }]
  }
  const distinctSchemas = keepFirsts(usedSchemas, ({ key, message }) => `${key} ${message}`)
  const types = await Promise.all(distinctSchemas.slice(0, MAX_RECORD_TYPES).map(describe))
  return keepFirsts(types.flat(), ({ name }) => name)
}

function keepFirsts<Item>(items: readonly Item[], nameOf: (item: Item) => string): Item[] {
  return [...Map.groupBy(items, nameOf).values()].flatMap((group) => group.slice(0, 1))
}

/** Returns an error handler that replaces errors with these codes by `fallback`. */
function ifCode<Value>(codes: readonly AppError['code'][], fallback: Value) {
  return (error: unknown): Value => {
    if (error instanceof AppError && codes.includes(error.code)) return fallback
    throw error
  }
}
