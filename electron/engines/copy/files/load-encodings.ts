/** Finds the schemas with which an import encodes text. */

import { findSubject, withConditions } from '#broker/client'
import { openSchemaCodec, parseAvroSchema } from '#broker/data/serde'
import type { TopicTarget } from '#contract/kafka/copy'
import { MAX_RECORD_TYPES } from '#contract/kafka/producing'
import type { PartPlan } from '#contract/types/write-plan'
import type { PayloadPart, SchemaDecoders } from '../../decode/index.ts'
import { checkWriteRules, chooseType, type TopicFitter } from '../../write/index.ts'
import type { TargetSchema } from './fit-schema.ts'

export type Encoding = TargetSchema & { readonly subject: string; readonly name: string }

type UsedType = NonNullable<PartPlan['types']>[number]

const NO_TYPES: readonly UsedType[] = [{}]

interface EncodingContext {
  readonly target: TopicTarget
  readonly schemas: SchemaDecoders
  readonly fitter: TopicFitter
  readonly findClusterId: () => Promise<string | null | undefined>
}

/**
 * Returns the latest schema of the chosen subject or of the topic's own. Without one, the producers name their subjects after
 * the records, so the newest records tell. They also tell the message of a Protobuf schema.
 */
export async function loadEncodings(part: PayloadPart, context: EncodingContext): Promise<Encoding[]> {
  const { target, schemas, findClusterId } = context
  const chosenSubject = part === 'value' ? target.subject : undefined
  const likelySubject = chosenSubject ?? `${target.topic}-${part}`
  const whenLikelyFound = schemas.findLatestId(likelySubject)
  whenLikelyFound.catch(() => {}) // it is awaited unless the topic is associated with another subject
  const ownSubject =
    chosenSubject ?? (await findSubject(schemas.registry, { topic: target.topic, part, findClusterId }))
  const ownId = await (ownSubject === likelySubject ? whenLikelyFound : schemas.findLatestId(ownSubject))
  const usedTypes = chosenSubject === undefined ? (context.fitter.plan[part].types ?? []) : []
  const encodings = new Map<string, Encoding>()
  for (const { subject: usedSubject, message } of usedTypes.length > 0 ? usedTypes : NO_TYPES) {
    const subject = ownId === null ? usedSubject : ownSubject
    if (subject === undefined || encodings.has(`${subject} ${message}`)) continue
    const id = ownId ?? (await schemas.findLatestId(subject))
    if (id === null || encodings.size === MAX_RECORD_TYPES) continue
    const schema = await schemas.registry.schema(id, subject)
    checkWriteRules(schema, target.ignoreRules)
    const options = { message, looksInside: true, anySchemas: await schemas.loadAnySchemas(schema) }
    const codec = await withConditions(openSchemaCodec(schema, options), schema, target.ignoreRules)
    const avroType = schema.type === 'AVRO' ? parseAvroSchema(schema) : null
    encodings.set(`${subject} ${message}`, { subject, name: message ?? subject, id, codec, avroType })
  }
  return [...chooseType([...encodings.values()], target[`${part}Type`])]
}
