/** Reads, finds and adds whole versions of a subject. Many registries accept rules and metadata, and then drop them. */
import { z } from 'zod'
import { nullIfNotFound, nullIfStatus } from '../../system/index.ts'
import { listLostFields, withoutFields } from './open-fields.ts'
import { type RegistryClient, subjectPath } from './registry-client.ts'
import {
  listUnknownFields,
  type RegisteredVersion,
  SchemaReply,
  toSchemaBody,
  VersionReply,
  type WholeSchema,
  withoutInheriting,
} from './whole-schema.ts'

interface SubjectCall {
  readonly subject: string
  readonly signal?: AbortSignal | undefined
}

/** Returns the version numbers, ascending. Empty if the subject does not exist. */
export async function readVersionNumbers(
  client: RegistryClient,
  { subject, withDeleted, signal }: SubjectCall & { readonly withDeleted: boolean },
): Promise<readonly number[]> {
  const path = `${subjectPath(subject)}/versions${withDeleted ? '?deleted=true' : ''}`
  const numbers = (await nullIfNotFound(client.request(z.array(z.int()), { path, signal }))) ?? []
  return numbers.toSorted((a, b) => a - b)
}

/** A number also finds a soft-deleted version, except in a subject that Apicurio has deleted as a whole. */
export function readVersion(
  client: RegistryClient,
  { subject, version, signal }: SubjectCall & { readonly version: number | 'latest' },
): Promise<RegisteredVersion> {
  const path = `${subjectPath(subject)}/versions/${version}${version === 'latest' ? '' : '?deleted=true'}`
  return client.request(VersionReply, { path, signal })
}

/** The subject selects the context of the id. */
export function readSchemaById(
  client: RegistryClient,
  { subject, id, signal }: SubjectCall & { readonly id: number },
) {
  return client.request(SchemaReply, {
    path: `schemas/ids/${id}?subject=${encodeURIComponent(subject)}`,
    signal,
  })
}

/**
 * Returns the active version that has this schema with its rules and metadata, or null. Unless `isExact` is set, the
 * version can have rules or metadata that `schema` does not mention.
 */
export async function findVersion(
  client: RegistryClient,
  {
    subject,
    schema,
    isExact = false,
    signal,
  }: SubjectCall & { readonly schema: WholeSchema; readonly isExact?: boolean },
): Promise<RegisteredVersion | null> {
  const found = await lookUp(client, { subject, schema, signal })
  const { attachments = {} } = schema
  if (found === null) return null
  if (listLostFields(withoutFields(attachments, listUnknownFields(schema)), found.attachments).length > 0)
    return null
  const exactAttachments = withoutInheriting(attachments, found.attachments)
  return isExact && Object.keys(exactAttachments).length > Object.keys(attachments).length
    ? findVersion(client, { subject, schema: { ...schema, attachments: exactAttachments }, signal })
    : found
}

/** Returns the version that the registry takes for this schema, whatever it has dropped of it, or null. */
export function lookUp(
  client: RegistryClient,
  { subject, schema, signal }: SubjectCall & { readonly schema: WholeSchema },
): Promise<RegisteredVersion | null> {
  const request = { path: subjectPath(subject), body: toSchemaBody(schema), isRepeatable: true, signal }
  return nullIfNotFound(client.request(VersionReply, request))
}

interface Registration extends SubjectCall {
  readonly schema: WholeSchema
  /** Only for a subject in the mode IMPORT. */
  readonly place?: Pick<RegisteredVersion, 'id' | 'version'>
  readonly isRepeatable?: boolean
}

/** Adds a version, and returns its id and the names of the attachments that the registry has not kept. */
export async function addVersion(
  client: RegistryClient,
  { subject, schema, place, isRepeatable = false, signal }: Registration,
): Promise<{ readonly id: number; readonly lostFields: string[] }> {
  const body = { ...toSchemaBody(schema), ...place }
  const path = `${subjectPath(subject)}/versions`
  const { id } = await client.request(z.object({ id: z.int() }), { path, body, isRepeatable, signal })
  const wanted = withoutFields(schema.attachments ?? {})
  if (Object.keys(wanted).length === 0) return { id, lostFields: [] }
  // A login that may not read ids can still look up what it may write.
  const stored =
    (await nullIfStatus([403, 404], readSchemaById(client, { subject, id, signal }))) ??
    (await lookUp(client, { subject, schema, signal }))
  return { id, lostFields: listLostFields(wanted, stored?.attachments ?? {}) }
}

/** Returns a sentence about the fields that a registry has not kept. */
export function describeLoss(subject: string, lostFields: readonly string[]): string {
  return `The registry has not kept these fields of ${subject}: ${lostFields.join(', ')}.`
}
