/**
 * Parses the records of the `_schemas` topic. This module does not import the schema libraries, so that the broker
 * starts fast.
 */

import { fieldsOf, tryParseJson } from '../../base/index.ts'
import type { StoredSchema } from '../../client/index.ts'

/**
 * A change to one version of a subject. Soft-deleted versions still pass validation. `stored` is null after a permanent
 * deletion.
 */
export interface SchemaChange {
  readonly subject: string
  readonly version: number
  readonly stored: StoredSchema | null
}

/**
 * Parses a `_schemas` record. Returns null for records that do not describe a schema, and for schemas outside the
 * default context. Other contexts cannot be validated: each context has its own schema ids, and a produced record does
 * not name its context.
 */
export function parseSchemaChange(key: Buffer | null, value: Buffer | null): SchemaChange | null {
  const { keytype, subject, version } = parseObject(key)
  if (keytype !== 'SCHEMA' || typeof subject !== 'string' || typeof version !== 'number') return null
  if (subject.startsWith(':.')) return null
  if (value === null) return { subject, version, stored: null }
  const { id, schema, schemaType, references, metadata, ruleSet, deleted } = parseObject(value)
  if (typeof id !== 'number' || typeof schema !== 'string') return null
  return {
    subject,
    version,
    stored: {
      subject,
      version,
      id,
      schema,
      schemaType: schemaType === 'JSON' || schemaType === 'PROTOBUF' ? schemaType : 'AVRO',
      // The casts are safe, because the registry validated these fields before it wrote them.
      references: Array.isArray(references) ? (references as StoredSchema['references']) : [],
      metadata: (metadata ?? null) as StoredSchema['metadata'],
      ruleSet: (ruleSet ?? null) as StoredSchema['ruleSet'],
      deleted: deleted === true,
    },
  }
}

/**
 * Returns the record name that `RecordNameStrategy` and `TopicRecordNameStrategy` use in the subject name. Returns an
 * empty string if the schema has no name.
 */
export function recordNameOf({ schema, schemaType }: Pick<StoredSchema, 'schema' | 'schemaType'>): string {
  if (schemaType === 'PROTOBUF') {
    const packageName = /^[^\S\n\r\u2028\u2029]*package\s+([\w.]+)\s*;/m.exec(schema)?.[1]
    const messageName = /^[^\S\n\r\u2028\u2029]*message\s+(\w+)/m.exec(schema)?.[1] ?? ''
    return packageName === undefined ? messageName : `${packageName}.${messageName}`
  }
  const { name, namespace, title } = parseObject(Buffer.from(schema))
  if (schemaType === 'JSON') return typeof title === 'string' ? title : ''
  if (typeof name !== 'string') return ''
  return typeof namespace === 'string' && !name.includes('.') ? `${namespace}.${name}` : name
}

/** Returns an empty object for bytes that are not a JSON object. */
function parseObject(bytes: Buffer | null): Readonly<Record<string, unknown>> {
  return fieldsOf(tryParseJson(bytes?.toString('utf8') ?? ''))
}
