/** Gives the registry of a mirror's target the schemas of the source under the same ids. It overwrites nothing. */

import { z } from 'zod'
import { assert, type Clock, describeError, raceAbort } from '#broker/base'
import {
  addVersion,
  compareSchemaId,
  describeLoss,
  haveSameFields,
  listLostFields,
  NO_SETTINGS,
  qualifyReferences,
  type RegisteredVersion,
  type RegistryClient,
  readSubjectSettings,
  readVersion,
  subjectPath,
  writeSubjectSettings,
} from '#broker/client'
import { asSentence, formatNames } from '#broker/data'
import { nullIfNotFound, nullIfStatus } from '#broker/system'
import { approximate } from '#contract/caveat'
import { AppError } from '#contract/errors'
import {
  APPLIED,
  carryOut,
  combineReadings,
  compareValue,
  describeOutcome,
  findDoubt,
  mayHaveEffect,
  type Reading,
  withGracePeriod,
} from '../../engines/change/index.ts'
import { describeLeftSettings } from '../../engines/decode/index.ts'

const MAX_VERSIONS = 1_000
const Mode = z.object({ mode: z.string() })
type Version = RegisteredVersion & { readonly subject: string }
type SubjectCall = { readonly subject: string; readonly signal: AbortSignal }
type Registries = Readonly<Record<'source' | 'target', RegistryClient>>

type Plan = Awaited<ReturnType<typeof planCopy>>

interface Progress {
  readonly notes: Set<string>
  readonly copiedVersions: Set<Version>
}

/**
 * Returns the number of added versions, and what the target lacks of them. After a lost answer, it reads the target and
 * finishes the copy. A cancellation stops it before the next version. @throws AppError, before any write if an id or a version is taken.
 */
export async function copySchemas(
  ids: readonly number[],
  registries: Registries,
  { clock, signal = new AbortController().signal }: { readonly clock: Clock; readonly signal?: AbortSignal },
) {
  const plan = await raceAbort(planCopy(ids, registries), signal).catch((error: unknown) => {
    if (signal.aborted) throw cancelled()
    // Without its cause, a failed read does not pass for a change whose answer was lost.
    if (findDoubt(error) === null) throw error
    throw new AppError('broker-error', `${asSentence(describeError(error))} Nothing was copied.`)
  })
  const progress: Progress = { notes: new Set(plan.notes), copiedVersions: new Set() }
  if (signal.aborted) throw cancelled()
  const [outcome] = await carryOut([plan], {
    client: { forgetReads: () => {} },
    clock,
    signal,
    operationName: 'Copying the schemas',
    isStepwise: true,
    send: () => writeCopy(plan, registries, { progress, clock, signal }).then(() => [APPLIED]),
    readBack: () => readCopy(plan, registries.target),
  })
  assert(outcome !== undefined, 'the copy has an outcome')
  if (outcome.state === 'applied') {
    const [versionCount, copiedCount] = [plan.missingVersions.length, progress.copiedVersions.size]
    if (copiedCount === versionCount)
      return { versionCount, caveats: [...progress.notes].map((note) => approximate('differs', note)) }
    if (copiedCount === 0) throw cancelled()
    const message = `The call was cancelled after ${copiedCount} of ${versionCount} versions were copied.`
    throw new AppError('broker-error', `Applied only in part. ${message}`)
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
      (await compareSchemaId(wanted.id, registries, [subject])) === 'different'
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
  { progress, ...call }: { readonly progress: Progress; readonly clock: Clock; readonly signal: AbortSignal },
): Promise<void> {
  const { target } = registries
  const lastVersions = new Map(missingVersions.map((each) => [each.subject, each]))
  for (const missing of missingVersions) {
    const { subject, id, version, ...schema } = missing
    if (call.signal.aborted) return
    // A request that is given up could arrive after the next one, and leave the subject in the mode IMPORT.
    const added = await withGracePeriod(call, async (signal) => {
      await writeMode(target, { subject, mode: 'IMPORT', signal })
      return call.signal.aborted
        ? null
        : addVersion(target, { subject, schema, place: { id, version }, signal })
    }).finally(() =>
      withGracePeriod({ ...call, isUndo: true }, (signal) =>
        writeMode(target, { subject, mode: ownModes.get(subject) ?? null, signal }),
      ),
    )
    if (added === null) return
    progress.copiedVersions.add(missing)
    if (added.lostFields.length > 0) progress.notes.add(describeLoss(subject, added.lostFields))
    if (lastVersions.get(subject) !== missing) continue
    // The next copy would not take the subject for a new one, so its settings belong to this step.
    const notes = await withGracePeriod(call, (signal) =>
      copySettings(registries, { subject, isNew: newSubjects.has(subject), signal }),
    )
    for (const note of notes) progress.notes.add(note)
  }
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
  { subject, isNew, signal }: SubjectCall & { readonly isNew: boolean },
): Promise<string[]> {
  const [wanted, current] = await Promise.all(
    [source, target].map((registry) =>
      nullIfStatus([403], readSubjectSettings(registry, { subject, signal })),
    ),
  )
  if (!wanted || !current)
    return [`The settings of ${subject} are left out, because a login is not authorized to read them.`]
  if (haveSameFields(wanted, current)) return []
  if (!isNew || !haveSameFields(current, NO_SETTINGS))
    return [`${subject} has different settings in the target, which are kept.`]
  const lostFields = await writeSubjectSettings(target, { subject, current, wanted, signal })
  return lostFields.length === 0 ? [] : [describeLoss(subject, lostFields)]
}

async function readOwnMode(registry: RegistryClient, subject: string): Promise<string | null> {
  return (await nullIfNotFound(registry.request(Mode, { path: modePath(subject) })))?.mode ?? null
}

async function writeMode(
  registry: RegistryClient,
  { subject, mode, signal }: SubjectCall & { readonly mode: string | null },
): Promise<void> {
  const path = modePath(subject)
  await registry.send(
    mode === null
      ? { method: 'DELETE', path, expectedStatuses: [404], signal }
      : { method: 'PUT', path: `${path}?force=true`, body: { mode }, signal },
  )
}

function modePath(subject: string): string {
  return `mode/${encodeURIComponent(subject)}`
}

function refusal(cause: string): AppError {
  return new AppError('invalid-input', `${cause} Nothing was copied.`)
}

function cancelled(): AppError {
  return new AppError('cancelled', 'The call was cancelled.', { detail: { mayBeWritten: false } })
}
