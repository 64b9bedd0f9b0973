/**
 * The part of zod's `z` that Loupe uses, with schemas that are built at their first use. The bundles of the back end have
 * this module in place of zod (`vite.main.config.ts`), and their build fails if a name is missing here.
 */
import { z } from 'zod'
import { buildDeferred, defer } from './deferred-schema.ts'

export { coerce, config, iso, NEVER, prettifyError, regexes, ZodError } from 'zod'

export function toJSONSchema(schema: z.ZodType, options?: z.core.ToJSONSchemaParams): unknown {
  return z.toJSONSchema(buildDeferred(schema), options)
}

export const array = defer(z.array)
export const base64 = defer(z.base64)
export const bigint = defer(z.bigint)
export const boolean = defer(z.boolean)
export const custom = defer(z.custom)
export const discriminatedUnion = defer(z.discriminatedUnion, (_key, options) => ({ options }))
export const email = defer(z.email)
export const guid = defer(z.guid)
export const hostname = defer(z.hostname)
export const int = defer(z.int)
export const intersection = defer(z.intersection)
export const ipv4 = defer(z.ipv4)
export const ipv6 = defer(z.ipv6)
export const literal = defer(z.literal)
export const looseObject = defer(z.looseObject)
export const number = defer(z.number)
export const object = defer(z.object, (shape) => ({ shape }))
export const partialRecord = defer(z.partialRecord)
export const preprocess = defer(z.preprocess)
export const record = defer(z.record)
export const strictObject = defer(z.strictObject)
export const string = defer(z.string)
export const tuple = defer(z.tuple)
export const union = defer(z.union)
export const unknown = defer(z.unknown)
export const url = defer(z.url)
export const uuid = defer(z.uuid)

// These names are reserved words.
const createEnum = defer(z.enum)
const createInstanceOf = defer(z.instanceof)
const createNull = defer(z.null)

export { createEnum as enum, createInstanceOf as instanceof, createNull as null }
