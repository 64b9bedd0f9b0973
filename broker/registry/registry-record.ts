/**
 * The records of the `_schemas` topic, in Confluent's format: keys and values are JSON. Other registries can read the
 * topic, and this registry can read theirs.
 */
import { z } from 'zod'
import { MODES, RegistryConfig, type RegistryMode, StoredSchema } from './registry-types.ts'

const SubjectKey = z.object({ subject: z.string().nullish() })

const Key = z.discriminatedUnion('keytype', [
  z.object({ keytype: z.literal('SCHEMA'), subject: z.string(), version: z.number().int() }),
  SubjectKey.extend({ keytype: z.literal('CONFIG') }),
  SubjectKey.extend({ keytype: z.literal('MODE') }),
  z.object({ keytype: z.literal('DELETE_SUBJECT'), subject: z.string() }),
  z.object({ keytype: z.literal('CLEAR_SUBJECT'), subject: z.string() }),
  z.object({ keytype: z.literal('CONTEXT'), context: z.string() }),
])

/** A change of the registry. `subject` is null for the whole registry; a null value removes the entry. */
export type RegistryChange =
  | {
      readonly type: 'schema'
      readonly subject: string
      readonly version: number
      readonly value: StoredSchema | null
    }
  | { readonly type: 'config'; readonly subject: string | null; readonly value: RegistryConfig | null }
  | { readonly type: 'mode'; readonly subject: string | null; readonly value: RegistryMode | null }
  /** Marks all versions up to this one as deleted. */
  | { readonly type: 'deleteSubject'; readonly subject: string; readonly version: number }
  | { readonly type: 'context'; readonly context: string; readonly exists: boolean }

export interface EncodedRecord {
  readonly key: Buffer
  readonly value: Buffer | null
}

/** The tenant name that a single-tenant registry uses. */
const DEFAULT_TENANT = 'default'

/** The order of the properties in the keys matters: compaction compares bytes. */
export function encodeChange(change: RegistryChange): EncodedRecord {
  if (change.type === 'context') {
    const contextFields = { tenant: DEFAULT_TENANT, context: change.context }
    return encode({ keytype: 'CONTEXT', ...contextFields, magic: 0 }, change.exists ? contextFields : null)
  }
  const { subject } = change
  switch (change.type) {
    case 'schema': {
      const key = { keytype: 'SCHEMA', subject, version: change.version, magic: 1 }
      return encode(key, change.value === null ? null : withoutDefaults(change.value))
    }
    case 'config':
      return encode({ keytype: 'CONFIG', subject, magic: 0 }, change.value && { subject, ...change.value })
    case 'mode':
      return encode({ keytype: 'MODE', subject, magic: 0 }, change.value && { subject, mode: change.value })
    case 'deleteSubject':
      return encode({ keytype: 'DELETE_SUBJECT', subject, magic: 0 }, { subject, version: change.version })
  }
}

/** Returns null for records without an effect, and for records of kinds that this registry does not know. */
export function decodeChange(key: Buffer | null, value: Buffer | null): RegistryChange | null {
  const parsedKey = Key.safeParse(parse(key)).data
  if (parsedKey === undefined) return null
  const content = parse(value)
  switch (parsedKey.keytype) {
    case 'SCHEMA': {
      const { subject, version } = parsedKey
      const stored = StoredSchema.safeParse(content)
      if (value !== null && !stored.success) return null
      return { type: 'schema', subject, version, value: stored.data ?? null }
    }
    case 'CONFIG':
      return {
        type: 'config',
        subject: parsedKey.subject ?? null,
        value: RegistryConfig.safeParse(content).data ?? null,
      }
    case 'MODE': {
      const mode = z.object({ mode: z.enum(MODES) }).safeParse(content).data?.mode
      return { type: 'mode', subject: parsedKey.subject ?? null, value: mode ?? null }
    }
    case 'CONTEXT':
      return { type: 'context', context: parsedKey.context, exists: value !== null }
    case 'DELETE_SUBJECT':
    case 'CLEAR_SUBJECT': {
      const version = z.object({ version: z.number().int() }).safeParse(content).data?.version
      return version === undefined ? null : { type: 'deleteSubject', subject: parsedKey.subject, version }
    }
  }
}

function encode(key: object, value: object | null): EncodedRecord {
  return {
    key: Buffer.from(JSON.stringify(key)),
    value: value === null ? null : Buffer.from(JSON.stringify(value)),
  }
}

/** Confluent's registry leaves out the type of Avro schemas and empty references. */
function withoutDefaults({ schemaType, references, metadata, ruleSet, ...rest }: StoredSchema): object {
  return {
    ...rest,
    ...(schemaType === 'AVRO' ? {} : { schemaType }),
    ...(references.length === 0 ? {} : { references }),
    ...(metadata === null ? {} : { metadata }),
    ...(ruleSet === null ? {} : { ruleSet }),
  }
}

function parse(bytes: Buffer | null): unknown {
  if (bytes === null) return null
  try {
    return JSON.parse(bytes.toString('utf8'))
  } catch {
    return null
  }
}
