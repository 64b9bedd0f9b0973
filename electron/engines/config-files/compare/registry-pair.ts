/** Finds and copies schemas between two registries, which number the same schema differently. */
import pLimit from 'p-limit'
import {
  addVersion,
  describeLoss,
  findVersion,
  haveSameFields,
  listSubjects,
  MAX_PARALLEL_SUBJECTS,
  NO_SETTINGS,
  type OpenFields,
  SubjectBatch,
  type SubjectSettings,
  type WholeSchema,
  withoutInheriting,
  writeSubjectSettings,
} from '#broker/client'
import { nullIfStatus } from '#broker/system'
import { AppError } from '#contract/errors'
import type { SchemaReference } from '#contract/kafka/schemas'
import { inParallel } from '../../../runtime/in-parallel.ts'
import type { RegistryReader } from '../../decode/index.ts'
import { type LiveCluster, openRegistry } from '../read-live-state.ts'
import type { Sides } from './read-both.ts'

const MAX_REFERENCE_DEPTH = 32
const INCOMPATIBLE = 409

/** Without default rules, which the target would add to each version. */
const UNCHECKED = { level: 'NONE', others: {} } as const

interface Version extends Pick<SchemaReference, 'subject' | 'version'> {
  /** Replaces the rules and the metadata of the version. */
  readonly attachments?: OpenFields | undefined
}

interface PairOptions {
  /** The subjects of the source that are read in bulk. */
  readonly subjects: readonly string[]
  /** For a copy, a version of the target with further rules or metadata is another version. */
  readonly purpose: 'compare' | 'copy'
  /** True if the target drops rules and metadata. */
  readonly keepsOnlyText?: boolean
}

interface CopyFacts {
  /** The subjects that a copied version references, directly or not. */
  readonly referencedSubjects: ReadonlySet<string>
  /** The subjects that the target had at the start, or null if its list can be incomplete. */
  readonly targetSubjects: ReadonlySet<string> | null
  readonly targetSettings: SubjectBatch
}

export class RegistryPair {
  /** What `copy` has left out. */
  readonly notes: string[] = []
  readonly #options: PairOptions
  readonly #source: SubjectBatch
  readonly #target: RegistryReader
  readonly #signal: AbortSignal
  readonly #foundVersions = new Map<string, Promise<number | null>>()
  readonly #nextVersions = new Map<string, Promise<number>>()
  readonly #visitedSubjects = new Set<string>()
  #whenPrepared: Promise<CopyFacts> | undefined
  /** Referenced subjects are copied one after the other, because they can reference each other. */
  readonly #inTurn = pLimit(1)

  constructor({ source, target }: Sides<LiveCluster>, options: PairOptions) {
    const { subjects, purpose } = options
    const { signal } = target.context
    this.#options = options
    const latestOnly = purpose === 'compare'
    this.#source = new SubjectBatch(openRegistry(source).client, { subjects, latestOnly, signal })
    this.#target = openRegistry(target)
    this.#signal = signal
  }

