/** The errors of a CREATE whose columns or formats do not fit its topic. Their advice comes from the topic's records, so that it works. */
import { readSchemaFrame } from '../../../protocol/index.ts'
import type { DataSource, Part } from '../plan/data-source.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { adviseCapturedStatement } from './captured-source.ts'
import { describeCapture } from './describe-capture.ts'
import type { SampledRecord } from './engine-environment.ts'
import { inferPart, inferSource, writeCreateStatement } from './infer-source.ts'
import type { StatementContext } from './statement-effect.ts'

type Source = Pick<DataSource, 'name' | 'kind' | 'topic' | 'timestamp' | Part>

const CONVERTERS: Readonly<Partial<Record<DataSource[Part]['format'], string>>> = {
  AVRO: 'io.confluent.connect.avro.AvroConverter',
  PROTOBUF: 'io.confluent.connect.protobuf.ProtobufConverter',
  JSON_SR: 'io.confluent.connect.json.JsonSchemaConverter',
}

/** Returns why a format with a registry cannot read any of the topic's newest records, or null. */
export async function findFormatMismatch(
  source: Source,
  part: Part,
  context: StatementContext,
): Promise<string | null> {
  const records = await context.environment.sampleTopic(source.topic)
  const payloads = records.flatMap((record) => record[part] ?? [])
  if (payloads.length === 0 || payloads.some((bytes) => readSchemaFrame(bytes) !== null)) return null
  const { format } = source[part]
  const actual =
    inferPart(payloads, part)?.format === 'JSON' ? 'are JSON without a schema id' : 'have no schema id'
  return (
    `The ${part}s in ${source.topic} ${actual}, so the format ${format} cannot read them. ` +
    `A connector writes ${format} only if its ${part}.converter is ${CONVERTERS[format]}.` +
    (await adviseOn(source, records, context))
  )
}

/** Returns a sentence with a statement that reads the topic, after a space. Returns `fallback` if the records show none. */
export async function adviseStatement(
  source: Source,
  context: StatementContext,
  fallback: string,
): Promise<string> {
  return (await adviseOn(source, await context.environment.sampleTopic(source.topic), context)) || fallback
}

async function adviseOn(
  { name, kind, topic, timestamp }: Source,
  records: readonly SampledRecord[],
  { registry }: StatementContext,
): Promise<string> {
  const captured = await describeCapture(records, registry, topic)
  if (captured?.isRecognised && captured.value !== null && (kind === 'STREAM' || captured.key !== null))
    return ` ${adviseCapturedStatement({ name, kind, topic, timestamp }, captured)}`
  const parts = await inferSource(topic, records, registry).catch((error: unknown) => {
    if (error instanceof KsqlError) return null // the schema gives no columns, and the caller's error matters more
    throw error
  })
  if (parts === null || parts.value === null) return ''
  const lacksKeys = kind === 'TABLE' && parts.key === null
  const statement = writeCreateStatement({ name, kind: lacksKeys ? 'STREAM' : kind, topic, timestamp }, parts)
  return `${lacksKeys ? ' The records have no keys, so only a stream can read them.' : ''} This statement reads the topic: ${statement}`
}
