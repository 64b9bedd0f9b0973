/** Debezium's marker for a large value that PostgreSQL has not sent, because it did not change. It tells a sink to keep the value. */

/** The default text. */
export const UNAVAILABLE_VALUE = '__debezium_unavailable_value'
/** The marker in an array of UUIDs: the name-based UUID of the default text. */
export const UNAVAILABLE_UUID = 'b68a35a7-17ad-35b3-af2a-ae46edb4545a'
/** The parameter of a Connect schema in which Loupe's connector names another text. */
export const UNAVAILABLE_PARAMETER = 'loupe.unavailable.value'

/** The JSON of a marker is shorter, also as an indented list of its bytes. */
const MAX_JSON_CHARACTERS = 2_000

/** Returns the marker as a text, as bytes in hex and Base64, and as an hstore in JSON. */
export function listMarkerTexts(text: string): string[] {
  const bytes = new TextEncoder().encode(text)
  return [text, bytes.toHex(), `0x${bytes.toHex()}`, bytes.toBase64(), JSON.stringify({ [text]: text })]
}

const DEFAULT_FORMS = listJsonForms(UNAVAILABLE_VALUE)

/** True if a JSON value is the marker, in the form for any type of column. */
export function isUnavailableJson(json: string, text = UNAVAILABLE_VALUE): boolean {
  if (json.length > MAX_JSON_CHARACTERS) return false
  const forms = text === UNAVAILABLE_VALUE ? DEFAULT_FORMS : listJsonForms(text)
  return forms.has(json) || (!json.startsWith('"') && forms.has(json.replaceAll(/\s/g, '')))
}

function listJsonForms(text: string): ReadonlySet<string> {
  const bytes = [...new TextEncoder().encode(text)]
  const texts = listMarkerTexts(text)
  // Protobuf's JSON writes 64-bit integers as strings.
  const lists = [...texts.map((each) => [each]), [UNAVAILABLE_UUID], bytes, bytes.map(String)]
  return new Set([...texts, ...lists, { [text]: text }].map((form) => JSON.stringify(form)))
}
