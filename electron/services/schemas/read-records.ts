/** Reads the newest records of topics, to test a draft schema or to infer a new one. */
import type { KafkaClient } from '#broker/client'
import { type JsonNode, PayloadError, parseJsonNode } from '#broker/data'
import { blankComments, InvalidSchemaError } from '#broker/data/serde'
import type { SchemaIdOrGuid } from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import type { DraftImpact } from '#contract/kafka/schemas'
import type { SchemaDecoders } from '../../engines/decode/index.ts'
import type { ImpactCounter } from './draft-impact.ts'
import { readNewestPayloads } from './newest-payloads.ts'
import type { SubjectTopics } from './subject-topics.ts'

/** Minimum time between two partial results of `measureDraftImpact`. */
const RESULT_INTERVAL_MS = 200

/** Number of records from which a schema is inferred. */
const SAMPLE_RECORD_COUNT = 200

export interface MeasureImpactOptions extends SubjectTopics {
  readonly client: KafkaClient
  readonly recordCount: number
  readonly signal: AbortSignal
}

/**
 * Tests a draft schema against the newest records. Yields a partial result several times per second, then the final
 * result.
 */
export async function* measureDraftImpact(
  counter: ImpactCounter,
  { client, topics, part, versionsByIdOrGuid, recordCount, signal }: MeasureImpactOptions,
): AsyncGenerator<DraftImpact> {
  const { clock } = systemRuntime
  let lastYieldedAtMs = clock.monotonicMs()
  for (const topic of topics) {
    const chunks = readNewestPayloads({
      client,
      runtime: systemRuntime,
      topic,
      part,
      recordCount: Math.ceil(recordCount / topics.length),
      signal,
    })
    for await (const chunk of chunks)
      for (const payload of chunk) {
        const usesSubject = payload.schemaIdOrGuid !== null && versionsByIdOrGuid.has(payload.schemaIdOrGuid)
        if (part === null && !usesSubject) continue
        await counter.add(payload, topic)
        if (clock.monotonicMs() - lastYieldedAtMs < RESULT_INTERVAL_MS) continue
        yield counter.result(topics)
        lastYieldedAtMs = clock.monotonicMs()
      }
  }
  yield counter.result(topics)
}

/**
 * Reads the newest records of a topic, and returns the values that are JSON or have a registered schema. @throws
 * AppError with code `not-found` if there are none.
 */
export async function readSampleValues(
  decoders: SchemaDecoders | null,
  options: { readonly client: KafkaClient; readonly topic: string; readonly signal: AbortSignal },
): Promise<readonly JsonNode[]> {
  const decode = async (schemaIdOrGuid: SchemaIdOrGuid | null, bytes: Buffer): Promise<string | null> => {
    if (schemaIdOrGuid === null) return bytes.toString('utf8')
    const decoder = await decoders?.load(schemaIdOrGuid)
    return decoder !== undefined && 'codec' in decoder ? decoder.codec.decode(bytes) : null
  }
  const values: JsonNode[] = []
  const chunks = readNewestPayloads({
    ...options,
    runtime: systemRuntime,
    part: 'value',
    recordCount: SAMPLE_RECORD_COUNT,
  })
  for await (const chunk of chunks)
    for (const { schemaIdOrGuid, bytes } of chunk) {
      try {
        const text = await decode(schemaIdOrGuid, bytes)
        if (text !== null) values.push(parseJsonNode(blankComments(text), { allowsDuplicateKeys: true }))
      } catch (error) {
        // Skip a value that cannot be decoded.
        if (!(error instanceof PayloadError || error instanceof InvalidSchemaError)) throw error
      }
    }
  if (values.length > 0) return values
  throw new AppError('not-found', `The topic ${options.topic} has no records with JSON or a known schema.`)
}
