/**
 * The records of the `_schemas` topic, in Confluent's format: keys and values are JSON. Other registries can read the
 * records that this registry writes, and vice versa.
 */
import { z } from 'zod'
import { tryParseJson } from '../../base/index.ts'
import { MODES, RegistryConfig, type RegistryMode, StoredSchema } from '../../client/index.ts'
import { RegistryEntry } from './registry-entries.ts'

const SubjectKey = z.object({ subject: z.string().nullish() })

const RecordKey = z.discriminatedUnion('keytype', [
  z.object({ keytype: z.literal('SCHEMA'), subject: z.string(), version: z.number().int() }),
  SubjectKey.extend({ keytype: z.literal('CONFIG') }),
  SubjectKey.extend({ keytype: z.literal('MODE') }),
  z.object({ keytype: z.literal('DELETE_SUBJECT'), subject: z.string() }),
  z.object({ keytype: z.literal('CLEAR_SUBJECT'), subject: z.string() }),
  z.object({ keytype: z.literal('CONTEXT'), context: z.string() }),
  z.object({ keytype: z.literal('NOOP'), subject: z.string().regex(/^(:.+:|\[.+\])$/s) }),
])

/** The value of a `highestId` record. Other registries skip the key type NOOP. */
const HighestIdValue = z.object({ loupeFormat: z.literal(1), highestId: z.number().int() })

const EntryValue = z.object({ loupeFormat: z.literal(1), entry: RegistryEntry })

/** A change to the registry state. `subject` is null for global settings. A null `value` removes the entry. */
export type RegistryChange =
  | {
      readonly type: 'schema'
      readonly subject: string
      readonly version: number
      readonly value: StoredSchema | null
    }
  | { readonly type: 'config'; readonly subject: string | null; readonly value: RegistryConfig | null }
  | { readonly type: 'mode'; readonly subject: string | null; readonly value: RegistryMode | null }
  /** Soft-deletes all versions of the subject up to and including `version`. */
  | { readonly type: 'deleteSubject'; readonly subject: string; readonly version: number }
  | { readonly type: 'context'; readonly context: string; readonly exists: boolean }
  /** Keeps the highest schema id of a context when compaction removes the schema that had this id. */
  | { readonly type: 'highestId'; readonly context: string; readonly id: number }
  /** `key` is a JSON array. */
  | { readonly type: 'entry'; readonly key: string; readonly value: RegistryEntry | null }

/** The bytes of a record in `_schemas`. A null value is a tombstone. */
export interface EncodedRecord {
  readonly key: Buffer
  readonly value: Buffer | null
}

/** The tenant name that a single-tenant registry uses. */
const DEFAULT_TENANT = 'default'

/**
 * Encodes a change as a Kafka record. The order of the JSON properties in the key matters, because log compaction
 * compares keys byte by byte.
 */
export function encodeChange(change: RegistryChange): EncodedRecord {
  if (change.type === 'context') {
    const contextFields = { tenant: DEFAULT_TENANT, context: change.context }
    return encodeJsonRecord(
      { keytype: 'CONTEXT', ...contextFields, magic: 0 },
      change.exists ? contextFields : null,
    )
  }
  if (change.type === 'highestId') {
    return encodeJsonRecord({ keytype: 'NOOP', subject: `:${change.context}:`, magic: 0 }, {
      loupeFormat: 1,
      highestId: change.id,
    } satisfies z.infer<typeof HighestIdValue>)
  }
  if (change.type === 'entry')
    return encodeJsonRecord(
      { keytype: 'NOOP', subject: change.key, magic: 0 },
      change.value && { loupeFormat: 1, entry: change.value },
    )
  const { subject } = change
  switch (change.type) {
    case 'schema': {
      const key = { keytype: 'SCHEMA', subject, version: change.version, magic: 1 }
      return encodeJsonRecord(key, change.value === null ? null : withoutDefaults(change.value))
    }
    case 'config':
      return encodeJsonRecord(
        { keytype: 'CONFIG', subject, magic: 0 },
        change.value && { subject, ...change.value },
      )
    case 'mode':
      return encodeJsonRecord(
        { keytype: 'MODE', subject, magic: 0 },
        change.value && { subject, mode: change.value },
      )
    case 'deleteSubject':
      return encodeJsonRecord(
        { keytype: 'DELETE_SUBJECT', subject, magic: 0 },
        { subject, version: change.version },
      )
  }
}

/** Decodes a record. Returns null if the record changes nothing or has an unsupported `keytype`. */
export function decodeChange(key: Buffer | null, value: Buffer | null): RegistryChange | null {
  const parsedKey = RecordKey.safeParse(parseJsonOrNull(key)).data
  if (parsedKey === undefined) return null
  const parsedValue = parseJsonOrNull(value)
  switch (parsedKey.keytype) {
    case 'SCHEMA': {
      const { subject, version } = parsedKey
      const parseResult = StoredSchema.safeParse(parsedValue)
      if (value !== null && !parseResult.success) return null
      return { type: 'schema', subject, version, value: parseResult.data ?? null }
    }
    case 'CONFIG': {
      const config = RegistryConfig.safeParse(parsedValue).data
      delete config?.['subject'] // the record repeats it from its key, but it is no setting
      return { type: 'config', subject: parsedKey.subject ?? null, value: config ?? null }
    }
    case 'MODE': {
      const mode = z.object({ mode: z.enum(MODES) }).safeParse(parsedValue).data?.mode
      return { type: 'mode', subject: parsedKey.subject ?? null, value: mode ?? null }
    }
    case 'CONTEXT':
      return { type: 'context', context: parsedKey.context, exists: value !== null }
    case 'NOOP': {
      if (parsedKey.subject.startsWith('['))
        return {
          type: 'entry',
          key: parsedKey.subject,
          value: EntryValue.safeParse(parsedValue).data?.entry ?? null,
        }
      const id = HighestIdValue.safeParse(parsedValue).data?.highestId
      return id === undefined ? null : { type: 'highestId', context: parsedKey.subject.slice(1, -1), id }
    }
    case 'DELETE_SUBJECT':
    case 'CLEAR_SUBJECT': {
      const version = z.object({ version: z.number().int() }).safeParse(parsedValue).data?.version
      return version === undefined ? null : { type: 'deleteSubject', subject: parsedKey.subject, version }
    }
  }
}

function encodeJsonRecord(key: object, value: object | null): EncodedRecord {
  return {
    key: Buffer.from(JSON.stringify(key)),
    value: value === null ? null : Buffer.from(JSON.stringify(value)),
  }
}

/** Omits the fields that Confluent's registry omits, such as an empty `references` list and `schemaType` for Avro. */
function withoutDefaults({ schemaType, references, metadata, ruleSet, ...rest }: StoredSchema): object {
  return {
    ...rest,
    ...(schemaType === 'AVRO' ? {} : { schemaType }),
    ...(references.length === 0 ? {} : { references }),
    ...(metadata === null ? {} : { metadata }),
    ...(ruleSet === null ? {} : { ruleSet }),
  }
}

function parseJsonOrNull(bytes: Buffer | null): unknown {
  return tryParseJson(bytes?.toString('utf8') ?? '') ?? null
}
