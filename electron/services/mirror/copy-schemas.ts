/** Gives the registry of a mirror's target the schemas of the source under the same ids. It overwrites nothing. */

import { z } from 'zod'
import { assert } from '#broker/base/assert'
import type { Clock } from '#broker/base/clock'
import { formatNames } from '#broker/base/format-names'
import { describeError } from '#broker/base/logger'
import { raceAbort } from '#broker/base/race-abort'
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
import { approximate } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { carryOut, combineReadings, compareValue, type Reading } from '../shared/changes/carry-out.ts'
import { APPLIED, describeOutcome, findDoubt, mayHaveEffect } from '../shared/changes/outcome.ts'
import { describeLeftSettings } from '../shared/payloads/left-settings.ts'
import { asSentence } from '../shared/runtime/sentence.ts'

const MAX_VERSIONS = 1_000
const Mode = z.object({ mode: z.string() })
type Version = RegisteredVersion & { readonly subject: string }
type Registries = Readonly<Record<'source' | 'target', RegistryClient>>

type Plan = Awaited<ReturnType<typeof planCopy>>

/**
 * Returns the number of added versions, and what the target lacks of them. After a lost answer, it reads the target and
 * finishes the copy. @throws AppError, before any write if an id or a version is taken.
 */
export async function copySchemas(
  ids: readonly number[],
  registries: Registries,
  { clock, signal }: { readonly clock: Clock; readonly signal?: AbortSignal },
) {
  const plan = await raceAbort(planCopy(ids, registries), signal).catch((error: unknown) => {
    if (signal?.aborted)
      throw new AppError('cancelled', 'The call was cancelled.', { detail: { mayBeWritten: false } })
    // Without its cause, a failed read does not pass for a change whose answer was lost.
    if (findDoubt(error) === null) throw error
    throw new AppError('broker-error', `${asSentence(describeError(error))} Nothing was copied.`)
  })
  const notes = new Set(plan.notes)
  const [outcome] = await carryOut([plan], {
    client: { forgetReads: () => {} },
    clock,
    signal: new AbortController().signal, // a subject must not stay in the mode IMPORT
    operationName: 'Copying the schemas',
    isStepwise: true,
    send: () => writeCopy(plan, registries, notes).then(() => [APPLIED]),
    readBack: () => readCopy(plan, registries.target),
  })
  assert(outcome !== undefined, 'the copy has an outcome')
  if (outcome.state === 'applied')
    return {
      versionCount: plan.missingVersions.length,
      caveats: [...notes].map((note) => approximate('differs', note)),
    }
  const names = formatNames([...plan.ownModes.keys()])
  const advice = mayHaveEffect(outcome)
    ? ` Check the mode of ${names}: while it is IMPORT, producers cannot register schemas.`
    : ''
  throw outcome.state === 'unknown'
    ? new AppError('outcome-unknown', `${outcome.reason}${advice}`)
    : new AppError('broker-error', `${describeOutcome(outcome)}${advice}`)
}

async function planCopy(ids: readonly number[], registries: Registries) {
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
      path: `${modePath(subject)}?defaultToGlobal=true`,
    })
    if (mode.startsWith('READONLY')) throw refusal(`${subject} is read-only on the target.`)
    missingVersions.push({ ...wanted, subject })
  }
  for (const id of ids) {
    const places = await source.listSubjectVersions(id)
    if (places.length === 0) throw refusal(`No subject of the source has the id ${id} any more.`)
    for (const place of places) await visit(place)
  }
  const newSubjects = new Set<string>()
  const ownModes = new Map<string, string | null>()
  for (const subject of new Set(missingVersions.map((version) => version.subject))) {
    if ((await listActiveVersions(target, subject)).length === 0) newSubjects.add(subject)
    ownModes.set(subject, await readOwnMode(target, subject))
    const activeVersions = await listActiveVersions(source, subject)
    for (const { version } of missingVersions.filter((each) => each.subject === subject))
      if (!activeVersions.includes(version))
        notes.push(`Version ${version} of ${subject} is deleted in the source, and active in the target.`)
  }
  notes.push(...(await describeLeftSettings(source, { subjects: [...ownModes.keys()] })))
  return { missingVersions, newSubjects, ownModes, notes }
}

/** Can be repeated. A registry accepts a given id only while the subject is in the mode IMPORT. */
async function writeCopy(
  { missingVersions, newSubjects, ownModes }: Plan,
  registries: Registries,
  notes: Set<string>,
) {
  const { target } = registries
  for (const { subject, id, version, ...schema } of missingVersions)
    try {
      await writeMode(target, subject, 'IMPORT')
      const { lostFields } = await addVersion(target, { subject, schema, place: { id, version } })
      if (lostFields.length > 0) notes.add(describeLoss(subject, lostFields))
    } finally {
      await writeMode(target, subject, ownModes.get(subject) ?? null)
    }
  for (const subject of ownModes.keys())
    for (const note of await copySettings(registries, { subject, isNew: newSubjects.has(subject) }))
      notes.add(note)
}

/** Never `applied`, because only `writeCopy` compares the settings and finds the fields that the target drops. */
async function readCopy({ missingVersions, ownModes }: Plan, target: RegistryClient): Promise<Reading> {
  for (const [subject, mode] of ownModes) if ((await readOwnMode(target, subject)) !== mode) return 'partial'
  const readings: Reading[] = []
  for (const { subject, version, id } of missingVersions) {
    const existing = await nullIfNotFound(readVersion(target, { subject, version }))
    readings.push(compareValue(existing?.id, { before: undefined, after: id }))
  }
  const reading = combineReadings(readings)
  return reading === 'applied' ? 'hidden' : reading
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

async function readOwnMode(registry: RegistryClient, subject: string): Promise<string | null> {
  return (await nullIfNotFound(registry.request(Mode, { path: modePath(subject) })))?.mode ?? null
}

async function writeMode(registry: RegistryClient, subject: string, mode: string | null): Promise<void> {
  const path = modePath(subject)
  await registry.send(
    mode === null
      ? { method: 'DELETE', path, expectedStatuses: [404] }
      : { method: 'PUT', path: `${path}?force=true`, body: { mode } },
  )
}

function modePath(subject: string): string {
  return `mode/${encodeURIComponent(subject)}`
}

function refusal(cause: string): AppError {
  return new AppError('invalid-input', `${cause} Nothing was copied.`)
}
