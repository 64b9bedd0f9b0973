/**
 * If a topic enables `confluent.key.schema.validation` or `confluent.value.schema.validation`, the broker rejects
 * records that have no registered schema. The check reads only the schema id, not the payload.
 */

import type { ProduceRequest } from '../../../protocol/generated/produce.ts'
import {
  forEachRecord,
  KafkaError,
  type RecordView,
  readSchemaFrame,
  SCHEMA_HEADERS,
  type SchemaIdOrGuid,
  tryReadBatchHeader,
} from '../../../protocol/index.ts'
import type { SubjectNameStrategy, TopicSettings } from '../../config/topic-settings.ts'
import { InvalidRecordsError, type RecordError } from '../../log/record-checks.ts'
import type { RequestContext } from '../handler.ts'
import type { BrokerServices } from '../services.ts'
import type { SchemaLookup } from './schema-lookup.ts'
import { topicNameOf } from './verification.ts'

/** A topic in the request that has schema validation enabled. */
export interface TopicToValidate {
  readonly name: string
  readonly settings: TopicSettings
  readonly data: ProduceRequest['topicData'][number]
}

/** The error for each rejected batch, keyed by the batch's buffer. */
export type RejectedBatches = ReadonlyMap<Buffer, KafkaError>

const NO_TOPICS: readonly TopicToValidate[] = []

/**
 * Returns the request's topics that have schema validation enabled and that the client may write to. Avoids allocations
 * if there are none, which is the usual case.
 */
export function topicsWithSchemaValidation(
  request: ProduceRequest,
  context: RequestContext<BrokerServices>,
): readonly TopicToValidate[] {
  let topicsToValidate = NO_TOPICS
  for (const data of request.topicData) {
    const name = topicNameOf(data, context)
    if (name === undefined) continue
    const settings = context.services.configs.topic(name)
    if (settings.keyValidationStrategy === null && settings.valueValidationStrategy === null) continue
    if (context.session.authorize('WRITE', 'TOPIC', name))
      topicsToValidate = [...topicsToValidate, { name, settings, data }]
  }
  return topicsToValidate
}

/** Validates the produced batches, and returns an error for each batch that fails schema validation. */
export async function findRejectedBatches(
  topics: readonly TopicToValidate[],
  { services }: RequestContext<BrokerServices>,
): Promise<RejectedBatches> {
  const errorByBatch = new Map<Buffer, KafkaError>()
  for (const { name, settings, data } of topics)
    for (const { index, records } of data.partitionData) {
      if (records === null || services.replicas.find(name, index)?.isLeader !== true) continue
      const error = await findValidationError(records, { name, settings, schemas: services.schemas })
      if (error !== null) errorByBatch.set(records, error)
    }
  return errorByBatch
}

interface ValidationOptions {
  readonly name: string
  readonly settings: TopicSettings
  readonly schemas: SchemaLookup
}

async function findValidationError(records: Buffer, options: ValidationOptions): Promise<KafkaError | null> {
  const { keyValidationStrategy, valueValidationStrategy } = options.settings
  const errors: RecordError[] = []
  try {
    if (keyValidationStrategy !== null) errors.push(...(await validateKeysOrValues(records, 'key', options)))
    if (valueValidationStrategy !== null)
      errors.push(...(await validateKeysOrValues(records, 'value', options)))
  } catch (error) {
    if (error instanceof KafkaError) return error
    throw error
  }
  const [firstError] = errors
  return firstError === undefined ? null : new InvalidRecordsError(firstError.message, errors)
}

async function validateKeysOrValues(
  records: Buffer,
  part: 'key' | 'value',
  { name, settings, schemas }: ValidationOptions,
): Promise<readonly RecordError[]> {
  const strategy =
    (part === 'key' ? settings.keyValidationStrategy : settings.valueValidationStrategy) ?? 'topic'
  const subjectOf = (recordName: string) => subjectName(strategy, { topic: name, part, recordName })
  const errors: RecordError[] = []
  for (const [schemaIdOrGuid, batchIndexes] of groupIndexesBySchema(records, part)) {
    if (schemaIdOrGuid !== null && (await schemas.isRegistered(schemaIdOrGuid, subjectOf))) continue
    const message =
      schemaIdOrGuid === null
        ? `The ${part} does not start with a schema id`
        : `The schema ${schemaIdOrGuid} of the ${part} is not registered for the topic ${name}`
    errors.push(...batchIndexes.map((batchIndex) => ({ batchIndex, message })))
  }
  return errors
}

/** Groups record indexes by the schema of their key or value (`part`). Skips records in which that part is null. */
function groupIndexesBySchema(
  records: Buffer,
  part: 'key' | 'value',
): ReadonlyMap<SchemaIdOrGuid | null, readonly number[]> {
  const indexesBySchema = new Map<SchemaIdOrGuid | null, number[]>()
  const header = tryReadBatchHeader(records)
  if (header === null) return indexesBySchema // the log append will reject this invalid batch
  let index = 0
  forEachRecord(records, header, (view) => {
    const payload = part === 'key' ? view.key() : view.value()
    if (payload !== null) {
      const schemaIdOrGuid = readSchemaIdOrGuid(view, part, payload)
      indexesBySchema.getOrInsert(schemaIdOrGuid, []).push(index)
    }
    index += 1
  })
  return indexesBySchema
}

function readSchemaIdOrGuid(view: RecordView, part: 'key' | 'value', payload: Buffer): SchemaIdOrGuid | null {
  // A schema id in a record header takes precedence. The payload then has no schema id prefix, but its first bytes can
  // look like one.
  const headerValue = view.headers().findLast(({ key }) => key === SCHEMA_HEADERS[part])?.value
  return readSchemaFrame(headerValue ?? payload)?.key ?? null
}

function subjectName(
  strategy: SubjectNameStrategy,
  names: { readonly topic: string; readonly part: 'key' | 'value'; readonly recordName: string },
): string {
  switch (strategy) {
    case 'topic':
      return `${names.topic}-${names.part}`
    case 'record':
      return names.recordName
    case 'topic and record':
      return `${names.topic}-${names.recordName}`
  }
}
