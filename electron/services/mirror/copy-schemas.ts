/** Gives the registry of a mirror's target the schemas of the source under the same ids. It overwrites nothing. */

import { z } from 'zod'
import { nullIfNotFound } from '#broker/http/service-error'
import { compareSchemaId } from '#broker/registry-client/compare-schema-id'
import { type RegistryClient, subjectPath } from '#broker/registry-client/registry-client'
import { AppError } from '#contract/errors'

const MAX_VERSIONS = 1_000
const Place = z.looseObject({ subject: z.string(), version: z.int() })
const Version = Place.extend({ id: z.int(), references: z.array(Place).nullish() })
type Version = z.infer<typeof Version>
const Mode = z.object({ mode: z.string() })
type Registries = Readonly<Record<'source' | 'target', RegistryClient>>

/** Returns the number of added versions. @throws AppError before any write if an id or a version is taken. */
export async function copySchemas(ids: readonly number[], registries: Registries): Promise<number> {
  const { source, target } = registries
  const missingVersions: Version[] = []
  const seenPaths = new Set<string>()
  const visit = async ({ subject, version }: Pick<Version, 'subject' | 'version'>): Promise<void> => {
    const path = `${subjectPath(subject)}/versions/${version}?deleted=true`
    if (seenPaths.has(path)) return
    if (seenPaths.add(path).size > MAX_VERSIONS)
      throw refusal(`The schemas have more than ${MAX_VERSIONS} versions and references.`)
    const wanted = await source.request(Version, { path })
    for (const reference of wanted.references ?? []) await visit(reference)
    const existing = await nullIfNotFound(target.request(Version, { path }))
    if (
      (existing !== null && existing.id !== wanted.id) ||
      (await compareSchemaId(wanted.id, registries)) === 'different'
    )
      throw refusal(
        `The target has another schema as version ${version} of ${subject}, or with the id ${wanted.id}.`,
      )
    if (existing !== null) return
    const { mode } = await target.request(Mode, {
      path: `mode/${encodeURIComponent(subject)}?defaultToGlobal=true`,
    })
    if (mode.startsWith('READONLY')) throw refusal(`${subject} is read-only on the target.`)
    missingVersions.push(wanted)
  }
  for (const id of ids) {
    const places = await source.listSubjectVersions(id)
    if (places.length === 0) throw refusal(`No subject of the source has the id ${id} any more.`)
    for (const place of places) await visit(place)
  }
  for (const version of missingVersions) await importVersion(target, version)
  return missingVersions.length
}

/** A registry accepts a given id only while the subject is in the mode IMPORT. */
async function importVersion(
  target: RegistryClient,
  { subject, id, version, schema, schemaType, references, metadata, ruleSet }: Version,
): Promise<void> {
  const path = `mode/${encodeURIComponent(subject)}`
  const ownMode = await nullIfNotFound(target.request(Mode, { path }))
  await target.send({ method: 'PUT', path: `${path}?force=true`, body: { mode: 'IMPORT' } })
  try {
    await target.send({
      path: `${subjectPath(subject)}/versions`,
      body: { id, version, schema, schemaType, references, metadata, ruleSet },
    })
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
