/** The initial text of a new schema. */
import type { SchemaText, SchemaType } from '#contract/kafka/schemas'

/**
 * Returns a valid schema with one field. The type name is derived from the subject: `order-items-value` becomes
 * `OrderItems`.
 */
export function createExampleSchema(type: SchemaType, subject: string): SchemaText {
  return { type, text: TEMPLATES[type](deriveTypeName(subject)), references: [] }
}

const TEMPLATES: Readonly<Record<SchemaType, (name: string) => string>> = {
  AVRO: (name) => `{
  "type": "record",
  "name": "${name}",
  "fields": [
    { "name": "id", "type": "long" }
  ]
}`,
  JSON: (name) => `{
  "$schema": "http://json-schema.org/draft-07/schema#",
  "title": "${name}",
  "type": "object",
  "properties": {
    "id": { "type": "integer" }
  },
  "required": ["id"]
}`,
  PROTOBUF: (name) => `syntax = "proto3";

message ${name} {
  int64 id = 1;
}
`,
}

function deriveTypeName(subject: string): string {
  const words = subject.replace(/-(?:key|value)$/, '').match(/[a-z0-9]+/gi) ?? []
  const name = words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join('')
  return /^[a-z]/i.test(name) ? name : `Record${name}`
}
