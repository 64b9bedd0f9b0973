/** A schema with everything that another registry needs to register it. */
import { z } from 'zod'
import { RegistryFields, SchemaType } from '#contract/kafka/schemas'

const Definition = z.object({
  type: SchemaType,
  text: z.string(),
  /** The names by which this schema imports others. */
  imports: z.array(z.string()),
  /** Readers need the data contract, for example to decrypt a field. */
  metadata: z.unknown().optional(),
  ruleSet: z.unknown().optional(),
  unknownFields: RegistryFields.optional(),
})
export type Definition = z.infer<typeof Definition>

export const PortableSchema = Definition.extend({
  subject: z.string().nullable(),
  /** All direct and indirect imports. Each comes after its own imports. */
  references: z.array(Definition.extend({ name: z.string(), subject: z.string() })),
})
export type PortableSchema = z.infer<typeof PortableSchema>
