/** Finds and copies schemas between two registries, which number the same schema differently. */
import type { OpenFields } from '#broker/registry-client/open-fields'
import { readSubjectSettings, writeSubjectSettings } from '#broker/registry-client/subject-settings'
import { addVersion, describeLoss, findVersion } from '#broker/registry-client/subject-versions'
import { type WholeSchema, withoutInheriting } from '#broker/registry-client/whole-schema'
import { AppError } from '#contract/errors'
import type { SchemaReference } from '#contract/schemas'
import type { RegistryReader } from '../../shared/payloads/registry-reader.ts'
import { type LiveCluster, openRegistry } from '../read-live-state.ts'
import type { Sides } from './read-both.ts'

const MAX_REFERENCE_DEPTH = 32

/** Without default rules, which the target would add to each version. */
const UNCHECKED = { level: 'NONE', others: {} } as const

interface Version extends Pick<SchemaReference, 'subject' | 'version'> {
  /** Replaces the rules and the metadata of the version. */
  readonly attachments?: OpenFields | undefined
}

interface PairOptions {
  /** If true, a version of the target with further rules or metadata is another version. */
  readonly isExact?: boolean
  /** True if the target drops rules and metadata. */
  readonly keepsOnlyText?: boolean
}

export class RegistryPair {
  /** What `copy` has left out. */
  readonly notes: string[] = []
  readonly #options: PairOptions
  readonly #source: RegistryReader
  readonly #target: RegistryReader
  readonly #signal: AbortSignal
  readonly #foundVersions = new Map<string, number>()
  readonly #visitedSubjects = new Set<string>()

  constructor({ source, target }: Sides<LiveCluster>, options: PairOptions) {
    this.#options = options
    this.#source = openRegistry(source)
    this.#target = openRegistry(target)
    this.#signal = target.context.signal
  }

  /** Returns the number that a version of the source has in the target, or null. */
  async find({ subject, version, attachments }: Version, depth = 0): Promise<number | null> {
    const key = JSON.stringify([version, subject, attachments])
    const knownVersion = this.#foundVersions.get(key)
    if (knownVersion !== undefined) return knownVersion
    const schema = await this.#translate({ subject, version, attachments }, depth)
    const { isExact = false } = this.#options
    const match =
      schema && (await findVersion(this.#target.client, { subject, schema, isExact, signal: this.#signal }))
    if (match !== null) this.#foundVersions.set(key, match.version)
    return match?.version ?? null
  }

  async nextVersion(subject: string): Promise<number> {
    return (
      ((await this.#target.versionNumbers(subject, { withDeleted: true, signal: this.#signal })).at(-1) ??
        0) + 1
    )
  }

  /**
   * Adds the versions that the target lacks, and what they reference. Records can use any version. The target does not
   * check them meanwhile, because the source may have accepted them under another compatibility level.
   */
  async copy(subject: string): Promise<void> {
    if (this.#visitedSubjects.has(subject)) return
    this.#visitedSubjects.add(subject)
    const signal = this.#signal
    const { client } = this.#target
    const missingVersions = []
    const versions = await this.#source.versionNumbers(subject, { withDeleted: false, signal })
    for (const version of versions)
      if ((await this.find({ subject, version })) === null) missingVersions.push(version)
    if (missingVersions.length === 0) return
    const ownVersions = await this.#target.versionNumbers(subject, { withDeleted: false, signal })
    const keptCount = versions.length - missingVersions.length
    if (ownVersions.length > keptCount || missingVersions[0] !== versions[keptCount])
      throw new AppError(
        'already-exists',
        `The local subject ${subject} has other versions, and stays as it is.`,
      )
    const current = await readSubjectSettings(client, { subject, signal })
    const original = await readSubjectSettings(this.#source.client, { subject, signal })
    const wanted =
      keptCount === 0 ? { ...original, others: { ...original.others, ...current.others } } : current
    await writeSubjectSettings(client, { subject, current, wanted: UNCHECKED })
    const lostFields = new Set<string>()
    try {
      const keptVersion = ownVersions.at(-1)
      let previous = keptVersion === undefined ? undefined : await this.#target.version(subject, keptVersion)
      for (const version of missingVersions) {
        const whole = await this.#source.version(subject, version)
        for (const reference of whole.references)
          if ((await this.find(reference)) === null) await this.copy(reference.subject)
        const attachments = withoutInheriting(whole.attachments, previous?.attachments)
        const schema = await this.#translate({ subject, version, attachments }, 0)
        if (schema === null)
          throw new AppError('not-found', `A reference of version ${version} cannot be copied.`)
        for (const name of (await addVersion(client, { subject, schema, signal })).lostFields)
          lostFields.add(name)
        previous = whole
      }
    } finally {
      for (const name of await writeSubjectSettings(client, { subject, current: UNCHECKED, wanted }))
        lostFields.add(name)
    }
    if (lostFields.size > 0) this.notes.push(describeLoss(subject, [...lostFields]))
  }

  /** Returns null if the target lacks a reference. */
  async #translate({ subject, version, attachments }: Version, depth: number): Promise<WholeSchema | null> {
    if (depth > MAX_REFERENCE_DEPTH)
      throw new AppError(
        'unsupported',
        `The references of ${subject} are more than ${MAX_REFERENCE_DEPTH} levels deep.`,
      )
    const schema = await this.#source.version(subject, version)
    const references: SchemaReference[] = []
    for (const reference of schema.references) {
      const found = await this.find(reference, depth + 1)
      if (found === null) return null
      references.push({ ...reference, version: found })
    }
    return {
      ...schema,
      references,
      attachments: this.#options.keepsOnlyText ? {} : (attachments ?? schema.attachments),
    }
  }
}