  /** Returns the number that a version of the source has in the target, or null. */
  async find({ subject, version, attachments }: Version, depth = 0): Promise<number | null> {
    const isExact = this.#options.purpose === 'copy'
    const lookUp = async () => {
      const schema = await this.#translate({ subject, version, attachments }, depth)
      const match =
        schema && (await findVersion(this.#target.client, { subject, schema, isExact, signal: this.#signal }))
      return match?.version ?? null
    }
    // With the depth in the key, a cycle of references cannot wait for itself.
    const key = JSON.stringify([version, subject, attachments, depth])
    const whenFound = this.#foundVersions.get(key) ?? lookUp()
    // A copy changes the target, so it keeps only the versions that it has found.
    if (!isExact || (await whenFound) !== null) this.#foundVersions.set(key, whenFound)
    return whenFound
  }

  nextVersion(subject: string): Promise<number> {
    const whenRead =
      this.#nextVersions.get(subject) ??
      this.#target
        .versionNumbers(subject, { withDeleted: true, signal: this.#signal })
        .then((numbers) => (numbers.at(-1) ?? 0) + 1)
    if (this.#options.purpose === 'compare') this.#nextVersions.set(subject, whenRead)
    return whenRead
  }

  /** Adds the versions that the target lacks, and what they reference. Records can use any version. Calls may overlap. */
  async copy(subject: string): Promise<void> {
    const facts = await (this.#whenPrepared ??= this.#prepareCopy())
    const copyInTurn = (name: string) => this.#inTurn(() => copyNow(name))
    const copyNow = (name: string): Promise<void> => this.#copy(name, facts, copyNow)
    return facts.referencedSubjects.has(subject)
      ? copyInTurn(subject)
      : this.#copy(subject, facts, copyInTurn)
  }

  async #prepareCopy(): Promise<CopyFacts> {
    const { subjects } = this.#options
    const { client } = this.#target
    const signal = this.#signal
    const listReferenced = async (subject: string) => {
      const numbers = await this.#source.versionNumbers(subject)
      const versions = await Promise.all(numbers.map((number) => this.#source.version(subject, number)))
      return versions.flatMap(({ references }) => references.map((reference) => reference.subject))
    }
    const referencedSubjects = new Set<string>()
    for (let referrers = subjects; referrers.length > 0;) {
      // The copy of a subject that cannot be read reports the same error.
      const names = await inParallel(referrers, MAX_PARALLEL_SUBJECTS, (subject) =>
        listReferenced(subject).catch(() => []),
      )
      referrers = [...new Set(names.flat())].filter((name) => !referencedSubjects.has(name))
      for (const name of referrers) referencedSubjects.add(name)
    }
    const { names, gap } = await listSubjects(client, { withDeleted: false, signal })
    return {
      referencedSubjects,
      targetSubjects: gap === null ? new Set(names) : null,
      targetSettings: new SubjectBatch(client, { subjects, latestOnly: true, signal }),
    }
  }

  async #copy(
    subject: string,
    { targetSubjects, targetSettings }: CopyFacts,
    copyReferenced: (subject: string) => Promise<void>,
  ): Promise<void> {
    if (this.#visitedSubjects.has(subject)) return
    this.#visitedSubjects.add(subject)
    const signal = this.#signal
    const { client } = this.#target
    const current = await targetSettings.settings(subject)
    const hasSettings = !haveSameFields(current, NO_SETTINGS)
    const ownVersions =
      targetSubjects?.has(subject) === false && !hasSettings
        ? []
        : await this.#target.versionNumbers(subject, { withDeleted: false, signal })
    const missingVersions = []
    const versions = await this.#source.versionNumbers(subject)
    for (const version of versions)
      if (ownVersions.length === 0 || (await this.find({ subject, version })) === null)
        missingVersions.push(version)
    if (missingVersions.length === 0) return
    const keptCount = versions.length - missingVersions.length
    if (ownVersions.length > keptCount || missingVersions[0] !== versions[keptCount])
      throw new AppError(
        'already-exists',
        `The local subject ${subject} has different versions, and is not changed.`,
      )
    const original = await this.#source.settings(subject)
    const wanted =
      keptCount === 0 ? { ...original, others: { ...original.others, ...current.others } } : current
    let stored: SubjectSettings = current
    const stopChecks = async () => {
      stored = UNCHECKED
      await writeSubjectSettings(client, { subject, current, wanted: UNCHECKED })
    }
    // The source may have accepted a version under another compatibility level.
    const add = async (schema: WholeSchema) => {
      const request = () => addVersion(client, { subject, schema, isRepeatable: true, signal })
      const added = stored === UNCHECKED ? await request() : await nullIfStatus([INCOMPATIBLE], request())
      return added ?? stopChecks().then(request)
    }
    const lostFields = new Set<string>()
    try {
      if (hasSettings) await stopChecks()
      const keptVersion = ownVersions.at(-1)
      let previous = keptVersion === undefined ? undefined : await this.#target.version(subject, keptVersion)
      for (const version of missingVersions) {
        const whole = await this.#source.version(subject, version)
        for (const reference of whole.references)
          if ((await this.find(reference)) === null) await copyReferenced(reference.subject)
        const attachments = withoutInheriting(whole.attachments, previous?.attachments)
        const schema = await this.#translate({ subject, version, attachments }, 0)
        if (schema === null)
          throw new AppError('not-found', `A reference of version ${version} cannot be copied.`)
        for (const name of (await add(schema)).lostFields) lostFields.add(name)
        previous = whole
      }
    } finally {
      if (!haveSameFields(stored, wanted))
        for (const name of await writeSubjectSettings(client, { subject, current: stored, wanted }))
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
