/** Associations and encryption keys. They are stored in `_schemas`, under a key type that other registries skip. */
import { z } from 'zod'
import { HttpError, type HttpRequest } from '../../system/index.ts'

/** The name of a key, a subject or a resource. */
export const EntryName = z.string().min(1).max(1_024)
const Lifetime = { ts: z.number(), deleted: z.boolean() }

/** Says which subject the keys or values of a topic use. */
export const Association = z.object({
  subject: EntryName,
  guid: z.string(),
  resourceName: EntryName,
  resourceNamespace: EntryName,
  resourceId: EntryName,
  resourceType: z.literal('topic').default('topic'),
  associationType: z.enum(['key', 'value']).default('value'),
  lifecycle: z.enum(['STRONG', 'WEAK']).default('WEAK'),
  frozen: z.boolean().default(false),
})

/** Names a key encryption key in a KMS. */
export const Kek = z.object({
  name: EntryName,
  kmsType: EntryName,
  kmsKeyId: EntryName,
  kmsProps: z.record(z.string(), z.string()).nullish(),
  doc: z.string().nullish(),
  shared: z.literal(false, 'Loupe calls no KMS, so a key cannot be shared with it').default(false),
  ...Lifetime,
})

/** A data encryption key, encrypted by its client. */
export const Dek = z.object({
  kekName: EntryName,
  subject: EntryName,
  version: z.int().min(1).default(1),
  algorithm: z.enum(['AES128_GCM', 'AES256_GCM', 'AES256_SIV']).default('AES256_GCM'),
  encryptedKeyMaterial: z.string().min(1),
  ...Lifetime,
})

/** The value of an entry has one of these fields. */
export const RegistryEntry = z.object({ association: Association, kek: Kek, dek: Dek }).partial()
export type RegistryEntry = z.infer<typeof RegistryEntry>

/** Returns the body of a request. @throws HttpError 422. */
export async function readBody<Body extends z.ZodType>(
  type: Body,
  request: HttpRequest,
): Promise<z.output<Body>> {
  const body = type.safeParse(await request.json())
  if (body.success) return body.data
  throw new HttpError(422, `Invalid request: ${z.prettifyError(body.error)}`)
}
