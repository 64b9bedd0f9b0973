import { z } from 'zod'
import { FieldPath } from './record-filter.ts'

/** A field of decoded values, as their schema declares it. */
export const DeclaredField = z.object({
  path: FieldPath,
  kind: z.enum(['number', 'text', 'enum', 'boolean', 'time', 'object', 'array', 'mixed']),
  /** For example `long`, `decimal` or `enum or null`. */
  type: z.string(),
})
export type DeclaredField = z.infer<typeof DeclaredField>
