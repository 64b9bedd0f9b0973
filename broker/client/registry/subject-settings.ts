/** Reads and writes all settings of a subject. The subject null stands for the whole registry. */
import { z } from 'zod'
import { COMPATIBILITY_LEVELS } from '../../model/index.ts'
import { nullIfNotFound, nullIfStatus } from '../../system/index.ts'
import { listLostFields, type OpenFields, withoutFields } from './open-fields.ts'
import type { RegistryClient } from './registry-client.ts'

const Level = z.enum(COMPATIBILITY_LEVELS)

/** Most registries call the level `compatibilityLevel`; some call it `compatibility`. */
export const SettingsReply = z
  .looseObject({ compatibilityLevel: Level.nullish(), compatibility: Level.nullish() })
  .transform(({ compatibilityLevel, compatibility, ...others }) => ({
    level: compatibilityLevel ?? compatibility ?? null,
    /** Such as `normalize`, `compatibilityGroup` and `defaultRuleSet`. */
    others: withoutFields(others, ['subject']),
  }))

/** What is set on the subject itself. `level` is null if the subject follows a default. */
export type SubjectSettings = Readonly<z.output<typeof SettingsReply>>

/** Those of a subject that follows the defaults. */
export const NO_SETTINGS: SubjectSettings = { level: null, others: {} }

interface SettingsCall {
  readonly subject: string | null
  readonly signal?: AbortSignal | undefined
}

/** Returns the settings without those that the subject inherits. */
export async function readSubjectSettings(
  client: RegistryClient,
  { subject, signal }: SettingsCall,
): Promise<SubjectSettings> {
  const settings =
    (await nullIfNotFound(client.request(SettingsReply, { path: configPath(subject), signal }))) ??
    NO_SETTINGS
  if (settings.level !== 'NONE' || subject === null || client.apicurio === null) return settings
  // Apicurio also says NONE for a subject that follows the global level. Only its own API tells them apart.
  const path = `v2/groups/default/artifacts/${encodeURIComponent(subject)}/rules/COMPATIBILITY`
  return (await nullIfNotFound(client.apicurio.send({ path, signal }))) === null
    ? { ...settings, level: null }
    : settings
}

/** Returns the requests that turn `current` into `wanted`. A PUT only adds, and a DELETE removes all settings. */
export function listSettingsRequests(
  subject: string | null,
  { current, wanted }: Record<'current' | 'wanted', SubjectSettings>,
) {
  const path = configPath(subject)
  const others = withoutFields(wanted.others)
  const body: OpenFields = { ...others, ...(wanted.level && { compatibility: wanted.level }) }
  const isEmpty = Object.keys(body).length === 0
  const removesSetting =
    (current.level !== null && wanted.level === null) ||
    Object.keys(current.others).some((name) => !(name in others))
  return [
    ...(isEmpty || removesSetting ? [{ method: 'DELETE', path }] : []),
    ...(isEmpty ? [] : [{ method: 'PUT', path, body }]),
  ]
}

/** Replaces the settings, and returns the names of those that the registry has not taken. */
export async function writeSubjectSettings(
  client: RegistryClient,
  { subject, signal, ...settings }: SettingsCall & Record<'current' | 'wanted', SubjectSettings>,
): Promise<string[]> {
  const { current, wanted } = settings
  // Apicurio does not delete the level NONE.
  if (client.apicurio !== null && current.level === 'NONE' && wanted.level === null && subject !== null)
    await client.send({ method: 'PUT', path: configPath(subject), body: { compatibility: 'FULL' }, signal })
  // A DELETE gets a 404 if the subject has no settings.
  for (const request of listSettingsRequests(subject, settings))
    await client.send({ ...request, expectedStatuses: request.method === 'DELETE' ? [404] : [], signal })
  const stored = await nullIfStatus([403], readSubjectSettings(client, { subject, signal }))
  if (stored === null) return []
  const hasLevel = stored.level === wanted.level || (subject === null && wanted.level === null)
  return [...(hasLevel ? [] : ['compatibility']), ...listLostFields(wanted.others, stored.others)]
}

/**
 * Returns the mode of the subject itself, or with `inherits` the one that applies to it. Null if it is the usual one, or
 * the registry does not tell.
 */
export async function readUnusualMode(
  client: RegistryClient,
  { subject, inherits, signal }: SettingsCall & { readonly subject: string; readonly inherits?: boolean },
) {
  const request = client.request(z.object({ mode: z.string() }), {
    path: `mode/${encodeURIComponent(subject)}${inherits ? '?defaultToGlobal=true' : ''}`,
    signal,
  })
  const reply = await nullIfStatus([403, 404, 405, 501], request)
  return reply === null || reply.mode === 'READWRITE' ? null : reply.mode
}

/** The path of the settings in the REST API. */
export function configPath(subject: string | null): string {
  return subject === null ? 'config' : `config/${encodeURIComponent(subject)}`
}
