/**
 * Detects which JSON Schema draft (specification version) a schema uses, and validates the schema against that draft's
 * meta-schema.
 */
import { Ajv, type AnySchemaObject, type ErrorObject, type ValidateFunction } from 'ajv'
import { Ajv2019 } from 'ajv/dist/2019.js'
import { Ajv2020 } from 'ajv/dist/2020.js'
import { assert } from '../../../base/index.ts'
import type { JsonValue } from '../json-text/exact-json.ts'
import { InvalidSchemaError } from '../schema-source.ts'

/** The supported versions of the JSON Schema specification. */
export type SchemaDraft = 'draft-04' | 'draft-06' | 'draft-07' | '2019-09' | '2020-12'

/** The draft to assume if `$schema` is missing or unknown, as in Confluent's registry. */
const DEFAULT_DRAFT = 'draft-07'

const DRAFT_04_URL = 'http://json-schema.org/draft-04/schema'
const DRAFT_07_URL = 'http://json-schema.org/draft-07/schema'

/** Ajv has no meta-schema for draft 6, so draft 7 is used instead. Draft 7 only adds keywords. */
const META_SCHEMA_URLS: Readonly<Record<SchemaDraft, string>> = {
  'draft-04': DRAFT_04_URL,
  'draft-06': DRAFT_07_URL,
  'draft-07': DRAFT_07_URL,
  '2019-09': 'https://json-schema.org/draft/2019-09/schema',
  '2020-12': 'https://json-schema.org/draft/2020-12/schema',
}

/**
 * Matches the URL of a meta-schema. Since draft 2019-09, meta-schemas consist of several documents, for example
 * `meta/core`.
 */
const META_SCHEMA_URL_PATTERN =
  /^https?:\/\/json-schema\.org\/(?:draft\/)?(draft-0[467]|2019-09|2020-12)\/(?:schema|meta\/[a-z-]+)#?$/

/**
 * Disables the check of the `format` keyword, because a schema can contain regular expressions that are valid in other
 * languages but not in JavaScript.
 */
const AJV_OPTIONS = { strict: false, validateFormats: false, logger: false } as const

/** Caches one Ajv instance per draft, because compiling a meta-schema takes tens of milliseconds. */
const ajvByDraft = new Map<SchemaDraft, Ajv>()

/** Returns the draft that `$schema` specifies. Returns `fallback` if `$schema` is missing or unknown. */
export function detectDraft(schema: JsonValue, fallback: SchemaDraft = DEFAULT_DRAFT): SchemaDraft {
  const url =
    typeof schema === 'object' && schema !== null && '$schema' in schema ? schema.$schema : undefined
  return (typeof url === 'string' && draftOfUrl(url)) || fallback
}

/** True for the drafts in which `$ref` can have sibling keywords and tuples have `prefixItems`. */
export function isModernDraft(draft: SchemaDraft): boolean {
  return draft === '2019-09' || draft === '2020-12'
}

/** Checks a schema against the meta-schema of its draft. @throws InvalidSchemaError with the error location. */
export function assertMatchesMetaSchema(schema: unknown, draft: SchemaDraft): void {
  const validate = compiledMetaSchema(draft)
  if (validate(schema)) return
  const error = validate.errors?.[0]
  const problem = error === undefined ? 'is invalid' : describeValidationError(error)
  throw new InvalidSchemaError(`${error?.instancePath || 'The schema'} ${problem}.`)
}

/** Returns the meta-schema with this URL, or undefined. Used to resolve a `$ref` to a meta-schema. */
export function findMetaSchema(url: string): AnySchemaObject | undefined {
  const draft = draftOfUrl(url)
  if (draft === undefined) return undefined
  const { schema } = getMetaSchemaAjv(draft).getSchema(url) ?? compiledMetaSchema(draft)
  return typeof schema === 'object' ? schema : undefined
}

/** Describes a validation error as a phrase without a subject, for example `must be string or null`. */
export function describeValidationError({ message = 'is invalid', params }: ErrorObject): string {
  const { type, allowedValues } = params
  if (Array.isArray(type)) return `must be ${type.join(' or ')}`
  return Array.isArray(allowedValues) ? `must be one of ${allowedValues.join(', ')}` : message
}

function draftOfUrl(url: string): SchemaDraft | undefined {
  // The cast is safe, because the capture group matches only draft names.
  return META_SCHEMA_URL_PATTERN.exec(url)?.[1] as SchemaDraft | undefined
}

function compiledMetaSchema(draft: SchemaDraft): ValidateFunction {
  const validate = getMetaSchemaAjv(draft).getSchema(META_SCHEMA_URLS[draft])
  assert(validate !== undefined, 'Ajv has the meta-schema of each draft', { draft })
  return validate
}

function getMetaSchemaAjv(draft: SchemaDraft): Ajv {
  const cachedAjv = ajvByDraft.get(draft)
  if (cachedAjv !== undefined) return cachedAjv
  const ajv = createMetaSchemaAjv(draft)
  ajvByDraft.set(draft, ajv)
  return ajv
}

function createMetaSchemaAjv(draft: SchemaDraft): Ajv {
  const AjvClass = draft === '2020-12' ? Ajv2020 : draft === '2019-09' ? Ajv2019 : Ajv
  const ajv = new AjvClass(AJV_OPTIONS)
  // Duplicates in a schema's lists are harmless, and `uniqueItems` takes quadratic time to find them.
  ajv.removeKeyword('uniqueItems')
  if (draft === 'draft-04') ajv.addSchema(draft04MetaSchema(ajv))
  return ajv
}

/**
 * Derives the meta-schema of draft 4, which Ajv lacks, from that of draft 7. In draft 4, `exclusiveMaximum` and
 * `exclusiveMinimum` are booleans.
 */
function draft04MetaSchema(ajv: Ajv): AnySchemaObject {
  const schema = ajv.getSchema(DRAFT_07_URL)?.schema
  assert(typeof schema === 'object', 'Ajv has the meta-schema of draft 7')
  const booleanSchema = { type: 'boolean' }
  const limits = { exclusiveMaximum: booleanSchema, exclusiveMinimum: booleanSchema }
  return { ...schema, $id: DRAFT_04_URL, properties: { ...schema.properties, ...limits } }
}
