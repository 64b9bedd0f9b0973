import { globSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { AnyApiCodec, RecordCodec } from '../codec.ts'
import { apis } from '../generated/table.ts'
import type { ApiSchema, MessageSchema } from '../schema/schema-dsl.ts'

/** Loads the message schemas of the Kafka protocol and their generated codecs. */

const PROTOCOL_FOLDER = join(import.meta.dirname, '..')

/** Returns the schema and the codec of every API, ordered by API key. */
export async function loadApis(): Promise<{ schema: ApiSchema; codec: AnyApiCodec }[]> {
  const schemas = (await importAllExports('schema')).filter((value) => isKind<ApiSchema>(value, 'api'))
  return apis.map((codec) => {
    const schema = schemas.find((candidate) => candidate.key === codec.key)
    if (schema === undefined) throw new TypeError(`no schema for key ${codec.key}`)
    return { schema, codec }
  })
}

/**
 * Returns the schema and the codec of every message in `schema/records`. These messages are not requests or responses.
 */
export async function loadMessages(): Promise<
  { schema: MessageSchema; codec: RecordCodec<unknown, unknown> }[]
> {
  const schemas = (await importAllExports('schema/records')).filter((value) =>
    isKind<MessageSchema>(value, 'message'),
  )
  const codecs = (await importAllExports('generated')).filter((value) => isRecordCodec(value))
  return schemas.map((schema) => {
    const codec = codecs.find((candidate) => candidate.name === schema.name)
    if (codec === undefined) throw new TypeError(`no codec for ${schema.name}`)
    return { schema, codec }
  })
}

async function importAllExports(folder: string): Promise<unknown[]> {
  const values: unknown[] = []
  const fileNames = globSync('**/*.ts', { cwd: join(PROTOCOL_FOLDER, folder) })
  for (const name of fileNames.sort()) {
    const module: Record<string, unknown> = await import(
      pathToFileURL(join(PROTOCOL_FOLDER, folder, name)).href
    )
    values.push(...Object.values(module))
  }
  return values
}

function isKind<Schema extends ApiSchema | MessageSchema>(
  value: unknown,
  kind: Schema['kind'],
): value is Schema {
  return typeof value === 'object' && value !== null && 'kind' in value && value.kind === kind
}

function isRecordCodec(value: unknown): value is RecordCodec<unknown, unknown> {
  return typeof value === 'object' && value !== null && 'recordType' in value
}
