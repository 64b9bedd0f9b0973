/** Gives the registry of a mirror's target the schemas of the source under the same ids. It overwrites nothing. */

import { z } from 'zod'
import { nullIfNotFound, nullIfStatus } from '#broker/http/service-error'
import { compareSchemaId } from '#broker/registry-client/compare-schema-id'
import { haveSameFields, listLostFields } from '#broker/registry-client/open-fields'
import { type RegistryClient, subjectPath } from '#broker/registry-client/registry-client'
import { qualifyReferences } from '#broker/registry-client/subject-name'
import {
  NO_SETTINGS,
  readSubjectSettings,
  writeSubjectSettings,
} from '#broker/registry-client/subject-settings'
import { addVersion, describeLoss, readVersion } from '#broker/registry-client/subject-versions'
import type { RegisteredVersion } from '#broker/registry-client/whole-schema'
import { AppError } from '#contract/errors'

const MAX_VERSIONS = 1_000
const Mode = z.object({ mode: z.string() })
type Version = RegisteredVersion & { readonly subject: string }
type Registries = Readonly<Record<'source' | 'target', RegistryClient>>

/** Returns the number of added versions, and what the target lacks of them. @throws AppError before any write if an id or a version is taken. */
export async function copySchemas(ids: readonly number[], registries: Registries) {
  const { source, target } = registries
  const missingVersions: Version[] = []
  const notes: string[] = []
  const seenKeys = new Set<string>()
  const visit = async ({ subject, version }: Pick<Version, 'subject' | 'version'>): Promise<void> => {
    const key = `${version} ${subject}`
    if (seenKeys.has(key)) return
    if (seenKeys.add(key).size > MAX_VERSIONS)
      throw refusal(`The schemas have more than ${MAX_VERSIONS} versions and references.`)
    const wanted = await readVersion(source, { subject, version })
    for (const reference of qualifyReferences(wanted.references, subject)) await visit(reference)
    const existing = await nullIfNotFound(readVersion(target, { subject, version }))
    if (
      (existing !== null && existing.id !== wanted.id) ||
      (await compareSchemaId(wanted.id, registries)) === 'different'
    )
      throw refusal(
        `The target has another schema as version ${version} of ${subject}, or with the id ${wanted.id}.`,
      )
    if (existing !== null) {
      const names = listLostFields(wanted.attachments, existing.attachments)
      if (names.length > 0)
        notes.push(`The target has version ${version} of ${subject} with other fields: ${names.join(', ')}.`)
      return
    }
    const { mode } = await target.request(Mode, {
      path: `mode/${encodeURIComponent(subject)}?defaultToGlobal=true`,
    })
    if (mode.startsWith('READONLY')) throw refusal(`${subject} is read-only on the target.`)
    missingVersions.push({ ...wanted, subject })
  }
  for (const id of ids) {
    const places = await source.listSubjectVersions(id)
    if (places.length === 0) throw refusal(`No subject of the source has the id ${id} any more.`)
    for (const place of places) await visit(place)
  }
  const subjects = [...new Set(missingVersions.map(({ subject }) => subject))]
  const newSubjects = new Set<string>()
  for (const subject of subjects)
    if ((await listActiveVersions(target, subject)).length === 0) newSubjects.add(subject)
  for (const version of missingVersions) {
    const lostFields = await importVersion(target, version)
    if (lostFields.length > 0) notes.push(describeLoss(version.subject, lostFields))
  }
  for (const subject of subjects) {
    notes.push(...(await copySettings(registries, { subject, isNew: newSubjects.has(subject) })))
    const activeVersions = await listActiveVersions(source, subject)
    for (const { version } of missingVersions.filter((each) => each.subject === subject))
      if (!activeVersions.includes(version))
        notes.push(`Version ${version} of ${subject} is deleted in the source, and active in the target.`)
  }
  return { versionCount: missingVersions.length, notes: [...new Set(notes)] }
}

async function listActiveVersions(registry: RegistryClient, subject: string): Promise<number[]> {
  return (
    (await nullIfNotFound(
      registry.request(z.array(z.int()), { path: `${subjectPath(subject)}/versions` }),
    )) ?? []
  )
}

/** Only a new subject without settings gets those of the source. Returns what stays different. */
async function copySettings(
  { source, target }: Registries,
  { subject, isNew }: { readonly subject: string; readonly isNew: boolean },
): Promise<string[]> {
  const [wanted, current] = await Promise.all(
    [source, target].map((registry) => nullIfStatus([403], readSubjectSettings(registry, { subject }))),
  )
  if (!wanted || !current)
    return [`The settings of ${subject} are left out, because a login may not read them.`]
  if (haveSameFields(wanted, current)) return []
  if (!isNew || !haveSameFields(current, NO_SETTINGS))
    return [`${subject} has other settings in the target, which stay.`]
  const lostFields = await writeSubjectSettings(target, { subject, current, wanted })
  return lostFields.length === 0 ? [] : [describeLoss(subject, lostFields)]
}

/** A registry accepts a given id only while the subject is in the mode IMPORT. Returns the fields that it drops. */
async function importVersion(
  target: RegistryClient,
  { subject, id, version, ...schema }: Version,
): Promise<string[]> {
  const path = `mode/${encodeURIComponent(subject)}`
  const ownMode = await nullIfNotFound(target.request(Mode, { path }))
  await target.send({ method: 'PUT', path: `${path}?force=true`, body: { mode: 'IMPORT' } })
  try {
    return (await addVersion(target, { subject, schema, place: { id, version } })).lostFields
  } finally {
    await target.send(
      ownMode === null
        ? { method: 'DELETE', path }
        : { method: 'PUT', path: `${path}?force=true`, body: ownMode },
    )
  }
}

function refusal(cause: string): AppError {
  return new AppError('invalid-input', `${cause} Nothing was copied.`)
}
