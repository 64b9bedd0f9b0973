/** A property of a JSON object, and the place of its value in the text. */
export interface PlacedProperty {
  readonly name: string
  readonly start: number
  readonly end: number
}

/**
 * Returns true if an object with these properties is the `{"schema": …, "payload": …}` of Connect's JsonConverter. As there, it
 * must have nothing else. The schema is null or names a type, which tells it from a user's own field of that name.
 */
export function isEnvelope(text: string, properties: readonly PlacedProperty[]): boolean {
  if (!hasEnvelopeNames(properties)) return false
  const schema = properties.find(({ name }) => name === 'schema')
  const source = schema === undefined ? '' : text.slice(schema.start, schema.end)
  return source === 'null' || (source.startsWith('{') && source.includes('"type"'))
}

/** The part of `isEnvelope` that needs no values. */
export function hasEnvelopeNames(fields: readonly { readonly name: string }[]): boolean {
  return (
    fields.length === 2 && ['schema', 'payload'].every((each) => fields.some(({ name }) => name === each))
  )
}
