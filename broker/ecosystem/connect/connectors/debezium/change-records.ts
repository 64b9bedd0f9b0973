/** Recognises the records of change capture by their schemas, whose names survive routing and flattening. */

/** The outline of the schema of a key or a value. */
export interface SchemaOutline {
  readonly name: string
  readonly fieldNames: readonly string[]
}

const ENVELOPE_FIELDS = ['op', 'after', 'source']

/** True if a struct with these fields is a change event. */
export function hasEnvelopeFields(fieldNames: readonly string[]): boolean {
  return ENVELOPE_FIELDS.every((name) => fieldNames.includes(name))
}

/** True for a change event, a flattened change event, and their tombstones. Null stands for a null key or value. */
export function isChangeRecord(key: SchemaOutline | null, value: SchemaOutline | null): boolean {
  if (value !== null && hasEnvelopeFields(value.fieldNames)) return true
  return /(^|\.)Key$/.test(key?.name ?? '') && (value === null || /(^|\.)Value$/.test(value.name))
}
